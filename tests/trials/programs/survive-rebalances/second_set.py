import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))
from on_starter import *


def stored_offsets_round_robin():
    producer = new_producer()
    consumer = subscribe({"enable.auto.commit": True, "enable.auto.offset.store": False, "partition.assignment.strategy": "roundrobin"})
    while True:
        record = consumer.poll(0.2)
        if record is not None and not record.error():
            write(producer, record)
            consumer.store_offsets(record)


def remember_ids_only():
    producer, consumer = new_producer(), subscribe()
    seen, finished = set(), []
    for record in poll_with_timer(consumer, lambda: commit_and_clear(consumer, finished)):
        if record.value() not in seen:
            write(producer, record)
            seen.add(record.value())
        finished.append(record)


def acknowledged_only():
    producer, finished = new_producer(), []

    def commit(*_):
        producer.poll(0)
        commit_and_clear(consumer, finished)

    consumer = subscribe(on_revoke=commit)
    for record in poll_with_timer(consumer, commit):
        send(producer, lab.parse(record.value()), on_delivery=lambda error, _, done=record: error or finished.append(done))


def offsets_never_cleared():
    producer, finished = new_producer(), []

    def commit(*_):
        commit_and_clear(consumer, list(finished))

    consumer = subscribe(on_revoke=commit)
    for record in poll_with_timer(consumer, commit):
        write(producer, record)
        finished.append(record)


run(globals())
