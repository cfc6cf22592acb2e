# yaml-language-server: $schema=../schemas/scene.schema.json
id: same-key
section: "3.4"
title:
  ko: "키가 같은 레코드 여섯 건"
  en: "Six records with one key"
story:
  ko: "`orders`에는 빈 파티션이 3개 있습니다."
  en: "`orders` has three empty partitions."
topic: { partitions: 3 }
question:
  ko: "키가 모두 `kim`인 주문 6건을 두 번에 나눠 보내면 어떻게 저장될까요?"
  en: "You send six orders in two batches, all with the key `kim`. Where are they stored?"
choices:
  - text:
      ko: "파티션마다 2건씩"
      en: "Two in each partition"
    output: '(orders:\d:2\s*){3}'
  - text:
      ko: "보낼 때마다 다른 파티션에 3건씩"
      en: "Each batch of three in a different partition"
    output: 'orders:\d:3'
  - text:
      ko: "한 파티션에 6건"
      en: "All six in one partition"
    right: true
    output: 'orders:\d:6'
steps:
  - say:
      ko: "`kim`의 주문 3건을 보냅니다."
      en: "Send three orders for `kim`."
    send: { records: 3, key: kim }
  - say:
      ko: "새 프로듀서로 3건을 더 보냅니다."
      en: "Send three more from a new producer."
    send: { records: 3, key: kim }
  - say:
      ko: "파티션별 끝 오프셋을 확인합니다."
      en: "Look at the end offset of each partition."
    run: kafka-get-offsets.sh --bootstrap-server $BROKERS --topic orders
explanation:
  ko: >-
    프로듀서는 키의 해시로 파티션을 고릅니다. 파티션 수가 그대로라면 같은 키는 언제 보내도 같은 파티션으로 가므로 한 고객의
    주문 순서가 지켜집니다. 대신 한 키에 트래픽이 몰리면 그 파티션만 바빠집니다. 다른 키로도 보내 보세요.
  en: >-
    The producer chooses the partition from the hash of the key. While the number of partitions stays the same, a key always goes
    to the same one, which keeps the orders of a customer in sequence. The price is that a busy key loads one partition alone.
    Try other keys too.
