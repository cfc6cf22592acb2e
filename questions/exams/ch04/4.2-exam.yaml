# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "4.2"
questions:
  - id: exam-settings-from-responses
    kind: cloze
    level: understand
    objective: long-poll
    given:
      wait: { from: 600, to: 950, step: 50 }
      least: { from: 2000, to: 9000, step: 1000 }
      early: { from: 110, to: 290, step: 10 }
    ask:
      ko: |
        컨슈머 하나의 fetch 요청마다 브로커가 응답을 미룬 시간과 응답에 담은 데이터의 크기를 기록했습니다. 이 기록에 맞는 컨슈머 설정을 찾으세요.

        ```text
        WAITED_MS  BYTES
        {early}        {=least * 3:raw}
        {wait}        {=least - 400:raw}
        {=early + 170}        {=least + 300:raw}
        {wait}        {=least / 4:raw}
        ```
      en: |
        For each fetch request of one consumer, this shows how long the broker held the request and how much data it returned. Find the consumer settings that fit.

        ```text
        WAITED_MS  BYTES
        {early}        {=least * 3:raw}
        {wait}        {=least - 400:raw}
        {=early + 170}        {=least + 300:raw}
        {wait}        {=least / 4:raw}
        ```
    text:
      ko: |
        - `fetch.max.wait.ms`의 값: [[wait]]
        - `fetch.min.bytes`의 값: [[least]]
      en: |
        - Value of `fetch.max.wait.ms`: [[wait]]
        - Value of `fetch.min.bytes`: [[least]]
    blanks:
      wait:
        answer: "wait"
        why:
          ko: "데이터가 모자란 요청은 대기 시간이 다 되어야 응답을 받습니다."
          en: "A request that lacks data is answered only when the wait is over."
      least:
        choices:
          - "{least:raw}"
          - "1"
          - "{=least / 4:raw}"
          - "{=least - 500:raw}"
          - "{=least * 3:raw}"
        answer: "{least:raw}"
        why:
          ko: "끝까지 기다린 응답보다는 크고, 일찍 온 응답보다는 크지 않아야 합니다."
          en: "It must exceed the responses that waited in full, but not those that came early."
    accept:
      - { given: { wait: 600, least: 2000, early: 110 }, wait: "600", least: "2000" }
    reject:
      - { given: { wait: 600, least: 2000, early: 110 }, wait: "600", least: "500" }
    source: https://kafka.apache.org/43/configuration/consumer-configs/#consumerconfigs_fetch.max.wait.ms

  - id: exam-one-fetch-several-polls
    kind: cloze
    level: understand
    objective: fetch-settings
    given:
      start: { from: 100, to: 400, step: 50 }
      limit: { from: 40, to: 90, step: 10 }
      rest: { from: 11, to: 37 }
    ask:
      ko: |
        파티션 하나를 읽는 Java 컨슈머의 설정은 `max.poll.records={limit}`입니다. 첫 fetch 응답에 오프셋 {start}부터 레코드 {=limit + rest}건이 담겨 왔고, 그 뒤로 새 레코드는 없습니다. 첫 `poll()`이 방금 레코드를 반환했습니다.
      en: |
        A Java consumer with `max.poll.records={limit}` reads one partition. Its first fetch response holds {=limit + rest} records, starting at offset {start}, and no more are produced. The first `poll()` has just returned records.
    text:
      ko: |
        - 다음 `poll()`이 반환하는 레코드 수: [[second]]
        - 브로커로 보내는 다음 fetch 요청의 시작 오프셋: [[fetch]]
      en: |
        - Number of records that the next `poll()` returns: [[second]]
        - Offset at which the next fetch request to the broker starts: [[fetch]]
    blanks:
      second:
        answer: "rest"
        why:
          ko: "이미 받아 둔 레코드 가운데 아직 반환하지 않은 것을 돌려줍니다."
          en: "It returns what was already fetched but not yet handed out."
      fetch:
        answer: "start + limit + rest"
        why:
          ko: "`max.poll.records`는 받아 둔 레코드를 나눌 뿐이며, 같은 레코드를 다시 요청하지 않습니다."
          en: "`max.poll.records` only splits up fetched records. They are not requested again."
    accept:
      - { given: { start: 100, limit: 40, rest: 11 }, second: "11", fetch: "151" }
    reject:
      - { given: { start: 100, limit: 40, rest: 11 }, second: "11", fetch: "140" }
    source: https://kafka.apache.org/43/configuration/consumer-configs/#consumerconfigs_max.poll.records

  - id: exam-waiting-with-a-backlog
    kind: single-choice
    level: understand
    objective: long-poll
    ask:
      ko: |
        파티션에 읽지 않은 레코드가 수십 GB 밀려 있습니다. 컨슈머의 `fetch.min.bytes`는 50000입니다. `fetch.max.wait.ms`를 500에서 5000으로 올리면, **밀린 레코드를 읽는 동안** 응답은 어떻게 달라지나요?
      en: |
        A partition has tens of GB of unread records. Its consumer has a `fetch.min.bytes` of 50000. You raise `fetch.max.wait.ms` from 500 to 5000. How do the responses change **while it works through the backlog**?
    choices:
      - text:
          ko: "크기도 대기 시간도 그대로입니다."
          en: "Same size, same wait"
        correct: true
        why:
          ko: "데이터가 이미 충분하므로 브로커는 기다리지 않고 응답합니다."
          en: "There is already enough data, so the broker responds without waiting."
      - text:
          ko: "크기는 그대로이고 대기 시간이 늘어납니다."
          en: "Same size, longer wait"
        why:
          ko: "브로커는 데이터가 모자랄 때만 기다립니다."
          en: "The broker waits only when there is too little data."
      - text:
          ko: "크기도 대기 시간도 늘어납니다."
          en: "Larger size, longer wait"
        why:
          ko: "레코드가 조금씩 들어오고 밀린 것이 없을 때의 결과입니다."
          en: "That happens when records trickle in and there is no backlog."
      - text:
          ko: "크기는 늘어나고 대기 시간은 그대로입니다."
          en: "Larger size, same wait"
        why:
          ko: "이 설정은 응답의 최대 크기를 정하지 않습니다."
          en: "This setting does not determine the maximum size of a response."
    source: https://kafka.apache.org/43/configuration/consumer-configs/#consumerconfigs_fetch.min.bytes
