import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))
from on_starter import *


def restore_on_assign():
    producer, seen = new_producer(), set()
    consumer = subscribe(on_assign=lambda *_: seen.update(read_paid_ids()))
    pay_unseen(producer, consumer, seen)


def replay_all_orders():
    def rewind(consumer, partitions):
        consumer.assign([TopicPartition(lab.INPUT, each.partition, OFFSET_BEGINNING) for each in partitions])

    seen = set(read_paid_ids())
    pay_unseen(new_producer(), subscribe(on_assign=rewind), seen)


def filter_then_remember():
    seen = set(read_paid_ids())
    producer, consumer = new_producer(), subscribe()
    for records in batches(consumer):
        orders = [lab.parse(record.value()) for record in records]
        for order in [order for order in orders if order.id not in seen]:
            send(producer, order)
        producer.flush()
        seen.update(order.id for order in orders)
        consumer.commit(asynchronous=False)


def above_highest_id():
    highest = max(read_paid_ids())
    producer, consumer = new_producer(), subscribe()
    for records in batches(consumer):
        for record in records:
            if lab.parse(record.value()).id > highest:
                write(producer, record)
                highest = lab.parse(record.value()).id
        consumer.commit(asynchronous=False)


run(globals())
