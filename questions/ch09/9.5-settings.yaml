# yaml-language-server: $schema=../schemas/bank.schema.json
section: "9.5"
objectives:
  data-folders:
    ko: "`log.dirs`에 여러 디스크를 적었을 때 파티션이 어떻게 나뉘는지 설명할 수 있다."
    en: "Can explain how partitions are distributed when `log.dirs` lists several disks."
  retention-and-room:
    ko: "남은 디스크에 맞추어 보존과 세그먼트 설정을 고를 수 있다."
    en: "Can choose retention and segment settings to suit the available disk space."
  leave-flush-alone:
    ko: "플러시 주기를 직접 설정할 때의 단점을 설명할 수 있다."
    en: "Can explain the cost of forcing flushes to disk."
  threads:
    ko: "디스크 수에 맞추어 스레드 설정을 고를 수 있다."
    en: "Can choose thread settings to suit the number of disks."
questions:
  - id: two-disks
    kind: config
    level: apply
    objective: data-folders
    ask:
      ko: |
        브로커에 디스크 두 개를 `/disk1`과 `/disk2`에 연결했습니다. 두 디스크의 `kafka` 폴더를 모두 쓰도록 `server.properties`에 넣을 한 줄을 쓰세요.
      en: |
        A broker has two disks, mounted at `/disk1` and `/disk2`. Write the `server.properties` line that makes it use the `kafka` directory on both.
    answers:
      - log.dirs=/disk1/kafka,/disk2/kafka
    mistakes:
      - when: { key: log.dirs, value: /disk2/kafka }
        why:
          ko: "같은 설정을 두 줄에 쓰면 마지막 줄만 남습니다. 한 줄에 쉼표로 이어 적으세요."
          en: "If the same key appears on two lines, only the last one applies. Put both paths on one line, separated by a comma."
    accept:
      - "log.dirs = /disk2/kafka, /disk1/kafka"
      - log.dir=/disk1/kafka,/disk2/kafka
    reject:
      - |
        log.dirs=/disk1/kafka
        log.dirs=/disk2/kafka
      - log.dirs=/disk1/kafka
    solution:
      text:
        ko: "데이터 폴더는 `log.dirs`에 쉼표로 이어 적습니다. 마운트 지점이 아니라 그 아래의 `/disk1/kafka`와 `/disk2/kafka`를 적습니다. 단수형 `log.dir`은 `log.dirs`가 없을 때만 쓰입니다."
        en: "List the data directories in `log.dirs`, separated by commas. Use `/disk1/kafka` and `/disk2/kafka`, not the mount points themselves. The singular `log.dir` is used only when `log.dirs` is not set."
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_log.dirs

  - id: new-disk-stays-empty
    kind: single-choice
    level: analyse
    objective: data-folders
    ask:
      ko: |
        디스크가 부족해 하나를 더 달고 브로커를 다시 시작했습니다. 하루가 지난 뒤의 모습입니다. 왜 이럴까요?

        ```text
        /disk1   1.8T   1.7T used   94%   (파티션 210개)
        /disk2   1.8T    12G used    1%   (파티션 0개)
        ```
      en: |
        A broker's disk was nearly full, so you added a second one and restarted the broker. A day later, the disks look like this. Why?

        ```text
        /disk1   1.8T   1.7T used   94%   (210 partitions)
        /disk2   1.8T    12G used    1%   (0 partitions)
        ```
    choices:
      - text: { ko: "이미 있는 파티션은 새 디스크로 저절로 옮겨지지 않습니다.", en: "Existing partitions are not moved to the new disk automatically." }
        correct: true
        why: { ko: "새 디스크는 새로 만들거나 옮겨 오는 파티션만 받습니다. 옮기려면 재배치를 해야 합니다.", en: "The new disk only gets newly created or reassigned partitions. Reassign some to balance the disks." }
      - text: { ko: "첫 번째 디스크가 100% 찰 때까지 두 번째 디스크는 쓰지 않습니다.", en: "The second disk is not used until the first one is 100% full." }
        why: { ko: "차례로 채우지 않습니다. 지금 토픽을 만들면 두 번째 디스크로 갑니다.", en: "Disks are not filled one after another. A topic created now would go to the second disk." }
      - text: { ko: "복제 계수가 2보다 작으면 디스크를 하나만 씁니다.", en: "With a replication factor below 2, only one disk is used." }
        why: { ko: "복제 계수는 브로커 간 복제에 관한 설정입니다. 한 브로커의 디스크와는 관계없습니다.", en: "Replication happens between brokers. It has nothing to do with the disks in one broker." }
      - text: { ko: "세그먼트가 하루에 한 번, 자정이 되어야 다른 디스크로 넘어갑니다.", en: "Segments are moved to the other disk once a day, at midnight." }
        why: { ko: "파티션의 파일은 모두 한 폴더에 있으며, 시간에 따라 옮기지 않습니다.", en: "All of a partition's files are in one directory, and they are never moved on a schedule." }
    source: https://kafka.apache.org/43/operations/hardware-and-os/#disks-and-filesystem

  - id: balance-by-count
    kind: cloze
    level: understand
    objective: data-folders
    given:
      r: { from: 0, to: 2 }
      low: { from: 10, to: 30, step: 5 }
      gap: { from: 2, to: 6 }
      extra: { from: 1, to: 4 }
      count1: { compute: "if(r = 0, low, if(r = 1, low + gap + 9, low + gap))" }
      count2: { compute: "if(r = 0, low + gap, if(r = 1, low, low + gap + 9))" }
      count3: { compute: "if(r = 0, low + gap + 9, if(r = 1, low + gap, low))" }
      free1: { compute: "if(r = 0, 150, if(r = 1, 900, 400))" }
      free2: { compute: "if(r = 0, 400, if(r = 1, 150, 900))" }
      free3: { compute: "if(r = 0, 900, if(r = 1, 400, 150))" }
    ask:
      ko: |
        브로커의 `log.dirs`에 디렉터리가 세 개 있습니다. 이 브로커에 파티션 {=gap + extra * 2}개가 하나씩 새로 만들어집니다.

        | 디렉터리 | 파티션 수 | 남은 공간 |
        |---|---|---|
        | 1 | {count1:raw} | {free1:raw} GB |
        | 2 | {count2:raw} | {free2:raw} GB |
        | 3 | {count3:raw} | {free3:raw} GB |
      en: |
        A broker has three directories in `log.dirs`. It gets {=gap + extra * 2} new partitions, one after another.

        | Directory | Partitions | Free space |
        |---|---|---|
        | 1 | {count1:raw} | {free1:raw} GB |
        | 2 | {count2:raw} | {free2:raw} GB |
        | 3 | {count3:raw} | {free3:raw} GB |
    text:
      ko: "새 파티션이 가장 많이 생기는 곳은 [[folder]]번 디렉터리이고, 그곳에 새로 생기는 파티션은 [[added]]개입니다."
      en: "Directory [[folder]] gets the most new partitions: [[added]] of them."
    blanks:
      folder:
        answer: "r + 1"
        why:
          ko: "새 파티션은 남은 공간과 상관없이 파티션이 가장 적은 디렉터리에 생깁니다."
          en: "A new partition goes to the directory with the fewest partitions, whatever its free space."
      added:
        answer: "gap + extra"
        why:
          ko: "파티션 수가 다른 디렉터리와 같아진 뒤에는 두 곳에 번갈아 생깁니다."
          en: "Once it has as many partitions as another directory, the two take turns."
    accept:
      - { given: { r: 2, low: 25, gap: 2, extra: 4 }, folder: "3", added: "6" }
    reject:
      - { given: { r: 2, low: 25, gap: 2, extra: 4 }, folder: "4", added: "7" }
    source: https://kafka.apache.org/43/operations/hardware-and-os/#disks-and-filesystem

  - id: most-on-one-disk
    kind: numeric
    level: apply
    objective: data-folders
    given:
      disks: { pick: [2, 3, 4] }
      write: { pick: [24, 36, 48] }
      parts: { pick: [5, 10] }
    ask:
      ko: |
        지도 앱의 위치 토픽은 파티션이 {parts}개이고, 초당 {=write * parts} MB가 모든 파티션에 고르게 들어옵니다. 디스크 {disks}개를 쓰는 한 브로커에 그중 파티션 **하나**가 있습니다. 이 브로커에서 가장 바쁜 디스크는 이 토픽 때문에 초당 몇 MB를 쓰나요?
      en: |
        A map app's location topic has {parts} partitions and receives {=write * parts} MB/s, spread evenly across them. A broker with {disks} disks hosts **one** of these partitions. How many MB/s does this broker's busiest disk write for the topic?
    answer: write
    quantity: data-rate
    unit: MB/s
    units: { "MB/s": 1, MB: 1 }
    mistakes:
      - when: write / disks
        why:
          ko: "파티션 하나는 디스크 여러 개로 나뉘지 않습니다. 한 폴더에 통째로 있습니다."
          en: "A partition is never split across disks. It is stored entirely in one directory."
    accept:
      - { given: { disks: 3, write: 36, parts: 5 }, text: "36 MB/s" }
    reject:
      - { given: { disks: 3, write: 36, parts: 5 }, text: "12" }
    solution:
      text:
        ko: "파티션 하나는 디스크 하나에 통째로 있습니다. 디스크가 {disks}개여도 그 파티션의 쓰기는 나뉘지 않습니다."
        en: "A partition lives on a single disk. Even with {disks} disks, its writes are not split among them."
      steps:
        - say: { ko: "파티션 하나의 몫({=write * parts} MB/s ÷ {parts})", en: "Throughput per partition ({=write * parts} MB/s ÷ {parts})" }
          value: write
          unit: MB/s
    source: https://kafka.apache.org/43/operations/hardware-and-os/#disks-and-filesystem

  - id: shorter-time-now
    kind: numeric
    level: analyse
    objective: retention-and-room
    given:
      a: { from: 200, to: 900, step: 50 }
      b: { from: 200, to: 900, step: 50 }
      c: { from: 200, to: 900, step: 50 }
      hours: { pick: [12, 18, 30, 36, 54, 60] }
    ask:
      ko: |
        디스크를 비우려고 토픽의 `retention.ms`를 {hours}시간으로 줄였습니다. 파티션은 하나이고 세그먼트는 다음과 같습니다. 다음 보존 검사와 파일 삭제가 끝나면 이 복제본에서 몇 MB가 확보될까요?

        ```text
        가장 오래된 레코드   가장 최근 레코드   크기
        96시간 전            72시간 전          {a:raw} MB
        72시간 전            48시간 전          {b:raw} MB
        48시간 전            24시간 전          {c:raw} MB
        24시간 전            방금               640 MB
        ```
      en: |
        To free disk space, you lower the `retention.ms` of a topic to {hours} hours. Its one partition has these segments. How many MB does this replica free once the next retention check has run and the files are deleted?

        ```text
        oldest record   newest record   size
        96 h ago        72 h ago        {a:raw} MB
        72 h ago        48 h ago        {b:raw} MB
        48 h ago        24 h ago        {c:raw} MB
        24 h ago        just now        640 MB
        ```
    answer: "if(hours < 24, a + b + c, if(hours < 48, a + b, a))"
    quantity: data-size
    unit: MB
    mistakes:
      - when: "if(hours < 24, a + b + c + 640, if(hours < 48, a + b + c, a + b))"
        why:
          ko: "보존 기간이 지나지 않은 레코드가 하나라도 있는 세그먼트는 통째로 남습니다."
          en: "A segment with even one record that has not expired is kept whole."
    accept:
      - { given: { a: 700, b: 800, c: 650, hours: 12 }, text: "2150" }
    reject:
      - { given: { a: 700, b: 800, c: 650, hours: 12 }, text: "2790" }
    solution:
      text:
        ko: "가장 최근 레코드까지 보존 기간이 지난 세그먼트만 통째로 삭제됩니다."
        en: "A segment is deleted, as a whole, only when even its newest record has expired."
      steps:
        - { say: { ko: "결과", en: "Result" }, value: "if(hours < 24, a + b + c, if(hours < 48, a + b, a))", unit: MB }
    source: https://kafka.apache.org/43/configuration/topic-configs/#topicconfigs_segment.ms

  - id: which-setting-first
    kind: matching
    level: apply
    objective: retention-and-room
    ask:
      ko: "디스크를 덜 쓰려고 합니다. 토픽마다 바꿀 설정을 고르세요."
      en: "You want these topics to use less disk space. Match each one to the setting you should change."
    pairs:
      - left: { ko: "지난주 것은 아무도 보지 않는데 한 달 치가 있다.", en: "Nobody reads even last week's records, yet a month's worth is stored." }
        right: "`retention.ms`"
        why:
          ko: "레코드를 얼마나 오래 두는지 정합니다."
          en: "It controls how long records are retained."
      - left: { ko: "들어오는 양이 날마다 크게 다르다. 아무리 많이 들어와도 파티션마다 20 GB쯤에서 멈추어야 한다.", en: "Traffic varies widely from day to day. However much arrives, each partition must stay at about 20 GB." }
        right: "`retention.bytes`"
        why:
          ko: "기간이 아니라 크기로 정합니다. 이 크기를 넘으면 가장 오래된 파일부터 지웁니다."
          en: "It limits retention by size rather than time. Above the limit, the oldest segments are deleted."
      - left: { ko: "상품의 지금 가격만 있으면 되는데 그동안의 가격이 모두 있다.", en: "Only each product's current price matters, but every past price is stored." }
        right: "`cleanup.policy`"
        why:
          ko: "`compact`로 정하면 키마다 최신 값이 남습니다."
          en: "With `compact`, the latest value for each key is kept."
    extra:
      - "`min.insync.replicas`"
      - "`max.message.bytes`"
    source: https://kafka.apache.org/43/configuration/topic-configs/

  - id: clean-up-check
    kind: cloze
    level: understand
    objective: retention-and-room
    ask:
      ko: |
        브로커가 시작할 때 남긴 설정의 일부입니다. 테스트 중인 토픽의 `retention.ms`를 1분으로 바꾸고 지켜봅니다.

        ```text
        log.retention.check.interval.ms = 300000
        log.segment.delete.delay.ms = 60000
        ```
      en: |
        A broker logged these settings at startup. You set `retention.ms` to one minute on a test topic and watch what happens.

        ```text
        log.retention.check.interval.ms = 300000
        log.segment.delete.delay.ms = 60000
        ```
    text:
      ko: "기한이 지난 세그먼트를 찾는 검사는 [[check]]분마다 돕니다. 찾은 파일은 이름 끝에 `.deleted`가 붙고, 디스크에서 사라지기까지 [[delay]]초를 더 기다립니다."
      en: "The broker checks for expired segments every [[check]] minutes. An expired segment is renamed with the suffix `.deleted` and stays on disk for another [[delay]] seconds."
    blanks:
      check:
        answer: "5"
        why: { ko: "300,000 ms는 5분입니다. 설정을 바꿔도 바로 지워지지 않는 이유입니다.", en: "300,000 ms is 5 minutes. That is why nothing is deleted immediately." }
      delay:
        answer: "60"
        why: { ko: "60,000 ms입니다. 아직 그 파일을 읽는 컨슈머가 마칠 시간을 줍니다.", en: "The delay of 60,000 ms lets any reads of the file that are in progress finish." }
    accept:
      - { check: "5", delay: "60" }
    reject:
      - { check: "300", delay: "60" }
      - { check: "5", delay: "60000" }
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_log.retention.check.interval.ms

  - id: flush-every-message
    kind: single-choice
    level: analyse
    objective: leave-flush-alone
    ask:
      ko: |
        "결제는 절대 잃으면 안 된다"며 누군가 브로커에 `log.flush.interval.messages=1`을 넣었습니다. 복제 계수는 3, `acks=all`, `min.insync.replicas=2`입니다. 처리량이 10분의 1이 되었습니다. 어떻게 판단할까요?
      en: |
        Someone set `log.flush.interval.messages=1` on the brokers because "payments must never be lost". The replication factor is 3, with `acks=all` and `min.insync.replicas=2`. Throughput has dropped to a tenth of what it was. What should you do?
    choices:
      - text: { ko: "설정을 지웁니다. 브로커 한 대를 잃어도 결제는 남습니다.", en: "Remove it: payments survive the loss of a broker without it." }
        correct: true
        why: { ko: "성공한 레코드는 브로커 두 대 이상이 갖고 있습니다. 디스크에 플러시하는 일은 운영 체제에 맡깁니다.", en: "Every acknowledged record is on at least two brokers. Flushing to disk can be left to the operating system." }
      - text: { ko: "그대로 둡니다. 레코드마다 플러시해야 팔로워가 복사할 수 있습니다.", en: "Keep it: followers can only replicate what has been flushed." }
        why: { ko: "팔로워는 리더의 플러시를 기다리지 않고 복사합니다.", en: "Followers replicate records without waiting for the leader to flush." }
      - text: { ko: "`1000`으로 올립니다. 많아야 결제 1,000건만 잃게 됩니다.", en: "Raise it to `1000`, so that at most 1,000 payments can be lost." }
        why: { ko: "브로커 한 대가 꺼져도 잃는 결제가 없습니다. 속도만 덜 느려질 뿐 필요 없는 설정입니다.", en: "Losing a broker would not lose any payments anyway. The setting would cost less throughput, but it would still be unnecessary." }
      - text: { ko: "그대로 두고 `acks`를 `1`로 낮추어 속도를 되찾습니다.", en: "Keep it and recover the throughput with `acks=1`." }
        why: { ko: "리더 한 대의 디스크에만 의존하게 됩니다. 그 디스크를 잃으면 결제도 잃습니다.", en: "A payment would then depend on the leader's disk alone and be lost if that disk failed." }
    source: https://kafka.apache.org/43/operations/hardware-and-os/#application-vs-os-flush-management

  - id: one-plug-for-all
    kind: single-choice
    level: understand
    objective: leave-flush-alone
    ask:
      ko: |
        병원 처방전 토픽은 복제 계수가 3이고 `acks=all`로 씁니다. 브로커 세 대는 한 전산실의 같은 전원에 연결되어 있습니다. 정전이 나도 성공 응답을 보낸 처방전을 잃지 않게 하되, 처리량은 그대로 두려고 합니다. 무엇을 바꾸면 좋을까요?
      en: |
        A hospital's prescriptions topic has a replication factor of 3, and its producers use `acks=all`. All three brokers are in one server room, on the same power supply. Acknowledged prescriptions must survive a power cut, and throughput must not suffer. What should you change?
    choices:
      - text: { ko: "브로커를 전원 계통이 서로 독립된 여러 곳에 나누어 설치합니다.", en: "Spread the brokers over places with independent power supplies." }
        correct: true
        why:
          ko: "한꺼번에 꺼지지만 않으면 다른 브로커에 처방전이 남아 있습니다."
          en: "As long as they do not all stop at the same moment, another broker still has the record."
      - text: { ko: "처방전마다 디스크에 플러시한 다음, 성공을 알리게 합니다.", en: "Flush each prescription to disk before acknowledging it." }
        why:
          ko: "잃지는 않지만 처리량이 크게 떨어집니다."
          en: "That would prevent the loss, but at a high cost in throughput."
      - text: { ko: "`min.insync.replicas`를 3으로 올려, 세 대가 모두 받게 합니다.", en: "Raise `min.insync.replicas` to 3, so that every broker has each record." }
        why:
          ko: "셋 다 아직 메모리에만 있을 수 있습니다. 함께 꺼지면 함께 잃습니다."
          en: "All three might have the record only in memory. If they lose power together, every copy is lost."
      - text: { ko: "같은 전산실에 브로커를 두 대 더 두고 복제 계수를 5로 올립니다.", en: "Put two more brokers in the same room and raise the replication factor to 5." }
        why:
          ko: "다섯 대도 같은 정전에 함께 꺼집니다."
          en: "The same power cut would take down all five brokers."
    source: https://kafka.apache.org/43/operations/hardware-and-os/#application-vs-os-flush-management

  - id: slow-start-after-crash
    kind: single-choice
    level: apply
    objective: threads
    ask:
      ko: |
        디스크 4개를 쓰는 브로커가 강제로 종료된 뒤, 파티션 수천 개의 로그를 검사하느라 시작에 40분이 걸립니다. CPU와 디스크는 한가합니다. 어떤 설정을 볼까요?
      en: |
        A broker with 4 disks was killed. It now takes 40 minutes to start while it recovers the logs of thousands of partitions, and the CPU and disks are mostly idle. Which setting should you look at?
    choices:
      - text: "`num.network.threads`"
        why: { ko: "클라이언트와 통신하는 스레드입니다. 아직 클라이언트 연결을 받기 전입니다.", en: "Those threads handle client connections, and the broker is not serving clients yet." }
      - text: "`num.recovery.threads.per.data.dir`"
        correct: true
        why: { ko: "시작할 때 폴더마다 로그를 검사하는 스레드 수입니다. 기본값은 2입니다.", en: "That is the number of threads per data directory that recover logs at startup. The default is 2." }
      - text: "`num.replica.fetchers`"
        why: { ko: "리더에게서 복사해 오는 스레드입니다. 로그 검사가 끝난 뒤의 일입니다.", en: "Those threads replicate from leaders, which happens after log recovery." }
      - text: "`log.flush.start.offset.checkpoint.interval.ms`"
        why: { ko: "로그의 시작 오프셋을 파일에 적어 두는 간격입니다. 검사를 빠르게 하지 않습니다.", en: "That controls how often log start offsets are checkpointed to a file. It does not speed up recovery." }
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_num.recovery.threads.per.data.dir

  - id: recovery-threads-in-all
    kind: numeric
    level: apply
    objective: threads
    advanced: true
    given:
      disks: { pick: [3, 4, 6] }
      threads: { pick: [2, 4, 8] }
    ask:
      ko: |
        `log.dirs`에 폴더가 {disks}개 있고 `num.recovery.threads.per.data.dir`은 {threads}입니다. 비정상 종료 뒤에 시작할 때, 로그를 검사하는 스레드는 모두 몇 개까지 동작하나요?
      en: |
        `log.dirs` lists {disks} directories, and `num.recovery.threads.per.data.dir` is {threads}. When the broker starts after a crash, what is the maximum number of threads that recover logs?
    answer: disks * threads
    quantity: { of: count, unit: thread }
    mistakes:
      - when: threads
        why:
          ko: "이름에 `per.data.dir`이 있습니다. **폴더마다** 그만큼입니다."
          en: "The name ends in `per.data.dir`: that is the number of threads **for each directory**."
    accept:
      - { given: { disks: 4, threads: 8 }, text: "32개" }
    reject:
      - { given: { disks: 4, threads: 8 }, text: "8" }
    solution:
      text:
        ko: "이름의 `per.data.dir`대로, 이 설정은 브로커 전체가 아니라 데이터 폴더 하나의 스레드 수입니다."
        en: "As `per.data.dir` in its name indicates, the setting is the number of threads per data directory, not for the whole broker."
      steps:
        - say: { ko: "폴더 수 × 폴더별 스레드 수", en: "Directories × threads per directory" }
          value: disks * threads
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_num.recovery.threads.per.data.dir

  - id: twelve-disks-eight-threads
    kind: multiple-choice
    level: understand
    objective: threads
    scoring: right-minus-wrong
    ask:
      ko: |
        디스크 12개를 쓰는 브로커에서 `num.io.threads`가 기본값 8입니다. 디스크는 모두 한가한데 요청이 큐에서 기다립니다. 이 설정을 16으로 올릴 때 맞는 것을 모두 고르세요.
      en: |
        A broker with 12 disks has the default `num.io.threads`, 8. The disks are mostly idle, yet requests are waiting in the queue. Select everything that is true if you raise the setting to 16.
    choices:
      - text: { ko: "더 많은 요청을 동시에 처리해 여러 디스크에 나누어 씁니다.", en: "More requests are handled concurrently, keeping more disks busy." }
        correct: true
        why: { ko: "스레드 8개로는 디스크 12개를 한꺼번에 쓰지 못합니다.", en: "8 threads cannot keep 12 disks busy." }
      - text: { ko: "이 설정을 바꾸려면 브로커를 멈추었다가 다시 시작해야 합니다.", en: "The broker has to be stopped and started again to change this setting." }
        why: { ko: "`num.io.threads`는 실행 중에 바꿀 수 있는 동적 설정입니다.", en: "`num.io.threads` is a dynamic setting, which can be changed while the broker runs." }
      - text: { ko: "파티션마다 스레드가 하나씩 생깁니다.", en: "Each partition gets its own thread." }
        why: { ko: "스레드는 모든 파티션의 요청을 함께 처리합니다.", en: "The threads are shared by the requests for all partitions." }
      - text: { ko: "디스크에 저장되는 양이 절반으로 줄어듭니다.", en: "Half as much data is stored on disk." }
        why: { ko: "저장하는 레코드는 그대로입니다.", en: "The same records are stored." }
      - text: { ko: "컨슈머도 스레드 수를 16으로 맞추어야 합니다.", en: "Consumers must also set their thread count to 16." }
        why: { ko: "브로커 안의 설정이며 클라이언트는 알지 못합니다.", en: "The setting is internal to the broker; clients are unaware of it." }
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_num.io.threads

  - id: flush-setting-left
    kind: true-false
    level: recall
    objective: leave-flush-alone
    ask:
      ko: "`log.flush.interval.messages`와 `log.flush.interval.ms`를 적지 않으면, 브로커는 레코드를 디스크에 플러시할 때까지 기다리지 않고 프로듀서에게 응답합니다."
      en: "If `log.flush.interval.messages` and `log.flush.interval.ms` are not set, a broker responds to producers without waiting for their records to be flushed to disk."
    answer: true
    why:
      "true":
        ko: "기본값은 사실상 '직접 플러시하지 않음'입니다. 복제본이 있는 클러스터에는 이쪽이 빠르고 충분합니다."
        en: "The defaults effectively mean \"never force a flush\". With replication, that is faster and still durable enough."
      "false":
        ko: "기본값에서 브로커는 레코드가 들어올 때마다 플러시하지 않고 운영 체제에 맡깁니다."
        en: "By default a broker does not flush as records come in, but leaves it to the operating system."
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_log.flush.interval.messages

  - id: when-power-fails
    kind: true-false
    level: understand
    objective: leave-flush-alone
    retired: true
    ask:
      ko: "플러시 설정이 기본값이면, 브로커 세 대가 **한 건물에서 동시에** 정전될 때 응답까지 받은 최근 레코드를 잃을 수 있습니다."
      en: "With the default flush settings, recently acknowledged records can be lost if all three brokers are **in one building and lose power at the same moment**."
    answer: true
    why:
      "true":
        ko: "세 대의 메모리에만 있던 레코드는 함께 사라집니다. 브로커를 서로 다른 전원이나 가용 영역에 두는 이유입니다."
        en: "Records that were only in the three brokers' memory are lost. That is why brokers should be on separate power supplies or in separate zones."
      "false":
        ko: "복제본 세 벌이 모두 메모리에만 있을 수 있습니다. 동시에 꺼지면 플러시하기 전의 것은 남지 않습니다."
        en: "All three replicas may still be only in memory. If the brokers go down together, anything not yet flushed is lost."
    source: https://kafka.apache.org/43/operations/hardware-and-os/#application-vs-os-flush-management

  - id: space-but-no-inodes
    kind: numeric
    level: analyse
    objective: retention-and-room
    given:
      replicas: { from: 50, to: 400, step: 50 }
      minutes: { pick: [1, 2, 5, 10] }
      hours: { pick: [6, 12, 24] }
    ask:
      ko: |
        디스크 공간은 남는데 `df -i`의 사용률이 계속 오릅니다. 이 브로커에는 복제본이 {replicas}개 있고, 각각 {minutes}분마다 새 세그먼트를 만들어 {hours}시간 동안 보존합니다. 세그먼트마다 반드시 생기는 파일(로그와 모든 인덱스)만 센다면 inode를 몇 개 쓰게 될까요? (활성 세그먼트와 삭제 대기 중인 파일은 제외합니다.)
      en: |
        A disk has plenty of space, but `df -i` keeps rising. The broker has {replicas} replicas, each of which rolls a segment every {minutes} min and retains it for {hours} hours. Counting only the files that every segment has (its log and all of its indexes), how many inodes will they take? (Leave out active segments and files that await deletion.)
    answer: "replicas * (hours * 60 / minutes) * 3"
    quantity: { of: count, unit: inode }
    mistakes:
      - when: "replicas * hours * 60 / minutes"
        why:
          ko: "세그먼트 수입니다. 세그먼트 하나는 파일 여러 개이고, 파일마다 inode를 하나씩 씁니다."
          en: "That is the number of segments. Each has several files, and each file takes an inode."
      - when: "replicas * hours * 120 / minutes"
        why:
          ko: "세그먼트의 인덱스 파일은 하나가 아닙니다."
          en: "A segment has more than one index file."
    accept:
      - { given: { replicas: 300, minutes: 5, hours: 12 }, text: "129600" }
    reject:
      - { given: { replicas: 300, minutes: 5, hours: 12 }, text: "43200" }
    solution:
      text:
        ko: "복제본마다 보존 기간을 세그먼트 생성 주기로 나눈 만큼 세그먼트가 쌓이고, 세그먼트마다 파일이 세 개(로그와 인덱스 두 개) 있습니다. 세그먼트를 덜 자주 만들면 줄어듭니다."
        en: "Each replica keeps the retention time ÷ the roll interval in segments, and each segment has three files: the log and two indexes. Rolling less often reduces that."
      steps:
        - { say: { ko: "결과", en: "Result" }, value: "replicas * (hours * 60 / minutes) * 3" }
    source: https://kafka.apache.org/43/configuration/topic-configs/#topicconfigs_segment.ms
