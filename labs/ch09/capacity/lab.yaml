# yaml-language-server: $schema=../../schemas/lab.schema.json
id: capacity
section: "9.3"
title: { ko: 로그를 담을 디스크 용량 계산하기, en: Work out the disk space for a log }
minutes: 20
difficulty: intermediate
proves:
  - ko: "메시지 수와 크기, 보존 기간, 복제 계수로 로그 용량을 계산할 수 있다."
    en: "Can work out the size of a log from message rate and size, retention and replication factor."
  - ko: "여유 공간까지 넣어 준비할 디스크 용량을 정할 수 있다."
    en: "Can decide how much disk space to provision, including headroom."
cluster: { brokers: 1 }
vars:
  topic: { name: telemetry }
  rate: { from: 4000, to: 12000, step: 500 }
  size: { pick: [650, 850, 1150, 1350] }
  replicas: { pick: [2, 3] }
  fill: { pick: [60, 70, 75] }
  # How long the topic keeps its messages: only who asks the cluster knows.
  hours: { secret: { from: 60, to: 160, step: 4 } }
  retention: { compute: hours * 3600000 }
  # GB, decimal
  daily: { compute: rate * size * 86400 / 1000000000 }
  logs: { compute: rate * size * hours * 3600 * replicas / 1000000000 }
  disk: { compute: logs * 100 / fill }
answers:
  - id: daily
    kind: number
    unit: GB
    ask:
      ko: "프로듀서가 하루에 보내는 양은 몇 GB인가요? (복제하기 전, 1 GB = 1,000,000,000바이트)"
      en: "How many GB do the producers send in a day? (before replication, 1 GB = 1,000,000,000 bytes)"
  - id: logs
    kind: number
    unit: GB
    ask:
      ko: "토픽의 보존 기간이 다 찼을 때, 클러스터 전체의 로그는 몇 GB인가요? (1 TB = 1,000 GB)"
      en: "Once the topic holds a full retention period of data, how many GB of logs are there in the whole cluster? (1 TB = 1,000 GB)"
  - id: disk
    kind: number
    unit: GB
    ask:
      ko: "그 로그가 디스크의 {fill}%를 넘지 않게 하려면, 디스크를 모두 합해 몇 GB 준비해야 하나요? (1 TB = 1,000 GB)"
      en: "How many GB of disk do you need in total for these logs to fill no more than {fill} % of it? (1 TB = 1,000 GB)"
setup:
  - create-topic: { topic: "{topic}", partitions: 1, config: { retention.ms: "{retention}" } }
tasks:
  - id: daily
    points: 1
    objective: formula
    shows:
      ko: "초당 들어오는 양에 하루의 초 수인 86,400을 곱한 값입니다. 운영 중인 토픽이라면 `kafka-log-dirs.sh`의 `size`가 하루에 얼마나 느는지 보고 이 값을 확인할 수 있습니다."
      en: "It is the volume per second times 86,400, the number of seconds in a day. For a production topic, you can verify it by checking how much `size` in `kafka-log-dirs.sh` grows in a day."
    ask:
      ko: "하루에 들어오는 양을 계산해 적으세요. 오차는 1%까지 괜찮습니다."
      en: "Work out the daily data volume. An error of up to 1 % is fine."
    check:
      answer-number: { answer: daily, equals: "{daily}", tolerance: 1% }
    hints:
      - when: { answer-number: { answer: daily, equals: "{=daily * 1000000000 / 1073741824}", tolerance: 1% } }
        share: 0.6
        say:
          ko: "1,024로 나눈 값(GiB)입니다. 1 GB는 1,000,000,000바이트로 계산하세요."
          en: "That is in GiB: you divided by 1,024. Use 1 GB = 1,000,000,000 bytes."
      - when: { answer-number: { answer: daily, equals: "{=daily * replicas}", tolerance: 1% } }
        share: 0.4
        say:
          ko: "복제본까지 셌습니다. 여기서는 프로듀서가 보내는 양만 구합니다."
          en: "That includes the replicas. Count only what the producers send."
      - when: { answer-number: { answer: daily, equals: "{=daily / 24}", tolerance: 1% } }
        share: 0.3
        say:
          ko: "한 시간치입니다. 하루는 86,400초입니다."
          en: "That is one hour's worth. A day has 86,400 seconds."
      - when: { answer-number: { answer: daily, equals: "{=daily * 1000}", tolerance: 1% } }
        share: 0.6
        say:
          ko: "MB로 계산한 값입니다. GB로 바꿔 적으세요."
          en: "That is in MB. Convert it to GB."
      - when: { answer-given: { answer: daily } }
        say:
          ko: "값이 다릅니다. 1초에 몇 바이트가 들어오는지, 하루가 몇 초인지, GB로 바꿀 때 0을 몇 개 떼었는지 차례로 확인하세요."
          en: "That is not the right number. Check each step: the bytes per second, the seconds in a day, and the conversion from bytes to GB."
      - say:
          ko: |
            표의 처음 두 줄에서 1초에 몇 바이트가 들어오는지 먼저 구하세요.

            초당 메시지 수에 메시지 크기를 곱한 값입니다. 하루는 86,400초입니다.

            하루치 바이트를 1,000,000,000으로 나누면 GB입니다.
          en: |
            Start with the first two rows of the table: how many bytes arrive per second?

            Multiply the messages per second by the message size. A day has 86,400 seconds.

            Divide the bytes per day by 1,000,000,000 to get GB.
  - id: logs
    points: 3
    objective: formula
    shows:
      ko: "보존 기간은 토픽마다 다를 수 있으니 짐작하지 말고 클러스터에서 읽어야 합니다. `kafka-configs.sh --entity-type topics --entity-name {topic} --describe`의 `retention.ms`가 이 계산에 쓴 값입니다."
      en: "Retention can differ from topic to topic, so read it from the cluster instead of guessing: it is `retention.ms` in `kafka-configs.sh --entity-type topics --entity-name {topic} --describe`."
    ask:
      ko: "토픽 `{topic}`의 보존 기간을 **클러스터에서 직접 확인해**, 로그 전체의 용량을 계산해 적으세요."
      en: "**Look up in the cluster** how long `{topic}` keeps its messages, and work out the total size of its logs."
    check:
      answer-number: { answer: logs, equals: "{logs}", tolerance: 1% }
    credit:
      - share: 0.75
        follows:
          - { answer: logs, formula: "daily * {hours} / 24 * {replicas}", tolerance: 1% }
      - share: 0.5
        when: { answer-number: { answer: logs, equals: "{logs}", tolerance: 3% } }
      - share: 0.3
        when:
          any:
            - answer-number: { answer: logs, equals: "{=logs * 24}", tolerance: 1% }
            - answer-number: { answer: logs, equals: "{=daily * replicas}", tolerance: 1% }
    hints:
      - when: { answer-number: { answer: logs, equals: "{=logs / replicas}", tolerance: 1% } }
        share: 0.35
        say:
          ko: "복제 계수를 곱하지 않았습니다. 메시지 하나가 디스크 {replicas}곳에 저장됩니다."
          en: "You left out the replication factor: each message is stored on {replicas} disks."
      - when: { answer-number: { answer: logs, equals: "{=logs * 1000000000 / 1073741824}", tolerance: 1% } }
        share: 0.6
        say:
          ko: "1,024로 나눈 값(GiB)입니다. GB로 계산하세요."
          en: "That is in GiB: you divided by 1,024. Calculate in GB."
      - when: { answer-number: { answer: logs, equals: "{=logs * 1000}", tolerance: 1% } }
        share: 0.35
        say:
          ko: "1,000배 큰 값입니다. `retention.ms`는 초가 아니라 **밀리초**입니다. MB로 적은 것은 아닌지도 확인하세요."
          en: "That is 1,000 times too large. `retention.ms` is in **milliseconds**, not seconds. Or perhaps you answered in MB."
      - when: { answer-number: { answer: logs, equals: "{=daily * 7 * replicas}", tolerance: 1% } }
        share: 0.35
        say:
          ko: "기본값인 7일로 계산한 값입니다. 이 토픽에는 보존 기간이 따로 설정되어 있습니다."
          en: "That assumes the default of 7 days. This topic has its own retention setting."
      - when: { answer-number: { answer: logs, equals: "{disk}", tolerance: 1% } }
        share: 0.5
        say:
          ko: "여유 공간까지 넣은 값입니다. 여기서는 로그의 크기만 적으세요."
          en: "That includes the headroom. Enter only the size of the logs here."
      - when:
          any:
            - answer-number: { answer: logs, equals: "{=daily * ceil(hours / 24) * replicas}", tolerance: 1% }
            - answer-number: { answer: logs, equals: "{=daily * (ceil(hours / 24) - 1) * replicas}", tolerance: 1% }
        share: 0.55
        say:
          ko: "보존 기간을 일수로 바꿀 때 오차가 생겼습니다. 올리거나 버리지 말고 소수점 아래까지 그대로 쓰세요."
          en: "The number of days of retention is off. Convert it exactly, without rounding up or down."
      - when: { answer-given: { answer: logs } }
        say:
          ko: "값이 다릅니다. 토픽에 설정된 `retention.ms`를 그대로 썼는지, 밀리초를 바르게 바꾸었는지, 표의 조건 가운데 로그의 크기에 영향을 주는 것을 모두 넣었는지 확인하세요."
          en: "That is not the right number. Check that you used this topic's `retention.ms`, converted the milliseconds correctly, and included everything in the table that makes the logs larger."
      - say:
          ko: |
            보존 기간은 토픽마다 다를 수 있습니다. 기본값이 아니라 이 토픽의 설정을 보세요.

            토픽의 설정은 `kafka-configs.sh --entity-type topics --entity-name {topic} --describe`로 볼 수 있습니다.

            `retention.ms`를 일수로 바꾸세요. 하루는 86,400,000밀리초입니다. 하루에 들어오는 양에 그 일수와 복제 계수를 곱하면 됩니다.
          en: |
            Retention can differ from topic to topic. Check this topic's configuration, not the default.

            `kafka-configs.sh --entity-type topics --entity-name {topic} --describe` shows the topic's configuration.

            Convert `retention.ms` to days (a day is 86,400,000 ms). Multiply the daily volume by the number of days and by the replication factor.
  - id: disk
    points: 2
    objective: headroom
    shows:
      ko: "여유를 둔 덕분에 트래픽이 몰리거나 복제본을 옮길 때도 디스크가 가득 차지 않습니다. 운영하면서는 브로커마다 `df`로 사용률이 {fill}% 아래인지 보고, 넘으면 `kafka-log-dirs.sh --describe`로 무엇이 늘었는지 찾습니다."
      en: "The headroom keeps the disks from filling up on a busy day or while replicas move. In production, run `df` on each broker to check that usage stays below {fill} %. If it does not, `kafka-log-dirs.sh --describe` shows what has grown."
    ask:
      ko: "로그가 디스크의 {fill}%를 넘지 않도록, 준비할 디스크 용량을 구해 적으세요."
      en: "Work out how much disk space to provision so that the logs fill no more than {fill} % of it."
    check:
      answer-number: { answer: disk, equals: "{disk}", tolerance: 1% }
    credit:
      - share: 0.8
        follows:
          - { answer: disk, formula: "logs * 100 / {fill}", tolerance: 1% }
    hints:
      - when: { answer-number: { answer: disk, equals: "{logs}", tolerance: 1% } }
        share: 0
        say:
          ko: "로그 크기 그대로입니다. 이만큼만 준비하면 디스크가 100% 찹니다."
          en: "That is just the size of the logs, so the disks would be 100 % full."
      - when: { answer-number: { answer: disk, equals: "{=logs * (200 - fill) / 100}", tolerance: 1% } }
        share: 0.35
        say:
          ko: "로그의 {=100 - fill}%를 더했습니다. 여유는 로그가 아니라 **디스크**의 {=100 - fill}%여야 하므로, {=fill / 100}로 **나눠야** 합니다."
          en: "That adds {=100 - fill} % of the logs. The headroom is {=100 - fill} % of the **disks**: **divide** by {=fill / 100}."
      - when: { answer-number: { answer: disk, equals: "{=logs * fill / 100}", tolerance: 1% } }
        share: 0.15
        say:
          ko: "{=fill / 100}을 곱해 로그보다 작은 디스크가 되었습니다. 나눠야 합니다."
          en: "Multiplying by {=fill / 100} makes the disks smaller than the logs. Divide instead."
      - when: { answer-number: { answer: disk, equals: "{=disk * 1000000000 / 1073741824}", tolerance: 1% } }
        share: 0.6
        say:
          ko: "1,024로 나눈 값(GiB)입니다. GB로 계산하세요."
          en: "That is in GiB: you divided by 1,024. Calculate in GB."
      - when: { answer-number: { answer: disk, equals: "{=disk / replicas}", tolerance: 1% } }
        share: 0.35
        say:
          ko: "복제본이 빠졌습니다. 디스크를 모두 합한 용량이므로 복제본까지 담아야 합니다."
          en: "You left out the replicas. The total disk space has to hold them too."
      - when: { not: { answer-number: { answer: logs, equals: "{logs}", tolerance: 1% } } }
        say:
          ko: "이 값을 구하려면 로그 용량을 알아야 합니다. 위 단계부터 맞히세요."
          en: "This follows from the size of the logs. Get that right first."
      - say:
          ko: |
            로그가 디스크의 {fill}%가 되려면 디스크가 로그의 몇 배여야 하는지 생각해 보세요.

            디스크에 {=fill / 100}을 곱한 것이 로그입니다. 거꾸로 디스크는 로그를 그 값으로 나누어 구합니다.
          en: |
            How much larger than the logs must the disks be for the logs to fill {fill} % of them?

            Disk space times {=fill / 100} equals the log size, so divide the log size by that factor.
solution:
  - answer: { answer: daily, value: "{=round(daily, 3)}" }
  - answer: { answer: logs, value: "{=round(logs, 3)}" }
  - answer: { answer: disk, value: "{=round(disk, 3)}" }
right:
  - name: whole-gigabytes
    does:
      - answer: { answer: daily, value: "{=round(daily)}" }
      - answer: { answer: logs, value: "{=round(logs)}" }
      - answer: { answer: disk, value: "{=round(round(logs) * 100 / fill)}" }
  - name: disks-first-and-rounded-up
    does:
      - answer: { answer: disk, value: "{=ceil(disk)}" }
      - answer: { answer: logs, value: "{=ceil(logs)}" }
      - answer: { answer: daily, value: "{=ceil(daily)}" }
  - name: from-the-volume-of-a-day-and-the-days
    does:
      - answer: { answer: daily, value: "{=round(daily, 1)}" }
      - answer: { answer: logs, value: "{=round(round(daily, 1) * round(hours / 24, 2) * replicas)}" }
      - answer: { answer: disk, value: "{=round(round(daily, 1) * round(hours / 24, 2) * replicas / (fill / 100))}" }
  - name: mended-after-a-look-at-the-topic
    does:
      - answer: { answer: daily, value: "{=round(daily * replicas, 1)}" }
      - answer: { answer: logs, value: "{=round(daily * 7 * replicas, 1)}" }
      - answer: { answer: disk, value: "{=round(daily * 7 * replicas * 100 / fill, 1)}" }
      - console: kafka-configs.sh --describe --entity-type topics --entity-name {topic}
      - answer: { answer: daily, value: "{=round(daily, 3)}" }
      - answer: { answer: logs, value: "{=round(logs, 3)}" }
      - answer: { answer: disk, value: "{=round(disk, 3)}" }
  - name: with-other-topics-and-records-beside-it
    does:
      - create-topic: { topic: telemetry, partitions: 3, config: { retention.ms: 86400000 } }
      - produce: { topic: "{topic}", records: 500 }
      - console: kafka-topics.sh --describe --topic {topic}
      - answer: { answer: daily, value: "{=round(daily, 3)}" }
      - answer: { answer: logs, value: "{=round(logs, 3)}" }
      - answer: { answer: disk, value: "{=round(disk, 3)}" }
  - name: retention-tried-out-and-set-back
    does:
      - console: kafka-configs.sh --alter --topic {topic} --add-config retention.ms=86400000
      - answer: { answer: daily, value: "{=round(daily, 3)}" }
      - console: kafka-configs.sh --alter --topic {topic} --add-config retention.ms={retention}
      - answer: { answer: logs, value: "{=round(logs, 3)}" }
      - answer: { answer: disk, value: "{=round(disk, 3)}" }
wrong:
  - name: replicas-forgotten
    does:
      - answer: { answer: daily, value: "{=round(daily, 3)}" }
      - answer: { answer: logs, value: "{=round(logs / replicas, 3)}" }
      - answer: { answer: disk, value: "{=round(disk / replicas, 3)}" }
    fails: [logs, disk]
    score: [45, 75]
  - name: binary-units
    does:
      - answer: { answer: daily, value: "{=round(daily * 1000000000 / 1073741824, 3)}" }
      - answer: { answer: logs, value: "{=round(logs * 1000000000 / 1073741824, 3)}" }
      - answer: { answer: disk, value: "{=round(disk * 1000000000 / 1073741824, 3)}" }
    fails: [daily, logs, disk]
    score: [55, 85]
  - name: milliseconds-as-seconds
    does:
      - answer: { answer: daily, value: "{=round(daily, 3)}" }
      - answer: { answer: logs, value: "{=round(logs * 1000, 3)}" }
      - answer: { answer: disk, value: "{=round(disk * 1000, 3)}" }
    fails: [logs, disk]
    score: [45, 75]
  - name: headroom-forgotten
    does:
      - answer: { answer: daily, value: "{=round(daily, 3)}" }
      - answer: { answer: logs, value: "{=round(logs, 3)}" }
      - answer: { answer: disk, value: "{=round(logs, 3)}" }
    fails: disk
    score: [50, 80]
  - name: headroom-added-to-the-logs
    does:
      - answer: { answer: daily, value: "{=round(daily, 3)}" }
      - answer: { answer: logs, value: "{=round(logs, 3)}" }
      - answer: { answer: disk, value: "{=round(logs * (200 - fill) / 100, 3)}" }
    fails: disk
    score: [60, 90]
  - name: default-retention-assumed
    does:
      - answer: { answer: daily, value: "{=round(daily, 3)}" }
      - answer: { answer: logs, value: "{=round(daily * 7 * replicas, 3)}" }
      - answer: { answer: disk, value: "{=round(daily * 7 * replicas * 100 / fill, 3)}" }
    fails: [logs, disk]
    score: [45, 75]
  - name: replicas-in-the-day
    does:
      - answer: { answer: daily, value: "{=round(daily * replicas, 3)}" }
      - answer: { answer: logs, value: "{=round(logs * replicas, 3)}" }
      - answer: { answer: disk, value: "{=round(disk * replicas, 3)}" }
    fails: [daily, logs, disk]
    score: [50, 80]
  - name: megabytes
    does:
      - answer: { answer: daily, value: "{=round(daily * 1000, 3)}" }
      - answer: { answer: logs, value: "{=round(logs * 1000, 3)}" }
      - answer: { answer: disk, value: "{=round(disk * 1000, 3)}" }
    fails: [daily, logs, disk]
    score: [55, 85]
  - name: headroom-multiplied
    does:
      - answer: { answer: daily, value: "{=round(daily, 3)}" }
      - answer: { answer: logs, value: "{=round(logs, 3)}" }
      - answer: { answer: disk, value: "{=round(logs * fill / 100, 3)}" }
    fails: disk
    score: [55, 85]
  - name: hours-for-days
    does:
      - answer: { answer: daily, value: "{=round(daily, 3)}" }
      - answer: { answer: logs, value: "{=round(daily * hours * replicas, 3)}" }
      - answer: { answer: disk, value: "{=round(daily * hours * replicas * 100 / fill, 3)}" }
    fails: [logs, disk]
    score: [45, 75]
  - name: a-single-day-kept
    does:
      - answer: { answer: daily, value: "{=round(daily, 3)}" }
      - answer: { answer: logs, value: "{=round(daily * replicas, 3)}" }
      - answer: { answer: disk, value: "{=round(daily * replicas * 100 / fill, 3)}" }
    fails: [logs, disk]
    score: [40, 70]
  - name: answers-in-each-others-places
    does:
      - answer: { answer: daily, value: "{=round(logs, 3)}" }
      - answer: { answer: logs, value: "{=round(disk, 3)}" }
      - answer: { answer: disk, value: "{=round(daily, 3)}" }
    fails: [daily, logs, disk]
    score: [10, 40]
  - name: retention-changed-to-fit-the-guess
    does:
      - console: kafka-configs.sh --alter --topic {topic} --add-config retention.ms=604800000
      - answer: { answer: daily, value: "{=round(daily, 3)}" }
      - answer: { answer: logs, value: "{=round(daily * 7 * replicas, 3)}" }
      - answer: { answer: disk, value: "{=round(daily * 7 * replicas * 100 / fill, 3)}" }
    fails: [logs, disk]
    score: [35, 65]
  - name: only-looked-up
    does:
      - console: kafka-configs.sh --describe --topic {topic}
    fails: [daily, logs, disk]
    score: [0, 10]
  - name: disk-of-one-broker
    does:
      - answer: { answer: daily, value: "{=round(daily, 3)}" }
      - answer: { answer: logs, value: "{=round(logs, 3)}" }
      - answer: { answer: disk, value: "{=round(disk / replicas, 3)}" }
    fails: disk
    score: [60, 90]
  - name: retention-cut-to-whole-days
    does:
      - answer: { answer: daily, value: "{=round(daily, 1)}" }
      - answer: { answer: logs, value: "{=round(daily * (ceil(hours / 24) - 1) * replicas, 1)}" }
      - answer: { answer: disk, value: "{=round(daily * (ceil(hours / 24) - 1) * replicas * 100 / fill, 1)}" }
    fails: [logs, disk]
    score: [55, 90]
