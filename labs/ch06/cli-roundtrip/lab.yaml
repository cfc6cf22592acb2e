# yaml-language-server: $schema=../../schemas/lab.schema.json
id: cli-roundtrip
section: "6.3"
title: { ko: CLI로 토픽 만들고 메시지 주고받기, en: "Create, produce and consume with the command line" }
minutes: 15
difficulty: introductory
proves:
  - { ko: "CLI로 토픽을 만들고 메시지를 보내고 읽을 수 있다.", en: "Can create a topic, produce and consume from the command line." }
  - { ko: "컨슈머 그룹이 어디까지 읽었는지 확인할 수 있다.", en: "Can see how far a consumer group has read." }
elsewhere:
  ko: "내 클러스터에는 누가 메시지를 읽었는지 기록이 남지 않습니다. 그래서 컨슈머 출력에서 메시지의 파티션 번호를 찾아 답으로 적어야 합니다."
  en: "Your own cluster does not record who has read a message, so you also enter the partition that the consumer prints for it."
cluster: { brokers: 1 }
vars:
  topic: { name: hello }
  group: { name: readers }
  message: { name: greeting }
answers:
  # A practice cluster's journal tells who read the message; on any other cluster what the consumer showed does.
  - id: seen-in
    kind: number
    only: own
    hides: end-offset
    ask:
      ko: "컨슈머에 나온 `{message}`는 몇 번 파티션에 있나요?"
      en: "Which partition did the consumer show for `{message}`?"
tasks:
  - id: create
    points: 1
    objective: create-a-topic
    shows:
      ko: "파티션 수는 만들 때 정합니다. `kafka-topics.sh --describe --topic {topic}`의 PartitionCount에서 볼 수 있습니다."
      en: "The number of partitions is set at creation: see PartitionCount in `kafka-topics.sh --describe --topic {topic}`."
    ask:
      ko: "`kafka-topics.sh`로 토픽 `{topic}`을 파티션 **2개**로 만드세요."
      en: "Create the topic `{topic}` with **2** partitions, using `kafka-topics.sh`."
    check:
      topic-partitions: { topic: "{topic}", equals: 2 }
    hints:
      - when: { topic-partitions: { topic: "{topic}", not: 2 } }
        share: 0.25
        say:
          ko: "토픽은 있지만 파티션이 2개가 아닙니다. 프로듀서가 먼저 실행되면 토픽이 기본값(파티션 1개)으로 자동 생성됩니다."
          en: "The topic exists but does not have 2 partitions. If a producer runs first, the topic is auto-created with the default of one partition."
      - say:
          ko: |
            아직 `{topic}` 토픽이 없습니다. 어떤 토픽이 있는지는 `kafka-topics.sh --list`로 볼 수 있습니다.

            토픽을 만드는 옵션과 파티션 수를 정하는 옵션을 `kafka-topics.sh --help`에서 찾아보세요.

            다음 명령을 실행하세요: `kafka-topics.sh --create --topic {topic} --partitions 2`
          en: |
            There is no topic `{topic}` yet. `kafka-topics.sh --list` shows the existing topics.

            Check `kafka-topics.sh --help` for how to create a topic and set its partition count.

            Run this: `kafka-topics.sh --create --topic {topic} --partitions 2`
  - id: produce
    points: 1
    shows-numbers: true
    objective: send-lines
    shows:
      ko: "콘솔 프로듀서는 한 줄을 레코드 하나로 보냅니다. `kafka-get-offsets.sh --topic {topic}`을 실행하면 두 파티션 가운데 하나의 끝 오프셋이 1입니다."
      en: "The console producer sends each line as one record: in `kafka-get-offsets.sh --topic {topic}`, the end offset of one of the two partitions is 1."
    after: create
    ask:
      ko: "`kafka-console-producer.sh`로 `{topic}`에 `{message}`라는 메시지를 **한 번** 보내세요."
      en: "Send the message `{message}` to `{topic}` **once**, using `kafka-console-producer.sh`."
    check:
      record-count: { topic: "{topic}", value: "{message}", equals: 1 }
    independent: true
    hints:
      - when: { record-count: { topic: "{topic}", value: "{message}", at-least: 2 } }
        dead-end: true
        share: 0.5
        say:
          ko: "같은 메시지가 두 번 이상 들어갔습니다. Kafka의 레코드는 하나만 골라 지울 수 없습니다. 실습을 다시 시작해 새 토픽에서 해 보세요."
          en: "The message was sent more than once. Kafka cannot delete individual records, so restart the lab to get a fresh topic."
      - when: { end-offset: { topic: "{topic}", at-least: 1 } }
        share: 0.3
        say:
          ko: "메시지가 들어왔지만 값이 다릅니다. 따옴표나 공백 없이 `{message}`만 입력하고 Enter를 누르세요."
          en: "A message arrived, but with a different value. Type just `{message}`, without quotes or spaces, and press Enter."
      - say:
          ko: |
            `{topic}`이 아직 비어 있습니다. 콘솔 프로듀서는 실행된 뒤에 입력하는 한 줄을 메시지 하나로 보냅니다.

            `kafka-console-producer.sh --topic {topic}`을 실행하고 `{message}`를 입력한 뒤 Enter를 누르세요.
          en: |
            `{topic}` is still empty. Once the console producer is running, it sends each line you type as one message.

            Run `kafka-console-producer.sh --topic {topic}`, type `{message}` and press Enter.
  - id: consume
    points: 2
    objective: read-them-back
    shows:
      ko: "그룹을 지정했으므로 읽은 위치가 커밋되었습니다. `kafka-consumer-groups.sh --describe --group {group}`의 CURRENT-OFFSET이 그 위치이고, 다시 실행하면 새 레코드만 보입니다."
      en: "Because you specified a group, its offset was committed: see CURRENT-OFFSET in `kafka-consumer-groups.sh --describe --group {group}`. If you run the consumer again, it shows only new records."
    after: produce
    ask:
      ko: "`kafka-console-consumer.sh`를 그룹 `{group}`으로 실행해 처음부터 끝까지 읽으세요."
      en: "Read the whole topic from the beginning as group `{group}`, using `kafka-console-consumer.sh`."
    expects:
      ko: "{group} 그룹이 {topic} 토픽을 '{message}' 메시지를 포함해 끝까지 읽고 커밋해서 랙이 0이어야 합니다."
      en: "Group {group} must read topic {topic} to its end, including '{message}', and commit, so that its lag is 0."
    check:
      all:
        # Not a commit in every partition: some clients commit none where they read nothing.
        - group-lag: { group: "{group}", topic: "{topic}", equals: 0 }
        # The end may be committed without reading anything, or after reading only what came later.
        - any:
            - all:
                - record-count: { topic: "{topic}", partition: 0, value: "{message}", at-least: 1 }
                - group-read: { group: "{group}", topic: "{topic}", partition: 0, value: "{message}", at-least: 1, if-known: true }
                - any: [ { group-read: { group: "{group}", topic: "{topic}", partition: 0, value: "{message}", at-least: 1 } }, { answer-number: { answer: seen-in, equals: 0 } } ]
            - all:
                - record-count: { topic: "{topic}", partition: 1, value: "{message}", at-least: 1 }
                - group-read: { group: "{group}", topic: "{topic}", partition: 1, value: "{message}", at-least: 1, if-known: true }
                - any: [ { group-read: { group: "{group}", topic: "{topic}", partition: 1, value: "{message}", at-least: 1 } }, { answer-number: { answer: seen-in, equals: 1 } } ]
    independent: true
    credit:
      - share: 0.85
        earned: produce
        when:
          all:
            - group-lag: { group: "{group}", topic: "{topic}", equals: 0 }
            - group-read: { group: "{group}", topic: "{topic}", value: "{message}", at-least: 1 }
      - share: 0.7
        earned: produce
        when:
          all:
            - group-lag: { group: "{group}", topic: "{topic}", equals: 0 }
            - group-read: { group: "{group}", topic: "{topic}", at-least: 1 }
            - record-count: { topic: "{topic}", value: "{message}", equals: 0 }
      - share: 0.5
        earned: produce
        when: { group-read: { group: "{group}", topic: "{topic}", value: "{message}", at-least: 1 } }
    hints:
      # Both can only hold where no journal is kept.
      - when: { all: [ { group-lag: { group: "{group}", topic: "{topic}", equals: 0 } }, { group-read: { group: "{group}", topic: "{topic}", equals: 0, if-known: true } }, { group-read: { group: "{group}", topic: "{topic}", at-least: 1, if-known: true } } ] }
        say:
          ko: "그룹 `{group}`의 LAG는 0입니다. 컨슈머에 `{message}`가 나왔다면 그 앞의 파티션 번호를 답으로 적으세요. 나오지 않았다면 끝에서부터 읽은 것이니 `kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-earliest --execute`로 그룹을 처음으로 되돌리고 다시 읽으세요."
          en: "The LAG of group `{group}` is 0. If the consumer showed `{message}`, enter the partition number printed before it. If not, the group started at the end: rewind it with `kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-earliest --execute`, then read again."
      - when: { group-lag: { group: "{group}", topic: "{topic}", equals: 0 } }
        say:
          ko: "그룹 `{group}`의 LAG는 0이지만, 이 그룹은 `{message}`를 읽지 않았습니다. 새 그룹은 기본값으로 **끝에서부터** 읽고, 오프셋을 리셋한 것은 읽은 것이 아닙니다. `kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-earliest --execute`로 그룹을 처음으로 되돌리고 다시 읽으세요."
          en: "The LAG of group `{group}` is 0, yet it has not read `{message}`. By default, a new group starts **at the end**, and an offset reset reads nothing. Rewind it with `kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-earliest --execute`, then read again."
      - when: { group-lag: { group: "{group}", topic: "{topic}", at-least: 1 } }
        say:
          ko: "그룹은 보이지만 아직 읽지 않은 메시지가 있습니다(LAG가 0이 아닙니다). 컨슈머를 조금 더 실행해 두세요."
          en: "The group exists but still has unread messages (LAG is not 0). Let the consumer run a little longer."
      - say:
          ko: |
            그룹 `{group}`의 기록이 없습니다. `--group {group}`을 빠뜨리면 이름이 임의로 정해진 다른 그룹으로 읽게 됩니다.

            새 그룹은 기본값으로 끝에서부터 읽으므로 `--from-beginning`도 필요합니다. 파티션 번호를 답으로 적어야 한다면 실습 설명에 있는 옵션도 붙이세요.

            다음 명령을 실행하세요: `kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning`
          en: |
            There is no trace of group `{group}`. Without `--group {group}`, the consumer uses a different group with a random name.

            A new group starts at the end by default, so you also need `--from-beginning`. If you are asked for the partition, add the option mentioned in the scenario.

            Run this: `kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning`
solution:
  - console: kafka-topics.sh --create --topic {topic} --partitions 2 --replication-factor 1
  - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{message}\n" }
  - console: { run: "kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --timeout-ms 6000", seconds: 30 }
  - answer: { answer: seen-in, fact: { end-offset: { topic: "{topic}", partition: 1 } } }   # one message: the end of partition 1 is its partition's number
right:
  - name: consumer-waits-before-the-message
    does:
      - console: kafka-topics.sh --create --topic {topic} --partitions 2 --replication-factor 1
      - console: { run: "kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning", background: true }
      - wait: { for: { group-assignment: { group: "{group}", topic: "{topic}", sizes: [2] } }, at-most: 2m }
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{message}\n" }
      - wait: { for: { group-lag: { group: "{group}", topic: "{topic}", equals: 0 } }, at-most: 2m }
      - answer: { answer: seen-in, fact: { end-offset: { topic: "{topic}", partition: 1 } } }
  - name: one-partition-then-two-and-other-messages
    does:
      - console: kafka-topics.sh --create --topic {topic}
      - console: kafka-topics.sh --alter --topic {topic} --partitions 2
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "test\nbye\n" }
      - produce: { topic: "{topic}", records: 1, value: "{message}", partition: 1 }
      - console: kafka-console-consumer.sh --topic {topic} --from-beginning --max-messages 3
      - console: kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --max-messages 3
      - answer: { answer: seen-in, value: "1" }
  - name: sent-twice-and-made-again
    does:
      - console: kafka-topics.sh --create --topic {topic} --partitions 2
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{message}\n{message}\n" }
      - console: kafka-topics.sh --delete --topic {topic}
      - console: kafka-topics.sh --create --topic {topic} --partitions 2
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{message}\n" }
      - console: kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --timeout-ms 6000
      - answer: { answer: seen-in, fact: { end-offset: { topic: "{topic}", partition: 1 } } }
  - name: from-beginning-forgotten-then-reset
    does:
      - console: kafka-topics.sh --create --topic {topic} --partitions 2
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{message}\n" }
      - console: kafka-console-consumer.sh --topic {topic} --group {group} --timeout-ms 6000
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-earliest --execute
      - console: kafka-console-consumer.sh --topic {topic} --group {group} --timeout-ms 6000
      - answer: { answer: seen-in, fact: { end-offset: { topic: "{topic}", partition: 1 } } }
  - name: in-a-transaction-with-the-consumer-protocol
    does:
      - create-topic: { topic: "{topic}", partitions: 2 }
      - produce: { topic: "{topic}", records: 1, value: "{message}", partition: 1, transaction: commit }
      - consume: { topic: "{topic}", group: "{group}", commit: auto, config: { group.protocol: consumer } }
      - answer: { answer: seen-in, value: "1" }
  - name: done-before-the-first-snapshot
    early: true
    does:
      - console: kafka-topics.sh --create --topic {topic} --partitions 2 --replication-factor 1
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{message}\n" }
      - console: { run: "kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --timeout-ms 6000", seconds: 30 }
      - answer: { answer: seen-in, fact: { end-offset: { topic: "{topic}", partition: 1 } } }   # one message: the end of partition 1 is its partition's number
wrong:
  - name: no-group
    does:
      - create-topic: { topic: "{topic}", partitions: 2 }
      - produce: { topic: "{topic}", records: 1, value: "{message}" }
      - console: { run: "kafka-console-consumer.sh --topic {topic} --from-beginning --timeout-ms 6000", seconds: 30 }
    fails: consume
    score: [45, 75]
  - name: another-message
    does:
      - create-topic: { topic: "{topic}", partitions: 2 }
      - produce: { topic: "{topic}", records: 1, value: "\"{message}\"" }
      - consume: { topic: "{topic}", group: "{group}", commit: auto }
    fails: [produce, consume]
    score: [60, 90]
  - name: sent-twice
    does:
      - create-topic: { topic: "{topic}", partitions: 2 }
      - produce: { topic: "{topic}", records: 2, value: "{message}" }
      - consume: { topic: "{topic}", group: "{group}", commit: auto }
    fails: produce
    score: [70, 95]
  - name: another-topic
    does:
      - create-topic: { topic: "{topic}x", partitions: 2 }
      - produce: { topic: "{topic}x", records: 1, value: "{message}" }
      - consume: { topic: "{topic}x", group: "{group}", commit: auto }
    fails: [create, produce, consume]
    score: [50, 80]
  - name: created-by-the-producer
    does:
      - create-topic: { topic: "{topic}", partitions: 1 }
      - produce: { topic: "{topic}", records: 1, value: "{message}" }
      - consume: { topic: "{topic}", group: "{group}", commit: auto }
    fails: create
    score: [60, 90]
  - name: read-without-committing
    does:
      - create-topic: { topic: "{topic}", partitions: 2 }
      - produce: { topic: "{topic}", records: 1, value: "{message}" }
      - consume: { topic: "{topic}", group: "{group}", commit: none }
    fails: consume
    score: [50, 80]
  - name: read-only-half
    does:
      - create-topic: { topic: "{topic}", partitions: 2 }
      - produce: { topic: "{topic}", records: 1, value: "{message}" }
      - consume: { topic: "{topic}", group: "{group}", commit: auto }
      - produce: { topic: "{topic}", records: 1, value: "goodbye" }
    fails: consume
    score: [65, 95]
  - name: message-in-the-key
    does:
      - create-topic: { topic: "{topic}", partitions: 2 }
      - produce: { topic: "{topic}", records: 1, key: "{message}", value: hello }
      - consume: { topic: "{topic}", group: "{group}", commit: auto }
    fails: [produce, consume]
    score: [55, 85]
  - name: message-aborted
    does:
      - create-topic: { topic: "{topic}", partitions: 2 }
      - produce: { topic: "{topic}", records: 1, value: "{message}", transaction: abort }
      - console: kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --timeout-ms 6000
    fails: produce
    score: [25, 60]
  - name: read-before-it-was-sent
    does:
      - console: kafka-topics.sh --create --topic {topic} --partitions 2
      - console: kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --timeout-ms 6000
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{message}\n" }
    fails: consume
    score: [45, 75]
  - name: another-group
    does:
      - console: kafka-topics.sh --create --topic {topic} --partitions 2
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{message}\n" }
      - console: kafka-console-consumer.sh --topic {topic} --group {group}-1 --from-beginning --max-messages 1
    fails: consume
    score: [50, 80]
  - name: three-partitions
    does:
      - console: kafka-topics.sh --create --topic {topic} --partitions 3
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{message}\n" }
      - console: kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --max-messages 1
    fails: create
    score: [65, 95]
  - name: begun-at-the-end-and-only-a-second-message-read
    # The consumer shows nothing, so another line is typed, and that one it shows.
    does:
      - console: kafka-topics.sh --create --topic {topic} --partitions 2
      - produce: { topic: "{topic}", records: 1, value: "{message}", partition: 1 }
      - console: kafka-console-consumer.sh --topic {topic} --group {group} --timeout-ms 6000
      - produce: { topic: "{topic}", records: 1, value: hello again, partition: 1 }
      - console: kafka-console-consumer.sh --topic {topic} --group {group} --timeout-ms 6000
    fails: consume
    score: [45, 75]
  - name: begun-at-the-end-and-the-partition-guessed
    does:
      - create-topic: { topic: "{topic}", partitions: 2 }
      - produce: { topic: "{topic}", records: 1, value: "{message}", partition: 1 }
      - answer: { answer: seen-in, value: "1" }
      - console: kafka-console-consumer.sh --topic {topic} --group {group} --timeout-ms 6000
    fails: consume
    score: [40, 70]
  - name: moved-to-the-end-and-the-partition-looked-up
    does:
      - console: kafka-topics.sh --create --topic {topic} --partitions 2
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{message}\n" }
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-latest --execute
      - answer: { answer: seen-in, fact: { end-offset: { topic: "{topic}", partition: 1 } } }
    fails: consume
    score: [35, 65]
