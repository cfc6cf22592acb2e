# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "9.1"
questions:
  - id: exam-upgrade-one-limit
    kind: cloze
    level: analyse
    objective: read-iostat
    given:
      iops: { from: 2000, to: 4000, step: 1000 }
      size: { pick: [20, 40] }
      limit: { from: 170, to: 250, step: 20 }
    ask:
      ko: |
        쓰기가 계속 밀리는 브로커의 `iostat -x` 출력입니다. 볼륨의 한도는 {iops} IOPS와 {limit} MB/s입니다. 쓰기 한 번의 크기가 그대로라면, 한도를 하나만 올렸을 때 초당 최대 **몇 MB**를 쓸 수 있나요? (1 MB = 1,000 kB)

        ```text
        Device  w/s      w_await  aqu-sz  wkB/s
        sdb     {iops:raw}.00  20.00    {=iops / 50}.00   {=iops * size:raw}.00
        ```
      en: |
        This is `iostat -x` on a broker whose writes keep queuing up. The volume is limited to {iops} IOPS and {limit} MB/s. If the write size stays the same and you raise just one limit, at most **how many MB** can it write per second? (1 MB = 1,000 kB)

        ```text
        Device  w/s      w_await  aqu-sz  wkB/s
        sdb     {iops:raw}.00  20.00    {=iops / 50}.00   {=iops * size:raw}.00
        ```
    text:
      ko: |
        - 처리량 한도만 두 배로 올릴 때: [[throughput]]
        - IOPS 한도만 세 배로 올릴 때: [[iops]]
      en: |
        - With only the throughput limit doubled: [[throughput]]
        - With only the IOPS limit tripled: [[iops]]
    blanks:
      throughput:
        answer: "iops * size / 1000"
        why:
          ko: "지금 걸려 있는 한도는 IOPS이므로 달라지지 않습니다."
          en: "The limit that it has reached is IOPS, so nothing changes."
      iops:
        answer: "min(limit, 3 * iops * size / 1000)"
        why:
          ko: "쓰기 횟수만큼 늘지만 처리량 한도를 넘지는 못합니다."
          en: "It grows with the number of writes, but not beyond the throughput limit."
    accept:
      - { given: { iops: 2000, size: 20, limit: 170 }, throughput: "40", iops: "120" }
    reject:
      - { given: { iops: 2000, size: 20, limit: 170 }, throughput: "340", iops: "120" }
    source: https://man7.org/linux/man-pages/man1/iostat.1.html

  - id: exam-who-reads-from-disk
    kind: numeric
    level: analyse
    objective: page-cache
    given:
      heap: { pick: [6, 8, 40, 44] }
      near: { from: 11, to: 19 }
      middle: { from: 30, to: 60, step: 10 }
      far: { from: 70, to: 95, step: 5 }
    ask:
      ko: |
        메모리가 64 GB인 전용 서버에서 브로커가 JVM 힙 {heap} GB를 모두 씁니다. 나머지 메모리에는 가장 최근에 쓴 레코드가 캐시되어 있습니다. 표는 그룹마다 이 브로커의 로그 끝에서 뒤처진 양과 읽는 속도입니다. 지금 **디스크에서 읽어야 하는** 양은 초당 몇 MB인가요?

        ```text
        GROUP   BEHIND  READS
        alerts  0 GB    10 MB/s
        report  35 GB   {middle} MB/s
        search  9 GB    {near} MB/s
        backup  400 GB  {far} MB/s
        export  150 GB  20 MB/s
        ```
      en: |
        On a dedicated server with 64 GB of memory, a broker uses all of its {heap} GB JVM heap. The rest of the memory caches the most recently written records. The table shows how far each group is behind the end of this broker's logs, and how fast it reads. How many MB per second **must come from the disk** right now?

        ```text
        GROUP   BEHIND  READS
        alerts  0 GB    10 MB/s
        report  35 GB   {middle} MB/s
        search  9 GB    {near} MB/s
        backup  400 GB  {far} MB/s
        export  150 GB  20 MB/s
        ```
    answer: "far + 20 + if(64 - heap < 35, middle, 0)"
    quantity: data-rate
    unit: MB/s
    mistakes:
      - when: "far + 20 + if(64 - heap < 35, 0, middle)"
        why:
          ko: "레코드를 캐시하는 곳은 힙이 아니라 힙 밖의 메모리입니다."
          en: "Records are cached in the memory outside the heap, not in the heap."
      - when: "far + 30 + middle + near"
        why:
          ko: "최근 레코드는 메모리에서 바로 보냅니다."
          en: "Recent records are served from memory."
    solution:
      text:
        ko: "페이지 캐시는 힙을 뺀 약 {=64 - heap} GB입니다. 이보다 더 뒤처진 그룹의 읽기만 디스크로 갑니다."
        en: "The page cache is what the heap leaves, about {=64 - heap} GB. Only groups that are further behind than that read from the disk."
    accept:
      - { given: { heap: 6, near: 11, middle: 30, far: 70 }, text: "90" }
    reject:
      - { given: { heap: 6, near: 11, middle: 30, far: 70 }, text: "120" }
    source: https://kafka.apache.org/43/design/design/#persistence

  - id: exam-diagnose-four-disks
    kind: cloze
    level: analyse
    objective: read-iostat
    given:
      small: { from: 1, to: 4 }
      large: { compute: "small % 4 + 1" }
      calm: { compute: "(small + 1) % 4 + 1" }
      serial: { compute: "(small + 2) % 4 + 1" }
    ask:
      ko: |
        볼륨마다 한도는 4,000 IOPS와 200 MB/s입니다. `iostat -x`의 값을 보고 알맞은 볼륨의 번호를 쓰세요.

        ```text
        VOLUME  w/s   wkB/s   w_await  aqu-sz
        {large}       800   200000  45.0     36.0
        {serial}       40    640     25.0     1.0
        {calm}       2500  150000  0.8      2.0
        {small}       4000  32000   12.0     48.0
        ```
      en: |
        Each volume is limited to 4,000 IOPS and 200 MB/s. Use these figures from `iostat -x` and enter the number of the volume that fits.

        ```text
        VOLUME  w/s   wkB/s   w_await  aqu-sz
        {large}       800   200000  45.0     36.0
        {serial}       40    640     25.0     1.0
        {calm}       2500  150000  0.8      2.0
        {small}       4000  32000   12.0     48.0
        ```
    text:
      ko: |
        - 대기열이 길고, 같은 데이터를 더 큰 단위로 모아 쓰면 풀릴 볼륨: [[merge]]
        - 쓰기를 하나씩 기다리느라 느려서, 어느 한도를 올려도 소용없는 볼륨: [[latency]]
      en: |
        - Volume whose long queue would clear if the same data came in larger writes: [[merge]]
        - Volume whose writer waits for each write in turn, so that raising either limit would not help: [[latency]]
    blanks:
      merge:
        answer: "small"
        why:
          ko: "IOPS 한도에 닿았고 처리량에는 여유가 있는 볼륨입니다."
          en: "It has reached the IOPS limit and has throughput to spare."
      latency:
        answer: "serial"
        why:
          ko: "요청이 늘 하나뿐이고 두 한도에서 모두 멀다면 지연 시간이 속도를 정합니다."
          en: "With one request at a time and both limits far away, latency sets the pace."
    accept:
      - { given: { small: 1 }, merge: "1", latency: "4" }
    reject:
      - { given: { small: 1 }, merge: "2", latency: "4" }
    source: https://man7.org/linux/man-pages/man1/iostat.1.html
