# yaml-language-server: $schema=../schemas/scene.schema.json
id: leader-stops
section: "5.7"
title:
  ko: "리더가 멈추면"
  en: "The leader stops"
story:
  ko: >-
    `orders`의 파티션은 하나이고 브로커 1, 2, 3에 복제되어 있습니다. 리더는 브로커 1입니다. 주문 6건이
    `acks=all`로 저장되었습니다.
  en: >-
    `orders` has one partition, with replicas on brokers 1, 2 and 3. Broker 1 is the leader. Six orders were written with
    `acks=all`.
topic: { partitions: 1 }
setup:
  - send: { records: 6 }
question:
  ko: "브로커 1을 멈추고 3건을 더 보낸 뒤 처음부터 읽으면 몇 건이 나올까요?"
  en: "You stop broker 1, send three more orders and read from the beginning. How many do you get?"
choices:
  - text:
      ko: "3건. 예전 주문은 브로커 1에 있습니다."
      en: "Three: the earlier ones are on broker 1."
    output: 'total of 3 messages'
  - text:
      ko: "6건. 리더가 멈춰 새 주문은 저장되지 않습니다."
      en: "Six: nothing is written while the leader is down."
    output: 'total of 6 messages'
  - text:
      ko: "9건 전부"
      en: "All nine"
    right: true
    output: 'total of 9 messages'
steps:
  - say:
      ko: "브로커 1을 멈추고 누가 리더가 되는지 봅니다."
      en: "Stop broker 1, and see who becomes the leader."
    stop-broker: 1
  - say:
      ko: "주문 3건을 보냅니다."
      en: "Send three orders."
    send: { records: 3 }
  - say:
      ko: "처음부터 읽습니다. 새 레코드가 5초 동안 없으면 `TimeoutException`을 출력하고 끝납니다."
      en: "Read from the beginning. After five seconds without a record, the consumer ends with a `TimeoutException`."
    run: kafka-console-consumer.sh --bootstrap-server $BROKERS --topic orders --partition 0 --offset earliest --timeout-ms 5000
explanation:
  ko: >-
    컨트롤러는 ISR에 있던 팔로워를 새 리더로 뽑습니다. `acks=all`로 확인받은 레코드는 ISR의 모든 복제본에 있으므로
    사라지지 않습니다. 클라이언트는 메타데이터를 다시 받아 새 리더를 스스로 찾아갑니다.
  en: >-
    The controller elects a follower from the ISR as the new leader. Records acknowledged with `acks=all` are on every replica in
    the ISR, so none is lost. Clients refresh their metadata and find the new leader by themselves.
