import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))
from on_starter import *


def offsets_first_retry_in_memory():
    producer, consumer = new_transactional_producer(), subscribe()
    for records in batches(consumer):
        while True:
            producer.begin_transaction()
            try:
                producer.send_offsets_to_transaction(offsets_after(records), consumer.consumer_group_metadata())
                for record in records:
                    send(producer, lab.parse(record.value()), on_delivery=lambda *_: None)
                producer.commit_transaction()
                break
            except KafkaException:
                producer.abort_transaction()


def new_consumer_after_abort():
    producer = new_transactional_producer()
    while True:
        consumer = subscribe()
        for records in batches(consumer):
            if not transact(producer, consumer, records):
                break
        consumer.close()


def seek_first_record_only():
    producer, consumer = new_transactional_producer(), subscribe()
    for records in batches(consumer):
        if not transact(producer, consumer, records):
            consumer.seek(TopicPartition(lab.INPUT, records[0].partition(), records[0].offset()))


def auto_commit_with_retries():
    producer, consumer = new_transactional_producer(), subscribe({"enable.auto.commit": True})
    for records in batches(consumer):
        while not transact(producer, consumer, records):
            pass


run(globals())
