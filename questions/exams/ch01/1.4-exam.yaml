# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "1.4"
questions:
  - id: exam-laundry-console
    kind: numeric
    level: apply
    objective: try-it
    given:
      stored: { from: 20, to: 50, step: 10 }
      saved: { from: 11, to: 17 }
      fresh: { from: 3, to: 8 }
      options: { pick: ["--from-beginning", "--group desk", "--group desk --from-beginning", "--group van"] }
    ask:
      ko: |
        파티션이 하나인 `laundry`에 메시지가 {stored}개 있습니다. 지금까지 있었던 그룹은 `desk`뿐이며, 앞의 {saved}개를 읽고 위치를 저장한 뒤 종료했습니다.

        ```bash
        kafka-console-consumer.sh \
          --bootstrap-server localhost:9092 \
          --topic laundry {options}
        ```

        이 컨슈머가 읽을 준비를 마친 뒤 {fresh}개를 더 보냅니다. 출력되는 메시지는 모두 몇 개인가요?
      en: |
        `laundry` has one partition with {stored} messages. The only group so far, `desk`, read the first {saved}, saved its position
        and quit.

        ```bash
        kafka-console-consumer.sh \
          --bootstrap-server localhost:9092 \
          --topic laundry {options}
        ```

        Once this consumer is up and reading, {fresh} more are sent. How many messages does it print in all?
    answer: "fresh + if(options = '--from-beginning', stored, if(options = '--group van', 0, stored - saved))"
    quantity: { of: count, unit: record }
    solution:
      text:
        ko: "저장된 위치가 있으면 거기서 시작합니다. 없으면 `--from-beginning`이 있을 때 처음부터, 없을 때 끝에서 시작합니다."
        en: |
          A saved position wins. Without one, the consumer starts at the beginning with `--from-beginning`, and otherwise at the end.
    mistakes:
      - when: "stored + fresh"
        why:
          ko: "처음부터 읽는 것은 저장된 위치가 없고 `--from-beginning`을 준 경우뿐입니다."
          en: "It reads everything only with `--from-beginning` and no saved position."
    accept:
      - { given: { stored: 20, saved: 11, fresh: 3, options: "--group desk --from-beginning" }, text: "12" }
      - { given: { stored: 20, saved: 11, fresh: 3, options: "--group van" }, text: "3" }
    reject:
      - { given: { stored: 20, saved: 11, fresh: 3, options: "--group desk --from-beginning" }, text: "23" }
      - { given: { stored: 20, saved: 11, fresh: 3, options: "--group van" }, text: "23" }
    source: https://kafka.apache.org/43/getting-started/quickstart/

  - id: exam-locker-line
    kind: single-choice
    level: apply
    objective: try-it
    given:
      separator: { pick: [":", ","] }
      locker: { from: 11, to: 49 }
      shelf: { from: 2, to: 9 }
    ask:
      ko: |
        콘솔 프로듀서에 한 줄을 입력합니다.

        ```text
        $ kafka-console-producer.sh \
          --bootstrap-server localhost:9092 --topic lockers \
          --reader-property parse.key=true \
          --reader-property key.separator={separator}
        >{locker}:{shelf},OPEN
        ```

        `--formatter-property` 없이 실행해 둔 콘솔 컨슈머는 이 메시지를 어떻게 출력하나요?
      en: |
        You type one line into the console producer.

        ```text
        $ kafka-console-producer.sh \
          --bootstrap-server localhost:9092 --topic lockers \
          --reader-property parse.key=true \
          --reader-property key.separator={separator}
        >{locker}:{shelf},OPEN
        ```

        A console consumer is running without any `--formatter-property`. What does it print for this message?
    choices:
      - text: "`{=if(separator = ':', shelf, '')}{=if(separator = ':', ',', '')}OPEN`"
        correct: true
        why:
          ko: "구분자 뒤가 값이고, 기본으로는 값만 출력합니다."
          en: "The value follows the separator, and only the value is printed by default."
      - text: "`{=if(separator = ',', shelf, '')}{=if(separator = ',', ',', '')}OPEN`"
        why:
          ko: "`key.separator`로 지정한 문자에서만 나눕니다."
          en: "The line is split only at the character in `key.separator`."
      - text: "`{locker}:{shelf},OPEN`"
        why:
          ko: "`parse.key=true`이면 줄의 앞부분은 값에 들어가지 않습니다."
          en: "With `parse.key=true` the start of the line is not part of the value."
      - text: "`{locker}:{shelf}`"
        why:
          ko: "줄의 앞부분은 키이고, 키는 기본으로 출력하지 않습니다."
          en: "The line starts with the key, which is not printed by default."
      - text: "`{locker}`"
        why:
          ko: "키를 보려면 `print.key=true`가 필요합니다."
          en: "Printing a key takes `print.key=true`."
    source: https://kafka.apache.org/43/getting-started/quickstart/

  - id: exam-three-clerks
    kind: cloze
    level: apply
    objective: try-it
    given:
      first: { from: 10, to: 40, step: 10 }
      second: { from: 5, to: 9 }
      third: { from: 2, to: 4 }
      name: { pick: [returns, return, retruns] }
    ask:
      ko: |
        기본 설정의 브로커에 빈 토픽 `returns`만 있습니다. 직원 셋이 콘솔 프로듀서로 `--topic returns`에 {first}줄, `--topic return`에 {second}줄, `--topic {name}`에
        {third}줄을 입력했습니다.
      en: |
        A broker with default settings has only the empty topic `returns`. Three clerks use the console producer: {first} lines with
        `--topic returns`, {second} with `--topic return`, and {third} with `--topic {name}`.
    text:
      ko: "이제 내부 토픽을 뺀 토픽은 [[topics]]개이고, `returns`의 메시지는 [[messages]]개입니다."
      en: "There are now [[topics]] topics, not counting internal ones, and `returns` holds [[messages]] messages."
    scoring: all-or-nothing
    blanks:
      topics:
        answer: "if(name = 'retruns', 3, 2)"
        why:
          ko: "없는 이름에 쓰면 그 이름의 토픽이 생깁니다."
          en: "Writing to an unknown name creates that topic."
      messages:
        answer: "first + if(name = 'returns', third, 0)"
        why:
          ko: "이름이 정확히 같을 때만 이 토픽에 들어갑니다."
          en: "Only the exact name reaches this topic."
    accept:
      - { given: { first: 10, second: 5, third: 2, name: retruns }, topics: "3", messages: "10" }
    reject:
      - { given: { first: 10, second: 5, third: 2, name: retruns }, topics: "1", messages: "10" }
    source: https://kafka.apache.org/43/getting-started/quickstart/

  - id: exam-photo-prints
    kind: single-choice
    level: analyse
    objective: follow-an-order
    given:
      broken: { from: 1, to: 4 }
      order: { from: 51, to: 89 }
    ask:
      ko: |
        사진 인화 주문은 토픽 `t1`부터 `t5`까지 차례로 거칩니다. `worker-1`은 `t1`을 읽어 `t2`에 쓰고, `worker-2`는 `t2`를 읽어 `t3`에 쓰는 식입니다. {order}번 주문이 몇 시간째 끝나지
        않아 토픽마다 키를 출력했습니다.

        ```text
        t1: {=order - 2} {=order - 1} {=if(broken >= 1, order, order + 1)} {=if(broken >= 1, order + 1, order + 2)} {=if(broken >= 1, order + 2, '')}
        t2: {=order - 2} {=order - 1} {=if(broken >= 2, order, order + 1)} {=if(broken >= 2, order + 1, order + 2)} {=if(broken >= 2, order + 2, '')}
        t3: {=order - 2} {=order - 1} {=if(broken >= 3, order, order + 1)} {=if(broken >= 3, order + 1, order + 2)} {=if(broken >= 3, order + 2, '')}
        t4: {=order - 2} {=order - 1} {=if(broken >= 4, order, order + 1)} {=if(broken >= 4, order + 1, order + 2)} {=if(broken >= 4, order + 2, '')}
        t5: {=order - 2} {=order - 1} {=if(broken >= 5, order, order + 1)} {=if(broken >= 5, order + 1, order + 2)} {=if(broken >= 5, order + 2, '')}
        ```

        어느 서비스부터 조사해야 하나요?
      en: |
        Orders for photo prints pass through the topics `t1` to `t5`. `worker-1` reads `t1` and writes `t2`, `worker-2` reads `t2` and
        writes `t3`, and so on. Order {order} has been unfinished for hours, so you print the keys in each topic.

        ```text
        t1: {=order - 2} {=order - 1} {=if(broken >= 1, order, order + 1)} {=if(broken >= 1, order + 1, order + 2)} {=if(broken >= 1, order + 2, '')}
        t2: {=order - 2} {=order - 1} {=if(broken >= 2, order, order + 1)} {=if(broken >= 2, order + 1, order + 2)} {=if(broken >= 2, order + 2, '')}
        t3: {=order - 2} {=order - 1} {=if(broken >= 3, order, order + 1)} {=if(broken >= 3, order + 1, order + 2)} {=if(broken >= 3, order + 2, '')}
        t4: {=order - 2} {=order - 1} {=if(broken >= 4, order, order + 1)} {=if(broken >= 4, order + 1, order + 2)} {=if(broken >= 4, order + 2, '')}
        t5: {=order - 2} {=order - 1} {=if(broken >= 5, order, order + 1)} {=if(broken >= 5, order + 1, order + 2)} {=if(broken >= 5, order + 2, '')}
        ```

        Which service do you examine first?
    choices:
      - text: "`worker-{broken}`"
        correct: true
        why:
          ko: "읽는 토픽에는 주문이 있는데 쓰는 토픽에는 없습니다."
          en: "The order is in the topic that it reads, but not in the one that it writes."
      - text: "`worker-{=broken % 4 + 1}`"
        why:
          ko: "이 서비스는 주문을 이미 넘겼거나 받은 적이 없습니다."
          en: "This service has either passed the order on or never got it."
      - text: "`worker-{=(broken + 1) % 4 + 1}`"
        why:
          ko: "이 서비스는 주문을 이미 넘겼거나 받은 적이 없습니다."
          en: "This service has either passed the order on or never got it."
      - text: "`worker-{=(broken + 2) % 4 + 1}`"
        why:
          ko: "이 서비스는 주문을 이미 넘겼거나 받은 적이 없습니다."
          en: "This service has either passed the order on or never got it."
    source: https://kafka.apache.org/43/getting-started/introduction/#main-concepts-and-terminology

  - id: exam-fourth-run
    kind: numeric
    level: analyse
    objective: bookmark
    given:
      first: { from: 10, to: 30, step: 10 }
      second: { from: 3, to: 9 }
      third: { from: 11, to: 15 }
      group: { pick: [oven, till] }
    ask:
      ko: |
        파티션이 하나인 토픽에 오프셋 0부터 메시지 100개가 있고, 그룹은 아직 없습니다. 콘솔 컨슈머를 다음 옵션으로 차례로 네 번 실행합니다.

        ```text
        --from-beginning --group oven --max-messages {first}
        --from-beginning --max-messages {second}
        --from-beginning --group {group} --max-messages {third}
        --from-beginning --group oven --max-messages 1
        ```

        마지막 실행이 출력하는 메시지의 오프셋은 얼마인가요?
      en: |
        A topic with one partition holds 100 messages from offset 0, and no group exists yet. You run the console consumer four times,
        one after the other, with these options.

        ```text
        --from-beginning --group oven --max-messages {first}
        --from-beginning --max-messages {second}
        --from-beginning --group {group} --max-messages {third}
        --from-beginning --group oven --max-messages 1
        ```

        What is the offset of the message that the last run prints?
    answer: "first + if(group = 'oven', third, 0)"
    quantity: { of: identifier, unit: offset }
    solution:
      text:
        ko: "`oven`으로 실행한 것만 그 그룹의 위치를 옮깁니다. 오프셋은 0부터이므로 그동안 읽은 개수가 곧 다음 오프셋입니다."
        en: "Only the runs as `oven` move its position. Offsets start at 0, so the number that it has read is the next offset."
    mistakes:
      - when: "0"
        why:
          ko: "저장된 위치가 `--from-beginning`보다 우선합니다."
          en: "A saved position takes precedence over `--from-beginning`."
    accept:
      - { given: { first: 10, second: 3, third: 11, group: oven }, text: "21" }
    reject:
      - { given: { first: 10, second: 3, third: 11, group: oven }, text: "24" }
    source: https://kafka.apache.org/43/design/design/#consumer-position

  - id: exam-pharmacy-counter
    kind: cloze
    level: analyse
    objective: read-the-console
    given:
      base: { from: 20, to: 60, step: 10 }
      done: { from: 1, to: 4 }
      ticket: { from: 701, to: 790 }
    ask:
      ko: |
        파티션이 하나인 약국 토픽의 마지막 레코드들입니다. 키는 처방전 번호입니다.

        ```text
        Offset:{base}  {ticket}  RECEIVED
        Offset:{=base + 1}  {=ticket + 2}  RECEIVED
        Offset:{=base + 2}  {=ticket + 4}  RECEIVED
        Offset:{=base + 3}  {ticket}  READY
        Offset:{=base + 4}  {=ticket + 2}  READY
        Offset:{=base + 5}  {=ticket + 4}  READY
        ```

        그룹 `counter`에 저장된 오프셋은 {=base + done}입니다. 이 그룹의 컨슈머를 다시 시작합니다.
      en: |
        These are the last records of a pharmacy's topic, which has one partition. The key is the prescription number.

        ```text
        Offset:{base}  {ticket}  RECEIVED
        Offset:{=base + 1}  {=ticket + 2}  RECEIVED
        Offset:{=base + 2}  {=ticket + 4}  RECEIVED
        Offset:{=base + 3}  {ticket}  READY
        Offset:{=base + 4}  {=ticket + 2}  READY
        Offset:{=base + 5}  {=ticket + 4}  READY
        ```

        The saved offset of the group `counter` is {=base + done}. Its consumer starts again.
    text:
      ko: "처음 받는 레코드의 처방전 번호는 [[first]]이고, 끝까지 모두 [[count]]건을 받습니다."
      en: "Its first record is about prescription [[first]], and it gets [[count]] records up to the end."
    scoring: all-or-nothing
    blanks:
      first:
        answer: "ticket + done % 3 * 2"
        why:
          ko: "저장된 오프셋은 다음에 읽을 레코드를 가리킵니다."
          en: "The saved offset points at the record to read next."
      count:
        answer: "6 - done"
        why:
          ko: "저장된 오프셋의 레코드도 포함됩니다."
          en: "The record at the saved offset is included."
    accept:
      - { given: { base: 20, done: 2, ticket: 701 }, first: "705", count: "4" }
    reject:
      - { given: { base: 20, done: 2, ticket: 701 }, first: "701", count: "3" }
    source: https://kafka.apache.org/43/design/design/#consumer-position
