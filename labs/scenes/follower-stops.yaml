# yaml-language-server: $schema=../schemas/scene.schema.json
id: follower-stops
section: "5.4"
title:
  ko: "팔로워가 멈추면"
  en: "A follower stops"
story:
  ko: "`orders`의 파티션은 하나이고 브로커 1, 2, 3에 복제되어 있습니다. 리더는 브로커 1입니다."
  en: "`orders` has one partition, with replicas on brokers 1, 2 and 3. Broker 1 is the leader."
topic: { partitions: 1 }
setup:
  - send: { records: 6 }
question:
  ko: "팔로워인 브로커 3을 멈추면 `Replicas`와 `Isr` 목록은 어떻게 될까요?"
  en: "You stop broker 3, a follower. What happens to the lists `Replicas` and `Isr`?"
choices:
  - text:
      ko: "브로커 3이 두 목록에서 다 빠집니다."
      en: "Broker 3 leaves both."
    output: 'Replicas: 1,2\s'
  - text:
      ko: "브로커 3이 `Isr`에서만 빠집니다."
      en: "Broker 3 leaves only `Isr`."
    right: true
    output: 'Replicas: 1,2,3\s+Isr: 1,2\s'
  - text:
      ko: "리더가 그대로이니 달라지지 않습니다."
      en: "Nothing, because the leader is still up."
    output: 'Isr: 1,2,3\s'
steps:
  - say:
      ko: "브로커 3을 멈춥니다."
      en: "Stop broker 3."
    stop-broker: 3
  - say:
      ko: "주문 3건을 보냅니다. 브로커 3은 받지 못합니다."
      en: "Send three orders, which broker 3 misses."
    send: { records: 3 }
  - say:
      ko: "토픽의 상태를 확인합니다."
      en: "Describe the topic."
    run: kafka-topics.sh --bootstrap-server $BROKERS --topic orders --describe
explanation:
  ko: >-
    `Replicas`는 복제본을 두기로 한 브로커이고, `Isr`은 그중 지금 리더를 따라잡고 있는 브로커입니다. Kafka는
    멈춘 브로커의 복제본을 다른 곳에 새로 만들지 않습니다. 브로커 3을 다시 시작하면 놓친 레코드를 복제한 뒤 ISR로
    돌아옵니다.
  en: >-
    `Replicas` lists the brokers that should hold a copy, and `Isr` those that are keeping up with the leader. Kafka does not
    rebuild the replica of a stopped broker elsewhere. Start broker 3 again: it copies what it missed and rejoins the ISR.
