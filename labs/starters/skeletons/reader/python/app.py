from confluent_kafka import Consumer

import lab

consumer = Consumer(lab.config({"group.id": lab.GROUP}))
# 할 일: lab.INPUT 토픽을 실습 설명대로 읽으세요. / To do: read lab.INPUT as the lab describes.
consumer.close()
