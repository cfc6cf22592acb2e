# yaml-language-server: $schema=../schemas/bank.schema.json
section: "5.4"
objectives:
  replicas-and-isr:
    ko: "리더, 팔로워, ISR의 뜻과 복제에 드는 저장 공간을 설명할 수 있다."
    en: "Can explain leaders, followers and the ISR, and how much storage replication needs."
  when-a-write-counts:
    ko: "`acks`와 `min.insync.replicas`에 따라 쓰기가 언제 성공하고 언제 거절되는지 판단할 수 있다."
    en: "Can tell from `acks` and `min.insync.replicas` when a write succeeds and when it is rejected."
  read-the-state:
    ko: "`kafka-topics.sh --describe`의 결과에서 복제 상태를 읽을 수 있다."
    en: "Can read the replication state from the output of `kafka-topics.sh --describe`."
  set-it-up:
    ko: "토픽과 클러스터에 복제 계수와 `min.insync.replicas`를 설정할 수 있다."
    en: "Can set the replication factor and `min.insync.replicas` for a topic and for a cluster."
  taking-over:
    ko: "리더가 꺼진 뒤 다른 복제본이 이어받는 과정을 설명할 수 있다."
    en: "Can explain how another replica takes over when the leader fails."
questions:
  - id: leader-and-followers
    kind: single-choice
    level: understand
    objective: replicas-and-isr
    ask:
      ko: "복제 계수가 3인 토픽에서 파티션 하나의 복제본 3개는 어떻게 역할을 나누나요?"
      en: "A topic has replication factor 3. How do the 3 replicas of one of its partitions share the work?"
    choices:
      - text: { ko: "하나가 쓰기와 읽기를 모두 맡고, 나머지는 그것을 복제합니다.", en: "One handles reads and writes, and the others copy from it." }
        correct: true
        why:
          ko: "팔로워는 컨슈머처럼 리더에게 fetch 요청을 보내 로그를 복제합니다."
          en: "Followers send fetch requests to the leader, much as consumers do, and copy its log."
      - text: { ko: "셋이 저마다 쓰기를 받고, 주기적으로 서로의 내용을 비교해 맞춥니다.", en: "All three accept writes and periodically reconcile their contents." }
        why:
          ko: "쓰기는 리더만 받습니다. 그래야 모든 복제본의 오프셋이 같아집니다."
          en: "Only the leader accepts writes, which keeps offsets identical on all replicas."
      - text: { ko: "하나는 쓰기를, 하나는 읽기를 맡고, 하나는 예비로 대기합니다.", en: "One handles writes, one handles reads, and one is a standby." }
        why:
          ko: "기본 설정에서는 읽기도 리더가 맡습니다. 팔로워는 복제하다가 리더가 되기도 합니다."
          en: "By default, the leader handles reads as well. Followers replicate its log and may later become the leader."
      - text: { ko: "파티션을 3등분해 나누어 저장하고, 읽을 때 합칩니다.", en: "Each stores a third of the partition, which is reassembled on read." }
        why:
          ko: "복제본은 저마다 파티션 전체를 저장합니다."
          en: "Every replica holds the whole partition."
    source: https://kafka.apache.org/43/design/design/#replication

  - id: isr-meaning
    kind: cloze
    level: understand
    objective: replicas-and-isr
    given:
      n: { from: 2, to: 7 }
      r: { from: 0, to: 2 }
      limit: { pick: [20, 30, 45] }
      late: { from: 5, to: 25, step: 5 }
      two: { from: 0, to: 1 }
      ago1: { compute: "if(r = 0, limit + late + 20, if(r = 1, 1, if(two = 1, limit + 4, limit - 8)))" }
      ago2: { compute: "if(r = 0, if(two = 1, limit + 4, limit - 8), if(r = 1, limit + late + 20, 1))" }
      ago3: { compute: "if(r = 0, 1, if(r = 1, if(two = 1, limit + 4, limit - 8), limit + late + 20))" }
    ask:
      ko: |
        `payments-0`의 리더는 브로커 1이고, `replica.lag.time.max.ms`는 {=limit * 1000}입니다. 팔로워는 모두 켜져 있으며, 마지막으로 리더를 따라잡은 시점은 다음과 같습니다. 리더가 방금 ISR을 점검했습니다.

        | 브로커 | 마지막으로 따라잡은 때 |
        |---|---|
        | {n:raw} | {ago1:raw}초 전 |
        | {=n + 1:raw} | {ago2:raw}초 전 |
        | {=n + 2:raw} | {ago3:raw}초 전 |
      en: |
        Broker 1 leads `payments-0`, and `replica.lag.time.max.ms` is {=limit * 1000}. All followers are up; this is when each last caught up with the leader. The leader has just checked the ISR.

        | Broker | Last caught up |
        |---|---|
        | {n:raw} | {ago1:raw} s ago |
        | {=n + 1:raw} | {ago2:raw} s ago |
        | {=n + 2:raw} | {ago3:raw} s ago |
    text:
      ko: "ISR에 있는 복제본은 [[size]]개이고, 그중 가장 큰 브로커 번호는 [[highest]]입니다."
      en: "The ISR has [[size]] replicas, and the highest broker ID in it is [[highest]]."
    blanks:
      size:
        answer: "3 - two"
        why:
          ko: "제한 시간 안에 따라잡은 팔로워와 리더 자신이 ISR에 들어갑니다."
          en: "The ISR is the leader itself and the followers that caught up within the limit."
      highest:
        answer: "if(ago3 < limit, n + 2, if(ago2 < limit, n + 1, n))"
        why:
          ko: "켜져 있어도 제한 시간 안에 따라잡지 못한 팔로워는 ISR에서 빠집니다."
          en: "A follower that has not caught up within the limit leaves the ISR even though it is up."
    accept:
      - { given: { n: 5, r: 2, limit: 45, late: 5, two: 0 }, size: "3", highest: "6" }
    reject:
      - { given: { n: 5, r: 2, limit: 45, late: 5, two: 0 }, size: "4", highest: "7" }
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_replica.lag.time.max.ms

  - id: failures-while-writing
    kind: numeric
    level: apply
    objective: when-a-write-counts
    given:
      rf: { pick: [3, 5, 7] }
      minisr: { pick: [2, 3, 4] }
    require: [ "minisr < rf", "rf - minisr != rf - 1", "rf - minisr != minisr" ]
    ask:
      ko: |
        복제 계수 {rf}, `min.insync.replicas={minisr}`인 토픽에 `acks=all` 프로듀서가 씁니다. 복제본은 모두 ISR에 있고, 컨트롤러는 별도의 서버에서 실행됩니다.
        복제본이 있는 브로커 가운데 어느 것이든 **최대 몇 대**까지 멈추어도 쓰기가 계속되나요?
      en: |
        A producer with `acks=all` writes to a topic with replication factor {rf} and `min.insync.replicas={minisr}`. All replicas are in the ISR, and the controllers run on separate servers.
        What is the **maximum number** of brokers hosting a replica that can fail, in any combination, without stopping writes?
    answer: rf - minisr
    quantity: { of: count, unit: broker }
    mistakes:
      - when: rf - 1
        why:
          ko: "데이터를 **잃지 않고** 버틸 수 있는 수입니다. 쓰기가 계속되려면 ISR이 `min.insync.replicas` 이상이어야 합니다."
          en: "That is how many can fail without **losing data**. Writes need an ISR of at least `min.insync.replicas`."
      - when: minisr
        why:
          ko: "`min.insync.replicas`는 멈춰도 되는 수가 아니라 **남아 있어야** 하는 수입니다."
          en: "`min.insync.replicas` is how many must **remain**, not how many can fail."
    accept:
      - { given: { rf: 3, minisr: 2 }, text: "1" }
      - { given: { rf: 7, minisr: 3 }, text: "4" }
    reject:
      - { given: { rf: 3, minisr: 2 }, text: "2" }
      - { given: { rf: 7, minisr: 3 }, text: "6" }
    solution:
      text:
        ko: "`acks=all` 쓰기는 ISR에 복제본이 `min.insync.replicas`개 이상 남아 있는 동안 받아들여집니다."
        en: "Writes with `acks=all` are accepted as long as at least `min.insync.replicas` replicas are in the ISR."
      steps:
        - say: { ko: "복제본 수 − 남아야 하는 수", en: "Replicas − those that must remain" }
          value: rf - minisr
    source: https://kafka.apache.org/43/configuration/topic-configs/#topicconfigs_min.insync.replicas

  - id: back-in-the-isr
    kind: single-choice
    level: understand
    objective: replicas-and-isr
    ask:
      ko: |
        브로커 3은 전원 공사로 두 시간 동안 꺼져 있다가 방금 켜졌습니다. 쓰기가 많은 토픽의 `Isr`에는 아직 3이 없습니다. 3은 어떻게 ISR로 돌아오나요?
      en: |
        Broker 3 was down for two hours because of electrical work and has just restarted. A write-heavy topic does not list 3 in its `Isr` yet. How does the broker rejoin the ISR?
    choices:
      - text:
          ko: "밀린 레코드를 리더에서 다 가져오면 저절로 돌아옵니다."
          en: "Automatically, once it has fetched what it missed from the leader."
        correct: true
        why:
          ko: "얼마나 걸릴지는 밀린 양에 달려 있습니다. 그동안 다른 브로커를 끄지 않는 것이 좋습니다."
          en: "How long this takes depends on how far behind it is. Avoid stopping another broker in the meantime."
      - text:
          ko: "30초(`replica.lag.time.max.ms`)가 지나면 얼마나 밀렸든 돌아옵니다."
          en: "After 30 seconds (`replica.lag.time.max.ms`), however far behind it still is."
        why:
          ko: "30초는 뒤처진 복제본을 **빼는** 기준입니다. 돌아오려면 다 따라잡아야 합니다."
          en: "The 30 seconds determine when a replica is **removed** from the ISR. To rejoin, it has to catch up."
      - text:
          ko: "관리자가 `kafka-reassign-partitions.sh`로 복제본을 다시 배치해야 합니다."
          en: "An administrator has to reassign its replicas with `kafka-reassign-partitions.sh`."
        why:
          ko: "꺼져 있는 동안에도 `Replicas`에는 남아 있었습니다. 다시 배치할 것이 없습니다."
          en: "The broker stayed in `Replicas` the whole time, so there is nothing to reassign."
      - text:
          ko: "ISR에 빈자리가 날 때까지 기다립니다."
          en: "It waits until a slot in the ISR becomes free."
        why:
          ko: "ISR에는 정해진 자리 수가 없습니다. 복제본이 모두 들어가는 것이 정상입니다."
          en: "The ISR has no fixed number of slots. Normally, all replicas are in it."
    source: https://kafka.apache.org/43/design/design/#replication

  - id: create-replicated-topic
    kind: command
    level: apply
    objective: set-it-up
    retired: true
    given:
      p: { pick: [3, 6, 12] }
    ask:
      ko: |
        `localhost:9092` 클러스터에 파티션 {p}개, 복제 계수 3, `min.insync.replicas=2`인 `payments` 토픽을 만드는 명령을 작성하세요.
      en: |
        Write the command that creates topic `payments` on the cluster at `localhost:9092` with {p} partitions, replication factor 3
        and `min.insync.replicas=2`.
    answers:
      - kafka-topics.sh --bootstrap-server localhost:9092 --create --topic payments --partitions {p:raw} --replication-factor 3 --config min.insync.replicas=2
    optional: [ --if-not-exists, --command-config ]
    mistakes:
      - when: { lacks: [ --replication-factor ] }
        why:
          ko: "`--replication-factor`가 없으면 클러스터의 `default.replication.factor`(기본값 1)가 쓰입니다."
          en: "Without `--replication-factor` the cluster's `default.replication.factor` (1) applies."
      - when: { lacks: [ --config ] }
        credit: 0.5
        why:
          ko: "`--config min.insync.replicas=2`가 빠졌습니다. 기본값은 1입니다."
          en: "`--config min.insync.replicas=2` is missing; the default is 1."
      - when: { value: { --replication-factor: "2" } }
        why:
          ko: "`min.insync.replicas`와 복제 계수를 바꾸어 적었는지 확인하세요."
          en: "Check whether you have swapped `min.insync.replicas` and the replication factor."
    accept:
      - { given: { p: 6 }, text: "kafka-topics.sh --create --topic payments --replication-factor 3 --partitions 6 --config min.insync.replicas=2 --bootstrap-server localhost:9092" }
      - { given: { p: 3 }, text: "bin/kafka-topics.sh --bootstrap-server=127.0.0.1:9092 --create --topic=payments --partitions=3 --replication-factor=3 --config=min.insync.replicas=2" }
    reject:
      - { given: { p: 6 }, text: "kafka-topics.sh --bootstrap-server localhost:9092 --create --topic payments --partitions 6 --config min.insync.replicas=2" }
      - { given: { p: 6 }, text: "kafka-topics.sh --bootstrap-server localhost:9092 --create --topic payments --partitions 6 --replication-factor 3" }
      - { given: { p: 6 }, text: "kafka-topics.sh --bootstrap-server localhost:9092 --create --topic payments --partitions 6 --replication-factor 2 --config min.insync.replicas=3" }
    solution:
      text:
        ko: "파티션 수와 복제 계수에는 전용 옵션 `--partitions {p}`, `--replication-factor 3`이 있습니다. `min.insync.replicas`는 토픽 설정이므로 `--config min.insync.replicas=2`로 줍니다."
        en: "The partition count and the replication factor have options of their own: `--partitions {p}` and `--replication-factor 3`. `min.insync.replicas` is a topic setting, passed with `--config min.insync.replicas=2`."
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#adding-and-removing-topics

  - id: read-describe
    kind: cloze
    level: analyse
    objective: read-the-state
    ask:
      ko: |
        토픽을 조회한 결과입니다. 빈칸을 채우세요.

        ```text
        Topic: payments  PartitionCount: 1  ReplicationFactor: 3
          Configs: min.insync.replicas=2
            Partition: 0  Leader: 2  Replicas: 2,3,1  Isr: 2,1
        ```
      en: |
        This is the output of describing a topic. Fill in the blanks.

        ```text
        Topic: payments  PartitionCount: 1  ReplicationFactor: 3
          Configs: min.insync.replicas=2
            Partition: 0  Leader: 2  Replicas: 2,3,1  Isr: 2,1
        ```
    text:
      ko: |
        프로듀서는 브로커 [[leader]]에 씁니다. 리더를 따라가지 못하는 복제본은 브로커 [[behind]]에 있습니다.
        지금 `acks=all` 쓰기는 [[write]].
      en: |
        Producers write to broker [[leader]]. The replica that is not keeping up is on broker [[behind]].
        In this state, a write with `acks=all` [[write]].
    blanks:
      leader:
        answer: "2"
        why:
          ko: "`Leader` 값이 2입니다."
          en: "`Leader` is 2."
      behind:
        answer: "3"
        why:
          ko: "`Replicas`에는 있지만 `Isr`에는 없는 브로커입니다."
          en: "It is in `Replicas` but not in `Isr`."
      write:
        choices:
          - { ko: "성공합니다", en: "succeeds" }
          - { ko: "거절됩니다", en: "is rejected" }
        answer: { ko: "성공합니다", en: "succeeds" }
        why:
          ko: "ISR이 2개이므로 `min.insync.replicas=2`를 만족합니다."
          en: "An ISR of 2 satisfies `min.insync.replicas=2`."
    accept:
      - { leader: "2", behind: "3", write: "성공합니다" }
    reject:
      - { leader: "2", behind: "1", write: "성공합니다" }
    source: https://kafka.apache.org/43/configuration/topic-configs/#topicconfigs_min.insync.replicas

  - id: find-under-replicated
    kind: command
    level: apply
    objective: read-the-state
    retired: true
    ask:
      ko: "`localhost:9092` 클러스터에서 **복제본 일부가 ISR에서 빠진 파티션만** 골라 보여 주는 명령을 작성하세요."
      en: "Write the command that lists **only the partitions with a replica outside the ISR**, on the cluster at `localhost:9092`."
    answers:
      - kafka-topics.sh --bootstrap-server localhost:9092 --describe --under-replicated-partitions
    optional: [ --command-config, --exclude-internal ]
    mistakes:
      - when: { has: [ --unavailable-partitions ] }
        why:
          ko: "`--unavailable-partitions`는 리더가 없어 쓸 수 없는 파티션만 보여 줍니다."
          en: "`--unavailable-partitions` lists only partitions without a leader."
      - when: { has: [ --under-min-isr-partitions ] }
        why:
          ko: "`--under-min-isr-partitions`는 ISR이 `min.insync.replicas`보다 적은 파티션만 보여 줍니다. 복제본 하나만 빠졌다면 나오지 않을 수 있습니다."
          en: "`--under-min-isr-partitions` lists those with an ISR below `min.insync.replicas`, which may not be the case when a single replica is missing."
      - when: { has: [ --list ] }
        why:
          ko: "`--list`는 토픽 이름만 보여 줍니다."
          en: "`--list` shows only topic names."
    accept:
      - bin/kafka-topics.sh --describe --under-replicated-partitions --bootstrap-server localhost:9092
    reject:
      - kafka-topics.sh --bootstrap-server localhost:9092 --describe --unavailable-partitions
      - kafka-topics.sh --bootstrap-server localhost:9092 --describe --under-min-isr-partitions
      - kafka-topics.sh --bootstrap-server localhost:9092 --list
    solution:
      text:
        ko: "`kafka-topics.sh --describe`에 `--under-replicated-partitions`를 붙이면 `Isr`이 `Replicas`보다 적은 파티션만 나옵니다. `--under-min-isr-partitions`는 `min.insync.replicas`에도 못 미치는 파티션만 보여 주므로 범위가 더 좁습니다."
        en: "`kafka-topics.sh --describe` with `--under-replicated-partitions` lists only partitions whose `Isr` is shorter than `Replicas`. `--under-min-isr-partitions` is narrower: it lists only those below `min.insync.replicas`."
    source: https://kafka.apache.org/43/operations/monitoring/

  - id: acks-one-lost
    kind: cloze
    level: analyse
    objective: when-a-write-counts
    given:
      end: { from: 40, to: 90 }
      second: { from: 2, to: 9 }
      third: { from: 2, to: 9 }
      next: { from: 2, to: 3 }
    require: [ "second != third" ]
    ask:
      ko: |
        세 복제본이 모두 ISR에 있고, 프로듀서는 `acks=1`로 보낸 레코드 전부에 성공 응답을 받았습니다. 아래 상태에서 리더의 디스크가 고장 나 브로커 {next}이 새 리더가 됩니다.

        | 브로커 | 마지막 레코드의 오프셋 |
        |---|---|
        | 1 (리더) | {end:raw} |
        | 2 | {=end - second:raw} |
        | 3 | {=end - third:raw} |
      en: |
        All three replicas are in the ISR, and a producer with `acks=1` has had every record acknowledged. In the state below, the disk of the leader fails, and broker {next} takes over.

        | Broker | Offset of its last record |
        |---|---|
        | 1 (leader) | {end:raw} |
        | 2 | {=end - second:raw} |
        | 3 | {=end - third:raw} |
    text:
      ko: "성공 응답을 받고도 유실되는 레코드는 [[lost]]개입니다. `acks=all`이었다면 고장 시점에 성공 응답을 받을 수 있는 마지막 오프셋은 [[safe]]입니다."
      en: "[[lost]] acknowledged records are lost. With `acks=all`, only records up to offset [[safe]] could have been acknowledged by the time of the failure."
    blanks:
      lost:
        answer: "if(next = 2, second, third)"
        why:
          ko: "`acks=1`이면 팔로워가 복제하기 전에 응답합니다. 새 리더에 없는 레코드는 유실됩니다."
          en: "With `acks=1` the leader responds before followers have copied. What the new leader lacks is lost."
      safe:
        answer: "end - max(second, third)"
        why:
          ko: "`acks=all`은 가장 느린 팔로워를 포함해 ISR 전체가 받은 레코드에만 응답합니다."
          en: "`acks=all` acknowledges only what the whole ISR has, including its slowest follower."
    accept:
      - { given: { end: 62, second: 2, third: 4, next: 3 }, lost: "4", safe: "58" }
    reject:
      - { given: { end: 62, second: 2, third: 4, next: 3 }, lost: "5", safe: "59" }
    source: https://kafka.apache.org/43/configuration/producer-configs/#producerconfigs_acks

  - id: how-far-consumers-read
    kind: numeric
    level: analyse
    objective: when-a-write-counts
    given:
      end: { from: 8, to: 11 }
      copied: { pick: [5, 6] }
      behind: { from: 1, to: 3 }
    ask:
      ko: |
        공항 검색대의 기록을 담는 파티션입니다. 브로커마다 이만큼 가지고 있고, 지금 `Isr`은 `1,2`입니다.
        컨슈머가 지금 읽을 수 있는 **마지막 레코드의 오프셋**은 무엇인가요?

        ```figure
        type: log
        alt: 리더인 브로커 1에는 레코드 0부터 {end}까지, 브로커 2에는 0부터 {copied}까지, 브로커 3에는 0부터 {behind}까지 있습니다.
        rows:
          - name: 브로커 1 (리더)
            to: {end}
          - name: 브로커 2
            to: {copied}
          - name: 브로커 3
            to: {behind}
        ```
      en: |
        This partition holds events from an airport's security checkpoints. The figure shows how much of it each broker has, and the `Isr` is `1,2`.
        What is the **offset of the last record** that consumers can read at the moment?

        ```figure
        type: log
        alt: Broker 1, the leader, has records 0 to {end}, broker 2 has 0 to {copied}, and broker 3 has 0 to {behind}.
        rows:
          - name: Broker 1 (leader)
            to: {end}
          - name: Broker 2
            to: {copied}
          - name: Broker 3
            to: {behind}
        ```
    answer: copied
    quantity: { of: identifier, unit: offset }
    mistakes:
      - when: end
        why:
          ko: "리더에만 있는 레코드는 아직 커밋되지 않아 컨슈머에게 보이지 않습니다."
          en: "Records that only the leader has are not committed yet, so consumers cannot see them."
      - when: behind
        why:
          ko: "브로커 3은 ISR에 없으므로 기다리지 않습니다."
          en: "Broker 3 is not in the ISR, so the leader does not wait for it."
      - when: copied + 1
        why:
          ko: "하이 워터마크의 값입니다. 컨슈머는 그 **앞**의 레코드까지 읽습니다."
          en: "That is the high watermark. Consumers read up to the record **before** it."
    accept:
      - { given: { end: 9, copied: 6, behind: 2 }, text: "6" }
      - { given: { end: 11, copied: 5, behind: 3 }, text: "5" }
    reject:
      - { given: { end: 9, copied: 6, behind: 2 }, text: "9" }
      - { given: { end: 9, copied: 6, behind: 2 }, text: "2" }
      - { given: { end: 9, copied: 6, behind: 2 }, text: "7" }
    solution:
      text:
        ko: "컨슈머는 **ISR의 모든 복제본**이 가진 레코드까지만 읽습니다. 브로커 3은 ISR에 없으므로 세지 않습니다."
        en: "Consumers can read only records that **every replica in the ISR** has. Broker 3 is not in the ISR and does not count."
      steps:
        - say: { ko: "브로커 1과 2의 마지막 오프셋 중 작은 쪽", en: "The lower of the last offsets on brokers 1 and 2" }
          value: min(end, copied)
    source: https://kafka.apache.org/43/design/design/#replication

  - id: place-replicas
    retired: true
    kind: assignment
    level: apply
    objective: set-it-up
    ask:
      ko: |
        브로커 1, 2, 3에 파티션이 3개, 복제 계수가 2인 토픽을 배치합니다. 첫 번째가 리더입니다.
        **리더도 복제본도** 한 브로커에 몰리지 않게 나누어 보세요. 답은 여러 가지입니다.
      en: |
        Place a topic with 3 partitions and replication factor 2 on brokers 1, 2 and 3. The first broker in each row is the leader.
        Spread **both the leaders and the replicas** evenly across the brokers. There is more than one right answer.
    of: replicas
    each: 2
    items: [ payments-0, payments-1, payments-2 ]
    owners: [ "1", "2", "3" ]
    rule: balanced
    why:
      ko: "브로커마다 리더 1개, 복제본은 모두 2개씩 두면 고르게 나뉩니다. 한 파티션의 복제본은 서로 다른 브로커에 있어야 합니다."
      en: "In a balanced layout, each broker holds two replicas, one of which is a leader. The replicas of a partition must be on different brokers."
    source: https://kafka.apache.org/43/design/design/#replication

  - id: replication-terms
    kind: matching
    level: recall
    objective: replicas-and-isr
    ask:
      ko: "복제와 관련된 용어와 뜻을 연결하세요."
      en: "Match each replication term to its meaning."
    pairs:
      - left: { ko: "리더", en: "Leader" }
        right: { ko: "파티션의 쓰기를 받는 복제본", en: "The replica that accepts the partition's writes" }
        why:
          ko: "파티션마다 리더는 한 번에 하나입니다."
          en: "A partition has one leader at a time."
      - left: "ISR"
        right: { ko: "리더를 따라잡고 있는 복제본의 목록", en: "The replicas that are keeping up with the leader" }
        why:
          ko: "리더가 멈추면 여기에서 새 리더를 뽑습니다."
          en: "If the leader fails, the new one is elected from this set."
      - left: "high watermark"
        right: { ko: "컨슈머가 읽을 수 있는 범위의 끝", en: "How far consumers can read" }
        why:
          ko: "ISR에 모두 복제된 곳까지만 컨슈머에게 보입니다."
          en: "Consumers see only the records that all in-sync replicas have."
      - left: "`min.insync.replicas`"
        right: { ko: "`acks=all` 쓰기에 필요한 최소 ISR 수", en: "The smallest ISR that accepts a write with `acks=all`" }
        why:
          ko: "ISR이 이보다 적으면 쓰기를 거절합니다."
          en: "With a smaller ISR the write is rejected."
    extra:
      - { ko: "레코드를 보관하는 기간", en: "How long records are kept" }
    source: https://kafka.apache.org/43/design/design/#replication

  - id: after-the-leader-dies
    kind: cloze
    level: understand
    objective: taking-over
    given:
      slow: { from: 1, to: 6 }
      leader: { from: 1, to: 6 }
      next: { from: 1, to: 6 }
      last: { from: 1, to: 6 }
      swap: { from: 0, to: 1 }
    require: [ "slow != leader and slow != next and slow != last and leader != next and leader != last and next != last" ]
    ask:
      ko: |
        파티션의 현재 상태입니다. 브로커 {slow}은 켜져 있지만 디스크가 느려 계속 뒤처져 있습니다. 리더가 될 수 있는 복제본이 여럿이면 컨트롤러는 `Replicas`에서 앞에 있는 것을 고릅니다.

        ```text
        Leader: {leader:raw}
        Replicas: {=if(swap = 0, slow, next):raw},{=if(swap = 0, next, slow):raw},{leader:raw},{last:raw}
        Isr: {last:raw},{leader:raw},{next:raw}
        ```
      en: |
        This is the state of a partition. Broker {slow} is up, but its disk is slow and it never catches up. Of several eligible replicas, the controller chooses the one that comes first in `Replicas`.

        ```text
        Leader: {leader:raw}
        Replicas: {=if(swap = 0, slow, next):raw},{=if(swap = 0, next, slow):raw},{leader:raw},{last:raw}
        Isr: {last:raw},{leader:raw},{next:raw}
        ```
    text:
      ko: "지금의 리더가 고장 나면 [[first]]번 브로커가 리더가 되고, 그 브로커마저 고장 나면 [[second]]번 브로커가 리더가 됩니다."
      en: "If the leader fails, broker [[first]] takes over, and if that one fails too, broker [[second]] does."
    blanks:
      first:
        answer: "next"
        why:
          ko: "새 리더는 ISR에 남은 복제본 중에서 고릅니다. `Isr`에 적힌 순서는 상관없습니다."
          en: "The new leader comes from the ISR. The order in which `Isr` lists it does not matter."
      second:
        answer: "last"
        why:
          ko: "ISR에 없는 복제본은 `Replicas`에서 앞에 있어도 선출되지 않습니다."
          en: "A replica outside the ISR is not elected, even if it comes earlier in `Replicas`."
    accept:
      - { given: { slow: 5, leader: 4, next: 6, last: 3, swap: 0 }, first: "6", second: "3" }
    reject:
      - { given: { slow: 5, leader: 4, next: 6, last: 3, swap: 0 }, first: "7", second: "4" }
    source: https://kafka.apache.org/43/design/design/#replication

  - id: unclean-election
    kind: true-false
    level: understand
    objective: taking-over
    ask:
      ko: |
        기본 설정에서 ISR의 복제본이 모두 꺼졌다면, Kafka는 데이터가 뒤처져 있던 팔로워를 리더로 뽑아 곧바로 서비스를 이어 갑니다.
      en: |
        With the default settings, if all in-sync replicas are down, Kafka elects a lagging follower as the new leader and resumes service immediately.
    answer: false
    why:
      "true":
        ko: "`unclean.leader.election.enable`의 기본값은 `false`입니다. 데이터를 잃을 수 있으므로 안전한 복제본이 돌아올 때까지 기다립니다."
        en: "`unclean.leader.election.enable` is `false` by default: rather than lose data, the partition waits for a safe replica."
      "false":
        ko: "가용성보다 데이터를 지키는 쪽이 기본입니다. 안전한 복제본이 돌아올 때까지 이 파티션은 읽고 쓸 수 없습니다."
        en: "By default, durability takes priority over availability: the partition cannot be read or written until a safe replica is back."
    source: https://kafka.apache.org/43/design/design/#replication

  - id: more-replicas-than-brokers
    kind: single-choice
    level: apply
    objective: set-it-up
    ask:
      ko: "브로커가 3대인 클러스터에서 복제 계수를 4로 하여 토픽을 만들려고 하면 어떻게 되나요?"
      en: "A cluster has 3 brokers. What happens if you try to create a topic with replication factor 4?"
    choices:
      - text: { ko: "오류로 거절되고 토픽은 만들어지지 않습니다.", en: "It is rejected, and no topic is created." }
        correct: true
        why:
          ko: "`InvalidReplicationFactorException`이 발생합니다. 같은 파티션의 복제본은 서로 다른 브로커에 있어야 하므로 브로커 수를 넘을 수 없습니다."
          en: "The error is `InvalidReplicationFactorException`: a partition's replicas must be on different brokers, so there cannot be more replicas than brokers."
      - text: { ko: "복제 계수가 3으로 자동 조정되어 만들어집니다.", en: "It is created with the factor lowered to 3." }
        why:
          ko: "요청한 복제 계수를 임의로 낮추지 않습니다. 오류로 알려 줍니다."
          en: "Kafka never silently lowers the durability that you asked for."
      - text: { ko: "한 브로커가 복제본 두 개를 맡아 만들어집니다.", en: "It is created with two replicas on one broker." }
        why:
          ko: "한 브로커에 같은 파티션을 두 벌 두어도 브로커 장애에 도움이 되지 않으므로 허용하지 않습니다."
          en: "Two copies on one broker are no help when it fails, so that is not allowed."
      - text: { ko: "만들어지고, 네 번째 브로커가 추가되면 복제됩니다.", en: "It is created, and replicated once a fourth broker is added." }
        why:
          ko: "토픽을 만드는 순간에 배치할 브로커가 모두 있어야 합니다."
          en: "All the required brokers must exist when the topic is created."
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#adding-and-removing-topics

  - id: broker-defaults
    kind: config
    level: apply
    objective: set-it-up
    retired: true
    ask:
      ko: |
        브로커와 컨트롤러를 겸하는 노드 3대로 된 클러스터입니다. 복제 계수를 적지 않고 만든 토픽도 **복제본 3개**에 저장되도록
        각 노드의 `server.properties`에 넣을 한 줄을 작성하세요.
      en: |
        A cluster has 3 nodes, each both broker and controller. Topics that are created without a replication factor should still get **3 replicas**.
        Write the line for the nodes' `server.properties`.
    answers:
      - default.replication.factor=3
    mistakes:
      - when: { has: replication.factor }
        why:
          ko: "브로커 설정의 이름은 `default.replication.factor`입니다."
          en: "The broker setting is called `default.replication.factor`."
      - when: { has: offsets.topic.replication.factor }
        why:
          ko: "`offsets.topic.replication.factor`는 `__consumer_offsets` 토픽에만 적용됩니다."
          en: "`offsets.topic.replication.factor` applies only to `__consumer_offsets`."
      - when: { has: min.insync.replicas }
        why:
          ko: "`min.insync.replicas`는 쓰기가 성공하는 조건입니다. 복제본의 수를 정하지 않습니다."
          en: "`min.insync.replicas` determines when a write succeeds, not how many replicas there are."
    accept:
      - "default.replication.factor = 3"
    reject:
      - "replication.factor=3"
      - "offsets.topic.replication.factor=3"
      - "min.insync.replicas=3"
    solution:
      text:
        ko: "복제 계수 없이 만든 토픽에는 브로커 설정 `default.replication.factor`가 쓰입니다. 기본값이 1이므로 3으로 바꿉니다. 이미 있는 토픽은 달라지지 않습니다."
        en: "A topic created without a replication factor gets the broker setting `default.replication.factor`. Its default is 1, so set it to 3. Existing topics do not change."
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_default.replication.factor

  - id: min-isr-for-every-topic
    kind: command
    level: apply
    objective: set-it-up
    ask:
      ko: |
        4.3으로 새로 만든 클러스터를 이미 운영하고 있습니다. 값을 따로 정하지 않은 **모든 토픽**에서 `min.insync.replicas`가 2가 되도록
        클러스터 기본값을 바꾸는 명령을 작성하세요. 브로커 주소는 `localhost:9092`입니다.
      en: |
        You are running a cluster that was created with 4.3. Write the command that changes the cluster-wide default so that `min.insync.replicas` is 2 for **all topics** that do not override it. The broker is `localhost:9092`.
    answers:
      - kafka-configs.sh --bootstrap-server localhost:9092 --alter --entity-type brokers --entity-default --add-config min.insync.replicas=2
      - kafka-configs.sh --bootstrap-server localhost:9092 --alter --broker-defaults --add-config min.insync.replicas=2
    optional: [ --command-config ]
    mistakes:
      - when: { has: [ --entity-name ] }
        why:
          ko: "이름을 적으면 브로커나 토픽 하나만 바꿉니다. 브로커 하나의 `min.insync.replicas`는 바꿀 수도 없습니다. `--entity-default`를 씁니다."
          en: "A name targets a single broker or topic, and this setting cannot be changed for a single broker at all. Use `--entity-default`."
      - when: { value: { --entity-type: topics } }
        why:
          ko: "토픽 전체의 기본값은 브로커 쪽 설정입니다. `--entity-type brokers`로 바꿉니다."
          en: "Defaults for all topics are broker settings, so use `--entity-type brokers`."
      - when: { lacks: [ --alter ] }
        why:
          ko: "바꾸려면 `--alter`가 필요합니다."
          en: "To change a setting, you need `--alter`."
    accept:
      - bin/kafka-configs.sh --bootstrap-server localhost:9092 --entity-type brokers --entity-default --alter --add-config min.insync.replicas=2
    reject:
      - kafka-configs.sh --bootstrap-server localhost:9092 --alter --entity-type brokers --entity-name 1 --add-config min.insync.replicas=2
      - kafka-configs.sh --bootstrap-server localhost:9092 --alter --entity-type topics --entity-default --add-config min.insync.replicas=2
      - kafka-configs.sh --bootstrap-server localhost:9092 --entity-type brokers --entity-default --add-config min.insync.replicas=2
    solution:
      text:
        ko: "운영 중인 설정은 `kafka-configs.sh --alter`로 바꿉니다. `--entity-type brokers --entity-default`는 클러스터 전체의 기본값을 뜻하고, `--add-config min.insync.replicas=2`가 값을 정합니다. 값을 따로 설정하지 않은 토픽은 모두 이 값을 따릅니다."
        en: "Settings of a running cluster are changed with `kafka-configs.sh --alter`. `--entity-type brokers --entity-default` selects the cluster-wide default, and `--add-config min.insync.replicas=2` sets it. Every topic that does not override it uses this value."
    source: https://kafka.apache.org/43/operations/eligible-leader-replicas/#tool

  - id: changed-the-file-in-vain
    kind: single-choice
    level: analyse
    objective: set-it-up
    ask:
      ko: |
        4.3으로 새로 만든 클러스터입니다. 모든 브로커의 `server.properties`에 `min.insync.replicas=2`를 추가하고 재시작했는데, 토픽에는 여전히 1이 쓰입니다.
        브로커 1의 설정을 조회하니 이렇습니다. 왜 그럴까요?

        ```text
        min.insync.replicas=1 sensitive=false
        synonyms={{DYNAMIC_DEFAULT_BROKER_CONFIG:
          min.insync.replicas=1,
          STATIC_BROKER_CONFIG:min.insync.replicas=2,
          DEFAULT_CONFIG:min.insync.replicas=1}
        ```
      en: |
        On a cluster created with 4.3, you add `min.insync.replicas=2` to `server.properties` on every broker and restart them, but topics still use 1.
        Broker 1 reports the configuration below. Why did the change have no effect?

        ```text
        min.insync.replicas=1 sensitive=false
        synonyms={{DYNAMIC_DEFAULT_BROKER_CONFIG:
          min.insync.replicas=1,
          STATIC_BROKER_CONFIG:min.insync.replicas=2,
          DEFAULT_CONFIG:min.insync.replicas=1}
        ```
    choices:
      - text:
          ko: "브로커가 고친 파일이 아니라 다른 폴더의 설정 파일을 읽었습니다."
          en: "The broker read a configuration file in another directory, not the one you changed."
        why:
          ko: "`STATIC_BROKER_CONFIG`가 2입니다. 고친 파일을 제대로 읽었습니다."
          en: "`STATIC_BROKER_CONFIG` is 2, so the broker did read the right file."
      - text:
          ko: "클러스터에 저장된 기본값 1이 파일의 값보다 우선합니다."
          en: "The cluster stores a default of 1, which takes precedence over the value in the configuration file."
        correct: true
        why:
          ko: "왼쪽에 있는 값이 우선합니다. 4.1부터 새로 만든 클러스터는 처음 시작할 때의 값을 클러스터에 저장하므로, `kafka-configs.sh`로 바꿔야 합니다. 3.x에서는 파일만 고쳐도 됐습니다."
          en: "The first entry in the list wins. Clusters created with 4.1 or later store the value from their first startup, so you have to change it with `kafka-configs.sh`. Up to 3.x, editing the file was enough."
      - text:
          ko: "복제 계수가 1인 토픽이 있어 2로 올릴 수 없습니다."
          en: "A topic with replication factor 1 prevents it from being raised to 2."
        why:
          ko: "토픽의 복제 계수는 이 기본값의 변경과 관계없습니다."
          en: "A topic's replication factor does not prevent you from changing this default."
      - text:
          ko: "새 값은 앞으로 만드는 토픽에만 적용됩니다."
          en: "The new value applies only to topics created from now on."
        why:
          ko: "기본값을 따르는 토픽에는 이미 있던 것이라도 바로 적용됩니다. 지금은 기본값 자체가 1입니다."
          en: "Topics that use the default pick up a change immediately, including existing ones. Here the default itself is still 1."
    source: https://kafka.apache.org/43/operations/eligible-leader-replicas/#tool

  - id: slowest-of-the-three
    kind: true-false
    level: understand
    objective: when-a-write-counts
    ask:
      ko: |
        복제 계수 3, `min.insync.replicas=2`이고 복제본 셋이 모두 ISR에 있습니다. `acks=all`로 쓰면 가장 느린 복제본까지 기록한 뒤에야 성공 응답이 옵니다.
      en: |
        A topic has replication factor 3 and `min.insync.replicas=2`, and all three replicas are in the ISR. With `acks=all`, a write is acknowledged only after all three, including the slowest, have the record.
    answer: true
    why:
      "true":
        ko: "`acks=all`은 **지금 ISR에 있는** 복제본을 모두 기다립니다. `min.insync.replicas`는 ISR이 그보다 작으면 거절한다는 기준일 뿐입니다."
        en: "`acks=all` waits for every replica that is **currently** in the ISR. `min.insync.replicas` only sets the ISR size below which writes are rejected."
      "false":
        ko: "2개만 기다린다고 생각하기 쉽습니다. 하지만 `min.insync.replicas`는 거절하는 기준이고, 응답은 ISR의 셋이 모두 기록해야 나옵니다."
        en: "It is easy to assume that two are enough. But `min.insync.replicas` is only the threshold for rejecting writes; the acknowledgement waits for all three replicas in the ISR."
    source: https://kafka.apache.org/43/configuration/topic-configs/#topicconfigs_min.insync.replicas

  - id: isr-short
    kind: short-text
    level: understand
    objective: read-the-state
    ask:
      ko: |
        리더 브로커의 로그입니다. 리더를 따라잡지 못해 ISR에서 빠진 것은 **몇 번 브로커**의 복제본인가요?

        ```text
        INFO [Partition payments-4 broker=21] Shrinking ISR from 23,22,21 to 21,22. Leader: (highWatermark: 5, endOffset: 7).
        ```
      en: |
        This line comes from a leader's log. **Which broker's** replica fell behind and was removed from the ISR?

        ```text
        INFO [Partition payments-4 broker=21] Shrinking ISR from 23,22,21 to 21,22. Leader: (highWatermark: 5, endOffset: 7).
        ```
    answers: [ "23" ]
    mistakes:
      - when: [ "21" ]
        why:
          ko: "`broker=21`은 이 로그를 남긴 리더입니다."
          en: "`broker=21` is the leader, which wrote this line."
      - when: [ "21,22", "22,21", "21, 22", "22" ]
        why:
          ko: "`to` 뒤는 ISR에 **남은** 브로커입니다. 앞의 목록에만 있는 브로커를 찾으세요."
          en: "The list after `to` shows the brokers that **remain** in the ISR. Look for the broker that appears only in the first list."
    accept: [ "23", "23번 브로커", "Broker 23" ]
    reject: [ "21", "21,22", "4" ]
    solution:
      text:
        ko: "`from` 뒤의 목록(23, 22, 21)과 `to` 뒤의 목록(21, 22)을 비교하면 23이 빠졌습니다. `broker=21`은 이 로그를 남긴 리더입니다."
        en: "Compare the list after `from` (23, 22, 21) with the one after `to` (21, 22): 23 is gone. `broker=21` is the leader that wrote this line."
    source: https://kafka.apache.org/43/design/design/#replication

  - id: storage-with-replicas
    kind: numeric
    level: apply
    objective: replicas-and-isr
    retired: true
    given:
      data: { from: 40, to: 400, step: 40 }
      rf: { pick: [2, 3] }
      brokers: { pick: [4, 5, 6] }
    require: [ "data * rf / brokers != data" ]
    ask:
      ko: |
        복제 계수가 {rf}인 토픽에 프로듀서가 {data} GB를 썼고, 모두 브로커 {brokers}대에 고르게 저장되어 있습니다.
        이 토픽은 브로커 한 대에서 평균 **몇 GB**를 차지하나요?
      en: |
        Producers have written {data} GB to a topic with replication factor {rf}. All of it is kept, spread evenly over {brokers} brokers.
        How many **GB** does the topic take up on one broker, on average?
    answer: data * rf / brokers
    quantity: data-size
    unit: GB
    units: { GB: 1, MB: 0.001, TB: 1000 }
    tolerance: 1%
    mistakes:
      - when: data / brokers
        why:
          ko: "복제 계수를 곱하지 않았습니다. 클러스터 전체에는 데이터의 복제 계수 배가 저장됩니다."
          en: "You left out the replication factor: the cluster stores that many copies."
      - when: data * rf
        why:
          ko: "클러스터 전체의 용량입니다. 브로커 수로 나누세요."
          en: "That is the total for the whole cluster. Divide by the number of brokers."
    accept:
      - { given: { data: 40, rf: 3, brokers: 6 }, text: "20 GB" }
      - { given: { data: 400, rf: 2, brokers: 5 }, text: "160" }
    reject:
      - { given: { data: 40, rf: 3, brokers: 6 }, text: "120" }
      - { given: { data: 400, rf: 2, brokers: 5 }, text: "80" }
    solution:
      text:
        ko: "복제본마다 데이터 전체를 저장합니다."
        en: "Every replica stores all of the data."
      steps:
        - say: { ko: "클러스터 전체", en: "In the whole cluster" }
          name: t
          value: data * rf
          unit: GB
        - say: { ko: "브로커 한 대", en: "On one broker" }
          value: t / brokers
          unit: GB
    source: https://kafka.apache.org/43/design/design/#replication

  - id: not-enough-replicas
    kind: single-choice
    level: analyse
    objective: when-a-write-counts
    retired: true
    ask:
      ko: |
        복제 계수 3, `min.insync.replicas=3`인 토픽이 있습니다. 브로커 한 대를 점검하느라 내리자 `acks=all` 프로듀서가 모두
        `NotEnoughReplicasException`으로 실패합니다. 데이터 안전을 지키면서 점검 중에도 쓰게 하려면 어떻게 해야 하나요?
      en: |
        A topic has replication factor 3 and `min.insync.replicas=3`. When one broker is down for maintenance all producers with `acks=all`
        fail with `NotEnoughReplicasException`. How can you allow writes during maintenance while keeping the data safe?
    choices:
      - text: { ko: "`min.insync.replicas`를 2로 낮춥니다.", en: "Lower `min.insync.replicas` to 2." }
        correct: true
        why:
          ko: "한 대가 빠져도 두 복제본에 기록되어야 성공하므로, 안전성과 가용성의 균형이 맞습니다."
          en: "With one broker down, a write still needs two replicas, which balances durability and availability."
      - text: { ko: "프로듀서의 `acks`를 1로 낮춥니다.", en: "Lower the producers' `acks` to 1." }
        why:
          ko: "쓰기는 되지만, 리더가 꺼지면 응답을 받은 레코드를 잃을 수 있습니다."
          en: "Writes succeed, but acknowledged records can be lost if the leader fails."
      - text: { ko: "프로듀서의 `retries`를 더 늘립니다.", en: "Raise the producers' `retries`." }
        why:
          ko: "브로커가 돌아올 때까지는 몇 번을 재시도해도 실패합니다."
          en: "Until the broker is back every retry fails."
      - text: { ko: "`unclean.leader.election.enable`을 켭니다.", en: "Turn on `unclean.leader.election.enable`." }
        why:
          ko: "리더는 이미 있습니다. 이 설정은 뒤처진 복제본도 리더가 될 수 있게 하여 데이터를 잃을 위험을 키웁니다."
          en: "There is already a leader. This setting lets lagging replicas become leader, which risks data loss."
    source: https://kafka.apache.org/43/configuration/topic-configs/#topicconfigs_min.insync.replicas
