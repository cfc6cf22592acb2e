# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "10.2"
objectives:
  heap:
    ko: "힙 크기를 어림하고 `jstat`으로 힙 부족을 진단할 수 있다."
    en: "Can estimate the heap size and diagnose a shortage with `jstat`."
  total:
    ko: "힙, 힙 밖 메모리, 버퍼, 캐시를 더해 서버와 컨테이너의 메모리를 정할 수 있다."
    en: "Can add up heap, off-heap memory, buffers and cache for a server or a container."
questions:
  - id: heap-from-replicas
    kind: numeric
    level: apply
    objective: heap
    given:
      partitions: { pick: [4000, 6000, 8000, 10000] }
      brokers: { pick: [4, 5, 8] }
    ask:
      ko: "파티션 {partitions}개가 복제 계수 3으로 브로커 {brokers}대에 고르게 놓입니다. 브로커가 가진 복제본 1,000개당 힙 2 GB의 비율로 잡으면, 한 대의 힙은 몇 GB인가요? 반올림하지 마세요."
      en: "{partitions} partitions with replication factor 3 are spread evenly over {brokers} brokers. At a rate of 2 GB of heap per 1,000 replicas on a broker, how many GB of heap does each get? Do not round."
    answer: partitions * 3 / brokers / 1000 * 2
    quantity: data-size
    unit: GB
    mistakes:
      - when: partitions / brokers / 1000 * 2
        why: { ko: "팔로워 복제본을 빠뜨렸습니다.", en: "You left out the follower replicas." }
      - when: partitions * 3 / 1000 * 2
        why: { ko: "모든 브로커의 힙을 합한 값입니다.", en: "That is the heap of all brokers together." }
    accept:
      - { given: { partitions: 4000, brokers: 4 }, text: "6" }
      - { given: { partitions: 10000, brokers: 8 }, text: "7.5 GB" }
    reject:
      - { given: { partitions: 4000, brokers: 4 }, text: "2" }
      - { given: { partitions: 4000, brokers: 4 }, text: "24" }
    solution:
      text: { ko: "한 대가 가진 복제본 수부터 구합니다.", en: "First find the number of replicas on one broker." }
      steps:
        - say: { ko: "한 대의 복제본", en: "Replicas on one broker" }
          name: held
          value: partitions * 3 / brokers
        - say: { ko: "힙", en: "Heap" }
          value: held / 1000 * 2
          unit: GB
    source: https://github.com/i31pc17/bitbook/blob/820725a/Apache%20Kafka/10-kafka-memory.md

  - id: time-lost-to-gc
    kind: numeric
    level: analyse
    objective: heap
    given:
      before: { pick: [21, 24, 27] }
      after: { pick: [33, 36, 39, 42] }
    ask:
      ko: |
        `jstat -gcutil`을 60초 간격으로 측정했습니다(일부 열). 그사이 브로커가 Full GC로 멈춘 시간은 몇 %인가요?

        ```text
            E      O    FGC     FGCT
        43.04  97.96     14   {before}.289
        12.50  98.31     22   {after}.289
        ```
      en: |
        These two samples of `jstat -gcutil` (some columns) are 60 seconds apart. For what percentage of that time was the broker paused for full collections?

        ```text
            E      O    FGC     FGCT
        43.04  97.96     14   {before}.289
        12.50  98.31     22   {after}.289
        ```
    answer: "(after - before) / 60 * 100"
    quantity: percentage
    unit: "%"
    tolerance: 1%
    mistakes:
      - when: "(after + 0.289) / 60 * 100"
        why: { ko: "시작 후의 누적 시간을 그대로 썼습니다.", en: "You used the total since the start." }
      - when: after - before
        why:
          ko: "멈춘 초입니다. 측정 간격에 대한 비율을 구하세요."
          en: "That is the pause in seconds. Relate it to the interval."
    accept:
      - { given: { before: 21, after: 33 }, text: "20" }
      - { given: { before: 27, after: 42 }, text: "25 %" }
    reject:
      - { given: { before: 21, after: 33 }, text: "55.482" }
      - { given: { before: 21, after: 33 }, text: "12" }
    solution:
      text:
        ko: "`FGCT`는 누적 시간이므로 두 값의 차이를 측정 간격으로 나눕니다."
        en: "`FGCT` is a running total, so divide its increase by the interval."
      steps:
        - say: { ko: "멈춘 시간(초)", en: "Seconds paused" }
          name: paused
          value: after - before
        - say: { ko: "비율", en: "Share" }
          value: paused / 60 * 100
          unit: "%"
    source: https://docs.oracle.com/en/java/javase/17/docs/specs/man/jstat.html

  - id: old-area-stays-full
    kind: single-choice
    level: analyse
    objective: heap
    ask:
      ko: |
        파티션을 크게 늘린 뒤 브로커가 몇 초씩 멈춥니다. RAM은 64 GB이고 힙은 1 GB입니다. `jstat -gcutil`의 일부 열을 보고 조치를 고르세요.

        ```text
            E      O    FGC     FGCT
        88.10  99.12    131  140.512
         4.35  99.40    137  147.090
        61.72  99.57    144  154.803
        ```
      en: |
        After many partitions were added, a broker stalls for seconds at a time. It has 64 GB of RAM and a 1 GB heap. Given these columns of `jstat -gcutil`, what should you do?

        ```text
            E      O    FGC     FGCT
        88.10  99.12    131  140.512
         4.35  99.40    137  147.090
        61.72  99.57    144  154.803
        ```
    choices:
      - text: { ko: "힙을 6 GB로 늘립니다.", en: "Raise the heap to 6 GB." }
        correct: true
        why:
          ko: "Full GC 뒤에도 힙이 차 있습니다. 이만큼 늘려도 RAM 대부분은 캐시에 남습니다."
          en: "The heap stays full after full collections. This still leaves most of the RAM to the cache."
      - text: { ko: "힙을 62 GB로 늘립니다.", en: "Raise the heap to 62 GB." }
        why:
          ko: "페이지 캐시와 힙 밖 메모리의 자리가 없어집니다."
          en: "That leaves no room for the page cache and off-heap memory."
      - text: { ko: "RAM을 128 GB로 늘립니다.", en: "Raise the RAM to 128 GB." }
        why:
          ko: "RAM을 늘려도 지정한 힙 한도는 그대로입니다."
          en: "More RAM does not change the configured heap limit."
      - text: { ko: "스왑을 6 GB 더합니다.", en: "Add 6 GB of swap." }
        why:
          ko: "JVM은 스왑이 있어도 `-Xmx`보다 큰 힙을 쓰지 않습니다."
          en: "The heap never grows past `-Xmx`, with or without swap."
    source: https://docs.oracle.com/en/java/javase/17/docs/specs/man/jstat.html

  - id: short-references
    kind: true-false
    level: understand
    objective: heap
    given:
      heap: { pick: [18, 20, 24] }
    ask:
      ko: "기본 설정의 Java 17에서 힙을 12 GB에서 {heap} GB로 늘리면 객체 참조가 4바이트에서 8바이트로 커집니다."
      en: "On Java 17 with default options, raising the heap from 12 GB to {heap} GB makes object references grow from 4 bytes to 8."
    answer: false
    why:
      "true": { ko: "그 경계는 16 GB가 아니라 약 32 GB입니다.", en: "That happens at about 32 GB, not at 16 GB." }
      "false":
        ko: "약 32 GB까지는 4바이트입니다. 다만 늘린 만큼 페이지 캐시는 줄어듭니다."
        en: "References take 4 bytes up to about 32 GB. The page cache does lose what the heap gains."
    source: https://docs.oracle.com/en/java/javase/17/docs/specs/man/java.html

  - id: ram-to-order
    kind: numeric
    level: apply
    objective: total
    given:
      heap: { pick: [4, 6, 8] }
      rate: { pick: [50, 100, 150, 200] }
      seconds: { pick: [60, 120, 180] }
    ask:
      ko: "힙 {heap} GB, 버퍼를 포함한 힙 밖 메모리 2 GB, 운영 체제 3 GB를 잡았습니다. 여기에 초당 {rate} MB의 쓰기를 {seconds}초 동안 캐시에 두려고 합니다. 서버의 RAM은 최소 몇 GB인가요? (1 GB = 1,000 MB)"
      en: "You allow {heap} GB for the heap, 2 GB for off-heap memory including buffers, and 3 GB for the operating system. Writes of {rate} MB/s should also stay cached for {seconds} seconds. At least how many GB of RAM does the server need? (1 GB = 1,000 MB)"
    answer: heap + 2 + 3 + rate * seconds / 1000
    quantity: data-size
    unit: GB
    mistakes:
      - when: heap + 5
        why:
          ko: "페이지 캐시는 힙 안에 있지 않습니다. 따로 더하세요."
          en: "The page cache is not part of the heap. Add it."
      - when: heap + rate * seconds / 1000
        why:
          ko: "힙 밖 메모리와 운영 체제의 몫이 빠졌습니다."
          en: "You left out off-heap memory and the operating system."
    accept:
      - { given: { heap: 4, rate: 50, seconds: 60 }, text: "12" }
      - { given: { heap: 8, rate: 200, seconds: 180 }, text: "49 GB" }
    reject:
      - { given: { heap: 4, rate: 50, seconds: 60 }, text: "9" }
      - { given: { heap: 4, rate: 50, seconds: 60 }, text: "7" }
    solution:
      text:
        ko: "캐시는 힙과 별개이므로 모든 항목을 더합니다."
        en: "The cache is separate from the heap, so add all the items."
      steps:
        - say: { ko: "페이지 캐시", en: "Page cache" }
          name: cache
          value: rate * seconds / 1000
          unit: GB
        - say: { ko: "합계", en: "Total" }
          value: heap + 2 + 3 + cache
          unit: GB
    source: https://kafka.apache.org/43/operations/hardware-and-os/

  - id: buffers-in-flight
    kind: numeric
    level: apply
    objective: total
    given:
      records: { pick: [15000, 25000, 40000] }
      size: { pick: [400, 800, 1200] }
    ask:
      ko: "한 브로커의 리더들이 {size}바이트 레코드를 초당 {records}건 받습니다. 복제 계수는 3입니다. 레코드가 수신 버퍼에 한 번, 팔로워별 송신 버퍼에 한 번씩 각각 2초 머문다고 가정하면 버퍼는 모두 몇 MB인가요? (1 MB = 1,000,000바이트)"
      en: "The leaders on a broker receive {records} records of {size} bytes per second, with replication factor 3. Assume that a record spends 2 seconds in a receive buffer, and as long in a send buffer for each follower. How many MB of buffers is that? (1 MB = 1,000,000 bytes)"
    answer: records * size / 1000000 * (1 + 2) * 2
    quantity: data-size
    unit: MB
    mistakes:
      - when: records * size / 1000000 * 4 * 2
        why: { ko: "복제 계수에는 리더도 들어 있습니다.", en: "The replication factor includes the leader." }
      - when: records * size / 1000000 * 2
        why: { ko: "팔로워에게 보내는 버퍼가 빠졌습니다.", en: "You left out the buffers for the followers." }
    accept:
      - { given: { records: 15000, size: 400 }, text: "36" }
      - { given: { records: 40000, size: 1200 }, text: "288 MB" }
    reject:
      - { given: { records: 15000, size: 400 }, text: "48" }
      - { given: { records: 15000, size: 400 }, text: "12" }
    solution:
      text:
        ko: "팔로워가 둘이므로 레코드마다 버퍼 세 곳을 차지합니다."
        en: "With two followers, each record occupies three buffers."
      steps:
        - say: { ko: "받는 속도", en: "Incoming rate" }
          name: rate
          value: records * size / 1000000
          unit: MB/s
        - say: { ko: "버퍼", en: "Buffers" }
          value: rate * (1 + 2) * 2
          unit: MB
    source: https://github.com/i31pc17/bitbook/blob/820725a/Apache%20Kafka/10-kafka-memory.md

  - id: cache-in-a-container
    kind: numeric
    level: analyse
    objective: total
    given:
      limit: { pick: [12, 16, 20, 24] }
      heap: { pick: [4, 5, 6] }
    ask:
      ko: |
        RAM이 64 GiB인 호스트에서 브로커를 이 Compose 설정으로 실행합니다. JVM은 힙 전체와 힙 밖 1 GiB를 씁니다. 이 브로커가 채울 수 있는 페이지 캐시는 최대 몇 GiB인가요?

        ```text
        mem_limit: {limit}g
        environment:
          KAFKA_HEAP_OPTS: -Xms{heap}g -Xmx{heap}g
        ```
      en: |
        A broker runs with these Compose settings on a host with 64 GiB of RAM. Its JVM uses the whole heap and 1 GiB outside it. At most how many GiB of page cache can this broker fill?

        ```text
        mem_limit: {limit}g
        environment:
          KAFKA_HEAP_OPTS: -Xms{heap}g -Xmx{heap}g
        ```
    answer: limit - heap - 1
    quantity: data-size
    unit: GiB
    mistakes:
      - when: "64 - heap - 1"
        why:
          ko: "호스트에 메모리가 남아도 컨테이너의 한도가 적용됩니다."
          en: "The container's limit applies even if the host has memory to spare."
      - when: limit - heap
        why: { ko: "힙 밖 메모리도 빼야 합니다.", en: "Subtract the off-heap memory too." }
    accept:
      - { given: { limit: 12, heap: 4 }, text: "7" }
      - { given: { limit: 24, heap: 6 }, text: "17 GiB" }
    reject:
      - { given: { limit: 12, heap: 4 }, text: "59" }
      - { given: { limit: 12, heap: 4 }, text: "8" }
    solution:
      text:
        ko: "컨테이너가 쓴 캐시도 컨테이너의 한도에 들어갑니다."
        en: "The cache that a container uses counts towards its limit."
      steps:
        - say: { ko: "한도에서 JVM을 빼면", en: "The limit less the JVM" }
          value: limit - heap - 1
          unit: GiB
    source: https://docs.kernel.org/admin-guide/cgroup-v2.html#memory

  - id: killed-without-a-trace
    kind: single-choice
    level: analyse
    objective: total
    given:
      size: { pick: [4, 6, 8] }
    ask:
      ko: "메모리 한도가 {size} GiB인 컨테이너에서 `-Xms{size}g -Xmx{size}g`로 실행한 브로커가 로그에 예외 없이 종료 코드 137로 끝납니다. 스왑은 없습니다. 가장 유력한 원인은 무엇인가요?"
      en: "A broker with `-Xms{size}g -Xmx{size}g`, in a container limited to {size} GiB without swap, exits with code 137 and logs no exception. What is the most likely cause?"
    choices:
      - text: { ko: "스택과 버퍼가 들어갈 자리가 없습니다.", en: "Stacks and buffers have no room left." }
        correct: true
        why:
          ko: "힙만으로 한도가 차므로 커널이 프로세스를 강제 종료합니다."
          en: "The heap alone fills the limit, so the kernel kills the process."
      - text: { ko: "살아 있는 객체가 힙에 다 들어가지 않습니다.", en: "The live objects do not fit in the heap." }
        why:
          ko: "그때는 JVM이 `OutOfMemoryError`를 남깁니다."
          en: "The JVM would report an `OutOfMemoryError`."
      - text: { ko: "로그 파일의 합이 메모리 한도보다 큽니다.", en: "The log files are larger than the memory limit." }
        why:
          ko: "로그는 디스크에 있고, 캐시에 올라온 부분은 회수할 수 있습니다."
          en: "Logs are on disk, and their cached part can be reclaimed."
      - text: { ko: "힙의 시작 크기가 너무 작습니다.", en: "The initial heap size is too small." }
        why: { ko: "시작 크기는 이미 최대 크기와 같습니다.", en: "The initial size already equals the maximum." }
    source: https://docs.kernel.org/admin-guide/cgroup-v2.html#memory
