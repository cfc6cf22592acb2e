# yaml-language-server: $schema=../schemas/scene.schema.json
id: fourth-consumer
section: "4.3"
title:
  ko: "파티션 셋에 컨슈머 넷"
  en: "Four consumers, three partitions"
story:
  ko: "`billing` 그룹의 컨슈머 3개가 `orders`의 파티션 3개를 하나씩 읽습니다."
  en: "Three consumers of the group `billing` each read one of the three partitions of `orders`."
topic: { partitions: 3 }
setup:
  - send: { records: 6 }
  - add-consumer: billing
  - add-consumer: billing
  - add-consumer: billing
question:
  ko: "네 번째 컨슈머를 추가하면 어떻게 될까요?"
  en: "What happens when you add a fourth consumer?"
choices:
  - text:
      ko: "두 컨슈머가 한 파티션을 함께 읽습니다."
      en: "Two consumers share a partition."
    output: '(billing-\d +1\s[\s\S]*){4}'
  - text:
      ko: "그룹에는 들어가지만 하나는 파티션 없이 대기합니다."
      en: "It joins, and one consumer is left without a partition."
    right: true
    output: '\A(?=([\s\S]*?billing-\d +1\s){3})[\s\S]*billing-\d +0\s'
  - text:
      ko: "그룹이 참여를 거부합니다."
      en: "The group refuses it."
    output: '\A(?![\s\S]*billing-4)'
steps:
  - say:
      ko: "컨슈머를 추가하고 리밸런스가 끝날 때까지 몇 초 기다립니다."
      en: "Add a consumer, and wait a few seconds for the rebalance."
    add-consumer: billing
  - say:
      ko: "주문 6건을 보내고 누가 읽는지 봅니다."
      en: "Send six orders, and watch who reads them."
    send: { records: 6 }
  - say:
      ko: "멤버별 `#PARTITIONS`를 확인합니다."
      en: "Look at `#PARTITIONS` for each member."
    run: kafka-consumer-groups.sh --bootstrap-server $BROKERS --group billing --describe --members
explanation:
  ko: >-
    한 그룹 안에서 파티션 하나는 컨슈머 하나만 읽습니다. 그래서 파티션 수가 병렬 처리의 상한입니다. 남는 컨슈머는 대기하다가
    다른 멤버가 떠나면 파티션을 이어받습니다.
  en: >-
    Within a group, each partition is read by one consumer, so the number of partitions limits parallelism. The extra consumer
    stands by, and takes over when another member leaves.
