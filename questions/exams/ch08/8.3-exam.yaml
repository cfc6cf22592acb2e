# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "8.3"
questions:
  - id: exam-tool-inside-a-node
    kind: cloze
    level: analyse
    objective: right-address
    given:
      node: { from: 1, to: 3 }
      one: { from: 2, to: 4 }
      two: { from: 5, to: 7 }
      three: { from: 8, to: 11 }
    ask:
      ko: |
        각 노드는 아래 주소를 알리고 같은 번호의 포트를 엽니다. `LEADS`는 토픽에서 그 노드가 리더인 파티션 수이고, 복제 계수는 3입니다. **컨테이너 `kafka-{node}` 안에서** 프로듀서를 실행하면 몇 개의 파티션에 쓸 수 있나요?

        ```text
        NODE     HOST            DOCKER         LEADS
        kafka-1  localhost:9092  kafka-1:19092  {one}
        kafka-2  localhost:9094  kafka-2:19092  {two}
        kafka-3  localhost:9096  kafka-3:19092  {three}
        ```
      en: |
        Each node advertises these addresses and listens on the same ports. `LEADS` is the number of a topic's partitions that it leads; the replication factor is 3. A producer runs **inside container `kafka-{node}`**. How many partitions can it write to?

        ```text
        NODE     HOST            DOCKER         LEADS
        kafka-1  localhost:9092  kafka-1:19092  {one}
        kafka-2  localhost:9094  kafka-2:19092  {two}
        kafka-3  localhost:9096  kafka-3:19092  {three}
        ```
    text:
      ko: |
        - `localhost:{=9090 + 2 * node:raw}`에 처음 접속할 때: [[host]]
        - `localhost:19092`에 처음 접속할 때: [[docker]]
      en: |
        - Bootstrapping from `localhost:{=9090 + 2 * node:raw}`: [[host]]
        - Bootstrapping from `localhost:19092`: [[docker]]
    blanks:
      host:
        answer: "if(node = 1, one, if(node = 2, two, three))"
        why:
          ko: "리더의 주소를 모두 `localhost`로 안내받으므로 자기 컨테이너의 노드에만 닿습니다."
          en: "Every leader is advertised as `localhost`, so it reaches only the node in its own container."
      docker:
        answer: "one + two + three"
        why:
          ko: "`DOCKER` 리스너에 접속했으므로 어느 컨테이너에서나 통하는 서비스 이름을 안내받습니다."
          en: "It has connected to the `DOCKER` listener, so it is told service names, which work in every container."
    accept:
      - { given: { node: 1, one: 2, two: 5, three: 8 }, host: "2", docker: "15" }
    reject:
      - { given: { node: 1, one: 2, two: 5, three: 8 }, host: "15", docker: "2" }
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_advertised.listeners

  - id: exam-three-failed-nodes
    kind: cloze
    level: analyse
    objective: read-logs
    given:
      memory: { from: 1, to: 5 }
      wrong: { compute: "(memory + 1) % 5 + 1" }
      owner: { compute: "memory % 5 + 1" }
      port: { compute: "(memory + 2) % 5 + 1" }
      slow: { compute: "(memory + 3) % 5 + 1" }
    ask:
      ko: |
        노드가 다섯인 Compose 파일을 고친 뒤의 상태와 오류를 요약했습니다. 서비스 `kafka-N`은 노드 ID가 N이고, 지금까지 볼륨 `data-N`을 써 왔습니다.

        ```text
        kafka-{port}  Created       port is already allocated
        kafka-{memory}  Exited (137)
        kafka-{slow}  Up (health: starting)
        kafka-{wrong}  Exited (1)    Stored node id {owner} doesn't match
                               previous node id {wrong}
        ```
      en: |
        This summarises states and errors after a five-node Compose file was edited. Service `kafka-N` has node ID N and has always used volume `data-N`.

        ```text
        kafka-{port}  Created       port is already allocated
        kafka-{memory}  Exited (137)
        kafka-{slow}  Up (health: starting)
        kafka-{wrong}  Exited (1)    Stored node id {owner} doesn't match
                               previous node id {wrong}
        ```
    text:
      ko: |
        - 메모리 부족을 의심할 노드의 ID: [[memory]]
        - 엉뚱한 서비스에 연결된 볼륨 `data-N`의 N: [[volume]]
      en: |
        - ID of the node that has probably run out of memory: [[memory]]
        - N of the volume `data-N` that is attached to the wrong service: [[volume]]
    blanks:
      memory:
        answer: "memory"
        why:
          ko: "메모리가 모자라 강제 종료된 프로세스는 오류를 남기지 못합니다."
          en: "A process that is killed for lack of memory logs no error."
      volume:
        answer: "owner"
        why:
          ko: "디스크에 저장된 노드 ID가 그 볼륨의 원래 주인입니다."
          en: "The node ID stored on the disk tells whose volume it is."
    accept:
      - { given: { memory: 1 }, memory: "1", volume: "2" }
    reject:
      - { given: { memory: 1 }, memory: "1", volume: "3" }
    source: https://docs.docker.com/reference/cli/docker/compose/logs/

  - id: exam-stop-start-stop
    kind: cloze
    level: analyse
    objective: stop-one-node
    given:
      first: { from: 1, to: 3 }
      second: { compute: "first % 3 + 1" }
      third: { compute: "second % 3 + 1" }
      parts: { from: 4, to: 9 }
    ask:
      ko: |
        세 노드가 모두 `broker,controller`입니다. 토픽의 파티션 {parts}개는 복제 계수가 3입니다. 아래 명령을 실행하면서 사이사이에 복제가 끝나고도 남을 만큼 기다렸습니다. 마지막에 토픽을 `--describe`로 조회해 모든 파티션의 줄을 봅니다.

        ```bash
        docker compose stop kafka-{first}
        docker compose stop kafka-{second}
        docker compose up -d
        docker compose stop kafka-{third}
        ```
      en: |
        All three nodes are `broker,controller`. A topic has {parts} partitions and replication factor 3. You run these commands, leaving ample time for replication after each. Then you `--describe` the topic and look at all its partitions.

        ```bash
        docker compose stop kafka-{first}
        docker compose stop kafka-{second}
        docker compose up -d
        docker compose stop kafka-{third}
        ```
    text:
      ko: |
        - `Replicas` 열에 적힌 ID의 총 개수(중복 포함): [[replicas]]
        - `Isr` 열에 적힌 ID의 총 개수(중복 포함): [[isr]]
      en: |
        - Total number of IDs in the `Replicas` column, counting repeats: [[replicas]]
        - Total number of IDs in the `Isr` column, counting repeats: [[isr]]
    blanks:
      replicas:
        answer: "3 * parts"
        why:
          ko: "멈춘 노드도 `Replicas`에는 그대로 남습니다."
          en: "A stopped node stays in `Replicas`."
      isr:
        answer: "2 * parts"
        why:
          ko: "`up`이 멈춘 노드를 모두 다시 켜므로, 마지막에 멈춘 노드만 빠집니다."
          en: "`up` starts all stopped nodes again, so only the one stopped last is missing."
    accept:
      - { given: { first: 1, parts: 4 }, replicas: "12", isr: "8" }
    reject:
      - { given: { first: 1, parts: 4 }, replicas: "8", isr: "8" }
    source: https://kafka.apache.org/43/operations/kraft/
