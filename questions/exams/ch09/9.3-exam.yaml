# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "9.3"
questions:
  - id: exam-size-limit-with-skew
    kind: cloze
    level: apply
    objective: by-size
    given:
      limit: { from: 30, to: 60, step: 10 }
      hot: { from: 21, to: 29 }
      quiet: { from: 2, to: 5 }
      days: { from: 3, to: 5 }
      factor: { pick: [2, 3] }
    ask:
      ko: |
        파티션 3개, 복제 계수 {factor}인 토픽의 보존 기간은 {days}일, `retention.bytes`는 {limit} GB입니다. 한 파티션에는 하루 {hot} GB, 나머지에는 각각 하루 {quiet} GB가 들어옵니다. 몇 주 뒤의 크기는 **몇 GB**인가요? 세그먼트는 무시할 만큼 작습니다.
      en: |
        A topic with 3 partitions and replication factor {factor} has a retention time of {days} days and a `retention.bytes` of {limit} GB. One partition receives {hot} GB a day, and each of the others {quiet} GB. What are the sizes after a few weeks, in **GB**? Segments are small enough to ignore.
    text:
      ko: |
        - 바쁜 파티션의 복제본 하나: [[hot]]
        - 클러스터 전체에서 이 토픽: [[total]]
      en: |
        - One replica of the busy partition: [[hot]]
        - The topic across the whole cluster: [[total]]
    blanks:
      hot:
        answer: "limit"
        why:
          ko: "크기 한도는 파티션마다 적용되고, 여기서는 시간보다 먼저 닿습니다."
          en: "The size limit applies to each partition, and here it is reached before the time limit."
      total:
        answer: "(limit + 2 * quiet * days) * factor"
        why:
          ko: "한가한 파티션은 시간 한도에 먼저 닿습니다. 파티션의 크기를 더해 복제 계수를 곱합니다."
          en: "The quiet partitions reach the time limit first. Add up the partitions and multiply by the replication factor."
    accept:
      - { given: { limit: 30, hot: 21, quiet: 2, days: 3, factor: 2 }, hot: "30", total: "84" }
    reject:
      - { given: { limit: 30, hot: 21, quiet: 2, days: 3, factor: 2 }, hot: "30", total: "180" }
    source: https://kafka.apache.org/43/configuration/topic-configs/#topicconfigs_retention.bytes

  - id: exam-segments-under-a-size-limit
    kind: cloze
    level: apply
    objective: segments
    given:
      active: { from: 20, to: 40, step: 10 }
      limit: { pick: [150, 180, 250, 280, 350, 380] }
      step: { from: 110, to: 190, step: 10 }
    ask:
      ko: |
        `retention.bytes`가 {limit} MB인 파티션의 세그먼트입니다. 보존 기간이 지난 레코드는 없습니다. 보존 검사가 끝난 뒤의 상태를 쓰세요.

        ```text
        00000000000000000000.log  100 MB
        00000000000000000{step}.log  100 MB
        00000000000000000{=2 * step}.log  100 MB
        00000000000000000{=3 * step}.log  100 MB
        00000000000000000{=4 * step}.log  100 MB
        00000000000000000{=5 * step}.log   {active} MB
        ```
      en: |
        These are the segments of a partition whose `retention.bytes` is {limit} MB. No record has passed the retention time. What is the state after the retention check?

        ```text
        00000000000000000000.log  100 MB
        00000000000000000{step}.log  100 MB
        00000000000000000{=2 * step}.log  100 MB
        00000000000000000{=3 * step}.log  100 MB
        00000000000000000{=4 * step}.log  100 MB
        00000000000000000{=5 * step}.log   {active} MB
        ```
    text:
      ko: |
        - 남는 크기(MB): [[size]]
        - 읽을 수 있는 가장 오래된 오프셋: [[earliest]]
      en: |
        - Remaining size in MB: [[size]]
        - Oldest offset that can be read: [[earliest]]
    blanks:
      size:
        answer: "active + 100 * ceil((limit - active) / 100)"
        why:
          ko: "지운 뒤에도 한도 이상이 남을 때만 세그먼트를 통째로 지웁니다."
          en: "A whole segment is deleted only if at least the limit remains afterwards."
      earliest:
        answer: "step * (5 - ceil((limit - active) / 100))"
        why:
          ko: "오래된 파일부터 지우며, 남은 첫 파일의 이름이 그 첫 오프셋입니다."
          en: "The oldest files go first, and the first remaining one is named after its first offset."
    accept:
      - { given: { active: 20, limit: 150, step: 110 }, size: "220", earliest: "330" }
    reject:
      - { given: { active: 20, limit: 150, step: 110 }, size: "120", earliest: "440" }
    source: https://kafka.apache.org/43/configuration/topic-configs/#topicconfigs_retention.bytes

  - id: exam-what-changes-the-size
    kind: numeric
    level: apply
    objective: formula
    given:
      used: { from: 120, to: 600, step: 60 }
      groups: { from: 4, to: 7 }
      shrink: { pick: [2, 4] }
      days: { pick: [6, 12] }
    ask:
      ko: |
        한 토픽이 클러스터 전체에서 {used} GB를 차지합니다. 들어오는 레코드는 그대로인 채 아래처럼 바꾸었고, 프로듀서의 압축으로 배치 크기는 {shrink}분의 1이 됩니다. 충분히 지난 뒤 토픽은 **몇 GB**를 차지하나요? 크기 한도는 없고, 세그먼트는 무시할 만큼 작습니다.

        | 항목 | 전 | 후 |
        |---|---|---|
        | 파티션 | 6 | 12 |
        | 복제 계수 | 2 | 3 |
        | 컨슈머 그룹 | 1 | {groups} |
        | 보존 기간(일) | 3 | {days} |
        | 압축 | `none` | `zstd` |
      en: |
        A topic takes up {used} GB across the cluster. You make these changes while the incoming records stay the same; the producers' compression shrinks batches to 1/{shrink} of their size. **How many GB** does the topic take up in the long run? There is no size limit, and segments are small enough to ignore.

        | Item | Before | After |
        |---|---|---|
        | Partitions | 6 | 12 |
        | Replication factor | 2 | 3 |
        | Consumer groups | 1 | {groups} |
        | Retention (days) | 3 | {days} |
        | Compression | `none` | `zstd` |
    answer: "used * days / 2 / shrink"
    quantity: data-size
    unit: GB
    mistakes:
      - when: "used * days / shrink"
        why:
          ko: "파티션을 늘려도 같은 데이터를 나누어 담을 뿐입니다."
          en: "More partitions only divide the same data."
    solution:
      text:
        ko: "복제 계수, 보존 기간, 압축만 크기를 바꿉니다: {used} × 3/2 × {days}/3 ÷ {shrink}."
        en: "Only the replication factor, retention and compression change the size: {used} × 3/2 × {days}/3 ÷ {shrink}."
    accept:
      - { given: { used: 120, groups: 4, shrink: 2, days: 6 }, text: "180" }
    reject:
      - { given: { used: 120, groups: 4, shrink: 2, days: 6 }, text: "360" }
    source: https://kafka.apache.org/43/configuration/topic-configs/#topicconfigs_retention.ms
