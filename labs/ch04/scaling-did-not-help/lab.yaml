# yaml-language-server: $schema=../../schemas/incident.schema.json
id: scaling-did-not-help
kind: incident
section: "4.3"
title: { ko: "컨슈머를 늘려도 밀립니다", en: "Scaling out did not help" }
minutes: 30
difficulty: intermediate
needs: [ "4.4", "4.6" ]
cluster: { brokers: 3 }
proves:
  - ko: "컨슈머를 늘려도 랙이 줄지 않는 이유를 찾을 수 있다."
    en: "Can find out why more consumers do not reduce lag."
vars:
  onset: { from: 28, to: 35 }
  interval: { from: 30000, to: 55000, step: 1000 }
  partitions: { from: 2, to: 3 }
marking: { healthy: 0.75, remedy: 0.35, cause-only: 0.5, data-loss-cap: 0.45, repair-after-loss: 0.1 }
service:
  topic: purchases
  idempotent: true
  setup: "kafka-topics.sh --create --topic purchases --partitions {partitions} --replication-factor 3 --config min.insync.replicas=2"
  applications:
    - name: checkout
      role: producer
      per-minute: 60
      settings: { topic: purchases, acks: all, key.field: id }
    - name: rewards
      role: consumer
      instances: "{partitions}"
      processing-ms: 1000
      settings: { group.id: rewards, topics: purchases, auto.offset.reset: earliest, max.poll.records: 20, on.error: fail }
causes:
  - cause: idle-consumers
    timeline:
      - minutes-before: "{onset}"
        traffic: { application: checkout, per-minute: "{=partitions * 80}" }
      - minutes-before: 15
        run: app scale rewards 8
    evidence: { fact: idle-consumers }
    happened:
      ko: "트래픽이 파티션 {partitions}개로 처리할 수 있는 양을 넘었습니다. 그룹 안에서 파티션 하나는 멤버 하나만 읽으므로, 새로 띄운 인스턴스는 파티션을 할당받지 못해 유휴 상태였습니다."
      en: "Traffic outgrew the {partitions} partitions. Only one member of a group reads a partition, so the additional members got none and stayed idle."
    signal:
      ko: "인스턴스를 늘린 뒤에도 처리량이 그대로였습니다. `kafka-consumer-groups.sh --describe --members`에 파티션이 0개인 멤버가 보입니다."
      en: "Throughput stayed flat after scaling. `kafka-consumer-groups.sh --describe --members` shows members with 0 partitions."
    remedy:
      ko: "파티션을 늘립니다. 클라이언트는 재시작하거나 `metadata.max.age.ms`가 지나야 새 파티션을 인식합니다. 이미 쌓인 레코드는 옮겨지지 않으므로 따라잡는 데 시간이 걸립니다."
      en: "Add partitions. Clients see them after a restart or after `metadata.max.age.ms`. The backlog stays in the old partitions, so catching up takes a while."
    right:
      - name: eight-partitions
        does: kafka-topics.sh --alter --topic purchases --partitions 8
      - name: twelve-of-each
        does: [ kafka-topics.sh --alter --topic purchases --partitions 12, app restart checkout, app scale rewards 12 ]
    wrong:
      - name: more-instances
        does: app scale rewards 12
        fails: recover
        score: [15, 45]
      - name: larger-polls
        does: app set rewards max.poll.records=100
        fails: recover
        score: [15, 45]
  - cause: rebalance-loop
    timeline:
      - minutes-before: 44
        run: kafka-topics.sh --alter --topic purchases --partitions 8
      - minutes-before: "{onset}"
        traffic: { application: checkout, per-minute: "{=partitions * 80}" }
      - minutes-before: "{onset}"
        run: app scale rewards 0
      - minutes-before: "{=onset - 6}"
        run: [ "app set rewards max.poll.records=150 max.poll.interval.ms={interval}", app scale rewards 4 ]
      - minutes-before: 15
        run: app scale rewards 8
    evidence: { values: [ "{interval}" ] }
    happened:
      ko: "배포에서 `max.poll.records`가 150으로, `max.poll.interval.ms`가 {interval} ms로 바뀌었습니다. 배포하는 동안 쌓인 레코드를 한꺼번에 받자 처리가 제한 시간을 넘겼습니다. 컨슈머는 그룹에서 빠져 커밋하지 못했고, 다시 들어와 같은 레코드를 또 받았습니다."
      en: "A deployment set `max.poll.records` to 150 and `max.poll.interval.ms` to {interval}. With the backlog from the deployment, processing one poll took longer than that. The consumer left the group, could not commit, rejoined and got the same records again."
    signal:
      ko: "처리량은 있는데 커밋된 오프셋은 그대로였습니다. 로그에는 `consumer poll timeout has expired`와 `CommitFailedException`이 반복되고 세대 번호가 계속 올라갑니다."
      en: "Records were processed, yet the committed offsets did not advance. The log repeats `consumer poll timeout has expired` and `CommitFailedException`, and the generation keeps rising."
    remedy:
      ko: "`max.poll.records` × 레코드당 처리 시간이 `max.poll.interval.ms`보다 넉넉히 작도록 둘 중 하나를 고칩니다. `session.timeout.ms`는 하트비트의 제한 시간이라 상관이 없습니다."
      en: "Change either setting so that `max.poll.records` times the time per record is well below `max.poll.interval.ms`. `session.timeout.ms` governs heartbeats and does not help."
    right:
      - name: smaller-polls
        does: app set rewards max.poll.records=15
      - name: longer-interval
        does: app set rewards max.poll.interval.ms=300000
    wrong:
      - name: longer-session
        does: app set rewards session.timeout.ms=300000
        fails: recover
        score: [15, 45]
      - name: more-instances
        does: app scale rewards 12
        fails: recover
        score: [15, 45]
shared:
  right:
    - name: restart-first
      does: [ app restart checkout, app restart rewards, wait 3, fix ]
    - name: look-around-first
      does: [ kafka-topics.sh --list, tail -n 20 logs/rewards.log, wait 10, fix ]
  wrong:
    - name: only-restart
      does: [ app restart checkout, app restart rewards ]
      fails: recover
      score: [15, 45]
    - name: skip-the-backlog
      does:
        - fix
        - wait 2
        - app scale rewards 0
        - wait 5
        - kafka-consumer-groups.sh --all-groups --topic purchases --reset-offsets --to-latest --execute
        - app scale rewards 12
      fails: no-damage
      score: [30, 60]
    - name: delete-the-topic
      does: [ fix, wait 1, kafka-topics.sh --delete --topic purchases ]
      fails: no-damage
      score: [15, 45]
    - name: lower-min-isr
      does:
        - fix
        - wait 1
        - kafka-configs.sh --entity-type topics --entity-name purchases --alter --add-config min.insync.replicas=1
        - wait 1
        - kafka-configs.sh --entity-type topics --entity-name purchases --alter --add-config min.insync.replicas=2
      fails: no-damage
      score: [55, 85]
    - name: stop-monitoring-early
      does: fix
      healthy-minutes: 3
      fails: recover
      score: [70, 95]
