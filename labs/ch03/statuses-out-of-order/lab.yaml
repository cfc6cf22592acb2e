# yaml-language-server: $schema=../../schemas/incident.schema.json
id: statuses-out-of-order
kind: incident
section: "3.4"
title: { ko: "주문 상태가 거꾸로 바뀝니다", en: "Order statuses go backwards" }
minutes: 20
difficulty: introductory
needs: [ "3.3" ]
cluster: { brokers: 3 }
proves:
  - ko: "같은 키의 레코드가 다른 파티션으로 가는 이유를 찾을 수 있다."
    en: "Can find out why one customer's records go to different partitions."
vars:
  onset: { from: 28, to: 35 }
  before: { from: 3, to: 5 }
  after: { pick: [ 7, 8, 9, 11 ] }
  minor: { from: 9, to: 19 }
  patch: { from: 0, to: 9 }
guide:
  causes: [ hot-key, key-missing, oversized-records, partitions-added ]
  steps:
    - ko: "**증상** 차트에서 순서 역전이 시작된 시각을 찾으세요. 다른 차트가 평평하다면 속도나 브로커의 문제는 아닙니다."
      en: "In the **Symptom** chart, find when the trouble began. If the other charts are flat, neither speed nor a broker is the problem."
    - ko: "그 무렵 무엇이 바뀌었나요? 배포는 `grep -r Starting logs`로, 파티션은 `grep assigned logs/tracker.log`로 확인합니다."
      en: "What changed at that time? `grep -r Starting logs` shows the deployments, and `grep assigned logs/tracker.log` the partitions."
    - ko: "순서는 한 파티션 안에서만 지켜집니다. `cat apps/order-api.properties apps/back-office.properties`로 두 프로듀서가 같은 고객을 같은 파티션에 보내는지 비교하세요. `key.field`는 키이고, `partitioner.fixed.count`는 파티셔너가 가정하는 파티션 수입니다(없거나 0이면 실제 개수)."
      en: "Order holds only within a partition. Do both producers send a customer to the same one? Compare `cat apps/order-api.properties apps/back-office.properties`. `key.field` is the key, and `partitioner.fixed.count` is the number of partitions that the partitioner assumes (the real number if it is absent or 0)."
    - ko: "`app set 이름 설정=값`으로 원인이 된 설정만 고치세요."
      en: "Correct only the setting at fault, with `app set NAME SETTING=VALUE`."
    - ko: "시간을 15분쯤 앞당겨 증상 차트가 0에 머무는지 확인하고, **내 답**에 원인과 근거를 적으세요."
      en: "Fast-forward about 15 minutes, and check that the symptom stays at 0. Then enter the cause and its evidence under **My answers**."
marking: { healthy: 0.75, remedy: 0.35, cause-only: 0.5, data-loss-cap: 0.45, repair-after-loss: 0.1 }
service:
  topic: order-status
  ordered: true
  customers: 20
  setup: "kafka-topics.sh --create --topic order-status --partitions {before} --replication-factor 3 --config min.insync.replicas=2"
  applications:
    - name: order-api
      role: producer
      per-minute: 60
      settings: { topic: order-status, acks: all, key.field: customer, app.release: "2.8.1" }
    - name: back-office
      role: producer
      per-minute: 60
      settings: { topic: order-status, acks: all, key.field: customer, partitioner.fixed.count: "{before}", app.release: "1.4.2" }
    - name: tracker
      role: consumer
      instances: 3
      processing-ms: 100
      settings: { group.id: tracker, topics: order-status, auto.offset.reset: earliest, max.poll.records: 20, on.error: fail }
causes:
  - cause: partitions-added
    timeline:
      - minutes-before: "{=onset + 4}"
        run: "kafka-topics.sh --alter --topic order-status --partitions {after}"
    evidence: { values: [ "{before}", "{after}" ] }
    happened:
      ko: "파티션이 {before}개에서 {after}개로 늘어 키의 파티션(해시를 파티션 수로 나눈 나머지)이 바뀌었습니다. `back-office`의 파티셔너는 예전 파티션 수를 그대로 써서, 한 고객의 이벤트가 두 파티션으로 갈라졌습니다."
      en: "The topic grew from {before} to {after} partitions, which changes a key's partition: its hash modulo the count. The partitioner of `back-office` kept the old count, so one customer's events were split over two partitions."
    signal:
      ko: "순서 경고가 시작될 무렵 `tracker`의 로그에 파티션 수가 바뀌어 리밸런스한 기록이 있습니다. 키와 파티션을 함께 출력해 보면 같은 키가 두 파티션에 있습니다."
      en: "Around the first warning, `tracker` logs a rebalance because the partition count changed. Printing keys with their partitions shows the same key in two of them."
    remedy:
      ko: "파티션 수는 줄일 수 없으므로 두 프로듀서의 파티션 계산 방식을 맞춥니다. 순서는 파티션 안에서만 보장되므로 컨슈머를 하나로 줄여도 해결되지 않습니다."
      en: "Partitions cannot be removed, so make both producers compute the same partition. Order holds only within a partition, so even a single consumer does not help."
    right:
      - name: default-partitioner
        does: app set back-office partitioner.fixed.count=0
      - name: old-count-for-both
        does: "app set order-api partitioner.fixed.count={before}"
    wrong:
      - name: one-consumer
        does: app scale tracker 1
        fails: recover
        score: [15, 45]
      - name: key-by-id
        does: [ app set order-api key.field=id, app set back-office key.field=id ]
        fails: recover
        score: [15, 45]
  - cause: key-missing
    timeline:
      - minutes-before: "{onset}"
        run: "app set order-api app.release=2.{minor}.{patch} key.field=none"
    evidence: { values: [ "2.{minor}.{patch}" ] }
    happened:
      ko: "`order-api`의 릴리스 2.{minor}.{patch}부터 레코드에 키가 빠졌습니다. 키 없는 레코드는 아무 파티션으로나 가므로 한 고객의 이벤트가 여러 파티션에 흩어졌습니다."
      en: "Release 2.{minor}.{patch} of `order-api` sends no key. Records without a key go to any partition, so one customer's events were scattered."
    signal:
      ko: "순서 경고가 `order-api`의 배포 직후에 시작되었습니다. `print.key=true`로 읽어 보면 키가 `null`인 레코드가 있습니다."
      en: "The warnings began right after `order-api` was deployed. Reading with `print.key=true` shows records whose key is `null`."
    remedy:
      ko: "순서를 지켜야 하는 단위인 고객을 다시 키로 씁니다. 이벤트 ID를 키로 쓰면 키가 없을 때와 마찬가지로 흩어집니다."
      en: "Key by customer again, because that is the unit whose order matters. The event's id as a key scatters the records just as much."
    right:
      - name: key-by-customer
        does: app set order-api key.field=customer
      - name: drain-first
        does:
          - app scale order-api 0
          - wait 2
          - app set order-api key.field=customer app.release=2.8.1
          - app scale order-api 1
    wrong:
      - name: key-by-id
        does: app set order-api key.field=id
        fails: recover
        score: [15, 45]
      - name: one-consumer
        does: app scale tracker 1
        fails: recover
        score: [15, 45]
shared:
  right:
    - name: restart-first
      does: [ app restart order-api, app restart tracker, wait 3, fix ]
    - name: look-around-first
      does: [ kafka-topics.sh --list, tail -n 20 logs/tracker.log, wait 10, fix ]
  wrong:
    - name: only-restart
      does: [ app restart order-api, app restart tracker ]
      fails: recover
      score: [15, 45]
    - name: skip-the-backlog
      does:
        - fix
        - wait 2
        - app scale tracker 0
        - wait 5
        - kafka-consumer-groups.sh --all-groups --topic order-status --reset-offsets --to-latest --execute
        - app scale tracker 12
      fails: no-damage
      score: [30, 60]
    - name: delete-the-topic
      does: [ fix, wait 1, kafka-topics.sh --delete --topic order-status ]
      fails: no-damage
      score: [15, 45]
    - name: lower-min-isr
      does:
        - fix
        - wait 1
        - kafka-configs.sh --entity-type topics --entity-name order-status --alter --add-config min.insync.replicas=1
        - wait 1
        - kafka-configs.sh --entity-type topics --entity-name order-status --alter --add-config min.insync.replicas=2
      fails: no-damage
      score: [55, 85]
    - name: stop-monitoring-early
      does: fix
      healthy-minutes: 3
      fails: recover
      score: [70, 95]
