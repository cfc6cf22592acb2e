# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "12.1"
objectives:
  in-and-out:
    ko: "복제 계수와 그룹 수로 수신량과 송신량을 계산할 수 있다."
    en: "Can calculate incoming and outgoing traffic from the replication factor and the number of groups."
  bits:
    ko: "바이트 단위의 트래픽을 네트워크 카드의 속도와 비교할 수 있다."
    en: "Can compare traffic in bytes with the speed of a network card."
questions:
  - id: received-per-broker
    kind: numeric
    level: apply
    objective: in-and-out
    given:
      rate: { pick: [120, 180, 300, 420] }
      brokers: { pick: [4, 5, 6] }
    ask:
      ko: "게임 로그가 초당 {rate} MB씩 복제 계수 3인 토픽에 들어오고, 그룹 2개가 읽습니다. 브로커 {brokers}대의 부하가 고르다면 한 대는 레코드를 몇 MB/s **수신**하나요?"
      en: "Game logs arrive at {rate} MB/s in a topic with replication factor 3, which 2 groups read. With an even load on {brokers} brokers, how many MB/s of records does each **receive**?"
    answer: rate * 3 / brokers
    quantity: data-rate
    unit: MB/s
    mistakes:
      - when: rate / brokers
        why: { ko: "팔로워로서 받는 양이 빠졌습니다.", en: "You left out what it receives as a follower." }
      - when: rate * 4 / brokers
        why: { ko: "송신량입니다.", en: "That is what it sends." }
    accept:
      - { given: { rate: 120, brokers: 4 }, text: "90" }
      - { given: { rate: 420, brokers: 6 }, text: "210 MB/s" }
    reject:
      - { given: { rate: 120, brokers: 4 }, text: "30" }
      - { given: { rate: 120, brokers: 4 }, text: "120" }
    solution:
      text:
        ko: "복제본마다 레코드를 한 번씩 받습니다. 그룹은 송신에만 영향을 줍니다."
        en: "Each replica receives a record once. Groups affect only what is sent."
      steps:
        - say: { ko: "전체 수신량", en: "Received by all brokers" }
          name: total
          value: rate * 3
          unit: MB/s
        - say: { ko: "한 대", en: "Per broker" }
          value: total / brokers
          unit: MB/s
    source: https://kafka.apache.org/43/design/design/#replication

  - id: sent-per-broker
    kind: numeric
    level: apply
    objective: in-and-out
    given:
      rate: { pick: [60, 90, 150, 210] }
      groups: { pick: [2, 3, 5] }
    ask:
      ko: "컨슈머가 4개씩인 그룹 {groups}개가 시세 토픽 전체를 읽습니다. 유입량은 초당 {rate} MB, 복제 계수는 3이고 리더는 브로커 6대에 고르게 있습니다. 한 대의 **송신량**은 몇 MB/s인가요?"
      en: "{groups} groups of 4 consumers each read a whole topic of price quotes. Ingest is {rate} MB/s, the replication factor is 3, and leaders are spread evenly over 6 brokers. How many MB/s does one broker **send**?"
    answer: rate * (2 + groups) / 6
    quantity: data-rate
    unit: MB/s
    mistakes:
      - when: rate * groups / 6
        why: { ko: "팔로워에게 보내는 양이 빠졌습니다.", en: "You left out what goes to followers." }
      - when: rate * (3 + groups) / 6
        why: { ko: "리더는 자신에게 보내지 않습니다.", en: "A leader does not send to itself." }
      - when: rate * (2 + groups * 4) / 6
        why: { ko: "한 그룹의 컨슈머들은 레코드를 나누어 받습니다.", en: "The consumers of a group share the records." }
    accept:
      - { given: { rate: 60, groups: 2 }, text: "40" }
      - { given: { rate: 210, groups: 5 }, text: "245 MB/s" }
    reject:
      - { given: { rate: 60, groups: 2 }, text: "20" }
      - { given: { rate: 60, groups: 2 }, text: "50" }
      - { given: { rate: 60, groups: 2 }, text: "100" }
    solution:
      text:
        ko: "리더는 팔로워 둘과 각 그룹에 한 번씩 보냅니다."
        en: "A leader sends each record to two followers and to each group."
      steps:
        - say: { ko: "보내는 횟수", en: "Copies sent" }
          name: copies
          value: "2 + groups"
        - say: { ko: "한 대", en: "Per broker" }
          value: rate * copies / 6
          unit: MB/s
    source: https://kafka.apache.org/43/design/design/#replication

  - id: uneven-leaders
    kind: numeric
    level: analyse
    objective: in-and-out
    given:
      rate: { pick: [12, 15, 18, 25] }
      groups: { pick: [2, 3, 4] }
    ask:
      ko: |
        파티션마다 초당 {rate} MB가 들어오고, 그룹 {groups}개가 리더에서 모두 읽습니다. 브로커 1은 몇 MB/s를 송신하나요?

        ```text
        Topic: bids  Partition: 0  Leader: 1  Replicas: 1,2  Isr: 1,2
        Topic: bids  Partition: 1  Leader: 2  Replicas: 2,3  Isr: 2,3
        Topic: bids  Partition: 2  Leader: 1  Replicas: 3,1  Isr: 1,3
        ```
      en: |
        Each partition receives {rate} MB/s, and {groups} groups read everything from the leaders. How many MB/s does broker 1 send?

        ```text
        Topic: bids  Partition: 0  Leader: 1  Replicas: 1,2  Isr: 1,2
        Topic: bids  Partition: 1  Leader: 2  Replicas: 2,3  Isr: 2,3
        Topic: bids  Partition: 2  Leader: 1  Replicas: 3,1  Isr: 1,3
        ```
    answer: rate * (1 + groups) * 2
    quantity: data-rate
    unit: MB/s
    mistakes:
      - when: rate * (1 + groups)
        why:
          ko: "리더가 고르게 놓여 있지 않습니다. `Leader` 열을 보세요."
          en: "The leaders are not spread evenly. See the `Leader` column."
      - when: rate * groups * 2
        why: { ko: "복제 트래픽이 빠졌습니다.", en: "You left out replication." }
    accept:
      - { given: { rate: 12, groups: 2 }, text: "72" }
      - { given: { rate: 25, groups: 4 }, text: "250 MB/s" }
    reject:
      - { given: { rate: 12, groups: 2 }, text: "36" }
      - { given: { rate: 12, groups: 2 }, text: "48" }
    solution:
      text:
        ko: "브로커 1은 파티션 두 개의 리더이고, 파티션마다 팔로워는 하나입니다."
        en: "Broker 1 leads two partitions, each with one follower."
      steps:
        - say: { ko: "리더 하나의 송신량", en: "Sent by one leader" }
          name: each
          value: rate * (1 + groups)
          unit: MB/s
        - say: { ko: "리더 두 개", en: "Two leaders" }
          value: each * 2
          unit: MB/s
    source: https://kafka.apache.org/43/design/design/#replication

  - id: send-less
    kind: multiple-choice
    level: understand
    objective: in-and-out
    ask:
      ko: "텍스트 로그를 나르는 클러스터에서 **전체** 송신량을 크게 줄이는 방법을 모두 고르세요."
      en: "A cluster carries text logs. Select every change that substantially lowers its **total** outgoing traffic."
    scoring: right-minus-wrong
    choices:
      - text: { ko: "프로듀서에서 압축을 켭니다.", en: "Turn on compression in the producers." }
        correct: true
        why: { ko: "팔로워와 컨슈머도 작아진 배치를 받습니다.", en: "Followers and consumers get the smaller batches too." }
      - text: { ko: "같은 일을 하는 그룹 둘을 합칩니다.", en: "Merge two groups that do the same job." }
        correct: true
        why: { ko: "레코드를 보내는 횟수가 한 번 줄어듭니다.", en: "Each record is sent one time fewer." }
      - text: { ko: "복제 계수를 3에서 2로 낮춥니다.", en: "Lower the replication factor from 3 to 2." }
        correct: true
        why:
          ko: "팔로워가 하나 줄어듭니다. 대신 장애에 약해집니다."
          en: "There is one follower fewer, at the cost of fault tolerance."
      - text: { ko: "`acks`를 `all`에서 `1`로 바꿉니다.", en: "Change `acks` from `all` to `1`." }
        why: { ko: "팔로워는 여전히 모두 가져갑니다.", en: "Followers still fetch everything." }
      - text: { ko: "각 그룹의 컨슈머를 절반으로 줄입니다.", en: "Halve the number of consumers in each group." }
        why: { ko: "남은 컨슈머가 같은 양을 받습니다.", en: "The remaining consumers get the same amount." }
      - text: { ko: "브로커를 더하고 파티션을 옮깁니다.", en: "Add brokers and move partitions to them." }
        why: { ko: "한 대의 양은 줄지만 합계는 같습니다.", en: "Each broker sends less, but the total is the same." }
    source: https://kafka.apache.org/43/design/design/#replication

  - id: records-to-gigabits
    kind: numeric
    level: apply
    objective: bits
    given:
      records: { pick: [75000, 125000, 175000] }
      size: { pick: [800, 1200, 2000] }
    ask:
      ko: "브로커가 {size}바이트 레코드를 초당 {records}건 내보냅니다. 헤더를 무시하면 몇 Gbps인가요? 소수 둘째 자리까지 구하세요."
      en: "A broker sends out {records} records of {size} bytes per second. Ignoring headers, how many Gbps is that? Give two decimal places."
    answer: records * size / 1000000 * 8 / 1000
    quantity: data-rate
    unit: "Gbps"
    tolerance: 1%
    mistakes:
      - when: records * size / 1000000 / 1000
        why: { ko: "초당 기가바이트입니다. 비트로 바꾸세요.", en: "That is gigabytes per second. Convert it to bits." }
      - when: records * size / 1000000 * 8 / 1000 * 1.048576
        why:
          ko: "1,024로 환산할 곳이 없습니다. 바이트 수에서 바로 비트를 구하세요."
          en: "No factor of 1,024 is involved. Go straight from bytes to bits."
    accept:
      - { given: { records: 75000, size: 800 }, text: "0.48" }
      - { given: { records: 175000, size: 2000 }, text: "2.8 Gbps" }
    reject:
      - { given: { records: 75000, size: 800 }, text: "0.06" }
      - { given: { records: 75000, size: 800 }, text: "0.503" }
    solution:
      text: { ko: "초당 바이트를 구한 뒤 비트로 바꿉니다.", en: "Find the bytes per second, then convert to bits." }
      steps:
        - say: { ko: "바이트로", en: "In bytes" }
          name: rate
          value: records * size / 1000000
          unit: MB/s
        - say: { ko: "비트로", en: "In bits" }
          value: rate * 8 / 1000
          unit: "Gbps"
    source: https://man7.org/linux/man-pages/man8/ethtool.8.html

  - id: both-directions
    kind: true-false
    level: analyse
    objective: bits
    given:
      incoming: { pick: [600, 650, 700] }
      outgoing: { pick: [800, 850] }
    ask:
      ko: |
        초당 {incoming} MB를 받으면서 동시에 초당 {outgoing} MB를 보내는 트래픽은 이 카드의 대역폭 안에 듭니다.

        ```text
        $ ethtool eth0 | grep -E "Speed|Duplex"
                Speed: 10000Mb/s
                Duplex: Full
        ```
      en: |
        Receiving {incoming} MB/s while sending {outgoing} MB/s is within the bandwidth of this card.

        ```text
        $ ethtool eth0 | grep -E "Speed|Duplex"
                Speed: 10000Mb/s
                Duplex: Full
        ```
    answer: true
    why:
      "true": { ko: "방향마다 초당 1,250 MB까지 나릅니다.", en: "It carries up to 1,250 MB/s in each direction." }
      "false":
        ko: "전이중 카드에서는 두 방향을 더하지 않습니다."
        en: "On a full-duplex card the two directions do not add up."
    source: https://man7.org/linux/man-pages/man8/ethtool.8.html

  - id: groups-that-fit
    kind: numeric
    level: analyse
    objective: bits
    given:
      speed: { pick: [10000, 25000] }
      rate: { pick: [110, 140, 170, 230] }
    ask:
      ko: |
        이 브로커의 리더들은 프로듀서에게서 초당 {rate} MB를 받고, 복제 계수는 3입니다. 카드의 속도를 끝까지 쓸 수 있다면 모든 레코드를 읽는 그룹을 최대 몇 개 감당하나요? (1 MB = 1,000,000바이트)

        ```text
        $ ethtool eth0 | grep -E "Speed|Duplex"
                Speed: {speed:raw}Mb/s
                Duplex: Full
        ```
      en: |
        The leaders on this broker get {rate} MB/s from producers, and the replication factor is 3. If the card's full speed is usable, at most how many groups can read every record? (1 MB = 1,000,000 bytes)

        ```text
        $ ethtool eth0 | grep -E "Speed|Duplex"
                Speed: {speed:raw}Mb/s
                Duplex: Full
        ```
    answer: floor(speed / 8 / rate) - 2
    quantity: { of: count, unit: group }
    mistakes:
      - when: floor(speed / 8 / rate)
        why: { ko: "팔로워도 같은 카드로 받아 갑니다.", en: "Followers are served through the same card." }
      - when: floor(speed / 8 / rate) - 3
        why:
          ko: "수신은 송신 대역폭을 쓰지 않고, 팔로워는 둘입니다."
          en: "Receiving uses no sending bandwidth, and there are two followers."
      - when: floor(speed / rate) - 2
        why: { ko: "`Mb/s`는 비트 단위입니다.", en: "`Mb/s` is in bits." }
    accept:
      - { given: { speed: 10000, rate: 110 }, text: "9" }
      - { given: { speed: 25000, rate: 230 }, text: "11" }
    reject:
      - { given: { speed: 10000, rate: 110 }, text: "11" }
      - { given: { speed: 10000, rate: 110 }, text: "8" }
      - { given: { speed: 10000, rate: 110 }, text: "88" }
    solution:
      text:
        ko: "보낼 수 있는 횟수에서 팔로워 둘의 몫을 뺍니다."
        en: "Find how many copies it can send, and subtract the two for followers."
      steps:
        - say: { ko: "송신 한도", en: "Sending capacity" }
          name: capacity
          value: speed / 8
          unit: MB/s
        - say: { ko: "보낼 수 있는 횟수", en: "Copies that fit" }
          name: copies
          value: floor(capacity / rate)
        - say: { ko: "그룹", en: "Groups" }
          value: copies - 2
    source: https://man7.org/linux/man-pages/man8/ethtool.8.html

  - id: compressed-on-the-wire
    kind: numeric
    level: apply
    objective: bits
    given:
      rate: { pick: [500, 750, 1000, 1500] }
      ratio: { pick: [2, 4, 5] }
    ask:
      ko: "압축 전 초당 {rate} MB인 로그를 프로듀서가 1/{ratio} 크기로 압축해 보냅니다. 다른 데이터 센터의 그룹 3개가 각각 전부 읽는다면 두 센터 사이의 회선에는 몇 Gbps가 흐르나요? 브로커와 프로듀서는 모두 한 센터에 있습니다. (1 Gbps = 125 MB/s)"
      en: "Producers compress {rate} MB/s of logs to 1/{ratio} of the size. 3 groups in another data center each read all of it. How many Gbps cross the link between the two sites? All brokers and producers are at one site. (1 Gbps = 125 MB/s)"
    answer: rate / ratio * 3 / 125
    quantity: data-rate
    unit: "Gbps"
    tolerance: 1%
    mistakes:
      - when: rate * 3 / 125
        why: { ko: "브로커는 압축된 그대로 보냅니다.", en: "Brokers send the batches still compressed." }
      - when: rate / ratio / 125
        why: { ko: "그룹마다 따로 받아 갑니다.", en: "Each group fetches its own copy." }
    accept:
      - { given: { rate: 500, ratio: 2 }, text: "6" }
      - { given: { rate: 1500, ratio: 5 }, text: "7.2 Gbps" }
    reject:
      - { given: { rate: 500, ratio: 2 }, text: "12" }
      - { given: { rate: 500, ratio: 2 }, text: "2" }
    solution:
      text:
        ko: "압축은 컨슈머가 풉니다. 회선에는 압축된 배치가 그룹마다 한 번 지납니다."
        en: "Consumers decompress. The compressed batches cross the link once per group."
      steps:
        - say: { ko: "회선을 지나는 양", en: "Crossing the link" }
          name: sent
          value: rate / ratio * 3
          unit: MB/s
        - say: { ko: "비트로", en: "In bits" }
          value: sent / 125
          unit: "Gbps"
    source: https://kafka.apache.org/43/design/design/#efficiency
