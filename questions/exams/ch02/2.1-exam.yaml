# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "2.1"
questions:
  - id: exam-same-offset-twice
    kind: single-choice
    level: understand
    objective: topic-in-parts
    ask:
      ko: "컨슈머 로그에 토픽 `tolls`의 오프셋 88이 두 번 찍혔는데, 두 레코드의 키와 값이 서로 다릅니다. 클러스터에는 장애가 없었습니다. 가장 알맞은 설명은 무엇인가요?"
      en: |
        A consumer's log shows offset 88 of the topic `tolls` twice, with different keys and values. The cluster has had no failure.
        What explains it best?
    choices:
      - text:
          ko: "두 레코드를 서로 다른 파티션에서 읽었다"
          en: "They came from different partitions"
        correct: true
        why:
          ko: "오프셋은 파티션마다 따로 매깁니다."
          en: "Each partition numbers its own records."
      - text:
          ko: "프로듀서 둘이 각자 번호를 매겼다"
          en: "Two producers each numbered their own"
        why:
          ko: "오프셋은 브로커가 매깁니다."
          en: "The broker assigns offsets."
      - text:
          ko: "하나는 리더, 하나는 팔로워의 것이다"
          en: "One is the leader's and one a follower's"
        why:
          ko: "복제본은 같은 오프셋에 같은 레코드를 가집니다."
          en: "Replicas hold the same record at the same offset."
      - text:
          ko: "나중 것이 앞의 것을 덮어썼다"
          en: "The later one overwrote the first"
        why:
          ko: "레코드는 끝에 추가될 뿐입니다."
          en: "Records are only ever appended."
    source: https://kafka.apache.org/43/getting-started/introduction/#main-concepts-and-terminology

  - id: exam-address-book
    kind: single-choice
    level: understand
    objective: finding-the-leader
    ask:
      ko: "프로듀서의 `bootstrap.servers`에는 브로커 1과 2만 있습니다. 새로 추가한 브로커 4가 어느 파티션의 리더가 되었고, 네트워크는 모두 열려 있습니다. 이 파티션의 레코드는 어떻게 전달되나요?"
      en: |
        A producer lists only brokers 1 and 2 in `bootstrap.servers`. A newly added broker 4 becomes the leader of a partition, and the
        network blocks nothing. How do records reach that partition?
    choices:
      - text:
          ko: "프로듀서가 브로커 4에 직접 연결해 보낸다"
          en: "The producer connects directly to broker 4"
        correct: true
        why:
          ko: "리더의 주소는 클러스터가 알려 줍니다."
          en: "The cluster tells the producer the leader's address."
      - text:
          ko: "브로커 1이나 2가 받아 브로커 4에 넘긴다"
          en: "Broker 1 or 2 forwards them to broker 4"
        why:
          ko: "브로커는 쓰기를 중계하지 않습니다."
          en: "Brokers do not forward writes."
      - text:
          ko: "컨트롤러가 받아 브로커 4에 넘긴다"
          en: "The controller passes them to broker 4"
        why:
          ko: "레코드는 컨트롤러를 거치지 않습니다."
          en: "Records do not pass through the controller."
      - text:
          ko: "설정에 브로커 4를 넣을 때까지 대기한다"
          en: "They wait until the setting lists broker 4"
        why:
          ko: "이 설정은 처음 접속할 곳만 정합니다."
          en: "The setting only says where to connect first."
    source: https://kafka.apache.org/43/design/design/#load-balancing

  - id: exam-ferry-outage
    kind: single-choice
    level: understand
    objective: who-does-what
    ask:
      ko: |
        여객선 예약 시스템에서 기존 토픽의 끝 오프셋은 모든 파티션에서 계속 늘고, 새 토픽도 만들어집니다. 그런데 그룹 `boarding`의 저장된 오프셋만 한 시간째 그대로이고 다른 그룹은 정상입니다. 무엇이 멈췄을 가능성이 가장
        큰가요?
      en: |
        In a ferry booking system, the end offsets of all partitions keep growing and new topics can be created. But the saved offsets
        of the group `boarding` have not moved for an hour, while other groups are fine. What has most likely stopped?
    choices:
      - text:
          ko: "컨슈머"
          en: "A consumer"
        correct: true
        why:
          ko: "읽는 쪽이 멈추면 레코드가 쌓이기만 합니다."
          en: "When a reader stops, records just pile up."
      - text:
          ko: "프로듀서"
          en: "A producer"
        why:
          ko: "끝 오프셋이 늘고 있으므로 쓰기는 계속됩니다."
          en: "Growing end offsets show that writing goes on."
      - text:
          ko: "파티션의 리더"
          en: "A partition's leader"
        why:
          ko: "리더가 없으면 쓰기와 다른 그룹도 멈춥니다."
          en: "Without a leader, writes and the other groups would stop too."
      - text:
          ko: "컨트롤러 쿼럼"
          en: "The controller quorum"
        why:
          ko: "그렇다면 새 토픽을 만들 수 없습니다."
          en: "Then no topic could be created."
    source: https://kafka.apache.org/43/getting-started/introduction/#main-concepts-and-terminology

  - id: exam-three-groups
    kind: cloze
    level: apply
    objective: groups-share
    given:
      partitions: { from: 3, to: 6 }
      maps: { from: 2, to: 8 }
      alerts: { from: 7, to: 9 }
      replicas: { from: 2, to: 3 }
    ask:
      ko: |
        토픽 `tides`는 파티션이 {partitions}개이고 복제 계수는 {replicas}입니다. 그룹 `maps`의 컨슈머 {maps}개, `alerts`의 {alerts}개, `archive`의 1개가 이 토픽만 구독합니다.
      en: |
        The topic `tides` has {partitions} partitions and replication factor {replicas}. It is the only subscription of {maps} consumers
        in the group `maps`, {alerts} in `alerts` and 1 in `archive`.
    text:
      ko: "파티션을 받지 못하는 컨슈머는 모두 [[idle]]개이고, 레코드 하나는 컨슈머 [[readers]]개가 받습니다."
      en: "In all, [[idle]] consumers get no partition, and each record reaches [[readers]] consumers."
    scoring: all-or-nothing
    blanks:
      idle:
        answer: "max(0, maps - partitions) + alerts - partitions"
        why:
          ko: "그룹마다 파티션 수를 넘는 컨슈머가 쉽니다."
          en: "In each group, the consumers beyond the partition count are idle."
      readers:
        answer: "3"
        why:
          ko: "그룹마다 컨슈머 하나가 받습니다."
          en: "One consumer of each group gets it."
    accept:
      - { given: { partitions: 4, maps: 2, alerts: 7, replicas: 2 }, idle: "3", readers: "3" }
    reject:
      - { given: { partitions: 4, maps: 2, alerts: 7, replicas: 2 }, idle: "6", readers: "1" }
    source: https://kafka.apache.org/43/getting-started/introduction/#main-concepts-and-terminology

  - id: exam-crane-connections
    kind: multiple-choice
    level: apply
    objective: finding-the-leader
    given:
      a: { from: 1, to: 5 }
      hop: { from: 1, to: 4 }
      b: { compute: "(a + hop - 1) % 5 + 1" }
      c: { compute: "(b + hop - 1) % 5 + 1" }
      d: { compute: "(c + hop - 1) % 5 + 1" }
      e: { compute: "(d + hop - 1) % 5 + 1" }
    ask:
      ko: |
        항만 크레인의 프로듀서는 `bootstrap.servers`에 브로커 {e}만 두고, 다음 토픽의 파티션 0과 2에만 씁니다.

        ```text
        Partition: 0  Leader: {a}  Replicas: {a},{b}  Isr: {a},{b}
        Partition: 1  Leader: {b}  Replicas: {b},{e}  Isr: {b},{e}
        Partition: 2  Leader: {d}  Replicas: {c},{d}  Isr: {d},{c}
        ```

        프로듀서가 레코드를 직접 보내는 브로커를 모두 고르세요.
      en: |
        The producer of a harbour crane has only broker {e} in `bootstrap.servers`, and writes only to partitions 0 and 2 of this topic.

        ```text
        Partition: 0  Leader: {a}  Replicas: {a},{b}  Isr: {a},{b}
        Partition: 1  Leader: {b}  Replicas: {b},{e}  Isr: {b},{e}
        Partition: 2  Leader: {d}  Replicas: {c},{d}  Isr: {d},{c}
        ```

        Select every broker to which the producer itself sends records.
    choices:
      - text:
          ko: "브로커 {a}"
          en: "Broker {a}"
        correct: true
        why:
          ko: "쓰려는 파티션의 리더입니다."
          en: "It leads one of the two partitions."
      - text:
          ko: "브로커 {d}"
          en: "Broker {d}"
        correct: true
        why:
          ko: "쓰려는 파티션의 리더입니다."
          en: "It leads one of the two partitions."
      - text:
          ko: "브로커 {b}"
          en: "Broker {b}"
        why:
          ko: "팔로워는 프로듀서가 아니라 리더에게서 복사합니다."
          en: "A follower copies from the leader, not from the producer."
      - text:
          ko: "브로커 {c}"
          en: "Broker {c}"
        why:
          ko: "팔로워는 프로듀서가 아니라 리더에게서 복사합니다."
          en: "A follower copies from the leader, not from the producer."
      - text:
          ko: "브로커 {e}"
          en: "Broker {e}"
        why:
          ko: "처음에 리더 목록을 물어볼 뿐입니다."
          en: "It is only asked for the list of leaders."
    source: https://kafka.apache.org/43/design/design/#load-balancing

  - id: exam-find-the-directory
    kind: multiple-choice
    level: apply
    objective: topic-in-parts
    given:
      a: { from: 1, to: 5 }
      hop: { from: 1, to: 4 }
      b: { compute: "(a + hop - 1) % 5 + 1" }
      c: { compute: "(b + hop - 1) % 5 + 1" }
      d: { compute: "(c + hop - 1) % 5 + 1" }
      e: { compute: "(d + hop - 1) % 5 + 1" }
    ask:
      ko: |
        브로커 5대에 있는 토픽 `permits`의 배치입니다.

        ```text
        Partition: 0  Leader: {a}  Replicas: {a},{b},{c}  Isr: {a},{b},{c}
        Partition: 1  Leader: {d}  Replicas: {d},{e},{b}  Isr: {d},{e},{b}
        Partition: 2  Leader: {c}  Replicas: {c},{a},{d}  Isr: {c},{a},{d}
        ```

        디스크에 `permits-1` 디렉터리가 있는 브로커를 모두 고르세요.
      en: |
        This is the layout of the topic `permits` on five brokers.

        ```text
        Partition: 0  Leader: {a}  Replicas: {a},{b},{c}  Isr: {a},{b},{c}
        Partition: 1  Leader: {d}  Replicas: {d},{e},{b}  Isr: {d},{e},{b}
        Partition: 2  Leader: {c}  Replicas: {c},{a},{d}  Isr: {c},{a},{d}
        ```

        Select every broker whose disk has a directory `permits-1`.
    choices:
      - text:
          ko: "브로커 {b}"
          en: "Broker {b}"
        correct: true
        why:
          ko: "이 브로커가 `Replicas`에 있으므로 디렉터리가 있습니다."
          en: "The broker is in `Replicas`, so it has the directory."
      - text:
          ko: "브로커 {d}"
          en: "Broker {d}"
        correct: true
        why:
          ko: "이 브로커가 `Replicas`에 있으므로 디렉터리가 있습니다."
          en: "The broker is in `Replicas`, so it has the directory."
      - text:
          ko: "브로커 {e}"
          en: "Broker {e}"
        correct: true
        why:
          ko: "이 브로커가 `Replicas`에 있으므로 디렉터리가 있습니다."
          en: "The broker is in `Replicas`, so it has the directory."
      - text:
          ko: "브로커 {a}"
          en: "Broker {a}"
        why:
          ko: "이 파티션의 복제본이 없는 브로커입니다."
          en: "This broker has no replica of the partition."
      - text:
          ko: "브로커 {c}"
          en: "Broker {c}"
        why:
          ko: "이 파티션의 복제본이 없는 브로커입니다."
          en: "This broker has no replica of the partition."
    source: https://kafka.apache.org/43/implementation/log/
