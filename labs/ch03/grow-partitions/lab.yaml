# yaml-language-server: $schema=../../schemas/lab.schema.json
id: grow-partitions
section: "3.3"
title: { ko: "운영 중인 토픽의 파티션 늘리기", en: Add partitions to a live topic }
minutes: 20
difficulty: intermediate
proves:
  - { ko: "레코드를 잃지 않고 토픽의 파티션을 늘릴 수 있다.", en: "Can add partitions to a topic without losing records." }
  - { ko: "파티션 수가 바뀌면 키가 다른 파티션으로 갈 수 있다는 것을 확인하고 설명할 수 있다.", en: "Can show that a key may map to a different partition after the partition count changes." }
elsewhere:
  ko: "내 클러스터에서는 파티션을 여러 번에 나누어 늘릴 때, 그 사이에 새 파티션으로 들어간 레코드도 다 늘린 뒤에 보낸 것으로 봅니다."
  en: "On your own cluster, if you add partitions in several steps, a record written to a new partition between steps counts as sent after the last step."
cluster: { brokers: 1 }
vars:
  topic: { name: deliveries }
  # Customers whose key goes to another of 6 partitions than of 3, and to the same one by the hash of any usual client: murmur2 (Java), CRC32 (librdkafka) and FNV-1a (Go).
  customer: { pick: [1328, 1347, 2113, 3224, 3319, 4256, 5016, 5136, 7318, 7545, 7857, 8239] }
  area: { compute: floor(customer / 100) }
  # Where the setup's record lies, by murmur2: a later one may be like it, and lie elsewhere.
  old: { secret: { compute: "if(customer = 1328 or customer = 3319 or customer = 5016 or customer = 8239, 1, if(customer = 3224 or customer = 5136 or customer = 7318 or customer = 7857, 2, 0))" } }
  # One of three partitions is soon guessed; the offset stands beside it.
  place: { secret: { compute: "if(customer = 1328, 9, 0) + if(customer = 1347, 17, 0) + if(customer = 2113, 5, 0) + if(customer = 3224, 10, 0) + if(customer = 4256, 19, 0) + if(customer = 5136, 11, 0) + if(customer = 7545, 15, 0) + if(customer = 7857, 18, 0) + if(customer = 8239, 12, 0) + if(customer = 3319 or customer = 5016 or customer = 7318, 7, 0)" } }
  new: { compute: old + 3 }
answers:
  - id: before
    kind: number
    ask:
      ko: "늘리기 전에 쓴 `customer-{customer}`의 레코드는 몇 번 파티션에 있나요?"
      en: "Which partition holds the `customer-{customer}` record that was written before you added partitions?"
  - id: offset
    kind: number
    ask:
      ko: "그 레코드의 오프셋은 몇인가요?"
      en: "What is the offset of that record?"
  - id: after
    kind: number
    hides: end-offset
    ask:
      ko: "늘린 뒤에 보낸 `customer-{customer}`의 레코드는 몇 번 파티션에 들어갔나요?"
      en: "Which partition holds the `customer-{customer}` record that you sent after adding partitions?"
setup:
  - create-topic: { topic: "{topic}", partitions: 3 }
  - produce: { topic: "{topic}", records: 60, key: "customer-{area}{i}", value: "delivery-{area}{i}" }
tasks:
  - id: six
    points: 2
    ask:
      ko: "토픽 `{topic}`의 파티션을 3개에서 **6개**로 늘리세요. 기존 레코드 60개는 그대로 있어야 합니다."
      en: "Increase the partition count of `{topic}` from 3 to **6**. Keep the 60 existing records."
    command: "kafka-topics.sh --alter --topic {topic} --partitions [[6]]"
    check:
      all:
        - same-topic: { topic: "{topic}" }
        - topic-partitions: { topic: "{topic}", equals: 6 }
        - earliest-offset: { topic: "{topic}", equals: 0 }
    credit:
      - share: 0.5
        when:
          all:
            - same-topic: { topic: "{topic}" }
            - topic-partitions: { topic: "{topic}", at-least: 4 }
            - earliest-offset: { topic: "{topic}", equals: 0 }
    cap:
      share: 0.35
      loss: true
      when:
        any:
          - not: { same-topic: { topic: "{topic}" } }
          - earliest-offset: { topic: "{topic}", at-least: 1 }
    hints:
      - when: { all: [ { topic-exists: { topic: "{topic}" } }, { not: { same-topic: { topic: "{topic}" } } } ] }
        dead-end: true
        share: 0
        say:
          ko: "이름은 같지만 **다른 토픽**입니다. 지우고 다시 만들면 레코드와 그룹의 오프셋이 모두 사라집니다. 실습을 다시 시작해 토픽을 그대로 둔 채 늘려 보세요."
          en: "This is a **different topic** with the same name. Deleting the original removed its records and the groups' committed offsets. Restart the lab and add partitions to the existing topic."
      - when: { topic-partitions: { topic: "{topic}", at-least: 7 } }
        dead-end: true
        say:
          ko: "파티션이 6개보다 많습니다. 파티션은 늘릴 수만 있고 줄일 수 없습니다. 실습을 다시 시작하세요."
          en: "There are more than 6 partitions, and the partition count cannot be reduced. Restart the lab."
      - when: { topic-partitions: { topic: "{topic}", equals: 3 } }
        say:
          ko: |
            아직 파티션이 3개입니다. 다른 이름의 토픽을 새로 만드는 것이 아니라, 이 토픽을 **변경**해야 합니다.

            `kafka-topics.sh`의 `--alter`가 토픽을 변경합니다. 파티션 수에는 추가할 개수가 아니라 늘린 뒤의 전체 개수를 적습니다.

            다음 명령을 실행하세요: `kafka-topics.sh --alter --topic {topic} --partitions 6`
          en: |
            There are still 3 partitions. You need to **alter** this topic, not create a new one.

            `kafka-topics.sh` changes a topic with `--alter`. Specify the new total, not the number of partitions to add.

            Run this: `kafka-topics.sh --alter --topic {topic} --partitions 6`
      - when: { topic-exists: { topic: "{topic}" } }
        say:
          ko: "파티션이 6개가 아니거나 기존 레코드가 없습니다. 지정하는 숫자는 '추가할 개수'가 아니라 '늘린 뒤의 전체 개수'입니다."
          en: "The topic does not have 6 partitions, or its records are gone. Specify the new total, not the number of partitions to add."
      - say:
          ko: "토픽 `{topic}`이 없습니다. 실습 준비를 마쳤는지 확인하고, 토픽을 지웠다면 실습을 다시 시작하세요."
          en: "The topic `{topic}` does not exist. Make sure the lab is prepared; if you deleted the topic, restart the lab."
    shows:
      ko: "이제 한 그룹에서 컨슈머 6대가 함께 읽을 수 있습니다. `kafka-topics.sh --describe`에 파티션 0부터 5까지 보이고, 기존 레코드도 그대로입니다."
      en: "Six consumers in a group can now read in parallel: `kafka-topics.sh --describe` lists partitions 0 to 5, and the old records are still there."
    objective: read-in-parallel
  - id: old-place
    points: 1
    ask:
      ko: "늘리기 **전에** 쓴 `customer-{customer}`의 레코드가 어디에 있는지, 파티션 번호와 오프셋을 적으세요."
      en: "Write down the partition and offset of the `customer-{customer}` record that was written **before** you added partitions."
    command: { run: "kafka-console-consumer.sh --topic {topic} --from-beginning --formatter-property print.key=true --formatter-property print.partition=true --formatter-property print.offset=true", completes: false }
    expects:
      ko: "파티션을 늘리기 전에 쓴 customer-{customer} 레코드가 {topic} 토픽에 남아 있고, 입력한 파티션 번호와 오프셋이 그 레코드의 위치여야 합니다."
      en: "Topic {topic} must still hold the original record of customer-{customer}, and your answers must be its partition and offset."
    check:
      all:
        - answer-number: { answer: before, equals: "{old}" }
        - answer-number: { answer: offset, equals: "{place}" }
        - record-count: { topic: "{topic}", key: "customer-{customer}", value: "delivery-{customer}", at-least: 1 }
    hints:
      - when: { answer-number: { answer: before, at-least: 3 } }
        share: 0
        say:
          ko: "파티션이 3개일 때 쓴 레코드이므로 0, 1, 2번 중 하나에 있습니다. 늘려도 이미 쓴 레코드는 옮겨지지 않습니다."
          en: "It was written when there were three partitions, so it is in partition 0, 1 or 2. Adding partitions does not move existing records."
      - when: { any: [ { answer-given: { answer: before } }, { answer-given: { answer: offset } } ] }
        say:
          ko: "이 고객의 기존 레코드는 그 위치에 없습니다. 컨슈머로 읽을 때 키, 파티션, 오프셋을 함께 출력해 보세요."
          en: "This customer's first record is not at that position. Print the key, partition and offset when you read the topic."
      - say:
          ko: |
            모든 레코드에는 파티션 번호와 오프셋이 있습니다. 콘솔 컨슈머는 보통 값만 출력하지만, 이 정보도 함께 출력할 수 있습니다.

            실습 설명에 있는 `kafka-console-consumer.sh` 명령을 쓰면 키, 파티션, 오프셋이 모두 나옵니다.

            그 명령 뒤에 `| grep customer-{customer}`를 붙이면 이 고객의 레코드만 남습니다.
          en: |
            Each record has a partition and an offset. By default, the console consumer prints only values.

            The `kafka-console-consumer.sh` command in the scenario prints the key, partition and offset.

            Append `| grep customer-{customer}` to see only this customer's records.
    shows:
      ko: "레코드의 위치는 파티션과 오프셋으로 정해지고, 파티션을 늘려도 그대로입니다. `kafka-console-consumer.sh`에 `print.partition=true`를 주고 읽으면 늘린 뒤에도 같은 번호입니다."
      en: "A record is located by its partition and offset, and adding partitions changes neither. Read with `kafka-console-consumer.sh` and `print.partition=true`: this record has the same partition number as before."
    objective: order-within
  - id: new-place
    points: 2
    # One of three new partitions is soon guessed, so this comes after the task that cannot be done without reading the topic.
    after: [ six, old-place ]
    ask:
      ko: "파티션을 늘린 **뒤에** 키가 `customer-{customer}`인 레코드를 한 건 이상 보내고, 들어간 파티션 번호를 적으세요."
      en: "**After** adding the partitions, send at least one record with the key `customer-{customer}`, and write down the partition it went to."
    expects:
      ko: "파티션을 6개로 늘린 뒤에 보낸 customer-{customer} 레코드가 {topic} 토픽에 있고, 입력한 번호가 그 키로 정해지는 파티션이어야 합니다."
      en: "Topic {topic} must hold a record of customer-{customer} that was sent after it had 6 partitions, and your answer must be the partition that the key maps to."
    # The key alone must have chosen the partition. Where the new ones came in several steps, a record in one of them may be older than the last: a practice cluster tells.
    check:
      all:
        - answer-number: { answer: after, equals: "{new}" }
        - any:
            - all:
                - answer-number: { answer: after, equals: 3 }
                - record-count: { topic: "{topic}", partition: 3, key: "customer-{customer}", at-least: 1 }
                - records-sent: { topic: "{topic}", partition: 3, since: six, key: "customer-{customer}", at-least: 1, if-known: true }
            - all:
                - answer-number: { answer: after, equals: 4 }
                - record-count: { topic: "{topic}", partition: 4, key: "customer-{customer}", at-least: 1 }
                - records-sent: { topic: "{topic}", partition: 4, since: six, key: "customer-{customer}", at-least: 1, if-known: true }
            - all: [ { answer-number: { answer: after, equals: 5 } }, { record-count: { topic: "{topic}", partition: 5, key: "customer-{customer}", at-least: 1 } } ]
    credit:
      - { share: 0.9, holds: true, earned: six }
      - share: 0.4
        earned: six
        when:
          all:
            - answer-given: { answer: after }
            - record-count: { topic: "{topic}", key: "customer-{customer}", at-least: 2 }
    hints:
      - when: { record-count: { topic: "{topic}", key: "customer-{customer}", at-most: 1 } }   # the setup wrote one
        say:
          ko: |
            키가 `customer-{customer}`인 새 레코드가 아직 없습니다. 보냈다면 키를 값에 넣지 않았는지 확인하세요.

            `kafka-console-producer.sh`는 한 줄 전체를 값으로 보냅니다. `parse.key`와 `key.separator` 속성을 주면 줄의 앞부분을 키로 읽습니다.

            `kafka-console-producer.sh --topic {topic} --property parse.key=true --property key.separator=:`을 실행하고 `customer-{customer}:again`을 입력하세요.
          en: |
            There is no new record with the key `customer-{customer}` yet. If you sent one, check that the key did not end up in the value.

            `kafka-console-producer.sh` sends the whole line as the value. With the properties `parse.key` and `key.separator` it reads the key from the start of the line.

            Run `kafka-console-producer.sh --topic {topic} --property parse.key=true --property key.separator=:` and type `customer-{customer}:again`.
      - when: { record-count: { topic: "{topic}", since: six, key: "customer-{customer}", equals: 0 } }
        share: 0.2
        say:
          ko: "이 고객의 새 레코드는 파티션이 6개가 되기 **전에** 보낸 것입니다. 지금 한 건 더 보내고, 그 레코드가 들어간 파티션을 확인하세요."
          en: "This customer's new record was sent **before** there were 6 partitions. Send another one now, and see which partition it goes to."
      - when: { answer-given: { answer: after } }
        say:
          ko: "파티션이 6개일 때 이 키가 들어가는 파티션이 아닙니다. 늘리기 전의 위치를 적지 않았는지, 레코드를 보낼 때 파티션을 직접 지정하지 않았는지 확인하세요. 키의 해시가 자바와 다른 클라이언트라면 `kafka-console-producer.sh`로 한 건 더 보내 보세요."
          en: "With 6 partitions, this key does not map to that one. Check that you did not write down the old partition, and that your producer did not specify a partition. If your client hashes keys differently, send another record with `kafka-console-producer.sh`."
      - say:
          ko: "새 레코드가 들어왔습니다. 컨슈머로 읽으면서 키와 파티션을 함께 출력해 위치를 찾고, 번호를 적으세요."
          en: "The new record has arrived. Print the key and partition when you read the topic, and write down its partition."
    shows:
      ko: "같은 고객의 레코드가 두 파티션에 나뉘면 그 사이의 순서는 보장되지 않습니다. `kafka-console-consumer.sh`에 `print.partition=true`를 주고 읽어 이 고객의 파티션 번호를 비교해 보세요."
      en: "When a customer's records are split across two partitions, their order is not guaranteed. Read with `kafka-console-consumer.sh` and `print.partition=true`, and compare this customer's partition numbers."
    objective: order-within
solution:
  - console: kafka-topics.sh --alter --topic {topic} --partitions 6
  - console: { run: "kafka-console-producer.sh --topic {topic} --property parse.key=true --property key.separator=:", input: "customer-{customer}:delivery-again\n" }
  - answer: { answer: before, value: "{old}" }
  - answer: { answer: offset, value: "{place}" }
  - answer: { answer: after, value: "{new}" }
right:
  - name: librdkafka-hashes-otherwise
    does:
      - console: kafka-topics.sh --alter --topic {topic} --partitions 6
      - produce: { topic: "{topic}", records: 1, key: "customer-{customer}", value: delivery, config: { partitioner: consistent_random } }
      - answer: { answer: before, value: "{old}" }
      - answer: { answer: offset, value: "{place}" }
      - answer: { answer: after, value: "{new}" }
  - name: step-by-step
    does:
      - answer: { answer: before, value: "{old}" }
      - answer: { answer: offset, value: "{place}" }
      - console: kafka-topics.sh --alter --topic {topic} --partitions 4
      - console: kafka-topics.sh --alter --topic {topic} --partitions 6
      - produce: { topic: "{topic}", records: 3, key: "customer-{customer}", value: delivery, config: { partitioner: murmur2_random } }
      - answer: { answer: after, value: "{new}" }
  - name: sent-before-and-after
    does:
      - produce: { topic: "{topic}", records: 2, key: "customer-{customer}", value: early, config: { partitioner: murmur2_random } }
      - console: kafka-topics.sh --alter --topic {topic} --partitions 6
      - produce: { topic: "{topic}", records: 60, key: "customer-{area}{i}", value: "late-{i}", config: { partitioner: murmur2_random } }
      - answer: { answer: after, value: "{new}" }
      - answer: { answer: before, value: "{old}" }
      - answer: { answer: offset, value: "{place}" }
  - name: added-and-sent-in-one-line
    # Both happen between two looks, and only a practice cluster tells which came first.
    only: practice
    does:
      - console: "kafka-topics.sh --bootstrap-server localhost:9092 --alter --topic {topic} --partitions 6 && echo customer-{customer}:again | kafka-console-producer.sh --bootstrap-server localhost:9092 --topic {topic} --property parse.key=true --property key.separator=:"
      - answer: { answer: before, value: "{old}" }
      - answer: { answer: offset, value: "{place}" }
      - answer: { answer: after, value: "{new}" }
  - name: in-a-transaction
    does:
      - console: kafka-topics.sh --alter --topic {topic} --partitions 6
      - produce: { topic: "{topic}", records: 1, key: "customer-{customer}", value: delivery, transaction: commit, config: { partitioner: murmur2_random } }
      - answer: { answer: before, value: "{old}" }
      - answer: { answer: offset, value: "{place}" }
      - answer: { answer: after, value: "{new}" }
  - name: answers-mended
    does:
      - answer: { answer: before, value: "{new}" }
      - answer: { answer: offset, value: "{place}" }
      - console: kafka-topics.sh --alter --topic {topic} --partitions 6
      - answer: { answer: after, value: "{old}" }
      - console: { run: "kafka-console-producer.sh --topic {topic} --property parse.key=true --property key.separator=:", input: "customer-{customer}:delivered\n" }
      - answer: { answer: after, value: "{new}" }
      - answer: { answer: before, value: "{old}" }
      - answer: { answer: offset, value: "{place}" }
  - name: hashed-as-go-clients-do
    does:
      - console: kafka-topics.sh --alter --topic {topic} --partitions 6
      - produce: { topic: "{topic}", records: 1, key: "customer-{customer}", value: delivery, config: { partitioner: fnv1a_random } }
      - answer: { answer: before, value: "{old}" }
      - answer: { answer: offset, value: "{place}" }
      - answer: { answer: after, value: "{new}" }
# Only the key is prescribed.
fine: [ other-value-5597 ]
wrong:
  - name: deleted-and-made-again
    does:
      - delete-topic: { topic: "{topic}" }
      - create-topic: { topic: "{topic}", partitions: 6 }
      - produce: { topic: "{topic}", records: 60, key: "customer-{area}{i}", value: "delivery-{area}{i}" }
    fails: [six, new-place]
    score: [0, 25]
  - name: five-partitions
    does:
      - console: kafka-topics.sh --alter --topic {topic} --partitions 5
    fails: six
    score: [5, 35]
  - name: seven-partitions
    does:
      - console: kafka-topics.sh --alter --topic {topic} --partitions 7
    fails: six
    score: [0, 30]
  - name: a-new-topic
    does:
      - create-topic: { topic: "{topic}-v2", partitions: 6 }
      - produce: { topic: "{topic}-v2", records: 60, key: "customer-{area}{i}", value: "delivery-{area}{i}" }
    fails: [six, new-place]
    score: [0, 20]
  - name: old-place-for-the-new-record
    does:
      - console: kafka-topics.sh --alter --topic {topic} --partitions 6
      - produce: { topic: "{topic}", records: 1, key: "customer-{customer}", partition: "{new}" }
      - answer: { answer: before, value: "{old}" }
      - answer: { answer: offset, value: "{place}" }
      - answer: { answer: after, value: "{old}" }
    fails: new-place
    score: [60, 90]
  - name: nothing-sent-afterwards
    does:
      - console: kafka-topics.sh --alter --topic {topic} --partitions 6
      - answer: { answer: before, value: "{old}" }
      - answer: { answer: offset, value: "{place}" }
      - answer: { answer: after, value: "{new}" }
    fails: new-place
    score: [50, 80]
  - name: new-place-for-the-old-records
    does:
      - console: kafka-topics.sh --alter --topic {topic} --partitions 6
      - produce: { topic: "{topic}", records: 1, key: "customer-{customer}", partition: "{new}" }
      - answer: { answer: before, value: "{new}" }
      - answer: { answer: offset, value: "{place}" }
      - answer: { answer: after, value: "{new}" }
    fails: old-place
    score: [65, 95]
  - name: sent-before-the-partitions-were-added
    does:
      - produce: { topic: "{topic}", records: 1, key: "customer-{customer}", value: delivery, config: { partitioner: murmur2_random } }
      - console: kafka-topics.sh --alter --topic {topic} --partitions 6
      - answer: { answer: before, value: "{old}" }
      - answer: { answer: offset, value: "{place}" }
      - answer: { answer: after, value: "{old}" }
    fails: new-place
    score: [50, 80]
  - name: another-customer-afterwards
    does:
      - console: kafka-topics.sh --alter --topic {topic} --partitions 6
      - produce: { topic: "{topic}", records: 1, key: "customer-{=customer + 100}", value: delivery, partition: "{new}" }
      - answer: { answer: before, value: "{old}" }
      - answer: { answer: offset, value: "{place}" }
      - answer: { answer: after, value: "{new}" }
    fails: new-place
    score: [55, 85]
  - name: without-a-key
    does:
      - console: kafka-topics.sh --alter --topic {topic} --partitions 6
      - produce: { topic: "{topic}", records: 20, value: "customer-{customer}" }
      - answer: { answer: before, value: "{old}" }
      - answer: { answer: offset, value: "{place}" }
      - answer: { answer: after, value: "{new}" }
    fails: new-place
    score: [50, 80]
  - name: made-again-with-its-records
    does:
      - delete-topic: { topic: "{topic}" }
      - create-topic: { topic: "{topic}", partitions: 6 }
      - produce: { topic: "{topic}", records: 60, key: "customer-{area}{i}", value: "delivery-{area}{i}", config: { partitioner: murmur2_random } }
      - produce: { topic: "{topic}", records: 1, key: "customer-{customer}", value: delivery, config: { partitioner: murmur2_random } }
      - answer: { answer: before, value: "{old}" }
      - answer: { answer: offset, value: "{place}" }
      - answer: { answer: after, value: "{new}" }
    fails: [six, new-place]
    score: [20, 50]
  - name: old-records-deleted
    does:
      - file: { path: offsets.json, text: "{{\"partitions\": [{{\"topic\": \"{topic}\", \"partition\": 0, \"offset\": -1}]}" }
      - console: kafka-delete-records.sh --offset-json-file offsets.json
      - console: kafka-topics.sh --alter --topic {topic} --partitions 6
    fails: six
    score: [0, 35]
  - name: one-answer-for-both
    does:
      - console: kafka-topics.sh --alter --topic {topic} --partitions 6
      - produce: { topic: "{topic}", records: 1, key: "customer-{customer}", value: delivery, config: { partitioner: murmur2_random } }
      - answer: { answer: before, value: "{new}" }
      - answer: { answer: offset, value: "{place}" }
      - answer: { answer: after, value: "{new}" }
    fails: old-place
    score: [65, 95]
  - name: aborted
    does:
      - console: kafka-topics.sh --alter --topic {topic} --partitions 6
      - produce: { topic: "{topic}", records: 1, key: "customer-{customer}", value: delivery, transaction: abort, config: { partitioner: murmur2_random } }
      - answer: { answer: before, value: "{old}" }
      - answer: { answer: offset, value: "{place}" }
      - answer: { answer: after, value: "{new}" }
    fails: new-place
    score: [50, 80]
  - name: new-record-taken-for-the-old-one
    does:
      - console: kafka-topics.sh --alter --topic {topic} --partitions 6
      - produce: { topic: "{topic}", records: 1, key: "customer-{customer}", value: "delivery-{customer}", partition: "{=(old + 1) % 3}" }
      - answer: { answer: before, value: "{=(old + 1) % 3}" }
      - answer: { answer: offset, value: "{place}" }
      - answer: { answer: after, value: "{=(old + 1) % 3}" }
    fails: old-place
    score: [35, 65]
  - name: partition-chosen-by-hand
    does:
      - console: kafka-topics.sh --alter --topic {topic} --partitions 6
      - produce: { topic: "{topic}", records: 1, key: "customer-{customer}", value: delivery, partition: "{=(new + 1) % 6}" }
      - answer: { answer: before, value: "{old}" }
      - answer: { answer: offset, value: "{place}" }
      - answer: { answer: after, value: "{=(new + 1) % 6}" }
    fails: new-place
    score: [55, 85]
  - name: old-partition-guessed
    does:
      - answer: { answer: before, value: "{old}" }
      - answer: { answer: offset, value: 0 }
      - console: kafka-topics.sh --alter --topic {topic} --partitions 6
    fails: old-place
    score: [30, 60]
  - name: sent-while-there-were-four
    # Only a practice cluster can tell when it was sent.
    only: practice
    does:
      - console: kafka-topics.sh --alter --topic {topic} --partitions 4
      - produce: { topic: "{topic}", records: 1, key: "customer-{customer}", value: delivery, partition: 3 }
      - console: kafka-topics.sh --alter --topic {topic} --partitions 6
      - answer: { answer: before, value: "{old}" }
      - answer: { answer: offset, value: "{place}" }
      - answer: { answer: after, value: 3 }
    fails: new-place
    score: [55, 85]
  - name: sent-while-there-were-five
    # As above, with another customer after all partitions were there.
    only: practice
    does:
      - console: kafka-topics.sh --alter --topic {topic} --partitions 5
      - produce: { topic: "{topic}", records: 1, key: "customer-{customer}", value: delivery, partition: 4 }
      - console: kafka-topics.sh --alter --topic {topic} --partitions 6
      - produce: { topic: "{topic}", records: 1, key: "customer-{=customer + 100}", value: delivery, partition: 4 }
      - answer: { answer: before, value: "{old}" }
      - answer: { answer: offset, value: "{place}" }
      - answer: { answer: after, value: 4 }
    fails: new-place
    score: [50, 80]
  - name: new-partition-guessed-without-reading-the-topic
    does:
      - console: kafka-topics.sh --alter --topic {topic} --partitions 6
      - console: { run: "kafka-console-producer.sh --topic {topic} --property parse.key=true --property key.separator=:", input: "customer-{customer}:again\n" }
      - answer: { answer: after, value: "{new}" }
    fails: [ old-place, new-place ]
    score: [60, 90]
  - name: offset-counted-from-one
    does:
      - console: kafka-topics.sh --alter --topic {topic} --partitions 6
      - produce: { topic: "{topic}", records: 1, key: "customer-{customer}", value: delivery-again }
      - answer: { answer: before, value: "{old}" }
      - answer: { answer: offset, value: "{=place + 1}" }
      - answer: { answer: after, value: "{new}" }
    fails: old-place
    score: [70, 95]
