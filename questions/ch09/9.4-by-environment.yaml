# yaml-language-server: $schema=../schemas/bank.schema.json
section: "9.4"
objectives:
  small-and-cheap:
    ko: "개발과 테스트 환경에서 디스크를 얼마나 줄여도 되는지 판단할 수 있다."
    en: "Can judge how far disks can be scaled down for development and testing."
  steady-service:
    ko: "일반 서비스의 디스크를 측정한 부하로 고를 수 있다."
    en: "Can choose disks for a typical service based on its measured load."
  heavy-load:
    ko: "쓰기와 과거 데이터 읽기가 많은 환경에서 먼저 늘릴 것을 고를 수 있다."
    en: "Can decide what to scale up first for workloads with heavy writes and replays."
  long-keeping:
    ko: "오래 보관해야 하는 데이터를 어디에 둘지 정할 수 있다."
    en: "Can decide where to store data that needs long-term retention."
questions:
  - id: laptop-fills-up
    kind: config
    level: apply
    objective: small-and-cheap
    given:
      hours: { from: 2, to: 6 }
      partitions: { pick: [2, 4, 5] }
      each: { from: 200, to: 500, step: 100 }
    ask:
      ko: |
        실습용 브로커 때문에 노트북 디스크가 자꾸 가득 찹니다. 세그먼트 크기는 이미 10 MB로 줄여 두었습니다. 따로 설정하지 않은 토픽은 레코드를 **{hours}시간만** 보존하고, 파티션이 {partitions}개인 토픽이 **모두 합해 약 {=each * partitions} MB**까지만 보존하도록 `server.properties` 두 줄을 쓰세요. (1 MB = 1,000,000바이트)
      en: |
        A practice broker keeps filling up the disk of your laptop. Its segments are already limited to 10 MB. Write the two `server.properties` lines that make topics without overrides retain records for **only {hours} hours**, and make one with {partitions} partitions keep **about {=each * partitions} MB in all**. (1 MB = 1,000,000 bytes)
    answers:
      - |
        log.retention.hours={hours}
        log.retention.bytes={=each * 1000000:raw}
    mistakes:
      - when: { key: log.retention.bytes, value: "{=each * partitions * 1000000:raw}" }
        why:
          ko: "이 한도는 토픽 전체가 아니라 파티션마다 적용됩니다."
          en: "This limit applies to each partition, not to the whole topic."
      - when: { has: retention.bytes }
        why:
          ko: "토픽 설정의 이름입니다. 브로커 설정은 `log.`로 시작합니다."
          en: "That is the name of the topic setting. Those of a broker begin with `log.`."
    accept:
      - { given: { hours: 2, partitions: 2, each: 400 }, text: "log.retention.hours=2\nlog.retention.bytes=400000000" }
    reject:
      - { given: { hours: 2, partitions: 2, each: 400 }, text: "log.retention.hours=2\nlog.retention.bytes=800000000" }
    solution:
      text:
        ko: "시간은 `log.retention.hours`로 정합니다. `log.retention.bytes`는 파티션 하나의 한도이므로 전체 크기를 파티션 수로 나눈 {each} MB를 바이트로 씁니다."
        en: "`log.retention.hours` sets the time. `log.retention.bytes` limits one partition, so divide the total by the partitions and write {each} MB in bytes."
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_log.retention.bytes

  - id: load-test-on-a-laptop
    kind: single-choice
    level: analyse
    objective: small-and-cheap
    ask:
      ko: |
        운영 환경의 볼륨은 초당 250 MB까지 씁니다. 개발자가 노트북의 NVMe에서 부하 테스트를 해 보니 브로커가 초당 900 MB를 받았습니다. 이 결과로 말할 수 있는 것은 무엇인가요?
      en: |
        Your production volumes can write 250 MB/s. In a load test on a laptop's NVMe disk, a broker handled 900 MB/s. What does this result tell you?
    choices:
      - text: { ko: "운영 브로커도 초당 900 MB를 받습니다. Kafka의 속도는 코드가 정합니다.", en: "Production will reach 900 MB/s too, as speed depends on the code." }
        why: { ko: "운영에서는 볼륨의 한도인 초당 250 MB를 넘지 못합니다.", en: "In production, the volumes top out at 250 MB/s." }
      - text: { ko: "브로커 프로그램 자체는 250 MB에서 병목이 되지 않습니다.", en: "The broker software itself is not a bottleneck at 250 MB/s." }
        correct: true
        why: { ko: "디스크가 충분할 때의 한계를 본 것입니다. 운영의 한도는 그 볼륨에서 따로 재야 합니다.", en: "The test shows what the broker can do when the disk is not the limit. Production capacity has to be measured on the production volumes." }
      - text: { ko: "운영 브로커를 노트북으로 바꾸면 비용이 4분의 1로 줄어듭니다.", en: "Running production on laptops would cost a quarter as much." }
        why: { ko: "속도 하나로 환경을 고르지 않습니다. 노트북은 꺼지고, 복제본도 없습니다.", en: "Speed is not the only criterion. Laptops get switched off, and the test had no replication." }
      - text: { ko: "운영의 복제 계수를 3에서 1로 낮추어야 같은 속도가 나옵니다.", en: "Production needs a replication factor of 1 to reach the same speed." }
        why: { ko: "복제 계수를 낮춰도 볼륨의 한도는 그대로이고, 고장에 약해집니다.", en: "The volumes would have the same limit, and a failure would cause data loss." }
    source: https://kafka.apache.org/43/operations/hardware-and-os/

  - id: test-cluster-replicas
    kind: true-false
    level: understand
    objective: small-and-cheap
    ask:
      ko: "장애 복구를 테스트하는 환경이라면 데이터가 적더라도 운영과 같은 복제 계수로 브로커를 여러 대 두어야 합니다."
      en: "An environment for testing failure recovery needs several brokers and the same replication factor as production, however little data it holds."
    answer: true
    why:
      "true":
        ko: "리더가 바뀌고 복제본이 따라잡는 과정은 복제본이 있어야 볼 수 있습니다. 줄일 것은 용량과 보존 기간입니다."
        en: "Without replicas, you cannot observe a leader change or a follower catching up. What you can reduce is capacity and retention."
      "false":
        ko: "복제본이 하나면 브로커를 끄는 순간 토픽이 멈춥니다. 복구 과정을 테스트할 수 없습니다."
        en: "With a single replica, the topic simply goes offline with its broker, and there is no recovery to observe."
    source: https://kafka.apache.org/43/design/design/#replication

  - id: environment-and-disk
    kind: matching
    level: apply
    objective: steady-service
    ask:
      ko: "브로커마다 볼륨이 하나 있습니다. 부하는 고르고, 가장 붐빌 때 들어오는 양은 다음과 같습니다. 감당할 수 있는 볼륨 가운데 **가장 느린 것**을 고르세요."
      en: "Each broker has one volume, and the load is spread evenly. These are the topics' peak ingest rates. Match each topic to the **slowest** volume that can handle it."
    pairs:
      - left: { ko: "초당 600 MB, 복제 계수 2, 브로커 12대", en: "600 MB/s, replication factor 2, 12 brokers" }
        right: { ko: "초당 125 MB", en: "125 MB/s" }
        why:
          ko: "600 × 2 ÷ 12 = 100 MB입니다. 전체는 가장 많지만 브로커가 많아 한 대의 몫은 작습니다."
          en: "600 × 2 ÷ 12 = 100 MB/s. This topic has the highest total, but with so many brokers, each one's share is small."
      - left: { ko: "초당 200 MB, 복제 계수 3, 브로커 3대", en: "200 MB/s, replication factor 3, 3 brokers" }
        right: { ko: "초당 250 MB", en: "250 MB/s" }
        why:
          ko: "200 × 3 ÷ 3 = 200 MB입니다. 브로커마다 모든 레코드를 한 벌씩 씁니다."
          en: "200 × 3 ÷ 3 = 200 MB/s. Every broker writes a copy of everything."
      - left: { ko: "초당 400 MB, 복제 계수 3, 브로커 4대", en: "400 MB/s, replication factor 3, 4 brokers" }
        right: { ko: "초당 500 MB", en: "500 MB/s" }
        why:
          ko: "400 × 3 ÷ 4 = 300 MB입니다."
          en: "400 × 3 ÷ 4 = 300 MB/s."
    extra:
      - { ko: "초당 1,000 MB", en: "1,000 MB/s" }
    source: https://docs.aws.amazon.com/ebs/latest/userguide/ebs-volume-types.html

  - id: measured-peak
    kind: numeric
    level: apply
    objective: steady-service
    given:
      peak: { pick: [40, 60, 90] }
      brokers: { pick: [3, 4, 5] }
    ask:
      ko: |
        좌석 예약 서비스가 가장 붐빌 때 초당 {peak} MB를 보냅니다. 복제 계수는 3, 브로커는 {brokers}대이고 부하가 고릅니다.
        내년에 **두 배**가 된다고 보면, 브로커마다 디스크가 초당 몇 MB를 쓸 수 있어야 하나요?
      en: |
        At peak, a seat booking service produces {peak} MB/s. The replication factor is 3, and the load is spread evenly across {brokers} brokers.

        If traffic **doubles** next year, how many MB/s must each broker's disk be able to write?
    answer: peak * 3 * 2 / brokers
    quantity: data-rate
    unit: MB/s
    units: { "MB/s": 1, MB: 1 }
    mistakes:
      - when: peak * 2 / brokers
        why:
          ko: "팔로워도 디스크에 씁니다. 복제 계수를 곱하세요."
          en: "Followers write to disk as well: multiply by the replication factor."
      - when: peak * 3 / brokers
        why:
          ko: "올해의 부하입니다. 두 배로 늘어날 몫을 넣으세요."
          en: "That is this year's load. Allow for twice as much."
    accept:
      - { given: { peak: 60, brokers: 4 }, text: "90 MB/s" }
      - { given: { peak: 90, brokers: 3 }, text: "180" }
    reject:
      - { given: { peak: 60, brokers: 4 }, text: "30" }
      - { given: { peak: 60, brokers: 4 }, text: "45" }
    solution:
      text:
        ko: "리더뿐 아니라 팔로워도 같은 데이터를 디스크에 씁니다."
        en: "Followers write the same data to disk as leaders do."
      steps:
        - say: { ko: "내년의 최대 유입량", en: "Next year's peak" }
          name: n
          value: peak * 2
          unit: MB/s
        - say: { ko: "복제본을 포함하면", en: "With replicas" }
          name: t
          value: n * 3
          unit: MB/s
        - say: { ko: "브로커 한 대", en: "Per broker" }
          value: t / brokers
          unit: MB/s
    source: https://kafka.apache.org/43/operations/hardware-and-os/#disks-and-filesystem

  - id: average-of-a-day
    kind: numeric
    level: analyse
    objective: steady-service
    given:
      r: { from: 0, to: 3 }
      peak: { from: 60, to: 200, step: 20 }
      brokers: { pick: [4, 5, 6] }
      factor: { pick: [2, 3] }
      rate1: { compute: "if(r = 0, peak, if(r = 1, peak / 4 + 20, if(r = 2, peak / 4, peak / 2)))" }
      rate2: { compute: "if(r = 0, peak / 2, if(r = 1, peak, if(r = 2, peak / 4 + 20, peak / 4)))" }
      rate3: { compute: "if(r = 0, peak / 4, if(r = 1, peak / 2, if(r = 2, peak, peak / 4 + 20)))" }
      rate4: { compute: "if(r = 0, peak / 4 + 20, if(r = 1, peak / 4, if(r = 2, peak / 2, peak)))" }
    require: [ "(peak * factor) % brokers = 0" ]
    ask:
      ko: |
        하루 동안 프로듀서가 보내는 양을 6시간 단위로 나타낸 표입니다. 복제 계수는 {factor}이고, 부하는 브로커 {brokers}대에 고르게 나뉩니다. 어느 시간대에도 쓰기가 밀리지 않으려면 브로커 한 대의 디스크가 최소 몇 MB/s를 쓸 수 있어야 할까요?

        ```text
        시간대   MB/s
        00-06    {rate1:raw}
        06-12    {rate2:raw}
        12-18    {rate3:raw}
        18-24    {rate4:raw}
        ```
      en: |
        This is what producers send over a day, in periods of 6 hours. The replication factor is {factor}, and the load is spread evenly over {brokers} brokers. How many MB/s must the disk of one broker be able to write so that it never falls behind?

        ```text
        hours    MB/s
        00-06    {rate1:raw}
        06-12    {rate2:raw}
        12-18    {rate3:raw}
        18-24    {rate4:raw}
        ```
    answer: "peak * factor / brokers"
    quantity: data-rate
    unit: MB/s
    mistakes:
      - when: "(peak * 2 + 20) / 4 * factor / brokers"
        why:
          ko: "하루 평균에 맞춘 디스크는 가장 바쁜 시간대마다 쓰기가 밀립니다."
          en: "A disk sized for the daily average falls behind in the busiest period."
      - when: "peak / brokers"
        why:
          ko: "팔로워도 같은 레코드를 디스크에 씁니다."
          en: "Followers write the same records to their disks too."
    accept:
      - { given: { r: 2, peak: 120, brokers: 6, factor: 2 }, text: "40" }
    reject:
      - { given: { r: 2, peak: 120, brokers: 6, factor: 2 }, text: "21.666666666666668" }
    solution:
      text:
        ko: "가장 바쁜 시간대의 유입량에 복제 계수를 곱하고 브로커 수로 나눕니다."
        en: "Take the busiest period, multiply by the replication factor and divide by the brokers."
      steps:
        - { say: { ko: "결과", en: "Result" }, value: "peak * factor / brokers", unit: MB/s }
    source: https://kafka.apache.org/43/operations/monitoring/

  - id: replay-every-morning
    kind: single-choice
    level: analyse
    objective: heavy-load
    ask:
      ko: |
        광고 클릭을 받는 브로커입니다. 아침마다 다섯 팀이 어젯밤 기록을 처음부터 읽고, 그때마다 쓰기가 느려집니다. 어젯밤 기록은 브로커마다 90 GB입니다.

        ```text
        $ free -g
               total   used   free  buff/cache  available
        Mem:      32      7      1          24         24
        ```

        디스크를 그대로 두고 **메모리만** 바꾼다면 무엇이 가장 도움이 될까요?
      en: |
        Your brokers ingest ad clicks. Every morning, five teams replay the previous night's records, and writes slow down. One night's records take up 90 GB on each broker.

        ```text
        $ free -g
               total   used   free  buff/cache  available
        Mem:      32      7      1          24         24
        ```

        If you keep the disks and change **only the memory**, what helps most?
    choices:
      - text: { ko: "JVM 힙을 28 GB로 늘립니다.", en: "Raise the JVM heap to 28 GB." }
        why: { ko: "레코드는 힙이 아니라 페이지 캐시에 남습니다. 힙을 늘리면 캐시가 줄어듭니다.", en: "Records stay in the page cache, not on the heap. A larger heap leaves less for the cache." }
      - text: { ko: "메모리를 128 GB로 늘리고 힙은 그대로 둡니다.", en: "Upgrade to 128 GB of memory and leave the heap as it is." }
        correct: true
        why: { ko: "어젯밤 기록이 캐시에 남아 있어 다섯 팀이 디스크를 읽지 않습니다.", en: "The night's records then stay in the page cache, so the five teams cause no disk reads." }
      - text: { ko: "메모리를 16 GB로 줄여 디스크를 더 자주 쓰게 합니다.", en: "Reduce memory to 16 GB so that the disk is used more regularly." }
        why: { ko: "캐시가 줄어 디스크 읽기가 더 늘어납니다.", en: "A smaller cache means more disk reads." }
      - text: { ko: "스왑을 90 GB 만들어 메모리처럼 쓰게 합니다.", en: "Set up 90 GB of swap to serve as memory." }
        why: { ko: "스왑도 같은 디스크를 쓰므로 부담만 늘어납니다.", en: "Swap is on that same disk and adds to its load." }
    source: https://kafka.apache.org/43/operations/hardware-and-os/

  - id: first-thing-to-add
    kind: cloze
    level: apply
    objective: heavy-load
    given:
      load: { pick: [180, 200, 220] }
    ask:
      ko: |
        음악 앱의 재생 기록을 받는 브로커 3대가 있습니다. 브로커마다 초당 {load} MB를 쓰고, 볼륨의 한도는 초당 250 MB입니다. 복제 계수는 3입니다. 점검하려고 한 대를 끕니다.
      en: |
        Three brokers ingest play events from a music app. Each writes {load} MB/s to a volume that is limited to 250 MB/s. The replication factor is 3. You stop one broker for maintenance.
    text:
      ko: "그동안 남은 두 브로커의 볼륨에는 저마다 한도까지 초당 [[room]] MB가 남고, 브로커 한 대가 컨슈머들에게 보내는 양은 점검 전과 비교해 [[change]]."
      en: "While it is down, each of the other two brokers has [[room]] MB/s of headroom on its volume, and the amount of data that each sends to consumers [[change]]."
    blanks:
      room:
        answer: 250 - load
        why:
          ko: "복제 계수가 브로커 수와 같아 모든 브로커가 이미 모든 레코드를 저장합니다. 리더가 되어도 쓰는 양은 초당 {load} MB 그대로입니다."
          en: "The replication factor equals the number of brokers, so each broker already stores every record. As a leader it still writes {load} MB/s."
      change:
        choices:
          - { ko: "늘어납니다", en: "increases" }
          - { ko: "줄어듭니다", en: "decreases" }
          - { ko: "그대로입니다", en: "stays the same" }
        answer: { ko: "늘어납니다", en: "increases" }
        why:
          ko: "꺼진 브로커가 리더이던 파티션의 레코드도 이제 두 브로커가 나누어 보냅니다."
          en: "Between them, the two now also serve the partitions that the stopped broker led."
    accept:
      - { given: { load: 200 }, room: "50", change: "늘어납니다" }
    reject:
      - { given: { load: 200 }, room: "0", change: "그대로입니다" }
    source: https://kafka.apache.org/43/design/design/#replication

  - id: more-brokers-or-disks
    kind: multiple-choice
    level: analyse
    objective: heavy-load
    scoring: right-minus-wrong
    ask:
      ko: "브로커 3대의 디스크가 모두 쓰기만으로 처리량 한도에 도달했습니다. 복제 계수는 3입니다. 브로커 하나의 디스크가 받는 부담을 **실제로 덜어 주는** 방법을 모두 고르세요."
      en: "In a three-broker cluster, writes alone have pushed every disk to its throughput limit. The replication factor is 3. Select every option that **really reduces the load** on each disk."
    choices:
      - text: { ko: "브로커를 2대 더 두고 파티션을 나누어 옮깁니다.", en: "Add 2 brokers and move partitions to them." }
        correct: true
        why: { ko: "복제본이 5대로 나뉘어 한 대가 쓰는 양이 줄어듭니다.", en: "The replicas are spread across 5 brokers, so each one writes less." }
      - text: { ko: "프로듀서가 배치를 압축해 보내게 합니다.", en: "Have the producers compress their batches." }
        correct: true
        why: { ko: "같은 레코드를 더 적은 바이트로 씁니다.", en: "The same records take fewer bytes." }
      - text: { ko: "파티션을 두 배로 늘립니다.", en: "Double the number of partitions." }
        why: { ko: "같은 디스크에 같은 양이 여러 파일로 흩어질 뿐입니다.", en: "The same amount of data goes to the same disks, just in more files." }
      - text: { ko: "보존 기간을 절반으로 줄입니다.", en: "Halve the retention time." }
        why: { ko: "용량은 줄지만 초당 쓰는 양은 그대로입니다.", en: "That saves space, but the write rate stays the same." }
      - text: { ko: "컨슈머 그룹을 하나로 합칩니다.", en: "Merge the consumer groups into one." }
        why: { ko: "쓰기는 그룹 수와 관계없습니다. 서로 다른 서비스가 레코드를 나누어 갖는 문제만 생깁니다.", en: "Writes do not depend on the number of groups. Merging them would only make different services take records away from each other." }
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#expanding-your-cluster

  - id: seven-years-of-records
    kind: single-choice
    level: apply
    objective: long-keeping
    ask:
      ko: |
        카드 승인 기록을 법에 따라 7년 보관해야 합니다. 서비스는 최근 3일 치만 읽고, 옛 기록은 1년에 한두 번 꺼냅니다. 브로커의 빠른 디스크를 가장 덜 쓰는 방법은 무엇인가요?
      en: |
        By law, card authorisation records must be retained for 7 years. Services read only the last 3 days; older records are needed once or twice a year. Which approach uses the least space on the brokers' fast disks?
    choices:
      - text: { ko: "토픽의 보존 기간을 7년으로 두고 디스크를 계속 늘립니다.", en: "Retain the topic for 7 years and keep adding disks." }
        why: { ko: "거의 읽지 않는 기록이 복제본 세 벌로 빠른 디스크를 차지합니다.", en: "Three replicas of rarely read records would occupy the fast disks." }
      - text: { ko: "며칠 치만 브로커에 두고 나머지는 객체 저장소로 보냅니다.", en: "Keep a few days on the brokers and move the rest to object storage." }
        correct: true
        why: { ko: "계층형 스토리지나 내보내는 컨슈머로 할 수 있습니다. 옛 기록은 느려도 됩니다.", en: "You can do this with tiered storage or with a consumer that exports the records. It is fine if old records are slow to fetch." }
      - text: { ko: "며칠 치만 리더에 두고, 나머지는 팔로워에만 둡니다.", en: "Keep a few days on the leaders and the rest only on the followers." }
        why: { ko: "팔로워는 리더의 로그를 그대로 따라갑니다. 리더에서 지운 기록은 팔로워에서도 지워집니다.", en: "A follower's log mirrors its leader's. Whatever is deleted on the leader is deleted on the followers too." }
      - text: { ko: "복제 계수를 1로 낮추어 7년 치를 한 벌만 둡니다.", en: "Keep a single copy of all 7 years, with a replication factor of 1." }
        why: { ko: "디스크 하나가 고장 나면 되찾을 수 없습니다.", en: "If one disk fails, the records are gone for good." }
    source: https://kafka.apache.org/43/operations/tiered-storage/

  - id: tiered-local-part
    kind: numeric
    level: apply
    objective: long-keeping
    advanced: true
    given:
      daily: { pick: [100, 200, 300] }
      total: { pick: [90, 180] }
      local: { pick: [2, 3, 5] }
    ask:
      ko: |
        계층형 스토리지를 켠 토픽의 설정입니다. 하루에 {daily} GB가 들어오고 복제 계수는 3입니다. **브로커의 디스크**에는 모두 약 몇 GB가 남나요? (아직 옮기지 않은 세그먼트는 무시합니다.)

        ```properties
        remote.storage.enable=true
        retention.ms={=total * 86400000:raw}
        local.retention.ms={=local * 86400000:raw}
        ```
      en: |
        A topic with tiered storage has these settings. It receives {daily} GB per day, and its replication factor is 3. Roughly how many GB are stored on **the brokers' disks** in total? (Ignore segments that have not been uploaded yet.)

        ```properties
        remote.storage.enable=true
        retention.ms={=total * 86400000:raw}
        local.retention.ms={=local * 86400000:raw}
        ```
    answer: daily * local * 3
    quantity: data-size
    unit: GB
    mistakes:
      - when: daily * total * 3
        why:
          ko: "`retention.ms`는 원격까지 합쳐 보관하는 전체 기간입니다. 브로커에는 `local.retention.ms`만큼만 남습니다."
          en: "`retention.ms` is the total retention, including remote storage. Brokers keep data only for `local.retention.ms`."
      - when: daily * local
        why:
          ko: "브로커 쪽의 기록은 복제본 세 벌입니다."
          en: "The brokers hold three replicas of the data."
    accept:
      - { given: { daily: 200, total: 90, local: 3 }, text: "1800 GB" }
    reject:
      - { given: { daily: 200, total: 90, local: 3 }, text: "54000" }
      - { given: { daily: 200, total: 90, local: 3 }, text: "600" }
    solution:
      text:
        ko: "브로커의 디스크에는 `local.retention.ms`만큼만 남습니다. `retention.ms`는 원격 저장소까지 합친 기간입니다."
        en: "Brokers keep data on their disks only for `local.retention.ms`. `retention.ms` is the total retention, including remote storage."
      steps:
        - say: { ko: "`local.retention.ms`를 날수로", en: "`local.retention.ms` in days" }
          name: d
          value: local
        - say: { ko: "그동안 들어오는 양", en: "Data received in that time" }
          name: k
          value: daily * d
          unit: GB
        - say: { ko: "복제본을 포함하면", en: "With replicas" }
          value: k * 3
          unit: GB
    source: https://kafka.apache.org/43/configuration/topic-configs/#topicconfigs_local.retention.ms

  - id: tiered-and-fresh
    kind: true-false
    level: recall
    objective: long-keeping
    ask:
      ko: "계층형 스토리지를 켜면 방금 들어온 레코드도 객체 저장소에서 읽게 되어, 실시간 컨슈머가 느려집니다."
      en: "With tiered storage, even new records are read from object storage, which slows down real-time consumers."
    answer: false
    why:
      "true":
        ko: "원격으로 옮기는 것은 다 쓴 세그먼트입니다. 최근 레코드는 여전히 브로커에서 읽습니다."
        en: "Only closed segments are moved to remote storage. Recent records are still served from the brokers."
      "false":
        ko: "최근 레코드는 브로커에 있습니다. 원격에서 읽는 것은 브로커에서 이미 지운 옛 기록뿐입니다."
        en: "Recent records are on the brokers. Only older records that have already been deleted locally are fetched from remote storage."
    source: https://kafka.apache.org/43/operations/tiered-storage/

  - id: interface-is-the-limit
    kind: single-choice
    level: analyse
    objective: heavy-load
    ask:
      ko: "SATA SSD 하나를 쓰는 브로커의 순차 쓰기가 약 550 MB/s에서 더 오르지 않습니다. CPU와 네트워크는 여유가 있습니다. 디스크 하나로 1,800 MB/s를 계속 쓰려면 무엇으로 바꿔야 하나요?"
      en: "Sequential writes on a broker with one SATA SSD level off at about 550 MB/s, with CPU and network to spare. Which single disk can sustain 1,800 MB/s?"
    choices:
      - text: "PCIe NVMe SSD"
        correct: true
        why:
          ko: "PCIe에 바로 연결되어 초당 수 GB를 전송합니다."
          en: "It connects directly to PCIe, which carries several GB/s."
      - text:
          ko: "IOPS가 더 높은 SATA SSD"
          en: "A SATA SSD with more IOPS"
        why:
          ko: "이미 SATA 인터페이스의 상한에 닿았습니다."
          en: "The SATA interface is already at its limit."
      - text:
          ko: "포트 하나로 연결한 12 Gb/s SAS SSD"
          en: "A SAS SSD on one 12 Gb/s port"
        why:
          ko: "Gb는 비트 단위입니다. SATA의 두 배쯤에 그칩니다."
          en: "Gb means bits. That is only about twice as fast as SATA."
      - text: "SAS HDD"
        why:
          ko: "HDD는 인터페이스와 상관없이 초당 수백 MB에 그칩니다."
          en: "An HDD manages a few hundred MB/s at most, whatever its interface."
    source: https://github.com/i31pc17/bitbook/blob/main/Apache%20Kafka/09-kafka-disk.md
