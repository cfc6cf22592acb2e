# yaml-language-server: $schema=../../schemas/incident.schema.json
id: duplicate-messages
kind: incident
section: "4.6"
title: { ko: "같은 알림이 계속 옵니다", en: "Customers get the same message repeatedly" }
minutes: 30
difficulty: advanced
needs: [ "4.4" ]
cluster: { brokers: 3 }
proves:
  - ko: "커밋하지 못한 레코드가 다시 처리되는 이유를 찾을 수 있다."
    en: "Can find out why records are processed again without being committed."
vars:
  onset: { from: 28, to: 35 }
  interval: { from: 30000, to: 55000, step: 1000 }
marking: { healthy: 0.75, remedy: 0.35, cause-only: 0.5, data-loss-cap: 0.45, repair-after-loss: 0.1 }
service:
  topic: deliveries
  setup: kafka-topics.sh --create --topic deliveries --partitions 3 --replication-factor 3 --config min.insync.replicas=2
  applications:
    - name: delivery-api
      role: producer
      per-minute: 120
      settings: { topic: deliveries, acks: all, key.field: customer }
    - name: notifier
      role: consumer
      instances: 3
      processing-ms: 500
      settings: { group.id: notifier, topics: deliveries, auto.offset.reset: earliest, max.poll.records: 20, on.error: fail }
causes:
  - cause: rebalance-loop
    timeline:
      - minutes-before: "{onset}"
        run: app scale notifier 0
      - minutes-before: "{=onset - 6}"
        run: [ "app set notifier max.poll.records=150 max.poll.interval.ms={interval}", app scale notifier 3 ]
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
        does: app set notifier max.poll.records=15
      - name: longer-interval
        does: app set notifier max.poll.interval.ms=300000
    wrong:
      - name: longer-session
        does: app set notifier session.timeout.ms=300000
        fails: recover
        score: [15, 45]
      - name: more-instances
        does: app scale notifier 12
        fails: recover
        score: [15, 45]
  - cause: poison-record
    timeline:
      - minutes-before: "{onset}"
        poison: delivery-api
    evidence: { fact: poison-record }
    happened:
      ko: "티켓 {onset}분 전에 JSON이 아닌 레코드 하나가 기록되었습니다. `notifier`는 그 앞의 레코드를 처리한 뒤 커밋하지 못하고 종료되었습니다. 파티션을 넘겨받은 인스턴스도 같은 알림을 다시 보내고 종료되었습니다."
      en: "{onset} minutes before the ticket, one record that is not JSON was written. `notifier` processed the records before it and exited without a commit. Every instance that took the partition over sent the same messages and exited too."
    signal:
      ko: "인스턴스가 1분마다 종료되고 다시 시작했습니다. 로그에는 같은 파티션과 오프셋의 `JsonParseException`이 반복됩니다."
      en: "The instances exited and restarted every minute. The log repeats a `JsonParseException` for the same partition and offset."
    remedy:
      ko: "그 레코드 하나만 건너뜁니다. `on.error=skip`으로 바꾸거나, 컨슈머를 멈추고 그 파티션의 오프셋을 바로 다음으로 옮깁니다. `--to-latest`는 뒤에 밀린 정상 레코드까지 버립니다."
      en: "Skip only that record: set `on.error=skip`, or stop the consumers and move that partition's offset just past it. `--to-latest` would also discard the good records behind it."
    right:
      - name: skip-bad-records
        does: app set notifier on.error=skip
      - name: move-past-it
        does:
          - app scale notifier 0
          - "kafka-consumer-groups.sh --group notifier --topic deliveries:$POISON_PARTITION --reset-offsets --to-offset $AFTER_POISON --execute"
          - app scale notifier 3
    wrong:
      - name: more-instances
        does: app scale notifier 12
        fails: recover
        score: [15, 45]
      - name: reset-to-latest
        does:
          - app scale notifier 0
          - kafka-consumer-groups.sh --group notifier --topic deliveries --reset-offsets --to-latest --execute
          - app scale notifier 3
        fails: no-damage
        score: [30, 60]
shared:
  right:
    - name: restart-first
      does: [ app restart delivery-api, app restart notifier, wait 3, fix ]
    - name: look-around-first
      does: [ kafka-topics.sh --list, tail -n 20 logs/notifier.log, wait 10, fix ]
  wrong:
    - name: only-restart
      does: [ app restart delivery-api, app restart notifier ]
      fails: recover
      score: [15, 45]
    - name: skip-the-backlog
      does:
        - fix
        - wait 2
        - app scale notifier 0
        - wait 5
        - kafka-consumer-groups.sh --all-groups --topic deliveries --reset-offsets --to-latest --execute
        - app scale notifier 12
      fails: no-damage
      score: [30, 60]
    - name: delete-the-topic
      does: [ fix, wait 1, kafka-topics.sh --delete --topic deliveries ]
      fails: no-damage
      score: [15, 45]
    - name: lower-min-isr
      does:
        - fix
        - wait 1
        - kafka-configs.sh --entity-type topics --entity-name deliveries --alter --add-config min.insync.replicas=1
        - wait 1
        - kafka-configs.sh --entity-type topics --entity-name deliveries --alter --add-config min.insync.replicas=2
      fails: no-damage
      score: [55, 85]
    - name: stop-monitoring-early
      does: fix
      healthy-minutes: 3
      fails: recover
      score: [70, 95]
