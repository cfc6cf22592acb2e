# yaml-language-server: $schema=../../schemas/lab.schema.json
id: six-partitions
section: "3.3"
title: { ko: "파티션 6개, 복제 계수 3인 토픽 만들기", en: Create a topic with six partitions and replication factor 3 }
minutes: 10
difficulty: introductory
proves:
  - { ko: "컨슈머를 몇 대까지 늘릴지에 맞춰 파티션 수를 정해 토픽을 만들 수 있다.", en: "Can create a topic with enough partitions for the planned number of consumers." }
  - { ko: "복제 계수를 지정하고 모든 복제본이 ISR에 있는지 확인할 수 있다.", en: "Can set the replication factor and check that every replica is in the ISR." }
cluster: { brokers: 3 }
vars:
  topic: { name: orders }
tasks:
  - id: six-partitions
    points: 2
    ask:
      ko: "토픽 `{topic}`을 **파티션 6개**로 만드세요."
      en: "Create the topic `{topic}` with **6 partitions**."
    command: "kafka-topics.sh --create --topic {topic} --partitions [[6]] --replication-factor [[3]]"
    check:
      topic-partitions: { topic: "{topic}", equals: 6 }
    hints:
      - when: { topic-partitions: { topic: "{topic}", equals: 1 } }
        share: 0
        say:
          ko: "파티션이 1개입니다. `--partitions`를 지정하지 않았거나, 프로듀서가 먼저 메시지를 보내 토픽이 자동 생성되었을 수 있습니다. 파티션은 나중에 늘릴 수도 있습니다."
          en: "The topic has only one partition. Either `--partitions` was left out, or a producer wrote first and the topic was created automatically. You can still add partitions."
      - when: { topic-partitions: { topic: "{topic}", at-least: 7 } }
        share: 0
        say:
          ko: "파티션이 6개보다 많습니다. 파티션 수는 줄일 수 없으므로 토픽을 삭제하고 다시 만드세요."
          en: "There are more than six partitions. The partition count cannot be reduced, so delete the topic and create it again."
      - when: { topic-exists: { topic: "{topic}" } }
        share: 0
        say:
          ko: "토픽은 있지만 파티션 수가 다릅니다. `kafka-topics.sh --describe --topic {topic}`으로 확인해 보세요."
          en: "The topic exists, but has the wrong number of partitions. Check with `kafka-topics.sh --describe --topic {topic}`."
      - when: { topic-exists: { topic: orders } }
        say:
          ko: "`orders` 토픽이 보입니다. 이름 뒤의 접미사까지 포함한 `{topic}`이어야 합니다."
          en: "There is a topic named `orders`. The name must be `{topic}`, including the suffix."
      - say:
          ko: |
            아직 `{topic}` 토픽이 없습니다. 파티션 수와 복제 계수는 토픽을 만들 때 함께 정합니다.

            토픽은 `kafka-topics.sh`로 만듭니다. `kafka-topics.sh --help`에서 토픽을 만드는 옵션을 찾아보세요.

            `kafka-topics.sh --create --topic {topic} --partitions 6`에 복제 계수를 정하는 옵션까지 붙여 실행하세요.
          en: |
            The topic `{topic}` does not exist yet. You set both the partition count and the replication factor when you create it.

            `kafka-topics.sh` creates topics. See `kafka-topics.sh --help` for the options.

            Run `kafka-topics.sh --create --topic {topic} --partitions 6`, adding the option for the replication factor.
    shows:
      ko: "한 그룹에서 컨슈머 6대가 하나씩 맡아 읽을 수 있습니다. `kafka-topics.sh --describe`의 `PartitionCount`가 6입니다."
      en: "Six consumers in a group can each read their own partition: `PartitionCount` in `kafka-topics.sh --describe` is 6."
    objective: read-in-parallel
  - id: three-replicas
    points: 2
    ask:
      ko: "`{topic}`의 모든 파티션에 **복제본 3개**를 두세요."
      en: "Give every partition of `{topic}` **3 replicas**."
    command: { run: "kafka-topics.sh --describe --topic {topic}", completes: false }
    check:
      all:
        - replication-factor: { topic: "{topic}", equals: 3 }
        - in-sync-replicas: { topic: "{topic}", equals: 3 }
    credit:
      - share: 0.4
        when:
          all:
            - replication-factor: { topic: "{topic}", at-least: 2 }
            - not: { replication-factor: { topic: "{topic}", equals: 2 } }
    hints:
      - when: { replication-factor: { topic: "{topic}", equals: 1 } }
        share: 0
        say:
          ko: |
            복제 계수가 1입니다. 브로커 한 대만 멈춰도 데이터를 잃습니다.

            복제 계수는 토픽을 만들 때 정하는 것이 가장 쉽습니다. 아직 비어 있는 토픽이니 지우고 다시 만드세요.
          en: |
            The replication factor is 1, so a single broker failure loses data.

            It is easiest to set when you create the topic. This one is still empty, so delete it and create it again.
      - when: { replication-factor: { topic: "{topic}", equals: 2 } }
        share: 0.25
        say:
          ko: "복제 계수가 2입니다. 한 대가 멈추면 남은 복제본이 하나뿐입니다. 토픽을 지우고 복제 계수를 맞춰 다시 만드세요."
          en: "The replication factor is 2, so only one replica is left when a broker goes down. Delete the topic and create it again with one more replica."
      - when: { replication-factor: { topic: "{topic}", equals: 3 } }
        share: 0.6
        say:
          ko: "복제본은 3개이지만 아직 모두 ISR에 들어오지 않았습니다. 브로커 세 대가 모두 실행 중인지 확인하세요."
          en: "There are three replicas, but not all are in the ISR yet. Check that all three brokers are running."
      - say:
          ko: |
            복제 계수는 파티션 수와 함께 토픽을 만들 때 정합니다.

            어떤 옵션이 있는지 `kafka-topics.sh --help`에서 찾아보세요.

            토픽을 만드는 명령에 `--replication-factor 3`을 붙이면 됩니다.
          en: |
            Like the partition count, the replication factor is set when you create the topic.

            Look for the option in `kafka-topics.sh --help`.

            Add `--replication-factor 3` to the command that creates the topic.
    shows:
      ko: "파티션마다 브로커 세 대에 복제본이 있어, 한 대가 멈춰도 주문이 남습니다. `kafka-topics.sh --describe`의 `Replicas`에서 어느 브로커인지 볼 수 있습니다."
      en: "Each partition has replicas on three brokers, so the orders survive the loss of one. `Replicas` in `kafka-topics.sh --describe` lists the brokers."
    objective: spread-the-load
solution:
  - console: kafka-topics.sh --create --topic {topic} --partitions 6 --replication-factor 3
right:
  - name: an-admin-client-with-configs
    does:
      - create-topic: { topic: "{topic}", partitions: 6, replication-factor: 3, config: { min.insync.replicas: 2 } }
  - name: three-partitions-then-six
    does:
      - console: kafka-topics.sh --create --topic {topic} --partitions 3 --replication-factor 3
      - console: kafka-topics.sh --alter --topic {topic} --partitions 6
  - name: replicas-assigned-by-hand
    does:
      - console: kafka-topics.sh --create --topic {topic} --replica-assignment 1:2:3,2:3:1,3:1:2,1:3:2,2:1:3,3:2:1
  - name: made-wrong-and-made-again
    does:
      - console: kafka-topics.sh --create --topic {topic} --partitions 3 --replication-factor 1
      - delete-topic: { topic: "{topic}" }
      - console: kafka-topics.sh --create --topic {topic} --partitions 6 --replication-factor 3
  - name: replicas-added-afterwards
    does:
      - console: kafka-topics.sh --create --topic {topic} --partitions 6 --replication-factor 1
      - file: { path: plan.json, text: "{{\"version\": 1, \"partitions\": [{{\"topic\": \"{topic}\", \"partition\": 0, \"replicas\": [1, 2, 3]}, {{\"topic\": \"{topic}\", \"partition\": 1, \"replicas\": [2, 3, 1]}, {{\"topic\": \"{topic}\", \"partition\": 2, \"replicas\": [3, 1, 2]}, {{\"topic\": \"{topic}\", \"partition\": 3, \"replicas\": [1, 2, 3]}, {{\"topic\": \"{topic}\", \"partition\": 4, \"replicas\": [2, 3, 1]}, {{\"topic\": \"{topic}\", \"partition\": 5, \"replicas\": [3, 1, 2]}]}" }
      - console: kafka-reassign-partitions.sh --reassignment-json-file plan.json --execute
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 5m }
  - name: in-use-and-a-broker-was-down
    does:
      - console: kafka-topics.sh --create --topic {topic} --partitions 6 --replication-factor 3
      - produce: { topic: "{topic}", records: 60, key: "order-{i}" }
      - stop-broker: 2
      - start-broker: 2
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 5m }
  - name: misnamed-and-made-again
    only: practice
    does:
      - create-topic: { topic: orders, partitions: 6, replication-factor: 3 }
      - create-topic: { topic: "{topic}", partitions: 6, replication-factor: 3 }
wrong:
  - name: replication-factor-one
    does:
      - create-topic: { topic: "{topic}", partitions: 6, replication-factor: 1 }
    fails: three-replicas
    score: [35, 65]
  - name: replication-factor-two
    does:
      - create-topic: { topic: "{topic}", partitions: 6, replication-factor: 2 }
    fails: three-replicas
    score: [45, 75]
  - name: similar-name
    does:
      - create-topic: { topic: "{topic}-typo", partitions: 6, replication-factor: 3 }
    fails: [six-partitions, three-replicas]
    score: [0, 30]
  - name: name-without-suffix
    does:
      - create-topic: { topic: "my-{topic}", partitions: 6, replication-factor: 3 }
    fails: [six-partitions, three-replicas]
    score: [0, 30]
  - name: three-partitions
    does:
      - create-topic: { topic: "{topic}", partitions: 3, replication-factor: 3 }
    fails: six-partitions
    score: [40, 70]
  - name: created-by-a-producer
    does:
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "hello\n" }
    fails: [six-partitions, three-replicas]
    score: [0, 20]
  - name: one-partition-too-many
    does:
      - create-topic: { topic: "{topic}", partitions: 7, replication-factor: 3 }
    fails: six-partitions
    score: [45, 75]
  - name: partitions-and-replicas-swapped
    does:
      - create-topic: { topic: "{topic}", partitions: 3, replication-factor: 2 }
    fails: [six-partitions, three-replicas]
    score: [5, 35]
  - name: replica-out-of-sync
    does:
      - create-topic: { topic: "{topic}", partitions: 6, replication-factor: 3 }
      - stop-broker: { partition-leader: { topic: "{topic}", partition: 0 } }
    fails: three-replicas
    score: [65, 95]
  - name: made-and-deleted
    does:
      - console: kafka-topics.sh --create --topic {topic} --partitions 6 --replication-factor 3
      - delete-topic: { topic: "{topic}" }
    fails: [six-partitions, three-replicas]
    score: [0, 20]
  - name: one-partition-with-two-replicas
    does:
      - console: kafka-topics.sh --create --topic {topic} --partitions 6 --replication-factor 3
      - file: { path: plan.json, text: "{{\"version\": 1, \"partitions\": [{{\"topic\": \"{topic}\", \"partition\": 5, \"replicas\": [1, 2]}]}" }
      - console: kafka-reassign-partitions.sh --reassignment-json-file plan.json --execute
      - wait: { for: { replication-factor: { topic: "{topic}", partition: 5, equals: 2 } }, at-most: 5m }
    fails: three-replicas
    score: [65, 95]
  - name: name-with-a-letter-too-many
    only: practice
    does:
      - create-topic: { topic: "{topic}s", partitions: 6, replication-factor: 3 }
    fails: [six-partitions, three-replicas]
    score: [50, 80]
  - name: bare-name-in-the-singular-with-one-replica
    only: practice
    does:
      - create-topic: { topic: order, partitions: 6, replication-factor: 1 }
    fails: [six-partitions, three-replicas]
    score: [20, 45]
  - name: bare-name
    only: practice
    does:
      - create-topic: { topic: orders, partitions: 6, replication-factor: 3 }
    fails: [six-partitions, three-replicas]
    score: [50, 80]
