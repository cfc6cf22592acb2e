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


def position_on_delivery():
    producer, consumer = new_producer(), subscribe()

    def commit(error, message):
        check(error, message)
        consumer.commit(asynchronous=True)

    while True:
        for record in lab.poll(consumer):
            send(producer, lab.parse(record.value()), on_delivery=commit)
        producer.poll(0)


def flush_for_ten_seconds(is_checked):
    producer, consumer = new_producer(), subscribe()
    for records in batches(consumer):
        for record in records:
            send(producer, lab.parse(record.value()))
        if producer.flush(10) > 0 and is_checked:
            raise TimeoutError("Some results are not stored")
        consumer.commit(asynchronous=False)


def ignored_flush_timeout():
    flush_for_ten_seconds(is_checked=False)


def raised_flush_timeout():
    flush_for_ten_seconds(is_checked=True)


run(globals())
