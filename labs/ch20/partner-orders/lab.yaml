# yaml-language-server: $schema=../../schemas/incident.schema.json
id: partner-orders
kind: incident
section: "20.2"
title: { ko: "제휴몰 주문이 배송되지 않습니다", en: "Partner orders are not shipped" }
minutes: 25
difficulty: intermediate
needs: [ "20.1" ]
cluster: { brokers: 3 }
proves:
  - ko: "프로듀서가 거부되는 이유를 찾고, 권한을 넓히지 않은 채 복구할 수 있다."
    en: "Can find out why a producer is refused, and recover without widening access."
vars:
  onset: { from: 28, to: 35 }
  web: { from: 1000, to: 4999 }
  partner: { from: 5000, to: 9999 }
  limit: { from: 8000, to: 11000, step: 100 }
marking: { healthy: 0.75, remedy: 0.35, cause-only: 0.5, data-loss-cap: 0.45, repair-after-loss: 0.1 }
service:
  topic: shipments
  broker-settings:
    authorizer.class.name: org.apache.kafka.metadata.authorizer.StandardAuthorizer
    super.users: "User:ANONYMOUS"
  setup:
    - "kafka-topics.sh --create --topic shipments --partitions 6 --replication-factor 3 --config min.insync.replicas=2 --config max.message.bytes={limit}"
    - "kafka-acls.sh --add --allow-principal User:svc-{web} --allow-principal User:svc-{partner} --operation Write --topic shipments"
  applications:
    - name: web-shop
      role: producer
      per-minute: 60
      settings: { topic: shipments, sasl.username: "svc-{web}" }
    - name: partner-gateway
      role: producer
      per-minute: 40
      settings: { topic: shipments, sasl.username: "svc-{partner}" }
    - name: dispatcher
      role: consumer
      instances: 2
      processing-ms: 150
      settings: { group.id: dispatcher, topics: shipments, auto.offset.reset: earliest, max.poll.records: 20, on.error: fail }
causes:
  - cause: lost-access
    timeline:
      - minutes-before: "{onset}"
        run:
          - "kafka-acls.sh --remove --force --allow-principal User:svc-{partner} --operation Write --topic shipments"
          - "kafka-acls.sh --add --allow-principal User:svc-{partner} --operation Describe --topic shipments"
    evidence: { values: [ "svc-{partner}" ] }
    happened:
      ko: "티켓 {onset}분 전에 권한을 정리하면서 `User:svc-{partner}`의 Write ACL이 Describe로 바뀌었습니다. 그때부터 `partner-gateway`의 쓰기가 모두 거부되어 아웃박스에 쌓였습니다."
      en: "A clean-up of permissions {onset} minutes before the ticket replaced the Write ACL of `User:svc-{partner}` with Describe. From then on, every write of `partner-gateway` was refused and stayed in its outbox."
    signal:
      ko: "쓰기량만 줄고 랙과 ISR은 정상이었습니다. 프로듀서 로그에는 `TopicAuthorizationException`이 있고, `kafka-acls.sh --list`에는 그 사용자의 Write가 없습니다."
      en: "Writes fell, while lag and the ISR stayed normal. The producer logged `TopicAuthorizationException`, and `kafka-acls.sh --list` shows no Write for its user."
    remedy:
      ko: "그 사용자에게 토픽의 Write만 다시 허용합니다. ACL은 재시작 없이 적용됩니다. 와일드카드나 다른 계정으로도 증상은 사라지지만, 필요 없는 권한이 남습니다."
      en: "Allow that user Write on the topic again. ACLs apply without a restart. A wildcard or another account also ends the symptom, but leaves access that nobody needs."
    right:
      - name: allow-write
        does: "kafka-acls.sh --add --allow-principal User:svc-{partner} --operation Write --topic shipments"
      - name: producer-role
        does: "kafka-acls.sh --add --allow-principal User:svc-{partner} --producer --topic shipments"
      - name: prefixed
        does: "kafka-acls.sh --add --allow-principal User:svc-{partner} --operation Write --topic shipments --resource-pattern-type prefixed"
    wrong:
      - name: allow-everybody
        does: "kafka-acls.sh --add --allow-principal 'User:*' --operation Write --topic shipments"
        fails: no-damage
        score: [55, 85]
      - name: every-operation
        does: "kafka-acls.sh --add --allow-principal User:svc-{partner} --topic shipments"
        fails: no-damage
        score: [55, 85]
      - name: short-prefix
        does: "kafka-acls.sh --add --allow-principal User:svc-{partner} --operation Write --topic ship --resource-pattern-type prefixed"
        fails: no-damage
        score: [55, 85]
      - name: another-topic-too
        does: "kafka-acls.sh --add --allow-principal User:svc-{partner} --operation Write --topic shipments --topic invoices"
        fails: no-damage
        score: [55, 85]
      - name: create-on-the-cluster
        does: [ fix, "kafka-acls.sh --add --allow-principal User:svc-{partner} --operation Create --cluster" ]
        fails: no-damage
        score: [55, 85]
      - name: everybody-reads
        does: [ fix, "kafka-acls.sh --add --allow-principal 'User:*' --operation Read --group dispatcher" ]
        fails: no-damage
        score: [55, 85]
      - name: wide-from-another-host
        does: [ fix, "kafka-acls.sh --add --allow-principal User:svc-{partner} --topic shipments --allow-host 192.0.2.7" ]
        fails: no-damage
        score: [55, 85]
      - name: borrow-the-other-account
        does: "app set partner-gateway sasl.username=svc-{web}"
        fails: no-damage
        score: [55, 85]
      - name: allow-the-application-by-name
        does: kafka-acls.sh --add --allow-principal User:partner-gateway --operation Write --topic shipments
        fails: recover
        score: [15, 45]
  - cause: oversized-records
    timeline:
      - minutes-before: "{onset}"
        traffic: { application: partner-gateway, per-minute: 40, large-every: 60, large-bytes: "{=limit + 2500}" }
    evidence: { values: [ "{limit}" ] }
    happened:
      ko: "티켓 {onset}분 전부터 제휴몰이 대량 주문을 보내기 시작했습니다. 그 레코드가 토픽의 `max.message.bytes`({limit}바이트)를 넘어 브로커가 거부했습니다."
      en: "The partner began to send bulk orders {onset} minutes before the ticket. Their records exceeded the topic's `max.message.bytes` of {limit}, and the broker rejected them."
    signal:
      ko: "제휴몰 주문도 대부분은 기록되었으므로 권한 문제가 아닙니다. 로그의 예외는 `RecordTooLargeException`입니다."
      en: "Most of the partner's orders were still written, so it was not a matter of access. The exception in the log is `RecordTooLargeException`."
    remedy:
      ko: "토픽의 `max.message.bytes`를 올리거나 프로듀서에서 압축합니다. ACL은 바꿀 필요가 없습니다."
      en: "Raise the topic's `max.message.bytes`, or compress in the producer. The ACLs need no change."
    right:
      - name: raise-the-limit
        does: kafka-configs.sh --entity-type topics --entity-name shipments --alter --add-config max.message.bytes=1048588
      - name: compress
        does: app set partner-gateway compression.type=gzip
    wrong:
      - name: more-permissions
        does: "kafka-acls.sh --add --allow-principal User:svc-{partner} --topic shipments"
        fails: recover
        score: [15, 45]
      - name: client-limit
        does: app set partner-gateway max.request.size=5000000
        fails: recover
        score: [15, 45]
shared:
  right:
    - name: restart-first
      does: [ app restart partner-gateway, wait 3, fix ]
    - name: look-around-first
      does: [ kafka-acls.sh --list, tail -n 20 logs/partner-gateway.log, wait 10, fix ]
  wrong:
    - name: only-restart
      does: [ app restart partner-gateway, app restart dispatcher ]
      fails: recover
      score: [15, 45]
    - name: open-every-topic
      does: [ fix, "kafka-acls.sh --add --allow-principal User:svc-{partner} --operation Write --topic '*'" ]
      fails: no-damage
      score: [55, 85]
    - name: delete-the-topic
      does: [ fix, wait 1, kafka-topics.sh --delete --topic shipments ]
      fails: no-damage
      score: [15, 45]
    - name: stop-monitoring-early
      does: fix
      healthy-minutes: 3
      fails: recover
      score: [70, 95]
