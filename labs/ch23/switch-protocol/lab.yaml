# yaml-language-server: $schema=../../schemas/lab.schema.json
id: switch-protocol
section: "23.2"
title:
  ko: "그룹을 멈추지 않고 새 컨슈머 프로토콜로 옮기기"
  en: "Move a running group to the new consumer protocol"
minutes: 10
difficulty: intermediate
needs: [ "4.4" ]
cluster: { brokers: 1 }
proves:
  - ko: "컨슈머를 차례로 교체해 그룹의 프로토콜을 바꿀 수 있다."
    en: "Can change a group's protocol by replacing its consumers in turn."
vars:
  topic: { name: parcels }
  group: { name: tracking }
setup:
  - create-topic: { topic: "{topic}", partitions: 4 }
  - produce: { topic: "{topic}", records: 12, key: "parcel-{i}" }
tasks:
  - id: classic
    points: 1
    mode: edge
    objective: consumer-protocol
    ask:
      ko: "`client.id`가 `old`인 컨슈머를 `classic` 프로토콜로 그룹 `{group}`에서 실행해 `{topic}`을 읽게 두세요."
      en: "Keep a consumer with the `client.id` `old` reading `{topic}` in the group `{group}`, on the `classic` protocol."
    check:
      all:
        - group-members: { group: "{group}", topic: "{topic}", client-id: old, at-least: 1 }
        - group-type: { group: "{group}", is: classic }
    credit:
      - share: 0.5
        keep: true
        when: { all: [ { group-members: { group: "{group}", at-least: 1 } }, { group-type: { group: "{group}", is: classic } } ] }
      - share: 0.4
        keep: true
        when: { all: [ { group-read: { topic: "{topic}", at-least: 1 } }, { not: { group-exists: { group: "{group}" } } } ] }
    hints:
      - when: { all: [ { group-read: { topic: "{topic}", at-least: 1 } }, { not: { group-exists: { group: "{group}" } } } ] }
        say:
          ko: "`{topic}`을 읽은 컨슈머가 그룹 `{group}`의 멤버가 아닙니다. `--group`을 빼면 콘솔 컨슈머는 그룹을 따로 만듭니다. 끝내고 `--group {group}`을 붙여 다시 실행하세요."
          en: "The consumer that read `{topic}` is not in `{group}`. Without `--group`, a console consumer makes a group of its own. Stop it, and start it with `--group {group}`."
      - when: { group-type: { group: "{group}", is: consumer } }
        share: 0
        say:
          ko: "그룹이 벌써 새 프로토콜을 씁니다. 컨슈머를 모두 끝내고 `group.protocol` 없이 시작하세요."
          en: "The group already uses the new protocol. Stop its consumers, and start without `group.protocol`."
      - say:
          ko: |
            `group.protocol`을 지정하지 않은 컨슈머는 `classic`을 씁니다.

            `kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --command-property client.id=old &`를 실행하세요.
          en: |
            A consumer without `group.protocol` uses `classic`.

            Run `kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --command-property client.id=old &`.
    shows:
      ko: "`kafka-consumer-groups.sh --list --type`에 그룹의 타입이 `Classic`으로 나옵니다."
      en: "`kafka-consumer-groups.sh --list --type` shows the group's type as `Classic`."
  - id: mixed
    points: 3
    mode: edge
    after: [ classic ]
    objective: consumer-protocol
    ask:
      ko: "`old`를 **실행해 둔 채** `consumer` 프로토콜을 쓰는 컨슈머를 `{group}`에 추가하세요. 멤버 2개가 모두 파티션을 받아야 합니다."
      en: "**While `old` keeps running**, add a consumer on the `consumer` protocol to `{group}`. Both of the 2 members must get partitions."
    check:
      all:
        - group-type: { group: "{group}", is: consumer }
        - group-members: { group: "{group}", topic: "{topic}", client-id: old, at-least: 1 }
        - group-members: { group: "{group}", topic: "{topic}", at-least: 2 }
    hints:
      - when: { group-members: { group: "{group}", client-id: old, equals: 0 } }
        share: 0
        say:
          ko: "`old`가 그룹에 없습니다. 먼저 끝내면 그동안 아무도 읽지 않습니다. 다시 실행해 두 컨슈머가 함께 읽게 하세요."
          en: "`old` is not in the group. If it stops first, nobody reads meanwhile. Start it again, so that both consumers read together."
      - when: { all: [ { group-type: { group: "{group}", is: classic } }, { group-members: { group: "{group}", at-least: 2 } } ] }
        share: 0
        say:
          ko: "추가한 컨슈머도 `classic`을 씁니다. `group.protocol=consumer`를 지정하세요."
          en: "The added consumer uses `classic` too. Give it `group.protocol=consumer`."
      - say:
          ko: |
            새 프로토콜의 첫 멤버가 들어오면 코디네이터가 그룹을 전환합니다.

            `kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --command-property group.protocol=consumer &`를 실행하세요.
          en: |
            The coordinator converts the group when the first member on the new protocol joins.

            Run `kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --command-property group.protocol=consumer &`.
    shows:
      ko: "`kafka-consumer-groups.sh --list --type`의 타입이 `Consumer`로 바뀌었습니다. `old`는 여전히 옛 프로토콜로 통신하지만 파티션은 브로커가 배정합니다."
      en: "The type in `kafka-consumer-groups.sh --list --type` is now `Consumer`. `old` still speaks the old protocol, but the broker assigns its partitions."
  - id: replaced
    points: 2
    after: [ mixed ]
    objective: consumer-protocol
    ask:
      ko: "`old`를 끝내고, 새 컨슈머가 `{topic}`을 계속 읽게 두세요."
      en: "Stop `old`, and leave the new consumer reading `{topic}`."
    check:
      all:
        - group-members: { group: "{group}", client-id: old, equals: 0 }
        - group-members: { group: "{group}", topic: "{topic}", at-least: 1 }
        - group-type: { group: "{group}", is: consumer }
    credit:
      - { share: 1, holds: true, done: classic }
      - { share: 0.75, holds: true, earned: classic }
      # The new consumer reads another topic.
      - share: 0.5
        done: classic
        when:
          all:
            - group-members: { group: "{group}", client-id: old, equals: 0 }
            - group-members: { group: "{group}", at-least: 1 }
            - group-type: { group: "{group}", is: consumer }
    hints:
      - when: { group-type: { group: "{group}", is: classic } }
        share: 0
        say:
          ko: "새 프로토콜의 마지막 멤버가 나가서 그룹이 `classic`으로 돌아갔습니다. 새 컨슈머를 다시 실행하세요."
          en: "The last member on the new protocol left, so the group went back to `classic`. Start the new consumer again."
      - when: { group-members: { group: "{group}", equals: 0 } }
        share: 0
        say:
          ko: "그룹에 아무도 없습니다. 새 컨슈머를 다시 실행하세요."
          en: "The group is empty. Start the new consumer again."
      - say:
          ko: |
            옛 컨슈머만 끝내야 합니다.

            `jobs`로 번호를 확인하고 `kill %1`처럼 끝내세요.
          en: |
            Stop only the old consumer.

            Find its number with `jobs`, and end it as in `kill %1`.
    shows:
      ko: "새 컨슈머가 커밋된 오프셋부터 모든 파티션을 넘겨받았습니다. `kafka-consumer-groups.sh --describe --group {group}`으로 확인하세요."
      en: "The new consumer took over every partition at its committed offset. See `kafka-consumer-groups.sh --describe --group {group}`."
fine: [ without-from-beginning-1725 ]
solution:
  - console: { run: "kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --command-property client.id=old", background: true }
  - wait: { for: { group-members: { group: "{group}", topic: "{topic}", equals: 1 } }, at-most: 2m }
  - console: { run: "kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --command-property group.protocol=consumer", background: true }
  - wait: { for: { group-members: { group: "{group}", topic: "{topic}", equals: 2 } }, at-most: 2m }
  - interrupt: 1
  - wait: { for: { group-members: { group: "{group}", topic: "{topic}", equals: 1 } }, at-most: 2m }
right:
  - name: range-assignor
    does:
      - console: { run: "kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --command-property client.id=old", background: true }
      - wait: { for: { group-members: { group: "{group}", topic: "{topic}", equals: 1 } }, at-most: 2m }
      - console: { run: "kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --command-property group.protocol=consumer --command-property group.remote.assignor=range", background: true }
      - wait: { for: { group-members: { group: "{group}", topic: "{topic}", equals: 2 } }, at-most: 2m }
      - interrupt: 1
      - wait: { for: { group-members: { group: "{group}", topic: "{topic}", equals: 1 } }, at-most: 2m }
  - name: named-new-consumer
    does:
      - console: { run: "kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --command-property client.id=old", background: true }
      - wait: { for: { group-members: { group: "{group}", topic: "{topic}", equals: 1 } }, at-most: 2m }
      - console: { run: "kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --command-property group.protocol=consumer --command-property client.id=new", background: true }
      - wait: { for: { group-members: { group: "{group}", topic: "{topic}", equals: 2 } }, at-most: 2m }
      - interrupt: 1
      - wait: { for: { group-members: { group: "{group}", topic: "{topic}", equals: 1 } }, at-most: 2m }
  - name: cooperative-old-consumer
    does:
      - console: { run: "kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --command-property client.id=old --command-property partition.assignment.strategy=org.apache.kafka.clients.consumer.CooperativeStickyAssignor", background: true }
      - wait: { for: { group-members: { group: "{group}", topic: "{topic}", equals: 1 } }, at-most: 2m }
      - console: { run: "kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --command-property group.protocol=consumer", background: true }
      - wait: { for: { group-members: { group: "{group}", topic: "{topic}", equals: 2 } }, at-most: 2m }
      - interrupt: 1
      - wait: { for: { group-members: { group: "{group}", topic: "{topic}", equals: 1 } }, at-most: 2m }
  - name: two-new-consumers
    does:
      - console: { run: "kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --command-property client.id=old", background: true }
      - wait: { for: { group-members: { group: "{group}", topic: "{topic}", equals: 1 } }, at-most: 2m }
      - console: { run: "kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --command-property group.protocol=consumer", background: true }
      - console: { run: "kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --command-property group.protocol=consumer", background: true }
      - wait: { for: { group-members: { group: "{group}", topic: "{topic}", equals: 3 } }, at-most: 2m }
      - interrupt: 1
      - wait: { for: { group-members: { group: "{group}", topic: "{topic}", equals: 2 } }, at-most: 2m }
  - name: setting-forgotten-at-first
    does:
      - console: { run: "kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --command-property client.id=old", background: true }
      - wait: { for: { group-members: { group: "{group}", topic: "{topic}", equals: 1 } }, at-most: 2m }
      - console: { run: "kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning", background: true }
      - wait: { for: { group-members: { group: "{group}", topic: "{topic}", equals: 2 } }, at-most: 2m }
      - interrupt: 2
      - wait: { for: { group-members: { group: "{group}", topic: "{topic}", equals: 1 } }, at-most: 2m }
      - console: { run: "kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --command-property group.protocol=consumer", background: true }
      - wait: { for: { group-members: { group: "{group}", topic: "{topic}", equals: 2 } }, at-most: 2m }
      - interrupt: 1
      - wait: { for: { group-members: { group: "{group}", topic: "{topic}", equals: 1 } }, at-most: 2m }
wrong:
  - name: only-the-old-consumer
    does:
      - console: { run: "kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --command-property client.id=old", background: true }
      - wait: { for: { group-members: { group: "{group}", topic: "{topic}", equals: 1 } }, at-most: 2m }
    fails: mixed
    score: [10, 35]
  - name: new-protocol-from-the-start
    does:
      - console: { run: "kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --command-property group.protocol=consumer", background: true }
      - wait: { for: { group-members: { group: "{group}", topic: "{topic}", equals: 1 } }, at-most: 2m }
    fails: classic
    score: [0, 15]
  - name: old-consumer-without-its-name
    does:
      - console: { run: "kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning", background: true }
      - wait: { for: { group-members: { group: "{group}", topic: "{topic}", equals: 1 } }, at-most: 2m }
    fails: classic
    score: [0, 30]
  - name: old-consumer-without-the-group
    only: practice
    does:
      - console: { run: "kafka-console-consumer.sh --topic {topic} --from-beginning --command-property client.id=old", background: true }
      - wait: { for: { group-read: { topic: "{topic}", at-least: 12 } }, at-most: 2m }
    fails: classic
    score: [5, 20]
  - name: old-consumer-without-the-group-and-then-replaced
    only: practice
    does:
      - console: { run: "kafka-console-consumer.sh --topic {topic} --from-beginning --command-property client.id=old", background: true }
      - wait: { for: { group-read: { topic: "{topic}", at-least: 12 } }, at-most: 2m }
      - console: { run: "kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --command-property group.protocol=consumer", background: true }
      - wait: { for: { group-members: { group: "{group}", topic: "{topic}", equals: 1 } }, at-most: 2m }
      - interrupt: 1
    fails: classic
    score: [25, 50]
  - name: setting-forgotten
    does:
      - console: { run: "kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --command-property client.id=old", background: true }
      - wait: { for: { group-members: { group: "{group}", topic: "{topic}", equals: 1 } }, at-most: 2m }
      - console: { run: "kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning", background: true }
      - wait: { for: { group-members: { group: "{group}", topic: "{topic}", equals: 2 } }, at-most: 2m }
      - interrupt: 1
      - wait: { for: { group-members: { group: "{group}", topic: "{topic}", equals: 1 } }, at-most: 2m }
    fails: mixed
    score: [10, 40]
  - name: stopped-before-the-new-one-starts
    does:
      - console: { run: "kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --command-property client.id=old", background: true }
      - wait: { for: { group-members: { group: "{group}", topic: "{topic}", equals: 1 } }, at-most: 2m }
      - interrupt: 1
      - console: { run: "kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --command-property group.protocol=consumer", background: true }
      - wait: { for: { group-members: { group: "{group}", topic: "{topic}", equals: 1 } }, at-most: 2m }
    fails: mixed
    score: [40, 60]
  - name: new-consumer-in-another-group
    does:
      - console: { run: "kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --command-property client.id=old", background: true }
      - wait: { for: { group-members: { group: "{group}", topic: "{topic}", equals: 1 } }, at-most: 2m }
      - console: { run: "kafka-console-consumer.sh --topic {topic} --group other-{group} --from-beginning --command-property group.protocol=consumer", background: true }
    fails: mixed
    score: [10, 40]
  - name: old-consumer-left-running
    does:
      - console: { run: "kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --command-property client.id=old", background: true }
      - wait: { for: { group-members: { group: "{group}", topic: "{topic}", equals: 1 } }, at-most: 2m }
      - console: { run: "kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --command-property group.protocol=consumer", background: true }
      - wait: { for: { group-members: { group: "{group}", topic: "{topic}", equals: 2 } }, at-most: 2m }
    fails: replaced
    score: [55, 80]
  - name: new-consumer-stopped
    does:
      - console: { run: "kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --command-property client.id=old", background: true }
      - wait: { for: { group-members: { group: "{group}", topic: "{topic}", equals: 1 } }, at-most: 2m }
      - console: { run: "kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --command-property group.protocol=consumer", background: true }
      - wait: { for: { group-members: { group: "{group}", topic: "{topic}", equals: 2 } }, at-most: 2m }
      - interrupt: 2
      - wait: { for: { group-members: { group: "{group}", topic: "{topic}", equals: 1 } }, at-most: 2m }
    fails: replaced
    score: [55, 80]
  - name: both-stopped
    does:
      - console: { run: "kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --command-property client.id=old", background: true }
      - wait: { for: { group-members: { group: "{group}", topic: "{topic}", equals: 1 } }, at-most: 2m }
      - console: { run: "kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --command-property group.protocol=consumer", background: true }
      - wait: { for: { group-members: { group: "{group}", topic: "{topic}", equals: 2 } }, at-most: 2m }
      - interrupt: 1
      - interrupt: 2
    fails: replaced
    score: [55, 80]
