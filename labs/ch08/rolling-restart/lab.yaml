# yaml-language-server: $schema=../../schemas/lab.schema.json
id: rolling-restart
section: "8.5"
title: { ko: "한 대씩 재시작하기", en: Restart one by one }
minutes: 30
difficulty: advanced
cluster: { brokers: 3, catch-up: 20s }
proves:
  - { ko: "서비스를 멈추지 않고 브로커를 한 대씩 재시작할 수 있다.", en: "Can restart brokers one by one without stopping the service." }
  - { ko: "다음 브로커로 넘어가기 전에 ISR이 돌아왔는지 확인할 수 있다.", en: "Can check that the ISR has recovered before moving on to the next broker." }
elsewhere:
  ko: "내 클러스터에서는 브로커가 종료된 것과 응답이 끊긴 것을 구분할 수 없습니다. 그래서 클러스터에서 빠진 것이 확인되면 멈춘 것으로 채점합니다. 브로커 번호는 1, 2, 3이어야 합니다."
  en: "On your own cluster, a stopped broker looks the same as an unreachable one, so a broker that is seen to drop out counts as stopped. The brokers must be numbered 1, 2 and 3."
vars:
  topic: { name: events }
  word: { name: event }
setup:
  - create-topic: { topic: "{topic}", partitions: 3, replication-factor: 3, config: { min.insync.replicas: 2 } }
tasks:
  - id: safe
    points: 3
    shows-numbers: true
    objective: shut-down-order
    shows:
      ko: "한 번에 한 대만 멈췄기 때문에 ISR이 2 아래로 내려가지 않았고, `acks=all` 쓰기도 끊기지 않았습니다. 재시작하는 동안 `kafka-topics.sh --describe --under-min-isr-partitions`를 실행하면 아무것도 나오지 않습니다."
      en: "Only one broker was down at a time, so the ISR never dropped below 2 and writes with `acks=all` kept succeeding. During a restart like this, `kafka-topics.sh --describe --under-min-isr-partitions` prints nothing."
    mode: always
    ask:
      ko: "재시작하는 내내 브로커는 **한 번에 한 대만** 멈추고, `{topic}`의 ISR은 **2 아래로 내려가지 않게** 하세요."
      en: "Throughout the restart, have at most **one broker down at a time**, and **never let the ISR drop below 2** for `{topic}`."
    expects:
      ko: "재시작하는 내내 브로커가 2대 이상 실행 중이고, {topic} 토픽의 파티션마다 복제본 3개 중 2개 이상이 ISR에 있어야 합니다."
      en: "Throughout the restart, at least 2 brokers must be running, and each partition of {topic} must have at least 2 of its 3 replicas in the ISR."
    check:
      all:
        - broker-count: { at-least: 2 }
        - in-sync-replicas: { topic: "{topic}", at-least: 2 }
        - replication-factor: { topic: "{topic}", equals: 3 }
    credit:
      - { share: 1, done: [broker-1, broker-2, broker-3] }
      - { share: 0.65, done: [broker-1, broker-2] }
      - { share: 0.65, done: [broker-1, broker-3] }
      - { share: 0.65, done: [broker-2, broker-3] }
      - { share: 0.3, done: down }
    cap: { share: 0.6 }
    hints:
      - say:
          ko: "두 대 이상이 함께 멈췄거나, 돌아온 브로커가 ISR에 들어오기 전에 다음 브로커를 멈췄습니다. 이 단계는 되돌릴 수 없으니 실습을 다시 시작하세요."
          en: "Two brokers were down at once, or you stopped the next one before the previous one had rejoined the ISR. This cannot be undone: restart the lab."
  - id: broker-1
    points: 1
    objective: shut-down-order
    shows:
      ko: "1번 브로커가 멈춘 동안에는 다른 복제본이 리더를 맡았습니다. 다음으로 넘어가기 전에 `kafka-topics.sh --describe`의 Isr에 1번이 돌아왔는지 보세요."
      en: "While broker 1 was down, other replicas took over as leaders. Before you move on, check that 1 is back in the Isr column of `kafka-topics.sh --describe`."
    mode: edge
    ask: { ko: "1번 브로커를 재시작하세요.", en: "Restart broker 1." }
    command: { run: "kafka-topics.sh --describe --topic {topic}", completes: false }
    expects:
      ko: "다른 두 브로커가 실행 중일 때 1번 브로커를 멈췄다가 다시 실행해야 합니다."
      en: "Broker 1 must be stopped and started again while the other two are running."
    check:
      any:
        - all:
            - live-brokers: { exclude: 1, include: [2, 3] }
            - broker-event: { broker: 1, what: [stopped, killed], since-start: true, at-least: 1, if-known: true }
        - all:   # it may be back before the next snapshot
            - broker-event: { broker: 1, what: [stopped, killed], since-start: true, at-least: 1 }
            - live-brokers: { include: 1 }
    hints:
      - say:
          ko: "1번 브로커만 멈춘 상태가 아직 확인되지 않았습니다. 멈춘 것이 화면에 나타난 다음 다시 실행하세요."
          en: "Broker 1 has not yet been seen down on its own. Wait until the page shows it as down before you start it again."
  - id: broker-2
    points: 1
    objective: shut-down-order
    shows:
      ko: "2번 브로커도 서비스를 멈추지 않고 재시작했습니다. `kafka-topics.sh --describe`의 Isr에 2번이 다시 보이면 다음으로 넘어갑니다."
      en: "Broker 2 was also restarted without downtime. Move on once it is back in the Isr column of `kafka-topics.sh --describe`."
    mode: edge
    ask: { ko: "2번 브로커를 재시작하세요.", en: "Restart broker 2." }
    command: { run: "kafka-topics.sh --describe --topic {topic}", completes: false }
    expects:
      ko: "다른 두 브로커가 실행 중일 때 2번 브로커를 멈췄다가 다시 실행해야 합니다."
      en: "Broker 2 must be stopped and started again while the other two are running."
    check:
      any:
        - all:
            - live-brokers: { exclude: 2, include: [1, 3] }
            - broker-event: { broker: 2, what: [stopped, killed], since-start: true, at-least: 1, if-known: true }
        - all:   # it may be back before the next snapshot
            - broker-event: { broker: 2, what: [stopped, killed], since-start: true, at-least: 1 }
            - live-brokers: { include: 2 }
    hints:
      - say:
          ko: "2번 브로커만 멈춘 상태가 아직 확인되지 않았습니다. 멈춘 것이 화면에 나타난 다음 다시 실행하세요."
          en: "Broker 2 has not yet been seen down on its own. Wait until the page shows it as down before you start it again."
  - id: broker-3
    points: 1
    objective: shut-down-order
    shows:
      ko: "3번 브로커도 재시작했습니다. 새 버전이나 설정 파일을 이렇게 한 대씩 적용합니다. `kafka-topics.sh --describe`의 Isr에서 3번이 돌아왔는지 확인하세요."
      en: "Broker 3 was restarted as well. This is how new versions and configuration files are rolled out, one broker at a time. Check that 3 is back in the Isr column of `kafka-topics.sh --describe`."
    mode: edge
    ask: { ko: "3번 브로커를 재시작하세요.", en: "Restart broker 3." }
    command: { run: "kafka-topics.sh --describe --topic {topic}", completes: false }
    expects:
      ko: "다른 두 브로커가 실행 중일 때 3번 브로커를 멈췄다가 다시 실행해야 합니다."
      en: "Broker 3 must be stopped and started again while the other two are running."
    check:
      any:
        - all:
            - live-brokers: { exclude: 3, include: [1, 2] }
            - broker-event: { broker: 3, what: [stopped, killed], since-start: true, at-least: 1, if-known: true }
        - all:   # it may be back before the next snapshot
            - broker-event: { broker: 3, what: [stopped, killed], since-start: true, at-least: 1 }
            - live-brokers: { include: 3 }
    hints:
      - say:
          ko: "3번 브로커만 멈춘 상태가 아직 확인되지 않았습니다. 멈춘 것이 화면에 나타난 다음 다시 실행하세요."
          en: "Broker 3 has not yet been seen down on its own. Wait until the page shows it as down before you start it again."
  - id: down
    points: 1
    shows-numbers: true
    objective: shut-down-order
    shows:
      ko: "한 대가 빠진 동안 나머지 두 대가 모든 파티션의 리더를 맡습니다. `kafka-topics.sh --describe`의 Leader 열에서 확인하세요."
      en: "While one broker is down, the other two lead all partitions: see the Leader column of `kafka-topics.sh --describe`."
    mode: each
    ask: { ko: "브로커 한 대가 멈춘 것을 확인하세요. 이때부터의 쓰기를 다음 단계에서 셉니다.", en: "Confirm that one broker is down. The next task counts the records written from then on." }
    check: { broker-count: { equals: 2 } }
    hints:
      - say: { ko: "아직 브로커 세 대가 모두 실행 중입니다.", en: "All three brokers are still running." }
  - id: written-meanwhile
    points: 2
    shows-numbers: true
    objective: shut-down-order
    shows:
      ko: "브로커가 꺼져 있는 동안에도 레코드가 들어왔습니다. 프로듀서는 새 리더로 옮겨 갔습니다. `kafka-get-offsets.sh --topic {topic}`을 두 번 실행하면 끝 오프셋이 올라가는 것이 보입니다."
      en: "Records kept arriving while a broker was down, because producers switched to the new leader. Run `kafka-get-offsets.sh --topic {topic}` twice to see the end offsets go up."
    mode: edge
    after: down
    ask:
      ko: "브로커가 한 대 멈춰 있는 동안에도 `{topic}`에 새 레코드가 5건 이상 들어오게 하세요."
      en: "Write at least 5 new records to `{topic}` while a broker is down."
    expects:
      ko: "브로커 한 대가 멈춰 있는 동안 {topic} 토픽에 새 레코드가 5개 이상 기록되어야 합니다."
      en: "While one broker is down, topic {topic} must receive at least 5 new records."
    check:
      all:
        - broker-count: { equals: 2 }
        - end-offset: { topic: "{topic}", since: down, at-least: 5 }
    credit:
      - share: 0.4
        keep: true
        done: down
        when:
          all:
            - broker-count: { equals: 2 }
            - end-offset: { topic: "{topic}", since: down, at-least: 1 }
    hints:
      - say:
          ko: "브로커가 멈춘 동안 들어온 레코드가 모자랍니다. 재시작하는 동안 프로듀서를 계속 실행해 두세요."
          en: "Too few records arrived while a broker was down. Keep the producer running during the restarts."
  - id: no-gap
    points: 3
    objective: shut-down-order
    shows:
      ko: "서른 개가 모두 남아 있습니다. 재시작하면서 잃은 레코드가 없습니다. `kafka-console-consumer.sh --topic {topic} --from-beginning`으로 세어 보세요."
      en: "All thirty are there, so nothing was lost in the restarts. Count them with `kafka-console-consumer.sh --topic {topic} --from-beginning`."
    ask:
      ko: "`{word}-1`부터 `{word}-30`까지 서른 개의 값이 빠짐없이 `{topic}`에 있게 하세요."
      en: "`{topic}` must hold all thirty values from `{word}-1` to `{word}-30`."
    check:
      value-sequence: { topic: "{topic}", pattern: "{word}-#", from: 1, to: 30 }
    credit:
      - share: 0.45
        when: { record-count: { topic: "{topic}", value: { contains: "{word}-" }, at-least: 25 } }
    hints:
      - when: { all: [ { record-count: { topic: "{topic}", key: { contains: "{word}-" }, at-least: 1 } }, { record-count: { topic: "{topic}", value: { contains: "{word}-" }, equals: 0 } } ] }
        share: 0.3
        say:
          ko: "번호가 값이 아니라 레코드의 **키**에 들어 있습니다. 값으로 보내세요."
          en: "The numbers are in the record **keys**. Send them as values."
      - when: { all: [ { record-count: { topic: "{topic}", value: "{word}-0", at-least: 1 } }, { record-count: { topic: "{topic}", value: "{word}-30", equals: 0 } } ] }
        share: 0.6
        say:
          ko: "`{word}-0`이 있습니다. 번호를 0부터 세면 서른 건을 보내도 마지막 번호가 빠집니다."
          en: "There is a `{word}-0`. If you count from 0, thirty records end one number short."
      - when: { all: [ { record-count: { topic: "{topic}", value: { contains: "{word}-" }, at-least: 25 } }, { records-sent: { topic: "{topic}", acks: "0", at-least: 1 } } ] }
        share: 0.3
        say:
          ko: "빠진 번호가 있고, `acks=0`으로 보낸 레코드가 있습니다. 이렇게 보내면 브로커가 멈출 때 레코드가 사라질 수 있습니다. 빠진 번호를 `acks=all`로 다시 보내세요."
          en: "Some numbers are missing, and records were sent with `acks=0`. Such records can be lost when a broker stops. Send the missing numbers again with `acks=all`."
      - when: { record-count: { topic: "{topic}", value: { contains: "{word}-" }, at-least: 25 } }
        say:
          ko: "아직 빠진 번호가 있습니다. 이 단계의 현재 상태에 나온 번호를 보내세요."
          en: "Some numbers are still missing. Send the ones listed in this task's status."
      - say:
          ko: |
            아직 값이 다 들어오지 않았습니다. 재시작하는 동안 나누어 보내세요. 이미 보냈다면 토픽 이름이 맞는지, 트랜잭션으로 보냈다면 커밋했는지 확인하세요.

            `kafka-console-producer.sh --topic {topic}`을 켜 두고 `{word}-1`부터 한 줄에 하나씩 입력하면 됩니다.

            콘솔에서는 열 개씩 한 번에 보낼 수도 있습니다: `seq 1 10 | sed 's/^/{word}-/' | kafka-console-producer.sh --bootstrap-server localhost:9092 --topic {topic}`
          en: |
            Not all the values have arrived yet. Send them a few at a time during the restarts. If you have already sent them, check the topic name and, if you used a transaction, that it was committed.

            Leave `kafka-console-producer.sh --topic {topic}` running and type one value per line, starting with `{word}-1`.

            The console can also send ten at a time: `seq 1 10 | sed 's/^/{word}-/' | kafka-console-producer.sh --bootstrap-server localhost:9092 --topic {topic}`
  - id: whole
    points: 1
    objective: shut-down-order
    shows:
      ko: "모든 파티션의 ISR이 3입니다. 여기까지 확인해야 작업이 끝납니다. `kafka-topics.sh --describe --under-replicated-partitions`를 실행해도 아무것도 나오지 않습니다."
      en: "Every partition has an ISR of 3, and only now is the job done: `kafka-topics.sh --describe --under-replicated-partitions` prints nothing."
    after: [ broker-1, broker-2, broker-3 ]
    hold: 2s
    ask: { ko: "마지막에는 브로커 세 대가 모두 실행 중이고 모든 파티션의 ISR이 3이어야 합니다.", en: "At the end, all three brokers must be running, with an ISR of 3 for every partition." }
    command: { run: "kafka-topics.sh --describe --topic {topic}", completes: false }
    check:
      all:
        - broker-count: { at-least: 3 }
        - in-sync-replicas: { topic: "{topic}", equals: 3 }
    hints:
      - say:
          ko: "아직 돌아오지 않았거나 따라잡는 중인 브로커가 있습니다."
          en: "A broker is still down or catching up."
solution:
  - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{word}-1\n{word}-2\n{word}-3\n{word}-4\n{word}-5\n" }
  - stop-broker: 1
  - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{word}-6\n{word}-7\n{word}-8\n{word}-9\n{word}-10\n" }
  - start-broker: 1
  - stop-broker: 2
  - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{word}-11\n{word}-12\n{word}-13\n{word}-14\n{word}-15\n{word}-16\n{word}-17\n{word}-18\n{word}-19\n{word}-20\n" }
  - start-broker: 2
  - stop-broker: 3
  - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{word}-21\n{word}-22\n{word}-23\n{word}-24\n{word}-25\n{word}-26\n{word}-27\n{word}-28\n{word}-29\n{word}-30\n" }
  - start-broker: 3
  - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 5m }
right:
  - name: killed-in-another-order
    does:
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{word}-1\n{word}-2\n{word}-3\n{word}-4\n{word}-5\n{word}-6\n{word}-7\n{word}-8\n{word}-9\n" }
      - kill-broker: 3
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{word}-10\n{word}-11\n{word}-12\n{word}-13\n{word}-14\n{word}-15\n{word}-16\n{word}-17\n{word}-18\n{word}-19\n{word}-20\n" }
      - start-broker: 3
      - kill-broker: 1
      - start-broker: 1
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{word}-21\n{word}-22\n{word}-23\n{word}-24\n{word}-25\n" }
      - kill-broker: 2
      - start-broker: 2
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{word}-26\n{word}-27\n{word}-28\n{word}-29\n{word}-30\n" }
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 5m }
  - name: a-program-that-sends-all-during-the-second-restart
    does:
      - stop-broker: 2
      - start-broker: 2
      - stop-broker: 1
      - produce: { topic: "{topic}", records: 31, value: "{word}-{i}", key: "{i}", config: { acks: all, enable.idempotence: true, compression.type: lz4 } }
      - start-broker: 1
      - stop-broker: 3
      - start-broker: 3
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 5m }
  - name: sent-again-after-doubts
    does:
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{word}-1\n{word}-2\n{word}-3\n{word}-4\n{word}-5\n{word}-6\n{word}-7\n{word}-8\n{word}-9\n{word}-10\n{word}-11\n{word}-12\n" }
      - stop-broker: 1
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{word}-8\n{word}-9\n{word}-10\n{word}-11\n{word}-12\n{word}-13\n{word}-14\n{word}-15\n{word}-16\n{word}-17\n{word}-18\n{word}-19\n{word}-20\n" }
      - start-broker: 1
      - stop-broker: 3
      - start-broker: 3
      - stop-broker: 2
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{word}-18\n{word}-19\n{word}-20\n{word}-21\n{word}-22\n{word}-23\n{word}-24\n{word}-25\n{word}-26\n{word}-27\n{word}-28\n{word}-29\n{word}-30\n" }
      - start-broker: 2
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{word}-1\n{word}-2\n{word}-3\n{word}-4\n{word}-5\n{word}-6\n{word}-7\n{word}-8\n{word}-9\n{word}-10\n{word}-11\n{word}-12\n{word}-13\n{word}-14\n{word}-15\n{word}-16\n{word}-17\n{word}-18\n{word}-19\n{word}-20\n{word}-21\n{word}-22\n{word}-23\n{word}-24\n{word}-25\n{word}-26\n{word}-27\n{word}-28\n{word}-29\n{word}-30\n" }
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 5m }
  - name: one-broker-restarted-twice-and-long-pauses
    does:
      - stop-broker: 1
      - advance: 10m
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{word}-1\n{word}-2\n{word}-3\n{word}-4\n{word}-5\n{word}-6\n{word}-7\n{word}-8\n{word}-9\n{word}-10\n" }
      - start-broker: 1
      - advance: 5m
      - stop-broker: 1
      - start-broker: 1
      - stop-broker: 2
      - start-broker: 2
      - advance: 1h
      - stop-broker: 3
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{word}-11\n{word}-12\n{word}-13\n{word}-14\n{word}-15\n{word}-16\n{word}-17\n{word}-18\n{word}-19\n{word}-20\n{word}-21\n{word}-22\n{word}-23\n{word}-24\n{word}-25\n{word}-26\n{word}-27\n{word}-28\n{word}-29\n{word}-30\n" }
      - start-broker: 3
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 5m }
  - name: other-work-and-leaders-brought-home
    does:
      - create-topic: { topic: "audit", partitions: 2, replication-factor: 3 }
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{word}-1\n{word}-2\n{word}-3\n{word}-4\n{word}-5\n" }
      - stop-broker: 2
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{word}-6\n{word}-7\n{word}-8\n{word}-9\n{word}-10\n{word}-11\n{word}-12\n{word}-13\n{word}-14\n{word}-15\n" }
      - consume: { topic: "{topic}", group: readers, commit: auto }
      - produce: { topic: audit, records: 10 }
      - start-broker: 2
      - console: kafka-leader-election.sh --election-type preferred --all-topic-partitions
      - stop-broker: 3
      - start-broker: 3
      - console: kafka-leader-election.sh --election-type preferred --all-topic-partitions
      - stop-broker: 1
      - start-broker: 1
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{word}-16\n{word}-17\n{word}-18\n{word}-19\n{word}-20\n{word}-21\n{word}-22\n{word}-23\n{word}-24\n{word}-25\n{word}-26\n{word}-27\n{word}-28\n{word}-29\n{word}-30\n" }
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 5m }
      - console: kafka-leader-election.sh --election-type preferred --all-topic-partitions
  - name: in-transactions
    does:
      - stop-broker: 3
      - produce: { topic: "{topic}", records: 15, value: "{word}-{i}", transaction: abort }
      - produce: { topic: "{topic}", records: 31, value: "{word}-{i}", transaction: commit }
      - start-broker: 3
      - stop-broker: 2
      - start-broker: 2
      - stop-broker: 1
      - start-broker: 1
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 5m }
  - name: active-controller-last
    does:
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{word}-1\n{word}-2\n{word}-3\n{word}-4\n{word}-5\n{word}-6\n{word}-7\n{word}-8\n{word}-9\n{word}-10\n" }
      - stop-broker: other-voter
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{word}-11\n{word}-12\n{word}-13\n{word}-14\n{word}-15\n{word}-16\n{word}-17\n{word}-18\n{word}-19\n{word}-20\n" }
      - start-broker: all
      - stop-broker: 1
      - start-broker: 1
      - stop-broker: 2
      - start-broker: 2
      - stop-broker: 3
      - start-broker: 3
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{word}-21\n{word}-22\n{word}-23\n{word}-24\n{word}-25\n{word}-26\n{word}-27\n{word}-28\n{word}-29\n{word}-30\n" }
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 5m }
  - name: stopped-and-started-in-one-line
    only: practice
    does:
      - stop-broker: 1
      - produce: { topic: "{topic}", records: 31, value: "{word}-{i}" }
      - start-broker: 1
      - console: "kafka-server-stop.sh --node-id=2; kafka-server-start.sh -daemon config/server-2.properties"
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 5m }
      - console: "kafka-server-stop.sh --node-id=3; kafka-server-start.sh -daemon config/server-3.properties"
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 5m }
wrong:
  - name: two-at-once
    does:
      - stop-broker: 1
      - stop-broker: 2
      - start-broker: all
      - stop-broker: 3
      - start-broker: all
    fails: [safe, no-gap]
    score: [15, 45]
  - name: one-skipped
    does:
      - stop-broker: 1
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{word}-1\n{word}-2\n{word}-3\n{word}-4\n{word}-5\n{word}-6\n" }
      - start-broker: 1
      - stop-broker: 2
      - start-broker: 2
    fails: [broker-3, whole]
    score: [40, 70]
  - name: a-gap
    does:
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{word}-1\n{word}-2\n{word}-3\n{word}-4\n{word}-5\n{word}-6\n{word}-7\n{word}-8\n{word}-9\n{word}-10\n" }
      - stop-broker: 1
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{word}-11\n{word}-12\n{word}-14\n{word}-15\n{word}-16\n{word}-17\n{word}-18\n{word}-19\n{word}-20\n" }
      - start-broker: 1
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{word}-21\n{word}-22\n{word}-23\n{word}-24\n{word}-25\n{word}-26\n{word}-27\n{word}-28\n{word}-29\n{word}-30\n" }
    fails: no-gap
    score: [35, 65]
  - name: writes-paused
    does:
      - produce: { topic: "{topic}", records: 31, value: "{word}-{i}" }
      - stop-broker: 1
      - start-broker: 1
      - stop-broker: 2
      - start-broker: 2
      - stop-broker: 3
      - start-broker: 3
    fails: written-meanwhile
    score: [65, 95]
  - name: last-one-left-down
    does:
      - stop-broker: 1
      - start-broker: 1
      - stop-broker: 2
      - start-broker: 2
      - stop-broker: 3
    fails: whole
    score: [30, 60]
  - name: all-three-at-once
    does:
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{word}-1\n{word}-2\n{word}-3\n{word}-4\n{word}-5\n{word}-6\n{word}-7\n{word}-8\n{word}-9\n{word}-10\n{word}-11\n{word}-12\n{word}-13\n{word}-14\n{word}-15\n" }
      - stop-broker: 1
      - stop-broker: 2
      - stop-broker: 3
      - start-broker: all
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{word}-16\n{word}-17\n{word}-18\n{word}-19\n{word}-20\n{word}-21\n{word}-22\n{word}-23\n{word}-24\n{word}-25\n{word}-26\n{word}-27\n{word}-28\n{word}-29\n{word}-30\n" }
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 5m }
    fails: safe
    score: [30, 60]
  - name: the-same-broker-three-times
    does:
      - stop-broker: 1
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{word}-1\n{word}-2\n{word}-3\n{word}-4\n{word}-5\n{word}-6\n{word}-7\n{word}-8\n{word}-9\n{word}-10\n{word}-11\n{word}-12\n{word}-13\n{word}-14\n{word}-15\n{word}-16\n{word}-17\n{word}-18\n{word}-19\n{word}-20\n{word}-21\n{word}-22\n{word}-23\n{word}-24\n{word}-25\n{word}-26\n{word}-27\n{word}-28\n{word}-29\n{word}-30\n" }
      - start-broker: 1
      - stop-broker: 1
      - start-broker: 1
      - stop-broker: 1
      - start-broker: 1
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 5m }
    fails: [broker-2, broker-3]
    score: [45, 75]
  - name: counted-from-zero
    does:
      - stop-broker: 1
      - start-broker: 1
      - stop-broker: 2
      - produce: { topic: "{topic}", records: 30, value: "{word}-{i}" }
      - start-broker: 2
      - stop-broker: 3
      - start-broker: 3
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 5m }
    fails: no-gap
    score: [70, 95]
  - name: written-to-a-similar-topic
    does:
      - create-topic: { topic: "events", partitions: 3, replication-factor: 3 }
      - stop-broker: 1
      - start-broker: 1
      - stop-broker: 2
      - produce: { topic: "events", records: 31, value: "{word}-{i}" }
      - start-broker: 2
      - stop-broker: 3
      - start-broker: 3
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 5m }
    fails: [written-meanwhile, no-gap]
    score: [50, 80]
  - name: transaction-aborted
    does:
      - stop-broker: 1
      - start-broker: 1
      - stop-broker: 2
      - produce: { topic: "{topic}", records: 31, value: "{word}-{i}", transaction: abort }
      - start-broker: 2
      - stop-broker: 3
      - start-broker: 3
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 5m }
    fails: [written-meanwhile, no-gap]
    score: [45, 75]
  - name: numbers-in-the-keys
    does:
      - stop-broker: 1
      - start-broker: 1
      - stop-broker: 2
      - produce: { topic: "{topic}", records: 31, key: "{word}-{i}", value: "{word}" }
      - start-broker: 2
      - stop-broker: 3
      - start-broker: 3
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 5m }
    fails: no-gap
    score: [65, 95]
  - name: next-broker-before-the-isr-was-back
    does:
      - stop-broker: 1
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{word}-1\n{word}-2\n{word}-3\n{word}-4\n{word}-5\n{word}-6\n{word}-7\n{word}-8\n{word}-9\n{word}-10\n" }
      - start-broker: 1
      - slow-broker: { broker: 1, by: 60000 }
      - console: { run: "kafka-console-producer.sh --bootstrap-server localhost:9093,localhost:9094 --topic {topic}", input: "{word}-11\n{word}-12\n{word}-13\n{word}-14\n{word}-15\n{word}-16\n{word}-17\n{word}-18\n{word}-19\n{word}-20\n" }
      - produce: { topic: "{topic}", records: 20, partition: 0, value: "more-{i}" }
      - wait: { for: { in-sync-replicas: { topic: "{topic}", partition: 0, equals: 2 } }, at-most: 5m }
      - stop-broker: 2
      - heal-broker: 1
      - start-broker: 2
      - stop-broker: 3
      - start-broker: 3
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{word}-21\n{word}-22\n{word}-23\n{word}-24\n{word}-25\n{word}-26\n{word}-27\n{word}-28\n{word}-29\n{word}-30\n" }
    fails: safe
    score: [40, 70]
  - name: hung-instead-of-restarted
    # Only a practice cluster can tell it from a restart.
    only: practice
    does:
      - hang-broker: 1
      - start-broker: 1
      - hang-broker: 2
      - start-broker: 2
      - hang-broker: 3
      - start-broker: 3
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{word}-1\n{word}-2\n{word}-3\n{word}-4\n{word}-5\n{word}-6\n{word}-7\n{word}-8\n{word}-9\n{word}-10\n{word}-11\n{word}-12\n{word}-13\n{word}-14\n{word}-15\n{word}-16\n{word}-17\n{word}-18\n{word}-19\n{word}-20\n{word}-21\n{word}-22\n{word}-23\n{word}-24\n{word}-25\n{word}-26\n{word}-27\n{word}-28\n{word}-29\n{word}-30\n" }
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 5m }
    fails: [broker-1, broker-2, broker-3]
    score: [25, 55]
  - name: written-between-the-restarts-only
    does:
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{word}-1\n{word}-2\n{word}-3\n{word}-4\n{word}-5\n{word}-6\n{word}-7\n{word}-8\n{word}-9\n{word}-10\n" }
      - stop-broker: 1
      - start-broker: 1
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{word}-11\n{word}-12\n{word}-13\n{word}-14\n{word}-15\n{word}-16\n{word}-17\n{word}-18\n{word}-19\n{word}-20\n" }
      - stop-broker: 2
      - start-broker: 2
      - console: { run: "kafka-console-producer.sh --topic {topic}", input: "{word}-21\n{word}-22\n{word}-23\n{word}-24\n{word}-25\n{word}-26\n{word}-27\n{word}-28\n{word}-29\n{word}-30\n" }
      - stop-broker: 3
      - start-broker: 3
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 5m }
    fails: written-meanwhile
    score: [65, 95]
  - name: next-broker-as-soon-as-the-first-was-running
    only: practice
    does:
      - stop-broker: 1
      - produce: { topic: "{topic}", records: 31, value: "{word}-{i}" }
      - console: "kafka-server-start.sh -daemon config/server-1.properties; kafka-server-stop.sh --node-id=2; kafka-server-start.sh -daemon config/server-2.properties"
      - wait: { for: { in-sync-replicas: { topic: "{topic}", equals: 3 } }, at-most: 5m }
      - stop-broker: 3
      - start-broker: 3
    fails: safe
    score: [40, 70]
  - name: last-numbers-never-sent
    does:
      - produce: { topic: "{topic}", records: 28, value: "{word}-{i}", special: [ { record: 0, value: "{word}-28" } ], config: { acks: all } }
    fails: no-gap
    score: [0, 30]
  - name: numbers-missing-with-acks-zero
    only: practice
    does:
      - produce: { topic: "{topic}", records: 28, value: "{word}-{i}", special: [ { record: 0, value: "{word}-28" } ], config: { acks: 0 } }
      - wait: { for: { record-count: { topic: "{topic}", at-least: 28 } } }
    fails: no-gap
    score: [0, 30]
  - name: all-written-and-one-broker-switched-off
    only: practice
    does:
      - produce: { topic: "{topic}", records: 30, value: "{word}-{i}" }
      - stop-broker: 1
    fails: [broker-2, broker-3, whole]
    score: [15, 45]
