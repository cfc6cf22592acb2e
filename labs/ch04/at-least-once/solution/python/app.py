from confluent_kafka import Consumer, KafkaException, Producer

import lab

producer = Producer(lab.config({
    "enable.idempotence": True,
}))
consumer = Consumer(lab.config({
    "group.id": lab.GROUP,
    "auto.offset.reset": "earliest",
    "enable.auto.commit": False,
}))


def check(error, message):
    if error:
        raise KafkaException(error)


consumer.subscribe([lab.INPUT])
while True:
    records = lab.poll(consumer)
    for record in records:
        order = lab.parse(record.value())
        producer.produce(lab.OUTPUT, lab.process(order), order.customer, on_delivery=check)
    if records:
        producer.flush()
        consumer.commit(asynchronous=False)
