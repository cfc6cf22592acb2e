# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "8.2"
questions:
  - id: exam-complete-the-service
    kind: cloze
    level: apply
    objective: adapt-it
    given:
      host: { from: 21092, to: 28092, step: 1000 }
      inside: { from: 9192, to: 9792, step: 100 }
      peer: { pick: [19092, 39092] }
    ask:
      ko: |
        서비스 `kafka-2`의 일부입니다. 호스트의 클라이언트가 `HOST` 리스너로 레코드를 쓸 수 있도록 `A`와 `B`에 들어갈 포트를 쓰세요.

        ```yaml
        ports: [ "127.0.0.1:{host:raw}:{inside:raw}" ]
        environment:
          KAFKA_LISTENERS: HOST://:A,DOCKER://:{peer:raw},CONTROLLER://:9093
          KAFKA_ADVERTISED_LISTENERS: HOST://localhost:B,DOCKER://kafka-2:{peer:raw}
        ```
      en: |
        This is part of service `kafka-2`. Enter the ports for `A` and `B` that let clients on the host produce through the `HOST` listener.

        ```yaml
        ports: [ "127.0.0.1:{host:raw}:{inside:raw}" ]
        environment:
          KAFKA_LISTENERS: HOST://:A,DOCKER://:{peer:raw},CONTROLLER://:9093
          KAFKA_ADVERTISED_LISTENERS: HOST://localhost:B,DOCKER://kafka-2:{peer:raw}
        ```
    text:
      ko: |
        - `A`에 쓸 포트: [[listen]]
        - `B`에 쓸 포트: [[advertise]]
      en: |
        - Port for `A`: [[listen]]
        - Port for `B`: [[advertise]]
    blanks:
      listen:
        answer: "inside"
        why:
          ko: "브로커는 컨테이너 쪽 포트에서 연결을 받습니다."
          en: "The broker accepts connections on the container's port."
      advertise:
        answer: "host"
        why:
          ko: "호스트의 클라이언트에게는 호스트 쪽 포트를 알려야 합니다."
          en: "Clients on the host must be told the host's port."
    accept:
      - { given: { host: 21092, inside: 9192, peer: 19092 }, listen: "9192", advertise: "21092" }
    reject:
      - { given: { host: 21092, inside: 9192, peer: 19092 }, listen: "9192", advertise: "9192" }
    source: https://docs.docker.com/reference/compose-file/services/#ports

  - id: exam-port-open-to-others
    kind: cloze
    level: apply
    objective: read-compose
    given:
      base: { from: 21000, to: 28000, step: 1000 }
      open: { from: 1, to: 3 }
      asked: { pick: [2, 1, 3] }
    require: [ "asked != open" ]
    ask:
      ko: |
        방화벽이 없는 서버에서 실행할 Compose 파일의 일부입니다.

        ```yaml
        kafka-1:
          ports: [ "{=if(open = 1, '0.0.0.0', '127.0.0.1')}:{=base + 10:raw}:9092" ]
        kafka-2:
          ports: [ "{=if(open = 2, '0.0.0.0', '127.0.0.1')}:{=base + 20:raw}:9094" ]
        kafka-3:
          ports: [ "{=if(open = 3, '0.0.0.0', '127.0.0.1')}:{=base + 30:raw}:9096" ]
        ```
      en: |
        This is part of a Compose file that will run on a server without a firewall.

        ```yaml
        kafka-1:
          ports: [ "{=if(open = 1, '0.0.0.0', '127.0.0.1')}:{=base + 10:raw}:9092" ]
        kafka-2:
          ports: [ "{=if(open = 2, '0.0.0.0', '127.0.0.1')}:{=base + 20:raw}:9094" ]
        kafka-3:
          ports: [ "{=if(open = 3, '0.0.0.0', '127.0.0.1')}:{=base + 30:raw}:9096" ]
        ```
    text:
      ko: |
        - 다른 컴퓨터에서 연결할 수 있는 서버의 포트: [[public]]
        - `kafka-{asked}`의 `KAFKA_LISTENERS`에 있어야 하는 포트: [[inside]]
      en: |
        - Port of the server that other computers can connect to: [[public]]
        - Port that must be in `KAFKA_LISTENERS` of `kafka-{asked}`: [[inside]]
    blanks:
      public:
        answer: "base + 10 * open"
        why:
          ko: "루프백 주소에 묶이지 않은 호스트 포트만 밖에서 닿습니다."
          en: "Only a host port that is not bound to the loopback address can be reached from outside."
      inside:
        answer: "9090 + 2 * asked"
        why:
          ko: "연결은 맨 뒤에 적은 컨테이너 포트로 전달됩니다."
          en: "Connections are forwarded to the container port, which comes last."
    accept:
      - { given: { base: 21000, open: 1, asked: 2 }, public: "21010", inside: "9094" }
    reject:
      - { given: { base: 21000, open: 1, asked: 2 }, public: "9092", inside: "21020" }
    source: https://docs.docker.com/reference/compose-file/services/#ports

  - id: exam-topic-from-variables
    kind: cloze
    level: apply
    objective: map-variables
    given:
      parts: { from: 4, to: 9 }
      other: { from: 10, to: 16 }
      factor: { pick: [2, 3] }
      hours: { from: 24, to: 72, step: 12 }
      minutes: { from: 120, to: 600, step: 60 }
    ask:
      ko: |
        공식 이미지로 실행하는 세 노드의 `environment`에 필수 설정과 함께 아래 줄이 있습니다. 이름만 지정해 토픽을 만듭니다.

        ```yaml
        KAFKA_DEFAULT_PARTITIONS: {other}
        KAFKA_NUM_PARTITIONS: {parts}
        KAFKA_DEFAULT_REPLICATION_FACTOR: {factor}
        KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: {=5 - factor}
        KAFKA_LOG_RETENTION_HOURS: {hours}
        LOG_RETENTION_MINUTES: {minutes}
        ```
      en: |
        Three nodes run the official image. Besides the required settings, their `environment` has these lines. You create a topic, specifying only its name.

        ```yaml
        KAFKA_DEFAULT_PARTITIONS: {other}
        KAFKA_NUM_PARTITIONS: {parts}
        KAFKA_DEFAULT_REPLICATION_FACTOR: {factor}
        KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: {=5 - factor}
        KAFKA_LOG_RETENTION_HOURS: {hours}
        LOG_RETENTION_MINUTES: {minutes}
        ```
    text:
      ko: |
        - 리더를 포함한 이 토픽의 복제본 총수: [[replicas]]
        - 보존 기간(시간): [[hours]]
      en: |
        - Total number of its replicas, leaders included: [[replicas]]
        - Its retention time in hours: [[hours]]
    blanks:
      replicas:
        answer: "parts * factor"
        why:
          ko: "`num.partitions`와 `default.replication.factor`가 되는 변수만 쓰입니다."
          en: "Only the variables that become `num.partitions` and `default.replication.factor` count."
      hours:
        answer: "hours"
        why:
          ko: "`KAFKA_`로 시작하지 않는 변수는 브로커 설정이 되지 않습니다."
          en: "A variable without `KAFKA_` does not become a broker setting."
    accept:
      - { given: { parts: 4, other: 10, factor: 2, hours: 24, minutes: 120 }, replicas: "8", hours: "24" }
    reject:
      - { given: { parts: 4, other: 10, factor: 2, hours: 24, minutes: 120 }, replicas: "8", hours: "2" }
    source: https://github.com/apache/kafka/blob/trunk/docker/examples/README.md
