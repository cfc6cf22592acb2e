# yaml-language-server: $schema=../../schemas/lab.schema.json
id: lose-a-leader
section: "5.7"
title: { ko: "리더 브로커 장애 실험하기", en: Lose a leader }
minutes: 20
difficulty: intermediate
cluster: { brokers: 3 }
proves:
  - { ko: "브로커가 멈추면 ISR에 있던 팔로워가 리더를 이어받는다는 것을 직접 확인할 수 있다.", en: "Can show that a follower in the ISR takes over when a broker stops." }
  - { ko: "멈춘 브로커가 돌아와 ISR에 다시 들어오는 것을 확인할 수 있다.", en: "Can show that a restarted broker rejoins the ISR." }
elsewhere:
  ko: "내 클러스터에서는 리더가 왜 바뀌었는지 보이지 않습니다. 그래서 리더가 바뀌고 ISR이 줄었는지로 채점합니다."
  en: "Your own cluster does not show why a leader changed, so grading checks for a new leader and a smaller ISR."
vars:
  topic: { name: deliveries }
answers:
  # Only a few lists of leaders are possible. The topic id is in the same output, and cannot be guessed.
  - id: leader
    kind: text
    ask: { ko: "장애 조치가 끝난 뒤 `{topic}`의 리더 브로커 ID를 파티션 0부터 차례로 적으면 무엇인가요? (예: `1,2,3,…`)", en: "Which brokers lead the partitions of `{topic}` after the failover, in order from partition 0? (for example `1,2,3,…`)" }
  - id: topic-id
    kind: text
    ask: { ko: "같은 출력에 나온 `{topic}`의 `TopicId`는 무엇인가요?", en: "What is the `TopicId` of `{topic}` in the same output?" }
setup:
  - create-topic: { topic: "{topic}", partitions: 6, replication-factor: 3 }
  - produce: { topic: "{topic}", records: 30, partition: 0, value: "delivery-{i}" }
tasks:
  - id: lost
    points: 3
    shows-numbers: true
    objective: next-leader
    shows:
      ko: "리더가 사라지면 ISR에 있던 복제본이 이어받습니다. `kafka-topics.sh --describe`에서 파티션 0의 Isr이 둘로 줄고, Leader가 다른 번호로 바뀌었습니다."
      en: "When a leader goes down, a replica in the ISR takes over. In `kafka-topics.sh --describe`, the Isr of partition 0 has shrunk to two, and its Leader is another broker."
    mode: edge
    ask:
      ko: "`{topic}` **파티션 0의 리더인 브로커**를 멈춰, 다른 브로커가 리더를 이어받게 하세요. ISR은 3에서 2로 줄어야 합니다."
      en: "Stop the broker that **leads partition 0** of `{topic}`, so that another one takes over. The ISR must go from 3 to 2."
    command: { run: "kafka-topics.sh --describe --topic {topic}", completes: false }
    expects:
      ko: "{topic}-0 파티션의 리더였던 브로커가 멈추고, 다른 브로커가 리더를 이어받아야 합니다. 리더만 옮기는 것은 인정되지 않습니다."
      en: "The broker that led partition {topic}-0 must be stopped, and another must take over. Moving the leadership alone does not count."
    check:
      all:
        - same-topic: { topic: "{topic}" }
        - replication-factor: { topic: "{topic}", partition: 0, equals: 3 }
        - any:
            - all:
                - partition-leader: { topic: "{topic}", partition: 0, exists: true, same-as-start: false }
                - leader-epoch: { topic: "{topic}", partition: 0, since-start: true, at-least: 1 }
                - leader-elected: { topic: "{topic}", partition: 0, cause: lost, since-start: true, at-least: 1, if-known: true }   # a tool can move it, too
                - in-sync-replicas: { topic: "{topic}", partition: 0, equals: 2 }
                - offline-replicas: { topic: "{topic}", partition: 0, equals: 1 }   # one that a reassignment still adds is not in the ISR either
            # The broker may be back before the next snapshot.
            - leader-elected: { topic: "{topic}", partition: 0, cause: lost, since-start: true, at-least: 1 }
    credit:
      - share: 0.3
        keep: true
        when:
          all:
            - same-topic: { topic: "{topic}" }
            - replication-factor: { topic: "{topic}", partition: 0, equals: 3 }
            - offline-replicas: { topic: "{topic}", partition: 0, at-least: 1 }
    hints:
      - when: { topic-created: { topic: "{topic}" } }
        dead-end: true
        share: 0
        say:
          ko: "`{topic}`이 다시 만들어졌습니다. 원래 토픽의 리더를 멈춰야 합니다. 실습을 다시 시작하세요."
          en: "`{topic}` was recreated. The failover must happen on the original topic, so restart the lab."
      - when: { replication-factor: { topic: "{topic}", partition: 0, at-most: 2 } }
        share: 0
        say:
          ko: "복제본을 줄여서 ISR이 작아졌습니다. 복제 계수는 3으로 두고 브로커를 멈춰야 합니다."
          en: "The ISR is small because a replica was removed. Leave the replication factor at 3 and stop a broker."
      - when: { all: [ { in-sync-replicas: { topic: "{topic}", partition: 0, equals: 2 } }, { partition-leader: { topic: "{topic}", partition: 0, same-as-start: true } } ] }
        say:
          ko: "ISR은 줄었지만 리더가 그대로입니다. 멈춘 것은 팔로워입니다. 다시 켜고, `Leader` 열에 있는 브로커를 멈추세요."
          en: "The ISR shrank, but the leader is the same, so you stopped a follower. Start it again, and stop the broker in the `Leader` column."
      - when: { all: [ { partition-leader: { topic: "{topic}", partition: 0, same-as-start: false } }, { in-sync-replicas: { topic: "{topic}", partition: 0, equals: 3 } } ] }
        share: 0
        say:
          ko: "리더는 바뀌었지만, 리더였던 브로커가 멈춘 것은 확인되지 않았습니다. 재할당이나 리더 선출로 옮긴 것은 인정되지 않습니다. 지금의 리더가 처음 리더와 다르므로, 먼저 처음 상태로 되돌리거나 실습을 다시 시작하세요."
          en: "The leader has changed, but the old leader's broker was never seen to be down. Moving leadership by reassignment or election does not count. Move it back first, or restart the lab."
      - say:
          ko: |
            리더는 파티션마다 다릅니다. 아무 브로커나 고르면 팔로워만 멈추게 될 수도 있습니다.

            파티션 0의 리더가 몇 번 브로커인지 `kafka-topics.sh`로 먼저 확인하세요.

            `kafka-topics.sh --describe --topic {topic}`에서 `Partition: 0` 줄의 `Leader`를 보고, 그 브로커를 멈추세요.
          en: |
            Each partition has its own leader. If you stop a broker at random, you may only lose a follower.

            First, use `kafka-topics.sh` to find out which broker leads partition 0.

            Look at `Leader` on the `Partition: 0` line of `kafka-topics.sh --describe --topic {topic}`, and stop that broker.
  - id: new-leader
    points: 2
    shows-numbers: true
    objective: next-leader
    shows:
      ko: "멈춘 브로커가 리더였던 파티션만 리더가 바뀌었습니다. 새 리더는 ISR에서 뽑혔으므로 확인 응답을 받은 레코드가 모두 남아 있습니다. `kafka-topics.sh --describe`에서 Leader가 Isr에 들어 있는지 보세요."
      en: "Only the partitions that the stopped broker led have new leaders. These came from the ISR, so they have every acknowledged record. In `kafka-topics.sh --describe`, each Leader is also listed under Isr."
    mode: edge
    after: lost
    ask:
      ko: "브로커가 멈춰 있는 동안, 파티션 6개를 이제 **어느 브로커가 리더로 맡는지** 파티션 0부터 차례로 답하세요. 어느 토픽을 조회한 결과인지 알 수 있도록 **토픽 ID**도 함께 적으세요."
      en: "While the broker is down, write down **which broker leads** each of the six partitions now, in order from partition 0. Add the **topic id**, which shows which topic you described."
    command: { run: "kafka-topics.sh --describe --topic {topic}", completes: false }
    expects:
      ko: "{topic}-0 파티션의 원래 리더가 멈춰 있는 동안, 파티션 6개의 현재 리더와 토픽 ID를 맞게 입력해야 합니다."
      en: "While the original leader of partition {topic}-0 is down, you must enter the current leaders of all 6 partitions and the topic id."
    check:
      all:
        - answer-fact: { answer: leader, fact: { partition-leader: { topic: "{topic}" } } }
        - answer-fact: { answer: topic-id, fact: { topic-id: { topic: "{topic}" } } }
        # Whoever loses a second leader may find that the first one has taken over.
        - any:
            - partition-leader: { topic: "{topic}", partition: 0, same-as-start: false }
            - in-sync-replicas: { topic: "{topic}", partition: 0, equals: 2 }
    credit:
      - { share: 0.5, holds: true, keep: true, earned: lost }
    hints:
      - when: { all: [ { partition-leader: { topic: "{topic}", partition: 0, same-as-start: true } }, { in-sync-replicas: { topic: "{topic}", partition: 0, equals: 3 } } ] }
        say:
          ko: "원래 리더가 다시 리더를 맡고 있습니다. 선호 리더로 돌아간 것입니다. 한 번 더 멈춘 뒤 확인하세요."
          en: "The original leader has taken over again, because it is the preferred leader. Stop it once more, and then check."
      - when: { all: [ { answer-given: { answer: leader } }, { not: { answer-given: { answer: topic-id } } } ] }
        say:
          ko: "토픽 ID도 적으세요. 리더를 확인한 출력의 첫 줄에 `TopicId`로 나옵니다."
          en: "Enter the topic id too. It is the `TopicId` in the first line of the output that shows the leaders."
      - when: { answer-given: { answer: leader } }
        say:
          ko: "두 답 가운데 지금 상태와 다른 것이 있습니다. `TopicId`를 그대로 복사하고, 여섯 파티션의 `Leader`를 순서대로 모두 적었는지 확인하세요."
          en: "At least one answer does not match the current state. Copy the `TopicId` exactly, and list the `Leader` of all six partitions in order."
      - say:
          ko: |
            리더가 멈추면 ISR에 남은 복제본 가운데 하나가 새 리더가 됩니다.

            `kafka-topics.sh --describe --topic {topic}`을 다시 실행해 파티션마다 `Leader`를 보세요.
          en: |
            When a partition loses its leader, another replica in the ISR takes over.

            Run `kafka-topics.sh --describe --topic {topic}` again, and check the `Leader` of each partition.
  - id: back
    points: 2
    objective: noticing
    shows:
      ko: "돌아온 브로커는 놓친 레코드를 복사한 뒤 ISR에 다시 들어갑니다. `kafka-topics.sh --describe`의 Isr 열에 번호가 다시 보입니다."
      en: "A broker that comes back copies what it missed, then rejoins the ISR. Its id is back in the Isr column of `kafka-topics.sh --describe`."
    after: lost
    hold: 2s
    ask:
      ko: "멈춘 브로커를 다시 실행해 모든 파티션의 ISR을 3으로 되돌리세요."
      en: "Start the broker again and wait until every partition has 3 replicas in the ISR."
    command: { run: "kafka-topics.sh --describe --topic {topic}", completes: false }
    check:
      in-sync-replicas: { topic: "{topic}", equals: 3 }
    credit:
      - { share: 0.6, holds: true, earned: lost }
    hints:
      - when: { broker-count: { at-least: 3 } }
        say:
          ko: "브로커는 돌아왔고 복제본이 리더를 따라잡는 중입니다. 따라잡으면 ISR에 다시 들어옵니다."
          en: "The broker is back and its replicas are catching up. They will rejoin the ISR when they are in sync."
      - say:
          ko: "아직 멈춘 브로커가 있습니다. 같은 설정과 같은 데이터로 다시 실행하세요."
          en: "A broker is still down. Start it with the same configuration and data."
  - id: nothing-lost
    points: 1
    objective: what-clients-see
    shows:
      ko: "브로커 한 대가 꺼져도 레코드는 사라지지 않았습니다. `kafka-console-consumer.sh --topic {topic} --partition 0 --offset earliest`로 읽으면 30건이 그대로 나옵니다."
      en: "One broker went down, but no records were lost: `kafka-console-consumer.sh --topic {topic} --partition 0 --offset earliest` still prints all 30."
    after: lost
    ask:
      ko: "파티션 0의 레코드 30건은 하나도 유실되지 않아야 합니다."
      en: "Do not lose any of the 30 records in partition 0."
    expects:
      ko: "{topic}-0 파티션에 처음부터 있던 레코드 30개가 모두 남아 있어야 합니다."
      en: "Partition {topic}-0 must still hold all of its 30 original records."
    check:
      all:
        - same-topic: { topic: "{topic}" }
        - earliest-offset: { topic: "{topic}", partition: 0, equals: 0 }
        - record-count: { topic: "{topic}", partition: 0, value: { contains: delivery- }, at-least: 30 }
    credit:
      - { share: 0.6, holds: true, earned: lost }
    cap:
      share: 0.5
      loss: true
      when:
        any:
          - not: { same-topic: { topic: "{topic}" } }
          - earliest-offset: { topic: "{topic}", partition: 0, at-least: 1 }
    hints:
      - when: { topic-created: { topic: "{topic}" } }
        dead-end: true
        say:
          ko: "토픽이 다시 만들어져 처음 레코드가 사라졌습니다. 실습을 다시 시작하세요."
          en: "The topic was recreated and the original records are gone. Restart the lab."
      - when: { earliest-offset: { topic: "{topic}", partition: 0, at-least: 1 } }
        dead-end: true
        say:
          ko: "파티션 0의 앞쪽 레코드가 지워졌습니다. 같은 값을 다시 써도 처음 레코드는 돌아오지 않습니다. 실습을 다시 시작하세요."
          en: "Records were deleted from the start of partition 0. Writing the same values again does not bring them back. Restart the lab."
      - say:
          ko: "처음 레코드 30건이 보이지 않습니다. 실습 준비를 마쳤는지 확인하고, 레코드를 지웠다면 실습을 다시 시작하세요."
          en: "The 30 original records are missing. Make sure the lab is prepared; if you deleted records, restart the lab."
solution:
  - stop-broker: { partition-leader: { topic: "{topic}", partition: 0 } }
  - wait: { for: { in-sync-replicas: { topic: "{topic}", partition: 0, equals: 2 } }, at-most: 5m }
  - answer: { answer: topic-id, fact: { topic-id: { topic: "{topic}" } } }
  - answer: { answer: leader, fact: { partition-leader: { topic: "{topic}" } } }
  - start-broker: all
  - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 10m }
right:
  - name: a-crash
    does:
      - kill-broker: { partition-leader: { topic: "{topic}", partition: 0 } }
      - answer: { answer: topic-id, fact: { topic-id: { topic: "{topic}" } } }
      - answer: { answer: leader, fact: { partition-leader: { topic: "{topic}" } } }
      - start-broker: all
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 10m }
  - name: a-hung-broker
    does:
      - hang-broker: { partition-leader: { topic: "{topic}", partition: 0 } }
      - answer: { answer: topic-id, fact: { topic-id: { topic: "{topic}" } } }
      - answer: { answer: leader, fact: { partition-leader: { topic: "{topic}" } } }
      - start-broker: all
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 10m }
  - name: a-follower-first
    does:
      - stop-broker: { partition-leader: { topic: "{topic}", partition: 1 } }
      - start-broker: all
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 10m }
      - stop-broker: { partition-leader: { topic: "{topic}", partition: 0 } }
      - answer: { answer: topic-id, fact: { topic-id: { topic: "{topic}" } } }
      - answer: { answer: leader, fact: { partition-leader: { topic: "{topic}" } } }
      - start-broker: all
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 10m }
  - name: lost-twice-and-answered-the-second-time
    does:
      - stop-broker: { partition-leader: { topic: "{topic}", partition: 0 } }
      - start-broker: all
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 10m }
      - stop-broker: { partition-leader: { topic: "{topic}", partition: 0 } }
      - answer: { answer: topic-id, fact: { topic-id: { topic: "{topic}" } } }
      - answer: { answer: leader, fact: { partition-leader: { topic: "{topic}" } } }
      - start-broker: all
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 10m }
  - name: written-during-the-outage
    does:
      - produce: { topic: "{topic}", records: 5, partition: 0, value: "more-{i}" }
      - stop-broker: { partition-leader: { topic: "{topic}", partition: 0 } }
      - produce: { topic: "{topic}", records: 20, value: "late-{i}", config: { acks: all } }
      - consume: { topic: "{topic}", group: tracking, commit: auto }
      - answer: { answer: topic-id, fact: { topic-id: { topic: "{topic}" } } }
      - answer: { answer: leader, fact: { partition-leader: { topic: "{topic}" } } }
      - start-broker: all
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 10m }
  - name: answer-mended
    does:
      - stop-broker: { partition-leader: { topic: "{topic}", partition: 0 } }
      - answer: { answer: topic-id, fact: { topic-id: { topic: "{topic}" } } }
      - answer: { answer: leader, fact: { partition-leader: { topic: "{topic}", partition: 0 } } }
      - answer: { answer: leader, fact: { partition-leader: { topic: "{topic}" } } }
      - start-broker: all
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 10m }
  - name: leaders-brought-home-afterwards
    does:
      - stop-broker: { partition-leader: { topic: "{topic}", partition: 0 } }
      - answer: { answer: topic-id, fact: { topic-id: { topic: "{topic}" } } }
      - answer: { answer: leader, fact: { partition-leader: { topic: "{topic}" } } }
      - start-broker: all
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 10m }
      - console: kafka-leader-election.sh --election-type preferred --all-topic-partitions
wrong:
  - name: leader-moved-by-reassignment
    does:
      - file: { path: first.json, text: '{{"version":1,"partitions":[{{"topic":"{topic}","partition":0,"replicas":[1,2,3]}]}' }
      - console: kafka-reassign-partitions.sh --reassignment-json-file first.json --execute
      - wait: { for: { reassignments: { topic: "{topic}", equals: 0 } }, at-most: 5m }
      - console: kafka-leader-election.sh --election-type preferred --topic {topic} --partition 0
      - file: { path: second.json, text: '{{"version":1,"partitions":[{{"topic":"{topic}","partition":0,"replicas":[2,3,1]}]}' }
      - console: kafka-reassign-partitions.sh --reassignment-json-file second.json --execute
      - wait: { for: { reassignments: { topic: "{topic}", equals: 0 } }, at-most: 5m }
      - console: kafka-leader-election.sh --election-type preferred --topic {topic} --partition 0
    fails: [lost, new-leader, back]
    score: [0, 25]
  - name: follower-stopped
    does:
      - stop-broker: { partition-leader: { topic: "{topic}", partition: 1 } }
      - wait: { for: { in-sync-replicas: { topic: "{topic}", partition: 0, equals: 2 } }, at-most: 5m }
      - answer: { answer: topic-id, fact: { topic-id: { topic: "{topic}" } } }
      - answer: { answer: leader, fact: { partition-leader: { topic: "{topic}" } } }
      - start-broker: all
    fails: [lost, new-leader, back]
    score: [30, 60]
  - name: topic-made-again
    does:
      - delete-topic: { topic: "{topic}" }
      - create-topic: { topic: "{topic}", partitions: 3, replication-factor: 3 }
      - produce: { topic: "{topic}", records: 30, partition: 0, value: "delivery-{i}" }
      - stop-broker: { partition-leader: { topic: "{topic}", partition: 0 } }
      - start-broker: all
    fails: [lost, nothing-lost]
    score: [0, 30]
  - name: not-brought-back
    does:
      - stop-broker: { partition-leader: { topic: "{topic}", partition: 0 } }
      - wait: { for: { in-sync-replicas: { topic: "{topic}", partition: 0, equals: 2 } }, at-most: 5m }
      - answer: { answer: topic-id, fact: { topic-id: { topic: "{topic}" } } }
      - answer: { answer: leader, fact: { partition-leader: { topic: "{topic}" } } }
    fails: back
    score: [60, 90]
  - name: old-leader-answered
    does:
      - answer: { answer: topic-id, fact: { topic-id: { topic: "{topic}" } } }
      - answer: { answer: leader, fact: { partition-leader: { topic: "{topic}" } } }
      - kill-broker: { partition-leader: { topic: "{topic}", partition: 0 } }
      - wait: { for: { in-sync-replicas: { topic: "{topic}", partition: 0, equals: 2 } }, at-most: 5m }
      - start-broker: all
    fails: new-leader
    score: [60, 90]
  - name: leader-removed-by-a-reassignment
    does:
      - file: { path: a.json, text: '{{"version":1,"partitions":[{{"topic":"{topic}","partition":0,"replicas":[1,2]}]}' }
      - console: kafka-reassign-partitions.sh --reassignment-json-file a.json --execute
      - wait: { for: { reassignments: { topic: "{topic}", equals: 0 } }, at-most: 10m }
      - file: { path: b.json, text: '{{"version":1,"partitions":[{{"topic":"{topic}","partition":0,"replicas":[2,3]}]}' }
      - console: kafka-reassign-partitions.sh --reassignment-json-file b.json --execute
      - wait: { for: { reassignments: { topic: "{topic}", equals: 0 } }, at-most: 10m }
      - file: { path: c.json, text: '{{"version":1,"partitions":[{{"topic":"{topic}","partition":0,"replicas":[3,1]}]}' }
      - console: kafka-reassign-partitions.sh --reassignment-json-file c.json --execute
      - wait: { for: { reassignments: { topic: "{topic}", equals: 0 } }, at-most: 10m }
      - answer: { answer: topic-id, fact: { topic-id: { topic: "{topic}" } } }
      - answer: { answer: leader, fact: { partition-leader: { topic: "{topic}" } } }
      - file: { path: d.json, text: '{{"version":1,"partitions":[{{"topic":"{topic}","partition":0,"replicas":[3,1,2]}]}' }
      - console: kafka-reassign-partitions.sh --reassignment-json-file d.json --execute
      - wait: { for: { reassignments: { topic: "{topic}", equals: 0 } }, at-most: 10m }
    fails: [lost, new-leader]
    score: [0, 30]
  - name: both-followers-stopped
    does:
      - stop-broker: { partition-leader: { topic: "{topic}", partition: 1 } }
      - stop-broker: { partition-leader: { topic: "{topic}", partition: 2 } }
      - answer: { answer: topic-id, fact: { topic-id: { topic: "{topic}" } } }
      - answer: { answer: leader, fact: { partition-leader: { topic: "{topic}" } } }
    fails: [lost, new-leader, back]
    score: [5, 35]
  - name: records-deleted-and-written-again
    does:
      - file: { path: old.json, text: '{{"version":1,"partitions":[{{"topic":"{topic}","partition":0,"offset":-1}]}' }
      - console: kafka-delete-records.sh --offset-json-file old.json
      - produce: { topic: "{topic}", records: 30, partition: 0, value: "delivery-{i}" }
      - stop-broker: { partition-leader: { topic: "{topic}", partition: 0 } }
      - answer: { answer: topic-id, fact: { topic-id: { topic: "{topic}" } } }
      - answer: { answer: leader, fact: { partition-leader: { topic: "{topic}" } } }
      - start-broker: all
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 10m }
    fails: nothing-lost
    score: [35, 65]
  - name: nothing-answered
    does:
      - stop-broker: { partition-leader: { topic: "{topic}", partition: 0 } }
      - start-broker: all
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 10m }
    fails: new-leader
    score: [60, 90]
  - name: one-of-the-two-that-are-left-guessed
    does:
      - kill-broker: { partition-leader: { topic: "{topic}", partition: 0 } }
      - answer: { answer: topic-id, fact: { topic-id: { topic: "{topic}" } } }
      - answer: { answer: leader, value: "2,2,2,2,2,2" }
      - start-broker: all
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 10m }
    fails: new-leader
    score: [60, 90]
  - name: leader-of-partition-0-alone
    does:
      - stop-broker: { partition-leader: { topic: "{topic}", partition: 0 } }
      - answer: { answer: topic-id, fact: { topic-id: { topic: "{topic}" } } }
      - answer: { answer: leader, fact: { partition-leader: { topic: "{topic}", partition: 0 } } }
      - start-broker: all
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 10m }
    fails: new-leader
    score: [65, 95]
  - name: leader-moved-by-a-tool-and-a-follower-stopped
    # Whoever led at the start, in one of the two outages it is another. Only a practice cluster can tell why.
    only: practice
    does:
      - file: { path: first.json, text: '{{"version":1,"partitions":[{{"topic":"{topic}","partition":0,"replicas":[1,2,3]}]}' }
      - console: kafka-reassign-partitions.sh --reassignment-json-file first.json --execute
      - wait: { for: { reassignments: { topic: "{topic}", equals: 0 } }, at-most: 5m }
      - console: kafka-leader-election.sh --election-type preferred --topic {topic} --partition 0
      - stop-broker: 3
      - start-broker: all
      - file: { path: second.json, text: '{{"version":1,"partitions":[{{"topic":"{topic}","partition":0,"replicas":[2,3,1]}]}' }
      - console: kafka-reassign-partitions.sh --reassignment-json-file second.json --execute
      - wait: { for: { reassignments: { topic: "{topic}", equals: 0 } }, at-most: 5m }
      - console: kafka-leader-election.sh --election-type preferred --topic {topic} --partition 0
      - stop-broker: 3
      - answer: { answer: topic-id, fact: { topic-id: { topic: "{topic}" } } }
      - answer: { answer: leader, fact: { partition-leader: { topic: "{topic}" } } }
      - start-broker: all
    fails: [lost, new-leader]
    score: [25, 55]
  - name: leaders-guessed-correctly-without-describing-the-topic
    does:
      - stop-broker: { partition-leader: { topic: "{topic}", partition: 0 } }
      - answer: { answer: topic-id, value: "{topic}" }
      - answer: { answer: leader, fact: { partition-leader: { topic: "{topic}" } } }
      - advance: 1m
      - start-broker: all
    fails: new-leader
    score: [65, 95]
  - name: restarted-between-two-snapshots-and-nothing-answered
    only: practice
    does:
      - console: "kafka-server-stop.sh --node-id=1; kafka-server-start.sh -daemon config/server-1.properties; kafka-server-stop.sh --node-id=2; kafka-server-start.sh -daemon config/server-2.properties; kafka-server-stop.sh --node-id=3; kafka-server-start.sh -daemon config/server-3.properties"
    fails: new-leader
    score: [55, 85]
  - name: cluster-id-for-the-topic-id
    only: practice
    does:
      - stop-broker: { partition-leader: { topic: "{topic}", partition: 0 } }
      - wait: { for: { in-sync-replicas: { topic: "{topic}", partition: 0, equals: 2 } }, at-most: 5m }
      - answer: { answer: topic-id, fact: cluster-id }
      - answer: { answer: leader, fact: { partition-leader: { topic: "{topic}" } } }
      - start-broker: all
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 10m }
    fails: new-leader
    score: [70, 95]
