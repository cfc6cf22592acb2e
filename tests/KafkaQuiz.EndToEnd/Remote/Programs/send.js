// For each line "TOPIC PARTITION…" of its input, writes a record to each of these partitions in one send, and prints "sent" and the line.
const fs = require("fs");
const readline = require("readline");
const { Kafka } = require("kafkajs");

// client.js is the snippet from the lab's page, as it is.
const kafka = new Function("Kafka", `${fs.readFileSync("client.js", "utf8")}\nreturn kafka;`)(Kafka);

async function main() {
  const producer = kafka.producer({ retry: { retries: 100, maxRetryTime: 1000 } });
  await producer.connect();
  for await (const line of readline.createInterface({ input: process.stdin })) {
    const [topic, ...partitions] = line.split(" ");
    await producer.send({ topic, messages: partitions.map((partition) => ({ partition: Number(partition), value: line })) });
    console.log(`sent ${line}`);
  }
}

main();
