"""As send.js, with librdkafka. It does not retry, so a record fails if it is sent to a broker that only seems to be up."""
import os
import sys
import threading

from confluent_kafka import Consumer, KafkaException, Producer


def require_delivery(error, _):
    if error:
        raise KafkaException(error)


def require_login(error):
    if error.code() in (error._AUTHENTICATION, error._SSL):
        say(error)
        os._exit(1)


def read(topic, group):
    member = {"group.id": group, "auto.offset.reset": "earliest", "session.timeout.ms": 300_000}
    consumer = Consumer({**config, **member, "error_cb": require_login})
    consumer.subscribe([topic])
    while True:
        if (record := consumer.poll(1)) is not None:
            say(f"read {topic} {record.offset()} {record.error() or record.value().decode()}")


def say(line):
    """In one write, so that another thread cannot split the line."""
    os.write(1, f"{line}\n".encode())


with open("client.properties") as file:
    config = dict(line.strip().split("=", 1) for line in file if line.strip())
producer = Producer({**config, "retries": 0, "error_cb": require_login})
for line in sys.stdin:
    topic, *partitions = line.split()
    if topic == "read":
        threading.Thread(target=read, args=partitions, daemon=True).start()
        continue
    for partition in partitions:
        producer.produce(topic, line, partition=int(partition), on_delivery=require_delivery)
    producer.flush()
    say(f"sent {line.strip()}")
