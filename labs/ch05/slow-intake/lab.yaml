# yaml-language-server: $schema=../../schemas/incident.schema.json
id: slow-intake
kind: incident
section: "5.5"
title: { ko: "예약 접수가 느립니다", en: "Bookings are accepted slowly" }
minutes: 30
difficulty: intermediate
needs: [ "3.4" ]
cluster: { brokers: 3 }
proves:
  - ko: "랙이 없는데도 쓰기가 느린 이유를 찾아 해결할 수 있다."
    en: "Can find out why writes are slow although there is no lag, and fix it."
vars:
  onset: { from: 28, to: 35 }
  hot: { from: 4000, to: 9999 }
  a: { from: 1, to: 3 }
  b: { compute: "a % 3 + 1" }
  c: { compute: "b % 3 + 1" }
  more: { from: 1, to: 3 }
  partitions: { compute: "3 * more + 3" }
marking: { healthy: 0.75, remedy: 0.35, cause-only: 0.5, data-loss-cap: 0.45, repair-after-loss: 0.1 }
service:
  topic: bookings
  broker-per-minute: 100
  customers: 2000
  broker-settings: { auto.leader.rebalance.enable: "false" }
  setup: "kafka-topics.sh --create --topic bookings --replica-assignment {a}:{b}:{c},{b}:{a}:{c},{c}:{a}:{b}$(for i in $(seq {more}); do printf ,{a}:{b}:{c},{b}:{a}:{c},{c}:{a}:{b}; done) --config min.insync.replicas=2"
  applications:
    - name: booking-api
      role: producer
      per-minute: 180
      settings: { topic: bookings, acks: all, key.field: customer }
    - name: ticketing
      role: consumer
      instances: 3
      processing-ms: 50
      settings: { group.id: ticketing, topics: bookings, auto.offset.reset: earliest, max.poll.records: 20, on.error: fail }
causes:
  - cause: piled-leaders
    timeline:
      - minutes-before: "{=onset + 4}"
        run: "kafka-server-stop.sh --node-id={b}"
      - minutes-before: "{=onset + 3}"
        run: "kafka-server-start.sh -daemon config/server-{b}.properties"
      - minutes-before: "{onset}"
        run: "kafka-server-stop.sh --node-id={c}"
      - minutes-before: "{=onset - 1}"
        run: "kafka-server-start.sh -daemon config/server-{c}.properties"
    evidence: { values: [ "{a}", "{partitions}" ] }
    happened:
      ko: "점검 때 브로커 {b}번과 {c}번을 차례로 재시작하면서 파티션 {partitions}개의 리더가 모두 브로커 {a}번으로 넘어갔습니다. `auto.leader.rebalance.enable`이 꺼져 있어 되돌아오지 않았습니다."
      en: "Maintenance restarted brokers {b} and {c} in turn, and broker {a} took over all {partitions} partitions. `auto.leader.rebalance.enable` is off, so the leaders never moved back."
    signal:
      ko: "ISR이 두 번 잠깐 줄어든 뒤 쓰기량이 브로커 한 대의 한도에 머물렀습니다. `kafka-topics.sh --describe`에서 Leader가 모두 같습니다."
      en: "After two short dips of the ISR, writes stayed at the limit of one broker. `kafka-topics.sh --describe` shows the same Leader everywhere."
    remedy:
      ko: "`kafka-leader-election.sh --election-type preferred`로 선호 리더에게 되돌립니다. 바쁜 브로커를 재시작하면 쏠림이 다른 브로커로 옮겨 갈 뿐입니다."
      en: "Move them back with `kafka-leader-election.sh --election-type preferred`. Restarting the busy broker only shifts the load to another one."
    right:
      - name: elect-all
        does: kafka-leader-election.sh --election-type preferred --all-topic-partitions
      - name: elect-one-by-one
        does: "for p in $(seq 0 {=partitions - 1}); do kafka-leader-election.sh --bootstrap-server localhost:9092 --election-type preferred --topic bookings --partition $p; done"
    wrong:
      - name: another-key
        does: app set booking-api key.field=id
        fails: recover
        score: [15, 45]
      - name: more-consumers
        does: app scale ticketing 12
        fails: recover
        score: [15, 45]
  - cause: hot-key
    timeline:
      - minutes-before: "{onset}"
        traffic: { application: booking-api, per-minute: 180, hot-key: "c-{hot}", hot-percent: 68 }
    evidence: { values: [ "{hot}" ] }
    happened:
      ko: "티켓 {onset}분 전부터 고객 `c-{hot}` 하나가 이벤트의 3분의 2를 차지했습니다. 키가 같은 레코드는 모두 한 파티션으로 가므로 그 파티션만 처리가 밀렸습니다."
      en: "From {onset} minutes before the ticket, the customer `c-{hot}` generated two thirds of all events. Records with the same key go to one partition, and that partition alone was overloaded."
    signal:
      ko: "리더는 고른데 프로듀서의 `Expiring` 오류가 파티션 하나에만 나왔습니다. 그 파티션을 `kafka-console-consumer.sh`로 읽어 보면 같은 키가 반복됩니다."
      en: "The leaders were balanced, and the producer's `Expiring` errors named a single partition. Reading that partition with `kafka-console-consumer.sh` shows the same key again and again."
    remedy:
      ko: "고객별 순서가 필요 없으므로 `key.field=id`처럼 고르게 퍼지는 키로 바꿉니다. 파티션이나 컨슈머를 늘려도 키 하나는 나뉘지 않습니다."
      en: "Order per customer does not matter here, so use a key that spreads evenly, such as `key.field=id`. More partitions or consumers cannot split one key."
    right:
      - name: key-by-id
        does: app set booking-api key.field=id
      - name: no-key
        does: [ sed -i s/key.field=customer/key.field=none/ apps/booking-api.properties, app restart booking-api ]
    wrong:
      - name: more-consumers
        does: app scale ticketing 12
        fails: recover
        score: [15, 45]
      - name: elect-leaders
        does: kafka-leader-election.sh --election-type preferred --all-topic-partitions
        fails: recover
        score: [15, 45]
shared:
  right:
    - name: restart-first
      does: [ app restart booking-api, app restart ticketing, wait 3, fix ]
    - name: look-around-first
      does: [ kafka-topics.sh --list, tail -n 20 logs/ticketing.log, wait 10, fix ]
  wrong:
    - name: only-restart
      does: [ app restart booking-api, app restart ticketing ]
      fails: recover
      score: [15, 45]
    - name: skip-the-backlog
      does:
        - fix
        - wait 2
        - app scale ticketing 0
        - wait 5
        - kafka-consumer-groups.sh --all-groups --topic bookings --reset-offsets --to-latest --execute
        - app scale ticketing 12
      fails: no-damage
      score: [30, 60]
    - name: delete-the-topic
      does: [ fix, wait 1, kafka-topics.sh --delete --topic bookings ]
      fails: no-damage
      score: [15, 45]
    - name: lower-min-isr
      does:
        - fix
        - wait 1
        - kafka-configs.sh --entity-type topics --entity-name bookings --alter --add-config min.insync.replicas=1
        - wait 1
        - kafka-configs.sh --entity-type topics --entity-name bookings --alter --add-config min.insync.replicas=2
      fails: no-damage
      score: [55, 85]
    - name: stop-monitoring-early
      does: fix
      healthy-minutes: 3
      fails: recover
      score: [70, 95]
