# yaml-language-server: $schema=../../schemas/incident.schema.json
id: missing-clicks
kind: incident
section: "9.6"
title: { ko: "클릭 수집이 3분의 1 줄었습니다", en: "A third of the clicks are missing" }
minutes: 35
difficulty: advanced
needs: [ "7.4" ]
cluster: { brokers: 3 }
proves:
  - ko: "이벤트의 일부가 기록되지 않는 이유를 찾아 재발하지 않게 고칠 수 있다."
    en: "Can find out why a share of the events is not written, and fix it for good."
vars:
  onset: { from: 28, to: 35 }
  broker: { from: 2, to: 3 }
  host: { name: kafka }
  traces: { name: traces }
marking: { healthy: 0.75, remedy: 0.35, cause-only: 0.5, data-loss-cap: 0.45, repair-after-loss: 0.1 }
service:
  topic: clicks
  idempotent: true
  disk-bytes: 2000000
  setup:
    - kafka-topics.sh --create --topic clicks --partitions 6 --replication-factor 1 --config retention.ms=3600000 --config segment.ms=60000
    - "kafka-topics.sh --create --topic {traces} --replica-assignment {broker} --config retention.ms=3600000 --config segment.ms=60000"
  applications:
    - name: ad-server
      role: producer
      per-minute: 90
      settings: { topic: clicks, acks: all, key.field: customer }
    - name: tracer
      role: tracer
      per-minute: 400
      settings: { topic: "{traces}", sample.percent: 1 }
    - name: billing
      role: consumer
      instances: 2
      processing-ms: 50
      settings: { group.id: billing, topics: clicks, auto.offset.reset: earliest, max.poll.records: 100, on.error: fail }
causes:
  - cause: full-disk
    timeline:
      - minutes-before: "{=onset + 5}"
        run: app set tracer sample.percent=100
    evidence: { values: [ "{traces}" ] }
    happened:
      ko: "`tracer`의 샘플링 비율이 1%에서 100%로 올라 `{traces}` 토픽이 5분 만에 브로커 {broker}번의 디스크를 채웠습니다. 브로커가 멈추자 복제본이 없는 파티션은 오프라인이 되었습니다."
      en: "`tracer` went from sampling 1% to 100%, and the topic `{traces}` filled the disk of broker {broker} in five minutes. The broker halted, and its unreplicated partitions went offline."
    signal:
      ko: "디스크 차트가 100%에 닿은 시각에 쓰기량이 줄었습니다. 그 브로커의 로그는 `No space left on device`로 끝납니다."
      en: "Writes fell when the disk chart reached 100%. That broker's log ends with `No space left on device`."
    remedy:
      ko: "쏟아지는 쓰기를 멈추고, 트레이스 토픽을 지우거나 보존 기간을 줄여 공간을 만든 다음 브로커를 시작합니다. 하나만 하면 곧 다시 멈춥니다. `retention.bytes`를 정해 두면 예방할 수 있습니다."
      en: "Stop the flood, free space by deleting the traces or shortening their retention, and start the broker. With only one of these it soon halts again. `retention.bytes` would have prevented it."
    right:
      - name: delete-the-traces
        does:
          - app set tracer sample.percent=1
          - "kafka-topics.sh --delete --topic {traces}"
          - "kafka-server-start.sh -daemon config/server-{broker}.properties"
      - name: remove-the-directory
        does:
          - app set tracer sample.percent=1
          - "rm -r /var/lib/kafka/node-{broker}/{traces}-0"
          - "kafka-server-start.sh -daemon config/server-{broker}.properties"
      - name: expire-the-traces
        does:
          - app scale tracer 0
          - "kafka-configs.sh --entity-type topics --entity-name {traces} --alter --add-config retention.ms=60000"
          - "kafka-server-start.sh -daemon config/server-{broker}.properties"
    wrong:
      - name: only-start
        does: "kafka-server-start.sh -daemon config/server-{broker}.properties"
        fails: recover
        score: [30, 60]
      - name: free-no-space
        does: [ app scale tracer 0, "kafka-server-start.sh -daemon config/server-{broker}.properties", wait 2 ]
        fails: recover
        score: [35, 65]
      - name: keep-flooding
        does:
          - "kafka-topics.sh --delete --topic {traces}"
          - "kafka-server-start.sh -daemon config/server-{broker}.properties"
        fails: recover
        score: [40, 70]
  - cause: wrong-listener
    timeline:
      - minutes-before: "{=onset + 6}"
        run:
          - "sed -i 's#^advertised.listeners=PLAINTEXT://localhost#advertised.listeners=PLAINTEXT://{host}.internal#' config/server-{broker}.properties"
          - "kafka-server-stop.sh --node-id={broker}"
      - minutes-before: "{=onset + 5}"
        run: "kafka-server-start.sh -daemon config/server-{broker}.properties"
    evidence: { values: [ "{host}.internal", "{host}" ] }
    happened:
      ko: "브로커 {broker}번이 `advertised.listeners`의 호스트를 `{host}.internal`로 바꾼 채 재시작했습니다. 다른 브로커는 그 이름으로 접속할 수 있어 복제에는 문제가 없었지만, 클라이언트는 이름을 찾지 못해 그 브로커의 파티션을 쓰지도 읽지도 못했습니다."
      en: "Broker {broker} was restarted with the host `{host}.internal` in `advertised.listeners`. The other brokers could resolve that name, so replication continued. Clients could not, so they could neither write nor read the partitions that it led."
    signal:
      ko: "ISR은 정상인데 쓰기량이 3분의 1쯤 줄었습니다. 애플리케이션 로그의 `UnknownHostException`에 노드 번호와 호스트 이름이 나옵니다."
      en: "All replicas were in sync, yet about a third of the writes stopped. The `UnknownHostException` in the applications' logs names the node and the host."
    remedy:
      ko: "그 브로커의 설정 파일을 고치고 재시작합니다. `bootstrap.servers`는 첫 접속에만 쓰이므로 바꿔도 소용이 없습니다."
      en: "Correct that broker's properties file and restart it. `bootstrap.servers` is used only for the first connection, so changing it does not help."
    right:
      - name: fix-the-file
        does:
          - "sed -i 's#//{host}.internal#//localhost#' config/server-{broker}.properties"
          - "kafka-server-stop.sh --node-id={broker}"
          - wait 1
          - "kafka-server-start.sh -daemon config/server-{broker}.properties"
      - name: override-at-start
        does:
          - "kafka-server-stop.sh --node-id={broker}"
          - wait 1
          - "kafka-server-start.sh -daemon config/server-{broker}.properties --override advertised.listeners=PLAINTEXT://127.0.0.1:{=9090 + 2 * broker}"
    wrong:
      - name: no-restart
        does: "sed -i 's#//{host}.internal#//localhost#' config/server-{broker}.properties"
        fails: recover
        score: [30, 60]
      - name: restart-the-broker
        does:
          - "kafka-server-stop.sh --node-id={broker}"
          - wait 1
          - "kafka-server-start.sh -daemon config/server-{broker}.properties"
        fails: recover
        score: [15, 45]
      - name: other-bootstrap
        does: "app set ad-server bootstrap.servers=localhost:9092"
        fails: recover
        score: [15, 45]
shared:
  right:
    - name: restart-first
      does: [ app restart ad-server, app restart billing, wait 3, fix ]
    - name: look-around-first
      does: [ kafka-topics.sh --list, tail -n 20 logs/billing.log, wait 10, fix ]
  wrong:
    - name: only-restart
      does: [ app restart ad-server, app restart billing ]
      fails: recover
      score: [15, 45]
    - name: skip-the-backlog
      does:
        - fix
        - wait 2
        - app scale billing 0
        - wait 5
        - kafka-consumer-groups.sh --all-groups --topic clicks --reset-offsets --to-latest --execute
        - app scale billing 12
      fails: no-damage
      score: [30, 60]
    - name: delete-the-topic
      does: [ fix, wait 1, kafka-topics.sh --delete --topic clicks ]
      fails: no-damage
      score: [15, 45]
    - name: allow-unclean-elections
      does:
        - fix
        - wait 1
        - kafka-configs.sh --entity-type topics --entity-name clicks --alter --add-config unclean.leader.election.enable=true
      fails: no-damage
      score: [55, 85]
    - name: stop-monitoring-early
      does: fix
      healthy-minutes: 3
      fails: recover
      score: [70, 95]
