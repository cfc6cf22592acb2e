import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))
from on_starter import *


def store_in_callback():
    producer = new_producer()
    consumer = subscribe({"enable.auto.commit": True, "enable.auto.offset.store": False})

    def store(record, error, message):
        check(error, message)
        consumer.store_offsets(record)

    while True:
        for record in lab.poll(consumer):
            send(producer, lab.parse(record.value()), on_delivery=partial(store, record))
        producer.poll(0)


def position_after_each():
    producer, consumer = new_producer(), subscribe()
    for records in batches(consumer):
        for record in records:
            write(producer, record)
            consumer.commit(asynchronous=True)


def poll_as_flush():
    producer, consumer = new_producer({"batch.num.messages": 1}), subscribe()
    for records in batches(consumer):
        for record in records:
            send(producer, lab.parse(record.value()))
        producer.poll(5)
        consumer.commit(asynchronous=False)


def last_message_only():
    producer, consumer = new_producer(), subscribe()
    for records in batches(consumer):
        for record in records:
            write(producer, record)
        consumer.commit(message=records[-1], asynchronous=False)


run(globals())
