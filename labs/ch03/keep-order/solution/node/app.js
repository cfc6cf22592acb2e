const lab = require("./lab");

async function main() {
  const producer = lab.kafka.producer();
  await producer.connect();

  await lab.forEachOrder(async (order) => {
    const result = await lab.process(order);
    await producer.send({ topic: lab.OUTPUT, messages: [result] });
  });
}

main();
