# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "3.1"
questions:
  - id: exam-log-line-after-send
    kind: single-choice
    level: understand
    objective: async-send
    ask:
      ko: |
        기본 설정의 Java 프로듀서를 쓰는 서비스가 `queued`를 출력했습니다.

        ```java
        producer.send(new ProducerRecord<>("fines", plate, amount));
        System.out.println("queued");
        ```

        이 출력으로 레코드의 저장에 대해 알 수 있는 것은 무엇인가요?
      en: |
        A service whose Java producer has default settings has printed `queued`.

        ```java
        producer.send(new ProducerRecord<>("fines", plate, amount));
        System.out.println("queued");
        ```

        What does that line tell you about where the record is stored?
    choices:
      - text:
          ko: "아직 어느 브로커에도 없을 수 있다"
          en: "It may not be on any broker yet"
        correct: true
        why:
          ko: "결과는 나중에 `Future`나 콜백으로 옵니다."
          en: "The result comes later, through the `Future` or a callback."
      - text:
          ko: "적어도 리더에는 저장되어 있다"
          en: "At least the leader has it"
        why:
          ko: "`send()`는 리더의 응답을 기다리지 않습니다."
          en: "`send()` does not wait for the leader."
      - text:
          ko: "동기화된 복제본에 저장되어 있다"
          en: "The in-sync replicas have it"
        why:
          ko: "그것은 결과가 성공으로 온 뒤에야 알 수 있습니다."
          en: "Only a successful result shows that."
      - text:
          ko: "재전송을 위해 로컬 디스크에 저장되어 있다"
          en: "It is on the local disk, ready for a retry"
        why:
          ko: "프로듀서는 레코드를 메모리에만 둡니다."
          en: "The producer keeps records only in memory."
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/clients/producer/KafkaProducer.html

  - id: exam-encrypted-charts
    kind: single-choice
    level: understand
    objective: record-content
    ask:
      ko: "진료 기록을 암호화해 값으로 보냅니다. 환자별 순서를 지켜야 하고, 컨슈머는 값을 풀기 전에 수시로 바뀌는 암호화 버전을 알아야 합니다. 어떻게 담아야 하나요?"
      en: |
        Medical charts are sent as encrypted values. Each patient's charts must stay in order, and a consumer needs the cipher version,
        which changes often, before it can decrypt one. Where do the two go?
    choices:
      - text:
          ko: "환자 ID는 키에, 버전은 헤더에 담는다"
          en: "Patient ID in the key, version in a header"
        correct: true
        why:
          ko: "키는 파티션을 정하고, 헤더는 값을 풀지 않고 읽을 수 있습니다."
          en: "The key decides the partition, and a header can be read without the value."
      - text:
          ko: "환자 ID는 헤더에, 버전은 키에 담는다"
          en: "Patient ID in a header, version in the key"
        why:
          ko: "헤더는 파티션을 정하지 않습니다."
          en: "Headers do not decide the partition."
      - text:
          ko: "환자 ID와 버전을 이어 붙여 키에 담는다"
          en: "Patient ID and version joined in the key"
        why:
          ko: "버전이 바뀌면 같은 환자의 파티션이 달라질 수 있습니다."
          en: "A new version could move a patient to another partition."
      - text:
          ko: "환자 ID와 버전을 각각 헤더에 담는다"
          en: "Patient ID and version in a header each"
        why:
          ko: "키가 없으면 한 환자의 기록이 여러 파티션에 흩어집니다."
          en: "Without a key, a patient's charts spread over partitions."
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/clients/producer/ProducerRecord.html

  - id: exam-types-and-serializers
    kind: single-choice
    level: understand
    objective: first-settings
    given:
      key: { pick: [Long, Integer, UUID] }
      value: { pick: [String, Double] }
    ask:
      ko: "Java 프로듀서가 `ProducerRecord<{key}, {value}>`를 보냅니다. `key.serializer`와 `value.serializer`에 차례로 지정할 클래스는 무엇인가요?"
      en: |
        A Java producer sends `ProducerRecord<{key}, {value}>`. Which classes go into `key.serializer` and `value.serializer`, in that
        order?
    choices:
      - text: "`{key}Serializer`, `{value}Serializer`"
        correct: true
        why:
          ko: "키와 값 각각의 타입에 맞아야 합니다."
          en: "Each has to match the type that it is given."
      - text: "`{value}Serializer`, `{key}Serializer`"
        why:
          ko: "첫 번째 타입이 키입니다."
          en: "The first type is the key's."
      - text: "`ByteArraySerializer`, `ByteArraySerializer`"
        why:
          ko: "이미 바이트 배열인 데이터만 받는 클래스입니다."
          en: "This class takes only what is a byte array already."
      - text: "`StringSerializer`, `{value}Serializer`"
        why:
          ko: "키를 문자열로 자동 변환하지 않습니다."
          en: "A key is not converted to a string for you."
    source: https://kafka.apache.org/43/configuration/producer-configs/#producerconfigs_key.serializer
