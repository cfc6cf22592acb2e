# yaml-language-server: $schema=../../schemas/lab.schema.json
id: connect-dead-letters
section: "17.4"
title: { ko: 실패한 싱크를 데드 레터 큐로 복구하기, en: Repair a failed sink with dead letters }
minutes: 25
difficulty: intermediate
needs: [ "17.1", "17.2" ]
runs-with: Kafka Connect
cluster: { brokers: 1 }
proves:
  - ko: "실패한 태스크의 원인을 상태 응답에서 찾을 수 있다."
    en: "Can find the cause of a failed task in its status."
  - ko: "깨진 레코드를 데드 레터 큐에 보관하고 원래 위치를 추적할 수 있다."
    en: "Can keep broken records in a dead letter queue and trace where they came from."
vars:
  topic: { name: payments }
  dead: { name: payments-dlq }
  connector: { name: ledger }
  first: { from: 5, to: 25 }
  second: { from: 10, to: 60 }
  valid: { compute: first + second + 7 }
  workers: { name: workers }
  configs: { name: connect-configs }
  offsets: { name: connect-offsets }
  status: { name: connect-status }
answers:
  - id: offset
    kind: number
    ask: { ko: "`CSV` 레코드의 원래 오프셋", en: "The original offset of the `CSV` record" }
  - id: lines
    kind: number
    ask: { ko: "`ledger.txt`의 줄 수", en: "The number of lines in `ledger.txt`" }
setup:
  - create-topic: { topic: "{topic}", partitions: 1 }
  - produce: { topic: "{topic}", records: "{first}", value: '{{"id":"A-{i}","amount":4500}' }
  - produce: { topic: "{topic}", records: [ "TIMEOUT from card reader" ] }
  - produce: { topic: "{topic}", records: "{second}", value: '{{"id":"B-{i}","amount":12000}' }
  - produce: { topic: "{topic}", records: [ "CSV,X-1,8900" ] }
  - produce: { topic: "{topic}", records: 7, value: '{{"id":"C-{i}","amount":3000}' }
download:
  starter: connect
  requires:
    ko: "Python 3.9 이상, curl, Docker. Docker가 없으면 Java 17 이상을 설치하고 [Kafka 4.x](https://kafka.apache.org/downloads)의 폴더를 `KAFKA_HOME`에 지정합니다."
    en: "Python 3.9 or later, curl and Docker. Without Docker, install Java 17 or later and set `KAFKA_HOME` to a folder with [Kafka 4.x](https://kafka.apache.org/downloads)."
  command: python3 start.py
  properties:
    group.id: "{workers}"
    config.storage.topic: "{configs}"
    offset.storage.topic: "{offsets}"
    status.storage.topic: "{status}"
  files:
    sink.json: |
      {{
        "connector.class": "org.apache.kafka.connect.file.FileStreamSinkConnector",
        "topics": "{topic}",
        "file": "ledger.txt",
        "value.converter": "org.apache.kafka.connect.json.JsonConverter",
        "value.converter.schemas.enable": "false"
      }
tasks:
  - id: fail
    points: 2
    mode: edge
    objective: diagnose
    ask:
      ko: "`sink.json`을 고치지 말고 커넥터 `{connector}`로 등록해 장애를 재현하세요. 상태 응답의 `trace`에서 `JsonParseException`을 찾아 읽어 보세요."
      en: "Reproduce the failure: register `sink.json`, unchanged, as the connector `{connector}`. Find and read the `JsonParseException` in the `trace` of its status."
    check:
      connector-state: { connector: "{connector}", status-topic: "{status}", is: failed, cause: JsonParseException }
    hints:
      - when: { group-lag: { group: "connect-{connector}", topic: "{topic}", equals: 0 } }
        say:
          ko: "싱크가 이미 끝까지 읽어서 실패할 레코드가 없습니다. 처음 받은 설정을 다시 등록하고 위의 안내대로 오프셋을 지우세요."
          en: "The sink has already read to the end, so nothing is left to fail on. Register the original settings, and reset the offsets as described above."
      - say:
          ko: |
            `start.py`가 준비되었다고 알리면 다른 터미널에서 같은 폴더로 가서 위의 `PUT` 요청을 보냅니다.

            커넥터가 `RUNNING`이어도 `tasks`의 상태는 다를 수 있습니다. 원인은 `trace`의 마지막 `Caused by`에 있습니다.
          en: |
            Once `start.py` says that Connect is ready, send the `PUT` request above from another terminal in the same folder.

            The connector can be `RUNNING` while its `tasks` are not. The cause is the last `Caused by` in the `trace`.
    shows:
      ko: "레코드 하나가 태스크를 멈췄습니다. 실패는 상태 토픽에도 남습니다: `kafka-console-consumer.sh --topic {status} --from-beginning`"
      en: "A single record stopped the task. The status topic has the failure too: `kafka-console-consumer.sh --topic {status} --from-beginning`"

  - id: repair
    points: 3
    mode: edge
    after: fail
    independent: true
    objective: dead-letters
    ask:
      ko: "`{connector}`가 깨진 레코드는 원인을 담은 헤더와 함께 `{dead}`로 보내고, `{topic}`을 끝까지 처리하도록 설정을 고치세요. `value.converter`는 `JsonConverter` 그대로 둡니다."
      en: "Change `{connector}` so that it sends broken records to `{dead}`, with headers that give the cause, and processes `{topic}` to its end. Keep `JsonConverter` as the `value.converter`."
    check:
      all:
        - connector-config:
            connector: "{connector}"
            config-topic: "{configs}"
            settings: { errors.deadletterqueue.topic.name: "{dead}", value.converter: { contains: Json } }
        - connector-state: { connector: "{connector}", status-topic: "{status}", is: running }
        - group-lag: { group: "connect-{connector}", topic: "{topic}", equals: 0 }
    shows-numbers: true
    credit:
      - share: 0.3
        when: { connector-config: { connector: "{connector}", config-topic: "{configs}", settings: { errors.deadletterqueue.topic.name: "{dead}" } } }
    cap:
      share: 0.3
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
          ko: "깨진 레코드와 함께 정상 결제까지 삭제되었습니다. 토픽은 그대로 두고 커넥터 설정만 고쳐야 합니다. 실습을 되돌리거나 다시 시작하세요."
          en: "Valid payments were deleted along with the broken records. Leave the topic as it is, and change only the connector. Undo, or restart the lab."
      - when: { connector-state: { connector: "{connector}", status-topic: "{status}", is: failed, cause: InvalidReplicationFactor } }
        share: 0.5
        say:
          ko: |
            데드 레터 토픽을 만들지 못했습니다. 기본 복제 계수가 브로커 수보다 큽니다.

            `errors.deadletterqueue.topic.replication.factor`를 브로커 수에 맞추세요.
          en: |
            The dead letter topic could not be created: its default replication factor exceeds the number of brokers.

            Set `errors.deadletterqueue.topic.replication.factor` to suit the cluster.
      - when: { connector-config: { connector: "{connector}", config-topic: "{configs}", settings: { value.converter: { contains: String } } } }
        share: 0
        say:
          ko: |
            `StringConverter`는 무엇이든 받아들이므로 깨진 레코드까지 장부에 들어갑니다.

            `JsonConverter`로 되돌리고 데드 레터 큐를 설정한 뒤, 위의 안내대로 오프셋을 지우세요.
          en: |
            `StringConverter` accepts anything, so the broken records end up in the ledger.

            Go back to `JsonConverter`, configure the dead letter queue, and reset the offsets as described above.
      - when:
          connector-config:
            connector: "{connector}"
            config-topic: "{configs}"
            settings: { errors.tolerance: all, errors.deadletterqueue.topic.name: { exists: false } }
        share: 0.3
        say:
          ko: |
            깨진 레코드를 보관하지 않고 건너뜁니다. 어떤 결제가 빠졌는지 아무도 알 수 없습니다.

            `errors.deadletterqueue.topic.name`을 추가하고, 위의 안내대로 오프셋을 지우세요.
          en: |
            Broken records are skipped without being kept, so nobody can tell which payments are missing.

            Add `errors.deadletterqueue.topic.name`, and reset the offsets as described above.
      - say:
          ko: |
            재시작만 하면 같은 레코드에서 또 실패합니다. 오류를 넘기는 설정과 그 레코드를 보관하는 설정이 모두 필요합니다.

            `sink.json`에 `errors.tolerance`, `errors.deadletterqueue.topic.name`, `errors.deadletterqueue.context.headers.enable`을 추가하고 같은 `PUT` 요청을 보내세요.
          en: |
            After a mere restart it fails on the same record. It must be told both to tolerate the error and to keep the record.

            Add `errors.tolerance`, `errors.deadletterqueue.topic.name` and `errors.deadletterqueue.context.headers.enable` to `sink.json`, and send the same `PUT` request.
    shows:
      ko: "`ledger.txt`를 열어 보세요. 싱크의 진행 상황은 컨슈머 그룹으로도 볼 수 있습니다: `kafka-consumer-groups.sh --describe --group connect-{connector}`"
      en: "Open `ledger.txt`. A sink's progress also shows in its consumer group: `kafka-consumer-groups.sh --describe --group connect-{connector}`"

  - id: keep
    points: 3
    after: repair
    independent: true
    objective: dead-letters
    ask:
      ko: "`{dead}`에 `TIMEOUT` 레코드와 `CSV` 레코드가 `__connect.errors.offset` 헤더와 함께 들어 있는지 확인하세요. `amount` 필드가 있는 정상 결제는 없어야 합니다. 정상 결제를 `{topic}`에 다시 보내지 마세요."
      en: "Check that `{dead}` holds the `TIMEOUT` record and the `CSV` record, each with the header `__connect.errors.offset`. It must hold no valid payment, which has the field `amount`. Do not send the valid payments to `{topic}` again."
    check:
      all:
        - record-count: { topic: "{dead}", value: { contains: TIMEOUT }, headers: { __connect.errors.offset: { exists: true } }, at-least: 1 }
        - record-count: { topic: "{dead}", value: { contains: CSV }, headers: { __connect.errors.offset: { exists: true } }, at-least: 1 }
        - record-count: { topic: "{dead}", json: { amount: { exists: true } }, equals: 0 }
        - record-count: { topic: "{topic}", json: { id: C-7 }, at-most: 1 }
    shows-numbers: true
    expects:
      ko: "{dead} 토픽에는 깨진 레코드 두 개가 오프셋 헤더와 함께 있고, 정상 결제는 없어야 합니다. {topic} 토픽에는 결제가 한 번씩만 있어야 합니다."
      en: "Topic {dead} must hold both broken records with their offset header, and no valid payment. Topic {topic} must hold each payment only once."
    cap:
      share: 0.5
      when:
        any:
          - record-count: { topic: "{dead}", json: { amount: { exists: true } }, at-least: 1 }
          - record-count: { topic: "{topic}", json: { id: C-7 }, at-least: 2 }
    hints:
      - when: { record-count: { topic: "{topic}", json: { id: C-7 }, at-least: 2 } }
        dead-end: true
        share: 0.5
        say:
          ko: "결제를 `{topic}`에 다시 보내 두 번씩 들어갔습니다. 다시 읽게 하려면 레코드를 보내지 말고 오프셋을 지워야 합니다. 실습을 되돌리거나 다시 시작하세요."
          en: "The payments were sent to `{topic}` again, so they count twice. To have them read again, reset the offsets instead. Undo, or restart the lab."
      - when: { record-count: { topic: "{dead}", json: { amount: { exists: true } }, at-least: 1 } }
        share: 0
        say:
          ko: |
            정상 결제까지 데드 레터 큐로 갔습니다. `value.converter.schemas.enable`이 `false`인지 확인하세요.

            설정을 고치고 `kafka-topics.sh --delete --topic {dead}`로 토픽을 지운 뒤, 위의 안내대로 오프셋을 지우세요.
          en: |
            Valid payments went to the dead letter queue too. Check that `value.converter.schemas.enable` is `false`.

            Correct it, run `kafka-topics.sh --delete --topic {dead}`, and reset the offsets as described above.
      - when: { record-count: { topic: "{dead}", value: { contains: CSV }, headers: { __connect.errors.offset: { exists: false } }, at-least: 1 } }
        share: 0.5
        say:
          ko: |
            레코드는 보관되었지만 헤더가 없어 어디서 왜 실패했는지 알 수 없습니다.

            `errors.deadletterqueue.context.headers.enable`을 켜고, 위의 안내대로 오프셋을 지우세요.
          en: |
            The records were kept, but without headers nobody can tell where or why they failed.

            Turn on `errors.deadletterqueue.context.headers.enable`, and reset the offsets as described above.
      - say:
          ko: "이미 건너뛴 레코드는 설정을 고쳐도 다시 읽지 않습니다. 위의 안내대로 오프셋을 지우세요."
          en: "Records that were already skipped are not read again when the settings change. Reset the offsets as described above."
    shows:
      ko: "원본 바이트가 그대로 남아 있으므로 고쳐서 다시 보낼 수 있습니다: `kafka-console-consumer.sh --topic {dead} --from-beginning`"
      en: "The original bytes are kept, so they can be corrected and sent again: `kafka-console-consumer.sh --topic {dead} --from-beginning`"

  - id: trace
    points: 2
    after: keep
    independent: { earned: repair }
    objective: dead-letters
    ask:
      ko: "`CSV`로 시작하는 레코드는 `{topic}`의 몇 번 오프셋에 있었나요? `{dead}`의 헤더에서 찾아 적으세요. 장부에는 정상 결제가 **한 번씩만** 있어야 합니다. `wc -l ledger.txt`로 줄 수를 세어 함께 적으세요."
      en: "At which offset of `{topic}` was the record that begins with `CSV`? Find it in the headers in `{dead}`. The ledger must hold each valid payment **once**: count its lines with `wc -l ledger.txt`, and enter both numbers."
    check:
      all:
        - answer-number: { answer: offset, equals: "{=first + second + 1}" }
        - answer-number: { answer: lines, at-least: "{valid}", at-most: "{=valid + 1}" }   # the CSV payment may have been corrected and resent
    credit:
      - { share: 0.5, when: { answer-number: { answer: offset, equals: "{=first + second + 1}" } }, earned: keep }
    cap: { share: 0.7, when: { answer-number: { answer: lines, at-least: "{=valid * 2}" } } }
    hints:
      - when: { answer-number: { answer: lines, at-least: "{=valid * 2}" } }
        share: 0.5
        say:
          ko: |
            결제가 장부에 중복으로 기록되었습니다. 오프셋을 지우면 싱크가 모든 레코드를 파일 끝에 다시 덧붙입니다.

            위의 안내대로 `ledger.txt`도 함께 지우고 처음부터 다시 읽게 하세요.
          en: |
            Payments are in the ledger more than once. After its offsets are reset, the sink appends every record to the file again.

            Start over as described above, and delete `ledger.txt` too.
      - when: { answer-number: { answer: offset, equals: "{first}" } }
        share: 0.5
        say:
          ko: "그것은 `TIMEOUT` 레코드의 오프셋입니다. 헤더는 값보다 앞에 출력됩니다."
          en: "That is the offset of the `TIMEOUT` record. Headers are printed before their value."
      - say:
          ko: |
            데드 레터 토픽의 오프셋은 원래 오프셋과 다릅니다. `__connect.errors.offset` 헤더를 보세요. 장부에는 정상 결제마다 한 줄이 있어야 합니다.

            `kafka-console-consumer.sh --topic {dead} --from-beginning --formatter-property print.headers=true`
          en: |
            A record's offset in the dead letter topic is not its original one. Look at the header `__connect.errors.offset`. The ledger needs one line for each valid payment.

            `kafka-console-consumer.sh --topic {dead} --from-beginning --formatter-property print.headers=true`
    shows:
      ko: "헤더가 가리키는 곳에 원본이 있습니다: `kafka-console-consumer.sh --topic {topic} --partition 0 --offset {=first + second + 1} --max-messages 1`"
      en: "The original is where the headers point: `kafka-console-consumer.sh --topic {topic} --partition 0 --offset {=first + second + 1} --max-messages 1`"
