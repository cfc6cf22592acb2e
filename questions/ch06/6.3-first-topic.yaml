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
      - text: { ko: "브로커가 준비될 때까지 기다렸다가 같은 명령을 한 번 더 실행합니다.", en: "Run the same command once more." }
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
    kind: cloze
    level: analyse
    objective: read-them-back
    given:
      before: { from: 3, to: 12 }
      after: { from: 2, to: 9 }
      all: { from: 0, to: 1 }
    ask:
      ko: |
        파티션이 하나인 새 토픽에 1부터 {before}까지의 숫자를 한 줄에 하나씩 보낸 뒤 아래 컨슈머를 시작했습니다. 컨슈머가 준비된 다음, 이어지는 숫자 {after}개를 더 보냈습니다.

        ```bash
        kafka-console-consumer.sh \
          --bootstrap-server localhost:9092 \
          --topic tickets{=if(all = 1, ' --from-beginning', ''):raw}
        ```
      en: |
        You send the numbers 1 to {before}, one on each line, to a new topic with one partition, and then start this consumer. Once it is ready, you send the next {after} numbers.

        ```bash
        kafka-console-consumer.sh \
          --bootstrap-server localhost:9092 \
          --topic tickets{=if(all = 1, ' --from-beginning', ''):raw}
        ```
    text:
      ko: "컨슈머가 처음 출력하는 숫자는 [[first]]이고, 출력하는 레코드는 모두 [[count]]개입니다."
      en: "The first number that the consumer prints is [[first]], and it prints [[count]] records in all."
    blanks:
      first:
        answer: "if(all = 1, 1, before + 1)"
        why:
          ko: "콘솔 컨슈머는 `--from-beginning`이 있을 때만 이미 저장된 레코드부터 읽습니다."
          en: "A console consumer reads existing records only if it has `--from-beginning`."
      count:
        answer: "if(all = 1, before + after, after)"
        why:
          ko: "시작한 뒤에 들어온 레코드는 항상 출력되고, 그 전의 레코드는 옵션에 따라 달라집니다."
          en: "Records that arrive after it has started are always printed; earlier ones depend on the option."
    accept:
      - { given: { before: 3, after: 5, all: 1 }, first: "1", count: "8" }
    reject:
      - { given: { before: 3, after: 5, all: 1 }, first: "2", count: "9" }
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
    kind: cloze
    level: apply
    objective: send-lines
    given:
      bus: { from: 11, to: 49 }
      sep: { pick: [":", "/"] }
      state: { pick: ["open", "closed", "late"] }
    ask:
      ko: |
        콘솔 프로듀서를 다음과 같이 실행하고 한 줄을 입력했습니다.

        ```text
        $ kafka-console-producer.sh \
          --bootstrap-server localhost:9092 --topic gates \
          --reader-property parse.key=true \
          --reader-property key.separator={sep:raw}
        >bus{bus:raw}:north/{state:raw}
        ```
      en: |
        You start a console producer as shown and type one line.

        ```text
        $ kafka-console-producer.sh \
          --bootstrap-server localhost:9092 --topic gates \
          --reader-property parse.key=true \
          --reader-property key.separator={sep:raw}
        >bus{bus:raw}:north/{state:raw}
        ```
    text:
      ko: "이 레코드의 키는 [[key]], 값은 [[value]]입니다."
      en: "The key of the record is [[key]], and its value is [[value]]."
    blanks:
      key:
        answers: [ "bus{bus}{=if(sep = ':', '', ':north')}" ]
        why:
          ko: "`key.separator`로 지정한 문자 앞까지가 키입니다. 다른 기호는 일반 문자로 취급됩니다."
          en: "The key is everything before the character named by `key.separator`. Other symbols are ordinary text."
      value:
        answers: [ "{=if(sep = ':', 'north/', '')}{state}" ]
        why:
          ko: "구분자 뒤는 모두 값이고, 구분자 자체는 저장되지 않습니다."
          en: "Everything after the separator is the value; the separator itself is not stored."
    accept:
      - { given: { bus: 36, sep: ":", state: "open" }, key: "bus36", value: "north/open" }
    reject:
      - { given: { bus: 36, sep: ":", state: "open" }, key: "null", value: "null" }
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
      ko: "`greetings` 토픽을 테스트하다가 궁금한 점이 생겼습니다. 확인할 수 있는 도구를 고르세요."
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
    kind: numeric
    level: understand
    objective: look-inside
    given:
      a: { from: 3, to: 15 }
      b: { from: 3, to: 15 }
      c: { from: 3, to: 15 }
      read: { from: 4, to: 8 }
      sent: { from: 2, to: 9 }
    ask:
      ko: |
        `kafka-get-offsets.sh`의 출력입니다. 이후 컨슈머가 레코드 {read}개를 읽고, 프로듀서가 {sent}개를 더 보냈습니다. 같은 명령을 다시 실행하면 세 파티션의 끝 오프셋을 **합한 값**은 얼마일까요?

        ```text
        greetings:0:{a:raw}
        greetings:1:{b:raw}
        greetings:2:{c:raw}
        ```
      en: |
        `kafka-get-offsets.sh` prints this. Then a consumer reads {read} records, and a producer sends {sent} more. If you run the command again, what is the **sum** of the three end offsets?

        ```text
        greetings:0:{a:raw}
        greetings:1:{b:raw}
        greetings:2:{c:raw}
        ```
    answer: "a + b + c + sent"
    quantity: { of: count, unit: record }
    mistakes:
      - when: "a + b + c + sent - read"
        why:
          ko: "레코드는 읽어도 삭제되지 않으므로 끝 오프셋은 줄지 않습니다."
          en: "Reading removes nothing, so end offsets never go down."
      - when: "a + b + c + sent * 3"
        why:
          ko: "레코드 하나는 파티션 하나에만 저장됩니다."
          en: "Each record goes to one partition only."
    accept:
      - { given: { a: 9, b: 3, c: 3, read: 5, sent: 5 }, text: "20" }
    reject:
      - { given: { a: 9, b: 3, c: 3, read: 5, sent: 5 }, text: "15" }
    solution:
      text:
        ko: "각 줄은 `토픽:파티션:끝 오프셋`입니다. 끝 오프셋은 레코드를 쓸 때만 늘어나고, 읽어도 바뀌지 않습니다."
        en: "Each line is `topic:partition:end offset`. An end offset grows with every record written, and reading does not change it."
      steps:
        - { say: { ko: "결과", en: "Result" }, value: "a + b + c + sent" }
    source: https://kafka.apache.org/43/getting-started/introduction/#main-concepts-and-terminology

  - id: tools-in-the-container
    kind: single-choice
    level: apply
    objective: create-a-topic
    given:
      n: { from: 1, to: 7 }
      r: { from: 0, to: 2 }
      image1: { compute: "if(r = 0, 'apache/kafka:4.3.1', if(r = 1, 'postgres:17', 'apache/kafka:4.3.1'))" }
      image2: { compute: "if(r = 0, 'apache/kafka:4.3.1', if(r = 1, 'apache/kafka:4.3.1', 'postgres:17'))" }
      image3: { compute: "if(r = 0, 'postgres:17', if(r = 1, 'apache/kafka:4.3.1', 'apache/kafka:4.3.1'))" }
      state1: { compute: "if(r = 0, 'Up 5 minutes', if(r = 1, 'Up 2 hours', 'Exited (143)'))" }
      state2: { compute: "if(r = 0, 'Exited (143)', if(r = 1, 'Up 5 minutes', 'Up 2 hours'))" }
      state3: { compute: "if(r = 0, 'Up 2 hours', if(r = 1, 'Exited (143)', 'Up 5 minutes'))" }
    ask:
      ko: |
        토픽을 만들려는데 호스트에는 Docker만 있고 Kafka 도구가 없습니다. `docker ps -a`의 결과가 다음과 같을 때, `kafka-topics.sh` 앞에 무엇을 붙여야 할까요?

        | NAMES | IMAGE | STATUS |
        |---|---|---|
        | lab-{n:raw} | {image1:raw} | {state1:raw} |
        | lab-{=n + 1:raw} | {image2:raw} | {state2:raw} |
        | lab-{=n + 2:raw} | {image3:raw} | {state3:raw} |
      en: |
        You want to create a topic, but the host has only Docker and none of the Kafka tools. Given this result of `docker ps -a`, what do you put before `kafka-topics.sh`?

        | NAMES | IMAGE | STATUS |
        |---|---|---|
        | lab-{n:raw} | {image1:raw} | {state1:raw} |
        | lab-{=n + 1:raw} | {image2:raw} | {state2:raw} |
        | lab-{=n + 2:raw} | {image3:raw} | {state3:raw} |
    choices:
      - text: "`docker exec -it lab-{=n + r} /opt/kafka/bin/`"
        correct: true
        why:
          ko: "Kafka 도구가 들어 있고 실행 중인 컨테이너입니다."
          en: "This container has the Kafka tools and is running."
      - text: "`docker exec -it lab-{=n + (r + 1) % 3} /opt/kafka/bin/`"
        why:
          ko: "멈춘 컨테이너 안에서는 명령을 실행할 수 없습니다."
          en: "No command can run inside a stopped container."
      - text: "`docker exec -it lab-{=n + (r + 2) % 3} /opt/kafka/bin/`"
        why:
          ko: "이 컨테이너의 이미지에는 Kafka 도구가 없습니다."
          en: "The image of this container has no Kafka tools."
      - text: "`docker exec -it apache/kafka /opt/kafka/bin/`"
        why:
          ko: "`docker exec`에는 이미지가 아니라 컨테이너의 이름을 적습니다."
          en: "`docker exec` takes the name of a container, not of an image."
    source: https://docs.docker.com/reference/cli/docker/container/exec/
