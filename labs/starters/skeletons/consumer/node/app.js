const lab = require("./lab");

async function main() {
  const producer = lab.kafka.producer();
  await producer.connect();

  const consumer = lab.kafka.consumer({ groupId: lab.GROUP });
  await consumer.subscribe({ topic: lab.INPUT, fromBeginning: true });
  await consumer.run({
    // 할 일: 처리한 레코드를 커밋하세요. / To do: commit the processed records.
    autoCommit: false,
    eachMessage: async ({ message }) => {
      const key = message.key?.toString();
      const value = message.value?.toString();
      console.log(key, value);
      // 할 일: 결과를 쓰세요. / To do: write the results.
      // await producer.send({ topic: lab.OUTPUT, messages: [{ key, value }] });
    },
  });
}

main();
