# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "14.2"
objectives:
  meaning:
    ko: "swappiness 값의 뜻을 알고 브로커에 맞는 값을 고를 수 있다."
    en: "Knows what swappiness values mean and can choose one for a broker."
  apply:
    ko: "커널 설정을 지금과 재부팅 뒤에 모두 적용되게 할 수 있다."
    en: "Can make a kernel setting apply both now and after a reboot."
  no-room:
    ko: "swappiness로 풀 수 없는 메모리 부족을 알아보고 부족한 양을 계산할 수 있다."
    en: "Can recognize a shortage that swappiness cannot fix, and calculate its size."
questions:
  - id: heap-out-cache-in
    kind: single-choice
    level: analyse
    objective: meaning
    ask:
      ko: |
        이 브로커 서버에서는 힙이 조금씩 스왑되어 GC가 길어집니다. 원인에 맞는 조치는 무엇인가요?

        ```text
        $ sysctl vm.swappiness
        vm.swappiness = 60
        $ free -m
                total    used    free  shared  buff/cache  available
        Mem:    31820    6110     402       9       25770      25710
        Swap:    8191    1320    6871
        ```
      en: |
        On this server the broker's heap is gradually swapped out, and collections get slow. Which change addresses the cause?

        ```text
        $ sysctl vm.swappiness
        vm.swappiness = 60
        $ free -m
                total    used    free  shared  buff/cache  available
        Mem:    31820    6110     402       9       25770      25710
        Swap:    8191    1320    6871
        ```
    choices:
      - text: { ko: "`vm.swappiness`를 1로 바꿉니다.", en: "Set `vm.swappiness` to 1." }
        correct: true
        why:
          ko: "버릴 캐시가 많으므로 그쪽을 먼저 비우게 합니다."
          en: "There is plenty of cache, and this makes the kernel drop it first."
      - text: { ko: "`vm.swappiness`를 100으로 바꿉니다.", en: "Set `vm.swappiness` to 100." }
        why: { ko: "값이 클수록 더 쉽게 스왑합니다.", en: "A higher value swaps more readily." }
      - text: { ko: "스왑 공간을 16 GB로 늘립니다.", en: "Enlarge the swap space to 16 GB." }
        why: { ko: "스왑 공간은 이미 남습니다.", en: "There is already spare swap space." }
      - text: { ko: "힙을 16 GB로 늘립니다.", en: "Raise the heap to 16 GB." }
        why: { ko: "오래 쓰지 않는 힙 페이지가 더 많아질 뿐입니다.", en: "That only adds heap pages that are seldom used." }
    source: https://docs.kernel.org/admin-guide/sysctl/vm.html#swappiness

  - id: not-a-threshold
    kind: true-false
    level: understand
    objective: meaning
    given:
      value: { pick: [10, 20, 30] }
    ask:
      ko: "`vm.swappiness={value}`는 빈 메모리가 RAM의 {value}% 아래로 내려갈 때 스와핑을 시작하라는 뜻입니다."
      en: "`vm.swappiness={value}` tells the kernel to start swapping when free memory falls below {value}% of the RAM."
    answer: false
    why:
      "true":
        ko: "백분율이 아닙니다. 언제가 아니라 무엇을 내보낼지에 영향을 줍니다."
        en: "It is not a percentage. It affects what is evicted, not when."
      "false": { ko: "캐시 버리기와 스와핑 사이의 가중치입니다.", en: "It weighs dropping cache against swapping." }
    source: https://docs.kernel.org/admin-guide/sysctl/vm.html#swappiness

  - id: zero-is-not-off
    kind: true-false
    level: understand
    objective: meaning
    ask:
      ko: "힙이 디스크의 스왑 공간에 기록되지 않음을 보장해야 한다면 `vm.swappiness=0`으로는 부족합니다."
      en: "To guarantee that the heap is never written to swap space, `vm.swappiness=0` is not enough."
    answer: true
    why:
      "true":
        ko: "0은 스와핑을 최대한 미룰 뿐입니다. 보장하려면 스왑을 꺼야 합니다."
        en: "0 only puts swapping off for as long as possible. For a guarantee, turn swap off."
      "false":
        ko: "빈 메모리와 캐시가 거의 바닥나면 0에서도 스왑할 수 있습니다."
        en: "Even at 0, the kernel may swap when free memory and cache are almost gone."
    source: https://docs.kernel.org/admin-guide/sysctl/vm.html#swappiness

  - id: after-the-reboot
    kind: numeric
    level: analyse
    objective: apply
    given:
      base: { pick: [20, 30, 40] }
      now: { pick: [2, 5] }
      backup: { pick: [10, 15] }
    ask:
      ko: |
        이 값을 정하는 곳은 아래가 전부입니다. 재부팅한 뒤 `vm.swappiness`는 얼마인가요?

        ```text
        $ grep swappiness /etc/sysctl.d/*
        /etc/sysctl.d/10-kafka.conf:vm.swappiness = 1
        /etc/sysctl.d/70-base.conf:vm.swappiness = {base}
        /etc/sysctl.d/90-tuning.conf.bak:vm.swappiness = {backup}
        $ sudo sysctl -w vm.swappiness={now}
        vm.swappiness = {now}
        ```
      en: |
        Nothing else sets this value. What is `vm.swappiness` after a reboot?

        ```text
        $ grep swappiness /etc/sysctl.d/*
        /etc/sysctl.d/10-kafka.conf:vm.swappiness = 1
        /etc/sysctl.d/70-base.conf:vm.swappiness = {base}
        /etc/sysctl.d/90-tuning.conf.bak:vm.swappiness = {backup}
        $ sudo sysctl -w vm.swappiness={now}
        vm.swappiness = {now}
        ```
    answer: base
    quantity: number
    mistakes:
      - when: now
        why: { ko: "명령으로 바꾼 값은 재부팅하면 사라집니다.", en: "A value set by command does not survive a reboot." }
      - when: "1"
        why:
          ko: "먼저 읽은 값은 나중에 읽은 값에 덮입니다."
          en: "A value that is read earlier is overwritten by a later one."
      - when: backup
        why: { ko: "파일 이름이 어떻게 끝나는지 보세요.", en: "Look at how the file's name ends." }
    accept:
      - { given: { base: 20, now: 2, backup: 10 }, text: "20" }
      - { given: { base: 40, now: 5, backup: 15 }, text: "40" }
    reject:
      - { given: { base: 20, now: 2, backup: 10 }, text: "2" }
      - { given: { base: 20, now: 2, backup: 10 }, text: "1" }
      - { given: { base: 20, now: 2, backup: 10 }, text: "10" }
    solution:
      text:
        ko: "`sysctl -w`의 값은 사라지고, 이름순으로 마지막인 `.conf` 파일이 적용됩니다."
        en: "The value from `sysctl -w` is lost, and the `.conf` file that sorts last applies."
      steps:
        - say: { ko: "`70-base.conf`의 값", en: "The value in `70-base.conf`" }
          value: base
    source: https://man7.org/linux/man-pages/man5/sysctl.d.5.html

  - id: still-in-swap
    kind: single-choice
    level: understand
    objective: apply
    ask:
      ko: "`sysctl -w`로 swappiness를 낮추었는데 한 시간 뒤에도 브로커의 `VmSwap`이 거의 그대로입니다. `so`는 0입니다. 왜 그런가요?"
      en: "An hour after you lowered the swappiness with `sysctl -w`, the broker's `VmSwap` has hardly changed, and `so` is 0. Why?"
    choices:
      - text: { ko: "그 페이지에 아직 접근하지 않았습니다.", en: "Those pages have gone unused since then." }
        correct: true
        why: { ko: "스왑된 페이지는 접근할 때 돌아옵니다.", en: "A swapped page returns when it is accessed." }
      - text: { ko: "새 값은 새로 시작한 프로세스에만 적용됩니다.", en: "The value applies only to new processes." }
        why: { ko: "실행 중인 프로세스에도 바로 적용됩니다.", en: "It applies to running processes at once." }
      - text: { ko: "새 값을 아직 파일에 적지 않았습니다.", en: "The value has not been saved to a file yet." }
        why: { ko: "파일은 재부팅 뒤에도 유지하기 위한 것입니다.", en: "The file is for keeping it after a reboot." }
      - text: { ko: "`VmSwap`은 줄지 않는 누적값입니다.", en: "`VmSwap` is a total that never falls." }
        why: { ko: "지금 스왑에 있는 양입니다.", en: "It is the amount in swap right now." }
    source: https://docs.kernel.org/admin-guide/sysctl/vm.html#swappiness

  - id: before-swapoff
    kind: numeric
    level: apply
    objective: no-room
    given:
      spare: { pick: [1200, 1500, 1800] }
      swapped: { pick: [2600, 3400, 4100] }
      keep: { pick: [2000, 3000] }
      used: { compute: "15900 - spare" }
      cache: { compute: spare + 80 }
      left: { compute: "8191 - swapped" }
    ask:
      ko: |
        스왑을 끈 뒤에도 `available`이 {keep} MiB 남게 하려고 합니다. 스왑의 내용이 모두 RAM으로 돌아온다면, 프로그램들의 메모리를 먼저 몇 MiB 줄여야 하나요?

        ```text
        $ free -m
                total    used    free  shared  buff/cache  available
        Mem:    15900   {used:raw}     250       9        {cache:raw}       {spare:raw}
        Swap:    8191    {swapped:raw}    {left:raw}
        ```
      en: |
        You want {keep} MiB to remain `available` after turning swap off. If everything in swap returns to RAM, by how many MiB must you first reduce the programs' memory?

        ```text
        $ free -m
                total    used    free  shared  buff/cache  available
        Mem:    15900   {used:raw}     250       9        {cache:raw}       {spare:raw}
        Swap:    8191    {swapped:raw}    {left:raw}
        ```
    answer: swapped + keep - spare
    quantity: data-size
    unit: MiB
    mistakes:
      - when: swapped + keep - 250
        why:
          ko: "`free` 외에 돌려받을 수 있는 캐시도 있습니다."
          en: "Besides `free`, there is cache that can be reclaimed."
      - when: swapped - spare
        why: { ko: "그러면 남는 메모리가 없습니다.", en: "That leaves nothing available." }
    accept:
      - { given: { spare: 1200, swapped: 2600, keep: 2000 }, text: "3400" }
      - { given: { spare: 1800, swapped: 4100, keep: 3000 }, text: "5,300 MiB" }
    reject:
      - { given: { spare: 1200, swapped: 2600, keep: 2000 }, text: "4350" }
      - { given: { spare: 1200, swapped: 2600, keep: 2000 }, text: "1400" }
    solution:
      text:
        ko: "돌아올 양과 남길 양의 합에서 지금 쓸 수 있는 양을 뺍니다."
        en: "Add what returns to what should remain, and subtract what is available now."
      steps:
        - say: { ko: "줄여야 할 양", en: "To be freed" }
          value: swapped + keep - spare
          unit: MiB
    source: https://man7.org/linux/man-pages/man8/swapon.8.html

  - id: two-heaps-one-server
    kind: single-choice
    level: analyse
    objective: no-room
    ask:
      ko: |
        RAM이 16 GB인 서버에서 브로커(힙 8 GB)와 검색 엔진(힙 10 GB)을 함께 실행합니다. swappiness는 1이고 `vmstat`은 계속 아래와 같습니다. 어떻게 해야 하나요?

        ```text
         r  b    swpd    free    cache    si    so  us sy id wa
         1  9 4212340  101556    63220 18420 21304   6 11  9 74
         2 11 4214108   98912    61804 20116 19872   5 12  7 76
        ```
      en: |
        A server with 16 GB of RAM runs a broker (8 GB heap) and a search engine (10 GB heap). Swappiness is 1, and `vmstat` keeps looking like this. What should you do?

        ```text
         r  b    swpd    free    cache    si    so  us sy id wa
         1  9 4212340  101556    63220 18420 21304   6 11  9 74
         2 11 4214108   98912    61804 20116 19872   5 12  7 76
        ```
    choices:
      - text: { ko: "둘 중 하나를 다른 서버로 옮깁니다.", en: "Move one of them to another server." }
        correct: true
        why: { ko: "실제로 쓰는 메모리가 RAM보다 많습니다.", en: "The memory in active use exceeds the RAM." }
      - text: { ko: "swappiness를 0으로 낮춥니다.", en: "Lower the swappiness further, to 0." }
        why: { ko: "대신 버릴 캐시가 남아 있지 않습니다.", en: "There is no cache left to drop instead." }
      - text: { ko: "`swapoff -a`로 스왑을 끕니다.", en: "Turn off all swap with `swapoff -a`." }
        why: { ko: "스왑의 내용이 들어갈 RAM이 없습니다.", en: "There is no RAM for what is in swap." }
      - text: { ko: "스왑 공간을 두 배로 늘립니다.", en: "Double the size of the swap space." }
        why: { ko: "페이지는 여전히 디스크를 오갑니다.", en: "Pages would still go to and from the disk." }
    source: https://man7.org/linux/man-pages/man8/vmstat.8.html
