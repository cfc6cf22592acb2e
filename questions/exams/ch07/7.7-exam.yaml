# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "7.7"
questions:
  - id: exam-defaults-on-separate-nodes
    kind: cloze
    level: apply
    objective: partitions-and-copies
    given:
      broker: { from: 7, to: 12 }
      controller: { from: 3, to: 6 }
      factor: { pick: [2, 3] }
      explicit: { from: 13, to: 16 }
    ask:
      ko: |
        브로커 4대와 전용 컨트롤러로 이루어진 Kafka 4.3 클러스터의 설정입니다. `kafka-topics.sh --create`로 토픽을 만들면 리더를 포함해 복제본이 **모두 몇 개** 생기나요?

        ```properties
        # broker.properties
        num.partitions={broker}
        default.replication.factor=4
        ```

        ```properties
        # controller.properties
        num.partitions={controller}
        default.replication.factor={factor}
        ```
      en: |
        A Kafka 4.3 cluster has 4 brokers and dedicated controllers with these settings. **How many replicas in total**, leaders included, does a topic get from `kafka-topics.sh --create`?

        ```properties
        # broker.properties
        num.partitions={broker}
        default.replication.factor=4
        ```

        ```properties
        # controller.properties
        num.partitions={controller}
        default.replication.factor={factor}
        ```
    text:
      ko: |
        - 이름만 지정할 때: [[plain]]
        - `--partitions {explicit}`도 지정할 때: [[explicit]]
      en: |
        - With only a name: [[plain]]
        - With `--partitions {explicit}` as well: [[explicit]]
    blanks:
      plain:
        answer: "controller * factor"
        why:
          ko: "명령으로 만드는 토픽에는 컨트롤러의 기본값이 쓰입니다."
          en: "A topic created by command gets the controllers' defaults."
      explicit:
        answer: "explicit * factor"
        why:
          ko: "명령에 적은 값이 우선하고, 빠진 값만 컨트롤러의 기본값으로 채웁니다."
          en: "The command's value wins, and only what it omits comes from the controllers."
    accept:
      - { given: { broker: 7, controller: 3, factor: 2, explicit: 13 }, plain: "6", explicit: "26" }
    reject:
      - { given: { broker: 7, controller: 3, factor: 2, explicit: 13 }, plain: "28", explicit: "52" }
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_num.partitions

  - id: exam-topic-between-two-changes
    kind: cloze
    level: apply
    objective: defaults-for-new
    given:
      first: { from: 2, to: 4 }
      second: { from: 5, to: 8 }
      third: { from: 9, to: 12 }
      early: { from: 24, to: 48, step: 12 }
      late: { from: 96, to: 144, step: 12 }
      day: { pick: [Tue, Thu] }
    ask:
      ko: |
        노드 하나인 클러스터에서 설정 파일을 고치고 재시작한 기록입니다. 토픽 `tours`는 같은 주 `{day}`에 이름만 지정해 만들었습니다. 토요일에 이 토픽은 어떤 상태인가요?

        ```text
        Mon  num.partitions={first}  log.retention.hours={early}
        Wed  num.partitions={second}  log.retention.hours=72
        Fri  num.partitions={third}  log.retention.hours={late}
        ```
      en: |
        This shows when the file of a single-node cluster was edited and the node restarted. Topic `tours` was created on `{day}` of the same week, with only its name specified. What is its state on Saturday?

        ```text
        Mon  num.partitions={first}  log.retention.hours={early}
        Wed  num.partitions={second}  log.retention.hours=72
        Fri  num.partitions={third}  log.retention.hours={late}
        ```
    text:
      ko: |
        - 파티션 수: [[partitions]]
        - 보존 기간(시간): [[hours]]
      en: |
        - Number of partitions: [[partitions]]
        - Retention time in hours: [[hours]]
    blanks:
      partitions:
        answer: "if(day = 'Tue', first, second)"
        why:
          ko: "파티션 수의 기본값은 토픽을 만들 때만 쓰입니다."
          en: "The default partition count is used only when a topic is created."
      hours:
        answer: "late"
        why:
          ko: "자기 값이 없는 토픽은 브로커의 현재 보존 기간을 따릅니다."
          en: "A topic without its own value follows the broker's current retention."
    accept:
      - { given: { first: 2, second: 5, third: 9, early: 24, late: 96, day: Tue }, partitions: "2", hours: "96" }
    reject:
      - { given: { first: 2, second: 5, third: 9, early: 24, late: 96, day: Tue }, partitions: "2", hours: "24" }
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_num.partitions

  - id: exam-minimum-from-three-places
    kind: cloze
    level: apply
    objective: safe-writes
    given:
      factor: { pick: [5, 6] }
      cluster: { from: 2, to: 4 }
      file: { pick: [3, 1, 2, 4] }
      own: { pick: [4, 1, 2, 3] }
    require: [ "cluster != file", "own != cluster", "own != file" ]
    ask:
      ko: |
        4.3으로 만든 클러스터에서 `kafka-configs.sh --entity-type brokers --entity-default`로 `min.insync.replicas={cluster}`를 설정했습니다. 그 뒤 모든 노드의 파일에 `min.insync.replicas={file}`를 적고 재시작했습니다. 복제 계수가 {factor}인 파티션은 ISR에서 복제본이 **몇 개까지 빠져도** `acks=all` 쓰기를 받나요?
      en: |
        On a cluster created with 4.3, you set `min.insync.replicas={cluster}` with `kafka-configs.sh --entity-type brokers --entity-default`. Later you put `min.insync.replicas={file}` in every node's file and restart. With replication factor {factor}, **how many replicas can leave** a partition's ISR while it still accepts `acks=all`?
    text:
      ko: |
        - 따로 설정한 값이 없는 토픽: [[plain]]
        - `--config min.insync.replicas={own}`로 만든 토픽: [[own]]
      en: |
        - In a topic without overrides: [[plain]]
        - In a topic created with `--config min.insync.replicas={own}`: [[own]]
    blanks:
      plain:
        answer: "factor - cluster"
        why:
          ko: "클러스터에 저장된 기본값이 파일보다 우선합니다."
          en: "The default stored in the cluster overrides the file."
      own:
        answer: "factor - own"
        why:
          ko: "토픽 자체의 값은 크든 작든 기본값보다 우선합니다."
          en: "A topic's own value overrides the default, whether it is higher or lower."
    accept:
      - { given: { factor: 5, cluster: 2, file: 3, own: 4 }, plain: "3", own: "1" }
    reject:
      - { given: { factor: 5, cluster: 2, file: 3, own: 4 }, plain: "2", own: "1" }
    source: https://kafka.apache.org/43/configuration/topic-configs/#topicconfigs_min.insync.replicas
