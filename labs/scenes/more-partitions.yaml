# yaml-language-server: $schema=../schemas/scene.schema.json
id: more-partitions
section: "3.3"
title:
  ko: "파티션을 늘린 뒤의 키"
  en: "A key after adding a partition"
story:
  ko: "`orders`의 파티션은 3개입니다. 키가 `kim`인 주문 2건이 파티션 2에 있습니다."
  en: "`orders` has three partitions. Two orders with the key `kim` are in partition 2."
topic: { partitions: 3 }
setup:
  - send: { records: 2, key: kim }
question:
  ko: "파티션을 4개로 늘리고 `kim`의 주문을 하나 더 보내면 어떻게 될까요?"
  en: "You add a fourth partition and send another order for `kim`. What happens?"
choices:
  - text:
      ko: "키가 같으니 새 주문도 파티션 2로 갑니다."
      en: "It goes to partition 2, because the key is the same."
    output: 'orders:2:3'
  - text:
      ko: "새 주문만 다른 파티션으로 갑니다."
      en: "Only the new order goes to another partition."
    right: true
    output: 'orders:1:1\s+orders:2:2'
  - text:
      ko: "기존 주문까지 3건이 함께 다른 파티션으로 옮겨집니다."
      en: "All three orders move to another partition together."
    output: 'orders:[013]:3'
steps:
  - say:
      ko: "파티션을 4개로 늘립니다."
      en: "Increase the partitions to four."
    run: kafka-topics.sh --bootstrap-server $BROKERS --topic orders --alter --partitions 4
  - say:
      ko: "`kim`의 주문을 하나 보냅니다."
      en: "Send one order for `kim`."
    send: { records: 1, key: kim }
  - say:
      ko: "파티션별 끝 오프셋을 확인합니다."
      en: "Look at the end offset of each partition."
    run: kafka-get-offsets.sh --bootstrap-server $BROKERS --topic orders
explanation:
  ko: >-
    파티션 번호는 키의 해시를 파티션 수로 나눈 나머지입니다. `kim`의 해시 335033777은 3으로 나누면 2, 4로
    나누면 1이 남습니다. 기존 레코드는 옮겨지지 않으므로 `kim`의 주문이 두 파티션에 나뉘고, 그 사이의 순서는 보장되지
    않습니다.
  en: >-
    The partition is the hash of the key modulo the number of partitions. The hash of `kim`, 335033777, leaves 2 when divided by
    3, and 1 when divided by 4. Existing records never move, so the orders of `kim` are now in two partitions, with no order
    between them.
