# yaml-language-server: $schema=../../schemas/incident.schema.json
id: late-payments
kind: incident
section: "4.4"
title: { ko: "결제가 늦게 정산됩니다", en: "Payments arrive late" }
minutes: 30
difficulty: intermediate
needs: [ "3.4" ]
cluster: { brokers: 3 }
proves:
  - ko: "랙이 어디에 쌓이는지 보고 처리 지연의 원인을 찾을 수 있다."
    en: "Can find the cause of a delay from where the lag builds up."
vars:
  onset: { from: 28, to: 35 }
  hot: { from: 4000, to: 9999 }
  ms: { from: 1010, to: 1150, step: 5 }
marking: { healthy: 0.75, remedy: 0.35, cause-only: 0.5, data-loss-cap: 0.45, repair-after-loss: 0.1 }
service:
  topic: payments
  setup: kafka-topics.sh --create --topic payments --partitions 6 --replication-factor 3 --config min.insync.replicas=2
  applications:
    - name: payment-api
      role: producer
      per-minute: 120
      settings: { topic: payments, acks: all, key.field: customer }
    - name: settlement
      role: consumer
      instances: 6
      processing-ms: "{ms}"
      settings: { group.id: settlement, topics: payments, auto.offset.reset: earliest, max.poll.records: 20, on.error: fail }
causes:
  - cause: hot-key
    timeline:
      - minutes-before: "{onset}"
        traffic: { application: payment-api, per-minute: 120, hot-key: "c-{hot}", hot-percent: 68 }
    evidence: { values: [ "{hot}" ] }
    happened:
      ko: "티켓 {onset}분 전부터 고객 `c-{hot}` 하나가 이벤트의 3분의 2를 차지했습니다. 키가 같은 레코드는 모두 한 파티션으로 가므로 그 파티션만 처리가 밀렸습니다."
      en: "From {onset} minutes before the ticket, the customer `c-{hot}` generated two thirds of all events. Records with the same key go to one partition, and that partition alone was overloaded."
    signal:
      ko: "전체 랙과 가장 밀린 파티션의 랙이 거의 같았습니다. 그 파티션을 `kafka-console-consumer.sh`로 읽어 보면 같은 키가 반복됩니다."
      en: "The total lag and that of the worst partition were almost the same. Reading that partition with `kafka-console-consumer.sh` shows the same key again and again."
    remedy:
      ko: "고객별 순서가 필요 없으므로 `key.field=id`처럼 고르게 퍼지는 키로 바꿉니다. 파티션이나 컨슈머를 늘려도 키 하나는 나뉘지 않습니다."
      en: "Order per customer does not matter here, so use a key that spreads evenly, such as `key.field=id`. More partitions or consumers cannot split one key."
    right:
      - name: key-by-id
        does: app set payment-api key.field=id
      - name: ignore-keys
        does: app set payment-api partitioner.ignore.keys=true
      - name: no-key
        does: [ sed -i s/key.field=customer/key.field=none/ apps/payment-api.properties, app restart payment-api ]
    wrong:
      - name: more-instances
        does: app scale settlement 12
        fails: recover
        score: [15, 45]
      - name: more-partitions
        does: [ kafka-topics.sh --alter --topic payments --partitions 12, app scale settlement 12 ]
        fails: recover
        score: [15, 45]
  - cause: too-few-consumers
    timeline:
      - minutes-before: "{onset}"
        run: app scale settlement 1
    evidence: { values: [ "{ms}" ] }
    happened:
      ko: "티켓 {onset}분 전에 `settlement`의 인스턴스가 6개에서 1개로 줄었습니다. 한 건에 {ms} ms가 걸리므로 분당 60건도 처리하지 못하는데, 결제는 분당 120건씩 들어왔습니다."
      en: "`settlement` was scaled from 6 instances to 1, {onset} minutes before the ticket. At {ms} ms per record it handles fewer than 60 a minute, while 120 arrive."
    signal:
      ko: "쓰기량은 그대로인데 처리량이 절반으로 줄었고, 랙이 모든 파티션에 고르게 쌓였습니다. `kafka-consumer-groups.sh --describe`에는 멤버 하나가 파티션 6개를 모두 맡고 있습니다."
      en: "Writes stayed flat, processing halved, and lag grew evenly on all partitions. `kafka-consumer-groups.sh --describe` shows one member with all six."
    remedy:
      ko: "밀린 양까지 따라잡을 수 있게 인스턴스를 파티션 수만큼 늘립니다. 한 번에 더 많이 가져와도 처리 속도는 그대로입니다."
      en: "Scale up to the number of partitions, which leaves capacity for the backlog. Fetching more at once does not make processing faster."
    right:
      - name: six-instances
        does: app scale settlement 6
      - name: more-than-needed
        does: app scale settlement 9
    wrong:
      - name: two-instances
        does: app scale settlement 2
        fails: recover
        score: [40, 70]
      - name: larger-polls
        does: app set settlement max.poll.records=100
        fails: recover
        score: [15, 45]
      - name: replay-everything
        does:
          - app scale settlement 0
          - kafka-consumer-groups.sh --all-groups --topic payments --reset-offsets --to-earliest --execute
          - app scale settlement 6
        fails: no-damage
        score: [45, 75]
shared:
  right:
    - name: restart-first
      does: [ app restart payment-api, app restart settlement, wait 3, fix ]
    - name: look-around-first
      does: [ kafka-topics.sh --list, tail -n 20 logs/settlement.log, wait 10, fix ]
  wrong:
    - name: only-restart
      does: [ app restart payment-api, app restart settlement ]
      fails: recover
      score: [15, 45]
    - name: skip-the-backlog
      does:
        - fix
        - wait 2
        - app scale settlement 0
        - wait 5
        - kafka-consumer-groups.sh --all-groups --topic payments --reset-offsets --to-latest --execute
        - app scale settlement 12
      fails: no-damage
      score: [30, 60]
    - name: delete-the-topic
      does: [ fix, wait 1, kafka-topics.sh --delete --topic payments ]
      fails: no-damage
      score: [15, 45]
    - name: lower-min-isr
      does:
        - fix
        - wait 1
        - kafka-configs.sh --entity-type topics --entity-name payments --alter --add-config min.insync.replicas=1
        - wait 1
        - kafka-configs.sh --entity-type topics --entity-name payments --alter --add-config min.insync.replicas=2
      fails: no-damage
      score: [55, 85]
    - name: stop-monitoring-early
      does: fix
      healthy-minutes: 3
      fails: recover
      score: [70, 95]
    - name: purge-the-backlog-and-guess
      does:
        - kafka-configs.sh --entity-type topics --entity-name payments --alter --add-config retention.ms=1000
        - wait 10
        - kafka-configs.sh --entity-type topics --entity-name payments --alter --delete-config retention.ms
        - fix
      diagnosis: wrong-cause
      fails: no-damage
      score: [0, 20]
    - name: skip-the-backlog-and-guess
      does:
        - fix
        - wait 2
        - app scale settlement 0
        - wait 5
        - kafka-consumer-groups.sh --all-groups --topic payments --reset-offsets --to-latest --execute
        - app scale settlement 12
      diagnosis: wrong-cause
      fails: [no-damage, diagnose]
      score: [0, 20]
