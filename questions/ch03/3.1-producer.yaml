# yaml-language-server: $schema=../schemas/bank.schema.json
section: "3.1"
objectives:
  producer-job: { ko: "프로듀서가 하는 일과 브로커, 컨슈머가 하는 일을 구분할 수 있다.", en: "Can distinguish what a producer does from what brokers and consumers do." }
  record-content: { ko: "레코드에 무엇을 담을지 정하고, 보내는 양과 크기를 따져 볼 수 있다.", en: "Can decide what goes into a record, and estimate its size and the volume sent." }
  first-settings: { ko: "프로듀서가 시작하는 데 필요한 설정을 쓰고, 접속과 직렬화 오류의 원인을 찾을 수 있다.", en: "Can write the settings that a producer needs to start, and find the cause of connection and serialization errors." }
  async-send: { ko: "`send()`가 반환된 뒤에 일어나는 일을 설명하고 프로듀서를 안전하게 종료할 수 있다.", en: "Can explain what happens after `send()` returns, and shut down a producer safely." }
questions:
  - id: producer-role
    kind: single-choice
    level: understand
    objective: producer-job
    ask:
      ko: "쇼핑몰의 재고 서비스가 ‘상품 입고’ 이벤트를 Kafka로 보냅니다. 이 서비스에 들어 있는 프로듀서가 **직접** 하는 일은 무엇인가요?"
      en: "An online shop's stock service sends “goods received” events to Kafka. What does the producer in that service do **itself**?"
    choices:
      - text: { ko: "이벤트를 기다리는 컨슈머를 찾아 레코드를 하나씩 전달합니다.", en: "It finds the consumers waiting for events and delivers records to them." }
        why:
          ko: "프로듀서는 컨슈머를 알지 못합니다. 둘 사이에는 브로커에 저장된 토픽이 있습니다."
          en: "A producer knows nothing about consumers. The topic, stored on the brokers, sits between them."
      - text: { ko: "쓸 파티션을 정하고, 그 파티션을 맡은 리더 브로커로 레코드를 보냅니다.", en: "It picks a partition and sends the record straight to the broker that leads it." }
        correct: true
        why:
          ko: "파티션은 프로듀서가 고릅니다. 중간에 나누어 주는 서버 없이 리더 브로커로 바로 보냅니다."
          en: "The producer chooses the partition and sends directly to its leader, with no routing layer in between."
      - text: { ko: "리더와 팔로워 브로커에 같은 레코드를 각각 한 번씩 보냅니다.", en: "It sends the same record to the leader and to each follower." }
        why:
          ko: "프로듀서는 리더에게만 보냅니다. 팔로워는 리더에서 스스로 복사해 갑니다."
          en: "A producer sends only to the leader. The followers replicate from the leader themselves."
      - text: { ko: "보존 기간이 지난 레코드를 찾아 토픽에서 지웁니다.", en: "It looks for records past their retention time and deletes them." }
        why:
          ko: "저장과 삭제는 브로커의 일입니다."
          en: "Retaining and deleting records is the broker's job."
    source: https://kafka.apache.org/43/design/design/#the-producer

  - id: record-parts
    kind: matching
    level: understand
    objective: record-content
    ask:
      ko: "배달 앱이 라이더의 위치를 레코드로 보냅니다. 각 정보를 레코드의 어느 부분에 담아야 할까요?"
      en: "A delivery app sends its riders' locations as records. Which part of the record should hold each piece of information?"
    pairs:
      - left: { ko: "라이더 ID. 같은 라이더의 위치는 순서대로 읽혀야 합니다.", en: "The rider's ID: each rider's locations must be read in order" }
        right: { ko: "키(key)", en: "key" }
        why:
          ko: "키가 같은 레코드는 같은 파티션으로 가므로 순서가 유지됩니다."
          en: "Records with the same key go to the same partition, which preserves their order."
      - left: { ko: "위도, 경도, 속도가 들어 있는 JSON", en: "JSON with latitude, longitude and speed" }
        right: { ko: "값(value)", en: "value" }
        why:
          ko: "전달하려는 내용은 값에 담습니다."
          en: "The payload goes in the value."
      - left: { ko: "요청을 추적하는 ID. 본문을 파싱하지 않고도 읽어야 합니다.", en: "A trace ID that must be readable without decoding the payload" }
        right: { ko: "헤더(headers)", en: "headers" }
        why:
          ko: "헤더는 본문과 별도로 붙는 이름과 값의 목록입니다. 본문의 형식을 몰라도 읽을 수 있습니다."
          en: "Headers are name-value pairs kept separate from the payload, so you can read them without knowing its format."
      - left: { ko: "위치를 측정한 시각. 전송은 몇 초 뒤에 이루어집니다.", en: "The time the location was measured, a few seconds before it is sent" }
        right: { ko: "타임스탬프(timestamp)", en: "timestamp" }
        why:
          ko: "지정하지 않으면 `send()`를 호출한 시각이 들어갑니다. 측정한 시각을 남기려면 직접 지정합니다."
          en: "By default, the timestamp is the time of the `send()` call. To keep the measurement time, set it explicitly."
    extra:
      - { ko: "오프셋(offset)", en: "offset" }
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/clients/producer/ProducerRecord.html

  - id: all-at-two-o-clock
    kind: single-choice
    level: understand
    objective: record-content
    ask:
      ko: |
        등산객의 단말기는 산속에서 잰 위치를 모아 두었다가 통신이 되면 한꺼번에 보냅니다. 지도 서비스는 레코드의 시각으로 경로를 그리는데, 모두 같은 때에 잰 것처럼 나옵니다.

        ```text
        CreateTime: 14:00:03   hiker-7   {{"at":"11:32","alt":812}
        CreateTime: 14:00:03   hiker-7   {{"at":"11:47","alt":864}
        CreateTime: 14:00:03   hiker-7   {{"at":"12:10","alt":951}
        ```

        프로듀서를 어떻게 고치면 되나요?
      en: |
        Hikers carry devices that store their locations while in the mountains and send them all once they have a signal. A map service draws each route using the record timestamps, and every point appears to have been measured at the same moment.

        ```text
        CreateTime: 14:00:03   hiker-7   {{"at":"11:32","alt":812}
        CreateTime: 14:00:03   hiker-7   {{"at":"11:47","alt":864}
        CreateTime: 14:00:03   hiker-7   {{"at":"12:10","alt":951}
        ```

        How should you fix the producer?
    choices:
      - text: { ko: "위치를 잰 시각을 레코드의 타임스탬프로 넣습니다.", en: "Set each record's timestamp to the measurement time." }
        correct: true
        why:
          ko: "타임스탬프를 정하지 않으면 보낸 시각이 들어갑니다. 이 단말기에서는 잰 시각과 몇 시간씩 다릅니다."
          en: "A record with no timestamp gets the time it was sent, which here is hours later."
      - text: { ko: "잰 시각을 키로 정해, 브로커가 순서대로 정렬하게 합니다.", en: "Use the measurement time as the key, so that the brokers sort by it." }
        why:
          ko: "브로커는 키로 정렬하지 않습니다. 같은 등산객의 위치가 여러 파티션으로 흩어질 뿐입니다."
          en: "Brokers do not sort by key. This would only scatter each hiker's locations across partitions."
      - text: { ko: "위치마다 몇 초씩 간격을 두고 보냅니다.", en: "Wait a few seconds between sending each location." }
        why:
          ko: "시각이 서로 달라질 뿐, 여전히 보낸 시각입니다."
          en: "The timestamps would differ, but they would still be send times."
      - text: { ko: "시각을 비워 두고, 브로커가 받은 시각을 적게 합니다.", en: "Omit the timestamp, and have the brokers record the arrival time." }
        why:
          ko: "한꺼번에 보내면 받은 시각도 모두 14:00:03입니다."
          en: "Records that are sent together also arrive together, so they would all still show 14:00:03."
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/clients/producer/ProducerRecord.html

  - id: console-producer
    kind: command
    level: apply
    objective: first-settings
    given:
      topic: { pick: [ orders, payments, clicks ] }
    ask:
      ko: |
        터미널에 입력한 줄을 `localhost:9092` 브로커의 `{topic}` 토픽에 메시지로 보내려고 합니다. 콘솔 도구를 실행하는 명령을 작성하세요.
      en: |
        You want to send each line that you type in the terminal as a message to the `{topic}` topic on the broker at `localhost:9092`. Write the command that starts the console tool.
    answers:
      - kafka-console-producer.sh --bootstrap-server localhost:9092 --topic {topic}
    # None of these changes which messages arrive where.
    optional: [ --sync, --timeout, --batch-size, --compression-codec, --request-required-acks, --request-timeout-ms, --max-block-ms, --command-config, --command-property ]
    mistakes:
      - when: { tool: kafka-console-consumer }
        why:
          ko: "`kafka-console-consumer.sh`는 읽는 도구입니다. 보낼 때는 `kafka-console-producer.sh`를 씁니다."
          en: "`kafka-console-consumer.sh` reads messages. To send them, use `kafka-console-producer.sh`."
      - when: { has: [ --broker-list ] }
        why:
          ko: "`--broker-list`는 Kafka 4.0에서 없어진 옵션입니다. `--bootstrap-server`를 씁니다."
          en: "`--broker-list` was removed in Kafka 4.0. Use `--bootstrap-server`."
    accept:
      - { given: { topic: orders }, text: "bin/kafka-console-producer.sh --topic orders --bootstrap-server localhost:9092" }
      - { given: { topic: clicks }, text: "kafka-console-producer --bootstrap-server=127.0.0.1:9092 --topic=clicks" }
      - { given: { topic: payments }, text: "kafka-console-producer.sh --bootstrap-server localhost:9092 --topic payments --request-required-acks all --producer-property linger.ms=0" }
    reject:
      - { given: { topic: orders }, text: "kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic orders" }
      - { given: { topic: orders }, text: "kafka-console-producer.sh --broker-list localhost:9092 --topic orders" }
      - { given: { topic: orders }, text: "kafka-console-producer.sh --bootstrap-server localhost:9092 --topic order" }
    solution:
      text:
        ko: "입력한 줄을 레코드로 보내는 도구는 `kafka-console-producer.sh`입니다. 접속할 곳(`--bootstrap-server`)과 보낼 토픽(`--topic {topic}`)만 있으면 됩니다."
        en: "`kafka-console-producer.sh` sends each line that you type as a record. It needs only a broker to connect to (`--bootstrap-server`) and a topic to write to (`--topic {topic}`)."
    source: https://kafka.apache.org/43/getting-started/quickstart/#step-4-write-some-events-into-the-topic

  - id: producer-properties
    kind: config
    level: apply
    objective: first-settings
    scoring: per-line
    ask:
      ko: |
        키와 값이 모두 문자열인 프로듀서의 필수 설정 세 줄을 작성하세요.

        - 처음 접속할 브로커: `broker1:9092`, `broker2:9092`
        - 직렬화 클래스: `org.apache.kafka.common.serialization.StringSerializer`
      en: |
        Write the three required settings for a producer whose keys and values are strings.

        - brokers for the initial connection: `broker1:9092`, `broker2:9092`
        - serializer class: `org.apache.kafka.common.serialization.StringSerializer`
    answers:
      - |
        bootstrap.servers=broker1:9092,broker2:9092
        key.serializer=org.apache.kafka.common.serialization.StringSerializer
        value.serializer=org.apache.kafka.common.serialization.StringSerializer
    mistakes:
      - when: { has: key.deserializer }
        why:
          ko: "`deserializer`는 바이트를 객체로 되돌리는 컨슈머의 설정입니다. 보내는 쪽은 `serializer`입니다."
          en: "A `deserializer` turns bytes back into objects and is a consumer setting. A producer needs a `serializer`."
      - when: { has: group.id }
        why:
          ko: "`group.id`는 컨슈머 그룹의 이름입니다. 프로듀서에는 그룹이 없습니다."
          en: "`group.id` names a consumer group; producers have no group."
    accept:
      - |
        key.serializer = org.apache.kafka.common.serialization.StringSerializer
        value.serializer = org.apache.kafka.common.serialization.StringSerializer
        bootstrap.servers = broker1:9092,broker2:9092
    reject:
      - |
        bootstrap.servers=broker1:9092,broker2:9092
        group.id=orders
        key.serializer=org.apache.kafka.common.serialization.StringSerializer
        value.serializer=org.apache.kafka.common.serialization.StringSerializer
      - |
        bootstrap.servers=broker1:9092,broker2:9092
        key.deserializer=org.apache.kafka.common.serialization.StringDeserializer
        value.deserializer=org.apache.kafka.common.serialization.StringDeserializer
      - |
        bootstrap.servers=broker1:9092,broker2:9092
        key.serializer=org.apache.kafka.common.serialization.StringSerializer
    solution:
      text:
        ko: "프로듀서에는 접속할 주소와 직렬화 방법을 지정해야 합니다. `bootstrap.servers`에 두 주소를 쉼표로 이어 적고, `key.serializer`와 `value.serializer`에 각각 클래스의 전체 이름을 적습니다."
        en: "A producer must know where to connect and how to turn data into bytes. List both addresses in `bootstrap.servers`, separated by a comma, and give the full class name in both `key.serializer` and `value.serializer`."
    source: https://kafka.apache.org/43/configuration/producer-configs/#producerconfigs_key.serializer

  - id: producer-life
    kind: ordering
    level: understand
    objective: async-send
    scoring: adjacent-pairs
    ask:
      ko: "날씨 측정값 한 건을 `send()`로 보내고 바로 `close()`를 호출하는 Java 프로그램입니다. 레코드를 1분까지 모았다가 보내도록 설정했고(`linger.ms=60000`), 브로커는 모두 정상입니다. 일어나는 순서대로 놓으세요."
      en: "A Java program sends one weather reading with `send()` and immediately calls `close()`. The producer is configured to batch records for up to a minute (`linger.ms=60000`), and all the brokers are healthy. Put these events in order."
    items:
      - text: { ko: "레코드가 프로듀서의 메모리에 들어갑니다.", en: "The record is buffered in the producer's memory." }
        why:
          ko: "`send()`가 하는 일은 여기까지입니다."
          en: "That is all that `send()` does."
      - text: { ko: "`send()`가 반환됩니다.", en: "`send()` returns." }
        why:
          ko: "브로커의 응답을 기다리지 않습니다. 아직 아무것도 보내지 않았습니다."
          en: "It does not wait for a broker to respond. Nothing has been sent yet."
      - text: { ko: "레코드가 브로커에 도착합니다.", en: "The record arrives at a broker." }
        why:
          ko: "`close()`가 호출되면 1분을 기다리지 않고 남은 레코드를 보냅니다."
          en: "Calling `close()` sends any buffered records without waiting for the full minute."
      - text: { ko: "콜백이 호출됩니다.", en: "The callback is invoked." }
        why:
          ko: "브로커의 응답이 와야 성공인지 압니다."
          en: "The producer knows whether the send succeeded only when the broker responds."
      - text: { ko: "`close()`가 반환됩니다.", en: "`close()` returns." }
        why:
          ko: "남은 레코드의 결과를 모두 받은 뒤입니다. 이제 프로그램을 종료해도 레코드가 유실되지 않습니다."
          en: "By now the result of every send is known, so the program can exit without losing any records."
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/clients/producer/KafkaProducer.html

  - id: daily-volume
    kind: numeric
    level: apply
    objective: record-content
    given:
      rate: { pick: [200, 500, 800, 1500] }
      size: { pick: [1, 2, 5] }
    ask:
      ko: |
        지하철 개찰구의 기록을 모으는 프로듀서가 초당 {rate}건, 한 건에 {size} KB인 메시지를 하루 종일 보냅니다. 압축과 복제를 생각하지 않으면
        하루에 보내는 양은 **몇 GB**인가요? (1 GB = 1,000,000 KB)
      en: |
        A producer collects ticket gate events from a metro system and sends {rate} messages per second, each {size} KB in size, all day.
        Ignoring compression and replication, **how many GB** does it send per day? (1 GB = 1,000,000 KB)
    answer: rate * size * 86400 / 1000000
    quantity: { of: data-rate, unit: GB/d }
    unit: GB
    units: { GB: 1, MB: 0.001, TB: 1000 }
    tolerance: 1%
    mistakes:
      - when: rate * size * 3600 / 1000000
        why:
          ko: "한 시간 분량입니다. 하루는 86,400초입니다."
          en: "That is the volume for one hour. A day has 86,400 seconds."
      - when: rate * size * 86400 / 1000
        credit: 0.5
        why:
          ko: "MB 단위의 값입니다. GB로 바꾸려면 1000으로 더 나누세요."
          en: "That is the volume in MB. Divide by 1000 again to get GB."
    accept:
      - { given: { rate: 500, size: 2 }, text: "86.4 GB" }
      - { given: { rate: 200, size: 1 }, text: "17.28" }
      - { given: { rate: 1500, size: 5 }, text: "약 648기가바이트" }
    reject:
      - { given: { rate: 500, size: 2 }, text: "3.6" }
      - { given: { rate: 500, size: 2 }, text: "86400" }
    solution:
      text:
        ko: "1초의 양을 구한 뒤 하루(86,400초)를 곱하고 단위를 바꿉니다."
        en: "Calculate the volume per second, multiply by the 86,400 seconds in a day, then convert the unit."
      steps:
        - say: { ko: "1초", en: "One second" }
          name: s
          value: rate * size
          unit: KB
        - say: { ko: "하루", en: "One day" }
          name: d
          value: s * 86400
          unit: KB
        - say: { ko: "GB로 환산", en: "In GB" }
          value: d / 1000000
          unit: GB
    source: https://kafka.apache.org/43/design/design/#the-producer

  - id: knows-no-consumers
    kind: numeric
    level: understand
    objective: producer-job
    given:
      count: { from: 120, to: 480, step: 40 }
      size: { pick: [ 2, 3, 5 ] }
      copies: { from: 2, to: 3 }
      groups: { from: 4, to: 6 }
    ask:
      ko: "재고 서비스의 프로듀서가 {size} KB짜리 레코드 {count}건을 복제 계수가 {copies}인 토픽에 보냅니다. 이 토픽을 읽는 컨슈머 그룹은 {groups}개인데 지금은 모두 멈춰 있습니다. **프로듀서가** 네트워크로 내보내는 양은 몇 KB인가요? (압축, 재시도, 요청에 붙는 부가 정보는 무시합니다.)"
      en: "The producer of a stock service sends {count} records of {size} KB each to a topic with a replication factor of {copies}. The topic has {groups} consumer groups, all of which are stopped at the moment. How many KB does **the producer** send over the network? (Ignore compression, retries and request overhead.)"
    answer: count * size
    quantity: { of: data-size, unit: KB }
    mistakes:
      - when: "count * size * copies"
        why:
          ko: "프로듀서는 리더에만 보냅니다. 팔로워는 리더에서 복사해 갑니다."
          en: "The producer sends only to the leader. Followers copy from the leader."
      - when: "count * size * groups"
        why:
          ko: "프로듀서는 컨슈머에게 보내지 않습니다. 그룹마다 브로커에서 읽어 갑니다."
          en: "The producer sends nothing to consumers. Each group reads from the broker."
      - when: "0"
        why:
          ko: "프로듀서는 컨슈머가 실행 중인지 모릅니다. 컨슈머가 없어도 브로커에 보냅니다."
          en: "The producer does not know whether consumers are running. It sends to the broker all the same."
    accept:
      - { given: { count: 120, size: 2, copies: 2, groups: 5 }, text: "240" }
      - { given: { count: 440, size: 3, copies: 3, groups: 6 }, text: "1320" }
    reject:
      - { given: { count: 120, size: 2, copies: 2, groups: 5 }, text: "480" }
    solution:
      text:
        ko: "프로듀서는 레코드를 파티션의 리더에 한 번만 보냅니다. 복제 계수나 컨슈머는 상관없습니다."
        en: "The producer sends each record once, to its partition's leader. Replicas and consumers make no difference."
      steps:
        - say: { ko: "레코드 수 × 크기", en: "Records × size" }
          value: count * size
    source: https://kafka.apache.org/43/getting-started/introduction/#main-concepts-and-terminology

  - id: lost-at-exit
    kind: single-choice
    level: analyse
    objective: async-send
    ask:
      ko: |
        성적 100건을 보내는 프로그램입니다. 예외 없이 종료되었는데 토픽에는 일부만 들어 있거나 하나도 없습니다.

        ```java
        var producer =
            new KafkaProducer<String, String>(settings);
        for (var grade : grades)
            producer.send(new ProducerRecord<>(
                "grades", grade.student(), grade.json()));
        System.exit(0);
        ```

        무엇을 고쳐야 할까요?
      en: |
        This program sends 100 grades. It exits without an exception, yet only some of them, or none, reach the topic.

        ```java
        var producer =
            new KafkaProducer<String, String>(settings);
        for (var grade : grades)
            producer.send(new ProducerRecord<>(
                "grades", grade.student(), grade.json()));
        System.exit(0);
        ```

        How do you fix it?
    choices:
      - text: { ko: "반복문이 끝난 뒤 `producer.close()`를 호출합니다.", en: "Call `producer.close()` once the loop has finished." }
        correct: true
        why:
          ko: "프로세스가 종료되면 버퍼에 남은 레코드도 사라집니다. `close()`는 그것을 모두 보낸 뒤 닫습니다."
          en: "Records that are still in the buffer are lost when the process exits. `close()` sends them first."
      - text: { ko: "프로그램보다 컨슈머를 먼저 시작해 레코드를 받게 합니다.", en: "Start a consumer before the program, so that something receives the records." }
        why:
          ko: "브로커는 컨슈머가 없어도 저장합니다. 여기서는 레코드가 브로커에 도착하지 못했습니다."
          en: "Brokers store records even when there is no consumer. These records never reached a broker."
      - text: { ko: "`batch.size`를 늘려, 100건이 한 배치에 들어가게 합니다.", en: "Increase `batch.size` so that all 100 records fit in one batch." }
        why:
          ko: "한 배치에 들어가지 않는 레코드는 다음 배치에 담깁니다. 버려지지 않습니다."
          en: "Records that do not fit go into the next batch. Nothing is dropped."
      - text: { ko: "`send()`가 실패하면 예외를 잡아 다시 호출합니다.", en: "Catch the exception when `send()` fails, and call it again." }
        why:
          ko: "예외는 나지 않았습니다. 레코드를 보내기도 전에 프로세스가 종료되었습니다."
          en: "There was no exception: the process ended before the records were sent."
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/clients/producer/KafkaProducer.html

  - id: record-too-large
    kind: single-choice
    level: analyse
    objective: record-content
    retired: true
    ask:
      ko: |
        약 3 MB인 X선 판독 결과를 기본 설정의 프로듀서로 보내자 다음 예외가 났습니다. (설정 이름은 가렸습니다.)

        ```text
        RecordTooLargeException: The message is 3000089 bytes when
        serialized which is larger than 1048576, which is the value
        of the ********** configuration.
        ```

        이 레코드를 거절한 것은 무엇일까요?
      en: |
        A producer with default settings sent an X-ray report of about 3 MB and got this exception (the setting's name is masked):

        ```text
        RecordTooLargeException: The message is 3000089 bytes when
        serialized which is larger than 1048576, which is the value
        of the ********** configuration.
        ```

        What rejected the record?
    choices:
      - text: { ko: "`batch.size`보다 큰 레코드를 담지 못한 배치", en: "The batch, which cannot hold a record larger than `batch.size`" }
        why:
          ko: "`batch.size`(16,384바이트)보다 큰 레코드는 혼자 한 배치가 되어 전송됩니다."
          en: "A record larger than `batch.size` (16,384 bytes) is sent in a batch of its own."
      - text: { ko: "`message.max.bytes`를 확인한 리더 브로커", en: "The leader, which checked it against `message.max.bytes`" }
        why:
          ko: "브로커의 기본값은 1,048,588바이트로 로그의 숫자와 다릅니다. 이 레코드는 브로커까지 가지 못했습니다."
          en: "The broker's default is 1,048,588 bytes, not the number in the log. The record never got that far."
      - text: { ko: "`max.request.size`를 확인한 프로듀서", en: "The producer, which checked it against `max.request.size`" }
        correct: true
        why:
          ko: "기본값이 1,048,576바이트입니다. 이 값을 늘리면 브로커의 `message.max.bytes`(토픽은 `max.message.bytes`)도 함께 늘려야 합니다."
          en: "Its default is 1,048,576 bytes. If you raise it, raise the broker's `message.max.bytes` (topic: `max.message.bytes`) too."
      - text: { ko: "`buffer.memory`가 가득 찬 프로듀서의 버퍼", en: "The producer's buffer, which had run out of `buffer.memory`" }
        why:
          ko: "버퍼는 기본 33,554,432바이트입니다. 가득 차면 기다리다가 다른 예외를 냅니다."
          en: "The buffer holds 33,554,432 bytes by default. When it is full, `send()` blocks and then fails with a different exception."
    source: https://kafka.apache.org/43/configuration/producer-configs/#producerconfigs_max.request.size

  - id: producer-in-brief
    kind: cloze
    level: recall
    objective: producer-job
    ask:
      ko: "팀의 위키에 프로듀서를 정리하고 있습니다. 빈칸을 채우세요."
      en: "You are writing a summary of the producer for your team's wiki. Fill in the blanks."
    text:
      ko: |
        - 키와 값을 바이트로 바꾸는 것: [[ser]]
        - 레코드를 받아 기록하는 브로커: 파티션의 [[who]]
        - `send()`가 반환하는 것: [[result]]
        - 종료하기 전에 호출하는 메서드: [[end]]
      en: |
        - what turns the key and value into bytes: [[ser]]
        - the broker that receives and stores the record: the partition's [[who]]
        - what `send()` returns: [[result]]
        - the method to call before the program exits: [[end]]
    blanks:
      ser:
        choices: [ serializer, deserializer, interceptor ]
        answer: serializer
        why:
          ko: "객체를 바이트로 바꾸는 것이 serializer이고, 컨슈머에서 되돌리는 것이 deserializer입니다."
          en: "A serializer turns objects into bytes; the consumer's deserializer turns them back."
      who:
        choices: [ leader, follower, controller ]
        answer: leader
        why:
          ko: "쓰기는 리더만 받습니다. 팔로워는 리더에서 복사해 갑니다."
          en: "Only the leader accepts writes. Followers replicate from it."
      result:
        choices: [ Future, Offset, Partition ]
        answer: Future
        why:
          ko: "`Future<RecordMetadata>`를 반환합니다. 오프셋과 파티션은 나중에 그 안에 담깁니다."
          en: "It returns a `Future<RecordMetadata>`, which later provides the offset and partition."
      end:
        choices: [ "close()", "poll()", "subscribe()" ]
        answer: "close()"
        why:
          ko: "`close()`는 버퍼에 남은 레코드를 보내고 자원을 정리합니다. 나머지 둘은 컨슈머의 메서드입니다."
          en: "`close()` sends any buffered records and releases resources. The other two are consumer methods."
    accept:
      - { ser: serializer, who: leader, result: Future, end: "close()" }
    reject:
      - { ser: deserializer, who: follower, result: Future, end: "poll()" }
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/clients/producer/KafkaProducer.html

  - id: optional-parts
    kind: multiple-choice
    level: apply
    objective: record-content
    scoring: right-minus-wrong
    ask:
      ko: "프로듀서로 첫 메시지를 보내 보려고 합니다. 지금은 **정하지 않아도** 메시지가 토픽에 기록되는 것을 모두 고르세요."
      en: "You are sending your first message with a producer. Select everything that you can **leave out** and still have the message written to a topic."
    choices:
      - text: { ko: "레코드의 키", en: "the record's key" }
        correct: true
        why:
          ko: "키가 없으면 프로듀서가 파티션을 알아서 고릅니다."
          en: "Without a key, the producer picks a partition itself."
      - text: { ko: "토픽의 이름", en: "the topic name" }
        why:
          ko: "어디에 쓸지 모르면 보낼 수 없습니다. `ProducerRecord`를 만들 때 `IllegalArgumentException`이 발생합니다."
          en: "Without it there is nowhere to write to, so creating the `ProducerRecord` throws an `IllegalArgumentException`."
      - text: { ko: "파티션 번호", en: "the partition number" }
        correct: true
        why:
          ko: "지정하지 않으면 키의 해시나 프로듀서의 기본 규칙으로 정해집니다."
          en: "If you omit it, the key's hash or the producer's default strategy determines the partition."
      - text: { ko: "처음 접속할 브로커의 주소", en: "a broker address for the initial connection" }
        why:
          ko: "기본값이 없는 필수 설정입니다. 빠지면 프로듀서를 만들 때 `ConfigException`이 발생합니다."
          en: "It is required and has no default: creating the producer fails with a `ConfigException`."
      - text: { ko: "레코드에 붙이는 헤더", en: "headers attached to the record" }
        correct: true
        why:
          ko: "부가 정보일 뿐이라 비어 있어도 됩니다."
          en: "Headers are optional extra information."
      - text: { ko: "값을 바이트로 바꿀 클래스", en: "the class that turns the value into bytes" }
        why:
          ko: "브로커는 바이트만 저장합니다. 값이 문자열이어도 어떤 클래스로 바꿀지 정해 주어야 합니다."
          en: "Brokers store only bytes. You have to specify a serializer class even for strings."
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/clients/producer/ProducerRecord.html

  - id: serializer-setting
    kind: short-text
    level: analyse
    objective: first-settings
    ask:
      ko: |
        닉네임을 키로, 점수(`Integer`)를 값으로 보내는 게임 서버가 다음 예외를 냅니다. (설정 이름은 가렸습니다.)

        ```text
        SerializationException: Can't convert value of class
        java.lang.Integer to class org.apache.kafka.common
        .serialization.StringSerializer specified in **********
        ```

        어느 설정을 `IntegerSerializer`로 바꿔야 하나요? 설정의 이름을 쓰세요.
      en: |
        A game server sends nicknames as keys and scores (`Integer`) as values. It fails with this exception (the setting's name is masked):

        ```text
        SerializationException: Can't convert value of class
        java.lang.Integer to class org.apache.kafka.common
        .serialization.StringSerializer specified in **********
        ```

        Which setting must be changed to `IntegerSerializer`? Enter its name.
    answers: [ value.serializer, VALUE_SERIALIZER_CLASS_CONFIG, ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG ]
    mistakes:
      - when: [ "value.deserializer" ]
        why:
          ko: "`value.deserializer`는 컨슈머가 바이트를 되돌릴 때 쓰는 설정입니다."
          en: "`value.deserializer` is the consumer setting that turns bytes back into objects."
      - when: [ "key.serializer" ]
        why:
          ko: "키는 문자열인 닉네임이라 그대로 두면 됩니다. 바꾸지 못한 것은 값입니다."
          en: "The key is a nickname, which is a string, so it is fine. It is the value that could not be serialized."
    accept: [ "value.serializer", " Value.Serializer ", "value.serializer=org.apache.kafka.common.serialization.IntegerSerializer" ]
    reject: [ "value.deserializer", "key.serializer", "serializer" ]
    solution:
      text:
        ko: "예외는 `Integer`를 `StringSerializer`로 바꿀 수 없다고 나옵니다. `Integer`인 것은 점수, 곧 레코드의 **값**이므로 `value.serializer`를 고칩니다. 키인 닉네임은 문자열이라 그대로 둡니다."
        en: "The exception says that `StringSerializer` was given an `Integer`. The `Integer` is the score, which is the record's **value**, so `value.serializer` must change. The key, a nickname, is a string and stays as it is."
    source: https://kafka.apache.org/43/configuration/producer-configs/#producerconfigs_value.serializer

  - id: nobody-at-localhost
    kind: single-choice
    level: analyse
    objective: first-settings
    ask:
      ko: |
        노트북에서 잘 되던 예매 서비스를 컨테이너로 옮기자 메시지를 보내지 못합니다. 브로커는 다른 서버에서 실행 중입니다.

        ```text
        WARN [Producer clientId=booking] Connection to node -1
        (localhost/127.0.0.1:9092) could not be established.
        Node may not be available.
        ```

        가장 먼저 확인할 것은 무엇인가요?
      en: |
        A booking service worked on a laptop, but cannot send messages now that it runs in a container. The broker is on another server.

        ```text
        WARN [Producer clientId=booking] Connection to node -1
        (localhost/127.0.0.1:9092) could not be established.
        Node may not be available.
        ```

        What do you check first?
    choices:
      - text: { ko: "보내려는 토픽이 브로커에 있는지", en: "whether the topic exists on the broker" }
        why:
          ko: "토픽은 접속한 뒤에야 물어볼 수 있습니다. 이 로그는 접속조차 못 했다는 뜻입니다."
          en: "A client can only ask about a topic once it has connected. This log shows that it could not connect."
      - text: { ko: "서비스의 `bootstrap.servers` 값", en: "the service's `bootstrap.servers`" }
        correct: true
        why:
          ko: "컨테이너 안에서 `localhost`는 컨테이너 자신입니다. 브로커가 있는 서버의 주소로 바꿔야 합니다."
          en: "Inside a container, `localhost` is the container itself. The setting must point to the broker's server."
      - text: { ko: "브로커의 `node.id`가 -1로 되어 있는지", en: "whether the broker's `node.id` is set to -1" }
        why:
          ko: "-1은 아직 번호를 모르는 첫 접속 대상이라는 뜻입니다. 브로커의 설정이 아닙니다."
          en: "Here -1 is a placeholder for a bootstrap server whose ID is not yet known. It is not a broker setting."
      - text: { ko: "키와 값의 직렬화 클래스가 맞는지", en: "whether the serializer classes match the key and the value" }
        why:
          ko: "직렬화가 잘못되면 접속과 관계없이 `SerializationException`이 납니다."
          en: "The wrong serializer causes a `SerializationException`, regardless of the connection."
    source: https://kafka.apache.org/43/configuration/producer-configs/#producerconfigs_bootstrap.servers

  - id: one-for-all-threads
    kind: true-false
    level: understand
    objective: async-send
    ask:
      ko: "웹 서버의 요청 처리 스레드 20개가 `KafkaProducer` 객체 하나를 함께 써도 됩니다."
      en: "A web server's 20 request threads can safely share a single `KafkaProducer`."
    answer: true
    why:
      "true":
        ko: "`KafkaProducer`는 여러 스레드에서 동시에 호출해도 안전합니다. 함께 쓰면 배치도 더 잘 모여 보통 더 빠릅니다."
        en: "`KafkaProducer` is thread-safe. A shared instance builds larger batches and is usually faster."
      "false":
        ko: "한 스레드만 써야 하는 것은 `KafkaConsumer`입니다. 프로듀서를 요청마다 만들면 연결과 버퍼가 그만큼 늘어 느려집니다."
        en: "It is `KafkaConsumer` that must be used from a single thread. Creating a producer per request wastes connections and buffers, and is slower."
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/clients/producer/KafkaProducer.html

  - id: send-returns-at-once
    kind: single-choice
    level: understand
    objective: async-send
    retired: true
    ask:
      ko: |
        Java 프로듀서로 레코드 하나를 보내며 걸린 시간을 기록했습니다.

        ```text
        send() 호출부터 반환까지     0.05 ms
        send() 호출부터 콜백까지     7.80 ms
        ```

        `send()`가 반환된 순간, 이 레코드는 어디에 있었을까요?
      en: |
        These timings were measured while a Java producer sent one record.

        ```text
        from calling send() to its return     0.05 ms
        from calling send() to the callback   7.80 ms
        ```

        Where was the record when `send()` returned?
    choices:
      - text: { ko: "리더 브로커의 로그", en: "In the leader's log" }
        why:
          ko: "로그에 기록되었다는 응답은 콜백으로 옵니다. `send()`는 그 응답을 기다리지 않습니다."
          en: "The callback reports that the record was written, and `send()` does not wait for that."
      - text: { ko: "프로듀서의 메모리", en: "In the producer's memory" }
        correct: true
        why:
          ko: "`send()`는 레코드를 버퍼에 넣고 바로 반환됩니다. 전송은 백그라운드 스레드가 맡습니다."
          en: "`send()` puts the record in a buffer and returns. A background thread sends it."
      - text: { ko: "모든 ISR 복제본의 로그", en: "In the logs of all in-sync replicas" }
        why:
          ko: "`acks=all`이면 7.80 ms에 응답이 왔을 때의 상태입니다. 0.05 ms에는 아직 보내지도 않았습니다."
          en: "With `acks=all`, that is what the response at 7.80 ms confirms. At 0.05 ms nothing had been sent."
      - text: { ko: "컨슈머의 수신 버퍼", en: "In a consumer's receive buffer" }
        why:
          ko: "컨슈머는 브로커에 기록된 레코드를 나중에 가져갑니다."
          en: "Consumers fetch records later, after a broker has stored them."
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/clients/producer/KafkaProducer.html

  - id: code-try-with-resources
    kind: single-choice
    level: understand
    objective: async-send
    ask:
      ko: |
        브로커는 정상이고 `linger.ms=60000`입니다. 이 코드에는 `flush()`가 없습니다. 마지막 줄이 실행될 때 토픽에는 무엇이 저장되어 있나요?

        ```java
        try (var producer =
            new KafkaProducer<String, String>(props)) {{
          for (var seat : List.of("A1", "A2", "A3"))
            producer.send(
                new ProducerRecord<>("seats", seat));
        }
        log("done");
        ```
      en: |
        The brokers are healthy, and `linger.ms=60000`. This code never calls `flush()`. What is stored in the topic when the last line runs?

        ```java
        try (var producer =
            new KafkaProducer<String, String>(props)) {{
          for (var seat : List.of("A1", "A2", "A3"))
            producer.send(
                new ProducerRecord<>("seats", seat));
        }
        log("done");
        ```
    choices:
      - text:
          ko: "보낸 레코드 세 개 모두"
          en: "All three of the records that were sent"
        correct: true
        why:
          ko: "`try` 블록을 나갈 때 `close()`가 호출되고, `close()`는 `linger.ms`를 기다리지 않고 남은 레코드를 보낸 뒤에 반환됩니다."
          en: "Leaving the `try` block calls `close()`, which sends the buffered records without waiting for `linger.ms` and only then returns."
      - text:
          ko: "첫 번째 레코드만"
          en: "Only the first record"
        why:
          ko: "세 레코드는 같은 버퍼에서 함께 기다립니다. 첫 레코드라고 먼저 나가지 않습니다."
          en: "All three wait in the same buffer. The first is not sent ahead of the others."
      - text:
          ko: "아무것도 없고, 1분 뒤에 저장됩니다."
          en: "Nothing yet; they arrive a minute later"
        why:
          ko: "`linger.ms`는 배치를 모으는 최대 시간입니다. 블록이 끝날 때 프로듀서에 무슨 일이 생기는지 보세요."
          en: "`linger.ms` is only the maximum time that a batch waits. Look at what happens to the producer when the block ends."
      - text:
          ko: "아무것도 없고, 모두 사라집니다."
          en: "Nothing; they are all lost"
        why:
          ko: "프로듀서를 닫지 않고 프로세스가 종료되었을 때 생기는 결과입니다."
          en: "That happens when the process ends without closing the producer."
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/clients/producer/KafkaProducer.html

  - id: code-close-without-waiting
    kind: numeric
    level: analyse
    objective: async-send
    given:
      early: { from: 11, to: 19 }
      late: { from: 3, to: 9 }
    ask:
      ko: |
        종료를 빠르게 하려고 `close()`에 제한 시간을 주었습니다. `linger.ms=60000`이고 배치는 가득 차지 않습니다. 브로커가 정상일 때 토픽에 **반드시** 저장되는 레코드는 몇 건인가요?

        ```java
        for (int i = 0; i < {early}; i++)
          producer.send(new ProducerRecord<>("taps", "in"));
        producer.flush();
        for (int i = 0; i < {late}; i++)
          producer.send(new ProducerRecord<>("taps", "out"));
        producer.close(Duration.ZERO);
        ```
      en: |
        To shut down faster, this code passes a timeout to `close()`. The producer has `linger.ms=60000`, and no batch fills up. With healthy brokers, how many records are **certain** to be stored in the topic?

        ```java
        for (int i = 0; i < {early}; i++)
          producer.send(new ProducerRecord<>("taps", "in"));
        producer.flush();
        for (int i = 0; i < {late}; i++)
          producer.send(new ProducerRecord<>("taps", "out"));
        producer.close(Duration.ZERO);
        ```
    answer: early
    quantity: { of: count, unit: record }
    mistakes:
      - when: early + late
        why:
          ko: "인자가 없는 `close()`라면 그렇습니다. 제한 시간이 0이면 버퍼가 비기를 기다리지 않습니다."
          en: "That would be true of `close()` with no argument. With a timeout of zero, it does not wait for the buffer to drain."
      - when: "0"
        why:
          ko: "가운데의 `flush()`는 `linger.ms`와 상관없이 그때까지의 레코드를 보냅니다."
          en: "The `flush()` in the middle sends everything up to that point, regardless of `linger.ms`."
    accept:
      - { given: { early: 12, late: 4 }, text: "12" }
    reject:
      - { given: { early: 12, late: 4 }, text: "16" }
    solution:
      text:
        ko: "`flush()` 앞의 레코드는 저장됩니다. 그 뒤의 레코드는 아직 버퍼에 있고 `close(Duration.ZERO)`는 전송을 기다리지 않으므로, 전송 스레드가 먼저 보내지 않는 한 버려집니다."
        en: "The records before `flush()` are stored. Those after it are still in the buffer, and `close(Duration.ZERO)` does not wait for them: they are discarded unless the sender thread happens to send them first."
      steps:
        - say: { ko: "`send()`에 넘긴 레코드", en: "Records passed to `send()`" }
          name: sent
          value: early + late
        - say: { ko: "버려질 수 있는 레코드를 빼면", en: "Minus those that may be discarded" }
          value: sent - late
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/clients/producer/KafkaProducer.html

  - id: code-catch-around-send
    kind: single-choice
    level: analyse
    objective: async-send
    ask:
      ko: |
        `photo`는 프로듀서의 한도보다 작지만 토픽의 `max.message.bytes`보다 커서 브로커가 거절합니다. 이 코드의 실행 결과는 무엇인가요?

        ```java
        try {{
          producer.send(
              new ProducerRecord<>("photos", photo));
          log("sent");
        } catch (KafkaException e) {{
          log("failed");
        }
        ```
      en: |
        `photo` is within the producer's size limit but larger than the topic's `max.message.bytes`, so the broker rejects it. What is the result of running this code?

        ```java
        try {{
          producer.send(
              new ProducerRecord<>("photos", photo));
          log("sent");
        } catch (KafkaException e) {{
          log("failed");
        }
        ```
    choices:
      - text:
          ko: "로그는 `sent`, 레코드는 없음"
          en: "`sent` in the log, and no record"
        correct: true
        why:
          ko: "`send()`는 버퍼에 넣고 바로 반환됩니다. 브로커의 거절은 나중에 `Future`나 콜백으로만 전해지는데, 이 코드는 둘 다 보지 않습니다."
          en: "`send()` returns once the record is buffered. The rejection arrives later, through the `Future` or a callback, and this code checks neither."
      - text:
          ko: "로그는 `failed`, 레코드는 없음"
          en: "`failed` in the log, and no record"
        why:
          ko: "브로커의 응답이 올 때에는 이미 `try` 블록을 벗어난 뒤입니다."
          en: "By the time the broker responds, the `try` block has already finished."
      - text:
          ko: "로그는 `sent`, 레코드는 나뉘어 저장됨"
          en: "`sent` in the log, and the record in pieces"
        why:
          ko: "Kafka는 레코드 하나를 쪼개지 않습니다."
          en: "Kafka never splits a single record."
      - text:
          ko: "로그는 `sent`와 `failed`, 레코드는 없음"
          en: "`sent` and `failed` in the log, and no record"
        why:
          ko: "전송 스레드의 오류는 `send()`를 호출한 스레드의 `catch`로 오지 않습니다."
          en: "An error on the sender thread does not reach the `catch` of the thread that called `send()`."
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/clients/producer/KafkaProducer.html
