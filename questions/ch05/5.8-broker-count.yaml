# yaml-language-server: $schema=../schemas/bank.schema.json
section: "5.8"
objectives:
  by-disk:
    ko: "보관할 데이터의 양으로 필요한 브로커 수를 계산할 수 있다."
    en: "Can calculate how many brokers are needed for the volume of data to retain."
  by-network:
    ko: "브로커 한 대가 받고 보내는 양을 계산해 네트워크가 충분한지 판단할 수 있다."
    en: "Can calculate a broker's inbound and outbound traffic, and judge whether its network is sufficient."
  one-down:
    ko: "브로커 한 대가 꺼져도 버티도록 여유를 두어 설계할 수 있다."
    en: "Can size a cluster with enough headroom to lose one broker."
  partition-count:
    ko: "파티션 수가 브로커에 주는 부담과 한계를 설명할 수 있다."
    en: "Can explain the overhead of partitions on a broker, and the limits of having too few."
questions:
  - id: brokers-for-retention
    kind: numeric
    level: apply
    objective: by-disk
    given:
      daily: { pick: [250, 300, 400] }
      days: { pick: [5, 7, 14] }
    require: [ "ceil(daily * days * 3 / 1400) > 3", "ceil(daily * days * 3 / 2000) != ceil(daily * days * 3 / 1400)", "ceil(daily * days * 3 / 1400) != days" ]
    ask:
      ko: |
        앱의 사용 기록이 하루 {daily} GB씩 들어옵니다. {days}일 동안 보관하고 복제 계수는 3입니다. 브로커마다 디스크가 2,000 GB이고
        **70%까지만** 채우기로 했습니다. 디스크만 따지면 브로커가 **최소 몇 대** 필요한가요?
      en: |
        An app produces {daily} GB of usage data per day, which is retained for {days} days with replication factor 3. Each broker has a 2,000 GB disk that may be filled **up to 70%**. Considering only disk space, what is the **minimum number** of brokers?
    answer: ceil(daily * days * 3 / 1400)
    quantity: { of: count, unit: broker }
    mistakes:
      - when: ceil(daily * days * 3 / 2000)
        why:
          ko: "디스크를 100%까지 채우는 계산입니다. 한 대에 담을 수 있는 양은 2,000 GB의 70%인 1,400 GB입니다."
          en: "That fills the disks to 100%. Each broker can hold 70% of 2,000 GB, which is 1,400 GB."
      - when: ceil(daily * days / 1400)
        why:
          ko: "복제 계수가 빠졌습니다. 클러스터에는 같은 데이터가 3벌 저장됩니다."
          en: "You left out the replication factor: the cluster stores three copies."
      - when: floor(daily * days * 3 / 1400)
        why:
          ko: "나머지를 버리면 그만큼 담을 곳이 없습니다. 올림해야 합니다."
          en: "Rounding down leaves no room for some of the data. Round up."
    accept:
      - { given: { daily: 400, days: 7 }, text: "6대" }
      - { given: { daily: 250, days: 14 }, text: "8" }
    reject:
      - { given: { daily: 400, days: 7 }, text: "5" }
      - { given: { daily: 400, days: 7 }, text: "2" }
      - { given: { daily: 250, days: 14 }, text: "7" }
    solution:
      text:
        ko: "복제본까지 포함한 전체 용량을 브로커 한 대에서 실제로 쓸 수 있는 용량으로 나눕니다."
        en: "Divide the total data, including replicas, by the usable space on one broker."
      steps:
        - say: { ko: "전체 용량", en: "Total data" }
          name: t
          value: daily * days * 3
          unit: GB
        - say: { ko: "한 대에서 쓸 수 있는 용량", en: "Usable space per broker" }
          name: u
          value: 2000 * 0.7
          unit: GB
        - say: { ko: "브로커 수", en: "Brokers" }
          value: ceil(t / u)
    source: https://kafka.apache.org/43/operations/hardware-and-os/#disks-and-filesystem

  - id: less-disk-same-brokers
    kind: multiple-choice
    level: understand
    objective: by-disk
    scoring: right-minus-wrong
    ask:
      ko: |
        공장 센서 기록을 14일 보관하는 클러스터의 디스크가 석 달 뒤에 가득 찰 것으로 보입니다.
        브로커를 늘리지 않고 **필요한 디스크를 줄이는** 방법을 모두 고르세요.
      en: |
        A cluster retains 14 days of factory sensor readings, and its disks will be full in three months.
        Select all the ways to **reduce disk usage** without adding brokers.
    choices:
      - text:
          ko: "프로듀서에서 `compression.type=zstd`로 압축합니다."
          en: "Have producers compress with `compression.type=zstd`."
        correct: true
        why:
          ko: "브로커는 압축된 배치를 그대로 저장하므로 모든 복제본의 크기가 함께 줄어듭니다."
          en: "Brokers store batches in compressed form, so every replica becomes smaller."
      - text:
          ko: "토픽의 보존 기간을 14일에서 7일로 줄입니다."
          en: "Shorten the topic's retention from 14 days to 7."
        correct: true
        why:
          ko: "남아 있는 데이터가 절반쯤으로 줄어듭니다. 다시 읽을 일이 있는 기간인지는 먼저 확인하세요."
          en: "That roughly halves the stored data. First check that nobody needs to read that far back."
      - text:
          ko: "토픽의 파티션을 두 배로 늘려 파티션마다 절반씩 담습니다."
          en: "Double the number of partitions so that each holds half as much."
        why:
          ko: "파티션 하나는 작아지지만 전체 양은 그대로입니다."
          en: "Each partition is smaller, but the total stays the same."
      - text:
          ko: "`min.insync.replicas`를 2에서 1로 낮춥니다."
          en: "Lower `min.insync.replicas` from 2 to 1."
        why:
          ko: "쓰기가 성공하는 조건만 느슨해집니다. 복제본의 수는 복제 계수가 정합니다."
          en: "That only relaxes the condition for a successful write. The number of copies is set by the replication factor."
      - text:
          ko: "다 읽은 컨슈머 그룹을 지워 레코드가 빨리 사라지게 합니다."
          en: "Delete groups that have read everything so that records are removed sooner."
        why:
          ko: "레코드는 누가 읽었는지와 관계없이 보존 설정에 따라 지워집니다."
          en: "Records are deleted according to the retention settings, regardless of who has read them."
      - text:
          ko: "장애 대비가 약해지는 것을 감수하고 복제 계수를 3에서 2로 낮춥니다."
          en: "Accept less redundancy, and lower the replication factor from 3 to 2."
        correct: true
        why:
          ko: "필요한 디스크는 복제 계수에 비례합니다. 대신 견딜 수 있는 장애가 줄어듭니다."
          en: "Disk usage is proportional to the replication factor. The price is that the topic survives fewer failures."
    source: https://kafka.apache.org/43/configuration/topic-configs/#topicconfigs_retention.ms

  - id: in-and-out
    kind: cloze
    level: apply
    objective: by-network
    given:
      writes: { pick: [60, 120, 240] }
      groups: { pick: [2, 4, 5] }
      brokers: { pick: [4, 6] }
    require: [ "groups + 2 != brokers" ]
    ask:
      ko: |
        실시간 방송의 채팅을 초당 {writes} MB씩 쓰는 토픽이 있습니다. 복제 계수는 3, 브로커는 {brokers}대이고,
        컨슈머 그룹 {groups}개가 저마다 토픽 전체를 읽습니다. 부하는 고르고 읽기는 모두 리더가 처리합니다. 한 브로커의 통신량을 구하세요.
      en: |
        Live stream chat messages are written to a topic at {writes} MB/s. The replication factor is 3, there are {brokers} brokers, and
        {groups} consumer groups each read the whole topic. The load is even, and leaders serve all reads. How much does each broker receive and send?
    text:
      ko: "받는 양은 초당 [[in]] MB, 보내는 양은 초당 [[out]] MB입니다."
      en: "It receives [[in]] MB/s and sends [[out]] MB/s."
    blanks:
      in:
        answer: writes * 3 / brokers
        why:
          ko: "리더는 프로듀서에게서, 팔로워는 리더에게서 받으므로 같은 데이터를 모두 3번 수신합니다. {writes} × 3 ÷ {brokers}"
          en: "Each of the 3 copies arrives at some broker, either from a producer or from a leader: {writes} × 3 ÷ {brokers}."
      out:
        answer: writes * (2 + groups) / brokers
        why:
          ko: "리더는 팔로워 2곳과 그룹 {groups}개에 같은 데이터를 보냅니다. {writes} × (2 + {groups}) ÷ {brokers}"
          en: "Leaders send the same data to 2 followers and {groups} groups: {writes} × (2 + {groups}) ÷ {brokers}."
    accept:
      - { given: { writes: 120, groups: 4, brokers: 4 }, in: "90", out: "180" }
      - { given: { writes: 60, groups: 2, brokers: 6 }, in: "30", out: "40" }
    reject:
      - { given: { writes: 120, groups: 4, brokers: 4 }, in: "30", out: "120" }
    source: https://kafka.apache.org/43/design/design/#replication

  - id: one-more-group
    kind: single-choice
    level: analyse
    objective: by-network
    ask:
      ko: |
        1 Gbps 네트워크를 쓰는 브로커의 통신량입니다. 복제 계수는 3입니다. 토픽 전체를 읽는 분석 서비스를 **새 컨슈머 그룹**으로 하나 더 붙이려고 합니다.
        가장 먼저 문제가 되는 것은 무엇인가요?

        ```text
                     rx (MB/s)   tx (MB/s)
        broker-1         47         111
        broker-2         46         109
        broker-3         48         112
        ```
      en: |
        This is the traffic on brokers with a 1 Gbps network and replication factor 3. You plan to add an analytics service that reads the whole topic as **a new consumer group**.
        What becomes the bottleneck first?

        ```text
                     rx (MB/s)   tx (MB/s)
        broker-1         47         111
        broker-2         46         109
        broker-3         48         112
        ```
    choices:
      - text:
          ko: "브로커의 송신량이 회선의 한계인 초당 125 MB에 도달합니다."
          en: "Outbound traffic, which reaches the 125 MB/s limit of the link."
        correct: true
        why:
          ko: "그룹이 하나 늘면 토픽 전체를 한 번 더, 브로커마다 초당 16 MB쯤 더 보내야 합니다. 남은 여유는 14 MB쯤입니다."
          en: "Another group means sending the whole topic one more time, about 16 MB/s per broker, but there is only about 14 MB/s of headroom."
      - text:
          ko: "브로커의 수신량이 두 배로 늘어 프로듀서의 쓰기가 밀립니다."
          en: "Inbound traffic, which doubles and slows down the producers."
        why:
          ko: "컨슈머가 늘어도 받는 양은 거의 그대로입니다. 받는 양은 쓰기와 복제 계수가 정합니다."
          en: "Consumers barely affect inbound traffic. It depends on the write rate and the replication factor."
      - text:
          ko: "새 그룹의 몫으로 레코드가 한 벌 더 저장되어 디스크가 찹니다."
          en: "Disk space, because another copy of the records is stored for the new group."
        why:
          ko: "그룹마다 따로 저장하지 않습니다. 모든 그룹이 같은 로그를 읽습니다."
          en: "Records are not stored per group: all groups read the same log."
      - text:
          ko: "기존 그룹들이 파티션을 새 그룹에 나누어 주느라 느려집니다."
          en: "The existing groups, which have to give up partitions to the new one."
        why:
          ko: "파티션은 한 그룹 안에서만 나눕니다. 다른 그룹의 할당은 바뀌지 않습니다."
          en: "Partitions are divided only within a group. Other groups keep their assignments."
    source: https://kafka.apache.org/43/design/design/#replication

  - id: eighty-percent-each
    kind: cloze
    level: analyse
    objective: one-down
    given:
      brokers: { from: 3, to: 7 }
      load: { from: 60, to: 84, step: 2 }
      limit: { pick: [80, 85, 90] }
    require: [ "(load * brokers) % (brokers - 1) = 0", "load < limit" ]
    ask:
      ko: |
        결제 알림을 처리하는 브로커 {brokers}대의 피크 사용률이 각각 {load}%입니다. 부하는 항상 고르게 나뉘고, 사용률이 {limit}%를 넘으면 응답이 눈에 띄게 느려집니다.
      en: |
        Each of the {brokers} brokers that handle payment notifications runs at {load}% at peak. The load is always spread evenly, and responses slow down noticeably above {limit}%.
    text:
      ko: "피크에 한 대가 멈추면 남은 브로커는 각각 처리 용량의 [[after]]%에 해당하는 부하를 받습니다. 한 대가 멈춰도 느려지지 않으려면 브로커가 모두 합해 최소 [[needed]]대 필요합니다."
      en: "If one stops at peak, each of the others is asked for [[after]]% of its capacity. To stay fast with one down, the cluster needs at least [[needed]] brokers in all."
    blanks:
      after:
        answer: "load * brokers / (brokers - 1)"
        why:
          ko: "전체 부하는 그대로인데 나눠 받을 브로커만 한 대 줄어듭니다."
          en: "The total load stays the same and is shared by one broker fewer."
      needed:
        answer: "ceil(load * brokers / limit) + 1"
        why:
          ko: "전체 부하를 한 대의 한도로 나눠 올림한 뒤, 멈출 한 대를 더합니다."
          en: "Divide the total load by the limit of one broker, round up, and add the one that may be down."
    accept:
      - { given: { brokers: 4, load: 60, limit: 80 }, after: "80", needed: "4" }
    reject:
      - { given: { brokers: 4, load: 60, limit: 80 }, after: "81", needed: "5" }
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#balancing-leadership

  - id: one-to-spare
    kind: numeric
    level: apply
    objective: one-down
    given:
      total: { pick: [70000, 90000, 110000, 130000] }
      each: { pick: [15000, 20000, 25000] }
    ask:
      ko: |
        버스 도착 정보 서비스는 가장 바쁠 때 초당 {total}건을 요청하고, 브로커 한 대는 초당 {each}건까지 처리합니다.
        한 대가 꺼져 있어도 모두 처리하려면 브로커가 **적어도 몇 대** 있어야 하나요? 요청은 고르게 나뉩니다.
      en: |
        A bus arrival information service makes {total} requests per second at peak. One broker can handle {each}.
        What is the **minimum number** of brokers needed to serve all requests with one broker down? Requests are spread evenly.
    answer: ceil(total / each) + 1
    quantity: { of: count, unit: broker }
    mistakes:
      - when: ceil(total / each)
        why:
          ko: "모두 켜져 있을 때 필요한 수입니다. 한 대가 꺼지면 모자랍니다."
          en: "That is enough only while all the brokers are up. With one down, it falls short."
      - when: ceil(total / each) * 2
        why:
          ko: "모두 두 벌씩 둘 필요는 없습니다. 한 대의 고장에는 한 대의 여유면 됩니다."
          en: "You do not need to double the brokers: one spare covers one failure."
    accept:
      - { given: { total: 70000, each: 20000 }, text: "5" }
      - { given: { total: 110000, each: 25000 }, text: "6대" }
    reject:
      - { given: { total: 70000, each: 20000 }, text: "4" }
      - { given: { total: 110000, each: 25000 }, text: "5" }
      - { given: { total: 110000, each: 25000 }, text: "10" }
    solution:
      text:
        ko: "한 대가 멈춘 뒤에 남은 브로커만으로 최대 부하를 감당해야 합니다."
        en: "The brokers that remain after one failure must carry the peak on their own."
      steps:
        - say: { ko: "부하에 필요한 브로커", en: "Brokers needed for the load" }
          name: n
          value: ceil(total / each)
        - say: { ko: "여분 한 대를 더하면", en: "With one spare" }
          value: n + 1
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#balancing-leadership

  - id: disks-after-a-failure
    kind: true-false
    level: recall
    objective: one-down
    ask:
      ko: |
        브로커 5대 가운데 한 대가 사흘째 꺼져 있습니다. Kafka는 이 브로커에 있던 복제본을 나머지 네 대에 다시 만들어 복제 계수를 맞춥니다.
      en: |
        One of 5 brokers has been down for three days. Kafka rebuilds its replicas on the other four to restore the replication factor.
    answer: false
    why:
      "true":
        ko: "복제본의 배치는 저절로 바뀌지 않습니다. 오래 꺼져 있을 브로커라면 관리자가 파티션을 재할당해야 합니다."
        en: "Replicas are never moved automatically. If a broker will be down for a long time, an administrator has to reassign its partitions."
      "false":
        ko: "`Replicas` 목록은 그대로이고 `Isr`만 줄어듭니다. 그래서 남은 브로커의 디스크가 갑자기 차는 일은 없습니다."
        en: "`Replicas` stays the same and only `Isr` shrinks, so the other brokers' disks do not suddenly fill up."
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#expanding-your-cluster

  - id: four-brokers-three-zones
    kind: single-choice
    level: analyse
    objective: one-down
    ask:
      ko: |
        계산해 보니 브로커가 4대 필요합니다. 가용 영역 3곳에 나누어 두고 `broker.rack`을 영역 이름으로 설정하며, 토픽의 복제 계수는 3입니다.
        그림처럼 놓으면 어떤 문제가 생기나요?

        ```figure
        type: boxes
        alt: 영역 a에는 브로커 1과 2, 영역 b에는 브로커 3, 영역 c에는 브로커 4가 있습니다.
        boxes:
          - name: 영역 a
            items: [ 브로커 1, 브로커 2 ]
          - name: 영역 b
            items: [ 브로커 3 ]
          - name: 영역 c
            items: [ 브로커 4 ]
        ```
      en: |
        Your sizing calculation calls for 4 brokers. You spread them over 3 availability zones, with `broker.rack` set to the zone, and topics have replication factor 3.
        What is wrong with the layout in the diagram?

        ```figure
        type: boxes
        alt: Zone a has brokers 1 and 2, zone b has broker 3 and zone c has broker 4.
        boxes:
          - name: Zone a
            items: [ Broker 1, Broker 2 ]
          - name: Zone b
            items: [ Broker 3 ]
          - name: Zone c
            items: [ Broker 4 ]
        ```
    choices:
      - text:
          ko: "브로커 3과 4가 저마다 1, 2의 두 배를 저장하게 됩니다."
          en: "Brokers 3 and 4 each store twice as much as 1 or 2."
        correct: true
        why:
          ko: "파티션마다 영역별로 복제본이 하나씩 놓입니다. 영역 b의 복제본은 모두 브로커 3이 맡고, 영역 a에서는 둘이 나눕니다."
          en: "Every partition gets one replica in each zone. Broker 3 holds all of zone b's replicas, while zone a's are split between two brokers."
      - text:
          ko: "영역 a가 멈추면 복제본 두 개를 한꺼번에 잃는 파티션이 생깁니다."
          en: "When zone a fails, some partitions lose two of their replicas at once."
        why:
          ko: "`broker.rack`이 있으므로 한 파티션의 복제본이 영역 a에 두 개 놓이지 않습니다."
          en: "With `broker.rack`, no partition has two replicas in zone a."
      - text:
          ko: "브로커가 4대로 짝수라서, 파티션의 리더를 뽑는 투표가 비길 때가 있습니다."
          en: "With 4 brokers, an even number, the vote for a partition's leader can end in a tie."
        why:
          ko: "파티션의 리더는 브로커의 투표가 아니라 컨트롤러가 정합니다."
          en: "Brokers do not vote on partition leaders: the controller elects them."
      - text:
          ko: "브로커는 4대이고 복제본은 3벌이라, 브로커 4가 놉니다."
          en: "With 4 brokers and 3 replicas, broker 4 is idle."
        why:
          ko: "복제 계수는 파티션별 복제본 수입니다. 브로커가 더 많으면 파티션마다 다른 조합으로 놓입니다."
          en: "The replication factor is the number of replicas per partition. When there are more brokers than that, different partitions use different sets of brokers."
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#balancing-replicas-across-racks

  - id: small-service
    kind: single-choice
    level: understand
    objective: one-down
    ask:
      ko: |
        하루 2 GB만 쓰는 예약 확인 서비스를 새로 엽니다. 계산으로는 브로커 한 대로도 남습니다. 다만 서버 한 대가 고장 나도 예약 확인은 계속 보내야 하고,
        그동안에도 모든 쓰기를 브로커 두 대에 저장해야 합니다. 몇 대로 시작해야 하나요?
      en: |
        A new booking confirmation service writes only 2 GB a day, so on capacity alone a single broker is more than enough. However, confirmations must keep going out if one server fails, and even then every write must be stored on two brokers. How many brokers should you start with?
    shuffle: false
    choices:
      - text: { ko: "1대로 시작하고, 매일 밤 디스크를 백업합니다.", en: "1 broker, with a nightly backup of the disk." }
        why:
          ko: "한 대가 꺼지면 서비스가 멈추고, 마지막 백업 뒤의 쓰기도 잃습니다."
          en: "If it fails, the service stops, and everything written since the last backup is lost."
      - text: { ko: "2대로 시작하고, 복제 계수를 2로 합니다.", en: "2 brokers, with a replication factor of 2." }
        why:
          ko: "한 대가 꺼지면 남은 복제본 하나에만 쓰게 됩니다. 복제본 두 개를 요구하면 쓰기가 멈춥니다."
          en: "With one down, only one copy is written; if you insist on two, writes stop."
      - text: { ko: "3대로 시작하고, 복제 계수를 3으로 합니다.", en: "3 brokers, with a replication factor of 3." }
        correct: true
        why:
          ko: "한 대가 꺼져도 복제본 두 개에 쓸 수 있습니다. 데이터가 적은 서비스는 용량이 아니라 장애 대비를 기준으로 브로커 수를 정합니다."
          en: "With one down there are still two copies of each write. For a small service, fault tolerance determines the broker count, not volume."
      - text: { ko: "4대로 시작하고, 두 대씩 번갈아 쉬게 합니다.", en: "4 brokers, running in alternating pairs." }
        why:
          ko: "브로커를 쉬게 하면 그동안 그 복제본은 뒤처집니다. 모두 켜 두고 복제하게 합니다."
          en: "A broker that is switched off falls behind. Keep them all running so that they can replicate."
    source: https://kafka.apache.org/43/design/design/#availability-and-durability-guarantees

  - id: map-failed
    kind: single-choice
    level: analyse
    objective: partition-count
    ask:
      ko: |
        고객사마다 토픽을 따로 만드는 서비스입니다. 메모리도 디스크도 절반이 비어 있는데, 토픽이 크게 늘어난 날 브로커가 이 로그를 남기고 멈췄습니다.
        무엇이 한계에 이르렀나요?

        ```text
        java.io.IOException: Map failed
        Caused by: java.lang.OutOfMemoryError: Map failed
        ```
      en: |
        A service creates separate topics for each of its customers. Half of the memory and half of the disk space are free, yet on a day when many topics are added, a broker crashes with this log.
        Which limit was reached?

        ```text
        java.io.IOException: Map failed
        Caused by: java.lang.OutOfMemoryError: Map failed
        ```
    choices:
      - text:
          ko: "프로세스가 메모리에 매핑할 수 있는 파일 영역의 수"
          en: "The number of memory-mapped regions that a process can have"
        correct: true
        why:
          ko: "브로커는 세그먼트의 인덱스 파일을 메모리에 매핑합니다. 파티션이 많으면 `vm.max_map_count`에 먼저 걸립니다. 값을 올리거나 파티션을 줄이세요."
          en: "Brokers memory-map each segment's index files, so with many partitions they hit `vm.max_map_count`. Raise it, or use fewer partitions."
      - text:
          ko: "`KAFKA_HEAP_OPTS`로 정한 JVM 힙의 크기"
          en: "The size of the JVM heap, set by `KAFKA_HEAP_OPTS`"
        why:
          ko: "힙이 부족하면 `Java heap space`라고 나옵니다. `Map failed`는 힙 밖에서 파일을 매핑하다 실패한 것입니다."
          en: "Running out of heap would say `Java heap space`. `Map failed` means that mapping a file failed, outside the heap."
      - text:
          ko: "한 클러스터에 만들 수 있는 토픽의 최대 개수"
          en: "The maximum number of topics that a cluster allows"
        why:
          ko: "Kafka가 정해 둔 토픽 수의 상한은 없습니다. 파티션이 쓰는 자원이 사실상의 한계입니다."
          en: "Kafka has no such limit. In practice, the limit is the resources that partitions consume."
      - text:
          ko: "레코드의 키를 파티션에 대응시키는 맵의 크기"
          en: "The size of the map from keys to partitions"
        why:
          ko: "그런 맵은 없습니다. 키의 파티션은 프로듀서가 해시로 그때그때 계산합니다."
          en: "There is no such table. Producers compute a key's partition from its hash each time."
    source: https://kafka.apache.org/43/operations/hardware-and-os/#os

  - id: more-brokers-same-speed
    kind: true-false
    level: understand
    objective: partition-count
    ask:
      ko: |
        지진 관측 토픽은 파티션이 2개입니다. 쓰기가 밀려 브로커를 6대에서 9대로 늘렸지만, 이 토픽이 받을 수 있는 쓰기는 거의 늘지 않습니다.
      en: |
        An earthquake sensor topic has 2 partitions. Writes are backing up, so you grow the cluster from 6 brokers to 9. Even so, the topic's write throughput barely increases.
    answer: true
    why:
      "true":
        ko: "쓰기를 받는 리더가 둘뿐이어서, 일하는 브로커는 여전히 두 대입니다. 파티션부터 늘려야 합니다."
        en: "Only two leaders accept writes, so two brokers still do all the work. The topic needs more partitions."
      "false":
        ko: "쓰기는 파티션의 리더만 받습니다. 파티션이 2개면 브로커가 몇 대든 두 대가 모두 받습니다."
        en: "Only a partition's leader accepts writes. With 2 partitions, that means two brokers, however large the cluster is."
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#adding-and-removing-topics

  - id: what-is-short
    kind: matching
    level: analyse
    objective: partition-count
    ask:
      ko: "클러스터에서 보이는 증상과 먼저 의심할 것을 연결하세요."
      en: "Match each cluster symptom to the first thing you should suspect."
    pairs:
      - left:
          ko: "메모리와 디스크는 남는데, 브로커 한 대가 꺼질 때마다 모든 토픽의 쓰기가 재개되기까지 몇 분이 걸린다"
          en: "There is plenty of memory and disk space, but whenever a broker stops, it takes minutes for every topic to become writable again"
        right: { ko: "너무 많은 파티션", en: "Too many partitions" }
        why:
          ko: "리더를 새로 정하고 알리는 일은 파티션마다 따로 해야 합니다."
          en: "Leaders have to be elected and announced for every single partition."
      - left:
          ko: "브로커는 12대인데 바쁜 토픽의 쓰기는 늘 같은 3대가 받는다"
          en: "There are 12 brokers, but a busy topic's writes always go to the same 3"
        right: { ko: "너무 적은 파티션", en: "Too few partitions" }
        why:
          ko: "파티션이 3개면 리더도 3개입니다."
          en: "With 3 partitions, there are only 3 leaders."
      - left:
          ko: "보존 기간을 두 배로 늘린 뒤 날마다 여유분이 조금씩 줄어든다"
          en: "Since retention was doubled, there has been a little less headroom every day"
        right: { ko: "디스크 용량", en: "Disk space" }
        why:
          ko: "같은 속도로 써도 두 배가 쌓입니다."
          en: "At the same write rate, twice as much data accumulates."
      - left:
          ko: "컨슈머 그룹을 잇달아 추가하자 모든 그룹의 랙이 함께 커진다"
          en: "As more and more consumer groups are added, the lag grows in all of them"
        right: { ko: "네트워크", en: "The network" }
        why:
          ko: "그룹마다 토픽을 한 번씩 더 보내야 하므로 송신 대역폭이 먼저 포화됩니다."
          en: "The topic has to be sent once more for each group, so outbound traffic becomes the bottleneck."
    extra:
      - { ko: "컨트롤러의 수", en: "The number of controllers" }
    source: https://kafka.apache.org/43/operations/hardware-and-os/

  - id: sizing-in-order
    kind: ordering
    level: apply
    objective: by-disk
    retired: true
    scoring: adjacent-pairs
    ask:
      ko: "택배 회사의 토픽들입니다. 클러스터 전체에서 디스크를 **적게** 쓰는 것부터 놓으세요."
      en: "These topics belong to a delivery company. Order them by the disk space they use across the whole cluster, **least** first."
    items:
      - text: { ko: "하루 30 GB, 7일 보관, 복제 계수 2", en: "30 GB a day, kept for 7 days, replication factor 2" }
        why:
          ko: "30 × 7 × 2 = 420 GB입니다."
          en: "30 × 7 × 2 = 420 GB."
      - text: { ko: "하루 300 GB, 1일 보관, 복제 계수 2", en: "300 GB a day, kept for 1 day, replication factor 2" }
        why:
          ko: "300 × 1 × 2 = 600 GB입니다. 가장 많이 들어오지만 금방 지웁니다."
          en: "300 × 1 × 2 = 600 GB. This topic receives the most data, but deletes it quickly."
      - text: { ko: "하루 20 GB, 14일 보관, 복제 계수 3", en: "20 GB a day, kept for 14 days, replication factor 3" }
        why:
          ko: "20 × 14 × 3 = 840 GB입니다. 오래 두면 적게 들어와도 많이 쌓입니다."
          en: "20 × 14 × 3 = 840 GB. With long retention, even a small inflow adds up."
      - text: { ko: "하루 150 GB, 3일 보관, 복제 계수 3", en: "150 GB a day, kept for 3 days, replication factor 3" }
        why:
          ko: "150 × 3 × 3 = 1,350 GB입니다."
          en: "150 × 3 × 3 = 1,350 GB."
    source: https://kafka.apache.org/43/operations/hardware-and-os/
