# yaml-language-server: $schema=../../schemas/incident.schema.json
id: gaps-in-the-report
kind: incident
section: "7.6"
title: { ko: "매출 보고서에 누락이 있습니다", en: "The report has gaps" }
minutes: 35
difficulty: advanced
needs: [ "3.3", "4.5" ]
cluster: { brokers: 3 }
proves:
  - ko: "컨슈머가 레코드를 놓친 이유를 찾고, 남아 있는 것은 되살릴 수 있다."
    en: "Can find out why a consumer missed records, and recover those that still exist."
vars:
  group: { name: team }
  retention: { from: 180000, to: 360000, step: 10000 }
  before: { from: 2, to: 4 }
  after: { from: 5, to: 9 }
marking: { healthy: 0.75, remedy: 0.35, cause-only: 0.5, data-loss-cap: 0.45, repair-after-loss: 0.1 }
service:
  topic: sales
  idempotent: true
  history-minutes: 70
  max-delay-minutes: 25
  hold-minutes: 30
  setup: "kafka-topics.sh --create --topic sales --partitions {before} --replication-factor 3 --config min.insync.replicas=2 --config segment.ms=60000"
  applications:
    - name: store-api
      role: producer
      per-minute: 60
      settings: { topic: sales, acks: all, key.field: customer }
    - name: report
      role: consumer
      instances: 1
      processing-ms: 20
      settings: { group.id: "{group}", topics: sales, auto.offset.reset: latest, max.poll.records: 200, on.error: fail, schedule.minutes: 20 }
causes:
  - cause: short-retention
    timeline:
      - minutes-before: 69
        run: app set report auto.offset.reset=earliest
      - minutes-before: 45
        run: "kafka-configs.sh --entity-type topics --entity-name sales --alter --add-config retention.ms={retention}"
    evidence: { values: [ "{retention}" ] }
    happened:
      ko: "토픽의 `retention.ms`가 {retention} ms로 줄었습니다. 작업은 20분마다 실행되므로, 그 사이의 레코드 일부가 읽히기 전에 삭제되었습니다."
      en: "The topic's `retention.ms` was lowered to {retention}. The job runs every 20 minutes, so part of each interval was deleted before it was read."
    signal:
      ko: "처리량이 쓰기량보다 적었습니다. 컨슈머 로그에는 `is out of range`가, 브로커 로그에는 `Incremented log start offset`이 나옵니다."
      en: "Less was processed than written. The consumer logs `is out of range`, and the brokers log `Incremented log start offset`."
    remedy:
      ko: "보존 기간을 컨슈머가 쉬는 가장 긴 시간보다 넉넉히 길게 잡습니다. 더 자주 읽는 방법도 있지만, 잠깐만 장애가 나도 다시 유실됩니다. 삭제된 레코드는 오프셋을 되돌려도 돌아오지 않습니다."
      en: "Keep records well beyond the consumer's longest pause. Reading more often also works, until the next short outage. No offset reset brings deleted records back."
    right:
      - name: keep-a-week
        does: kafka-configs.sh --entity-type topics --entity-name sales --alter --add-config retention.ms=604800000
      - name: read-continuously
        does: app set report schedule.minutes=0
    wrong:
      - name: more-instances
        does: app scale report 4
        fails: recover
        score: [15, 45]
      - name: still-too-short
        does: kafka-configs.sh --entity-type topics --entity-name sales --alter --add-config retention.ms=420000
        fails: recover
        score: [35, 65]
  - cause: renamed-group
    timeline:
      - minutes-before: 35
        run: app set report group.id=report-v2
    evidence: { values: [ "{group}" ] }
    happened:
      ko: "배포에서 `group.id`가 `{group}`에서 `report-v2`로 바뀌었습니다. 새 그룹에는 커밋된 오프셋이 없어 `auto.offset.reset=latest`에 따라 끝에서 시작했고, 직전 실행 뒤에 쌓인 레코드를 건너뛰었습니다."
      en: "A deployment changed `group.id` from `{group}` to `report-v2`. The new group had no committed offsets, so `auto.offset.reset=latest` started it at the end, past the records that had arrived since the previous run."
    signal:
      ko: "처리한 레코드가 없는데도 랙이 한꺼번에 사라졌습니다. 로그에 `Found no committed offset`이 나오고, `kafka-consumer-groups.sh --describe --all-groups`에는 멤버 없이 랙만 쌓인 그룹이 보입니다."
      en: "The lag disappeared at once, although nothing was processed. The log says `Found no committed offset`, and `kafka-consumer-groups.sh --describe --all-groups` shows a group with lag and no members."
    remedy:
      ko: "레코드는 토픽에 남아 있습니다. 예전 그룹 ID로 돌아가거나 새 그룹의 오프셋을 되돌립니다. `auto.offset.reset`은 커밋된 오프셋이 없을 때만 쓰이므로 이제 바꿔도 소용이 없습니다."
      en: "The records are still in the topic. Go back to the old group id, or rewind the new group. `auto.offset.reset` applies only without a committed offset, so changing it now does nothing."
    right:
      - name: old-group-id
        does: "app set report group.id={group}"
      - name: rewind
        does:
          - app scale report 0
          - kafka-consumer-groups.sh --group report-v2 --topic sales --reset-offsets --by-duration PT1H --execute
          - app scale report 1
    wrong:
      - name: only-earliest
        does: app set report auto.offset.reset=earliest
        fails: recover
        score: [15, 45]
      - name: another-group
        does: app set report group.id=report-v3
        fails: recover
        score: [15, 45]
  - cause: partitions-added
    timeline:
      - minutes-before: 48
        run: "kafka-topics.sh --alter --topic sales --partitions {after}"
    evidence: { values: [ "{before}", "{after}" ] }
    happened:
      ko: "파티션이 {before}개에서 {after}개로 늘면서 많은 키가 새 파티션으로 옮겨 갔습니다. 다음 실행 때 새 파티션에는 커밋된 오프셋이 없어, `auto.offset.reset=latest`에 따라 그때까지의 레코드를 건너뛰었습니다."
      en: "The topic grew from {before} to {after} partitions, and many keys moved to the new ones. At the next run these had no committed offset, so `auto.offset.reset=latest` skipped what they held."
    signal:
      ko: "로그에서 할당받은 파티션이 늘어난 직후, 새 파티션에만 `Found no committed offset`이 나오고 0이 아닌 오프셋에서 시작합니다."
      en: "In the log, the assignment grows. Only the new partitions get `Found no committed offset`, and they start at an offset above 0."
    remedy:
      ko: "새 파티션의 오프셋을 처음으로 되돌립니다. 재발을 막기 위해 `auto.offset.reset=earliest`로 바꿔 두되, 그것만으로는 이미 건너뛴 레코드가 돌아오지 않습니다."
      en: "Rewind the new partitions to their start. Set `auto.offset.reset=earliest` for the next time, but that alone does not bring back what was skipped."
    right:
      - name: rewind
        does:
          - app scale report 0
          - "kafka-consumer-groups.sh --group {group} --topic sales --reset-offsets --to-earliest --execute"
          - app scale report 1
      - name: new-group-from-the-start
        does: app set report group.id=report-again auto.offset.reset=earliest
    wrong:
      - name: only-earliest
        does: app set report auto.offset.reset=earliest
        fails: recover
        score: [15, 45]
      - name: keep-longer
        does: kafka-configs.sh --entity-type topics --entity-name sales --alter --add-config retention.ms=-1
        fails: recover
        score: [15, 45]
shared:
  right:
    - name: restart-first
      does: [ app restart store-api, app restart report, wait 3, fix ]
    - name: look-around-first
      does: [ kafka-topics.sh --list, tail -n 20 logs/report.log, wait 10, fix ]
  wrong:
    - name: only-restart
      does: [ app restart store-api, app restart report ]
      fails: recover
      score: [15, 45]
    - name: skip-the-backlog
      does:
        - fix
        - wait 2
        - app scale report 0
        - wait 5
        - kafka-consumer-groups.sh --all-groups --topic sales --reset-offsets --to-latest --execute
        - app scale report 12
      fails: no-damage
      score: [30, 60]
    - name: delete-the-topic
      does: [ fix, wait 1, kafka-topics.sh --delete --topic sales ]
      fails: no-damage
      score: [15, 45]
    - name: lower-min-isr
      does:
        - fix
        - wait 1
        - kafka-configs.sh --entity-type topics --entity-name sales --alter --add-config min.insync.replicas=1
        - wait 1
        - kafka-configs.sh --entity-type topics --entity-name sales --alter --add-config min.insync.replicas=2
      fails: no-damage
      score: [55, 85]
    - name: stop-monitoring-early
      does: fix
      healthy-minutes: 3
      fails: recover
      score: [70, 95]
