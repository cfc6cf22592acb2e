const lab = require("./lab");

async function main() {
  const consumer = lab.kafka.consumer({ groupId: lab.GROUP });
  await consumer.connect();
  // 할 일: lab.INPUT 토픽을 실습 설명대로 읽으세요. / To do: read lab.INPUT as the lab describes.
}

main();
