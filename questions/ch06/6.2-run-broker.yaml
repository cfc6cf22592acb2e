# yaml-language-server: $schema=../schemas/bank.schema.json
section: "6.2"
objectives:
  run-container:
    ko: "공식 이미지로 브로커를 띄우고, 포트와 데이터가 어떻게 되는지 설명할 수 있다."
    en: "Can run a broker from the official image, and explain how its port and data are handled."
  format-and-start:
    ko: "내려받은 Kafka를 포맷하고 시작하며, 시작하지 않는 원인을 찾을 수 있다."
    en: "Can format and start Kafka from the downloaded distribution, and diagnose startup failures."
  reach-it:
    ko: "다른 컴퓨터에서도 접속할 수 있게 주소를 설정할 수 있다."
    en: "Can configure a broker's addresses so that other machines can reach it."
  check-it:
    ko: "알맞은 스크립트로 브로커가 응답하는지 확인할 수 있다."
    en: "Can use the right script to check whether a broker is responding."
questions:
  - id: port-mapping
    kind: single-choice
    level: understand
    objective: run-container
    ask:
      ko: |
        다음 명령에서 `-p 9092:9092`는 어떤 일을 하나요?

        ```bash
        docker run -d --name kafka \
          -p 9092:9092 apache/kafka:4.3.1
        ```
      en: |
        What does `-p 9092:9092` do in this command?

        ```bash
        docker run -d --name kafka \
          -p 9092:9092 apache/kafka:4.3.1
        ```
    choices:
      - text: { ko: "호스트의 포트를 컨테이너의 포트에 연결합니다.", en: "It maps a port on the host to one in the container." }
        correct: true
        why:
          ko: "컨테이너 밖의 클라이언트가 `localhost:9092`로 브로커에 접속할 수 있게 됩니다."
          en: "That is how clients outside the container reach the broker at `localhost:9092`."
      - text: { ko: "브로커가 사용할 리스너 포트를 9092로 바꿉니다.", en: "It sets the broker's listener port to 9092." }
        why:
          ko: "브로커의 포트는 `listeners` 설정이 정합니다. `-p`는 Docker의 포트 연결일 뿐입니다."
          en: "The broker's port is set by `listeners`; `-p` only configures Docker's port forwarding."
      - text: { ko: "브로커와 컨트롤러가 서로 통신할 포트를 엽니다.", en: "It opens the port that the broker and controller talk on." }
        why:
          ko: "한 컨테이너 안의 브로커와 컨트롤러는 포트를 밖으로 열지 않아도 통신합니다."
          en: "Inside one container, they can communicate without any published port."
      - text: { ko: "9092번부터 9092번까지의 파티션을 외부에 공개합니다.", en: "It exposes partitions 9092 to 9092 to external clients." }
        why:
          ko: "숫자는 TCP 포트입니다. 파티션과는 관계가 없습니다."
          en: "The numbers are TCP ports, not partitions."
    source: https://kafka.apache.org/43/getting-started/docker/

  - id: start-from-files
    kind: ordering
    level: apply
    objective: format-and-start
    retired: true
    ask:
      ko: "내려받은 Kafka 4.3을 `kafka-server-start.sh`로 시작하려는 서버에 다음 문제가 **모두** 있습니다. 한 번에 하나만 드러나고, 그것을 고치면 다음 문제가 드러납니다. 드러나는 순서대로 놓으세요."
      en: "You have downloaded Kafka 4.3 and want to start it with `kafka-server-start.sh`. The server has **all** of these problems. Only one shows up at a time; once you fix it, the next appears. Put them in the order in which they appear."
    items:
      - text: { ko: "Java 11이 설치되어 있다.", en: "Java 11 is installed." }
        why:
          ko: "Kafka의 코드가 시작되지도 못합니다. 4.x의 브로커에는 Java 17 이상이 필요합니다."
          en: "Kafka's code cannot even start. Brokers in 4.x need Java 17 or later."
      - text: { ko: "`server.properties`에 `log.retention.hours=7d`라고 적혀 있다.", en: "`server.properties` contains `log.retention.hours=7d`." }
        why:
          ko: "설정을 읽다가 멈춥니다. 데이터 폴더가 어디인지도 설정에 있으므로 이것이 먼저입니다."
          en: "Startup fails while reading the configuration. This happens first because the configuration also says where the data directory is."
      - text: { ko: "데이터 폴더를 포맷하지 않았다.", en: "The data directory has not been formatted." }
        why:
          ko: "폴더에서 `meta.properties`를 찾습니다. 자신이 어느 클러스터의 노드인지 모르면 더 나아가지 않습니다."
          en: "The broker looks for `meta.properties` there. It cannot continue without knowing which cluster it belongs to."
      - text: { ko: "다른 프로그램이 9092번 포트를 쓰고 있다.", en: "Another program is using port 9092." }
        why:
          ko: "포트는 준비가 끝난 뒤에 엽니다. `Address already in use`가 나옵니다."
          en: "Ports are opened only after all of that is done. The error is `Address already in use`."
    source: https://kafka.apache.org/43/getting-started/quickstart/#step-2-start-the-kafka-environment

  - id: format-storage
    kind: command
    level: apply
    objective: format-and-start
    given:
      id: { pick: [ MkU3OEVBNTcwNTJENDM2Qg, 4L6g3nShT-eMCtK--X86sw ] }
    ask:
      ko: |
        클러스터 ID는 `{id}`이고 설정 파일은 `config/server.properties`입니다.
        컨트롤러 한 대로 시작하는 **동적 쿼럼(standalone)** 방식으로 로그 디렉터리를 포맷하는 명령을 작성하세요.
      en: |
        The cluster ID is `{id}` and the configuration file is `config/server.properties`.
        Write the command that formats the log directories as a **standalone** dynamic quorum of one controller.
    answers:
      - kafka-storage.sh format --standalone --cluster-id {id} --config config/server.properties
    optional: [ --ignore-formatted ]
    mistakes:
      - when: { has: [ --cluster-id, --config ], lacks: [ --standalone ] }
        credit: 0.5
        why:
          ko: "`--standalone`이 빠졌습니다. 이 옵션이 있어야 이 노드 하나로 시작하는 동적 쿼럼이 만들어집니다."
          en: "`--standalone` is missing; it creates a dynamic quorum that starts with this one node."
      - when: { lacks: [ --cluster-id ] }
        why:
          ko: "클러스터 ID를 `--cluster-id`(또는 `-t`)로 지정해야 합니다."
          en: "You have to specify the cluster ID with `--cluster-id` (or `-t`)."
    accept:
      - { given: { id: MkU3OEVBNTcwNTJENDM2Qg }, text: "bin/kafka-storage.sh format --standalone -t MkU3OEVBNTcwNTJENDM2Qg -c config/server.properties" }
      - { given: { id: MkU3OEVBNTcwNTJENDM2Qg }, text: "kafka-storage.sh format --config config/server.properties --cluster-id MkU3OEVBNTcwNTJENDM2Qg --standalone" }
    reject:
      - { given: { id: MkU3OEVBNTcwNTJENDM2Qg }, text: "kafka-storage.sh format -t MkU3OEVBNTcwNTJENDM2Qg -c config/server.properties" }
      - { given: { id: MkU3OEVBNTcwNTJENDM2Qg }, text: "kafka-storage.sh format --standalone -c config/server.properties" }
    solution:
      text:
        ko: "`kafka-storage.sh format`에 클러스터 ID(`--cluster-id`)와 설정 파일(`--config`)을 줍니다. `--standalone`은 이 노드를 새 쿼럼의 유일한 투표자로 기록합니다."
        en: "Give `kafka-storage.sh format` the cluster ID (`--cluster-id`) and the configuration file (`--config`). `--standalone` records this node as the only voter of a new quorum."
    source: https://kafka.apache.org/43/getting-started/quickstart/#step-2-start-the-kafka-environment

  - id: not-formatted
    kind: single-choice
    level: analyse
    objective: format-and-start
    ask:
      ko: |
        새 서버에서 `kafka-server-start.sh config/server.properties`를 실행하자마자 다음 오류로 종료됩니다. 무엇을 빠뜨렸을까요?

        ```text
        ERROR Exiting Kafka due to fatal exception
        java.lang.RuntimeException: No readable meta.properties files found.
        ```
      en: |
        On a new host, `kafka-server-start.sh config/server.properties` exits immediately with this error. Which step was missed?

        ```text
        ERROR Exiting Kafka due to fatal exception
        java.lang.RuntimeException: No readable meta.properties files found.
        ```
    choices:
      - text: { ko: "로그 디렉터리를 포맷하는 일", en: "Formatting the log directories" }
        correct: true
        why:
          ko: "포맷할 때 클러스터 ID와 노드 ID를 적은 `meta.properties`가 만들어집니다. KRaft 브로커는 이 파일이 있어야 시작합니다."
          en: "Formatting writes `meta.properties` with the cluster and node IDs, which a KRaft broker needs to start."
      - text: { ko: "ZooKeeper를 먼저 실행하는 일", en: "Starting ZooKeeper first" }
        why:
          ko: "4.0부터 ZooKeeper는 쓰지 않습니다. 메타데이터는 KRaft 컨트롤러가 관리합니다."
          en: "ZooKeeper was removed in 4.0; KRaft controllers manage the metadata."
      - text: { ko: "`meta.properties`를 설정 폴더에 직접 작성하는 일", en: "Writing a `meta.properties` file in the config directory by hand" }
        why:
          ko: "사람이 쓰는 파일이 아닙니다. 포맷 명령이 로그 디렉터리에 만들어 줍니다."
          en: "You do not write this file yourself: formatting creates it in the log directories."
      - text: { ko: "토픽을 하나 이상 미리 만드는 일", en: "Creating at least one topic beforehand" }
        why:
          ko: "토픽은 브로커가 실행된 뒤에 만들 수 있습니다."
          en: "Topics can only be created once a broker is running."
    source: https://kafka.apache.org/43/getting-started/quickstart/#step-2-start-the-kafka-environment

  - id: cluster-id-differs
    kind: single-choice
    level: analyse
    objective: format-and-start
    ask:
      ko: |
        이미 쓰던 로그 디렉터리를 **새로 만든 클러스터 ID**로 다시 포맷하려고 하자 `--ignore-formatted`를 붙였는데도 이런 오류가 납니다.
        알맞은 해석은 무엇인가요?

        ```text
        RuntimeException: Invalid cluster.id in: /var/kafka/meta.properties.
        Expected qLvkrWwrTCmx4qLJIwv6Jw, but read 4TuF-u3PQSGXVvWKZkBnEg
        ```
      en: |
        You try to reformat previously used log directories with a **new cluster ID**. Even with `--ignore-formatted`, you get this error. What does it mean?

        ```text
        RuntimeException: Invalid cluster.id in: /var/kafka/meta.properties.
        Expected qLvkrWwrTCmx4qLJIwv6Jw, but read 4TuF-u3PQSGXVvWKZkBnEg
        ```
    choices:
      - text: { ko: "다른 클러스터의 데이터와 섞이지 않게 막은 것입니다.", en: "Kafka is refusing to mix data from two clusters." }
        correct: true
        why:
          ko: "기존 데이터를 쓰려면 원래 ID를 쓰고, 버려도 되는 데이터라면 디렉터리를 비운 뒤 포맷합니다."
          en: "To keep the data, use its original ID. If you do not need the data, empty the directory and format it again."
      - text: { ko: "디스크가 손상되어 `meta.properties`를 읽지 못한 것입니다.", en: "The disk is damaged and `meta.properties` cannot be read." }
        why:
          ko: "파일은 잘 읽었습니다. 읽은 값(`4TuF…`)이 지정한 값(`qLvk…`)과 다를 뿐입니다."
          en: "The file was read successfully. Its value (`4TuF…`) just differs from the one you specified (`qLvk…`)."
      - text: { ko: "클러스터 ID의 형식이 잘못되어 값을 해석하지 못한 것입니다.", en: "The cluster ID is malformed." }
        why:
          ko: "두 값 모두 올바른 형식입니다. 서로 다르다는 점이 문제입니다."
          en: "Both IDs are well formed. The problem is that they differ."
      - text: { ko: "브로커가 실행 중이라 디렉터리가 잠겨 있는 것입니다.", en: "A running broker has locked the directory." }
        why:
          ko: "잠금 문제였다면 잠긴 파일(`.lock`)에 관한 오류가 나옵니다."
          en: "A lock would lead to an error about the `.lock` file."
    source: https://kafka.apache.org/43/operations/kraft/#provisioning-nodes

  - id: reachable-from-elsewhere
    kind: single-choice
    level: analyse
    objective: reach-it
    ask:
      ko: |
        서버(10.0.0.5)에서 컨테이너를 기본 설정으로 실행했습니다. 그 서버 안에서는 잘 되는데, 다른 PC에서 `10.0.0.5:9092`로 접속한 프로듀서는
        연결한 뒤 곧 `localhost:9092`에 접속할 수 없다는 경고를 반복합니다. 원인은 무엇인가요?
      en: |
        A container runs with default settings on host 10.0.0.5, and clients on that host work fine. A producer on another PC connects to `10.0.0.5:9092` but then keeps warning that it cannot reach `localhost:9092`. Why?
    choices:
      - text: { ko: "브로커가 자기 주소를 `localhost`라고 알립니다.", en: "The broker advertises `localhost`." }
        correct: true
        why:
          ko: "첫 연결 뒤 클라이언트는 브로커가 알려 준 주소로 다시 접속합니다. 다른 PC에서 `localhost`는 그 PC 자신입니다. `10.0.0.5`로 알려 주어야 합니다."
          en: "After the initial connection, clients use the address that the broker advertises, and on another PC `localhost` is that PC itself. The broker has to advertise `10.0.0.5`."
      - text: { ko: "방화벽이 그 PC의 접속을 막습니다.", en: "A firewall is blocking that PC." }
        why:
          ko: "막혀 있었다면 첫 연결부터 실패했을 것입니다."
          en: "In that case, even the initial connection would fail."
      - text: { ko: "그 PC는 `localhost`의 주소를 모릅니다.", en: "That PC cannot resolve `localhost`." }
        why:
          ko: "어느 PC나 알고 있습니다. 다만 자기 자신을 가리키는데, 거기에는 브로커가 없습니다."
          en: "Every PC can resolve it. The name refers to the PC itself, where no broker is running."
      - text: { ko: "컨테이너의 포트가 서버로 이어져 있지 않습니다.", en: "The container's port is not mapped." }
        why:
          ko: "그렇다면 서버 안에서도 접속하지 못합니다."
          en: "In that case, it would not work on the host either."
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_advertised.listeners

  - id: listeners-for-the-network
    kind: config
    level: apply
    objective: reach-it
    scoring: per-line
    ask:
      ko: |
        브로커가 모든 네트워크 인터페이스의 9092 포트에서 `PLAINTEXT`로 받고, 클라이언트에는 `10.0.0.5:9092`로 접속하라고 알려 주게 하려고 합니다.
        `listeners`와 `advertised.listeners` 두 줄을 작성하세요. (컨트롤러 리스너는 생각하지 않습니다.)
      en: |
        A broker should listen with `PLAINTEXT` on port 9092 of all interfaces (`0.0.0.0`) and tell its clients to use `10.0.0.5:9092`.
        Write the `listeners` and `advertised.listeners` lines. (Ignore the controller listener.)
    answers:
      - |
        listeners=PLAINTEXT://0.0.0.0:9092
        advertised.listeners=PLAINTEXT://10.0.0.5:9092
      - |
        listeners=PLAINTEXT://:9092
        advertised.listeners=PLAINTEXT://10.0.0.5:9092
    mistakes:
      - when: { key: advertised.listeners, value: "PLAINTEXT://0.0.0.0:9092" }
        why:
          ko: "`0.0.0.0`은 접속할 수 있는 주소가 아니라서 브로커가 시작하지 못합니다. 클라이언트가 실제로 접속할 주소를 적습니다."
          en: "`0.0.0.0` is not an address that clients can connect to, so the broker refuses to start. Use the address that clients actually connect to."
      - when: { key: listeners, value: "PLAINTEXT://localhost:9092" }
        why:
          ko: "`localhost`로 받으면 다른 컴퓨터에서 접속할 수 없습니다."
          en: "If the broker listens on `localhost`, other machines cannot connect."
    accept:
      - |
        advertised.listeners = PLAINTEXT://10.0.0.5:9092
        listeners = PLAINTEXT://0.0.0.0:9092
    reject:
      - |
        listeners=PLAINTEXT://0.0.0.0:9092
        advertised.listeners=PLAINTEXT://0.0.0.0:9092
      - |
        listeners=PLAINTEXT://localhost:9092
        advertised.listeners=PLAINTEXT://10.0.0.5:9092
    solution:
      text:
        ko: "`listeners`는 연결을 받을 주소라서 `0.0.0.0`을 쓸 수 있습니다. `advertised.listeners`는 클라이언트가 찾아올 주소라서 실제 주소 `10.0.0.5`를 적습니다. 컨트롤러 역할도 하는 노드라면 `listeners`에 `CONTROLLER` 리스너도 남겨 두어야 시작됩니다."
        en: "`listeners` is where the broker accepts connections, so `0.0.0.0` is fine there. `advertised.listeners` is the address that clients are told to use, so it needs the real address, `10.0.0.5`. A node that is also a controller starts only if `listeners` keeps its `CONTROLLER` listener as well."
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_advertised.listeners

  - id: default-port
    kind: short-text
    level: understand
    objective: reach-it
    ask:
      ko: |
        예제 설정 그대로 시작한 브로커의 로그입니다. 프로듀서가 접속할 포트 번호는 무엇인가요?

        ```text
        Awaiting socket connections on 0.0.0.0:9093.  ← CONTROLLER
        Awaiting socket connections on 0.0.0.0:9092.  ← PLAINTEXT
        ```
      en: |
        This is the log of a broker that was started with the sample configuration. Which port do producers connect to?

        ```text
        Awaiting socket connections on 0.0.0.0:9093.  ← CONTROLLER
        Awaiting socket connections on 0.0.0.0:9092.  ← PLAINTEXT
        ```
    answers: [ "9092" ]
    pattern: "localhost:9092"
    mistakes:
      - when: [ "9093" ]
        why:
          ko: "9093은 예제 설정에서 컨트롤러 리스너에 쓰이는 포트입니다."
          en: "9093 is the controller listener's port in the sample configuration."
      - when: [ "2181" ]
        why:
          ko: "2181은 ZooKeeper의 포트입니다. 4.x에서는 쓰지 않습니다."
          en: "2181 was ZooKeeper's port; 4.x does not use it."
    accept: [ "9092", " 9092 ", "9092번", "9092 포트", "9092번 포트", "port 9092", "localhost:9092" ]
    reject: [ "9093", "2181", "8080" ]
    solution:
      text:
        ko: "프로듀서와 컨슈머는 `PLAINTEXT` 리스너의 9092 포트로 접속합니다. 9093의 `CONTROLLER` 리스너는 노드끼리 메타데이터를 주고받는 데 씁니다."
        en: "Producers and consumers connect to the `PLAINTEXT` listener, on port 9092. The `CONTROLLER` listener on 9093 is for metadata traffic between nodes."
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_listeners

  - id: zookeeper-first
    kind: true-false
    level: recall
    objective: format-and-start
    ask:
      ko: "Kafka 4.x의 브로커를 실행하려면 ZooKeeper를 먼저 실행해야 합니다."
      en: "To run a Kafka 4.x broker, ZooKeeper must be started first."
    answer: false
    why:
      "true":
        ko: "4.0에서 ZooKeeper 방식이 제거되었습니다. 메타데이터는 Kafka의 컨트롤러가 KRaft로 관리합니다. ZooKeeper를 쓰는 글은 3.x까지의 자료입니다."
        en: "ZooKeeper mode was removed in 4.0: Kafka's own controllers now manage the metadata with KRaft. Articles that use ZooKeeper describe 3.x or earlier."
      "false":
        ko: "노드 하나가 브로커와 컨트롤러를 겸하면 프로세스 하나로 충분합니다."
        en: "If one node acts as both broker and controller, a single process is enough."
    source: https://kafka.apache.org/43/operations/kraft/

  - id: scripts
    kind: matching
    level: understand
    objective: check-it
    ask:
      ko: "Kafka 4.x를 내려받아 쓰다가 이런 일이 생겼습니다. 다음에 실행할 스크립트를 연결하세요."
      en: "You are working with the downloaded Kafka 4.x distribution. Match each situation to the script you would run next."
    pairs:
      - left: { ko: "클러스터를 하나 더 만들려는데 쓸 클러스터 ID가 없다.", en: "You are setting up another cluster and have no cluster ID for it." }
        right: "`kafka-storage.sh`"
        why:
          ko: "`random-uuid`를 붙이면 새 ID를 만들어 줍니다."
          en: "Its `random-uuid` subcommand generates a new ID."
      - left: { ko: "포맷을 마쳤는데 모든 도구가 `localhost:9092`에 접속하지 못한다.", en: "Formatting is done, but no tool can connect to `localhost:9092`." }
        right: "`kafka-server-start.sh`"
        why:
          ko: "포맷은 폴더를 준비할 뿐입니다. 브로커는 따로 실행해야 합니다."
          en: "Formatting only prepares the directory. You still have to start the broker."
      - left: { ko: "브로커가 실행 중인지는 확인했다. 이제 요청에 응답하는지 보고 싶다.", en: "The broker process is running. Now you want to check whether it responds to requests." }
        right: "`kafka-topics.sh`"
        why:
          ko: "`--list`가 오류 없이 끝나면 브로커가 응답한 것입니다. 목록이 비어 있어도 됩니다."
          en: "If `--list` exits without an error, the broker has responded, even if the list is empty."
    extra:
      - "`kafka-server-stop.sh`"
      - "`zookeeper-server-start.sh`"
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/

  - id: is-it-up
    kind: command
    level: apply
    objective: check-it
    retired: true
    ask:
      ko: "`localhost:9092`의 브로커가 응답하는지 확인하려고 합니다. **토픽 이름을 모두 나열하는** 명령을 작성하세요."
      en: "You want to check whether the broker at `localhost:9092` is responding. Write the command that **lists the names of all topics**."
    answers:
      - kafka-topics.sh --bootstrap-server localhost:9092 --list
    optional: [ --command-config, --exclude-internal ]
    mistakes:
      - when: { has: [ --zookeeper ] }
        why:
          ko: "`--zookeeper`는 3.0에서 이 도구에서 제거되었습니다. `--bootstrap-server`를 씁니다."
          en: "`--zookeeper` was removed from this tool in 3.0. Use `--bootstrap-server`."
      - when: { has: [ --describe ] }
        why:
          ko: "`--describe`는 파티션까지 자세히 보여 줍니다. 이름만 나열할 때는 `--list`입니다."
          en: "`--describe` shows partition details. To list only the names, use `--list`."
      - when: { lacks: [ --bootstrap-server ] }
        why:
          ko: "어느 브로커에 물을지 `--bootstrap-server`로 지정해야 합니다."
          en: "You have to specify the broker with `--bootstrap-server`."
    accept:
      - bin/kafka-topics.sh --list --bootstrap-server localhost:9092
      - docker exec kafka /opt/kafka/bin/kafka-topics.sh --bootstrap-server localhost:9092 --list
    reject:
      - kafka-topics.sh --zookeeper localhost:2181 --list
      - kafka-topics.sh --list
      - kafka-topics.sh --bootstrap-server localhost:9092 --describe
    solution:
      text:
        ko: "`kafka-topics.sh`에 `--bootstrap-server localhost:9092`와 `--list`를 줍니다. 토픽이 없어 아무것도 출력되지 않더라도 오류 없이 끝나면 브로커가 응답한 것입니다."
        en: "Run `kafka-topics.sh` with `--bootstrap-server localhost:9092` and `--list`. If it exits without an error, the broker has responded, even when there are no topics to print."
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#adding-and-removing-topics

  - id: single-node-settings
    kind: cloze
    level: understand
    objective: format-and-start
    ask:
      ko: "노드 하나로 실행하는 `server.properties`의 일부입니다. 빈칸을 채우세요."
      en: "This is part of a `server.properties` for a single node. Fill in the blanks."
    text:
      ko: |
        이 프로세스가 두 역할을 겸하도록 `process.roles` 값을 [[roles]]로 둡니다.
        `node.id`는 클러스터 안에서 [[unique]]. 브로커가 한 대뿐이므로 `offsets.topic.replication.factor`는 [[rf]]이어야 합니다.
      en: |
        For this process to take both roles, set `process.roles` to [[roles]].
        Within the cluster, `node.id` [[unique]]. With a single broker, `offsets.topic.replication.factor` must be [[rf]].
    blanks:
      roles:
        choices: [ "broker,controller", "broker", "controller" ]
        answer: "broker,controller"
        why:
          ko: "한 노드가 브로커와 컨트롤러를 모두 맡습니다(combined)."
          en: "One node acts as both broker and controller (combined mode)."
      unique:
        choices:
          - { ko: "겹치지 않아야 합니다", en: "must be unique" }
          - { ko: "모두 같아야 합니다", en: "must be the same everywhere" }
        answer: { ko: "겹치지 않아야 합니다", en: "must be unique" }
        why:
          ko: "노드를 구별하는 번호이기 때문입니다."
          en: "The ID is what identifies each node."
      rf:
        answer: "1"
        why:
          ko: "기본값 3이면 브로커가 모자라 `__consumer_offsets`를 만들 수 없고, 컨슈머 그룹이 동작하지 않습니다."
          en: "With the default of 3 `__consumer_offsets` replicas, there are too few brokers to create that topic, so consumer groups do not work."
    accept:
      - { roles: "broker,controller", unique: "겹치지 않아야 합니다", rf: "1" }
    reject:
      - { roles: broker, unique: "모두 같아야 합니다", rf: "3" }
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_offsets.topic.replication.factor

  - id: where-the-data-goes
    kind: multiple-choice
    level: apply
    objective: run-container
    scoring: right-minus-wrong
    ask:
      ko: |
        볼륨을 연결하지 않고 `docker run -d --name kafka -p 9092:9092 apache/kafka:4.3.1`로 실행한 브로커에 메시지를 보냈습니다.
        메시지가 **남아 있는** 경우를 모두 고르세요. (보존 기간은 지나지 않았습니다.)
      en: |
        You start a broker without a volume, using `docker run -d --name kafka -p 9092:9092 apache/kafka:4.3.1`, and send it some messages.
        Select all the cases in which the messages are **still there**. (The retention period has not expired.)
    choices:
      - text: { ko: "`docker stop kafka` 뒤에 `docker start kafka`", en: "`docker stop kafka`, then `docker start kafka`" }
        correct: true
        why:
          ko: "컨테이너를 지우지 않았으므로 파일이 그대로입니다."
          en: "The container was not removed, so its files remain."
      - text: "`docker restart kafka`"
        correct: true
        why:
          ko: "같은 컨테이너를 다시 시작할 뿐입니다."
          en: "It is the same container, started again."
      - text: { ko: "컨슈머로 모두 읽은 뒤", en: "After a consumer has read them all" }
        correct: true
        why:
          ko: "읽어도 지워지지 않습니다."
          en: "Reading does not delete records."
      - text: { ko: "`docker rm -f kafka` 뒤에 같은 이름으로 `docker run`", en: "`docker rm -f kafka`, then `docker run` with the same name" }
        why:
          ko: "컨테이너를 지우면 그 안의 데이터도 사라집니다. 이름이 같아도 새 컨테이너입니다. 남기려면 볼륨을 씁니다."
          en: "Removing a container deletes its data, and reusing the name still creates a new container. Use a volume to keep the data."
      - text: { ko: "다른 포트로 두 번째 컨테이너를 `docker run`하여 그쪽에서 조회", en: "In a second container running on another port" }
        why:
          ko: "두 컨테이너는 서로 다른 클러스터이므로 데이터를 공유하지 않습니다."
          en: "The two containers are separate clusters and share no data."
    source: https://kafka.apache.org/43/getting-started/docker/

  - id: nothing-in-the-list
    kind: single-choice
    level: apply
    objective: check-it
    ask:
      ko: |
        브로커를 처음 띄우고 `kafka-topics.sh`로 토픽 목록을 조회했습니다. 명령은 오류 없이 바로 끝났는데 토픽 이름이 하나도 나오지 않습니다. 브로커는 어떤 상태인가요?
      en: |
        You start a broker for the first time and list its topics with `kafka-topics.sh`. The command exits right away without an error, but it prints no topic names. What state is the broker in?
    choices:
      - text: { ko: "요청에 응답하고 있고, 토픽이 아직 없습니다.", en: "It is answering requests and has no topics yet." }
        correct: true
        why: { ko: "목록이 비어 있어도 오류 없이 끝났다면 브로커가 응답한 것입니다.", en: "If the command ends without an error, the broker has answered, even if the list is empty." }
      - text: { ko: "실행 중이지만 데이터 폴더가 포맷되지 않았습니다.", en: "It is running, but its data directory is not formatted." }
        why: { ko: "포맷하지 않은 노드는 시작조차 하지 못합니다.", en: "A node that has not been formatted does not start at all." }
      - text: { ko: "시작 도중에 종료되어 요청을 받지 못했습니다.", en: "It exited during startup and never got the request." }
        why: { ko: "브로커가 응답하지 않았다면 명령이 오류 없이 끝나지 않습니다.", en: "Without a response from the broker, the command would not end cleanly." }
      - text: { ko: "ZooKeeper에 연결되기를 기다리고 있습니다.", en: "It is waiting for a connection to ZooKeeper." }
        why: { ko: "Kafka 4.x는 ZooKeeper를 쓰지 않습니다.", en: "Kafka 4.x does not use ZooKeeper." }
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/
