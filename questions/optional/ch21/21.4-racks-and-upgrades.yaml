# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "21.4"
objectives:
  racks:
    ko: "서버 랙 하나를 잃어도 견디도록 복제본을 배치할 수 있다."
    en: "Can place replicas so that they survive the loss of a rack."
  rolling:
    ko: "쓰기를 멈추지 않고 브로커를 차례로 재시작할 수 있다."
    en: "Can restart brokers in turn without stopping writes."
  finalize:
    ko: "소프트웨어 교체와 업그레이드 확정을 구분할 수 있다."
    en: "Can tell installing a release from finalizing it."
questions:
  - id: two-zones
    kind: single-choice
    level: analyse
    objective: racks
    ask:
      ko: |
        `min.insync.replicas=2`인 파티션의 복제본이 아래처럼 놓여 있고 모두 ISR에 있습니다. 컨트롤러는 다른 곳에 있습니다. 어느 서버 랙을 잃으면 `acks=all` 쓰기가 계속 거부되나요?

        ```
        broker 1   broker.rack=az-a   leader
        broker 2   broker.rack=az-b
        broker 3   broker.rack=az-b
        ```
      en: |
        A partition with `min.insync.replicas=2` has these replicas, all in sync. The controllers are elsewhere. Losing which rack leaves it refusing `acks=all` writes?

        ```
        broker 1   broker.rack=az-a   leader
        broker 2   broker.rack=az-b
        broker 3   broker.rack=az-b
        ```
    choices:
      - text:
          ko: "`az-b`만"
          en: "Only `az-b`"
        correct: true
        why:
          ko: "복제본이 하나만 남아 최솟값을 채우지 못합니다."
          en: "One replica remains, which is below the minimum."
      - text:
          ko: "`az-a`만"
          en: "Only `az-a`"
        why:
          ko: "리더는 남은 ISR에서 새로 뽑힙니다."
          en: "A new leader is elected from the rest of the ISR."
      - text:
          ko: "둘 중 어느 쪽이든"
          en: "Either of them"
        why:
          ko: "한쪽을 잃었을 때는 복제본이 둘 남습니다."
          en: "The loss of one of them leaves two replicas."
      - text:
          ko: "어느 쪽도 아님"
          en: "Neither of them"
        why:
          ko: "각 경우에 남는 복제본을 세어 보세요."
          en: "Count the replicas that remain in each case."
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#balancing-replicas-across-racks

  - id: existing-topics
    kind: true-false
    level: understand
    objective: racks
    ask:
      ko: "운영 중인 브로커에 `broker.rack`을 설정하고 재시작하면 기존 파티션의 복제본도 서버 랙에 고르게 옮겨진다."
      en: "When you set `broker.rack` on existing brokers and restart them, the replicas of existing partitions are moved to spread over the racks."
    answer: false
    why:
      "true":
        ko: "Kafka는 복제본을 스스로 옮기지 않습니다."
        en: "Kafka never moves replicas by itself."
      "false":
        ko: "새로 배치할 때만 반영되므로 기존 파티션은 재할당해야 합니다."
        en: "It affects only new placements, so existing partitions need a reassignment."
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#balancing-replicas-across-racks

  - id: nearby-replica
    kind: single-choice
    level: apply
    objective: racks
    ask:
      ko: |
        브로커에 `broker.rack`과 아래 설정이 있고, 컨슈머의 `client.rack`도 자기 가용 영역으로 맞췄습니다. 영역 사이의 트래픽 중 무엇이 줄어드나요?

        ```
        replica.selector.class=\
          org.apache.kafka.common.replica.RackAwareReplicaSelector
        ```
      en: |
        The brokers have `broker.rack` and this setting, and each consumer's `client.rack` names its availability zone. Which traffic between zones goes down?

        ```
        replica.selector.class=\
          org.apache.kafka.common.replica.RackAwareReplicaSelector
        ```
    choices:
      - text:
          ko: "컨슈머가 읽어 가는 트래픽"
          en: "What consumers read from brokers"
        correct: true
        why:
          ko: "같은 서버 랙에 있는 ISR의 복제본에서 읽을 수 있습니다."
          en: "They can read from an in-sync replica in their own rack."
      - text:
          ko: "프로듀서가 쓰는 트래픽"
          en: "What producers write"
        why:
          ko: "쓰기는 여전히 리더로 갑니다."
          en: "Writes still go to the leader."
      - text:
          ko: "팔로워가 복제하는 트래픽"
          en: "What followers replicate"
        why:
          ko: "팔로워는 여전히 리더에서 가져옵니다."
          en: "Followers still fetch from the leader."
      - text:
          ko: "컨트롤러가 보내는 메타데이터"
          en: "Metadata that controllers send"
        why:
          ko: "메타데이터 로그와는 무관한 설정입니다."
          en: "The setting has no bearing on the metadata log."
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_replica.selector.class

  - id: too-soon
    kind: single-choice
    level: analyse
    objective: rolling
    ask:
      ko: |
        롤링 재시작 중입니다. 브로커 1을 방금 다시 띄웠고, `min.insync.replicas=2`인 파티션의 상태는 아래와 같습니다. 지금 브로커 2를 정상 종료하면 이 파티션은 어떻게 되나요?

        ```
        Partition: 0  Leader: 2  Replicas: 1,2,3  Isr: 2,3
        ```
      en: |
        During a rolling restart you have just started broker 1 again. A partition with `min.insync.replicas=2` looks like this. What happens to it if you shut down broker 2 cleanly now?

        ```
        Partition: 0  Leader: 2  Replicas: 1,2,3  Isr: 2,3
        ```
    choices:
      - text:
          ko: "`acks=all` 쓰기가 한동안 거부된다."
          en: "It refuses `acks=all` writes for a while."
        correct: true
        why:
          ko: "브로커 1이 따라잡을 때까지 ISR에는 브로커 3만 남습니다."
          en: "Only broker 3 is in the ISR until broker 1 catches up."
      - text:
          ko: "리더가 없어져 읽을 수도 없게 된다."
          en: "It has no leader, and cannot even be read."
        why:
          ko: "ISR에 리더를 넘겨받을 복제본이 있습니다."
          en: "The ISR has a replica that can take over."
      - text:
          ko: "이미 커밋된 레코드 일부가 사라진다."
          en: "It loses some of its committed records."
        why:
          ko: "ISR의 복제본에는 커밋된 레코드가 모두 있습니다."
          en: "Every replica in the ISR has all committed records."
      - text:
          ko: "리더만 바뀌고 쓰기는 계속된다."
          en: "It changes leader, and writes carry on."
        why:
          ko: "프로세스가 떠 있어도 ISR에 들어오기 전에는 세지 않습니다."
          en: "A running broker does not count until it is in the ISR."
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#graceful-shutdown

  - id: clean-shutdown
    kind: multiple-choice
    level: understand
    objective: rolling
    scoring: right-minus-wrong
    ask:
      ko: "브로커를 `kill -9` 대신 SIGTERM으로 종료하면 얻는 것을 모두 고르세요."
      en: "Select everything that you gain by stopping a broker with SIGTERM instead of `kill -9`."
    choices:
      - text:
          ko: "멈추기 전에 리더를 다른 브로커에 넘긴다."
          en: "It hands over leadership before it stops."
        correct: true
        why:
          ko: "컨트롤러가 세션 만료를 기다릴 필요가 없습니다."
          en: "The controller need not wait for its session to expire."
      - text:
          ko: "다음 시작 때 로그 복구를 건너뛴다."
          en: "It skips log recovery at its next start."
        correct: true
        why:
          ko: "로그를 디스크에 쓰고 정상 종료를 표시해 둡니다."
          en: "It flushes its logs, and marks the shutdown as clean."
      - text:
          ko: "복제본이 다른 브로커로 재할당된다."
          en: "Its replicas are reassigned to other brokers."
        why:
          ko: "복제본의 배치는 그대로입니다."
          en: "The placement of replicas stays as it is."
      - text:
          ko: "복제본이 하나뿐인 파티션도 계속 사용할 수 있다."
          en: "Partitions with a single replica stay available."
        why:
          ko: "그런 파티션에는 리더를 넘겨받을 복제본이 없습니다."
          en: "Such a partition has no replica to take over."
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#graceful-shutdown

  - id: upgrade-steps
    kind: ordering
    level: apply
    objective: finalize
    ask:
      ko: "KRaft 클러스터를 새 릴리스로 올리되, 가능한 한 오래 되돌릴 수 있게 하려고 합니다. 순서대로 놓으세요."
      en: "You are upgrading a KRaft cluster, and want to keep the way back open for as long as possible. Put the steps in order."
    items:
      - text:
          ko: "첫 노드를 내려도 되는 상태인지 확인한다."
          en: "Check that it is safe to stop the first node."
        why:
          ko: "이미 여유가 없으면 첫 재시작에서 쓰기가 멈춥니다."
          en: "With nothing to spare, the first restart would stop writes."
      - text:
          ko: "노드를 하나씩 새 소프트웨어로 재시작한다."
          en: "Restart the nodes one by one on the new software."
        why:
          ko: "이 동안에는 두 버전이 함께 동작합니다."
          en: "The two releases run side by side meanwhile."
      - text:
          ko: "새 버전을 실제 부하에서 한동안 지켜본다."
          en: "Watch the new release under real load for a while."
        why:
          ko: "문제가 있으면 아직 옛 소프트웨어로 돌아갈 수 있습니다."
          en: "If there is a problem, you can still go back to the old software."
      - text:
          ko: "`kafka-features.sh`로 메타데이터 버전을 올린다."
          en: "Raise the metadata version with `kafka-features.sh`."
        why:
          ko: "대개 되돌릴 수 없는 단계입니다."
          en: "This step usually cannot be undone."
    source: https://kafka.apache.org/43/getting-started/upgrade/

  - id: not-yet-final
    kind: single-choice
    level: analyse
    objective: finalize
    ask:
      ko: |
        모든 노드의 소프트웨어를 4.0에서 4.3으로 바꾼 뒤 `kafka-features.sh describe`가 아래처럼 나옵니다. 어떤 상태인가요?

        ```
        Feature: metadata.version
          SupportedMaxVersion: 4.3-IV0
          FinalizedVersionLevel: 4.0-IV3
        ```
      en: |
        After you move every node's software from 4.0 to 4.3, `kafka-features.sh describe` shows this. What state is the cluster in?

        ```
        Feature: metadata.version
          SupportedMaxVersion: 4.3-IV0
          FinalizedVersionLevel: 4.0-IV3
        ```
    choices:
      - text:
          ko: "정상이며, 아직 옛 소프트웨어로 돌아갈 수 있다."
          en: "Healthy, and it can still go back to the old software."
        correct: true
        why:
          ko: "확정하기 전에는 메타데이터를 옛 형식으로 기록합니다."
          en: "Until you finalize, metadata is written in the old format."
      - text:
          ko: "정상이며, 한 번 더 재시작하면 저절로 확정된다."
          en: "Healthy, and one more restart will finalize the upgrade."
        why:
          ko: "재시작으로는 이 값이 바뀌지 않습니다."
          en: "No restart changes this level."
      - text:
          ko: "버전이 어긋나 있어 확정할 때까지 쓰기가 거부된다."
          en: "Mismatched, and it refuses writes until you finalize it."
        why:
          ko: "새 소프트웨어는 옛 메타데이터 버전으로도 동작합니다."
          en: "New software works with an older metadata version."
      - text:
          ko: "버전이 어긋나 있어 스토리지를 다시 포맷해야 한다."
          en: "Mismatched, and its storage has to be formatted again."
        why:
          ko: "업그레이드는 기존 데이터를 그대로 씁니다."
          en: "An upgrade keeps using the existing data."
    source: https://kafka.apache.org/43/getting-started/upgrade/
