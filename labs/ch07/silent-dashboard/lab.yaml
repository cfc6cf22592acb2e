# yaml-language-server: $schema=../../schemas/incident.schema.json
id: silent-dashboard
kind: incident
section: "7.7"
title: { ko: "오류는 없는데 숫자가 줄었습니다", en: "Numbers drop without any error" }
minutes: 30
difficulty: introductory
needs: [ "5.4" ]
cluster: { brokers: 3 }
proves:
  - ko: "전송에 성공한 레코드가 컨슈머에 도착하지 않는 이유를 찾을 수 있다."
    en: "Can find out why records that were sent successfully do not reach the consumer."
vars:
  onset: { from: 28, to: 35 }
  broker: { from: 1, to: 3 }
  partitions: { from: 5, to: 8 }
  typo: { pick: [ page-vists, page-visists, page-vistis, page-vsits, paeg-visits, page-visitis, page-viists, pgae-visits, page-visitss, page-vitits ] }
guide:
  causes: [ typo-topic, shrunken-isr, full-disk, lost-quorum ]
  steps:
    - ko: "**증상** 차트에서 이벤트가 밀리기 시작한 시각을 찾고, 그때 다른 차트도 움직였는지 보세요."
      en: "In the **Symptom** chart, find when events became overdue. Did another chart move at that time?"
    - ko: "`kafka-topics.sh --describe --topic page-visits`로 `Replicas`와 `Isr`을 비교하세요. ISR이 `min.insync.replicas`보다 작은 파티션에서는 새 레코드가 컨슈머에게 보이지 않습니다."
      en: "Compare `Replicas` with `Isr` in `kafka-topics.sh --describe --topic page-visits`. Where the ISR is smaller than `min.insync.replicas`, consumers do not see new records."
    - ko: "`grep -r topic apps`로 프로듀서가 쓰는 토픽과 컨슈머가 읽는 토픽을 비교하세요."
      en: "With `grep -r topic apps`, compare where the producers write with what the consumer reads."
    - ko: "근거를 적어 둔 뒤 고치세요. 애플리케이션 설정은 `app set 이름 설정=값`으로 바꿉니다. 밀린 이벤트도 처리해야 하므로 아무것도 지우지 마세요."
      en: "Note your evidence, and then repair it. `app set NAME SETTING=VALUE` changes an application. Delete nothing: the overdue events must be processed too."
    - ko: "시간을 15분쯤 앞당겨 증상 차트가 0에 머무는지 확인하고, **내 답**에 원인과 근거를 적으세요."
      en: "Fast-forward about 15 minutes, and check that the symptom stays at 0. Then enter the cause and its evidence under **My answers**."
marking: { healthy: 0.75, remedy: 0.35, cause-only: 0.5, data-loss-cap: 0.45, repair-after-loss: 0.1 }
service:
  topic: page-visits
  idempotent: true
  setup: "kafka-topics.sh --create --topic page-visits --partitions {partitions} --replication-factor 2 --config min.insync.replicas=2"
  applications:
    - name: web
      role: producer
      per-minute: 36
      settings: { topic: page-visits, acks: 1, key.field: customer }
    - name: mobile
      role: producer
      per-minute: 60
      settings: { topic: page-visits, acks: 1, key.field: customer }
    - name: dashboard
      role: consumer
      instances: 2
      processing-ms: 50
      settings: { group.id: dashboard, topics: page-visits, auto.offset.reset: earliest, max.poll.records: 100, on.error: fail }
causes:
  - cause: typo-topic
    timeline:
      - minutes-before: "{onset}"
        run: "app set mobile topic={typo}"
    evidence: { values: [ "{typo}" ] }
    happened:
      ko: "`mobile`의 배포에서 토픽 이름이 `{typo}`로 잘못 적혔습니다. `auto.create.topics.enable`이 켜져 있어 그 토픽이 복제본 하나로 만들어졌고, 쓰기는 모두 성공했습니다."
      en: "A deployment of `mobile` misspelt the topic as `{typo}`. With `auto.create.topics.enable`, that topic was created with one replica, and every write succeeded."
    signal:
      ko: "쓰기량은 그대로인데 처리량만 줄고 랙은 늘지 않았습니다. `mobile`의 로그에 `UNKNOWN_TOPIC_OR_PARTITION`이 한 번 나오고, `kafka-topics.sh --list`에 비슷한 이름이 둘 있습니다."
      en: "Writes stayed flat and processing fell, yet lag did not grow. `mobile` logs `UNKNOWN_TOPIC_OR_PARTITION` once, and `kafka-topics.sh --list` shows two similar names."
    remedy:
      ko: "이름을 고치고, 잘못 들어간 레코드도 처리합니다. 컨슈머가 그 토픽도 읽게 하거나 레코드를 원래 토픽으로 복사합니다. 운영 클러스터에서는 자동 생성을 끄는 편이 안전합니다."
      en: "Correct the name, and process the stray records too: subscribe to their topic as well, or copy them over. In production it is safer to turn auto-creation off."
    right:
      - name: read-both
        does: [ app set mobile topic=page-visits, "app set dashboard topics=page-visits,{typo}" ]
      - name: copy-them-over
        does:
          - app set mobile topic=page-visits
          - "kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic {typo} --from-beginning --max-messages $(kafka-get-offsets.sh --bootstrap-server localhost:9092 --topic {typo}|cut -d: -f3) | kafka-console-producer.sh --topic page-visits"
    wrong:
      - name: leave-the-strays
        does: app set mobile topic=page-visits
        fails: recover
        score: [45, 75]
      - name: keep-the-typo
        does: "app set dashboard topics=page-visits,{typo}"
        fails: recover
        score: [35, 65]
      - name: delete-the-strays
        does: [ app set mobile topic=page-visits, "kafka-topics.sh --delete --topic {typo}" ]
        fails: no-damage
        score: [30, 60]
  - cause: shrunken-isr
    timeline:
      - minutes-before: "{onset}"
        kill: "{broker}"
    evidence: { fact: under-min-isr }
    happened:
      ko: "티켓 {onset}분 전에 브로커 {broker}번이 비정상 종료되었습니다. 복제 계수와 `min.insync.replicas`가 모두 2라서, 그 브로커에 복제본이 있는 파티션은 최솟값을 채우지 못했습니다. `acks=1` 쓰기는 계속 성공했지만, ISR이 최솟값보다 작으면 하이 워터마크가 오르지 않아 컨슈머가 그 레코드를 읽을 수 없습니다."
      en: "Broker {broker} crashed {onset} minutes before the ticket. The replication factor and `min.insync.replicas` are both 2, so every partition with a replica there fell below its minimum. Writes with `acks=1` still succeeded, but below the minimum ISR the high watermark does not advance, so consumers could not read them."
    signal:
      ko: "처리량이 줄어든 시각에 ISR 차트가 1로 떨어졌습니다. `kafka-topics.sh --describe --under-min-isr-partitions`로 해당 파티션을 확인할 수 있습니다."
      en: "The ISR chart fell to 1 when processing dropped. `kafka-topics.sh --describe --under-min-isr-partitions` lists the partitions."
    remedy:
      ko: "내려간 브로커를 다시 시작해 ISR을 채웁니다. `min.insync.replicas`나 `acks`를 낮추면 복제본 하나에만 있는 레코드가 생깁니다. 복제 계수는 최소 ISR보다 커야 한 대의 장애를 견딥니다."
      en: "Restart the failed broker so that the ISR recovers. Lowering `min.insync.replicas` or `acks` leaves records on a single replica. To survive one failure, the replication factor must exceed the minimum ISR."
    right:
      - name: start-the-broker
        does: "kafka-server-start.sh -daemon config/server-{broker}.properties"
      - name: start-and-elect
        does:
          - "kafka-server-start.sh -daemon config/server-{broker}.properties"
          - wait 2
          - kafka-leader-election.sh --election-type preferred --all-topic-partitions
    wrong:
      - name: only-lower-min-isr
        does: kafka-configs.sh --entity-type topics --entity-name page-visits --alter --add-config min.insync.replicas=1
        fails: no-damage
        score: [15, 45]
      - name: more-instances
        does: app scale dashboard 8
        fails: recover
        score: [15, 45]
shared:
  right:
    - name: restart-first
      does: [ app restart web, app restart dashboard, wait 3, fix ]
    - name: look-around-first
      does: [ kafka-topics.sh --list, tail -n 20 logs/dashboard.log, wait 10, fix ]
  wrong:
    - name: only-restart
      does: [ app restart web, app restart dashboard ]
      fails: recover
      score: [15, 45]
    - name: skip-the-backlog
      does:
        - fix
        - wait 2
        - app scale dashboard 0
        - wait 5
        - kafka-consumer-groups.sh --all-groups --topic page-visits --reset-offsets --to-latest --execute
        - app scale dashboard 12
      fails: no-damage
      score: [30, 60]
    - name: delete-the-topic
      does: [ fix, wait 1, kafka-topics.sh --delete --topic page-visits ]
      fails: no-damage
      score: [15, 45]
    - name: lower-min-isr
      does:
        - fix
        - wait 1
        - kafka-configs.sh --entity-type topics --entity-name page-visits --alter --add-config min.insync.replicas=1
        - wait 1
        - kafka-configs.sh --entity-type topics --entity-name page-visits --alter --add-config min.insync.replicas=2
      fails: no-damage
      score: [55, 85]
    - name: stop-monitoring-early
      does: fix
      healthy-minutes: 3
      fails: recover
      score: [70, 95]
