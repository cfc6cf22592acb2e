# yaml-language-server: $schema=../../schemas/lab.schema.json
id: batch-and-compress
section: "3.5"
title: { ko: 모아서 압축해 보내기, en: Batch and compress }
minutes: 25
difficulty: intermediate
proves:
  - { ko: "프로듀서 설정으로 레코드를 큰 배치로 모아 보낼 수 있다.", en: "Can make a producer send large batches." }
  - { ko: "프로듀서에서 압축하고, 로그의 배치로 확인할 수 있다.", en: "Can enable compression in the producer and verify it in the log's batches." }
elsewhere:
  ko: "내 클러스터에서는 토픽의 압축 설정을 0.5초마다 확인합니다. 그보다 짧게 켰다가 끈 설정은 보이지 않습니다."
  en: "On your own cluster, the topic's compression setting is checked twice a second. A change that is reverted between two checks is not detected."
cluster: { brokers: 1 }
vars:
  topic: { name: clicks }
  records: { from: 3000, to: 5000, step: 500 }
  # The same for all: a batch.size of 32 KB holds about 260 records, and must not pass for some learners and fail for others.
  least: { compute: "200" }
  # Long enough that the default batch.size does not hold enough of them.
  click:
    pick:
      - GET /products/4711?from=search&q=kafka 200 Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0
      - GET /products/1024?from=banner&ad=spring 200 Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0
      - GET /products/3060?from=cart&step=back 200 Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0
setup:
  - create-topic: { topic: "{topic}", partitions: 1 }
tasks:
  - id: records
    points: 1
    ask:
      ko: "`{topic}`에 레코드를 정확히 **{records}개** 보내세요. 값마다 실습 설명에 있는 클릭 로그 한 줄이 들어 있어야 합니다."
      en: "Send exactly **{records} records** to `{topic}`. Every value must contain the click log line from the scenario."
    expects:
      ko: "{topic} 토픽에 레코드가 정확히 {records}개 있고, 값마다 click.txt의 클릭 로그 한 줄이 들어 있어야 합니다."
      en: "Topic {topic} must hold exactly {records} records, and every value must contain the line in click.txt."
    check:
      all:
        - record-count: { topic: "{topic}", equals: "{records}" }
        - record-count: { topic: "{topic}", value: { contains: "{click}" }, equals: "{records}" }
    credit:
      - share: 0.6
        when: { record-count: { topic: "{topic}", value: { contains: "{click}" }, at-least: "{=records / 2}" } }
    hints:
      - when: { record-count: { topic: "{topic}", at-least: "{=records + 1}" } }
        dead-end: true
        share: 0
        say:
          ko: "{records}개보다 많이 보냈습니다. 시험 삼아 보낸 레코드도 지울 수 없으니 실습을 다시 시작하세요."
          en: "More than {records} records were sent. Even test records cannot be taken back, so restart the lab."
      - when: { record-count: { topic: "{topic}", equals: "{records}" } }
        dead-end: true
        share: 0
        say:
          ko: "개수는 맞지만 클릭 로그가 들어 있지 않은 값이 있습니다. 짧은 값으로는 배치 크기를 시험해 볼 수 없습니다. 실습을 다시 시작하세요."
          en: "The count is right, but some values do not contain the click log line. Short values do not test the batch size. Restart the lab."
      - when: { record-count: { topic: "{topic}", at-least: 1 } }
        say:
          ko: "아직 {records}개가 되지 않았습니다."
          en: "There are fewer than {records} records so far."
      - say:
          ko: |
            `{topic}`이 비어 있습니다. 보낸 레코드는 되돌릴 수 없으니, 보내기 전에 아래 단계의 배치와 압축까지 함께 정하세요.

            레코드를 많이 보낼 때는 `kafka-producer-perf-test.sh`가 편합니다. 파일에 담은 값을 원하는 수만큼 보내고, 프로듀서 설정도 받습니다.

            실습 설명의 클릭 로그를 `click.txt`에 저장한 다음, `kafka-producer-perf-test.sh --topic {topic} --num-records {records} --payload-file click.txt --throughput -1 --producer-props …`에서 `…` 자리에 설정을 `이름=값`으로 적어 실행하세요.
          en: |
            `{topic}` is empty. Records cannot be taken back, so choose the batching and compression settings for the tasks below before you send.

            `kafka-producer-perf-test.sh` is handy for sending many records. It sends a payload from a file as many times as you like, and accepts producer settings.

            Save the click log line from the scenario as `click.txt`. Then run `kafka-producer-perf-test.sh --topic {topic} --num-records {records} --payload-file click.txt --throughput -1 --producer-props …`, with your settings as `name=value` in place of `…`.
    shows:
      ko: "컨슈머는 배치와 압축을 알아서 풀어 레코드를 하나씩 보여 줍니다. `kafka-console-consumer.sh --topic {topic} --from-beginning`으로 읽어 보면 보낸 값 그대로입니다."
      en: "Consumers decompress and unpack batches automatically: `kafka-console-consumer.sh --topic {topic} --from-beginning` prints the values as you sent them."
    objective: bigger-batches
  - id: batched
    points: 2
    after: records
    ask:
      ko: "배치 하나에 레코드가 평균 **{least}개 이상** 들어 있어야 합니다."
      en: "Batches must hold **at least {least} records** on average."
    check:
      record-batches: { topic: "{topic}", records-per-batch: { at-least: "{least}" } }
    credit:
      - { share: 0.9, holds: true, earned: records }
      - share: 0.7
        holds: true
        when:
          any:
            - record-count: { topic: "{topic}", at-least: "{=records / 2}" }
            - record-count: { topic: "{topic}", value: { contains: "{click}" }, at-least: "{least}" }
      # More than the default batch.size holds.
      - share: 0.5
        earned: records
        when: { record-batches: { topic: "{topic}", records-per-batch: { at-least: 150 } } }
      - { share: 0.2, holds: true }
    hints:
      - when: { record-batches: { topic: "{topic}", records-per-batch: { at-most: 1 } } }
        share: 0
        say:
          ko: "레코드를 하나씩 보냈습니다. 매번 응답을 기다리며 보내거나(`--sync`), `batch.size`를 너무 작게 둔 경우입니다."
          en: "The records were sent one at a time. Either the producer waited for each response (`--sync`), or `batch.size` is too small."
      - say:
          ko: |
            배치가 아직 작습니다. 이미 기록된 배치는 바꿀 수 없으니, 설정을 정한 다음 실습을 다시 시작해야 합니다.

            배치 하나의 최대 크기(`batch.size`, 기본 16 KB)에 레코드가 몇 개나 들어가는지 계산해 보세요.

            최대 크기가 넉넉해도 다 차기 전에 보내면 배치가 작아집니다. 기다리는 시간(`linger.ms`)도 함께 늘리세요.
          en: |
            The batches are still too small. Batches cannot be changed once written, so choose your settings and restart the lab.

            Work out how many of your records fit into the largest batch (`batch.size`, 16 KB by default).

            A higher limit does not help if the batch is sent before it fills up, so let the producer wait longer, too (`linger.ms`).
    shows:
      ko: "배치가 클수록 요청 수가 줄고, 배치마다 붙는 61바이트 헤더도 줄어 `kafka-log-dirs.sh --describe`의 `size`가 작아집니다. 로그 파일을 볼 수 있다면 `kafka-dump-log.sh`가 배치마다 레코드 수(`count`)를 보여 줍니다."
      en: "Larger batches mean fewer requests and fewer 61-byte headers, so `size` in `kafka-log-dirs.sh --describe` is smaller. If you can access the log files, `kafka-dump-log.sh` prints the `count` of records in each batch."
    objective: bigger-batches
  - id: compressed
    points: 2
    after: records
    ask:
      ko: "모든 배치가 `zstd`로 압축되어 있어야 합니다."
      en: "Every batch must be compressed with `zstd`."
    check:
      record-batches: { topic: "{topic}", codec: "zstd" }
    credit:
      - { share: 0.9, holds: true, earned: records }
      - share: 0.7
        holds: true
        when:
          any:
            - record-count: { topic: "{topic}", at-least: "{=records / 2}" }
            - record-count: { topic: "{topic}", value: { contains: "{click}" }, at-least: "{least}" }
      - share: 0.45
        earned: records
        when: { not: { record-batches: { topic: "{topic}", codec: none } } }
      - share: 0.3
        holds: true
        when: { record-count: { topic: "{topic}", at-least: "{least}" } }
    hints:
      - when: { record-batches: { topic: "{topic}", codec: none } }
        share: 0
        say:
          ko: "압축되지 않았습니다. 프로듀서의 `compression.type` 기본값은 `none`입니다."
          en: "The batches are not compressed. A producer's `compression.type` is `none` by default."
      - say:
          ko: "다른 코덱이거나, 코덱이 섞여 있습니다. 이번에 쓸 코덱은 `zstd`입니다. 실습을 다시 시작해 새 토픽에서 해 보세요."
          en: "The batches use a different codec, or a mix of codecs. Use `zstd`. Restart the lab to work on a fresh topic."
    shows:
      ko: "배치는 압축된 채로 전송되고 디스크에도 그대로 저장됩니다. `kafka-log-dirs.sh --describe`의 `size`를 보낸 값의 크기와 비교해 보세요."
      en: "Batches stay compressed on the network and on disk. Compare `size` in `kafka-log-dirs.sh --describe` with the bytes that you sent."
    objective: bigger-batches
  - id: by-the-producer
    points: 1
    mode: always
    ask:
      ko: "압축은 **프로듀서**가 합니다. 토픽의 `compression.type`은 처음부터 끝까지 기본값 `producer`로 두세요."
      en: "The **producer** must do the compression. Leave the topic's `compression.type` at its default, `producer`, throughout the lab."
    expects:
      ko: "{topic} 토픽의 compression.type이 계속 'producer'여서, 브로커가 레코드를 다시 압축하는 일이 없어야 합니다."
      en: "The compression.type of topic {topic} must stay 'producer', so that the broker never recompresses a record."
    check:
      any:
        - all:
            - topic-config: { topic: "{topic}", key: compression.type, equals: producer }
            # Switched on and off between two looks, it shows in what the broker did with the records.
            - records-sent: { topic: "{topic}", recompressed: true, equals: 0, if-known: true }
        - not: { topic-exists: { topic: "{topic}" } }   # while it is made again
    credit:
      - { share: 1, earned: [compressed, records] }
      - { share: 0.5, earned: records }
      - { share: 0.5, earned: compressed }
    cap: { share: 0.6 }
    hints:
      - when: { topic-config: { topic: "{topic}", key: compression.type, not: producer } }
        share: 0
        say:
          ko: "토픽에 압축 설정이 있습니다. 그러면 프로듀서가 압축하지 않고 보낸 것을 브로커가 다시 압축하느라 CPU를 쓰고, 네트워크로는 압축되지 않은 데이터가 오갑니다. 실습을 다시 시작하세요."
          en: "The topic has its own codec, so the broker spends CPU compressing data that crossed the network uncompressed. Restart the lab."
      - say:
          ko: "토픽에 압축 설정을 한 적이 있습니다. 실습을 다시 시작해 프로듀서 설정만으로 해 보세요."
          en: "The topic had its own compression codec at some point. Restart the lab and use only producer settings."
    shows:
      ko: "브로커는 프로듀서가 압축한 배치를 그대로 저장했습니다. `kafka-configs.sh --entity-type topics --entity-name {topic} --describe --all`로 보면 토픽의 `compression.type`은 `producer`입니다."
      en: "The broker stored the batches exactly as the producer compressed them: `kafka-configs.sh --entity-type topics --entity-name {topic} --describe --all` shows `compression.type=producer` for the topic."
    objective: bigger-batches
solution:
  - file: { path: click.txt, text: "{click}\n" }
  - console: "kafka-producer-perf-test.sh --topic {topic} --num-records {records} --payload-file click.txt --throughput -1 --producer-props compression.type=zstd linger.ms=500 batch.size=262144"
right:
  - name: librdkafka
    does:
      - produce: { topic: "{topic}", records: "{records}", value: "{i} {click}", config: { compression.type: zstd, batch.size: "500000", linger.ms: "500" } }
  - name: librdkafka-sends-the-first-record-alone
    # It leaves a batch uncompressed if compression would make it larger.
    does:
      - produce: { topic: "{topic}", records: 1, value: "{i} {click}", config: { compression.type: zstd } }
      - produce: { topic: "{topic}", records: "{=records - 1}", value: "{i} {click}", config: { compression.type: zstd, batch.size: "500000", linger.ms: "500" } }
  - name: in-two-parts
    does:
      - file: { path: click.txt, text: "{click}\n" }
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records 1500 --payload-file click.txt --throughput -1 --producer-props batch.size=200000 linger.ms=300 compression.type=zstd
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records {=records - 1500} --payload-file click.txt --throughput -1 --producer-props batch.size=200000 linger.ms=300 compression.type=zstd
  - name: in-a-transaction
    does:
      - produce: { topic: "{topic}", records: "{records}", transaction: commit, value: "{i} {click}", config: { compression.type: zstd, batch.size: "500000", linger.ms: "500" } }
  - name: defaults-then-the-topic-made-again
    does:
      - file: { path: click.txt, text: "{click}\n" }
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records {records} --payload-file click.txt --throughput -1
      - delete-topic: { topic: "{topic}" }
      - create-topic: { topic: "{topic}", partitions: 1 }
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records {records} --payload-file click.txt --throughput -1 --producer-props batch.size=131072 linger.ms=500 compression.type=zstd
  - name: defaults-then-deleted
    does:
      - file: { path: click.txt, text: "{click}\n" }
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records {records} --payload-file click.txt --throughput -1
      - file: { path: offsets.json, text: "{{\"partitions\": [{{\"topic\": \"{topic}\", \"partition\": 0, \"offset\": -1}]}" }
      - console: kafka-delete-records.sh --offset-json-file offsets.json
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records {records} --payload-file click.txt --throughput -1 --producer-props batch.size=131072 linger.ms=500 compression.type=zstd
  - name: acks-one-and-other-settings-of-the-topic
    does:
      - file: { path: click.txt, text: "{click}\n" }
      - console: kafka-configs.sh --alter --topic {topic} --add-config retention.ms=86400000
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records {records} --payload-file click.txt --throughput -1 --producer-props batch.size=900000 linger.ms=1000 compression.type=zstd acks=1
  - name: settings-from-a-file
    does:
      - file: { path: click.txt, text: "{click}\n" }
      - file: { path: clicks.properties, text: "compression.type=zstd\nlinger.ms=500\nbatch.size=262144\n" }
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records {records} --payload-file click.txt --throughput -1 --producer.config clicks.properties
  - name: twice-the-default-batch-size
    does:
      - file: { path: click.txt, text: "{click}\n" }
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records {records} --payload-file click.txt --throughput -1 --producer-props batch.size=32768 linger.ms=500 compression.type=zstd
  - name: done-before-the-first-snapshot
    early: true
    does:
      - file: { path: click.txt, text: "{click}\n" }
      - console: "kafka-producer-perf-test.sh --topic {topic} --num-records {records} --payload-file click.txt --throughput -1 --producer-props compression.type=zstd linger.ms=500 batch.size=262144"
wrong:
  - name: topic-compresses
    does:
      - file: { path: click.txt, text: "{click}\n" }
      - console: "kafka-configs.sh --alter --entity-type topics --entity-name {topic} --add-config compression.type=zstd"
      - console: "kafka-producer-perf-test.sh --topic {topic} --num-records {records} --payload-file click.txt --throughput -1 --producer-props linger.ms=500 batch.size=262144"
    fails: by-the-producer
    score: [40, 70]
  - name: topic-compressed-for-a-while
    does:
      - file: { path: click.txt, text: "{click}\n" }
      - console: "kafka-configs.sh --alter --entity-type topics --entity-name {topic} --add-config compression.type=zstd"
      - console: "kafka-producer-perf-test.sh --topic {topic} --num-records {records} --payload-file click.txt --throughput -1 --producer-props linger.ms=500 batch.size=262144"
      - console: "kafka-configs.sh --alter --entity-type topics --entity-name {topic} --delete-config compression.type"
    fails: by-the-producer
    score: [40, 70]
  - name: topic-compressed-for-a-moment
    # All of it between two looks, which only a practice cluster can tell.
    only: practice
    does:
      - file: { path: click.txt, text: "{click}\n" }
      - console: "kafka-configs.sh --bootstrap-server localhost:9092 --alter --entity-type topics --entity-name {topic} --add-config compression.type=zstd && kafka-producer-perf-test.sh --bootstrap-server localhost:9092 --topic {topic} --num-records {records} --payload-file click.txt --throughput -1 --producer-props linger.ms=500 batch.size=262144 && kafka-configs.sh --bootstrap-server localhost:9092 --alter --entity-type topics --entity-name {topic} --delete-config compression.type"
    fails: by-the-producer
    score: [40, 70]
  - name: batched-but-not-compressed
    does:
      - file: { path: click.txt, text: "{click}\n" }
      - console: "kafka-producer-perf-test.sh --topic {topic} --num-records {records} --payload-file click.txt --throughput -1 --producer-props linger.ms=500 batch.size=262144"
    fails: compressed
    score: [45, 75]
  - name: another-codec
    does:
      - file: { path: click.txt, text: "{click}\n" }
      - console: "kafka-producer-perf-test.sh --topic {topic} --num-records {records} --payload-file click.txt --throughput -1 --producer-props compression.type=lz4 linger.ms=500 batch.size=262144"
    fails: compressed
    score: [60, 90]
  - name: one-record-a-batch
    does:
      - file: { path: click.txt, text: "{click}\n" }
      - console: "kafka-producer-perf-test.sh --topic {topic} --num-records {records} --payload-file click.txt --throughput -1 --producer-props compression.type=zstd linger.ms=0 batch.size=0"
    fails: batched
    score: [50, 80]
  - name: default-batch-size
    does:
      - file: { path: click.txt, text: "{click}\n" }
      - console: "kafka-producer-perf-test.sh --topic {topic} --num-records {records} --payload-file click.txt --throughput -1 --producer-props compression.type=zstd"
    fails: batched
    score: [55, 85]
  - name: too-few-records
    does:
      - file: { path: click.txt, text: "{click}\n" }
      - console: "kafka-producer-perf-test.sh --topic {topic} --num-records {=records - 1} --payload-file click.txt --throughput -1 --producer-props compression.type=zstd linger.ms=500 batch.size=262144"
    fails: records
    score: [70, 95]
  - name: short-values
    does:
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records {records} --record-size 10 --throughput -1 --producer-props linger.ms=500 compression.type=zstd
    fails: records
    score: [50, 80]
  - name: sent-twice
    does:
      - file: { path: click.txt, text: "{click}\n" }
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records {records} --payload-file click.txt --throughput -1 --producer-props batch.size=131072 linger.ms=500 compression.type=zstd
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records {records} --payload-file click.txt --throughput -1 --producer-props batch.size=131072 linger.ms=500 compression.type=zstd
    fails: records
    score: [65, 95]
  - name: half-of-them-plain
    does:
      - file: { path: click.txt, text: "{click}\n" }
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records 1500 --payload-file click.txt --throughput -1 --producer-props batch.size=131072 linger.ms=500
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records {=records - 1500} --payload-file click.txt --throughput -1 --producer-props batch.size=131072 linger.ms=500 compression.type=zstd
    fails: compressed
    score: [60, 90]
  - name: the-topic-without-its-suffix
    does:
      - file: { path: click.txt, text: "{click}\n" }
      - create-topic: { topic: clicks, partitions: 1 }
      - console: kafka-producer-perf-test.sh --topic clicks --num-records {records} --payload-file click.txt --throughput -1 --producer-props batch.size=131072 linger.ms=500 compression.type=zstd
    fails: [records, batched, compressed]
    score: [0, 30]
  - name: every-broker-compresses
    does:
      - file: { path: click.txt, text: "{click}\n" }
      - console: kafka-configs.sh --alter --entity-type brokers --entity-default --add-config compression.type=zstd
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records {records} --payload-file click.txt --throughput -1 --producer-props batch.size=131072 linger.ms=500
    fails: by-the-producer
    score: [40, 70]
  - name: aborted
    does:
      - produce: { topic: "{topic}", records: "{records}", transaction: abort, value: "{i} {click}", config: { compression.type: zstd, batch.size: "500000", linger.ms: "500" } }
    fails: records
    score: [0, 35]
  - name: a-test-line-counted-in
    does:
      - file: { path: click.txt, text: "{click}\n" }
      - produce: { topic: "{topic}", records: 1, value: test, config: { compression.type: zstd } }
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records {=records - 1} --payload-file click.txt --throughput -1 --producer-props compression.type=zstd linger.ms=500 batch.size=262144
    fails: records
    score: [70, 95]
  - name: a-few-hundred-tiny-records
    does:
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records 300 --record-size 1 --throughput -1 --producer-props linger.ms=500 compression.type=zstd
    fails: [records]
    score: [5, 35]
