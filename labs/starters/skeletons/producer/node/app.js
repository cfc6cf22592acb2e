const lab = require("./lab");

async function main() {
  const producer = lab.kafka.producer();
  await producer.connect();
  // 할 일: 레코드를 보내세요. / To do: send the records.
  // await producer.send({ topic: lab.OUTPUT, messages: [{ key: "…", value: "…" }] });
  await producer.disconnect();
}

main();
