const lab = require("./lab");

async function main() {
  const producer = lab.kafka.producer();
  await producer.connect();

  const consumer = lab.kafka.consumer({ groupId: lab.GROUP, maxWaitTimeInMs: 500 });
  await consumer.subscribe({ topic: lab.INPUT, fromBeginning: true });
  await consumer.run({
    autoCommit: false,
    eachMessage: async ({ topic, partition, message }) => {
      const result = await lab.process(lab.parse(message.value));
      await producer.send({ topic: lab.OUTPUT, messages: [result] });
      await consumer.commitOffsets([{ topic, partition, offset: String(Number(message.offset) + 1) }]);
    },
  });
}

main();
