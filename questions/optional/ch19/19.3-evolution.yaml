# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "19.3"
objectives:
  resolution:
    ko: "쓰기 스키마와 읽기 스키마로 읽은 결과를 예측할 수 있다."
    en: "Can predict what is read, given the writer's and the reader's schema."
  direction:
    ko: "호환성의 방향을 판단하고 배포 순서를 정할 수 있다."
    en: "Can tell the direction of compatibility, and choose the order of deployment."
  changes:
    ko: "타입, 이름, 기호를 바꿀 때의 위험을 찾을 수 있다."
    en: "Can spot the risks of changing types, names and symbols."
  transitive:
    ko: "모든 예전 버전과의 호환이 필요한 때를 알 수 있다."
    en: "Can tell when compatibility with all earlier versions is needed."
questions:
  - id: what-the-reader-sees
    kind: single-choice
    level: apply
    objective: resolution
    ask:
      ko: |
        `writer` 스키마로 쓴 `id=7, fax="none"`을, 두 스키마를 모두 아는 컨슈머가 `reader` 스키마로 읽습니다. 결과는 무엇인가요?

        ```text
        writer: id int, fax string
        reader: id int, city string (default "Seoul")
        ```
      en: |
        `id=7, fax="none"` was written with the schema `writer`. A consumer that knows both schemas reads it with `reader`. What does it get?

        ```text
        writer: id int, fax string
        reader: id int, city string (default "Seoul")
        ```
    choices:
      - text: "`id=7, city=\"Seoul\"`"
        correct: true
        why: { ko: "`fax`는 건너뛰고 `city`는 기본값으로 채웁니다.", en: "`fax` is skipped, and `city` gets its default." }
      - text: "`id=7, city=\"none\"`"
        why: { ko: "필드는 위치가 아니라 이름으로 짝을 맞춥니다.", en: "Fields are matched by name, not by position." }
      - text: "`id=7, fax=\"none\", city=\"Seoul\"`"
        why: { ko: "결과에는 읽기 스키마의 필드만 있습니다.", en: "The result has only the reader's fields." }
      - text: "`id=7, city=null`"
        why: { ko: "없는 필드가 저절로 `null`이 되지는 않습니다.", en: "A missing field does not become `null` by itself." }
    source: https://avro.apache.org/docs/1.11.1/specification/#schema-resolution

  - id: nullable-is-not-enough
    kind: single-choice
    level: analyse
    objective: resolution
    ask:
      ko: |
        컨슈머의 스키마에 아래 필드를 추가했더니 예전 레코드를 읽지 못합니다. 어떻게 고치나요?

        ```json
        {{"name": "email", "type": ["null", "string"]}
        ```
      en: |
        After you add this field to a consumer's schema, it cannot read old records. What fixes it?

        ```json
        {{"name": "email", "type": ["null", "string"]}
        ```
    choices:
      - text: { ko: "`\"default\": null`을 추가합니다.", en: "Add `\"default\": null`." }
        correct: true
        why:
          ko: "쓰기 스키마에 없는 필드는 기본값이 있어야 채웁니다."
          en: "A field that the writer lacks can be filled only from a default."
      - text:
          ko: "유니온을 `[\"string\", \"null\"]`로 뒤집습니다."
          en: "Reverse the union to `[\"string\", \"null\"]`."
        why: { ko: "순서를 바꿔도 채울 값은 정해지지 않습니다.", en: "The order does not say what to fill in." }
      - text: { ko: "필드를 스키마의 맨 끝으로 옮깁니다.", en: "Move the field to the end of the schema." }
        why: { ko: "읽기 스키마에서 필드의 위치는 상관없습니다.", en: "Its position in the reader's schema does not matter." }
      - text: { ko: "호환성 수준을 `NONE`으로 바꿉니다.", en: "Set the compatibility level to `NONE`." }
        why:
          ko: "등록할 때의 검사만 꺼질 뿐, 읽는 규칙은 같습니다."
          en: "That turns off the check on registering. The rules of reading stay."
    source: https://avro.apache.org/docs/1.11.1/specification/#schema-resolution

  - id: reordered-fields
    kind: true-false
    level: understand
    objective: resolution
    ask:
      ko: "읽기 스키마에서 필드의 순서만 바꿨습니다. 역직렬화기가 쓰기 스키마도 알고 있다면 예전 레코드의 값은 제 필드로 읽힙니다."
      en: "You only reorder the fields of the reader's schema. If the deserializer also knows the writer's schema, the values of old records end up in the right fields."
    answer: true
    why:
      "true":
        ko: "쓰기 스키마의 순서로 디코딩한 뒤 이름으로 짝을 맞춥니다."
        en: "They are decoded in the writer's order and matched by name."
      "false":
        ko: "값이 뒤바뀌는 것은 쓰기 스키마 없이 읽을 때입니다."
        en: "Values get swapped when you read without the writer's schema."
    source: https://avro.apache.org/docs/1.11.1/specification/#schema-resolution

  - id: which-direction
    kind: matching
    level: apply
    objective: direction
    ask:
      ko: "Avro 스키마의 변경마다 직전 버전과의 호환성을 고르세요."
      en: "Match each change of an Avro schema to its compatibility with the previous version."
    pairs:
      - left: { ko: "기본값이 있는 필드 추가", en: "Adding a field with a default" }
        right: { ko: "양쪽 모두 호환", en: "Both directions" }
        why:
          ko: "새 스키마는 기본값을 채우고, 예전 스키마는 그 필드를 건너뜁니다."
          en: "The new schema fills in the default, and the old one skips the field."
      - left: { ko: "기본값이 없는 필드 추가", en: "Adding a field without a default" }
        right: { ko: "상위 호환(`FORWARD`)만", en: "`FORWARD` only" }
        why:
          ko: "새 스키마가 예전 레코드에 채울 값이 없습니다."
          en: "The new schema has nothing to fill into old records."
      - left: { ko: "기본값이 없던 필드 삭제", en: "Removing a field that had no default" }
        right: { ko: "하위 호환(`BACKWARD`)만", en: "`BACKWARD` only" }
        why:
          ko: "예전 스키마가 새 레코드에 채울 값이 없습니다."
          en: "The old schema has nothing to fill into new records."
      - left: { ko: "`int` 필드를 `string`으로 변경", en: "Changing a field from `int` to `string`" }
        right: { ko: "어느 쪽도 호환되지 않음", en: "Neither direction" }
        why:
          ko: "Avro는 숫자와 문자열을 서로 바꿔 주지 않습니다."
          en: "Avro does not convert between numbers and strings."
    source: https://docs.confluent.io/platform/8.3/schema-registry/fundamentals/schema-evolution.html

  - id: who-goes-first
    kind: single-choice
    level: apply
    objective: direction
    ask:
      ko: "호환성 수준이 `BACKWARD`인 서브젝트에 새 버전이 등록되었습니다. 변경 내용을 몰라도 안전한 배포 순서는 무엇인가요?"
      en: "A new version was registered under a subject with the level `BACKWARD`. Which order of deployment is safe, whatever the change was?"
    choices:
      - text: { ko: "컨슈머를 모두 바꾼 뒤 프로듀서", en: "All consumers, then the producers" }
        correct: true
        why: { ko: "새 컨슈머는 예전 레코드와 새 레코드를 모두 읽습니다.", en: "New consumers read both old and new records." }
      - text: { ko: "프로듀서를 모두 바꾼 뒤 컨슈머", en: "All producers, then the consumers" }
        why:
          ko: "예전 컨슈머가 새 레코드를 읽는다는 보장이 없습니다."
          en: "Nothing guarantees that old consumers can read new records."
      - text: { ko: "프로듀서와 컨슈머를 하나씩 번갈아", en: "Producers and consumers in turn, one by one" }
        why:
          ko: "아직 바꾸지 않은 컨슈머가 새 레코드를 받게 됩니다."
          en: "Consumers that are still old would get new records."
    source: https://docs.confluent.io/platform/8.3/schema-registry/fundamentals/schema-evolution.html

  - id: safe-promotions
    kind: multiple-choice
    level: understand
    objective: changes
    ask:
      ko: "새 스키마로 예전 레코드를 계속 읽을 수 있는 타입 변경을 모두 고르세요."
      en: "Select every type change after which the new schema can still read the old records."
    scoring: right-minus-wrong
    choices:
      - text: "`int` → `long`"
        correct: true
        why: { ko: "더 넓은 숫자 타입으로는 승격됩니다.", en: "A number is promoted to a wider type." }
      - text: "`string` → `[\"null\", \"string\"]`"
        correct: true
        why: { ko: "예전 값은 유니온의 한 타입과 맞습니다.", en: "The old values match a branch of the union." }
      - text: "`long` → `int`"
        why: { ko: "값이 작더라도 좁은 타입으로는 읽지 않습니다.", en: "Avro does not narrow a type, even for small values." }
      - text: "`boolean` → `int`"
        why: { ko: "참과 거짓은 숫자로 승격되지 않습니다.", en: "Booleans are not promoted to numbers." }
      - text: "`float` → `double`"
        correct: true
        why: { ko: "`float`로 쓴 값은 `double`로 승격해 읽을 수 있습니다.", en: "A value written as `float` is promoted to `double`." }
    source: https://avro.apache.org/docs/1.11.1/specification/#schema-resolution

  - id: renamed-silently
    kind: numeric
    level: analyse
    objective: changes
    given:
      qty: { from: 12, to: 48 }
      fallback: { pick: [1, 5, 10] }
    ask:
      ko: |
        별칭 없이 필드의 이름을 아래처럼 바꿨고 호환성 검사도 통과했습니다. `qty={qty}`인 예전 레코드를 새 스키마로 읽으면 `quantity`는 얼마인가요?

        ```text
        old: qty int
        new: quantity int (default {fallback})
        ```
      en: |
        A field was renamed as shown, without an alias, and the compatibility check passed. You read an old record with `qty={qty}` using the new schema. What is its `quantity`?

        ```text
        old: qty int
        new: quantity int (default {fallback})
        ```
    answer: fallback
    quantity: number
    mistakes:
      - when: qty
        why:
          ko: "Avro는 두 이름이 같은 필드라는 것을 모릅니다."
          en: "Avro does not know that the two names mean the same field."
    accept: [ { given: { qty: 12, fallback: 1 }, text: "1" } ]
    reject: [ { given: { qty: 12, fallback: 1 }, text: "12" } ]
    solution:
      text:
        ko: "Avro에게는 `qty`를 지우고 `quantity`를 추가한 것입니다. 예전 값은 오류 없이 버려집니다."
        en: "To Avro, `qty` was removed and `quantity` added. The old value is discarded without an error."
      steps:
        - say: { ko: "새 필드의 기본값", en: "The new field's default" }
          value: fallback
    source: https://avro.apache.org/docs/1.11.1/specification/#schema-resolution

  - id: new-symbol
    kind: single-choice
    level: analyse
    objective: changes
    ask:
      ko: |
        프로듀서만 `enum`에 기호 `REFUNDED`를 추가했습니다. 컨슈머는 아래의 예전 정의를 읽기 스키마로 씁니다. `REFUNDED`인 레코드를 받으면 어떻게 되나요?

        ```json
        {{"type": "enum", "name": "Status",
         "symbols": ["PAID", "SHIPPED"]}
        ```
      en: |
        Only the producer adds the symbol `REFUNDED` to an `enum`. The consumer's reader schema keeps this old definition. What happens when it gets a `REFUNDED` record?

        ```json
        {{"type": "enum", "name": "Status",
         "symbols": ["PAID", "SHIPPED"]}
        ```
    choices:
      - text: { ko: "역직렬화에 실패합니다.", en: "Deserialization fails." }
        correct: true
        why:
          ko: "모르는 기호이고 `enum`에 기본값도 없습니다."
          en: "The symbol is unknown, and the `enum` has no default."
      - text: { ko: "첫 기호인 `PAID`로 읽습니다.", en: "It reads the first symbol, `PAID`." }
        why: { ko: "첫 기호가 저절로 기본값이 되지는 않습니다.", en: "The first symbol is not an implicit default." }
      - text: { ko: "상태를 `null`로 읽습니다.", en: "It reads the status as `null`." }
        why: { ko: "이 타입은 `null`을 담지 못합니다.", en: "This type cannot hold `null`." }
      - text: { ko: "그 레코드를 건너뜁니다.", en: "It skips that record." }
        why: { ko: "Avro가 건너뛰는 것은 모르는 필드이지 레코드가 아닙니다.", en: "Avro skips unknown fields, not records." }
    source: https://avro.apache.org/docs/1.11.1/specification/#schema-resolution

  - id: three-versions
    kind: single-choice
    level: analyse
    objective: transitive
    ask:
      ko: |
        `BACKWARD`인 서브젝트에 아래 스키마를 차례로 등록하려 합니다. 토픽에는 `v1`과 `v2`의 레코드가 남아 있습니다. `v3`은 어떻게 되나요?

        ```text
        v1: id int
        v2: id int, tier string (default "basic")
        v3: id int, tier string
        ```
      en: |
        You register these schemas in turn under a `BACKWARD` subject. The topic still holds records of `v1` and `v2`. What happens with `v3`?

        ```text
        v1: id int
        v2: id int, tier string (default "basic")
        v3: id int, tier string
        ```
    choices:
      - text: { ko: "등록되지만 `v1`의 레코드를 읽지 못합니다.", en: "It is accepted, but cannot read records of `v1`." }
        correct: true
        why:
          ko: "직전 버전과만 비교하는데, 첫 버전의 레코드에는 `tier`가 없습니다."
          en: "It is compared only with the previous version, and the first version has no `tier`."
      - text: { ko: "등록되지만 `v2`의 레코드를 읽지 못합니다.", en: "It is accepted, but cannot read records of `v2`." }
        why: { ko: "그 레코드에는 `tier`가 항상 기록되어 있습니다.", en: "Those records always contain `tier`." }
      - text:
          ko: "등록되고 두 버전의 레코드를 문제없이 읽습니다."
          en: "It is accepted, and reads the records of both versions."
        why:
          ko: "읽을 때 중간 버전의 기본값은 쓰이지 않습니다."
          en: "The defaults of versions in between play no part in reading."
      - text: { ko: "기본값을 지웠으므로 등록이 거부됩니다.", en: "It is refused, because a default was removed." }
        why: { ko: "직전 버전의 레코드를 읽는 데는 기본값이 필요 없습니다.", en: "Reading the previous version needs no default." }
    source: https://docs.confluent.io/platform/8.3/schema-registry/fundamentals/schema-evolution.html

  - id: replay-everything
    kind: short-text
    level: apply
    objective: transitive
    ask:
      ko: "레코드를 영구 보관하는 토픽입니다. 최신 스키마의 컨슈머가 언제든 처음부터 읽을 수 있어야 하고, 예전 컨슈머가 새 레코드를 읽을 필요는 없습니다. 이것만 보장하는 호환성 수준의 이름을 쓰세요."
      en: "A topic keeps its records for ever. A consumer with the latest schema must be able to read it from the beginning, but old consumers need not read new records. Name the compatibility level that guarantees just that."
    answers: [ "BACKWARD_TRANSITIVE", "backward transitive", "backward-transitive" ]
    mistakes:
      - when: [ "BACKWARD" ]
        why: { ko: "그 수준은 직전 버전과만 비교합니다.", en: "That level compares only with the previous version." }
      - when: [ "FULL_TRANSITIVE" ]
        why:
          ko: "필요 없는 반대 방향까지 요구합니다."
          en: "That also demands the other direction, which is not needed."
    accept: [ "backward_transitive" ]
    reject: [ "BACKWARD" ]
    solution:
      text:
        ko: "새 스키마가 예전 레코드를 읽는 방향을, 모든 예전 버전에 대해 검사해야 합니다."
        en: "The new schema must read old records, and this must be checked against all earlier versions."
    source: https://docs.confluent.io/platform/8.3/schema-registry/fundamentals/schema-evolution.html
