# yaml-language-server: $schema=../../schemas/lab.schema.json
id: write-avro
section: "19.2"
title: { ko: "결제 내역을 Avro로 쓰기", en: "Write payments as Avro" }
minutes: 25
difficulty: intermediate
needs: ["19.1"]
proves:
  - ko: "선택 필드가 있는 Avro 스키마를 작성할 수 있다."
    en: "Can write an Avro schema with an optional field."
  - ko: "레코드를 스키마 레지스트리의 와이어 포맷으로 직렬화할 수 있다."
    en: "Can serialize records in the wire format of a schema registry."
cluster: { brokers: 1 }
runs-with: Apache Avro
download:
  starter: avro
  requires:
    ko: "Python 3.9 이상(Windows에서는 `python3` 대신 `py`). `avro`와 `confluent-kafka`는 처음 실행할 때 설치됩니다."
    en: "Python 3.9 or later (on Windows, type `py` for `python3`). The first run installs `avro` and `confluent-kafka`."
  command: python3 run.py
  properties: { input: "{input}", output: "{output}", schemas: "{schemas}" }
vars:
  input: { name: payments-csv }
  output: { name: payments }
  schemas: { name: schemas }
  amount: { from: 11000, to: 49000, step: 100 }
  coupon: { name: welcome }
  taken: { from: 20, to: 90 }
setup:
  - create-topic: { topic: "{input}", partitions: 1, config: { retention.ms: "-1" } }
  - create-topic: { topic: "{output}", partitions: 1, config: { retention.ms: "-1" } }
  - create-topic: { topic: "{schemas}", partitions: 1, config: { retention.ms: "-1" } }
  # Another team's schema, so that the learner's id differs from the version.
  - produce:
      topic: "{schemas}"
      records: 1
      key: '{{"keytype":"SCHEMA","subject":"notices-value","version":1,"magic":1}'
      value: '{{"subject":"notices-value","version":1,"id":{taken},"schema":"{{\"type\":\"string\"}","deleted":false}'
  - produce:
      topic: "{input}"
      records:
        - { key: p-1, value: "c-1,{amount},{coupon}" }
        - { key: p-2, value: "c-2,4500," }
        - { key: p-3, value: "c-3,{=3000000000 + amount}," }
        - { key: p-4, value: "c-1,-{amount},{coupon}" }
tasks:
  - id: schema
    points: 2
    objective: subjects
    ask:
      ko: "`payment.avsc`에 문자열 `customer`와 정수 `amount`를 정의하고, 실행해서 서브젝트 `{output}-value`에 등록하세요. 금액은 3,000,000,000원을 넘기도 합니다."
      en: "In `payment.avsc`, define the string `customer` and the whole number `amount`. Run the project to register it under the subject `{output}-value`. Some amounts exceed 3,000,000,000 won."
    expects:
      ko: "등록된 스키마에 문자열 customer와, 큰 금액도 담을 수 있는 정수 amount가 있어야 합니다."
      en: "The registered schema must have a string customer, and a whole number amount that can hold large amounts."
    shows:
      ko: "서브젝트의 첫 버전이지만 ID는 다른 서브젝트의 스키마에 이어서 매겨졌습니다. `kafka-console-consumer.sh --topic {schemas} --from-beginning`의 출력에서 확인하세요."
      en: "This is the subject's first version, but its id follows that of another subject's schema. Check the output of `kafka-console-consumer.sh --topic {schemas} --from-beginning`."
    check:
      subject-schema: { schemas-topic: "{schemas}", subject: "{output}-value", fields: { customer: string, amount: long } }
    hints:
      - when:
          subject-schema: { schemas-topic: "{schemas}", subject: "{output}-value", fields: { amount: int } }
        share: 0.5
        say:
          ko: "`int`는 2,147,483,647까지만 담습니다. 더 큰 정수 타입을 쓰세요."
          en: "An `int` holds at most 2,147,483,647. Use the larger integer type."
      - when:
          subject-schema: { schemas-topic: "{schemas}", subject: "{output}-value", fields: { amount: { exists: true } } }
        share: 0.25
        say:
          ko: "타입이 다릅니다. `customer`는 `string`, `amount`는 `long`이고 둘 다 `null`을 허용하지 않아야 합니다."
          en: "A type differs. `customer` must be a `string` and `amount` a `long`, and neither may allow `null`."
      - say:
          ko: |
            `amount`가 있는 스키마가 아직 등록되지 않았습니다. 파일을 고친 뒤 프로젝트를 실행하세요.

            `fields`에 `{{"name": "amount", "type": "long"}`을 추가하고, `to_payment`의 결과에도 `"amount": int(amount)`를 넣으세요.
          en: |
            No schema with `amount` is registered yet. Edit the file, and then run the project.

            Add `{{"name": "amount", "type": "long"}` to `fields`, and `"amount": int(amount)` to the result of `to_payment`.
  - id: optional
    points: 2
    objective: subjects
    ask:
      ko: "`null`이거나 문자열인 필드 `coupon`을 추가하세요. 기본값은 `null`입니다."
      en: "Add a field `coupon` that is either `null` or a string, with the default `null`."
    expects:
      ko: "coupon은 null과 string의 유니온이고 기본값이 null이어야 합니다."
      en: "coupon must be a union of null and string, with the default null."
    shows:
      ko: "유니온은 값이 없을 수 있다는 뜻이고, 기본값은 이 필드가 없는 예전 레코드를 읽을 때 쓰입니다. `kafka-console-consumer.sh --topic {schemas} --from-beginning`의 출력에서 확인하세요."
      en: "The union allows a missing value. The default is for reading older records that lack the field. Check the output of `kafka-console-consumer.sh --topic {schemas} --from-beginning`."
    check:
      subject-schema: { schemas-topic: "{schemas}", subject: "{output}-value", fields: { coupon: "null|string" }, defaults: { coupon: "null" } }
    hints:
      - when:
          subject-schema: { schemas-topic: "{schemas}", subject: "{output}-value", fields: { coupon: "null|string" } }
        share: 0.6
        say:
          ko: "타입은 맞습니다. 기본값도 `\"default\": null`로 적으세요."
          en: "The type is right. Also give it `\"default\": null`."
      - say:
          ko: |
            값이 없을 수 있는 필드는 `"null"`을 앞에 둔 유니온으로 적습니다.

            `{{"name": "coupon", "type": ["null", "string"], "default": null}`을 추가하고 다시 실행하세요.
          en: |
            A field that may have no value is a union with `"null"` first.

            Add `{{"name": "coupon", "type": ["null", "string"], "default": null}` and run again.
  - id: wire-format
    points: 3
    objective: wire-format
    ask:
      ko: "`app.py`의 `serialize`를 완성해 결제 4건을 매직 바이트, 스키마 ID, Avro 본문 순서로 `{output}`에 쓰세요."
      en: "Complete `serialize` in `app.py`, and write the 4 payments to `{output}` as magic byte, schema id and Avro body."
    expects:
      ko: "결제 4건의 마지막 레코드를 그 안의 스키마 ID로 디코딩할 수 있어야 합니다."
      en: "The last record of each of the 4 payments must be decodable with the schema id in it."
    shows:
      ko: "레코드에는 필드 이름이 없어서 스키마 없이 읽으면 문자열 조각만 알아볼 수 있습니다. `kafka-console-consumer.sh --topic {output} --from-beginning`의 출력에서 확인하세요."
      en: "The records have no field names, so without the schema you can make out only their strings. Check the output of `kafka-console-consumer.sh --topic {output} --from-beginning`."
    check:
      record-count: { topic: "{output}", latest: true, schemas-topic: "{schemas}", subject: "{output}-value", key: { one-of: [p-1, p-2, p-3, p-4] }, equals: 4 }
    hints:
      - when:
          record-count: { topic: "{output}", latest: true, schemas-topic: "{schemas}", subject: "{output}-value", at-least: 1 }
        share: 0.5
        say:
          ko: "일부 결제만 읽힙니다. 프로그램이 중간에 멈췄다면 오류에 나온 값과 필드의 타입을 비교하세요."
          en: "Only some payments can be read. If the program stopped halfway, compare the value in its error with the field's type."
      - when:
          record-count: { topic: "{output}", at-least: 1 }
        share: 0
        say:
          ko: |
            레코드는 있지만 등록된 스키마로 읽을 수 없습니다. 값은 바이트 0과 4바이트 빅 엔디언 스키마 ID로 시작해야 합니다. ID는 버전 번호가 아닙니다.

            본문을 쓰기 전에 `buffer.write(bytes([0]) + schema_id.to_bytes(4, "big"))`을 호출하세요.
          en: |
            There are records, but the registered schema cannot read them. A value must start with the byte 0 and the schema id as 4 big-endian bytes. The id is not the version number.

            Call `buffer.write(bytes([0]) + schema_id.to_bytes(4, "big"))` before writing the body.
      - say:
          ko: "`{output}`이 비어 있습니다. 프로젝트를 실행하세요. `AvroTypeException`이 난다면 `to_payment`의 결과가 스키마와 다른 것입니다."
          en: "`{output}` is empty. Run the project. An `AvroTypeException` means that the result of `to_payment` does not match the schema."
  - id: values
    points: 3
    objective: wire-format
    after: wire-format
    ask:
      ko: "고객, 금액, 쿠폰을 입력 그대로 옮기세요. 쿠폰이 비어 있으면 `null`로 씁니다."
      en: "Carry over each customer, amount and coupon from the input. Write an empty coupon as `null`."
    expects:
      ko: "디코딩한 결제가 입력과 같고, 쿠폰이 없는 결제의 coupon은 null이어야 합니다."
      en: "The decoded payments must match the input, with coupon null where there is none."
    shows:
      ko: "CSV에서는 빈 문자열과 값 없음을 구별할 수 없었지만 Avro에서는 구별됩니다. `kafka-console-consumer.sh --topic {input} --from-beginning --formatter-property print.key=true`의 출력에서 확인하세요."
      en: "Avro distinguishes an empty string from no value, which the CSV could not. Check the output of `kafka-console-consumer.sh --topic {input} --from-beginning --formatter-property print.key=true`."
    check:
      all:
        - record-count: { topic: "{output}", latest: true, schemas-topic: "{schemas}", subject: "{output}-value", key: p-1, json: { customer: c-1, amount: "{amount}", coupon: "{coupon}" }, equals: 1 }
        - record-count: { topic: "{output}", latest: true, schemas-topic: "{schemas}", subject: "{output}-value", key: p-2, json: { customer: c-2, amount: 4500, coupon: "null" }, equals: 1 }
        - record-count: { topic: "{output}", latest: true, schemas-topic: "{schemas}", subject: "{output}-value", key: p-3, json: { customer: c-3, amount: "{=3000000000 + amount}", coupon: "null" }, equals: 1 }
        - record-count: { topic: "{output}", latest: true, schemas-topic: "{schemas}", subject: "{output}-value", key: p-4, json: { customer: c-1, amount: "-{amount}", coupon: "{coupon}" }, equals: 1 }
    cap:
      share: 0.4
      loss: true
      when:
        any:
          - not: { same-topic: { topic: "{input}" } }
          - earliest-offset: { topic: "{input}", at-least: 1 }
    hints:
      - when:
          all:
            - record-count: { topic: "{output}", latest: true, schemas-topic: "{schemas}", subject: "{output}-value", key: p-1, json: { amount: "{amount}", coupon: "{coupon}" }, equals: 1 }
            - record-count: { topic: "{output}", latest: true, schemas-topic: "{schemas}", subject: "{output}-value", key: p-2, json: { coupon: { not: "null" } }, equals: 1 }
        share: 0.6
        say:
          ko: |
            쿠폰이 없는 결제에도 문자열이 들어 있습니다. 빈 문자열은 `null`이 아닙니다.

            Python에서는 `coupon or None`으로 바꿀 수 있습니다.
          en: |
            Payments without a coupon still have a string. An empty string is not `null`.

            In Python, `coupon or None` converts it.
      - say:
          ko: "`to_payment`가 세 필드를 모두 돌려주는지 확인하세요. 환불은 금액이 음수입니다."
          en: "Check that `to_payment` returns all three fields. A refund has a negative amount."
