# yaml-language-server: $schema=../../schemas/incident.schema.json
id: stale-search
kind: incident
section: "3.2"
title: { ko: "바꾼 상품 정보가 검색되지 않습니다", en: "Search shows stale products" }
minutes: 25
difficulty: intermediate
needs: [ "3.5", "4.5" ]
cluster: { brokers: 3 }
proves:
  - ko: "랙이 없는데도 일부 이벤트가 처리되지 않는 이유를 찾을 수 있다."
    en: "Can find out why some events are never processed although there is no lag."
vars:
  onset: { from: 28, to: 35 }
  limit: { from: 8000, to: 11000, step: 100 }
  group: { name: team }
marking: { healthy: 0.75, remedy: 0.35, cause-only: 0.5, data-loss-cap: 0.45, repair-after-loss: 0.1 }
service:
  topic: products
  idempotent: true
  setup: kafka-topics.sh --create --topic products --partitions 4 --replication-factor 3 --config min.insync.replicas=2
  applications:
    - name: catalog
      role: producer
      per-minute: 90
      settings: { topic: products, acks: all, key.field: customer, max.request.size: "{limit}" }
    - name: indexer
      role: consumer
      instances: 2
      processing-ms: 50
      settings: { group.id: "{group}", topics: products, auto.offset.reset: latest, max.poll.records: 100, on.error: fail }
causes:
  - cause: oversized-records
    timeline:
      - minutes-before: "{onset}"
        traffic: { application: catalog, per-minute: 90, large-every: 120, large-bytes: "{=limit + 2500}" }
    evidence: { values: [ "{limit}" ] }
    happened:
      ko: "티켓 {onset}분 전부터 옵션이 아주 많은 상품이 등록되었습니다. 그 레코드가 프로듀서의 `max.request.size`({limit}바이트)를 넘어 브로커에 보내지도 못했습니다."
      en: "Sellers started listing products with many variants {onset} minutes before the ticket. Their records exceeded the producer's `max.request.size` of {limit}, so they never reached a broker."
    signal:
      ko: "클러스터에는 흔적이 없고, 프로듀서 로그의 `RecordTooLargeException`에 설정 이름까지 나옵니다."
      en: "The cluster shows no trace. The `RecordTooLargeException` in the producer's log names the setting."
    remedy:
      ko: "프로듀서의 `max.request.size`를 올립니다. 이 검사는 압축하기 전의 크기로 하므로 압축은 도움이 되지 않고, 토픽의 한도와도 상관이 없습니다."
      en: "Raise the producer's `max.request.size`. This check uses the size before compression, so compressing does not help, and neither does the topic's limit."
    right:
      - name: raise-the-limit
        does: app set catalog max.request.size=1048576
      - name: use-the-default
        does: [ sed -i /max.request.size/d apps/catalog.properties, app restart catalog ]
    wrong:
      - name: topic-limit
        does: kafka-configs.sh --entity-type topics --entity-name products --alter --add-config max.message.bytes=5000000
        fails: recover
        score: [15, 45]
      - name: compress
        does: app set catalog compression.type=gzip
        fails: recover
        score: [15, 45]
  - cause: renamed-group
    timeline:
      - minutes-before: "{onset}"
        run: app scale indexer 0
      - minutes-before: "{=onset - 4}"
        run: [ app set indexer group.id=indexer-v2, app scale indexer 2 ]
    evidence: { values: [ "{group}" ] }
    happened:
      ko: "배포에서 `group.id`가 `{group}`에서 `indexer-v2`로 바뀌었습니다. 새 그룹에는 커밋된 오프셋이 없어 `auto.offset.reset=latest`에 따라 끝에서 시작했고, 배포하는 동안 쌓인 레코드를 건너뛰었습니다."
      en: "A deployment changed `group.id` from `{group}` to `indexer-v2`. The new group had no committed offsets, so `auto.offset.reset=latest` started it at the end, past the records that had arrived during the deployment."
    signal:
      ko: "처리한 레코드가 없는데도 랙이 한꺼번에 사라졌습니다. 로그에 `Found no committed offset`이 나오고, `kafka-consumer-groups.sh --describe --all-groups`에는 멤버 없이 랙만 쌓인 그룹이 보입니다."
      en: "The lag disappeared at once, although nothing was processed. The log says `Found no committed offset`, and `kafka-consumer-groups.sh --describe --all-groups` shows a group with lag and no members."
    remedy:
      ko: "레코드는 토픽에 남아 있습니다. 예전 그룹 ID로 돌아가거나 새 그룹의 오프셋을 되돌립니다. `auto.offset.reset`은 커밋된 오프셋이 없을 때만 쓰이므로 이제 바꿔도 소용이 없습니다."
      en: "The records are still in the topic. Go back to the old group id, or rewind the new group. `auto.offset.reset` applies only without a committed offset, so changing it now does nothing."
    right:
      - name: old-group-id
        does: "app set indexer group.id={group}"
      - name: rewind
        does:
          - app scale indexer 0
          - kafka-consumer-groups.sh --group indexer-v2 --topic products --reset-offsets --by-duration PT1H --execute
          - app scale indexer 2
    wrong:
      - name: only-earliest
        does: app set indexer auto.offset.reset=earliest
        fails: recover
        score: [15, 45]
      - name: another-group
        does: app set indexer group.id=indexer-v3
        fails: recover
        score: [15, 45]
shared:
  right:
    - name: restart-first
      does: [ app restart catalog, app restart indexer, wait 3, fix ]
    - name: look-around-first
      does: [ kafka-topics.sh --list, tail -n 20 logs/indexer.log, wait 10, fix ]
  wrong:
    - name: only-restart
      does: [ app restart catalog, app restart indexer ]
      fails: recover
      score: [15, 45]
    - name: skip-the-backlog
      does:
        - fix
        - wait 2
        - app scale indexer 0
        - wait 5
        - kafka-consumer-groups.sh --all-groups --topic products --reset-offsets --to-latest --execute
        - app scale indexer 12
      fails: no-damage
      score: [30, 60]
    - name: delete-the-topic
      does: [ fix, wait 1, kafka-topics.sh --delete --topic products ]
      fails: no-damage
      score: [15, 45]
    - name: lower-min-isr
      does:
        - fix
        - wait 1
        - kafka-configs.sh --entity-type topics --entity-name products --alter --add-config min.insync.replicas=1
        - wait 1
        - kafka-configs.sh --entity-type topics --entity-name products --alter --add-config min.insync.replicas=2
      fails: no-damage
      score: [55, 85]
    - name: stop-monitoring-early
      does: fix
      healthy-minutes: 3
      fails: recover
      score: [70, 95]
    - name: stop-early-with-wrong-evidence
      does:
        - fix
      diagnosis: wrong-evidence
      healthy-minutes: 4
      fails: [recover, diagnose]
      score: [50, 80]
