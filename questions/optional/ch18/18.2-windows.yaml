# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "18.2"
objectives:
  event-time:
    ko: "레코드의 시각과 스트림 시간을 처리 시각과 구별할 수 있다."
    en: "Can tell a record's time and stream time from the time of processing."
  windows:
    ko: "목적에 맞는 윈도우를 고르고 레코드가 속하는 윈도우를 찾을 수 있다."
    en: "Can choose a kind of window and find the windows that a record belongs to."
  grace: { ko: "늦게 온 레코드가 집계되는지 판단할 수 있다.", en: "Can tell whether a late record is counted." }
  results: { ko: "중간 결과와 최종 결과를 구별할 수 있다.", en: "Can tell intermediate results from final ones." }
questions:
  - id: uploaded-in-the-evening
    kind: single-choice
    level: analyse
    objective: event-time
    ask:
      ko: |
        단말기가 낮에 모은 결제를 저녁에 한꺼번에 보냅니다. 시간대별 집계에서 아래 결제가 모두 21:00 구간에 들어갔습니다. 결제한 시각을 기준으로 세려면 무엇이 필요한가요?

        ```text
        timestamp  value
        21:00:03   {{"paidAt": "11:42:10"}
        21:00:03   {{"paidAt": "14:05:55"}
        ```
      en: |
        A terminal collects payments during the day and sends them in the evening. An hourly count puts all of these into the hour from 21:00. What does it take to count them by when they were paid?

        ```text
        timestamp  value
        21:00:03   {{"paidAt": "11:42:10"}
        21:00:03   {{"paidAt": "14:05:55"}
        ```
    choices:
      - text: { ko: "`paidAt`을 읽는 `TimestampExtractor`", en: "A `TimestampExtractor` that reads `paidAt`" }
        correct: true
        why:
          ko: "기본으로는 레코드의 타임스탬프를 쓰는데, 여기서는 그것이 전송 시각입니다."
          en: "By default Streams uses the record's timestamp, which here is the time of sending."
      - text:
          ko: "낮부터 저녁까지 기다릴 수 있을 만큼 충분히 긴 유예 기간"
          en: "A grace period long enough to last until the evening"
        why:
          ko: "유예 기간은 레코드가 속하는 윈도우를 바꾸지 않습니다."
          en: "A grace period does not change which window a record belongs to."
      - text:
          ko: "토픽의 타임스탬프 종류를 `LogAppendTime`으로 바꾸는 설정"
          en: "The timestamp type `LogAppendTime` on the topic"
        why: { ko: "브로커가 받은 시각도 저녁입니다.", en: "The broker receives them in the evening too." }
      - text: { ko: "`paidAt`을 읽어 키로 삼는 `selectKey`", en: "A `selectKey` that makes `paidAt` the key" }
        why: { ko: "키를 바꿔도 레코드의 시각은 그대로입니다.", en: "A new key leaves the record's time as it is." }
    source: https://kafka.apache.org/43/streams/core-concepts/

  - id: stream-time
    kind: numeric
    level: understand
    objective: event-time
    given:
      a: { from: 100, to: 400, step: 20 }
      b: { from: 115, to: 395, step: 20 }
      c: { from: 70, to: 95, step: 5 }
    ask:
      ko: "새 태스크가 타임스탬프(초)가 {a}, {b}, {c}인 레코드를 차례로 처리했습니다. 그 뒤 60초 동안 입력이 없었습니다. 지금 스트림 시간은 몇 초인가요?"
      en: "A new task processes records with the timestamps {a}, {b} and {c} (in seconds), in that order. Then nothing arrives for 60 seconds. What is its stream time now, in seconds?"
    answer: max(a, b)
    quantity: { of: time, unit: s }
    mistakes:
      - when: c
        why: { ko: "스트림 시간은 뒤로 가지 않습니다.", en: "Stream time never goes back." }
      - when: max(a, b) + 60
        why: { ko: "스트림 시간은 시계를 따라 흐르지 않습니다.", en: "Stream time does not follow the clock." }
    accept: [ { given: { a: 100, b: 135, c: 70 }, text: "135" } ]
    reject: [ { given: { a: 100, b: 135, c: 70 }, text: "70" } ]
    solution:
      text:
        ko: "스트림 시간은 지금까지 처리한 가장 큰 타임스탬프입니다."
        en: "Stream time is the largest timestamp processed so far."
      steps:
        - say: { ko: "가장 큰 타임스탬프", en: "The largest timestamp" }
          value: max(a, b, c)
    source: https://kafka.apache.org/43/streams/core-concepts/

  - id: choose-a-window
    kind: matching
    level: understand
    objective: windows
    ask: { ko: "요구 사항마다 알맞은 집계 방식을 고르세요.", en: "Match each requirement to the way of aggregating." }
    pairs:
      - left: { ko: "매시 정각부터 다음 정각까지의 매출", en: "Revenue from each full hour to the next" }
        right: { ko: "텀블링 윈도우", en: "Tumbling window" }
        why: { ko: "구간의 길이가 같고 서로 겹치지 않습니다.", en: "The intervals have a fixed size and do not overlap." }
      - left: { ko: "1분마다 보는 최근 10분의 오류 수", en: "Errors in the last 10 minutes, at steps of 1 minute" }
        right: { ko: "호핑 윈도우", en: "Hopping window" }
        why:
          ko: "구간의 길이보다 간격이 짧아 서로 겹칩니다."
          en: "The intervals overlap, since they are longer than the step."
      - left: { ko: "사용자가 30분 쉬기 전까지 본 페이지 수", en: "Pages that a user views before a 30-minute break" }
        right: { ko: "세션 윈도우", en: "Session window" }
        why: { ko: "구간의 길이가 활동에 따라 달라집니다.", en: "The length of the interval depends on the activity." }
      - left: { ko: "가입한 뒤 지금까지의 주문 수", en: "Orders since a customer signed up" }
        right: { ko: "윈도우 없는 집계", en: "No window" }
        why: { ko: "건수를 새로 시작하는 시점이 없습니다.", en: "The count never starts again." }
    source: https://kafka.apache.org/43/streams/developer-guide/dsl-api/

  - id: overlapping-windows
    kind: numeric
    level: apply
    objective: windows
    given:
      size: { pick: [20, 30, 60] }
      step: { pick: [2, 5, 10] }
    ask:
      ko: |
        아래 윈도우로 집계합니다. 제때 도착한 레코드 하나는 윈도우 몇 개에 들어가나요?

        ```java
        TimeWindows
            .ofSizeWithNoGrace(Duration.ofMinutes({size}))
            .advanceBy(Duration.ofMinutes({step}))
        ```
      en: |
        You aggregate with these windows. How many of them does a record that arrives on time belong to?

        ```java
        TimeWindows
            .ofSizeWithNoGrace(Duration.ofMinutes({size}))
            .advanceBy(Duration.ofMinutes({step}))
        ```
    answer: size / step
    quantity: { of: count, unit: window }
    mistakes:
      - when: 1
        why:
          ko: "윈도우가 끝나기 전에 다음 윈도우가 시작됩니다."
          en: "The next window starts before the previous one ends."
      - when: size / step + 1
        why: { ko: "윈도우는 끝 시각을 포함하지 않습니다.", en: "A window does not include its end." }
    accept: [ { given: { size: 30, step: 5 }, text: "6" } ]
    reject: [ { given: { size: 30, step: 5 }, text: "1" } ]
    solution:
      text:
        ko: "어느 시각이든 길이를 간격으로 나눈 수만큼의 윈도우가 겹칩니다."
        en: "At any time, the number of overlapping windows is the size divided by the advance."
      steps:
        - say: { ko: "겹치는 윈도우", en: "Overlapping windows" }
          value: size / step
    source: https://kafka.apache.org/43/streams/developer-guide/dsl-api/

  - id: count-the-sessions
    kind: numeric
    level: apply
    objective: windows
    ask:
      ko: |
        비활동 간격이 5분인 세션 윈도우입니다. 한 사용자의 클릭이 아래 시각(시:분)에 순서대로 들어왔습니다. 세션은 몇 개인가요?

        ```text
        09:00 09:03 09:07 09:15 09:17 09:30
        ```
      en: |
        Session windows have an inactivity gap of 5 minutes. A user's clicks arrive in order, with these times (hour:minute). How many sessions are there?

        ```text
        09:00 09:03 09:07 09:15 09:17 09:30
        ```
    answer: 3
    quantity: { of: count, unit: session }
    mistakes:
      - when: 4
        why:
          ko: "간격은 세션의 첫 클릭이 아니라 바로 앞 클릭부터 잽니다."
          en: "The gap is measured from the previous click, not from the start of the session."
    accept: [ "3" ]
    reject: [ "4" ]
    solution:
      text:
        ko: "09:07과 09:17 뒤에서만 5분 넘게 쉬었으므로 세션은 3개입니다."
        en: "Only the breaks after 09:07 and 09:17 exceed 5 minutes, which gives 3 sessions."
    source: https://kafka.apache.org/43/streams/developer-guide/dsl-api/

  - id: late-clicks
    kind: numeric
    level: analyse
    objective: grace
    ask:
      ko: |
        길이 60초, 유예 기간 30초인 텀블링 윈도우로 키별 건수를 셉니다. 한 파티션에 아래 레코드가 있습니다. 10:00:00에 시작하는 윈도우에서 키 `a`의 최종 건수는 얼마인가요?

        ```text
        offset  key  timestamp
        0       a    10:00:10
        1       a    10:01:10
        2       a    10:00:50
        3       b    10:01:40
        4       a    10:00:55
        ```
      en: |
        You count by key in tumbling windows of 60 seconds with a grace period of 30 seconds. A partition holds these records. What is the final count of the key `a` in the window that starts at 10:00:00?

        ```text
        offset  key  timestamp
        0       a    10:00:10
        1       a    10:01:10
        2       a    10:00:50
        3       b    10:01:40
        4       a    10:00:55
        ```
    answer: 2
    quantity: { of: count, unit: record }
    mistakes:
      - when: 3
        why: { ko: "다른 키의 레코드도 스트림 시간을 앞으로 보냅니다.", en: "Records with other keys advance stream time too." }
      - when: 1
        why:
          ko: "윈도우는 끝난 뒤에도 유예 기간 동안 레코드를 받습니다."
          en: "After its end, a window still accepts records during the grace period."
    accept: [ "2" ]
    reject: [ "3" ]
    solution:
      text:
        ko: "윈도우는 스트림 시간 10:01:30에 닫힙니다. 오프셋 0과 2는 그 전에 처리되고, 오프셋 3이 윈도우를 닫으므로 오프셋 4는 버려집니다."
        en: "The window closes at stream time 10:01:30. Offsets 0 and 2 come before that. Offset 3 closes the window, so offset 4 is dropped."
    source: https://kafka.apache.org/43/streams/developer-guide/dsl-api/

  - id: when-it-closes
    kind: numeric
    level: apply
    objective: grace
    given:
      at: { pick: [130, 200, 265, 320] }
      grace: { pick: [15, 20, 45] }
    ask:
      ko: "길이 60초, 유예 기간 {grace}초인 텀블링 윈도우입니다. 타임스탬프가 {at}초인 레코드의 윈도우는 스트림 시간이 몇 초가 되면 닫히나요? 시각은 모두 에포크부터 센 초입니다."
      en: "Tumbling windows have a size of 60 seconds and a grace period of {grace} seconds. At what stream time does the window of a record with the timestamp {at} close? All times are seconds since the epoch."
    answer: floor(at / 60) * 60 + 60 + grace
    quantity: { of: time, unit: s }
    mistakes:
      - when: at + grace
        why:
          ko: "유예 기간은 레코드의 시각부터 재지 않습니다."
          en: "The grace period does not start at the record's time."
      - when: at + 60 + grace
        why:
          ko: "윈도우는 첫 레코드가 아니라 길이의 배수인 시각에 시작합니다."
          en: "Windows start at multiples of their size, not at the first record."
    accept: [ { given: { at: 130, grace: 20 }, text: "200" } ]
    reject: [ { given: { at: 130, grace: 20 }, text: "150" } ]
    solution:
      text:
        ko: "레코드가 속한 윈도우의 끝에 유예 기간을 더합니다."
        en: "Add the grace period to the end of the record's window."
      steps:
        - say: { ko: "앞에 있는 윈도우 수", en: "Earlier windows" }
          name: earlier
          value: floor(at / 60)
        - say: { ko: "윈도우의 끝", en: "End of the window" }
          name: ends
          value: earlier * 60 + 60
        - say: { ko: "닫히는 시각", en: "It closes at" }
          value: ends + grace
    source: https://kafka.apache.org/43/streams/developer-guide/dsl-api/

  - id: dropped-with-an-error
    kind: true-false
    level: understand
    objective: grace
    ask:
      ko: "이미 닫힌 윈도우에 속하는 레코드가 도착하면 Streams는 예외를 던지고 처리를 멈춥니다."
      en: "When a record arrives for a window that has already closed, Streams throws an exception and stops processing."
    answer: false
    why:
      "true":
        ko: "늦은 레코드는 오류로 취급되지 않습니다. 그래서 빠진 것을 모르고 지나가기 쉽습니다."
        en: "A late record is not treated as an error, which makes the loss easy to miss."
      "false":
        ko: "그 레코드를 건너뛰고 `dropped-records-total` 지표를 올린 뒤 계속 처리합니다."
        en: "It skips the record, raises the metric `dropped-records-total` and carries on."
    source: https://kafka.apache.org/43/streams/developer-guide/dsl-api/

  - id: read-the-updates
    kind: numeric
    level: apply
    objective: results
    given:
      a: { from: 5, to: 12 }
      c: { from: 2, to: 4 }
      last: { compute: a + 3 }
    ask:
      ko: |
        윈도우별 `count()`의 출력 토픽을 처음부터 읽었습니다. 키는 `페이지@윈도우 시작`입니다. 두 윈도우를 합쳐 `home`의 클릭은 지금까지 몇 건인가요?

        ```text
        home@10:00  {a}
        home@10:01  {c}
        home@10:00  {last}
        ```
      en: |
        You read the output topic of a windowed `count()` from the beginning. Keys are `page@window start`. How many clicks has `home` had so far, in both windows together?

        ```text
        home@10:00  {a}
        home@10:01  {c}
        home@10:00  {last}
        ```
    answer: a + 3 + c
    quantity: { of: count, unit: record }
    mistakes:
      - when: 2 * a + 3 + c
        why:
          ko: "출력 값은 증가분이 아닙니다. 같은 클릭을 두 번 셌습니다."
          en: "The values are not increments. You counted some clicks twice."
      - when: a + 3
        why: { ko: "윈도우마다 따로 셉니다.", en: "Each window has its own count." }
    accept: [ { given: { a: 5, c: 2 }, text: "10" } ]
    reject: [ { given: { a: 5, c: 2 }, text: "15" } ]
    solution:
      text:
        ko: "같은 키의 새 값은 앞의 값을 대체하므로 윈도우마다 마지막 값만 더합니다."
        en: "A new value replaces the earlier one with the same key, so add the last value of each window."
      steps:
        - say: { ko: "마지막 값의 합", en: "Sum of the last values" }
          value: last + c
    source: https://kafka.apache.org/43/streams/developer-guide/dsl-api/

  - id: last-window-missing
    kind: single-choice
    level: analyse
    objective: results
    ask:
      ko: "`suppress(untilWindowCloses(…))`를 쓴 분 단위 집계에 테스트 레코드를 보냈습니다. 랙은 0인데 한 시간이 지나도 마지막 윈도우의 결과가 없습니다. 어떻게 하면 나오나요?"
      en: "You send test records to a per-minute count that uses `suppress(untilWindowCloses(…))`. The lag is 0, but an hour later the last window still has no result. What makes it appear?"
    choices:
      - text:
          ko: "같은 파티션에 훨씬 뒤 시각의 레코드를 보냅니다."
          en: "Send a record with a much later time to that partition."
        correct: true
        why:
          ko: "스트림 시간이 윈도우의 끝과 유예 기간을 지나야 결과가 나옵니다."
          en: "The result is emitted once stream time passes the window's end plus the grace period."
      - text:
          ko: "`commit.interval.ms`를 줄여 캐시를 더 자주 비웁니다."
          en: "Lower `commit.interval.ms` so that the cache is emptied sooner."
        why: { ko: "커밋은 윈도우를 닫지 않습니다.", en: "A commit does not close a window." }
      - text: { ko: "윈도우의 유예 기간을 지금보다 훨씬 길게 잡습니다.", en: "Make the grace period much longer." }
        why: { ko: "그러면 윈도우가 더 늦게 닫힙니다.", en: "Then the window closes even later." }
      - text: { ko: "캐시가 비워지도록 애플리케이션을 정상 종료합니다.", en: "Shut the application down cleanly, to empty the cache." }
        why: { ko: "열린 윈도우는 상태로 남아 다음 실행에서 이어집니다.", en: "Open windows stay in the state for the next run." }
    source: https://kafka.apache.org/43/streams/developer-guide/dsl-api/
