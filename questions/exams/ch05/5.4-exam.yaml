# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "5.4"
questions:
  - id: exam-watermark-after-shrink
    kind: cloze
    level: apply
    objective: when-a-write-counts
    given:
      end: { from: 500, to: 900, step: 10 }
      second: { pick: [12, 18, 44, 56] }
      third: { pick: [31, 25, 37] }
    ask:
      ko: |
        파티션의 복제본마다 로그 끝 오프셋을 적었습니다. 리더는 브로커 1, `Isr`은 `1,2,3`이고 `min.insync.replicas=2`입니다.

        ```text
        broker 1  {end}
        broker 2  {=end - second}
        broker 3  {=end - third}
        broker 4  {=end - 140}
        ```
      en: |
        These are the log end offsets of a partition's replicas. Broker 1 leads, `Isr` is `1,2,3`, and `min.insync.replicas=2`.

        ```text
        broker 1  {end}
        broker 2  {=end - second}
        broker 3  {=end - third}
        broker 4  {=end - 140}
        ```
    text:
      ko: |
        - 리더에는 있지만 컨슈머가 아직 읽을 수 없는 레코드 수: [[waiting]]
        - 오프셋은 그대로인 채 ISR에서 가장 느린 복제본이 빠진 뒤의 하이 워터마크: [[mark]]
      en: |
        - Number of records on the leader that consumers cannot read yet: [[waiting]]
        - High watermark once the slowest member has left the ISR, with these offsets unchanged: [[mark]]
    blanks:
      waiting:
        answer: "max(second, third)"
        why:
          ko: "최소 ISR 수와 상관없이, ISR의 모든 복제본에 있는 레코드만 읽을 수 있습니다."
          en: "Only records on every replica in the ISR can be read, whatever the minimum ISR size."
      mark:
        answer: "end - min(second, third)"
        why:
          ko: "남은 ISR이 모두 도달한 오프셋까지 올라갑니다."
          en: "It rises to the offset that all remaining members of the ISR have reached."
    accept:
      - { given: { end: 500, second: 12, third: 31 }, waiting: "31", mark: "488" }
    reject:
      - { given: { end: 500, second: 12, third: 31 }, waiting: "12", mark: "500" }
    source: https://kafka.apache.org/43/design/design/#replication

  - id: exam-listed-and-rejected
    kind: cloze
    level: apply
    objective: read-the-state
    given:
      least: { pick: [2, 3] }
      second: { from: 1, to: 3 }
      fourth: { pick: [2, 1, 3] }
    ask:
      ko: |
        `min.insync.replicas={least}`인 토픽의 상태입니다. 컨트롤러는 모두 정상입니다.

        ```text
        Partition: 0  Leader: 1  Replicas: 1,2,3  Isr: 1,3
        Partition: 1  Leader: 2  Replicas: 2,3,4  Isr: {=if(second = 1, '2', if(second = 2, '2,3', '2,4,3'))}
        Partition: 2  Leader: 3  Replicas: 3,4,1  Isr: 1,3,4
        Partition: 3  Leader: 4  Replicas: 4,1,2  Isr: {=if(fourth = 1, '4', if(fourth = 2, '1,4', '2,1,4'))}
        Partition: 4  Leader: 1  Replicas: 2,1,4  Isr: 1
        ```
      en: |
        This topic has `min.insync.replicas={least}`. The controllers are all healthy.

        ```text
        Partition: 0  Leader: 1  Replicas: 1,2,3  Isr: 1,3
        Partition: 1  Leader: 2  Replicas: 2,3,4  Isr: {=if(second = 1, '2', if(second = 2, '2,3', '2,4,3'))}
        Partition: 2  Leader: 3  Replicas: 3,4,1  Isr: 1,3,4
        Partition: 3  Leader: 4  Replicas: 4,1,2  Isr: {=if(fourth = 1, '4', if(fourth = 2, '1,4', '2,1,4'))}
        Partition: 4  Leader: 1  Replicas: 2,1,4  Isr: 1
        ```
    text:
      ko: |
        - `--under-replicated-partitions`를 붙이면 나오는 파티션 수: [[listed]]
        - `acks=all` 쓰기를 받는 파티션 수: [[writable]]
      en: |
        - Number of partitions that `--under-replicated-partitions` lists: [[listed]]
        - Number of partitions that accept writes with `acks=all`: [[writable]]
    blanks:
      listed:
        answer: "2 + if(second < 3, 1, 0) + if(fourth < 3, 1, 0)"
        why:
          ko: "`Isr`이 `Replicas`보다 적은 파티션이 모두 나옵니다."
          en: "It lists every partition whose `Isr` is smaller than its `Replicas`."
      writable:
        answer: "1 + if(least = 2, 1, 0) + if(second >= least, 1, 0) + if(fourth >= least, 1, 0)"
        why:
          ko: "리더를 포함한 ISR의 크기가 최솟값 이상이어야 합니다."
          en: "The ISR, including the leader, must have at least the minimum size."
    accept:
      - { given: { least: 2, second: 1, fourth: 2 }, listed: "4", writable: "3" }
    reject:
      - { given: { least: 2, second: 1, fourth: 2 }, listed: "2", writable: "3" }
    source: https://kafka.apache.org/43/configuration/topic-configs/#topicconfigs_min.insync.replicas

  - id: exam-who-stays-in-sync
    kind: cloze
    level: apply
    objective: replicas-and-isr
    given:
      limit: { pick: [20, 10, 45, 60] }
      least: { pick: [2, 3] }
    require: [ "limit > 10 or least = 2" ]
    ask:
      ko: |
        복제 계수가 5인 파티션의 팔로워마다, 뒤처진 레코드 수와 마지막으로 리더를 따라잡은 뒤 지난 시간을 적었습니다. 설정은 `replica.lag.time.max.ms={limit}000`, `min.insync.replicas={least}`입니다. 리더가 방금 이 값으로 ISR을 갱신했습니다.

        ```text
        BROKER  RECORDS_BEHIND  LAST_CAUGHT_UP
        2       900             35 s
        3       400             2 s
        4       950             52 s
        5       700             16 s
        ```
      en: |
        For each follower of a partition with replication factor 5, this shows how many records it lacks and how long ago it was last caught up. The settings are `replica.lag.time.max.ms={limit}000` and `min.insync.replicas={least}`. The leader has just updated the ISR from these values.

        ```text
        BROKER  RECORDS_BEHIND  LAST_CAUGHT_UP
        2       900             35 s
        3       400             2 s
        4       950             52 s
        5       700             16 s
        ```
    text:
      ko: |
        - ISR에 있는 복제본 수: [[size]]
        - 이 상태에서 `acks=all` 쓰기가 기다리는 팔로워 수: [[followers]]
      en: |
        - Number of replicas in the ISR: [[size]]
        - Number of followers that a write with `acks=all` waits for in this state: [[followers]]
    blanks:
      size:
        answer: "2 + if(limit > 16, 1, 0) + if(limit > 35, 1, 0) + if(limit > 52, 1, 0)"
        why:
          ko: "기준은 레코드 수가 아니라 시간이고, 리더도 ISR에 들어갑니다."
          en: "What counts is time, not records, and the leader is in the ISR too."
      followers:
        answer: "1 + if(limit > 16, 1, 0) + if(limit > 35, 1, 0) + if(limit > 52, 1, 0)"
        why:
          ko: "최솟값만 채우는 것이 아니라 ISR의 팔로워를 모두 기다립니다."
          en: "It waits for every follower in the ISR, not just for the minimum."
    accept:
      - { given: { limit: 20, least: 2 }, size: "3", followers: "2" }
    reject:
      - { given: { limit: 20, least: 2 }, size: "3", followers: "1" }
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_replica.lag.time.max.ms
