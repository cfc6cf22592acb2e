# yaml-language-server: $schema=../schemas/bank.schema.json
section: "4.4"
objectives:
  assignors:
    ko: "할당 전략에 따라 파티션이 누구에게 가는지 계산할 수 있다."
    en: "Can work out which consumer gets which partition under each assignor."
  scale-out:
    ko: "처리량을 늘리거나 순서를 지키려면 무엇을 바꿀지 정할 수 있다."
    en: "Can decide what to change to increase throughput or preserve ordering."
  rebalance:
    ko: "리밸런스가 언제 일어나고 그동안 무엇이 멈추는지 설명할 수 있다."
    en: "Can explain when a group rebalances and what pauses in the meantime."
  stay-in-the-group:
    ko: "느린 컨슈머가 그룹에서 제외되지 않도록 시간 설정을 맞출 수 있다."
    en: "Can set the timeouts so that a slow consumer is not removed from its group."
questions:
  - id: range-one-topic
    kind: assignment
    level: apply
    objective: assignors
    scoring: per-cell
    ask:
      ko: |
        파티션이 7개인 `orders` 토픽을 컨슈머 `C1`, `C2`, `C3`이 구독합니다.
        `RangeAssignor`는 파티션을 번호순으로 **연속된 구간**으로 나누고, 나누어떨어지지 않으면 **앞쪽 컨슈머부터** 하나씩 더 줍니다.
        각 파티션의 담당을 정하세요.
      en: |
        Consumers `C1`, `C2` and `C3` subscribe to `orders`, which has 7 partitions.
        `RangeAssignor` splits the partitions, in numerical order, into **contiguous ranges**. If they do not divide evenly, the **first consumers** get one extra each.
        Assign each partition to its consumer.
    of: partitions
    items: [ orders-0, orders-1, orders-2, orders-3, orders-4, orders-5, orders-6 ]
    owners: [ C1, C2, C3 ]
    rule: range
    why:
      ko: "7 ÷ 3 = 2, 나머지 1이므로 `C1`이 3개(0~2), `C2`가 2개(3~4), `C3`이 2개(5~6)를 맡습니다."
      en: "7 ÷ 3 is 2 with a remainder of 1, so `C1` owns three (0–2), `C2` two (3–4) and `C3` two (5–6)."
    mistakes:
      - when: { orders-0: [ C1 ], orders-1: [ C2 ], orders-2: [ C3 ] }
        why:
          ko: "하나씩 돌아가며 나누는 것은 `RoundRobinAssignor`입니다. Range는 연속된 구간으로 나눕니다."
          en: "Assigning partitions in turn is what `RoundRobinAssignor` does. Range assigns contiguous ranges."
      - when: { orders-4: [ C3 ], orders-5: [ C3 ], orders-6: [ C3 ] }
        why:
          ko: "남는 파티션은 마지막이 아니라 첫 번째 컨슈머가 맡습니다."
          en: "The extra partition goes to the first consumer, not the last."
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/clients/consumer/RangeAssignor.html

  - id: the-second-one-leaves
    kind: assignment
    level: apply
    objective: assignors
    ask:
      ko: |
        `StickyAssignor`를 쓰는 그룹에서 `C1`은 `flights-0`과 `flights-1`을, `C2`는 `flights-2`와 `flights-3`을, `C3`은 `flights-4`와 `flights-5`를 읽습니다. `C2`가 종료되었습니다. 리밸런스가 끝난 뒤의 담당을 정하세요. 답은 여러 가지입니다.
      en: |
        In a group that uses `StickyAssignor`, `C1` reads `flights-0` and `flights-1`, `C2` reads `flights-2` and `flights-3`, and `C3` reads `flights-4` and `flights-5`. `C2` stops. What is the assignment after the rebalance? There is more than one right answer.
    of: partitions
    items: [ flights-0, flights-1, flights-2, flights-3, flights-4, flights-5 ]
    owners: [ C1, C3 ]
    rule: sticky
    owned: { flights-0: C1, flights-1: C1, flights-2: C2, flights-3: C2, flights-4: C3, flights-5: C3 }
    why:
      ko: "`C1`과 `C3`은 맡던 것을 그대로 두고, `C2`가 남긴 두 개를 하나씩 나누어 받습니다."
      en: "`C1` and `C3` keep their partitions, and each takes one of the two that `C2` owned."
    mistakes:
      - when: { flights-0: [ C1 ], flights-1: [ C3 ], flights-2: [ C1 ], flights-3: [ C3 ], flights-4: [ C1 ], flights-5: [ C3 ] }
        why:
          ko: "처음부터 번갈아 다시 나누면 `flights-1`과 `flights-4`가 옮길 필요가 없는데도 담당이 바뀝니다."
          en: "Reassigning everything from scratch moves `flights-1` and `flights-4` unnecessarily."
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/clients/consumer/StickyAssignor.html

  - id: round-robin-two-topics
    kind: assignment
    level: apply
    objective: assignors
    scoring: per-cell
    ask:
      ko: |
        컨슈머 `C1`, `C2`가 `orders`(파티션 3개)와 `payments`(파티션 3개)를 모두 구독합니다.
        `RoundRobinAssignor`는 모든 토픽의 파티션을 토픽 이름과 번호순으로 **한 줄로 세워** 컨슈머에게 돌아가며 하나씩 줍니다.
        각 파티션의 담당을 정하세요.
      en: |
        `C1` and `C2` both subscribe to `orders` (3 partitions) and `payments` (3 partitions).
        `RoundRobinAssignor` puts the partitions of all topics **in a single list**, sorted by topic name and partition number, and assigns them to the consumers in turn.
        Assign each partition to its consumer.
    of: partitions
    items: [ orders-0, orders-1, orders-2, payments-0, payments-1, payments-2 ]
    owners: [ C1, C2 ]
    rule: round-robin
    why:
      ko: "`orders-0`부터 `C1`, `C2`, `C1`, `C2`… 순서로 이어지므로 `payments-0`은 `C2`부터 시작합니다. 두 컨슈머가 3개씩 맡습니다."
      en: "Starting with `orders-0`, the order is `C1`, `C2`, `C1`, `C2` and so on, so `payments-0` goes to `C2`. Each consumer owns 3."
    mistakes:
      - when: { orders-0: [ C1 ], orders-1: [ C2 ], orders-2: [ C1 ], payments-0: [ C1 ] }
        why:
          ko: "토픽이 바뀌어도 차례를 처음으로 되돌리지 않습니다. `orders-2` 다음은 `C2` 차례입니다."
          en: "The rotation does not restart with each topic: after `orders-2`, it is `C2`'s turn."
      - when: { orders-0: [ C1 ], orders-1: [ C1 ] }
        why:
          ko: "연속된 구간으로 나누는 것은 `RangeAssignor`입니다."
          en: "Contiguous ranges are what `RangeAssignor` produces."
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/clients/consumer/RoundRobinAssignor.html

  - id: a-third-consumer-joins
    kind: assignment
    level: apply
    objective: rebalance
    ask:
      ko: |
        `CooperativeStickyAssignor`를 쓰는 그룹에서 `C1`은 `seats-0`, `seats-1`, `seats-2`를, `C2`는 `seats-3`, `seats-4`, `seats-5`를 읽고 있습니다.
        `C3`이 새로 참여합니다. 리밸런스가 끝난 뒤의 담당을 정하세요. 조건에 맞으면 어느 파티션을 넘기든 정답입니다.
      en: |
        In a group that uses `CooperativeStickyAssignor`, `C1` reads `seats-0`, `seats-1` and `seats-2`, and `C2` reads `seats-3`, `seats-4` and `seats-5`.
        `C3` joins. What is the assignment after the rebalance? Any assignment that follows the assignor's rules is correct.
    of: partitions
    items: [ seats-0, seats-1, seats-2, seats-3, seats-4, seats-5 ]
    owners: [ C1, C2, C3 ]
    rule: sticky
    owned: { seats-0: C1, seats-1: C1, seats-2: C1, seats-3: C2, seats-4: C2, seats-5: C2 }
    why:
      ko: "세 컨슈머가 2개씩 맡습니다. `C1`과 `C2`는 하나씩만 `C3`에 넘기고 나머지는 계속 읽습니다."
      en: "Each of the three consumers owns 2. `C1` and `C2` each hand one partition to `C3` and keep reading the rest."
    mistakes:
      - when: { seats-0: [ C1 ], seats-1: [ C1 ], seats-2: [ C2 ], seats-3: [ C2 ], seats-4: [ C3 ], seats-5: [ C3 ] }
        why:
          ko: "고르게 나누었지만 `seats-2`까지 옮겼습니다. 이 전략은 꼭 필요한 파티션만 옮깁니다."
          en: "This is balanced, but `seats-2` moved as well. This assignor moves only the partitions that it has to."
    source: https://kafka.apache.org/43/configuration/consumer-configs/#consumerconfigs_partition.assignment.strategy

  - id: largest-share
    kind: numeric
    level: apply
    objective: assignors
    given:
      partitions: { from: 7, to: 40 }
      consumers: { from: 3, to: 9 }
    require: [ "partitions > consumers", "partitions % consumers > 1", "ceil(partitions / consumers) != consumers" ]
    ask:
      ko: |
        파티션이 {partitions}개인 토픽 하나를 컨슈머 {consumers}개로 이루어진 그룹이 구독합니다.
        파티션을 최대한 고르게 나누면, 가장 많이 맡은 컨슈머의 파티션은 몇 개인가요?
      en: |
        A group of {consumers} consumers subscribes to one topic with {partitions} partitions, distributed as evenly as possible.
        How many partitions does the busiest consumer own?
    answer: ceil(partitions / consumers)
    quantity: { of: count, unit: partition }
    mistakes:
      - when: floor(partitions / consumers)
        why:
          ko: "나머지 파티션도 누군가 맡아야 하므로 일부 컨슈머는 하나를 더 가집니다."
          en: "The remaining partitions need owners too, so some consumers get one more."
      - when: floor(partitions / consumers) + partitions % consumers
        why:
          ko: "나머지를 한 컨슈머에 몰아주지 않고 여러 컨슈머에 하나씩 나눕니다."
          en: "The remaining partitions go to different consumers, one each, not all to a single consumer."
    accept:
      - { given: { partitions: 8, consumers: 3 }, text: "3" }
      - { given: { partitions: 20, consumers: 6 }, text: "4" }
    reject:
      - { given: { partitions: 8, consumers: 3 }, text: "2" }
      - { given: { partitions: 20, consumers: 6 }, text: "5" }
    solution:
      text:
        ko: "고르게 나누고 남는 파티션은 몇몇 컨슈머가 하나씩 더 맡습니다."
        en: "Partitions that are left over after an even split go to some of the consumers, one each."
      steps:
        - say: { ko: "파티션 수 ÷ 컨슈머 수", en: "Partitions ÷ consumers" }
          value: ceil(partitions / consumers)
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/clients/consumer/RangeAssignor.html

  - id: more-parallelism
    kind: single-choice
    level: apply
    objective: scale-out
    ask:
      ko: |
        파티션이 6개인 토픽을 컨슈머 6개로 읽는데 랙이 계속 늘어납니다. 컨슈머를 9개로 늘려도 처리량이 그대로입니다.
        9개가 모두 일하게 하려면 무엇을 해야 하나요?
      en: |
        Six consumers read a topic with 6 partitions, and the lag keeps growing. Scaling out to 9 consumers does not increase throughput.
        What do you need to do to keep all 9 busy?
    choices:
      - text:
          ko: "토픽의 파티션을 9개 이상으로 늘립니다."
          en: "Increase the topic's partitions to 9 or more."
        correct: true
        why:
          ko: "그룹의 병렬성은 파티션 수를 넘지 못합니다. 단, 늘린 뒤에는 같은 키가 다른 파티션으로 갈 수 있습니다."
          en: "A group's parallelism is limited by the number of partitions. Note that after the increase, a key may map to a different partition."
      - text:
          ko: "컨슈머마다 복제본을 하나씩 둡니다."
          en: "Give each consumer a replica of its own."
        why:
          ko: "복제는 내구성을 위한 것입니다. 복제본이 늘어도 그룹에서 나눌 파티션은 6개 그대로입니다."
          en: "Replicas are for durability; the group still has 6 partitions to share."
      - text:
          ko: "`max.poll.records`를 9배로 늘립니다."
          en: "Multiply `max.poll.records` by 9."
        why:
          ko: "한 번에 반환되는 레코드가 많아질 뿐, 놀고 있는 컨슈머는 여전히 파티션이 없습니다."
          en: "That returns more records per poll; the idle consumers still have no partition."
      - text:
          ko: "컨슈머마다 `client.id`를 하나씩 정합니다."
          en: "Give each consumer a `client.id` of its own."
        why:
          ko: "`client.id`는 로그와 지표에 쓰이는 이름표이며 파티션 분배와는 관계가 없습니다."
          en: "`client.id` is a label for logs and metrics and does not affect partition assignment."
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#modifying-topics

  - id: add-partitions
    kind: command
    level: apply
    objective: scale-out
    retired: true
    given:
      to: { pick: [8, 9, 12] }
    ask:
      ko: |
        `localhost:9092` 클러스터의 `orders` 토픽은 파티션이 6개입니다. 데이터를 유지한 채 파티션을 **{to}개로** 늘리는 명령을 작성하세요.
      en: |
        Topic `orders` on the cluster at `localhost:9092` has 6 partitions. Write the command that increases the partition count **to {to}** without losing data.
    answers:
      - kafka-topics.sh --bootstrap-server localhost:9092 --alter --topic orders --partitions {to:raw}
    optional: [ --command-config ]
    mistakes:
      - when: { has: [ --create ] }
        why:
          ko: "이미 있는 토픽은 `--create`로 만들 수 없습니다. `--alter`를 씁니다."
          en: "The topic already exists: use `--alter`, not `--create`."
      - when: { value: { --partitions: "{=to - 6}" } }
        why:
          ko: "`--partitions`에는 더할 개수가 아니라 늘린 뒤의 **전체** 개수를 적습니다."
          en: "`--partitions` takes the new **total**, not how many to add."
      - when: { tool: kafka-configs }
        why:
          ko: "파티션 수는 토픽 설정값이 아니므로 `kafka-topics.sh --alter`로 바꿉니다."
          en: "The number of partitions is not a topic config; change it with `kafka-topics.sh --alter`."
    accept:
      - { given: { to: 9 }, text: "kafka-topics.sh --alter --partitions 9 --topic orders --bootstrap-server localhost:9092" }
      - { given: { to: 12 }, text: "bin/kafka-topics.sh --bootstrap-server=127.0.0.1:9092 --topic=orders --alter --partitions=12" }
    reject:
      - { given: { to: 9 }, text: "kafka-topics.sh --bootstrap-server localhost:9092 --alter --topic orders --partitions 3" }
      - { given: { to: 9 }, text: "kafka-topics.sh --bootstrap-server localhost:9092 --create --topic orders --partitions 9" }
    solution:
      text:
        ko: "`kafka-topics.sh --alter`는 데이터를 그대로 둔 채 파티션을 늘립니다. `--partitions`에는 늘린 뒤의 전체 개수({to})를 적습니다. 지우고 다시 만들면 데이터가 사라집니다."
        en: "`kafka-topics.sh --alter` adds partitions and keeps the data. `--partitions` takes the new total, {to}. Deleting and recreating the topic would lose the data."
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#modifying-topics

  - id: order-in-a-group
    kind: single-choice
    level: understand
    objective: scale-out
    ask:
      ko: |
        한 고객의 이벤트는 발생한 순서대로 처리되어야 합니다. 파티션이 여러 개인 토픽을 한 그룹의 여러 컨슈머가 읽을 때 순서를 지키려면 어떻게 해야 하나요?
      en: |
        Each customer's events must be processed in the order in which they happened. The topic has several partitions and is read by several consumers in one group. How do you preserve the order?
    choices:
      - text:
          ko: "프로듀서가 고객 ID를 키로 보내 같은 고객을 한 파티션에 모읍니다."
          en: "The producer uses the customer ID as the key of each record."
        correct: true
        why:
          ko: "순서는 파티션 안에서만 보장됩니다. 한 파티션은 그룹에서 한 컨슈머만 읽으므로 고객별 순서가 유지됩니다."
          en: "Order is guaranteed only within a partition. Each partition is read by one member, so each customer's events stay in order."
      - text:
          ko: "그룹 코디네이터가 오프셋 순서대로 컨슈머에 레코드를 나누어 줍니다."
          en: "The group coordinator hands records to consumers in the order of their offsets."
        why:
          ko: "코디네이터는 파티션만 나누어 줍니다. 레코드를 하나씩 나누어 주지 않습니다."
          en: "The coordinator distributes partitions, not individual records."
      - text:
          ko: "컨슈머를 파티션 수와 똑같이 실행하면 토픽 전체의 순서가 맞추어집니다."
          en: "Running as many consumers as partitions keeps the whole topic in order."
        why:
          ko: "서로 다른 파티션의 레코드 사이에는 정해진 순서가 없습니다. 컨슈머 수를 맞추어도 마찬가지입니다."
          en: "There is no ordering across partitions, however many consumers there are."
      - text:
          ko: "모든 컨슈머가 `isolation.level=read_committed`를 쓰면 순서가 지켜집니다."
          en: "All consumers use `isolation.level=read_committed`, which preserves the order."
        why:
          ko: "트랜잭션이 커밋된 레코드만 읽게 하는 설정이며, 파티션 사이의 순서를 만들지는 않습니다."
          en: "That setting hides records of open or aborted transactions; it creates no order across partitions."
    source: https://kafka.apache.org/43/getting-started/introduction/#main-concepts-and-terminology

  - id: rebalance-triggers
    kind: multiple-choice
    level: understand
    objective: rebalance
    scoring: right-minus-wrong
    ask:
      ko: "그룹 `billing`에 리밸런스를 일으키는 일을 모두 고르세요."
      en: "Select all the events that trigger a rebalance in group `billing`."
    choices:
      - text: { ko: "새로 시작한 컨슈머가 `billing` 그룹에 참여합니다.", en: "A newly started consumer joins the group `billing`." }
        correct: true
        why:
          ko: "새 멤버에게도 파티션을 나누어 주어야 합니다."
          en: "The new member has to be assigned its share of the partitions."
      - text:
          ko: "`billing`의 컨슈머가 `max.poll.interval.ms` 안에 `poll()`을 호출하지 못합니다."
          en: "A consumer in `billing` does not call `poll()` within `max.poll.interval.ms`."
        correct: true
        why:
          ko: "멈춘 것으로 보고 그룹에서 제외하며, 맡고 있던 파티션을 다른 멤버에게 넘깁니다."
          en: "The consumer is considered stuck and removed from the group, and its partitions go to other members."
      - text:
          ko: "구독 중인 토픽의 파티션이 늘어납니다."
          en: "A subscribed topic gets more partitions."
        correct: true
        why:
          ko: "새 파티션을 맡을 멤버를 정해야 합니다."
          en: "The new partitions need owners."
      - text:
          ko: "`analytics` 그룹의 컨슈머가 종료됩니다."
          en: "A consumer in group `analytics` stops."
        why:
          ko: "그룹은 서로 독립적이므로 다른 그룹의 변화는 영향을 주지 않습니다."
          en: "Groups are independent of each other."
      - text:
          ko: "`billing`의 컨슈머가 오프셋을 커밋합니다."
          en: "A consumer in `billing` commits its offsets."
        why:
          ko: "커밋은 읽은 위치를 저장할 뿐 파티션 담당을 바꾸지 않습니다."
          en: "A commit stores a position; it does not change who owns what."
      - text:
          ko: "프로듀서가 구독 중인 토픽에 더 많은 데이터를 보냅니다."
          en: "Producers send more data to a subscribed topic."
        why:
          ko: "파티션은 데이터양이나 부하에 따라 다시 나누어지지 않습니다."
          en: "Partitions are not reassigned based on load."
    source: https://kafka.apache.org/43/configuration/consumer-configs/#consumerconfigs_max.poll.interval.ms

  - id: kicked-out-while-working
    kind: single-choice
    level: analyse
    objective: stay-in-the-group
    ask:
      ko: |
        레코드 한 건을 처리하는 데 외부 API 호출로 평균 1초가 걸리는 컨슈머가 있습니다. 설정은 모두 기본값입니다.
        주기적으로 아래 로그가 남고, 이미 처리한 레코드를 다시 처리합니다. 가장 알맞은 조치는 무엇인가요?

        ```text
        WARN consumer poll timeout has expired. This means the time between subsequent calls to poll()
        was longer than the configured max.poll.interval.ms …
        ```
      en: |
        A consumer takes about 1 second per record because it calls an external API. All settings are at their defaults.
        It regularly logs this warning and reprocesses records that it has already handled. What is the best fix?

        ```text
        WARN consumer poll timeout has expired. This means the time between subsequent calls to poll()
        was longer than the configured max.poll.interval.ms …
        ```
    choices:
      - text:
          ko: "`max.poll.records`를 줄여 한 번에 덜 받습니다."
          en: "Lower `max.poll.records` to get fewer records per call."
        correct: true
        why:
          ko: "기본값으로는 500건 × 1초 = 500초가 걸려 `max.poll.interval.ms`(300초)를 넘깁니다. 한 번에 받는 건수를 줄이면 됩니다."
          en: "With the defaults, 500 records × 1 s = 500 s, which exceeds `max.poll.interval.ms` (300 s). Poll fewer records at a time."
      - text:
          ko: "`session.timeout.ms`를 늘려 하트비트가 늦게 도착해도 기다리게 합니다."
          en: "Raise `session.timeout.ms` so that late heartbeats are tolerated."
        why:
          ko: "하트비트는 별도의 스레드가 보내므로 처리가 길어도 끊기지 않습니다. 문제는 `poll()` 간격입니다."
          en: "Heartbeats are sent from a background thread and continue during long processing. The problem is the time between polls."
      - text:
          ko: "`fetch.max.wait.ms`를 늘려 브로커가 더 오래 기다리게 합니다."
          en: "Raise `fetch.max.wait.ms` so that the broker waits longer."
        why:
          ko: "fetch 응답을 기다리는 시간에 관한 설정입니다. 애플리케이션의 처리 시간과는 무관합니다."
          en: "That setting controls how long a fetch waits for data. It has nothing to do with processing time."
      - text:
          ko: "그룹에 컨슈머를 더 넣어 컨슈머마다 맡는 파티션을 줄입니다."
          en: "Add consumers so that each owns fewer partitions."
        why:
          ko: "파티션이 하나뿐이어도 `poll()`은 500건까지 반환할 수 있습니다. 같은 일이 다시 일어납니다."
          en: "Even a single partition can yield 500 records per poll, so the problem would recur."
    source: https://kafka.apache.org/43/configuration/consumer-configs/#consumerconfigs_max.poll.interval.ms

  - id: poll-budget
    kind: numeric
    level: apply
    objective: stay-in-the-group
    given:
      each: { pick: [700, 900, 1100, 1300] }
    ask:
      ko: |
        레코드 한 건의 처리에 최대 {each:raw}ms가 걸립니다. `max.poll.interval.ms`는 기본값(300000)입니다.
        한 번의 `poll()`로 받은 레코드를 차례로 모두 처리해도 이 시간을 넘기지 않으려면 `max.poll.records`는 **최대 얼마**까지 괜찮을까요?
        (처리 외의 시간은 무시하세요.)
      en: |
        Processing one record takes up to {each:raw} ms. `max.poll.interval.ms` is the default (300000).
        What is the **largest** `max.poll.records` that lets the consumer process all the records from one poll, one after another, within that time?
        (Ignore any time spent outside processing.)
    answer: floor(300000 / each)
    quantity: { of: count, unit: record }
    mistakes:
      - when: ceil(300000 / each)
        why:
          ko: "올림하면 마지막 한 건 때문에 300초를 넘깁니다. 내림해야 합니다."
          en: "If you round up, the last record takes the total over 300 s. Round down."
      - when: "500"
        why:
          ko: "500은 `max.poll.records`의 기본값입니다. 이 처리 시간이면 300초를 넘깁니다."
          en: "500 is the default for `max.poll.records`; at this rate, processing would exceed 300 s."
      - when: floor(45000 / each)
        why:
          ko: "`session.timeout.ms`(45초)로 계산했습니다. 처리 시간을 제한하는 것은 `max.poll.interval.ms`입니다."
          en: "That uses `session.timeout.ms` (45 s). Processing is limited by `max.poll.interval.ms`."
    accept:
      - { given: { each: 700 }, text: "428" }
      - { given: { each: 1300 }, text: "230" }
    reject:
      - { given: { each: 700 }, text: "429" }
      - { given: { each: 700 }, text: "500" }
      - { given: { each: 700 }, text: "64" }
    solution:
      text:
        ko: "`poll()`로 받은 레코드를 모두 처리하고 `max.poll.interval.ms` 안에 다시 `poll()`을 호출해야 합니다. 한 건만 더 받아도 시간을 넘기므로 내림합니다."
        en: "All the records from one `poll()` must be processed before `max.poll.interval.ms` runs out. One more record would exceed it, so round down."
      steps:
        - say: { ko: "제한 시간 ÷ 한 건의 처리 시간", en: "Time limit ÷ time per record" }
          value: floor(300000 / each)
    source: https://kafka.apache.org/43/configuration/consumer-configs/#consumerconfigs_max.poll.interval.ms

  - id: member-leaves
    kind: numeric
    level: apply
    objective: rebalance
    given:
      committed: { from: 300, to: 480, step: 20 }
      extra: { from: 11, to: 39 }
      done: { compute: "committed + extra" }
      last: { from: 609, to: 699, step: 10 }
    ask:
      ko: "컨슈머 `C2`가 파티션 `P2`의 오프셋 {done}까지 처리한 뒤 갑자기 중단되었습니다. 그룹이 마지막으로 커밋한 `P2`의 오프셋(다음에 읽을 번호)은 {committed}이고, `P2`에는 오프셋 0부터 {last}까지 레코드가 있습니다. 리밸런스로 `P2`를 넘겨받은 `C1`이 끝까지 읽으면 `P2`에서 **몇 건**을 받나요?"
      en: "Consumer `C2` crashes after processing partition `P2` up to offset {done}. The group's last committed offset for `P2` (the next one to read) is {committed}, and `P2` holds offsets 0 to {last}. The rebalance gives `P2` to `C1`, which reads to the end. **How many records** does it get from `P2`?"
    answer: last - committed + 1
    quantity: { of: count, unit: record }
    mistakes:
      - when: "last - done"
        why:
          ko: "`C2`가 어디까지 처리했는지는 `C2`의 메모리에만 있었습니다. 새 담당은 알 수 없습니다."
          en: "Only the memory of `C2` knew how far it had got. The new owner cannot know."
      - when: "last + 1"
        why:
          ko: "커밋한 오프셋은 그룹의 것이라서 담당이 바뀌어도 그대로 쓰입니다."
          en: "Committed offsets belong to the group, so they still apply when the owner changes."
      - when: "last - committed"
        why:
          ko: "커밋한 오프셋의 레코드도 읽습니다. 양 끝을 모두 넣어 세어 보세요."
          en: "The record at the committed offset is read too. Count both ends."
    accept:
      - { given: { committed: 360, extra: 16, last: 679 }, text: "320" }
      - { given: { committed: 460, extra: 15, last: 689 }, text: "230" }
    reject:
      - { given: { committed: 360, extra: 16, last: 679 }, text: "303" }
    solution:
      text:
        ko: "새 담당은 그룹이 커밋한 오프셋 {committed}부터 {last}까지 읽습니다. 그중 {done}까지는 두 번 처리됩니다."
        en: "The new owner reads from the group's committed offset {committed} to {last}. The records up to {done} are processed twice."
      steps:
        - say: { ko: "양 끝을 포함한 개수", en: "Count, including both ends" }
          value: last - committed + 1
    source: https://kafka.apache.org/43/design/design/#consumer-position

  - id: failure-to-takeover
    kind: ordering
    level: understand
    objective: rebalance
    scoring: longest-run
    ask:
      ko: "컨슈머 하나가 처리를 멈췄습니다. 따로 적지 않은 설정은 모두 기본값입니다. 맡던 파티션이 다른 컨슈머에게 **빨리** 넘어가는 것부터 놓으세요."
      en: "A consumer has stopped working. Unless stated otherwise, all settings are at their defaults. Order the cases, starting with the one in which its partitions are reassigned **soonest**."
    items:
      - text: { ko: "`close()`를 호출해 종료했다.", en: "It was shut down with `close()`." }
        why:
          ko: "그룹을 떠난다고 알리므로 바로 리밸런스합니다."
          en: "The consumer tells the group that it is leaving, so the rebalance starts immediately."
      - text: { ko: "인스턴스 ID를 지정한 정적 멤버(static member)였고, `session.timeout.ms=20000`이었다. `close()`로 종료했다.", en: "It was a static member (one with a fixed instance ID) with `session.timeout.ms=20000`, and was shut down with `close()`." }
        why:
          ko: "20초 뒤입니다. 정적 멤버는 곧 돌아올 수 있으므로 떠난다고 알리지 않습니다."
          en: "It takes 20 seconds. A static member may be back soon, so it does not tell the group that it is leaving."
      - text: { ko: "서버의 전원이 꺼졌다.", en: "Its server lost power." }
        why:
          ko: "45초 뒤입니다. 하트비트가 끊기고 `session.timeout.ms`의 기본값이 지나야 제외됩니다."
          en: "It takes 45 seconds. Heartbeats stop, and the member is removed when the default `session.timeout.ms` expires."
      - text: { ko: "레코드 하나를 처리하다가 무한 루프에 빠졌다.", en: "It got stuck in an infinite loop while processing a record." }
        why:
          ko: "5분 뒤입니다. 하트비트는 다른 스레드가 계속 보내므로, `poll()`을 호출하지 않은 시간(`max.poll.interval.ms`)으로 알아챕니다."
          en: "It takes 5 minutes. A background thread keeps sending heartbeats, so the problem is detected only by the time since the last `poll()` (`max.poll.interval.ms`)."
    source: https://kafka.apache.org/43/configuration/consumer-configs/#consumerconfigs_max.poll.interval.ms

  - id: eager-and-cooperative
    kind: single-choice
    level: understand
    objective: rebalance
    ask:
      ko: |
        `partition.assignment.strategy`를 `RangeAssignor`에서 `CooperativeStickyAssignor`로 바꾸면
        새 컨슈머가 참여할 때의 리밸런스가 어떻게 달라지나요?
      en: |
        You change `partition.assignment.strategy` from `RangeAssignor` to `CooperativeStickyAssignor`. How does the rebalance differ when a new consumer joins?
    choices:
      - text:
          ko: "옮길 파티션만 반납하고 나머지는 계속 읽습니다."
          en: "Only the partitions that move are revoked; the rest are still read."
        correct: true
        why:
          ko: "점진적(cooperative) 리밸런스입니다. Range 같은 eager 방식에서는 모두 반납한 뒤 다시 받습니다."
          en: "This is a cooperative rebalance. An eager assignor such as Range revokes all partitions first and then reassigns them."
      - text:
          ko: "모두 반납하지만 처리가 끝난 레코드까지 자동으로 커밋합니다."
          en: "All partitions are revoked, but processed records are committed automatically."
        why:
          ko: "커밋 방식은 할당 전략과 무관합니다. 이 전략의 특징은 반납하는 파티션을 줄이는 것입니다."
          en: "Commits are independent of the assignor. What this assignor changes is how many partitions are revoked."
      - text:
          ko: "리밸런스가 일어나지 않고 새 멤버는 다음 재시작 때 참여합니다."
          en: "There is no rebalance; the new member joins at the next restart."
        why:
          ko: "리밸런스는 일어납니다. 다만 두 단계로 나누어 필요한 파티션만 옮깁니다."
          en: "A rebalance still happens, in two phases that move only the necessary partitions."
      - text:
          ko: "컨슈머 대신 브로커가 파티션 분배를 계산합니다."
          en: "The broker computes the assignment instead of a consumer."
        why:
          ko: "`group.protocol=consumer`(KIP-848)의 특징입니다. `CooperativeStickyAssignor`는 classic 프로토콜에서 그룹 리더인 컨슈머가 계산합니다."
          en: "That describes `group.protocol=consumer` (KIP-848). With the classic protocol, the assignment is computed by the group leader, which is a consumer."
    source: https://kafka.apache.org/43/configuration/consumer-configs/#consumerconfigs_partition.assignment.strategy

  - id: assignors
    kind: matching
    level: understand
    objective: assignors
    ask:
      ko: |
        토픽 `a`와 `b`에 파티션이 3개씩 있고, 두 컨슈머 `C1`과 `C2`가 한 그룹으로 읽습니다. 나중에 `C3`이 들어옵니다. 할당 전략과 일어나는 일을 연결하세요.
        괄호 안의 숫자는 파티션 번호입니다. 예를 들어 b(1,2)는 토픽 `b`의 파티션 1과 2입니다.
      en: |
        Topics `a` and `b` have 3 partitions each. Two consumers, `C1` and `C2`, read them as one group; later `C3` joins. Match each assignor to its behaviour.
        The numbers in parentheses are partition numbers: b(1,2) means partitions 1 and 2 of topic `b`.
    pairs:
      - left: "`RangeAssignor`"
        right: { ko: "처음에 `C1`은 a(0,1)과 b(0,1)을 맡는다.", en: "At first `C1` owns a(0,1) and b(0,1)." }
        why:
          ko: "토픽마다 연속된 구간으로 나누고, 남는 것은 앞쪽 컨슈머가 맡습니다."
          en: "It splits each topic into contiguous ranges, and the first consumer gets the extra partition."
      - left: "`RoundRobinAssignor`"
        right: { ko: "처음에 `C1`은 a(0,2)와 b(1)을 맡고, `C3`이 오면 a(0)과 b(0)을 맡는다.", en: "At first `C1` owns a(0,2) and b(1); after `C3` joins, it owns a(0) and b(0)." }
        why:
          ko: "모든 파티션을 한 줄로 세워 하나씩 나눕니다. 컨슈머가 늘면 처음부터 다시 나누어 담당이 많이 바뀝니다."
          en: "It assigns all the partitions in turn from a single list. When a consumer joins, it starts from scratch, so many partitions move."
      - left: "`StickyAssignor`"
        right: { ko: "`C3`이 오면 `C1`은 맡던 셋 가운데 둘을 다시 맡지만, 그동안은 아무것도 읽지 않는다.", en: "When `C3` joins, `C1` gets two of its three partitions back, but reads nothing in the meantime." }
        why:
          ko: "되도록 그대로 두지만, eager 방식이라 일단 모두 반납합니다."
          en: "It preserves existing assignments where it can, but it is an eager assignor, so all partitions are revoked first."
      - left: "`CooperativeStickyAssignor`"
        right: { ko: "`C3`이 오면 `C1`은 맡던 셋 가운데 하나만 내놓고, 나머지는 계속 읽는다.", en: "When `C3` joins, `C1` gives up one of its three partitions and keeps reading the others." }
        why:
          ko: "옮길 파티션만 반납합니다."
          en: "Only the partitions that move are revoked."
    source: https://kafka.apache.org/43/configuration/consumer-configs/#consumerconfigs_partition.assignment.strategy

  - id: turn-on-kip-848
    kind: config
    level: apply
    objective: rebalance
    advanced: true
    ask:
      ko: |
        Kafka 4.x의 새 리밸런스 프로토콜(KIP-848)을 쓰도록 아래 설정을 고치세요.
        새 프로토콜에서 쓸 수 없는 설정은 빼야 합니다.

        ```properties
        group.id=billing
        session.timeout.ms=30000
        partition.assignment.strategy=org.apache.kafka.clients.consumer.CooperativeStickyAssignor
        ```
      en: |
        Change these settings so that the consumer uses the new rebalance protocol in Kafka 4.x (KIP-848).
        Remove any settings that the new protocol does not support.

        ```properties
        group.id=billing
        session.timeout.ms=30000
        partition.assignment.strategy=org.apache.kafka.clients.consumer.CooperativeStickyAssignor
        ```
    answers:
      - |
        group.id=billing
        group.protocol=consumer
    mistakes:
      - when: { has: session.timeout.ms }
        why:
          ko: "`session.timeout.ms cannot be set when group.protocol=CONSUMER` 예외가 납니다. 이 값은 브로커의 `group.consumer.session.timeout.ms`가 정합니다."
          en: "It fails with `session.timeout.ms cannot be set when group.protocol=CONSUMER`. The timeout is now set by the broker's `group.consumer.session.timeout.ms`."
      - when: { has: partition.assignment.strategy }
        why:
          ko: "새 프로토콜에서는 브로커가 할당을 계산하므로 이 설정을 함께 쓰면 예외가 납니다. 필요하면 `group.remote.assignor`를 씁니다."
          en: "The broker now computes the assignment, so this setting causes an exception. Use `group.remote.assignor` if you need to choose an assignor."
      - when: { lacks: group.protocol }
        why:
          ko: "4.x에서도 기본값은 `classic`입니다. `group.protocol=consumer`를 적어야 새 프로토콜을 씁니다."
          en: "The default is still `classic` in 4.x; `group.protocol=consumer` has to be set."
      - when: { key: group.protocol, value: classic }
        why:
          ko: "`classic`은 기존 프로토콜입니다."
          en: "`classic` is the old protocol."
    accept:
      - |
        group.protocol = consumer
        group.id = billing
      - |
        group.id=billing
        group.protocol=Consumer
    reject:
      - |
        group.id=billing
        group.protocol=consumer
        partition.assignment.strategy=org.apache.kafka.clients.consumer.CooperativeStickyAssignor
      - |
        group.id=billing
      - |
        group.id=billing
        group.protocol=consumer
        session.timeout.ms=30000
      - |
        group.id=billing
        group.protocol=classic
    solution:
      text:
        ko: "`group.protocol=consumer`로 새 프로토콜을 켭니다. 이 프로토콜에서는 세션 타임아웃과 파티션 할당을 브로커가 정하므로 `session.timeout.ms`와 `partition.assignment.strategy`는 지워야 합니다. `group.id`는 그대로 둡니다."
        en: "`group.protocol=consumer` enables the new protocol. With it, the broker controls the session timeout and the assignment, so remove `session.timeout.ms` and `partition.assignment.strategy`. Keep `group.id`."
    source: https://kafka.apache.org/43/operations/consumer-rebalance-protocol/#consumer

  - id: the-neighbours-reshuffle
    kind: true-false
    level: understand
    objective: rebalance
    ask:
      ko: "그룹 `seating`과 `catering`은 항공권 예약 토픽을 함께 구독하고, 둘 다 `RangeAssignor`를 씁니다. `seating`에 컨슈머가 들어와 리밸런스가 일어나는 동안에도 `catering`은 계속 읽습니다."
      en: "The groups `seating` and `catering` both subscribe to an airline's bookings topic, and both use `RangeAssignor`. While `seating` rebalances because a new consumer has joined, `catering` keeps reading."
    answer: true
    why:
      "true":
        ko: "리밸런스는 그룹 단위로 일어납니다. 쉬는 것은 `seating`의 컨슈머뿐입니다."
        en: "A rebalance affects only one group. Only the consumers in `seating` pause."
      "false":
        ko: "같은 토픽을 읽어도 그룹마다 파티션을 따로 나눕니다. eager 방식으로 모두 멈추는 범위도 한 그룹입니다."
        en: "Each group assigns partitions independently, even for the same topic. An eager assignor pauses every member, but only in that one group."
    source: https://kafka.apache.org/43/design/design/#consumer-position

  - id: three-timers
    kind: cloze
    level: recall
    objective: stay-in-the-group
    ask:
      ko: "컨슈머의 세 가지 시간 설정과 기본값입니다. 빈칸을 채우세요. (classic 프로토콜)"
      en: "Fill in the blanks about a consumer's three timing settings and their defaults (classic protocol)."
    text:
      ko: |
        컨슈머는 `heartbeat.interval.ms`(기본 [[heartbeat]]ms)마다 하트비트를 보냅니다.
        `session.timeout.ms`(기본 45000ms) 동안 하트비트가 없으면 [[who]]가 멤버를 제외합니다.
        하트비트를 보내고 있어도 [[poll]](기본 300000ms) 안에 `poll()`을 호출하지 않으면 그룹에서 빠집니다.
      en: |
        A consumer sends heartbeats every `heartbeat.interval.ms` ([[heartbeat]] ms by default).
        If no heartbeat arrives for `session.timeout.ms` (45000 ms), the [[who]] removes the member.
        Even while sending heartbeats, a consumer leaves the group if it does not call `poll()` within [[poll]] (300000 ms).
    blanks:
      heartbeat:
        answer: "3000"
        why:
          ko: "기본값은 3초이며, `session.timeout.ms`의 3분의 1을 넘지 않게 둡니다."
          en: "3 seconds by default; keep it at no more than a third of `session.timeout.ms`."
      who:
        choices:
          - { ko: "그룹 코디네이터", en: "group coordinator" }
          - { ko: "활성 컨트롤러", en: "active controller" }
          - { ko: "파티션 리더", en: "partition leader" }
        answer: { ko: "그룹 코디네이터", en: "group coordinator" }
        why:
          ko: "하트비트는 그룹을 맡은 코디네이터 브로커가 받습니다."
          en: "Heartbeats go to the broker that coordinates the group."
      poll:
        choices: [ max.poll.interval.ms, max.poll.records, fetch.max.wait.ms ]
        answer: max.poll.interval.ms
        why:
          ko: "살아는 있지만 일을 진행하지 못하는 멤버를 찾아내는 설정입니다."
          en: "This setting detects members that are alive but making no progress."
    accept:
      - { heartbeat: "3000", who: "그룹 코디네이터", poll: max.poll.interval.ms }
    reject:
      - { heartbeat: "45000", who: "그룹 코디네이터", poll: max.poll.interval.ms }
    source: https://kafka.apache.org/43/configuration/consumer-configs/#consumerconfigs_heartbeat.interval.ms

  - id: skew-by-range
    kind: cloze
    level: analyse
    objective: assignors
    given:
      topics: { from: 4, to: 12 }
      parts: { from: 2, to: 7 }
      consumers: { from: 3, to: 5 }
    require: [ "parts % consumers != 0" ]
    ask:
      ko: "컨슈머 {consumers}개가 있는 그룹이 파티션이 {parts}개씩인 토픽 {topics}개를 모두 구독합니다. 할당 전략은 `RangeAssignor`입니다."
      en: "All {consumers} consumers of a group subscribe to {topics} topics of {parts} partitions each. The assignor is `RangeAssignor`."
    text:
      ko: "파티션을 가장 많이 맡은 컨슈머는 [[most]]개, 가장 적게 맡은 컨슈머는 [[fewest]]개를 맡습니다. `RoundRobinAssignor`로 바꾸면 가장 많이 맡은 컨슈머는 [[even]]개를 맡습니다."
      en: "The busiest consumer owns [[most]] partitions, and the least busy owns [[fewest]]. With `RoundRobinAssignor`, the busiest would own [[even]]."
    scoring: all-or-nothing
    blanks:
      most:
        answer: "topics * ceil(parts / consumers)"
        why:
          ko: "Range는 토픽마다 따로 나누고, 남는 파티션을 매번 앞쪽 컨슈머에게 줍니다."
          en: "Range divides each topic by itself, and gives the remainder to the first consumers every time."
      fewest:
        answer: "topics * floor(parts / consumers)"
        why:
          ko: "마지막 컨슈머는 어느 토픽에서도 남는 파티션을 받지 못합니다."
          en: "The last consumer gets none of the remainder, in any topic."
      even:
        answer: "ceil(topics * parts / consumers)"
        why:
          ko: "RoundRobin은 모든 토픽의 파티션을 한 줄로 세워 하나씩 나눕니다."
          en: "RoundRobin lines up the partitions of all topics and deals them out in turn."
    accept:
      - { given: { topics: 9, parts: 4, consumers: 5 }, most: "9", fewest: "0", even: "8" }
    reject:
      - { given: { topics: 9, parts: 4, consumers: 5 }, most: "8", fewest: "0", even: "8" }
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/clients/consumer/RangeAssignor.html

  - id: static-member-setting
    kind: short-text
    level: recall
    objective: rebalance
    ask:
      ko: |
        배포할 때마다 컨슈머가 잠깐씩 재시작하면서 리밸런스가 일어납니다.
        세션 타임아웃 안에 돌아온 컨슈머가 **같은 멤버로 인정받아 리밸런스를 피하게** 하는 컨슈머 설정의 이름은 무엇인가요?
      en: |
        Every deployment briefly restarts the consumers and triggers rebalances.
        Which consumer setting lets a consumer that returns within the session timeout **rejoin as the same member, without a rebalance**?
    answers: [ "group.instance.id" ]
    mistakes:
      - when: [ "client.id" ]
        why:
          ko: "`client.id`는 로그와 지표에 쓰는 이름표입니다. 멤버를 구별하는 데는 쓰이지 않습니다."
          en: "`client.id` is a label for logs and metrics; it does not identify a member."
      - when: [ "group.id" ]
        why:
          ko: "`group.id`는 그룹의 이름이라서 모든 멤버가 같은 값을 씁니다."
          en: "`group.id` names the group; all members share it."
      - when: [ "member.id" ]
        why:
          ko: "멤버 ID는 재시작할 때마다 새로 정해지며, 설정으로 지정하지 않습니다."
          en: "A new member ID is generated at every restart; it is not a setting."
    accept: [ "group.instance.id", "group.instance.id=sensor-1" ]
    reject: [ "client.id", "group.id", "member.id" ]
    solution:
      text:
        ko: "보통의 컨슈머는 시작할 때마다 새 멤버 ID를 받습니다. `group.instance.id`로 인스턴스마다 고정된 이름을 주면, 세션 타임아웃 안에 돌아온 컨슈머는 맡았던 파티션을 그대로 돌려받습니다."
        en: "An ordinary consumer gets a new member ID every time it starts. `group.instance.id` gives each instance a fixed name, so one that returns within the session timeout gets its partitions back."
    source: https://kafka.apache.org/43/design/design/#static-membership

  - id: range-two-topics
    kind: assignment
    level: apply
    objective: assignors
    retired: true
    ask:
      ko: |
        컨슈머 `C1`, `C2`가 `orders`(파티션 3개)와 `payments`(파티션 3개)를 모두 구독합니다.
        `RangeAssignor`는 **토픽마다 따로** 구간을 나눕니다. 각 파티션의 담당을 정하세요.
      en: |
        `C1` and `C2` both subscribe to `orders` (3 partitions) and `payments` (3 partitions).
        `RangeAssignor` assigns **each topic separately**. Assign each partition to its consumer.
    of: partitions
    items: [ orders-0, orders-1, orders-2, payments-0, payments-1, payments-2 ]
    owners: [ C1, C2 ]
    rule: range
    why:
      ko: "토픽마다 `C1`이 2개, `C2`가 1개를 받으므로 합치면 4개와 2개가 됩니다. 토픽이 많아질수록 앞쪽 컨슈머에 더 몰립니다."
      en: "From each topic, `C1` gets 2 partitions and `C2` gets 1, for totals of 4 and 2. The more topics there are, the greater the skew towards the first consumers."
    mistakes:
      - when: { orders-0: [ C1 ], orders-1: [ C1 ], orders-2: [ C1 ], payments-0: [ C2 ], payments-1: [ C2 ], payments-2: [ C2 ] }
        why:
          ko: "모든 파티션을 한 줄로 세워 나누지 않습니다. Range는 토픽마다 따로 나눕니다."
          en: "Range does not put all the partitions in one list; it assigns each topic separately."
      - when: { orders-0: [ C1 ], orders-1: [ C2 ], orders-2: [ C1 ] }
        why:
          ko: "번갈아 나누는 것은 `RoundRobinAssignor`입니다."
          en: "Alternating between consumers is what `RoundRobinAssignor` does."
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/clients/consumer/RangeAssignor.html

  - id: two-readers-of-one-partition
    kind: true-false
    level: understand
    objective: scale-out
    retired: true
    ask:
      ko: |
        컨슈머 그룹에서 한 파티션에 데이터가 몰리면, 같은 그룹의 컨슈머 두 개가 그 파티션을 함께 읽어 부담을 나눕니다.
      en: |
        When one partition of a topic gets most of the data, two consumers in the same consumer group read it together to share the load.
    answer: false
    why:
      "true":
        ko: "컨슈머 그룹에서 파티션 하나의 주인은 언제나 한 컨슈머입니다. 한 파티션에 몰린다면 키를 고르게 나누어야 합니다."
        en: "In a consumer group, a partition always has a single owner. If one partition is hot, distribute the keys more evenly."
      "false":
        ko: "파티션을 함께 읽고 싶다면 컨슈머 그룹이 아니라 공유 그룹(share group, KIP-932)을 써야 합니다."
        en: "To have several consumers read one partition, you need a share group (KIP-932), not a consumer group."
    source: https://kafka.apache.org/43/design/design/#consumer-position

  - id: code-poll-to-stay-alive
    kind: single-choice
    level: analyse
    objective: stay-in-the-group
    ask:
      ko: |
        오래 걸리는 작업 중에 그룹에서 빠지지 않으려고 `poll()`을 계속 호출합니다. 작업 중에 토픽에 새로 들어온 레코드는 어떻게 되나요?

        ```java
        var videos = consumer.poll(Duration.ofSeconds(1));
        var job = pool.submit(() -> videos.forEach(v -> process(v)));
        while (!job.isDone())
          consumer.poll(Duration.ofMillis(200));
        consumer.commitSync();
        ```
      en: |
        To stay in the group during a long job, this code keeps calling `poll()`. What happens to records that arrive in the topic while the job runs?

        ```java
        var videos = consumer.poll(Duration.ofSeconds(1));
        var job = pool.submit(() -> videos.forEach(v -> process(v)));
        while (!job.isDone())
          consumer.poll(Duration.ofMillis(200));
        consumer.commitSync();
        ```
    choices:
      - text:
          ko: "처리되지 않았는데도 오프셋이 커밋됩니다."
          en: "Their offsets are committed without their being processed."
        correct: true
        why:
          ko: "안쪽의 `poll()`이 받아서 버리고, `commitSync()`가 그 위치까지 커밋합니다. 기다리는 동안에는 `pause()`로 파티션을 멈춰야 합니다."
          en: "The inner `poll()` fetches and discards them, and `commitSync()` commits past them. The partitions must be paused with `pause()` while waiting."
      - text:
          ko: "실행 중인 작업의 `videos`에 더해집니다."
          en: "They are added to `videos` for the running job."
        why:
          ko: "`poll()`은 호출할 때마다 새 묶음을 반환합니다."
          en: "Every `poll()` returns a new collection."
      - text:
          ko: "작업이 끝난 뒤의 `poll()`에 다시 옵니다."
          en: "They are returned again by a `poll()` after the job is done."
        why:
          ko: "한 번 반환한 레코드는 위치를 되돌리지 않는 한 다시 오지 않습니다."
          en: "Once returned, records are not returned again unless the position is moved back."
      - text:
          ko: "그룹의 다른 컨슈머가 대신 받습니다."
          en: "Another consumer in the group gets them instead."
        why:
          ko: "이 컨슈머가 그룹에 남아 있으므로 파티션도 그대로 맡고 있습니다."
          en: "This consumer stays in the group and keeps its partitions."
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/clients/consumer/KafkaConsumer.html

  - id: code-buffer-across-a-rebalance
    kind: single-choice
    level: analyse
    objective: rebalance
    ask:
      ko: |
        자동 커밋은 꺼져 있고 리밸런스 리스너는 없습니다. `pending`에 40건이 있을 때 그 파티션이 다른 컨슈머에게 넘어갑니다. 두 컨슈머 모두 계속 실행되어 나중에 `pending`을 저장합니다. 그 40건은 어떻게 되나요?

        ```java
        var pending = new ArrayList<String>();
        while (running) {{
          for (var record : consumer.poll(Duration.ofSeconds(1)))
            pending.add(record.value());
          if (pending.size() >= 100) {{
            db.insertAll(pending);
            consumer.commitSync();
            pending.clear();
          }
        }
        ```
      en: |
        Auto-commit is off, and there is no rebalance listener. While `pending` holds 40 records, their partition moves to another consumer. Both consumers keep running and later save their `pending`. What happens to those 40 records?

        ```java
        var pending = new ArrayList<String>();
        while (running) {{
          for (var record : consumer.poll(Duration.ofSeconds(1)))
            pending.add(record.value());
          if (pending.size() >= 100) {{
            db.insertAll(pending);
            consumer.commitSync();
            pending.clear();
          }
        }
        ```
    choices:
      - text:
          ko: "두 컨슈머가 한 번씩 저장합니다."
          en: "Both consumers save them."
        correct: true
        why:
          ko: "새 담당자는 마지막 커밋부터 다시 읽고, 이전 담당자의 목록에도 그대로 남아 있습니다. `onPartitionsRevoked()`에서 저장하고 커밋해야 합니다."
          en: "The new owner rereads them from the last committed offset, and they are still in the old owner's list. Save and commit in `onPartitionsRevoked()`."
      - text:
          ko: "이전 담당 컨슈머만 저장합니다."
          en: "Only the old owner saves them."
        why:
          ko: "40건은 커밋되지 않았습니다. 새 담당자가 어디서 시작하는지 생각해 보세요."
          en: "The 40 records were not committed. Consider where the new owner starts."
      - text:
          ko: "새 담당 컨슈머만 저장합니다."
          en: "Only the new owner saves them."
        why:
          ko: "Kafka는 애플리케이션의 목록을 비워 주지 않습니다."
          en: "Kafka does not clear a list that belongs to the application."
      - text:
          ko: "어느 컨슈머도 저장하지 않습니다."
          en: "Neither of the consumers saves them."
        why:
          ko: "유실은 저장하기 전에 커밋했을 때만 생깁니다."
          en: "They could be lost only if they were committed before being saved."
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/clients/consumer/ConsumerRebalanceListener.html

  - id: code-parallel-stream
    kind: single-choice
    level: analyse
    objective: scale-out
    ask:
      ko: |
        재고 수량은 상품 번호를 키로 보내고, `process()`는 받은 수량으로 데이터베이스를 덮어씁니다. 처리량을 높이려고 이렇게 바꾸었습니다. 장애가 전혀 없어도 생길 수 있는 문제는 무엇인가요?

        ```java
        var levels = new ArrayList<ConsumerRecord<String, String>>();
        consumer.poll(Duration.ofSeconds(1)).forEach(levels::add);
        levels.parallelStream().forEach(level -> process(level));
        consumer.commitSync();
        ```
      en: |
        Stock levels are keyed by product, and `process()` overwrites the level in a database. The code was changed as follows to increase throughput. What can go wrong even without any failure?

        ```java
        var levels = new ArrayList<ConsumerRecord<String, String>>();
        consumer.poll(Duration.ofSeconds(1)).forEach(levels::add);
        levels.parallelStream().forEach(level -> process(level));
        consumer.commitSync();
        ```
    choices:
      - text:
          ko: "예전의 재고 수량이 새 수량을 덮어씁니다."
          en: "An older stock level overwrites a newer one."
        correct: true
        why:
          ko: "같은 키의 레코드가 서로 다른 스레드에서 처리되어 순서가 사라집니다. 병렬로 하려면 키나 파티션별로 나눕니다."
          en: "Records with the same key are processed on different threads, so their order is lost. To process in parallel, split the records by key or by partition."
      - text:
          ko: "처리가 끝나기 전에 오프셋이 커밋됩니다."
          en: "Offsets are committed before the work is done."
        why:
          ko: "병렬 스트림의 `forEach()`는 모든 원소가 끝난 뒤에 반환됩니다."
          en: "`forEach()` on a parallel stream returns only after all elements have been processed."
      - text:
          ko: "스레드마다 같은 레코드를 처리합니다."
          en: "Every thread processes the same records."
        why:
          ko: "스트림은 원소를 스레드들에 나누어 줍니다."
          en: "A stream divides its elements among the threads."
      - text:
          ko: "컨슈머를 여러 스레드에서 써서 예외가 납니다."
          en: "The consumer throws because several threads use it."
        why:
          ko: "다른 스레드는 레코드만 다루고 `consumer`는 건드리지 않습니다."
          en: "The other threads touch only the records, not `consumer`."
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/clients/consumer/KafkaConsumer.html
