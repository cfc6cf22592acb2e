const lab = require("./lab");

async function main() {
  const producer = lab.kafka.producer({ idempotent: true, retry: { retries: 20, maxRetryTime: 2000 } });
  await producer.connect();

  await lab.forEachOrder(async (order) => {
    const result = await lab.process(order);
    await producer.send({ topic: lab.OUTPUT, messages: [result] });
  });
}

main();
