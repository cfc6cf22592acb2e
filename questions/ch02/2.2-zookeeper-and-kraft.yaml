# yaml-language-server: $schema=../schemas/bank.schema.json
section: "2.2"
objectives:
  cluster-metadata:
    ko: "메타데이터가 무엇이고 KRaft에서 어디에 저장되는지 설명할 수 있다."
    en: "Can explain what metadata is and where KRaft stores it."
  majority:
    ko: "컨트롤러가 몇 대까지 멈춰도 되는지 계산하고, 그보다 많이 멈추면 생기는 일을 안다."
    en: "Can calculate how many controller failures a cluster tolerates, and knows what happens when more fail."
  why-kraft:
    ko: "KRaft가 ZooKeeper를 대신하면서 무엇이 나아졌는지 설명할 수 있다."
    en: "Can explain what improved when KRaft replaced ZooKeeper."
  leaving-zookeeper:
    ko: "설정과 명령에서 ZooKeeper 시절의 흔적을 알아보고 4.x로 옮기는 길을 말할 수 있다."
    en: "Can recognise ZooKeeper-era settings and commands, and knows the upgrade path to 4.x."
questions:
  - id: will-not-start
    kind: single-choice
    level: analyse
    objective: leaving-zookeeper
    ask:
      ko: |
        잘 돌던 3.9 클러스터의 브로커 한 대를 4.3으로 올리고 설정 파일은 그대로 두었더니 시작하지 못합니다. 데이터를 잃지 않으려면 어떻게 해야 하나요?

        ```properties
        broker.id=1
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
        ```

        ```text
        ERROR Exiting Kafka due to fatal exception (kafka.Kafka$)
        org.apache.kafka.common.config.ConfigException:
        Missing required configuration "process.roles"
        which has no default value.
        ```
      en: |
        You upgraded one broker in a healthy 3.9 cluster to 4.3 without changing its configuration, and now it will not start. How do you fix this without losing data?

        ```properties
        broker.id=1
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
        ```

        ```text
        ERROR Exiting Kafka due to fatal exception (kafka.Kafka$)
        org.apache.kafka.common.config.ConfigException:
        Missing required configuration "process.roles"
        which has no default value.
        ```
    choices:
      - text: { ko: "설정에 `process.roles=broker`를 더합니다.", en: "Add the line `process.roles=broker`." }
        why:
          ko: "토픽과 리더의 정보는 아직 ZooKeeper에 있습니다. 4.3은 그것을 읽지 못하므로 한 줄로 해결되지 않습니다."
          en: "The topic and leader metadata is still in ZooKeeper, which 4.3 cannot read. One extra line will not fix that."
      - text: { ko: "3.9로 되돌리고, 클러스터를 KRaft로 옮긴 뒤에 올립니다.", en: "Roll back to 3.9, migrate the cluster to KRaft, then upgrade." }
        correct: true
        why:
          ko: "4.0부터 ZooKeeper 모드가 없어졌습니다. ZooKeeper의 정보를 KRaft로 옮기는 기능은 3.x에만 있고, 3.9가 마지막입니다."
          en: "ZooKeeper mode was removed in 4.0. Only 3.x can migrate ZooKeeper metadata to KRaft, and 3.9 is the last 3.x release."
      - text: { ko: "ZooKeeper를 4.3과 맞는 버전으로 올린 뒤에 브로커를 다시 시작합니다.", en: "Upgrade ZooKeeper to a version that supports 4.3, then restart the broker." }
        why:
          ko: "4.3에 맞는 ZooKeeper는 없습니다. 어떤 버전이든 접속하지 않습니다."
          en: "No such version exists. Kafka 4.3 does not connect to ZooKeeper at all."
      - text: { ko: "`log.dirs`를 비우고 새 브로커로 다시 시작합니다.", en: "Empty `log.dirs` and start it as a new broker." }
        why:
          ko: "데이터만 잃고 같은 오류가 납니다."
          en: "That loses the data and gives the same error."
    source: https://kafka.apache.org/43/getting-started/upgrade/

  - id: an-old-script
    kind: command
    level: apply
    objective: leaving-zookeeper
    given:
      topic: { pick: [ news, radio, weather ] }
      p: { pick: [3, 6] }
    ask:
      ko: |
        몇 해 전에 쓴 스크립트가 새 클러스터에서 실패합니다. Kafka 4.3의 브로커가 `localhost:9092`에 있을 때 같은 토픽을 만들도록 명령을 고쳐 쓰세요.

        ```text
        $ kafka-topics.sh --zookeeper zk1:2181 \
          --create --topic {topic} \
          --partitions {p:raw} \
          --replication-factor 2
        zookeeper is not a recognized option
        ```
      en: |
        A script written years ago fails on the new cluster. Rewrite the command so that it creates the same topic on the Kafka 4.3 broker at `localhost:9092`.

        ```text
        $ kafka-topics.sh --zookeeper zk1:2181 \
          --create --topic {topic} \
          --partitions {p:raw} \
          --replication-factor 2
        zookeeper is not a recognized option
        ```
    answers:
      - kafka-topics.sh --bootstrap-server localhost:9092 --create --topic {topic} --partitions {p:raw} --replication-factor 2
    optional: [ --if-not-exists, --command-config ]
    mistakes:
      - when: { has: [ --zookeeper ] }
        why:
          ko: "`--zookeeper`는 3.0에서 없어졌습니다. 이제 도구는 브로커에 접속합니다."
          en: "`--zookeeper` was removed in 3.0. The tools now connect to a broker."
      - when: { has: [ --broker-list ] }
        why:
          ko: "`--broker-list`도 예전 옵션입니다. 지금은 모든 도구가 같은 옵션으로 브로커의 주소를 받습니다."
          en: "`--broker-list` is obsolete too. All the tools now use the same option for the broker address."
      - when: { lacks: [ --replication-factor ] }
        credit: 0.5
        why:
          ko: "복제 계수가 빠졌습니다. 같은 토픽을 만들려면 원래 명령의 값을 그대로 옮기세요."
          en: "The replication factor is missing. To create the same topic, keep the values from the old command."
      - when: { lacks: [ --partitions ] }
        credit: 0.5
        why:
          ko: "파티션 수가 빠졌습니다. 같은 토픽을 만들려면 원래 명령의 값을 그대로 옮기세요."
          en: "The number of partitions is missing. To create the same topic, keep the values from the old command."
    accept:
      - { given: { topic: news, p: 3 }, text: "bin/kafka-topics.sh --create --topic news --partitions 3 --replication-factor 2 --bootstrap-server localhost:9092" }
      - { given: { topic: radio, p: 6 }, text: "kafka-topics --bootstrap-server=localhost:9092 --create --topic=radio --replication-factor=2 --partitions=6" }
    reject:
      - { given: { topic: news, p: 3 }, text: "kafka-topics.sh --zookeeper localhost:9092 --create --topic news --partitions 3 --replication-factor 2" }
      - { given: { topic: news, p: 3 }, text: "kafka-topics.sh --broker-list localhost:9092 --create --topic news --partitions 3 --replication-factor 2" }
      - { given: { topic: news, p: 3 }, text: "kafka-topics.sh --bootstrap-server localhost:9092 --create --topic news --partitions 3" }
      - { given: { topic: news, p: 3 }, text: "kafka-topics.sh --bootstrap-server localhost:9092 --create --topic news --replication-factor 2" }
    solution:
      text:
        ko: "지금의 도구는 ZooKeeper가 아니라 브로커에 요청합니다. `--zookeeper zk1:2181`을 `--bootstrap-server localhost:9092`로 바꾸고, 나머지 옵션은 그대로 둡니다."
        en: "The tools now talk to a broker, not to ZooKeeper. Replace `--zookeeper zk1:2181` with `--bootstrap-server localhost:9092` and keep the other options."
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#adding-and-removing-topics

  - id: how-many-may-fail
    kind: cloze
    level: apply
    objective: majority
    given:
      controllers: { pick: [ 3, 4, 5, 6, 7, 9 ] }
      down: { from: 0, to: 3 }
      brokers: { from: 10, to: 16 }
    require: [ "down * 2 < controllers" ]
    ask:
      ko: "컨트롤러 {controllers}대와 브로커 {brokers}대를 따로 둔 클러스터입니다. 지금 멈춰 있는 컨트롤러는 {down}대입니다."
      en: "A cluster has {controllers} controllers and {brokers} separate brokers. The number of controllers that are down at the moment is {down}."
    text:
      ko: "메타데이터를 바꾸려면 컨트롤러가 적어도 [[needed]]대 살아 있어야 합니다. 따라서 앞으로 [[spare]]대까지는 더 멈춰도 됩니다."
      en: "To change metadata, at least [[needed]] controllers must be running. So up to [[spare]] more may stop."
    scoring: all-or-nothing
    blanks:
      needed:
        answer: "floor(controllers / 2) + 1"
        why:
          ko: "멈춘 것까지 포함한 전체 컨트롤러의 절반보다 많아야 합니다. 브로커에는 투표권이 없습니다."
          en: "It takes more than half of all controllers, counting those that are down. Brokers have no vote."
      spare:
        answer: "controllers - down - floor(controllers / 2) - 1"
        why:
          ko: "지금 살아 있는 컨트롤러 수에서 과반수를 뺍니다."
          en: "Subtract the majority from the controllers that are running now."
    accept:
      - { given: { controllers: 4, down: 1, brokers: 12 }, needed: "3", spare: "0" }
    reject:
      - { given: { controllers: 4, down: 1, brokers: 12 }, needed: "2", spare: "0" }
    source: https://kafka.apache.org/43/operations/kraft/#controllers

  - id: ledger-to-the-end
    kind: numeric
    level: apply
    objective: cluster-metadata
    advanced: true
    given:
      part: { pick: [0, 1] }
    ask:
      ko: |
        클러스터의 메타데이터 로그에서 미술관 입장권 토픽에 관한 줄을 모두 뽑아 줄여 적었습니다. 종류 다음의 0과 1은 파티션 번호입니다. 지금 파티션 {part}의 **리더는 몇 번 브로커**인가요?

        ```text
        311  PARTITION_RECORD         0  isr [1,3,2]  leader 1
        312  PARTITION_RECORD         1  isr [2,3,1]  leader 2
        540  PARTITION_CHANGE_RECORD  0  isr [3,2]    leader 3
        541  PARTITION_CHANGE_RECORD  1  isr [2,3]
        702  PARTITION_CHANGE_RECORD  0  isr [3,2,1]
        703  PARTITION_CHANGE_RECORD  1  isr [2,3,1]
        ```
      en: |
        Below, in shortened form, are all the entries for a museum's ticket topic in a cluster's metadata log. The 0 or 1 after the record type is the partition number. **Which broker** leads partition {part} now? Enter its ID.

        ```text
        311  PARTITION_RECORD         0  isr [1,3,2]  leader 1
        312  PARTITION_RECORD         1  isr [2,3,1]  leader 2
        540  PARTITION_CHANGE_RECORD  0  isr [3,2]    leader 3
        541  PARTITION_CHANGE_RECORD  1  isr [2,3]
        702  PARTITION_CHANGE_RECORD  0  isr [3,2,1]
        703  PARTITION_CHANGE_RECORD  1  isr [2,3,1]
        ```
    answer: if(part = 0, 3, 2)
    quantity: { of: identifier, unit: broker }
    mistakes:
      - when: "1"
        why:
          ko: "맨 처음에 파티션 0의 리더였습니다. 현재의 메타데이터는 로그를 끝까지 차례로 읽어야 알 수 있습니다."
          en: "That was the original leader of partition 0. To get the current state, read the log through to the end."
      - when: if(part = 0, 2, 3)
        why:
          ko: "다른 파티션의 줄입니다. 종류 다음의 번호를 보세요."
          en: "That is the other partition's leader. Check the number after the record type."
    accept:
      - { given: { part: 0 }, text: "3" }
      - { given: { part: 1 }, text: "2" }
    reject:
      - { given: { part: 0 }, text: "1" }
      - { given: { part: 1 }, text: "3" }
    solution:
      text:
        ko: "파티션 {part}의 줄만 위에서부터 적용합니다. 변경 레코드에는 바뀐 항목만 적히므로 `leader`가 적힌 마지막 줄이 지금의 리더입니다. 파티션 0은 540번 줄에서 브로커 3으로 바뀌었고, 파티션 1은 처음의 브로커 2 그대로입니다."
        en: "Apply the entries for partition {part} from top to bottom. A change record lists only what changed, so the last entry with `leader` gives the current leader. Partition 0 moved to broker 3 in entry 540; partition 1 still has its original leader, broker 2."
    source: https://kafka.apache.org/43/operations/kraft/#dump-log-tool

  - id: who-is-who-in-the-quorum
    kind: cloze
    level: understand
    objective: majority
    ask:
      ko: |
        새로 맡은 클러스터를 조회한 결과의 일부입니다. 빈칸에 숫자를 쓰세요.

        ```text
        $ kafka-metadata-quorum.sh … describe --status
        LeaderId:          2
        LeaderEpoch:       4
        MaxFollowerLag:    0
        CurrentVoters:     [{{"id": 1, …}, {{"id": 2, …}, {{"id": 3, …}]
        CurrentObservers:  [{{"id": 4, …}, {{"id": 5, …}]
        ```
      en: |
        You have just taken over a cluster, and this is part of its status output. Enter a number in each blank.

        ```text
        $ kafka-metadata-quorum.sh … describe --status
        LeaderId:          2
        LeaderEpoch:       4
        MaxFollowerLag:    0
        CurrentVoters:     [{{"id": 1, …}, {{"id": 2, …}, {{"id": 3, …}]
        CurrentObservers:  [{{"id": 4, …}, {{"id": 5, …}]
        ```
    text:
      ko: |
        이 클러스터의 서버는 모두 [[all]]대입니다. 지금 메타데이터를 관리하는 활성 컨트롤러의 번호는 [[active]]이고, 투표권 없이 메타데이터를 따라 읽기만 하는 서버는 [[watching]]대입니다.
      en: |
        This cluster has [[all]] servers in total. The active controller, which currently manages the metadata, has ID [[active]]. The number of servers that only follow the metadata, without voting, is [[watching]].
    blanks:
      all:
        answer: "5"
        why:
          ko: "투표하는 컨트롤러 3대와 따라 읽는 브로커 2대를 더합니다."
          en: "There are 3 voting controllers and 2 brokers that follow the metadata."
      active:
        answer: "2"
        why:
          ko: "`LeaderId`가 활성 컨트롤러의 번호입니다. `LeaderEpoch`는 리더가 바뀔 때마다 커지는 숫자입니다."
          en: "`LeaderId` is the ID of the active controller. `LeaderEpoch` is a counter that increases with every new leader."
      watching:
        answer: "2"
        why:
          ko: "`CurrentObservers`에 있는 4번과 5번입니다. 컨트롤러 역할이 없는 브로커가 여기에 나옵니다."
          en: "They are nodes 4 and 5 under `CurrentObservers`, which lists the brokers that are not controllers."
    accept:
      - { all: "5", active: "2", watching: "2" }
      - { all: "5대", active: "2번", watching: "2대" }
    reject:
      - { all: "3", active: "4", watching: "2" }
      - { all: "5", active: "1", watching: "3" }
    source: https://kafka.apache.org/43/operations/kraft/#metadata-quorum-tool

  - id: metadata-or-not
    kind: multiple-choice
    level: understand
    objective: cluster-metadata
    scoring: right-minus-wrong
    ask:
      ko: "영화 평점 클러스터에서 **컨트롤러가 메타데이터로 관리하는** 것을 모두 고르세요."
      en: "A cluster stores film ratings. Select everything that the **controllers manage as metadata**."
    choices:
      - text: { ko: "사용자가 어떤 영화에 준 별점", en: "The star rating that a user gave a film" }
        why:
          ko: "프로듀서가 보낸 레코드의 내용입니다. 브로커가 토픽의 파티션에 저장합니다."
          en: "That is the content of a producer's record, which brokers store in a topic's partitions."
      - text: { ko: "`ratings` 토픽의 파티션 수", en: "The number of partitions in the `ratings` topic" }
        correct: true
        why:
          ko: "어떤 토픽이 어떻게 나뉘어 있는지는 클러스터 전체가 알아야 하는 메타데이터입니다."
          en: "The whole cluster needs to know how a topic is partitioned, so this is metadata."
      - text: { ko: "추천 서비스가 마지막으로 읽은 위치", en: "How far the recommendation service has read" }
        why:
          ko: "컨슈머 그룹이 읽은 위치는 브로커에 있는 `__consumer_offsets` 토픽에 저장됩니다."
          en: "Consumer group offsets are stored on the brokers, in the `__consumer_offsets` topic."
      - text: { ko: "`ratings-0` 파티션의 리더인 브로커", en: "Which broker leads partition `ratings-0`" }
        correct: true
        why:
          ko: "리더는 컨트롤러가 정하고 메타데이터에 기록합니다."
          en: "Controllers elect leaders and record them in the metadata."
      - text: { ko: "`ratings` 토픽에 정한 보존 기간", en: "The retention time set for the `ratings` topic" }
        correct: true
        why:
          ko: "토픽의 설정도 메타데이터입니다. 모든 브로커가 같은 값을 알아야 합니다."
          en: "Topic configuration is metadata too, because all brokers must use the same value."
      - text: { ko: "`ratings-0`에 쌓인 레코드의 수", en: "How many records there are in `ratings-0`" }
        why:
          ko: "레코드가 들어올 때마다 바뀌는 값이며, 파티션의 리더 브로커가 압니다."
          en: "That changes with every record. It is tracked by the broker that leads the partition."
    source: https://kafka.apache.org/43/operations/kraft/#dump-log-tool

  - id: down-to-one
    kind: cloze
    level: analyse
    objective: majority
    given:
      controllers: { pick: [ 3, 4, 5 ] }
      down: { from: 1, to: 3 }
      parts: { from: 40, to: 96, step: 4 }
      led: { from: 7, to: 15, step: 2 }
    require: [ "down < controllers" ]
    ask:
      ko: "컨트롤러와 브로커를 따로 둔 클러스터에서 컨트롤러 {controllers}대 중 {down}대가 멈춰 있습니다. 파티션은 모두 {parts}개이고, 파티션마다 최신 복제본이 3개씩 있습니다. 이때 파티션 {led}개의 리더인 브로커 한 대가 꺼졌습니다."
      en: "A cluster with separate controllers and brokers has lost {down} of its {controllers} controllers. There are {parts} partitions, each with 3 up-to-date replicas. Now a broker that leads {led} of them stops."
    text:
      ko: "몇 분 안에 새 리더가 정해지는 파티션은 [[elected]]개이고, 그 뒤 살아 있는 리더가 있는 파티션은 모두 [[served]]개입니다."
      en: "Within minutes, [[elected]] partitions get a new leader. After that, [[served]] partitions in all have a running leader."
    scoring: all-or-nothing
    blanks:
      elected:
        answer: "if(down * 2 < controllers, led, 0)"
        why:
          ko: "복제본이 있어도 새 리더는 컨트롤러의 과반수가 살아 있을 때만 정해집니다. 정확히 절반은 과반수가 아닙니다."
          en: "Even with replicas at hand, new leaders are chosen only while a majority of the controllers is running. Exactly half is no majority."
      served:
        answer: "if(down * 2 < controllers, parts, parts - led)"
        why:
          ko: "컨트롤러가 멈춰도 살아 있는 브로커는 맡고 있던 파티션의 리더로 남습니다. 새 리더가 정해진 파티션이 있다면 더합니다."
          en: "Running brokers stay the leaders of their partitions even when controllers stop. Add any partitions that got a new leader."
    accept:
      - { given: { controllers: 3, down: 2, parts: 72, led: 11 }, elected: "0", served: "61" }
    reject:
      - { given: { controllers: 3, down: 2, parts: 72, led: 11 }, elected: "11", served: "61" }
    source: https://kafka.apache.org/43/operations/kraft/#controllers

  - id: pages-of-a-diary
    kind: cloze
    level: analyse
    objective: cluster-metadata
    given:
      start: { from: 0, to: 10 }
      stride: { from: 1, to: 10 }
      b0: { compute: "start + 1" }
      b1: { compute: "(start + stride) % 11 + 1" }
      b2: { compute: "(start + 2 * stride) % 11 + 1" }
    ask:
      ko: |
        KRaft의 메타데이터 로그에서 `songs` 토픽에 관한 부분만 줄여 적었습니다. `isr`은 리더를 잘 따라가고 있는 복제본의 목록이고, 변경 레코드에는 바뀐 항목만 적힙니다.

        ```text
        PARTITION_RECORD songs-0
          leader={b0} isr=[{b0},{b1}]
        PARTITION_RECORD songs-1
          leader={b1} isr=[{b1},{b2}]
        PARTITION_CHANGE_RECORD songs-0
          isr=[{b0}]
        PARTITION_CHANGE_RECORD songs-1
          leader={b2} isr=[{b2}]
        ```

        그사이 브로커 한 대가 멈췄습니다.
      en: |
        This is an abridged excerpt of the KRaft metadata log for the topic `songs`. `isr` lists the replicas that keep up with the leader, and a change record holds only what changed.

        ```text
        PARTITION_RECORD songs-0
          leader={b0} isr=[{b0},{b1}]
        PARTITION_RECORD songs-1
          leader={b1} isr=[{b1},{b2}]
        PARTITION_CHANGE_RECORD songs-0
          isr=[{b0}]
        PARTITION_CHANGE_RECORD songs-1
          leader={b2} isr=[{b2}]
        ```

        A broker stopped along the way.
    text:
      ko: "멈춘 브로커의 번호는 [[stopped]]입니다. 지금 `songs-0`의 리더는 [[first]], `songs-1`의 리더는 [[second]]입니다."
      en: "The broker that stopped is number [[stopped]]. Now the leader of `songs-0` is [[first]], and that of `songs-1` is [[second]]."
    scoring: all-or-nothing
    blanks:
      stopped:
        answer: "b1"
        why:
          ko: "두 파티션의 `isr`에서 함께 빠진 번호를 찾으세요."
          en: "Look for the number that left the `isr` of both partitions."
      first:
        answer: "b0"
        why:
          ko: "변경 레코드에 `leader`가 없으면 리더는 바뀌지 않은 것입니다."
          en: "A change record without `leader` leaves the leader as it was."
      second:
        answer: "b2"
        why:
          ko: "로그를 끝까지 읽어야 현재 상태를 알 수 있습니다. 나중 레코드가 앞의 값을 바꿉니다."
          en: "The present state is what the whole log adds up to. A later record replaces an earlier value."
    accept:
      - { given: { start: 10, stride: 8 }, stopped: "8", first: "11", second: "5" }
    reject:
      - { given: { start: 10, stride: 8 }, stopped: "11", first: "11", second: "5" }
    source: https://kafka.apache.org/43/operations/kraft/#dump-log-tool

  - id: where-records-were
    kind: true-false
    level: recall
    objective: cluster-metadata
    ask:
      ko: "ZooKeeper를 쓰던 3.x 클러스터에서는 프로듀서가 보낸 레코드가 ZooKeeper에 저장되었습니다."
      en: "In ZooKeeper-based 3.x clusters, the records that producers sent were stored in ZooKeeper."
    answer: false
    why:
      "true":
        ko: "레코드는 그때도 브로커의 디스크에 있었습니다. ZooKeeper에는 토픽의 목록이나 리더 같은 메타데이터를 두었습니다."
        en: "Records were stored on the brokers' disks then too. ZooKeeper held metadata, such as the list of topics and the partition leaders."
      "false":
        ko: "ZooKeeper가 맡은 것은 메타데이터였습니다. 그래서 KRaft로 옮길 때 레코드는 옮기지 않습니다."
        en: "ZooKeeper stored the metadata. That is why migrating to KRaft does not move any records."
    source: https://kafka.apache.org/43/getting-started/zk2kraft/

  - id: a-log-like-any-other
    kind: numeric
    level: understand
    objective: why-kraft
    given:
      had: { from: 52000, to: 58000, step: 500 }
      missed: { from: 12, to: 96, step: 3 }
      end: { compute: "had + missed" }
      parts: { from: 20000, to: 40000, step: 5000 }
    ask:
      ko: "파티션이 {parts}개인 KRaft 클러스터입니다. 대기 중인 컨트롤러 한 대가 메타데이터 로그를 {had}번 레코드까지 읽은 뒤 네트워크가 잠깐 끊겼습니다. 다시 연결되었을 때 로그의 마지막 레코드는 {end}번입니다. 이 컨트롤러가 최신 상태가 되려면 레코드를 **몇 건** 읽어야 하나요?"
      en: "A KRaft cluster has {parts} partitions. A standby controller has read the metadata log up to and including record {had} when its network drops briefly. When it reconnects, the last record of the log is number {end}. **How many records** must it read to be up to date?"
    answer: end - had
    quantity: { of: count, unit: record }
    mistakes:
      - when: "parts"
        why:
          ko: "모든 파티션의 정보를 새로 읽던 것은 ZooKeeper 시절의 컨트롤러입니다. KRaft의 컨트롤러는 읽은 내용을 메모리에 갖고 있습니다."
          en: "Loading every partition afresh is what a controller did with ZooKeeper. A KRaft controller keeps what it has read in memory."
      - when: "end + 1"
        why:
          ko: "로그를 처음부터 다시 읽지 않습니다. 읽던 곳부터 이어 읽습니다."
          en: "It does not read the log from the start again. It continues where it was."
      - when: "end - had + 1"
        why:
          ko: "{had}번 레코드는 이미 읽었습니다."
          en: "Record {had} has been read already."
    accept:
      - { given: { had: 56500, missed: 90, parts: 30000 }, text: "90" }
      - { given: { had: 57500, missed: 96, parts: 40000 }, text: "96" }
    reject:
      - { given: { had: 56500, missed: 90, parts: 30000 }, text: "30000" }
    solution:
      text:
        ko: "대기 중인 컨트롤러는 메타데이터를 메모리에 갖고 있어서 바뀐 부분만 이어 읽습니다. 파티션 수는 상관없습니다."
        en: "A standby controller holds the metadata in memory and reads only what has changed. The number of partitions does not matter."
      steps:
        - say: { ko: "끊긴 동안 추가된 레코드", en: "Records added during the outage" }
          value: end - had
    source: https://kafka.apache.org/43/operations/kraft/#dump-log-tool

  - id: quick-to-take-over
    kind: single-choice
    level: understand
    objective: why-kraft
    ask:
      ko: |
        파티션이 20만 개인 클러스터가 있습니다. ZooKeeper를 쓰던 때에는 활성 컨트롤러가 꺼지면 다음 컨트롤러가 일을 시작하기까지 오래 걸렸는데, KRaft로 옮기자 금방 끝납니다. 왜 그럴까요?
      en: |
        A cluster has 200,000 partitions. With ZooKeeper, when the active controller failed, the next one took a long time to take over. With KRaft, failover is quick. Why?
    choices:
      - text: { ko: "다음 컨트롤러가 메타데이터를 이미 메모리에 갖고 있습니다.", en: "The next controller already has all the metadata in its own memory." }
        correct: true
        why:
          ko: "대기 중인 컨트롤러도 메타데이터 로그를 계속 따라 읽습니다. 예전에는 새 컨트롤러가 ZooKeeper에서 전부 읽어 와야 했습니다."
          en: "Standby controllers follow the metadata log continuously. With ZooKeeper, a new controller first had to load all the metadata."
      - text: { ko: "컨트롤러가 꺼지면 브로커들이 리더를 정합니다.", en: "Brokers elect leaders while the controller is down." }
        why:
          ko: "리더를 정하는 것은 KRaft에서도 컨트롤러의 일입니다."
          en: "In KRaft, too, electing leaders is the controller's job."
      - text: { ko: "KRaft는 파티션의 정보를 저장하지 않아 읽을 것이 적습니다.", en: "KRaft does not store partition metadata, so there is little to load." }
        why:
          ko: "파티션과 리더의 정보는 그대로 있어야 합니다. 저장하는 곳과 방법이 달라졌습니다."
          en: "Partitions and leaders still have to be recorded. What changed is where and how they are stored."
      - text: { ko: "컨트롤러 세 대가 모두 동시에 활성이라서 넘겨받을 일이 없습니다.", en: "All three controllers are active at once, so there is no failover." }
        why:
          ko: "활성 컨트롤러는 한 대뿐입니다. 나머지는 따라 읽으며 대기합니다."
          en: "Only one controller is active. The others follow the log as standbys."
    source: https://cwiki.apache.org/confluence/display/KAFKA/KIP-500%3A+Replace+ZooKeeper+with+a+Self-Managed+Metadata+Quorum

  - id: road-to-four
    kind: ordering
    level: apply
    objective: leaving-zookeeper
    retired: true
    scoring: adjacent-pairs
    ask:
      ko: "네 클러스터를 4.3으로 옮기려고 합니다. 브로커의 버전, 브로커 설정의 한 줄, 가장 오래된 클라이언트의 버전을 적었습니다. 남은 단계가 **적은** 것부터 놓으세요. 브로커를 올리는 것, 클라이언트를 올리는 것, KRaft로 옮기는 것이 각각 한 단계이고, 브로커를 두 번 올리면 두 단계입니다."
      en: "Four clusters need to be upgraded to 4.3. Each item shows the broker version, one line of the broker configuration and the version of the oldest client. Put them in order, starting with the cluster that needs the **fewest** steps. A broker upgrade, a client upgrade and the migration to KRaft each count as one step, so upgrading the brokers twice counts as two."
    items:
      - text: { ko: "브로커 3.3, `process.roles=broker`, 클라이언트 2.8", en: "brokers 3.3, `process.roles=broker`, client 2.8" }
        why:
          ko: "1단계입니다. 이미 KRaft를 쓰므로 브로커를 바로 4.3으로 올립니다. 3.3부터 그럴 수 있습니다."
          en: "It needs 1 step. It already runs on KRaft, so the brokers can be upgraded straight to 4.3, which is possible from 3.3 onwards."
      - text: { ko: "브로커 3.9, `zookeeper.connect=zk1:2181`, 클라이언트 2.8", en: "brokers 3.9, `zookeeper.connect=zk1:2181`, client 2.8" }
        why:
          ko: "2단계입니다. 4.x는 ZooKeeper의 메타데이터를 읽지 못하므로 KRaft로 옮긴 다음 브로커를 올립니다."
          en: "It needs 2 steps. 4.x cannot read metadata from ZooKeeper, so migrate to KRaft and then upgrade the brokers."
      - text: { ko: "브로커 3.9, `zookeeper.connect=zk1:2181`, 클라이언트 1.1", en: "brokers 3.9, `zookeeper.connect=zk1:2181`, client 1.1" }
        why:
          ko: "3단계입니다. 4.x의 브로커는 2.1보다 오래된 클라이언트와 통신하지 못합니다. 클라이언트도 미리 올려야 합니다."
          en: "It needs 3 steps. 4.x brokers do not support clients older than 2.1, so the clients must be upgraded first too."
      - text: { ko: "브로커 3.3, `zookeeper.connect=zk1:2181`, 클라이언트 1.1", en: "brokers 3.3, `zookeeper.connect=zk1:2181`, client 1.1" }
        why:
          ko: "4단계입니다. 3.3은 아직 KRaft로 옮겨 갈 수 없습니다. 브로커를 3.9로 올리고, KRaft로 옮기고, 클라이언트를 올린 다음, 4.3으로 올립니다."
          en: "It needs 4 steps. 3.3 cannot migrate to KRaft. Upgrade the brokers to 3.9, migrate to KRaft, upgrade the clients, and then upgrade to 4.3."
    source: https://kafka.apache.org/43/getting-started/upgrade/

  - id: lines-of-two-ages
    kind: cloze
    level: understand
    objective: leaving-zookeeper
    given:
      plain: { from: 4, to: 14 }
      both: { from: 1, to: 2 }
      voters: { pick: [ 3, 5 ] }
      only: { compute: "voters - both" }
      old: { from: 1, to: 3 }
    ask:
      ko: |
        Kafka 4.3 클러스터의 서버 설정을 조사했습니다.

        | `process.roles` | 서버 수 |
        |---|---|
        | `broker` | {plain} |
        | `controller` | {only} |
        | `broker,controller` | {both} |

        역할이 `broker`뿐인 서버 가운데 {old}대에는 예전의 `zookeeper.connect` 줄도 남아 있습니다.
      en: |
        The server settings of a Kafka 4.3 cluster were surveyed.

        | `process.roles` | Servers |
        |---|---|
        | `broker` | {plain} |
        | `controller` | {only} |
        | `broker,controller` | {both} |

        Of the servers whose only role is `broker`, {old} also kept an old `zookeeper.connect` line.
    text:
      ko: "프로듀서의 레코드를 저장할 수 있는 서버는 [[storing]]대, 쿼럼에서 투표하는 서버는 [[voting]]대, ZooKeeper에 접속하는 서버는 [[legacy]]대입니다."
      en: "Producers' records can be stored on [[storing]] servers, [[voting]] servers vote in the quorum, and [[legacy]] servers connect to ZooKeeper."
    scoring: all-or-nothing
    blanks:
      storing:
        answer: "plain + both"
        why:
          ko: "브로커 역할이 있는 서버는 모두 레코드를 저장합니다. 컨트롤러를 겸해도 마찬가지입니다."
          en: "Every server with the broker role stores records, even if it is a controller as well."
      voting:
        answer: "voters"
        why:
          ko: "컨트롤러 역할이 있는 서버만 투표합니다. 브로커를 겸해도 마찬가지입니다."
          en: "The servers with the controller role vote, even if they are brokers as well."
      legacy:
        answer: "0"
        why:
          ko: "4.0부터는 KRaft만 쓸 수 있습니다. 남아 있는 줄은 아무 효과가 없습니다."
          en: "Since 4.0 there is only KRaft. The leftover line has no effect."
    accept:
      - { given: { plain: 14, both: 1, voters: 5, old: 1 }, storing: "15", voting: "5", legacy: "0" }
    reject:
      - { given: { plain: 14, both: 1, voters: 5, old: 1 }, storing: "14", voting: "5", legacy: "0" }
    source: https://kafka.apache.org/43/operations/kraft/#process-roles

  - id: maintenance-and-a-failure
    kind: numeric
    level: apply
    objective: majority
    retired: true
    given:
      planned: { pick: [1, 2] }
      failed: { pick: [1, 2] }
    ask:
      ko: |
        증권사가 컨트롤러 {planned}대를 점검하려고 내린 사이에 {failed}대가 고장 나더라도 새 토픽을 만들 수 있기를 바랍니다. 컨트롤러는 **적어도 몇 대** 있어야 하나요?
      en: |
        A stockbroker takes {planned} of its controllers down for maintenance. It must still be able to create topics even if {failed} more fail in the meantime. What is the **minimum number** of controllers it needs?
    answer: 2 * (planned + failed) + 1
    quantity: { of: count, unit: controller }
    mistakes:
      - when: planned + failed + 1
        why:
          ko: "한 대만 남기면 과반수가 아닙니다. 멈춘 것보다 남은 것이 많아야 합니다."
          en: "A single remaining controller is not a majority. More must be up than down."
      - when: 2 * (planned + failed)
        why:
          ko: "절반이 멈추면 과반수가 되지 않습니다. 한 대가 더 있어야 합니다."
          en: "With half of them down there is no majority. You need one more."
      - when: 2 * failed + 1
        why:
          ko: "점검하느라 내린 컨트롤러도 멈춘 것으로 세어야 합니다."
          en: "Controllers in maintenance are down too, so count them as well."
    accept:
      - { given: { planned: 1, failed: 1 }, text: "5대" }
      - { given: { planned: 2, failed: 1 }, text: "7" }
    reject:
      - { given: { planned: 1, failed: 1 }, text: "3" }
      - { given: { planned: 1, failed: 1 }, text: "4" }
    solution:
      text:
        ko: "남은 컨트롤러가 멈춘 컨트롤러보다 많아야 과반수가 됩니다."
        en: "For a majority, more controllers must be up than down."
      steps:
        - say: { ko: "동시에 멈추는 수", en: "Down at the same time" }
          name: d
          value: planned + failed
        - say: { ko: "살아 있어야 하는 수", en: "Must be up" }
          name: u
          value: d + 1
        - say: { ko: "전체", en: "Total" }
          value: d + u
    source: https://kafka.apache.org/43/operations/kraft/#controllers

  - id: kraft-by-release
    kind: matching
    level: understand
    objective: leaving-zookeeper
    ask:
      ko: "여러 시기에 쓰인 설치 안내서를 읽고 있습니다. 각 설명이 어느 Kafka 버전부터 해당하는지 고르세요."
      en: "You are reading installation guides from different years. Match each statement to the first Kafka release for which it was true."
    pairs:
      - left:
          ko: "ZooKeeper 없이 띄워 볼 수 있지만 시험용입니다."
          en: "You can run it without ZooKeeper, but only for testing."
        right: "2.8"
        why:
          ko: "KRaft는 얼리 액세스로 처음 공개되었습니다."
          en: "KRaft was first released as early access."
      - left:
          ko: "새 운영 클러스터에 ZooKeeper와 KRaft 중 하나를 고릅니다."
          en: "A new production cluster can use either ZooKeeper or KRaft."
        right: "3.3"
        why:
          ko: "KRaft가 운영용이 된 뒤에도 한동안 두 방식이 함께 있었습니다."
          en: "Both modes existed for a while after KRaft became ready for production."
      - left:
          ko: "ZooKeeper 모드로는 브로커가 시작되지 않습니다."
          en: "A broker cannot start in ZooKeeper mode."
        right: "4.0"
        why:
          ko: "메이저 버전이 바뀌면서 ZooKeeper 지원이 빠졌습니다."
          en: "A major release removed support for ZooKeeper."
    extra: [ "2.1" ]
    source: https://kafka.apache.org/40/getting-started/upgrade/
