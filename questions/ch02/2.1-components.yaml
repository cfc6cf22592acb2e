# yaml-language-server: $schema=../schemas/bank.schema.json
section: "2.1"
objectives:
  who-does-what:
    ko: "프로듀서, 브로커, 컨트롤러, 컨슈머 가운데 어디에 문제가 있는지 증상으로 짐작할 수 있다."
    en: "Can tell from the symptoms whether the problem lies with a producer, a broker, the controllers or a consumer."
  topic-in-parts:
    ko: "토픽이 파티션으로 나뉘어 여러 브로커에 놓이는 구조를 읽어 낼 수 있다."
    en: "Can work out how a topic is split into partitions across several brokers."
  groups-share:
    ko: "컨슈머 그룹이 파티션을 나누어 맡는 규칙과 한계를 설명할 수 있다."
    en: "Can explain how a consumer group shares partitions, and the limits of that sharing."
  finding-the-leader:
    ko: "클라이언트가 레코드를 보낼 브로커를 찾는 과정을 설명할 수 있다."
    en: "Can explain how a client finds the broker to send a record to."
questions:
  - id: what-stopped
    kind: matching
    level: understand
    objective: who-does-what
    ask:
      ko: "한 배송 회사의 Kafka에서 밤사이 생긴 일입니다. 증상마다 무엇이 멈췄는지 연결하세요. 이 회사는 토픽을 복제하지 않습니다."
      en: "A delivery company saw these symptoms in its Kafka system overnight. Its topics are not replicated. Match each symptom with the component that had stopped."
    pairs:
      - left: { ko: "레코드는 계속 들어오는데 고객에게 알림이 가지 않았습니다.", en: "Records kept arriving, but customers received no notifications." }
        right: { ko: "컨슈머", en: "A consumer" }
        why:
          ko: "토픽에는 쌓이고 있으므로 읽어서 알림을 보내는 쪽이 멈췄습니다."
          en: "The records are in the topic, so the application that reads them and sends the notifications has stopped."
      - left: { ko: "새벽 2시 이후로 토픽에 새 레코드가 없고, 읽는 쪽은 끝까지 다 읽었습니다.", en: "A topic's end offset has not moved since 2 a.m., and everything in it has been read." }
        right: { ko: "프로듀서", en: "A producer" }
        why:
          ko: "새로 들어오는 레코드가 없습니다. 쓰는 쪽부터 살펴보세요."
          en: "No new records are arriving. Check the applications that write to the topic."
      - left: { ko: "한 토픽의 파티션 6개 가운데 2개에만 쓰지도 읽지도 못했습니다.", en: "2 of a topic's 6 partitions were unavailable for both reads and writes." }
        right: { ko: "브로커 한 대", en: "One broker" }
        why:
          ko: "그 브로커에 있던 파티션만 멈췄습니다. 나머지 파티션은 다른 브로커에 있습니다."
          en: "Only the partitions on that broker are offline. The rest are on other brokers."
      - left: { ko: "쓰고 읽는 일은 되는데 새 토픽을 만들 수 없었습니다.", en: "Reads and writes continued, but no new topics could be created." }
        right: { ko: "컨트롤러의 과반수", en: "A majority of the controllers" }
        why:
          ko: "토픽을 만들고 리더를 정하는 일은 컨트롤러가 맡습니다. 이미 있는 파티션은 브로커가 계속 처리합니다."
          en: "Controllers create topics and elect leaders. Brokers keep serving the existing partitions."
    source: https://kafka.apache.org/43/operations/kraft/#controllers

  - id: folders-of-a-broker
    kind: numeric
    level: apply
    objective: topic-in-parts
    ask:
      ko: |
        브로커 한 대의 데이터 디렉터리입니다. 이 브로커에 있는 **`trips` 토픽의 파티션**은 몇 개인가요?

        ```text
        $ ls data
        __cluster_metadata-0               scores-0
        bootstrap.checkpoint               scores-1
        cleaner-offset-checkpoint          scores-2
        log-start-offset-checkpoint        trips-1
        meta.properties                    trips-5
        recovery-point-offset-checkpoint   trips-eu-0
        replication-offset-checkpoint
        ```
      en: |
        This is one broker's data directory. How many **partitions of the `trips` topic** are on this broker?

        ```text
        $ ls data
        __cluster_metadata-0               scores-0
        bootstrap.checkpoint               scores-1
        cleaner-offset-checkpoint          scores-2
        log-start-offset-checkpoint        trips-1
        meta.properties                    trips-5
        recovery-point-offset-checkpoint   trips-eu-0
        replication-offset-checkpoint
        ```
    answer: "2"
    quantity: { of: count, unit: partition }
    mistakes:
      - when: "3"
        why:
          ko: "`trips-eu-0`은 다른 토픽 `trips-eu`의 파티션 0입니다. 마지막 `-` 뒤의 숫자가 파티션 번호입니다."
          en: "`trips-eu-0` is partition 0 of a different topic, `trips-eu`. The partition number comes after the last `-`."
      - when: "5"
        why:
          ko: "`trips-5`는 파티션이 5개라는 뜻이 아니라 5번 파티션이라는 뜻입니다."
          en: "`trips-5` does not mean 5 partitions; it is partition number 5."
      - when: "6"
        why:
          ko: "토픽 전체의 파티션이 6개일 수는 있지만, 이 브로커에는 그중 일부만 있습니다."
          en: "The topic may have 6 partitions in total, but only some of them are on this broker."
    explain:
      ko: "디렉터리 이름은 `토픽-파티션` 형식입니다. 여기에는 `trips` 토픽의 1번과 5번 파티션이 있고, 나머지는 다른 브로커에 있습니다."
      en: "Each directory is named after its topic and partition. Partitions 1 and 5 of `trips` are here; the rest are on other brokers."
    accept: [ "2", "2개" ]
    reject: [ "3", "6", "5" ]
    solution:
      text:
        ko: "폴더 이름에서 마지막 `-` 뒤의 번호를 떼면 토픽 이름이 남습니다. 정확히 `trips`가 남는 것은 `trips-1`과 `trips-5`입니다."
        en: "To get the topic name, remove the last `-` and the number after it from the directory name. Only `trips-1` and `trips-5` leave exactly `trips`."
    source: https://kafka.apache.org/43/implementation/log/

  - id: record-512
    kind: single-choice
    level: understand
    objective: topic-in-parts
    ask:
      ko: |
        고객 센터에서 "`refunds` 토픽의 512번 레코드가 이상하니 봐 달라"고 합니다. `refunds` 토픽은 파티션이 8개입니다. 레코드를 찾으려면 무엇을 더 물어봐야 할까요?
      en: |
        The help desk writes: "There is something wrong with record 512 in the `refunds` topic. Could you take a look?" The topic has 8 partitions. What else do you need to know to find the record?
    choices:
      - text: { ko: "레코드를 저장한 브로커의 주소", en: "The address of the broker that stores it" }
        why:
          ko: "파티션을 알면 어느 브로커에 있는지는 클라이언트가 알아서 찾습니다."
          en: "Once you know the partition, the client finds the broker automatically."
      - text: { ko: "레코드가 있는 파티션", en: "The partition that it is in" }
        correct: true
        why:
          ko: "오프셋은 파티션마다 0부터 따로 셉니다. 512번 레코드가 최대 8개 있을 수 있습니다."
          en: "Each partition numbers its offsets from 0, so up to 8 records could have offset 512."
      - text: { ko: "레코드를 보낸 프로듀서의 이름", en: "The name of the producer that sent it" }
        why:
          ko: "프로듀서의 이름으로는 레코드를 찾을 수 없습니다. 위치는 토픽, 파티션, 오프셋으로 정해집니다."
          en: "You cannot look up a record by its producer. A record is located by topic, partition and offset."
      - text: { ko: "더 물어볼 것 없이 바로 조회 가능", en: "Nothing else; that is enough to find it" }
        why:
          ko: "파티션이 하나인 토픽이라면 충분합니다. 여기서는 어느 파티션의 512번인지 알 수 없습니다."
          en: "That would be enough for a single-partition topic. Here you do not know which partition's offset 512 is meant."
    source: https://kafka.apache.org/43/implementation/log/

  - id: half-way-through-the-firewall
    kind: numeric
    level: analyse
    objective: finding-the-leader
    given:
      boot: { from: 1, to: 3 }
      gap: { from: 1, to: 2 }
      shut: { compute: "(boot + gap - 1) % 3 + 1" }
      n0: { from: 110, to: 190, step: 10 }
      n1: { from: 210, to: 290, step: 10 }
      n2: { from: 510, to: 590, step: 10 }
    ask:
      ko: |
        새 서버의 프로듀서가 게임 점수를 보냅니다. 설정은 `bootstrap.servers=kafka-{boot}:9092`이고, 방화벽이 이 서버에서 브로커 {shut}(`kafka-{shut}`)로 가는 연결만 막고 있습니다. 브로커는 모두 정상이고, 점수가 들어갈 파티션은 키로 정해집니다.

        | 파티션 | 리더 | 팔로워 | 보낸 점수 |
        |---|---|---|---|
        | 0 | 2 | 3 | {n0} |
        | 1 | 3 | 1 | {n1} |
        | 2 | 1 | 2 | {n2} |

        토픽에 **저장되는** 점수는 몇 건인가요?
      en: |
        A producer on a new server sends game scores with `bootstrap.servers=kafka-{boot}:9092`. A firewall blocks only the connection from this server to broker {shut} (`kafka-{shut}`). All brokers are healthy, and keys decide the partitions.

        | Partition | Leader | Follower | Scores sent |
        |---|---|---|---|
        | 0 | 2 | 3 | {n0} |
        | 1 | 3 | 1 | {n1} |
        | 2 | 1 | 2 | {n2} |

        How many scores are **stored** in the topic?
    answer: if(shut = 1, n0 + n1, if(shut = 2, n1 + n2, n0 + n2))
    quantity: { of: count, unit: record }
    mistakes:
      - when: "n0 + n1 + n2"
        why:
          ko: "다른 브로커가 대신 받아 주거나 전달해 주지 않습니다. 프로듀서가 리더에 직접 접속할 수 있어야 합니다."
          en: "No other broker takes or forwards the records. The producer must reach the leader itself."
      - when: "if(boot = 1, n2, if(boot = 2, n0, n1))"
        why:
          ko: "설정에 적은 브로커는 첫 접속에만 쓰입니다. 나머지 브로커의 주소는 그 브로커가 알려 줍니다."
          en: "The configured broker is only the first contact. It tells the producer the addresses of the others."
      - when: "if(shut = 1, n2, if(shut = 2, n0, n1))"
        why:
          ko: "전송에 실패하는 점수의 수입니다."
          en: "That is the number of scores that fail."
    accept:
      - { given: { boot: 2, gap: 1, n0: 130, n1: 260, n2: 510 }, text: "640" }
      - { given: { boot: 2, gap: 1, n0: 150, n1: 240, n2: 520 }, text: "670" }
    reject:
      - { given: { boot: 2, gap: 1, n0: 130, n1: 260, n2: 510 }, text: "900" }
    solution:
      text:
        ko: "프로듀서는 파티션의 리더에 직접 보냅니다. 브로커 {shut}이 리더인 파티션만 실패하므로 나머지 두 파티션의 점수를 더합니다. 팔로워는 리더에서 복사하므로 이 방화벽과 상관없습니다."
        en: "The producer sends straight to each leader. Only the partition led by broker {shut} fails, so add up the other two. Followers copy from the leader, so this firewall does not affect them."
    source: https://kafka.apache.org/43/design/design/#the-producer

  - id: all-taken-already
    kind: true-false
    level: understand
    objective: groups-share
    ask:
      ko: "수영장 예약 토픽의 파티션은 3개이고, 문자 서비스의 컨슈머 3개가 하나씩 읽고 있습니다. 이제 통계 서비스가 자기 그룹으로 같은 토픽을 구독하면, 남은 파티션이 없어 아무것도 받지 못합니다."
      en: "A swimming pool's bookings topic has 3 partitions, and the text message service's 3 consumers read one each. If the statistics service now subscribes to the topic with its own group, it receives nothing, because no partitions are left."
    answer: false
    why:
      "true":
        ko: "파티션을 나누어 맡는 것은 같은 그룹 안에서의 일입니다. 다른 그룹이 몇 개를 읽든 상관없습니다."
        en: "Partitions are divided up within each group. It does not matter what another group is reading."
      "false":
        ko: "그룹마다 모든 파티션을 따로 읽습니다. 통계 서비스는 컨슈머 하나로도 세 파티션을 모두 받습니다."
        en: "Each group reads all the partitions independently. Even with a single consumer, the statistics service gets all 3."
    source: https://kafka.apache.org/43/getting-started/introduction/#main-concepts-and-terminology

  - id: first-record-of-the-day
    kind: ordering
    level: apply
    objective: finding-the-leader
    given:
      start: { from: 0, to: 10 }
      stride: { from: 1, to: 10 }
      b0: { compute: "start + 1" }
      b1: { compute: "(start + stride) % 11 + 1" }
      b2: { compute: "(start + 2 * stride) % 11 + 1" }
      b3: { compute: "(start + 3 * stride) % 11 + 1" }
    ask:
      ko: |
        막 시작한 프로듀서가 `meters` 토픽에 레코드 3개를 보냅니다. 첫 레코드는 파티션 2, 다음은 0, 마지막은 1에 들어갑니다. 하나가 저장된 뒤에 다음 것을 보냅니다.

        ```text
        bootstrap.servers=kafka-{b0}:9092

        Partition: 0  Leader: {b2}
        Partition: 1  Leader: {b3}
        Partition: 2  Leader: {b1}
        ```

        프로듀서가 통신해야 하는 순서대로 브로커를 놓으세요. `kafka-` 뒤의 숫자가 브로커 번호입니다.
      en: |
        A producer that has just started sends 3 records to the topic `meters`: the first to partition 2, the next to 0 and the last to 1. It sends each after the one before is stored.

        ```text
        bootstrap.servers=kafka-{b0}:9092

        Partition: 0  Leader: {b2}
        Partition: 1  Leader: {b3}
        Partition: 2  Leader: {b1}
        ```

        Put the brokers in the order in which the producer needs them. The number after `kafka-` is the broker's id.
    items:
      - text: { ko: "브로커 {b0}", en: "Broker {b0}" }
        why:
          ko: "설정에 적힌 브로커에 먼저 접속해 파티션과 리더의 목록을 받습니다."
          en: "The producer first asks the broker in its settings for the partitions and their leaders."
      - text: { ko: "브로커 {b1}", en: "Broker {b1}" }
        why:
          ko: "첫 레코드가 들어갈 파티션 2의 리더입니다. 다른 브로커를 거치지 않고 직접 보냅니다."
          en: "It leads partition 2, where the first record goes. The producer sends to it directly."
      - text: { ko: "브로커 {b2}", en: "Broker {b2}" }
        why:
          ko: "파티션 0의 리더입니다."
          en: "It leads partition 0."
      - text: { ko: "브로커 {b3}", en: "Broker {b3}" }
        why:
          ko: "파티션 1의 리더입니다."
          en: "It leads partition 1."
    source: https://kafka.apache.org/43/design/design/#the-producer

  - id: sharing-the-wards
    kind: assignment
    level: apply
    objective: groups-share
    retired: true
    ask:
      ko: |
        병동별 침대 상태가 파티션이 5개인 `beds` 토픽에 들어옵니다. 한 그룹의 컨슈머 `C1`, `C2`가 최대한 고르게 나누어 읽도록 파티션의 담당을 정하세요. 알맞은 답은 여러 가지입니다.
      en: |
        Hospital bed status updates are written to the `beds` topic, which has 5 partitions. Consumers `C1` and `C2` are in the same group. Assign each partition to one of them, as evenly as possible. There is more than one correct answer.
    of: partitions
    items: [ beds-0, beds-1, beds-2, beds-3, beds-4 ]
    owners: [ C1, C2 ]
    rule: balanced
    why:
      ko: "파티션 하나는 한 컨슈머가 맡으므로 5개를 똑같이 나눌 수는 없습니다. 한쪽이 3개, 다른 쪽이 2개를 맡으면 가장 고릅니다."
      en: "Each partition goes to one consumer, so 5 partitions cannot be split equally. Three and two is as even as it gets."
    mistakes:
      - when: { beds-0: [ C1 ], beds-1: [ C1 ], beds-2: [ C1 ], beds-3: [ C1 ] }
        why:
          ko: "`C1`이 4개 이상을 맡으면 `C2`와 차이가 큽니다. 하나를 넘기세요."
          en: "With 4 or more partitions on `C1`, the split is too uneven. Move one to the other consumer."
      - when: { beds-0: [ C2 ], beds-1: [ C2 ], beds-2: [ C2 ], beds-3: [ C2 ] }
        why:
          ko: "`C2`가 4개 이상을 맡으면 `C1`과 차이가 큽니다. 하나를 넘기세요."
          en: "With 4 or more partitions on `C2`, the split is too uneven. Move one to the other consumer."
    source: https://kafka.apache.org/43/design/design/#consumer-position

  - id: share-of-the-stream
    kind: numeric
    level: apply
    objective: topic-in-parts
    given:
      rate: { pick: [36, 60, 84] }
      partitions: { pick: [2, 6, 12] }
      brokers: { pick: [3, 6] }
    require: [ "rate / min(partitions, brokers) != min(partitions, brokers)" ]
    ask:
      ko: |
        CCTV 분석 결과가 파티션이 {partitions}개인 토픽에 초당 {rate} MB씩 들어옵니다. 데이터는 파티션마다 같은 양이고, 파티션의 리더는 브로커 {brokers}대에 최대한 고르게 놓여 있습니다.
        **리더를 맡은 브로커 한 대**가 프로듀서에게서 받는 양은 초당 몇 MB인가요?
      en: |
        CCTV analysis results are written at {rate} MB per second to a topic with {partitions} partitions. Each partition receives the same share, and the leaders are spread as evenly as possible across {brokers} brokers.
        How many MB per second does **each broker that leads a partition** receive from producers?
    answer: rate / min(partitions, brokers)
    quantity: data-rate
    unit: MB/s
    units: { MB/s: 1, MB: 1, MBps: 1 }
    mistakes:
      - when: rate / partitions
        why:
          ko: "파티션 하나가 받는 양입니다. 브로커 한 대가 리더를 맡은 파티션이 여러 개입니다."
          en: "That is what one partition receives. Here each broker leads several partitions."
      - when: rate / brokers
        why:
          ko: "파티션이 브로커보다 적어서 쉬는 브로커가 있습니다. 받는 브로커는 파티션 수만큼뿐입니다."
          en: "There are fewer partitions than brokers, so some brokers receive nothing. Only one broker per partition receives data."
      - when: rate
        why:
          ko: "토픽 전체가 받는 양입니다. 파티션을 나누어 맡은 브로커들이 함께 받습니다."
          en: "That is what the whole topic receives. It is split between the brokers that lead its partitions."
    accept:
      - { given: { rate: 60, partitions: 12, brokers: 3 }, text: "20 MB" }
      - { given: { rate: 60, partitions: 2, brokers: 6 }, text: "30" }
      - { given: { rate: 84, partitions: 6, brokers: 6 }, text: "14 MB/s" }
    reject:
      - { given: { rate: 60, partitions: 12, brokers: 3 }, text: "5" }
      - { given: { rate: 60, partitions: 2, brokers: 6 }, text: "10" }
    solution:
      text:
        ko: "프로듀서는 파티션의 리더에게만 보냅니다. 파티션이 브로커보다 적으면 리더가 없는 브로커는 아무것도 받지 않습니다."
        en: "Producers send only to partition leaders. With fewer partitions than brokers, some brokers lead nothing and receive nothing."
      steps:
        - say: { ko: "리더를 가진 브로커 수", en: "Brokers that lead a partition" }
          name: n
          value: min(partitions, brokers)
        - say: { ko: "한 대가 받는 양", en: "Share per broker" }
          value: rate / n
          unit: MB/s
    source: https://kafka.apache.org/43/getting-started/introduction/#main-concepts-and-terminology

  - id: no-records-here
    kind: true-false
    level: recall
    objective: who-does-what
    ask:
      ko: "컨트롤러 역할만 맡은 서버의 디스크에는 프로듀서가 보낸 레코드가 저장되지 않습니다."
      en: "A controller-only server stores none of the producers' records on its disk."
    answer: true
    why:
      "true":
        ko: "컨트롤러는 어떤 토픽이 있고 누가 리더인지 같은 클러스터의 정보만 저장합니다."
        en: "Controllers store only information about the cluster, such as which topics exist and which broker leads each partition."
      "false":
        ko: "레코드는 브로커가 저장합니다. 컨트롤러가 저장하는 것은 토픽과 리더에 관한 정보입니다."
        en: "Brokers store records. Controllers store information about topics and leaders."
    source: https://kafka.apache.org/43/operations/kraft/#process-roles

  - id: fourth-scoreboard
    kind: numeric
    level: analyse
    objective: groups-share
    given:
      parts: { from: 3, to: 7 }
      extra: { from: 1, to: 3 }
      consumers: { compute: "parts + extra" }
      each: { pick: [ 110, 130, 170 ] }
      brokers: { from: 11, to: 12 }
    ask:
      ko: "경기 점수가 늦게 나와서 전광판 그룹의 컨슈머를 {consumers}대로, 브로커를 {brokers}대로 늘렸습니다. 점수 토픽의 파티션은 {parts}개이고, 컨슈머 한 대는 초당 {each}건을 처리합니다. 이 그룹은 초당 **최대 몇 건**을 처리할 수 있나요?"
      en: "Scores appear late, so the scoreboard group was grown to {consumers} consumers and the cluster to {brokers} brokers. The score topic has {parts} partitions, and a consumer handles {each} records a second. **At most how many** records a second can the group handle?"
    answer: parts * each
    quantity: { of: count-rate, unit: record/s }
    mistakes:
      - when: "consumers * each"
        why:
          ko: "한 그룹에서 파티션 하나는 한 컨슈머만 읽습니다. 파티션을 받지 못한 컨슈머는 쉽니다."
          en: "In a group, a partition is read by a single consumer. A consumer without a partition is idle."
      - when: "brokers * each"
        why:
          ko: "레코드를 처리하는 것은 컨슈머입니다. 브로커를 늘려도 파티션은 늘지 않습니다."
          en: "Consumers do the processing, and more brokers do not add partitions."
      - when: "each"
        why:
          ko: "같은 그룹의 컨슈머들은 서로 다른 파티션을 동시에 읽습니다."
          en: "The consumers of a group read different partitions at the same time."
    accept:
      - { given: { parts: 7, extra: 1, each: 110, brokers: 11 }, text: "770" }
      - { given: { parts: 3, extra: 3, each: 110, brokers: 11 }, text: "330" }
    reject:
      - { given: { parts: 7, extra: 1, each: 110, brokers: 11 }, text: "880" }
    solution:
      text:
        ko: "동시에 일하는 컨슈머는 파티션 수인 {parts}대까지입니다. 더 처리하려면 파티션을 늘려야 합니다."
        en: "At most {parts} consumers work at once, as many as there are partitions. To handle more, add partitions."
      steps:
        - say: { ko: "파티션 수 × 컨슈머 한 대의 처리량", en: "Partitions × throughput of a consumer" }
          value: parts * each
    source: https://kafka.apache.org/43/design/design/#consumer-position

  - id: one-box-is-dark
    kind: cloze
    level: understand
    objective: topic-in-parts
    given:
      dead: { from: 1, to: 3 }
      n0: { from: 100, to: 900, step: 100 }
      n1: { from: 150, to: 950, step: 100 }
      n2: { from: 120, to: 920, step: 100 }
      n3: { from: 130, to: 930, step: 100 }
    ask:
      ko: |
        복제 없이 만든 `meters` 토픽이 아래처럼 놓여 있습니다.

        | 파티션 | 브로커 | 레코드 수 |
        |---|---|---|
        | `meters-0` | 1 | {n0} |
        | `meters-1` | 2 | {n1} |
        | `meters-2` | 3 | {n2} |
        | `meters-3` | 1 | {n3} |

        브로커 {dead}의 전원이 꺼졌습니다. 디스크는 멀쩡하고, 새 레코드는 들어오지 않습니다.
      en: |
        The topic `meters` has no replication and is laid out as below.

        | Partition | Broker | Records |
        |---|---|---|
        | `meters-0` | 1 | {n0} |
        | `meters-1` | 2 | {n1} |
        | `meters-2` | 3 | {n2} |
        | `meters-3` | 1 | {n3} |

        Broker {dead} loses power. Its disk is intact, and no new records arrive.
    text:
      ko: "지금 읽을 수 있는 레코드는 [[now]]건입니다. 브로커가 다시 켜지면 읽을 수 있는 레코드는 [[later]]건입니다."
      en: "Right now, [[now]] records can be read. Once the broker is back, [[later]] records can be read."
    scoring: all-or-nothing
    blanks:
      now:
        answer: "if(dead = 1, n1 + n2, if(dead = 2, n0 + n2 + n3, n0 + n1 + n3))"
        why:
          ko: "꺼진 브로커에 있는 파티션만 읽을 수 없습니다. 복제본이 없으므로 다른 브로커가 대신할 수도 없습니다."
          en: "Only the partitions on the stopped broker are unavailable. Without replicas, no other broker can stand in."
      later:
        answer: "n0 + n1 + n2 + n3"
        why:
          ko: "레코드는 꺼진 브로커의 디스크에 그대로 남아 있습니다."
          en: "The records are still on the stopped broker's disk."
    accept:
      - { given: { dead: 1, n0: 600, n1: 750, n2: 820, n3: 630 }, now: "1570", later: "2800" }
    reject:
      - { given: { dead: 1, n0: 600, n1: 750, n2: 820, n3: 630 }, now: "2800", later: "2800" }
    source: https://kafka.apache.org/43/design/design/#replication

  - id: leaders-of-a-topic
    kind: command
    level: apply
    objective: finding-the-leader
    given:
      topic: { pick: [ trips, meters, scores ] }
    ask:
      ko: |
        `localhost:9092` 클러스터에서 `{topic}` 토픽에 파티션이 몇 개 있고 **파티션마다 어느 브로커가 리더인지** 보는 명령을 작성하세요.
      en: |
        Write the command that shows how many partitions the `{topic}` topic has and **which broker leads each of them**. The cluster is at `localhost:9092`.
    answers:
      - kafka-topics.sh --bootstrap-server localhost:9092 --describe --topic {topic}
    optional: [ --command-config, --exclude-internal ]
    mistakes:
      - when: { has: [ --list ] }
        why:
          ko: "`--list`는 토픽의 이름만 보여 줍니다."
          en: "`--list` shows only topic names."
      - when: { lacks: [ --topic ] }
        credit: 0.5
        why:
          ko: "`--topic`이 없으면 모든 토픽이 나옵니다. 볼 토픽을 지정하세요."
          en: "Without `--topic`, the output covers every topic. Specify the one you want."
      - when: { tool: kafka-consumer-groups }
        why:
          ko: "그 도구는 컨슈머 그룹이 어디까지 읽었는지 보여 줍니다. 리더는 토픽을 조회해야 나옵니다."
          en: "That tool shows how far consumer groups have read. Leaders are part of a topic's description."
      - when: { tool: kafka-metadata-quorum }
        why:
          ko: "그 도구가 보여 주는 리더는 컨트롤러의 리더입니다. 파티션의 리더는 토픽을 조회해야 나옵니다."
          en: "That tool shows the leader of the controller quorum. For partition leaders, describe the topic."
    accept:
      - { given: { topic: trips }, text: "bin/kafka-topics.sh --describe --topic trips --bootstrap-server localhost:9092" }
      - { given: { topic: scores }, text: "kafka-topics --bootstrap-server=localhost:9092 --topic=scores --describe" }
    reject:
      - { given: { topic: trips }, text: "kafka-topics.sh --bootstrap-server localhost:9092 --list" }
      - { given: { topic: trips }, text: "kafka-topics.sh --bootstrap-server localhost:9092 --describe" }
      - { given: { topic: trips }, text: "kafka-consumer-groups.sh --bootstrap-server localhost:9092 --describe --group trips" }
      - { given: { topic: trips }, text: "kafka-metadata-quorum.sh --bootstrap-server localhost:9092 describe --status" }
    solution:
      text:
        ko: "`kafka-topics.sh`의 `--describe`는 파티션마다 `Leader`, `Replicas`, `Isr`을 한 줄씩 출력합니다. `--topic {topic}`으로 이 토픽만 고릅니다. `--list`는 이름만 보여 줍니다."
        en: "`kafka-topics.sh` with `--describe` prints one line for each partition, with `Leader`, `Replicas` and `Isr`. `--topic {topic}` limits it to this topic. `--list` would print names only."
    source: https://kafka.apache.org/43/getting-started/quickstart/#step-3-create-a-topic-to-store-your-events

  - id: taxi-three
    kind: numeric
    level: analyse
    objective: finding-the-leader
    ask:
      ko: |
        택시의 운행 기록을 택시 번호를 키로 하여 보냅니다. 위는 토픽을 읽은 결과이고 아래는 파티션의 리더입니다. `taxi-3`의 다음 기록은 **몇 번 브로커**로 보내지나요? (파티션 수는 그대로입니다.)

        ```text
        Partition:5  Offset:0  taxi-3  START
        Partition:1  Offset:0  taxi-1  START
        Partition:4  Offset:0  taxi-5  START

        Partition: 0  Leader: 3        Partition: 3  Leader: 2
        Partition: 1  Leader: 1        Partition: 4  Leader: 3
        Partition: 2  Leader: 2        Partition: 5  Leader: 1
        ```
      en: |
        Taxis send trip records keyed by taxi number. The first lines below were read from the topic, and the rest show its partition leaders. **Which broker** receives the next record for `taxi-3`? Enter its ID. (The number of partitions does not change.)

        ```text
        Partition:5  Offset:0  taxi-3  START
        Partition:1  Offset:0  taxi-1  START
        Partition:4  Offset:0  taxi-5  START

        Partition: 0  Leader: 3        Partition: 3  Leader: 2
        Partition: 1  Leader: 1        Partition: 4  Leader: 3
        Partition: 2  Leader: 2        Partition: 5  Leader: 1
        ```
    answer: "1"
    quantity: { of: identifier, unit: broker }
    mistakes:
      - when: "2"
        why:
          ko: "택시 번호 3과 파티션 3은 관계가 없습니다. `taxi-3`의 레코드가 들어 있는 파티션을 먼저 찾으세요."
          en: "Taxi 3 has nothing to do with partition 3. First find the partition that holds the records for `taxi-3`."
      - when: "5"
        why:
          ko: "5는 파티션의 번호입니다. 그 파티션의 리더가 몇 번 브로커인지 보세요."
          en: "5 is the partition number. Now check which broker leads that partition."
      - when: "3"
        why:
          ko: "키에 있는 숫자는 브로커 번호가 아닙니다. 키로 파티션이 정해지고, 그 파티션의 리더가 레코드를 받습니다."
          en: "The number in the key is not a broker ID. The key determines the partition, and that partition's leader receives the record."
    accept: [ "1", "1번" ]
    reject: [ "2", "3", "5" ]
    solution:
      text:
        ko: "키 → 파티션 → 리더 순서로 따라갑니다. `taxi-3`의 레코드는 파티션 5에 있고, 같은 키는 같은 파티션으로 갑니다. 파티션 5의 리더는 브로커 1입니다."
        en: "Follow key → partition → leader. The record for `taxi-3` is in partition 5, and the same key always goes to the same partition. The leader of partition 5 is broker 1."
    source: https://kafka.apache.org/43/design/design/#the-producer

  - id: five-in-the-list
    kind: true-false
    level: understand
    objective: finding-the-leader
    retired: true
    ask:
      ko: "브로커가 5대인 클러스터의 모든 파티션에 쓰려면 프로듀서의 `bootstrap.servers`에 5대를 모두 적어야 합니다."
      en: "To write to every partition in a cluster of 5 brokers, a producer must list all 5 in `bootstrap.servers`."
    answer: false
    why:
      "true":
        ko: "처음 접속한 브로커가 나머지 브로커와 파티션의 리더를 알려 줍니다. 한 대가 꺼졌을 때를 생각해 두세 대쯤 적으면 됩니다."
        en: "The first broker it reaches returns all the other brokers and the partition leaders. Listing two or three is enough, in case one is down."
      "false":
        ko: "목록은 처음 접속할 때만 쓰입니다. 그래도 한 대만 적으면 그 한 대가 꺼졌을 때 시작하지 못합니다."
        en: "The list is used only for the initial connection. With a single entry, though, a client cannot start while that broker is down."
    source: https://kafka.apache.org/43/configuration/producer-configs/#producerconfigs_bootstrap.servers
