# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "5.6"
questions:
  - id: exam-two-failure-budgets
    kind: cloze
    level: apply
    objective: majority
    given:
      voters: { pick: [4, 3, 5, 6, 7] }
      factor: { pick: [4, 3, 5, 6] }
      least: { pick: [2, 3] }
      brokers: { from: 7, to: 9 }
    require: [ "factor > least" ]
    ask:
      ko: |
        전용 컨트롤러 {voters}대와 브로커 {brokers}대가 있습니다. 토픽의 복제 계수는 {factor}, `min.insync.replicas`는 {least}입니다. 지금 컨트롤러 한 대와, 이 토픽의 복제본을 가진 브로커 한 대가 점검으로 꺼져 있습니다. 어느 서버가 고장 나든 견딜 수 있는 **추가** 고장은 몇 대까지인가요?
      en: |
        A cluster has {voters} dedicated controllers and {brokers} brokers. A topic has replication factor {factor} and a `min.insync.replicas` of {least}. One controller and one broker with replicas of this topic are down for maintenance. How many **more** can fail, whichever servers they are?
    text:
      ko: |
        - 리더 선출이 계속되어야 할 때, 더 고장 나도 되는 컨트롤러 수: [[controllers]]
        - 모든 파티션이 `acks=all` 쓰기를 받아야 할 때, 더 고장 나도 되는 브로커 수: [[brokers]]
      en: |
        - Controllers, if leaders must still be elected: [[controllers]]
        - Brokers, if every partition must still accept `acks=all`: [[brokers]]
    blanks:
      controllers:
        answer: "ceil(voters / 2) - 2"
        why:
          ko: "꺼진 것까지 포함한 전체 컨트롤러의 과반수가 남아야 합니다."
          en: "A majority of all controllers, counting those that are down, must remain."
      brokers:
        answer: "factor - least - 1"
        why:
          ko: "브로커의 총수가 아니라, 한 파티션에 남는 복제본 수로 정해집니다."
          en: "This depends on the replicas left to one partition, not on the total number of brokers."
    accept:
      - { given: { voters: 4, factor: 4, least: 2, brokers: 7 }, controllers: "0", brokers: "1" }
    reject:
      - { given: { voters: 4, factor: 4, least: 2, brokers: 7 }, controllers: "1", brokers: "2" }
    source: https://kafka.apache.org/43/operations/kraft/#controllers

  - id: exam-safe-broker-to-stop
    kind: cloze
    level: apply
    objective: one-at-a-time
    given:
      safe: { from: 1, to: 5 }
      one: { compute: "safe % 5 + 1" }
      two: { compute: "(safe + 1) % 5 + 1" }
      three: { compute: "(safe + 2) % 5 + 1" }
      down: { compute: "(safe + 3) % 5 + 1" }
      asked: { pick: [1, 2] }
    ask:
      ko: |
        브로커 다섯 대 가운데 브로커 {down}이 꺼져 있는데, 급히 한 대를 더 꺼야 합니다. 컨트롤러는 별도 서버에 있고, 토픽은 `min.insync.replicas=2`입니다.

        ```text
        Partition: 0  Replicas: {one},{down},{two}  Isr: {one},{two}
        Partition: 1  Replicas: {two},{safe},{three}  Isr: {two},{safe},{three}
        Partition: 2  Replicas: {down},{three},{one}  Isr: {three},{one}
        Partition: 3  Replicas: {safe},{one},{two}  Isr: {safe},{one},{two}
        Partition: 4  Replicas: {three},{safe},{one}  Isr: {three},{safe},{one}
        ```
      en: |
        Of five brokers, broker {down} is down, and you urgently need to stop another. The controllers run on separate servers, and the topic has `min.insync.replicas=2`.

        ```text
        Partition: 0  Replicas: {one},{down},{two}  Isr: {one},{two}
        Partition: 1  Replicas: {two},{safe},{three}  Isr: {two},{safe},{three}
        Partition: 2  Replicas: {down},{three},{one}  Isr: {three},{one}
        Partition: 3  Replicas: {safe},{one},{two}  Isr: {safe},{one},{two}
        Partition: 4  Replicas: {three},{safe},{one}  Isr: {three},{safe},{one}
        ```
    text:
      ko: |
        - 실행 중인 브로커 가운데, 꺼도 모든 파티션이 `acks=all` 쓰기를 받는 브로커의 ID: [[safe]]
        - 그 대신 브로커 {=if(asked = 1, one, two)}번을 끄면 그 쓰기를 거절하는 파티션 수: [[blocked]]
      en: |
        - ID of the running broker that can stop with every partition still accepting `acks=all`: [[safe]]
        - Number of partitions that reject such writes if you stop broker {=if(asked = 1, one, two)} instead: [[blocked]]
    blanks:
      safe:
        answer: "safe"
        why:
          ko: "이미 최소 크기인 ISR에 들어 있지 않은 브로커여야 합니다."
          en: "It must not be in any ISR that is already at the minimum size."
      blocked:
        answer: "if(asked = 1, 2, 1)"
        why:
          ko: "ISR에 복제본이 하나만 남는 파티션을 셉니다."
          en: "Count the partitions whose ISR is left with a single replica."
    accept:
      - { given: { safe: 1, asked: 1 }, safe: "1", blocked: "2" }
    reject:
      - { given: { safe: 1, asked: 1 }, safe: "1", blocked: "4" }
    source: https://kafka.apache.org/43/configuration/topic-configs/#topicconfigs_min.insync.replicas

  - id: exam-settings-from-requirements
    kind: cloze
    level: apply
    objective: three-and-two
    given:
      copies: { from: 2, to: 4 }
      down: { from: 1, to: 3 }
    ask:
      ko: |
        노드가 모두 `broker,controller`인 클러스터를 설계합니다. `acks=all`로 성공한 레코드는 언제나 {copies}대 이상에 기록되어 있어야 하고, 어느 노드든 {down}대가 꺼져도 리더 선출과 쓰기가 계속되어야 합니다. 조건을 만족하는 **가장 작은** 값을 쓰세요.
      en: |
        You are designing a cluster in which every node is `broker,controller`. A record acknowledged with `acks=all` must always have been written to at least {copies} nodes, and leader elections and writes must continue with any {down} of the nodes down. Enter the **smallest** values that meet this.
    text:
      ko: |
        - 복제 계수: [[factor]]
        - 노드 수: [[nodes]]
      en: |
        - Replication factor: [[factor]]
        - Number of nodes: [[nodes]]
    blanks:
      factor:
        answer: "copies + down"
        why:
          ko: "노드가 꺼진 뒤에도 최소 ISR 수만큼 복제본이 남아야 합니다."
          en: "After the failures, enough replicas must remain for the minimum ISR size."
      nodes:
        answer: "max(copies + down, 2 * down + 1)"
        why:
          ko: "복제 계수 이상이면서, 꺼진 뒤에도 컨트롤러의 과반수가 남아야 합니다."
          en: "It must cover the replication factor and leave a majority of controllers after the failures."
    accept:
      - { given: { copies: 2, down: 1 }, factor: "3", nodes: "3" }
    reject:
      - { given: { copies: 2, down: 1 }, factor: "2", nodes: "3" }
    source: https://kafka.apache.org/43/configuration/topic-configs/#topicconfigs_min.insync.replicas
