# yaml-language-server: $schema=../../schemas/lab.schema.json
id: manual-commit
section: "4.6"
title: { ko: 수동 커밋으로 문제 레코드 앞에서 멈추기, en: Commit manually and stop at the poison record }
minutes: 20
difficulty: intermediate
proves:
  - { ko: "자동 커밋을 끄고, 처리한 곳까지만 직접 커밋할 수 있다.", en: "Can turn auto-commit off and commit only the records that have been processed." }
  - { ko: "다음에 읽을 레코드의 오프셋을 정확히 커밋할 수 있다.", en: "Can commit the offset of the next record to read." }
elsewhere:
  ko: "내 클러스터에서는 __consumer_offsets의 커밋 이력으로 오프셋 리셋과 실제로 읽은 것을 구별합니다. seek()로 건너뛴 것은 보이지 않습니다. 이력을 읽을 권한이 없거나 이력이 컴팩션되었다면 커밋한 위치와 금액 합계만 채점합니다."
  en: "On your own cluster, the history of commits in __consumer_offsets tells an offset reset from reading. A seek() goes unnoticed. If the history cannot be read or has been compacted, only the committed offset and the sum of the amounts are graded."
cluster: { brokers: 1 }
vars:
  topic: { name: payments }
  group: { name: settlement }
  # Where the poison record lies, and what the payments before and after it come to: only who reads them knows.
  poison: { secret: { from: 40, to: 60 } }
  settled: { secret: { from: 400000, to: 900000, step: 10 } }
  rest: { secret: { from: 400000, to: 900000, step: 10 } }
answers:
  - id: settled
    kind: number
    unit: 원
    ask: { ko: "커밋한 위치까지 처리한 결제의 **금액 합계**는 얼마인가요?", en: "What is the **total amount** of the payments processed up to the committed offset?" }
setup:
  - create-topic: { topic: "{topic}", partitions: 1 }
  - produce: { topic: "{topic}", records: "{poison}", partition: 0, value: "{amount}", sum: "{settled}" }
  - produce: { topic: "{topic}", records: 1, partition: 0, value: poison }
  - produce: { topic: "{topic}", records: "{=99 - poison}", partition: 0, value: "{amount}", sum: "{rest}" }
tasks:
  - id: stop-at-poison
    points: 3
    objective: manual-commit
    shows:
      ko: "커밋된 오프셋은 다음에 읽을 위치입니다. 그룹을 다시 실행하면 `poison`부터 읽으므로 유실되는 레코드가 없습니다. `kafka-consumer-groups.sh --group {group} --describe`의 CURRENT-OFFSET에서 확인하세요."
      en: "The committed offset is where the group reads next. After a restart, it resumes at `poison`, so nothing is lost. See CURRENT-OFFSET in `kafka-consumer-groups.sh --group {group} --describe`."
    ask:
      ko: "그룹 `{group}`으로 `{topic}`을 처음부터 읽다가, 값이 `poison`인 레코드 **바로 앞까지만** 처리하고 그 위치를 직접 커밋하세요. `assign()`을 쓴다면 오프셋 리셋과 구별되도록 레코드의 리더 에포크나 임의의 메타데이터를 함께 커밋하세요."
      en: "Read `{topic}` from the start as group `{group}`, process **up to but not including** the record whose value is `poison`, and commit that position manually. If you use `assign()`, commit the record's leader epoch or any metadata with it, so that it differs from an offset reset."
    command: { run: "kafka-console-consumer.sh --topic {topic} --from-beginning --formatter-property print.offset=true", completes: false }
    expects:
      ko: "{group} 그룹이 {topic} 토픽을 처음부터 읽고, 다음에 읽을 레코드가 poison이 되는 오프셋을 커밋해야 합니다."
      en: "Group {group} must read topic {topic} from the start, and commit the offset that makes 'poison' the next record to be read."
    check:
      all:
        - committed-offset: { group: "{group}", topic: "{topic}", partition: 0, equals: "{poison}" }
        - commit-by: { group: "{group}", topic: "{topic}", partition: 0, by: reader, from-start: true, if-known: true }   # a tool can set the offset, too
    credit:
      - share: 0.4
        when:
          all:
            - committed-offset: { group: "{group}", topic: "{topic}", partition: 0, equals: "{=poison + 1}" }
            - earliest-offset: { topic: "{topic}", partition: 0, equals: 0 }
      - share: 0.25
        when:
          all:
            - committed-offset: { group: "{group}", topic: "{topic}", partition: 0, at-least: 1, at-most: "{poison}" }
            - commit-by: { group: "{group}", topic: "{topic}", partition: 0, by: reader, from-start: true }
    hold: 3s
    hints:
      - when: { all: [ { committed-offset: { group: "{group}", topic: "{topic}", partition: 0, equals: "{poison}" } }, { commit-by: { group: "{group}", topic: "{topic}", partition: 0, by: other, from-start: true } } ] }
        share: 0.2
        say:
          ko: |
            위치는 맞지만, 그룹이 처음부터 읽어서 도달한 것이 아니라 도구나 `seek()`로 옮긴 것으로 보입니다. `assign()`을 쓴 컨슈머가 오프셋만 커밋해도 Kafka에는 리셋과 똑같이 기록됩니다.

            `kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-earliest --execute`로 처음으로 돌아간 뒤, 그룹 `{group}`의 컨슈머로 그 앞까지 읽고 커밋하세요. 콘솔 컨슈머라면 `--group`과 `--max-messages`를 함께 씁니다. `assign()`을 쓴다면 `new OffsetAndMetadata(offset, "settled")`처럼 메타데이터를 붙이세요.
          en: |
            The position is right, but it looks as if a tool or `seek()` moved the group there. Kafka also stores a bare offset from a consumer that uses `assign()` just like a reset.

            Rewind with `kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-earliest --execute`, and have a consumer in group `{group}` read up to that point and commit. With the console consumer, use `--group` and `--max-messages`. With `assign()`, add metadata: `new OffsetAndMetadata(offset, "settled")`.
      - when: { committed-offset: { group: "{group}", topic: "{topic}", partition: 0, equals: 100 } }
        share: 0
        say:
          ko: |
            끝(100)까지 커밋되었습니다. 자동 커밋도, 인자 없는 `commitSync()`도 `poll()`로 받은 레코드를 모두 커밋합니다.

            `enable.auto.commit=false`로 두고 커밋할 오프셋을 직접 넘기세요. 그룹 오프셋을 되돌린 뒤 다시 해 보세요.
          en: |
            The group committed up to the end (100). Both auto-commit and `commitSync()` without arguments commit everything that `poll()` returned.

            Set `enable.auto.commit=false` and pass the offset to commit. Then reset the group's offset and try again.
      - when: { committed-offset: { group: "{group}", topic: "{topic}", partition: 0, equals: "{=poison + 1}" } }
        share: 0
        say:
          ko: "문제 레코드까지 처리한 것으로 커밋되었습니다. 커밋하는 값은 '마지막으로 처리한 오프셋'이 아니라 **다음에 읽을 오프셋**입니다."
          en: "The poison record was committed as if it had been processed. Commit the **next offset to read**, not the last one processed."
      - when: { committed-offset: { group: "{group}", topic: "{topic}", partition: 0, equals: "{=poison - 1}" } }
        share: 0.6
        say:
          ko: "레코드 한 건이 모자랍니다. 마지막으로 처리한 레코드의 오프셋에 1을 더한 값을 커밋해야 합니다."
          en: "The commit is one record short. Commit the offset of the last processed record plus one."
      - when: { committed-offset: { group: "{group}", topic: "{topic}", partition: 0, at-least: "{=poison + 2}" } }
        share: 0
        say:
          ko: "문제 레코드를 지나서 커밋되었습니다. 그룹을 멈추고 `kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-earliest --execute`로 되돌린 뒤 다시 해 보세요."
          en: "The commit is past the poison record. Stop the group, rewind with `kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-earliest --execute`, and try again."
      - when: { committed-offset: { group: "{group}", topic: "{topic}", partition: 0, at-least: 0 } }
        say:
          ko: "아직 문제 레코드 앞까지 오지 않았습니다. 계속 읽으면서 값이 `poison`인 레코드를 찾으세요."
          en: "The group has not reached the poison record yet. Keep reading until a record's value is `poison`."
      - say:
          ko: |
            그룹 `{group}`의 커밋이 아직 없습니다. 커밋하는 값은 **다음에 읽을 오프셋**이므로, `poison` 앞까지 처리했다면 `poison`의 오프셋을 커밋합니다.

            프로그램에서는 자동 커밋을 끄고, `poison`을 만나면 그 앞의 위치를 커밋한 뒤 끝냅니다. 콘솔 컨슈머로 한다면 `--max-messages`로 정한 수만큼만 읽고 커밋하게 할 수 있습니다.

            콘솔에서는 먼저 `kafka-console-consumer.sh --topic {topic} --from-beginning --formatter-property print.offset=true`로 `poison`의 오프셋을 찾으세요. 그 수를 `kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --max-messages …`의 `…` 자리에 씁니다.
          en: |
            Group `{group}` has not committed anything yet. You commit the **next offset to read**. Once everything before `poison` is processed, that is the offset of `poison`.

            In a program, turn auto-commit off. When you reach `poison`, commit the position before it and exit. The console consumer can do the same: with `--max-messages`, it reads and commits only that many records.

            In the console, find the offset of `poison` first, with `kafka-console-consumer.sh --topic {topic} --from-beginning --formatter-property print.offset=true`. Then put it in place of `…` in `kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --max-messages …`.
  - id: settled
    points: 2
    objective: when-to-commit
    shows:
      ko: "더한 금액과 커밋된 위치가 서로 맞습니다. 이어서 처리해도 두 번 더하거나 빠뜨리는 결제가 없습니다. `kafka-consumer-groups.sh --group {group} --describe`의 LAG가 아직 처리하지 않은 레코드 수입니다."
      en: "The sum and the committed position agree, so a consumer that resumes from there neither repeats nor skips a payment. The LAG in `kafka-consumer-groups.sh --group {group} --describe` is the number of records left to process."
    ask:
      ko: "처리한 결제의 금액을 모두 더해 적으세요. `poison`과 그 뒤의 결제는 넣지 않습니다."
      en: "Add up the amounts of the processed payments and write down the total. Do not include `poison` or anything after it."
    check:
      answer-number: { answer: settled, equals: "{settled}" }
    credit:
      - share: 0.4
        when: { answer-number: { answer: settled, equals: "{settled}", tolerance: 5% } }
    hints:
      - when: { answer-number: { answer: settled, equals: "{=settled + rest}" } }
        share: 0.4
        say:
          ko: "`poison`을 건너뛰고 그 뒤의 결제까지 더했습니다. 처리하지 못한 레코드 앞에서 멈춰야 하므로 뒤의 결제는 아직 정산되지 않았습니다."
          en: "That skips `poison` and adds the payments after it. Processing must stop before the bad record, so the later payments are not settled yet."
      - when: { answer-number: { answer: settled, equals: "{poison}" } }
        share: 0
        say:
          ko: "결제 건수를 적었습니다. 건수가 아니라 레코드 값에 적힌 금액을 더하세요."
          en: "That is the number of payments. Add up the amounts, which are the records' values."
      - when: { answer-given: { answer: settled } }
        say:
          ko: "합계가 다릅니다. 첫 레코드부터 `poison` 바로 앞 레코드까지 빠짐없이 한 번씩 더했는지 확인하세요."
          en: "That total is wrong. Make sure that every record from the first to the one right before `poison` was added exactly once."
      - say:
          ko: |
            레코드의 값이 결제 금액입니다. 읽으면서 더해 두면 됩니다.

            콘솔에서는 `awk`로 더할 수 있습니다: `kafka-console-consumer.sh --topic {topic} --from-beginning --max-messages … | awk '{{ sum += $1 } END {{ print sum }'`
          en: |
            A record's value is the amount paid. Add up the values as you read.

            In the console, you can sum them with `awk`: `kafka-console-consumer.sh --topic {topic} --from-beginning --max-messages … | awk '{{ sum += $1 } END {{ print sum }'`
  - id: keep-the-log
    points: 1
    objective: manual-commit
    shows:
      ko: "커밋은 그룹의 위치만 바꾸고 로그는 바꾸지 않습니다. `kafka-get-offsets.sh --topic {topic}`의 끝 오프셋은 여전히 100이고, 처음부터 읽으면 문제 레코드도 다시 나옵니다."
      en: "A commit changes the group's position, not the log: `kafka-get-offsets.sh --topic {topic}` still shows 100, and any consumer that reads from the start gets the poison record again."
    # It is so from the start: it counts for something once the work is done.
    after: stop-at-poison
    ask:
      ko: "토픽 `{topic}`의 레코드 100개는 그대로 두세요. 문제 레코드를 지우거나 토픽을 다시 만들지 않습니다."
      en: "Leave the 100 records in `{topic}` as they are. Do not delete the poison record or recreate the topic."
    check:
      all:
        - earliest-offset: { topic: "{topic}", partition: 0, equals: 0 }
        - end-offset: { topic: "{topic}", partition: 0, equals: 100 }
        - end-offset: { topic: "{topic}", partition: 0, since-start: true, equals: 0 }
    credit:
      - { share: 0.8, holds: true, earned: stop-at-poison }
      - { share: 0.8, holds: true, earned: settled }
    cap:
      share: 0.35
      loss: true
      when:
        any:
          - earliest-offset: { topic: "{topic}", partition: 0, at-least: 1 }
          - not: { same-topic: { topic: "{topic}" } }
    hints:
      - when: { earliest-offset: { topic: "{topic}", partition: 0, at-least: 1 } }
        dead-end: true
        say:
          ko: "앞쪽 레코드가 지워졌습니다. 문제 레코드는 지우는 것이 아니라, 그 앞에서 멈추고 사람이 확인하게 해야 합니다. 실습을 다시 시작하세요."
          en: "Records were deleted from the start of the log. Do not delete a poison record; stop before it and have someone investigate. Restart the lab."
      - when: { end-offset: { topic: "{topic}", partition: 0, at-least: 101 } }
        dead-end: true
        say:
          ko: "레코드가 100개보다 많아졌습니다. 이 실습에서는 메시지를 보내지 않습니다. 실습을 다시 시작하면 새 토픽으로 진행할 수 있습니다."
          en: "There are more than 100 records now. You do not need to produce anything in this lab. Restart it to work on a fresh topic."
      - when: { end-offset: { topic: "{topic}", partition: 0, since-start: true, at-least: 1 } }
        dead-end: true
        say:
          ko: "준비한 뒤에 토픽이 다시 만들어졌거나 레코드가 추가되었습니다. 실습을 다시 시작해 새 토픽에서 해 보세요."
          en: "The topic was recreated, or records were added, after the lab was prepared. Restart the lab to work on a fresh topic."
      - say:
          ko: "토픽 `{topic}`에 레코드 100개가 없습니다. 실습 준비를 마쳤는지 확인하고, 레코드를 지웠다면 실습을 다시 시작하세요."
          en: "`{topic}` does not hold the 100 records. Make sure the lab is prepared; if you deleted records, restart the lab."
solution:
  - consume: { topic: "{topic}", group: "{group}", records: "{poison}", commit: manual }
  - answer: { answer: settled, value: "{settled}" }
right:
  - name: a-commit-after-each-payment
    does:
      - consume: { topic: "{topic}", group: "{group}", records: "{poison}", commit: each }
      - answer: { answer: settled, value: "{settled}" }
  - name: partition-taken-by-hand-and-each-record-committed
    # These commits carry a leader epoch, which a tool's do not.
    does:
      - consume: { topic: "{topic}", group: "{group}", records: "{poison}", partitions: 0, commit: each }
      - answer: { answer: settled, value: "{settled}" }
  - name: partition-taken-by-hand
    # Without a journal, a bare offset from outside the group is the same record as a reset. The task asks for a leader epoch or metadata.
    only: practice
    does:
      - consume: { topic: "{topic}", group: "{group}", records: "{poison}", partitions: 0, commit: manual }
      - answer: { answer: settled, value: "{settled}" }
  - name: partition-taken-by-hand-and-committed-with-metadata
    does:
      - consume: { topic: "{topic}", group: "{group}", records: "{poison}", partitions: 0, commit: manual, metadata: settled }
      - answer: { answer: settled, value: "{settled}" }
  - name: in-two-runs
    does:
      - consume: { topic: "{topic}", group: "{group}", records: 15, commit: manual }
      - consume: { topic: "{topic}", group: "{group}", records: "{=poison - 15}", commit: manual }
      - answer: { answer: settled, value: "{settled}" }
  - name: console-consumer-that-stops-there
    does:
      - console: kafka-console-consumer.sh --topic {topic} --from-beginning --max-messages 100
      - console: kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --max-messages {poison}
      - answer: { answer: settled, value: "{settled}" }
  - name: consumer-protocol
    does:
      - consume: { topic: "{topic}", group: "{group}", records: "{poison}", commit: manual, config: { group.protocol: consumer } }
      - answer: { answer: settled, value: "{settled}" }
  - name: gone-too-far-and-back
    does:
      - answer: { answer: settled, value: "{=settled + rest}" }
      - consume: { topic: "{topic}", group: "{group}", commit: auto }
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-earliest --execute
      - consume: { topic: "{topic}", group: "{group}", records: "{poison}", commit: manual }
      - answer: { answer: settled, value: "{settled}" }
  - name: answered-first-with-other-groups-reading
    does:
      - console: kafka-console-consumer.sh --topic {topic} --from-beginning --max-messages 100
      - answer: { answer: settled, value: "{settled}" }
      - consume: { topic: "{topic}", group: "{group}-test", commit: auto }
      - consume: { topic: "{topic}", group: "{group}", records: "{poison}", commit: manual }
wrong:
  - name: auto-commit
    does:
      - consume: { topic: "{topic}", group: "{group}", commit: auto }
      - answer: { answer: settled, value: "{settled}" }
    fails: stop-at-poison
    score: [30, 60]
  - name: one-too-far
    does:
      - consume: { topic: "{topic}", group: "{group}", records: "{=poison + 1}", commit: manual }
      - answer: { answer: settled, value: "{settled}" }
    fails: stop-at-poison
    score: [50, 80]
  - name: one-too-few
    does:
      - consume: { topic: "{topic}", group: "{group}", records: "{=poison - 1}", commit: manual }
    fails: [stop-at-poison, settled]
    score: [30, 60]
  - name: jumped-to-the-end
    does:
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-latest --execute
    fails: [stop-at-poison, settled]
    score: [0, 10]
  - name: jumped-to-a-guess
    does:
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-offset 30 --execute
      - answer: { answer: settled, value: "50" }
    fails: settled
    score: [0, 20]
  - name: auto-commit-after-the-right-place
    does:
      - consume: { topic: "{topic}", group: "{group}", records: "{poison}", commit: manual }
      - answer: { answer: settled, value: "{settled}" }
      - consume: { topic: "{topic}", group: "{group}", commit: auto }
    fails: stop-at-poison
    score: [40, 70]
  - name: poison-skipped
    does:
      - consume: { topic: "{topic}", group: "{group}", commit: manual }
      - answer: { answer: settled, value: "{=settled + rest}" }
    fails: [stop-at-poison, settled]
    score: [5, 35]
  - name: payments-counted
    does:
      - consume: { topic: "{topic}", group: "{group}", records: "{poison}", commit: manual }
      - answer: { answer: settled, value: "{poison}" }
    fails: settled
    score: [55, 85]
  - name: poison-deleted
    does:
      - file: { path: poison.json, text: '{{"partitions":[{{"topic":"{topic}","partition":0,"offset":{=poison + 1}}]}' }
      - console: kafka-delete-records.sh --offset-json-file poison.json
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-earliest --execute
    fails: [stop-at-poison, keep-the-log]
    score: [0, 10]
  - name: another-group
    does:
      - consume: { topic: "{topic}", group: "{group}-test", records: "{poison}", commit: manual }
      - answer: { answer: settled, value: "{settled}" }
    fails: stop-at-poison
    score: [35, 65]
  - name: nothing-committed
    does:
      - consume: { topic: "{topic}", group: "{group}", records: "{poison}", commit: none }
      - answer: { answer: settled, value: "{settled}" }
    fails: stop-at-poison
    score: [35, 65]
  - name: topic-made-again
    does:
      - delete-topic: { topic: "{topic}" }
      - create-topic: { topic: "{topic}", partitions: 1 }
      - produce: { topic: "{topic}", records: 100, partition: 0 }
      - consume: { topic: "{topic}", group: "{group}", records: "{poison}", commit: manual }
    fails: [settled, keep-the-log]
    score: [15, 45]
  - name: position-set-by-a-tool
    does:
      - console: kafka-console-consumer.sh --topic {topic} --from-beginning --max-messages 100
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-offset {poison} --execute
      - answer: { answer: settled, value: "{settled}" }
    fails: stop-at-poison
    score: [40, 70]
  - name: reset-to-the-last-payment-and-one-read
    does:
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-offset {=poison - 1} --execute
      - console: kafka-console-consumer.sh --topic {topic} --group {group} --max-messages 1
      - answer: { answer: settled, value: "{settled}" }
    fails: stop-at-poison
    score: [40, 70]
  - name: only-the-first-and-the-last-payment-read
    # The first fetch brings all records, although only one is processed.
    does:
      - console: kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --max-messages 1
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-offset {=poison - 1} --execute
      - console: kafka-console-consumer.sh --topic {topic} --group {group} --max-messages 1
      - answer: { answer: settled, value: "{settled}" }
    fails: stop-at-poison
    score: [40, 70]
  - name: read-to-the-end-and-set-back-by-a-tool
    # As above.
    does:
      - consume: { topic: "{topic}", group: "{group}", commit: auto }
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-offset {poison} --execute
      - answer: { answer: settled, value: "{settled}" }
    fails: stop-at-poison
    score: [45, 75]
  - name: one-digit-of-the-total-mistyped
    does:
      - consume: { topic: "{topic}", group: "{group}", records: "{poison}", commit: manual }
      - answer: { answer: settled, value: "{=settled + 100}" }
    fails: settled
    score: [63, 93]
