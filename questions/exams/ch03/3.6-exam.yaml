# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "3.6"
questions:
  - id: exam-callback-tally
    kind: cloze
    level: analyse
    objective: the-answer
    given:
      stored: { from: 100, to: 400, step: 100 }
      late: { from: 20, to: 60, step: 10 }
      large: { from: 3, to: 9 }
    ask:
      ko: |
        기본 설정의 Java 프로듀서가 각 레코드를 `send()`로 한 번씩 보냈고, 도중에 네트워크가 불안정했습니다. 콜백의 `exception`을 집계한 결과입니다.

        ```text
        null                     {stored}
        TimeoutException         {late}
        RecordTooLargeException  {large}
        ```

        이 집계만으로 판단하세요.
      en: |
        A Java producer with default settings called `send()` once for each record, over an unreliable network. This is a tally of the
        `exception` in its callbacks.

        ```text
        null                     {stored}
        TimeoutException         {late}
        RecordTooLargeException  {large}
        ```

        Judge from the tally alone.
    text:
      ko: "토픽에 저장된 레코드는 최소 [[least]]건, 최대 [[most]]건입니다."
      en: "The topic has stored at least [[least]] and at most [[most]] of the records."
    scoring: all-or-nothing
    blanks:
      least:
        answer: "stored"
        why:
          ko: "예외가 없는 레코드만 저장이 확실합니다."
          en: "Only records without an exception are certain to be stored."
      most:
        answer: "stored + late"
        why:
          ko: "시간 초과는 응답만 잃은 것일 수 있지만, 너무 큰 레코드는 저장되지 않습니다."
          en: "A timeout may be only a lost response, but an oversized record is never stored."
    accept:
      - { given: { stored: 100, late: 20, large: 3 }, least: "100", most: "120" }
    reject:
      - { given: { stored: 100, late: 20, large: 3 }, least: "100", most: "100" }
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/clients/producer/KafkaProducer.html

  - id: exam-four-log-lines
    kind: cloze
    level: analyse
    objective: where-it-stopped
    given:
      shift: { from: 0, to: 3 }
      convert: { compute: "'SerializationException: … convert value of class …'" }
      unknown: { compute: "'Topic … not present in metadata after 60000 ms.'" }
      full: { compute: "'Failed to allocate … bytes within the configured max blocking time …'" }
      answered: { compute: "'Got error produce response … NOT_LEADER_OR_FOLLOWER'" }
    ask:
      ko: |
        서로 다른 레코드 4건에 대해 프로듀서가 남긴 메시지의 일부입니다.

        ```text
        1: {=if(shift = 0, convert, if(shift = 1, answered, if(shift = 2, full, unknown)))}
        2: {=if(shift = 0, unknown, if(shift = 1, convert, if(shift = 2, answered, full)))}
        3: {=if(shift = 0, full, if(shift = 1, unknown, if(shift = 2, convert, answered)))}
        4: {=if(shift = 0, answered, if(shift = 1, full, if(shift = 2, unknown, convert)))}
        ```

        줄 번호로 답하세요.
      en: |
        These are excerpts of what producers reported about four different records.

        ```text
        1: {=if(shift = 0, convert, if(shift = 1, answered, if(shift = 2, full, unknown)))}
        2: {=if(shift = 0, unknown, if(shift = 1, convert, if(shift = 2, answered, full)))}
        3: {=if(shift = 0, full, if(shift = 1, unknown, if(shift = 2, convert, answered)))}
        4: {=if(shift = 0, answered, if(shift = 1, full, if(shift = 2, unknown, convert)))}
        ```

        Answer with line numbers.
    text:
      ko: "레코드가 브로커까지 간 것은 [[sent]]번이고, 파티션은 정해졌지만 배치에 들어가지 못한 것은 [[buffer]]번입니다."
      en: "The record of line [[sent]] reached a broker. That of line [[buffer]] had its partition chosen but never joined a batch."
    scoring: all-or-nothing
    blanks:
      sent:
        answer: "(3 + shift) % 4 + 1"
        why:
          ko: "쓰기 요청을 받은 브로커가 오류로 응답했습니다."
          en: "A broker got the write and answered with an error."
      buffer:
        answer: "(2 + shift) % 4 + 1"
        why:
          ko: "버퍼 공간은 직렬화와 파티션 선택 뒤에 할당합니다."
          en: "Buffer space is allocated after serializing and partitioning."
    accept:
      - { given: { shift: 1 }, sent: "1", buffer: "4" }
    reject:
      - { given: { shift: 1 }, sent: "1", buffer: "3" }
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/clients/producer/KafkaProducer.html

  - id: exam-what-flush-sends
    kind: cloze
    level: analyse
    objective: the-way
    given:
      second: { from: 1, to: 3 }
      third: { from: 1, to: 4 }
      each: { from: 3, to: 9 }
      extra: { from: 0, to: 1 }
    ask:
      ko: |
        모든 브로커에 이미 연결된 Java 프로듀서가 파티션 0부터 {=2 + extra}까지에 아주 작은 레코드를 {each}건씩 `send()`했습니다. `linger.ms`가 길어 아직 아무것도 전송되지 않았습니다.

        ```text
        Partition: 0  Leader: 1
        Partition: 1  Leader: {second}
        Partition: 2  Leader: {third}
        Partition: 3  Leader: 1
        Partition: 4  Leader: 5
        ```

        이제 `flush()`를 호출해 모든 배치가 동시에 전송 준비를 마칩니다.
      en: |
        A Java producer, already connected to all brokers, has called `send()` with {each} tiny records for each of the partitions 0 to
        {=2 + extra}. Its `linger.ms` is long, so nothing has left yet.

        ```text
        Partition: 0  Leader: 1
        Partition: 1  Leader: {second}
        Partition: 2  Leader: {third}
        Partition: 3  Leader: 1
        Partition: 4  Leader: 5
        ```

        Now `flush()` makes all batches ready at once.
    text:
      ko: "전송되는 배치는 [[batches]]개, 쓰기 요청은 [[requests]]개입니다."
      en: "The number of batches sent is [[batches]], and the number of produce requests is [[requests]]."
    scoring: all-or-nothing
    blanks:
      batches:
        answer: "3 + extra"
        why:
          ko: "배치는 파티션마다 만듭니다."
          en: "Each partition has its own batch."
      requests:
        answer: "1 + if(second = 1, 0, 1) + if(third = 1 or third = second, 0, 1)"
        why:
          ko: "리더가 같은 배치는 요청 하나에 담깁니다."
          en: "Batches with the same leader share a request."
    accept:
      - { given: { second: 2, third: 2, each: 3, extra: 1 }, batches: "4", requests: "2" }
    reject:
      - { given: { second: 2, third: 2, each: 3, extra: 1 }, batches: "4", requests: "4" }
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/clients/producer/KafkaProducer.html
