from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition

import lab

producer = Producer(lab.config({
    "transactional.id": "billing-1",
}))
consumer = Consumer(lab.config({
    "group.id": lab.GROUP,
    "auto.offset.reset": "earliest",
    "enable.auto.commit": False,
    "isolation.level": "read_committed",
}))

consumer.subscribe([lab.INPUT])
producer.init_transactions()
while True:
    records = lab.poll(consumer)
    if not records:
        continue
    producer.begin_transaction()
    for record in records:
        order = lab.parse(record.value())
        producer.produce(lab.OUTPUT, lab.process(order), order.customer)
    try:
        producer.send_offsets_to_transaction(consumer.position(consumer.assignment()), consumer.consumer_group_metadata())
        producer.commit_transaction()
    except KafkaException as error:
        if not error.args[0].txn_requires_abort():
            raise
        producer.abort_transaction()
        starts = {record.partition(): record.offset() for record in reversed(records)}
        for partition, offset in starts.items():
            consumer.seek(TopicPartition(lab.INPUT, partition, offset))
