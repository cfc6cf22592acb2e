# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "9.5"
questions:
  - id: exam-where-new-partitions-go
    kind: cloze
    level: apply
    objective: data-folders
    given:
      few: { from: 3, to: 8 }
      gap: { from: 3, to: 6 }
      rounds: { from: 1, to: 3 }
    ask:
      ko: |
        브로커의 `log.dirs`에 있는 세 폴더의 상태입니다. 이 브로커에 새 파티션이 {=gap + 2 * rounds}개 생깁니다. **새 파티션**은 폴더마다 몇 개씩 놓이나요?

        ```text
        DIRECTORY  FREE    PARTITIONS
        /data1     400 GB  {=few + gap}
        /data2     30 GB   {few}
        /data3     900 GB  {=few + gap + 5}
        ```
      en: |
        This is the state of the three directories in a broker's `log.dirs`. Now {=gap + 2 * rounds} new partitions are created on this broker. How many of the **new partitions** go to each directory?

        ```text
        DIRECTORY  FREE    PARTITIONS
        /data1     400 GB  {=few + gap}
        /data2     30 GB   {few}
        /data3     900 GB  {=few + gap + 5}
        ```
    text:
      ko: |
        - `/data1` 폴더: [[first]]
        - `/data2` 폴더: [[second]]
      en: |
        - Directory `/data1`: [[first]]
        - Directory `/data2`: [[second]]
    blanks:
      first:
        answer: "rounds"
        why:
          ko: "파티션이 가장 적던 폴더와 수가 같아진 뒤부터 번갈아 받습니다."
          en: "It takes turns once the directory with the fewest partitions has drawn level."
      second:
        answer: "gap + rounds"
        why:
          ko: "남은 공간과 상관없이, 하나를 놓을 때마다 파티션이 가장 적은 폴더를 고릅니다."
          en: "Each partition goes to the directory that has the fewest at that moment, whatever the free space."
    accept:
      - { given: { few: 3, gap: 3, rounds: 1 }, first: "1", second: "4" }
    reject:
      - { given: { few: 3, gap: 3, rounds: 1 }, first: "0", second: "5" }
    source: https://kafka.apache.org/43/operations/hardware-and-os/#disks-and-filesystem

  - id: exam-lifetime-of-a-record
    kind: cloze
    level: apply
    objective: retention-and-room
    given:
      keep: { from: 3, to: 9 }
      roll: { from: 12, to: 48, step: 12 }
      goal: { from: 2, to: 6 }
    ask:
      ko: |
        레코드가 쉬지 않고 조금씩 들어오는 토픽의 `retention.ms`는 {keep}시간, `segment.ms`는 {roll}시간입니다. 세그먼트는 크기 한도에 닿지 않습니다. 검사 간격과 삭제 지연은 무시하고 **시간** 단위로 답하세요.
      en: |
        Records trickle into a topic without pause. Its `retention.ms` is {keep} hours and its `segment.ms` {roll} hours, and segments never reach their size limit. Answer in **hours**, ignoring the check interval and the deletion delay.
    text:
      ko: |
        - 세그먼트의 첫 레코드가 쓰인 뒤 지워질 때까지의 시간: [[longest]]
        - 어떤 레코드도 {=keep + goal}시간을 넘겨 남지 않게 하는 가장 큰 `segment.ms`: [[roll]]
      en: |
        - Time from when a segment's first record is written until it is deleted: [[longest]]
        - Largest `segment.ms` with which no record stays longer than {=keep + goal} hours: [[roll]]
    blanks:
      longest:
        answer: "keep + roll"
        why:
          ko: "세그먼트가 닫히고, 그 마지막 레코드까지 보존 기간이 지나야 지워집니다."
          en: "The segment has to close, and then its newest record has to expire."
      roll:
        answer: "goal"
        why:
          ko: "세그먼트에 쓰는 기간과 보존 기간의 합이 목표를 넘으면 안 됩니다."
          en: "The time that a segment spans plus the retention time must not exceed the target."
    accept:
      - { given: { keep: 3, roll: 12, goal: 2 }, longest: "15", roll: "2" }
    reject:
      - { given: { keep: 3, roll: 12, goal: 2 }, longest: "3", roll: "5" }
    source: https://kafka.apache.org/43/configuration/topic-configs/#topicconfigs_segment.ms

  - id: exam-threads-after-adding-disks
    kind: cloze
    level: apply
    objective: threads
    given:
      disks: { from: 3, to: 6 }
      recovery: { from: 3, to: 5 }
      io: { from: 10, to: 16, step: 2 }
    ask:
      ko: |
        디스크 {disks}개를 RAID로 묶어 폴더 하나로 쓰던 브로커를, 디스크마다 폴더 하나씩 `log.dirs`에 적도록 다시 구성했습니다. 아래 설정은 그대로입니다.

        ```properties
        num.io.threads={io}
        num.recovery.threads.per.data.dir={recovery}
        ```
      en: |
        A broker used {disks} disks as one RAID array with a single directory. You rebuild it with one directory per disk in `log.dirs`. These settings stay the same.

        ```properties
        num.io.threads={io}
        num.recovery.threads.per.data.dir={recovery}
        ```
    text:
      ko: |
        - 시작할 때 로그를 검사할 수 있는 스레드 수의 증가분: [[added]]
        - 이제 요청을 처리하는 I/O 스레드의 총수: [[io]]
      en: |
        - How many more threads than before can check logs at startup: [[added]]
        - Total number of I/O threads that handle requests now: [[io]]
    blanks:
      added:
        answer: "recovery * (disks - 1)"
        why:
          ko: "복구 스레드는 물리 디스크가 아니라 폴더마다 생깁니다."
          en: "Recovery threads are per directory, not per physical disk."
      io:
        answer: "io"
        why:
          ko: "이 설정은 폴더 수와 상관없이 브로커 전체의 값입니다."
          en: "This setting is for the whole broker, however many directories it has."
    accept:
      - { given: { disks: 3, recovery: 3, io: 10 }, added: "6", io: "10" }
    reject:
      - { given: { disks: 3, recovery: 3, io: 10 }, added: "6", io: "30" }
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_num.recovery.threads.per.data.dir
