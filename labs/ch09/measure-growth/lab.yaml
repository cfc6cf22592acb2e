# yaml-language-server: $schema=../../schemas/lab.schema.json
id: measure-growth
section: "9.6"
title: { ko: 레코드 하나가 디스크에서 차지하는 크기 재기, en: Measure a record's size on disk }
minutes: 20
difficulty: intermediate
proves:
  - ko: "로그 디렉터리의 크기를 재어 레코드당 디스크 사용량을 구할 수 있다."
    en: "Can measure log directories and work out the disk usage per record."
  - ko: "파티션이 어느 디스크(로그 디렉터리)에 있는지 찾을 수 있다."
    en: "Can find the disk (log directory) that holds a partition."
cluster: { brokers: 1, log-dirs: 2 }
vars:
  topic: { name: meters }
  size: { from: 20, to: 48, step: 4 }
  partition: { from: 0, to: 3 }
answers:
  - id: per-record
    kind: number
    unit: bytes
    ask:
      ko: "레코드 하나가 디스크에서 차지하는 크기는 평균 몇 바이트인가요? (소수점 첫째 자리까지)"
      en: "On average, how many bytes does a record take up on disk? (to one decimal place)"
  # One of two directories is soon guessed; who knows the size has seen where it stands.
  - id: partition-size
    kind: number
    unit: bytes
    ask:
      ko: "파티션 `{topic}-{partition}`이 디스크에서 차지하는 크기는 몇 바이트인가요?"
      en: "How many bytes does the partition `{topic}-{partition}` take up on disk?"
  - id: log-dir
    kind: text
    ask:
      ko: "파티션 `{topic}-{partition}`이 있는 로그 디렉터리의 경로는 무엇인가요?"
      en: "What is the path of the log directory that holds the partition `{topic}-{partition}`?"
setup:
  - create-topic: { topic: "{topic}", partitions: 4 }
tasks:
  - id: written
    points: 1
    objective: watch-and-grow
    shows:
      ko: "실제와 비슷한 레코드가 많아야 평균을 믿을 수 있습니다. 몇 건인지는 `kafka-get-offsets.sh`가 보여 주는 파티션별 오프셋을 더하면 나옵니다."
      en: "A reliable average needs many realistic records. To count them, add up the offsets that `kafka-get-offsets.sh` prints for the partitions."
    ask:
      ko: "토픽 `{topic}`에 값이 **{size}바이트**인 레코드를 **20,000건 이상** 보내세요."
      en: "Write **20,000 records or more** with values of **{size} bytes** to the topic `{topic}`."
    command: "kafka-producer-perf-test.sh --topic {topic} --num-records [[20000]] --record-size [[{size}]] --throughput -1"
    check:
      record-count: { topic: "{topic}", value-bytes: "{size}", at-least: 20000 }
    credit:
      - share: 0.3
        when: { end-offset: { topic: "{topic}", at-least: 1000 } }
    hints:
      - when: { end-offset: { topic: "{topic}", at-least: 20000 } }
        dead-end: true
        share: 0.4
        say:
          ko: "20,000건이 넘지만, 값이 {size}바이트인 레코드는 모자랍니다. 크기가 다른 레코드로 재면 실제 계량기의 값과 다른 평균이 나옵니다. 실습을 다시 시작해 새 토픽에서 재세요."
          en: "There are 20,000 records, but too few have values of {size} bytes. Records of a different size give a different average than the meters' records would. Restart the lab to measure a fresh topic."
      - when: { end-offset: { topic: "{topic}", at-least: 1 } }
        say:
          ko: "아직 20,000건이 되지 않습니다. 적은 양으로 재면 배치 헤더의 비중이 커서 오차가 커집니다."
          en: "There are fewer than 20,000 records. With so few, batch headers make up a larger share and the measurement is unreliable."
      - say:
          ko: |
            `{topic}`에 아직 레코드가 없습니다. 크기가 같은 레코드를 많이 보내야 평균을 정확히 잴 수 있습니다.

            `kafka-producer-perf-test.sh`로 크기와 건수를 지정해 보낼 수 있습니다.

            다음 명령을 실행하세요: `kafka-producer-perf-test.sh --topic {topic} --num-records 20000 --record-size {size} --throughput -1`
          en: |
            There are no records in `{topic}` yet. A stable average needs many records of the same size.

            `kafka-producer-perf-test.sh` writes a given number of records of a given size.

            Run this: `kafka-producer-perf-test.sh --topic {topic} --num-records 20000 --record-size {size} --throughput -1`
  - id: per-record
    points: 3
    objective: watch-and-grow
    shows:
      ko: "디스크에는 값 말고도 레코드마다 길이, 타임스탬프, 오프셋이 있고 배치마다 헤더가 있습니다. 압축하면 반대로 줄어듭니다. 그래서 용량을 계획할 때는 `kafka-log-dirs.sh`의 `size`로 잰 값을 씁니다."
      en: "Besides its value, each record has a length, a timestamp and an offset on disk, and each batch has a header; compression shrinks the total. So plan with the `size` that `kafka-log-dirs.sh` reports."
    after: written
    ask:
      ko: "토픽의 크기를 재어, 레코드 하나가 디스크에서 차지하는 평균 크기를 적으세요. 오차는 5%까지 괜찮습니다."
      en: "Measure the topic and enter the average size of a record on disk. An error of up to 5 % is fine."
    command:
      - { run: "kafka-log-dirs.sh --describe --topic-list {topic}", completes: false }
      - { run: "kafka-get-offsets.sh --topic {topic}", completes: false }
    check:
      answer-fact: { answer: per-record, fact: { bytes-per-record: { topic: "{topic}" } }, tolerance: 5% }
    credit:
      - { share: 0.85, holds: true, earned: written }
    hints:
      - when: { answer-number: { answer: per-record, equals: "{size}", tolerance: 1% } }
        share: 0
        say:
          ko: "보낸 값의 크기를 그대로 적었습니다. 디스크에는 레코드마다 길이, 타임스탬프와 오프셋의 차이, 키 길이가 함께 저장되고 배치마다 61바이트 헤더가 붙습니다. 실제로 재어 보세요."
          en: "That is the size of the value you sent. On disk, each record also stores its length, timestamp and offset deltas, and key length, and each batch has a 61-byte header. Measure it."
      - when: { answer-number: { answer: per-record, at-least: 10000 } }
        share: 0.15
        say:
          ko: "토픽 전체의 바이트 수로 보입니다. 레코드 수로 나누세요."
          en: "That looks like the size of the whole topic. Divide by the number of records."
      - when: { answer-given: { answer: per-record } }
        say:
          ko: "잰 값과 다릅니다. `kafka-log-dirs.sh`가 보여 주는 네 파티션의 `size`를 **모두** 더하고, 토픽에 있는 레코드 수로 나누었는지 확인하세요."
          en: "That does not match what is on disk. Add up the `size` that `kafka-log-dirs.sh` shows for **all four** partitions, and divide by the number of records in the topic."
      - say:
          ko: |
            토픽이 디스크에서 차지하는 크기를 레코드 수로 나누면 평균이 됩니다.

            `kafka-log-dirs.sh --describe`로 크기를, `kafka-get-offsets.sh`로 레코드 수를 알 수 있습니다.

            `kafka-log-dirs.sh --describe --topic-list {topic}`에 나오는 네 파티션의 `size`를 더하고, `kafka-get-offsets.sh --topic {topic}`에 나오는 수의 합으로 나누세요.
          en: |
            The average is the size of the topic on disk, divided by its number of records.

            `kafka-log-dirs.sh --describe` shows the sizes, and `kafka-get-offsets.sh` shows how many records there are.

            Add up the `size` of the four partitions in `kafka-log-dirs.sh --describe --topic-list {topic}`, and divide by the sum of the numbers in `kafka-get-offsets.sh --topic {topic}`.
  - id: part
    points: 1
    # The size of this moment: more may be written afterwards.
    mode: edge
    objective: own-disk
    shows:
      ko: "파티션마다 쌓인 양이 다릅니다. 어느 파티션이 디스크를 많이 쓰는지는 `kafka-log-dirs.sh`가 보여 주는 파티션별 `size`로 알 수 있습니다."
      en: "Partitions do not fill evenly. The `size` of each one in `kafka-log-dirs.sh` shows which use the most disk space."
    after: written
    ask:
      ko: "레코드를 다 보낸 뒤, 파티션 `{topic}-{partition}`이 디스크에서 차지하는 바이트 수를 도구에 나온 그대로 적으세요."
      en: "Once the records are written, find out how many bytes the partition `{topic}-{partition}` takes up on disk, and enter the number exactly as the tool shows it."
    command: { run: "kafka-log-dirs.sh --describe --topic-list {topic}", completes: false }
    # Partitions fill unevenly: whoever shares the topic's size out among them comes near, and not as near as this.
    check:
      answer-fact: { answer: partition-size, fact: { log-size: { topic: "{topic}", partition: "{partition}" } }, tolerance: 0.1% }
    credit:
      - { share: 0.85, holds: true, keep: true, earned: written }
    hints:
      - when: { answer-fact: { answer: partition-size, fact: { log-size: { topic: "{topic}" } }, tolerance: 5% } }
        share: 0.3
        say:
          ko: "네 파티션을 모두 더한 크기입니다. 여기서는 파티션 `{topic}-{partition}` 하나의 `size`만 적으세요."
          en: "That is the size of all four partitions. Enter only the `size` of `{topic}-{partition}`."
      - when: { answer-given: { answer: partition-size } }
        say:
          ko: "이 파티션의 지금 크기와 다릅니다. 크기를 본 뒤에 레코드를 더 보냈다면 다시 확인하세요. `kafka-log-dirs.sh` 출력에서 `partition`이 `{topic}-{partition}`인 항목의 `size`입니다."
          en: "That is not this partition's current size. If more was written since you checked, check again: it is the `size` of the entry whose `partition` is `{topic}-{partition}` in the output of `kafka-log-dirs.sh`."
      - say:
          ko: |
            파티션은 저마다 폴더 하나에 저장되므로 크기도 따로 잴 수 있습니다.

            `kafka-log-dirs.sh --describe --topic-list {topic}`은 파티션마다 `size`를 바이트로 보여 줍니다.
          en: |
            Each partition has its own directory, so its size can be measured separately.

            `kafka-log-dirs.sh --describe --topic-list {topic}` shows the `size` of each partition in bytes.
  - id: where
    points: 1
    objective: own-disk
    shows:
      ko: "파티션 하나는 로그 디렉터리 하나에 통째로 있습니다. 디스크 하나만 차오를 때도 `kafka-log-dirs.sh`의 `logDir`에서 어느 파티션 때문인지 찾을 수 있습니다."
      en: "A partition is stored entirely in one log directory. When a single disk fills up, you can use `logDir` in `kafka-log-dirs.sh` the same way to find the partitions responsible."
    after: part
    ask:
      ko: "파티션 `{topic}-{partition}`이 있는 로그 디렉터리를 찾아 경로를 적으세요."
      en: "Find the log directory that holds the partition `{topic}-{partition}` and enter its path."
    command: { run: "kafka-log-dirs.sh --describe --topic-list {topic}", completes: false }
    check:
      answer-fact: { answer: log-dir, fact: { log-dir: { topic: "{topic}", partition: "{partition}" } } }
    independent: { earned: per-record }
    credit:
      - { share: 0.8, holds: true, earned: part }
      - share: 0.8
        holds: true
        earned: written
        when: { answer-given: { answer: per-record } }
    hints:
      - when: { answer-text: { answer: log-dir, contains: "{topic}" } }
        share: 0.5
        say:
          ko: "파티션 폴더까지 적었습니다. 그 위의 로그 디렉터리, 곧 `log.dirs`에 적힌 경로만 쓰세요."
          en: "That includes the partition's own directory. Enter the log directory above it, as it appears in `log.dirs`."
      - when: { answer-given: { answer: log-dir } }
        say:
          ko: "그 경로에는 이 파티션이 없습니다. 브로커에 로그 디렉터리가 둘 이상이면 파티션은 그중 하나에만 있습니다. `kafka-log-dirs.sh` 출력에서 이 파티션을 감싸고 있는 `logDir`를 찾으세요."
          en: "This partition is not in that directory. If a broker has several log directories, each partition is in just one of them. In the output of `kafka-log-dirs.sh`, find the `logDir` that contains this partition."
      - say:
          ko: |
            브로커에 로그 디렉터리가 둘 이상이면 파티션은 그중 하나에만 있습니다.

            `kafka-log-dirs.sh --describe --topic-list {topic}`은 로그 디렉터리마다 그 안의 파티션을 보여 줍니다.
          en: |
            If a broker has several log directories, each partition is in just one of them.

            `kafka-log-dirs.sh --describe --topic-list {topic}` shows the partitions in each log directory.
solution:
  - console: kafka-producer-perf-test.sh --topic {topic} --num-records 20000 --record-size {size} --throughput -1
  - answer: { answer: per-record, fact: { bytes-per-record: { topic: "{topic}" } } }
  - answer: { answer: partition-size, fact: { log-size: { topic: "{topic}", partition: "{partition}" } } }
  - answer: { answer: log-dir, fact: { log-dir: { topic: "{topic}", partition: "{partition}" } } }
right:
  - name: keyed-by-another-client
    does:
      - produce: { topic: "{topic}", records: 24000, key: "meter-{i}", value: "{=10 ^ (size / 2 - 1)}{=10 ^ (size / 2 - 1)}" }
      - answer: { answer: per-record, fact: { bytes-per-record: { topic: "{topic}" } } }
      - answer: { answer: partition-size, fact: { log-size: { topic: "{topic}", partition: "{partition}" } } }
      - answer: { answer: log-dir, fact: { log-dir: { topic: "{topic}", partition: "{partition}" } } }
  - name: compressed
    does:
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records 30000 --record-size {size} --throughput -1 --producer-props compression.type=zstd linger.ms=50
      - answer: { answer: per-record, fact: { bytes-per-record: { topic: "{topic}" } } }
      - answer: { answer: partition-size, fact: { log-size: { topic: "{topic}", partition: "{partition}" } } }
      - answer: { answer: log-dir, fact: { log-dir: { topic: "{topic}", partition: "{partition}" } } }
  - name: too-few-at-first
    does:
      - answer: { answer: per-record, value: "{size}" }
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records 4000 --record-size {size} --throughput -1
      - answer: { answer: per-record, fact: { bytes-per-record: { topic: "{topic}" } } }
      - answer: { answer: partition-size, fact: { log-size: { topic: "{topic}", partition: "{partition}" } } }
      - answer: { answer: log-dir, fact: { log-dir: { topic: "{topic}", partition: "{partition}" } } }
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records 16000 --record-size {size} --throughput -1 --producer-props batch.size=2000
      - answer: { answer: per-record, fact: { bytes-per-record: { topic: "{topic}" } } }
      - answer: { answer: partition-size, fact: { log-size: { topic: "{topic}", partition: "{partition}" } } }
      - answer: { answer: log-dir, fact: { log-dir: { topic: "{topic}", partition: "{partition}" } } }
  - name: in-a-transaction
    does:
      - produce: { topic: "{topic}", records: 20000, value: "{=10 ^ (size / 2 - 1)}{=10 ^ (size / 2 - 1)}", transaction: commit }
      - answer: { answer: per-record, fact: { bytes-per-record: { topic: "{topic}" } } }
      - answer: { answer: partition-size, fact: { log-size: { topic: "{topic}", partition: "{partition}" } } }
      - answer: { answer: log-dir, fact: { log-dir: { topic: "{topic}", partition: "{partition}" } } }
  - name: another-size-then-the-topic-made-again
    does:
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records 20000 --record-size 1000 --throughput -1
      - delete-topic: { topic: "{topic}" }
      - create-topic: { topic: "{topic}", partitions: 4 }
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records 20000 --record-size {size} --throughput -1
      - answer: { answer: per-record, fact: { bytes-per-record: { topic: "{topic}" } } }
      - answer: { answer: partition-size, fact: { log-size: { topic: "{topic}", partition: "{partition}" } } }
      - answer: { answer: log-dir, fact: { log-dir: { topic: "{topic}", partition: "{partition}" } } }
  - name: rounded-with-other-work-beside-it
    does:
      - answer: { answer: log-dir, fact: { log-dir: { topic: "{topic}", partition: "{partition}" } } }
      - create-topic: { topic: readings, partitions: 3 }
      - console: kafka-producer-perf-test.sh --topic readings --num-records 5000 --record-size 500 --throughput -1
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records 20000 --record-size {size} --throughput -1 --producer-props acks=1
      - consume: { topic: "{topic}", group: billing, records: 100, commit: auto }
      - answer: { answer: per-record, fact: { bytes-per-record: { topic: "{topic}" } }, plus: 0.4 }
      - answer: { answer: partition-size, fact: { log-size: { topic: "{topic}", partition: "{partition}" } }, plus: 8 }
  - name: a-batch-for-each-record
    does:
      - console:
          run: "kafka-producer-perf-test.sh --topic {topic} --num-records 20000 --record-size {size} --throughput -1 --producer-props batch.size=0"
          seconds: 120
      - answer: { answer: per-record, fact: { bytes-per-record: { topic: "{topic}" } } }
      - answer: { answer: partition-size, fact: { log-size: { topic: "{topic}", partition: "{partition}" } } }
      - answer: { answer: log-dir, fact: { log-dir: { topic: "{topic}", partition: "{partition}" } } }
  - name: more-partitions-than-at-first
    does:
      - console: kafka-topics.sh --alter --topic {topic} --partitions 6
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records 20000 --record-size {size} --throughput -1
      - answer: { answer: per-record, fact: { bytes-per-record: { topic: "{topic}" } } }
      - answer: { answer: partition-size, fact: { log-size: { topic: "{topic}", partition: "{partition}" } } }
      - answer: { answer: log-dir, fact: { log-dir: { topic: "{topic}", partition: "{partition}" } } }
  - name: done-before-the-first-snapshot
    early: true
    does:
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records 20000 --record-size {size} --throughput -1
      - answer: { answer: per-record, fact: { bytes-per-record: { topic: "{topic}" } } }
      - answer: { answer: partition-size, fact: { log-size: { topic: "{topic}", partition: "{partition}" } } }
      - answer: { answer: log-dir, fact: { log-dir: { topic: "{topic}", partition: "{partition}" } } }
wrong:
  - name: size-of-the-value
    does:
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records 20000 --record-size {size} --throughput -1
      - answer: { answer: per-record, value: "{size}" }
      - answer: { answer: log-dir, fact: { log-dir: { topic: "{topic}", partition: "{partition}" } } }
    fails: per-record
    score: [20, 50]
  - name: size-of-the-topic
    does:
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records 20000 --record-size {size} --throughput -1
      - answer: { answer: per-record, fact: { log-size: { topic: "{topic}" } } }
    fails: [per-record, where]
    score: [10, 40]
  - name: one-partition-by-all-records
    does:
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records 20000 --record-size {size} --throughput -1
      - answer: { answer: per-record, value: "{=(size + 8) / 4}" }
    fails: [per-record, where]
    score: [10, 40]
  - name: guessed-directory
    does:
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records 20000 --record-size {size} --throughput -1
      - answer: { answer: per-record, fact: { bytes-per-record: { topic: "{topic}" } } }
      - answer: { answer: partition-size, fact: { log-size: { topic: "{topic}", partition: "{partition}" } } }
      - answer: { answer: log-dir, value: /tmp/kafka-logs-guessed }
    fails: where
    score: [70, 95]
  - name: not-enough-records
    does:
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records 2000 --record-size {size} --throughput -1
      - answer: { answer: per-record, fact: { bytes-per-record: { topic: "{topic}" } } }
    fails: [written, per-record]
    score: [35, 65]
  - name: the-other-directory
    does:
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records 20000 --record-size {size} --throughput -1
      - answer: { answer: per-record, fact: { bytes-per-record: { topic: "{topic}" } } }
      - answer: { answer: partition-size, fact: { log-size: { topic: "{topic}", partition: "{partition}" } } }
      - answer: { answer: log-dir, fact: { log-dir: { topic: "{topic}", partition: "{=(partition + 1) % 4}" } } }
    fails: where
    score: [70, 95]
  - name: calculated-and-nothing-written
    does:
      - answer: { answer: per-record, value: "{=size + 9}" }
      - answer: { answer: log-dir, fact: { log-dir: { topic: "{topic}", partition: "{partition}" } } }
    fails: [written, per-record]
    score: [0, 25]
  - name: aborted
    does:
      - produce: { topic: "{topic}", records: 20000, value: "{=10 ^ (size / 2 - 1)}{=10 ^ (size / 2 - 1)}", transaction: abort }
      - answer: { answer: per-record, value: "{=size + 9}" }
      - answer: { answer: log-dir, fact: { log-dir: { topic: "{topic}", partition: "{partition}" } } }
    fails: [written, per-record]
    score: [0, 30]
  - name: the-topic-without-its-suffix
    does:
      - create-topic: { topic: meters, partitions: 4 }
      - console: kafka-producer-perf-test.sh --topic meters --num-records 20000 --record-size {size} --throughput -1
      - answer: { answer: per-record, fact: { bytes-per-record: { topic: meters } } }
      - answer: { answer: log-dir, fact: { log-dir: { topic: "{topic}", partition: "{partition}" } } }
    fails: [written, per-record]
    score: [0, 35]
  - name: the-folder-of-the-partition
    does:
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records 20000 --record-size {size} --throughput -1
      - answer: { answer: per-record, fact: { bytes-per-record: { topic: "{topic}" } } }
      - answer: { answer: partition-size, fact: { log-size: { topic: "{topic}", partition: "{partition}" } } }
      - answer: { answer: log-dir, value: "/var/lib/kafka/node-1/disk-1/{topic}-{partition}" }
    fails: where
    score: [75, 95]
  - name: both-directories
    does:
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records 20000 --record-size {size} --throughput -1
      - answer: { answer: per-record, fact: { bytes-per-record: { topic: "{topic}" } } }
      - answer: { answer: partition-size, fact: { log-size: { topic: "{topic}", partition: "{partition}" } } }
      - answer: { answer: log-dir, value: "/var/lib/kafka/node-1/disk-1,/var/lib/kafka/node-1/disk-2" }
    fails: where
    score: [70, 95]
  - name: all-bytes-by-the-records-of-the-last-run
    does:
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records 20000 --record-size {size} --throughput -1
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records 20000 --record-size {size} --throughput -1
      - answer: { answer: per-record, value: "{=(size + 9) * 2}" }
      - answer: { answer: log-dir, fact: { log-dir: { topic: "{topic}", partition: "{partition}" } } }
    fails: per-record
    score: [30, 60]
  - name: values-of-another-size
    does:
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records 20000 --record-size 1000 --throughput -1
      - answer: { answer: per-record, fact: { bytes-per-record: { topic: "{topic}" } } }
      - answer: { answer: log-dir, fact: { log-dir: { topic: "{topic}", partition: "{partition}" } } }
    fails: [written, per-record]
    score: [50, 80]
  - name: doubled-for-the-second-disk
    does:
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records 20000 --record-size {size} --throughput -1
      - answer: { answer: per-record, value: "{=size * 2}" }
      - answer: { answer: log-dir, fact: { log-dir: { topic: "{topic}", partition: "{partition}" } } }
    fails: per-record
    score: [20, 50]
  - name: directory-without-a-look
    does:
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records 20000 --record-size {size} --throughput -1
      - answer: { answer: per-record, fact: { bytes-per-record: { topic: "{topic}" } } }
      - answer: { answer: log-dir, fact: { log-dir: { topic: "{topic}", partition: "{partition}" } } }
    fails: [part, where]
    score: [65, 95]
  - name: size-estimated-without-a-look
    does:
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records 20000 --record-size {size} --throughput -1
      - answer: { answer: per-record, fact: { bytes-per-record: { topic: "{topic}" } } }
      - answer: { answer: partition-size, fact: { log-size: { topic: "{topic}", partition: "{partition}" } }, plus: 2500 }
      - answer: { answer: log-dir, fact: { log-dir: { topic: "{topic}", partition: "{partition}" } } }
    fails: [part, where]
    score: [65, 95]
  - name: size-of-all-partitions
    does:
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records 20000 --record-size {size} --throughput -1
      - answer: { answer: per-record, fact: { bytes-per-record: { topic: "{topic}" } } }
      - answer: { answer: partition-size, fact: { log-size: { topic: "{topic}" } } }
      - answer: { answer: log-dir, fact: { log-dir: { topic: "{topic}", partition: "{partition}" } } }
    fails: [part, where]
    score: [70, 95]
  - name: half-the-records-and-everything-measured
    does:
      - console: kafka-producer-perf-test.sh --topic {topic} --num-records 10000 --record-size {size} --throughput -1
      - answer: { answer: per-record, fact: { bytes-per-record: { topic: "{topic}" } } }
      - answer: { answer: partition-size, fact: { log-size: { topic: "{topic}", partition: "{partition}" } } }
      - answer: { answer: log-dir, fact: { log-dir: { topic: "{topic}", partition: "{partition}" } } }
    fails: [written]
    score: [65, 95]
