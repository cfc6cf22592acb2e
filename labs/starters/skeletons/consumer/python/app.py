from confluent_kafka import Consumer, Producer

import lab

producer = Producer(lab.config({}))
consumer = Consumer(lab.config({
    "group.id": lab.GROUP,
    "auto.offset.reset": "earliest",
    "enable.auto.commit": False,
}))

consumer.subscribe([lab.INPUT])
while True:
    for record in lab.poll(consumer):
        print(record.key(), record.value())
        # 할 일: 결과를 lab.OUTPUT에 쓰고 커밋하세요. / To do: write the results to lab.OUTPUT, and commit.
