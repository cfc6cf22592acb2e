"""Helpers of the programs that build on the Python starter project's lab.py."""
import os
import queue
import shutil
import sys
import threading
import time
from collections import deque
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaError, KafkaException, Producer, TopicPartition

# lab.py looks for its settings next to itself, and the trial writes them to the working directory.
for module in ("lab.py", "network.py", "tunnel.py"):
    shutil.copy(Path(__file__).resolve().parents[3] / "labs" / "starters" / "python" / module, module)
sys.path.insert(0, os.getcwd())
import lab

SHORT_TIMEOUTS = {"max.poll.interval.ms": 6000, "session.timeout.ms": 6000, "heartbeat.interval.ms": 1000}


def new_producer(settings=None):
    return Producer(lab.config({"enable.idempotence": True, **(settings or {})}))


def new_transactional_producer():
    producer = new_producer({"transactional.id": "billing-1"})
    producer.init_transactions()
    return producer


def subscribe(settings=None, **callbacks):
    defaults = {"group.id": lab.GROUP, "auto.offset.reset": "earliest", "enable.auto.commit": False}
    consumer = Consumer(lab.config({**defaults, **(settings or {})}))
    consumer.subscribe([lab.INPUT], **callbacks)
    return consumer


def batches(consumer):
    while True:
        if records := lab.poll(consumer):
            yield records


def poll_with_timer(consumer, every_four_seconds):
    last = time.monotonic()
    while True:
        record = consumer.poll(0.2)
        if record is not None and not record.error():
            yield record
        if time.monotonic() - last > 4:
            every_four_seconds()
            last = time.monotonic()


def check(error, message):
    if error:
        raise KafkaException(error)


def send(producer, order, on_delivery=check, **options):
    producer.produce(lab.OUTPUT, lab.process(order), order.customer, on_delivery=on_delivery, **options)


def write(producer, record):
    send(producer, lab.parse(record.value()))
    while producer.flush(0.1) > 0:
        pass


def write_and_commit(producer, consumer, record):
    write(producer, record)
    consumer.commit(message=record, asynchronous=False)


def set_aside(producer, value, error):
    producer.produce(lab.DEAD_LETTERS, value, headers={"error": str(error)}, on_delivery=check)
    producer.flush()


def offsets_after(records):
    ends = {record.partition(): record.offset() + 1 for record in records}
    return [TopicPartition(lab.INPUT, partition, offset) for partition, offset in ends.items()]


def commit_and_clear(consumer, records):
    try:
        if records:
            consumer.commit(offsets=offsets_after(records), asynchronous=False)
    except KafkaException as error:
        print(error)
    records.clear()


def transact(producer, consumer, records):
    """Returns whether the transaction was committed."""
    producer.begin_transaction()
    try:
        for record in records:
            send(producer, lab.parse(record.value()), on_delivery=lambda *_: None)
        producer.send_offsets_to_transaction(offsets_after(records), consumer.consumer_group_metadata())
        producer.commit_transaction()
        return True
    except KafkaException:
        producer.abort_transaction()
        return False


def read_paid_ids():
    reader = Consumer(lab.config({"group.id": "restore", "enable.auto.commit": False, "enable.partition.eof": True}))
    reader.assign([TopicPartition(lab.OUTPUT, 0, OFFSET_BEGINNING)])
    while True:
        record = reader.poll()
        if not record.error():
            yield lab.parse(record.value()).id
        elif record.error().code() == KafkaError._PARTITION_EOF:
            reader.close()
            return


def pay_unseen(producer, consumer, seen):
    for records in batches(consumer):
        for record in records:
            order = lab.parse(record.value())
            if order.id not in seen:
                send(producer, order)
                seen.add(order.id)
        producer.flush()
        consumer.commit(asynchronous=False)


def run(programs):
    programs[sys.argv[1].replace("-", "_")]()
