# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "22.1"
objectives:
  mocks:
    ko: "목 클라이언트로 전송 실패와 커밋을 테스트할 수 있다."
    en: "Can test failed sends and commits with mock clients."
  topologies:
    ko: "브로커 없이 토폴로지와 시간을 테스트할 수 있다."
    en: "Can test a topology and its handling of time without a broker."
  real-broker:
    ko: "실제 브로커가 필요한 테스트를 가려내고 안정적으로 작성할 수 있다."
    en: "Can tell which tests need a real broker, and make them reliable."
questions:
  - id: failed-send
    kind: single-choice
    level: apply
    objective: mocks
    ask:
      ko: |
        전송이 실패하면 콜백이 주문을 보류 상태로 바꾸는지 테스트합니다. `// ?` 자리에서 무엇을 호출해야 하나요?

        ```java
        var producer = new MockProducer<>(false, null, keys, values);
        new Orders(producer).place(order);
        // ?
        assertTrue(order.isOnHold());
        ```
      en: |
        You are testing that the callback puts an order on hold when its send fails. What must be called in place of `// ?`?

        ```java
        var producer = new MockProducer<>(false, null, keys, values);
        new Orders(producer).place(order);
        // ?
        assertTrue(order.isOnHold());
        ```
    choices:
      - text: "`producer.errorNext(new KafkaException())`"
        correct: true
        why:
          ko: "대기 중인 전송을 그 예외로 끝내고 콜백을 실행합니다."
          en: "It ends the pending send with that exception, and runs the callback."
      - text: "`producer.completeNext()`"
        why:
          ko: "전송을 성공으로 끝냅니다."
          en: "That ends the send successfully."
      - text: "`producer.flush()`"
        why:
          ko: "대기 중인 전송을 모두 성공시킵니다."
          en: "That makes every pending send succeed."
      - text: "`producer.history().remove(orderRecord)`"
        why:
          ko: "기록을 지워도 콜백은 실행되지 않습니다."
          en: "Changing a list of records runs no callback."
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/clients/producer/MockProducer.html

  - id: expected-commit
    kind: numeric
    level: apply
    objective: mocks
    given:
      first: { from: 20, to: 60, step: 10 }
      n: { from: 3, to: 8 }
    ask:
      ko: "`MockConsumer`의 한 파티션에 오프셋 {first}부터 {=first + n - 1}까지의 레코드를 넣었습니다. 테스트할 코드는 이를 모두 처리한 뒤 커밋합니다. 코드가 올바르다면 `committed()`의 오프셋은 얼마여야 하나요?"
      en: "You add records with offsets {first} to {=first + n - 1} to a partition of a `MockConsumer`. The code under test processes them all, and commits. If it is correct, which offset must `committed()` return?"
    answer: "first + n"
    quantity: { of: identifier, unit: offset }
    mistakes:
      - when: "first + n - 1"
        why:
          ko: "그 값을 커밋하면 재시작한 뒤 마지막 레코드를 다시 처리합니다."
          en: "With that commit, the last record would be processed again after a restart."
      - when: "n"
        why:
          ko: "커밋하는 것은 처리한 개수가 아니라 위치입니다."
          en: "A commit is a position, not a count."
    accept:
      - { given: { first: 20, n: 4 }, text: "24" }
    reject:
      - { given: { first: 20, n: 4 }, text: "23" }
    solution:
      text:
        ko: "커밋된 오프셋은 다음에 읽을 레코드를 가리킵니다."
        en: "A committed offset points to the next record to read."
      steps:
        - say:
            ko: "다음에 읽을 오프셋"
            en: "Next offset to read"
          value: "first + n"
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/clients/consumer/MockConsumer.html

  - id: nothing-assigned
    kind: single-choice
    level: analyse
    objective: mocks
    ask:
      ko: |
        이 테스트는 마지막 줄에서 `IllegalStateException`으로 실패합니다. 그 앞에 무엇이 빠졌나요?

        ```java
        var consumer = new MockConsumer<String, String>("earliest");
        consumer.subscribe(List.of("orders"));
        consumer.addRecord(
            new ConsumerRecord<>("orders", 0, 0, "k", "v"));
        ```
      en: |
        This test fails on its last line with an `IllegalStateException`. What is missing before that line?

        ```java
        var consumer = new MockConsumer<String, String>("earliest");
        consumer.subscribe(List.of("orders"));
        consumer.addRecord(
            new ConsumerRecord<>("orders", 0, 0, "k", "v"));
        ```
    choices:
      - text:
          ko: "`rebalance()`로 파티션 할당하기"
          en: "Assigning the partition with `rebalance()`"
        correct: true
        why:
          ko: "목에는 코디네이터가 없으므로 테스트가 파티션을 줘야 합니다."
          en: "A mock has no coordinator, so the test must hand out the partitions."
      - text:
          ko: "`poll()`을 호출해 그룹에 참여하기"
          en: "Joining the group with a first call of `poll()`"
        why:
          ko: "목에는 참여할 그룹이 없습니다."
          en: "A mock has no group to join."
      - text:
          ko: "Admin 클라이언트로 토픽 만들기"
          en: "Creating the topic with an admin client"
        why:
          ko: "목은 브로커에 접속하지 않습니다."
          en: "A mock never contacts a broker."
      - text:
          ko: "`commitSync()`로 시작 위치 저장하기"
          en: "Storing a position with `commitSync()`"
        why:
          ko: "레코드를 넣는 데 커밋은 필요 없습니다."
          en: "Adding a record needs no commit."
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/clients/consumer/MockConsumer.html

  - id: close-the-window
    kind: single-choice
    level: apply
    objective: topologies
    ask:
      ko: "윈도우가 닫힐 때만 결과를 내보내는 토폴로지를 `TopologyTestDriver`로 테스트합니다. 레코드를 넣었는데 출력이 비어 있습니다. 어떻게 해야 결과가 나오나요?"
      en: "With `TopologyTestDriver`, you test a topology that emits a result only when its window closes. You have piped in records, but the output is empty. What produces the result?"
    choices:
      - text:
          ko: "타임스탬프가 충분히 늦은 레코드를 넣는다."
          en: "Piping in a record with a late enough timestamp"
        correct: true
        why:
          ko: "윈도우는 스트림 시간으로 닫히고, 스트림 시간은 레코드가 움직입니다."
          en: "Windows close by stream time, which only records advance."
      - text:
          ko: "윈도우 길이만큼 `Thread.sleep()`을 호출한다."
          en: "Calling `Thread.sleep()` for the length of the window"
        why:
          ko: "드라이버는 실제 시계를 보지 않습니다."
          en: "The driver does not look at the real clock."
      - text:
          ko: "`advanceWallClockTime()`으로 시간을 진행시킨다."
          en: "Moving the clock with `advanceWallClockTime()`"
        why:
          ko: "그것은 벽시계 기준의 주기 작업만 실행합니다."
          en: "That only triggers punctuations that go by the wall clock."
      - text:
          ko: "레코드가 나올 때까지 출력 토픽을 다시 읽는다."
          en: "Reading the output topic until a record appears"
        why:
          ko: "드라이버는 동기식이라 뒤에서 진행 중인 일이 없습니다."
          en: "The driver is synchronous, so nothing is going on in the background."
    source: https://kafka.apache.org/43/streams/developer-guide/testing/

  - id: co-partitioning
    kind: true-false
    level: understand
    objective: topologies
    ask:
      ko: "조인하는 두 토픽의 프로듀서가 같은 키를 서로 다른 파티션에 보내는 문제는 `TopologyTestDriver` 테스트에서 드러난다."
      en: "If the producers of two joined topics send the same key to different partitions, a test with `TopologyTestDriver` will reveal it."
    answer: false
    why:
      "true":
        ko: "드라이버에서는 모든 키가 같은 파티션에서 만납니다."
        en: "In the driver, all keys meet in the same partition."
      "false":
        ko: "드라이버는 토픽마다 파티션 하나만 흉내 냅니다."
        en: "The driver simulates just one partition for each topic."
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/streams/TopologyTestDriver.html

  - id: needs-a-broker
    kind: multiple-choice
    level: understand
    objective: real-broker
    scoring: right-minus-wrong
    ask:
      ko: "목(mock) 클라이언트로는 확인할 수 없고 **실제 브로커가 필요한** 것을 모두 고르세요."
      en: "Select everything that mock clients cannot show, and that **needs a real broker**."
    choices:
      - text:
          ko: "두 번째 인스턴스가 뜨면 그룹이 파티션을 나눈다."
          en: "Partitions are rebalanced when a second instance starts."
        correct: true
        why:
          ko: "할당에는 코디네이터가 필요합니다."
          en: "That takes a coordinator."
      - text:
          ko: "가장 큰 주문도 토픽의 크기 한도 안에 든다."
          en: "The largest order is within the topic's size limit."
        correct: true
        why:
          ko: "한도는 브로커가 검사합니다."
          en: "It is the broker that checks the limit."
      - text:
          ko: "주문 레코드의 키가 고객 ID다."
          en: "An order's record has the customer id as its key."
        why:
          ko: "목이 받은 레코드를 보면 알 수 있습니다."
          en: "The records that the mock received show this."
      - text:
          ko: "처리에 실패하면 코드가 커밋하지 않는다."
          en: "The code does not commit when its processing fails."
        why:
          ko: "목에 커밋된 오프셋을 보면 알 수 있습니다."
          en: "The offsets committed to the mock show this."
      - text:
          ko: "앱의 사용자에게 토픽의 쓰기 권한이 있다."
          en: "The application's user may write to the topic."
        correct: true
        why:
          ko: "권한은 브로커가 검사합니다."
          en: "It is the broker that checks permissions."
      - text:
          ko: "처리 중에 예외가 나면 코드가 트랜잭션을 중단한다."
          en: "The code aborts its transaction when processing throws an exception."
        why:
          ko: "`MockProducer`의 `transactionAborted()`로 알 수 있습니다."
          en: "`transactionAborted()` of `MockProducer` shows this."
    source: https://java.testcontainers.org/modules/kafka/

  - id: flaky-test
    kind: single-choice
    level: analyse
    objective: real-broker
    ask:
      ko: |
        Testcontainers로 띄운 브로커에서 이 테스트가 레코드를 받지 못합니다. 새 컨슈머 그룹이고, 컨슈머의 나머지 설정은 기본값입니다. 어떻게 고치나요?

        ```java
        consumer.subscribe(List.of(topic));
        producer.send(new ProducerRecord<>(topic, "paid")).get();
        var records = consumer.poll(Duration.ofSeconds(30));
        assertEquals(1, records.count());
        ```
      en: |
        Against a broker from Testcontainers, this test gets no record. The group is new, and the consumer's other settings are defaults. What fixes it?

        ```java
        consumer.subscribe(List.of(topic));
        producer.send(new ProducerRecord<>(topic, "paid")).get();
        var records = consumer.poll(Duration.ofSeconds(30));
        assertEquals(1, records.count());
        ```
    choices:
      - text:
          ko: "`auto.offset.reset=earliest`로 설정한다."
          en: "Setting `auto.offset.reset=earliest`"
        correct: true
        why:
          ko: "기본값에서는 할당받은 시점의 끝에서 시작하므로 먼저 보낸 레코드를 지나칩니다."
          en: "By default a new group starts at the end, which is past the record sent earlier."
      - text:
          ko: "`enable.auto.commit=false`로 설정한다."
          en: "Setting `enable.auto.commit=false`"
        why:
          ko: "커밋 방식은 새 그룹의 시작 위치를 바꾸지 않습니다."
          en: "How it commits does not change where a new group starts."
      - text:
          ko: "`poll()` 앞에 `producer.flush()`를 넣는다."
          en: "Calling `producer.flush()` before `poll()`"
        why:
          ko: "`get()`이 이미 전송 완료를 기다렸습니다."
          en: "`get()` has already waited for the send."
      - text:
          ko: "`poll()`의 대기 시간을 더 늘린다."
          en: "Giving `poll()` a longer timeout"
        why:
          ko: "기다려도 새로 오는 레코드는 없습니다."
          en: "However long it waits, no further record arrives."
    source: https://kafka.apache.org/43/configuration/consumer-configs/#consumerconfigs_auto.offset.reset
