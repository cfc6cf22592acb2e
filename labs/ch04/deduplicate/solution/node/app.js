const lab = require("./lab");

async function readProcessedIds() {
  const ids = new Set();
  const admin = lab.kafka.admin();
  await admin.connect();
  const [{ high }] = await admin.fetchTopicOffsets(lab.OUTPUT);
  await admin.disconnect();
  if (high === "0") return ids;

  const reader = lab.kafka.consumer({ groupId: `restore-${Date.now()}`, maxWaitTimeInMs: 200 });
  await reader.subscribe({ topic: lab.OUTPUT, fromBeginning: true });
  await new Promise((resolve) => reader.run({
    eachMessage: async ({ message }) => {
      ids.add(lab.parse(message.value).id);
      if (Number(message.offset) + 1 >= Number(high)) resolve();
    },
  }));
  await reader.disconnect();
  return ids;
}

async function main() {
  const producer = lab.kafka.producer({ idempotent: true, retry: { retries: 20, maxRetryTime: 2000 } });
  await producer.connect();

  const consumer = lab.kafka.consumer({ groupId: lab.GROUP });
  await consumer.subscribe({ topic: lab.INPUT, fromBeginning: true });
  const seen = await readProcessedIds();
  await consumer.run({
    eachMessage: async ({ message }) => {
      const order = lab.parse(message.value);
      if (seen.has(order.id)) return;
      const result = await lab.process(order);
      await producer.send({ topic: lab.OUTPUT, messages: [result] });
      seen.add(order.id);
    },
  });
}

main();
