# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "3.4"
questions:
  - id: exam-drone-records
    kind: cloze
    level: apply
    objective: your-own-choice
    given:
      drone: { pick: [drone-1, drone-2, drone-3, drone-4, drone-5, drone-6, drone-7] }
      home: { compute: "partition(drone, 8)" }
      chosen: { from: 0, to: 7 }
    require: [ "home != chosen" ]
    ask:
      ko: |
        파티션이 8개인 토픽에 기본 설정의 Java 프로듀서로 세 레코드를 차례로 보냅니다. 두 번째에만 파티션 번호를 지정했습니다.

        ```java
        new ProducerRecord<>("flights", "{drone}", "start")
        new ProducerRecord<>("flights", {chosen}, "{drone}", "hover")
        new ProducerRecord<>("flights", "{drone}", "land")
        ```

        첫 번째 레코드는 파티션 {home}에 저장되었습니다.
      en: |
        A Java producer with default settings sends three records in turn to a topic with 8 partitions. Only the second names a
        partition.

        ```java
        new ProducerRecord<>("flights", "{drone}", "start")
        new ProducerRecord<>("flights", {chosen}, "{drone}", "hover")
        new ProducerRecord<>("flights", "{drone}", "land")
        ```

        The first record was stored in partition {home}.
    text:
      ko: "`hover`는 파티션 [[second]]에, `land`는 파티션 [[third]]에 저장됩니다."
      en: "`hover` goes to partition [[second]], and `land` to partition [[third]]."
    scoring: all-or-nothing
    blanks:
      second:
        answer: "chosen"
        why:
          ko: "레코드에 지정한 번호가 키보다 우선합니다."
          en: "A number in the record takes precedence over the key."
      third:
        answer: "home"
        why:
          ko: "프로듀서는 앞의 선택을 기억하지 않고 키의 해시를 다시 계산합니다."
          en: "The producer remembers no earlier choice; it hashes the key again."
    accept:
      - { given: { drone: drone-1, home: 2, chosen: 5 }, second: "5", third: "2" }
    reject:
      - { given: { drone: drone-1, home: 2, chosen: 5 }, second: "5", third: "5" }
    source: https://kafka.apache.org/43/configuration/producer-configs/#producerconfigs_partitioner.class

  - id: exam-wallet-before-and-after
    kind: cloze
    level: apply
    objective: after-growing
    given:
      hash: { from: 21, to: 47 }
      before: { from: 3, to: 4 }
      after: { from: 5, to: 7 }
    require: [ "hash % before != hash % after" ]
    ask:
      ko: |
        어떤 지갑 키의 해시를 {hash}으로 가정합니다. 파티션이 {before}개일 때 이 키로 `deposit`을 보냈습니다. 파티션을 {after}개로 늘리고 프로듀서를 재시작한 뒤, 같은 키로 `withdraw`를 보냈습니다.
      en: |
        Suppose that a wallet's key has the hash {hash}. `deposit` was sent with this key while the topic had {before} partitions. The
        topic was then grown to {after}, the producer restarted, and `withdraw` sent with the same key.
    text:
      ko: "지금 `deposit`은 파티션 [[old]]에, `withdraw`는 파티션 [[new]]에 있습니다."
      en: "Now `deposit` is in partition [[old]], and `withdraw` in partition [[new]]."
    scoring: all-or-nothing
    blanks:
      old:
        answer: "hash % before"
        why:
          ko: "저장된 레코드는 옮겨지지 않습니다."
          en: "Stored records do not move."
      new:
        answer: "hash % after"
        why:
          ko: "새 레코드는 해시를 새 파티션 수로 나눈 나머지로 갑니다."
          en: "A new record goes by the remainder for the new partition count."
    accept:
      - { given: { hash: 23, before: 3, after: 5 }, old: "2", new: "3" }
    reject:
      - { given: { hash: 23, before: 3, after: 5 }, old: "3", new: "3" }
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#modifying-topics

  - id: exam-kiosk-keys
    kind: cloze
    level: apply
    objective: without-a-key
    given:
      partitions: { from: 8, to: 16 }
      sizes: { from: 3, to: 6 }
    ask:
      ko: "키오스크가 기본 설정의 Java 프로듀서로 파티션이 {partitions}개인 토픽에 주문을 대량으로 보냅니다. 키를 정하는 방법마다, 레코드가 들어갈 수 있는 파티션은 최대 몇 개인가요?"
      en: |
        Kiosks send a great many orders to a topic with {partitions} partitions, using Java producers with default settings. For each
        choice of key, at most how many partitions receive records?
    text:
      ko: "키가 {sizes}가지 컵 크기 중 하나이면 [[size]]개, 항상 `\"\"`이면 [[empty]]개, 항상 `null`이면 [[none]]개입니다."
      en: "With one of {sizes} cup sizes as the key: [[size]]. Always `\"\"`: [[empty]]. Always `null`: [[none]]."
    scoring: all-or-nothing
    blanks:
      size:
        answer: "sizes"
        why:
          ko: "키 하나는 파티션 하나로만 갑니다."
          en: "Each key goes to a single partition."
      empty:
        answer: "1"
        why:
          ko: "빈 문자열도 키입니다."
          en: "An empty string is a key too."
      none:
        answer: "partitions"
        why:
          ko: "키가 없으면 배치 단위로 파티션을 옮겨 다닙니다."
          en: "Without a key the producer moves on batch by batch."
    accept:
      - { given: { partitions: 8, sizes: 3 }, size: "3", empty: "1", none: "8" }
    reject:
      - { given: { partitions: 8, sizes: 3 }, size: "3", empty: "8", none: "8" }
    source: https://kafka.apache.org/43/configuration/producer-configs/#producerconfigs_partitioner.class
