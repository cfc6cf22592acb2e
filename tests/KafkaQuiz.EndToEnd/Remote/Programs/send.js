// For each line "TOPIC PARTITION…" of its input, writes a record to each of these partitions in one send, and prints "sent" and the line.
// The line "read TOPIC GROUP" starts a consumer instead, which prints "read", the topic, and the offset and value of each record.
const fs = require("fs");
const readline = require("readline");
const { Kafka } = require("kafkajs");

// client.js is the snippet from the lab's page, as it is.
const kafka = new Function("Kafka", `${fs.readFileSync("client.js", "utf8")}\nreturn kafka;`)(Kafka);

const retry = { retries: 100, maxRetryTime: 1000 };

async function read(topic, groupId) {
  // The session outlasts skipped time and a busy machine. After a rebalance, the consumer could read a record again.
  const consumer = kafka.consumer({ groupId, retry, sessionTimeout: 300_000, maxWaitTimeInMs: 500 });
  await consumer.connect();
  await consumer.subscribe({ topic, fromBeginning: true });
  await consumer.run({ eachMessage: async ({ message }) => console.log(`read ${topic} ${message.offset} ${message.value}`) });
}

async function main() {
  const producer = kafka.producer({ retry });
  await producer.connect();
  for await (const line of readline.createInterface({ input: process.stdin })) {
    const [topic, ...partitions] = line.split(" ");
    if (topic === "read") {
      await read(...partitions);
      continue;
    }
    await producer.send({ topic, messages: partitions.map((partition) => ({ partition: Number(partition), value: line })) });
    console.log(`sent ${line}`);
  }
}

main();
