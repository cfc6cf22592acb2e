# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "7.6"
questions:
  - id: exam-offsets-after-compaction
    kind: cloze
    level: apply
    objective: compaction
    given:
      base: { from: 120, to: 880, step: 10 }
      fourth: { pick: [ant, bee, cat] }
      fifth: { pick: [bee, ant, cat] }
    ask:
      ko: |
        `cleanup.policy=compact`인 파티션에 남아 있는 레코드 전부입니다. 마지막 레코드만 활성 세그먼트에 있습니다. 그 앞의 레코드가 모두 컴팩션을 거친 뒤에는 어떻게 되나요?

        ```text
        OFFSET  KEY  VALUE
        {base}     ant  7
        {=base + 1}     bee  4
        {=base + 2}     cat  7
        {=base + 3}     {fourth}  2
        {=base + 4}     {fifth}  9
        {=base + 5}     ant  4
        {=base + 6}     dog  2
        ```
      en: |
        These are all the records left in a partition with `cleanup.policy=compact`. Only the last is in the active segment. What is the state once all the records before it have been compacted?

        ```text
        OFFSET  KEY  VALUE
        {base}     ant  7
        {=base + 1}     bee  4
        {=base + 2}     cat  7
        {=base + 3}     {fourth}  2
        {=base + 4}     {fifth}  9
        {=base + 5}     ant  4
        {=base + 6}     dog  2
        ```
    text:
      ko: |
        - 처음부터 읽는 컨슈머가 받는 첫 레코드의 오프셋: [[first]]
        - 다음에 쓰는 레코드의 오프셋: [[next]]
      en: |
        - Offset of the first record that a consumer gets when reading from the beginning: [[first]]
        - Offset of the next record written: [[next]]
    blanks:
      first:
        answer: "base + if(fourth != 'bee' and fifth != 'bee', 1, if(fourth != 'cat' and fifth != 'cat', 2, 3))"
        why:
          ko: "뒤에 같은 키가 다시 나오지 않는 레코드만 원래 오프셋 그대로 남습니다."
          en: "Only records whose key does not appear again remain, at their original offsets."
      next:
        answer: "base + 7"
        why:
          ko: "레코드가 지워져도 오프셋을 다시 매기거나 재사용하지 않습니다."
          en: "Offsets are never renumbered or reused when records are removed."
    accept:
      - { given: { base: 120, fourth: ant, fifth: bee }, first: "122", next: "127" }
    reject:
      - { given: { base: 120, fourth: ant, fifth: bee }, first: "120", next: "124" }
    source: https://kafka.apache.org/43/design/design/#log-compaction

  - id: exam-retention-of-two-topics
    kind: cloze
    level: apply
    objective: time-settings
    given:
      hours: { from: 12, to: 48, step: 12 }
      minutes: { from: 120, to: 540, step: 60 }
      own: { pick: [10, 20, 30] }
      mark: { pick: [1, 2] }
    ask:
      ko: |
        브로커가 아래 파일로 시작했습니다. 토픽 `audit`에는 `retention.ms={=own * 3600000:raw}`만, 토픽 `pings`에는 `segment.ms=1800000`만 따로 설정되어 있습니다. 보존 기간은 각각 **몇 시간**인가요? (1시간 = 3,600,000 ms)

        ```properties
        {=if(mark = 1, 'log.roll.ms', 'log.retention.ms')}=54000000
        log.retention.minutes={minutes}
        log.retention.hours={hours}
        ```
      en: |
        A broker was started with this file. The only override on topic `audit` is `retention.ms={=own * 3600000:raw}`, and the only one on `pings` is `segment.ms=1800000`. What is the retention time of each, in **hours**? (1 hour = 3,600,000 ms)

        ```properties
        {=if(mark = 1, 'log.roll.ms', 'log.retention.ms')}=54000000
        log.retention.minutes={minutes}
        log.retention.hours={hours}
        ```
    text:
      ko: |
        - 토픽 `audit`: [[audit]]
        - 토픽 `pings`: [[pings]]
      en: |
        - Topic `audit`: [[audit]]
        - Topic `pings`: [[pings]]
    blanks:
      audit:
        answer: "own"
        why:
          ko: "토픽 자체의 보존 기간은 길든 짧든 브로커의 값보다 우선합니다."
          en: "A topic's own retention overrides the broker's, whether it is longer or shorter."
      pings:
        answer: "if(mark = 1, minutes / 60, 15)"
        why:
          ko: "`log.retention.*` 가운데 단위가 가장 작은 설정이 적용됩니다. 줄의 순서는 상관없습니다."
          en: "Of the `log.retention.*` settings, the one with the smallest unit applies, whatever the order of the lines."
    accept:
      - { given: { hours: 12, minutes: 120, own: 10, mark: 1 }, audit: "10", pings: "2" }
    reject:
      - { given: { hours: 12, minutes: 120, own: 10, mark: 1 }, audit: "10", pings: "12" }
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_log.retention.ms

  - id: exam-size-of-closed-segments
    kind: cloze
    level: apply
    objective: roll-settings
    given:
      size: { from: 300, to: 600, step: 100 }
      quiet: { from: 3, to: 9 }
      busy: { from: 110, to: 190, step: 20 }
      hours: { from: 2, to: 5 }
    ask:
      ko: |
        브로커의 설정이며, 토픽에 따로 정한 값은 없습니다. 레코드가 고르게 들어올 때, 닫힌 세그먼트 하나의 크기는 약 **몇 MB**인가요? (1 MB = 1,000,000바이트, 1시간 = 3,600,000 ms)

        ```properties
        log.roll.ms=36000000
        log.roll.hours={hours}
        log.segment.bytes={size}000000
        ```
      en: |
        A broker has these settings, and its topics have no overrides. With records arriving steadily, about **how many MB** does each closed segment hold? (1 MB = 1,000,000 bytes; 1 hour = 3,600,000 ms)

        ```properties
        log.roll.ms=36000000
        log.roll.hours={hours}
        log.segment.bytes={size}000000
        ```
    text:
      ko: |
        - 시간당 {quiet} MB가 들어오는 파티션: [[quiet]]
        - 시간당 {busy} MB가 들어오는 파티션: [[busy]]
      en: |
        - In a partition that receives {quiet} MB per hour: [[quiet]]
        - In a partition that receives {busy} MB per hour: [[busy]]
    blanks:
      quiet:
        answer: "quiet * 10"
        why:
          ko: "시간 한도에 먼저 닿으며, `log.roll.ms`가 `log.roll.hours`보다 우선합니다."
          en: "The time limit comes first, and `log.roll.ms` overrides `log.roll.hours`."
      busy:
        answer: "size"
        why:
          ko: "시간이 다 되기 전에 크기 한도에 닿습니다."
          en: "The size limit is reached before the time is up."
    accept:
      - { given: { size: 300, quiet: 3, busy: 110, hours: 2 }, quiet: "30", busy: "300" }
    reject:
      - { given: { size: 300, quiet: 3, busy: 110, hours: 2 }, quiet: "6", busy: "220" }
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_log.roll.ms
