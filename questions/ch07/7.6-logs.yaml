# yaml-language-server: $schema=../schemas/bank.schema.json
section: "7.6"
objectives:
  time-settings:
    ko: "보존 기간을 정하는 여러 단위의 설정 가운데 무엇이 적용되는지 판단할 수 있다."
    en: "Can tell which retention setting applies when several are set in different units."
  size-settings:
    ko: "브로커의 크기 설정을 알맞은 단위와 값으로 쓸 수 있다."
    en: "Can write a broker's size settings with the right unit and value."
  roll-settings:
    ko: "세그먼트가 언제 새로 시작되는지 설정에서 읽을 수 있다."
    en: "Can work out from the configuration when a new segment is rolled."
  compaction:
    ko: "삭제와 컴팩션 가운데 데이터에 맞는 정책을 고를 수 있다."
    en: "Can choose between deletion and compaction for a given kind of data."
questions:
  - id: three-units
    kind: numeric
    level: analyse
    objective: time-settings
    given:
      hours: { from: 72, to: 168, step: 24 }
      mid: { from: 10, to: 48, step: 2 }
      short: { from: 2, to: 9 }
      hidden: { from: 0, to: 2 }
    ask:
      ko: |
        여러 사람이 고친 설정 파일입니다. 따로 설정하지 않은 토픽의 레코드는 **몇 시간** 동안 보존될까요?

        ```properties
        {=if(hidden = 2, '# ', ''):raw}log.retention.minutes={=mid * 60:raw}
        {=if(hidden = 1, '# ', ''):raw}log.retention.ms={=short * 3600000:raw}
        log.retention.hours={hours:raw}
        ```
      en: |
        Several people have edited this file. For **how many hours** are records retained in topics that have no overrides?

        ```properties
        {=if(hidden = 2, '# ', ''):raw}log.retention.minutes={=mid * 60:raw}
        {=if(hidden = 1, '# ', ''):raw}log.retention.ms={=short * 3600000:raw}
        log.retention.hours={hours:raw}
        ```
    answer: "if(hidden = 1, mid, short)"
    quantity: { of: time, unit: h }
    mistakes:
      - when: "hours"
        why:
          ko: "이름이 서로 다른 설정이므로 줄의 순서는 상관없습니다. 단위에 따라 우선순위가 정해집니다."
          en: "These are different names, so their order does not matter. The unit decides which one applies."
      - when: "if(hidden = 1, short, mid)"
        why:
          ko: "주석 처리된 줄은 빼고, 남은 줄의 단위를 비교하세요."
          en: "Leave out any line that is a comment, and compare the units of the rest."
    accept:
      - { given: { hours: 72, mid: 20, short: 4, hidden: 0 }, text: "4" }
    reject:
      - { given: { hours: 72, mid: 20, short: 4, hidden: 0 }, text: "72" }
    solution:
      text:
        ko: "주석이 아닌 줄 가운데 단위가 가장 작은 설정이 적용됩니다. 1시간은 60분, 3,600,000밀리초입니다."
        en: "Among the lines that are not comments, the smallest unit wins. An hour is 60 minutes, or 3,600,000 milliseconds."
      steps:
        - { say: { ko: "결과", en: "Result" }, value: "if(hidden = 1, mid, short)" }
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_log.retention.ms

  - id: keep-a-weekend
    kind: numeric
    level: apply
    objective: time-settings
    given:
      days: { pick: [2, 3, 5, 10] }
    ask:
      ko: "브로커가 레코드를 {days}일 동안 보관하도록 `log.retention.minutes`에 넣을 값은 얼마인가요?"
      en: "What value of `log.retention.minutes` keeps records for {days} days?"
    answer: days * 1440
    quantity: { of: time, unit: min }
    mistakes:
      - when: days * 24
        why:
          ko: "시간 단위의 값입니다. 설정의 단위는 분입니다."
          en: "That is the number of hours. The setting is in minutes."
      - when: days * 86400000
        why:
          ko: "밀리초 단위의 값입니다. 이 값을 넣으면 수천 년 동안 보관합니다."
          en: "That is the number of milliseconds. Read as minutes, it would keep records for thousands of years."
    accept:
      - { given: { days: 3 }, text: "4,320" }
    reject:
      - { given: { days: 3 }, text: "72" }
      - { given: { days: 3 }, text: "259200000" }
    solution:
      text:
        ko: "단위는 설정 이름의 끝에 나와 있습니다. 날수를 분으로 바꿉니다."
        en: "The last part of the setting's name gives its unit. Convert the days to minutes."
      steps:
        - say: { ko: "하루(분)", en: "Minutes in a day" }
          name: d
          value: 24 * 60
        - say: { ko: "{days}일", en: "{days} days" }
          value: days * d
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_log.retention.minutes

  - id: keep-for-ever
    kind: config
    level: apply
    objective: time-settings
    ask:
      ko: |
        감사 서버의 브로커는 시간이 지났다고 레코드를 지우면 안 됩니다. 보존 기간을 **무제한**으로 하는 브로커 설정 한 줄을 쓰세요. (크기 제한은 기본값대로 없습니다.)
      en: |
        The brokers of an audit system must never delete records because of their age. Write the broker configuration line that makes the retention time **unlimited**. (There is no size limit, which is the default.)
    answers:
      - log.retention.ms=-1
      - log.retention.minutes=-1
      - log.retention.hours=-1
    mistakes:
      - when: { key: log.retention.ms, value: "0" }
        why:
          ko: "0은 거절됩니다. 무제한은 `-1`입니다."
          en: "0 is rejected. The value for unlimited is `-1`."
      - when: { has: log.retention.bytes }
        why:
          ko: "크기의 제한입니다. 기본값이 이미 무제한입니다."
          en: "That is the size limit, which is unlimited by default."
    accept: [ "log.retention.ms = -1", log.retention.minutes=-1, log.retention.hours=-1 ]
    reject: [ log.retention.ms=0, log.retention.bytes=-1, log.retention.hours=0 ]
    solution:
      text:
        ko: "보존 기간에서 `-1`은 제한이 없다는 뜻입니다. `log.retention.ms`는 `minutes`와 `hours`보다 우선하므로 `log.retention.ms=-1`이 가장 확실합니다. `0`은 무제한이 아닙니다."
        en: "For a retention time, `-1` means no limit. `log.retention.ms` takes precedence over `minutes` and `hours`, so `log.retention.ms=-1` is the surest way. `0` does not mean unlimited."
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_log.retention.ms

  - id: segment-too-small
    kind: single-choice
    level: apply
    objective: size-settings
    ask:
      ko: |
        파일을 10 MB마다 나누려고 이렇게 썼더니 시작하지 않습니다. 어떻게 고칠까요?

        ```text
        Invalid value 10 for configuration log.segment.bytes: Value must be at least 1048576
        ```
      en: |
        Someone tried to roll a new segment file every 10 MB, and now the broker fails to start with this error. What should the setting be?

        ```text
        Invalid value 10 for configuration log.segment.bytes: Value must be at least 1048576
        ```
    choices:
      - text: "`log.segment.bytes=10240 KB`"
        why: { ko: "단위를 붙이면 숫자가 아니어서 거절됩니다.", en: "With a unit suffix, the value is not a number and is rejected." }
      - text: "`log.segment.bytes=10485760`"
        correct: true
        why: { ko: "단위는 바이트입니다. 10 × 1,048,576입니다.", en: "The unit is bytes: 10 × 1,048,576." }
      - text: "`log.segment.bytes=1048576`"
        why: { ko: "시작은 되지만 1 MB마다 나뉩니다.", en: "The broker would start, but it would roll a segment every 1 MB." }
      - text: "`log.segment.bytes=10240`"
        why: { ko: "10 KB라서 여전히 최솟값보다 작습니다.", en: "That is 10 KB, which is still below the minimum." }
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_log.segment.bytes

  - id: bytes-of-a-limit
    kind: numeric
    level: apply
    objective: size-settings
    given:
      gib: { pick: [2, 5, 8] }
    ask:
      ko: "파티션마다 {gib} GiB까지만 남기려면 `log.retention.bytes`에 얼마를 넣어야 하나요? (1 GiB = 1,073,741,824바이트)"
      en: "What value of `log.retention.bytes` retains up to {gib} GiB per partition? (1 GiB = 1,073,741,824 bytes)"
    answer: gib * 1073741824
    quantity: { of: data-size, unit: B }
    mistakes:
      - when: gib * 1000000000
        why:
          ko: "{gib} GB에 해당하는 값입니다. GiB는 1,073,741,824바이트입니다."
          en: "That is {gib} GB. A GiB is 1,073,741,824 bytes."
    accept:
      - { given: { gib: 2 }, text: "2147483648" }
      - { given: { gib: 5 }, text: "5,368,709,120" }
    reject:
      - { given: { gib: 2 }, text: "2000000000" }
      - { given: { gib: 2 }, text: "2" }
    solution:
      text:
        ko: "이 설정은 파티션 하나의 한도를 바이트로 적습니다. 파티션 수나 복제 계수는 곱하지 않습니다."
        en: "The setting is the limit for one partition, in bytes. Do not multiply by partitions or replicas."
      steps:
        - say: { ko: "{gib} GiB를 바이트로", en: "{gib} GiB in bytes" }
          value: gib * 1073741824
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_log.retention.bytes

  - id: which-comes-first
    kind: cloze
    level: analyse
    objective: roll-settings
    given:
      mb: { pick: [2, 4, 8, 50, 100] }
    ask:
      ko: |
        한 파티션에 한 시간마다 {mb} MB씩 고르게 들어옵니다. 브로커의 설정입니다. (1 GB = 1,000 MB로 계산합니다.)

        ```properties
        log.segment.bytes=1000000000
        log.roll.ms=259200000
        ```
      en: |
        A partition receives a steady {mb} MB per hour. The broker is configured as follows. (1 GB = 1,000 MB.)

        ```properties
        log.segment.bytes=1000000000
        log.roll.ms=259200000
        ```
    text:
      ko: "새 파일은 [[hours]]시간마다 시작됩니다. 먼저 도달하는 한도는 [[reason]]입니다."
      en: "A new segment is rolled every [[hours]] hours. The limit reached first is [[reason]]."
    blanks:
      hours:
        answer: min(1000 / mb, 72)
        why: { ko: "크기로는 1,000 ÷ {mb}시간, 시간으로는 259,200,000밀리초, 곧 72시간입니다. 짧은 쪽이 먼저입니다.", en: "The size limit is reached after 1,000 ÷ {mb} hours, and the time limit after 259,200,000 ms, or 72 hours. Whichever comes first applies." }
      reason:
        choices:
          - "`{=if(1000 / mb < 72, 'log.segment.bytes', 'log.roll.ms')}`"
          - "`{=if(1000 / mb < 72, 'log.roll.ms', 'log.segment.bytes')}`"
        answer: "`{=if(1000 / mb < 72, 'log.segment.bytes', 'log.roll.ms')}`"
        why: { ko: "크기가 차는 시간과 72시간을 비교해 짧은 쪽입니다.", en: "Compare the time it takes to fill a segment with 72 hours. The shorter one applies." }
    accept:
      - { given: { mb: 50 }, hours: "20", reason: "`log.segment.bytes`" }
      - { given: { mb: 4 }, hours: "72", reason: "`log.roll.ms`" }
    reject:
      - { given: { mb: 4 }, hours: "250", reason: "`log.segment.bytes`" }
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_log.roll.ms

  - id: file-names
    kind: single-choice
    level: understand
    objective: roll-settings
    ask:
      ko: |
        파티션의 폴더입니다. 오프셋 5,100번 레코드는 어느 파일에 있나요?

        ```text
        00000000000000000000.log
        00000000000000002400.log
        00000000000000005100.log
        00000000000000007900.log
        ```
      en: |
        A partition's directory contains these files. Which one holds the record with offset 5,100?

        ```text
        00000000000000000000.log
        00000000000000002400.log
        00000000000000005100.log
        00000000000000007900.log
        ```
    choices:
      - text: "`00000000000000002400.log`"
        why: { ko: "이 파일에는 2,400번부터 5,099번까지 있습니다.", en: "This file holds offsets 2,400 to 5,099." }
      - text: "`00000000000000005100.log`"
        correct: true
        why: { ko: "파일 이름은 그 안의 첫 오프셋입니다.", en: "A segment file is named after its first offset." }
      - text: "`00000000000000007900.log`"
        why: { ko: "이 파일은 7,900번부터 시작합니다.", en: "This file starts at offset 7,900." }
      - text: { ko: "두 파일에 나뉘어 있습니다.", en: "It is split across two files." }
        why: { ko: "레코드 하나가 두 파일에 나뉘지 않습니다.", en: "A record is never split." }
    source: https://kafka.apache.org/43/implementation/log/

  - id: latest-address-only
    kind: single-choice
    level: apply
    objective: compaction
    ask:
      ko: |
        고객 번호를 키로 배송지를 보내는 토픽입니다. 새로 켜진 서비스는 이 토픽을 처음부터 읽어 **모든 고객의 현재 배송지**를 알아야 합니다. 한 번만 등록하고 3년째 바꾸지 않은 고객도 있습니다. 어떤 정책이 맞나요?
      en: |
        A topic carries delivery addresses, keyed by customer number. On startup, a service reads it from the beginning to load **every customer's current address**. Some customers have not changed their address in 3 years. Which cleanup policy should the topic use?
    choices:
      - text: { ko: "`delete`에 보존 기간 7일", en: "`delete`, with 7 days of retention" }
        why: { ko: "일주일 넘게 바꾸지 않은 고객의 주소가 사라집니다.", en: "Any address that had not changed for over a week would be lost." }
      - text: { ko: "`delete`에 파티션마다 1 GB", en: "`delete`, with a 1 GB limit per partition" }
        why: { ko: "오래된 것부터 지우므로 3년 전 주소가 먼저 사라집니다.", en: "The oldest records are deleted first, so the address from 3 years ago would be among the first to go." }
      - text: "`compact`"
        correct: true
        why: { ko: "키마다 가장 최근 값은 오래되어도 남습니다.", en: "The latest value for each key is kept, however old it is." }
      - text: { ko: "`compact,delete`에 보존 기간 30일", en: "`compact,delete`, with 30 days of retention" }
        why: { ko: "최근 값이라도 30일이 지나면 지워집니다.", en: "Even the latest value would be deleted after 30 days." }
    source: https://kafka.apache.org/43/design/design/#log-compaction

  - id: after-compaction
    kind: cloze
    level: analyse
    objective: compaction
    given:
      n: { from: 10, to: 90, step: 10 }
      x: { pick: ["kim", "lee", "park"] }
      y: { pick: ["kim", "lee", "park"] }
      gone: { pick: ["kim", "lee", "park"] }
      one: { compute: "if(gone = 'kim', 'lee', 'kim')" }
      two: { compute: "if(gone = 'park', 'lee', 'park')" }
      first: { compute: "if(y = one, 4, if(x = one, 3, if(one = 'kim', 0, 1)))" }
      second: { compute: "if(y = two, 4, if(x = two, 3, if(two = 'lee', 1, 2)))" }
    ask:
      ko: |
        다음 레코드가 모두 컴팩션을 거쳤고, 툼스톤 보존 기간도 지났습니다. 남는 레코드는 두 개입니다.

        | 오프셋 | 키 | 값 |
        |---|---|---|
        | {n:raw} | kim | Seoul |
        | {=n + 1:raw} | lee | Busan |
        | {=n + 2:raw} | park | Daegu |
        | {=n + 3:raw} | {x:raw} | Jeju |
        | {=n + 4:raw} | {y:raw} | Ulsan |
        | {=n + 5:raw} | {gone:raw} | `null` |
      en: |
        All of these records have been through compaction, and the tombstone retention period has also passed. Two records remain.

        | Offset | Key | Value |
        |---|---|---|
        | {n:raw} | kim | Seoul |
        | {=n + 1:raw} | lee | Busan |
        | {=n + 2:raw} | park | Daegu |
        | {=n + 3:raw} | {x:raw} | Jeju |
        | {=n + 4:raw} | {y:raw} | Ulsan |
        | {=n + 5:raw} | {gone:raw} | `null` |
    text:
      ko: "남는 레코드의 오프셋은 작은 것부터 [[low]], [[high]]입니다."
      en: "Their offsets are [[low]] and [[high]], the lower one first."
    blanks:
      low:
        answer: "n + min(first, second)"
        why:
          ko: "키마다 가장 최근 레코드만 남고, 오프셋은 바뀌지 않습니다."
          en: "Only the newest record of each key stays, and it keeps its offset."
      high:
        answer: "n + max(first, second)"
        why:
          ko: "값이 null인 레코드는 그 키의 삭제 표시이며, 보존 기간이 지나면 이 표시도 사라집니다."
          en: "A null value marks its key as deleted, and after its retention period the marker goes too."
    accept:
      - { given: { n: 60, x: "lee", y: "kim", gone: "kim" }, low: "62", high: "63" }
    reject:
      - { given: { n: 60, x: "lee", y: "kim", gone: "kim" }, low: "63", high: "64" }
    source: https://kafka.apache.org/43/design/design/#log-compaction

  - id: compaction-needs-keys
    kind: true-false
    level: understand
    objective: compaction
    ask:
      ko: "`cleanup.policy=compact`인 토픽에 키가 없는 레코드를 보내면 브로커가 거절합니다."
      en: "A topic with `cleanup.policy=compact` rejects records that have no key."
    answer: true
    why:
      "true":
        ko: "컴팩션은 키마다 최근 값을 남기므로, 키가 없으면 무엇의 최근 값인지 알 수 없습니다."
        en: "Compaction keeps the latest value for each key, so it cannot work on records without one."
      "false":
        ko: "`InvalidRecordException`으로 거절됩니다. 컴팩션은 키를 기준으로 합니다."
        en: "The broker responds with an `InvalidRecordException`, because compaction relies on the key."
    source: https://kafka.apache.org/43/design/design/#log-compaction

  - id: log-words
    kind: matching
    level: recall
    objective: size-settings
    ask:
      ko: "브로커의 설정에는 '로그'라는 말이 두 가지 뜻으로 나옵니다. 각 설정이 정하는 것을 고르세요."
      en: "On a broker, the word \"log\" has two meanings. Match each setting to what it controls."
    pairs:
      - left: "`log.dirs`"
        right: { ko: "레코드를 저장할 폴더", en: "where records are stored" }
        why: { ko: "오류 메시지를 쓰는 폴더가 아닙니다.", en: "These are not the directories for the broker's application logs." }
      - left: "`log.retention.bytes`"
        right: { ko: "파티션마다 남길 크기", en: "how much data each partition retains" }
        why: { ko: "넘으면 오래된 세그먼트부터 지웁니다.", en: "Above this size, the oldest segments are deleted." }
      - left: "`log.segment.bytes`"
        right: { ko: "파일 하나의 최대 크기", en: "the maximum size of a single file" }
        why: { ko: "이 크기에 도달하면 새 파일을 시작합니다.", en: "When a segment reaches this size, a new one is rolled." }
    extra:
      - { ko: "브로커가 남기는 오류 메시지의 양", en: "how many error messages a broker writes" }
    source: https://kafka.apache.org/43/configuration/broker-configs/

  - id: limit-per-partition
    kind: true-false
    level: understand
    objective: size-settings
    ask:
      ko: "브로커의 `log.retention.bytes`를 10 GB로 정하면, 파티션이 6개인 토픽은 모두 합쳐 10 GB쯤만 보관합니다."
      en: "With `log.retention.bytes` set to 10 GB on the brokers, a topic with 6 partitions retains about 10 GB in total."
    answer: false
    why:
      "true":
        ko: "파티션마다 적용되는 한도입니다. 이 토픽은 60 GB까지 쌓일 수 있으니 디스크를 그만큼 준비해야 합니다."
        en: "The limit applies per partition. This topic can grow to 60 GB, so size the disks accordingly."
      "false":
        ko: "토픽이 아니라 파티션마다 적용됩니다. 파티션이 많을수록 더 많이 쌓입니다."
        en: "The limit applies per partition, not per topic. More partitions means more data is retained."
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_log.retention.bytes

  - id: topic-beats-broker
    kind: true-false
    level: understand
    objective: time-settings
    retired: true
    ask:
      ko: "브로커의 `log.retention.hours`를 24로 줄이면, `retention.ms`를 30일로 따로 정해 둔 토픽도 24시간만 보관합니다."
      en: "With `log.retention.hours` set to 24 on the brokers, a topic whose `retention.ms` is set to 30 days retains records for only 24 hours."
    answer: false
    why:
      "true":
        ko: "토픽에 따로 정한 값이 브로커의 값보다 우선합니다. 그 토픽은 30일 동안 보관합니다."
        en: "A topic-level setting overrides the broker's. This topic retains records for 30 days."
      "false":
        ko: "브로커의 값은 따로 정하지 않은 토픽에만 쓰이는 기본값입니다."
        en: "The broker's value is only the default for topics without an override."
    source: https://kafka.apache.org/43/configuration/topic-configs/
