# yaml-language-server: $schema=../../schemas/lab.schema.json
id: who-is-who
section: "2.1"
title: { ko: 클러스터의 노드별 역할 파악하기, en: Who does what in the cluster }
minutes: 15
difficulty: introductory
proves:
  - { ko: "클러스터 ID와 활성 컨트롤러를 확인할 수 있다.", en: "Can find the cluster id and the active controller." }
  - { ko: "파티션의 리더와 컨슈머 그룹의 코디네이터가 어느 브로커인지 구분해 찾을 수 있다.", en: "Can find the leader of a partition and the coordinator of a group, and tell them apart." }
elsewhere:
  ko: "내 클러스터에서는 __consumer_offsets의 커밋 이력으로 오프셋 리셋과 실제로 읽은 것을 구별합니다. 이력을 읽을 수 없으면 커밋한 위치와 찾아낸 값으로 채점합니다."
  en: "On your own cluster, the history of commits in __consumer_offsets tells an offset reset from reading. If it cannot be read, grading uses the committed offsets and the value that you found."
# Long in use: nobody guesses how often its quorum has elected a leader.
cluster: { brokers: 3, release: 4.3-IV0 }
vars:
  topic: { name: reservations }
  group: { name: mailer }
  sms: { name: texter }
  # One record is no reservation: who has not read the topic does not know its value.
  broken: { secret: { word: 9 } }
  spot: { secret: { from: 8, to: 28 } }
answers:
  # Each role is one of three brokers, which is soon guessed: what stands beside it, or what another group or partition has, is asked for together with it.
  - id: cluster
    kind: text
    ask: { ko: "클러스터 ID는 무엇인가요?", en: "What is the cluster id?" }
  - id: controller
    kind: number
    ask: { ko: "활성 컨트롤러의 노드 ID는 몇 번인가요?", en: "What is the node id of the active controller?" }
  - id: epoch
    kind: number
    ask: { ko: "활성 컨트롤러의 에포크(`LeaderEpoch`)는 몇인가요?", en: "What is the epoch (`LeaderEpoch`) of the active controller?" }
  - id: leader
    kind: text
    ask: { ko: "`{topic}`의 리더 브로커 ID를 파티션 0부터 차례로 적으면 무엇인가요? (예: `1,2,3,…`)", en: "Which brokers lead the partitions of `{topic}`, in order from partition 0? (for example `1,2,3,…`)" }
  - id: broken
    kind: text
    ask: { ko: "예약이 아닌 레코드의 값은 무엇인가요?", en: "What is the value of the record that is not a reservation?" }
  - id: coordinator
    kind: number
    ask: { ko: "그룹 `{group}`의 코디네이터는 몇 번 브로커인가요?", en: "Which broker coordinates group `{group}`?" }
  - id: sms-coordinator
    kind: number
    ask: { ko: "그룹 `{sms}`의 코디네이터는 몇 번 브로커인가요?", en: "Which broker coordinates group `{sms}`?" }
setup:
  - create-topic: { topic: "{topic}", partitions: 6, replication-factor: 3 }
  - produce: { topic: "{topic}", records: 30, value: "reservation-{i}", special: [ { record: "{spot}", value: "{broken}" } ] }
tasks:
  - id: cluster
    points: 1
    objective: finding-the-leader
    shows:
      ko: "모든 브로커가 같은 클러스터 ID를 알려 줍니다. `kafka-cluster.sh cluster-id`를 다른 브로커의 주소로 실행해 비교해 보세요."
      en: "Every broker reports the same cluster id: run `kafka-cluster.sh cluster-id` with the address of another broker and compare."
    ask:
      ko: "클러스터 ID를 찾아 적으세요."
      en: "Write down the cluster id."
    check:
      answer-fact: { answer: cluster, fact: cluster-id }
    hints:
      - when: { answer-fact: { answer: cluster, fact: { topic-id: { topic: "{topic}" } } } }
        share: 0
        say:
          ko: "입력한 값은 토픽 ID입니다. 클러스터 ID는 클러스터 전체에 하나뿐입니다."
          en: "That is the topic id. There is one cluster id for the whole cluster."
      - when: { answer-given: { answer: cluster } }
        say:
          ko: "클러스터 ID가 아닙니다. 22글자짜리 문자열이며 대소문자를 구분합니다. 그대로 복사해 붙여 넣으세요."
          en: "That is not the cluster id. It is a case-sensitive string of 22 characters, so copy and paste it."
      - say:
          ko: |
            클러스터 ID는 클러스터를 처음 만들 때 정해지며, 어느 브로커에서 조회해도 같습니다.

            `kafka-cluster.sh`나 `kafka-metadata-quorum.sh`로 확인할 수 있습니다.

            다음 명령을 실행하면 ID만 나옵니다: `kafka-cluster.sh cluster-id`
          en: |
            The cluster id is assigned when the cluster is created, and every broker reports the same one.

            `kafka-cluster.sh` and `kafka-metadata-quorum.sh` both show it.

            This prints only the id: `kafka-cluster.sh cluster-id`
  - id: controller
    points: 2
    objective: who-does-what
    shows:
      ko: "메타데이터를 변경하는 활성 컨트롤러는 한 대뿐입니다. `kafka-metadata-quorum.sh describe --status`의 LeaderId입니다. 컨트롤러를 새로 뽑을 때마다 LeaderEpoch가 커지므로, 값이 그대로라면 그동안 바뀌지 않은 것입니다."
      en: "There is one active controller, and only it changes metadata. It is the LeaderId in `kafka-metadata-quorum.sh describe --status`. LeaderEpoch increases with each election, so as long as it stays the same, the controller has not changed."
    ask:
      ko: "지금 **활성 컨트롤러**인 노드의 ID와 그 컨트롤러의 **에포크**를 적으세요. 에포크를 함께 남기면 나중에 컨트롤러가 바뀌었는지 알 수 있습니다."
      en: "Write down the node id of the **active controller** and its **epoch**. The epoch lets you tell later whether the controller has changed."
    check:
      all:
        - answer-fact: { answer: controller, fact: active-controller }
        - answer-fact: { answer: epoch, fact: quorum-epoch }
    credit:
      - share: 0.4
        when: { answer-fact: { answer: epoch, fact: quorum-epoch } }
    hints:
      - when: { all: [ { answer-given: { answer: controller } }, { not: { answer-given: { answer: epoch } } } ] }
        say:
          ko: "에포크도 적어 주세요. 활성 컨트롤러를 알려 주는 출력에 함께 나옵니다."
          en: "Write down the epoch, too. It appears in the same output as the active controller's id."
      - when: { answer-given: { answer: controller } }
        say:
          ko: "둘 중 맞지 않는 값이 있습니다. 활성 컨트롤러는 메타데이터 쿼럼의 **리더**입니다. KRaft에서 Metadata 응답에 담기는 컨트롤러는 살아 있는 브로커 중 임의의 한 대이므로 근거가 되지 않습니다. 쿼럼의 상태를 직접 조회하세요."
          en: "At least one of the two answers is wrong. The active controller is the **leader of the metadata quorum**. In KRaft, the controller that clients see in a Metadata response is just any live broker, so it proves nothing. Check the quorum status instead."
      - say:
          ko: |
            활성 컨트롤러는 메타데이터 쿼럼의 리더입니다.

            쿼럼의 상태를 보여 주는 도구는 `kafka-metadata-quorum.sh`입니다.

            `kafka-metadata-quorum.sh describe --status`에서 `LeaderId`와 `LeaderEpoch`를 보세요.
          en: |
            The active controller is the leader of the metadata quorum.

            The tool that describes the quorum is `kafka-metadata-quorum.sh`.

            See `LeaderId` and `LeaderEpoch` in `kafka-metadata-quorum.sh describe --status`.
  - id: leader
    points: 1
    objective: topic-in-parts
    shows:
      ko: "리더는 파티션마다 따로 있고, 여러 브로커에 나뉘어 있습니다. 그래서 읽기와 쓰기 부하도 분산됩니다. `kafka-topics.sh --describe`의 Leader 열에서 볼 수 있습니다."
      en: "Each partition has its own leader. Leaders are spread across the brokers, which spreads the reads and writes too. See the Leader column of `kafka-topics.sh --describe`."
    ask:
      ko: "`{topic}`의 파티션 6개를 **어느 브로커가 리더로 맡는지**, 리더의 ID를 파티션 0부터 차례로 적으세요."
      en: "Write down **which broker leads** each of the six partitions of `{topic}`, in order from partition 0."
    command: { run: "kafka-topics.sh --describe --topic {topic}", completes: false }
    check:
      answer-fact: { answer: leader, fact: { partition-leader: { topic: "{topic}" } } }
    hints:
      - when: { answer-given: { answer: leader } }
        say:
          ko: "지금의 리더와 다릅니다. 리더는 파티션마다 따로 정해지므로 여섯 개를 순서대로 모두 적어야 합니다. 선호 리더가 첫 번째에 오는 `Replicas`가 아니라 `Leader`를 보세요. 그 사이에 멈춘 브로커가 있다면 리더도 바뀌었습니다."
          en: "These are not the current leaders. Each partition has its own leader, so write down all six, in order. Look at `Leader`, not at `Replicas`, which lists the preferred leader first. If a broker has stopped in the meantime, the leaders have changed."
      - say:
          ko: |
            리더는 토픽이 아니라 **파티션마다** 따로 있습니다.

            `kafka-topics.sh`로 토픽을 자세히 보면 파티션마다 `Leader`가 나옵니다. 토픽이 없다면 실습 준비를 마쳤는지 확인하세요.

            `kafka-topics.sh --describe --topic {topic}`을 실행하고 `Leader`를 파티션 0부터 차례로 옮겨 적으세요.
          en: |
            A topic as a whole has no leader: **each partition** has its own.

            When `kafka-topics.sh` describes a topic, it shows the `Leader` of each partition. If the topic does not exist, make sure the lab is prepared.

            Run `kafka-topics.sh --describe --topic {topic}`, and copy the `Leader` of each partition, starting with partition 0.
  - id: group
    points: 1
    shows-numbers: true
    objective: groups-share
    shows:
      ko: "그룹은 커밋하면서 읽은 위치를 남깁니다. `kafka-consumer-groups.sh --group {group} --describe`의 CURRENT-OFFSET에서 보입니다."
      en: "A commit records how far the group has read. See CURRENT-OFFSET in `kafka-consumer-groups.sh --group {group} --describe`."
    ask:
      ko: "그룹 `{group}`의 컨슈머로 `{topic}`을 구독해 **처음부터 끝까지** 읽고 커밋하세요. 값이 `reservation-…` 형식이 아닌 레코드가 하나 있습니다. 그 값을 적으세요."
      en: "Subscribe to `{topic}` as group `{group}`, read it **from beginning to end**, and commit. One record has a value that does not look like `reservation-…`. Write down that value."
    command: { run: "kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning", completes: false }
    check:
      all:
        - committed-offset: { group: "{group}", topic: "{topic}", at-least: 0 }
        - group-read: { group: "{group}", topic: "{topic}", at-least: 30, if-known: true }   # a tool can commit, too
        - answer-text: { answer: broken, equals: "{broken}" }
    credit:
      - share: 0.5
        when: { answer-text: { answer: broken, equals: "{broken}" } }
      - share: 0.5
        when:
          all:
            - answer-given: { answer: broken }
            - group-read: { group: "{group}", topic: "{topic}", at-least: 30 }
    cap:
      share: 0.5
      loss: true
      when:
        any:
          - not: { same-topic: { topic: "{topic}" } }
          - earliest-offset: { topic: "{topic}", at-least: 1 }
    hints:
      - when: { any: [ { not: { same-topic: { topic: "{topic}" } } }, { earliest-offset: { topic: "{topic}", at-least: 1 } } ] }
        dead-end: true
        share: 0
        say:
          ko: "`{topic}`의 예약 레코드가 삭제되었습니다. 이 실습에서는 아무것도 지울 필요가 없습니다. 실습을 되돌리거나 다시 시작하세요."
          en: "Reservations in `{topic}` were deleted. Nothing needs to be deleted in this lab. Undo, or restart the lab."
      - when: { not: { group-exists: { group: "{group}" } } }
        say:
          ko: |
            그룹 `{group}`이 아직 없습니다. 그룹은 그 이름으로 토픽을 읽을 때 생깁니다.

            `kafka-console-consumer.sh`에 `--group`으로 이름을 주세요. 새 그룹은 기본값으로 끝에서부터 읽으므로, 처음부터 읽으라는 옵션도 필요합니다.

            `kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning`을 실행하고, 형식이 다른 값을 찾으세요.
          en: |
            Group `{group}` does not exist yet. A group is created when a consumer first reads a topic with that group name.

            Pass the group name to `kafka-console-consumer.sh` with `--group`. A new group starts at the end by default, so you also need the option to read from the beginning.

            Run `kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning`, and look for the value that is unlike the others.
      - when: { not: { committed-offset: { group: "{group}", topic: "{topic}", at-least: 0 } } }
        say:
          ko: "그룹 `{group}`은 있지만 `{topic}`의 파티션을 모두 커밋하지는 않았습니다. 다른 토픽을 읽었거나, 자동 커밋을 껐거나, 커밋하기 전에 컨슈머가 죽었을 수 있습니다."
          en: "Group `{group}` exists, but has not committed an offset for every partition of `{topic}`. It may have read another topic, auto-commit may be off, or the consumer may have died before it committed."
      - when: { all: [ { answer-given: { answer: broken } }, { group-read: { group: "{group}", topic: "{topic}", at-most: 29 } } ] }
        say:
          ko: |
            커밋은 있지만, 그룹 `{group}`이 읽지 않은 레코드가 있습니다. 토픽의 끝부터 읽었거나, 그룹에 참여하지 않은 도구나 클라이언트가 오프셋을 옮긴 것입니다.

            `kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-earliest --execute`로 처음으로 돌아간 뒤 그룹으로 다시 읽으세요.
          en: |
            Group `{group}` has committed offsets, but it skipped some records. Either it started at the end of the topic, or a tool or client that had not joined the group moved its offsets.

            Rewind with `kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-earliest --execute`, and read again as the group.
      - when: { answer-given: { answer: broken } }
        say:
          ko: "그 값이 아닙니다. 컨슈머의 출력에서 `reservation-`으로 시작하지 않는 줄을 찾아 그대로 적으세요."
          en: "That is not the value. Look in the consumer's output for the line that does not begin with `reservation-`, and copy it."
      - say:
          ko: |
            그룹이 커밋했습니다. 이제 출력에서 예약이 아닌 값을 찾으세요.

            출력이 비어 있다면 토픽의 끝부터 읽은 것입니다. 커밋이 한 번 남으면 `--from-beginning`을 붙여도 그 위치부터 읽습니다. `kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-earliest --execute`로 처음으로 돌아간 뒤 다시 읽으세요.
          en: |
            The group has committed. Now look in the output for the value that is not a reservation.

            If there is no output, the group started at the end of the topic. Once it has committed, it resumes from that offset even with `--from-beginning`. Rewind with `kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-earliest --execute` and read again.
  - id: coordinator
    points: 2
    objective: groups-share
    shows:
      ko: "코디네이터는 그룹의 멤버와 커밋을 관리하는 브로커이고, 그룹 이름에 따라 정해지므로 그룹마다 다를 수 있습니다. `kafka-consumer-groups.sh --group {group} --describe --state`의 COORDINATOR 열에 나옵니다."
      en: "The coordinator is the broker that manages a group's members and commits. It depends on the group name, so groups can have different coordinators. See the COORDINATOR column of `kafka-consumer-groups.sh --group {group} --describe --state`."
    after: group
    ask:
      ko: "그룹 `{group}`과 `{sms}`의 **코디네이터**인 브로커 ID를 각각 적으세요. `{sms}` 그룹으로 `{topic}`을 한 번 읽으면 이 그룹도 조회할 수 있습니다."
      en: "Write down the ids of the brokers that **coordinate** the groups `{group}` and `{sms}`. To look up `{sms}`, read `{topic}` once as that group."
    check:
      all:
        - answer-fact: { answer: coordinator, fact: { coordinator: { group: "{group}" } } }
        - answer-fact: { answer: sms-coordinator, fact: { coordinator: { group: "{sms}" } } }
    independent: { when: { group-exists: { group: "{group}" } } }
    hints:
      - when: { not: { group-exists: { group: "{sms}" } } }
        say:
          ko: |
            그룹 `{sms}`가 아직 없습니다. 이 그룹의 이름으로도 `{topic}`을 읽으면 생깁니다.

            다음처럼 읽으세요: `kafka-console-consumer.sh --topic {topic} --group {sms} --from-beginning`
          en: |
            Group `{sms}` does not exist yet. It is created when you read `{topic}` with that group name.

            Read it like this: `kafka-console-consumer.sh --topic {topic} --group {sms} --from-beginning`
      - when: { any: [ { answer-given: { answer: coordinator } }, { answer-given: { answer: sms-coordinator } } ] }
        say:
          ko: "둘 중 맞지 않는 값이 있습니다. 코디네이터는 활성 컨트롤러도, `{topic}`의 리더도 아닙니다. 그룹 이름으로 정해지는 `__consumer_offsets` 파티션의 리더이므로 그룹마다 다를 수 있습니다. 그룹의 **상태**를 자세히 보세요."
          en: "At least one of the two answers is wrong. A coordinator is neither the active controller nor a leader of `{topic}`. It is the leader of the `__consumer_offsets` partition that the group name maps to, so it can differ between groups. Describe the **state** of the groups."
      - say:
          ko: |
            코디네이터는 그룹의 멤버와 커밋을 맡는 브로커입니다. 그룹마다 다를 수 있습니다.

            `kafka-consumer-groups.sh`로 그룹의 **상태**를 보면 코디네이터가 함께 나옵니다.

            `kafka-consumer-groups.sh --describe --state --group {group}`을 실행하고, 그룹 `{sms}`도 같은 방법으로 보세요.
          en: |
            The coordinator is the broker that manages a group's members and commits. Groups can have different coordinators.

            When `kafka-consumer-groups.sh` describes the **state** of a group, it shows the coordinator.

            Run `kafka-consumer-groups.sh --describe --state --group {group}`, then do the same for `{sms}`.
solution:
  - consume: { topic: "{topic}", group: "{group}", commit: auto }
  - consume: { topic: "{topic}", group: "{sms}", commit: auto }
  - answer: { answer: cluster, fact: cluster-id }
  - answer: { answer: controller, fact: active-controller }
  - answer: { answer: epoch, fact: quorum-epoch }
  - answer: { answer: leader, fact: { partition-leader: { topic: "{topic}" } } }
  - answer: { answer: coordinator, fact: { coordinator: { group: "{group}" } } }
  - answer: { answer: sms-coordinator, fact: { coordinator: { group: "{sms}" } } }
  - answer: { answer: broken, value: "{broken}" }
right:
  - name: one-broker-stopped-on-the-way
    does:
      - answer: { answer: leader, fact: { partition-leader: { topic: "{topic}" } } }
      - consume: { topic: "{topic}", group: "{group}", commit: manual }
      - stop-broker: { partition-leader: { topic: "{topic}", partition: 0 } }
      - answer: { answer: cluster, fact: cluster-id }
      - answer: { answer: controller, fact: active-controller }
      - answer: { answer: epoch, fact: quorum-epoch }
      - answer: { answer: leader, fact: { partition-leader: { topic: "{topic}" } } }
      - answer: { answer: coordinator, fact: { coordinator: { group: "{group}" } } }
      - answer: { answer: sms-coordinator, fact: { coordinator: { group: "{sms}" } } }
      - answer: { answer: broken, value: "{broken}" }
  - name: group-last
    does:
      - answer: { answer: leader, fact: { partition-leader: { topic: "{topic}" } } }
      - answer: { answer: controller, fact: active-controller }
      - answer: { answer: epoch, fact: quorum-epoch }
      - answer: { answer: cluster, fact: cluster-id }
      - consume: { topic: "{topic}", group: "{group}", commit: each }
      - answer: { answer: coordinator, fact: { coordinator: { group: "{group}" } } }
      - answer: { answer: sms-coordinator, fact: { coordinator: { group: "{sms}" } } }
      - answer: { answer: broken, value: "{broken}" }
  - name: consumer-protocol
    does:
      - consume: { topic: "{topic}", group: "{group}", commit: auto, config: { group.protocol: consumer } }
      - answer: { answer: cluster, fact: cluster-id }
      - answer: { answer: controller, fact: active-controller }
      - answer: { answer: epoch, fact: quorum-epoch }
      - answer: { answer: leader, fact: { partition-leader: { topic: "{topic}" } } }
      - answer: { answer: coordinator, fact: { coordinator: { group: "{group}" } } }
      - answer: { answer: sms-coordinator, fact: { coordinator: { group: "{sms}" } } }
      - answer: { answer: broken, value: "{broken}" }
  - name: more-reservations-come-in
    does:
      - produce: { topic: "{topic}", records: 12, value: "reservation-late-{i}" }
      - consume: { topic: "{topic}", group: "{group}", commit: auto }
      - consume: { topic: "{topic}", group: "{sms}", commit: manual }
      - produce: { topic: "{topic}", records: 3, value: "reservation-last-{i}" }
      - answer: { answer: cluster, fact: cluster-id }
      - answer: { answer: controller, fact: active-controller }
      - answer: { answer: epoch, fact: quorum-epoch }
      - answer: { answer: leader, fact: { partition-leader: { topic: "{topic}" } } }
      - answer: { answer: coordinator, fact: { coordinator: { group: "{group}" } } }
      - answer: { answer: sms-coordinator, fact: { coordinator: { group: "{sms}" } } }
      - answer: { answer: broken, value: "{broken}" }
  - name: partitions-taken-by-hand
    # Without a journal, a bare offset from outside the group is the same record as a reset. The task asks for a subscription.
    only: practice
    does:
      - consume: { topic: "{topic}", group: "{group}", partitions: [0, 1, 2, 3, 4, 5], commit: manual }
      - answer: { answer: cluster, fact: cluster-id }
      - answer: { answer: controller, fact: active-controller }
      - answer: { answer: epoch, fact: quorum-epoch }
      - answer: { answer: leader, fact: { partition-leader: { topic: "{topic}" } } }
      - answer: { answer: coordinator, fact: { coordinator: { group: "{group}" } } }
      - answer: { answer: sms-coordinator, fact: { coordinator: { group: "{sms}" } } }
      - answer: { answer: broken, value: "{broken}" }
  - name: mended-answers-and-offsets-gone-back
    does:
      - answer: { answer: controller, fact: active-controller, plus: 1 }
      - answer: { answer: epoch, fact: quorum-epoch }
      - answer: { answer: cluster, fact: { topic-id: { topic: "{topic}" } } }
      - consume: { topic: "{topic}", group: "{group}-test", records: 5, commit: auto }
      - console: kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --max-messages 30
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-earliest --execute
      - answer: { answer: cluster, fact: cluster-id }
      - answer: { answer: controller, fact: active-controller }
      - answer: { answer: epoch, fact: quorum-epoch }
      - answer: { answer: leader, fact: { partition-leader: { topic: "{topic}" } } }
      - answer: { answer: coordinator, fact: { coordinator: { group: "{group}" } } }
      - answer: { answer: sms-coordinator, fact: { coordinator: { group: "{sms}" } } }
      - answer: { answer: broken, value: "{broken}" }
  - name: groups-described-while-a-member-runs
    does:
      - console: kafka-console-consumer.sh --topic {topic} --group {sms} --from-beginning --max-messages 1
      - console: { run: "kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning", background: true }
      - wait: { for: { group-lag: { group: "{group}", topic: "{topic}", equals: 0 } }, at-most: 2m }
      - console: kafka-consumer-groups.sh --describe --state --all-groups
      - answer: { answer: broken, value: "{broken}" }
      - answer: { answer: sms-coordinator, fact: { coordinator: { group: "{sms}" } } }
      - answer: { answer: coordinator, fact: { coordinator: { group: "{group}" } } }
      - answer: { answer: cluster, fact: cluster-id }
      - answer: { answer: epoch, fact: quorum-epoch }
      - answer: { answer: controller, fact: active-controller }
      - answer: { answer: leader, fact: { partition-leader: { topic: "{topic}" } } }
  - name: partitions-taken-by-hand-with-auto-commit
    does:
      - consume: { topic: "{topic}", group: "{group}", partitions: [0, 1, 2, 3, 4, 5], commit: auto }
      - consume: { topic: "{topic}", group: "{sms}", commit: auto }
      - answer: { answer: cluster, fact: cluster-id }
      - answer: { answer: controller, fact: active-controller }
      - answer: { answer: epoch, fact: quorum-epoch }
      - answer: { answer: leader, fact: { partition-leader: { topic: "{topic}" } } }
      - answer: { answer: coordinator, fact: { coordinator: { group: "{group}" } } }
      - answer: { answer: sms-coordinator, fact: { coordinator: { group: "{sms}" } } }
      - answer: { answer: broken, value: "{broken}" }
# Reading as the second group is only a way to find its coordinator.
fine: [ skip-34ae, other-group-34ae, without-commit-34ae, first-record-34ae ]
wrong:
  - name: topic-id-for-cluster-id
    does:
      - consume: { topic: "{topic}", group: "{group}", commit: auto }
      - answer: { answer: broken, value: "{broken}" }
      - answer: { answer: cluster, fact: { topic-id: { topic: "{topic}" } } }
      - answer: { answer: controller, fact: active-controller }
      - answer: { answer: epoch, fact: quorum-epoch }
      - answer: { answer: leader, fact: { partition-leader: { topic: "{topic}" } } }
      - answer: { answer: coordinator, fact: { coordinator: { group: "{group}" } } }
      - answer: { answer: sms-coordinator, fact: { coordinator: { group: "{sms}" } } }
    fails: cluster
    score: [70, 95]
  - name: a-broker-from-metadata-as-controller
    does:
      - consume: { topic: "{topic}", group: "{group}", commit: auto }
      - answer: { answer: broken, value: "{broken}" }
      - answer: { answer: cluster, fact: cluster-id }
      - answer: { answer: controller, fact: active-controller, plus: -1 }
      - answer: { answer: epoch, fact: quorum-epoch }
      - answer: { answer: leader, fact: { partition-leader: { topic: "{topic}" } } }
      - answer: { answer: coordinator, fact: { coordinator: { group: "{group}" } } }
      - answer: { answer: sms-coordinator, fact: { coordinator: { group: "{sms}" } } }
    fails: controller
    score: [65, 95]
  - name: coordinator-of-another-group
    does:
      - consume: { topic: "{topic}", group: "{group}", commit: auto }
      - answer: { answer: broken, value: "{broken}" }
      - answer: { answer: cluster, fact: cluster-id }
      - answer: { answer: controller, fact: active-controller }
      - answer: { answer: epoch, fact: quorum-epoch }
      - answer: { answer: leader, fact: { partition-leader: { topic: "{topic}" } } }
      - answer: { answer: coordinator, fact: { coordinator: { group: "{group}" } }, plus: 1 }
      - answer: { answer: sms-coordinator, fact: { coordinator: { group: "{sms}" } } }
    fails: coordinator
    score: [65, 95]
  - name: no-such-group
    does:
      - consume: { topic: "{topic}", group: "my-{group}", commit: auto }
      - answer: { answer: broken, value: "{broken}" }
      - answer: { answer: cluster, fact: cluster-id }
      - answer: { answer: controller, fact: active-controller }
      - answer: { answer: epoch, fact: quorum-epoch }
      - answer: { answer: leader, fact: { partition-leader: { topic: "{topic}" } } }
      - answer: { answer: coordinator, value: "1" }
      - answer: { answer: sms-coordinator, fact: { coordinator: { group: "{sms}" } } }
    fails: [group, coordinator]
    score: [50, 80]
  - name: epoch-for-the-controller
    does:
      - consume: { topic: "{topic}", group: "{group}", commit: auto }
      - answer: { answer: broken, value: "{broken}" }
      - answer: { answer: cluster, fact: cluster-id }
      - answer: { answer: controller, fact: quorum-epoch, plus: 100 }
      - answer: { answer: epoch, fact: quorum-epoch }
      - answer: { answer: leader, fact: { partition-leader: { topic: "{topic}" } } }
      - answer: { answer: coordinator, fact: { coordinator: { group: "{group}" } } }
      - answer: { answer: sms-coordinator, fact: { coordinator: { group: "{sms}" } } }
    fails: controller
    score: [65, 95]
  - name: leader-that-has-moved
    does:
      - consume: { topic: "{topic}", group: "{group}", commit: auto }
      - answer: { answer: broken, value: "{broken}" }
      - answer: { answer: leader, fact: { partition-leader: { topic: "{topic}" } } }
      - stop-broker: { partition-leader: { topic: "{topic}", partition: 0 } }
    fails: leader
    score: [5, 35]
  - name: nothing-written-down
    does:
      - consume: { topic: "{topic}", group: "{group}", commit: auto }
      - answer: { answer: broken, value: "{broken}" }
    fails: [cluster, controller, leader, coordinator]
    score: [0, 30]
  - name: group-reads-another-topic
    does:
      - create-topic: { topic: reservations, partitions: 3 }
      - produce: { topic: reservations, records: 30 }
      - consume: { topic: reservations, group: "{group}", commit: manual }
      - answer: { answer: coordinator, fact: { coordinator: { group: "{group}" } } }
      - answer: { answer: sms-coordinator, fact: { coordinator: { group: "{sms}" } } }
    fails: [group, coordinator]
    score: [5, 35]
  - name: read-and-never-committed
    does:
      - consume: { topic: "{topic}", group: "{group}", commit: none }
      - answer: { answer: broken, value: "{broken}" }
      - answer: { answer: coordinator, fact: { coordinator: { group: "{group}" } } }
      - answer: { answer: sms-coordinator, fact: { coordinator: { group: "{sms}" } } }
    fails: [group, coordinator]
    score: [20, 50]
  - name: offsets-set-by-a-tool
    does:
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-latest --execute
      - answer: { answer: coordinator, fact: { coordinator: { group: "{group}" } } }
      - answer: { answer: sms-coordinator, fact: { coordinator: { group: "{sms}" } } }
    fails: [group, coordinator]
    score: [10, 40]
  - name: begun-at-the-end
    does:
      - consume: { topic: "{topic}", group: "{group}", from: latest, commit: auto }
      - answer: { answer: coordinator, fact: { coordinator: { group: "{group}" } } }
      - answer: { answer: sms-coordinator, fact: { coordinator: { group: "{sms}" } } }
    fails: [group, coordinator]
    score: [10, 40]
  - name: group-without-its-ending
    does:
      - consume: { topic: "{topic}", group: mailer, commit: manual }
      - answer: { answer: broken, value: "{broken}" }
      - answer: { answer: coordinator, fact: { coordinator: { group: mailer } } }
      - answer: { answer: sms-coordinator, fact: { coordinator: { group: "{sms}" } } }
    fails: [group, coordinator]
    score: [0, 30]
  - name: coordinator-of-before-the-outage
    does:
      - consume: { topic: "{topic}", group: "{group}", commit: manual }
      - answer: { answer: broken, value: "{broken}" }
      - answer: { answer: coordinator, fact: { coordinator: { group: "{group}" } } }
      - answer: { answer: sms-coordinator, fact: { coordinator: { group: "{sms}" } } }
      - stop-broker: { coordinator: { group: "{group}" } }
    fails: coordinator
    score: [10, 40]
  - name: controller-guessed-and-found
    # A real cluster that was started just now may be in its first epoch.
    only: practice
    does:
      - answer: { answer: controller, fact: active-controller }
      - answer: { answer: epoch, value: "1" }
    fails: controller
    score: [0, 25]
  - name: one-broker-guessed-for-all-partitions
    does:
      - answer: { answer: leader, value: "2,2,2,2,2,2" }
    fails: leader
    score: [0, 10]
  - name: one-coordinator-right-and-the-other-guessed
    does:
      - consume: { topic: "{topic}", group: "{group}", commit: auto }
      - answer: { answer: broken, value: "{broken}" }
      - answer: { answer: coordinator, fact: { coordinator: { group: "{group}" } } }
      - answer: { answer: sms-coordinator, fact: { coordinator: { group: "{sms}" } }, plus: 1 }
    fails: coordinator
    score: [10, 40]
  - name: leader-of-partition-one
    does:
      - answer: { answer: leader, fact: { partition-leader: { topic: "{topic}", partition: 1 } } }
    fails: leader
    score: [0, 10]
  - name: a-reservation-for-the-broken-value
    does:
      - consume: { topic: "{topic}", group: "{group}", commit: auto }
      - answer: { answer: broken, value: reservation-7 }
    fails: group
    score: [0, 25]
  - name: value-read-without-the-group-which-a-tool-made
    does:
      - console: kafka-console-consumer.sh --topic {topic} --from-beginning --max-messages 30
      - answer: { answer: broken, value: "{broken}" }
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-latest --execute
      - answer: { answer: coordinator, fact: { coordinator: { group: "{group}" } } }
      - answer: { answer: sms-coordinator, fact: { coordinator: { group: "{sms}" } } }
    fails: [group, coordinator]
    score: [20, 50]
  - name: group-only-reset-to-the-start
    does:
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-earliest --execute
      - answer: { answer: broken, value: "{broken}" }
    fails: group
    score: [0, 25]
  - name: reset-to-the-end-and-a-member-that-finds-nothing
    does:
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-latest --execute
      - console: kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --timeout-ms 6000
      - answer: { answer: broken, value: "{broken}" }
    fails: group
    score: [0, 25]
  - name: reservations-deleted-after-reading
    does:
      - consume: { topic: "{topic}", group: "{group}", commit: auto }
      - consume: { topic: "{topic}", group: "{sms}", commit: auto }
      - file: { path: purge.json, text: '{{"partitions":[{{"topic":"{topic}","partition":0,"offset":-1},{{"topic":"{topic}","partition":1,"offset":-1},{{"topic":"{topic}","partition":2,"offset":-1},{{"topic":"{topic}","partition":3,"offset":-1},{{"topic":"{topic}","partition":4,"offset":-1},{{"topic":"{topic}","partition":5,"offset":-1}]}' }
      - console: kafka-delete-records.sh --offset-json-file purge.json
      - answer: { answer: cluster, fact: cluster-id }
      - answer: { answer: controller, fact: active-controller }
      - answer: { answer: epoch, fact: quorum-epoch }
      - answer: { answer: leader, fact: { partition-leader: { topic: "{topic}" } } }
      - answer: { answer: coordinator, fact: { coordinator: { group: "{group}" } } }
      - answer: { answer: sms-coordinator, fact: { coordinator: { group: "{sms}" } } }
      - answer: { answer: broken, value: "{broken}" }
    fails: group
    score: [35, 60]
