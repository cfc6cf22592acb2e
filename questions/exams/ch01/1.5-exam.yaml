# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "1.5"
questions:
  - id: exam-five-minutes-apart
    kind: cloze
    level: analyse
    objective: still-your-job
    given:
      stopped: { from: 1, to: 4 }
      slow: { from: 1, to: 4 }
    require: [ "stopped != slow" ]
    ask:
      ko: |
        같은 파티션을 읽는 그룹 4개를 5분 간격으로 조회했습니다. 일부 열만 옮겼습니다.

        ```text
        GROUP  LOG-END-OFFSET  LAG
        app-1  5000            150
        app-2  5000            250
        app-3  5000            350
        app-4  5000            450

        GROUP  LOG-END-OFFSET  LAG
        app-1  5200            {=150 + if(stopped = 1, 200, if(slow = 1, 70, -30))}
        app-2  5200            {=250 + if(stopped = 2, 200, if(slow = 2, 70, -30))}
        app-3  5200            {=350 + if(stopped = 3, 200, if(slow = 3, 70, -30))}
        app-4  5200            {=450 + if(stopped = 4, 200, if(slow = 4, 70, -30))}
        ```

        그룹 이름의 숫자로 답하세요.
      en: |
        Four groups read the same partition. You describe them twice, five minutes apart; only some columns are shown.

        ```text
        GROUP  LOG-END-OFFSET  LAG
        app-1  5000            150
        app-2  5000            250
        app-3  5000            350
        app-4  5000            450

        GROUP  LOG-END-OFFSET  LAG
        app-1  5200            {=150 + if(stopped = 1, 200, if(slow = 1, 70, -30))}
        app-2  5200            {=250 + if(stopped = 2, 200, if(slow = 2, 70, -30))}
        app-3  5200            {=350 + if(stopped = 3, 200, if(slow = 3, 70, -30))}
        app-4  5200            {=450 + if(stopped = 4, 200, if(slow = 4, 70, -30))}
        ```

        Answer with the number in the group's name.
    text:
      ko: "전혀 진행하지 못한 그룹은 [[halted]]번이고, 읽고는 있지만 점점 뒤처지는 그룹은 [[behind]]번입니다."
      en: "Group [[halted]] has made no progress at all, and group [[behind]] is reading but falling further behind."
    scoring: all-or-nothing
    blanks:
      halted:
        answer: "stopped"
        why:
          ko: "랙이 로그가 늘어난 만큼 그대로 늘었습니다."
          en: "Its lag grew by exactly as much as the log."
      behind:
        answer: "slow"
        why:
          ko: "랙이 늘었지만 로그가 늘어난 것보다는 적습니다."
          en: "Its lag grew, but by less than the log."
    accept:
      - { given: { stopped: 1, slow: 3 }, halted: "1", behind: "3" }
    reject:
      - { given: { stopped: 1, slow: 3 }, halted: "3", behind: "1" }
    source: https://kafka.apache.org/43/operations/monitoring/

  - id: exam-vouchers-after-a-crash
    kind: cloze
    level: analyse
    objective: still-your-job
    given:
      saved: { from: 20, to: 60, step: 10 }
      extra: { from: 3, to: 8 }
    ask:
      ko: |
        상품권 서비스는 이벤트마다 문자를 보내고 상품권을 발급합니다. 발급은 DB에 기록된 이벤트 ID이면 건너뛰지만, 문자는 확인 없이 보냅니다. 오프셋 {=saved + extra}까지 두 작업과 ID 기록을 마친 직후 서비스가
        죽었고, 그룹의 상태는 다음과 같습니다.

        ```text
        CURRENT-OFFSET  LOG-END-OFFSET  LAG
        {saved}              80              {=80 - saved}
        ```

        서비스가 다시 시작해 끝까지 읽습니다.
      en: |
        For each event, a service sends a text message and issues a voucher. It skips the voucher if its database already has the
        event's ID, but always sends the text. It crashes right after doing both and recording the IDs up to and including offset
        {=saved + extra}. Its group shows:

        ```text
        CURRENT-OFFSET  LOG-END-OFFSET  LAG
        {saved}              80              {=80 - saved}
        ```

        The service restarts and reads to the end.
    text:
      ko: "재시작한 뒤에 보내는 문자는 [[texts]]건, 발급하는 상품권은 [[vouchers]]건입니다."
      en: "After the restart it sends [[texts]] texts and issues [[vouchers]] vouchers."
    scoring: all-or-nothing
    blanks:
      texts:
        answer: "80 - saved"
        why:
          ko: "저장된 위치부터 모든 이벤트를 다시 받습니다."
          en: "It gets every event from the saved position on."
      vouchers:
        answer: "79 - saved - extra"
        why:
          ko: "ID가 기록된 이벤트는 다시 받아도 건너뜁니다."
          en: "Events whose ID is recorded are skipped when they come again."
    accept:
      - { given: { saved: 60, extra: 3 }, texts: "20", vouchers: "16" }
    reject:
      - { given: { saved: 60, extra: 3 }, texts: "16", vouchers: "16" }
    source: https://kafka.apache.org/43/design/design/#message-delivery-semantics

  - id: exam-freight-fields
    kind: cloze
    level: analyse
    objective: shared-format
    given:
      renamed: { from: 1, to: 4 }
      rescaled: { from: 1, to: 4 }
    require: [ "renamed != rescaled" ]
    ask:
      ko: |
        화물 이벤트의 프로듀서가 예고 없이 바뀌었습니다. 같은 화물의 변경 전과 후 이벤트입니다.

        ```text
        before      after
        weight: 4   {=if(renamed = 1, 'mass', 'weight')}: {=if(rescaled = 1, 4000, 4):raw}
        length: 2   {=if(renamed = 2, 'size', 'length')}: {=if(rescaled = 2, 200, 2):raw}
        price: 9    {=if(renamed = 3, 'cost', 'price')}: {=if(rescaled = 3, 900, 9):raw}
        volume: 3   {=if(renamed = 4, 'space', 'volume')}: {=if(rescaled = 4, 3000, 3):raw}
                    fragile: true
        ```

        서비스 1은 `weight`, 2는 `length`, 3은 `price`, 4는 `volume`만 읽습니다. 모두 모르는 필드는 무시하고, 필요한 필드가 없으면 예외를 던집니다.
      en: |
        The producer of freight events has changed without notice. Here is the event for the same shipment, before and after.

        ```text
        before      after
        weight: 4   {=if(renamed = 1, 'mass', 'weight')}: {=if(rescaled = 1, 4000, 4):raw}
        length: 2   {=if(renamed = 2, 'size', 'length')}: {=if(rescaled = 2, 200, 2):raw}
        price: 9    {=if(renamed = 3, 'cost', 'price')}: {=if(rescaled = 3, 900, 9):raw}
        volume: 3   {=if(renamed = 4, 'space', 'volume')}: {=if(rescaled = 4, 3000, 3):raw}
                    fragile: true
        ```

        Service 1 reads only `weight`, 2 only `length`, 3 only `price` and 4 only `volume`. All ignore unknown fields and throw if
        theirs is missing.
    text:
      ko: "오류가 나는 서비스는 [[fails]]번이고, 오류 없이 틀린 결과를 내는 서비스는 [[silent]]번입니다."
      en: "Service [[fails]] reports errors, and service [[silent]] produces wrong results without any error."
    scoring: all-or-nothing
    blanks:
      fails:
        answer: "renamed"
        why:
          ko: "필드 이름을 바꾸면 읽는 쪽에서는 필드가 없어진 것과 같습니다."
          en: "To its reader, a renamed field is a missing one."
      silent:
        answer: "rescaled"
        why:
          ko: "단위가 바뀐 값은 브로커도 컨슈머도 알아채지 못합니다."
          en: "Neither the broker nor the consumer notices a changed unit."
    accept:
      - { given: { renamed: 2, rescaled: 1 }, fails: "2", silent: "1" }
    reject:
      - { given: { renamed: 2, rescaled: 1 }, fails: "1", silent: "2" }
    source: https://kafka.apache.org/43/getting-started/introduction/#main-concepts-and-terminology
