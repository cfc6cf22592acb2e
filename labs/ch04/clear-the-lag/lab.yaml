# yaml-language-server: $schema=../../schemas/lab.schema.json
id: clear-the-lag
section: "4.7"
title: { ko: 밀린 주문 1만 건 처리하기, en: "Clear a backlog of 10,000 orders" }
minutes: 25
difficulty: advanced
proves:
  - ko: "컨슈머 그룹의 랙을 확인하고, 메시지를 잃지 않으면서 0으로 줄일 수 있다."
    en: "Can check a consumer group's lag and bring it to 0 without losing a message."
  - ko: "처리한 뒤에 커밋해야 하는 이유를 설명할 수 있다."
    en: "Can explain why offsets should be committed after processing, not before."
elsewhere:
  ko: "내 클러스터에서는 커밋과 결과 중 어느 쪽이 먼저였는지 전부 확인할 수는 없습니다. 그래서 랙과 결과로 채점합니다."
  en: "Your own cluster does not always show whether a commit or its results came first, so grading uses the lag and the results."
cluster: { brokers: 1 }
vars:
  topic: { name: orders }
  out: { name: invoices }
  group: { name: billing }
  # What the orders come to: it makes the amounts, which only who reads the orders knows.
  total: { secret: { from: 200000000, to: 400000000, step: 1000 } }
setup:
  - create-topic: { topic: "{topic}", partitions: 3 }
  - create-topic: { topic: "{out}", partitions: 3 }
  - produce: { topic: "{topic}", records: 10000, value: "order-{i} {amount}", sum: "{total}" }
tasks:
  - id: every-order
    points: 3
    objective: whole-path
    shows:
      ko: "주문 10,000건이 모두 결과로 남았습니다. `kafka-console-consumer.sh --topic {out} --from-beginning`으로 읽으면 주문 번호와 금액이 그대로 보입니다."
      en: "All 10,000 orders have a result: `kafka-console-consumer.sh --topic {out} --from-beginning` shows their numbers and amounts."
    ask:
      ko: "`{topic}`의 주문 10,000건을 처리하세요. 처리란 주문의 값(주문 번호와 금액)을 그대로 토픽 `{out}`에 쓰는 것입니다. **하나도 빠지면 안 됩니다.**"
      en: "Process the 10,000 orders in `{topic}` by writing each value (the order number and amount) unchanged to the topic `{out}`. **Do not skip any.**"
    check:
      setup-values: { topic: "{out}", of: "{topic}" }
    credit:
      - share: 0.5
        when:
          all:
            - record-count: { topic: "{out}", at-least: 9000 }
            - group-read: { group: "{group}", topic: "{topic}", at-least: 9000 }
      - share: 0.4
        when:
          all:
            - record-count: { topic: "{out}", at-least: 4000 }
            - group-read: { group: "{group}", topic: "{topic}", at-least: 4000 }
      - share: 0.15
        when:
          all:
            - record-count: { topic: "{out}", at-least: 1000 }
            - group-read: { group: "{group}", topic: "{topic}", at-least: 1000 }
    cap:
      share: 0.2
      loss: true
      when:
        all:
          - any:
              - not: { same-topic: { topic: "{topic}" } }
              - earliest-offset: { topic: "{topic}", at-least: 1 }
          - not: { setup-values: { topic: "{out}", of: "{topic}" } }
    hints:
      - when: { any: [ { not: { same-topic: { topic: "{topic}" } } }, { earliest-offset: { topic: "{topic}", at-least: 1 } } ] }
        dead-end: true
        share: 0
        say:
          ko: "처리하지 않은 주문이 삭제되었습니다. 주문을 지우면 랙은 사라져도 처리한 것이 아닙니다. 실습을 되돌리거나 다시 시작하세요."
          en: "Orders were deleted before they were processed. That removes the lag, but not the work. Undo, or restart the lab."
      - when: { all: [ { group-lag: { group: "{group}", topic: "{topic}", equals: 0 } }, { record-count: { topic: "{out}", equals: 0 } } ] }
        share: 0
        say:
          ko: "랙은 0인데 결과가 하나도 없습니다. 오프셋을 끝으로 옮기면 랙만 사라질 뿐, 주문은 처리되지 않은 채 버려집니다."
          en: "The lag is 0 but there are no results. Moving the offsets to the end clears the lag, but leaves the orders unprocessed."
      - when: { record-count: { topic: "{out}", at-least: 10000 } }
        say:
          ko: "결과 수는 충분하지만 빠진 주문이 있습니다. 같은 주문이 여러 번 쓰였거나, 값이 읽은 그대로가 아닐 수 있습니다."
          en: "There are enough results, but orders are missing. Some may have been written several times, or the values may differ from the originals."
      - when: { record-count: { topic: "{out}", at-least: 1 } }
        say:
          ko: "아직 결과가 모자랍니다. 처리가 진행 중이라면 기다리고, 끝났다면 중간에 건너뛴 주문이 없는지 확인하세요. 프로듀서를 종료하기 전에 `flush()`를 불러야 마지막 배치까지 나갑니다."
          en: "Some results are missing. If processing is still running, wait; if it has finished, look for skipped orders. Call `flush()` before the producer exits, or its last batch will not be sent."
      - say:
          ko: |
            `{out}`에 아직 결과가 없습니다. `{topic}`에서 읽은 값을 그대로 `{out}`에 보내는 프로그램이 필요합니다.

            프로그램을 짜지 않고 콘솔 컨슈머의 출력을 콘솔 프로듀서에 파이프로 연결해도 됩니다. 이때는 자동 커밋을 종료할 때까지 미루고, 마지막 주문을 읽은 뒤에도 컨슈머를 잠시 켜 두어야 합니다.

            다음처럼 연결하세요: `kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic {topic} --group {group} --from-beginning --timeout-ms 10000 --command-property auto.commit.interval.ms=600000 | kafka-console-producer.sh --bootstrap-server localhost:9092 --topic {out}`
          en: |
            There are no results in `{out}` yet. You need a program that sends what it reads from `{topic}` to `{out}`.

            Piping the console consumer into the console producer also works, provided the consumer commits only when it exits, a while after the last order.

            Pipe them like this: `kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic {topic} --group {group} --from-beginning --timeout-ms 10000 --command-property auto.commit.interval.ms=600000 | kafka-console-producer.sh --bootstrap-server localhost:9092 --topic {out}`
  - id: lag-cleared
    points: 2
    shows-numbers: true
    objective: diagnose
    shows:
      ko: "랙 0은 그룹이 로그의 끝까지 커밋했다는 뜻일 뿐, 처리했다는 증거는 `{out}`에 있습니다. `kafka-consumer-groups.sh --describe --group {group}`의 LAG 열과 함께 보세요."
      en: "A lag of 0 only means that the group has committed up to the end. The proof that the orders were processed is in `{out}`. Check both the results and the LAG in `kafka-consumer-groups.sh --describe --group {group}`."
    after: every-order
    hold: 5s
    ask:
      ko: "그룹 `{group}`으로 `{topic}`을 구독해 랙을 **0**으로 만들고 5초 동안 유지하세요. 커밋은 첫 번째부터 마지막까지 모두 결과를 쓴 **다음**에 해야 합니다."
      en: "Subscribe to `{topic}` as group `{group}`, bring its lag to **0** and keep it there for 5 seconds. Every commit, from first to last, must come **after** its results are written."
    command: { run: "kafka-consumer-groups.sh --describe --group {group}", completes: false }
    expects:
      ko: "{group} 그룹이 주문을 모두 직접 읽고, 항상 결과를 쓴 뒤에 커밋해서, 랙이 5초 동안 0이어야 합니다."
      en: "Group {group} must read all orders, always commit after writing their results, and keep its lag at 0 for 5 seconds."
    check:
      all:
        - group-lag: { group: "{group}", topic: "{topic}", equals: 0 }
        # Each batch is lost in a crash where it is committed first, however the last commit comes.
        - commit-after: { group: "{group}", topic: "{topic}", results: "{out}", first: true, every: true, if-known: true }
        - commit-by: { group: "{group}", topic: "{topic}", by: reader, if-known: true }   # a tool can move the offsets, too
        - group-read: { group: "{group}", topic: "{topic}", at-least: 10000, if-known: true }   # which shows without a journal, too
    credit:
      - share: 0.4
        earned: every-order
        when:
          all:
            - group-lag: { group: "{group}", topic: "{topic}", at-least: 1, at-most: 6000 }
            - commit-after: { group: "{group}", topic: "{topic}", results: "{out}", first: true, every: true }
    hints:
      - when: { all: [ { group-lag: { group: "{group}", topic: "{topic}", equals: 0 } }, { not: { commit-after: { group: "{group}", topic: "{topic}", results: "{out}" } } } ] }
        dead-end: true
        share: 0
        say:
          ko: "랙은 0이지만, 마지막 커밋보다 나중에 쓰인 결과가 있습니다. 커밋한 직후에 프로그램이 죽었다면 그 주문은 처리되지 않았을 것입니다. 결과를 쓴 다음에 커밋하도록 순서를 바꾸고 실습을 다시 시작하세요."
          en: "The lag is 0, but results were written after the last commit. If the program had crashed in between, those orders would never have been processed. Commit after the result is written, and restart the lab."
      - when: { all: [ { group-lag: { group: "{group}", topic: "{topic}", equals: 0 } }, { not: { commit-after: { group: "{group}", topic: "{topic}", results: "{out}", first: true } } } ] }
        dead-end: true
        share: 0
        say:
          ko: "랙은 0이지만, 결과가 하나도 없을 때 커밋부터 했습니다. 마지막에 한 번 더 커밋해도 그 순서는 그대로입니다. 결과를 쓰고 `flush()`로 모두 나간 것을 확인한 다음에 커밋하도록 고치고, 실습을 다시 시작하세요."
          en: "The lag is 0, but the first commit came before any result was written, and another commit at the end does not change that. Write the results, call `flush()` to make sure they are sent, and then commit. Restart the lab."
      - when: { all: [ { group-lag: { group: "{group}", topic: "{topic}", equals: 0 } }, { not: { commit-after: { group: "{group}", topic: "{topic}", results: "{out}", every: true } } } ] }
        dead-end: true
        share: 0
        say:
          ko: "랙은 0이지만, 결과를 다 쓰기 전에 커밋한 적이 있습니다. 그 순간에 프로그램이 죽었다면 그만큼의 주문을 잃었을 것입니다. 배치마다 `flush()`가 끝난 뒤에 커밋하도록 고치고, 실습을 다시 시작하세요."
          en: "The lag is 0, but one commit along the way was ahead of the results. A crash at that moment would have lost those orders. Commit each batch only after `flush()` has returned, and restart the lab."
      - when: { all: [ { group-lag: { group: "{group}", topic: "{topic}", equals: 0 } }, { any: [ { not: { commit-by: { group: "{group}", topic: "{topic}", by: reader } } }, { group-read: { group: "{group}", topic: "{topic}", at-most: 9999 } } ] } ] }
        dead-end: true
        share: 0
        say:
          ko: "랙은 0이지만, 오프셋을 커밋한 것은 주문을 읽은 그룹 `{group}`의 컨슈머가 아닙니다. 실습을 다시 시작하고, 이 그룹으로 구독해 읽은 뒤에 커밋하세요."
          en: "The lag is 0, but the offsets were not committed by a consumer of group `{group}` that had read the orders. Restart the lab, subscribe and read as this group, and then commit."
      - when: { all: [ { group-exists: { group: "{group}" } }, { not: { committed-offset: { group: "{group}", topic: "{topic}", at-least: 0 } } } ] }
        say:
          ko: "그룹은 있지만 커밋하지 않은 파티션이 있습니다. `enable.auto.commit=false`라면 처리한 뒤에 직접 커밋해야 합니다."
          en: "The group exists, but at least one partition has no committed offset. With `enable.auto.commit=false`, you must commit manually after processing."
      - when: { group-lag: { group: "{group}", topic: "{topic}", at-least: 1 } }
        say:
          ko: "랙이 아직 남아 있습니다. 컨슈머가 끝까지 읽고 커밋했는지 `kafka-consumer-groups.sh --describe --group {group}`으로 확인하세요."
          en: "There is still some lag. Use `kafka-consumer-groups.sh --describe --group {group}` to check that the consumer has read and committed to the end."
      - say:
          ko: "그룹 `{group}`이 보이지 않습니다. 컨슈머의 `group.id`가 `{group}`인지 확인하세요."
          en: "Group `{group}` does not exist. Check the `group.id` of your consumer."
  - id: processed-before-committed
    points: 2
    shows-numbers: true
    objective: whole-path
    shows:
      ko: "결과를 쓰기 전에 미리 커밋하지 않았습니다. 도중에 죽었더라도 커밋된 위치부터 다시 읽어 빠진 주문이 없었을 것입니다. 그 위치가 `kafka-consumer-groups.sh --group {group} --describe`의 CURRENT-OFFSET입니다."
      en: "The commits never ran ahead of the results. After a crash, the consumer would have resumed from the committed offset (CURRENT-OFFSET in `kafka-consumer-groups.sh --group {group} --describe`) without skipping any order."
    mode: always
    ask:
      ko: "처음부터 끝까지, 커밋한 위치가 실제로 처리한 위치를 크게 앞질러서는 안 됩니다. **처리한 다음에 커밋**하세요."
      en: "Commits must never run far ahead of the results: **process first, then commit**."
    expects:
      ko: "{group} 그룹이 커밋한 오프셋이 {out} 토픽에 쓴 결과보다 수천 건씩 앞서는 순간이 없어야 합니다."
      en: "The commits of group {group} must never be thousands of orders ahead of the results in topic {out}."
    check:
      all:
        - any:
            - record-count: { topic: "{out}", at-least: 1 }
            - all:
                - not: { committed-offset: { group: "{group}", topic: "{topic}", partition: 0, at-least: 1600 } }
                - not: { committed-offset: { group: "{group}", topic: "{topic}", partition: 1, at-least: 1600 } }
                - not: { committed-offset: { group: "{group}", topic: "{topic}", partition: 2, at-least: 1600 } }
        # Whoever does a part and then moves the offsets to the end has left the rest behind, however they commit later. A look reads results a moment before commits: hence so few.
        - any:
            - record-count: { topic: "{out}", at-least: 3000 }
            - not: { group-lag: { group: "{group}", topic: "{topic}", at-most: 2000 } }
    credit:
      - { share: 1, done: lag-cleared }
      - share: 0.5
        earned: every-order
        when:
          all:
            - group-lag: { group: "{group}", topic: "{topic}", at-least: 1 }
            - commit-after: { group: "{group}", topic: "{topic}", results: "{out}", first: true, every: true }
      - { share: 0.25, done: every-order }
    hints:
      - say:
          ko: "커밋된 주문은 수천 건인데 `{out}`에는 그 결과가 거의 없던 순간이 있었습니다. 이때 컨슈머가 죽으면 결과가 없는 주문들은 영영 처리되지 않습니다. 실습을 다시 시작해 순서를 바꿔 보세요."
          en: "At one point, thousands of orders were committed while `{out}` had hardly any of their results. If the consumer had crashed then, those orders would never have been processed. Restart the lab and swap the two steps."
  - id: few-duplicates
    points: 1
    shows-numbers: true
    objective: whole-path
    shows:
      ko: "처리한 다음에 커밋하면 중복은 마지막 커밋 이후의 몇 건으로 그칩니다. `kafka-get-offsets.sh --topic {out}`의 합계를 10,000과 비교해 보세요."
      en: "When you commit after processing, only the orders since the last commit can be processed twice. Compare the sum of the offsets from `kafka-get-offsets.sh --topic {out}` with 10,000."
    after: every-order
    ask:
      ko: "재시도로 생긴 중복은 괜찮지만 **500건**까지만입니다."
      en: "Duplicates from retries are fine, but no more than **500**."
    expects:
      ko: "중복은 500건까지 허용되므로 {out} 토픽의 레코드가 10,500개 이하여야 합니다."
      en: "With at most 500 duplicates, topic {out} must hold no more than 10,500 records."
    check:
      record-count: { topic: "{out}", at-most: 10500 }
    independent: { earned: every-order }
    hints:
      - say:
          ko: "`{out}`에 중복이 500건보다 많습니다. 프로그램을 처음부터 다시 돌리면 이미 처리한 주문이 또 쓰입니다. 커밋된 위치부터 이어서 처리하도록 하고, 실습을 다시 시작하세요."
          en: "`{out}` holds more than 500 duplicates. Running the program from the start writes the processed orders again. Make it resume from the committed offset, and restart the lab."
solution:
  - copy: { from: "{topic}", to: "{out}", group: "{group}", commit: after }
right:
  - name: exactly-once
    does:
      - copy: { from: "{topic}", to: "{out}", group: "{group}", commit: transaction }
  - name: in-three-runs
    does:
      - copy: { from: "{topic}", to: "{out}", group: "{group}", records: 2500, commit: after }
      - copy: { from: "{topic}", to: "{out}", group: "{group}", records: 4000, commit: after }
      - copy: { from: "{topic}", to: "{out}", group: "{group}", commit: after }
  - name: most-of-it-first-and-the-rest-in-transactions
    does:
      - copy: { from: "{topic}", to: "{out}", group: "{group}", records: 9000, commit: after }
      - copy: { from: "{topic}", to: "{out}", group: "{group}", commit: transaction }
  - name: died-before-the-commit
    does:
      - copy: { from: "{topic}", to: "{out}", group: "{group}", records: 300, commit: none }
      - copy: { from: "{topic}", to: "{out}", group: "{group}", commit: after }
  - name: beside-a-group-that-jumped-to-the-end
    does:
      - console: kafka-consumer-groups.sh --group {group}-test --topic {topic} --reset-offsets --to-latest --execute
      - consume: { topic: "{topic}", group: "{group}-audit", records: 500, commit: auto }
      - copy: { from: "{topic}", to: "{out}", group: "{group}", commit: after }
  - name: looked-at-a-few-and-went-back
    does:
      - consume: { topic: "{topic}", group: "{group}", records: 5, commit: manual }
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-earliest --execute
      - copy: { from: "{topic}", to: "{out}", group: "{group}", commit: after }
  - name: looked-at-a-few-and-deleted-the-group
    does:
      - consume: { topic: "{topic}", group: "{group}", records: 5, commit: manual }
      - console: kafka-consumer-groups.sh --delete --group {group}
      - copy: { from: "{topic}", to: "{out}", group: "{group}", commit: after }
  - name: consumer-protocol
    does:
      - copy: { from: "{topic}", to: "{out}", group: "{group}", commit: after, config: { group.protocol: consumer } }
  - name: the-console-consumer-piped-into-the-producer
    # A pipe needs the shell of a practice machine.
    only: practice
    does:
      - console:
          run: "kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic {topic} --group {group} --from-beginning --timeout-ms 10000 --command-property auto.commit.interval.ms=600000 | kafka-console-producer.sh --bootstrap-server localhost:9092 --topic {out}"
          seconds: 60
  - name: done-before-the-first-snapshot
    early: true
    does:
      - copy: { from: "{topic}", to: "{out}", group: "{group}", commit: after }
wrong:
  - name: jump-to-latest
    does:
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-latest --execute
    fails: [every-order, lag-cleared, processed-before-committed]
    score: [0, 10]
  - name: committed-first
    does:
      - consume: { topic: "{topic}", group: "{group}", commit: auto }
      - copy: { from: "{topic}", to: "{out}", group: "{group}-again", commit: after }
    fails: processed-before-committed
    score: [30, 60]
  - name: a-part-done-then-moved-to-the-end-and-committed-once-more
    does:
      - copy: { from: "{topic}", to: "{out}", group: "{group}", records: 500, commit: after }
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-latest --execute
      - copy: { from: "{topic}", to: "{out}", group: "{group}-rest", commit: after }
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-latest --execute
    fails: processed-before-committed
    score: [25, 55]
  - name: orders-missing
    does:
      - copy: { from: "{topic}", to: "{out}", group: "{group}", records: 9990, commit: after }
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-latest --execute
    fails: [every-order, lag-cleared]
    score: [30, 60]
  - name: done-twice
    does:
      - copy: { from: "{topic}", to: "{out}", group: "{group}-first", commit: after }
      - copy: { from: "{topic}", to: "{out}", group: "{group}", commit: after }
    fails: few-duplicates
    score: [70, 95]
  - name: never-committed
    does:
      - copy: { from: "{topic}", to: "{out}", group: "{group}", commit: none }
    fails: lag-cleared
    score: [45, 75]
  - name: another-group
    does:
      - copy: { from: "{topic}", to: "{out}", group: "{group}-test", commit: after }
    fails: lag-cleared
    score: [50, 80]
  - name: written-without-reading
    does:
      - produce: { topic: "{out}", records: 10000, value: "order-{i}" }
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-latest --execute
    fails: [every-order, lag-cleared]
    score: [0, 20]
  - name: begun-at-the-end
    does:
      - consume: { topic: "{topic}", group: "{group}", from: latest, commit: auto }
    fails: [every-order, lag-cleared]
    score: [0, 10]
  - name: half-done-and-jumped
    does:
      - copy: { from: "{topic}", to: "{out}", group: "{group}", records: 5000, commit: after }
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-latest --execute
    fails: [every-order, lag-cleared]
    score: [10, 40]
  - name: results-in-another-topic
    does:
      - create-topic: { topic: "my-{out}", partitions: 3 }
      - copy: { from: "{topic}", to: "my-{out}", group: "{group}", commit: after }
    fails: [every-order, lag-cleared, processed-before-committed]
    score: [0, 30]
  - name: started-over-after-the-end
    does:
      - copy: { from: "{topic}", to: "{out}", group: "{group}", commit: after }
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-earliest --execute
      - copy: { from: "{topic}", to: "{out}", group: "{group}", commit: after }
    fails: few-duplicates
    score: [65, 95]
  - name: results-aborted
    does:
      - copy: { from: "{topic}", to: "{out}", group: "{group}", commit: aborted }
    fails: [every-order, lag-cleared, processed-before-committed]
    score: [0, 25]
  - name: committed-before-each-batch
    # Only a practice cluster can tell the order.
    only: practice
    does:
      - copy: { from: "{topic}", to: "{out}", group: "{group}", commit: before }
    fails: lag-cleared
    score: [40, 70]
  - name: committed-before-each-batch-and-once-more-at-the-end
    # Only a practice cluster can tell the order.
    only: practice
    does:
      - copy: { from: "{topic}", to: "{out}", group: "{group}", commit: before }
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-latest --execute
    fails: lag-cleared
    score: [40, 70]
  - name: committed-too-early-in-every-batch-but-the-first-and-the-last
    # Only a practice cluster can tell the order.
    only: practice
    does:
      - copy: { from: "{topic}", to: "{out}", group: "{group}", records: 500, commit: after }
      - copy: { from: "{topic}", to: "{out}", group: "{group}", records: 9000, commit: before }
      - copy: { from: "{topic}", to: "{out}", group: "{group}", commit: after }
    fails: lag-cleared
    score: [45, 75]
  - name: copied-without-the-group-and-moved-to-the-end
    does:
      - copy: { from: "{topic}", to: "{out}", group: "{group}-copy", commit: none }
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-latest --execute
    fails: lag-cleared
    score: [35, 65]
  - name: backlog-deleted
    does:
      - copy: { from: "{topic}", to: "{out}", group: "{group}", commit: after, records: 5000 }
      - file: { path: purge.json, text: '{{"partitions":[{{"topic":"{topic}","partition":0,"offset":-1},{{"topic":"{topic}","partition":1,"offset":-1},{{"topic":"{topic}","partition":2,"offset":-1}]}' }
      - console: kafka-delete-records.sh --offset-json-file purge.json
    fails: every-order
    score: [0, 30]
