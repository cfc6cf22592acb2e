# yaml-language-server: $schema=../schemas/bank.schema.json
section: "1.5"
objectives:
  fewer-links:
    ko: "서비스를 직접 이을 때와 토픽으로 이을 때의 연결 수를 비교할 수 있다."
    en: "Can compare the number of connections with and without topics between services."
  new-reader:
    ko: "읽는 서비스가 생기거나 바뀌거나 없어질 때 무엇을 고쳐야 하는지 안다."
    en: "Knows what has to change when a consuming service is added, moved or removed."
  shared-format:
    ko: "읽는 서비스를 망가뜨리지 않고 이벤트의 형식을 바꿀 수 있다."
    en: "Can change an event format without breaking the services that consume it."
  still-your-job:
    ko: "Kafka를 도입해도 여전히 직접 챙겨야 하는 일을 안다."
    en: "Knows what you still have to take care of after adopting Kafka."
questions:
  - id: links-saved
    kind: numeric
    level: apply
    objective: fewer-links
    given:
      senders: { pick: [3, 4, 6] }
      receivers: { pick: [4, 5, 8] }
    ask:
      ko: |
        스마트 팜의 장비 서버 {senders}대가 측정값을 분석, 경보 같은 서비스 {receivers}개에 저마다 직접 보냅니다.
        모두 Kafka를 거치도록 바꾸면 연결이 **몇 개 줄어드나요**? (서버나 서비스 하나와 Kafka 사이를 연결 하나로 셉니다.)
      en: |
        On a smart farm, each of {senders} device servers sends its readings directly to each of {receivers} services for analysis, alarms and so on.
        If everything goes through Kafka instead, **how many fewer** connections are there? (Count one connection between Kafka and each server or service.)
    answer: senders * receivers - (senders + receivers)
    quantity: { of: count, unit: connection }
    mistakes:
      - when: senders * receivers
        why:
          ko: "지금의 연결 수입니다. 바꾼 뒤의 연결 수를 빼세요."
          en: "That is the current number of connections. Subtract the number after the change."
      - when: senders + receivers
        why:
          ko: "바꾼 뒤의 연결 수입니다. 지금과의 차이를 구하세요."
          en: "That is the number after the change. The question asks for the difference."
    accept:
      - { given: { senders: 3, receivers: 4 }, text: "5개" }
      - { given: { senders: 6, receivers: 8 }, text: "34" }
    reject:
      - { given: { senders: 6, receivers: 8 }, text: "48" }
      - { given: { senders: 6, receivers: 8 }, text: "14" }
    solution:
      text:
        ko: "직접 연결하면 보내는 쪽과 받는 쪽의 모든 짝마다 연결이 필요합니다. Kafka를 거치면 각자 Kafka에만 연결합니다."
        en: "Direct delivery needs a connection for every pair of sender and receiver. With Kafka, each of them connects to Kafka only."
      steps:
        - say: { ko: "직접 연결", en: "Direct connections" }
          name: a
          value: senders * receivers
        - say: { ko: "Kafka를 거칠 때", en: "Through Kafka" }
          name: b
          value: senders + receivers
        - say: { ko: "줄어드는 수", en: "Difference" }
          value: a - b
    source: https://kafka.apache.org/43/getting-started/introduction/#main-concepts-and-terminology

  - id: one-more-app
    kind: cloze
    level: apply
    objective: fewer-links
    given:
      blood: { pick: [4, 7, 9] }
      scans: { pick: [3, 5, 12] }
    ask:
      ko: |
        병원에 혈액 검사 장비 {blood}대와 영상 장비 {scans}대가 있습니다. 제조사가 모두 달라 장비 한 대마다 전용 프로그램이 하나씩 있고, 이 프로그램이 검사 결과를 진료 기록과 수납 서비스에 보냅니다. 환자용 앱도 모든 검사 결과를 받게 하려고 합니다. 빈칸에 숫자를 쓰세요.
      en: |
        A hospital has {blood} blood analysers and {scans} scanners, all from different manufacturers. Each device has its own program, which sends results to the patient records and billing services. Now a patient app needs to receive all the results too. Enter a number in each blank.
    text:
      ko: |
        장비 프로그램이 받는 곳을 직접 호출한다면 고쳐야 할 장비 프로그램은 [[direct]]개입니다. 장비 프로그램이 Kafka 토픽에 쓰고 있다면 고쳐야 할 장비 프로그램은 [[topic]]개입니다.
      en: |
        If the device programs call each receiver directly, you have to change [[direct]] of them. If they write to a Kafka topic, you have to change [[topic]] of them.
    blanks:
      direct:
        answer: blood + scans
        why:
          ko: "받는 곳의 목록이 장비 프로그램마다 들어 있으므로 모두 고쳐야 합니다."
          en: "Each program has its own list of receivers, so every one of them has to be changed."
      topic:
        answer: "0"
        why:
          ko: "새 앱이 토픽을 읽기만 하면 됩니다. 쓰는 쪽은 누가 읽는지 모릅니다."
          en: "The new app just reads the topic. Producers do not know who consumes their records."
    accept:
      - { given: { blood: 7, scans: 5 }, direct: "12", topic: "0" }
      - { given: { blood: 4, scans: 3 }, direct: "7개", topic: "0개" }
    reject:
      - { given: { blood: 7, scans: 5 }, direct: "12", topic: "1" }
      - { given: { blood: 7, scans: 5 }, direct: "2", topic: "0" }
    source: https://kafka.apache.org/43/getting-started/introduction/#main-concepts-and-terminology

  - id: after-the-rewrite
    kind: single-choice
    level: understand
    objective: new-reader
    ask:
      ko: |
        음악 앱에서 노래가 끝날 때마다 실행되는 코드입니다. 세 서비스가 저마다 `plays` 토픽을 읽도록 바꾼 뒤, 이 메서드에는 무엇이 남을까요?

        ```java
        void onSongFinished(String song) {{
            royalties.post(song);
            recommendations.post(song);
            charts.post(song);
        }
        ```
      en: |
        In a music app, this code runs whenever a song finishes. The three services are changed so that each of them reads the `plays` topic. What is left in this method?

        ```java
        void onSongFinished(String song) {{
            royalties.post(song);
            recommendations.post(song);
            charts.post(song);
        }
        ```
    choices:
      - text: { ko: "서비스마다 `producer.send()`를 한 번씩, 세 번 호출하는 코드", en: "Three calls to `producer.send()`, one for each service" }
        why:
          ko: "한 번만 쓰면 세 서비스가 모두 읽습니다. 세 번 쓰면 서비스마다 같은 노래를 세 번 받습니다."
          en: "All three services read a single write. If you write three times, each service receives the song three times."
      - text: { ko: "`plays` 토픽에 한 번 쓰는 코드", en: "A single write to the `plays` topic" }
        correct: true
        why:
          ko: "이 코드는 누가 읽는지 알 필요가 없어집니다. 네 번째 서비스가 생겨도 고칠 것이 없습니다."
          en: "The method no longer needs to know who reads the event. Adding a fourth service needs no change here."
      - text: { ko: "세 서비스가 읽었는지 확인하는 코드", en: "A check that all three have read it" }
        why:
          ko: "쓰는 쪽은 읽는 쪽을 기다리지 않습니다. 다 읽었는지는 읽는 서비스의 랙으로 살펴봅니다."
          en: "Producers do not wait for consumers. You check whether consumers are keeping up by monitoring their lag."
      - text: { ko: "아무 코드도 남지 않으며 메서드도 필요 없음", en: "Nothing, so the method can be removed" }
        why:
          ko: "노래가 끝났다는 사실을 누군가는 기록해야 합니다. 노래가 끝난 시점은 이 메서드만 압니다."
          en: "Something has to record that the song has finished, and this method is the code that knows."
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/clients/producer/KafkaProducer.html

  - id: whom-to-tell
    kind: multiple-choice
    level: apply
    objective: new-reader
    given:
      live: { from: 0, to: 4 }
      stride: { from: 1, to: 4 }
      idle: { compute: "(live + stride) % 5" }
      busy: { compute: "(live + 2 * stride) % 5" }
      away: { compute: "(live + 3 * stride) % 5" }
      liveTeam: { compute: "if(live = 0, 'alerts', if(live = 1, 'charts', if(live = 2, 'lyrics', if(live = 3, 'payout', 'search'))))" }
      idleTeam: { compute: "if(idle = 0, 'alerts', if(idle = 1, 'charts', if(idle = 2, 'lyrics', if(idle = 3, 'payout', 'search'))))" }
      busyTeam: { compute: "if(busy = 0, 'alerts', if(busy = 1, 'charts', if(busy = 2, 'lyrics', if(busy = 3, 'payout', 'search'))))" }
      awayTeam: { compute: "if(away = 0, 'alerts', if(away = 1, 'charts', if(away = 2, 'lyrics', if(away = 3, 'payout', 'search'))))" }
    ask:
      ko: |
        음악 앱의 `plays` 토픽을 다음 달에 없애려고 합니다. 컨슈머 그룹을 조회한 결과이며(일부 열 생략), 그룹 이름은 팀 이름과 같습니다.

        ```text
        GROUP   TOPIC  CLIENT-ID
        alerts  {=if(live = 0 or idle = 0, 'plays', 'likes')}  {=if(idle = 0 or away = 0, '-', 'alerts-1')}
        charts  {=if(live = 1 or idle = 1, 'plays', 'likes')}  {=if(idle = 1 or away = 1, '-', 'charts-1')}
        lyrics  {=if(live = 2 or idle = 2, 'plays', 'likes')}  {=if(idle = 2 or away = 2, '-', 'lyrics-1')}
        payout  {=if(live = 3 or idle = 3, 'plays', 'likes')}  {=if(idle = 3 or away = 3, '-', 'payout-1')}
        search  {=if(live = 4 or idle = 4, 'plays', 'likes')}  {=if(idle = 4 or away = 4, '-', 'search-1')}
        ```

        미리 알려야 할 팀을 모두 고르세요.
      en: |
        A music app is going to remove its topic `plays` next month. These are its consumer groups (some columns left out), each named after its team.

        ```text
        GROUP   TOPIC  CLIENT-ID
        alerts  {=if(live = 0 or idle = 0, 'plays', 'likes')}  {=if(idle = 0 or away = 0, '-', 'alerts-1')}
        charts  {=if(live = 1 or idle = 1, 'plays', 'likes')}  {=if(idle = 1 or away = 1, '-', 'charts-1')}
        lyrics  {=if(live = 2 or idle = 2, 'plays', 'likes')}  {=if(idle = 2 or away = 2, '-', 'lyrics-1')}
        payout  {=if(live = 3 or idle = 3, 'plays', 'likes')}  {=if(idle = 3 or away = 3, '-', 'payout-1')}
        search  {=if(live = 4 or idle = 4, 'plays', 'likes')}  {=if(idle = 4 or away = 4, '-', 'search-1')}
        ```

        Select every team that must be told beforehand.
    choices:
      - text: "`{liveTeam}`"
        correct: true
        why:
          ko: "지금 컨슈머가 접속해 `plays`를 읽고 있습니다."
          en: "Its consumer is connected and reads `plays`."
      - text: "`{idleTeam}`"
        correct: true
        why:
          ko: "지금은 접속한 컨슈머가 없지만 `plays`를 읽은 위치가 남아 있습니다. 가끔 도는 배치 작업일 수 있습니다."
          en: "No consumer is connected now, but the group has a position in `plays`. It may be a job that runs only now and then."
      - text: "`{busyTeam}`"
        why:
          ko: "컨슈머가 접속해 있지만 읽는 토픽은 `likes`입니다."
          en: "Its consumer is connected, but it reads `likes`."
      - text: "`{awayTeam}`"
        why:
          ko: "이 그룹이 읽은 위치는 `likes`에만 있습니다."
          en: "This group has a position only in `likes`."
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#managing-consumer-groups

  - id: no-word-from-the-writer
    kind: true-false
    level: understand
    objective: still-your-job
    ask:
      ko: "결제 서비스가 쓰는 토픽을 포인트 서비스가 읽습니다. 포인트 서비스가 한 시간째 멈춰 있어도 결제 서비스의 로그에는 오류가 하나도 없을 수 있습니다."
      en: "The points service reads a topic that the payment service writes to. Even if the points service has been down for an hour, the payment service's log may show no errors at all."
    answer: true
    why:
      "true":
        ko: "결제 서비스는 브로커에 쓰기만 하면 되고, 누가 읽는지 모릅니다. 그래서 읽는 쪽이 얼마나 밀렸는지(랙) 따로 지켜봐야 합니다."
        en: "The payment service only writes to the broker and does not know who reads the topic. That is why you have to monitor consumer lag."
      "false":
        ko: "직접 호출한다면 오류가 납니다. 토픽을 사이에 두면 쓰는 쪽은 읽는 쪽이 멈춘 것을 알지 못합니다."
        en: "A direct call would fail. With a topic in between, a producer does not notice that a consumer has stopped."
    source: https://kafka.apache.org/43/operations/monitoring/

  - id: missing-field
    kind: single-choice
    level: analyse
    objective: shared-format
    ask:
      ko: |
        관광버스 예약팀이 이벤트의 `people` 필드를 `passengers`로 바꾸어 배포하자, 같은 토픽을 읽는 보험 서비스가 멈췄습니다. 처음부터 어떻게 바꾸었어야 할까요?

        ```text
        8120  {{"trip": "T-9", "people": 31}      insured 31
        8121  {{"trip": "T-4", "passengers": 28}  ERROR no "people"
        ```
      en: |
        A coach company's booking team renamed the `people` field in its events to `passengers`. The insurance service, which reads the same topic, failed immediately. How should the team have made the change?

        ```text
        8120  {{"trip": "T-9", "people": 31}      insured 31
        8121  {{"trip": "T-4", "passengers": 28}  ERROR no "people"
        ```
    choices:
      - text: { ko: "보험 서비스를 먼저 멈추고, 새 이벤트가 들어온 뒤에 다시 켭니다.", en: "Stop the insurance service first, and restart it once new events have arrived." }
        why:
          ko: "다시 켜도 `people`을 찾는 코드는 그대로라서 같은 곳에서 멈춥니다."
          en: "After the restart, its code still looks for `people` and fails at the same point."
      - text: { ko: "새 필드를 더하고, 옛 필드도 한동안 함께 보냅니다.", en: "Add the new field, and keep sending the old one for a while." }
        correct: true
        why:
          ko: "옛 필드를 읽는 서비스는 그대로 동작하고, 준비된 서비스부터 새 필드로 옮겨 갈 수 있습니다."
          en: "Services that read the old field keep working, and each can switch to the new one when it is ready."
      - text: { ko: "토픽의 옛 이벤트에서도 필드 이름을 고칩니다.", en: "Rename the field in the topic's old events as well." }
        why:
          ko: "이미 쓴 이벤트는 고칠 수 없고, 고친다고 해도 보험 서비스의 코드가 바뀌지는 않습니다."
          en: "Events cannot be changed once they are written. Even if they could, the insurance service's code would stay the same."
      - text: { ko: "토픽의 옛 이벤트가 모두 지워진 뒤에, 필드 이름을 고칩니다.", en: "Rename the field once the topic's old events have been deleted." }
        why:
          ko: "옛 이벤트가 없어져도 보험 서비스는 `people`을 찾습니다. 이름이 바뀐 첫 이벤트에서 멈춥니다."
          en: "The insurance service still looks for `people`, and fails at the first event with the new name."
    source: https://kafka.apache.org/43/design/design/#efficiency

  - id: rename-in-steps
    kind: ordering
    level: apply
    objective: shared-format
    retired: true
    scoring: adjacent-pairs
    ask:
      ko: |
        택시 회사의 운행 이벤트와, 서비스마다 읽는 필드입니다.

        ```text
        {{"ride":7,"fare":12000,"km":5}

        정산    fare
        통계    fare, km
        영수증  fare, ride
        고객    ride
        ```

        형식을 이렇게 바꾸면 서비스가 멈추거나 틀린 결과를 냅니다. 그런 서비스가 **적은** 변경부터 놓으세요.
      en: |
        Below are a taxi company's ride event and the fields that each service reads.

        ```text
        {{"ride":7,"fare":12000,"km":5}

        billing     fare
        statistics  fare, km
        receipts    fare, ride
        customers   ride
        ```

        A format change can make services fail or produce wrong results. Put the changes in order, starting with the one that breaks the **fewest** services.
    items:
      - text: { ko: "`fare`와 값이 같은 `price`를 함께 보낸다.", en: "Send `price` alongside `fare`, with the same value." }
        why:
          ko: "0개입니다. 더해진 필드는 읽지 않으면 그만입니다. 이름을 바꿀 때는 이렇게 시작합니다."
          en: "0 services. Consumers can ignore an added field. This is the first step in renaming a field."
      - text: { ko: "`km`의 이름을 `distance`로 바꾼다.", en: "Rename `km` to `distance`." }
        why:
          ko: "통계 1개입니다. 읽던 이름의 필드가 사라졌습니다."
          en: "1 service, statistics. The field that it reads is gone."
      - text: { ko: "`ride`를 뺀다.", en: "Remove `ride`." }
        why:
          ko: "영수증과 고객 2개입니다."
          en: "2 services, receipts and customers."
      - text: { ko: "`fare`를 원이 아니라 천 원 단위로 보낸다.", en: "Send `fare` in thousands of won instead of won." }
        why:
          ko: "정산, 통계, 영수증 3개입니다. 필드가 그대로 있어 오류는 나지 않지만 금액이 모두 틀립니다."
          en: "3 services: billing, statistics and receipts. The field is still there, so there is no error, but every amount is wrong."
    source: https://kafka.apache.org/43/getting-started/introduction/#main-concepts-and-terminology

  - id: wrong-without-an-error
    kind: single-choice
    level: analyse
    objective: shared-format
    ask:
      ko: |
        달리기 앱이 이벤트에 뛴 거리를 `"distance": 5`(km)로 담고, 대회 서비스가 이 값을 더해 순위를 매깁니다. 이 필드가 없거나 숫자가 아니면 대회 서비스는 오류를 냅니다.
        다음 변경 가운데 대회 서비스에 **오류가 나지 않으면서 순위가 틀어지는** 것은 무엇인가요?
      en: |
        A running app records distance in its events as `"distance": 5` (km). A contest service adds up these values to rank the runners. It raises an error if the field is missing or is not a number.
        Which of these changes makes the ranking wrong **without any error** in the contest service?
    choices:
      - text: { ko: "`\"distance\"`의 이름을 `\"km\"`로 바꿉니다.", en: "`\"distance\"` is renamed to `\"km\"`." }
        why:
          ko: "찾는 필드가 없어 오류가 나므로 금방 알아차립니다."
          en: "The field is missing, so the service raises an error and you notice quickly."
      - text: { ko: "`\"distance\": 5.2`처럼 소수로 보냅니다.", en: "The number is sent with decimals: `\"distance\": 5.2`." }
        why:
          ko: "단위가 그대로라 더 정확하게 더해질 뿐입니다."
          en: "The unit is the same, so the total just becomes more precise."
      - text: { ko: "`\"distance\": 5000`처럼 미터로 보냅니다.", en: "The number is sent in metres: `\"distance\": 5000`." }
        correct: true
        why:
          ko: "값이 숫자이므로 오류 없이 그대로 합산됩니다. 앱을 먼저 업데이트한 사람이 천 배를 뛴 것으로 나옵니다. 단위까지 형식으로 약속해야 합니다."
          en: "It is still a number, so it is added silently. Whoever updates the app first appears to have run a thousand times as far. The unit is part of the format."
      - text: { ko: "`\"distance\": \"5km\"`처럼 단위를 붙여 보냅니다.", en: "The number is sent with its unit: `\"distance\": \"5km\"`." }
        why:
          ko: "숫자가 아니라 문자열이라서 오류가 나므로 금방 알아차립니다."
          en: "That is a string, not a number, so the service raises an error and you notice quickly."
    source: https://kafka.apache.org/43/getting-started/introduction/#main-concepts-and-terminology

  - id: two-screens
    kind: true-false
    level: understand
    objective: still-your-job
    ask:
      ko: "주문 서비스와 재고 서비스가 토픽으로 이어져 있습니다. 손님의 화면에 '주문 완료'가 나왔다면, 그 순간 재고 화면의 수량도 이미 줄어 있다고 믿어도 됩니다."
      en: "An order service and a stock service are connected by a topic. When a customer sees \"Thank you for your order\", you can be sure that the quantity on the stock page has already gone down."
    answer: false
    why:
      "true":
        ko: "재고 서비스는 주문 이벤트를 나중에 읽습니다. 보통은 금방이지만, 밀려 있으면 한참 뒤일 수도 있습니다."
        en: "The stock service reads the order event later. The delay is usually short, but it can be long if the service is lagging."
      "false":
        ko: "재고 서비스가 이벤트를 읽을 때까지 두 화면이 잠시 다를 수 있습니다. 이 차이를 감당할 수 있게 설계해야 합니다."
        en: "Until the stock service has read the event, the two pages may differ. The design has to allow for that."
    source: https://kafka.apache.org/43/design/design/#push-vs-pull

  - id: points-are-late
    kind: single-choice
    level: analyse
    objective: still-your-job
    ask:
      ko: |
        고객이 "결제했는데 한 시간째 포인트가 없고, 영수증은 바로 왔다"고 합니다. 두 서비스 모두 `payments` 토픽을 읽습니다. 어디를 살펴야 할까요?

        ```text
        GROUP      TOPIC      CURRENT-OFFSET  LOG-END-OFFSET  LAG
        points     payments   190             5310            5120
        receipts   payments   5310            5310            0
        ```
      en: |
        A customer says: "I paid an hour ago and got the receipt straight away, but no points." Both services read the `payments` topic. What should you check?

        ```text
        GROUP      TOPIC      CURRENT-OFFSET  LOG-END-OFFSET  LAG
        points     payments   190             5310            5120
        receipts   payments   5310            5310            0
        ```
    choices:
      - text: { ko: "결제 서버가 이 결제를 토픽에 쓰지 못했는지", en: "Whether the payment server failed to write this payment" }
        why:
          ko: "영수증 서비스가 이 결제를 읽었으므로 토픽에 있습니다."
          en: "The receipt service has read it, so it is in the topic."
      - text: { ko: "영수증 서비스가 메시지를 먼저 가져갔는지", en: "Whether the receipt service took the message first" }
        why:
          ko: "그룹이 달라 서로 메시지를 빼앗지 않습니다. 두 그룹이 저마다 모든 결제를 받습니다."
          en: "They are in different groups, so they do not compete for messages. Both receive every payment."
      - text: { ko: "포인트 서비스가 멈췄거나 느린지", en: "Whether the points service is down or too slow" }
        correct: true
        why:
          ko: "아직 읽지 않은 결제가 5,120건입니다. 이 값(`LAG`)이 늘면 알림이 오도록 모니터링해야 고객보다 먼저 알 수 있습니다."
          en: "It has 5,120 unread payments. Set an alert on this number (`LAG`), and you will know before your customers do."
      - text: { ko: "토픽의 보존 기간이 지났는지", en: "Whether the payment has expired from the topic" }
        why:
          ko: "한 시간은 기본 보존 기간(7일)에 한참 못 미치고, 읽을 결제가 남아 있다고 나옵니다."
          en: "An hour is far less than the default of 7 days, and the output shows payments left to read."
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#checking-consumer-position

  - id: twice-the-mileage
    kind: single-choice
    level: understand
    objective: still-your-job
    ask:
      ko: |
        항공사의 마일리지 서비스가 탑승 이벤트를 읽고 1,200마일을 적립한 직후, 읽은 위치를 저장하기 전에 꺼졌습니다. 다시 켜자 같은 이벤트를 또 받았습니다.
        두 번 적립되지 않게 하려면 어떻게 해야 하나요?
      en: |
        An airline's mileage service read a boarding event and credited 1,200 miles, then crashed before saving its position. After restarting, it received the same event again.
        How do you prevent the miles from being credited twice?
    choices:
      - text: { ko: "적립한 이벤트의 번호를 남겨 두고, 같은 번호가 오면 건너뜁니다.", en: "Store the ID of each credited event, and skip any ID that is already stored." }
        correct: true
        why:
          ko: "종료되는 시점에 따라 같은 이벤트를 다시 받을 수 있습니다. 두 번 처리해도 결과가 같게 만드는 것은 읽는 서비스의 몫입니다."
          en: "Depending on when a service crashes, it may receive an event again. It is the consumer's job to make sure that processing it twice has the same result."
      - text: { ko: "마일리지 서비스를 두 대로 늘려 이어받게 합니다.", en: "Run two instances of the service, so that one can take over." }
        why:
          ko: "이어받은 서비스도 저장된 위치부터 읽으므로 같은 이벤트를 다시 받습니다."
          en: "The instance that takes over also starts from the saved position and receives the same event."
      - text: { ko: "읽은 이벤트가 바로 지워지도록 토픽을 설정합니다.", en: "Configure the topic to delete events once they are read." }
        why:
          ko: "그런 설정은 없습니다. 있다면 처리하기 전에 꺼졌을 때 이벤트를 잃게 됩니다."
          en: "There is no such setting. If there were, a crash before processing would lose the event."
      - text: { ko: "탑승 서비스가 이벤트를 하루에 한 번만 보내게 합니다.", en: "Have the boarding service send its events only once a day." }
        why:
          ko: "보낸 것은 한 번뿐이었습니다. 두 번 읽은 것이 문제입니다."
          en: "The event was sent only once. The problem is that it was read twice."
    source: https://kafka.apache.org/43/design/design/#message-delivery-semantics

  - id: left-to-do
    kind: multiple-choice
    level: understand
    objective: still-your-job
    scoring: right-minus-wrong
    ask:
      ko: "한 회사가 서비스 사이를 모두 Kafka 토픽으로 바꾸었습니다. 그 뒤에도 **사람이 챙겨야 하는** 일을 모두 고르세요."
      en: "A company now connects all its services through Kafka topics. Select everything that **people still have to take care of**."
    choices:
      - text: { ko: "이벤트에 어떤 필드를 담을지 팀끼리 약속합니다.", en: "Agreeing between teams on the fields in each event." }
        correct: true
        why:
          ko: "브로커는 내용을 확인하지 않으므로 약속이 깨져도 막아 주지 않습니다."
          en: "Brokers do not validate contents, so they will not stop anyone breaking the agreement."
      - text: { ko: "보내는 쪽에 새로 생긴 받는 쪽의 주소를 등록합니다.", en: "Giving producers the address of each new consumer." }
        why:
          ko: "보내는 쪽은 브로커에만 접속합니다. 받는 쪽이 늘어도 모릅니다."
          en: "Producers connect only to brokers. They are unaware of new consumers."
      - text: { ko: "읽는 서비스가 얼마나 밀려 있는지 지켜봅니다.", en: "Monitoring how far behind the consuming services are." }
        correct: true
        why:
          ko: "밀려도 보내는 쪽에는 오류가 나지 않습니다. 지켜보지 않으면 아무도 모릅니다."
          en: "A producer sees no error when a consumer falls behind. Unless you monitor it, nobody will know."
      - text: { ko: "같은 이벤트를 두 번 받아도 결과가 같게 만듭니다.", en: "Making sure that duplicate events do no harm." }
        correct: true
        why:
          ko: "읽은 위치를 저장하기 전에 꺼진 서비스는 같은 이벤트를 다시 받습니다."
          en: "A service that crashes before saving its position receives the same event again."
      - text: { ko: "모두가 읽은 메시지를 토픽에서 지웁니다.", en: "Deleting messages that every consumer has read." }
        why:
          ko: "보존 기간이 지나면 브로커가 지웁니다."
          en: "Brokers delete them when the retention time expires."
      - text: { ko: "점검 중인 서비스의 메시지를 따로 모아 둡니다.", en: "Storing messages separately for a service that is down for maintenance." }
        why:
          ko: "메시지는 토픽에 그대로 쌓이므로 따로 모을 필요가 없습니다. 점검이 끝나면 이어서 읽습니다."
          en: "The topic already does that. After maintenance, the service resumes where it left off."
    source: https://kafka.apache.org/43/operations/monitoring/

  - id: words-of-the-trade
    kind: matching
    level: recall
    objective: shared-format
    ask:
      ko: "토픽으로 이어진 서비스를 운영하는 사람들의 대화입니다. 각각 무엇에 관한 말인지 연결하세요."
      en: "These remarks come from engineers who run services connected by topics. Match each remark with the concept it describes."
    pairs:
      - left: { ko: "\"정산이 아직 3,000건 밀려 있어요.\"", en: "\"Accounting is still 3,000 behind.\"" }
        right: { ko: "랙", en: "Lag" }
        why:
          ko: "토픽의 끝과 읽은 위치의 차이를 랙이라고 합니다."
          en: "Lag is the distance between the end of a topic and the reader's position."
      - left: { ko: "\"`price`는 원 단위의 정수로 하기로 했죠.\"", en: "\"We agreed that `price` is a whole number, in won.\"" }
        right: { ko: "스키마", en: "Schema" }
        why:
          ko: "이벤트에 어떤 필드가 어떤 형식으로 들어가는지 정한 약속입니다."
          en: "A schema defines the fields of an event and their types."
      - left: { ko: "\"같은 이벤트가 두 번 와도 결과는 같아요.\"", en: "\"If an event arrives twice, the result is the same.\"" }
        right: { ko: "멱등한 처리", en: "Idempotent processing" }
        why:
          ko: "다시 처리해도 결과가 달라지지 않는 성질을 멱등이라고 합니다."
          en: "An operation is idempotent if repeating it does not change the result."
    extra:
      - { ko: "오프셋", en: "Offset" }
      - { ko: "보존 기간", en: "Retention time" }
    source: https://kafka.apache.org/43/design/design/#message-delivery-semantics

  - id: coupon-service-moves
    kind: true-false
    level: understand
    objective: new-reader
    retired: true
    ask:
      ko: "쿠폰 서비스가 `signups` 토픽을 읽고 있습니다. 쿠폰 서비스를 주소가 다른 서버로 옮겨도 `signups` 토픽에 쓰는 회원 서비스의 설정은 그대로 두면 됩니다."
      en: "The coupon service reads the `signups` topic. If it moves to a server with a different address, the member service, which writes to `signups`, needs no configuration change."
    answer: true
    why:
      "true":
        ko: "회원 서비스가 아는 주소는 브로커의 주소뿐입니다."
        en: "The member service knows only the brokers' addresses."
      "false":
        ko: "회원 서비스는 쿠폰 서비스에 접속하지 않습니다. 브로커의 주소만 알면 됩니다."
        en: "The member service does not connect to the coupon service. It only needs the brokers' addresses."
    source: https://kafka.apache.org/43/getting-started/introduction/#main-concepts-and-terminology
