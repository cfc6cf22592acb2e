# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "4.6"
questions:
  - id: exam-workers-finish-out-of-order
    kind: cloze
    level: apply
    objective: manual-commit
    given:
      base: { from: 120, to: 880, step: 10 }
      gap: { from: 1, to: 4 }
    ask:
      ko: |
        한 파티션의 레코드를 여러 스레드가 처리합니다. 자동 커밋은 꺼져 있고, 표보다 앞의 레코드는 모두 처리했습니다. 커밋 직후에 프로세스가 죽어도 빠지는 레코드가 없어야 합니다.

        ```text
        OFFSET  STATUS
        {base}     done
        {=base + 1}     {=if(gap = 1, 'running', 'done')}
        {=base + 2}     {=if(gap = 2, 'running', 'done')}
        {=base + 3}     {=if(gap = 3, 'running', 'done')}
        {=base + 4}     {=if(gap = 4, 'running', 'done')}
        {=base + 5}     done
        {=base + 6}     running
        {=base + 7}     done
        ```
      en: |
        Several threads process the records of one partition. Auto-commit is off, and everything before this table is done. No record may be skipped, even if the process dies right after a commit.

        ```text
        OFFSET  STATUS
        {base}     done
        {=base + 1}     {=if(gap = 1, 'running', 'done')}
        {=base + 2}     {=if(gap = 2, 'running', 'done')}
        {=base + 3}     {=if(gap = 3, 'running', 'done')}
        {=base + 4}     {=if(gap = 4, 'running', 'done')}
        {=base + 5}     done
        {=base + 6}     running
        {=base + 7}     done
        ```
    text:
      ko: |
        - 지금 커밋해도 되는 가장 큰 오프셋: [[commit]]
        - 그렇게 커밋하고 바로 죽으면 다시 받게 되는 `done` 레코드 수: [[repeated]]
      en: |
        - Highest offset that is safe to commit now: [[commit]]
        - Number of `done` records that are delivered again if it dies right after that commit: [[repeated]]
    blanks:
      commit:
        answer: "base + gap"
        why:
          ko: "커밋은 다음에 읽을 레코드를 가리키므로, 끝나지 않은 첫 레코드를 넘으면 안 됩니다."
          en: "A commit names the next record to read, so it must not pass the first unfinished one."
      repeated:
        answer: "6 - gap"
        why:
          ko: "커밋한 위치 뒤의 레코드는 처리 여부와 상관없이 다시 옵니다."
          en: "Everything after the committed position is delivered again, done or not."
    accept:
      - { given: { base: 120, gap: 1 }, commit: "121", repeated: "5" }
    reject:
      - { given: { base: 120, gap: 1 }, commit: "128", repeated: "0" }
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/clients/consumer/KafkaConsumer.html

  - id: exam-auto-commit-timeline
    kind: numeric
    level: apply
    objective: auto-commit
    given:
      base: { from: 100, to: 500, step: 50 }
      batch: { from: 20, to: 60, step: 10 }
      interval: { pick: [15, 25] }
    ask:
      ko: |
        classic 프로토콜의 Java 컨슈머가 자동 커밋을 쓰며, 커밋 간격은 {interval}초입니다. `t=0`에 오프셋 {base}이 자동 커밋되었습니다. 아래는 `poll()`을 호출한 시각(초)과 그때 반환된 오프셋입니다. 커밋은 모두 성공합니다. 재시작한 컨슈머가 **처음 받는 오프셋**은 얼마인가요?

        ```text
        t=0   poll()  {base}..{=base + batch - 1}
        t=9   poll()  {=base + batch}..{=base + 2 * batch - 1}
        t=18  poll()  {=base + 2 * batch}..{=base + 3 * batch - 1}
        t=27  poll()  {=base + 3 * batch}..{=base + 4 * batch - 1}
        t=29  kill -9
        ```
      en: |
        A Java consumer on the classic protocol auto-commits at an interval of {interval} seconds. At `t=0` it auto-committed offset {base}. This shows when `poll()` was called (in seconds) and which offsets it returned. All commits succeed. What is the **first offset** that it receives after a restart?

        ```text
        t=0   poll()  {base}..{=base + batch - 1}
        t=9   poll()  {=base + batch}..{=base + 2 * batch - 1}
        t=18  poll()  {=base + 2 * batch}..{=base + 3 * batch - 1}
        t=27  poll()  {=base + 3 * batch}..{=base + 4 * batch - 1}
        t=29  kill -9
        ```
    answer: "base + batch * if(interval = 15, 2, 3)"
    quantity: { of: identifier, unit: offset }
    mistakes:
      - when: "base + 4 * batch"
        why:
          ko: "강제 종료된 컨슈머는 마지막 위치를 커밋하지 못합니다."
          en: "A killed consumer does not commit its last position."
      - when: "base"
        why:
          ko: "그 뒤에도 자동 커밋이 있었습니다."
          en: "There was another auto-commit after that one."
    solution:
      text:
        ko: "간격이 지난 뒤의 첫 `poll()`이 그 이전 호출들이 반환한 곳까지 커밋합니다. 다음 간격이 지나기 전에 강제 종료되었으므로 그 위치부터 다시 읽습니다."
        en: "The first `poll()` after the interval commits what earlier calls returned. The process is killed before another interval passes, so it resumes there."
    accept:
      - { given: { base: 100, batch: 20, interval: 15 }, text: "140" }
    reject:
      - { given: { base: 100, batch: 20, interval: 15 }, text: "180" }
    source: https://kafka.apache.org/43/configuration/consumer-configs/#consumerconfigs_auto.commit.interval.ms

  - id: exam-rows-and-text-messages
    kind: cloze
    level: apply
    objective: when-to-commit
    given:
      total: { from: 200, to: 400, step: 20 }
      committed: { from: 50, to: 120, step: 10 }
      extra: { from: 13, to: 39 }
    ask:
      ko: |
        파티션에 서로 다른 주문 {total}건이 오프셋 0부터 있습니다. 컨슈머는 레코드를 받을 때마다 주문 번호를 고유 키로 하여 행을 저장하고(이미 있으면 덮어씁니다), 문자를 한 통 보냅니다. 오프셋 {=committed + extra - 1}까지 처리한 순간 강제 종료되었고, 마지막 커밋은 {committed}입니다. 재시작한 뒤에는 끝까지 처리했습니다.
      en: |
        A partition holds {total} distinct orders, starting at offset 0. For every record it receives, a consumer saves a row with the order number as its unique key (overwriting any existing row) and sends a text message. It is killed just after processing offset {=committed + extra - 1}; its last commit is {committed}. After a restart it runs to the end.
    text:
      ko: |
        - 저장된 행의 수: [[rows]]
        - 보낸 문자의 총수: [[texts]]
      en: |
        - Number of rows stored: [[rows]]
        - Total number of text messages sent: [[texts]]
    blanks:
      rows:
        answer: "total"
        why:
          ko: "고유 키가 있으면 같은 주문을 다시 저장해도 행이 늘지 않습니다."
          en: "With a unique key, saving an order again adds no row."
      texts:
        answer: "total + extra"
        why:
          ko: "커밋한 오프셋의 레코드부터 마지막으로 처리한 레코드까지는 문자가 두 번 나갑니다."
          en: "From the record at the committed offset to the last one processed, each message is sent twice."
    accept:
      - { given: { total: 200, committed: 50, extra: 13 }, rows: "200", texts: "213" }
    reject:
      - { given: { total: 200, committed: 50, extra: 13 }, rows: "200", texts: "212" }
    source: https://kafka.apache.org/43/design/design/#message-delivery-semantics
