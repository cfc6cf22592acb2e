# yaml-language-server: $schema=../schemas/bank.schema.json
section: "5.1"
objectives:
  one-cluster:
    ko: "여러 브로커가 토픽 하나를 나누어 맡는 방식을 설명하고, 브로커마다 얼마나 맡는지 계산할 수 있다."
    en: "Can explain how a topic is distributed across brokers and calculate each broker's share."
  find-the-broker:
    ko: "클라이언트가 `bootstrap.servers`에서 시작해 파티션의 리더를 찾는 과정을 설명할 수 있다."
    en: "Can explain how a client gets from `bootstrap.servers` to the leader of a partition."
  who-decides:
    ko: "컨트롤러가 하는 일과 브로커가 하는 일을 구별할 수 있다."
    en: "Can distinguish the controller's responsibilities from the brokers'."
  grow-a-cluster:
    ko: "브로커를 추가했을 때 자동으로 되는 일과 직접 해야 하는 일을 구분할 수 있다."
    en: "Can say what happens automatically when a broker is added, and what an administrator has to do."
questions:
  - id: one-broker-was-full
    kind: numeric
    level: understand
    objective: one-cluster
    given:
      a: { from: 1, to: 3 }
      b: { from: 1, to: 3 }
      c: { from: 1, to: 3 }
      asked: { from: 1, to: 3 }
      each: { from: 4, to: 16 }
      total: { compute: "each * 6" }
      led: { compute: "if(asked = a, 3, if(asked = b, 2, 1))" }
    require: [ "a != b and a != c and b != c" ]
    ask:
      ko: |
        모바일 게임의 점수가 {total} MB/s로 들어오고, 파티션 6개에 고르게 나뉩니다. 브로커 {asked}이 **프로듀서에게서** 받는 양은 몇 MB/s일까요?

        ```text
        Partition: 0  Leader: {a:raw}
        Partition: 1  Leader: {b:raw}
        Partition: 2  Leader: {a:raw}
        Partition: 3  Leader: {c:raw}
        Partition: 4  Leader: {b:raw}
        Partition: 5  Leader: {a:raw}
        ```
      en: |
        A mobile game produces scores at {total} MB/s, spread evenly over 6 partitions. How many MB/s does broker {asked} receive **from producers**?

        ```text
        Partition: 0  Leader: {a:raw}
        Partition: 1  Leader: {b:raw}
        Partition: 2  Leader: {a:raw}
        Partition: 3  Leader: {c:raw}
        Partition: 4  Leader: {b:raw}
        Partition: 5  Leader: {a:raw}
        ```
    answer: "total / 6 * led"
    quantity: data-rate
    unit: MB/s
    mistakes:
      - when: "total / 3"
        why:
          ko: "쓰기는 브로커 수가 아니라 파티션 단위로 나뉩니다. `Leader` 열을 확인하세요."
          en: "Writes are divided by partition, not by broker. Look at the `Leader` column."
      - when: "total"
        why:
          ko: "프로듀서는 모든 레코드를 한 브로커로 보내지 않습니다."
          en: "Producers do not send every record to one broker."
    accept:
      - { given: { a: 1, b: 2, c: 3, asked: 1, each: 11 }, text: "33" }
    reject:
      - { given: { a: 1, b: 2, c: 3, asked: 1, each: 11 }, text: "22" }
    solution:
      text:
        ko: "브로커는 자기가 리더인 파티션의 쓰기만 받습니다. 파티션 하나의 유입량에 이 브로커가 리더인 파티션 수를 곱합니다."
        en: "A broker takes the writes of the partitions that it leads. Multiply the rate of one partition by their number."
      steps:
        - { say: { ko: "결과", en: "Result" }, value: "total / 6 * led", unit: MB/s }
    source: https://kafka.apache.org/43/getting-started/introduction/#main-concepts-and-terminology

  - id: only-new-instances-fail
    kind: single-choice
    level: analyse
    objective: find-the-broker
    ask:
      ko: |
        공연 예매 서비스는 `bootstrap.servers=b1:9092`로 실행됩니다. 점검하느라 브로커 `b1`을 내린 사이에 배포한 인스턴스만
        아래 로그를 반복하며 예매 레코드를 보내지 못합니다. 어제부터 돌던 인스턴스는 멀쩡합니다. 왜 그럴까요?

        ```text
        WARN [Producer clientId=booking-9] Connection to node -1 (b1/10.0.1.11:9092) could not be established. Node may not be available.
        ```
      en: |
        A ticket booking service runs with `bootstrap.servers=b1:9092`. Broker `b1` is down for maintenance. Instances deployed since it went down keep logging the line below and cannot produce, while those running since yesterday are fine. Why?

        ```text
        WARN [Producer clientId=booking-9] Connection to node -1 (b1/10.0.1.11:9092) could not be established. Node may not be available.
        ```
    choices:
      - text:
          ko: "새 인스턴스는 `b1`의 주소만 알아서 다른 브로커를 찾지 못합니다."
          en: "A new instance knows only `b1`, so it cannot discover the other brokers."
        correct: true
        why:
          ko: "전부터 돌던 인스턴스는 메타데이터로 모든 브로커의 주소를 이미 받아 두었습니다. 주소를 두세 개 적어 두면 새 인스턴스도 시작할 수 있습니다."
          en: "The older instances already have every broker's address from the metadata. With two or three addresses in the setting, new instances could start too."
      - text:
          ko: "`b1`이 클러스터의 대표 브로커여서, 새 클라이언트를 등록하지 못합니다."
          en: "`b1` is the cluster's primary broker, and new clients have to register with it."
        why:
          ko: "대표 브로커나 클라이언트 등록 절차는 없습니다. 어느 브로커에서든 시작할 수 있습니다."
          en: "There is no primary broker and no client registration. A client can bootstrap from any broker."
      - text:
          ko: "예매 토픽의 파티션 리더가 모두 `b1`에 남아 있습니다."
          en: "All partitions of the topic are still led by `b1`."
        why:
          ko: "그렇다면 전부터 돌던 인스턴스도 쓰지 못합니다. 리더는 이미 다른 브로커로 넘어갔습니다."
          en: "In that case, the older instances could not write either. Leadership has already moved to other brokers."
      - text:
          ko: "전부터 돌던 인스턴스들이 남은 브로커에 맺을 수 있는 연결을 모두 차지했습니다."
          en: "The older instances have used up all the connections to the remaining brokers."
        why:
          ko: "로그는 `b1`에 접속하지 못했다는 내용입니다. 남은 브로커에는 접속을 시도조차 하지 않았습니다."
          en: "The log is about a failed connection to `b1`. The instance has not even tried the remaining brokers."
    source: https://kafka.apache.org/43/configuration/producer-configs/#producerconfigs_bootstrap.servers

  - id: three-starting-points
    kind: config
    level: apply
    objective: find-the-broker
    ask:
      ko: |
        브로커 `k1`, `k2`, `k3`이 모두 9092 포트로 클라이언트 연결을 받습니다. 셋 중 어느 브로커가 꺼져 있어도 새 컨슈머가 시작할 수 있도록
        **세 주소를 모두** 적은 설정 한 줄을 작성하세요.
      en: |
        Brokers `k1`, `k2` and `k3` serve clients on port 9092. Write the single setting, listing **all three addresses**, that lets a new consumer start no matter which broker is down.
    answers:
      - bootstrap.servers=k1:9092,k2:9092,k3:9092
    mistakes:
      - when: { has: bootstrap.server }
        why:
          ko: "이름 끝에 s가 붙습니다. `--bootstrap-server`는 명령줄 도구의 옵션입니다."
          en: "The setting's name ends in s. `--bootstrap-server` is a command-line option."
      - when: { key: bootstrap.servers, value: "k1,k2,k3:9092" }
        why:
          ko: "포트는 주소마다 적어야 합니다."
          en: "Each address needs its own port."
      - when: { has: advertised.listeners }
        why:
          ko: "`advertised.listeners`는 브로커가 자기 주소를 알리는 설정입니다. 컨슈머에는 쓰지 않습니다."
          en: "`advertised.listeners` is how a broker advertises its own address; it is not a consumer setting."
    accept:
      - "bootstrap.servers = k1:9092, k2:9092, k3:9092"
      - "bootstrap.servers=k3:9092,k2:9092,k1:9092"
    reject:
      - "bootstrap.server=k1:9092,k2:9092,k3:9092"
      - "bootstrap.servers=k1,k2,k3:9092"
      - "bootstrap.servers=k1:9092"
      - "advertised.listeners=k1:9092,k2:9092,k3:9092"
    solution:
      text:
        ko: "`bootstrap.servers`에 `호스트:포트`를 쉼표로 이어 적습니다. 그중 하나만 응답하면 클라이언트는 나머지 브로커의 주소를 알게 됩니다."
        en: "List each `host:port` in `bootstrap.servers`, separated by commas. If any one of them responds, the client learns the addresses of all brokers."
    source: https://kafka.apache.org/43/configuration/consumer-configs/#consumerconfigs_bootstrap.servers

  - id: from-address-to-leader
    kind: ordering
    level: understand
    objective: find-the-broker
    retired: true
    scoring: adjacent-pairs
    ask:
      ko: |
        브로커가 6대인 지하철 클러스터입니다. 프로듀서 넷이 저마다 한 토픽의 모든 파티션에 레코드를 보냅니다. 설정은 모두 `bootstrap.servers=b1:9092`이고, `b1`은 브로커 1입니다.

        ```text
        토픽      파티션마다의 리더
        crowding  1, 1, 1, 1, 1, 1
        doors     2, 2, 2, 2
        tickets   4, 3
        trains    5, 1, 6, 2
        ```

        프로듀서가 꼭 접속해야 하는 브로커가 **적은** 토픽부터 놓으세요.
      en: |
        An underground railway's cluster has 6 brokers. Four producers each send records to all partitions of one topic. All have `bootstrap.servers=b1:9092`, and `b1` is broker 1.

        ```text
        topic     leader of each partition
        crowding  1, 1, 1, 1, 1, 1
        doors     2, 2, 2, 2
        tickets   4, 3
        trains    5, 1, 6, 2
        ```

        Order the topics, starting with the one whose producer has to connect to the **fewest** brokers.
    items:
      - text: "`crowding`"
        why:
          ko: "브로커 1대입니다. 처음 접속한 브로커 1이 모든 파티션의 리더입니다."
          en: "It needs only 1 broker: its bootstrap broker leads all the partitions."
      - text: "`doors`"
        why:
          ko: "브로커 1과 2, 2대입니다. 브로커 1에게 리더가 누구인지 듣고 브로커 2에 접속합니다."
          en: "It needs 2: brokers 1 and 2. It learns the leader from broker 1 and then connects to it."
      - text: "`tickets`"
        why:
          ko: "브로커 1, 3, 4의 3대입니다. 브로커 1은 레코드를 대신 전해 주지 않습니다."
          en: "It needs 3: brokers 1, 3 and 4. Broker 1 does not forward records."
      - text: "`trains`"
        why:
          ko: "브로커 1, 2, 5, 6의 4대입니다. 브로커 1은 리더이기도 합니다."
          en: "It needs 4: brokers 1, 2, 5 and 6. Broker 1 is also one of the leaders."
    source: https://kafka.apache.org/43/design/protocol/#partitioning-and-bootstrapping

  - id: which-broker-gets-the-score
    kind: cloze
    level: apply
    objective: find-the-broker
    given:
      a: { from: 1, to: 6 }
      b: { from: 1, to: 6 }
      c: { from: 1, to: 6 }
      written: { from: 0, to: 2 }
      read: { from: 0, to: 2 }
      first: { compute: "if((written + 1) % 3 = 0, a, if((written + 1) % 3 = 1, b, c))" }
    require: [ "a != b and a != c and b != c", "written != read" ]
    ask:
      ko: |
        토픽 `scores`의 배치입니다. 프로듀서와 컨슈머 모두 `bootstrap.servers`에 브로커 {first}의 주소만 적었고, 나머지 설정은 기본값입니다.

        ```text
        Partition: 0  Leader: {a:raw}  Replicas: {a:raw},{b:raw},{c:raw}
        Partition: 1  Leader: {b:raw}  Replicas: {b:raw},{c:raw},{a:raw}
        Partition: 2  Leader: {c:raw}  Replicas: {c:raw},{a:raw},{b:raw}
        ```
      en: |
        Topic `scores` is placed as shown. A producer and a consumer have only the address of broker {first} in `bootstrap.servers`, and default settings otherwise.

        ```text
        Partition: 0  Leader: {a:raw}  Replicas: {a:raw},{b:raw},{c:raw}
        Partition: 1  Leader: {b:raw}  Replicas: {b:raw},{c:raw},{a:raw}
        Partition: 2  Leader: {c:raw}  Replicas: {c:raw},{a:raw},{b:raw}
        ```
    text:
      ko: "프로듀서는 파티션 {written}의 레코드를 [[to]]번 브로커로 보내고, 컨슈머는 파티션 {read}의 레코드를 [[from]]번 브로커에서 가져옵니다."
      en: "The producer sends records for partition {written} to broker [[to]], and the consumer fetches partition {read} from broker [[from]]."
    blanks:
      to:
        answer: "if(written = 0, a, if(written = 1, b, c))"
        why:
          ko: "처음 접속한 브로커는 메타데이터를 알려 줄 뿐, 레코드를 대신 전달하지 않습니다. 프로듀서는 파티션의 리더에 직접 접속합니다."
          en: "The first broker provides metadata and forwards no records. The producer connects straight to the leader of the partition."
      from:
        answer: "if(read = 0, a, if(read = 1, b, c))"
        why:
          ko: "컨슈머도 메타데이터에서 파티션의 리더를 찾아 직접 접속합니다."
          en: "A consumer, too, finds the leader of the partition in the metadata and connects to it."
    accept:
      - { given: { a: 6, b: 4, c: 3, written: 1, read: 2 }, to: "4", from: "3" }
    reject:
      - { given: { a: 6, b: 4, c: 3, written: 1, read: 2 }, to: "5", from: "4" }
    source: https://kafka.apache.org/43/design/protocol/#partitioning-and-bootstrapping

  - id: notes-in-zookeeper
    kind: true-false
    level: recall
    objective: who-decides
    ask:
      ko: |
        2021년에 나온 책에는 토픽과 리더의 목록을 ZooKeeper에 둔다고 적혀 있습니다. Kafka 4.3 클러스터도 설정하기에 따라 그렇게 할 수 있습니다.
      en: |
        A book from 2021 says that the list of topics and leaders is kept in ZooKeeper. With the right settings, a Kafka 4.3 cluster can still work that way.
    answer: false
    why:
      "true":
        ko: "4.0에서 ZooKeeper를 쓰는 방식이 없어졌습니다. 이제 컨트롤러들이 직접 보관합니다."
        en: "Kafka 4.0 removed ZooKeeper mode. The controllers now store this metadata themselves."
      "false":
        ko: "4.0부터는 컨트롤러들이 메타데이터를 직접 보관하는 KRaft뿐입니다."
        en: "Since 4.0, the only mode is KRaft, in which the controllers store the metadata themselves."
    source: https://kafka.apache.org/43/operations/kraft/#controllers

  - id: writes-during-a-handover
    kind: true-false
    level: understand
    objective: who-decides
    ask:
      ko: |
        컨트롤러 전용 서버 3대 가운데 활성 컨트롤러가 꺼져 다른 컨트롤러가 이어받는 중입니다.
        그동안에도 브로커들은 이미 있는 토픽의 읽기와 쓰기를 처리합니다.
      en: |
        A cluster has 3 dedicated controllers. The active controller has failed, and another is taking over.
        Meanwhile, the brokers still handle reads and writes for existing topics.
    answer: true
    why:
      "true":
        ko: "브로커는 마지막으로 받은 메타데이터로 계속 동작합니다. 토픽 생성이나 리더 교체 같은 변경만 잠시 지연됩니다."
        en: "Brokers keep working with the last metadata they received. Only changes, such as creating topics or electing leaders, have to wait."
      "false":
        ko: "레코드는 컨트롤러를 거치지 않습니다. 브로커가 마지막으로 받은 메타데이터만으로도 읽기와 쓰기를 처리할 수 있습니다."
        en: "Records do not pass through the controller, and the metadata that the brokers already have is enough to serve clients."
    source: https://kafka.apache.org/43/operations/kraft/#controllers

  - id: who-does-it
    kind: matching
    level: understand
    objective: who-decides
    ask:
      ko: "병원의 병상 현황을 `beds` 토픽으로 보내는 클러스터입니다. 다음 일을 누가 하는지 연결하세요."
      en: "A hospital streams bed occupancy to topic `beds`. Match each task to the component that performs it."
    pairs:
      - left:
          ko: "`beds-0`에 새 레코드를 덧붙이고 프로듀서에 응답한다"
          en: "Appends a record to `beds-0` and responds to the producer"
        right: { ko: "`beds-0`의 리더 브로커", en: "The broker that leads `beds-0`" }
        why:
          ko: "쓰기 요청은 파티션의 리더가 처리합니다."
          en: "A partition's leader handles its writes."
      - left:
          ko: "브로커 3이 멈춘 것을 알아차리고 새 리더를 정한다"
          en: "Detects that broker 3 has stopped and elects new leaders"
        right: { ko: "활성 컨트롤러", en: "The active controller" }
        why:
          ko: "브로커의 상태를 살피고 리더를 정하는 일은 활성 컨트롤러가 맡습니다."
          en: "Monitoring brokers and electing leaders is the active controller's job."
      - left:
          ko: "토픽과 리더에 관한 기록을 복제해 두고 장애에 대비한다"
          en: "Keeps a copy of the topic and leader metadata, ready to take over"
        right: { ko: "대기 컨트롤러", en: "A standby controller" }
        why:
          ko: "같은 기록을 갖고 있으므로 곧바로 이어받을 수 있습니다."
          en: "It has the same metadata, so it can take over immediately."
      - left:
          ko: "병동 이름을 키로 삼아 레코드가 들어갈 파티션을 고른다"
          en: "Chooses a record's partition, using the ward name as the key"
        right: { ko: "프로듀서", en: "The producer" }
        why:
          ko: "파티션은 보내는 쪽에서 정해집니다. 브로커는 요청에 적힌 파티션에 저장합니다."
          en: "The sender chooses the partition. The broker stores the record in the partition named in the request."
    extra:
      - { ko: "컨슈머 그룹", en: "A consumer group" }
    source: https://kafka.apache.org/43/operations/kraft/#controllers

  - id: share-of-one-broker
    kind: cloze
    level: apply
    objective: one-cluster
    given:
      brokers: { pick: [3, 4, 6] }
      perbroker: { pick: [2, 5, 7] }
      rf: { pick: [2, 3] }
      partitions: { compute: brokers * perbroker }
    require: [ "perbroker != rf", "perbroker * rf != brokers", "rf != brokers" ]
    ask:
      ko: |
        택시 위치를 받는 토픽을 브로커 {brokers}대인 클러스터에 만듭니다. 파티션은 {partitions}개, 복제 계수는 {rf}이고
        리더와 복제본이 모두 고르게 놓였습니다. 빈칸에 알맞은 수를 쓰세요.
      en: |
        A topic for taxi locations is created on a cluster of {brokers} brokers, with {partitions} partitions and replication factor {rf}.
        Leaders and replicas are spread evenly. Fill in the numbers.
    text:
      ko: |
        브로커 한 대가 리더를 맡은 파티션은 [[leaders]]개입니다. 이 토픽의 복제본은 리더까지 합쳐 한 대에 [[replicas]]개씩 있습니다.
      en: |
        Each broker leads [[leaders]] of the partitions. Including the leaders, each broker holds [[replicas]] replicas of this topic.
    blanks:
      leaders:
        answer: perbroker
        why:
          ko: "리더는 파티션마다 하나이므로 파티션 수를 브로커 수로 나눕니다. {partitions} ÷ {brokers} = {perbroker}"
          en: "Each partition has one leader, so divide the number of partitions by the number of brokers: {partitions} ÷ {brokers} = {perbroker}."
      replicas:
        answer: perbroker * rf
        why:
          ko: "복제본은 모두 {partitions} × {rf} = {=partitions * rf}개입니다. 브로커 {brokers}대로 나누면 {=perbroker * rf}개입니다."
          en: "There are {partitions} × {rf} = {=partitions * rf} replicas in total. Spread over {brokers} brokers, that is {=perbroker * rf} each."
    accept:
      - { given: { brokers: 4, perbroker: 2, rf: 3 }, leaders: "2", replicas: "6" }
      - { given: { brokers: 4, perbroker: 5, rf: 2 }, leaders: "5개", replicas: "10" }
    reject:
      - { given: { brokers: 4, perbroker: 2, rf: 3 }, leaders: "6", replicas: "2" }
    source: https://kafka.apache.org/43/design/design/#replication

  - id: other-address-no-topic
    kind: single-choice
    level: analyse
    objective: one-cluster
    ask:
      ko: |
        물류 회사의 새 컨슈머가 아래 로그를 반복합니다. 같은 시각 동료는 `kafka-topics.sh --bootstrap-server prod-2:9092 --list`로
        `parcels` 토픽을 보고 있습니다. 토픽 자동 생성은 꺼져 있고, 컨슈머의 설정은 `bootstrap.servers=stage-1:9092`입니다. 무엇부터 고쳐야 할까요?

        ```text
        WARN [Consumer clientId=tracker-1, groupId=tracker] The metadata response from the cluster reported a recoverable issue with correlation id 14 : {{parcels=UNKNOWN_TOPIC_OR_PARTITION}
        ```
      en: |
        A new consumer at a delivery company keeps logging the line below. A colleague can see topic `parcels` with `kafka-topics.sh --bootstrap-server prod-2:9092 --list`.
        Automatic topic creation is off, and the consumer uses `bootstrap.servers=stage-1:9092`. What should you fix first?

        ```text
        WARN [Consumer clientId=tracker-1, groupId=tracker] The metadata response from the cluster reported a recoverable issue with correlation id 14 : {{parcels=UNKNOWN_TOPIC_OR_PARTITION}
        ```
    choices:
      - text:
          ko: "컨슈머가 접속할 주소를 `parcels`가 있는 클러스터의 브로커로 바꿉니다."
          en: "Point the consumer at one of the brokers in the cluster that has `parcels`."
        correct: true
        why:
          ko: "`stage-1`은 접속에 응답했지만 그 클러스터에는 `parcels`가 없습니다. 토픽은 클러스터마다 따로 있습니다."
          en: "`stage-1` does respond, but its cluster has no `parcels` topic. Each cluster has its own topics."
      - text:
          ko: "다른 브로커는 이 토픽을 모르니, `bootstrap.servers`에 `parcels-0`의 리더를 적습니다."
          en: "List the leader of `parcels-0` in `bootstrap.servers`, since other brokers do not know the topic."
        why:
          ko: "어느 브로커에 접속해도 클러스터 전체의 토픽 정보를 받을 수 있습니다. 리더의 주소를 적을 필요가 없습니다."
          en: "Any broker can provide metadata for every topic in its cluster, so you never need to list the leader."
      - text:
          ko: "`parcels`의 오프셋을 새로 받도록, `group.id`를 바꿉니다."
          en: "Change the consumer's `group.id` to get new offsets for `parcels`."
        why:
          ko: "오프셋이나 그룹의 문제가 아닙니다. 토픽 자체를 찾지 못했습니다."
          en: "The problem is not the offsets or the group: the topic itself was not found."
      - text:
          ko: "`parcels`의 메타데이터를 새로 받도록, `stage-1`을 재시작합니다."
          en: "Restart broker `stage-1` so that it gets fresh metadata for `parcels`."
        why:
          ko: "`stage-1`은 자기 클러스터의 최신 메타데이터를 이미 가지고 있습니다. 재시작해도 `parcels`는 생기지 않습니다."
          en: "`stage-1` already has up-to-date metadata for its own cluster. Restarting it will not make `parcels` appear."
    source: https://kafka.apache.org/43/configuration/consumer-configs/#consumerconfigs_bootstrap.servers

  - id: fourth-disk-stays-empty
    kind: single-choice
    level: analyse
    objective: grow-a-cluster
    ask:
      ko: |
        디스크가 차서 브로커 4를 추가했지만, 일주일이 지나도 브로커 1, 2, 3의 사용량이 그대로입니다.
        지도 데이터를 담은 가장 큰 토픽을 조회하니 이렇습니다. 무엇을 해야 할까요?

        ```text
        Topic: tiles
          Partition: 0  Leader: 2  Replicas: 2,3,1  Isr: 2,3,1
          Partition: 1  Leader: 3  Replicas: 3,1,2  Isr: 3,1,2
          Partition: 2  Leader: 1  Replicas: 1,2,3  Isr: 1,2,3
        ```
      en: |
        Disks were filling up, so broker 4 was added. A week later brokers 1, 2 and 3 are as full as before.
        Here is the largest topic, which holds map data. What do you need to do?

        ```text
        Topic: tiles
          Partition: 0  Leader: 2  Replicas: 2,3,1  Isr: 2,3,1
          Partition: 1  Leader: 3  Replicas: 3,1,2  Isr: 3,1,2
          Partition: 2  Leader: 1  Replicas: 1,2,3  Isr: 1,2,3
        ```
    choices:
      - text:
          ko: "복제본 일부를 브로커 4로 재할당합니다."
          en: "Reassign some replicas to broker 4."
        correct: true
        why:
          ko: "`Replicas` 어디에도 4가 없습니다. 이미 있는 파티션은 `kafka-reassign-partitions.sh`로 옮겨야 새 브로커로 갑니다."
          en: "Broker 4 does not appear under `Replicas` in any row. Existing partitions move to a new broker only if you reassign them with `kafka-reassign-partitions.sh`."
      - text:
          ko: "브로커 4를 인식하도록 프로듀서를 재시작합니다."
          en: "Restart the producers so that they discover broker 4."
        why:
          ko: "프로듀서는 새 브로커를 스스로 알아냅니다. 브로커 4에는 보낼 파티션이 없을 뿐입니다."
          en: "Producers discover new brokers automatically. Broker 4 simply has no partitions for them to write to."
      - text:
          ko: "프로듀서의 `bootstrap.servers`에 브로커 4를 추가합니다."
          en: "Add broker 4 to the producers' `bootstrap.servers`."
        why:
          ko: "그 설정은 처음 접속할 주소일 뿐입니다. 데이터가 놓이는 곳은 바뀌지 않습니다."
          en: "That setting is only used for the initial connection. It does not change where data is placed."
      - text:
          ko: "복제 계수를 4로 올립니다."
          en: "Raise the replication factor to 4."
        why:
          ko: "복제본이 한 벌 더 생길 뿐, 브로커 1, 2, 3의 디스크 사용량은 줄지 않습니다."
          en: "That only adds one more copy. It frees no disk space on brokers 1, 2 and 3."
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#expanding-your-cluster

  - id: replicas-to-move
    kind: numeric
    level: analyse
    objective: grow-a-cluster
    given:
      old: { pick: [3, 4, 6] }
      added: { pick: [1, 2] }
      even: { pick: [20, 30, 50] }
      total: { compute: (old + added) * even }
    require: [ "total % old = 0", "even * added != total / old" ]
    ask:
      ko: |
        브로커 {old}대에 복제본 {total}개가 고르게 놓여 있습니다. 새 브로커 {added}대를 추가한 뒤, 모든 브로커가 같은 수를 갖도록
        **가장 적게** 옮기려고 합니다. 새 브로커로 옮길 복제본은 모두 몇 개인가요?
      en: |
        A cluster's {total} replicas are spread evenly over {old} brokers. You add {added} more and want every broker to hold the same number,
        with **as few moves as possible**. How many replicas have to move?
    answer: even * added
    quantity: { of: count, unit: replica }
    mistakes:
      - when: total / old * added
        why:
          ko: "지금 한 대에 있는 수만큼 옮기면 새 브로커가 더 많이 갖게 됩니다. 전체를 늘어난 브로커 수로 나누세요."
          en: "That is based on what each broker holds now, so it would give the new brokers too many. Divide the total by the new number of brokers."
      - when: "0"
        why:
          ko: "이미 있는 파티션은 저절로 옮겨 가지 않습니다."
          en: "Existing partitions do not move automatically."
      - when: total
        why:
          ko: "모두 옮기면 원래 브로커가 비게 됩니다."
          en: "That would leave the old brokers empty."
    accept:
      - { given: { old: 3, added: 1, even: 30 }, text: "30개" }
      - { given: { old: 4, added: 2, even: 20 }, text: "40" }
    reject:
      - { given: { old: 3, added: 1, even: 30 }, text: "40" }
      - { given: { old: 4, added: 2, even: 20 }, text: "0" }
    solution:
      text:
        ko: "새 브로커가 받을 몫만 옮기면 됩니다. 기존 브로커끼리는 옮길 필요가 없습니다."
        en: "Only the new brokers' share has to move. Nothing needs to move between the existing ones."
      steps:
        - say: { ko: "늘린 뒤 한 대의 몫", en: "Replicas on each broker afterwards" }
          name: s
          value: total / (old + added)
        - say: { ko: "새 브로커로 옮길 수", en: "Replicas that move to the new brokers" }
          value: s * added
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#expanding-your-cluster

  - id: by-itself-or-by-hand
    kind: multiple-choice
    level: understand
    objective: grow-a-cluster
    scoring: right-minus-wrong
    ask:
      ko: "사내 채팅 서비스의 클러스터에 브로커를 한 대 추가하고 그대로 두었습니다. 저절로 일어나는 일을 모두 고르세요."
      en: "You add a broker to the cluster behind your company's chat service and do nothing else. Select everything that happens automatically."
    choices:
      - text:
          ko: "새 주소를 설정하지 않은 클라이언트는 연결이 끊어집니다."
          en: "Clients that are not configured with its address are disconnected."
        why:
          ko: "클라이언트는 메타데이터로 새 브로커를 알게 되므로 설정을 바꿀 필요가 없습니다."
          en: "Clients learn of the new broker from metadata, so their settings need no change."
      - text:
          ko: "새 토픽의 파티션을 놓을 때 새 브로커도 후보가 됩니다."
          en: "The new broker is a candidate for the partitions of new topics."
        correct: true
        why:
          ko: "파티션을 놓을 곳은 토픽을 만드는 시점에 살아 있는 모든 브로커 가운데서 고릅니다."
          en: "The controller chooses among all brokers that are alive when the topic is created."
      - text:
          ko: "기존 토픽의 파티션 일부가 새 브로커로 옮겨 갑니다."
          en: "Some partitions of existing topics move over to it."
        why:
          ko: "데이터를 옮기면 네트워크와 디스크를 많이 쓰므로, 언제 무엇을 옮길지 관리자가 정하게 되어 있습니다."
          en: "Moving data is heavy on the network and disks, so an administrator decides what to move and when."
      - text:
          ko: "기존 토픽의 복제 계수가 한 단계 올라갑니다."
          en: "The replication factor of existing topics goes up by one."
        why:
          ko: "복제 계수는 토픽을 만들 때 정한 값 그대로입니다."
          en: "The replication factor stays at the value set when the topic was created."
      - text:
          ko: "새 브로커가 쓸 `__consumer_offsets` 토픽이 하나 더 생깁니다."
          en: "An additional `__consumer_offsets` topic is created for it."
        why:
          ko: "이 토픽은 클러스터에 하나입니다. 그 파티션을 브로커들이 나누어 맡습니다."
          en: "A cluster has only one such topic, and its partitions are spread across the brokers."
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#expanding-your-cluster

  - id: through-the-controller
    kind: true-false
    level: recall
    objective: who-decides
    retired: true
    ask:
      ko: "프로듀서가 보낸 레코드는 활성 컨트롤러가 먼저 받아, 알맞은 브로커에 나누어 줍니다."
      en: "Records from producers go to the active controller first, which distributes them to the right brokers."
    answer: false
    why:
      "true":
        ko: "컨트롤러는 리더가 누구인지 정할 뿐 레코드를 받지 않습니다. 레코드까지 받는다면 컨트롤러 한 대가 클러스터 전체의 병목이 됩니다."
        en: "The controller elects leaders but does not receive records. If it did, one machine would become a bottleneck for the whole cluster."
      "false":
        ko: "프로듀서는 메타데이터로 리더를 찾아 직접 보냅니다. 컨트롤러는 그 메타데이터를 관리합니다."
        en: "Producers find the leader through metadata and send straight to it. The controller manages that metadata."
    source: https://kafka.apache.org/43/operations/kraft/#controllers
