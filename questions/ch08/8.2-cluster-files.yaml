# yaml-language-server: $schema=../schemas/bank.schema.json
section: "8.2"
objectives:
  get-the-files:
    ko: "구성 파일을 받아 내용을 확인하고 고정된 버전으로 쓸 수 있다."
    en: "Can download a cluster's configuration files, review them and pin their version."
  read-compose:
    ko: "Compose 파일에서 노드, 포트, 볼륨을 읽을 수 있다."
    en: "Can identify the nodes, ports and volumes in a Compose file."
  map-variables:
    ko: "Compose의 환경 변수를 Kafka 설정과 대응시킬 수 있다."
    en: "Can map the environment variables in a Compose file to Kafka settings."
  adapt-it:
    ko: "받은 파일을 자기 환경에 맞게 고치고 검사할 수 있다."
    en: "Can adapt the file to a local environment and validate it."
questions:
  - id: read-the-ports
    kind: cloze
    level: apply
    objective: read-compose
    ask:
      ko: |
        받은 파일의 일부입니다. 세 노드가 이런 식으로 9092, 9094, 9096을 씁니다.

        ```yaml
        kafka-2:
          image: apache/kafka:4.3.1
          ports: [ "127.0.0.1:9094:9094" ]
          volumes: [ "data-2:/var/lib/kafka/data" ]
        ```
      en: |
        This is an excerpt from a downloaded file. Its three nodes publish ports 9092, 9094 and 9096 in the same way.

        ```yaml
        kafka-2:
          image: apache/kafka:4.3.1
          ports: [ "127.0.0.1:9094:9094" ]
          volumes: [ "data-2:/var/lib/kafka/data" ]
        ```
    text:
      ko: "이 노드에는 [[who]] [[port]]번 포트로 접속할 수 있고, 레코드는 이 파일에서 이름이 [[volume]]인 볼륨에 저장됩니다."
      en: "This node can be reached [[who]], on port [[port]], and its records are stored in the volume named [[volume]] in this file."
    blanks:
      who:
        choices:
          - { ko: "같은 컴퓨터에서만", en: "from the same computer only" }
          - { ko: "인터넷 어디서나", en: "from anywhere on the internet" }
          - { ko: "컨테이너 안에서만", en: "from inside the container only" }
        answer: { ko: "같은 컴퓨터에서만", en: "from the same computer only" }
        why: { ko: "앞에 `127.0.0.1`이 있으면 이 컴퓨터에서 온 연결만 받습니다.", en: "The `127.0.0.1` prefix means that only connections from this computer are accepted." }
      port:
        answer: "9094"
        why: { ko: "가운데 숫자가 호스트의 포트입니다.", en: "The middle number is the host port." }
      volume:
        answers: [ data-2 ]
        why: { ko: "콜론 앞이 볼륨의 이름입니다.", en: "The volume name comes before the colon." }
    accept:
      - { who: "같은 컴퓨터에서만", port: "9094", volume: data-2 }
    reject:
      - { who: "인터넷 어디서나", port: "9094", volume: data-2 }
    source: https://docs.docker.com/reference/compose-file/services/#ports

  - id: variable-to-setting
    kind: matching
    level: recall
    objective: map-variables
    ask:
      ko: "구성 파일에 있는 환경 변수입니다. 공식 이미지가 이 값을 어디에 쓰는지 연결하세요."
      en: "These environment variables appear in a cluster's Compose file. Match each to what the official image does with its value."
    pairs:
      - left: "`KAFKA_MIN_INSYNC_REPLICAS`"
        right: { ko: "`server.properties`에 한 줄로 더한다", en: "Adds it to `server.properties` as a setting" }
        why:
          ko: "`KAFKA_`를 떼고 소문자로, 밑줄은 점으로 바꾸어 `min.insync.replicas`가 됩니다."
          en: "Drop `KAFKA_`, convert to lower case and replace underscores with dots to get `min.insync.replicas`."
      - left: "`CLUSTER_ID`"
        right: { ko: "데이터 폴더를 포맷한다", en: "Uses it to format the data directory" }
        why:
          ko: "브로커의 설정이 아닙니다. 모든 노드에서 같아야 합니다."
          en: "It is not a broker setting. It must be the same on all nodes."
      - left: "`KAFKA_HEAP_OPTS`"
        right: { ko: "Java를 실행할 때 넘긴다", en: "Passes it to Java at startup" }
        why:
          ko: "`KAFKA_`로 시작하지만 설정이 아니라 JVM의 메모리 크기입니다."
          en: "Despite the `KAFKA_` prefix, it is not a broker setting. It sets the JVM heap size."
    extra:
      - { ko: "토픽을 만들 때 이름으로 쓴다", en: "Uses it as the name of a new topic" }
    source: https://github.com/apache/kafka/blob/trunk/docker/examples/README.md

  - id: add-a-setting
    kind: short-text
    level: apply
    objective: map-variables
    ask:
      ko: |
        세 노드의 `environment`에 `default.replication.factor`를 3으로 정하는 줄을 넣으려 합니다. 콜론(`:`) **앞에** 쓸 이름은 무엇인가요?
      en: |
        You want to add a line to the `environment` of all three nodes that sets `default.replication.factor` to 3. What name goes **before** the colon (`:`)?
    answers: [ KAFKA_DEFAULT_REPLICATION_FACTOR ]
    case: exact
    mistakes:
      - when: [ default.replication.factor ]
        why:
          ko: "환경 변수로는 전달되지 않습니다. 이미지는 `KAFKA_`로 시작하는 것만 읽습니다."
          en: "That variable would be ignored: the image reads only names that begin with `KAFKA_`."
      - when: [ DEFAULT_REPLICATION_FACTOR ]
        why:
          ko: "앞에 `KAFKA_`가 필요합니다."
          en: "It needs the `KAFKA_` prefix."
    accept: [ KAFKA_DEFAULT_REPLICATION_FACTOR ]
    reject: [ default.replication.factor, DEFAULT_REPLICATION_FACTOR, KAFKA_REPLICATION_FACTOR ]
    solution:
      text:
        ko: "공식 이미지는 `KAFKA_`로 시작하는 환경 변수를 설정으로 바꿉니다. 설정 이름을 대문자로 쓰고 점을 밑줄로 바꾸어 붙이면 `KAFKA_DEFAULT_REPLICATION_FACTOR`입니다."
        en: "The official image turns environment variables that start with `KAFKA_` into settings. Append the name in upper case, with underscores for dots: `KAFKA_DEFAULT_REPLICATION_FACTOR`."
    source: https://github.com/apache/kafka/blob/trunk/docker/examples/README.md

  - id: cluster-id-without-prefix
    kind: single-choice
    level: analyse
    objective: map-variables
    given:
      n: { from: 1, to: 7 }
      r: { from: 0, to: 2 }
      line1: { compute: "if(r = 0, 'CLUSTER_ID: Vnc9Ly6aSXq_PMfFnqrtaw', if(r = 1, 'KAFKA_NUM_IO_THREADS: 4', 'KAFKA_HEAP_OPTS: -Xmx512m'))" }
      line2: { compute: "if(r = 0, 'KAFKA_HEAP_OPTS: -Xmx512m', if(r = 1, 'CLUSTER_ID: Vnc9Ly6aSXq_PMfFnqrtaw', 'KAFKA_NUM_IO_THREADS: 4'))" }
      line3: { compute: "if(r = 0, 'KAFKA_NUM_IO_THREADS: 4', if(r = 1, 'KAFKA_HEAP_OPTS: -Xmx512m', 'CLUSTER_ID: Vnc9Ly6aSXq_PMfFnqrtaw'))" }
    ask:
      ko: |
        Compose 파일의 노드는 모두 공통 환경 변수를 쓰는데, 아래 세 노드만 변수 하나씩을 다른 값으로 덮어썼습니다. 빈 볼륨으로 시작하면 클러스터에 합류하지 못하는 노드는 어느 것일까요?

        | 서비스 | 덮어쓴 변수 |
        |---|---|
        | kafka-{n:raw} | `{line1:raw}` |
        | kafka-{=n + 1:raw} | `{line2:raw}` |
        | kafka-{=n + 2:raw} | `{line3:raw}` |
      en: |
        All nodes in a Compose file share their environment variables, but these three each override one with a different value. Started with empty volumes, which cannot join the cluster?

        | Service | Override |
        |---|---|
        | kafka-{n:raw} | `{line1:raw}` |
        | kafka-{=n + 1:raw} | `{line2:raw}` |
        | kafka-{=n + 2:raw} | `{line3:raw}` |
    choices:
      - text: "`kafka-{=n + r}`"
        correct: true
        why:
          ko: "이 값으로 스토리지를 포맷하므로, 값이 다르면 다른 클러스터의 노드가 됩니다."
          en: "Storage is formatted with this value, so with another one the node belongs to another cluster."
      - text: "`kafka-{=n + (r + 1) % 3}`"
        why:
          ko: "Java가 쓸 메모리 크기이며, 노드마다 달라도 됩니다."
          en: "That tells Java how much memory to use, which may differ between nodes."
      - text: "`kafka-{=n + (r + 2) % 3}`"
        why:
          ko: "브로커 설정 `num.io.threads`가 되며, 노드마다 달라도 됩니다."
          en: "That becomes the broker setting `num.io.threads`, which may differ between nodes."
    source: https://github.com/apache/kafka/blob/trunk/docker/examples/README.md

  - id: latest-tag
    kind: single-choice
    level: analyse
    objective: get-the-files
    ask:
      ko: |
        지난 학기에 잘 되던 실습이 이번 학기에는 모든 수강생의 컴퓨터에서 실패합니다. 파일은 한 글자도 바뀌지 않았습니다. 무엇이 가장 의심스러운가요?

        ```yaml
        image: apache/kafka:latest
        ports: [ "127.0.0.1:9092:9092" ]
        ```
      en: |
        A lab that worked last term now fails for everyone, even though its files have not changed at all. What is the most likely cause?

        ```yaml
        image: apache/kafka:latest
        ports: [ "127.0.0.1:9092:9092" ]
        ```
    choices:
      - text: { ko: "학교에서 이번 학기에 9092번 포트를 막았습니다.", en: "The school has blocked port 9092 this term." }
        why: { ko: "`127.0.0.1`로 여는 포트는 자기 컴퓨터 안에서만 쓰여 학교의 네트워크를 거치지 않습니다.", en: "A port on `127.0.0.1` is local to the computer. Its traffic never reaches the school's network." }
      - text: { ko: "`latest`가 이제 다른 버전을 가리킵니다.", en: "`latest` now points to a different version." }
        correct: true
        why: { ko: "`4.3.1`처럼 버전을 적으면 언제 받아도 같습니다.", en: "If you pin a version such as `4.3.1`, you get the same one whenever you pull it." }
      - text: { ko: "학교에서 이번 학기에 컴퓨터의 IP 주소를 바꾸었습니다.", en: "The school has changed the computers' IP addresses this term." }
        why: { ko: "`127.0.0.1`은 IP 주소가 바뀌어도 언제나 자기 컴퓨터를 가리킵니다.", en: "Whatever a computer's IP address is, `127.0.0.1` always refers to the computer itself." }
      - text: { ko: "지난 학기 파일의 유효 기간이 지났습니다.", en: "Last term's files have expired." }
        why: { ko: "YAML 파일에는 유효 기간이 없습니다.", en: "A YAML file does not expire." }
    source: https://docs.docker.com/reference/compose-file/services/#image

  - id: html-in-yaml
    kind: single-choice
    level: analyse
    objective: get-the-files
    retired: true
    ask:
      ko: |
        GitHub에서 본 구성 파일의 주소를 복사해 `curl -o compose.yaml`로 받았습니다. 실행하면 오류가 나고, 파일의 첫 부분은 이렇습니다. 무엇을 잘못했나요?

        ```text
        <!DOCTYPE html>
        <html lang="en" data-color-mode="auto" …>
        ```
      en: |
        You copied the URL of a file you were viewing on GitHub and downloaded it with `curl -o compose.yaml`. Running it fails, and the file begins like this. What went wrong?

        ```text
        <!DOCTYPE html>
        <html lang="en" data-color-mode="auto" …>
        ```
    choices:
      - text: { ko: "파일 대신 웹 페이지를 받았습니다.", en: "You downloaded a web page, not the file." }
        correct: true
        why: { ko: "Raw 버튼의 주소를 써야 합니다.", en: "Use the URL from the Raw button." }
      - text: { ko: "`curl`이 YAML을 HTML로 바꾸었습니다.", en: "`curl` converted the YAML to HTML." }
        why: { ko: "`curl`은 내용을 바꾸지 않습니다.", en: "`curl` does not modify what it downloads." }
      - text: { ko: "파일 이름을 `.html`로 바꾸면 실행됩니다.", en: "It will run once you rename it to `.html`." }
        why: { ko: "내용이 웹 페이지라서 이름을 바꾸어도 쓸 수 없습니다.", en: "It contains a web page, whatever you name it." }
      - text: { ko: "GitHub에 로그인하지 않아 내용이 암호화되었습니다.", en: "GitHub encrypted it because you were not logged in." }
        why: { ko: "암호화된 내용이 아니라 평범한 웹 페이지입니다.", en: "This is an ordinary web page, not encrypted text." }
    source: https://docs.github.com/en/repositories/working-with-files/using-files/viewing-and-understanding-files

  - id: look-before-you-run
    kind: true-false
    level: understand
    objective: get-the-files
    ask:
      ko: "인터넷에서 받은 Compose 파일은 설정일 뿐이라서, 내용을 보지 않고 실행해도 내 컴퓨터의 파일에는 영향을 주지 못합니다."
      en: "A Compose file from the internet is only configuration, so even if you run it without reviewing it, it cannot affect the files on your computer."
    answer: false
    why:
      "true":
        ko: "`volumes`로 내 폴더를 컨테이너에 마운트해 읽고 고칠 수 있습니다. 이미지와 볼륨을 먼저 확인하세요."
        en: "With `volumes`, it can mount your directories into a container, which can then read and modify them. Check the images and volumes first."
      "false":
        ko: "어떤 이미지를 쓰고 어느 폴더를 마운트하는지 먼저 확인해야 합니다."
        en: "Check which images it uses and which directories it mounts before you run it."
    source: https://docs.docker.com/reference/compose-file/services/#volumes

  - id: check-without-starting
    kind: short-text
    level: apply
    objective: adapt-it
    ask:
      ko: "고친 `compose.yaml`을 **실행하지 않고** 검사해, 변수까지 채운 최종 내용을 출력하는 명령을 쓰세요."
      en: "Write the command that validates an edited `compose.yaml` **without starting anything** and prints it with its variables resolved."
    answers: [ docker compose config, docker compose convert ]
    mistakes:
      - when: [ docker compose up, docker compose up -d ]
        why:
          ko: "`up`은 컨테이너를 실제로 띄웁니다."
          en: "`up` actually starts the containers."
      - when: [ docker compose ps ]
        why:
          ko: "`ps`는 이미 떠 있는 컨테이너를 보여 줍니다."
          en: "`ps` lists containers that are already running."
    accept: [ docker compose config, "docker compose -f compose.yaml config" ]
    reject: [ docker compose up -d, docker compose ps, docker config ]
    solution:
      text:
        ko: "`docker compose config`는 파일을 읽어 검사하고 변수를 채운 결과를 출력할 뿐, 컨테이너를 만들지 않습니다. 들여쓰기 실수를 `up` 전에 찾을 수 있습니다."
        en: "`docker compose config` reads and validates the file and prints it with variables resolved. It creates no containers, so it finds indentation mistakes before `up`."
    source: https://docs.docker.com/reference/cli/docker/compose/config/

  - id: port-already-used
    kind: cloze
    level: apply
    objective: adapt-it
    given:
      old: { pick: [9092, 9094, 9096] }
      new: { from: 21092, to: 39092, step: 2000 }
    ask:
      ko: |
        다른 프로그램이 호스트의 {old:raw} 포트를 쓰고 있어서, 이 노드에는 **호스트의 {new:raw} 포트**로 접속하려고 합니다. `KAFKA_LISTENERS`는 바꾸지 않습니다.

        ```yaml
        ports: [ "127.0.0.1:{old:raw}:{old:raw}" ]
        environment:
          KAFKA_LISTENERS: HOST://:{old:raw},…
          KAFKA_ADVERTISED_LISTENERS: HOST://localhost:{old:raw},…
        ```
      en: |
        Another program on your computer uses port {old:raw}, so you want to reach this node **on host port {new:raw}**. `KAFKA_LISTENERS` stays as it is.

        ```yaml
        ports: [ "127.0.0.1:{old:raw}:{old:raw}" ]
        environment:
          KAFKA_LISTENERS: HOST://:{old:raw},…
          KAFKA_ADVERTISED_LISTENERS: HOST://localhost:{old:raw},…
        ```
    text:
      ko: "`ports`의 두 포트는 앞에서부터 [[host]], [[inner]]이어야 하고, `KAFKA_ADVERTISED_LISTENERS`의 `HOST` 포트는 [[told]]이어야 합니다."
      en: "The two ports in `ports` must be [[host]] and [[inner]], in this order, and the `HOST` port in `KAFKA_ADVERTISED_LISTENERS` must be [[told]]."
    blanks:
      host:
        answer: "new"
        why:
          ko: "앞의 포트가 호스트의 포트입니다."
          en: "The first port is that of the host."
      inner:
        answer: "old"
        why:
          ko: "뒤의 포트는 컨테이너 안에서 브로커가 연결을 받는 포트입니다."
          en: "The second port is where the broker listens inside the container."
      told:
        answer: "new"
        why:
          ko: "클라이언트는 브로커가 알려 준 주소로 다시 접속하므로, 호스트에서 접속할 수 있는 포트여야 합니다."
          en: "Clients reconnect to the address that they are told, so it has to be a port that works on the host."
    accept:
      - { given: { old: 9094, new: 35092 }, host: "35092", inner: "9094", told: "35092" }
    reject:
      - { given: { old: 9094, new: 35092 }, host: "35093", inner: "9095", told: "35093" }
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_advertised.listeners

  - id: count-from-file
    kind: numeric
    level: understand
    objective: read-compose
    given:
      brokers: { from: 3, to: 10 }
    ask:
      ko: |
        구성 파일에 `process.roles`가 `controller`인 서비스 3개와 `broker`인 서비스 {brokers}개가 있습니다. 브로커만 호스트에 포트를 하나씩 열고, 노드마다 이름 있는 볼륨이 하나씩 따로 있습니다.
        이 파일로 띄우면 **이름 있는 볼륨**은 몇 개 생기나요?
      en: |
        A Compose file has 3 services with `process.roles` set to `controller` and {brokers} with it set to `broker`. Only the brokers publish a port, and every node has its own named volume.

        How many **named volumes** are created when you start the cluster?
    answer: 3 + brokers
    quantity: { of: count, unit: volume }
    mistakes:
      - when: brokers
        why:
          ko: "컨트롤러도 메타데이터를 저장할 볼륨을 씁니다."
          en: "Controllers also have volumes, to store their metadata."
    accept:
      - { given: { brokers: 4 }, text: "7개" }
    reject:
      - { given: { brokers: 4 }, text: "4" }
    solution:
      text:
        ko: "볼륨은 노드마다 하나입니다. 컨트롤러도 메타데이터를 저장하므로, 포트를 공개하지 않아도 볼륨은 있습니다."
        en: "There is one volume for each node. Controllers store metadata, so they have a volume even though they publish no port."
      steps:
        - say: { ko: "컨트롤러 + 브로커", en: "Controllers + brokers" }
          value: 3 + brokers
    source: https://docs.docker.com/reference/compose-file/volumes/

  - id: indentation
    kind: single-choice
    level: apply
    objective: adapt-it
    ask:
      ko: |
        노드를 하나 더 넣고 검사하니 이렇게 나옵니다. 무엇을 고쳐야 하나요?

        ```text
        yaml: line 41: found character that cannot start any token
        41 |	kafka-4:
        ```
      en: |
        After you add a node, validation reports this error. What do you need to fix?

        ```text
        yaml: line 41: found character that cannot start any token
        41 |	kafka-4:
        ```
    choices:
      - text: { ko: "이름에서 하이픈을 뺍니다.", en: "Remove the hyphen from the name." }
        why: { ko: "`kafka-1`에도 하이픈이 있지만 문제가 없습니다.", en: "`kafka-1` also has a hyphen and works." }
      - text: { ko: "줄 앞의 탭을 빈칸으로 바꿉니다.", en: "Replace the tab with spaces." }
        correct: true
        why: { ko: "YAML은 들여쓰기에 탭을 허용하지 않습니다.", en: "YAML does not allow tabs for indentation." }
      - text: { ko: "노드는 세 개까지만 넣을 수 있으므로 지웁니다.", en: "Remove the node: three is the maximum." }
        why: { ko: "서비스의 수에는 그런 제한이 없습니다.", en: "There is no such limit." }
      - text: { ko: "이름 뒤에 버전을 적습니다.", en: "Add a version after the name." }
        why: { ko: "버전은 `image`에 적습니다.", en: "The version goes in `image`." }
    source: https://yaml.org/spec/1.2.2/#61-indentation-spaces

  - id: same-network-names
    kind: true-false
    level: understand
    objective: read-compose
    ask:
      ko: "같은 Compose 파일의 컨테이너끼리는 `kafka-2:19092`처럼 서비스 이름으로 접속할 수 있습니다."
      en: "Containers defined in the same Compose file can reach each other by service name, as in `kafka-2:19092`."
    answer: true
    why:
      "true":
        ko: "Compose가 만든 네트워크가 서비스 이름을 주소로 바꾸어 줍니다. 호스트에서는 이 이름을 쓸 수 없습니다."
        en: "The network that Compose creates resolves service names to addresses. These names do not resolve on the host."
      "false":
        ko: "Compose는 프로젝트마다 네트워크를 만들고, 그 안에서는 서비스 이름이 호스트 이름이 됩니다."
        en: "Compose creates a network for each project, and on that network each service name is a hostname."
    source: https://docs.docker.com/compose/how-tos/networking/

  - id: a-mount-to-distrust
    kind: single-choice
    level: analyse
    objective: get-the-files
    given:
      r: { from: 0, to: 2 }
      open: { pick: ["/home", "/etc", "/root", "/srv", "/opt", "/var/log", "/usr/local", "/media", "/boot"] }
      inner: { pick: ["/home", "/etc", "/root", "/srv", "/opt", "/var/log", "/usr/local", "/media", "/boot"] }
      source1: { compute: "if(r = 0, open, if(r = 1, 'data-1', 'cache'))" }
      source2: { compute: "if(r = 0, 'cache', if(r = 1, open, 'data-1'))" }
      source3: { compute: "if(r = 0, 'data-1', if(r = 1, 'cache', open))" }
      to1: { compute: "if(r = 0, '/backup', if(r = 1, '/var/lib/kafka/data', inner))" }
      to2: { compute: "if(r = 0, inner, if(r = 1, '/backup', '/var/lib/kafka/data'))" }
      to3: { compute: "if(r = 0, '/var/lib/kafka/data', if(r = 1, inner, '/backup'))" }
    require: [ "open != inner" ]
    ask:
      ko: |
        인터넷에서 받은 실습 파일을 실행하기 전에 검토하고 있습니다. 이 컨테이너가 읽고 바꿀 수 있게 되는 **내 컴퓨터의 디렉터리**는 어디일까요?

        ```yaml
        kafka-1:
          image: apache/kafka:4.3.1
          volumes:
            - {source1:raw}:{to1:raw}
            - {source2:raw}:{to2:raw}
            - {source3:raw}:{to3:raw}
        ```
      en: |
        You are reviewing a practice file from the internet before running it. Which **directory of your computer** could this container read and change?

        ```yaml
        kafka-1:
          image: apache/kafka:4.3.1
          volumes:
            - {source1:raw}:{to1:raw}
            - {source2:raw}:{to2:raw}
            - {source3:raw}:{to3:raw}
        ```
    choices:
      - text: "`{open}`"
        correct: true
        why:
          ko: "콜론 앞에 볼륨 이름 대신 경로를 쓰면 호스트의 그 디렉터리가 마운트됩니다."
          en: "A path before the colon, in place of the name of a volume, mounts that directory of the host."
      - text: "`{inner}`"
        why:
          ko: "콜론 뒤에 있으므로 컨테이너 안의 경로입니다. 여기에는 이름 있는 볼륨이 마운트됩니다."
          en: "After the colon, it is a path inside the container, where a named volume is mounted."
      - text: "`/backup`"
        why:
          ko: "컨테이너 안에서 보이는 경로이며, 내 컴퓨터의 디렉터리가 아닙니다."
          en: "That is a path inside the container, not a directory of your computer."
      - text: "`/var/lib/kafka/data`"
        why:
          ko: "컨테이너 안의 데이터 디렉터리이고, 내용은 이름 있는 볼륨에 저장됩니다."
          en: "That is the data directory inside the container, kept in a named volume."
    source: https://docs.docker.com/engine/storage/bind-mounts/
