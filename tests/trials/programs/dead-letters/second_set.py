import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))
from on_starter import *


def second_producer_more_headers():
    producer, rejects, consumer = new_producer(), new_producer(), subscribe()
    for records in batches(consumer):
        for record in records:
            try:
                send(producer, lab.parse(record.value()))
            except ValueError:
                headers = {"offset": str(record.offset()), "trace": None, "error": "잘못된 주문".encode()}
                rejects.produce(lab.DEAD_LETTERS, record.value(), "broken", headers=headers, on_delivery=check)
        rejects.flush()
        producer.flush()
        consumer.commit(offsets=offsets_after(records), asynchronous=True)


def break_after_dead_letter():
    producer, consumer = new_producer(), subscribe()
    for records in batches(consumer):
        try:
            for record in records:
                write(producer, record)
        except ValueError as error:
            set_aside(producer, record.value(), error)
        consumer.commit(asynchronous=False)


def decode_ignoring_errors():
    producer, consumer = new_producer(), subscribe()
    for records in batches(consumer):
        for record in records:
            text = record.value().decode(errors="ignore")
            try:
                send(producer, lab.parse(text.encode()))
            except ValueError as error:
                set_aside(producer, text, error)
        producer.flush()
        consumer.commit(asynchronous=False)


def missing_continue():
    producer, consumer = new_producer(), subscribe()
    for records in batches(consumer):
        for record in records:
            try:
                order = lab.parse(record.value())
            except ValueError as error:
                set_aside(producer, record.value(), error)
            send(producer, order)
        producer.flush()
        consumer.commit(asynchronous=False)


def commit_valid_only():
    producer, consumer = new_producer(), subscribe()
    for records in batches(consumer):
        for record in records:
            try:
                write_and_commit(producer, consumer, record)
            except ValueError as error:
                set_aside(producer, record.value(), error)


run(globals())
