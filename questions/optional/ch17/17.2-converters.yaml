# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "17.2"
objectives:
  converters:
    ko: "토픽의 키와 값에 맞는 컨버터를 고를 수 있다."
    en: "Can choose the converters that suit a topic's keys and values."
  envelope:
    ko: "JSON 엔벌로프를 알아보고 켜거나 끌 수 있다."
    en: "Can recognise the JSON envelope, and turn it on or off."
questions:
  - id: row-to-index
    kind: ordering
    level: understand
    objective: converters
    ask:
      ko: "DB의 행 하나가 소스와 싱크를 거쳐 검색 엔진에 도착합니다. 일어나는 순서대로 놓으세요."
      en: "A database row passes through a source and a sink to a search engine. Put the steps in order."
    scoring: adjacent-pairs
    items:
      - text:
          ko: "소스 태스크가 행을 읽는다."
          en: "The source task reads the row."
        why:
          ko: "외부 데이터가 Connect의 내부 형식이 됩니다."
          en: "External data enters Connect's internal form."
      - text:
          ko: "소스의 SMT가 값을 바꾼다."
          en: "The source's transform changes the value."
        why:
          ko: "SMT는 바이트가 되기 전의 값을 다룹니다."
          en: "A transform works on the value before it becomes bytes."
      - text:
          ko: "컨버터가 값을 직렬화한다."
          en: "A converter serializes the value."
        why:
          ko: "Kafka에 쓰기 직전의 단계입니다."
          en: "This is the last step before Kafka."
      - text:
          ko: "컨버터가 값을 역직렬화한다."
          en: "A converter deserializes the value."
        why:
          ko: "Kafka에서 읽은 직후의 단계입니다."
          en: "This is the first step after Kafka."
      - text:
          ko: "싱크의 SMT가 값을 바꾼다."
          en: "The sink's transform changes the value."
        why:
          ko: "바이트를 해석한 뒤에야 필드를 다룰 수 있습니다."
          en: "Fields exist only once the bytes have been parsed."
    source: https://kafka.apache.org/43/kafka-connect/user-guide/#transformations

  - id: converter-for-the-bytes
    kind: matching
    level: apply
    objective: converters
    ask:
      ko: "싱크가 값을 아래처럼 받아야 합니다. 알맞은 컨버터를 연결하세요."
      en: "Match what a sink must receive to the converter that provides it."
    pairs:
      - left:
          ko: "`{{\"room\":\"A\",\"lux\":310}`의 각 필드"
          en: "The separate fields of `{{\"room\":\"A\",\"lux\":310}`"
        right: "`JsonConverter`"
        why:
          ko: "필드를 다루려면 구조를 해석해야 합니다."
          en: "Fields are available only if the structure is parsed."
      - left:
          ko: "`door opened` 같은 텍스트"
          en: "Text such as `door opened`"
        right: "`StringConverter`"
        why:
          ko: "구조를 해석하지 않고 문자로만 읽습니다."
          en: "It is decoded as characters, without any structure."
      - left:
          ko: "손상되지 않은 JPEG 썸네일"
          en: "An intact JPEG thumbnail"
        right: "`ByteArrayConverter`"
        why:
          ko: "이진 데이터를 문자로 읽으면 손상됩니다."
          en: "Decoding binary data as text would damage it."
    extra: [ "`LongConverter`" ]
    source: https://kafka.apache.org/43/kafka-connect/user-guide/#running-kafka-connect

  - id: plain-key
    kind: single-choice
    level: analyse
    objective: converters
    ask:
      ko: |
        싱크가 아래 레코드에서 `Unrecognized token 'lobby'`로 실패합니다. 키와 값 모두 `schemas.enable=false`인 `JsonConverter`로 읽습니다. 무엇을 바꿔야 하나요?

        ```
        key:   lobby
        value: {{"room":"lobby","lux":310}
        ```
      en: |
        A sink fails on this record with `Unrecognized token 'lobby'`. It reads both key and value with `JsonConverter` and `schemas.enable=false`. What should change?

        ```
        key:   lobby
        value: {{"room":"lobby","lux":310}
        ```
    choices:
      - text:
          ko: "키를 `StringConverter`로 읽는다."
          en: "Read the key with `StringConverter`."
        correct: true
        why:
          ko: "따옴표가 없는 `lobby`는 JSON이 아닙니다. 싱크가 키를 쓰지 않아도 변환은 합니다."
          en: "Without quotes, `lobby` is not JSON. The key is converted even if the sink does not use it."
      - text:
          ko: "값을 `StringConverter`로 읽는다."
          en: "Read the value with `StringConverter`."
        why:
          ko: "값은 올바른 JSON입니다."
          en: "The value is valid JSON."
      - text:
          ko: "키의 `schemas.enable`을 `true`로 바꾼다."
          en: "Set `schemas.enable` to `true` for the key."
        why:
          ko: "그래도 먼저 JSON으로 파싱해야 합니다."
          en: "It would still have to parse as JSON first."
      - text:
          ko: "SMT로 값에서 `room` 필드를 뺀다."
          en: "Drop the field `room` with a transform."
        why:
          ko: "SMT에 도달하기 전에 실패했습니다."
          en: "The record fails before it reaches any transform."
    source: https://kafka.apache.org/43/kafka-connect/user-guide/#running-kafka-connect

  - id: envelope-expected
    kind: single-choice
    level: analyse
    objective: envelope
    ask:
      ko: |
        싱크가 첫 레코드부터 아래 오류로 실패합니다. 토픽에 들어 있는 값으로 알맞은 것은 무엇인가요?

        ```
        DataException: JsonConverter with schemas.enable requires
        "schema" and "payload" fields and may not contain additional fields.
        ```
      en: |
        A sink fails on its first record with this error. Which value could the topic hold?

        ```
        DataException: JsonConverter with schemas.enable requires
        "schema" and "payload" fields and may not contain additional fields.
        ```
    choices:
      - text: "`{{\"room\":\"A\",\"lux\":310}`"
        correct: true
        why:
          ko: "JSON으로는 읽히지만 엔벌로프가 없습니다."
          en: "It parses as JSON but has no envelope."
      - text: "`room=A,lux=310`"
        why:
          ko: "JSON이 아니므로 그보다 먼저 파싱 오류가 납니다."
          en: "This is not JSON, so parsing would fail earlier."
      - text: "`{{\"schema\":{{\"type\":\"int32\"},\"payload\":310}`"
        why:
          ko: "올바른 엔벌로프이므로 오류 없이 읽힙니다."
          en: "This is a valid envelope, and is read without an error."
      - text: "`{{\"room\":\"A\",\"lux\":`"
        why:
          ko: "중간에 잘려 있으므로 파싱 오류가 납니다."
          en: "This is cut off, so it gives a parse error."
    source: https://kafka.apache.org/43/kafka-connect/user-guide/#transformations

  - id: option-without-class
    kind: true-false
    level: analyse
    objective: envelope
    ask:
      ko: |
        워커는 기본 옵션의 `JsonConverter`를 씁니다. 소스 커넥터에 적은 컨버터 설정이 아래 한 줄뿐이면, 값에는 여전히 `schema`와 `payload`가 붙습니다.

        ```
        "value.converter.schemas.enable": "false"
        ```
      en: |
        The worker uses `JsonConverter` with its default options. If this is the only converter setting of a source connector, its values still have `schema` and `payload`.

        ```
        "value.converter.schemas.enable": "false"
        ```
    answer: true
    why:
      "true":
        ko: "커넥터에 `value.converter`가 없으면 워커의 컨버터를 워커의 옵션 그대로 씁니다."
        en: "Without a `value.converter` of its own, a connector gets the worker's converter with the worker's options."
      "false":
        ko: "커넥터의 컨버터 옵션은 컨버터 클래스도 함께 적어야 적용됩니다."
        en: "A connector's converter options apply only if it also names the converter class."
    source: https://kafka.apache.org/43/kafka-connect/user-guide/#configuring-connectors

  - id: envelope-cost
    kind: numeric
    level: apply
    objective: envelope
    given:
      rate: { from: 500, to: 3000, step: 500 }
      whole: { from: 240, to: 400, step: 20 }
      data: { from: 40, to: 90, step: 10 }
    ask:
      ko: "소스가 `JsonConverter`로 초당 {rate}건을 씁니다. 엔벌로프를 포함한 값은 {whole}바이트이고 그중 `payload`의 내용은 {data}바이트입니다. `schemas.enable=false`로 바꾸면 값의 양이 **한 시간에 몇 MB** 줄어드나요? 압축과 복제는 빼고, 1 MB는 1,000,000바이트로 계산합니다."
      en: "A source writes {rate} records a second with `JsonConverter`. With its envelope a value has {whole} bytes, of which the content of `payload` is {data}. How many **MB an hour** does `schemas.enable=false` save? Ignore compression and replication; 1 MB is 1,000,000 bytes."
    answer: "(whole - data) * rate * 3600 / 1000000"
    quantity: { of: data-rate, unit: MB/h }
    unit: "MB"
    mistakes:
      - when: "data * rate * 3600 / 1000000"
        why:
          ko: "그것은 바꾼 뒤에도 남는 양입니다."
          en: "That is what remains after the change."
      - when: "whole * rate * 3600 / 1000000"
        why:
          ko: "데이터 자체는 계속 보내야 합니다."
          en: "The data itself must still be sent."
    accept:
      - { given: { rate: 500, whole: 240, data: 40 }, text: "360 MB" }
    reject:
      - { given: { rate: 500, whole: 240, data: 40 }, text: "72" }
    solution:
      text:
        ko: "스키마는 레코드마다 반복됩니다. 엔벌로프를 끄면 `payload`의 내용만 남습니다."
        en: "The schema is repeated in every record. Without the envelope, only the content of `payload` remains."
      steps:
        - say:
            ko: "레코드마다 줄어드는 바이트"
            en: "Bytes saved per record"
          value: "whole - data"
        - say:
            ko: "한 시간에 줄어드는 MB"
            en: "MB saved per hour"
          value: "(whole - data) * rate * 3600 / 1000000"
    source: https://kafka.apache.org/43/kafka-connect/user-guide/#transformations
