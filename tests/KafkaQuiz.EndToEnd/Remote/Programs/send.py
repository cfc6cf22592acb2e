"""As send.js, with librdkafka. It does not retry, so a record fails if it is sent to a broker that only seems to be up."""
import sys

from confluent_kafka import KafkaException, Producer


def require_delivery(error, _):
    if error:
        raise KafkaException(error)


def require_login(error):
    if error.code() == error._AUTHENTICATION:
        raise KafkaException(error)


with open("client.properties") as file:
    config = dict(line.strip().split("=", 1) for line in file if line.strip())
producer = Producer({**config, "retries": 0, "error_cb": require_login})
for line in sys.stdin:
    topic, *partitions = line.split()
    for partition in partitions:
        producer.produce(topic, line, partition=int(partition), on_delivery=require_delivery)
    producer.flush()
    print("sent", line.strip(), flush=True)
