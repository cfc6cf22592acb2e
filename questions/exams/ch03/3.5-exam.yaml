# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "3.5"
questions:
  - id: exam-four-producer-files
    kind: cloze
    level: analyse
    objective: once-and-in-order
    given:
      refused: { from: 1, to: 4 }
      silent: { from: 1, to: 4 }
    require: [ "refused != silent" ]
    ask:
      ko: |
        Java 프로듀서 4개의 설정입니다. 접속과 직렬화 설정은 올바르고, 나머지는 기본값입니다.

        ```text
        1: acks={=if(refused = 1 or silent = 1, '1', 'all')}  {=if(refused = 1, 'enable.idempotence=true', 'linger.ms=20')}
        2: acks={=if(refused = 2 or silent = 2, '1', 'all')}  {=if(silent != 2, 'enable.idempotence=true', 'batch.size=32768')}
        3: acks={=if(refused = 3 or silent = 3, '1', 'all')}  {=if(refused = 3, 'enable.idempotence=true', 'compression.type=lz4')}
        4: acks={=if(refused = 4 or silent = 4, '1', 'all')}  {=if(silent != 4, 'enable.idempotence=true', 'linger.ms=50')}
        ```

        프로듀서의 번호로 답하세요.
      en: |
        Here are the settings of four Java producers. Their connection and serializers are right, and all else is at its default.

        ```text
        1: acks={=if(refused = 1 or silent = 1, '1', 'all')}  {=if(refused = 1, 'enable.idempotence=true', 'linger.ms=20')}
        2: acks={=if(refused = 2 or silent = 2, '1', 'all')}  {=if(silent != 2, 'enable.idempotence=true', 'batch.size=32768')}
        3: acks={=if(refused = 3 or silent = 3, '1', 'all')}  {=if(refused = 3, 'enable.idempotence=true', 'compression.type=lz4')}
        4: acks={=if(refused = 4 or silent = 4, '1', 'all')}  {=if(silent != 4, 'enable.idempotence=true', 'linger.ms=50')}
        ```

        Answer with the producers' numbers.
    text:
      ko: "설정 오류로 시작하지 못하는 것은 [[fails]]번이고, 시작은 하지만 자동 재시도로 중복이 생길 수 있는 것은 [[duplicates]]번입니다."
      en: "Producer [[fails]] refuses to start, and producer [[duplicates]] starts but may store a record twice when it retries."
    scoring: all-or-nothing
    blanks:
      fails:
        answer: "refused"
        why:
          ko: "멱등성을 직접 켜면 `acks=1`과 함께 쓸 수 없습니다."
          en: "Idempotence that is turned on explicitly cannot be combined with `acks=1`."
      duplicates:
        answer: "silent"
        why:
          ko: "`acks=1`만 지정하면 멱등성이 오류 없이 꺼집니다."
          en: "`acks=1` alone turns idempotence off without an error."
    accept:
      - { given: { refused: 2, silent: 4 }, fails: "2", duplicates: "4" }
    reject:
      - { given: { refused: 2, silent: 4 }, fails: "4", duplicates: "2" }
    source: https://kafka.apache.org/43/configuration/producer-configs/#producerconfigs_enable.idempotence

  - id: exam-degraded-partitions
    kind: cloze
    level: analyse
    objective: how-sure
    given:
      least: { from: 2, to: 3 }
      third: { from: 1, to: 3 }
      fourth: { from: 1, to: 3 }
    ask:
      ko: |
        `min.insync.replicas={least}`인 토픽에서 일부 팔로워가 뒤처졌습니다. 리더는 모두 정상이고 이 상태가 계속됩니다.

        ```text
        Partition: 0  Leader: 2  Replicas: 2,1,3  Isr: 2,1
        Partition: 1  Leader: 3  Replicas: 3,1,2  Isr: 3,1,2
        Partition: 2  Leader: 1  Replicas: 1,2,3  Isr: {=if(third = 1, '1', if(third = 2, '1,2', '1,2,3'))}
        Partition: 3  Leader: 2  Replicas: 2,3,1  Isr: {=if(fourth = 1, '2', if(fourth = 2, '2,3', '2,3,1'))}
        Partition: 4  Leader: 1  Replicas: 1,3,2  Isr: 1
        ```

        두 프로듀서가 각각 모든 파티션에 레코드를 하나씩 보냅니다.
      en: |
        Some followers have fallen behind in a topic with `min.insync.replicas={least}`. All leaders are healthy, and this state lasts.

        ```text
        Partition: 0  Leader: 2  Replicas: 2,1,3  Isr: 2,1
        Partition: 1  Leader: 3  Replicas: 3,1,2  Isr: 3,1,2
        Partition: 2  Leader: 1  Replicas: 1,2,3  Isr: {=if(third = 1, '1', if(third = 2, '1,2', '1,2,3'))}
        Partition: 3  Leader: 2  Replicas: 2,3,1  Isr: {=if(fourth = 1, '2', if(fourth = 2, '2,3', '2,3,1'))}
        Partition: 4  Leader: 1  Replicas: 1,3,2  Isr: 1
        ```

        Two producers each send one record to every partition.
    text:
      ko: "성공 응답을 받는 레코드는 `acks=all`인 프로듀서가 [[all]]건, `acks=1`인 프로듀서가 [[one]]건입니다."
      en: "The producer with `acks=all` succeeds for [[all]] of its records, and the one with `acks=1` for [[one]]."
    scoring: all-or-nothing
    blanks:
      all:
        answer: "1 + if(least = 2, 1, 0) + if(third >= least, 1, 0) + if(fourth >= least, 1, 0)"
        why:
          ko: "리더를 포함한 ISR의 크기가 최솟값 이상이어야 합니다."
          en: "The ISR, leader included, must reach the minimum."
      one:
        answer: "5"
        why:
          ko: "리더가 쓰면 성공이며, 최솟값은 `acks=all`인 쓰기만 거부합니다."
          en: "The leader's write is enough; the minimum refuses only writes with `acks=all`."
    accept:
      - { given: { least: 2, third: 1, fourth: 3 }, all: "3", one: "5" }
    reject:
      - { given: { least: 2, third: 1, fourth: 3 }, all: "3", one: "3" }
    source: https://kafka.apache.org/43/configuration/producer-configs/#producerconfigs_acks

  - id: exam-timeouts-that-conflict
    kind: numeric
    level: analyse
    objective: once-and-in-order
    given:
      linger: { from: 100, to: 900, step: 100 }
      request: { from: 10000, to: 25000, step: 5000 }
      block: { from: 3000, to: 7000, step: 2000 }
      retries: { from: 3, to: 5 }
    ask:
      ko: |
        이 설정을 추가하자 Java 프로듀서가 `ConfigException`을 내며 시작하지 않습니다.

        ```properties
        retries={retries}
        linger.ms={linger}
        max.block.ms={block:raw}
        delivery.timeout.ms=8000
        request.timeout.ms={request:raw}
        ```

        값 하나만 **늘려서** 고치려고 합니다. 그 설정의 새 값은 최소 얼마여야 하나요?
      en: |
        With these settings added, a Java producer fails to start with a `ConfigException`.

        ```properties
        retries={retries}
        linger.ms={linger}
        max.block.ms={block:raw}
        delivery.timeout.ms=8000
        request.timeout.ms={request:raw}
        ```

        You want to fix it by **raising** a single value. What is the smallest new value of that setting?
    answer: "linger + request"
    quantity: time
    unit: ms
    solution:
      text:
        ko: "`delivery.timeout.ms`는 `linger.ms`와 `request.timeout.ms`의 합 이상이어야 합니다."
        en: "`delivery.timeout.ms` must be at least `linger.ms` plus `request.timeout.ms`."
    mistakes:
      - when: "request"
        why:
          ko: "배치가 전송 전에 기다리는 시간도 포함해야 합니다."
          en: "The time that a batch waits before it is sent counts too."
    accept:
      - { given: { linger: 100, request: 10000, block: 3000, retries: 3 }, text: "10100" }
    reject:
      - { given: { linger: 100, request: 10000, block: 3000, retries: 3 }, text: "13100" }
    source: https://kafka.apache.org/43/configuration/producer-configs/#producerconfigs_delivery.timeout.ms
