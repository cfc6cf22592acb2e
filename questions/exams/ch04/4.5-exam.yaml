# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "4.5"
questions:
  - id: exam-start-of-each-partition
    kind: cloze
    level: analyse
    objective: where-to-start
    given:
      reset: { pick: [earliest, latest] }
      low: { from: 200, to: 290, step: 10 }
      high: { from: 700, to: 790, step: 10 }
      shift: { pick: [45, -45, 75, -75] }
    ask:
      ko: |
        멈춰 있던 그룹의 컨슈머를 `auto.offset.reset={reset}`로 시작합니다. `EARLIEST`는 남아 있는 가장 오래된 오프셋입니다. 파티션마다 어느 오프셋부터 읽나요?

        ```text
        PARTITION  EARLIEST  CURRENT-OFFSET  LOG-END-OFFSET
        0          {low}       {=low + shift}             {high}
        1          {=low + 110}       {=low + 110 - shift}             {=high + 60}
        2          {=low - 80}       -               {=high - 130}
        ```
      en: |
        You start a consumer of a stopped group with `auto.offset.reset={reset}`. `EARLIEST` is the oldest remaining offset. At which offset does it start in each partition?

        ```text
        PARTITION  EARLIEST  CURRENT-OFFSET  LOG-END-OFFSET
        0          {low}       {=low + shift}             {high}
        1          {=low + 110}       {=low + 110 - shift}             {=high + 60}
        2          {=low - 80}       -               {=high - 130}
        ```
    text:
      ko: |
        - 파티션 0: [[first]]
        - 파티션 1: [[second]]
        - 파티션 2: [[third]]
      en: |
        - Partition 0: [[first]]
        - Partition 1: [[second]]
        - Partition 2: [[third]]
    blanks:
      first:
        answer: "if(shift > 0, low + shift, if(reset = 'earliest', low, high))"
        why:
          ko: "커밋한 오프셋이 로그에 남아 있을 때만 그곳부터 읽습니다."
          en: "A committed offset is used only if it is still in the log."
      second:
        answer: "if(shift < 0, low + 110 - shift, if(reset = 'earliest', low + 110, high + 60))"
        why:
          ko: "파티션마다 따로 판단하며, 커밋이 있으면 그 위치가 이미 지워졌을 때만 설정을 따릅니다."
          en: "Each partition is judged separately. The setting overrides a commit only if that position was deleted."
      third:
        answer: "if(reset = 'earliest', low - 80, high - 130)"
        why:
          ko: "커밋이 없으면 `auto.offset.reset`을 따릅니다."
          en: "Without a commit, `auto.offset.reset` applies."
    accept:
      - { given: { reset: earliest, low: 200, high: 700, shift: 45 }, first: "245", second: "310", third: "120" }
    reject:
      - { given: { reset: earliest, low: 200, high: 700, shift: 45 }, first: "245", second: "265", third: "120" }
    source: https://kafka.apache.org/43/configuration/consumer-configs/#consumerconfigs_auto.offset.reset

  - id: exam-history-of-resets
    kind: numeric
    level: analyse
    objective: rewind
    given:
      committed: { from: 600, to: 800, step: 10 }
      back: { from: 15, to: 45, step: 10 }
      again: { from: 60, to: 90, step: 10 }
      target: { from: 200, to: 400, step: 50 }
      mode: { pick: [dry-run, execute] }
    ask:
      ko: |
        파티션에 오프셋 0부터 899까지 있고, 그룹의 커밋된 오프셋은 {committed}입니다. `kafka-consumer-groups.sh --reset-offsets`를 아래 옵션으로 차례로 실행했습니다. 왼쪽은 실행할 때의 그룹 상태이고, 그동안 컨슈머는 커밋하지 않았습니다. 지금 **커밋된 오프셋**은 얼마인가요?

        ```text
        Stable  --to-offset {target} --execute
        Empty   --shift-by -{back} --{mode}
        Empty   --shift-by -{again} --execute
        Empty   --to-earliest --dry-run
        ```
      en: |
        A partition holds offsets 0 to 899, and a group has committed {committed}. You run `kafka-consumer-groups.sh --reset-offsets` with these options, in order. The group's state at the time is on the left, and no consumer commits in between. What is the **committed offset** now?

        ```text
        Stable  --to-offset {target} --execute
        Empty   --shift-by -{back} --{mode}
        Empty   --shift-by -{again} --execute
        Empty   --to-earliest --dry-run
        ```
    answer: "committed - again - if(mode = 'execute', back, 0)"
    quantity: { of: identifier, unit: offset }
    mistakes:
      - when: "target - again - if(mode = 'execute', back, 0)"
        why:
          ko: "멤버가 실행 중인 그룹의 오프셋은 바꿀 수 없습니다."
          en: "The offsets of a group with running members cannot be reset."
      - when: "0"
        why:
          ko: "`--dry-run`은 결과를 미리 보여 줄 뿐입니다."
          en: "`--dry-run` only previews the result."
    solution:
      text:
        ko: "그룹이 비어 있을 때 `--execute`로 실행한 명령만 적용됩니다. `--shift-by`는 그 시점의 커밋된 오프셋을 기준으로 옮깁니다."
        en: "Only the commands run with `--execute` on an empty group take effect. `--shift-by` moves from the offset that is committed at that time."
    accept:
      - { given: { committed: 600, back: 15, again: 60, target: 200, mode: dry-run }, text: "540" }
    reject:
      - { given: { committed: 600, back: 15, again: 60, target: 200, mode: dry-run }, text: "140" }
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#managing-consumer-groups

  - id: exam-seek-without-committing
    kind: cloze
    level: analyse
    objective: next-offset
    given:
      committed: { from: 400, to: 600, step: 20 }
      target: { from: 100, to: 250, step: 10 }
      count: { from: 12, to: 38 }
      end: { from: 700, to: 900, step: 50 }
    ask:
      ko: |
        그룹의 커밋된 오프셋은 {committed}, 로그 끝 오프셋은 {end}입니다. 자동 커밋을 끈 이 그룹의 컨슈머가 `seek(partition, {target})` 뒤에 `poll()`로 {count}건을 받아 처리했습니다. 커밋은 하지 않았고, 지워진 레코드도 새 레코드도 없습니다.
      en: |
        A group's committed offset is {committed}, and the log end offset is {end}. Its consumer, with auto-commit off, calls `seek(partition, {target})`, then gets {count} records from `poll()` and processes them. It does not commit, and no records are deleted or added.
    text:
      ko: |
        - 다음 `poll()`이 반환하는 첫 오프셋: [[next]]
        - 지금 `kafka-consumer-groups.sh --describe`에 나오는 `LAG`: [[lag]]
      en: |
        - First offset that the next `poll()` returns: [[next]]
        - `LAG` that `kafka-consumer-groups.sh --describe` shows now: [[lag]]
    blanks:
      next:
        answer: "target + count"
        why:
          ko: "실행 중인 컨슈머는 메모리에 있는 자기 위치부터 이어 읽습니다."
          en: "A running consumer continues from its own position in memory."
      lag:
        answer: "end - committed"
        why:
          ko: "도구는 컨슈머의 위치가 아니라 커밋된 오프셋으로 랙을 구합니다."
          en: "The tool computes lag from the committed offset, not from the consumer's position."
    accept:
      - { given: { committed: 400, target: 100, count: 12, end: 700 }, next: "112", lag: "300" }
    reject:
      - { given: { committed: 400, target: 100, count: 12, end: 700 }, next: "112", lag: "588" }
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/clients/consumer/KafkaConsumer.html
