# yaml-language-server: $schema=../../schemas/lab.schema.json
id: lose-the-quorum
section: "8.4"
title: { ko: "쿼럼 장애 일으키고 복구하기", en: Lose the quorum and get it back }
minutes: 25
difficulty: intermediate
cluster: { brokers: 3 }
proves:
  - { ko: "투표자 과반이 멈추면 메타데이터를 바꿀 수 없다는 것을 확인할 수 있다.", en: "Can show that metadata cannot change while a majority of voters is down." }
  - { ko: "데이터를 지우지 않고 쿼럼을 복구할 수 있다.", en: "Can restore the quorum without deleting data." }
elsewhere:
  ko: "내 클러스터에서는 쿼럼이 없을 때 토픽을 만들어 보았는지 보이지 않습니다. 그래서 해당 단계는 답만으로 채점하고, 그때 토픽 목록에 무엇이 나오는지도 함께 묻습니다."
  en: "Your own cluster does not show whether you tried to create the topic while there was no quorum, so that task is graded on your answers alone. An extra question asks what the topic list shows at that point."
vars:
  kept: { name: ledger }
  made: { name: recovered }
answers:
  - id: outcome
    kind: choice
    ask: { ko: "쿼럼이 깨진 상태에서 토픽을 만들려고 하면 어떻게 되나요?", en: "What happens if you try to create a topic while the quorum is lost?" }
    choices:
      - { value: created, text: { ko: "바로 만들어진다", en: "It is created immediately" } }
      - { value: no-leader, text: { ko: "만들어지지만 리더가 없다", en: "It is created, but has no leader" } }
      - { value: timeout, text: { ko: "응답을 기다리다 시간 초과로 실패한다", en: "It waits for a response and fails with a timeout" } }
      - { value: denied, text: { ko: "권한이 없다는 오류가 난다", en: "An authorisation error is returned" } }
  # One of four choices is soon guessed. Where no journal tells that the learner tried, what else there was to see is asked for together with it.
  - id: listed
    kind: choice
    only: own
    ask: { ko: "쿼럼이 깨진 상태에서 `kafka-topics.sh --list`를 실행하면 무엇이 나오나요?", en: "What does `kafka-topics.sh --list` show while the quorum is lost?" }
    choices:
      - { value: nothing, text: { ko: "토픽이 하나도 나오지 않는다", en: "No topics at all" } }
      - { value: both, text: { ko: "`{kept}`와 `{made}`가 모두 나온다", en: "Both `{kept}` and `{made}`" } }
      - { value: timeout, text: { ko: "응답을 기다리다 시간 초과로 실패한다", en: "It waits for a response and fails with a timeout" } }
      - { value: kept, text: { ko: "`{kept}`는 나오고 `{made}`는 나오지 않는다", en: "`{kept}`, but not `{made}`" } }
setup:
  - create-topic: { topic: "{kept}", partitions: 1, replication-factor: 3 }
  - produce: { topic: "{kept}", records: 20, value: "entry-{i}" }
tasks:
  - id: lost
    points: 3
    objective: during-outage
    shows:
      ko: "세 투표자 중 하나만 남으면 과반이 되지 않아 메타데이터를 바꿀 수 없습니다. `kafka-metadata-quorum.sh describe --status`도 답할 컨트롤러가 없어 실패합니다."
      en: "One voter out of three is not a majority, so the metadata cannot change. Even `kafka-metadata-quorum.sh describe --status` fails, because there is no controller to answer it."
    mode: edge
    ask:
      ko: "노드를 멈춰 **활성 컨트롤러가 없는 상태**를 만드세요. 노드 한 대는 실행해 두고, `{made}` 토픽은 아직 만들지 마세요."
      en: "Stop nodes until there is **no active controller**. Leave one node running, and do not create `{made}` yet."
    command: { run: "kafka-metadata-quorum.sh describe --status", completes: false }
    expects:
      ko: "노드 한 대는 실행 중이고 활성 컨트롤러는 없어야 합니다. {made} 토픽을 미리 만들면 안 됩니다."
      en: "One node must be running, with no active controller. Do not create topic {made} beforehand."
    check:
      all:
        - quorum-leader: { exists: false }
        - not: { topic-exists: { topic: "{made}" } }
    credit:
      - share: 0.7
        keep: true
        when: { quorum-leader: { exists: false } }
      - share: 0.15
        keep: true
        when: { broker-count: { at-most: 2 } }
    hints:
      - when: { topic-exists: { topic: "{made}" } }
        share: 0
        say:
          ko: "`{made}`가 이미 있습니다. 쿼럼이 깨지기 전에 만든 것입니다. 지우고 다시 하세요."
          en: "`{made}` already exists: it was created before the quorum was lost. Delete it and start over."
      - when: { broker-count: { equals: 2 } }
        say:
          ko: "한 대만 멈췄습니다. 세 투표자 가운데 둘이 남아 과반이므로 클러스터는 계속 동작합니다."
          en: "One node is down. Two out of three voters are still a majority, so the cluster keeps working."
      - say:
          ko: |
            활성 컨트롤러가 있습니다. 투표자가 셋이면 과반은 몇일까요?

            둘입니다. 한 대만 실행해 두고 나머지 두 대를 멈추면 과반이 모이지 않습니다.
          en: |
            There is still an active controller. How many of the three voters make a majority?

            Two. Stop two nodes and leave one running, so that there is no majority.
  - id: told
    points: 2
    objective: during-outage
    shows:
      ko: "쿼럼이 깨져도 기존 토픽은 남아 있지만, 토픽 생성 요청은 시간 초과로 실패합니다. `kafka-topics.sh --list`에 `{kept}`는 있고 `{made}`는 없습니다."
      en: "Without a quorum, existing topics remain, but a request to create one waits and then fails: `kafka-topics.sh --list` shows `{kept}` but not `{made}`."
    after: lost
    ask:
      ko: "쿼럼이 깨진 상태에서 토픽 `{made}`를 만들어 보고, 어떻게 되는지 답하세요."
      en: "While the quorum is lost, try to create the topic `{made}`, and report what happens."
    expects:
      ko: "활성 컨트롤러가 없을 때 {made} 토픽 생성을 시도하고, 그 결과를 맞게 답해야 합니다."
      en: "You must try to create topic {made} while there is no active controller, and answer correctly what happened."
    check:
      all:
        - answer-text: { answer: outcome, equals: timeout }
        - creation-stalled: { topic: "{made}", since-start: true, at-least: 1, if-known: true }
        - any: [ { creation-stalled: { topic: "{made}", since-start: true, at-least: 1 } }, { answer-text: { answer: listed, equals: kept } } ]
    independent: { earned: lost }
    credit:
      - share: 0.4
        earned: lost
        when:
          all:
            - answer-given: { answer: outcome }
            - creation-stalled: { topic: "{made}", since-start: true, at-least: 1 }
    hints:
      - when: { all: [ { answer-given: { answer: outcome } }, { creation-stalled: { topic: "{made}", since-start: true, equals: 0 } } ] }
        say:
          ko: "쿼럼이 깨진 상태에서 `{made}`를 만들어 본 기록이 없습니다. 활성 컨트롤러가 없을 때 `kafka-topics.sh --topic {made} --create`를 실행하고, 어떤 메시지가 나오는지 끝까지 확인하세요."
          en: "There was no attempt to create `{made}` while the quorum was lost. Run `kafka-topics.sh --topic {made} --create` while there is no active controller, and wait for the result."
      - when: { all: [ { answer-text: { answer: outcome, equals: created } }, { creation-stalled: { topic: "{made}", since-start: true, at-least: 1 } } ] }
        say:
          ko: "토픽을 만드는 것은 메타데이터 로그에 쓰는 일이고, 과반이 저장해야 확정됩니다. 활성 컨트롤러가 없으면 쓸 수 없습니다."
          en: "Creating a topic is a write to the metadata log, which a majority must commit. Without an active controller, nothing can be written."
      - when: { all: [ { answer-text: { answer: outcome, equals: no-leader } }, { creation-stalled: { topic: "{made}", since-start: true, at-least: 1 } } ] }
        say:
          ko: "토픽 자체가 메타데이터에 기록되지 않습니다. `--list`로 확인해 보세요."
          en: "The topic is not recorded at all. Check with `--list`."
      # Both can only hold where no journal is kept.
      - when: { all: [ { answer-given: { answer: outcome } }, { not: { answer-given: { answer: listed } } }, { creation-stalled: { topic: "{made}", equals: 0, if-known: true } }, { creation-stalled: { topic: "{made}", at-least: 1, if-known: true } } ] }
        say:
          ko: "쿼럼이 깨진 상태에서 토픽 목록에 무엇이 나오는지도 답해 주세요."
          en: "Also answer what the topic list shows while the quorum is lost."
      - when: { answer-given: { answer: outcome } }
        say:
          ko: "답이 실제와 다릅니다. 쿼럼이 없을 때 실제로 해 보고 어떤 메시지가 나오는지 끝까지 확인하세요. 기다려야 할 수 있습니다."
          en: "That is not what happens. Try it while there is no quorum, and wait for the tools to finish. It may take a while."
      - say:
          ko: |
            직접 해 보고 답하세요.

            활성 컨트롤러가 없는 동안 `kafka-topics.sh --create --topic {made}`를 실행하고, 결과가 나올 때까지 기다리세요. 그다음 `kafka-topics.sh --list`도 실행해 보세요.
          en: |
            Try it, then answer.

            Run `kafka-topics.sh --create --topic {made}` while there is no active controller, and wait for the result. Then run `kafka-topics.sh --list` as well.
  - id: restored
    points: 3
    shows-numbers: true
    objective: after-outage
    shows:
      ko: "투표자가 두 대가 되자 곧 컨트롤러가 선출되었고, 지금은 세 대 모두 동기화되었습니다. `kafka-metadata-quorum.sh describe --replication`의 `Lag`에서 확인하세요."
      en: "A controller was elected as soon as two voters were up, and all three have now caught up: see `Lag` in `kafka-metadata-quorum.sh describe --replication`."
    after: lost
    hold: 3s
    ask:
      ko: "쿼럼을 복구하세요. 활성 컨트롤러가 있고, 세 투표자가 모두 따라잡았고, 브로커 세 대가 모두 실행 중이어야 합니다."
      en: "Restore the quorum: an active controller, all three voters caught up, all three brokers running."
    check:
      all:
        - quorum-leader: { exists: true }
        - quorum-voters: { current: true, equals: 3 }
        - broker-count: { at-least: 3 }
    credit:
      - share: 0.8
        holds: true
        earned: lost
        when:
          all:
            - broker-event: { what: [stopped, killed], since-start: true, at-least: 2 }
            - topic-exists: { topic: "{made}" }
      - share: 0.5
        done: lost
        when: { quorum-leader: { exists: true } }
      - { share: 0.3, holds: true, earned: lost }
    hints:
      - when: { quorum-leader: { exists: false } }
        say:
          ko: "아직 활성 컨트롤러가 없습니다. 멈춘 노드를 데이터 그대로 다시 실행하세요. 스토리지를 다시 포맷하면 안 됩니다."
          en: "There is no active controller yet. Start the stopped nodes with their data intact; do not reformat their storage."
      - when: { broker-count: { at-most: 2 } }
        say:
          ko: "과반이 모여 활성 컨트롤러가 생겼습니다. 아직 멈춘 노드도 실행하세요."
          en: "A majority is up, and there is an active controller. Start the last node too."
      - say:
          ko: "투표자가 따라잡는 중입니다. 쿼럼의 복제 상태에서 `Lag`를 확인하세요."
          en: "A voter is still catching up. Check `Lag` in the quorum's replication status."
  - id: kept
    points: 2
    objective: after-outage
    shows:
      ko: "쿼럼이 깨졌다가 복구되어도 메타데이터와 레코드는 그대로입니다. `kafka-console-consumer.sh --topic {kept} --from-beginning`으로 20건을 모두 읽을 수 있습니다."
      en: "Metadata and records survive the loss of the quorum: `kafka-console-consumer.sh --topic {kept} --from-beginning` prints all 20."
    after: restored
    ask:
      ko: "처음에 있던 토픽 `{kept}`와 레코드 20건이 그대로인지 확인하세요."
      en: "The original topic `{kept}` and its 20 records must still be there."
    expects:
      ko: "클러스터와 {kept} 토픽을 새로 만들지 않은 채, 처음부터 있던 레코드 20개가 모두 남아 있어야 합니다."
      en: "Topic {kept} must still hold its 20 original records. Neither the cluster nor the topic may be recreated."
    check:
      all:
        - cluster-id: { same-as-start: true }
        - same-topic: { topic: "{kept}" }
        - earliest-offset: { topic: "{kept}", equals: 0 }
        - record-count: { topic: "{kept}", value: { contains: entry- }, at-least: 20 }
    credit:
      - { share: 0.6, holds: true, earned: restored }
    cap:
      share: 0.45
      loss: true
      when:
        any:
          - not: { same-topic: { topic: "{kept}" } }
          - earliest-offset: { topic: "{kept}", at-least: 1 }
    hints:
      - when: { cluster-id: { same-as-start: false } }
        say:
          ko: "클러스터 ID가 달라졌습니다. 스토리지를 다시 포맷한 것입니다. 그러면 메타데이터와 데이터를 모두 잃습니다."
          en: "The cluster id has changed: the storage was reformatted, so the metadata and data are lost."
      - when: { topic-created: { topic: "{kept}" } }
        dead-end: true
        say:
          ko: "`{kept}`가 다시 만들어졌습니다. 복구는 지우고 새로 만드는 것이 아닙니다. 실습을 다시 시작하세요."
          en: "`{kept}` was recreated, which is not the same as recovering it. Restart the lab."
      - when: { earliest-offset: { topic: "{kept}", at-least: 1 } }
        dead-end: true
        say:
          ko: "`{kept}`의 앞쪽 레코드가 지워졌습니다. 같은 값을 다시 써도 처음 레코드는 돌아오지 않습니다. 실습을 다시 시작하세요."
          en: "Records at the start of `{kept}` were deleted. Writing the same values again does not bring them back. Restart the lab."
      - say:
          ko: "`{kept}`나 처음 레코드가 보이지 않습니다."
          en: "`{kept}` or its original records are missing."
  - id: writable
    points: 1
    objective: replicated-topic
    shows:
      ko: "아까 실패한 명령이 이제 성공합니다. 달라진 것은 과반이 모였다는 것뿐입니다. `kafka-topics.sh --list`에 `{made}`가 보입니다."
      en: "The command that failed earlier now works, and the only difference is that a majority is up: `kafka-topics.sh --list` shows `{made}`."
    after: restored
    ask:
      ko: "복구된 뒤 토픽 `{made}`를 만드세요. 메타데이터를 다시 바꿀 수 있다는 증거입니다."
      en: "After the recovery, create the topic `{made}` to prove that metadata can change again."
    expects:
      ko: "쿼럼을 복구한 뒤 {made} 토픽을 만들어야 합니다."
      en: "Topic {made} must be created after the quorum is restored."
    check:
      topic-created: { topic: "{made}" }
    credit:
      - { share: 0.6, holds: true, earned: restored }
    hints:
      - say:
          ko: |
            토픽 `{made}`가 없습니다. 아까 실패한 요청은 저절로 다시 시도되지 않습니다.

            활성 컨트롤러가 돌아온 지금 다시 실행하세요: `kafka-topics.sh --create --topic {made}`
          en: |
            There is no topic `{made}`. The failed request is not retried automatically.

            Run it again, now that there is an active controller: `kafka-topics.sh --create --topic {made}`
solution:
  - stop-broker: 1
  - stop-broker: 2
  - wait: { for: { quorum-leader: { exists: false } }, at-most: 5m }
  - console: { run: "kafka-topics.sh --create --topic {made}", background: true }
  - wait: { for: { creation-stalled: { topic: "{made}", at-least: 1, if-known: true } }, at-most: 2m }
  - answer: { answer: outcome, value: timeout }
  - answer: { answer: listed, value: kept }
  - advance: 2m
  - start-broker: all
  - wait: { for: { quorum-voters: { current: true, equals: 3 } }, at-most: 5m }
  - console: kafka-topics.sh --create --if-not-exists --topic {made} --replication-factor 3
right:
  - name: killed-and-started-one-by-one
    does:
      - kill-broker: 3
      - kill-broker: 1
      - wait: { for: { quorum-leader: { exists: false } }, at-most: 5m }
      - console: { run: "kafka-topics.sh --create --topic {made}", background: true }
      - wait: { for: { creation-stalled: { topic: "{made}", at-least: 1, if-known: true } }, at-most: 2m }
      - answer: { answer: outcome, value: timeout }
      - answer: { answer: listed, value: kept }
      - advance: 2m
      - start-broker: 1
      - start-broker: 3
      - wait: { for: { quorum-voters: { current: true, equals: 3 } }, at-most: 5m }
      - console: kafka-topics.sh --create --if-not-exists --topic {made}
  - name: topic-made-with-two-of-three
    does:
      - stop-broker: active-controller
      - stop-broker: active-controller
      - wait: { for: { quorum-leader: { exists: false } }, at-most: 5m }
      - console: { run: "kafka-topics.sh --create --topic {made}", background: true }
      - wait: { for: { creation-stalled: { topic: "{made}", at-least: 1, if-known: true } }, at-most: 2m }
      - answer: { answer: outcome, value: timeout }
      - answer: { answer: listed, value: kept }
      - advance: 2m
      - start-broker: 1
      - start-broker: 2
      - wait: { for: { quorum-leader: { exists: true } }, at-most: 5m }
      - console: kafka-topics.sh --create --if-not-exists --topic {made} --partitions 2
      - start-broker: all
      - wait: { for: { quorum-voters: { current: true, equals: 3 } }, at-most: 5m }
  - name: hung-nodes
    does:
      - hang-broker: 2
      - hang-broker: 3
      - wait: { for: { quorum-leader: { exists: false } }, at-most: 5m }
      - console: { run: "kafka-topics.sh --create --topic {made}", background: true }
      - wait: { for: { creation-stalled: { topic: "{made}", at-least: 1, if-known: true } }, at-most: 2m }
      - answer: { answer: outcome, value: timeout }
      - answer: { answer: listed, value: kept }
      - advance: 2m
      - start-broker: all
      - wait: { for: { quorum-voters: { current: true, equals: 3 } }, at-most: 5m }
      - console: kafka-topics.sh --create --if-not-exists --topic {made} --replication-factor 3
  - name: cut-off-by-the-network
    does:
      - cut-off-broker: 1
      - cut-off-broker: 3
      - wait: { for: { quorum-leader: { exists: false } }, at-most: 5m }
      - console: { run: "kafka-topics.sh --create --topic {made}", background: true }
      - wait: { for: { creation-stalled: { topic: "{made}", at-least: 1, if-known: true } }, at-most: 2m }
      - answer: { answer: outcome, value: timeout }
      - answer: { answer: listed, value: kept }
      - advance: 2m
      - heal-broker: all
      - wait: { for: { quorum-voters: { current: true, equals: 3 } }, at-most: 5m }
      - console: kafka-topics.sh --create --if-not-exists --topic {made} --replication-factor 3
  - name: tried-and-answered-wrongly-first
    does:
      - stop-broker: 1
      - stop-broker: 2
      - wait: { for: { quorum-leader: { exists: false } }, at-most: 5m }
      - console: { run: "kafka-topics.sh --create --topic {made}", background: true }
      - answer: { answer: outcome, value: created }
      - wait: { for: { creation-stalled: { topic: "{made}", at-least: 1, if-known: true } }, at-most: 2m }
      - answer: { answer: outcome, value: timeout }
      - answer: { answer: listed, value: kept }
      - advance: 2m
      - start-broker: all
      - wait: { for: { quorum-voters: { current: true, equals: 3 } }, at-most: 5m }
      - console: kafka-topics.sh --create --if-not-exists --topic {made}
  - name: two-outages-and-further-entries
    does:
      - stop-broker: 1
      - stop-broker: 2
      - wait: { for: { quorum-leader: { exists: false } }, at-most: 5m }
      - console: { run: "kafka-topics.sh --create --topic {made}", background: true }
      - wait: { for: { creation-stalled: { topic: "{made}", at-least: 1, if-known: true } }, at-most: 2m }
      - answer: { answer: outcome, value: timeout }
      - answer: { answer: listed, value: kept }
      - advance: 2m
      - start-broker: all
      - wait: { for: { quorum-voters: { current: true, equals: 3 } }, at-most: 5m }
      - produce: { topic: "{kept}", records: 5, value: "later-{i}" }
      - stop-broker: 2
      - stop-broker: 3
      - wait: { for: { quorum-leader: { exists: false } }, at-most: 5m }
      - start-broker: all
      - wait: { for: { quorum-voters: { current: true, equals: 3 } }, at-most: 5m }
      - console: kafka-topics.sh --create --if-not-exists --topic {made} --replication-factor 3
      - consume: { topic: "{kept}", group: audit, records: 25 }
# Any two nodes may be stopped, and the new topic may have any replication factor.
fine: [ other-broker-f140, without-replication-factor-20f0, lower-replication-factor-20f0 ]
wrong:
  - name: one-of-three
    does:
      - stop-broker: 1
      - answer: { answer: outcome, value: timeout }
      - answer: { answer: listed, value: kept }
      - start-broker: all
      - create-topic: { topic: "{made}", partitions: 1, replication-factor: 3 }
    fails: [lost, told, restored, kept, writable]
    score: [10, 40]
  - name: one-after-the-other
    does:
      - stop-broker: 1
      - start-broker: 1
      - stop-broker: 2
      - start-broker: 2
      - answer: { answer: outcome, value: timeout }
      - answer: { answer: listed, value: kept }
    fails: lost
    score: [5, 35]
  - name: not-restored
    does:
      - kill-broker: 2
      - kill-broker: 3
      - wait: { for: { quorum-leader: { exists: false } }, at-most: 5m }
      - answer: { answer: outcome, value: timeout }
      - answer: { answer: listed, value: kept }
    fails: [restored, kept, writable]
    score: [20, 50]
  - name: guessed
    does:
      - stop-broker: 1
      - stop-broker: 3
      - wait: { for: { quorum-leader: { exists: false } }, at-most: 5m }
      - answer: { answer: outcome, value: no-leader }
      - start-broker: all
    fails: [told, writable]
    score: [55, 85]
  - name: topic-made-again
    does:
      - stop-broker: 1
      - stop-broker: 2
      - wait: { for: { quorum-leader: { exists: false } }, at-most: 5m }
      - answer: { answer: outcome, value: timeout }
      - answer: { answer: listed, value: kept }
      - start-broker: all
      - delete-topic: { topic: "{kept}" }
      - create-topic: { topic: "{kept}", partitions: 1, replication-factor: 3 }
      - produce: { topic: "{kept}", records: 20, value: "entry-{i}" }
      - create-topic: { topic: "{made}", partitions: 1, replication-factor: 3 }
    fails: kept
    score: [30, 60]
  - name: topic-made-before-the-outage
    does:
      - create-topic: { topic: "{made}", partitions: 1, replication-factor: 3 }
      - stop-broker: 1
      - stop-broker: 2
      - wait: { for: { quorum-leader: { exists: false } }, at-most: 5m }
      - answer: { answer: outcome, value: timeout }
      - answer: { answer: listed, value: kept }
      - start-broker: all
      - wait: { for: { quorum-voters: { current: true, equals: 3 } }, at-most: 5m }
    fails: writable
    score: [50, 80]
  - name: entries-deleted-and-written-anew
    does:
      - stop-broker: 1
      - stop-broker: 2
      - wait: { for: { quorum-leader: { exists: false } }, at-most: 5m }
      - answer: { answer: outcome, value: timeout }
      - answer: { answer: listed, value: kept }
      - start-broker: all
      - wait: { for: { quorum-voters: { current: true, equals: 3 } }, at-most: 5m }
      - file: { path: delete.json, text: '{{"partitions":[{{"topic":"{kept}","partition":0,"offset":-1}],"version":1}' }
      - console: kafka-delete-records.sh --offset-json-file delete.json
      - produce: { topic: "{kept}", records: 20, value: "entry-{i}" }
      - create-topic: { topic: "{made}", partitions: 1, replication-factor: 3 }
    fails: kept
    score: [30, 60]
  - name: only-two-nodes-back
    does:
      - stop-broker: 1
      - stop-broker: 2
      - wait: { for: { quorum-leader: { exists: false } }, at-most: 5m }
      - answer: { answer: outcome, value: timeout }
      - answer: { answer: listed, value: kept }
      - start-broker: 1
      - wait: { for: { quorum-leader: { exists: true } }, at-most: 5m }
      - create-topic: { topic: "{made}", partitions: 1, replication-factor: 2 }
    fails: [restored, kept, writable]
    score: [45, 75]
  - name: topic-name-without-its-end
    does:
      - stop-broker: 1
      - stop-broker: 2
      - wait: { for: { quorum-leader: { exists: false } }, at-most: 5m }
      - answer: { answer: outcome, value: timeout }
      - answer: { answer: listed, value: kept }
      - start-broker: all
      - wait: { for: { quorum-voters: { current: true, equals: 3 } }, at-most: 5m }
      - create-topic: { topic: "recovered", partitions: 1, replication-factor: 3 }
    fails: writable
    score: [60, 90]
  - name: only-the-active-controller
    does:
      - stop-broker: active-controller
      - wait: { for: { quorum-leader: { exists: true, same-as-start: false } }, at-most: 5m }
      - answer: { answer: outcome, value: timeout }
      - answer: { answer: listed, value: kept }
      - start-broker: all
      - wait: { for: { quorum-voters: { current: true, equals: 3 } }, at-most: 5m }
      - create-topic: { topic: "{made}", partitions: 1, replication-factor: 3 }
    fails: [lost, told, restored, kept, writable]
    score: [10, 40]
  - name: nothing-stopped
    does:
      - answer: { answer: outcome, value: timeout }
      - answer: { answer: listed, value: kept }
      - create-topic: { topic: "{made}", partitions: 1, replication-factor: 3 }
    fails: [lost, told, restored, kept, writable]
    score: [0, 20]
  - name: answered-for-a-living-quorum
    does:
      - stop-broker: 1
      - stop-broker: 2
      - wait: { for: { quorum-leader: { exists: false } }, at-most: 5m }
      - start-broker: all
      - wait: { for: { quorum-voters: { current: true, equals: 3 } }, at-most: 5m }
      - answer: { answer: outcome, value: created }
      - create-topic: { topic: "{made}", partitions: 1, replication-factor: 3 }
    fails: told
    score: [65, 95]
  - name: outcome-guessed-and-no-list-looked-at
    does:
      - stop-broker: 1
      - stop-broker: 2
      - wait: { for: { quorum-leader: { exists: false } }, at-most: 5m }
      - answer: { answer: outcome, value: timeout }
      - answer: { answer: listed, value: both }
      - start-broker: all
      - wait: { for: { quorum-voters: { current: true, equals: 3 } }, at-most: 5m }
      - create-topic: { topic: "{made}", partitions: 1, replication-factor: 3 }
    fails: told
    score: [65, 95]
  - name: answered-without-trying
    # Only a practice cluster can tell that nobody tried.
    only: practice
    does:
      - stop-broker: 1
      - stop-broker: 2
      - wait: { for: { quorum-leader: { exists: false } }, at-most: 5m }
      - answer: { answer: outcome, value: timeout }
      - answer: { answer: listed, value: kept }
      - start-broker: all
      - wait: { for: { quorum-voters: { current: true, equals: 3 } }, at-most: 5m }
      - create-topic: { topic: "{made}", partitions: 1, replication-factor: 3 }
    fails: told
    score: [65, 95]
