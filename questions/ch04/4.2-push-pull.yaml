# yaml-language-server: $schema=../schemas/bank.schema.json
section: "4.2"
objectives:
  why-pull:
    ko: "Kafka가 push가 아니라 pull을 택한 이유와 그 결과를 설명할 수 있다."
    en: "Can explain why Kafka consumers pull data, and what the consequences are."
  long-poll:
    ko: "데이터가 없을 때 브로커와 컨슈머가 어떻게 기다리는지 계산할 수 있다."
    en: "Can work out how the broker and the consumer wait when there is no data."
  fetch-settings:
    ko: "fetch 설정으로 한 번에 받는 양과 지연 시간을 조절할 수 있다."
    en: "Can use the fetch settings to tune fetch size and latency."
  catch-up:
    ko: "컨슈머가 뒤처졌을 때 따라잡는 데 걸리는 시간을 구할 수 있다."
    en: "Can work out how long a consumer that has fallen behind needs to catch up."
questions:
  - id: firewall-for-a-reader
    kind: single-choice
    level: understand
    objective: why-pull
    ask:
      ko: |
        새 통계 서버가 다른 네트워크에 있는 Kafka 토픽을 읽으려고 합니다. 두 네트워크 사이의 방화벽은 모두 막혀 있습니다. 꼭 필요한 것만 연다면, 어느 방향의 연결을 열어 달라고 해야 하나요?
      en: |
        A new statistics server needs to read a Kafka topic in another network. The firewall between the two networks blocks all traffic. If you open only what is strictly necessary, which connections must be allowed?
    choices:
      - text:
          ko: "통계 서버에서 브로커로 가는 연결"
          en: "From the statistics server to the brokers"
        correct: true
        why:
          ko: "컨슈머가 브로커에 연결해 레코드를 달라고 합니다. 레코드는 그 연결의 응답으로 옵니다."
          en: "The consumer connects to a broker and requests records. They come back in the response, over the same connection."
      - text:
          ko: "브로커에서 통계 서버로 가는 연결"
          en: "From the brokers to the statistics server"
        why:
          ko: "브로커가 컨슈머를 찾아가 밀어 보내는 방식(push)이라면 그렇습니다. Kafka의 브로커는 먼저 연결하지 않습니다."
          en: "That would be right if brokers pushed. A Kafka broker never opens a connection to a consumer."
      - text:
          ko: "양쪽 방향의 연결"
          en: "Connections in both directions"
        why:
          ko: "요청과 응답은 컨슈머가 연 연결 하나로 오갑니다."
          en: "Requests and responses both travel over the connection that the consumer opened."
      - text:
          ko: "통계 서버에서 레코드를 보내는 서비스들로 가는 연결"
          en: "From the statistics server to the services that produce the records"
        why:
          ko: "컨슈머는 프로듀서를 알지 못합니다. 둘 다 브로커하고만 통신합니다."
          en: "A consumer knows nothing about the producers. Both talk only to brokers."
    source: https://kafka.apache.org/43/design/design/#push-vs-pull

  - id: slow-consumer
    kind: single-choice
    level: apply
    objective: catch-up
    given:
      inrate: { from: 800, to: 2000, step: 100 }
      outrate: { from: 200, to: 600, step: 50 }
    ask:
      ko: |
        초당 {inrate}건이 들어오는 토픽을 초당 {outrate}건까지 처리하는 컨슈머 하나가 읽고 있습니다.
        10분 동안 이 상태가 이어지면 어떤 일이 일어날까요?
      en: |
        A topic receives {inrate} records a second; its only consumer can process {outrate} a second.
        What happens if this continues for 10 minutes?
    choices:
      - text:
          ko: "컨슈머는 제 속도로 읽고, 읽지 않은 레코드가 늘어납니다."
          en: "The consumer keeps reading at its own pace, and the lag grows."
        correct: true
        why:
          ko: "레코드는 브로커의 로그에 안전하게 남아 있습니다. 보존 기간 안에 따라잡기만 하면 유실되지 않습니다."
          en: "The records are safe in the log. Nothing is lost as long as the consumer catches up within the retention period."
      - text:
          ko: "브로커가 계속 보내서, 컨슈머의 메모리가 가득 찹니다."
          en: "The broker keeps sending, and the consumer's memory fills up."
        why:
          ko: "push 방식에서 생기는 문제입니다. 컨슈머는 요청한 만큼만 받으며 fetch 크기에 상한이 있습니다."
          en: "That is a problem with push. A consumer receives only what it requests, and fetches are limited in size."
      - text:
          ko: "브로커가 프로듀서를 늦추어, 컨슈머의 속도에 맞춥니다."
          en: "The broker slows the producers down to the consumer's pace."
        why:
          ko: "프로듀서와 컨슈머는 로그를 사이에 두고 분리되어 있어서 컨슈머가 느려도 프로듀서는 영향을 받지 않습니다."
          en: "The log decouples them: a slow consumer does not slow producers."
      - text:
          ko: "10분 안에 읽지 못한 레코드는 로그에서 지워집니다."
          en: "Records not read within the 10 minutes are deleted."
        why:
          ko: "로그는 읽었는지와 관계없이 보존 설정에 따라 지워집니다. 기본 보존 기간은 7일입니다."
          en: "Data is removed by retention (7 days by default), not by whether it has been read."
    source: https://kafka.apache.org/43/design/design/#push-vs-pull

  - id: fetch-settings
    kind: matching
    level: apply
    objective: fetch-settings
    ask:
      ko: "컨슈머를 운영하다가 바꾸고 싶은 점이 생겼습니다. 어느 설정의 값을 바꾸면 되는지 연결하세요."
      en: "You want to change how your consumers behave. Match each situation to the setting you would adjust."
    pairs:
      - left: { ko: "한산한 토픽에 레코드가 하나 들어올 때마다 응답이 오간다. 더 모아서 받고 싶다.", en: "On a quiet topic, the broker sends a response for every single record. You want larger batches." }
        right: "`fetch.min.bytes`"
        why:
          ko: "기본값은 1바이트라서 데이터가 조금이라도 있으면 바로 응답합니다. 값을 키우면 모아서 보냅니다."
          en: "The default is 1 byte, so the broker responds as soon as it has any data. A higher value makes it wait for more."
      - left: { ko: "모아서 받게 했더니 밤에는 레코드가 3초씩 늦게 온다. 1초 안에는 받고 싶다.", en: "Now that fetches are batched, records arrive 3 seconds late at night. You need them within one second." }
        right: "`fetch.max.wait.ms`"
        why:
          ko: "모자라도 이 시간이 지나면 있는 만큼 응답합니다. 기본값은 500ms입니다."
          en: "When this time is up, the broker responds with whatever it has. The default is 500 ms."
      - left: { ko: "레코드를 한 번에 너무 많이 받아서, 다 처리하기 전에 그룹에서 빠진다.", en: "The application gets so many records at once that it is removed from the group before it finishes processing them." }
        right: "`max.poll.records`"
        why:
          ko: "기본값은 500건입니다. 이미 받아 둔 레코드를 나누어 반환할 뿐 네트워크로 오가는 양은 그대로입니다."
          en: "The default is 500. It limits how many of the fetched records are returned per call and does not affect network traffic."
    extra:
      - "`auto.commit.interval.ms`"
      - "`heartbeat.interval.ms`"
    source: https://kafka.apache.org/43/configuration/consumer-configs/#consumerconfigs_fetch.min.bytes

  - id: min-bytes-wait
    kind: numeric
    level: apply
    objective: long-poll
    given:
      rate: { pick: [40, 50, 80, 100] }
      need: { pick: [10, 20, 70] }
      wait: { pick: [900, 1000, 1500] }
    require: [ "need * 1000 / rate != rate", "need * 1000 / rate != wait" ]
    ask:
      ko: |
        컨슈머가 읽을 데이터가 하나도 없는 상태에서 fetch 요청을 보냈습니다.
        이후 초당 {rate} KB씩 고르게 데이터가 들어옵니다. `fetch.min.bytes`는 {need} KB에 해당하는 값이고
        `fetch.max.wait.ms={wait:raw}`입니다. 브로커는 요청을 받고 약 몇 ms 뒤에 응답할까요?
      en: |
        A consumer sends a fetch request when there is nothing to read.
        Data then arrives at a steady {rate} KB per second. `fetch.min.bytes` is set to the equivalent of {need} KB, and
        `fetch.max.wait.ms={wait:raw}`. About how many ms after the request does the broker respond?
    answer: min(need * 1000 / rate, wait)
    quantity: time
    unit: ms
    units: { ms: 1, s: 1000 }
    tolerance: 1%
    mistakes:
      - when: wait
        why:
          ko: "`fetch.max.wait.ms`는 상한입니다. 그 전에 `fetch.min.bytes`만큼 모이면 브로커는 바로 응답합니다."
          en: "`fetch.max.wait.ms` is an upper limit. The broker responds earlier if `fetch.min.bytes` of data is available."
      - when: need * 1000 / rate + wait
        why:
          ko: "두 시간을 더하지 않습니다. 두 조건 중 먼저 채워지는 쪽에서 응답합니다."
          en: "The two times do not add up. The broker responds as soon as either condition is met."
    accept:
      - { given: { rate: 50, need: 20, wait: 1000 }, text: "400 ms" }
      - { given: { rate: 50, need: 20, wait: 1000 }, text: "0.4 s" }
      - { given: { rate: 50, need: 70, wait: 900 }, text: "900" }
    reject:
      - { given: { rate: 50, need: 20, wait: 1000 }, text: "1000" }
      - { given: { rate: 50, need: 20, wait: 1000 }, text: "1400" }
    explain:
      ko: "데이터가 `fetch.min.bytes`만큼 모이거나 `fetch.max.wait.ms`가 지나는 것, 둘 중 먼저 일어나는 쪽에서 응답합니다."
      en: "The broker responds when `fetch.min.bytes` of data is available or `fetch.max.wait.ms` has elapsed, whichever comes first."
    solution:
      text:
        ko: "두 조건이 각각 언제 채워지는지 구해 비교합니다."
        en: "Work out when each of the two conditions is met, and compare."
      steps:
        - say: { ko: "{need} KB가 모이는 시간", en: "Time to accumulate {need} KB" }
          name: t
          value: need / rate * 1000
          unit: ms
        - say: { ko: "`fetch.max.wait.ms`와 비교해 이른 쪽", en: "The earlier of that and `fetch.max.wait.ms`" }
          value: min(t, wait)
          unit: ms
    source: https://kafka.apache.org/43/configuration/consumer-configs/#consumerconfigs_fetch.max.wait.ms

  - id: requests-of-a-quiet-night
    kind: numeric
    level: apply
    objective: long-poll
    given:
      wait: { pick: [200, 250, 400, 500, 750, 1500, 2000, 3000, 4000, 5000] }
    ask:
      ko: |
        밤에는 새 레코드가 없는 토픽이 있습니다. 파티션은 하나이고, 컨슈머 하나가 다음 설정으로 기다립니다.

        ```properties
        fetch.min.bytes=1
        fetch.max.wait.ms={wait:raw}
        ```

        이 컨슈머가 밤에 보내는 fetch 요청은 **1분에** 몇 번인가요? (네트워크를 오가는 시간은 무시합니다.)
      en: |
        A topic gets no new records at night. It has a single partition, and one consumer waits for records with these settings.

        ```properties
        fetch.min.bytes=1
        fetch.max.wait.ms={wait:raw}
        ```

        How many fetch requests does this consumer send **in 1 minute** at night? (Ignore network latency.)
    answer: 60000 / wait
    quantity: { of: count-rate, unit: request/min }
    mistakes:
      - when: "0"
        why:
          ko: "브로커가 먼저 알려 주는 일은 없습니다. 빈 응답을 받으면 컨슈머가 다시 요청합니다."
          en: "A broker never notifies the consumer. After each empty response, the consumer sends another request."
      - when: "1"
        why:
          ko: "브로커는 요청 하나를 `fetch.max.wait.ms`까지만 붙들고 있습니다. 그 뒤 빈 응답을 보내면 다음 요청이 옵니다."
          en: "A broker holds a request for at most `fetch.max.wait.ms`. It then sends an empty response, and the next request follows."
      - when: 1000 / wait
        why:
          ko: "1초 동안의 횟수입니다. 1분은 60초입니다."
          en: "That is the number per second. A minute has 60 seconds."
    accept:
      - { given: { wait: 500 }, text: "120" }
      - { given: { wait: 3000 }, text: "20" }
    reject:
      - { given: { wait: 500 }, text: "2" }
      - { given: { wait: 500 }, text: "0" }
    solution:
      text:
        ko: "보낼 레코드가 없으면 브로커는 `fetch.max.wait.ms`만큼 기다렸다가 빈 응답을 보내고, 컨슈머는 곧바로 다시 요청합니다."
        en: "With nothing to return, the broker holds a request for `fetch.max.wait.ms` and then sends an empty response. The consumer immediately sends the next request."
      steps:
        - say: { ko: "1분", en: "One minute" }
          name: m
          value: 60 * 1000
          unit: ms
        - say: { ko: "요청 수", en: "Requests" }
          value: m / wait
    source: https://kafka.apache.org/43/configuration/consumer-configs/#consumerconfigs_fetch.max.wait.ms

  - id: long-poll
    kind: single-choice
    level: understand
    objective: long-poll
    ask:
      ko: |
        단순한 pull 방식은 데이터가 없을 때 컨슈머가 요청과 빈 응답을 쉴 새 없이 반복하는 약점이 있습니다.
        Kafka는 이 문제를 어떻게 해결하나요?
      en: |
        In a naive pull design, a consumer with nothing to read spins in a tight loop of requests and empty responses.
        How does Kafka avoid that?
    choices:
      - text:
          ko: "데이터가 생기거나 시간이 다 될 때까지 응답을 미룹니다."
          en: "The broker holds its response until data arrives or a timeout expires."
        correct: true
        why:
          ko: "long poll이라고 합니다. `fetch.min.bytes`와 `fetch.max.wait.ms`가 이 대기를 조절합니다."
          en: "This is a long poll, tuned by `fetch.min.bytes` and `fetch.max.wait.ms`."
      - text:
          ko: "브로커가 요청을 받지 않고 새 데이터를 보냅니다."
          en: "The broker sends new data without a request."
        why:
          ko: "Kafka 브로커는 컨슈머에게 먼저 데이터를 보내지 않습니다. 항상 요청에 대한 응답으로만 보냅니다."
          en: "A Kafka broker never pushes data to a consumer; it only responds to requests."
      - text:
          ko: "빈 응답을 받을 때마다 컨슈머가 다음 요청을 두 배씩 늦춥니다."
          en: "After each empty response, the consumer doubles the delay before its next request."
        why:
          ko: "그렇게 하면 오래 조용하던 토픽에 데이터가 들어왔을 때 늦게 알아차립니다. Kafka는 브로커 쪽에서 기다립니다."
          en: "The consumer would then be slow to notice new data after a quiet period. Kafka waits on the broker side instead."
      - text:
          ko: "커밋을 받을 때까지 브로커가 다음 요청을 거절합니다."
          en: "The broker rejects the next request until the consumer commits."
        why:
          ko: "커밋과 fetch는 서로 독립적입니다. 커밋하지 않아도 계속 읽을 수 있습니다."
          en: "Commits and fetches are independent: a consumer can keep reading without committing."
    source: https://kafka.apache.org/43/design/design/#push-vs-pull

  - id: batching
    kind: true-false
    level: understand
    objective: why-pull
    ask:
      ko: |
        pull 방식에서는 뒤처져 있던 컨슈머가 현재 위치 뒤에 쌓인 레코드를 (설정한 최대 크기까지) 한 번에 묶어서 받아 갈 수 있습니다.
      en: |
        With pull, a consumer that has fallen behind can fetch the records after its position in one large batch (up to a configured size).
    answer: true
    why:
      "true":
        ko: "컨슈머가 받을 준비가 되었을 때 요청하므로, 따로 지연을 늘리지 않고도 큰 배치로 보낼 수 있습니다."
        en: "The consumer fetches when it is ready, so it gets large batches without added latency."
      "false":
        ko: "push에서는 지금 보낼지 더 모을지 브로커가 추측해야 하지만, pull에서는 쌓인 만큼 한꺼번에 가져갈 수 있습니다."
        en: "With push, the broker must guess whether to send now or wait for more. With pull, the consumer can fetch whatever has accumulated in one go."
    source: https://kafka.apache.org/43/design/design/#push-vs-pull

  - id: catch-up-time
    kind: numeric
    level: apply
    objective: catch-up
    given:
      backlog: { from: 60000, to: 600000, step: 60000 }
      inrate: { pick: [200, 300, 500] }
      outrate: { pick: [700, 800, 1000] }
    require: [ "backlog / (outrate - inrate) != outrate", "backlog / (outrate - inrate) != inrate" ]
    ask:
      ko: |
        장애로 멈췄던 컨슈머를 다시 시작했습니다. 밀린 레코드는 {backlog}건이고 지금도 초당 {inrate}건이 들어옵니다.
        컨슈머가 초당 {outrate}건을 처리한다면 밀린 레코드를 모두 따라잡는 데 **몇 초**가 걸리나요?
      en: |
        A consumer is restarted after an outage. It has a backlog of {backlog} records, and {inrate} more arrive every second.
        It processes {outrate} per second. **How many seconds** does it take to catch up?
    answer: backlog / (outrate - inrate)
    quantity: time
    unit: s
    units: { s: 1, sec: 1, seconds: 1, 초: 1, 분: 60, min: 60 }
    tolerance: 1%
    mistakes:
      - when: backlog / outrate
        credit: 0.3
        why:
          ko: "따라잡는 동안에도 새 레코드가 들어옵니다. 줄어드는 속도는 처리 속도에서 유입 속도를 뺀 값입니다."
          en: "Records keep arriving in the meantime, so the backlog shrinks at the processing rate minus the incoming rate."
      - when: backlog / (outrate + inrate)
        why:
          ko: "유입은 밀린 양을 늘리므로 더하지 않고 빼야 합니다."
          en: "Incoming records add to the backlog, so subtract their rate instead of adding it."
    accept:
      - { given: { backlog: 60000, inrate: 200, outrate: 800 }, text: "100" }
      - { given: { backlog: 120000, inrate: 300, outrate: 700 }, text: "300초" }
      - { given: { backlog: 120000, inrate: 300, outrate: 700 }, text: "5 min" }
    reject:
      - { given: { backlog: 60000, inrate: 200, outrate: 800 }, text: "75" }
      - { given: { backlog: 60000, inrate: 200, outrate: 800 }, text: "60" }
    solution:
      text:
        ko: "따라잡는 동안에도 새 레코드가 들어오므로, 밀린 양은 두 속도의 차이만큼씩 줄어듭니다."
        en: "New records keep arriving while the consumer catches up, so the backlog shrinks by the difference between the two rates."
      steps:
        - say: { ko: "1초에 줄어드는 건수", en: "Backlog cleared per second" }
          name: n
          value: outrate - inrate
        - say: { ko: "걸리는 시간(초)", en: "Seconds needed" }
          value: backlog / n
    source: https://kafka.apache.org/43/design/design/#push-vs-pull

  - id: pull-round-trip
    kind: ordering
    level: understand
    objective: long-poll
    scoring: adjacent-pairs
    ask:
      ko: "읽을 레코드가 없던 파티션에, 컨슈머의 요청이 도착한 때부터 0.1초마다 1,000바이트씩 들어옵니다. 컨슈머마다 설정이 다릅니다. 브로커의 응답을 **먼저** 받는 것부터 놓으세요."
      en: "A partition has no new records. From the moment a consumer's request arrives, 1,000 bytes are produced every 0.1 seconds. Order these consumer configurations, starting with the one that gets a response **first**."
    items:
      - text: "`fetch.min.bytes=1`, `fetch.max.wait.ms=500`"
        why:
          ko: "0.1초입니다. 데이터가 조금이라도 생기면 바로 응답합니다."
          en: "It takes 0.1 seconds. The broker responds as soon as there is any data."
      - text: "`fetch.min.bytes=50000`, `fetch.max.wait.ms=250`"
        why:
          ko: "0.25초입니다. 50,000바이트는 아직 멀었지만, 시간이 다 되어 있는 만큼 보냅니다."
          en: "It takes 0.25 seconds. The broker has far fewer than 50,000 bytes, but the time is up, so it sends what it has."
      - text: "`fetch.min.bytes=4000`, `fetch.max.wait.ms=1000`"
        why:
          ko: "0.4초입니다. 시간이 남았어도 4,000바이트가 모이면 응답합니다."
          en: "It takes 0.4 seconds. Once there are 4,000 bytes, the broker does not wait any longer."
      - text: "`fetch.min.bytes=10000`, `fetch.max.wait.ms=600`"
        why:
          ko: "0.6초입니다. 10,000바이트는 1초 뒤에야 모이므로 시간이 먼저 다 됩니다."
          en: "It takes 0.6 seconds. Accumulating 10,000 bytes would take 1 second, so the time runs out first."
    source: https://kafka.apache.org/43/configuration/consumer-configs/#consumerconfigs_fetch.min.bytes

  - id: gather-data
    kind: config
    level: apply
    objective: fetch-settings
    ask:
      ko: |
        메시지가 조금씩 자주 들어오는 토픽이라 작은 fetch 응답이 너무 많이 오갑니다.
        데이터가 **65536바이트** 모이면 응답하고, 모이지 않더라도 **1초**가 지나면 응답하도록 하는 컨슈머 설정 두 줄을 작성하세요.
      en: |
        Messages trickle into a topic, which results in too many small fetch responses.
        Write the two consumer settings that make the broker respond once it has **65536 bytes**, or after **1 second** at the latest.
    answers:
      - |
        fetch.min.bytes=65536
        fetch.max.wait.ms=1000
    scoring: per-line
    mistakes:
      - when: { has: fetch.max.bytes }
        why:
          ko: "`fetch.max.bytes`는 응답 크기의 상한입니다. 최소로 모을 양은 `fetch.min.bytes`로 정합니다."
          en: "`fetch.max.bytes` caps the size of a response. The minimum amount to wait for is `fetch.min.bytes`."
      - when: { key: fetch.max.wait.ms, value: "1" }
        why:
          ko: "이름 끝의 `ms`는 밀리초입니다. 1초는 1000입니다."
          en: "The `ms` suffix means milliseconds: one second is 1000."
      - when: { has: linger.ms }
        why:
          ko: "`linger.ms`는 프로듀서가 배치를 모으는 시간입니다. 컨슈머에서는 `fetch.max.wait.ms`를 씁니다."
          en: "`linger.ms` is how long a producer waits to fill a batch. A consumer uses `fetch.max.wait.ms`."
    accept:
      - |
        fetch.max.wait.ms = 1000
        fetch.min.bytes = 65536
    reject:
      - |
        fetch.min.bytes=65536
        linger.ms=1000
      - |
        fetch.max.bytes=65536
        fetch.max.wait.ms=1000
      - |
        fetch.min.bytes=65536
        fetch.max.wait.ms=1
    explain:
      ko: "요청 수가 줄어 처리량은 좋아지지만, 메시지가 적을 때 최대 1초까지 늦게 도착합니다."
      en: "Fewer requests mean better throughput, but with little traffic messages may arrive up to 1 second later."
    solution:
      text:
        ko: "모을 양은 바이트 단위로 `fetch.min.bytes=65536`, 기다릴 한도는 밀리초 단위로 `fetch.max.wait.ms=1000`에 적습니다."
        en: "The minimum amount is in bytes: `fetch.min.bytes=65536`. The time limit is in milliseconds: `fetch.max.wait.ms=1000`."
    source: https://kafka.apache.org/43/configuration/consumer-configs/#consumerconfigs_fetch.min.bytes

  - id: push-problems
    kind: multiple-choice
    level: analyse
    objective: why-pull
    scoring: all-or-nothing
    ask:
      ko: |
        팀에서 "브로커가 메시지를 바로 밀어 주는 push가 더 단순하지 않나요?"라는 의견이 나왔습니다.
        push 방식을 택할 때 실제로 감수해야 하는 문제를 모두 고르세요.
      en: |
        A teammate asks: "Wouldn't it be simpler if the broker pushed messages straight away?"
        Select all the real drawbacks of a push design.
    choices:
      - text:
          ko: "브로커가 처리 속도보다 빠르게 보내면 컨슈머가 감당하지 못합니다."
          en: "Consumers are overwhelmed when the broker sends faster than they can process."
        correct: true
        why:
          ko: "전송 속도를 브로커가 정하기 때문입니다. Kafka 설계 문서는 이를 서비스 거부 공격에 빗댑니다."
          en: "With push, the broker sets the rate. Kafka's design documentation likens this to a denial-of-service attack."
      - text:
          ko: "바로 보낼지 모아서 보낼지를 브로커가 컨슈머의 상태를 모른 채 정해야 합니다."
          en: "The broker must choose between sending now and batching without knowing the consumer's state."
        correct: true
        why:
          ko: "지연을 줄이려고 하나씩 보내면 결국 받는 쪽 버퍼에 쌓여서 낭비가 됩니다."
          en: "Sending one at a time for low latency only fills the receiver's buffer, which is wasteful."
      - text:
          ko: "성능이 제각각인 컨슈머에게 알맞은 속도를 하나로 정하기 어렵습니다."
          en: "No single rate suits consumers of different speeds."
        correct: true
        why:
          ko: "실시간 알림과 야간 배치가 같은 토픽을 읽는 경우를 떠올려 보세요."
          en: "Think of a real-time alerting service and a nightly batch job that read the same topic."
      - text:
          ko: "메시지를 디스크에 저장할 수 없어 브로커가 재시작하면 모두 사라집니다."
          en: "Messages cannot be stored on disk, so they are all lost when the broker restarts."
        why:
          ko: "저장 방식과 전달 방식은 별개입니다. 디스크에 저장하는 push 시스템도 많습니다."
          en: "Storage and delivery are separate concerns; many push systems store messages on disk."
      - text:
          ko: "한 토픽을 두 종류 이상의 컨슈머가 구독하도록 만들 수 없습니다."
          en: "A topic cannot have more than one kind of subscriber."
        why:
          ko: "push 시스템에서도 여러 구독자에게 같은 메시지를 보낼 수 있습니다."
          en: "A push system can send the same message to several subscribers too."
    source: https://kafka.apache.org/43/design/design/#push-vs-pull

  - id: who-moves-data
    kind: cloze
    level: recall
    objective: why-pull
    ask:
      ko: "Kafka에서 데이터가 이동하는 방향에 맞게 빈칸을 채우세요."
      en: "Fill in the blanks to describe how data moves in Kafka."
    text:
      ko: |
        프로듀서는 브로커로 데이터를 [[in]] 하고, 컨슈머는 브로커에서 데이터를 [[out]] 합니다.
        읽는 속도는 [[pace]] 쪽에서 정하며, 어디부터 읽을지는 요청에 담긴 [[where]] 값으로 알립니다.
      en: |
        Producers [[in]] data to the broker, and consumers [[out]] data from it.
        The pace of reading is set by the [[pace]], and each request specifies the [[where]] to start from.
    blanks:
      in:
        choices: [ push, pull ]
        answer: push
        why:
          ko: "프로듀서는 보낼 데이터가 생기면 브로커로 보냅니다."
          en: "A producer sends data to the broker whenever it has something to send."
      out:
        choices: [ push, pull ]
        answer: pull
        why:
          ko: "컨슈머는 fetch 요청을 보내 가져옵니다."
          en: "A consumer retrieves data by sending fetch requests."
      pace:
        choices: [ broker, consumer, controller ]
        answer: consumer
        why:
          ko: "컨슈머가 `poll()`을 호출하는 만큼만 데이터를 받습니다."
          en: "It receives only as much as it polls for."
      where:
        choices: [ offset, timestamp, key ]
        answer: offset
        why:
          ko: "파티션 안에서 다음에 읽을 오프셋을 요청에 담습니다."
          en: "The request carries the next offset to read within the partition."
    accept:
      - { in: push, out: pull, pace: consumer, where: offset }
    reject:
      - { in: pull, out: push, pace: consumer, where: offset }
    source: https://kafka.apache.org/43/design/design/#push-vs-pull

  - id: poll-records-and-network
    kind: single-choice
    level: analyse
    objective: fetch-settings
    ask:
      ko: |
        네트워크 사용량을 줄이려고 컨슈머 설정을 다음과 같이 바꾸었습니다.

        ```diff
        -max.poll.records=500
        +max.poll.records=10
         fetch.min.bytes=1
        ```

        그런데 브로커에서 받는 데이터의 양은 거의 그대로입니다. 이유는 무엇일까요?
      en: |
        To reduce network traffic, someone changed a consumer's settings as follows.

        ```diff
        -max.poll.records=500
        +max.poll.records=10
         fetch.min.bytes=1
        ```

        The amount of data received from the brokers hardly changed. Why?
    choices:
      - text:
          ko: "이미 받아 둔 레코드를 `poll()`이 10건씩 나누어 줄 뿐이기 때문입니다."
          en: "`poll()` just returns the records already fetched, 10 at a time."
        correct: true
        why:
          ko: "`max.poll.records`는 이미 받은 레코드를 나누는 크기입니다. fetch 크기는 `fetch.max.bytes`, `max.partition.fetch.bytes`로 조절합니다."
          en: "`max.poll.records` only limits how many of the fetched records each call returns. Fetch size is controlled by `fetch.max.bytes` and `max.partition.fetch.bytes`."
      - text:
          ko: "브로커가 허용하는 최솟값이 500이라서 10으로 낮춘 값이 무시되기 때문입니다."
          en: "The broker enforces a minimum of 500, so the value of 10 is ignored."
        why:
          ko: "`max.poll.records`는 클라이언트에서만 쓰이며 1 이상이면 됩니다. 브로커는 이 값을 알지 못합니다."
          en: "`max.poll.records` is a client-side setting and can be as low as 1; the broker never sees it."
      - text:
          ko: "낮춘 값이 다음 리밸런스가 끝난 뒤부터 적용되기 때문입니다."
          en: "A lower value takes effect only after the next rebalance."
        why:
          ko: "컨슈머를 만들 때 읽는 설정입니다. 리밸런스와는 관계가 없습니다."
          en: "It is read when the consumer is created and has nothing to do with rebalances."
      - text:
          ko: "한 번에 10건만 읽으면 나머지 490건을 매번 다시 전송받기 때문입니다."
          en: "After 10 are read, the other 490 are sent again each time."
        why:
          ko: "아직 반환하지 않은 레코드는 컨슈머가 보관하고 있어 다시 받지 않습니다."
          en: "The consumer buffers the records it has not returned yet and does not fetch them again."
    source: https://kafka.apache.org/43/configuration/consumer-configs/#consumerconfigs_max.poll.records

  - id: twenty-of-five-hundred
    kind: true-false
    level: understand
    objective: fetch-settings
    ask:
      ko: |
        도서관의 반납 기록을 읽는 컨슈머의 설정입니다.

        ```properties
        max.poll.records=500
        fetch.min.bytes=1
        ```

        읽지 않은 레코드가 20건뿐이면, `poll()`은 500건이 모이기를 기다리지 않고 20건을 반환합니다.
      en: |
        A consumer that reads a library's book returns has these settings.

        ```properties
        max.poll.records=500
        fetch.min.bytes=1
        ```

        If there are only 20 unread records, `poll()` returns those 20 without waiting for 500.
    answer: true
    why:
      "true":
        ko: "`max.poll.records`는 한 번에 반환하는 **최대** 건수입니다. 그만큼 모으라는 뜻이 아닙니다."
        en: "`max.poll.records` is the **maximum** number of records returned per call, not a number to wait for."
      "false":
        ko: "모으며 기다리게 하는 설정은 `fetch.min.bytes`인데, 여기서는 1바이트만 있어도 응답합니다."
        en: "The setting that causes waiting is `fetch.min.bytes`, and here a single byte is enough."
    source: https://kafka.apache.org/43/configuration/consumer-configs/#consumerconfigs_max.poll.records

  - id: why-pull
    kind: single-choice
    level: understand
    objective: why-pull
    retired: true
    ask:
      ko: |
        Kafka가 브로커에서 컨슈머로 밀어 보내는 push 대신 컨슈머가 가져가는 pull을 선택한 가장 큰 이유는 무엇인가요?
      en: |
        What is the main reason that Kafka lets consumers pull instead of having the broker push?
    choices:
      - text:
          ko: "컨슈머마다 자기가 감당할 수 있는 속도로 읽습니다."
          en: "Each consumer reads at a rate that it can handle."
        correct: true
        why:
          ko: "push에서는 브로커가 전송 속도를 정하므로 느린 컨슈머가 밀려드는 데이터에 눌립니다. pull에서는 느린 컨슈머가 뒤처졌다가 나중에 따라잡습니다."
          en: "With push the broker sets the rate and swamps slow consumers. With pull a slow one falls behind and catches up later."
      - text:
          ko: "브로커가 컨슈머마다 읽은 위치를 메시지 단위로 추적할 수 있습니다."
          en: "The broker can track per message what each consumer has read."
        why:
          ko: "반대입니다. Kafka 컨슈머는 파티션마다 숫자 하나(오프셋)만으로 위치를 나타내며, 메시지별 상태를 두지 않습니다."
          en: "Quite the opposite: a consumer's position is a single number per partition, with no per-message state."
      - text:
          ko: "새 메시지가 컨슈머에 도착하는 시간이 push보다 항상 짧아집니다."
          en: "New messages always reach the consumer sooner than with push."
        why:
          ko: "지연 시간만 보면 push가 유리할 수 있습니다. Kafka는 long poll로 그 차이를 줄입니다."
          en: "Push can have lower latency. Kafka narrows the gap with long polling."
      - text:
          ko: "컨슈머가 브로커에 연결을 열어 두지 않아도 메시지를 받을 수 있습니다."
          en: "A consumer receives messages without an open connection to the broker."
        why:
          ko: "pull에서도 컨슈머는 브로커에 연결해서 fetch 요청을 계속 보냅니다."
          en: "A pulling consumer is connected too: it keeps sending fetch requests."
    source: https://kafka.apache.org/43/design/design/#push-vs-pull

  - id: not-enough-data
    kind: single-choice
    level: apply
    objective: long-poll
    retired: true
    ask:
      ko: |
        컨슈머의 설정입니다.

        ```properties
        fetch.min.bytes=100000
        fetch.max.wait.ms=500
        ```

        fetch 요청이 도착했을 때 읽지 않은 데이터는 20,000바이트뿐이고 새 데이터는 들어오지 않습니다. 브로커는 어떻게 응답하나요?
      en: |
        A consumer has these settings.

        ```properties
        fetch.min.bytes=100000
        fetch.max.wait.ms=500
        ```

        When its fetch request arrives, only 20,000 bytes are unread, and no new data comes in. What does the broker do?
    choices:
      - text:
          ko: "500ms를 기다린 뒤 20,000바이트를 보냅니다."
          en: "It waits 500 ms, then sends the 20,000 bytes."
        correct: true
        why:
          ko: "최소 크기를 채우지 못해도 최대 대기 시간이 지나면 있는 만큼 보냅니다."
          en: "When the wait is over, the broker sends what it has, even if the minimum was not reached."
      - text:
          ko: "500ms를 기다린 뒤 빈 응답을 보내고 데이터는 다음 요청으로 미룹니다."
          en: "It waits 500 ms, then sends an empty response and keeps the data for the next request."
        why:
          ko: "이미 있는 데이터를 감추지는 않습니다. 대기 시간이 끝나면 있는 만큼 보냅니다."
          en: "Once the wait is over, the broker never holds back available data."
      - text:
          ko: "100,000바이트가 모일 때까지 시간 제한 없이 기다립니다."
          en: "It waits indefinitely until 100,000 bytes are available."
        why:
          ko: "`fetch.max.wait.ms`가 바로 이 대기에 상한을 두는 설정입니다."
          en: "`fetch.max.wait.ms` exists to limit this wait."
      - text:
          ko: "데이터가 있으므로 20,000바이트를 곧바로 보냅니다."
          en: "There is data, so it sends the 20,000 bytes at once."
        why:
          ko: "`fetch.min.bytes`가 기본값 1일 때의 동작입니다. 여기서는 100,000바이트를 기다립니다."
          en: "That is the behaviour with the default `fetch.min.bytes` of 1. Here the broker waits for 100,000 bytes."
    source: https://kafka.apache.org/43/configuration/consumer-configs/#consumerconfigs_fetch.min.bytes

  - id: lower-bound-setting
    kind: short-text
    level: apply
    objective: fetch-settings
    retired: true
    ask:
      ko: |
        새 레코드가 하나만 들어오면 컨슈머가 10초 뒤에야 받습니다. 브로커가 **1 MB를 모으며 기다리게 한 설정**의 이름을 쓰세요.

        ```properties
        fetch.max.bytes=52428800
        fetch.min.bytes=1048576
        fetch.max.wait.ms=10000
        max.partition.fetch.bytes=1048576
        ```
      en: |
        When a single record arrives, the consumer receives it 10 seconds later. Which setting makes the broker **wait until it has 1 MB**? Enter its name.

        ```properties
        fetch.max.bytes=52428800
        fetch.min.bytes=1048576
        fetch.max.wait.ms=10000
        max.partition.fetch.bytes=1048576
        ```
    answers: [ "fetch.min.bytes" ]
    mistakes:
      - when: [ "fetch.max.bytes", "max.partition.fetch.bytes" ]
        why:
          ko: "이 설정은 응답 크기의 상한입니다. 하한은 `fetch.min.bytes`입니다."
          en: "That is an upper limit. The lower limit is `fetch.min.bytes`."
      - when: [ "batch.size" ]
        why:
          ko: "`batch.size`는 프로듀서가 배치를 모을 때 쓰는 설정입니다."
          en: "`batch.size` is a producer setting that controls the size of its batches."
    accept: [ "fetch.min.bytes", "FETCH.MIN.BYTES", "fetch.min.bytes=1048576" ]
    reject: [ "fetch.max.bytes", "batch.size", "min.bytes" ]
    solution:
      text:
        ko: "브로커를 기다리게 하는 것은 응답 크기의 **하한**인 `fetch.min.bytes`입니다. `fetch.max.bytes`와 `max.partition.fetch.bytes`는 상한이라서 기다리게 하지 않습니다."
        en: "The broker waits because of the **lower** limit on the response size, `fetch.min.bytes`. `fetch.max.bytes` and `max.partition.fetch.bytes` are upper limits and never cause a wait."
    source: https://kafka.apache.org/43/configuration/consumer-configs/#consumerconfigs_fetch.min.bytes
