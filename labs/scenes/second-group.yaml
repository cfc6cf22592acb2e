# yaml-language-server: $schema=../schemas/scene.schema.json
id: second-group
section: "1.3"
title:
  ko: "이미 읽은 레코드를 다른 팀이 읽으면"
  en: "A second team reads the same topic"
story:
  ko: "`orders` 토픽에 주문 6건이 들어왔고, `billing` 그룹이 6건을 모두 읽고 커밋했습니다."
  en: "Six orders were sent to the topic `orders`. The group `billing` has read and committed all of them."
topic: { partitions: 1 }
setup:
  - send: { records: 6 }
  - run: kafka-console-consumer.sh --bootstrap-server $BROKERS --topic orders --group billing --from-beginning --max-messages 6
question:
  ko: "새 그룹 `analytics`가 처음부터 읽으면 몇 건을 받을까요?"
  en: "A new group, `analytics`, reads from the beginning. How many orders does it get?"
choices:
  - text:
      ko: "0건. 이미 소비되었습니다."
      en: "None: they have been consumed."
    output: 'total of 0 messages'
  - text:
      ko: "3건. 두 그룹이 나눠 받습니다."
      en: "Three: the two groups share them."
    output: 'total of 3 messages'
  - text:
      ko: "6건 전부"
      en: "All six"
    right: true
    output: 'total of 6 messages'
steps:
  - say:
      ko: "`analytics` 그룹으로 읽습니다. 새 레코드가 5초 동안 없으면 `TimeoutException`을 출력하고 끝납니다."
      en: "Read as the group `analytics`. After five seconds without a record, the consumer ends with a `TimeoutException`."
    run: >-
      kafka-console-consumer.sh --bootstrap-server $BROKERS --topic orders --group analytics --from-beginning --timeout-ms
      5000
explanation:
  ko: >-
    읽어도 레코드는 지워지지 않습니다. Kafka는 그룹마다 어디까지 읽었는지만 따로 기록합니다. 그래서 프로듀서나 기존 컨슈머를
    고치지 않고도 새 서비스를 붙일 수 있습니다.
  en: >-
    Reading deletes nothing. Kafka only records how far each group has read, so you can add a service without changing the
    producer or the other consumers.
