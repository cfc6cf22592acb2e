# yaml-language-server: $schema=../schemas/bank.schema.json
section: "6.3"
objectives:
  create-a-topic:
    ko: "토픽을 만들고, 만들어지지 않을 때 원인을 찾을 수 있다."
    en: "Can create a topic, and diagnose why creating one failed."
  send-lines:
    ko: "콘솔 프로듀서로 값과 키를 보낼 수 있다."
    en: "Can send values and keys with the console producer."
  read-them-back:
    ko: "콘솔 컨슈머로 원하는 곳부터 읽고, 보이지 않을 때 원인을 찾을 수 있다."
    en: "Can read from the right position with the console consumer, and diagnose why nothing is printed."
  look-inside:
    ko: "토픽과 파티션의 상태를 명령으로 확인할 수 있다."
    en: "Can check the state of a topic and its partitions from the command line."
questions:
  - id: first-topic
    kind: command
    level: apply
    objective: create-a-topic
    retired: true
    ask:
      ko: "`localhost:9092`의 브로커에 파티션이 2개인 토픽 `deliveries`를 만드는 명령을 쓰세요. (복제 계수는 적지 않습니다.)"
      en: "Write the command that creates the topic `deliveries` with 2 partitions on the broker at `localhost:9092`. (Do not specify a replication factor.)"
    answers:
      - kafka-topics.sh --bootstrap-server localhost:9092 --create --topic deliveries --partitions 2
    optional: [ --replication-factor, --if-not-exists, --command-config ]
    mistakes:
      - when: { lacks: [ --partitions ] }
        why:
          ko: "파티션 수를 적지 않으면 브로커의 기본값(보통 1개)으로 만들어집니다."
          en: "If you do not specify the partition count, the broker's default is used, which is usually 1."
      - when: { has: [ --zookeeper ] }
        why:
          ko: "`--zookeeper`는 4.x에 없습니다. 브로커의 주소를 줍니다."
          en: "`--zookeeper` does not exist in 4.x. Specify a broker's address instead."
    accept:
      - kafka-topics.sh --create --topic deliveries --partitions 2 --replication-factor 1 --bootstrap-server localhost:9092
      - docker exec -it kafka /opt/kafka/bin/kafka-topics.sh --bootstrap-server localhost:9092 --create --topic deliveries --partitions 2
    reject:
      - kafka-topics.sh --bootstrap-server localhost:9092 --create --topic deliveries
      - kafka-topics.sh --zookeeper localhost:2181 --create --topic deliveries --partitions 2
    solution:
      text:
        ko: "`kafka-topics.sh --create`에 `--topic deliveries`와 `--partitions 2`를 줍니다. 복제 계수를 생략하면 브로커의 기본값이 쓰입니다."
        en: "Give `kafka-topics.sh --create` the options `--topic deliveries` and `--partitions 2`. Without a replication factor, the broker's default applies."
    source: https://kafka.apache.org/43/getting-started/quickstart/#step-3-create-a-topic-to-store-your-events

  - id: two-replicas-one-broker
    kind: single-choice
    level: analyse
    objective: create-a-topic
    ask:
      ko: |
        컨테이너 하나로 띄운 브로커에 토픽을 만들다가 실패했습니다. 어떻게 고칠까요?

        ```text
        $ kafka-topics.sh \
          --bootstrap-server localhost:9092 \
          --create --topic menu --partitions 4 \
          --replication-factor 2
        Error while executing topic command : Unable to replicate the partition 2 time(s): The target replication factor of 2 cannot be reached because only 1 broker(s) are registered …
        ```
      en: |
        The broker runs in a single container, and creating a topic failed. How do you fix it?

        ```text
        $ kafka-topics.sh \
          --bootstrap-server localhost:9092 \
          --create --topic menu --partitions 4 \
          --replication-factor 2
        Error while executing topic command : Unable to replicate the partition 2 time(s): The target replication factor of 2 cannot be reached because only 1 broker(s) are registered …
        ```
    choices:
      - text: { ko: "`--partitions`를 1로 줄입니다.", en: "Lower `--partitions` to 1." }
        why: { ko: "브로커 하나에 파티션은 여러 개 둘 수 있습니다.", en: "One broker can hold many partitions." }
      - text: { ko: "`--replication-factor`를 1로 줄입니다.", en: "Lower `--replication-factor` to 1." }
        correct: true
        why: { ko: "복제본은 서로 다른 브로커에 두므로, 브로커가 하나면 한 벌만 됩니다.", en: "Each replica must be on a different broker, so a single broker allows only one." }
      - text: { ko: "토픽의 이름을 다른 것으로 바꿉니다.", en: "Choose another name for the topic." }
        why: { ko: "이름은 문제가 아닙니다.", en: "The name is not the problem." }
      - text: { ko: "같은 명령을 한 번 더 실행합니다.", en: "Run the same command once more." }
        why: { ko: "브로커가 늘지 않으면 결과도 같습니다.", en: "Unless you add a broker, the result will be the same." }
    source: https://kafka.apache.org/43/getting-started/quickstart/#step-3-create-a-topic-to-store-your-events

  - id: same-name-again
    kind: single-choice
    level: apply
    objective: create-a-topic
    ask:
      ko: |
        실습 스크립트를 두 번째로 실행하니 첫 줄에서 멈춥니다. 스크립트를 몇 번이든 실행할 수 있게 하려면 무엇을 붙이나요?

        ```text
        Error while executing topic command : Topic 'menu' already exists.
        ```
      en: |
        A lab script stops at its first line when you run it a second time. What do you add so that it can be run any number of times?

        ```text
        Error while executing topic command : Topic 'menu' already exists.
        ```
    choices:
      - text: "`--if-not-exists`"
        correct: true
        why: { ko: "이미 있으면 아무것도 하지 않고 넘어갑니다.", en: "If the topic already exists, the command does nothing and the script continues." }
      - text: "`--if-exists`"
        why: { ko: "토픽을 바꾸거나 지울 때 쓰는 옵션입니다. 만드는 명령에 붙이면 거절됩니다.", en: "That option is for altering or deleting a topic. It is rejected when you create one." }
      - text: "`--alter`"
        why: { ko: "있는 토픽을 바꾸는 명령입니다. 처음 실행할 때 실패합니다.", en: "That changes an existing topic and would fail the first time." }
      - text: "`--delete --if-exists`"
        why: { ko: "토픽을 지웁니다. 만드는 명령과 함께 쓸 수 없습니다.", en: "That deletes a topic and cannot be combined with creating one." }
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#adding-and-removing-topics

  - id: nothing-appears
    kind: single-choice
    level: analyse
    objective: read-them-back
    ask:
      ko: |
        프로듀서로 점심 메뉴 세 줄을 보내고 `Ctrl+C`로 종료했습니다. 그다음 컨슈머를 켰는데 아무것도 보이지 않습니다. 왜일까요?

        ```bash
        kafka-console-consumer.sh \
          --bootstrap-server localhost:9092 \
          --topic menu
        ```
      en: |
        You send three lines of a lunch menu and stop the producer with `Ctrl+C`. You then start this consumer, but it prints nothing. Why?

        ```bash
        kafka-console-consumer.sh \
          --bootstrap-server localhost:9092 \
          --topic menu
        ```
    choices:
      - text: { ko: "프로듀서를 종료하면서 보낸 줄도 지워졌습니다.", en: "The lines were deleted when the producer exited." }
        why: { ko: "보낸 레코드는 프로듀서가 종료되어도 토픽에 남습니다.", en: "Records stay in the topic even after the producer exits." }
      - text: { ko: "이 컨슈머는 켜진 뒤에 들어온 레코드만 보여 줍니다.", en: "This consumer shows only records sent after it starts." }
        correct: true
        why: { ko: "처음 읽는 그룹은 기본으로 끝에서 시작합니다. 앞의 것도 보려면 `--from-beginning`을 붙입니다.", en: "By default, a new group starts at the end. Add `--from-beginning` to see the earlier records too." }
      - text: { ko: "컨슈머에 `--partitions`를 지정하지 않아 토픽을 찾지 못했습니다.", en: "Without `--partitions`, the consumer cannot find the topic." }
        why: { ko: "토픽 이름만 있으면 됩니다.", en: "The consumer needs only the topic name." }
      - text: { ko: "프로듀서와 컨슈머를 서로 다른 터미널에서 실행했습니다.", en: "The producer and the consumer ran in different terminals." }
        why: { ko: "다른 컴퓨터에서 실행해도 됩니다.", en: "They can even run on different machines." }
    source: https://kafka.apache.org/43/getting-started/quickstart/#step-5-read-the-events

  - id: send-a-file
    kind: ordering
    level: understand
    objective: read-them-back
    ask:
      ko: |
        파티션이 하나인 `weather` 토픽에 세 줄을 보냈습니다. 옵션 없이 켠 콘솔 컨슈머에는 이렇게 나왔습니다. 한 일을 순서대로 놓으세요.

        ```text
        비
        해
        ```
      en: |
        Three lines were sent to topic `weather`, which has one partition. A console consumer, started with no extra options, printed this. Put the steps in the order in which they happened.

        ```text
        rain
        sun
        ```
    items:
      - text: { ko: "프로듀서에 `눈`을 입력한다", en: "Type `snow` into the producer" }
        why:
          ko: "토픽에는 있지만 컨슈머에는 나오지 않았습니다. 컨슈머를 켜기 전에 보낸 것입니다."
          en: "This line is in the topic, but the consumer did not print it, so it was sent before the consumer started."
      - text: { ko: "콘솔 컨슈머를 켠다", en: "Start the console consumer" }
        why:
          ko: "옵션 없이 켜면 그때부터 들어오는 것만 보여 줍니다."
          en: "With no extra options, it shows only records that arrive after it starts."
      - text: { ko: "프로듀서에 `비`를 입력한다", en: "Type `rain` into the producer" }
        why:
          ko: "한 줄이 레코드 하나가 되어 바로 나타납니다."
          en: "Each line becomes a record and appears immediately."
      - text: { ko: "프로듀서에 `해`를 입력한다", en: "Type `sun` into the producer" }
        why:
          ko: "한 파티션의 레코드는 보낸 순서대로 나옵니다."
          en: "Records in one partition appear in the order in which they were sent."
    source: https://kafka.apache.org/43/getting-started/quickstart/#step-4-write-some-events-into-the-topic

  - id: lines-and-records
    kind: cloze
    level: apply
    objective: send-lines
    given:
      copies: { pick: [2, 3, 4] }
    ask:
      ko: |
        줄이 5개인 파일 `cities.txt`를 토픽에 {copies}번 보냈습니다. 토픽은 새로 만든 것입니다.

        ```bash
        kafka-console-producer.sh --bootstrap-server localhost:9092 --topic cities < cities.txt
        ```
      en: |
        The file `cities.txt` has 5 lines and was sent {copies} times to a new topic.

        ```bash
        kafka-console-producer.sh --bootstrap-server localhost:9092 --topic cities < cities.txt
        ```
    text:
      ko: "토픽에는 레코드가 [[records]]개 있고, 처음부터 읽는 컨슈머는 [[lines]]줄을 보여 줍니다."
      en: "The topic holds [[records]] records, and a consumer that reads from the start prints [[lines]] lines."
    blanks:
      records:
        answer: 5 * copies
        why: { ko: "한 줄이 레코드 하나입니다. 같은 내용을 다시 보내면 새 레코드가 됩니다.", en: "Each line becomes a record. Sending the same text again creates a new record." }
      lines:
        answer: 5 * copies
        why: { ko: "중복을 걸러 내지 않고 모두 보여 줍니다.", en: "The consumer prints every record; it does not filter out duplicates." }
    accept:
      - { given: { copies: 3 }, records: "15", lines: "15" }
    reject:
      - { given: { copies: 3 }, records: "5", lines: "5" }
      - { given: { copies: 3 }, records: "3", lines: "15" }
    source: https://kafka.apache.org/43/getting-started/quickstart/#step-4-write-some-events-into-the-topic

  - id: key-and-value
    kind: single-choice
    level: apply
    objective: send-lines
    ask:
      ko: |
        차량 번호를 **키**로 보내고 싶어 이렇게 입력했습니다. 컨슈머에 키를 함께 출력해 보니 키가 `null`입니다. 무엇이 빠졌나요?

        ```text
        $ kafka-console-producer.sh \
          --bootstrap-server localhost:9092 \
          --topic cars
        >12가3456:입차
        ```
      en: |
        You want the number plate to be the **key**, so you enter the line below. When the consumer prints keys, the key is `null`. What is missing?

        ```text
        $ kafka-console-producer.sh \
          --bootstrap-server localhost:9092 \
          --topic cars
        >AB12CDE:arrived
        ```
    choices:
      - text: { ko: "값을 먼저, 키를 나중에 써야 합니다.", en: "The value has to come first, then the key." }
        why: { ko: "키가 먼저입니다. 그러나 지금은 나누지 않고 통째로 값이 됩니다.", en: "The key comes first. But here the line is not split at all, so the whole line becomes the value." }
      - text: { ko: "키와 값을 나누라는 속성을 주지 않았습니다.", en: "The producer was not told to split key and value." }
        correct: true
        why: { ko: "`parse.key=true`와 `key.separator=:`를 속성으로 주어야 합니다.", en: "It needs the properties `parse.key=true` and `key.separator=:`." }
      - text: { ko: "키는 숫자로만 쓸 수 있습니다.", en: "Keys must be numbers." }
        why: { ko: "어떤 문자열이든 키가 될 수 있습니다.", en: "A key can be any text." }
      - text: { ko: "토픽을 만들 때 키를 쓴다고 정하지 않았습니다.", en: "The topic was not created to accept records with keys." }
        why: { ko: "토픽에 미리 정할 것은 없습니다. 레코드마다 키가 있을 수도 없을 수도 있습니다.", en: "A topic needs no setting for keys. Each record may or may not have one." }
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/

  - id: read-it-all
    kind: command
    level: apply
    objective: read-them-back
    ask:
      ko: "토픽 `deliveries`에 있는 레코드를 **처음부터** 화면에 보여 주는 명령을 쓰세요. 브로커는 `localhost:9092`입니다."
      en: "Write the command that prints the records in topic `deliveries`, **starting with the first one**. The broker is at `localhost:9092`."
    answers:
      - kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic deliveries --from-beginning
    optional: [ --formatter-property, --property, --timeout-ms, --command-config, --max-messages, --group ]
    mistakes:
      - when: { lacks: [ --from-beginning ] }
        why:
          ko: "`--from-beginning`이 없으면 켠 다음에 들어온 것만 보입니다."
          en: "Without `--from-beginning`, you see only the records that arrive after the consumer starts."
    accept:
      - kafka-console-consumer.sh --topic deliveries --from-beginning --bootstrap-server localhost:9092 --timeout-ms 5000
    reject:
      - kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic deliveries
      - kafka-console-producer.sh --bootstrap-server localhost:9092 --topic deliveries
    solution:
      text:
        ko: "레코드를 출력하는 도구는 `kafka-console-consumer.sh`입니다. `--topic deliveries`만 주면 새로 들어오는 레코드를 기다리므로 `--from-beginning`을 붙입니다."
        en: "`kafka-console-consumer.sh` prints records. With only `--topic deliveries` it waits for new ones, so add `--from-beginning`."
    source: https://kafka.apache.org/43/getting-started/quickstart/#step-5-read-the-events

  - id: order-over-partitions
    kind: true-false
    level: analyse
    objective: read-them-back
    ask:
      ko: "파티션이 3개인 토픽에 키 없이 여러 번에 나누어 보낸 줄은, `--from-beginning`으로 읽을 때 보낸 순서와 다르게 나올 수 있습니다."
      en: "If you send lines without keys, a few at a time, to a topic with 3 partitions, they may come out in a different order when you read them with `--from-beginning`."
    answer: true
    why:
      "true":
        ko: "순서는 파티션 안에서만 지켜집니다. 컨슈머는 파티션마다 묶어서 가져옵니다."
        en: "Order is guaranteed only within a partition, and the consumer fetches records in batches, partition by partition."
      "false":
        ko: "토픽 전체의 순서는 지켜지지 않습니다. 같은 파티션의 레코드끼리만 순서가 있습니다."
        en: "There is no ordering across a whole topic, only among the records in one partition."
    source: https://kafka.apache.org/43/getting-started/introduction/#main-concepts-and-terminology

  - id: read-describe-output
    kind: cloze
    level: understand
    objective: look-inside
    ask:
      ko: |
        방금 만든 토픽을 확인했습니다.

        ```text
        Topic: cars   PartitionCount: 3   ReplicationFactor: 1
            Partition: 0   Leader: 1   Replicas: 1   Isr: 1
            Partition: 1   Leader: 1   Replicas: 1   Isr: 1
            Partition: 2   Leader: 1   Replicas: 1   Isr: 1
        ```
      en: |
        You describe a topic that you have just created.

        ```text
        Topic: cars   PartitionCount: 3   ReplicationFactor: 1
            Partition: 0   Leader: 1   Replicas: 1   Isr: 1
            Partition: 1   Leader: 1   Replicas: 1   Isr: 1
            Partition: 2   Leader: 1   Replicas: 1   Isr: 1
        ```
    text:
      ko: "가장 큰 파티션 번호는 [[last]]이고, 파티션은 모두 [[broker]]번 브로커에 있습니다. 이 브로커가 꺼지면 쓸 수 있는 파티션은 [[left]]개입니다."
      en: "The highest partition number is [[last]], and all partitions are on broker [[broker]]. If it goes down, [[left]] partitions remain available."
    blanks:
      last:
        answer: "2"
        why: { ko: "번호는 0부터 시작합니다.", en: "Partition numbers start at 0." }
      broker:
        answer: "1"
        why: { ko: "`Replicas`가 모두 1입니다.", en: "`Replicas` is 1 for every partition." }
      left:
        answer: "0"
        why: { ko: "다른 브로커에 복제본이 없습니다.", en: "No other broker has a replica." }
    accept:
      - { last: "2", broker: "1", left: "0" }
    reject:
      - { last: "3", broker: "1", left: "0" }
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#adding-and-removing-topics

  - id: which-tool-tells
    kind: matching
    level: recall
    objective: look-inside
    ask:
      ko: "`greetings` 토픽을 테스트하다가 궁금한 점이 생겼습니다. 답을 보여 주는 도구를 고르세요."
      en: "You are experimenting with topic `greetings`. Match each thing you want to know to the tool that shows it."
    pairs:
      - left: { ko: "`greetings`에 복제본이 몇 벌 있는지", en: "how many replicas `greetings` has" }
        right: "`kafka-topics.sh`"
        why:
          ko: "`--describe`로 봅니다."
          en: "Use `--describe`."
      - left: { ko: "지금까지 몇 건이 쌓였는지", en: "how many records have been written so far" }
        right: "`kafka-get-offsets.sh`"
        why:
          ko: "파티션마다 다음에 쓸 오프셋을 보여 줍니다. 지운 레코드가 없다면 그만큼 쌓인 것입니다."
          en: "It prints the next offset of each partition. If nothing was deleted, that is how many records there are."
      - left: { ko: "알림 서비스가 아직 읽지 못한 것이 있는지", en: "whether the notification service has anything left to read" }
        right: "`kafka-consumer-groups.sh`"
        why:
          ko: "커밋된 오프셋과 랙이 나옵니다."
          en: "It shows committed offsets and the lag."
    extra:
      - "`kafka-storage.sh`"
      - "`kafka-configs.sh`"
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/

  - id: reading-empties-it
    kind: true-false
    level: understand
    objective: look-inside
    ask:
      ko: "콘솔 컨슈머로 레코드를 모두 읽고 나면, `kafka-get-offsets.sh`에 나오는 로그 끝의 오프셋이 0으로 돌아갑니다."
      en: "Once a console consumer has read all the records, the end offsets that `kafka-get-offsets.sh` prints go back to 0."
    answer: false
    why:
      "true":
        ko: "읽어도 레코드는 남고, 오프셋은 줄어들지 않습니다. 쓸 때만 늘어납니다."
        en: "Reading does not remove records, and end offsets never decrease. They only grow as records are written."
      "false":
        ko: "읽기는 토픽을 바꾸지 않습니다. 다른 컨슈머가 같은 레코드를 또 읽을 수 있습니다."
        en: "Reading does not change a topic. Other consumers can read the same records again."
    source: https://kafka.apache.org/43/getting-started/introduction/#main-concepts-and-terminology

  - id: tools-in-the-container
    kind: single-choice
    level: apply
    objective: create-a-topic
    ask:
      ko: |
        공식 이미지로 띄운 브로커가 `broker`라는 컨테이너에서 실행 중입니다. 토픽을 만들려는데 호스트에는 Docker만 있고 Kafka 도구는 없습니다. 이 컨테이너에 들어 있는 도구를 쓰려면 `kafka-topics.sh` 앞에 무엇을 붙여야 하나요?
      en: |
        A broker from the official image is running in a container named `broker`. You want to create a topic, but the host has only Docker and none of the Kafka tools. What do you put in front of `kafka-topics.sh` to use the copy in this container?
    choices:
      - text: "`docker exec -it broker /opt/kafka/bin/`"
        correct: true
        why: { ko: "실행 중인 `broker` 컨테이너 안에서 도구를 실행합니다.", en: "This runs the tool inside the running `broker` container." }
      - text: "`docker run -it broker /opt/kafka/bin/`"
        why: { ko: "`docker run`은 이미지로 새 컨테이너를 만듭니다. `broker`는 이미지 이름이 아닙니다.", en: "`docker run` creates a new container from an image, and `broker` is not an image." }
      - text: "`docker exec -it apache/kafka /opt/kafka/bin/`"
        why: { ko: "`apache/kafka`는 이미지 이름입니다. 이런 이름의 컨테이너는 없습니다.", en: "`apache/kafka` is the image. No container has that name." }
      - text: "`docker start -i broker /opt/kafka/bin/`"
        why: { ko: "`docker start`는 멈춘 컨테이너를 시작할 뿐, 실행할 명령을 받지 않습니다.", en: "`docker start` starts a stopped container. It does not take a command to run." }
    source: https://docs.docker.com/reference/cli/docker/container/exec/
