# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "11.2"
objectives:
  cores:
    ko: "장애 때의 부하와 노드의 역할에 맞게 CPU를 고를 수 있다."
    en: "Can choose CPUs for the load during an outage and for a node's role."
  threads:
    ko: "유휴율을 보고 늘려야 할 스레드 풀과 그 크기를 정할 수 있다."
    en: "Can use idle ratios to decide which thread pool to enlarge, and by how much."
questions:
  - id: cores-with-one-down
    kind: numeric
    level: apply
    objective: cores
    given:
      brokers: { pick: [3, 4, 5] }
      busy: { pick: [5, 7, 8, 10] }
    ask:
      ko: "브로커 {brokers}대가 피크에 각각 코어 {busy}개 분량을 씁니다. 한 대가 멈추면 그 일이 나머지에 고르게 넘어갑니다. 그때도 사용률이 60% 이하이려면 한 대에 코어가 최소 몇 개 필요한가요?"
      en: "At peak, each of {brokers} brokers keeps {busy} cores busy. If one stops, its work is spread evenly over the rest. At least how many cores does each need to stay at or below 60% even then?"
    answer: ceil(brokers * busy / ((brokers - 1) * 0.6))
    quantity: { of: count, unit: core }
    mistakes:
      - when: ceil(busy / 0.6)
        why: { ko: "모든 브로커가 살아 있을 때의 값입니다.", en: "That is with all brokers running." }
      - when: ceil(brokers * busy / (brokers - 1))
        why: { ko: "사용률이 100%에 가까워집니다.", en: "That runs the CPU at close to 100%." }
    accept:
      - { given: { brokers: 3, busy: 5 }, text: "13" }
      - { given: { brokers: 5, busy: 10 }, text: "21" }
    reject:
      - { given: { brokers: 3, busy: 5 }, text: "9" }
      - { given: { brokers: 3, busy: 5 }, text: "8" }
    solution:
      text:
        ko: "전체 작업량을 남은 브로커 수와 목표 사용률로 나누고 올립니다."
        en: "Divide the total work by the remaining brokers and the target utilization, and round up."
      steps:
        - say: { ko: "전체의 바쁜 코어", en: "Busy cores in total" }
          name: work
          value: brokers * busy
        - say: { ko: "한 대의 코어", en: "Cores per broker" }
          value: ceil(work / ((brokers - 1) * 0.6))
    source: https://kafka.apache.org/43/operations/hardware-and-os/

  - id: clock-is-not-speed
    kind: numeric
    level: apply
    objective: cores
    given:
      ipc: { pick: [1.5, 1.8, 2.1] }
      rate: { pick: [80, 120, 160] }
    ask:
      ko: |
        스레드 하나가 기존 CPU(`old`)에서 초당 {rate} MB를 처리합니다. 같은 작업으로 잰 값이 아래와 같고 실행하는 명령 수도 같다면, 이 스레드는 새 CPU(`new`)에서 몇 MB/s를 처리할까요?

        ```text
              cores   GHz   IPC
        old       8   3.0   1.2
        new      16   2.7   {ipc}
        ```
      en: |
        A single thread processes {rate} MB/s on the `old` CPU. These figures were measured with that job, which takes the same instructions on both. How many MB/s should the thread process on the `new` one?

        ```text
              cores   GHz   IPC
        old       8   3.0   1.2
        new      16   2.7   {ipc}
        ```
    answer: rate * (2.7 * ipc / (3 * 1.2))
    quantity: data-rate
    unit: MB/s
    tolerance: 1%
    mistakes:
      - when: rate * (2.7 * ipc / (3 * 1.2)) * 2
        why: { ko: "스레드 하나는 늘어난 코어를 쓰지 못합니다.", en: "One thread cannot use the extra cores." }
      - when: rate * 2.7 / 3
        why: { ko: "클럭만 비교했습니다.", en: "You compared only the clock rates." }
    accept:
      - { given: { ipc: 1.5, rate: 80 }, text: "90" }
      - { given: { ipc: 2.1, rate: 160 }, text: "252 MB/s" }
    reject:
      - { given: { ipc: 1.5, rate: 80 }, text: "180" }
      - { given: { ipc: 1.5, rate: 80 }, text: "72" }
    solution:
      text:
        ko: "스레드 하나의 속도는 클럭 × IPC에 비례합니다."
        en: "The speed of one thread is proportional to clock rate × IPC."
      steps:
        - say: { ko: "코어 하나의 속도 비", en: "Speed ratio of one core" }
          name: ratio
          value: "2.7 * ipc / (3 * 1.2)"
        - say: { ko: "새 처리량", en: "New throughput" }
          value: rate * ratio
          unit: MB/s
    source: https://man7.org/linux/man-pages/man1/perf-stat.1.html

  - id: cpu-for-a-controller
    kind: single-choice
    level: understand
    objective: cores
    ask:
      ko: "`process.roles=controller`인 노드가 장애 때 리더를 빨리 선출하게 하려고 합니다. 가격이 같다면 어떤 CPU가 알맞나요?"
      en: "A node with `process.roles=controller` should elect leaders quickly after a failure. At the same price, which CPU suits it?"
    choices:
      - text: { ko: "혼자 쓰는 빠른 코어 4개", en: "4 fast cores of its own" }
        correct: true
        why: { ko: "메타데이터 변경은 스레드 하나가 차례로 처리합니다.", en: "One thread handles metadata changes in order." }
      - text: { ko: "혼자 쓰는 느린 코어 32개", en: "32 slow cores of its own" }
        why: { ko: "선출 작업은 여러 코어로 나뉘지 않습니다.", en: "Elections are not split across cores." }
      - text: { ko: "바쁜 브로커와 나눠 쓰는 빠른 코어 8개", en: "8 fast cores shared with a busy broker" }
        why:
          ko: "장애 때는 브로커도 가장 바빠 CPU를 다툽니다."
          en: "During a failure the broker is at its busiest and competes for them."
      - text: { ko: "압축 가속기가 있는 느린 코어 8개", en: "8 slow cores with a compression accelerator" }
        why: { ko: "컨트롤러는 프로듀서의 배치를 받지 않습니다.", en: "A controller does not receive producers' batches." }
    source: https://kafka.apache.org/43/operations/kraft/

  - id: idle-cores-slow-replies
    kind: single-choice
    level: analyse
    objective: threads
    ask:
      ko: |
        코어가 16개인 브로커의 응답이 느린데 CPU 사용률은 25%입니다. 스레드 설정은 기본값입니다. 무엇을 먼저 늘려야 하나요?

        ```text
        NetworkProcessorAvgIdlePercent  0.03
        RequestHandlerAvgIdlePercent    0.91
        ```
      en: |
        A broker with 16 cores responds slowly at 25% CPU utilization. Its thread settings are the defaults. What should you raise first?

        ```text
        NetworkProcessorAvgIdlePercent  0.03
        RequestHandlerAvgIdlePercent    0.91
        ```
    choices:
      - text: "`num.network.threads`"
        correct: true
        why:
          ko: "소켓을 맡은 스레드는 쉴 틈이 없고 코어는 남습니다."
          en: "The threads that serve sockets are never idle, and there are spare cores."
      - text: "`num.io.threads`"
        why: { ko: "이 지표는 바쁜 비율이 아니라 노는 비율입니다.", en: "The metrics show idle time, not busy time." }
      - text: "`num.replica.fetchers`"
        why:
          ko: "팔로워로서 가져오는 스레드이며 클라이언트에 응답하지 않습니다."
          en: "These threads fetch for followers and do not answer clients."
      - text: "`queued.max.requests`"
        why:
          ko: "요청을 처리하는 스레드가 한가하므로 큐는 차지 않습니다."
          en: "The request handlers are mostly idle, so their queue is not full."
    source: https://kafka.apache.org/43/operations/monitoring/

  - id: handlers-for-a-target
    kind: numeric
    level: apply
    objective: threads
    given:
      threads: { pick: [8, 12, 16] }
      idle: { pick: [0.1, 0.15, 0.2] }
    ask:
      ko: |
        코어와 디스크에는 여유가 있습니다. 작업량이 그대로일 때 이 유휴율을 0.4 이상으로 만들려면 I/O 스레드가 모두 몇 개 이상이어야 하나요?

        ```text
        num.io.threads={threads}
        RequestHandlerAvgIdlePercent  {idle}
        ```
      en: |
        Cores and disks have capacity to spare. With the same amount of work, at least how many I/O threads in total bring this idle ratio to 0.4 or more?

        ```text
        num.io.threads={threads}
        RequestHandlerAvgIdlePercent  {idle}
        ```
    answer: ceil(threads * (1 - idle) / 0.6)
    quantity: { of: count, unit: thread }
    mistakes:
      - when: ceil(threads * (1 - idle) / 0.4)
        why: { ko: "0.4는 노는 비율입니다. 바쁜 비율로 나누세요.", en: "0.4 is the idle share. Divide by the busy share." }
    accept:
      - { given: { threads: 8, idle: 0.1 }, text: "12" }
      - { given: { threads: 16, idle: 0.2 }, text: "22" }
    reject:
      - { given: { threads: 8, idle: 0.1 }, text: "18" }
    solution:
      text:
        ko: "지금 바쁜 스레드가 전체의 0.6 이하가 되어야 합니다."
        en: "The threads that are busy now must be at most 0.6 of the pool."
      steps:
        - say: { ko: "바쁜 스레드", en: "Busy threads" }
          name: busy
          value: threads * (1 - idle)
        - say: { ko: "필요한 스레드", en: "Threads needed" }
          value: ceil(busy / 0.6)
    source: https://kafka.apache.org/43/operations/monitoring/

  - id: threads-per-listener
    kind: numeric
    level: apply
    objective: threads
    given:
      network: { pick: [4, 5, 6] }
      io: { pick: [8, 10, 14] }
    ask:
      ko: |
        이 브로커 전용 노드가 만드는 네트워크 스레드와 I/O 스레드는 합해서 몇 개인가요?

        ```text
        listeners=INTERNAL://:9092,EXTERNAL://:9094
        num.network.threads={network}
        num.io.threads={io}
        ```
      en: |
        How many network threads and I/O threads does this broker-only node start in total?

        ```text
        listeners=INTERNAL://:9092,EXTERNAL://:9094
        num.network.threads={network}
        num.io.threads={io}
        ```
    answer: "2 * network + io"
    quantity: { of: count, unit: thread }
    mistakes:
      - when: network + io
        why: { ko: "리스너가 몇 개인지 보세요.", en: "Look at the number of listeners." }
      - when: "2 * (network + io)"
        why: { ko: "I/O 스레드는 리스너마다 생기지 않습니다.", en: "I/O threads are not per listener." }
    accept:
      - { given: { network: 4, io: 8 }, text: "16" }
      - { given: { network: 6, io: 14 }, text: "26" }
    reject:
      - { given: { network: 4, io: 8 }, text: "12" }
      - { given: { network: 4, io: 8 }, text: "24" }
    solution:
      text:
        ko: "네트워크 스레드는 리스너마다 따로 있고, I/O 스레드는 함께 씁니다."
        en: "Each listener has its own network threads, and all share the I/O threads."
      steps:
        - say: { ko: "두 리스너의 스레드와 I/O 스레드", en: "Threads of two listeners, plus I/O threads" }
          value: "2 * network + io"
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_num.network.threads

  - id: no-core-left
    kind: true-false
    level: understand
    objective: threads
    ask:
      ko: "코어 4개가 모두 `%usr` 95 이상이고 I/O 스레드 8개의 유휴율이 0.02입니다. 이 스레드를 32개로 늘려도 처리량은 거의 그대로입니다."
      en: "All 4 cores show a `%usr` of 95 or more, and the 8 I/O threads have an idle ratio of 0.02. With 32 of these threads, throughput stays about the same."
    answer: true
    why:
      "true": { ko: "스레드를 늘려도 같은 CPU 시간을 나누어 쓸 뿐입니다.", en: "More threads only share the same CPU time." }
      "false":
        ko: "새 스레드가 실행될 코어가 남아 있지 않습니다."
        en: "There is no spare core for the new threads to run on."
    source: https://kafka.apache.org/43/operations/monitoring/
