# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "14.1"
objectives:
  why-slow:
    ko: "어떤 메모리가 스왑되는지 알고 그로 인한 멈춤을 어림할 수 있다."
    en: "Knows which memory is swapped, and can estimate the resulting pause."
  read-vmstat:
    ko: "지금 스와핑 중인지, 어느 프로세스가 스왑되었는지 알아낼 수 있다."
    en: "Can find out whether a server is swapping now, and which process is affected."
questions:
  - id: pause-to-swap-in
    kind: numeric
    level: apply
    objective: why-slow
    given:
      swapped: { pick: [120000, 200000, 360000, 480000] }
      ms: { pick: [0.2, 0.4, 0.5] }
    ask:
      ko: |
        GC가 이 브로커의 스왑된 페이지를 모두 하나씩 차례로 읽어야 합니다. 페이지는 4 kB이고 하나에 {ms} ms가 걸린다면 몇 초 동안 멈추나요?

        ```text
        $ grep -E "VmRSS|VmSwap" /proc/11106/status
        VmRSS:   5905508 kB
        VmSwap:   {swapped:raw} kB
        ```
      en: |
        A collection has to read back all of this broker's swapped pages, one after another. A page is 4 kB and takes {ms} ms. For how many seconds does the broker pause?

        ```text
        $ grep -E "VmRSS|VmSwap" /proc/11106/status
        VmRSS:   5905508 kB
        VmSwap:   {swapped:raw} kB
        ```
    answer: swapped / 4 * ms / 1000
    quantity: { of: time, unit: s }
    tolerance: 1%
    mistakes:
      - when: swapped / 4 * ms / 1000 * 4
        why: { ko: "한 번에 1 kB가 아니라 한 페이지를 읽습니다.", en: "Each read brings a page, not 1 kB." }
      - when: swapped / 4 * ms / 1000 * 1000
        why: { ko: "밀리초 단위의 값입니다.", en: "That is in milliseconds." }
    accept:
      - { given: { swapped: 120000, ms: 0.2 }, text: "6" }
      - { given: { swapped: 480000, ms: 0.5 }, text: "60" }
    reject:
      - { given: { swapped: 120000, ms: 0.2 }, text: "24" }
      - { given: { swapped: 120000, ms: 0.2 }, text: "6000" }
    solution:
      text:
        ko: "`VmSwap`을 페이지 수로 바꾸어 한 번의 시간을 곱합니다."
        en: "Convert `VmSwap` to pages and multiply by the time for each."
      steps:
        - say: { ko: "페이지 수", en: "Pages" }
          name: pages
          value: swapped / 4
        - say: { ko: "멈추는 시간(초)", en: "Pause in seconds" }
          value: pages * ms / 1000
    source: https://docs.kernel.org/filesystems/proc.html

  - id: enough-to-be-fenced
    kind: numeric
    level: apply
    objective: why-slow
    given:
      iops: { pick: [1024, 2048, 3072, 5120] }
      seconds: { pick: [9, 12, 18] }
    ask:
      ko: "하트비트가 {seconds}초 동안 없으면 브로커를 펜싱하는 클러스터입니다. 스왑 디스크는 4 KiB 페이지를 초당 {iops}개 읽습니다. GC가 다시 읽어야 할 힙이 몇 MiB이면 멈춤이 그 시간에 이르나요? (1 MiB = 1,024 KiB)"
      en: "A cluster fences a broker after {seconds} seconds without a heartbeat. The swap disk reads {iops} pages of 4 KiB per second. How many MiB of heap does a collection have to read back for its pause to last that long? (1 MiB = 1,024 KiB)"
    answer: iops * seconds * 4 / 1024
    quantity: data-size
    unit: MiB
    mistakes:
      - when: iops * seconds / 1024
        why: { ko: "페이지 하나는 4 KiB입니다.", en: "A page is 4 KiB." }
      - when: iops * 4 / 1024
        why: { ko: "1초 동안 읽는 양입니다.", en: "That is what it reads in one second." }
    accept:
      - { given: { iops: 1024, seconds: 9 }, text: "36" }
      - { given: { iops: 5120, seconds: 18 }, text: "360 MiB" }
    reject:
      - { given: { iops: 1024, seconds: 9 }, text: "9" }
      - { given: { iops: 1024, seconds: 9 }, text: "4" }
    solution:
      text:
        ko: "그 시간에 읽는 페이지 수를 크기로 바꿉니다. 힙의 작은 일부로도 충분합니다."
        en: "Convert the pages read in that time to a size. A small part of the heap is enough."
      steps:
        - say: { ko: "읽는 페이지", en: "Pages read" }
          name: pages
          value: iops * seconds
        - say: { ko: "크기", en: "Size" }
          value: pages * 4 / 1024
          unit: MiB
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_broker.session.timeout.ms

  - id: long-pause-little-work
    kind: single-choice
    level: analyse
    objective: why-slow
    ask:
      ko: |
        평소 30 ms쯤 걸리던 GC가 한 번 아래처럼 기록되었습니다. 이 기록과 가장 잘 맞는 설명은 무엇인가요?

        ```text
        GC(412) Pause Young (Normal) (G1 Evacuation Pause)
          4410M->1128M(6144M) 11840.216ms
        GC(412) User=0.14s Sys=0.31s Real=11.84s
        ```
      en: |
        Collections usually take about 30 ms, but one was logged like this. Which explanation fits the log best?

        ```text
        GC(412) Pause Young (Normal) (G1 Evacuation Pause)
          4410M->1128M(6144M) 11840.216ms
        GC(412) User=0.14s Sys=0.31s Real=11.84s
        ```
    choices:
      - text: { ko: "힙의 일부를 디스크에서 읽어 왔습니다.", en: "Part of the heap was read from disk." }
        correct: true
        why:
          ko: "시간의 대부분은 CPU를 쓰지 않고 기다린 시간입니다."
          en: "Most of the time was spent waiting, without using the CPU."
      - text: { ko: "살아 있는 객체를 아주 많이 복사했습니다.", en: "A great many live objects were copied." }
        why: { ko: "그랬다면 `User`도 그만큼 길어야 합니다.", en: "Then `User` would be just as long." }
      - text: { ko: "힙이 가득 차서 공간을 얻지 못했습니다.", en: "The heap was too full to free any space." }
        why:
          ko: "GC 뒤의 사용량은 힙의 4분의 1도 안 됩니다."
          en: "Afterwards, less than a quarter of the heap is in use."
      - text: { ko: "처리 중인 요청의 복제를 기다렸습니다.", en: "It waited for pending writes to replicate." }
        why:
          ko: "GC는 Kafka의 요청이 끝나기를 기다리지 않습니다."
          en: "A collection does not wait for Kafka's requests."
    source: https://docs.oracle.com/en/java/javase/17/gctuning/garbage-first-garbage-collector-tuning.html

  - id: where-pages-go
    kind: matching
    level: understand
    objective: why-slow
    ask:
      ko: "커널이 다음 페이지를 RAM에서 내보내려 합니다. 각각 어떻게 하나요?"
      en: "The kernel wants to evict these pages from RAM. What does it do with each?"
    pairs:
      - left: { ko: "컨슈머가 읽어 간 어제의 레코드", en: "Yesterday's records that a consumer has read" }
        right: { ko: "쓰지 않고 버립니다.", en: "Drops it without writing" }
        why: { ko: "같은 내용이 이미 디스크에 있습니다.", en: "The disk already has the same content." }
      - left: { ko: "방금 로그에 추가한 레코드", en: "Records just appended to a log" }
        right: { ko: "세그먼트 파일에 씁니다.", en: "Writes it to a segment file" }
        why: { ko: "파일의 페이지는 그 파일로 돌아갑니다.", en: "A file's pages go back to that file." }
      - left: { ko: "파티션의 상태를 담은 Java 객체", en: "Java objects with the state of a partition" }
        right: { ko: "스왑 공간에 씁니다.", en: "Writes it to swap space" }
        why: { ko: "힙에는 돌아갈 파일이 없습니다.", en: "The heap has no file behind it." }
    extra:
      - ko: "메타데이터 로그에 씁니다."
        en: "Writes it to the metadata log"
    source: https://docs.kernel.org/admin-guide/mm/concepts.html

  - id: old-traces
    kind: true-false
    level: analyse
    objective: read-vmstat
    ask:
      ko: |
        `vmstat 1`의 일부 열입니다. 이 서버는 측정하는 동안 스왑 공간을 읽거나 썼습니다.

        ```text
        $ vmstat 1 3
         r  b    swpd    free    cache    si    so  us sy id wa
         2  0  812340  421556 21663220    14    37  21  9 69  1
         1  0  812340  420912 21663804     0     0  19  8 73  0
         2  0  812340  420388 21664410     0     0  22  8 70  0
        ```
      en: |
        These are some columns of `vmstat 1`. This server read from or wrote to swap space while it was being sampled.

        ```text
        $ vmstat 1 3
         r  b    swpd    free    cache    si    so  us sy id wa
         2  0  812340  421556 21663220    14    37  21  9 69  1
         1  0  812340  420912 21663804     0     0  19  8 73  0
         2  0  812340  420388 21664410     0     0  22  8 70  0
        ```
    answer: false
    why:
      "true":
        ko: "첫 줄은 부팅 후의 평균이고, `swpd`는 예전에 나간 양입니다."
        en: "The first line is the average since boot, and `swpd` is what went out earlier."
      "false": { ko: "둘째 줄부터 `si`와 `so`가 모두 0입니다.", en: "From the second line on, `si` and `so` are 0." }
    source: https://man7.org/linux/man-pages/man8/vmstat.8.html

  - id: written-to-swap
    kind: numeric
    level: analyse
    objective: read-vmstat
    given:
      a: { pick: [10240, 15360, 20480] }
      b: { pick: [25600, 30720, 40960] }
    ask:
      ko: |
        `vmstat 5`의 출력 중간에서 두 줄을 옮겼습니다(일부 열). 이 10초 동안 RAM에서 스왑으로 나간 양은 몇 MiB인가요? (1 MiB = 1,024 KiB)

        ```text
         r  b    free    cache    si    so
         3  4  121556   263220  1024 {a:raw}
         2  6  118204   241876  2048 {b:raw}
        ```
      en: |
        These two lines are from the middle of a run of `vmstat 5` (some columns). How many MiB went from RAM to swap in these 10 seconds? (1 MiB = 1,024 KiB)

        ```text
         r  b    free    cache    si    so
         3  4  121556   263220  1024 {a:raw}
         2  6  118204   241876  2048 {b:raw}
        ```
    answer: "(a + b) * 5 / 1024"
    quantity: data-size
    unit: MiB
    mistakes:
      - when: "(a + b) / 1024"
        why:
          ko: "각 값은 구간의 합계가 아니라 초당 속도입니다."
          en: "Each value is a rate per second, not the interval's total."
      - when: "(1024 + 2048) * 5 / 1024"
        why: { ko: "`si`는 RAM으로 돌아온 양입니다.", en: "`si` is what came back into RAM." }
    accept:
      - { given: { a: 10240, b: 25600 }, text: "175" }
      - { given: { a: 20480, b: 40960 }, text: "300 MiB" }
    reject:
      - { given: { a: 10240, b: 25600 }, text: "35" }
      - { given: { a: 10240, b: 25600 }, text: "15" }
    solution:
      text:
        ko: "`so`는 초당 KiB이고 한 줄은 5초입니다."
        en: "`so` is in KiB per second, and each line covers 5 seconds."
      steps:
        - say: { ko: "두 구간의 합", en: "Both intervals" }
          value: "(a + b) * 5 / 1024"
          unit: MiB
    source: https://man7.org/linux/man-pages/man8/vmstat.8.html

  - id: brokers-share-of-swap
    kind: numeric
    level: analyse
    objective: read-vmstat
    given:
      used: { pick: [1600, 2000, 3200] }
      swapped: { pick: [409600, 819200, 1228800] }
      left: { compute: "8000 - used" }
    ask:
      ko: |
        사용 중인 스왑 가운데 브로커(PID 11106)의 것은 몇 %인가요? `free -m`의 1은 1,024 kB입니다. 소수 첫째 자리까지 구하세요.

        ```text
        $ free -m
                total    used    free
        …
        Swap:    8000    {used:raw}    {left:raw}
        $ grep -E "VmSize|VmRSS|VmSwap" /proc/11106/status
        VmSize: 42853624 kB
        VmRSS:   5205508 kB
        VmSwap:  {swapped:raw} kB
        ```
      en: |
        What percentage of the swap in use belongs to the broker (PID 11106)? One unit of `free -m` is 1,024 kB. Give one decimal place.

        ```text
        $ free -m
                total    used    free
        …
        Swap:    8000    {used:raw}    {left:raw}
        $ grep -E "VmSize|VmRSS|VmSwap" /proc/11106/status
        VmSize: 42853624 kB
        VmRSS:   5205508 kB
        VmSwap:  {swapped:raw} kB
        ```
    answer: swapped / 1024 / used * 100
    quantity: percentage
    unit: "%"
    tolerance: 1%
    mistakes:
      - when: swapped / 1024 / 8000 * 100
        why:
          ko: "스왑의 전체 크기가 아니라 사용 중인 양과 비교하세요."
          en: "Compare it with the swap in use, not with its total size."
    accept:
      - { given: { used: 1600, swapped: 409600 }, text: "25" }
      - { given: { used: 3200, swapped: 1228800 }, text: "37.5 %" }
    reject:
      - { given: { used: 1600, swapped: 409600 }, text: "5" }
    solution:
      text:
        ko: "단위를 맞춘 뒤 `VmSwap`을 스왑의 `used`로 나눕니다."
        en: "Convert to the same unit, then divide `VmSwap` by the swap that is `used`."
      steps:
        - say: { ko: "브로커의 몫", en: "The broker's part" }
          name: own
          value: swapped / 1024
          unit: MiB
        - say: { ko: "비율", en: "Share" }
          value: own / used * 100
          unit: "%"
    source: https://docs.kernel.org/filesystems/proc.html
