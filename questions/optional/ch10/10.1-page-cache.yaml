# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "10.1"
objectives:
  cache-size:
    ko: "쓰기 속도와 컨슈머가 뒤처지는 시간으로 페이지 캐시 용량을 계산할 수 있다."
    en: "Can size the page cache from the write rate and how far consumers fall behind."
  read-free:
    ko: "`free`와 `vmstat`에서 캐시의 크기와 캐시를 벗어난 읽기를 알아볼 수 있다."
    en: "Can find the cache size and cache misses in `free` and `vmstat`."
questions:
  - id: pause-for-deployment
    kind: numeric
    level: apply
    objective: cache-size
    given:
      rate: { pick: [40, 60, 80, 120] }
      minutes: { pick: [2, 3, 4, 6] }
    ask:
      ko: "배차 서비스의 컨슈머는 배포할 때 {minutes}분 동안 멈춥니다. 브로커는 복제분을 포함해 초당 {rate} MB를 씁니다. 그동안 쓴 레코드를 모두 담으려면 페이지 캐시가 몇 GB 필요한가요? (1 GB = 1,000 MB)"
      en: "A dispatch service's consumers pause for {minutes} minutes during a deployment. A broker writes {rate} MB/s, replication included. How many GB of page cache hold everything written during the pause? (1 GB = 1,000 MB)"
    answer: rate * (minutes * 60) / 1000
    quantity: data-size
    unit: GB
    tolerance: 1%
    mistakes:
      - when: rate * 30 / 1000
        why:
          ko: "30초는 어림셈일 뿐입니다. 이 컨슈머는 더 오래 멈춥니다."
          en: "30 seconds is only a rule of thumb. These consumers pause for longer."
      - when: rate * minutes / 1000
        why: { ko: "속도는 초 단위인데 분을 곱했습니다.", en: "The rate is per second, but you multiplied by minutes." }
    accept:
      - { given: { rate: 40, minutes: 2 }, text: "4.8" }
      - { given: { rate: 120, minutes: 6 }, text: "43.2 GB" }
    reject:
      - { given: { rate: 40, minutes: 2 }, text: "1.2" }
      - { given: { rate: 40, minutes: 2 }, text: "0.08" }
    solution:
      text:
        ko: "멈춘 시간을 초로 바꾸어 쓰기 속도에 곱합니다."
        en: "Convert the pause to seconds and multiply by the write rate."
      steps:
        - say: { ko: "멈춘 시간(초)", en: "Pause in seconds" }
          name: pause
          value: minutes * 60
        - say: { ko: "그동안 쓴 양", en: "Written meanwhile" }
          value: rate * pause / 1000
          unit: GB
    source: https://kafka.apache.org/43/operations/hardware-and-os/

  - id: followers-write-too
    kind: numeric
    level: apply
    objective: cache-size
    given:
      rate: { pick: [120, 180, 240, 360] }
      brokers: { pick: [4, 5, 6] }
    ask:
      ko: "프로듀서들이 브로커 {brokers}대에 모두 합해 초당 {rate} MB를 보냅니다. 복제 계수는 3이고 부하는 고릅니다. **브로커 한 대**가 쓰는 30초 분량을 캐시에 두려면 몇 MB가 필요한가요?"
      en: "Producers send a total of {rate} MB/s to {brokers} brokers. The replication factor is 3 and the load is even. How many MB does **one broker** need to cache 30 seconds of its writes?"
    answer: rate * 3 / brokers * 30
    quantity: data-size
    unit: MB
    mistakes:
      - when: rate / brokers * 30
        why:
          ko: "리더의 쓰기만 셌습니다. 팔로워도 캐시에 씁니다."
          en: "That counts leaders only. Followers write to the cache too."
      - when: rate * 3 * 30
        why: { ko: "클러스터 전체의 양입니다.", en: "That is for the whole cluster." }
    accept:
      - { given: { rate: 120, brokers: 4 }, text: "2700" }
      - { given: { rate: 360, brokers: 6 }, text: "5,400 MB" }
    reject:
      - { given: { rate: 120, brokers: 4 }, text: "900" }
      - { given: { rate: 120, brokers: 4 }, text: "10800" }
    solution:
      text:
        ko: "리더와 팔로워의 쓰기를 모두 센 뒤 브로커 수로 나눕니다."
        en: "Count the writes of leaders and followers, then divide by the brokers."
      steps:
        - say: { ko: "한 대의 쓰기 속도", en: "Write rate of one broker" }
          name: writes
          value: rate * 3 / brokers
          unit: MB/s
        - say: { ko: "30초 분량", en: "30 seconds of it" }
          value: writes * 30
          unit: MB
    source: https://kafka.apache.org/43/operations/hardware-and-os/

  - id: groups-share-pages
    kind: true-false
    level: understand
    objective: cache-size
    ask:
      ko: "같은 토픽의 최신 레코드를 밀리지 않고 읽는 그룹이 2개에서 6개로 늘어도, 필요한 페이지 캐시는 거의 그대로입니다."
      en: "If 6 groups instead of 2 keep up with the end of the same topic, the page cache that they need stays about the same."
    answer: true
    why:
      "true":
        ko: "파일의 한 부분은 읽는 쪽이 몇이든 캐시에 한 번만 올라갑니다."
        en: "A part of a file is cached once, however many readers it has."
      "false":
        ko: "캐시는 그룹별이 아니라 파일별입니다. 늘어나는 것은 네트워크 송신량입니다."
        en: "The cache is per file, not per group. What grows is outgoing network traffic."
    source: https://kafka.apache.org/43/operations/hardware-and-os/

  - id: low-free-alert
    kind: single-choice
    level: analyse
    objective: read-free
    ask:
      ko: |
        브로커 서버에서 "남은 메모리 2% 미만" 경보가 울렸습니다. 응답 시간은 평소와 같습니다. 알맞은 조치는 무엇인가요?

        ```text
        $ free -m
                total    used    free  shared  buff/cache  available
        Mem:    31820    7410     388       9       24490      24410
        ```
      en: |
        A broker's server raises a "less than 2% memory left" alert. Response times are normal. What should you do?

        ```text
        $ free -m
                total    used    free  shared  buff/cache  available
        Mem:    31820    7410     388       9       24490      24410
        ```
    choices:
      - text: { ko: "경보 기준을 `available`로 바꿉니다.", en: "Base the alert on `available`." }
        correct: true
        why:
          ko: "대부분은 돌려받을 수 있는 캐시입니다. 메모리는 부족하지 않습니다."
          en: "Most of the memory is reclaimable cache. There is no shortage."
      - text: { ko: "`buff/cache`를 주기적으로 비웁니다.", en: "Drop `buff/cache` at intervals." }
        why:
          ko: "캐시는 곧 다시 차고, 그동안 디스크 읽기만 늘어납니다."
          en: "The cache soon fills again, and meanwhile reads go to the disk."
      - text: { ko: "`used`가 줄도록 힙을 줄입니다.", en: "Shrink the heap to lower `used`." }
        why:
          ko: "비운 메모리도 캐시가 되므로 경보는 다시 울립니다."
          en: "The freed memory becomes cache too, so the alert returns."
      - text: { ko: "RAM을 더해 `free`를 늘립니다.", en: "Add RAM to raise `free`." }
        why: { ko: "더한 RAM도 시간이 지나면 캐시로 찹니다.", en: "Added RAM also fills with cache over time." }
    source: https://man7.org/linux/man-pages/man1/free.1.html

  - id: seconds-in-cache
    kind: numeric
    level: analyse
    objective: read-free
    given:
      cache: { pick: [18000, 19200, 21600, 24000] }
      rate: { pick: [50, 60, 75, 100] }
      total: { compute: cache + 7500 }
      spare: { compute: cache - 100 }
    ask:
      ko: |
        이 브로커는 초당 {rate} MiB를 씁니다. 출력의 캐시가 모두 최신 레코드라고 하면, 컨슈머는 몇 초까지 뒤처져도 메모리에서 읽나요?

        ```text
        $ free -m
                total    used    free  shared  buff/cache  available
        Mem:    {total:raw}    7600     300       9       {cache:raw}      {spare:raw}
        ```
      en: |
        This broker writes {rate} MiB/s. If the whole cache in the output holds the newest records, how many seconds can a consumer fall behind and still read from memory?

        ```text
        $ free -m
                total    used    free  shared  buff/cache  available
        Mem:    {total:raw}    7600     300       9       {cache:raw}      {spare:raw}
        ```
    answer: cache / rate
    quantity: { of: time, unit: s }
    tolerance: 1%
    mistakes:
      - when: "(cache + 7500) / rate"
        why:
          ko: "`total`에는 프로그램이 쓰는 메모리도 들어 있습니다."
          en: "`total` includes the memory that programs use."
      - when: "300 / rate"
        why: { ko: "`free`는 아무것도 담지 않은 메모리입니다.", en: "`free` is memory that holds nothing." }
    accept:
      - { given: { cache: 18000, rate: 50 }, text: "360" }
      - { given: { cache: 24000, rate: 100 }, text: "240" }
    reject:
      - { given: { cache: 18000, rate: 50 }, text: "510" }
      - { given: { cache: 18000, rate: 50 }, text: "6" }
    solution:
      text: { ko: "`buff/cache`를 쓰기 속도로 나눕니다.", en: "Divide `buff/cache` by the write rate." }
      steps:
        - say: { ko: "캐시에 남는 시간(초)", en: "Seconds in the cache" }
          value: cache / rate
    source: https://man7.org/linux/man-pages/man1/free.1.html

  - id: reads-reach-the-disk
    kind: single-choice
    level: analyse
    objective: read-free
    ask:
      ko: |
        브로커 전용 서버의 `vmstat 1`에서 일부 열만 옮겼습니다. 세 번째 측정부터 생긴 변화를 가장 잘 설명하는 것은 무엇인가요?

        ```text
           cache   si   so     bi    bo
        24663220    0    0      0 41260
        24663804    0    0      4 40912
        24661120    0    0 165204 41388
        24662516    0    0 171036 40604
        ```
      en: |
        These are some columns of `vmstat 1` on a dedicated broker. What best explains the change from the third sample on?

        ```text
           cache   si   so     bi    bo
        24663220    0    0      0 41260
        24663804    0    0      4 40912
        24661120    0    0 165204 41388
        24662516    0    0 171036 40604
        ```
    choices:
      - text: { ko: "새 그룹이 지난주 레코드부터 읽습니다.", en: "A new group is reading last week's records." }
        correct: true
        why:
          ko: "쓰기는 그대로이고 디스크 읽기만 늘었습니다."
          en: "Writes are unchanged, and only disk reads have grown."
      - text: { ko: "새 그룹이 최신 레코드부터 읽습니다.", en: "A new group is reading the newest records." }
        why:
          ko: "방금 쓴 레코드는 캐시에 있어 `bi`에 나타나지 않습니다."
          en: "Records that were just written are cached and do not show in `bi`."
      - text: { ko: "프로듀서가 보내는 양이 몇 배로 늘었습니다.", en: "Producers are sending several times as much." }
        why: { ko: "그렇다면 `bo`가 늘어야 합니다.", en: "That would raise `bo`." }
      - text: { ko: "커널이 밀린 쓰기를 플러시합니다.", en: "The kernel is flushing delayed writes." }
        why: { ko: "플러시는 쓰기인데 `bo`는 그대로입니다.", en: "A flush is a write, and `bo` is unchanged." }
    source: https://man7.org/linux/man-pages/man8/vmstat.8.html

  - id: what-costs-cache
    kind: multiple-choice
    level: understand
    objective: read-free
    ask:
      ko: "캐시에 있던 레코드를 대량으로 잃게 되는 일을 모두 고르세요."
      en: "Select everything that removes a large part of the records from the cache."
    scoring: right-minus-wrong
    choices:
      - text: { ko: "서버를 재부팅합니다.", en: "Rebooting the server" }
        correct: true
        why: { ko: "캐시는 RAM에 있어 재부팅하면 사라집니다.", en: "The cache is in RAM and is lost at a reboot." }
      - text: { ko: "메모리를 많이 쓰는 작업을 함께 실행합니다.", en: "Running a memory-hungry job on the server" }
        correct: true
        why:
          ko: "커널은 캐시를 줄여 프로그램에 메모리를 줍니다."
          en: "The kernel shrinks the cache to give programs memory."
      - text: { ko: "다른 큰 파일들을 되풀이해 읽습니다.", en: "Reading other large files over and over" }
        correct: true
        why: { ko: "모든 파일이 같은 캐시를 나누어 씁니다.", en: "All files compete for the same cache." }
      - text: { ko: "브로커 프로세스를 재시작합니다.", en: "Restarting the broker process" }
        why: { ko: "캐시는 프로세스가 아니라 커널의 것입니다.", en: "The cache belongs to the kernel, not to the process." }
      - text: { ko: "JVM이 힙 전체에 가비지 컬렉션을 합니다.", en: "A full garbage collection in the broker's JVM" }
        why: { ko: "페이지 캐시는 힙 밖에 있습니다.", en: "The page cache is outside the heap." }
      - text: { ko: "컨슈머가 오프셋을 커밋합니다.", en: "Consumers committing offsets" }
        why: { ko: "커널은 커밋을 알지 못합니다.", en: "The kernel knows nothing about commits." }
    source: https://kafka.apache.org/43/design/design/#persistence
