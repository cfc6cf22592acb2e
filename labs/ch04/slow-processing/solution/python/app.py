from concurrent.futures import ThreadPoolExecutor

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition

import lab

producer = Producer(lab.config({
    "enable.idempotence": True,
}))
consumer = Consumer(lab.config({
    "group.id": lab.GROUP,
    "auto.offset.reset": "earliest",
    "enable.auto.commit": False,
    "max.poll.interval.ms": 6000,
    "session.timeout.ms": 6000,
    "heartbeat.interval.ms": 1000,
}))


def check(error, message):
    if error:
        raise KafkaException(error)


def write(topic, key, value, headers=()):
    """Returns once the broker has acknowledged the record."""
    producer.produce(topic, value, key, headers=list(headers), on_delivery=check)
    producer.flush()


def handle(records):
    for record in records:
        order = lab.parse(record.value())
        write(lab.OUTPUT, order.customer, lab.process(order))
    ends = {record.partition(): record.offset() + 1 for record in records}
    return [TopicPartition(lab.INPUT, partition, offset) for partition, offset in ends.items()]


consumer.subscribe([lab.INPUT])
worker = ThreadPoolExecutor(1)
work = None
while True:
    records = lab.poll(consumer)
    if records:
        consumer.pause(consumer.assignment())
        work = worker.submit(handle, records)
    elif work and work.done():
        consumer.commit(offsets=work.result(), asynchronous=False)
        work = None
        consumer.resume(consumer.assignment())
