from confluent_kafka import Producer

import lab

producer = Producer(lab.config({}))
# 할 일: 레코드를 lab.OUTPUT에 보내세요. / To do: send the records to lab.OUTPUT.
producer.flush()
