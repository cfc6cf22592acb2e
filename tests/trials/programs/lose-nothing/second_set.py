import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))
from on_starter import *


def transaction_each_lz4():
    producer = new_producer({"transactional.id": "payments", "compression.type": "lz4"})
    producer.init_transactions()
    for order in lab.orders():
        producer.begin_transaction()
        send(producer, order)
        producer.commit_transaction()


def patient_backoff():
    producer = new_producer({"retry.backoff.ms": 2000, "max.in.flight": 1})
    for order in lab.orders():
        send(producer, order)
        producer.flush()


def resend_after_flush_timeout():
    producer = new_producer()
    for order in lab.orders():
        send(producer, order)
        if producer.flush(5) > 0:
            send(producer, order)
            producer.flush()


def six_second_deadline():
    producer = new_producer({"message.timeout.ms": 6000})
    for order in lab.orders():
        send(producer, order, on_delivery=lambda error, _: error and print(error))
        producer.poll(0)


def resend_after_delivery_timeout():
    producer = new_producer({"message.timeout.ms": 6000})

    def send_until_delivered(order):
        send(producer, order, on_delivery=lambda error, _: error and send_until_delivered(order))

    for order in lab.orders():
        send_until_delivered(order)
        producer.flush()


run(globals())
