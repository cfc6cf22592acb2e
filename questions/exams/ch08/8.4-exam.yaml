# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "8.4"
questions:
  - id: exam-three-topics-one-node-down
    kind: cloze
    level: apply
    objective: during-outage
    given:
      solo: { from: 3, to: 12, step: 3 }
      pair: { from: 6, to: 15, step: 3 }
      full: { from: 3, to: 9, step: 3 }
      least: { pick: [2, 3] }
    ask:
      ko: |
        모두 `broker,controller`인 세 노드에 아래 토픽의 복제본이 토픽마다 고르게 놓여 있습니다. 노드 하나를 멈추고 리더 선출이 끝났습니다. 세 토픽을 통틀어 세어 보세요.

        ```text
        TOPIC  FACTOR  min.insync.replicas  PARTITIONS
        temp   1       1                    {solo}
        cart   2       1                    {pair}
        bill   3       {least}                    {full}
        ```
      en: |
        The replicas of each of these topics are spread evenly over three `broker,controller` nodes. You stop one node, and the leader elections finish. Count across all three topics.

        ```text
        TOPIC  FACTOR  min.insync.replicas  PARTITIONS
        temp   1       1                    {solo}
        cart   2       1                    {pair}
        bill   3       {least}                    {full}
        ```
    text:
      ko: |
        - 리더가 없는 파티션 수: [[offline]]
        - `acks=all`로 쓸 수 있는 파티션 수: [[writable]]
      en: |
        - Number of partitions without a leader: [[offline]]
        - Number of partitions that accept writes with `acks=all`: [[writable]]
    blanks:
      offline:
        answer: "solo / 3"
        why:
          ko: "하나뿐인 복제본이 멈춘 노드에 있던 파티션만 리더를 잃습니다."
          en: "Only partitions whose sole replica is on the stopped node have no leader."
      writable:
        answer: "solo * 2 / 3 + pair + if(least = 2, full, 0)"
        why:
          ko: "리더가 있고, 남은 ISR이 그 토픽의 최솟값 이상이어야 합니다."
          en: "A partition needs a leader and an ISR of at least its topic's minimum size."
    accept:
      - { given: { solo: 3, pair: 6, full: 3, least: 2 }, offline: "1", writable: "11" }
    reject:
      - { given: { solo: 3, pair: 6, full: 3, least: 2 }, offline: "3", writable: "9" }
    source: https://kafka.apache.org/43/configuration/topic-configs/#topicconfigs_min.insync.replicas

  - id: exam-resume-through-another-node
    kind: cloze
    level: apply
    objective: write-and-read
    given:
      sent: { from: 40, to: 90, step: 10 }
      taken: { from: 11, to: 29 }
      more: { from: 3, to: 9 }
    ask:
      ko: |
        세 노드의 클러스터에서 새 토픽에 `localhost:9092`로 {sent}건을 보냈습니다. 그룹 `desk`가 `localhost:9094`로 접속해 처음 {taken}건을 읽고 커밋한 뒤 끝났습니다. 이어서 `localhost:9096`으로 {more}건을 더 보냈습니다. 이제 콘솔 컨슈머를 `--from-beginning`으로 켜면 몇 건이 나오나요?
      en: |
        On a three-node cluster, you send {sent} records to a new topic through `localhost:9092`. Group `desk` connects to `localhost:9094`, reads the first {taken}, commits and exits. Then you send {more} more through `localhost:9096`. How many records does a console consumer with `--from-beginning` print now?
    text:
      ko: |
        - `localhost:9096`에 그룹 `desk`로 접속할 때: [[same]]
        - `localhost:9094`에 새 그룹으로 접속할 때: [[fresh]]
      en: |
        - Connecting to `localhost:9096` as group `desk`: [[same]]
        - Connecting to `localhost:9094` as a new group: [[fresh]]
    blanks:
      same:
        answer: "sent - taken + more"
        why:
          ko: "어느 노드에 접속하든 같은 그룹이고, 커밋한 곳부터 이어 읽습니다."
          en: "It is the same group through any node, and it resumes at its commit."
      fresh:
        answer: "sent + more"
        why:
          ko: "어느 노드를 거쳐 보냈든 같은 토픽에 저장됩니다."
          en: "Records reach the same topic whichever node the producer first contacted."
    accept:
      - { given: { sent: 40, taken: 11, more: 3 }, same: "32", fresh: "43" }
    reject:
      - { given: { sent: 40, taken: 11, more: 3 }, same: "43", fresh: "43" }
    source: https://kafka.apache.org/43/configuration/consumer-configs/#consumerconfigs_bootstrap.servers

  - id: exam-ports-during-an-outage
    kind: cloze
    level: apply
    objective: write-and-read
    given:
      down: { from: 1, to: 3 }
      leader: { compute: "down % 3 + 1" }
      entry: { compute: "leader % 3 + 1" }
      base: { from: 21000, to: 28000, step: 1000 }
    ask:
      ko: |
        노드 1, 2, 3은 호스트에 각각 포트 {=base + 10:raw}, {=base + 20:raw}, {=base + 30:raw}을 알립니다. 노드 하나가 멈춰 파티션이 아래 상태일 때, `--bootstrap-server localhost:{=base + 10 * down:raw},localhost:{=base + 10 * entry:raw}`로 프로듀서를 켭니다.

        ```text
        Partition: 0  Leader: {leader}  Replicas: {down},{leader},{entry}  Isr: {entry},{leader}
        ```
      en: |
        Nodes 1, 2 and 3 advertise ports {=base + 10:raw}, {=base + 20:raw} and {=base + 30:raw} to the host. With one node stopped and the partition in this state, you start a producer with `--bootstrap-server localhost:{=base + 10 * down:raw},localhost:{=base + 10 * entry:raw}`.

        ```text
        Partition: 0  Leader: {leader}  Replicas: {down},{leader},{entry}  Isr: {entry},{leader}
        ```
    text:
      ko: |
        - 처음으로 메타데이터를 받는 포트: [[metadata]]
        - 레코드를 보내는 포트: [[records]]
      en: |
        - Port from which it first gets metadata: [[metadata]]
        - Port to which it sends records: [[records]]
    blanks:
      metadata:
        answer: "base + 10 * entry"
        why:
          ko: "목록에 적은 노드 가운데 살아 있는 쪽이 답합니다."
          en: "The listed node that is still running answers."
      records:
        answer: "base + 10 * leader"
        why:
          ko: "목록에 없더라도 현재 리더에게 직접 보냅니다."
          en: "It sends straight to the current leader, even if that is not in the list."
    accept:
      - { given: { down: 1, base: 21000 }, metadata: "21030", records: "21020" }
    reject:
      - { given: { down: 1, base: 21000 }, metadata: "21030", records: "21030" }
    source: https://kafka.apache.org/43/configuration/consumer-configs/#consumerconfigs_bootstrap.servers

  - id: exam-last-node-two-designs
    kind: cloze
    level: analyse
    objective: during-outage
    given:
      last: { from: 1, to: 3 }
      one: { from: 2, to: 4 }
      two: { from: 5, to: 7 }
      three: { from: 8, to: 11 }
    ask:
      ko: |
        복제 계수가 3인 토픽에서 노드 1, 2, 3이 각각 파티션 {one}개, {two}개, {three}개의 리더이고, 복제본은 모두 ISR에 있습니다. 노드 {last}만 남기고 두 노드가 **동시에** 강제 종료되었습니다. 1분 뒤, 살아 있는 리더가 있는 파티션은 몇 개인가요?
      en: |
        In a topic with replication factor 3, nodes 1, 2 and 3 lead {one}, {two} and {three} partitions, and all replicas are in sync. Two nodes are killed **at the same moment**, leaving only node {last}. After 1 minute, how many partitions have a running leader?
    text:
      ko: |
        - 세 노드가 컨트롤러도 겸할 때: [[combined]]
        - 컨트롤러가 별도 서버에서 정상 동작할 때: [[separate]]
      en: |
        - If the three nodes are also the controllers: [[combined]]
        - If healthy controllers run on separate servers: [[separate]]
    blanks:
      combined:
        answer: "if(last = 1, one, if(last = 2, two, three))"
        why:
          ko: "과반수가 없어 새 리더를 뽑지 못하고, 원래 맡던 파티션만 남습니다."
          en: "Without a majority no leader is elected, so the node keeps only what it already led."
      separate:
        answer: "one + two + three"
        why:
          ko: "컨트롤러가 ISR에 남은 복제본을 리더로 세웁니다."
          en: "The controller makes the replica that is left in the ISR the leader."
    accept:
      - { given: { last: 1, one: 2, two: 5, three: 8 }, combined: "2", separate: "15" }
    reject:
      - { given: { last: 1, one: 2, two: 5, three: 8 }, combined: "0", separate: "15" }
    source: https://kafka.apache.org/43/operations/kraft/#controllers

  - id: exam-reconstruct-the-restarts
    kind: cloze
    level: analyse
    objective: after-outage
    given:
      down: { from: 1, to: 3 }
      step: { pick: [1, 2] }
      back: { compute: "(down + step - 1) % 3 + 1" }
      steady: { compute: "6 - down - back" }
    ask:
      ko: |
        처음에는 모든 파티션을 선호 리더가 맡고 있었습니다. 동료가 노드 하나를 재시작했고, 그 노드가 따라잡은 뒤 다른 노드 하나를 멈췄습니다. 그동안 선호 리더 선출은 없었습니다.

        ```text
        Partition: 0  Leader: {back}  Replicas: {down},{back},{steady}  Isr: {=min(back, steady)},{=max(back, steady)}
        Partition: 1  Leader: {steady}  Replicas: {steady},{down},{back}  Isr: {=min(back, steady)},{=max(back, steady)}
        Partition: 2  Leader: {steady}  Replicas: {back},{steady},{down}  Isr: {=min(back, steady)},{=max(back, steady)}
        Partition: 3  Leader: {steady}  Replicas: {=if(step = 1, back, down)},{steady},{=if(step = 1, down, back)}  Isr: {=min(back, steady)},{=max(back, steady)}
        ```
      en: |
        At first, every partition was led by its preferred leader. A colleague restarted one node and, once it had caught up, stopped another. No preferred leader election has run since.

        ```text
        Partition: 0  Leader: {back}  Replicas: {down},{back},{steady}  Isr: {=min(back, steady)},{=max(back, steady)}
        Partition: 1  Leader: {steady}  Replicas: {steady},{down},{back}  Isr: {=min(back, steady)},{=max(back, steady)}
        Partition: 2  Leader: {steady}  Replicas: {back},{steady},{down}  Isr: {=min(back, steady)},{=max(back, steady)}
        Partition: 3  Leader: {steady}  Replicas: {=if(step = 1, back, down)},{steady},{=if(step = 1, down, back)}  Isr: {=min(back, steady)},{=max(back, steady)}
        ```
    text:
      ko: |
        - 재시작한 노드의 ID: [[restarted]]
        - 지금 선호 리더 선출을 하면 리더가 바뀌는 파티션 수: [[moved]]
      en: |
        - ID of the node that was restarted: [[restarted]]
        - Number of partitions whose leader a preferred election would change now: [[moved]]
    blanks:
      restarted:
        answer: "back"
        why:
          ko: "ISR에는 있지만 자기가 선호 리더인 파티션을 맡지 못한 노드입니다."
          en: "It is in the ISR but does not lead the partitions that prefer it."
      moved:
        answer: "if(step = 1, 2, 1)"
        why:
          ko: "선호 리더가 ISR에 있으면서 아직 리더가 아닌 파티션만 바뀝니다."
          en: "Only those change whose preferred leader is in the ISR but not leading."
    accept:
      - { given: { down: 1, step: 1 }, restarted: "2", moved: "2" }
    reject:
      - { given: { down: 1, step: 1 }, restarted: "1", moved: "3" }
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#balancing-leadership

  - id: exam-copies-after-two-outages
    kind: cloze
    level: analyse
    objective: during-outage
    given:
      first: { from: 1, to: 3 }
      second: { compute: "first % 3 + 1" }
      early: { from: 100, to: 400, step: 50 }
      middle: { from: 21, to: 49 }
      late: { from: 11, to: 19 }
    ask:
      ko: |
        세 노드에 파티션 하나, 복제 계수 3, `min.insync.replicas=2`인 새 토픽이 있습니다. `send N`은 `acks=all`로 N건을 보낸다는 뜻입니다. 단계마다 클러스터가 안정되고 복제가 끝날 때까지 기다렸습니다. 마지막에 각 노드의 볼륨에는 이 토픽의 레코드가 몇 건 있나요?

        ```text
        send {early}
        docker compose stop kafka-{first}
        send {middle}
        docker compose start kafka-{first}
        docker compose stop kafka-{second}
        send {late}
        ```
      en: |
        On three nodes, a new topic has one partition, replication factor 3 and `min.insync.replicas=2`. `send N` sends N records with `acks=all`. After each step you wait for the cluster to settle and replication to finish. How many of the topic's records are in each node's volume at the end?

        ```text
        send {early}
        docker compose stop kafka-{first}
        send {middle}
        docker compose start kafka-{first}
        docker compose stop kafka-{second}
        send {late}
        ```
    text:
      ko: |
        - `kafka-{first}`의 볼륨: [[returned]]
        - `kafka-{second}`의 볼륨: [[stopped]]
      en: |
        - Volume of `kafka-{first}`: [[returned]]
        - Volume of `kafka-{second}`: [[stopped]]
    blanks:
      returned:
        answer: "early + middle + late"
        why:
          ko: "돌아온 노드는 꺼져 있던 동안의 레코드도 복제합니다."
          en: "A node that returns also copies what was written while it was down."
      stopped:
        answer: "early + middle"
        why:
          ko: "멈추기 전까지의 레코드는 모두 그대로 가지고 있습니다."
          en: "It keeps everything that was written before it stopped."
    accept:
      - { given: { first: 1, early: 100, middle: 21, late: 11 }, returned: "132", stopped: "121" }
    reject:
      - { given: { first: 1, early: 100, middle: 21, late: 11 }, returned: "111", stopped: "121" }
    source: https://kafka.apache.org/43/design/design/#replication
