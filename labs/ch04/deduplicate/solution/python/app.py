from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaError, KafkaException, Producer, TopicPartition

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


def write(topic, key, value, headers=()):
    """Returns once the broker has acknowledged the record."""
    producer.produce(topic, value, key, headers=list(headers), on_delivery=check)
    producer.flush()


def read_processed_ids():
    reader = Consumer(lab.config({"group.id": "restore", "enable.auto.commit": False, "enable.partition.eof": True}))
    reader.assign([TopicPartition(lab.OUTPUT, 0, OFFSET_BEGINNING)])
    ids = set()
    while not (record := reader.poll()).error():
        ids.add(lab.parse(record.value()).id)
    if record.error().code() != KafkaError._PARTITION_EOF:
        raise KafkaException(record.error())
    reader.close()
    return ids


consumer.subscribe([lab.INPUT])
seen = read_processed_ids()
while True:
    records = lab.poll(consumer)
    for record in records:
        order = lab.parse(record.value())
        if order.id not in seen:
            write(lab.OUTPUT, order.customer, lab.process(order))
            seen.add(order.id)
    if records:
        consumer.commit(asynchronous=False)
