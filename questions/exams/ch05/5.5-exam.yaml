# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "5.5"
questions:
  - id: exam-election-or-reassignment
    kind: cloze
    level: analyse
    objective: balance-leaders
    given:
      busy: { from: 1, to: 4 }
      back: { compute: "busy % 4 + 1" }
      never: { compute: "(busy + 1) % 4 + 1" }
      slow: { compute: "(busy + 2) % 4 + 1" }
    ask:
      ko: |
        브로커 네 대가 모두 실행 중인데 리더가 한 대에 몰려 있습니다. 나머지 브로커가 이 토픽의 리더를 맡게 하려면 각각 무엇이 필요한가요? 브로커의 ID를 쓰세요.

        ```text
        Partition: 0  Leader: {busy}  Replicas: {busy},{never},{back}  Isr: {never},{busy},{back}
        Partition: 1  Leader: {busy}  Replicas: {slow},{busy},{never}  Isr: {busy},{never}
        Partition: 2  Leader: {busy}  Replicas: {back},{busy},{never}  Isr: {busy},{never},{back}
        Partition: 3  Leader: {busy}  Replicas: {busy},{slow},{back}  Isr: {busy},{back}
        ```
      en: |
        All four brokers are running, but one leads everything. What does each of the others need in order to lead a partition of this topic? Enter broker IDs.

        ```text
        Partition: 0  Leader: {busy}  Replicas: {busy},{never},{back}  Isr: {never},{busy},{back}
        Partition: 1  Leader: {busy}  Replicas: {slow},{busy},{never}  Isr: {busy},{never}
        Partition: 2  Leader: {busy}  Replicas: {back},{busy},{never}  Isr: {busy},{never},{back}
        Partition: 3  Leader: {busy}  Replicas: {busy},{slow},{back}  Isr: {busy},{back}
        ```
    text:
      ko: |
        - 지금 선호 리더 선출만 하면 되는 브로커: [[now]]
        - 아무리 기다렸다가 선출해도 소용없고 재할당이 필요한 브로커: [[reorder]]
      en: |
        - Broker that needs only a preferred leader election now: [[now]]
        - Broker that needs a reassignment, however long you wait before the election: [[reorder]]
    blanks:
      now:
        answer: "back"
        why:
          ko: "`Replicas`의 맨 앞에 있고 그 파티션의 ISR에도 있어야 합니다."
          en: "It must be first in `Replicas` and in that partition's ISR."
      reorder:
        answer: "never"
        why:
          ko: "어느 파티션에서도 `Replicas`의 맨 앞이 아니면 선호 리더가 아닙니다."
          en: "A broker that is never first in `Replicas` is not a preferred leader."
    accept:
      - { given: { busy: 1 }, now: "2", reorder: "3" }
    reject:
      - { given: { busy: 1 }, now: "2", reorder: "4" }
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#balancing-leadership

  - id: exam-traffic-across-zones
    kind: numeric
    level: analyse
    objective: who-serves
    given:
      rate: { from: 11, to: 29 }
      producer: { pick: [a, b, c] }
      plain: { pick: [b, a, c] }
    ask:
      ko: |
        파티션의 리더는 영역 `a`에, ISR에 있는 두 팔로워는 영역 `b`와 `c`에 있습니다. 브로커에는 `broker.rack`과 `RackAwareReplicaSelector`가 설정되어 있습니다. 프로듀서가 {rate} GB를 쓰고, 그룹이 서로 다른 두 컨슈머가 이를 모두 읽습니다. 복제까지 포함해 **영역 사이를 오가는** 레코드는 모두 몇 GB인가요?

        ```text
        CLIENT      ZONE  client.rack
        producer    {producer}     -
        consumer-x  c     c
        consumer-y  {plain}     -
        ```
      en: |
        A partition's leader is in zone `a`, and its two in-sync followers are in zones `b` and `c`. The brokers have `broker.rack` and `RackAwareReplicaSelector` set. A producer writes {rate} GB, and two consumers in different groups each read all of it. Including replication, how many GB of records **cross between zones**?

        ```text
        CLIENT      ZONE  client.rack
        producer    {producer}     -
        consumer-x  c     c
        consumer-y  {plain}     -
        ```
    answer: "rate * (2 + if(producer = 'a', 0, 1) + if(plain = 'a', 0, 1))"
    quantity: data-size
    unit: GB
    mistakes:
      - when: "rate * (3 + if(producer = 'a', 0, 1) + if(plain = 'a', 0, 1))"
        why:
          ko: "`client.rack`을 설정한 컨슈머가 어디에서 읽는지 확인하세요."
          en: "Check where a consumer with `client.rack` reads from."
    solution:
      text:
        ko: "두 팔로워가 각각 {rate} GB를 복제합니다. 프로듀서와 `consumer-y`는 리더와 통신하므로, 영역 `a` 밖에 있으면 각각 같은 양이 더해집니다. `consumer-x`는 자기 영역의 팔로워에서 읽습니다."
        en: "Each follower copies {rate} GB. The producer and `consumer-y` talk to the leader, so each adds the same amount if it is outside zone `a`. `consumer-x` reads from the follower in its own zone."
    accept:
      - { given: { rate: 11, producer: a, plain: b }, text: "33" }
    reject:
      - { given: { rate: 11, producer: a, plain: b }, text: "44" }
    source: https://kafka.apache.org/43/configuration/consumer-configs/#consumerconfigs_client.rack

  - id: exam-leaders-after-two-restarts
    kind: cloze
    level: analyse
    objective: preferred-leader
    given:
      first: { from: 1, to: 3 }
      second: { compute: "first % 3 + 1" }
      third: { compute: "second % 3 + 1" }
      one: { from: 3, to: 6 }
      two: { from: 7, to: 10 }
      three: { from: 11, to: 14 }
    ask:
      ko: |
        파티션을 `Replicas`별로 센 표입니다. 처음에는 모두 선호 리더가 리더이고, `auto.leader.rebalance.enable=false`입니다. 브로커 {first}을 재시작해 모든 ISR에 돌아온 것을 확인한 뒤, 브로커 {second}도 똑같이 했습니다.

        ```text
        REPLICAS  PARTITIONS
        {first},{second}       {one}
        {second},{third}       {two}
        {third},{first}       {three}
        ```
      en: |
        This table counts partitions by their `Replicas`. At first, each is led by its preferred leader, and `auto.leader.rebalance.enable=false`. You restart broker {first} and wait until it is back in every ISR, then do the same with broker {second}.

        ```text
        REPLICAS  PARTITIONS
        {first},{second}       {one}
        {second},{third}       {two}
        {third},{first}       {three}
        ```
    text:
      ko: |
        - 지금 브로커 {first}이 리더인 파티션 수: [[first]]
        - 지금 브로커 {third}이 리더인 파티션 수: [[third]]
      en: |
        - Number of partitions that broker {first} leads now: [[first]]
        - Number of partitions that broker {third} leads now: [[third]]
    blanks:
      first:
        answer: "one"
        why:
          ko: "넘겨주었던 파티션은 이어받은 브로커가 멈출 때 다시 넘어옵니다."
          en: "The partitions that it handed over come back when the broker that took them stops."
      third:
        answer: "two + three"
        why:
          ko: "자동 복귀가 꺼져 있으므로 이어받은 파티션도 계속 맡습니다."
          en: "With automatic rebalancing off, it keeps the partitions that it took over."
    accept:
      - { given: { first: 1, one: 3, two: 7, three: 11 }, first: "3", third: "18" }
    reject:
      - { given: { first: 1, one: 3, two: 7, three: 11 }, first: "3", third: "11" }
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_auto.leader.rebalance.enable
