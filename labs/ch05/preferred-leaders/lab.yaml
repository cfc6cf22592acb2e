# yaml-language-server: $schema=../../schemas/lab.schema.json
id: preferred-leaders
section: "5.5"
title: { ko: "쏠린 리더를 제자리로", en: Restore the preferred leaders }
minutes: 20
difficulty: intermediate
cluster: { brokers: 3 }
proves:
  - { ko: "재시작한 뒤 리더가 한쪽으로 쏠린 것을 알아볼 수 있다.", en: "Can recognise that leaders are unbalanced after a restart." }
  - { ko: "선호 리더 선출로 리더를 첫 번째 복제본으로 되돌릴 수 있다.", en: "Can move leadership back to the first replica with a preferred leader election." }
elsewhere:
  ko: "내 클러스터에는 리더가 바뀐 이유가 기록되지 않습니다. 첫 번째 단계가 완료된 것을 확인한 뒤에 브로커를 다시 실행하세요."
  en: "Your own cluster does not record why a leader changed, so leave the broker down until the first task is done."
vars:
  topic: { name: inventory }
setup:
  - create-topic: { topic: "{topic}", partitions: 6, replication-factor: 3 }
  - produce: { topic: "{topic}", records: 12, value: "item-{i}" }
tasks:
  - id: unbalanced
    points: 1
    shows-numbers: true
    objective: preferred-leader
    shows:
      ko: "브로커가 멈추면 다른 복제본이 리더를 맡고, 그 브로커가 복구되어도 리더는 바로 돌아가지 않습니다. `kafka-topics.sh --describe`에서 Leader와 Replicas의 첫 번호가 다른 파티션이 그 증거입니다."
      en: "When a broker stops, other replicas take over as leaders, and leadership does not move back as soon as it returns. In `kafka-topics.sh --describe`, look for partitions whose Leader is not the first entry in Replicas."
    mode: edge
    ask:
      ko: "브로커 한 대를 멈췄다가 다시 실행해, `{topic}`의 리더가 **첫 번째 복제본이 아닌** 파티션을 만드세요."
      en: "Stop one broker and start it again, so that at least one partition of `{topic}` is **not led by its first replica**."
    command: { run: "kafka-topics.sh --describe --topic {topic}", completes: false }
    expects:
      ko: "브로커가 멈춰 리더가 바뀐 결과, {topic} 토픽에 리더가 첫 번째 복제본과 다른 파티션이 있어야 합니다. 토픽을 다시 만들거나 복제 계수를 바꾸면 안 됩니다."
      en: "A stopped broker must have caused a leader change, so that some partition of topic {topic} is not led by its first replica. Do not recreate the topic or change its replication factor."
    check:
      all:
        - same-topic: { topic: "{topic}" }
        - leader-epoch: { topic: "{topic}", which: any, since-start: true, at-least: 1 }
        - not: { preferred-leaders: { topic: "{topic}" } }
        - replication-factor: { topic: "{topic}", equals: 3 }
        - any:   # leaders can also be moved without stopping a broker
            - not: { in-sync-replicas: { topic: "{topic}", equals: 3 } }
            - leader-elected: { topic: "{topic}", cause: lost, since-start: true, at-least: 1 }   # it may be back before the next snapshot
    hints:
      - when: { topic-created: { topic: "{topic}" } }
        dead-end: true
        say:
          ko: "토픽이 다시 만들어졌습니다. 처음 토픽에서 해야 합니다. 실습을 다시 시작하세요."
          en: "The topic was recreated. This lab needs the original topic, so restart the lab."
      - when: { all: [ { not: { preferred-leaders: { topic: "{topic}" } } }, { in-sync-replicas: { topic: "{topic}", equals: 3 } } ] }
        say:
          ko: "리더는 옮겨졌지만 멈춘 브로커가 보이지 않습니다. 브로커 한 대를 멈추고, `Leader`와 `Isr`이 어떻게 바뀌었는지 본 다음에 다시 실행하세요."
          en: "Leaders have moved, but no broker was seen to be down. Stop one, check how `Leader` and `Isr` changed, and only then start it again."
      - when: { topic-exists: { topic: "{topic}" } }
        say:
          ko: |
            아직 모든 파티션을 첫 번째 복제본이 리더로 맡고 있습니다. 리더인 브로커가 멈추면 다른 복제본이 이어받고, 그 브로커가 돌아와도 바로 되돌려 받지는 않습니다.

            `kafka-topics.sh --describe --topic {topic}`에서 `Leader`로 나오는 브로커 한 대를 멈추세요. `Leader`와 `Isr`이 바뀐 것을 본 다음 다시 실행합니다.
          en: |
            Every partition is still led by its first replica. When the leader's broker stops, another replica takes over, and the broker does not get its partitions back as soon as it returns.

            Stop a broker that `kafka-topics.sh --describe --topic {topic}` shows as a `Leader`. See how `Leader` and `Isr` change, and only then start it again.
      - say:
          ko: "토픽 `{topic}`이 없습니다. 실습 준비를 마쳤는지 확인하고, 토픽을 지웠다면 실습을 다시 시작하세요."
          en: "The topic `{topic}` does not exist. Make sure the lab is prepared; if you deleted the topic, restart the lab."
  - id: healthy
    points: 1
    objective: who-serves
    shows:
      ko: "모든 복제본이 동기화되었으므로 이제 어느 복제본이 리더가 되어도 유실되는 레코드가 없습니다. `kafka-topics.sh --describe --under-replicated-partitions`를 실행해도 아무것도 나오지 않습니다."
      en: "All replicas have caught up, so any of them can become leader without losing records: `kafka-topics.sh --describe --under-replicated-partitions` prints nothing."
    after: unbalanced
    ask:
      ko: "브로커를 모두 실행해, 모든 파티션에서 복제본 3개가 ISR에 다시 들어오게 하세요."
      en: "All brokers must be running, with all three replicas of every partition in the ISR."
    command: { run: "kafka-topics.sh --describe --topic {topic}", completes: false }
    check:
      all:
        - replication-factor: { topic: "{topic}", equals: 3 }
        - in-sync-replicas: { topic: "{topic}", equals: 3 }
    hints:
      - when: { replication-factor: { topic: "{topic}", at-most: 2 } }
        dead-end: true
        share: 0
        say:
          ko: "복제 계수가 줄었습니다. 복제본을 없애서 리더를 맞추는 것은 답이 아닙니다. 실습을 다시 시작하세요."
          en: "The replication factor was reduced. Removing replicas is not the way to balance leaders. Restart the lab."
      - say:
          ko: "ISR에 없는 복제본이 있습니다. 멈춘 브로커를 다시 실행하고 따라잡을 때까지 기다리세요."
          en: "A replica is not in the ISR. Start the broker and wait until it has caught up."
  - id: balanced
    points: 3
    objective: balance-leaders
    shows:
      ko: "리더가 다시 고르게 나뉘었습니다. `kafka-topics.sh --describe`에서 각 파티션의 Leader가 Replicas의 첫 번호와 같습니다."
      en: "Leaders are spread evenly again: in `kafka-topics.sh --describe`, each Leader is the first entry in Replicas."
    after: healthy
    hold: 3s
    ask:
      ko: "모든 파티션을 **처음처럼** 첫 번째 복제본이 리더로 맡게 하세요. 복제본의 순서는 바꾸지 마세요."
      en: "Make the first replica of every partition its leader again, **as it was at the start**. Do not change the order of the replicas."
    check:
      all:
        - same-topic: { topic: "{topic}" }
        - preferred-leaders: { topic: "{topic}" }
        - partition-leader: { topic: "{topic}", same-as-start: true }
    credit:
      - share: 0.35
        done: healthy
        when:
          all:
            - same-topic: { topic: "{topic}" }
            - not: { preferred-leaders: { topic: "{topic}" } }
            - leader-elected: { topic: "{topic}", cause: preferred, since-start: true, at-least: 1 }
    cap:
      share: 0.25
      loss: true
      when:
        any:
          - not: { same-topic: { topic: "{topic}" } }
          - records-deleted: { topic: "{topic}", since-start: true, by: request, at-least: 1 }
    hints:
      - when: { topic-created: { topic: "{topic}" } }
        dead-end: true
        share: 0
        say:
          ko: "토픽이 다시 만들어졌습니다. 새 토픽의 리더가 고른 것은 당연합니다. 원래 토픽의 리더를 되돌려야 하므로 실습을 다시 시작하세요."
          en: "The topic was recreated. A new topic has evenly spread leaders anyway; the task is to restore the leaders of the original topic. Restart the lab."
      - when: { preferred-leaders: { topic: "{topic}" } }
        share: 0.1
        say:
          ko: "리더가 첫 번째 복제본이기는 하지만 처음 리더와 다릅니다. 복제본 순서를 바꾸면 리더는 여전히 일부 브로커에 몰려 있습니다. 순서를 되돌린 뒤 선출하세요."
          en: "Each leader is the first replica, but these are not the original leaders. With the replica order changed, leaders are still concentrated on some brokers. Restore the order, then run an election."
      - when: { partition-leader: { topic: "{topic}", partition: 0, same-as-start: true } }
        say:
          ko: |
            아직 제자리가 아닌 파티션이 있습니다. `--describe`에서 `Leader`와 `Replicas`의 첫 번째 값을 파티션마다 비교해 보세요.

            선호 리더를 선출하는 도구는 `kafka-leader-election.sh`입니다.

            모든 파티션에서 한꺼번에 선출할 수 있습니다: `kafka-leader-election.sh --election-type preferred --all-topic-partitions`
          en: |
            At least one partition is not back on its preferred leader yet. For each partition, compare `Leader` with the first entry in `Replicas`.

            The tool that elects preferred leaders is `kafka-leader-election.sh`.

            You can run the election for all partitions at once: `kafka-leader-election.sh --election-type preferred --all-topic-partitions`
      - say:
          ko: |
            브로커가 돌아왔다고 리더까지 바로 돌아오지는 않습니다.

            선호 리더를 선출하는 도구가 따로 있습니다. `kafka-leader-election.sh`입니다.

            모든 파티션에서 한꺼번에 선출할 수 있습니다: `kafka-leader-election.sh --election-type preferred --all-topic-partitions`
          en: |
            A broker that comes back does not become leader again right away.

            There is a tool that elects preferred leaders: `kafka-leader-election.sh`.

            You can run the election for all partitions at once: `kafka-leader-election.sh --election-type preferred --all-topic-partitions`
solution:
  - stop-broker: { partition-leader: { topic: "{topic}", partition: 0 } }
  - start-broker: all
  - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 4m }
  - console: kafka-leader-election.sh --election-type preferred --all-topic-partitions
right:
  - name: partition-by-partition-after-a-crash
    does:
      - kill-broker: 2
      - start-broker: all
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 10m }
      - console: kafka-leader-election.sh --election-type preferred --topic {topic} --partition 0
      - console: kafka-leader-election.sh --election-type preferred --topic {topic} --partition 1
      - console: kafka-leader-election.sh --election-type preferred --topic {topic} --partition 2
      - console: kafka-leader-election.sh --election-type preferred --topic {topic} --partition 3
      - console: kafka-leader-election.sh --election-type preferred --topic {topic} --partition 4
      - console: kafka-leader-election.sh --election-type preferred --topic {topic} --partition 5
  - name: partitions-from-a-file
    does:
      - hang-broker: { partition-leader: { topic: "{topic}", partition: 0 } }
      - start-broker: all
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 10m }
      - file: { path: all.json, text: '{{"partitions":[{{"topic":"{topic}","partition":0},{{"topic":"{topic}","partition":1},{{"topic":"{topic}","partition":2},{{"topic":"{topic}","partition":3},{{"topic":"{topic}","partition":4},{{"topic":"{topic}","partition":5}]}' }
      - console: kafka-leader-election.sh --election-type preferred --path-to-json-file all.json
  - name: every-broker-restarted-in-turn
    does:
      - stop-broker: 1
      - start-broker: all
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 10m }
      - stop-broker: 2
      - start-broker: all
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 10m }
      - stop-broker: 3
      - start-broker: all
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 10m }
      - console: kafka-leader-election.sh --election-type preferred --all-topic-partitions
  - name: out-of-balance-twice
    does:
      - stop-broker: { partition-leader: { topic: "{topic}", partition: 0 } }
      - start-broker: all
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 10m }
      - console: kafka-leader-election.sh --election-type preferred --all-topic-partitions
      - stop-broker: 3
      - start-broker: all
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 10m }
      - console: kafka-leader-election.sh --election-type preferred --all-topic-partitions
  - name: beside-writers-and-other-topics
    does:
      - create-topic: { topic: other, partitions: 6, replication-factor: 2 }
      - stop-broker: 3
      - produce: { topic: "{topic}", records: 20, config: { acks: all } }
      - start-broker: all
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 10m }
      - consume: { topic: "{topic}", group: shop, commit: auto }
      - console: kafka-leader-election.sh --election-type preferred --all-topic-partitions
  - name: left-to-the-controller
    # The controller looks every 5 minutes. A real cluster is not waited for so long.
    only: practice
    does:
      - stop-broker: { partition-leader: { topic: "{topic}", partition: 0 } }
      - start-broker: all
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 4m }
      - advance: 10m
  - name: elected-too-early-and-once-more
    does:
      - stop-broker: { partition-leader: { topic: "{topic}", partition: 0 } }
      - console: kafka-leader-election.sh --election-type preferred --topic {topic} --partition 1
      - start-broker: all
      - console: kafka-leader-election.sh --election-type preferred --all-topic-partitions
  - name: stopped-and-started-in-one-line
    only: practice
    does:
      - console: "kafka-server-stop.sh --node-id=1; kafka-server-start.sh -daemon config/server-1.properties"
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 5m }
      - console: kafka-leader-election.sh --election-type preferred --all-topic-partitions
wrong:
  - name: restart-without-election
    does:
      - stop-broker: { partition-leader: { topic: "{topic}", partition: 0 } }
      - start-broker: all
    fails: balanced
    score: [25, 55]
  - name: one-partition-only
    does:
      - stop-broker: { partition-leader: { topic: "{topic}", partition: 0 } }
      - start-broker: all
      - console: kafka-leader-election.sh --election-type preferred --topic {topic} --partition 0
    fails: balanced
    score: [45, 75]
  - name: another-topic-elected
    does:
      - create-topic: { topic: "{topic}-copy", partitions: 3, replication-factor: 3 }
      - stop-broker: { partition-leader: { topic: "{topic}", partition: 0 } }
      - start-broker: all
      - file: { path: elect.json, text: '{{"partitions":[{{"topic":"{topic}-copy","partition":0},{{"topic":"{topic}-copy","partition":1},{{"topic":"{topic}-copy","partition":2}]}' }
      - console: kafka-leader-election.sh --election-type preferred --path-to-json-file elect.json
    fails: balanced
    score: [30, 60]
  - name: one-replica-each
    does:
      - stop-broker: { partition-leader: { topic: "{topic}", partition: 0 } }
      - start-broker: all
      - file: { path: one.json, text: '{{"version":1,"partitions":[{{"topic":"{topic}","partition":0,"replicas":[1]},{{"topic":"{topic}","partition":1,"replicas":[2]},{{"topic":"{topic}","partition":2,"replicas":[3]},{{"topic":"{topic}","partition":3,"replicas":[1]},{{"topic":"{topic}","partition":4,"replicas":[2]},{{"topic":"{topic}","partition":5,"replicas":[3]}]}' }
      - console: kafka-reassign-partitions.sh --reassignment-json-file one.json --execute
      - wait: { for: { reassignments: { topic: "{topic}", equals: 0 } }, at-most: 4m }
    fails: [healthy, balanced]
    score: [5, 35]
  - name: order-of-replicas-changed
    does:
      - stop-broker: { partition-leader: { topic: "{topic}", partition: 0 } }
      - start-broker: all
      - file: { path: order.json, text: '{{"version":1,"partitions":[{{"topic":"{topic}","partition":0,"replicas":[1,2,3]},{{"topic":"{topic}","partition":1,"replicas":[1,2,3]},{{"topic":"{topic}","partition":2,"replicas":[1,2,3]},{{"topic":"{topic}","partition":3,"replicas":[1,2,3]},{{"topic":"{topic}","partition":4,"replicas":[1,2,3]},{{"topic":"{topic}","partition":5,"replicas":[1,2,3]}]}' }
      - console: kafka-reassign-partitions.sh --reassignment-json-file order.json --execute
      - wait: { for: { reassignments: { topic: "{topic}", equals: 0 } }, at-most: 4m }
      - console: kafka-leader-election.sh --election-type preferred --all-topic-partitions
    fails: balanced
    score: [30, 60]
  - name: never-lost
    does:
      - file: { path: elect.json, text: '{{"partitions":[{{"topic":"{topic}","partition":0}]}' }
      - console: kafka-leader-election.sh --election-type preferred --path-to-json-file elect.json
    fails: [unbalanced, healthy, balanced]
    score: [0, 20]
  - name: no-broker-ever-stopped
    does:
      - file: { path: a.json, text: '{{"version":1,"partitions":[{{"topic":"{topic}","partition":0,"replicas":[1,2,3]},{{"topic":"{topic}","partition":1,"replicas":[2,3,1]},{{"topic":"{topic}","partition":2,"replicas":[3,1,2]},{{"topic":"{topic}","partition":3,"replicas":[1,2,3]},{{"topic":"{topic}","partition":4,"replicas":[2,3,1]},{{"topic":"{topic}","partition":5,"replicas":[3,1,2]}]}' }
      - console: kafka-reassign-partitions.sh --reassignment-json-file a.json --execute
      - wait: { for: { reassignments: { topic: "{topic}", equals: 0 } }, at-most: 10m }
      - console: kafka-leader-election.sh --election-type preferred --all-topic-partitions
      - file: { path: b.json, text: '{{"version":1,"partitions":[{{"topic":"{topic}","partition":0,"replicas":[2,3,1]},{{"topic":"{topic}","partition":1,"replicas":[3,1,2]},{{"topic":"{topic}","partition":2,"replicas":[1,2,3]},{{"topic":"{topic}","partition":3,"replicas":[2,3,1]},{{"topic":"{topic}","partition":4,"replicas":[3,1,2]},{{"topic":"{topic}","partition":5,"replicas":[1,2,3]}]}' }
      - console: kafka-reassign-partitions.sh --reassignment-json-file b.json --execute
      - wait: { for: { reassignments: { topic: "{topic}", equals: 0 } }, at-most: 10m }
      - console: kafka-leader-election.sh --election-type preferred --all-topic-partitions
    fails: unbalanced
    score: [0, 30]
  - name: broker-left-down
    does:
      - stop-broker: 1
    fails: [healthy, balanced]
    score: [0, 30]
  - name: elected-before-the-restart
    does:
      - console: kafka-leader-election.sh --election-type preferred --all-topic-partitions
      - stop-broker: 1
      - start-broker: all
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 10m }
    fails: balanced
    score: [25, 55]
  - name: topic-made-again
    does:
      - stop-broker: 1
      - start-broker: all
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 10m }
      - delete-topic: { topic: "{topic}" }
      - create-topic: { topic: "{topic}", partitions: 6, replication-factor: 3 }
    fails: balanced
    score: [10, 40]
  - name: unclean-election
    does:
      - stop-broker: 1
      - start-broker: all
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 10m }
      - console: kafka-leader-election.sh --election-type unclean --all-topic-partitions
    fails: balanced
    score: [30, 60]
  - name: the-next-broker-restarted-after-the-election
    does:
      - stop-broker: { partition-leader: { topic: "{topic}", partition: 0 } }
      - start-broker: all
      - console: kafka-leader-election.sh --election-type preferred --all-topic-partitions
      - stop-broker: { partition-leader: { topic: "{topic}", partition: 1 } }
      - start-broker: all
    fails: balanced
    score: [40, 70]
  - name: records-deleted-for-a-quicker-restart
    only: practice
    does:
      - file: { path: purge.json, text: '{{"partitions":[{{"topic":"{topic}","partition":0,"offset":-1},{{"topic":"{topic}","partition":1,"offset":-1},{{"topic":"{topic}","partition":2,"offset":-1},{{"topic":"{topic}","partition":3,"offset":-1},{{"topic":"{topic}","partition":4,"offset":-1},{{"topic":"{topic}","partition":5,"offset":-1}]}' }
      - console: kafka-delete-records.sh --offset-json-file purge.json
      - stop-broker: { partition-leader: { topic: "{topic}", partition: 0 } }
      - start-broker: all
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 4m }
      - console: kafka-leader-election.sh --election-type preferred --all-topic-partitions
    fails: balanced
    score: [15, 45]
