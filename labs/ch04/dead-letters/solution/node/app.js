const lab = require("./lab");

async function main() {
  const producer = lab.kafka.producer();
  await producer.connect();

  const consumer = lab.kafka.consumer({ groupId: lab.GROUP });
  await consumer.subscribe({ topic: lab.INPUT, fromBeginning: true });
  await consumer.run({
    eachMessage: async ({ message }) => {
      let order;
      try {
        order = lab.parse(message.value);
      } catch (error) {
        await producer.send({ topic: lab.DEAD_LETTERS, messages: [{ value: message.value, headers: { error: error.message } }] });
        return;
      }
      const result = await lab.process(order);
      await producer.send({ topic: lab.OUTPUT, messages: [result] });
    },
  });
}

main();
