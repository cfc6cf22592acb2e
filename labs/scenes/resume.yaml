# yaml-language-server: $schema=../schemas/scene.schema.json
id: resume
section: "4.5"
title:
  ko: "다시 시작한 컨슈머의 첫 레코드"
  en: "Where a restarted consumer begins"
story:
  ko: "파티션 하나에 `order-1`부터 `order-6`까지 있습니다. `billing` 그룹은 4건을 읽고 커밋한 뒤 종료했습니다."
  en: "One partition holds `order-1` to `order-6`. The group `billing` read four of them, committed and stopped."
topic: { partitions: 1 }
setup:
  - send: { records: 6 }
  - run: kafka-console-consumer.sh --bootstrap-server $BROKERS --topic orders --group billing --from-beginning --max-messages 4
question:
  ko: "같은 그룹을 `--from-beginning`으로 다시 시작하면 어느 주문을 먼저 받을까요?"
  en: "You start the same group again with `--from-beginning`. Which order does it get first?"
choices:
  - text:
      ko: "첫 주문인 `order-1`"
      en: "`order-1`, the oldest"
    output: 'order-1'
  - text:
      ko: "마지막으로 읽은 `order-4`"
      en: "`order-4`, the last that it read"
    output: 'order-4'
  - text:
      ko: "아직 읽지 않은 `order-5`"
      en: "`order-5`, the first that it has not read"
    right: true
    output: 'order-5'
steps:
  - say:
      ko: "그룹의 `CURRENT-OFFSET`을 확인합니다."
      en: "Look at the `CURRENT-OFFSET` of the group."
    run: kafka-consumer-groups.sh --bootstrap-server $BROKERS --group billing --describe
  - say:
      ko: "같은 그룹으로 한 건을 읽습니다."
      en: "Read one record as the same group."
    run: kafka-console-consumer.sh --bootstrap-server $BROKERS --topic orders --group billing --from-beginning --max-messages 1
explanation:
  ko: >-
    커밋된 오프셋 4는 **다음에 읽을** 위치이고, 오프셋은 0부터 세므로 그 자리에는 `order-5`가 있습니다.
    `--from-beginning`은 유효한 커밋 오프셋이 없을 때만 적용됩니다. 처음부터 다시 읽으려면 오프셋을 리셋하거나 새
    그룹을 써야 합니다.
  en: >-
    The committed offset, 4, is the position to read **next**. Offsets count from 0, so that is `order-5`. `--from-beginning`
    only applies when the group has no valid committed offset. To read everything again, reset the offsets or use a new group.
