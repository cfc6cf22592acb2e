const lab = require("./lab");

async function main() {
  const producer = lab.kafka.producer({ transactionalId: "billing-1", maxInFlightRequests: 1 });
  await producer.connect();

  const consumer = lab.kafka.consumer({ groupId: lab.GROUP, readUncommitted: false, maxWaitTimeInMs: 500 });
  await consumer.subscribe({ topic: lab.INPUT, fromBeginning: true });
  await consumer.run({
    autoCommit: false,
    eachMessage: async ({ topic, partition, message }) => {
      const result = await lab.process(lab.parse(message.value));
      const topics = [{ topic, partitions: [{ partition, offset: String(Number(message.offset) + 1) }] }];
      const transaction = await producer.transaction();
      try {
        await transaction.send({ topic: lab.OUTPUT, messages: [result] });
        await transaction.sendOffsets({ consumerGroupId: lab.GROUP, topics });
        await transaction.commit();
      } catch (error) {
        console.error(error.message);
        await transaction.abort();
        consumer.seek({ topic, partition, offset: message.offset });
      }
    },
  });
}

main();
