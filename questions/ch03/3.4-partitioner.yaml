# yaml-language-server: $schema=../schemas/bank.schema.json
section: "3.4"
objectives:
  key-decides: { ko: "키가 있는 레코드가 어느 파티션으로 가는지 알아낼 수 있다.", en: "Can work out which partition a keyed record goes to." }
  without-a-key: { ko: "키가 없는 레코드가 파티션에 나뉘는 방식을 설명할 수 있다.", en: "Can explain how records without a key are spread across partitions." }
  your-own-choice: { ko: "파티션을 직접 정하는 방법과 그 우선순위를 적용할 수 있다.", en: "Can choose a record's partition explicitly, and knows which method takes precedence." }
  after-growing: { ko: "파티션을 늘리면 키와 순서에 어떤 일이 생기는지 예측할 수 있다.", en: "Can predict how adding partitions affects keys and ordering." }
  a-good-key: { ko: "순서를 지키면서도 한쪽에 몰리지 않는 키를 고를 수 있다.", en: "Can choose a key that preserves the required order without creating a hot partition." }
questions:
  - id: hash-of-a-room
    kind: numeric
    level: apply
    objective: key-decides
    given:
      key: { pick: [ room-1, room-3, room-4, room-5, room-6, room-7 ] }
      hash: { compute: "if(key == 'room-1', 2145733863, if(key == 'room-3', 205561615, if(key == 'room-4', 863420387, if(key == 'room-5', 1442101538, if(key == 'room-6', 1957912589, 1912488984)))))" }
      n: { pick: [ 4, 5, 8, 10 ] }
    # The hash that is printed is the one that the producer computes.
    require: [ "hash % n == partition(key, n)" ]
    ask:
      ko: |
        채팅 토픽에 파티션이 {n}개 있습니다. Java 프로듀서가 키 `{key}`로 구한 murmur2 해시는 {hash}입니다(부호 비트를 뺀 값).
        이 키의 메시지는 **몇 번** 파티션에 기록되나요?
      en: |
        A chat topic has {n} partitions. For the key `{key}`, the Java producer computes the murmur2 hash {hash} (with the sign bit cleared).
        **Which partition** do messages with this key go to? Enter its number.
    answer: partition(key, n)
    quantity: { of: identifier, unit: partition }
    mistakes:
      - when: partition(key, n) + 1
        why:
          ko: "나머지는 맞지만 파티션 번호는 1이 아니라 0부터 시작합니다."
          en: "The remainder is right, but partitions are numbered from 0, not from 1."
      - when: floor(hash / n)
        why:
          ko: "나눗셈의 몫입니다. 파티션 번호는 해시를 파티션 수로 나눈 **나머지**입니다."
          en: "That is the quotient. The partition is the **remainder** of the hash divided by the number of partitions."
    accept:
      - { given: { key: room-1, hash: 2145733863, n: 4 }, text: "3번" }
      - { given: { key: room-7, hash: 1912488984, n: 10 }, text: "4" }
      - { given: { key: room-7, hash: 1912488984, n: 8 }, text: "0" }
    reject:
      - { given: { key: room-1, hash: 2145733863, n: 4 }, text: "4" }
      - { given: { key: room-1, hash: 2145733863, n: 4 }, text: "536433465" }
    solution:
      text:
        ko: "파티션 번호는 키의 해시를 파티션 수로 나눈 **나머지**(mod)입니다."
        en: "The partition is the **remainder** (mod) of the key's hash divided by the number of partitions."
      steps:
        - say: { ko: "몫", en: "Quotient" }
          name: q
          value: floor(hash / n)
        - say: { ko: "나머지", en: "Remainder" }
          value: hash - q * n
    source: https://kafka.apache.org/43/configuration/producer-configs/#producerconfigs_partitioner.class

  - id: next-stop
    kind: numeric
    level: understand
    objective: key-decides
    given:
      n: { pick: [ 4, 5, 8, 10 ] }
      bus: { pick: [ bus-7, bus-12 ] }
      shared: { pick: [ 31, 44, 58 ] }
      own: { pick: [ 19, 72, 90 ] }
    ask:
      ko: |
        파티션이 {n}개인 토픽에 마지막으로 기록된 버스 도착 기록입니다.

        ```text
        Partition:{=partition('bus-7', n)}  Offset:{shared:raw}  bus-7   시청
        Partition:{=partition('bus-12', n)}  Offset:{own:raw}  bus-12  공항
        Partition:{=partition('bus-3', n)}  Offset:{=shared + 1:raw}  bus-3   박물관
        Partition:{=partition('bus-3', n)}  Offset:{=shared + 2:raw}  bus-3   차고지
        ```

        같은 프로듀서가 키 `{bus}`인 기록을 하나 더 보내면 그 기록의 **오프셋**은 몇 번일까요?
      en: |
        These are the most recent bus arrivals written to a topic with {n} partitions.

        ```text
        Partition:{=partition('bus-7', n)}  Offset:{shared:raw}  bus-7   city hall
        Partition:{=partition('bus-12', n)}  Offset:{own:raw}  bus-12  airport
        Partition:{=partition('bus-3', n)}  Offset:{=shared + 1:raw}  bus-3   museum
        Partition:{=partition('bus-3', n)}  Offset:{=shared + 2:raw}  bus-3   garage
        ```

        The same producer sends one more record with key `{bus}`. Which **offset** does it get?
    answer: if(bus == 'bus-7', shared + 3, own + 1)
    quantity: { of: identifier, unit: offset }
    mistakes:
      - when: if(bus == 'bus-7', shared + 1, shared + 3)
        why:
          ko: "같은 키는 늘 같은 파티션으로 가고, 오프셋은 파티션마다 셉니다. `{bus}`의 파티션에서 마지막 레코드를 찾으세요."
          en: "The same key always goes to the same partition, and offsets are counted per partition. Find the last record in the partition that `{bus}` goes to."
      - when: partition(bus, n)
        why:
          ko: "파티션 번호는 맞습니다. 그 파티션에서 받을 오프셋을 쓰세요."
          en: "That is the right partition. Now enter the offset that the record gets there."
    accept:
      - { given: { n: 4, bus: bus-7, shared: 31, own: 72 }, text: "34" }
      - { given: { n: 10, bus: bus-12, shared: 31, own: 72 }, text: "73번" }
    reject:
      - { given: { n: 4, bus: bus-7, shared: 31, own: 72 }, text: "32" }
      - { given: { n: 4, bus: bus-7, shared: 31, own: 72 }, text: "1" }
      - { given: { n: 10, bus: bus-12, shared: 31, own: 72 }, text: "34" }
    solution:
      text:
        ko: "같은 키는 같은 파티션으로 가고, 오프셋은 키가 아니라 **파티션마다** 셉니다. `bus-7`은 `bus-3`과 한 파티션을 쓰고, `bus-12`는 다른 파티션에 있습니다."
        en: "The same key goes to the same partition, and offsets are counted **per partition**, not per key. `bus-7` shares its partition with `bus-3`; `bus-12` is in another one."
      steps:
        - say: { ko: "`{bus}`가 가는 파티션의 마지막 오프셋", en: "Last offset in the partition for `{bus}`" }
          name: l
          value: if(bus == 'bus-7', shared + 2, own)
        - say: { ko: "다음 오프셋", en: "Next offset" }
          value: l + 1
    source: https://kafka.apache.org/43/getting-started/introduction/#main-concepts-and-terminology

  - id: twenty-in-one-place
    kind: single-choice
    level: analyse
    objective: without-a-key
    ask:
      ko: |
        새로 만든 토픽에 **키 없이** 짧은 메시지 20건을 보내고 파티션마다 다음에 쓸 오프셋을 조회했습니다.

        ```text
        reviews:0:0
        reviews:1:0
        reviews:2:0
        reviews:3:0
        reviews:4:20
        reviews:5:0
        ```

        파티션 4에만 쌓인 이유는 무엇인가요?
      en: |
        You sent 20 short messages **without a key** to a new topic, then looked up each partition's next offset.

        ```text
        reviews:0:0
        reviews:1:0
        reviews:2:0
        reviews:3:0
        reviews:4:20
        reviews:5:0
        ```

        Why are they all in partition 4?
    choices:
      - text: { ko: "키가 없는 레코드는 한 파티션에 모이도록 정해져 있어서", en: "Records without a key always go to one fixed partition." }
        why:
          ko: "정해진 파티션은 없습니다. 다시 실행하면 다른 번호에 쌓이고, 많이 보내면 여섯 곳에 고루 나뉩니다."
          en: "There is no fixed partition. Another run may pick a different one, and a larger volume would be spread across all six."
      - text: { ko: "나머지 다섯 파티션의 리더가 쓰기를 받지 않아서", en: "The other five partitions' leaders are not accepting writes." }
        why:
          ko: "프로듀서는 리더가 없는 파티션을 건너뜁니다. 하지만 여기서는 여섯 파티션 모두 오프셋이 조회되었으므로 리더가 정상입니다."
          en: "A producer does skip partitions that have no leader. But all six reported an offset here, so their leaders are healthy."
      - text: { ko: "배치를 채울 만큼 쓸 때까지 같은 파티션을 이어 써서", en: "The producer sticks to one partition until a batch fills." }
        correct: true
        why:
          ko: "적어도 `batch.size`(16 KB)만큼 쓴 뒤에야 다른 파티션으로 옮깁니다. 한곳에 모아 보내야 요청이 줄어듭니다."
          en: "It switches partition only after writing at least `batch.size` (16 KB). Batching records for one partition means fewer requests."
      - text: { ko: "내용이 비슷해서 해시 값이 모두 같게 나와서", en: "The messages are similar, so they have the same hash." }
        why:
          ko: "해시는 키로 구합니다. 값은 파티션을 고르는 데 쓰이지 않습니다."
          en: "Only the key is hashed. The value plays no part in choosing a partition."
    source: https://kafka.apache.org/43/configuration/producer-configs/#producerconfigs_partitioner.class

  - id: number-and-key
    kind: single-choice
    level: understand
    objective: your-own-choice
    ask:
      ko: |
        지금까지 키가 `room-7`인 메시지는 모두 파티션 1에 기록되었습니다. 새로 온 동료가 이렇게 썼습니다.

        ```java
        producer.send(new ProducerRecord<>(
            "chat", 4, "room-7", text));
        ```

        `chat`에는 파티션이 6개 있습니다. 이 메시지는 어디에 기록될까요?
      en: |
        So far, every message with the key `room-7` has gone to partition 1. A new colleague writes this code:

        ```java
        producer.send(new ProducerRecord<>(
            "chat", 4, "room-7", text));
        ```

        `chat` has 6 partitions. Where does this message go?
    choices:
      - text: { ko: "키가 가리키는 파티션 1", en: "To partition 1, as the key determines" }
        why:
          ko: "레코드에 파티션 번호가 있으면 키의 해시는 계산하지 않습니다."
          en: "When the record specifies a partition, the key is not hashed at all."
      - text: { ko: "코드에서 번호로 직접 지정한 파티션 4", en: "To partition 4, which the code names explicitly" }
        correct: true
        why:
          ko: "직접 적은 번호가 가장 우선합니다. 그래서 이 방의 메시지는 두 파티션에 흩어지고 순서가 깨질 수 있습니다."
          en: "An explicit partition number overrides everything else. This room's messages are now in two partitions and may be read out of order."
      - text: { ko: "파티션 1과 4에 하나씩", en: "To both partitions 1 and 4, one copy each" }
        why:
          ko: "레코드 하나는 한 파티션에만 기록됩니다."
          en: "A record goes to a single partition."
      - text: { ko: "둘이 충돌해 기록되지 않고 예외 발생", en: "Nowhere: they conflict, so `send()` throws" }
        why:
          ko: "서로 달라도 오류가 아닙니다. 예외는 6처럼 없는 번호를 적었을 때 납니다."
          en: "They do not have to agree. The send fails only if the partition does not exist, such as 6."
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/clients/producer/ProducerRecord.html

  - id: which-rule-first
    kind: ordering
    level: apply
    objective: your-own-choice
    retired: true
    scoring: longest-run
    ask:
      ko: "Java 프로듀서가 파티션이 6개(0–5)인 토픽에 레코드를 보냅니다. 파티션을 정할 때 쓸 수 있는 값이 레코드마다 둘 이상입니다. 들어갈 파티션의 번호가 **작은** 레코드부터 놓으세요."
      en: "A Java producer sends records to a topic with 6 partitions (0–5). For each record, more than one rule could determine the partition. Put the records in order, starting with the one that goes to the **lowest** partition number."
    items:
      - text: { ko: "키의 해시로는 4, 직접 만든 파티셔너로는 0", en: "The key's hash gives 4, and a custom partitioner gives 0" }
        why:
          ko: "파티션 0입니다. `partitioner.class`로 지정한 클래스가 있으면 키의 해시는 쓰지 않습니다."
          en: "It goes to 0. When `partitioner.class` names a custom class, the key's hash is not used."
      - text: { ko: "직접 만든 파티셔너로는 5, 레코드에 적힌 번호는 1", en: "A custom partitioner gives 5, and the record itself specifies 1" }
        why:
          ko: "파티션 1입니다. 레코드에 적힌 번호는 다른 규칙보다 우선합니다."
          en: "It goes to 1. A partition specified in the record overrides all other rules."
      - text: { ko: "지금 채우는 배치는 파티션 0, 키의 해시로는 3", en: "The current batch is for 0, and the key's hash gives 3" }
        why:
          ko: "파티션 3입니다. 키가 있으면 채우던 배치를 따르지 않습니다."
          en: "It goes to 3. A keyed record does not follow the current batch."
      - text: { ko: "키의 해시로는 2, 지금 채우는 배치는 파티션 4, `partitioner.ignore.keys=true`", en: "The key's hash gives 2, the current batch is for 4, and `partitioner.ignore.keys=true`" }
        why:
          ko: "파티션 4입니다. 키를 무시하도록 설정했으므로 키가 없는 레코드처럼 채우던 배치에 들어갑니다."
          en: "It goes to 4. Keys are ignored, so it joins the current batch, like a record without a key."
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/clients/producer/KafkaProducer.html

  - id: famous-streamer
    kind: config
    level: apply
    objective: your-own-choice
    advanced: true
    ask:
      ko: |
        인터넷 방송의 시청 기록은 방송 ID가 키입니다. 인기 방송 하나 때문에 파티션 하나에만 레코드가 몰립니다.
        순서는 필요 없지만, 통계 서비스가 쓰므로 **키는 레코드에 그대로 남아야** 합니다.
        기록이 모든 파티션에 고루 가도록 프로듀서 설정 **한 줄**을 작성하세요.
      en: |
        View events for live streams are keyed by stream ID. One popular streamer is flooding a single partition.
        Order does not matter, but the statistics service needs **the key to stay in the record**.
        Write **one** producer setting that spreads the events across all partitions.
    answers:
      - partitioner.ignore.keys=true
      - partitioner.class=org.apache.kafka.clients.producer.RoundRobinPartitioner
    mistakes:
      - when: { has: partitioner.adaptive.partitioning.enable }
        why:
          ko: "이 설정은 키가 없는 레코드를 빠른 브로커로 더 보낼지 정합니다. 키가 있는 레코드는 여전히 해시를 따릅니다."
          en: "That setting sends more of the keyless records to faster brokers. Keyed records are still partitioned by their hash."
      - when: { has: key.serializer }
        why:
          ko: "직렬화 방법을 바꿔도 같은 방송의 키는 같은 바이트가 되어 한 파티션에 모입니다."
          en: "A different serializer produces different bytes, but they are still the same for every event of that stream."
    accept:
      - "partitioner.ignore.keys = TRUE"
      - "partitioner.class=org.apache.kafka.clients.producer.RoundRobinPartitioner"
    reject:
      - "partitioner.ignore.keys=false"
      - "partitioner.adaptive.partitioning.enable=true"
      - "key.serializer=org.apache.kafka.common.serialization.ByteArraySerializer"
    solution:
      text:
        ko: "키가 있으면 기본 파티셔너는 키의 해시로 파티션을 정합니다. `partitioner.ignore.keys=true`로 두면 키는 레코드에 남긴 채 파티션을 고를 때만 무시합니다. 대신 같은 키의 순서는 더 이상 보장되지 않습니다."
        en: "By default, the key's hash determines the partition. With `partitioner.ignore.keys=true`, the key stays in the record but is ignored when the partition is chosen. The trade-off is that records with the same key are no longer kept in order."
    source: https://kafka.apache.org/43/configuration/producer-configs/#producerconfigs_partitioner.ignore.keys

  - id: account-after-growing
    kind: numeric
    level: apply
    objective: after-growing
    given:
      key: { pick: [ acct-1, acct-2, acct-4, acct-5, acct-6, acct-7 ] }
      hash: { compute: "if(key == 'acct-1', 294059390, if(key == 'acct-2', 2084802707, if(key == 'acct-4', 1460533060, if(key == 'acct-5', 654683376, if(key == 'acct-6', 1867250925, 101294788)))))" }
      old: { pick: [ 3, 4 ] }
      new: { pick: [ 5, 8, 10, 12, 16, 20 ] }
    require: [ "hash % new == partition(key, new)", "partition(key, new) != partition(key, old)", "partition(key, new) != old" ]
    ask:
      ko: |
        계좌 이체 토픽의 파티션을 {old}개에서 {new}개로 늘렸습니다. 키 `{key}`의 murmur2 해시는 {hash}이고, 늘리기 전의 이체는 파티션 {=partition(key, old)}에 있습니다.
        프로듀서가 새 파티션 수를 알게 된 뒤 이 계좌의 이체를 보내면 **몇 번** 파티션에 기록되나요?
      en: |
        A transfers topic was expanded from {old} to {new} partitions. The murmur2 hash of the key `{key}` is {hash}, and this account's earlier transfers are in partition {=partition(key, old)}.
        Once the producer knows the new partition count, **which partition** does this account's next transfer go to? Enter its number.
    answer: partition(key, new)
    quantity: { of: identifier, unit: partition }
    mistakes:
      - when: partition(key, old)
        why:
          ko: "키는 그대로지만 나누는 수가 바뀌었습니다. 새 파티션 수로 다시 나누어야 합니다."
          en: "The key is the same, but the divisor is not: divide by the new number of partitions."
      - when: new - 1
        why:
          ko: "새로 생긴 파티션이라고 먼저 쓰지는 않습니다. 해시를 새 파티션 수로 나눈 나머지로 정해집니다."
          en: "New partitions are not preferred. The partition is the remainder of the hash divided by the new count."
    accept:
      - { given: { key: acct-2, hash: 2084802707, old: 4, new: 8 }, text: "3" }
      - { given: { key: acct-6, hash: 1867250925, old: 4, new: 8 }, text: "5번" }
      - { given: { key: acct-7, hash: 101294788, old: 3, new: 10 }, text: "8" }
    reject:
      - { given: { key: acct-6, hash: 1867250925, old: 4, new: 8 }, text: "1" }
      - { given: { key: acct-6, hash: 1867250925, old: 4, new: 8 }, text: "7" }
    solution:
      text:
        ko: "해시는 그대로이지만 나누는 수가 새 파티션 수({new})로 바뀝니다. 이미 저장된 레코드는 옮겨지지 않습니다."
        en: "The hash stays the same, but it is now divided by the new partition count, {new}. Records that are already stored do not move."
      steps:
        - say: { ko: "몫", en: "Quotient" }
          name: q
          value: floor(hash / new)
        - say: { ko: "나머지가 파티션 번호", en: "The remainder is the partition" }
          value: hash - q * new
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#modifying-topics

  - id: closed-before-opened
    kind: single-choice
    level: analyse
    objective: after-growing
    ask:
      ko: |
        오늘 10:05에 토픽의 파티션을 4개에서 6개로 늘린 뒤, 어떤 계좌는 개설보다 해지가 먼저 처리됩니다. 토픽에는 이렇게 기록되어 있습니다.

        ```text
        10:02:11  Partition:3  Offset:8120  acct-2  OPENED
        10:07:40  Partition:5  Offset:3     acct-2  CLOSED
        ```

        해지가 먼저 처리된 이유는 무엇인가요?
      en: |
        At 10:05 today, a topic was expanded from 4 to 6 partitions. Since then, some account closures have been processed before the account was opened. The topic holds these records:

        ```text
        10:02:11  Partition:3  Offset:8120  acct-2  OPENED
        10:07:40  Partition:5  Offset:3     acct-2  CLOSED
        ```

        Why was the closure processed first?
    choices:
      - text: { ko: "계좌의 새 기록이 다른 파티션으로 가서, 밀려 있던 파티션 3보다 먼저 읽혔습니다.", en: "The key now maps to another partition, which was read before the backlog in partition 3." }
        correct: true
        why:
          ko: "나누는 수가 4에서 6으로 바뀌어 같은 키가 다른 파티션으로 갔습니다. 두 파티션 사이에는 순서가 없습니다."
          en: "Dividing by 6 instead of 4 sent the same key to a different partition, and there is no ordering across partitions."
      - text: { ko: "오프셋이 작은 레코드부터 읽기 때문에, 오프셋 3이 8120보다 먼저 처리되었습니다.", en: "Consumers read the lowest offsets first, across all partitions, so offset 3 came before offset 8120." }
        why:
          ko: "오프셋은 파티션마다 따로 셉니다. 컨슈머가 서로 다른 파티션의 오프셋을 비교하지는 않습니다."
          en: "Each partition has its own offsets. Consumers never compare offsets across partitions."
      - text: { ko: "개설 기록이 재시도되는 사이에, 해지 기록이 먼저 저장되었습니다.", en: "The opening record was being retried, and the closure overtook it." }
        why:
          ko: "개설은 10:02에 이미 기록되어 있습니다. 쓰기가 늦은 것이 아니라 읽기의 순서가 바뀌었습니다."
          en: "The opening record was written at 10:02. The records were written in order but read out of order."
      - text: { ko: "개설 기록이 새 파티션으로 옮겨지는 사이에, 해지 기록이 먼저 읽혔습니다.", en: "The opening record was being moved to a new partition, and the closure overtook it." }
        why:
          ko: "이미 기록된 레코드는 옮겨지지 않습니다. 개설 기록은 파티션 3에 그대로 있습니다."
          en: "Stored records are never moved. The opening record is still in partition 3."
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#modifying-topics

  - id: stored-records-stay
    kind: true-false
    level: recall
    objective: after-growing
    ask:
      ko: "파티션을 3개에서 6개로 늘리면, 이미 저장된 레코드의 절반쯤이 새 파티션으로 옮겨집니다."
      en: "When a topic grows from 3 to 6 partitions, about half of its stored records move to the new partitions."
    answer: false
    why:
      "true":
        ko: "새 파티션은 빈 채로 시작합니다. 늘린 뒤에 보낸 레코드만 새 파티션에 들어갑니다."
        en: "New partitions start empty and receive only records sent after the change."
      "false":
        ko: "기존 레코드는 제자리에 남습니다. 그래서 한 키의 기록이 옛 파티션과 새 파티션에 나뉘어 있을 수 있습니다."
        en: "Stored records stay where they are, so one key's history may be split between an old partition and a new one."
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#modifying-topics

  - id: weather-by-region
    kind: numeric
    level: apply
    objective: a-good-key
    given:
      n: { pick: [ 6, 8, 12 ] }
      regions: { pick: [ 3, 5, 17 ] }
    require: [ "n - regions != regions" ]
    ask:
      ko: |
        날씨 측정값을 파티션이 {n}개인 토픽에 보냅니다. 키는 지역 이름이고 지역은 {regions}곳입니다.
        측정값이 하나도 없는 파티션은 **적어도 몇 개**일까요? (0개일 수도 있습니다.)
      en: |
        Weather readings are sent to a topic with {n} partitions. The key is the region name, and there are {regions} regions.
        What is the **minimum** number of partitions that receive no readings at all? (The answer may be 0.)
    answer: max(0, n - regions)
    quantity: { of: count, unit: partition }
    mistakes:
      - when: min(n, regions)
        why:
          ko: "측정값이 들어 있을 수 있는 파티션의 수입니다. 나머지가 비어 있습니다."
          en: "That is how many partitions can hold readings. The rest are empty."
      - when: n - 1
        why:
          ko: "키가 다르면 다른 파티션으로 갈 수 있습니다. 모두 한곳에 모이지는 않습니다."
          en: "Different keys may go to different partitions; they do not all share one."
      - when: "0"
        why:
          ko: "키 하나는 파티션 하나로만 갑니다. 지역이 파티션보다 적으면 나머지는 비어 있습니다."
          en: "Each key goes to one partition. With fewer regions than partitions, the rest stay empty."
      - when: max(n, regions) - min(n, regions)
        why:
          ko: "지역이 파티션보다 많으면 파티션마다 측정값이 있을 수 있습니다."
          en: "With more regions than partitions, every partition may have readings."
    accept:
      - { given: { n: 12, regions: 5 }, text: "7개" }
      - { given: { n: 6, regions: 17 }, text: "0" }
    reject:
      - { given: { n: 12, regions: 5 }, text: "11" }
      - { given: { n: 12, regions: 5 }, text: "0" }
      - { given: { n: 6, regions: 17 }, text: "11" }
    solution:
      text:
        ko: "키 하나는 파티션 하나로만 가므로 쓰이는 파티션은 많아야 키의 수만큼입니다. 키가 겹치면 빈 파티션은 더 늘어납니다."
        en: "Each key goes to one partition, so no more partitions are used than there are keys. Keys that collide leave even more partitions empty."
      steps:
        - say: { ko: "쓰일 수 있는 파티션", en: "Maximum partitions used" }
          name: u
          value: min(n, regions)
        - say: { ko: "반드시 비는 파티션", en: "Minimum partitions left empty" }
          value: n - u
    source: https://kafka.apache.org/43/design/design/#load-balancing

  - id: two-languages
    kind: single-choice
    level: analyse
    objective: a-good-key
    ask:
      ko: |
        점수 서비스(Java)와 벌점 서비스(C#, Confluent.Kafka)가 같은 토픽에 플레이어 ID를 키로 보냅니다. 파티션은 줄곧 6개입니다.

        ```text
        서비스       키         파티션
        점수(Java)   player-1   5
        벌점(C#)     player-1   3
        점수(Java)   player-2   5
        벌점(C#)     player-2   1
        ```

        같은 플레이어의 기록이 흩어진 이유는 무엇인가요?
      en: |
        A score service (Java) and a penalty service (C#, Confluent.Kafka) write to the same topic, using the player ID as the key. The topic has always had 6 partitions.

        ```text
        service         key        partition
        score (Java)    player-1   5
        penalty (C#)    player-1   3
        score (Java)    player-2   5
        penalty (C#)    player-2   1
        ```

        Why are one player's records in different partitions?
    choices:
      - text: { ko: "프로듀서마다 맡는 파티션이 따로 있습니다.", en: "Each producer has its own set of partitions to write to." }
        why:
          ko: "파티션을 나누어 맡는 것은 컨슈머입니다. 프로듀서는 어느 파티션에나 쓸 수 있습니다."
          en: "Only consumers divide up partitions. A producer can write to any of them."
      - text: { ko: "두 클라이언트가 키의 해시를 다르게 계산합니다.", en: "The two client libraries compute different hashes of the same key." }
        correct: true
        why:
          ko: "Java는 murmur2, librdkafka를 쓰는 C#과 Python 등은 CRC32가 기본입니다. 그쪽에 `partitioner=murmur2_random`을 설정하면 같아집니다."
          en: "Java uses murmur2; clients built on librdkafka (C#, Python and others) use CRC32 by default. Set `partitioner=murmur2_random` on those clients to match Java."
      - text: { ko: "C# 서비스는 키를 빼고 파티션에 번갈아 씁니다.", en: "The C# service leaves out the key and writes to the partitions in turn." }
        why:
          ko: "조회 결과에 키가 있습니다. 키는 도착했지만 파티션을 고른 방법이 다릅니다."
          en: "The output shows the keys, so they were sent. The difference is in how the partition was chosen."
      - text: { ko: "브로커는 키를 보지 않고 한가한 파티션에 씁니다.", en: "The broker ignores the key and writes to the least busy partition." }
        why:
          ko: "파티션은 프로듀서가 정합니다. 브로커는 받은 파티션에 그대로 기록합니다."
          en: "The producer chooses the partition, and the broker writes the record there."
    source: https://github.com/confluentinc/librdkafka/blob/master/CONFIGURATION.md

  - id: seven-as-text
    kind: true-false
    level: understand
    objective: a-good-key
    ask:
      ko: "주문 번호 7을 한 서비스는 `Long` 키로, 다른 서비스는 문자열 키 `\"7\"`로 보냅니다. 둘 다 Java 프로듀서라도 서로 다른 파티션에 기록될 수 있습니다."
      en: "One service sends order number 7 as a `Long` key, and another sends it as the string `\"7\"`. Even if both are Java producers, the records may end up in different partitions."
    answer: true
    why:
      "true":
        ko: "해시는 직렬화한 바이트로 구합니다. `Long` 7은 8바이트, 문자열 `\"7\"`은 1바이트라서 결과가 다릅니다."
        en: "The hash is computed from the serialized bytes: eight bytes for the `Long`, and one for the string."
      "false":
        ko: "프로듀서는 키의 의미가 아니라 직렬화한 바이트로 파티션을 정합니다. 파티션이 6개인 토픽에 실제로 보내면 5번과 3번으로 갈라집니다."
        en: "The producer hashes bytes, not the number 7. In a topic with 6 partitions, the two records actually go to partitions 5 and 3."
    source: https://kafka.apache.org/43/configuration/producer-configs/#producerconfigs_key.serializer

  - id: guests-pile-up
    kind: numeric
    level: analyse
    objective: without-a-key
    given:
      parts: { pick: [ 4, 5, 8 ] }
      share: { from: 100, to: 400, step: 50 }
      members: { compute: "parts * share" }
      guests: { from: 3000, to: 7000, step: 1000 }
    ask:
      ko: |
        쇼핑몰의 클릭을 파티션이 {parts}개인 토픽에 기본 설정의 Java 프로듀서로 보냅니다.

        ```java
        String key = signedIn ? userId : "";
        producer.send(
            new ProducerRecord<>("clicks", key, click));
        ```

        회원의 클릭은 초당 {members}건이고, ID가 많아서 파티션마다 고르게 나뉩니다. 로그인하지 않은 방문자의 클릭은 초당 {guests}건입니다. **가장 바쁜 파티션**에는 초당 몇 건이 들어오나요?
      en: |
        A shop sends clicks to a topic of {parts} partitions with a default Java producer.

        ```java
        String key = signedIn ? userId : "";
        producer.send(
            new ProducerRecord<>("clicks", key, click));
        ```

        Members make {members} clicks a second, and their many ids spread evenly over the partitions. Visitors who are not signed in make {guests} a second. How many clicks a second does **the busiest partition** receive?
    answer: guests + members / parts
    quantity: { of: count-rate, unit: record/s }
    mistakes:
      - when: "(guests + members) / parts"
        why:
          ko: "키가 `null`이라면 그렇게 나뉩니다. 빈 문자열은 키로 취급됩니다."
          en: "That is how `null` keys would spread. An empty string counts as a key."
      - when: "guests"
        why:
          ko: "그 파티션에는 회원의 클릭도 다른 파티션만큼 들어옵니다."
          en: "That partition also gets its share of the members' clicks."
    accept:
      - { given: { parts: 8, share: 350, guests: 3000 }, text: "3350" }
      - { given: { parts: 5, share: 200, guests: 4000 }, text: "4200" }
    reject:
      - { given: { parts: 8, share: 350, guests: 3000 }, text: "725" }
    solution:
      text:
        ko: "빈 문자열도 키라서 방문자의 {guests}건은 모두 한 파티션으로 갑니다. 여기에 회원의 클릭 {share}건이 더해집니다. 고르게 나누려면 방문자의 키를 `null`로 보냅니다."
        en: "An empty string is a key, so all {guests} visitor clicks go to the same partition, on top of its {share} member clicks. To spread them, send `null` as the visitors' key."
      steps:
        - say: { ko: "방문자의 클릭 + 파티션 하나에 가는 회원의 클릭", en: "Visitors' clicks + a partition's share of members' clicks" }
          value: guests + members / parts
    source: https://kafka.apache.org/43/configuration/producer-configs/#producerconfigs_partitioner.class

  - id: keys-for-a-chat
    kind: numeric
    level: understand
    objective: a-good-key
    given:
      teams: { from: 3, to: 6 }
      rooms: { from: 4, to: 9 }
      users: { from: 11, to: 15 }
    require: [ "teams != rooms" ]
    ask:
      ko: "사내 채팅을 {teams}개 팀이 씁니다. 팀마다 대화방이 {rooms}개, 사용자가 {users}명이고, 한 사람이 여러 방에서 이야기합니다. 메시지는 파티션이 100개인 토픽에 보내며, **방마다** 대화 순서가 지켜져야 합니다. 팀 ID, 방 ID, 사용자 ID 가운데 이 순서를 지키면서 가장 널리 나뉘는 것을 키로 쓰면, 메시지가 들어가는 파티션은 **많아야 몇 개**인가요? (ID는 모두 회사 전체에서 고유합니다.)"
      en: "A company chat serves {teams} teams. Each team has {rooms} rooms and {users} users, who talk in several rooms. Messages go to a topic of 100 partitions, and must stay in order **within each room**. Of team id, room id and user id, the key is the one that keeps this order and spreads the widest. **At most how many** partitions receive messages? (Every id is unique across the company.)"
    answer: teams * rooms
    quantity: { of: count, unit: partition }
    mistakes:
      - when: "teams * users"
        why:
          ko: "사용자 ID를 키로 쓰면 한 방의 대화가 여러 파티션에 흩어져 순서가 깨집니다."
          en: "With the user id as key, a room's conversation is scattered over partitions and loses its order."
      - when: "teams"
        why:
          ko: "팀 ID로도 순서는 지켜지지만, 필요한 것보다 많은 메시지가 한 파티션에 몰립니다."
          en: "The team id keeps the order too, but crowds more into a partition than is needed."
      - when: "100"
        why:
          ko: "키 하나는 파티션 하나로만 갑니다. 키의 종류가 파티션보다 적으면 비는 파티션이 생깁니다."
          en: "A key goes to a single partition. With fewer keys than partitions, some stay empty."
    accept:
      - { given: { teams: 6, rooms: 7, users: 12 }, text: "42" }
      - { given: { teams: 4, rooms: 5, users: 11 }, text: "20" }
    reject:
      - { given: { teams: 6, rooms: 7, users: 12 }, text: "72" }
    solution:
      text:
        ko: "순서를 지켜야 하는 단위인 방의 ID를 키로 씁니다. 키 하나는 파티션 하나로만 가므로, 쓰이는 파티션은 많아야 방의 수만큼입니다."
        en: "The key is the id of the room, the unit that needs order. A key goes to a single partition, so at most as many partitions are used as there are rooms."
      steps:
        - say: { ko: "방의 수", en: "Rooms" }
          value: teams * rooms
    source: https://kafka.apache.org/43/design/design/#load-balancing

  - id: typed-keys
    kind: command
    level: apply
    objective: key-decides
    given:
      topic: { pick: [ greenhouse, elevators, air-quality ] }
      mark: { pick: [ ":", "=", "/" ] }
    ask:
      ko: |
        센서마다 값이 순서대로 읽히는지 테스트하려고 합니다. 터미널에 `sensor-3{mark}21.5`처럼 입력하면
        `{mark}` 앞은 키, 뒤는 값이 되어 `{topic}` 토픽에 기록되도록 콘솔 프로듀서를 실행하세요. 브로커는 `localhost:9092`입니다.
      en: |
        You want to test that each sensor's readings stay in order. Start the console producer so that a line such as `sensor-3{mark}21.5`
        is written to the `{topic}` topic, with the text before `{mark}` as the key and the text after it as the value. The broker is at `localhost:9092`.
    answers:
      - "kafka-console-producer.sh --bootstrap-server localhost:9092 --topic {topic} --reader-property parse.key=true --reader-property key.separator={mark}"
    optional: [ --sync, --timeout, --batch-size, --compression-codec, --request-required-acks, --request-timeout-ms, --max-block-ms, --command-config, --command-property ]
    mistakes:
      - when: { lacks: [ --reader-property ] }
        why:
          ko: "그대로 실행하면 한 줄 전체가 값이 되고 키는 비어 있습니다. 줄을 나누는 방법을 `--reader-property`로 알려 줍니다."
          en: "With this command, the whole line becomes the value and there is no key. Use `--reader-property` to specify how to split the line."
    accept:
      - { given: { topic: greenhouse, mark: ":" }, text: "kafka-console-producer.sh --bootstrap-server localhost:9092 --topic greenhouse --reader-property key.separator=: --reader-property parse.key=true" }
      - { given: { topic: elevators, mark: "/" }, text: "bin/kafka-console-producer.sh --topic elevators --bootstrap-server localhost:9092 --property \"parse.key=true\" --property \"key.separator=/\"" }
    reject:
      - { given: { topic: greenhouse, mark: ":" }, text: "kafka-console-producer.sh --bootstrap-server localhost:9092 --topic greenhouse" }
      - { given: { topic: greenhouse, mark: ":" }, text: "kafka-console-producer.sh --bootstrap-server localhost:9092 --topic greenhouse --reader-property key.separator=:" }
    solution:
      text:
        ko: "콘솔 프로듀서는 기본적으로 줄 전체를 값으로 보냅니다. `--reader-property parse.key=true`로 키를 읽게 하고, 기본 구분자가 탭이므로 `--reader-property key.separator={mark}`도 줍니다."
        en: "By default the console producer sends the whole line as the value. `--reader-property parse.key=true` makes it read a key. The default separator is a tab, so add `--reader-property key.separator={mark}`."
    source: https://kafka.apache.org/43/getting-started/quickstart/#step-4-write-some-events-into-the-topic

  - id: code-two-arguments
    kind: single-choice
    level: analyse
    objective: key-decides
    ask:
      ko: |
        파티션이 6개인 토픽에 한 계좌의 입출금을 하루 종일 보냅니다. 컨슈머는 가끔 같은 계좌의 출금을 그보다 앞선 입금보다 먼저 받습니다. 왜 그럴까요?

        ```java
        String text = account + ":" + amount;
        producer.send(
            new ProducerRecord<>("ledger", text));
        ```
      en: |
        This code sends account deposits and withdrawals to a topic with 6 partitions throughout the day. Consumers sometimes receive a withdrawal before an earlier deposit to the same account. Why?

        ```java
        String text = account + ":" + amount;
        producer.send(
            new ProducerRecord<>("ledger", text));
        ```
    choices:
      - text:
          ko: "레코드를 만들 때 키 없이 값만 넣고 있습니다."
          en: "The records are created with a value but no key."
        correct: true
        why:
          ko: "인자가 둘인 생성자는 토픽과 값만 받습니다. 키가 없으면 배치마다 파티션이 바뀔 수 있으므로 `account`를 키로 따로 넘겨야 합니다."
          en: "The two-argument constructor takes a topic and a value. Without a key the partition can change from batch to batch, so pass `account` as the key."
      - text:
          ko: "금액까지 키에 들어 있습니다."
          en: "The amount is part of the key."
        why:
          ko: "`text`는 키가 아닙니다. 생성자의 인자 수를 세어 보세요."
          en: "`text` is not the key. Count the constructor's arguments."
      - text:
          ko: "`send()`의 결과를 기다리지 않습니다."
          en: "The result of `send()` is not awaited."
        why:
          ko: "기다리지 않아도 한 파티션 안의 순서는 지켜집니다."
          en: "Order within a partition is kept even without waiting."
      - text:
          ko: "구분자가 탭이 아니라 `:`입니다."
          en: "The separator is `:` instead of a tab."
        why:
          ko: "구분자로 키를 떼는 것은 콘솔 프로듀서의 기능입니다. Java 프로듀서는 값을 해석하지 않습니다."
          en: "Splitting off a key is a feature of the console producer. The Java producer does not parse the value."
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/clients/producer/ProducerRecord.html

  - id: code-status-in-the-key
    kind: single-choice
    level: analyse
    objective: a-good-key
    ask:
      ko: |
        파티션이 12개인 토픽에 택배의 상태를 차례로 보냅니다. 컨슈머가 한 택배의 세 상태를 받는 순서에 대해 맞는 설명은 무엇인가요?

        ```java
        for (var state : List.of("packed", "shipped", "delivered")) {{
          String key = parcel + "-" + state;
          producer.send(
              new ProducerRecord<>("parcels", key, state)).get();
        }
        ```
      en: |
        This code sends a parcel's status updates, in order, to a topic with 12 partitions. In what order do consumers receive the three updates for one parcel?

        ```java
        for (var state : List.of("packed", "shipped", "delivered")) {{
          String key = parcel + "-" + state;
          producer.send(
              new ProducerRecord<>("parcels", key, state)).get();
        }
        ```
    choices:
      - text:
          ko: "어떤 순서로든 받을 수 있습니다."
          en: "In any order."
        correct: true
        why:
          ko: "키가 셋이라 서로 다른 파티션으로 갈 수 있고, 파티션 사이에는 순서가 없습니다. 키에는 `parcel`만 넣어야 합니다."
          en: "There are three different keys, which may go to different partitions, and there is no order between partitions. The key should be `parcel` alone."
      - text:
          ko: "키의 앞부분이 같아서 보낸 순서대로 받습니다."
          en: "As sent, because the keys share a prefix."
        why:
          ko: "해시는 키 전체로 계산합니다. 앞부분이 같아도 소용없습니다."
          en: "The whole key is hashed. A common prefix makes no difference."
      - text:
          ko: "`get()`으로 기다려서 보낸 순서대로 받습니다."
          en: "As sent, because `get()` waits for each send."
        why:
          ko: "저장되는 시각은 차례대로이지만, 컨슈머가 파티션들을 읽는 속도는 저마다 다릅니다."
          en: "They are stored one after another, but consumers read different partitions at different speeds."
      - text:
          ko: "키의 알파벳 순서로 받습니다."
          en: "In alphabetical order of the keys."
        why:
          ko: "Kafka는 레코드를 키로 정렬하지 않습니다."
          en: "Kafka does not sort records by key."
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/clients/producer/ProducerRecord.html

  - id: code-partition-by-counter
    kind: single-choice
    level: apply
    objective: your-own-choice
    ask:
      ko: |
        파티션이 3개인 토픽에서 키 `truck-7`의 해시는 파티션 0을 가리킵니다. 이 코드를 실행한 뒤 **파티션 0**에는 어떤 값이 있나요?

        ```java
        for (int i = 1; i <= 6; i++) {{
          producer.send(new ProducerRecord<>(
              "stops", i % 3, "truck-7", "s" + i));
        }
        producer.flush();
        ```
      en: |
        In a topic with 3 partitions, the hash of key `truck-7` points to partition 0. After this code has run, which values are in **partition 0**?

        ```java
        for (int i = 1; i <= 6; i++) {{
          producer.send(new ProducerRecord<>(
              "stops", i % 3, "truck-7", "s" + i));
        }
        producer.flush();
        ```
    choices:
      - text: "`s3 s6`"
        correct: true
        why:
          ko: "두 번째 인자는 파티션 번호이고 키의 해시보다 우선합니다. 한 트럭의 레코드가 세 파티션에 흩어져 순서를 잃습니다."
          en: "The second argument is a partition number, which overrides the key's hash. One truck's records are spread across three partitions and lose their order."
      - text: "`s1 s4`"
        why:
          ko: "`i`는 1부터 시작하므로 첫 레코드의 `i % 3`은 0이 아닙니다."
          en: "`i` starts at 1, so `i % 3` is not 0 for the first record."
      - text: "`s1 s2`"
        why:
          ko: "파티션 번호는 두 건마다가 아니라 레코드마다 바뀝니다."
          en: "The partition number changes with every record, not with every second one."
      - text: "`s1 s2 s3 s4 s5 s6`"
        why:
          ko: "키의 해시는 레코드에 파티션 번호가 없을 때만 쓰입니다."
          en: "The key's hash is used only when the record does not specify a partition."
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/clients/producer/ProducerRecord.html

  - id: code-one-key-two-topics
    kind: single-choice
    level: analyse
    objective: key-decides
    ask:
      ko: |
        가입과 탈퇴를 같은 키로 서로 다른 토픽에 보냅니다. 컨슈머 하나가 두 토픽을 모두 구독합니다. 이 컨슈머가 `left`를 `joined`보다 먼저 받을 수 있나요?

        ```java
        producer.send(new ProducerRecord<>(
            "sign-ups", "user-5", "joined")).get();
        producer.send(new ProducerRecord<>(
            "cancellations", "user-5", "left")).get();
        ```
      en: |
        Sign-ups and cancellations are sent with the same key to different topics. One consumer subscribes to both. Can it get `left` before `joined`?

        ```java
        producer.send(new ProducerRecord<>(
            "sign-ups", "user-5", "joined")).get();
        producer.send(new ProducerRecord<>(
            "cancellations", "user-5", "left")).get();
        ```
    choices:
      - text:
          ko: "예. 순서는 파티션 안에서만 지켜집니다."
          en: "Yes. Order holds only within a partition."
        correct: true
        why:
          ko: "토픽이 다르면 파티션도 다릅니다. 순서가 중요한 이벤트는 같은 토픽에 같은 키로 보냅니다."
          en: "Different topics mean different partitions. Events whose order matters belong in one topic, under one key."
      - text:
          ko: "예. 두 토픽의 파티션 수가 다를 때만 그렇습니다."
          en: "Yes, but only if the partition counts differ."
        why:
          ko: "파티션 번호가 같아도 서로 다른 로그입니다."
          en: "Even with the same partition number, they are two separate logs."
      - text:
          ko: "아니요. 키가 같으면 순서가 지켜집니다."
          en: "No. Records with the same key stay in order."
        why:
          ko: "키는 한 토픽 안에서 파티션을 고를 뿐입니다."
          en: "A key only selects a partition within one topic."
      - text:
          ko: "아니요. 컨슈머가 타임스탬프 순서로 합쳐 줍니다."
          en: "No. The consumer merges them by timestamp."
        why:
          ko: "컨슈머는 파티션들의 레코드를 시각으로 정렬하지 않습니다."
          en: "A consumer does not sort the records of different partitions by time."
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/clients/producer/ProducerRecord.html
