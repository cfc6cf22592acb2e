# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "19.1"
objectives:
  contract: { ko: "레코드의 형식을 누가 검사하는지 설명할 수 있다.", en: "Can explain who checks the format of a record." }
  types: { ko: "데이터에 맞는 Avro 타입을 고를 수 있다.", en: "Can choose the Avro type that fits the data." }
  optional: { ko: "유니온과 기본값의 역할을 구별할 수 있다.", en: "Can tell the purpose of a union from that of a default." }
  encoding:
    ko: "Avro 본문에 무엇이 들어가는지 알고 크기를 계산할 수 있다."
    en: "Knows what an Avro body contains, and can calculate its size."
questions:
  - id: text-in-an-avro-topic
    kind: true-false
    level: understand
    objective: contract
    ask:
      ko: "Avro 레코드만 들어 있던 Apache Kafka 토픽에 콘솔 프로듀서로 `hello`를 보내면, 브로커는 이 레코드도 저장합니다."
      en: "An Apache Kafka topic has held only Avro records. If you send it `hello` with the console producer, the broker stores that record too."
    answer: true
    why:
      "true":
        ko: "브로커에게 값은 바이트일 뿐입니다. 문제는 컨슈머가 읽을 때 드러납니다."
        en: "To the broker, a value is just bytes. The problem shows when a consumer reads it."
      "false":
        ko: "브로커는 토픽의 스키마를 모르고 값을 해석하지도 않습니다."
        en: "The broker knows no schema for the topic and does not interpret values."
    source: https://kafka.apache.org/43/implementation/messages/

  - id: who-notices
    kind: single-choice
    level: understand
    objective: contract
    ask:
      ko: |
        `amount`가 `long`인 스키마로 아래 값을 Avro로 보내려 합니다. 잘못을 가장 먼저 알아채는 곳은 어디인가요?

        ```json
        {{"customer": "c-7", "amount": "free"}
        ```
      en: |
        You try to send this value as Avro, with a schema in which `amount` is a `long`. Where is the mistake noticed first?

        ```json
        {{"customer": "c-7", "amount": "free"}
        ```
    choices:
      - text: { ko: "프로듀서의 직렬화기", en: "In the serializer of the producer" }
        correct: true
        why:
          ko: "타입이 맞지 않는 값은 바이트로 바꿀 수 없어 전송되지 않습니다."
          en: "A value of the wrong type cannot be turned into bytes, so it is not sent."
      - text: { ko: "파티션의 리더 브로커", en: "On the partition's leader" }
        why: { ko: "브로커는 값의 내용을 검사하지 않습니다.", en: "Brokers do not inspect values." }
      - text: { ko: "컨슈머의 역직렬화기", en: "In the consumer's deserializer" }
        why:
          ko: "스키마 없는 JSON이었다면 읽는 쪽에서야 드러났을 것입니다."
          en: "That is where it would show with JSON that has no schema."
      - text: { ko: "클러스터의 컨트롤러", en: "On the cluster's controller" }
        why: { ko: "컨트롤러는 애플리케이션의 레코드를 받지 않습니다.", en: "Controllers do not receive application records." }
    source: https://avro.apache.org/docs/1.11.1/specification/

  - id: pick-the-type
    kind: matching
    level: apply
    objective: types
    ask: { ko: "필드마다 가장 알맞은 Avro 타입을 고르세요.", en: "Match each field to the most suitable Avro type." }
    pairs:
      - left: { ko: "접수, 배송 중, 완료 중 하나인 상태", en: "A status that is received, shipping or done" }
        right: "`enum`"
        why: { ko: "정해진 기호 가운데 하나만 허용합니다.", en: "It allows one of a fixed set of symbols." }
      - left: { ko: "담은 순서대로의 상품 코드들", en: "Product codes in the order they were added" }
        right: "`array`"
        why: { ko: "같은 타입의 값을 순서대로 담습니다.", en: "It holds values of one type, in order." }
      - left: { ko: "이름을 미리 알 수 없는 태그와 그 값", en: "Tags with values, whose names are not known in advance" }
        right: "`map`"
        why: { ko: "문자열 키를 데이터에 함께 저장합니다.", en: "Its string keys are stored with the data." }
      - left:
          ko: "도로명(문자열)과 층(정수)으로 된 주소"
          en: "An address made of a street (text) and a floor (number)"
        right: "`record`"
        why: { ko: "필드마다 이름과 타입이 정해져 있습니다.", en: "Each field has a fixed name and its own type." }
    source: https://avro.apache.org/docs/1.11.1/specification/#schema-declaration

  - id: milliseconds-overflow
    kind: single-choice
    level: apply
    objective: types
    ask:
      ko: |
        이 필드에는 에포크 밀리초 `1767607200000`을 담을 수 없습니다. 값을 정확히 저장하려면 타입을 무엇으로 바꾸나요?

        ```json
        {{"name": "paidAt", "type": "int"}
        ```
      en: |
        This field cannot hold the epoch milliseconds `1767607200000`. Which type stores the value exactly?

        ```json
        {{"name": "paidAt", "type": "int"}
        ```
    choices:
      - text: "`\"long\"`"
        correct: true
        why: { ko: "64비트 정수이므로 이 값을 담습니다.", en: "A 64-bit integer holds this value." }
      - text: "`\"float\"`"
        why:
          ko: "범위는 넓지만 자릿수가 모자라 값이 반올림됩니다."
          en: "Its range is wide, but it has too few digits and rounds the value."
      - text: "`[\"null\", \"int\"]`"
        why: { ko: "유니온으로 감싸도 정수의 범위는 그대로입니다.", en: "A union does not extend the range of the integer." }
      - text: "`\"date\"`"
        why: { ko: "Avro에는 그런 기본 타입이 없습니다.", en: "Avro has no such primitive type." }
    source: https://avro.apache.org/docs/1.11.1/specification/#schema-declaration

  - id: null-despite-default
    kind: single-choice
    level: analyse
    objective: optional
    ask:
      ko: |
        아래 필드에 `null`을 넣어 직렬화하자 오류가 납니다. `null`을 저장할 수 있게 하려면 어떻게 하나요?

        ```json
        {{"name": "memo", "type": "string", "default": ""}
        ```
      en: |
        Serializing `null` in this field fails. What lets the field store `null`?

        ```json
        {{"name": "memo", "type": "string", "default": ""}
        ```
    choices:
      - text:
          ko: "타입을 `[\"string\", \"null\"]`로 바꿉니다."
          en: "Change the type to `[\"string\", \"null\"]`."
        correct: true
        why:
          ko: "허용되는 값은 타입이 정합니다. 기본값 `\"\"`도 첫 타입과 맞습니다."
          en: "The type decides which values are allowed. The default `\"\"` still matches its first branch."
      - text:
          ko: "타입은 두고 기본값을 `\"default\": null`로 바꿉니다."
          en: "Keep the type, and change the default to `null`."
        why:
          ko: "기본값은 필드의 타입에 맞아야 하고, 타입을 넓혀 주지 않습니다."
          en: "A default must fit the field's type. It does not extend it."
      - text: { ko: "필드에 `\"required\": false`를 추가합니다.", en: "Add `\"required\": false` to the field." }
        why: { ko: "Avro는 이 속성에 아무 의미도 두지 않습니다.", en: "That attribute means nothing to Avro." }
      - text: { ko: "`default`를 지우고 `string`은 둡니다.", en: "Remove `default`, and keep `string`." }
        why:
          ko: "기본값이 없어도 `string`은 문자열만 받습니다."
          en: "Without a default, a `string` still takes only strings."
    source: https://avro.apache.org/docs/1.11.1/specification/#unions

  - id: default-saves-bytes
    kind: true-false
    level: understand
    objective: optional
    ask:
      ko: "필드의 값이 스키마의 기본값과 같으면, Avro는 그 필드를 본문에서 생략해 공간을 아낍니다."
      en: "If a field's value equals its default, Avro saves space by leaving the field out of the body."
    answer: false
    why:
      "true":
        ko: "본문에는 필드를 구별하는 표시가 없어서, 하나를 빼면 뒤의 필드를 읽을 수 없습니다."
        en: "Nothing in the body marks a field, so leaving one out would make the rest unreadable."
      "false":
        ko: "모든 필드를 씁니다. 기본값은 그 필드가 없는 스키마로 쓴 레코드를 읽을 때 쓰입니다."
        en: "Every field is written. The default is for reading records whose schema lacks the field."
    source: https://avro.apache.org/docs/1.11.1/specification/#schema-record

  - id: size-of-a-body
    kind: numeric
    level: apply
    objective: encoding
    given:
      n: { from: 6, to: 20 }
      qty: { from: 2, to: 50 }
    ask:
      ko: |
        필드가 아래와 같은 레코드입니다. `code`는 영문 {n}글자, `qty`는 {qty}, `memo`는 `null`입니다. Avro 바이너리 본문은 몇 바이트인가요?

        ```json
        [{{"name": "code", "type": "string"},
         {{"name": "qty", "type": "long"},
         {{"name": "memo", "type": ["null", "string"]}]
        ```
      en: |
        A record has these fields. `code` is {n} ASCII letters, `qty` is {qty} and `memo` is `null`. How many bytes is its Avro binary body?

        ```json
        [{{"name": "code", "type": "string"},
         {{"name": "qty", "type": "long"},
         {{"name": "memo", "type": ["null", "string"]}]
        ```
    answer: n + 3
    quantity: { of: data-size, unit: B }
    mistakes:
      - when: n + 2
        why:
          ko: "문자열의 길이와, 유니온에서 고른 타입의 번호도 기록됩니다."
          en: "The length of a string and the branch of a union are written too."
      - when: n + 10
        why: { ko: "Avro의 정수는 고정 길이가 아닙니다.", en: "Avro's integers have no fixed length." }
    accept: [ { given: { n: 6, qty: 2 }, text: "9" } ]
    reject: [ { given: { n: 6, qty: 2 }, text: "8" } ]
    solution:
      text:
        ko: "문자열의 길이, 작은 정수, 유니온의 번호가 각각 1바이트입니다. `null` 자체는 자리를 차지하지 않습니다."
        en: "The string's length, the small integer and the union's branch take 1 byte each. `null` itself takes none."
      steps:
        - say: { ko: "문자열", en: "The string" }
          name: code
          value: 1 + n
        - say: { ko: "정수와 유니온을 더하면", en: "With the integer and the union" }
          value: code + 1 + 1
    source: https://avro.apache.org/docs/1.11.1/specification/#binary-encoding

  - id: what-shrinks-it
    kind: multiple-choice
    level: understand
    objective: encoding
    ask:
      ko: "Avro 레코드의 바이너리 본문을 실제로 작게 만드는 변경을 모두 고르세요."
      en: "Select every change that makes the binary body of an Avro record smaller."
    scoring: right-minus-wrong
    choices:
      - text:
          ko: "문자열 `\"DELIVERED\"`를 `enum` 기호로 바꿉니다."
          en: "Replace the string `\"DELIVERED\"` with an `enum` symbol."
        correct: true
        why: { ko: "글자 대신 기호의 번호만 기록됩니다.", en: "Only the symbol's index is written, not its letters." }
      - text:
          ko: "늘 `null`인 유니온 필드를 스키마에서 뺍니다."
          en: "Remove a union field that is `null` in every record."
        correct: true
        why: { ko: "값이 없어도 타입의 번호는 기록되고 있었습니다.", en: "Even without a value, its branch was being written." }
      - text:
          ko: "필드 이름 `customerNumber`를 `cn`으로 줄입니다."
          en: "Shorten the field name `customerNumber` to `cn`."
        why: { ko: "이름은 스키마에만 있습니다.", en: "Names are only in the schema." }
      - text:
          ko: "값이 작은 `long` 필드를 `int`로 바꿉니다."
          en: "Change a `long` field with small values to `int`."
        why:
          ko: "두 타입 모두 값의 크기만큼만 바이트를 씁니다."
          en: "Both types use only as many bytes as the value needs."
    source: https://avro.apache.org/docs/1.11.1/specification/#binary-encoding

  - id: swapped-fields
    kind: single-choice
    level: analyse
    objective: encoding
    ask:
      ko: |
        프로듀서가 `width=3`, `height=8`을 썼습니다. 컨슈머는 프로듀서의 스키마를 구하지 않고, 본문이 자기 스키마로 쓰였다고 보고 디코딩합니다. 결과는 무엇인가요?

        ```text
        producer: width int, height int
        consumer: height int, width int
        ```
      en: |
        A producer writes `width=3`, `height=8`. The consumer does not get the producer's schema, and decodes the body as if its own schema had written it. What is the result?

        ```text
        producer: width int, height int
        consumer: height int, width int
        ```
    choices:
      - text: "`width=8`, `height=3`"
        correct: true
        why:
          ko: "값이 순서대로만 놓여 있어서 오류 없이 뒤바뀝니다."
          en: "The values are identified only by position, so they are swapped without an error."
      - text: "`width=3`, `height=8`"
        why:
          ko: "이름으로 짝을 맞추려면 쓸 때의 스키마도 있어야 합니다."
          en: "Matching by name needs the writer's schema as well."
      - text: "`width=0`, `height=0`"
        why: { ko: "본문에는 읽을 수 있는 정수가 둘 있습니다.", en: "The body holds two readable integers." }
      - text: { ko: "필드 이름이 서로 맞지 않는다는 예외가 납니다.", en: "An exception about mismatched field names" }
        why: { ko: "본문에는 비교할 이름이 없습니다.", en: "The body has no names to compare." }
    source: https://avro.apache.org/docs/1.11.1/specification/#binary-encoding

  - id: read-a-number
    kind: numeric
    level: apply
    objective: encoding
    given:
      byte: { from: 14, to: 98, step: 2 }
    ask:
      ko: "`int` 필드 하나뿐인 Avro 레코드의 본문이 1바이트이고, 그 바이트를 십진수로 읽으면 {byte}입니다. 필드의 값은 얼마인가요?"
      en: "The body of an Avro record with a single `int` field is 1 byte, whose decimal value is {byte}. What is the value of the field?"
    answer: byte / 2
    quantity: number
    mistakes:
      - when: byte
        why:
          ko: "음수도 짧게 쓰려고 양수와 음수에 번갈아 번호를 매깁니다."
          en: "To keep negative numbers short, the encoding alternates between positive and negative values."
    accept: [ { given: { byte: 14 }, text: "7" } ]
    reject: [ { given: { byte: 14 }, text: "14" } ]
    solution:
      text:
        ko: "지그재그 인코딩에서 짝수는 그 절반인 값을 뜻합니다."
        en: "In zigzag encoding, an even number stands for half its value."
      steps:
        - say: { ko: "필드의 값", en: "The field's value" }
          value: byte / 2
    source: https://avro.apache.org/docs/1.11.1/specification/#binary-encoding
