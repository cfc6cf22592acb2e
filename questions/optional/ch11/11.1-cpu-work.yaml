# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "11.1"
objectives:
  cpu-work:
    ko: "브로커의 CPU를 쓰는 작업과 클라이언트의 작업을 구별할 수 있다."
    en: "Can tell the work that costs broker CPU from the work of clients."
  read-cpu:
    ko: "`top`과 `mpstat`으로 CPU가 병목인지 판단할 수 있다."
    en: "Can tell from `top` and `mpstat` whether the CPU is the bottleneck."
questions:
  - id: codec-on-disk
    kind: single-choice
    level: analyse
    objective: cpu-work
    ask:
      ko: |
        프로듀서는 모두 lz4로 압축해 보내는데, 세그먼트를 덤프하니 아래와 같습니다. 압축 저장은 유지하면서 브로커의 CPU를 가장 많이 아끼는 설정은 무엇인가요?

        ```text
        baseOffset: 0 lastOffset: 41 count: 42 … size: 6338
          magic: 2 compresscodec: gzip crc: 995942038 isvalid: true
        ```
      en: |
        All producers compress with lz4, but a dump of a segment shows this. Which setting saves the most broker CPU while the data stays compressed on disk?

        ```text
        baseOffset: 0 lastOffset: 41 count: 42 … size: 6338
          magic: 2 compresscodec: gzip crc: 995942038 isvalid: true
        ```
    choices:
      - text: { ko: "토픽에 `compression.type=producer`", en: "`compression.type=producer` on the topic" }
        correct: true
        why: { ko: "받은 배치를 다시 압축하지 않고 저장합니다.", en: "Batches are stored without being compressed again." }
      - text: { ko: "토픽에 `compression.type=zstd`", en: "`compression.type=zstd` on the topic" }
        why: { ko: "코덱이 여전히 달라 다시 압축합니다.", en: "The codecs still differ, so the broker compresses again." }
      - text: { ko: "프로듀서에 `compression.type=none`", en: "`compression.type=none` on the producers" }
        why: { ko: "브로커는 여전히 모든 배치를 압축해야 합니다.", en: "The broker still has to compress every batch." }
      - text: { ko: "프로듀서에 `compression.type=snappy`", en: "`compression.type=snappy` on the producers" }
        why: { ko: "토픽의 코덱과 다르기는 마찬가지입니다.", en: "That differs from the topic's codec too." }
    source: https://kafka.apache.org/43/configuration/topic-configs/#topicconfigs_compression.type

  - id: same-bytes-more-work
    kind: multiple-choice
    level: understand
    objective: cpu-work
    ask:
      ko: "초당 레코드 수와 바이트 수는 그대로입니다. **브로커**의 CPU 사용량을 늘리는 변경을 모두 고르세요."
      en: "Records and bytes per second stay the same. Select every change that raises CPU use on the **broker**."
    scoring: right-minus-wrong
    choices:
      - text: { ko: "컨슈머가 평문 대신 TLS로 접속합니다.", en: "Consumers connect with TLS instead of plaintext." }
        correct: true
        why: { ko: "보내는 데이터를 JVM이 암호화해야 합니다.", en: "The JVM has to encrypt what it sends." }
      - text: { ko: "프로듀서가 배치를 더 잘게 나눕니다.", en: "Producers send smaller batches." }
        correct: true
        why: { ko: "처리할 요청이 늘어납니다.", en: "There are more requests to handle." }
      - text: { ko: "값을 JSON 대신 Avro로 씁니다.", en: "Values are written in Avro instead of JSON." }
        why: { ko: "브로커는 값의 형식을 모릅니다.", en: "The broker does not know the format of values." }
      - text: { ko: "프로듀서가 직렬화 전에 필드를 암호화합니다.", en: "Producers encrypt a field before serializing it." }
        why: { ko: "프로듀서의 CPU가 하는 일입니다.", en: "That is work for the producer's CPU." }
      - text: { ko: "컨슈머가 값의 스키마를 검사합니다.", en: "Consumers validate each value's schema." }
        why: { ko: "컨슈머의 CPU가 하는 일입니다.", en: "That is work for the consumer's CPU." }
    source: https://kafka.apache.org/43/design/design/#efficiency

  - id: cores-saved-by-batching
    kind: numeric
    level: apply
    objective: cpu-work
    given:
      records: { pick: [100000, 200000, 300000] }
      batch: { pick: [20, 25, 50] }
    ask:
      ko: "초당 {records}건의 레코드가 요청 하나에 5건씩 들어옵니다. 요청마다 크기와 상관없이 CPU 시간 0.1 ms가 든다고 합시다. 요청 하나에 {batch}건씩 담으면 코어 몇 개 분량을 **아끼나요**? 반올림하지 마세요."
      en: "{records} records per second arrive, 5 to a request. Suppose that a request costs 0.1 ms of CPU time whatever its size. How many cores' worth do you **save** with {batch} records per request? Do not round."
    answer: records / 5 * 0.1 / 1000 - records / batch * 0.1 / 1000
    quantity: { of: count, unit: core }
    mistakes:
      - when: records / batch * 0.1 / 1000
        why: { ko: "바꾼 뒤에 쓰는 양입니다. 줄어든 양을 구하세요.", en: "That is what remains in use. Find the reduction." }
      - when: records / 5 * 0.1 / 1000
        why: { ko: "바꾼 뒤에도 요청은 남습니다.", en: "Some requests remain after the change." }
    accept:
      - { given: { records: 100000, batch: 20 }, text: "1.5" }
      - { given: { records: 300000, batch: 50 }, text: "5.4" }
    reject:
      - { given: { records: 100000, batch: 20 }, text: "0.5" }
      - { given: { records: 100000, batch: 20 }, text: "2" }
    solution:
      text: { ko: "코어 하나는 1초에 1,000 ms를 일합니다.", en: "One core does 1,000 ms of work per second." }
      steps:
        - say: { ko: "지금 바쁜 코어", en: "Busy cores now" }
          name: before
          value: records / 5 * 0.1 / 1000
        - say: { ko: "바꾼 뒤", en: "Afterwards" }
          name: after
          value: records / batch * 0.1 / 1000
        - say: { ko: "차이", en: "Difference" }
          value: before - after
    source: https://kafka.apache.org/43/design/design/#efficiency

  - id: more-than-a-hundred
    kind: numeric
    level: apply
    objective: read-cpu
    given:
      cpu: { pick: [240, 288, 336, 432, 576] }
      cores: { pick: [8, 12, 16] }
    ask:
      ko: |
        코어가 {cores}개인 서버에서 기본 설정의 `top`으로 본 브로커입니다. 서버 전체 CPU의 몇 %를 쓰고 있나요?

        ```text
          PID USER   PR  NI   VIRT   RES S  %CPU  %MEM COMMAND
        11106 kafka  20   0  41.2g  6.4g S {cpu}.0  20.6 java
        ```
      en: |
        This is a broker in `top`, with default settings, on a server with {cores} cores. What percentage of the whole server's CPU is it using?

        ```text
          PID USER   PR  NI   VIRT   RES S  %CPU  %MEM COMMAND
        11106 kafka  20   0  41.2g  6.4g S {cpu}.0  20.6 java
        ```
    answer: cpu / cores
    quantity: percentage
    unit: "%"
    mistakes:
      - when: cpu / 100
        why:
          ko: "바쁜 코어의 수입니다. 전체에 대한 비율을 구하세요."
          en: "That is the number of busy cores, not their share."
      - when: cpu
        why: { ko: "코어 하나를 기준으로 한 값입니다.", en: "That figure is relative to a single core." }
    accept:
      - { given: { cpu: 240, cores: 8 }, text: "30" }
      - { given: { cpu: 576, cores: 16 }, text: "36 %" }
    reject:
      - { given: { cpu: 240, cores: 8 }, text: "2.4" }
      - { given: { cpu: 240, cores: 8 }, text: "240" }
    solution:
      text:
        ko: "`%CPU`는 코어 하나를 100으로 세므로 코어 수로 나눕니다."
        en: "`%CPU` counts 100 per core, so divide by the number of cores."
      steps:
        - say: { ko: "전체에 대한 비율", en: "Share of the server" }
          value: cpu / cores
          unit: "%"
    source: https://man7.org/linux/man-pages/man1/top.1.html

  - id: three-slow-brokers
    kind: matching
    level: analyse
    objective: read-cpu
    ask:
      ko: |
        느려진 브로커 세 대의 `mpstat`입니다(일부 열). 각각 무엇부터 살펴봐야 하나요?

        ```text
              CPU    %usr    %sys %iowait   %soft  %steal   %idle
        oak:  all    9.00    6.50   58.00    1.00    0.50   25.00
        elm:  all   31.00   12.50    0.50    1.50   47.50    7.00
        fir:  all   88.00    7.50    0.50    1.50    0.00    2.50
        ```
      en: |
        These are some columns of `mpstat` on three slow brokers. What should you look at first on each?

        ```text
              CPU    %usr    %sys %iowait   %soft  %steal   %idle
        oak:  all    9.00    6.50   58.00    1.00    0.50   25.00
        elm:  all   31.00   12.50    0.50    1.50   47.50    7.00
        fir:  all   88.00    7.50    0.50    1.50    0.00    2.50
        ```
    pairs:
      - left: "`oak`"
        right: { ko: "디스크의 응답 시간", en: "Disk response times" }
        why:
          ko: "`%iowait`은 CPU가 입출력을 기다리며 논 시간입니다."
          en: "`%iowait` is idle time with I/O outstanding."
      - left: "`elm`"
        right: { ko: "같은 호스트의 다른 가상 머신", en: "Other virtual machines on the host" }
        why:
          ko: "`%steal`은 실행하려 했지만 CPU를 받지 못한 시간입니다."
          en: "`%steal` is time in which it wanted to run but got no CPU."
      - left: "`fir`"
        right: { ko: "압축과 TLS 설정", en: "Compression and TLS settings" }
        why: { ko: "`%usr`는 프로그램이 계산한 시간입니다.", en: "`%usr` is time that programs spend computing." }
    extra:
      - ko: "네트워크 카드의 인터럽트"
        en: "Interrupts of the network card"
    source: https://man7.org/linux/man-pages/man1/mpstat.1.html

  - id: one-busy-thread
    kind: true-false
    level: analyse
    objective: read-cpu
    ask:
      ko: |
        처리량이 더 오르지 않는 브로커에서 스레드 하나가 2번 코어를 계속 차지합니다. 설정은 그대로 두고 같은 코어를 8개로 늘리면 이 병목이 풀립니다.

        ```text
        CPU    %usr    %sys %iowait   %soft  %steal   %idle
          0    6.00    3.00    0.00    1.00    0.00   90.00
          1    5.00    2.00    0.00    0.00    0.00   93.00
          2   94.00    6.00    0.00    0.00    0.00    0.00
          3    7.00    3.00    0.00    1.00    0.00   89.00
        ```
      en: |
        A broker's throughput has levelled off, and a single thread keeps core 2 busy. Going to 8 cores of the same type, with the same settings, removes this bottleneck.

        ```text
        CPU    %usr    %sys %iowait   %soft  %steal   %idle
          0    6.00    3.00    0.00    1.00    0.00   90.00
          1    5.00    2.00    0.00    0.00    0.00   93.00
          2   94.00    6.00    0.00    0.00    0.00    0.00
          3    7.00    3.00    0.00    1.00    0.00   89.00
        ```
    answer: false
    why:
      "true":
        ko: "이미 코어 세 개가 놀고 있습니다. 그 스레드는 새 코어도 함께 쓰지 못합니다."
        en: "Three cores are already idle. The thread cannot use extra ones either."
      "false":
        ko: "스레드 하나의 한계는 코어 하나의 속도입니다."
        en: "A single thread is limited by the speed of one core."
    source: https://man7.org/linux/man-pages/man1/mpstat.1.html

  - id: room-to-grow
    kind: numeric
    level: analyse
    objective: read-cpu
    given:
      usr: { pick: [12, 17, 22, 32] }
      rate: { pick: [60, 90, 120] }
    ask:
      ko: |
        초당 {rate} MB를 받는 브로커의 `mpstat`입니다(일부 열). CPU가 **실제로 일한 시간**이 유입량에 비례한다면, 그 비율이 60%가 되는 유입량은 몇 MB/s인가요?

        ```text
        CPU    %usr    %sys %iowait   %soft  %steal   %idle
        all   {usr}.00    6.00   10.00    2.00    0.00   {=82 - usr}.00
        ```
      en: |
        These are some columns of `mpstat` on a broker that receives {rate} MB/s. If the time that the CPU **actually works** is proportional to the traffic, at how many MB/s does it reach 60%?

        ```text
        CPU    %usr    %sys %iowait   %soft  %steal   %idle
        all   {usr}.00    6.00   10.00    2.00    0.00   {=82 - usr}.00
        ```
    answer: rate * 60 / (usr + 6 + 2)
    quantity: data-rate
    unit: MB/s
    tolerance: 1%
    mistakes:
      - when: rate * 60 / (usr + 6 + 2 + 10)
        why:
          ko: "`%iowait` 동안 CPU는 다른 일을 할 수 있습니다."
          en: "During `%iowait` the CPU is free for other work."
      - when: rate * 60 / usr
        why: { ko: "커널이 일한 시간도 더하세요.", en: "Add the time that the kernel works." }
    accept:
      - { given: { usr: 12, rate: 60 }, text: "180" }
      - { given: { usr: 32, rate: 120 }, text: "180 MB/s" }
    reject:
      - { given: { usr: 12, rate: 60 }, text: "120" }
      - { given: { usr: 12, rate: 60 }, text: "300" }
    solution:
      text:
        ko: "일한 시간은 `%usr`, `%sys`, `%soft`의 합입니다. `%iowait`은 노는 시간입니다."
        en: "Working time is `%usr` plus `%sys` plus `%soft`. `%iowait` is idle time."
      steps:
        - say: { ko: "일한 시간", en: "Working time" }
          name: busy
          value: usr + 6 + 2
          unit: "%"
        - say: { ko: "목표에 닿는 유입량", en: "Traffic at the target" }
          value: rate * 60 / busy
          unit: MB/s
    source: https://man7.org/linux/man-pages/man1/mpstat.1.html
