# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "3.3"
questions:
  - id: exam-three-alter-commands
    kind: numeric
    level: apply
    objective: how-many
    given:
      start: { from: 4, to: 8 }
      first: { from: 3, to: 14 }
      second: { from: 3, to: 14 }
      third: { from: 2, to: 7 }
    require: [ "third < max(start, first, second)" ]
    ask:
      ko: |
        파티션이 {start}개인 토픽에 운영자 셋이 차례로 `kafka-topics.sh`를 다음 옵션으로 실행했고, 아무도 결과를 확인하지 않았습니다.

        ```text
        --alter --topic buoys --partitions {first}
        --alter --topic buoys --partitions {second}
        --alter --topic buoys --partitions {third}
        ```

        지금 파티션은 몇 개인가요?
      en: |
        A topic had {start} partitions. Three operators then ran `kafka-topics.sh` with these options, in turn, and nobody looked at the
        result.

        ```text
        --alter --topic buoys --partitions {first}
        --alter --topic buoys --partitions {second}
        --alter --topic buoys --partitions {third}
        ```

        How many partitions does it have now?
    answer: "max(start, first, second)"
    quantity: { of: count, unit: partition }
    solution:
      text:
        ko: "`--partitions`는 새 총수이고, 현재보다 크지 않으면 거부됩니다. 따라서 가장 큰 수가 남습니다."
        en: "`--partitions` is the new total, and is refused unless it exceeds the current one. So the largest number stays."
    mistakes:
      - when: "third"
        why:
          ko: "파티션은 줄일 수 없습니다."
          en: "Partitions cannot be removed."
    accept:
      - { given: { start: 4, first: 9, second: 6, third: 3 }, text: "9" }
    reject:
      - { given: { start: 4, first: 9, second: 6, third: 3 }, text: "3" }
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#modifying-topics

  - id: exam-thumbnail-workers
    kind: numeric
    level: apply
    objective: read-in-parallel
    given:
      partitions: { from: 4, to: 9 }
      consumers: { from: 5, to: 12 }
      replicas: { from: 2, to: 3 }
      speed: { pick: [10, 100] }
    ask:
      ko: |
        브로커 3대에 있는 섬네일 토픽은 파티션이 {partitions}개, 복제 계수가 {replicas}이고 모든 파티션에 레코드가 많이 밀려 있습니다. 한 컨슈머 그룹에서 각각 초당 {speed}건을 처리하는 컨슈머
        {consumers}개를 실행합니다. 그룹은 초당 최대 몇 건을 처리하나요?
      en: |
        A thumbnail topic on 3 brokers has {partitions} partitions and replication factor {replicas}, with a long backlog in every
        partition. One consumer group runs {consumers} consumers, each able to handle {speed} records a second. At most how many records
        a second does the group handle?
    answer: "min(partitions, consumers) * speed"
    quantity: { of: count-rate, unit: record/s }
    solution:
      text:
        ko: "파티션 하나는 컨슈머 하나가 읽으므로 {=min(partitions, consumers)}개가 일합니다. 복제본은 작업을 나누지 않습니다."
        en: "A partition has one reader, so {=min(partitions, consumers)} consumers work. Replicas do not divide the work."
    mistakes:
      - when: "max(partitions, consumers) * speed"
        why:
          ko: "파티션과 컨슈머 중 적은 쪽이 한계입니다."
          en: "Partitions or consumers set the limit, whichever are fewer."
    accept:
      - { given: { partitions: 4, consumers: 7, replicas: 2, speed: 10 }, text: "40" }
    reject:
      - { given: { partitions: 4, consumers: 7, replicas: 2, speed: 10 }, text: "70" }
    source: https://kafka.apache.org/43/getting-started/introduction/#main-concepts-and-terminology

  - id: exam-possible-reading
    kind: single-choice
    level: apply
    objective: order-within
    given:
      a: { from: 1, to: 5 }
      hop: { from: 1, to: 4 }
      b: { compute: "(a + hop - 1) % 5 + 1" }
      c: { compute: "(b + hop - 1) % 5 + 1" }
      d: { compute: "(c + hop - 1) % 5 + 1" }
      e: { compute: "(d + hop - 1) % 5 + 1" }
    ask:
      ko: |
        두 파티션에 레코드가 왼쪽부터 차례로 저장되어 있습니다. 이름의 숫자는 타임스탬프 순서입니다.

        ```text
        partition 0: r{a} r{b} r{c}
        partition 1: r{d} r{e}
        ```

        컨슈머 하나가 둘 다 처음부터 읽을 때, Kafka의 순서 보장에 어긋나지 않는 순서는 무엇인가요?
      en: |
        Two partitions hold these records, stored from left to right. The numbers in their names give the order of their timestamps.

        ```text
        partition 0: r{a} r{b} r{c}
        partition 1: r{d} r{e}
        ```

        One consumer reads both from the beginning. Which sequence is consistent with Kafka's ordering guarantee?
    choices:
      - text: "`r{d} r{a} r{b} r{e} r{c}`"
        correct: true
        why:
          ko: "파티션끼리는 섞여도 각 파티션의 순서는 그대로입니다."
          en: "The partitions interleave, but each keeps its own order."
      - text: "`r{a} r{b} r{c} r{e} r{d}`"
        why:
          ko: "한 파티션 안의 순서가 뒤바뀌었습니다."
          en: "Two records of one partition are swapped."
      - text: "`r{d} r{b} r{a} r{e} r{c}`"
        why:
          ko: "한 파티션 안의 순서가 뒤바뀌었습니다."
          en: "Two records of one partition are swapped."
      - text: "`r{a} r{d} r{c} r{e} r{b}`"
        why:
          ko: "한 파티션 안의 순서가 뒤바뀌었습니다."
          en: "Two records of one partition are swapped."
      - text: "`r{d} r{e} r{a} r{c} r{b}`"
        why:
          ko: "한 파티션 안의 순서가 뒤바뀌었습니다."
          en: "Two records of one partition are swapped."
    source: https://kafka.apache.org/43/getting-started/introduction/#main-concepts-and-terminology
