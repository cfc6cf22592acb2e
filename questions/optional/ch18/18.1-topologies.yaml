# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "18.1"
objectives:
  library:
    ko: "Streams 애플리케이션이 어디서 실행되고 `application.id`가 무엇을 정하는지 설명할 수 있다."
    en: "Can explain where a Streams application runs and what `application.id` determines."
  serdes:
    ko: "결과의 타입에 맞는 Serde를 고를 수 있다."
    en: "Can choose the serde that matches the type of a result."
  tasks:
    ko: "파티션 수로 태스크 수와 확장의 한계를 구할 수 있다."
    en: "Can work out the number of tasks, and the limit of scaling, from the partitions."
  repartition: { ko: "리파티션이 일어나는 연산을 찾을 수 있다.", en: "Can find the operations that cause repartitioning." }
  state:
    ko: "상태가 어디에 저장되고 어떻게 복구되는지 설명할 수 있다."
    en: "Can explain where state is kept and how it is restored."
questions:
  - id: where-it-runs
    kind: single-choice
    level: understand
    objective: library
    ask:
      ko: "Kafka Streams의 `filter`에 무거운 정규식을 넣었습니다. 이 정규식은 어디의 CPU를 쓰나요?"
      en: "You put an expensive regular expression into a Kafka Streams `filter`. Whose CPU evaluates it?"
    choices:
      - text: { ko: "애플리케이션을 실행한 서버", en: "The server of the application" }
        correct: true
        why:
          ko: "Streams는 라이브러리이므로 연산은 애플리케이션의 JVM에서 실행됩니다."
          en: "Streams is a library, so its operations run in the application's JVM."
      - text: { ko: "입력 파티션의 리더가 있는 브로커", en: "The broker that leads the input partition" }
        why:
          ko: "브로커는 레코드를 내어 줄 뿐, 토폴로지를 실행하지 않습니다."
          en: "A broker serves records. It does not run topologies."
      - text: { ko: "그룹의 코디네이터", en: "The coordinator of the group" }
        why:
          ko: "코디네이터는 멤버와 커밋된 오프셋을 관리합니다."
          en: "The coordinator manages members and committed offsets."
      - text: { ko: "레코드를 보낸 프로듀서", en: "The producer that sent the record" }
        why:
          ko: "프로듀서는 누가 어떤 조건으로 읽는지 모릅니다."
          en: "A producer does not know who reads its records, or with what filter."
    source: https://kafka.apache.org/43/streams/core-concepts/

  - id: renamed-application
    kind: single-choice
    level: analyse
    objective: library
    ask:
      ko: |
        상품별 판매 건수를 세던 Streams 애플리케이션을 아래처럼 바꿔 배포했습니다. 나머지는 기본 설정입니다. 어떻게 동작하나요?

        ```text
        - application.id=sales
        + application.id=sales-new
        ```
      en: |
        A Streams application counts sales per product. You deploy it with this change, and otherwise default settings. What does it do?

        ```text
        - application.id=sales
        + application.id=sales-new
        ```
    choices:
      - text: { ko: "빈 상태에서 입력의 처음부터 셉니다.", en: "It starts with empty state and reads its input from the beginning." }
        correct: true
        why:
          ko: "그룹과 내부 토픽이 모두 새것이고, Streams는 커밋이 없으면 처음부터 읽습니다."
          en: "The group and the internal topics are new, and without a commit Streams reads from the beginning."
      - text:
          ko: "빈 상태에서 새로 들어오는 레코드부터 셉니다."
          en: "It starts with empty state and reads newly arriving records."
        why:
          ko: "일반 컨슈머와 Streams는 `auto.offset.reset`의 기본값이 다릅니다."
          en: "Streams and a plain consumer have different defaults for `auto.offset.reset`."
      - text: { ko: "기존 건수에 이어서 멈춘 위치부터 셉니다.", en: "It keeps its counts and resumes where it stopped." }
        why:
          ko: "커밋된 오프셋은 예전 이름의 그룹에 속합니다."
          en: "The committed offsets belong to the group with the old name."
      - text: { ko: "기존 건수에 입력 전체를 다시 더합니다.", en: "It keeps its counts and adds the whole input again." }
        why:
          ko: "기존 건수는 예전 이름으로 시작하는 내부 토픽에 있습니다."
          en: "The old counts are in an internal topic that starts with the old name."
    source: https://kafka.apache.org/43/streams/core-concepts/

  - id: long-as-string
    kind: single-choice
    level: analyse
    objective: serdes
    ask:
      ko: |
        키와 값의 기본 Serde가 문자열용입니다. `counts`는 `KStream<String, Long>`이고, 아래 코드는 첫 결과를 쓸 때 `ClassCastException`으로 멈춥니다. 어떻게 고치나요?

        ```java
        counts.mapValues(count -> count * 2)
              .to("points");
        ```
      en: |
        The default key and value serdes are for strings, and `counts` is a `KStream<String, Long>`. This code stops with a `ClassCastException` at its first result. What fixes it?

        ```java
        counts.mapValues(count -> count * 2)
              .to("points");
        ```
    choices:
      - text:
          ko: "`to`에 `Produced.valueSerde(Serdes.Long())`을 넘깁니다."
          en: "Pass `Produced.valueSerde(Serdes.Long())` to `to`."
        correct: true
        why:
          ko: "`mapValues` 뒤에는 기본 Serde가 쓰이므로 값의 Serde를 직접 지정합니다."
          en: "After `mapValues` the default serde applies, so the value needs an explicit one."
      - text:
          ko: "`to`에 `Produced.keySerde(Serdes.Long())`을 넘깁니다."
          en: "Pass `Produced.keySerde(Serdes.Long())` to `to`."
        why: { ko: "키는 여전히 문자열입니다.", en: "The key is still a string." }
      - text:
          ko: "`points`를 읽는 컨슈머에 `LongDeserializer`를 지정해 다시 실행합니다."
          en: "Restart the consumer of `points` with `LongDeserializer`."
        why:
          ko: "예외는 레코드가 토픽에 도착하기 전에 납니다."
          en: "The exception occurs before the record reaches the topic."
      - text:
          ko: "`points`를 숫자 타입의 토픽으로 다시 만듭니다."
          en: "Recreate `points` as a topic of a numeric type."
        why: { ko: "토픽에는 타입이 없고 바이트만 저장됩니다.", en: "Topics have no type. They store bytes." }
    source: https://kafka.apache.org/43/streams/developer-guide/datatypes/

  - id: invisible-count
    kind: true-false
    level: understand
    objective: serdes
    ask:
      ko: "`Serdes.Long()`으로 쓴 건수가 기본 설정의 콘솔 컨슈머에서 빈칸이나 깨진 글자로 보입니다. 그래도 토픽에는 올바른 값이 들어 있을 수 있습니다."
      en: "Counts written with `Serdes.Long()` look blank or garbled in a console consumer with default settings. The topic may still hold the right values."
    answer: true
    why:
      "true":
        ko: "값은 글자가 아니라 8바이트 정수입니다. `LongDeserializer`로 읽으면 숫자가 보입니다."
        en: "The value is an 8-byte integer, not text. `LongDeserializer` shows the number."
      "false":
        ko: "콘솔 컨슈머는 바이트를 그대로 출력합니다. 숫자 6과 글자 \"6\"은 바이트가 다릅니다."
        en: "The console consumer prints raw bytes. The number 6 and the text \"6\" are different bytes."
    source: https://kafka.apache.org/43/streams/developer-guide/datatypes/

  - id: threads-without-a-task
    kind: numeric
    level: apply
    objective: tasks
    given:
      p: { pick: [4, 5, 7] }
      t: { pick: [3, 4] }
      n: { pick: [3, 4, 5] }
    ask:
      ko: "파티션이 {p}개인 토픽을 읽어 `filter`만 하고 내보내는 애플리케이션입니다. `num.stream.threads={t}`로 인스턴스 {n}개를 실행하면 태스크를 받지 못하는 스레드는 모두 몇 개인가요?"
      en: "An application reads a topic with {p} partitions, applies a `filter` and writes the result. You run {n} instances with `num.stream.threads={t}`. How many threads get no task in total?"
    answer: n * t - p
    quantity: { of: count, unit: thread }
    mistakes:
      - when: 0
        why: { ko: "태스크 하나를 여러 스레드가 나누어 처리하지는 않습니다.", en: "Threads do not share a task." }
      - when: n * t
        why:
          ko: "전체 스레드 수입니다. 그중 일부는 태스크를 받습니다."
          en: "That is all the threads. Some of them get a task."
    accept: [ { given: { p: 5, t: 3, n: 3 }, text: "4" } ]
    reject: [ { given: { p: 5, t: 3, n: 3 }, text: "9" } ]
    solution:
      text:
        ko: "태스크는 입력 파티션마다 하나이고, 스레드 하나에서만 실행됩니다."
        en: "There is one task per input partition, and each runs on one thread."
      steps:
        - say: { ko: "전체 스레드", en: "All threads" }
          name: threads
          value: n * t
        - say: { ko: "태스크가 없는 스레드", en: "Threads without a task" }
          value: threads - p
    source: https://kafka.apache.org/43/streams/architecture/

  - id: one-busy-task
    kind: single-choice
    level: apply
    objective: tasks
    ask:
      ko: "입력 파티션이 1개인 Streams 애플리케이션이 `mapValues`의 계산 때문에 밀립니다. 키는 다양하고, 인스턴스를 4개로 늘려도 하나만 일합니다. 무엇을 늘려야 하나요?"
      en: "A Streams application with 1 input partition falls behind because of a calculation in `mapValues`. There are many keys, but with 4 instances only one is busy. What do you need more of?"
    choices:
      - text: { ko: "입력 토픽의 파티션", en: "Input partitions" }
        correct: true
        why:
          ko: "태스크 수는 입력 파티션 수를 따릅니다."
          en: "The number of tasks follows the number of input partitions."
      - text: { ko: "인스턴스마다 실행하는 스레드", en: "Threads in each instance" }
        why: { ko: "지금도 태스크가 없는 스레드가 남아 있습니다.", en: "Some threads already have no task." }
      - text: { ko: "출력 토픽의 파티션", en: "Output partitions" }
        why:
          ko: "결과를 어디에 쓰는지는 태스크 수와 무관합니다."
          en: "Where results go has no effect on the number of tasks."
      - text: { ko: "입력 토픽의 복제본", en: "Input replicas" }
        why:
          ko: "복제본은 같은 레코드의 사본이라 일을 나누지 못합니다."
          en: "Replicas are copies of the same records and do not divide the work."
    source: https://kafka.apache.org/43/streams/architecture/

  - id: which-repartition
    kind: multiple-choice
    level: apply
    objective: repartition
    ask:
      ko: "토픽에서 바로 읽은 `KStream`에 이어 쓸 때 리파티션 토픽이 생기는 코드를 모두 고르세요."
      en: "Each chain is applied to a `KStream` read straight from a topic. Select all that create a repartition topic."
    scoring: right-minus-wrong
    choices:
      - text: "`selectKey(…).groupByKey().count()`"
        correct: true
        why:
          ko: "새 키가 같은 레코드를 한 태스크에 모아야 합니다."
          en: "Records with the same new key must reach one task."
      - text: "`groupBy(…).count()`"
        correct: true
        why: { ko: "`groupBy`는 새 키를 고른 뒤 묶습니다.", en: "`groupBy` picks a new key before it groups." }
      - text: "`filter(…).groupByKey().count()`"
        why: { ko: "`filter`는 키를 바꿀 수 없습니다.", en: "`filter` cannot change the key." }
      - text: "`selectKey(…).to(…)`"
        why: { ko: "키는 바뀌지만 뒤에 집계나 조인이 없습니다.", en: "The key changes, but no aggregation or join follows." }
      - text: "`map(…).groupByKey().count()`"
        correct: true
        why:
          ko: "`map`은 키를 바꿀 수 있으므로, 실제로 바꾸지 않아도 집계 전에 리파티션합니다."
          en: "`map` can change the key, so Streams repartitions before the aggregation even if it does not."
    source: https://kafka.apache.org/43/streams/developer-guide/dsl-api/

  - id: needless-round-trip
    kind: single-choice
    level: analyse
    objective: repartition
    ask:
      ko: |
        키를 그대로 두는데도 이 코드는 리파티션 토픽을 만듭니다. 같은 결과를 내면서 그 토픽을 없애려면 어떻게 하나요?

        ```java
        words.map((k, v) -> KeyValue.pair(k, v.trim()))
             .groupByKey()
             .reduce(String::concat);
        ```
      en: |
        This code keeps the key, yet it creates a repartition topic. How do you get the same result without that topic?

        ```java
        words.map((k, v) -> KeyValue.pair(k, v.trim()))
             .groupByKey()
             .reduce(String::concat);
        ```
    choices:
      - text: { ko: "`map` 대신 `mapValues`를 씁니다.", en: "Use `mapValues` instead of `map`." }
        correct: true
        why:
          ko: "키를 바꿀 수 없는 연산 뒤에는 리파티션이 필요 없습니다."
          en: "An operation that cannot change the key needs no repartitioning."
      - text: { ko: "`groupByKey` 대신 `groupBy`를 씁니다.", en: "Use `groupBy` instead of `groupByKey`." }
        why: { ko: "`groupBy`도 키를 바꿀 수 있는 연산입니다.", en: "`groupBy` can change the key too." }
      - text: { ko: "인스턴스를 하나로 줄입니다.", en: "Run a single instance." }
        why: { ko: "토폴로지는 인스턴스 수와 관계없이 같습니다.", en: "The topology is the same for any number of instances." }
      - text:
          ko: "`map` 뒤에 `selectKey`로 원래 키를 지정합니다."
          en: "Set the original key with `selectKey` after `map`."
        why:
          ko: "Streams는 람다가 돌려주는 키가 아니라 연산의 종류를 봅니다."
          en: "Streams looks at the kind of operation, not at the key that a lambda returns."
    source: https://kafka.apache.org/43/streams/developer-guide/dsl-api/

  - id: name-of-the-backup
    kind: short-text
    level: apply
    objective: state
    given:
      app: { pick: [cafe, kiosk, bakery] }
      store: { pick: [cups, visits, coupons] }
    ask:
      ko: |
        `application.id`가 `{app}`입니다. 아래 상태 저장소의 변경 내용이 기록되는 내부 토픽의 이름을 쓰세요.

        ```java
        events.groupByKey()
              .count(Materialized.as("{store}"));
        ```
      en: |
        The `application.id` is `{app}`. Name the internal topic that records the changes to this state store.

        ```java
        events.groupByKey()
              .count(Materialized.as("{store}"));
        ```
    answers: [ "{app}-{store}-changelog" ]
    mistakes:
      - when: [ "{store}-changelog" ]
        why:
          ko: "그 이름으로는 다른 애플리케이션의 저장소와 구별되지 않습니다."
          en: "That would clash with the stores of other applications."
      - when: [ "{app}-{store}-repartition" ]
        why: { ko: "그 토픽은 레코드를 새 키로 다시 나눌 때 씁니다.", en: "That topic redistributes records by a new key." }
    accept: [ { given: { app: cafe, store: cups }, text: "cafe-cups-changelog" } ]
    reject: [ { given: { app: cafe, store: cups }, text: "cups-changelog" } ]
    solution:
      text:
        ko: "애플리케이션 ID, 저장소 이름, `changelog`를 `-`로 잇습니다."
        en: "Join the application id, the store name and `changelog` with `-`."
    source: https://kafka.apache.org/43/streams/developer-guide/manage-topics/

  - id: count-after-a-lost-disk
    kind: numeric
    level: apply
    objective: state
    given:
      before: { from: 40, to: 90, step: 10 }
      more: { from: 3, to: 9 }
    ask:
      ko: "키 `tea`를 {before}건까지 세고 정상 종료한 뒤, 컨테이너와 로컬 상태 폴더를 지웠습니다. 같은 `application.id`로 다시 실행하고 `tea` 레코드 {more}건을 더 처리하면 건수는 얼마인가요?"
      en: "An application counts {before} records with the key `tea` and shuts down cleanly. Its container and local state folder are deleted. It restarts with the same `application.id` and processes {more} more `tea` records. What is the count?"
    answer: before + more
    quantity: { of: count, unit: record }
    mistakes:
      - when: more
        why: { ko: "상태는 로컬 폴더에만 있는 것이 아닙니다.", en: "The local folder is not the only copy of the state." }
      - when: before * 2 + more
        why: { ko: "이미 커밋한 입력은 다시 처리하지 않습니다.", en: "Committed input is not processed again." }
    accept: [ { given: { before: 40, more: 3 }, text: "43" } ]
    reject: [ { given: { before: 40, more: 3 }, text: "3" } ]
    solution:
      text:
        ko: "체인지로그 토픽에서 건수를 복구하고 커밋된 오프셋부터 이어서 읽습니다."
        en: "It restores the count from the changelog topic and resumes at the committed offset."
      steps:
        - say: { ko: "복구한 건수와 새 레코드", en: "Restored count plus new records" }
          value: before + more
    source: https://kafka.apache.org/43/streams/architecture/
