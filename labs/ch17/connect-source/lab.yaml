# yaml-language-server: $schema=../../schemas/lab.schema.json
id: connect-source
section: "17.3"
title: { ko: 재시작해도 이어 읽는 소스 커넥터, en: A source connector that resumes }
minutes: 25
difficulty: intermediate
needs: [ "17.1", "17.2" ]
runs-with: Kafka Connect
cluster: { brokers: 1 }
proves:
  - ko: "소스 커넥터에 SMT를 붙여 REST API로 등록할 수 있다."
    en: "Can add transforms to a source connector and register it through the REST API."
  - ko: "워커를 재시작한 뒤 커넥터가 중복 없이 이어 읽는지 확인할 수 있다."
    en: "Can verify that a connector resumes without duplicates after its worker restarts."
vars:
  topic: { name: access-log }
  connector: { name: web-log }
  host: { name: web }
  workers: { name: workers }
  configs: { name: connect-configs }
  offsets: { name: connect-offsets }
  status: { name: connect-status }
setup:
  - create-topic: { topic: "{topic}", partitions: 1 }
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
    source.json: |
      {{
        "connector.class": "org.apache.kafka.connect.file.FileStreamSourceConnector",
        "file": "access.log",
        "topic": "{topic}",
        "value.converter": "org.apache.kafka.connect.json.JsonConverter",
        "value.converter.schemas.enable": "false"
      }
    access.log: |
      day 09:02 GET /menu 200
      day 09:15 GET /menu/tea 200
      day 11:40 POST /orders 201
      day 14:07 GET /coupons 404
      day 17:31 POST /orders 201
    night.log: |
      night 23:10 GET /menu 200
      night 23:12 POST /orders 500
      night 23:13 POST /orders 201
tasks:
  - id: register
    points: 3
    mode: edge
    objective: transforms
    ask:
      ko: "`source.json`에 SMT `HoistField`와 `InsertField`를 추가하세요. 줄은 `line` 필드에 담고, `host` 필드에는 `{host}`를 넣습니다. 그런 다음 커넥터 `{connector}`로 등록해 `{topic}`에 레코드가 들어가게 하세요."
      en: "Add the transforms `HoistField` and `InsertField` to `source.json`: the line goes into the field `line`, and the field `host` is `{host}`. Then register it as the connector `{connector}`, so that records reach `{topic}`."
    check:
      all:
        - connector-config: { connector: "{connector}", config-topic: "{configs}", settings: { "transforms.*.type": { contains: HoistField } } }
        - connector-config: { connector: "{connector}", config-topic: "{configs}", settings: { "transforms.*.type": { contains: InsertField } } }
        - connector-state: { connector: "{connector}", status-topic: "{status}", is: running }
        # A task reports RUNNING before its first record can fail.
        - record-count: { topic: "{topic}", at-least: 1 }
    shows-numbers: true
    credit:
      - { share: 0.3, when: { connector-config: { connector: "{connector}", config-topic: "{configs}", settings: { topic: "{topic}" } } } }
    hints:
      - when: { connector-state: { connector: "{connector}", status-topic: "{status}", is: failed, cause: Only Struct objects } }
        share: 0.5
        say:
          ko: |
            `InsertField`가 문자열을 받아 실패했습니다. 필드는 구조가 있는 값에만 추가할 수 있습니다.

            `transforms`에 `HoistField$Value`의 별칭을 먼저 적고 같은 `PUT` 요청을 다시 보내세요.
          en: |
            `InsertField` failed because it was given a string. Only a structured value can take another field.

            In `transforms`, put the alias of `HoistField$Value` first, and send the same `PUT` request again.
      - say:
          ko: |
            `transforms`에 별칭을 실행 순서대로 적고, 별칭마다 `transforms.별칭.type`과 옵션을 적습니다.

            `HoistField`의 옵션은 `field`, `InsertField`의 옵션은 `static.field`와 `static.value`입니다.

            ```json
            "transforms": "wrap,tag",
            "transforms.wrap.type": "org.apache.kafka.connect.transforms.HoistField$Value",
            "transforms.wrap.field": "…",
            "transforms.tag.type": "org.apache.kafka.connect.transforms.InsertField$Value",
            "transforms.tag.static.field": "…",
            "transforms.tag.static.value": "…",
            ```
          en: |
            List aliases in `transforms` in the order in which they run. Give each a `transforms.ALIAS.type` and its options.

            `HoistField` takes `field`, and `InsertField` takes `static.field` and `static.value`.

            ```json
            "transforms": "wrap,tag",
            "transforms.wrap.type": "org.apache.kafka.connect.transforms.HoistField$Value",
            "transforms.wrap.field": "…",
            "transforms.tag.type": "org.apache.kafka.connect.transforms.InsertField$Value",
            "transforms.tag.static.field": "…",
            "transforms.tag.static.value": "…",
            ```
    shows:
      ko: "커넥터의 설정과 상태는 Kafka에 저장됩니다. `kafka-topics.sh --list`에 워커가 만든 내부 토픽이 보입니다."
      en: "The connector's settings and state are stored in Kafka. `kafka-topics.sh --list` shows the worker's internal topics."

  - id: transform
    points: 3
    after: register
    independent: true
    objective: transforms
    ask:
      ko: "`day`로 시작하는 5줄이 모두 `{topic}`에 들어갔는지 확인하세요. 값은 `line`에 그 줄이 있고 `host`가 `{host}`인 JSON이어야 합니다."
      en: "Check that all 5 `day` lines are in `{topic}`. Each value must be JSON whose `line` is the line and whose `host` is `{host}`."
    check:
      record-count: { topic: "{topic}", json: { line: { contains: day }, host: "{host}" }, at-least: 5 }
    hints:
      - when: { record-count: { topic: "{topic}", json: { payload.line: { contains: day }, payload.host: "{host}" }, at-least: 5 } }
        share: 0.6
        say:
          ko: |
            필드는 맞지만 값이 `schema`와 `payload`로 감싸여 있습니다.

            커넥터에 `value.converter`와 `value.converter.schemas.enable=false`를 둘 다 적고, 위의 안내대로 오프셋을 지우세요.
          en: |
            The fields are right, but the value is wrapped in `schema` and `payload`.

            Give the connector both `value.converter` and `value.converter.schemas.enable=false`, then reset its offsets as described above.
      - when: { record-count: { topic: "{topic}", at-least: 5 } }
        share: 0.2
        say:
          ko: |
            줄이 다른 모양으로 들어갔습니다. 설정을 고쳐도 이미 읽은 줄은 다시 보내지 않습니다.

            `kafka-console-consumer.sh --topic {topic} --from-beginning`으로 값을 확인하세요. 설정을 고친 다음 위의 안내대로 오프셋을 지웁니다.
          en: |
            The lines arrived in another form. Correcting the settings does not resend lines that were already read.

            Look at them with `kafka-console-consumer.sh --topic {topic} --from-beginning`. Correct the settings, then reset the offsets as described above.
    shows:
      ko: "SMT가 바꾼 값을 컨버터가 JSON으로 저장했습니다: `kafka-console-consumer.sh --topic {topic} --from-beginning`"
      en: "The converter stored the transformed values as JSON: `kafka-console-consumer.sh --topic {topic} --from-beginning`"

  - id: stop
    points: 1
    mode: each
    after: register
    objective: source-offsets
    ask:
      ko: "`start.py`를 실행한 터미널에서 Ctrl+C로 워커를 종료하고, 이 단계가 완료될 때까지 기다리세요. 커넥터 `{connector}`는 지우지 않습니다."
      en: "Stop the worker with Ctrl+C in the terminal of `start.py`, and wait until this task is done. Do not delete the connector `{connector}`."
    check:
      all:
        - connector-state: { connector: "{connector}", status-topic: "{status}", is: unassigned }
        # A connector is also unassigned for a moment whenever its settings change.
        - not: { group-state: { group: "{workers}", is: stable } }
    hints:
      - say:
          ko: "강제로 종료된 워커는 상태를 기록하지 못합니다. 이미 껐는데도 완료되지 않으면 다시 시작한 뒤 Ctrl+C로 종료하세요."
          en: "A killed worker cannot record its state. If it is already gone and this task stays open, start it again and use Ctrl+C."
    shows:
      ko: "워커는 꺼졌지만 파일을 어디까지 읽었는지는 남아 있습니다: `kafka-console-consumer.sh --topic {offsets} --from-beginning`"
      en: "The worker is gone, but its position in the file remains: `kafka-console-consumer.sh --topic {offsets} --from-beginning`"

  - id: resume
    points: 3
    mode: edge
    after: stop
    objective: source-offsets
    ask:
      ko: |
        `cat night.log >> access.log`로 밤사이의 로그를 덧붙이고 워커를 다시 시작하세요. `{topic}`에는 `line`이 `night`로 시작하는 3줄만 새로 들어가고, `day` 줄은 다시 들어가지 않아야 합니다.
        Windows에서는 `cmd /c "type night.log >> access.log"`를 씁니다.
      en: |
        Append the night's log with `cat night.log >> access.log`, and start the worker again. `{topic}` must gain the 3 records whose `line` begins with `night`, and no `day` line again.
        On Windows, use `cmd /c "type night.log >> access.log"`.
    check:
      all:
        - record-count: { topic: "{topic}", since: stop, json: { line: { contains: night } }, equals: 3 }
        - record-count: { topic: "{topic}", since: stop, json: { line: { contains: day } }, equals: 0 }
    shows-numbers: true
    hints:
      - when: { record-count: { topic: "{topic}", since: stop, json: { line: { contains: day } }, at-least: 1 } }
        share: 0.3
        say:
          ko: |
            파일을 처음부터 다시 읽었습니다. 오프셋을 지우거나 커넥터 이름 또는 `file` 경로를 바꾸면 이렇게 됩니다.

            커넥터는 `{connector}`만 남기세요. 워커를 다시 종료하고 `night.log`를 한 번 더 덧붙인 뒤, 설정을 바꾸지 말고 시작하세요.
          en: |
            The file was read from the start again. That happens if the offsets are reset, or if the connector's name or its `file` path changes.

            Keep only the connector `{connector}`. Stop the worker again, append `night.log` once more, and start it without changing anything.
      - when: { record-count: { topic: "{topic}", since: stop, json: { line: { contains: night } }, at-least: 4 } }
        share: 0.5
        say:
          ko: |
            `night` 줄이 중복으로 들어갔습니다. 파일에 두 번 덧붙였거나, 같은 파일을 읽는 커넥터가 둘입니다.

            커넥터는 `{connector}`만 남기세요. 워커를 다시 종료하고 `night.log`를 한 번만 덧붙인 뒤 시작하세요.
          en: |
            The `night` lines arrived more than once. Either they were appended twice, or two connectors read the file.

            Keep only the connector `{connector}`. Stop the worker again, append `night.log` once, and start it.
      - say:
          ko: |
            커넥터를 다시 등록할 필요는 없습니다. 워커가 설정과 오프셋을 Kafka에서 읽어 옵니다.

            워커를 종료하기 전에 덧붙인 줄은 세지 않으므로 한 번 더 덧붙이세요. 마지막 줄도 줄바꿈으로 끝나야 합니다.
          en: |
            You need not register the connector again. The worker reads its settings and offsets from Kafka.

            Lines that were appended before the worker stopped do not count, so append them once more. The last line needs a line break too.
    shows:
      ko: "새 워커가 저장된 오프셋부터 이어 읽었습니다. `kafka-console-consumer.sh --topic {offsets} --from-beginning`에서 `position`이 늘어난 것을 볼 수 있습니다."
      en: "The new worker continued at the stored offset. `kafka-console-consumer.sh --topic {offsets} --from-beginning` shows that `position` has grown."
