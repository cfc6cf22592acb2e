# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "9.4"
questions:
  - id: exam-tiered-days
    kind: cloze
    level: apply
    objective: long-keeping
    given:
      local: { from: 2, to: 5 }
      total: { from: 30, to: 90, step: 10 }
      daily: { from: 10, to: 40, step: 10 }
    ask:
      ko: |
        계층형 스토리지를 쓰는 토픽에 하루 {daily} GB가 들어오고 복제 계수는 3입니다. `local.retention.ms`는 {local}일, `retention.ms`는 {total}일이었는데, `retention.ms`만 두 배로 늘리고 한 해가 지났습니다. 세그먼트는 무시할 만큼 작습니다.
      en: |
        A topic with tiered storage receives {daily} GB a day and has replication factor 3. Its `local.retention.ms` was {local} days and its `retention.ms` {total} days. A year ago you doubled `retention.ms` and nothing else. Segments are small enough to ignore.
    text:
      ko: |
        - 컨슈머가 읽을 수 있는 가장 오래된 레코드의 나이(일): [[days]]
        - 브로커들의 디스크에 있는 총량(GB): [[disk]]
      en: |
        - Age in days of the oldest record that consumers can read: [[days]]
        - Total GB on the brokers' disks: [[disk]]
    blanks:
      days:
        answer: "2 * total"
        why:
          ko: "`retention.ms`는 브로커에 있던 기간까지 포함한 전체 보존 기간입니다."
          en: "`retention.ms` is the total retention, including the time on the brokers."
      disk:
        answer: "daily * local * 3"
        why:
          ko: "브로커에는 복제본마다 `local.retention.ms`만큼만 남습니다."
          en: "Each replica keeps only `local.retention.ms` of data on its broker."
    accept:
      - { given: { local: 2, total: 30, daily: 10 }, days: "60", disk: "60" }
    reject:
      - { given: { local: 2, total: 30, daily: 10 }, days: "62", disk: "120" }
    source: https://kafka.apache.org/43/configuration/topic-configs/#topicconfigs_local.retention.ms

  - id: exam-two-proposals
    kind: cloze
    level: apply
    objective: heavy-load
    given:
      load: { from: 120, to: 240, step: 20 }
      brokers: { pick: [5, 10, 16] }
    ask:
      ko: |
        브로커 4대가 가장 바쁠 때 저마다 디스크에 초당 {load} MB를 씁니다. 복제 계수는 3입니다. 들어오는 양은 그대로이고 부하는 늘 고르게 재할당한다고 할 때, 각 방안에서 브로커 한 대는 초당 **몇 MB**를 쓰나요?
      en: |
        At peak, each of 4 brokers writes {load} MB per second to disk. The replication factor is 3. Incoming traffic stays the same, and the load is always reassigned evenly. **How many MB** per second does each broker write under each proposal?
    text:
      ko: |
        - 브로커를 {brokers}대로 늘리고 보존 기간을 절반으로 줄일 때: [[brokers]]
        - 파티션을 두 배로 늘리고 프로듀서의 압축으로 크기를 절반으로 줄일 때: [[compress]]
      en: |
        - Growing to {brokers} brokers and halving the retention time: [[brokers]]
        - Doubling the partitions and having producers compress to half the size: [[compress]]
    blanks:
      brokers:
        answer: "load * 4 / brokers"
        why:
          ko: "같은 쓰기를 더 많은 브로커가 나눕니다. 보존 기간은 공간만 바꿉니다."
          en: "More brokers share the same writes. Retention affects only space."
      compress:
        answer: "load / 2"
        why:
          ko: "압축한 배치는 그대로 저장됩니다. 파티션 수는 쓰는 양을 바꾸지 않습니다."
          en: "Compressed batches are stored as they are. The partition count does not change the amount written."
    accept:
      - { given: { load: 120, brokers: 5 }, brokers: "96", compress: "60" }
    reject:
      - { given: { load: 120, brokers: 5 }, brokers: "48", compress: "30" }
    source: https://kafka.apache.org/43/operations/hardware-and-os/

  - id: exam-lower-the-default-size
    kind: numeric
    level: apply
    objective: small-and-cheap
    given:
      limit: { from: 2, to: 4 }
      own: { from: 6, to: 9 }
      first: { from: 3, to: 6 }
      second: { from: 2, to: 5 }
    ask:
      ko: |
        개발용 브로커 한 대에 아래 토픽이 있습니다. `EACH`는 파티션 하나의 현재 크기이고, `-`는 토픽에 따로 정한 값이 없다는 뜻입니다. `kafka-configs.sh`로 브로커의 기본값 `log.retention.bytes`를 {limit} GB로 정했습니다. 정리가 끝나면 **모두 몇 GB**가 남나요? 세그먼트는 무시할 만큼 작고, 보존 기간이 지난 레코드는 없습니다.

        ```text
        TOPIC   PARTITIONS  EACH   retention.bytes
        traces  {first}           10 GB  -
        builds  {second}           {own} GB   {own} GB
        alerts  2           1 GB   -
        ```
      en: |
        A single development broker has these topics. `EACH` is the current size of each partition, and `-` means no override. With `kafka-configs.sh`, you set the broker default `log.retention.bytes` to {limit} GB. **How many GB in total** remain after the clean-up? Segments are small enough to ignore, and no record has passed its retention time.

        ```text
        TOPIC   PARTITIONS  EACH   retention.bytes
        traces  {first}           10 GB  -
        builds  {second}           {own} GB   {own} GB
        alerts  2           1 GB   -
        ```
    answer: "first * limit + second * own + 2"
    quantity: data-size
    unit: GB
    mistakes:
      - when: "(first + second) * limit + 2"
        why:
          ko: "토픽에 따로 정한 값은 브로커의 기본값보다 우선합니다."
          en: "A topic's own value overrides the broker default."
      - when: "first * 10 + second * own + 2"
        why:
          ko: "보존의 기본값은 이미 있는 토픽에도 적용됩니다."
          en: "Retention defaults apply to existing topics too."
    solution:
      text:
        ko: "`traces`는 파티션마다 새 기본값까지 줄어듭니다. `builds`는 자기 값을 따르고, `alerts`는 한도보다 작아 그대로입니다."
        en: "Each partition of `traces` shrinks to the new default. `builds` follows its own value, and `alerts` is below the limit and stays as it is."
    accept:
      - { given: { limit: 2, own: 6, first: 3, second: 2 }, text: "20" }
    reject:
      - { given: { limit: 2, own: 6, first: 3, second: 2 }, text: "12" }
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_log.retention.bytes
