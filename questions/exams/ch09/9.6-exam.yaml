# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "9.6"
questions:
  - id: exam-which-disk-failed
    kind: cloze
    level: analyse
    objective: one-disk-fails
    given:
      first: { from: 1, to: 3 }
      second: { compute: "first % 3 + 1" }
      third: { compute: "second % 3 + 1" }
      one: { from: 11, to: 19 }
      two: { from: 21, to: 29 }
      three: { from: 31, to: 39 }
    ask:
      ko: |
        브로커의 `/disk1`, `/disk2`, `/disk3`은 서로 다른 디스크이고, 복제본이 각각 {one}개, {two}개, {three}개 있습니다. `metadata.log.dir`은 설정하지 않았습니다. 디스크 하나만 고장 날 때, 이 브로커의 복제본 가운데 **사용할 수 없게 되는** 것은 몇 개인가요?

        ```properties
        log.dirs=/disk{first}/kafka,/disk{second}/kafka,/disk{third}/kafka
        ```
      en: |
        A broker's `/disk1`, `/disk2` and `/disk3` are separate disks with {one}, {two} and {three} replicas. `metadata.log.dir` is not set. If just one disk fails, how many of this broker's replicas **become unavailable**?

        ```properties
        log.dirs=/disk{first}/kafka,/disk{second}/kafka,/disk{third}/kafka
        ```
    text:
      ko: |
        - `/disk{third}` 고장: [[one]]
        - `/disk{first}` 고장: [[another]]
      en: |
        - If `/disk{third}` fails: [[one]]
        - If `/disk{first}` fails: [[another]]
    blanks:
      one:
        answer: "if(third = 1, one, if(third = 2, two, three))"
        why:
          ko: "그 디스크의 복제본만 오프라인이 되고 브로커는 계속 실행됩니다."
          en: "Only the replicas on that disk go offline, and the broker keeps running."
      another:
        answer: "one + two + three"
        why:
          ko: "목록의 첫 폴더에는 메타데이터 로그가 있어, 이를 잃으면 노드가 멈춥니다."
          en: "The first directory in the list holds the metadata log, and a node that loses it stops."
    accept:
      - { given: { first: 1, one: 11, two: 21, three: 31 }, one: "31", another: "63" }
    reject:
      - { given: { first: 1, one: 11, two: 21, three: 31 }, one: "31", another: "11" }
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_metadata.log.dir

  - id: exam-first-disk-to-fill
    kind: cloze
    level: analyse
    objective: watch-and-grow
    given:
      urgent: { from: 1, to: 3 }
      fullest: { compute: "urgent % 3 + 1" }
      fastest: { compute: "fullest % 3 + 1" }
      days: { from: 4, to: 9 }
      growth: { from: 30, to: 50, step: 10 }
    ask:
      ko: |
        한 브로커의 `log.dirs`에 따로 적은 디스크들의 사용량(GB)을 어제와 오늘 같은 시각에 쟀습니다. 이 추세가 이어지고 아무도 손대지 않는다고 합시다.

        ```text
        DISK  SIZE  YESTERDAY  TODAY
        {fullest}     1000  915        920
        {urgent}     800   {=800 - (days + 1) * growth}        {=800 - days * growth}
        {fastest}     2000  720        800
        ```
      en: |
        You measured the usage (in GB) of the disks that a broker lists separately in `log.dirs`, yesterday and today at the same time. Assume that the trend continues and nobody intervenes.

        ```text
        DISK  SIZE  YESTERDAY  TODAY
        {fullest}     1000  915        920
        {urgent}     800   {=800 - (days + 1) * growth}        {=800 - days * growth}
        {fastest}     2000  720        800
        ```
    text:
      ko: |
        - 가장 먼저 늘려야 할 디스크의 번호: [[disk]]
        - 이 브로커에서 처음으로 복제본이 오프라인이 되기까지 남은 날 수: [[days]]
      en: |
        - Number of the disk to expand first: [[disk]]
        - Days until the first of this broker's replicas go offline: [[days]]
    blanks:
      disk:
        answer: "urgent"
        why:
          ko: "사용률이나 증가량만이 아니라 남은 시간을 비교합니다."
          en: "Compare the time left, not just the usage or the growth."
      days:
        answer: "days"
        why:
          ko: "다른 디스크에 공간이 있어도 파티션은 저절로 옮겨지지 않습니다."
          en: "Partitions do not move by themselves, even if other disks have room."
    accept:
      - { given: { urgent: 1, days: 4, growth: 30 }, disk: "1", days: "4" }
    reject:
      - { given: { urgent: 1, days: 4, growth: 30 }, disk: "2", days: "16" }
    source: https://kafka.apache.org/43/operations/monitoring/

  - id: exam-topic-that-frees-the-disk
    kind: numeric
    level: analyse
    objective: full-disk
    given:
      video: { from: 110, to: 190, step: 20 }
      clicks: { from: 120, to: 200, step: 20 }
      full: { pick: [1, 2] }
    ask:
      ko: |
        실행 중인 브로커의 `/disk{full}`이 거의 찼습니다. 표는 파티션마다 세그먼트의 크기(GB)를, 레코드가 모두 하루보다 오래된 것(`OLD`), 오래된 레코드와 최근 레코드가 섞인 것(`MIXED`), 최근 레코드만 있는 것(`NEW`)으로 나눈 것입니다. 두 토픽의 `retention.ms`를 하루로 줄이면 다음 정리에서 **이 디스크**는 몇 GB가 비나요?

        ```text
        DIRECTORY        OLD  MIXED  NEW
        /disk1/video-0   {video}  1      40
        /disk2/video-1   230  1      55
        /disk2/clicks-0  {clicks}  1      25
        /disk1/clicks-1  260  1      35
        ```
      en: |
        On a running broker, `/disk{full}` is nearly full. For each partition, the table gives the GB in segments whose records are all over a day old (`OLD`), that hold both old and recent records (`MIXED`), and that hold only recent ones (`NEW`). You lower `retention.ms` of both topics to one day. How many GB does the next clean-up free **on this disk**?

        ```text
        DIRECTORY        OLD  MIXED  NEW
        /disk1/video-0   {video}  1      40
        /disk2/video-1   230  1      55
        /disk2/clicks-0  {clicks}  1      25
        /disk1/clicks-1  260  1      35
        ```
    answer: "if(full = 1, video + 260, clicks + 230)"
    quantity: data-size
    unit: GB
    mistakes:
      - when: "if(full = 1, video + 262, clicks + 232)"
        why:
          ko: "최근 레코드가 하나라도 있는 세그먼트는 통째로 남습니다."
          en: "A segment with any recent record is kept whole."
      - when: "video + clicks + 490"
        why:
          ko: "다른 디스크에서 빈 공간은 이 디스크에 도움이 되지 않습니다."
          en: "Space freed on another disk does not help this one."
    solution:
      text:
        ko: "가장 새로운 레코드까지 기한이 지난 세그먼트만 지워집니다. 이 디스크에 있는 파티션의 `OLD`를 더합니다."
        en: "A segment is deleted only when even its newest record has expired. Add up `OLD` for the partitions on this disk."
    accept:
      - { given: { video: 110, clicks: 120, full: 1 }, text: "370" }
    reject:
      - { given: { video: 110, clicks: 120, full: 1 }, text: "372" }
    source: https://kafka.apache.org/43/configuration/topic-configs/#topicconfigs_retention.ms
