# yaml-language-server: $schema=../schemas/bank.schema.json
section: "5.2"
objectives:
  stores-and-serves:
    ko: "브로커가 하는 일과 하지 않는 일을 구별하고, 메모리를 어떻게 쓰는지 설명할 수 있다."
    en: "Can distinguish what a broker does from what it does not do, and explain how it uses memory."
  identity:
    ko: "브로커의 번호와 클러스터 ID가 맞지 않아 시작하지 못하는 원인을 찾을 수 있다."
    en: "Can diagnose a broker that fails to start because of a mismatched node ID or cluster ID."
  roles:
    ko: "`process.roles`를 읽고 상황에 맞게 정할 수 있다."
    en: "Can read `process.roles` and choose the right value."
  stopping:
    ko: "정상 종료와 강제 종료의 차이를 설명할 수 있다."
    en: "Can explain how a clean shutdown differs from a forced one."
questions:
  - id: only-cancelled-bookings
    kind: single-choice
    level: understand
    objective: stores-and-serves
    ask:
      ko: |
        항공권 예약 토픽의 레코드는 JSON입니다. 환불 팀은 `"status": "CANCELLED"`인 것만 필요합니다. 그래서 나머지 레코드는 브로커에서 필터링해 달라고 요청합니다. 어떻게 답해야 하나요?
      en: |
        The records in a flight bookings topic are JSON. The refund team needs only those with `"status": "CANCELLED"` and asks you to have the brokers filter out the rest. What do you tell them?
    choices:
      - text:
          ko: "브로커는 JSON을 읽을 수 있으니, 토픽 설정에 필터 조건을 추가합니다."
          en: "Brokers can parse JSON, so add the filter to the topic configuration."
        why:
          ko: "그런 토픽 설정은 없습니다. 브로커는 값이 JSON인지도 모릅니다."
          en: "There is no such setting. A broker does not even know that the values are JSON."
      - text:
          ko: "`group.id`를 `CANCELLED`로 하면 됩니다."
          en: "Set `group.id` to `CANCELLED`."
        why:
          ko: "`group.id`는 컨슈머를 묶는 이름일 뿐 레코드를 고르지 않습니다."
          en: "`group.id` is just the name of a group of consumers. It does not select records."
      - text:
          ko: "브로커는 내용을 보지 않으니, 컨슈머가 모두 받아 필터링합니다."
          en: "Brokers do not inspect record contents, so the consumer has to do the filtering."
        correct: true
        why:
          ko: "브로커는 바이트를 받은 그대로 저장하고 보냅니다. 취소만 자주 필요하다면 취소 레코드를 모으는 토픽을 따로 만듭니다."
          en: "Brokers store and serve the bytes exactly as they receive them. If cancellations are needed often, give them their own topic."
      - text:
          ko: "브로커는 레코드를 골라 저장할 수 있으니, 취소된 예약 전용 브로커를 추가합니다."
          en: "Brokers can choose which records to store, so add a broker just for cancellations."
        why:
          ko: "브로커가 맡는 것은 파티션이지 레코드의 종류가 아닙니다."
          en: "Brokers are assigned partitions, not types of records."
    source: https://kafka.apache.org/43/implementation/log/

  - id: work-of-a-broker
    kind: multiple-choice
    level: recall
    objective: stores-and-serves
    scoring: right-minus-wrong
    ask:
      ko: "브로커가 하는 일을 모두 고르세요."
      en: "Select everything that brokers do."
    choices:
      - text:
          ko: "프로듀서의 레코드를 로그의 끝에 덧붙인다."
          en: "Append producers' records to the end of a log."
        correct: true
        why:
          ko: "이미 있는 레코드는 고치지 않고 끝에만 씁니다."
          en: "Brokers only append; they never modify an existing record."
      - text:
          ko: "컨슈머가 요청한 오프셋부터 레코드를 보낸다."
          en: "Serve records from the offset that a consumer requests."
        correct: true
        why:
          ko: "어디부터 읽을지는 컨슈머가 정합니다."
          en: "The consumer decides where to start reading."
      - text:
          ko: "다른 브로커가 리더인 파티션을 복제한다."
          en: "Replicate partitions that other brokers lead."
        correct: true
        why:
          ko: "팔로워로서 하는 일입니다. 그래야 리더가 꺼져도 이어받을 수 있습니다."
          en: "They do this as followers, so that they can take over if the leader fails."
      - text:
          ko: "레코드가 JSON 문법에 맞는지 검사한다."
          en: "Check that records are valid JSON."
        why:
          ko: "브로커는 값을 바이트 배열로만 취급합니다."
          en: "To a broker, values are just bytes."
      - text:
          ko: "모든 그룹이 읽은 레코드를 골라 지운다."
          en: "Delete records once every group has read them."
        why:
          ko: "누가 읽었는지와 관계없이 보존 설정에 따라 지웁니다."
          en: "Brokers delete records according to the retention settings, regardless of who has read them."
      - text:
          ko: "레코드를 보낼 파티션을 프로듀서 대신 고른다."
          en: "Choose the partition for a record on behalf of the producer."
        why:
          ko: "프로듀서가 파티션을 골라 그 리더에게 보냅니다."
          en: "The producer chooses the partition and sends the record to its leader."
    source: https://kafka.apache.org/43/design/design/#replication

  - id: cache-for-late-readers
    kind: numeric
    level: apply
    objective: stores-and-serves
    given:
      rate: { pick: [20, 40, 80] }
      minutes: { pick: [2, 3, 5] }
    ask:
      ko: |
        브로커 한 대에 초당 {rate} MB가 쓰이고, 컨슈머는 많아야 {minutes}분 늦게 읽습니다. 컨슈머가 디스크를 기다리지 않으려면 페이지 캐시가 **몇 GB** 있어야 하나요? (1 GB = 1000 MB)
      en: |
        A broker receives writes at {rate} MB/s, and consumers are at most {minutes} minutes behind. How many **GB** of page cache are needed so that consumers never have to wait for the disk? (1 GB = 1000 MB)
    answer: rate * minutes * 60 / 1000
    quantity: data-size
    unit: GB
    units: { GB: 1, MB: 0.001 }
    tolerance: 1%
    mistakes:
      - when: rate * minutes / 1000
        why:
          ko: "분을 초로 바꾸지 않았습니다."
          en: "Convert the minutes to seconds."
      - when: rate * 60 / 1000
        why:
          ko: "1분 동안의 양입니다. 컨슈머가 뒤처진 시간만큼 필요합니다."
          en: "That is one minute's worth. The cache has to cover the whole time that consumers are behind."
    accept:
      - { given: { rate: 20, minutes: 5 }, text: "6 GB" }
      - { given: { rate: 80, minutes: 3 }, text: "14400 MB" }
    reject:
      - { given: { rate: 20, minutes: 5 }, text: "0.1" }
      - { given: { rate: 80, minutes: 3 }, text: "4.8" }
    solution:
      text:
        ko: "가장 늦은 컨슈머가 읽을 레코드까지 메모리에 있어야 하므로, 최근 {minutes}분 동안 쓴 양이 필요합니다."
        en: "The records that the slowest consumer reads must still be in memory, so the cache must hold the writes of the last {minutes} minutes."
      steps:
        - say: { ko: "{minutes}분 동안 쓰는 양", en: "Written in {minutes} minutes" }
          name: m
          value: rate * minutes * 60
          unit: MB
        - say: { ko: "GB로 환산", en: "In GB" }
          value: m / 1000
          unit: GB
    source: https://kafka.apache.org/43/operations/hardware-and-os/

  - id: hardly-any-free-memory
    kind: single-choice
    level: analyse
    objective: stores-and-serves
    ask:
      ko: |
        지진 조기 경보 서비스의 브로커에서 빈 메모리가 1 GB뿐이라는 알림이 왔습니다. 지연 시간은 평소와 같습니다. 무엇을 해야 하나요?

        ```text
        $ free -g
                       total   used   free   shared  buff/cache   available
        Mem:              64      7      1        0          56          56
        ```
      en: |
        An alert says that a broker for an earthquake early-warning service has only 1 GB of free memory. Latency is normal. What should you do?

        ```text
        $ free -g
                       total   used   free   shared  buff/cache   available
        Mem:              64      7      1        0          56          56
        ```
    choices:
      - text:
          ko: "JVM 힙을 6 GB에서 48 GB로 늘려, 브로커가 메모리를 더 쓰게 합니다."
          en: "Raise the JVM heap from 6 GB to 48 GB, so that the broker has more memory."
        why:
          ko: "힙이 캐시가 쓸 메모리를 차지합니다. 브로커는 레코드를 힙이 아니라 페이지 캐시에 둡니다."
          en: "A larger heap would take memory away from the cache. Brokers keep records in the page cache, not on the heap."
      - text:
          ko: "서버를 재부팅해 캐시를 비웁니다."
          en: "Reboot the server to clear the cache."
        why:
          ko: "캐시를 비우면 디스크에서 읽어야 해서 컨슈머가 느려집니다. 재부팅해도 곧 다시 찹니다."
          en: "With an empty cache, consumers have to wait for the disk, and the cache soon fills up again anyway."
      - text:
          ko: "그대로 두고, 알림의 기준을 `available`로 바꿉니다."
          en: "Leave it, and base the alert on `available` instead."
        correct: true
        why:
          ko: "56 GB는 최근 레코드를 담은 페이지 캐시이고, 필요하면 바로 비워집니다. 남는 메모리를 잘 쓰고 있는 상태입니다."
          en: "The 56 GB is page cache holding recent records, and it is released whenever it is needed. Spare memory is being put to good use."
      - text:
          ko: "더 큰 서버로 옮겨, 브로커가 메모리를 더 쓰게 합니다."
          en: "Move to a larger server, so that the broker has more memory."
        why:
          ko: "쓸 수 있는 메모리(`available`)가 56 GB 남아 있어 부족하지 않습니다."
          en: "56 GB is still `available`, so there is no shortage."
    source: https://kafka.apache.org/43/design/design/#persistence

  - id: a-new-number
    kind: true-false
    level: understand
    objective: identity
    ask:
      ko: |
        서버 번호 체계가 바뀌어, 운영 중이던 브로커의 설정에서 `node.id=3`을 `node.id=103`으로 고치고 재시작했습니다. 이 브로커는 103번으로서 예전 데이터를 이어받습니다.
      en: |
        Your servers are being renumbered, so you change an existing broker's configuration from `node.id=3` to `node.id=103` and restart it. It carries on as broker 103 with its old data.
    answer: false
    why:
      "true":
        ko: "데이터 폴더에는 여전히 노드 ID가 3으로 기록되어 있어 브로커가 시작하지 않습니다. 번호는 한번 정하면 그대로 씁니다."
        en: "The data directory is still marked as belonging to node 3, so the broker does not start. Once assigned, a node ID cannot be changed."
      "false":
        ko: "데이터 폴더에 적힌 번호와 설정이 달라 시작을 거부합니다. 새 번호가 필요하면 빈 폴더로 새 브로커를 만들고 파티션을 옮깁니다."
        en: "The broker refuses to start because the ID in its data directory does not match. To use a new ID, set up a new broker with an empty directory and move the partitions to it."
    source: https://kafka.apache.org/43/operations/kraft/#provisioning-nodes

  - id: why-it-does-not-join
    kind: matching
    level: analyse
    objective: identity
    ask:
      ko: "새로 마련한 서버의 브로커가 클러스터에 합류하지 못합니다. 브로커가 남긴 로그와 원인을 연결하세요."
      en: "Brokers on new servers fail to join the cluster. Match each log message to its cause."
    pairs:
      - left: "`INCONSISTENT_CLUSTER_ID in FETCH response`"
        right:
          ko: "테스트용 클러스터의 ID로 저장 폴더를 포맷했다"
          en: "Its storage was formatted with the test cluster's ID"
        why:
          ko: "컨트롤러가 다른 클러스터의 서버로 보고 거절합니다."
          en: "The controllers treat it as a node from another cluster and reject it."
      - left: "`No readable meta.properties files found.`"
        right:
          ko: "새 디스크를 포맷하지 않고 바로 시작했다"
          en: "It was started on a new disk without formatting its storage"
        why:
          ko: "폴더에 클러스터와 노드를 식별할 정보가 없습니다. `kafka-storage.sh format`을 먼저 실행해야 합니다."
          en: "The directory has no identifying metadata. Run `kafka-storage.sh format` first."
      - left: "`Stored node id 4 doesn't match previous node id 7`"
        right:
          ko: "포맷한 뒤에 설정 파일의 번호를 고쳤다"
          en: "The ID in its configuration was changed after formatting"
        why:
          ko: "폴더에는 4번이라고 적혀 있는데 설정은 7번입니다. 설정을 되돌리거나 빈 폴더를 다시 포맷합니다."
          en: "The directory says 4, but the configuration says 7. Revert the configuration, or format an empty directory."
      - left: "`DUPLICATE_BROKER_REGISTRATION`"
        right:
          ko: "다른 브로커의 설정 파일을 복사하고 번호를 그대로 두었다"
          en: "Its configuration was copied from another broker without changing the ID"
        why:
          ko: "같은 번호의 브로커가 이미 실행 중이라 등록이 거절됩니다."
          en: "A broker with that ID is already running, so the registration is rejected."
    extra:
      - { ko: "`bootstrap.servers`에 적지 않았다", en: "It is not listed in `bootstrap.servers`" }
    source: https://kafka.apache.org/43/operations/kraft/#provisioning-nodes

  - id: storage-for-the-fourth
    kind: command
    level: apply
    objective: identity
    given:
      n: { pick: [4, 5, 6] }
    ask:
      ko: |
        클러스터 ID가 `MkU3OEVBNTcwNTJENDM2Qg`인 클러스터에 {n}번 브로커를 추가하려고 합니다. 컨트롤러는 동적 쿼럼이며 이 브로커는 컨트롤러를 겸하지 않습니다. 설정 파일 `broker-{n:raw}.properties`는 다 썼습니다.
        처음 시작하기 전에 **저장 폴더를 준비하는** 명령을 작성하세요.
      en: |
        You are adding broker {n} to the cluster with ID `MkU3OEVBNTcwNTJENDM2Qg`. The controllers form a dynamic quorum, and this broker is not one of them. Its configuration is in `broker-{n:raw}.properties`.
        Write the command that **prepares its storage** before it starts for the first time.
    answers:
      - kafka-storage.sh format --cluster-id MkU3OEVBNTcwNTJENDM2Qg --config broker-{n:raw}.properties
      - kafka-storage.sh format -t MkU3OEVBNTcwNTJENDM2Qg -c broker-{n:raw}.properties
      - kafka-storage.sh format --cluster-id MkU3OEVBNTcwNTJENDM2Qg -c broker-{n:raw}.properties
      - kafka-storage.sh format -t MkU3OEVBNTcwNTJENDM2Qg --config broker-{n:raw}.properties
      - kafka-storage.sh format --cluster-id MkU3OEVBNTcwNTJENDM2Qg --config broker-{n:raw}.properties -N
      - kafka-storage.sh format -t MkU3OEVBNTcwNTJENDM2Qg -c broker-{n:raw}.properties -N
    optional: [ --ignore-formatted, -g, --no-initial-controllers ]
    mistakes:
      - when: { tool: kafka-server-start.sh }
        why:
          ko: "포맷하지 않은 폴더로는 시작할 수 없습니다. 먼저 `kafka-storage.sh`를 씁니다."
          en: "A broker cannot start with unformatted storage. Run `kafka-storage.sh` first."
      - when: { lacks: [ --cluster-id, -t ] }
        why:
          ko: "합류할 클러스터의 ID를 지정해야 합니다."
          en: "You have to specify which cluster the broker will join."
    accept:
      - { given: { n: 4 }, text: "bin/kafka-storage.sh format -t MkU3OEVBNTcwNTJENDM2Qg -c broker-4.properties" }
      - { given: { n: 5 }, text: "kafka-storage.sh format --config broker-5.properties --cluster-id MkU3OEVBNTcwNTJENDM2Qg" }
      - { given: { n: 6 }, text: "kafka-storage.sh format -t MkU3OEVBNTcwNTJENDM2Qg -c broker-6.properties --no-initial-controllers" }
      - { given: { n: 6 }, text: "kafka-storage.sh format -N -t MkU3OEVBNTcwNTJENDM2Qg -c broker-6.properties" }
    reject:
      - { given: { n: 4 }, text: "kafka-server-start.sh broker-4.properties" }
      - { given: { n: 4 }, text: "kafka-storage.sh format --config broker-4.properties" }
    solution:
      text:
        ko: "`kafka-storage.sh format`에 **기존 클러스터의** ID(`--cluster-id`)와 이 브로커의 설정 파일(`--config`)을 줍니다. `--standalone`은 새 쿼럼의 첫 컨트롤러를 만들 때만 쓰므로 붙이지 않습니다. 컨트롤러가 아닌 브로커에서는 `--no-initial-controllers`를 붙여도 되고 생략해도 됩니다."
        en: "Give `kafka-storage.sh format` the ID of the **existing** cluster (`--cluster-id`) and this broker's configuration file (`--config`). Leave out `--standalone`, which is only for the first controller of a new quorum. On a broker that is not a controller, `--no-initial-controllers` is optional."
    source: https://kafka.apache.org/43/operations/kraft/#provisioning-nodes

  - id: read-the-roles
    kind: cloze
    level: understand
    objective: roles
    ask:
      ko: |
        서버 한 대의 설정에서 일부를 옮겼습니다. 빈칸을 채우세요.

        ```properties
        process.roles=controller
        node.id=102
        listeners=CONTROLLER://:9093
        ```
      en: |
        This is part of a server's configuration. Fill in the blanks.

        ```properties
        process.roles=controller
        node.id=102
        listeners=CONTROLLER://:9093
        ```
    text:
      ko: |
        이 서버의 번호는 [[id]]이고, 토픽의 레코드를 [[records]]. 프로듀서의 `bootstrap.servers`에 이 서버를 [[bootstrap]].
      en: |
        This server's ID is [[id]]. It [[records]] topic records. It [[bootstrap]] in a producer's `bootstrap.servers`.
    blanks:
      id:
        answer: "102"
        why:
          ko: "`node.id`가 서버의 번호입니다."
          en: "`node.id` is the server's ID."
      records:
        choices:
          - { ko: "저장합니다", en: "stores" }
          - { ko: "저장하지 않습니다", en: "does not store" }
        answer: { ko: "저장하지 않습니다", en: "does not store" }
        why:
          ko: "역할에 `broker`가 없으므로 메타데이터만 다룹니다."
          en: "Without the `broker` role, it handles only metadata."
      bootstrap:
        choices:
          - { ko: "적을 수 있습니다", en: "can be listed" }
          - { ko: "적으면 안 됩니다", en: "must not be listed" }
        answer: { ko: "적으면 안 됩니다", en: "must not be listed" }
        why:
          ko: "프로듀서는 브로커에 접속합니다. 컨트롤러 전용 서버는 레코드를 받지 않습니다."
          en: "Producers connect to brokers. A dedicated controller does not accept records."
    accept:
      - { id: "102", records: "저장하지 않습니다", bootstrap: "적으면 안 됩니다" }
      - { id: "102번", records: "저장하지 않습니다", bootstrap: "적으면 안 됩니다" }
    reject:
      - { id: "9093", records: "저장합니다", bootstrap: "적을 수 있습니다" }
    source: https://kafka.apache.org/43/operations/kraft/#process-roles

  - id: data-only
    kind: config
    level: apply
    objective: roles
    given:
      last: { from: 3, to: 12 }
    ask:
      ko: |
        브로커는 1부터 {last}까지를, 전용 컨트롤러 3대는 바로 다음 번호 세 개를 ID로 쓰고 있습니다. 데이터만 처리하는 서버를 추가하면서 **쓸 수 있는 가장 작은 양의 정수**를 ID로 주려고 합니다. **역할과 ID** 설정 두 줄을 쓰세요.
      en: |
        The brokers of a cluster have the IDs 1 to {last}, and its 3 dedicated controllers have the next three. You add a server that handles only data, and give it the **lowest positive ID that it can have**. Write the two settings for its **role and ID**.
    answers:
      - |
        process.roles=broker
        node.id={=last + 4:raw}
    mistakes:
      - when: { key: node.id, value: "{=last + 1:raw}" }
        why:
          ko: "그 번호는 컨트롤러가 쓰고 있습니다. ID는 역할과 상관없이 클러스터 안에서 겹치면 안 됩니다."
          en: "A controller has that number. IDs are unique in the cluster, whatever the role."
      - when: { key: process.roles, value: "broker,controller" }
        why:
          ko: "이 값이면 메타데이터 관리까지 맡게 됩니다."
          en: "With this value the node would manage metadata as well."
    accept:
      - { given: { last: 4 }, text: "process.roles=broker\nnode.id=8" }
    reject:
      - { given: { last: 4 }, text: "process.roles=broker\nnode.id=5" }
    solution:
      text:
        ko: "데이터만 처리하는 노드의 역할은 `broker`입니다. ID는 컨트롤러와도 겹치면 안 되므로 {=last + 4}을 씁니다."
        en: "A node that handles only data has the role `broker`. Its ID must differ from those of the controllers too, so it is {=last + 4}."
    source: https://kafka.apache.org/43/operations/kraft/#process-roles

  - id: elections-at-noon
    kind: single-choice
    level: analyse
    objective: roles
    retired: true
    ask:
      ko: |
        음식 주문이 몰리는 정오마다 토픽 생성과 리더 교체가 몇 분씩 밀립니다. 서버 3대의 설정은 모두 아래와 같고, 그 시간에는 CPU와 디스크를 100% 씁니다. 무엇이 근본적인 해결책인가요?

        ```properties
        process.roles=broker,controller
        ```
      en: |
        Every day at noon, when food orders peak, topic creation and leader changes are delayed by several minutes. All 3 servers have the setting below, and at that time their CPUs and disks are at 100%. What fixes the root cause?

        ```properties
        process.roles=broker,controller
        ```
    choices:
      - text:
          ko: "컨트롤러를 별도의 서버에서 실행합니다."
          en: "Move the controllers to servers of their own."
        correct: true
        why:
          ko: "지금은 컨트롤러가 바쁜 브로커와 CPU, 디스크를 다툽니다. 나누면 브로커가 바빠도 메타데이터는 제때 바뀝니다."
          en: "At present, the controllers compete with busy brokers for CPU and disk. On separate servers, they can update metadata promptly however busy the brokers are."
      - text:
          ko: "세 서버 가운데 한 대만 `controller`로 바꿉니다."
          en: "Give one of the three servers only the `controller` role."
        why:
          ko: "나머지 두 대는 여전히 겸하고 있고, 컨트롤러는 과반수가 제때 응답해야 합니다."
          en: "The other two would still have both roles, and a majority of the controllers has to respond in time."
      - text:
          ko: "세 서버의 `process.roles`에서 `controller`를 뺍니다."
          en: "Remove `controller` from `process.roles` on all three."
        why:
          ko: "그러면 컨트롤러가 한 대도 없어 클러스터가 메타데이터를 바꿀 수 없습니다."
          en: "That leaves the cluster with no controller, so its metadata could not change at all."
      - text:
          ko: "프로듀서가 정오에는 토픽을 만들지 않게 합니다."
          en: "Stop producers from creating new topics at noon."
        why:
          ko: "증상 하나만 피합니다. 브로커가 꺼졌을 때 리더 교체가 늦는 것은 그대로입니다."
          en: "That only avoids one symptom. If a broker fails at noon, its partitions will still wait for new leaders."
    source: https://kafka.apache.org/43/operations/kraft/#process-roles

  - id: slow-start-after-a-kill
    kind: single-choice
    level: understand
    objective: stopping
    ask:
      ko: |
        브로커를 `kill -9`로 끄고 다시 켰더니 평소보다 시작이 훨씬 오래 걸리고, 이런 로그가 파티션마다 이어집니다. 무엇을 하는 중인가요?

        ```text
        INFO [LogLoader partition=tickets-4, dir=/data/kafka] Recovering unflushed segment 81920. 0 recovered for tickets-4.
        ```
      en: |
        A broker was stopped with `kill -9`. Now it takes much longer to start than usual, and it logs a line like this for each partition. What is it doing?

        ```text
        INFO [LogLoader partition=tickets-4, dir=/data/kafka] Recovering unflushed segment 81920. 0 recovered for tickets-4.
        ```
    choices:
      - text:
          ko: "지워진 레코드를 다른 브로커에서 다시 받아 옵니다."
          en: "It is fetching deleted records from other brokers."
        why:
          ko: "이 단계에서는 로컬 디스크만 검사합니다. 모자란 레코드는 시작한 뒤 리더에게서 받습니다."
          en: "At this stage, the broker looks only at its own disk. It fetches any missing records from the leaders after startup."
      - text:
          ko: "로그의 끝부분이 온전한지 검사합니다."
          en: "It is checking that the ends of its logs are intact."
        correct: true
        why:
          ko: "정리할 시간이 없었으므로 마지막에 쓰던 세그먼트를 확인하고, 깨진 곳이 있으면 잘라 냅니다. 정상 종료했다면 건너뜁니다."
          en: "The broker had no chance to close its logs, so it scans the last segments and truncates anything that is corrupt. This step is skipped after a clean shutdown."
      - text:
          ko: "보존 기간이 지난 세그먼트를 되살립니다."
          en: "It is restoring segments that were past retention."
        why:
          ko: "보존 기간이 지나 지운 것은 되살리지 않습니다."
          en: "Segments deleted by retention are never restored."
      - text:
          ko: "컨슈머 그룹의 오프셋을 처음으로 되돌립니다."
          en: "It is resetting consumer group offsets to the beginning."
        why:
          ko: "`tickets-4`는 레코드가 든 파티션입니다. 커밋한 오프셋은 브로커를 재시작해도 남습니다."
          en: "`tickets-4` is an ordinary data partition. Committed offsets survive a broker restart."
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#graceful-shutdown

  - id: what-a-clean-stop-does
    kind: ordering
    level: understand
    objective: stopping
    scoring: adjacent-pairs
    ask:
      ko: "어떤 파티션의 리더인 브로커를 껐습니다. 브로커가 예고 없이 중단되면 컨트롤러는 9초 뒤에 감지합니다. 프로듀서가 그 파티션에 쓰지 못하는 시간이 **짧은** 것부터 놓으세요."
      en: "The broker that leads a partition goes down. If a broker disappears without notice, the controller takes 9 seconds to detect it. Order the cases by how long producers cannot write to the partition, **shortest** first."
    items:
      - text: { ko: "복제 계수 3. `kafka-server-stop.sh`로 껐고, 한 시간째 꺼져 있다.", en: "Replication factor 3. It was stopped with `kafka-server-stop.sh` and has been down for an hour." }
        why:
          ko: "거의 끊기지 않습니다. 꺼지기 전에 리더를 다른 브로커에 넘깁니다."
          en: "There is almost no interruption. The broker hands over leadership before it shuts down."
      - text: { ko: "복제 계수 1. `kafka-server-stop.sh`로 껐고, 5초 뒤에 서비스를 재개한다.", en: "Replication factor 1. It was stopped with `kafka-server-stop.sh` and is back in service after 5 seconds." }
        why:
          ko: "5초입니다. 정상 종료해도 넘겨받을 복제본이 없으면 브로커가 돌아와야 합니다."
          en: "It takes 5 seconds. Even with a clean shutdown, there is no other replica to take over, so producers must wait for the broker to return."
      - text: { ko: "복제 계수 3. `kill -9`로 껐고, 한 시간째 꺼져 있다.", en: "Replication factor 3. It was killed with `kill -9` and has been down for an hour." }
        why:
          ko: "9초 남짓입니다. 리더를 넘기지 못했으므로 컨트롤러가 알아채고 새 리더를 정해야 합니다."
          en: "It takes a little over 9 seconds. Leadership was not handed over, so the controller has to detect the failure and elect a new leader."
      - text: { ko: "복제 계수 1. `kill -9`로 껐고, 바로 다시 켰지만 로그를 검사하느라 40초가 걸린다.", en: "Replication factor 1. It was killed with `kill -9` and restarted immediately, but spends 40 seconds checking its logs." }
        why:
          ko: "40초입니다. 정상 종료되었다는 기록이 없으면 시작할 때 로그의 끝을 검사합니다."
          en: "It takes 40 seconds. If there is no clean-shutdown marker, the broker checks the ends of its logs on startup."
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#graceful-shutdown

  - id: one-number-for-all-nodes
    kind: true-false
    level: apply
    objective: identity
    ask:
      ko: "컨트롤러 전용 서버들이 1, 2, 3번을 쓰고 있습니다. 이 클러스터에 추가하는 첫 브로커는 `node.id=1`을 쓸 수 없습니다."
      en: "A cluster's dedicated controllers have IDs 1, 2 and 3. The first broker added to this cluster cannot use `node.id=1`."
    answer: true
    why:
      "true":
        ko: "번호는 역할과 관계없이 클러스터 안에서 유일해야 합니다. 브로커는 4번부터, 또는 101번부터 매기면 헷갈리지 않습니다."
        en: "Every node in a cluster needs a unique ID, whatever its role. You can number the brokers from 4, or from 101 to tell them apart easily."
      "false":
        ko: "역할이 달라도 같은 번호는 쓸 수 없습니다. 1번은 이미 컨트롤러의 번호라서 브로커가 시작하지 못합니다."
        en: "Brokers and controllers share one ID space. ID 1 belongs to a controller, so this broker would not start."
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_node.id
