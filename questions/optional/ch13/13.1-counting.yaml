# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "13.1"
objectives:
  what-is-open: { ko: "브로커의 디스크립터를 무엇이 차지하는지 말할 수 있다.", en: "Can tell what occupies a broker's descriptors." }
  need:
    ko: "토픽 설정과 연결 수로 필요한 디스크립터 수를 계산할 수 있다."
    en: "Can calculate the descriptors needed from topic settings and connections."
questions:
  - id: files-on-disk
    kind: numeric
    level: analyse
    objective: what-is-open
    given:
      n: { pick: [124, 168, 215, 340, 412] }
    ask:
      ko: |
        파티션 하나의 파일을 확장자별로 셌습니다. 브로커가 이 파일들 때문에 **계속 열어 두는** 디스크립터는 몇 개인가요?

        ```text
        $ ls /data/scans-0 | grep -oE '\.(log|index|timeindex)$' | sort | uniq -c
            {n} .index
            {n} .log
            {n} .timeindex
        ```
      en: |
        These are the files of one partition, counted by extension. How many descriptors does the broker **keep open** for them?

        ```text
        $ ls /data/scans-0 | grep -oE '\.(log|index|timeindex)$' | sort | uniq -c
            {n} .index
            {n} .log
            {n} .timeindex
        ```
    answer: n * 1
    quantity: { of: count, unit: descriptor }
    mistakes:
      - when: n * 3
        why:
          ko: "메모리에 매핑한 파일은 열어 둘 필요가 없습니다."
          en: "A file that is mapped into memory need not stay open."
      - when: "1"
        why: { ko: "쓰기가 끝난 세그먼트도 열려 있습니다.", en: "Finished segments stay open too." }
    accept:
      - { given: { n: 124 }, text: "124" }
      - { given: { n: 412 }, text: "412" }
    reject:
      - { given: { n: 124 }, text: "372" }
      - { given: { n: 124 }, text: "1" }
    solution:
      text:
        ko: "세그먼트마다 `.log` 하나가 열려 있습니다. 인덱스는 매핑한 뒤 닫습니다."
        en: "Each segment has one open `.log` file. Indexes are closed once they are mapped."
      steps:
        - say: { ko: "세그먼트마다 하나", en: "One per segment" }
          value: n * 1
    source: https://kafka.apache.org/43/operations/hardware-and-os/#os

  - id: sockets-of-producers
    kind: numeric
    level: apply
    objective: what-is-open
    given:
      pods: { pick: [150, 240, 360, 450] }
      each: { pick: [2, 4, 5] }
    ask:
      ko: "파드 {pods}개가 각각 `KafkaProducer`를 {each}개씩 만들고, 모든 프로듀서가 파티션 18개에 모두 씁니다. 리더는 브로커 3대에 고르게 있습니다. 부트스트랩 연결을 빼면 **브로커 한 대**에는 이들의 소켓이 몇 개 열리나요?"
      en: "{pods} pods each create {each} instances of `KafkaProducer`, all of which write to all 18 partitions of a topic. The leaders are spread evenly over 3 brokers. Not counting bootstrap connections, how many sockets does **one broker** hold for them?"
    answer: pods * each
    quantity: { of: count, unit: connection }
    mistakes:
      - when: pods * each / 3
        why:
          ko: "프로듀서는 브로커 한 대만 고르지 않고 모든 리더에 연결합니다."
          en: "A producer connects to all leaders, not to one broker."
      - when: pods * each * 6
        why: { ko: "같은 브로커의 파티션들은 연결을 함께 씁니다.", en: "Partitions on the same broker share a connection." }
      - when: pods * each * 3
        why: { ko: "클러스터 전체의 연결 수입니다.", en: "That is for the whole cluster." }
    accept:
      - { given: { pods: 150, each: 2 }, text: "300" }
      - { given: { pods: 450, each: 5 }, text: "2,250" }
    reject:
      - { given: { pods: 150, each: 2 }, text: "100" }
      - { given: { pods: 150, each: 2 }, text: "1800" }
      - { given: { pods: 150, each: 2 }, text: "900" }
    solution:
      text: { ko: "프로듀서마다 각 브로커에 연결을 하나씩 맺습니다.", en: "Every producer has one connection to each broker." }
      steps:
        - say: { ko: "프로듀서 수", en: "Producers" }
          value: pods * each
    source: https://kafka.apache.org/43/design/protocol/

  - id: restart-frees-files
    kind: true-false
    level: understand
    objective: what-is-open
    ask:
      ko: "디스크립터의 대부분이 아무도 읽지 않는 오래된 세그먼트라면, 브로커를 재시작해서 사용량을 크게 줄일 수 있습니다."
      en: "If most descriptors belong to old segments that nobody reads, restarting the broker lowers their number considerably."
    answer: false
    why:
      "true":
        ko: "브로커는 시작할 때 모든 세그먼트의 `.log`를 다시 엽니다."
        en: "At startup a broker opens the `.log` file of every segment again."
      "false":
        ko: "세그먼트가 삭제되거나 다른 브로커로 옮겨져야 줄어듭니다."
        en: "The number falls only when segments are deleted or moved to another broker."
    source: https://kafka.apache.org/43/operations/hardware-and-os/#os

  - id: segments-and-sockets
    kind: numeric
    level: apply
    objective: need
    given:
      partitions: { pick: [800, 1200, 2000] }
      size: { pick: [12, 20, 35] }
      sockets: { pick: [2500, 4500] }
    ask:
      ko: "크기가 {size} GiB씩인 파티션 {partitions}개를 복제 계수 3으로 브로커 4대에 고르게 둡니다. 세그먼트는 모두 512 MiB이고 브로커마다 연결이 {sockets}개입니다. 한 대가 세그먼트와 연결에 쓰는 디스크립터는 몇 개인가요?"
      en: "{partitions} partitions of {size} GiB each, with replication factor 3, are spread evenly over 4 brokers. Every segment is 512 MiB, and each broker has {sockets} connections. How many descriptors does one broker use for segments and connections?"
    answer: partitions * 3 / 4 * size * 1024 / 512 + sockets
    quantity: { of: count, unit: descriptor }
    mistakes:
      - when: partitions * 3 / 4 * size * 1024 / 512
        why: { ko: "소켓도 디스크립터입니다.", en: "Sockets are descriptors too." }
      - when: partitions * 3 / 4 * size * 1024 / 512 / 3 + sockets
        why: { ko: "팔로워 복제본도 파일을 엽니다.", en: "Follower replicas have open files too." }
      - when: partitions * 3 / 4 * size * 1024 / 512 * 3 + sockets
        why: { ko: "인덱스 파일은 계속 열려 있지 않습니다.", en: "Index files do not stay open." }
    accept:
      - { given: { partitions: 800, size: 12, sockets: 2500 }, text: "16900" }
      - { given: { partitions: 2000, size: 35, sockets: 4500 }, text: "109,500" }
    reject:
      - { given: { partitions: 800, size: 12, sockets: 2500 }, text: "14400" }
      - { given: { partitions: 800, size: 12, sockets: 2500 }, text: "7300" }
      - { given: { partitions: 800, size: 12, sockets: 2500 }, text: "45700" }
    solution:
      text: { ko: "한 대의 세그먼트 수에 연결 수를 더합니다.", en: "Add the connections to the segments on one broker." }
      steps:
        - say: { ko: "한 대의 복제본", en: "Replicas on one broker" }
          name: held
          value: partitions * 3 / 4
        - say: { ko: "한 대의 세그먼트", en: "Segments on one broker" }
          name: segments
          value: held * size * 1024 / 512
        - say: { ko: "연결을 더하면", en: "With connections" }
          value: segments + sockets
    source: https://kafka.apache.org/43/operations/hardware-and-os/#os

  - id: rolled-by-time
    kind: numeric
    level: analyse
    objective: need
    given:
      keep: { pick: [172800000, 259200000, 432000000] }
      roll: { pick: [600000, 900000, 1800000] }
      held: { pick: [40, 60, 90] }
    ask:
      ko: |
        이 토픽의 파티션마다 하루 1 GiB가 꾸준히 들어옵니다. 복제본 {held}개를 가진 브로커는 보존 기간이 찼을 때 세그먼트 파일을 약 몇 개 열어 두나요?

        ```text
        retention.ms={keep:raw}
        segment.bytes=1073741824
        segment.ms={roll:raw}
        ```
      en: |
        Each partition of this topic gets a steady 1 GiB per day. Once a full retention period is stored, about how many segment files does a broker with {held} of its replicas keep open?

        ```text
        retention.ms={keep:raw}
        segment.bytes=1073741824
        segment.ms={roll:raw}
        ```
    answer: keep / roll * held
    quantity: { of: count, unit: segment }
    tolerance: 3%
    mistakes:
      - when: keep / 86400000 * held
        why:
          ko: "크기만 보았습니다. 세그먼트는 시간이 지나도 바뀝니다."
          en: "You considered only size. Segments also roll by time."
      - when: keep / roll
        why: { ko: "복제본 하나의 값입니다.", en: "That is for a single replica." }
    accept:
      - { given: { keep: 172800000, roll: 600000, held: 40 }, text: "11520" }
      - { given: { keep: 432000000, roll: 1800000, held: 90 }, text: "21,600" }
    reject:
      - { given: { keep: 172800000, roll: 600000, held: 40 }, text: "80" }
      - { given: { keep: 172800000, roll: 600000, held: 40 }, text: "288" }
    solution:
      text:
        ko: "크기가 차기 훨씬 전에 시간이 되어 세그먼트가 바뀝니다."
        en: "Segments roll by time long before they are full."
      steps:
        - say: { ko: "복제본당 세그먼트", en: "Segments per replica" }
          name: each
          value: keep / roll
        - say: { ko: "브로커 전체", en: "On the broker" }
          value: each * held
    source: https://kafka.apache.org/43/configuration/topic-configs/#topicconfigs_segment.ms

  - id: smaller-segments
    kind: numeric
    level: apply
    objective: need
    given:
      files: { pick: [3200, 4800, 7500] }
      sockets: { pick: [1500, 2600] }
      size: { pick: [64, 128, 256] }
    ask:
      ko: "브로커가 1 GiB짜리 세그먼트 {files}개와 소켓 {sockets}개를 열고 있습니다. 데이터의 양은 그대로 두고 세그먼트 크기를 {size} MiB로 줄입니다. 옛 세그먼트가 모두 삭제된 뒤 둘의 합은 몇 개인가요?"
      en: "A broker has {files} segments of 1 GiB and {sockets} sockets open. You lower the segment size to {size} MiB and keep the same amount of data. What is the sum of the two once all old segments are gone?"
    answer: files * 1024 / size + sockets
    quantity: { of: count, unit: descriptor }
    mistakes:
      - when: "(files + sockets) * 1024 / size"
        why: { ko: "연결 수는 세그먼트 크기와 상관없습니다.", en: "Connections do not depend on the segment size." }
      - when: files * 1024 / size
        why: { ko: "소켓이 빠졌습니다.", en: "You left out the sockets." }
    accept:
      - { given: { files: 3200, sockets: 1500, size: 64 }, text: "52700" }
      - { given: { files: 7500, sockets: 2600, size: 256 }, text: "32,600" }
    reject:
      - { given: { files: 3200, sockets: 1500, size: 64 }, text: "75200" }
      - { given: { files: 3200, sockets: 1500, size: 64 }, text: "51200" }
    solution:
      text:
        ko: "세그먼트 수만 크기에 반비례해 늘어납니다."
        en: "Only the segments multiply, in inverse proportion to their size."
      steps:
        - say: { ko: "새 세그먼트 수", en: "Segments afterwards" }
          name: segments
          value: files * 1024 / size
        - say: { ko: "소켓을 더하면", en: "With sockets" }
          value: segments + sockets
    source: https://kafka.apache.org/43/operations/hardware-and-os/#os

  - id: what-adds-descriptors
    kind: multiple-choice
    level: understand
    objective: need
    ask:
      ko: "유입량과 브로커 수는 그대로입니다. 시간이 지나면 브로커의 디스크립터가 늘어나는 변경을 모두 고르세요."
      en: "Traffic and the number of brokers stay the same. Select every change that, over time, makes brokers use more descriptors."
    scoring: right-minus-wrong
    choices:
      - text: { ko: "보존 기간을 늘립니다.", en: "A longer retention time" }
        correct: true
        why: { ko: "남아 있는 세그먼트가 많아집니다.", en: "More segments are kept." }
      - text: { ko: "복제 계수를 높입니다.", en: "A higher replication factor" }
        correct: true
        why: { ko: "복제본마다 자기 세그먼트가 있습니다.", en: "Each replica has its own segments." }
      - text: { ko: "프로듀서 인스턴스를 늘립니다.", en: "More producer instances" }
        correct: true
        why: { ko: "인스턴스마다 따로 연결합니다.", en: "Each has its own connections." }
      - text: { ko: "세그먼트 크기를 늘립니다.", en: "A larger segment size" }
        why: { ko: "같은 데이터가 더 적은 파일에 들어갑니다.", en: "The same data fits in fewer files." }
      - text: { ko: "열린 파일 한도를 높입니다.", en: "A higher limit on open files" }
        why: { ko: "한도는 상한일 뿐, 미리 열어 두지 않습니다.", en: "A limit is only a ceiling and opens nothing." }
    source: https://kafka.apache.org/43/operations/hardware-and-os/#os
