# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "16.2"
objectives:
  map-failed:
    ko: "맵 부족을 다른 자원의 부족과 구별하고 미리 예측할 수 있다."
    en: "Can tell a shortage of maps from other shortages, and see it coming."
  raise:
    ko: "맵 한도가 적용되는 범위를 알고 알맞은 곳에서 올릴 수 있다."
    en: "Knows the scope of the limit on maps and can raise it in the right place."
questions:
  - id: out-of-which-memory
    kind: single-choice
    level: analyse
    objective: map-failed
    ask:
      ko: |
        브로커가 세그먼트를 만들다가 아래 오류로 종료되었습니다. 같은 일이 임박했음을 다른 브로커에서 알아보려면 무엇을 봐야 하나요?

        ```text
        java.io.IOException: Map failed
          …
        Caused by: java.lang.OutOfMemoryError: Map failed
        ```
      en: |
        A broker stopped with this error while creating a segment. What should you look at on the other brokers to see whether they are close to the same failure?

        ```text
        java.io.IOException: Map failed
          …
        Caused by: java.lang.OutOfMemoryError: Map failed
        ```
    choices:
      - text: { ko: "매핑한 영역의 개수", en: "The number of mapped areas" }
        correct: true
        why: { ko: "한도는 프로세스가 가진 맵의 개수에 걸립니다.", en: "The limit is on how many maps a process has." }
      - text: { ko: "매핑한 파일의 크기 합계", en: "The total size of mapped files" }
        why:
          ko: "작은 파일도 큰 파일과 똑같이 한도를 차지합니다."
          en: "A small file counts towards the limit just like a large one."
      - text: { ko: "열린 디스크립터의 개수", en: "The number of open descriptors" }
        why:
          ko: "그것이 모자라면 `Too many open files`가 납니다."
          en: "Running out of those gives `Too many open files`."
      - text: { ko: "GC 뒤의 힙 사용량", en: "The heap in use after GC" }
        why: { ko: "힙이 모자라면 `Java heap space`가 납니다.", en: "Running out of heap gives `Java heap space`." }
    source: https://kafka.apache.org/43/operations/hardware-and-os/#os

  - id: days-until-map-failed
    kind: numeric
    level: analyse
    objective: map-failed
    given:
      used: { pick: [17530, 29530, 41530] }
      held: { pick: [125, 250, 500] }
      hours: { pick: [6, 12] }
    ask:
      ko: |
        보존 기간을 1년으로 늘려 당분간 세그먼트가 삭제되지 않습니다. 이 브로커의 복제본 {held}개는 각각 {hours}시간마다 새 세그먼트를 만듭니다. 며칠 뒤에 한도에 닿나요?

        ```text
        $ cat /proc/sys/vm/max_map_count
        65530
        $ wc -l < /proc/11106/maps
        {used:raw}
        ```
      en: |
        Retention was raised to a year, so no segment will be deleted for now. Each of this broker's {held} replicas starts a new segment every {hours} hours. In how many days does it reach the limit?

        ```text
        $ cat /proc/sys/vm/max_map_count
        65530
        $ wc -l < /proc/11106/maps
        {used:raw}
        ```
    answer: "(65530 - used) / (held * 24 / hours * 2)"
    quantity: { of: time, unit: d }
    tolerance: 1%
    mistakes:
      - when: "(65530 - used) / (held * 24 / hours * 2) * 2"
        why: { ko: "새 세그먼트마다 맵이 두 개 생깁니다.", en: "Each new segment adds two maps." }
      - when: "65530 / (held * 24 / hours * 2)"
        why: { ko: "이미 쓰고 있는 맵을 빼세요.", en: "Subtract the maps already in use." }
    accept:
      - { given: { used: 17530, held: 125, hours: 6 }, text: "48" }
      - { given: { used: 41530, held: 500, hours: 12 }, text: "12" }
    reject:
      - { given: { used: 17530, held: 125, hours: 6 }, text: "96" }
      - { given: { used: 17530, held: 125, hours: 6 }, text: "65.53" }
    solution:
      text:
        ko: "남은 맵을 하루에 늘어나는 맵으로 나눕니다."
        en: "Divide the maps that are left by those added per day."
      steps:
        - say: { ko: "하루에 늘어나는 맵", en: "Maps added per day" }
          name: daily
          value: held * 24 / hours * 2
        - say: { ko: "남은 날", en: "Days left" }
          value: "(65530 - used) / daily"
    source: https://kafka.apache.org/43/operations/hardware-and-os/#os

  - id: limit-for-a-container
    kind: single-choice
    level: apply
    objective: raise
    ask:
      ko: "Linux 서버에서 Docker Compose로 실행하는 브로커의 `vm.max_map_count`를 올리려고 합니다. 어디에 적어야 하나요?"
      en: "You want to raise `vm.max_map_count` for a broker that runs under Docker Compose on a Linux server. Where does it go?"
    choices:
      - text: { ko: "호스트의 `/etc/sysctl.d/`", en: "In the host's `/etc/sysctl.d/`" }
        correct: true
        why: { ko: "컨테이너는 호스트 커널의 값을 그대로 씁니다.", en: "Containers use the value of the host's kernel." }
      - text: { ko: "이미지의 `/etc/sysctl.d/`", en: "In the image's `/etc/sysctl.d/`" }
        why:
          ko: "컨테이너는 커널을 부팅하지 않으므로 그 파일은 적용되지 않습니다."
          en: "A container boots no kernel, so that file is not applied."
      - text: { ko: "서비스의 `sysctls:`", en: "In the service's `sysctls:`" }
        why:
          ko: "컨테이너마다 따로 가질 수 있는 설정만 거기에 쓸 수 있습니다."
          en: "That takes only settings that a container can have for itself."
      - text: { ko: "서비스의 `ulimits:`", en: "In the service's `ulimits:`" }
        why: { ko: "디스크립터와 달리 맵 수는 `ulimit`의 항목이 아닙니다.", en: "Unlike descriptors, maps have no `ulimit`." }
    source: https://docs.docker.com/reference/compose-file/services/#sysctls

  - id: two-brokers-one-host
    kind: numeric
    level: analyse
    objective: raise
    given:
      own: { pick: [84144, 96144, 120144] }
      other: { pick: [61200, 73400] }
    ask:
      ko: |
        한 호스트에서 브로커 두 개가 실행 중입니다. 맵의 한도만 따지면 PID 11106인 브로커는 세그먼트를 몇 개 더 만들 수 있나요?

        ```text
        $ sysctl vm.max_map_count
        vm.max_map_count = 262144
        $ wc -l < /proc/11106/maps
        {own:raw}
        $ wc -l < /proc/11342/maps
        {other:raw}
        ```
      en: |
        Two brokers run on one host. Going only by the limit on maps, how many more segments can the one with PID 11106 create?

        ```text
        $ sysctl vm.max_map_count
        vm.max_map_count = 262144
        $ wc -l < /proc/11106/maps
        {own:raw}
        $ wc -l < /proc/11342/maps
        {other:raw}
        ```
    answer: "(262144 - own) / 2"
    quantity: { of: count, unit: segment }
    mistakes:
      - when: "(262144 - own - other) / 2"
        why:
          ko: "다른 프로세스의 맵은 이 브로커의 한도에 들어가지 않습니다."
          en: "Another process's maps do not count against this broker."
      - when: "262144 - own"
        why:
          ko: "남은 맵의 수입니다. 세그먼트 수로 바꾸세요."
          en: "That is the number of maps left. Convert it to segments."
    accept:
      - { given: { own: 84144, other: 61200 }, text: "89000" }
      - { given: { own: 120144, other: 73400 }, text: "71,000" }
    reject:
      - { given: { own: 84144, other: 61200 }, text: "58400" }
      - { given: { own: 84144, other: 61200 }, text: "178000" }
    solution:
      text: { ko: "한도는 프로세스마다 따로 적용됩니다.", en: "The limit applies to each process separately." }
      steps:
        - say: { ko: "남은 맵", en: "Maps left" }
          name: left
          value: "262144 - own"
        - say: { ko: "세그먼트", en: "Segments" }
          value: left / 2
    source: https://docs.kernel.org/admin-guide/sysctl/vm.html#max-map-count

  - id: no-restart-needed
    kind: true-false
    level: understand
    objective: raise
    ask:
      ko: "맵 한도에 가까워진 브로커는 `sysctl -w`로 한도를 올리면 재시작하지 않아도 새 한도까지 매핑할 수 있습니다."
      en: "If you raise the limit with `sysctl -w`, a broker that is close to running out of maps can use the new limit without a restart."
    answer: true
    why:
      "true":
        ko: "커널은 매핑할 때마다 현재의 값과 비교합니다."
        en: "The kernel checks the current value for every new map."
      "false":
        ko: "시작할 때 물려받는 디스크립터 한도와 달리, 이 값은 커널 전체의 설정입니다."
        en: "Unlike the descriptor limit, which is inherited at startup, this is a kernel-wide setting."
    source: https://docs.kernel.org/admin-guide/sysctl/vm.html#max-map-count
