from confluent_kafka import KafkaException, Producer

import lab

producer = Producer(lab.config({
    "acks": "all",
    "enable.idempotence": True,
}))


def check(error, message):
    if error:
        raise KafkaException(error)


for order in lab.orders():
    producer.produce(lab.OUTPUT, lab.process(order), order.customer, on_delivery=check)
    producer.poll(0)
