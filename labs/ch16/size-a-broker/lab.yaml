# yaml-language-server: $schema=../../schemas/lab.schema.json
id: size-a-broker
section: "16.3"
title: { ko: "브로커 한 대의 사양 정하기", en: "Size a broker" }
minutes: 35
difficulty: advanced
needs: ["10.1", "10.2", "11.2", "12.1", "13.1", "14.2", "15.1", "16.1"]
proves:
  - ko: "트래픽으로 브로커의 메모리, 코어, 대역폭, TCP 윈도우를 계산할 수 있다."
    en: "Can calculate a broker's memory, cores, bandwidth and TCP window from its traffic."
  - ko: "토픽의 설정을 읽어 필요한 디스크립터와 메모리 맵 수를 구할 수 있다."
    en: "Can derive the descriptors and memory maps needed from a topic's settings."
cluster: { brokers: 1 }
vars:
  topic: { name: rides }
  rate: { pick: [180, 210, 240, 270] }
  brokers: { pick: [5, 6] }
  groups: { pick: [4, 5] }
  minutes: { pick: [2, 3, 4] }
  busy: { pick: [29, 34, 41] }
  partitions: { pick: [480, 540, 600] }
  sockets: { pick: [9000, 12000, 15000] }
  link: { pick: [400, 600, 800] }
  rtt: { pick: [60, 90, 140] }
  # Only the topic tells these two. In every draw a segment rolls by time, before it reaches 1 GiB.
  hours: { secret: { from: 60, to: 140, step: 4 } }
  roll: { secret: { pick: [20, 30] } }
  retention: { compute: hours * 3600000 }
  rolling: { compute: roll * 60000 }
  writes: { compute: rate * 3 / brokers }
  ram: { compute: writes * minutes * 60 / 1000 + 10 }
  cores: { compute: ceil(busy / ((brokers - 1) * 0.6)) }
  network: { compute: rate * (2 + groups) / (brokers - 1) / 0.6 / 125 }
  window: { compute: link / 8 * rtt / 1000 }
  segments: { compute: partitions * 3 / brokers * hours * 60 / roll }
  descriptors: { compute: segments + sockets }
  maps: { compute: segments * 2 }
answers:
  - id: writes
    kind: number
    unit: MB/s
    ask: { ko: "브로커 한 대의 쓰기 속도는 몇 MB/s인가요?", en: "How many MB/s does one broker write?" }
  - id: ram
    kind: number
    unit: GB
    ask:
      ko: "RAM은 최소 몇 GB인가요? (1 GB = 1,000 MB)"
      en: "At least how many GB of RAM? (1 GB = 1,000 MB)"
  - id: cores
    kind: number
    ask: { ko: "코어는 최소 몇 개인가요?", en: "At least how many cores?" }
  - id: network
    kind: number
    unit: "Gbps"
    ask: { ko: "송신 대역폭은 최소 몇 Gbps인가요?", en: "At least how many Gbps of outgoing bandwidth?" }
  - id: window
    kind: number
    unit: MB
    ask:
      ko: "TCP 윈도우는 최소 몇 MB인가요? (1 MB = 1,000,000바이트)"
      en: "At least how many MB of TCP window? (1 MB = 1,000,000 bytes)"
  - id: segments
    kind: number
    ask: { ko: "브로커 한 대의 세그먼트는 약 몇 개인가요?", en: "About how many segments are on one broker?" }
  - id: descriptors
    kind: number
    ask: { ko: "파일 디스크립터는 몇 개인가요?", en: "How many file descriptors?" }
  - id: maps
    kind: number
    ask: { ko: "메모리 맵은 몇 개인가요?", en: "How many memory maps?" }
  - id: swappiness
    kind: number
    ask: { ko: "`vm.swappiness`는 얼마로 하나요?", en: "What value for `vm.swappiness`?" }
setup:
  - create-topic: { topic: "{topic}", partitions: 1, config: { retention.ms: "{retention}", segment.ms: "{rolling}" } }
tasks:
  - id: writes
    points: 1
    objective: hardware
    ask:
      ko: "모든 브로커가 실행 중일 때 한 대가 로그에 쓰는 속도를 구하세요."
      en: "Work out how fast one broker writes to its logs while all brokers are running."
    shows:
      ko: "팔로워도 리더와 같은 양을 씁니다. 운영 중에는 `kafka-log-dirs.sh --describe`의 크기가 늘어나는 속도로 확인할 수 있습니다."
      en: "Followers write as much as leaders. In production, check how fast the sizes in `kafka-log-dirs.sh --describe` grow."
    check:
      answer-number: { answer: writes, equals: "{writes}", tolerance: 2% }
    hints:
      - when: { answer-number: { answer: writes, equals: "{=writes / 3}", tolerance: 2% } }
        share: 0.35
        say: { ko: "리더의 쓰기만 셌습니다. 팔로워도 씁니다.", en: "That counts leaders only. Followers write too." }
      - when: { answer-number: { answer: writes, equals: "{=rate * 3}", tolerance: 2% } }
        share: 0.35
        say: { ko: "클러스터 전체의 값입니다.", en: "That is for the whole cluster." }
      - when: { answer-number: { answer: writes, equals: "{=rate * 3 / (brokers - 1)}", tolerance: 2% } }
        share: 0.5
        say:
          ko: "브로커가 멈추어도 복제본은 옮겨 가지 않습니다. 전체 대수로 나누세요."
          en: "Replicas do not move when a broker stops. Divide by all brokers."
      - say:
          ko: |
            레코드 하나가 몇 곳에 저장되는지 생각해 보세요.

            유입량에 복제 계수를 곱하고 브로커 수로 나눕니다.
          en: |
            In how many places is each record stored?

            Multiply the ingest by the replication factor and divide by the brokers.

  - id: ram
    points: 2
    objective: hardware
    ask:
      ko: "{minutes}분 뒤처진 컨슈머도 메모리에서 읽을 수 있도록 한 대의 RAM을 구하세요."
      en: "Work out the RAM of one broker, so that a consumer that is {minutes} minutes behind still reads from memory."
    shows:
      ko: "이보다 더 뒤처진 그룹은 디스크에서 읽습니다. 그룹의 랙은 `kafka-consumer-groups.sh --describe --all-groups`로 봅니다."
      en: "A group that is further behind reads from disk. `kafka-consumer-groups.sh --describe --all-groups` shows the lag of each group."
    check:
      answer-number: { answer: ram, equals: "{ram}", tolerance: 2% }
    credit:
      - share: 0.8
        follows:
          - { answer: ram, formula: "writes * {minutes} * 60 / 1000 + 10", tolerance: 2% }
    hints:
      - when: { answer-number: { answer: ram, equals: "{=ram - 10}", tolerance: 2% } }
        share: 0.5
        say:
          ko: "페이지 캐시만의 크기입니다. JVM과 운영 체제의 몫을 더하세요."
          en: "That is the page cache alone. Add the JVM and the operating system."
      - when: { answer-number: { answer: ram, equals: "{=writes * minutes / 1000 + 10}", tolerance: 2% } }
        share: 0.35
        say: { ko: "속도는 초 단위인데 분을 곱했습니다.", en: "The rate is per second, but you multiplied by minutes." }
      - say:
          ko: |
            그 시간 동안 쓴 것이 모두 페이지 캐시에 있어야 합니다.

            쓰기 속도에 초를 곱해 GB로 바꾸고, JVM과 운영 체제의 몫을 더합니다.
          en: |
            Everything written in that time must fit in the page cache.

            Multiply the write rate by the seconds, convert to GB, and add the JVM and the operating system.

  - id: cores
    points: 2
    objective: hardware
    ask:
      ko: "한 대가 멈추어도 목표 사용률을 지키려면 브로커마다 코어가 몇 개 필요한지 구하세요."
      en: "Work out how many cores each broker needs to meet the target utilization with one broker down."
    shows:
      ko: "코어 수는 측정에서 출발합니다. `kafka-producer-perf-test.sh`로 실제와 같은 부하를 걸고 `mpstat`으로 확인하세요."
      en: "Core counts start from a measurement. Apply a realistic load with `kafka-producer-perf-test.sh` and watch `mpstat`."
    check:
      answer-number: { answer: cores, equals: "{cores}" }
    hints:
      - when: { answer-number: { answer: cores, equals: "{=cores - 1}" } }
        share: 0.5
        say:
          ko: "조금 모자랍니다. 남은 브로커 수로 나누었는지, 올림했는지 확인하세요."
          en: "That is just too few. Check that you divided by the remaining brokers and rounded up."
      - when: { answer-number: { answer: cores, equals: "{=ceil(busy / (brokers - 1))}" } }
        share: 0.35
        say:
          ko: "사용률이 100%에 가까워집니다. 목표 사용률로 나누세요."
          en: "That runs the CPU at close to 100%. Divide by the target utilization."
      - when: { answer-number: { answer: cores, equals: "{=ceil(busy / (brokers * 0.6))}" } }
        share: 0.5
        say: { ko: "모든 브로커가 실행 중일 때의 값입니다.", en: "That is with all brokers running." }
      - say:
          ko: |
            전체 작업량을 남은 브로커가 나누어 맡습니다.

            바쁜 코어 수를 남은 브로커 수와 0.6으로 나누고 올립니다.
          en: |
            The remaining brokers share the total work.

            Divide the busy cores by the remaining brokers and by 0.6, and round up.

  - id: network
    points: 2
    objective: hardware
    ask:
      ko: "한 대가 멈추어도 목표 사용률을 지키는 브로커 한 대의 송신 대역폭을 구하세요."
      en: "Work out the outgoing bandwidth that each broker needs to meet the target utilization with one broker down."
    shows:
      ko: "그룹이 하나 늘 때마다 유입량만큼을 더 보냅니다. `kafka-consumer-groups.sh --list`로 그룹이 계획보다 늘지 않았는지 확인하세요."
      en: "Each further group adds the whole ingest to what is sent. Check with `kafka-consumer-groups.sh --list` that there are no more than planned."
    check:
      answer-number: { answer: network, equals: "{network}", tolerance: 2% }
    hints:
      - when: { answer-number: { answer: network, equals: "{=network / 8}", tolerance: 2% } }
        share: 0.5
        say: { ko: "초당 기가바이트입니다. 비트로 바꾸세요.", en: "That is gigabytes per second. Convert it to bits." }
      - when: { answer-number: { answer: network, equals: "{=network * 0.6}", tolerance: 2% } }
        share: 0.4
        say:
          ko: "목표 사용률로 나누었는지 확인하세요. 카드를 가득 쓰는 값입니다."
          en: "That would saturate the card. Divide by the target utilization."
      - when: { answer-number: { answer: network, equals: "{=network * groups / (2 + groups)}", tolerance: 2% } }
        share: 0.4
        say: { ko: "팔로워에게 보내는 양이 빠졌습니다.", en: "You left out what is sent to followers." }
      - when: { answer-number: { answer: network, equals: "{=network * (3 + groups) / (2 + groups)}", tolerance: 2% } }
        share: 0.5
        say:
          ko: "리더는 자신에게 보내지 않습니다. 팔로워는 둘입니다."
          en: "A leader does not send to itself. It has two followers."
      - when: { answer-number: { answer: network, equals: "{=network * (brokers - 1) / brokers}", tolerance: 2% } }
        share: 0.5
        say: { ko: "모든 브로커가 실행 중일 때의 값입니다.", en: "That is with all brokers running." }
      - say:
          ko: |
            리더는 레코드를 팔로워마다, 그룹마다 한 번씩 보냅니다.

            전체 송신량을 남은 브로커 수와 0.6으로 나눕니다. 125 MB/s가 1 Gbps입니다.
          en: |
            A leader sends each record once per follower and once per group.

            Divide the total by the remaining brokers and by 0.6. 125 MB/s is 1 Gbps.

  - id: window
    points: 1
    objective: hardware
    ask:
      ko: "해외 컨슈머의 연결 하나가 목표 속도를 내는 데 필요한 TCP 윈도우를 구하세요."
      en: "Work out the TCP window that one connection of an overseas consumer needs to reach its target speed."
    shows:
      ko: "브로커의 송신 버퍼, 컨슈머의 수신 버퍼, 양쪽 커널의 상한이 모두 이만큼은 되어야 합니다. 효과는 그 리전에서 `kafka-consumer-perf-test.sh`로 잽니다."
      en: "The broker's send buffer, the consumer's receive buffer and both kernels' caps must all allow this much. Measure the effect from that region with `kafka-consumer-perf-test.sh`."
    check:
      answer-number: { answer: window, equals: "{window}", tolerance: 2% }
    hints:
      - when: { answer-number: { answer: window, equals: "{=window * 8}", tolerance: 2% } }
        share: 0.5
        say: { ko: "메가비트입니다. 바이트로 바꾸세요.", en: "That is in megabits. Convert it to bytes." }
      - when: { answer-number: { answer: window, equals: "{=window * 2}", tolerance: 2% } }
        share: 0.5
        say:
          ko: "두 배로 잡을 필요가 없습니다. 표의 시간은 이미 왕복입니다."
          en: "There is no need to double it. The time in the table is already a round trip."
      - say:
          ko: |
            왕복 한 번에 윈도우 하나만큼 보낼 수 있습니다.

            Mbps를 8로 나누고 초 단위의 왕복 시간을 곱합니다.
          en: |
            One window can be sent per round trip.

            Divide the Mbps by 8 and multiply by the round-trip time in seconds.

  - id: segments
    points: 3
    objective: os-limits
    ask:
      ko: "토픽 `{topic}`의 설정을 **클러스터에서 확인해**, 보존 기간이 찼을 때 운영 브로커 한 대에 있을 세그먼트 수를 구하세요."
      en: "**Look up** the settings of `{topic}` in the cluster, and work out how many segments one production broker holds after a full retention period."
    shows:
      ko: "`kafka-topics.sh --describe --topic {topic}`의 `retention.ms`와 `segment.ms`가 이 수를 정합니다. 둘 중 하나를 바꿀 때는 한도도 다시 계산하세요."
      en: "`retention.ms` and `segment.ms` in `kafka-topics.sh --describe --topic {topic}` decide this number. Recalculate the limits whenever either changes."
    check:
      answer-number: { answer: segments, equals: "{segments}", tolerance: 2% }
    hints:
      - when: { answer-number: { answer: segments, equals: "{=segments / 3}", tolerance: 2% } }
        share: 0.35
        say: { ko: "팔로워 복제본에도 세그먼트가 있습니다.", en: "Follower replicas have segments too." }
      - when: { answer-number: { answer: segments, equals: "{=segments * brokers}", tolerance: 2% } }
        share: 0.35
        say: { ko: "클러스터 전체의 값입니다.", en: "That is for the whole cluster." }
      - when: { answer-number: { answer: segments, equals: "{=hours * 60 / roll}", tolerance: 2% } }
        share: 0.3
        say:
          ko: "복제본 하나의 값입니다. 운영 브로커 한 대의 복제본 수를 곱하세요."
          en: "That is for one replica. Multiply by the replicas on a production broker."
      - when: { answer-number: { answer: segments, equals: "{=segments * 168 / hours}", tolerance: 2% } }
        share: 0.35
        say:
          ko: "기본값인 7일로 계산했습니다. 이 토픽에는 보존 기간이 따로 있습니다."
          en: "That assumes the default of 7 days. This topic has its own retention."
      - say:
          ko: |
            `kafka-topics.sh --describe --topic {topic}`으로 설정을 보세요.

            세그먼트는 크기가 차기 전에 시간으로 바뀝니다. 복제본마다 `retention.ms` ÷ `segment.ms`개입니다.

            여기에 파티션 수 × 복제 계수 ÷ 브로커 수를 곱합니다.
          en: |
            See the settings with `kafka-topics.sh --describe --topic {topic}`.

            Segments roll by time before they are full, so a replica has `retention.ms` ÷ `segment.ms` of them.

            Multiply by partitions × replication factor ÷ brokers.

  - id: descriptors
    points: 1
    objective: os-limits
    ask:
      ko: "한 대가 세그먼트와 연결에 쓰는 파일 디스크립터 수를 구하세요. 여유는 더하지 않습니다."
      en: "Work out the file descriptors that one broker uses for segments and connections, without a margin."
    shows:
      ko: "`LimitNOFILE`은 이보다 넉넉하게 잡습니다. `kafka-server-start.sh`로 시작한 프로세스의 실제 한도는 `/proc/PID/limits`에 있습니다."
      en: "Set `LimitNOFILE` well above this. `/proc/PID/limits` shows the actual limit of the process that `kafka-server-start.sh` started."
    check:
      answer-number: { answer: descriptors, equals: "{descriptors}", tolerance: 2% }
    credit:
      - share: 0.8
        follows:
          - { answer: descriptors, formula: "segments + {sockets}", tolerance: 2% }
    hints:
      - when: { answer-number: { answer: descriptors, equals: "{segments}", tolerance: 2% } }
        share: 0.3
        say: { ko: "연결도 디스크립터를 하나씩 씁니다.", en: "Each connection takes a descriptor too." }
      - when: { answer-number: { answer: descriptors, equals: "{=segments * 3 + sockets}", tolerance: 2% } }
        share: 0.5
        say:
          ko: "인덱스 파일은 매핑한 뒤 닫으므로 세지 않습니다."
          en: "Index files are closed once mapped, so they do not count."
      - say:
          ko: |
            세그먼트의 파일 중 무엇이 계속 열려 있는지 생각해 보세요.

            세그먼트마다 하나, 연결마다 하나입니다.
          en: |
            Which of a segment's files stays open?

            Count one per segment and one per connection.

  - id: maps
    points: 1
    objective: os-limits
    ask:
      ko: "한 대의 인덱스가 모두 매핑되었을 때의 맵 수를 구하세요. 여유는 더하지 않습니다."
      en: "Work out the memory maps for all indexes of one broker, without a margin."
    shows:
      ko: "커널의 기본 한도인 65,530과 비교해 보세요. 여유가 없다면 `vm.max_map_count`를 올리거나 `kafka-configs.sh`로 보존 기간을 줄입니다."
      en: "Compare this with the kernel's default limit of 65,530. If there is no room, raise `vm.max_map_count` or shorten the retention with `kafka-configs.sh`."
    check:
      answer-number: { answer: maps, equals: "{maps}", tolerance: 2% }
    credit:
      - share: 0.8
        follows:
          - { answer: maps, formula: segments * 2, tolerance: 2% }
    hints:
      - when: { answer-number: { answer: maps, equals: "{segments}", tolerance: 2% } }
        share: 0.3
        say: { ko: "세그먼트마다 인덱스가 두 개입니다.", en: "Each segment has two indexes." }
      - when: { answer-number: { answer: maps, equals: "{=segments * 3}", tolerance: 2% } }
        share: 0.4
        say: { ko: "`.log` 파일은 매핑되지 않습니다.", en: "The `.log` file is not mapped." }
      - when: { answer-number: { answer: maps, equals: "{=maps * 1.3}", tolerance: 2% } }
        share: 0.7
        say:
          ko: "여유를 더한 값입니다. 여기서는 필요한 수만 적으세요."
          en: "That includes a margin. Enter only the number needed."
      - say:
          ko: |
            세그먼트의 파일 중 무엇이 매핑되는지 생각해 보세요.

            `.index`와 `.timeindex`가 하나씩 씁니다.
          en: |
            Which of a segment's files are mapped?

            `.index` and `.timeindex` take one map each.

  - id: swappiness
    points: 1
    objective: os-limits
    ask:
      ko: "힙은 되도록 RAM에 두되, 메모리가 바닥나기 직전까지 스와핑을 미루지는 않는 가장 낮은 `vm.swappiness`를 적으세요."
      en: "Give the lowest `vm.swappiness` that keeps the heap in RAM where possible, without putting swapping off until memory is almost gone."
    shows:
      ko: "힙이 스왑되면 GC가 길어져 브로커가 ISR에서 빠질 수 있습니다. 그런 파티션은 `kafka-topics.sh --describe --under-replicated-partitions`에 나타납니다."
      en: "A swapped heap makes collections so slow that the broker can drop out of ISRs. `kafka-topics.sh --describe --under-replicated-partitions` lists such partitions."
    check: { answer-number: { answer: swappiness, equals: 1 } }
    hints:
      - when: { answer-number: { answer: swappiness, equals: 0 } }
        share: 0.4
        say:
          ko: "0은 빈 메모리와 캐시가 거의 바닥날 때까지 스와핑을 미룹니다."
          en: "0 puts swapping off until free memory and cache are almost gone."
      - say:
          ko: |
            값이 낮을수록 커널은 스왑보다 캐시 버리기를 택합니다.

            0에는 특별한 뜻이 있습니다. 14.2절을 보세요.
          en: |
            The lower the value, the more the kernel prefers dropping cache to swapping.

            0 has a special meaning. See section 14.2.
solution:
  - console: "kafka-topics.sh --describe --topic {topic}"
  - answer: { answer: writes, value: "{writes}" }
  - answer: { answer: ram, value: "{ram}" }
  - answer: { answer: cores, value: "{cores}" }
  - answer: { answer: network, value: "{=round(network, 2)}" }
  - answer: { answer: window, value: "{window}" }
  - answer: { answer: segments, value: "{segments}" }
  - answer: { answer: descriptors, value: "{descriptors}" }
  - answer: { answer: maps, value: "{maps}" }
  - answer: { answer: swappiness, value: "1" }
right:
  - name: rounded
    does:
      - answer: { answer: writes, value: "{writes}" }
      - answer: { answer: ram, value: "{=round(ram, 1)}" }
      - answer: { answer: cores, value: "{cores}" }
      - answer: { answer: network, value: "{=round(network, 1)}" }
      - answer: { answer: window, value: "{=round(window, 1)}" }
      - answer: { answer: segments, value: "{=round(segments / 100) * 100}" }
      - answer: { answer: descriptors, value: "{=round(segments / 100) * 100 + sockets}" }
      - answer: { answer: maps, value: "{=round(segments / 100) * 100 * 2}" }
      - answer: { answer: swappiness, value: "1" }
  - name: last-task-first
    does:
      - answer: { answer: swappiness, value: "1" }
      - answer: { answer: maps, value: "{maps}" }
      - answer: { answer: descriptors, value: "{descriptors}" }
      - answer: { answer: segments, value: "{segments}" }
      - answer: { answer: window, value: "{window}" }
      - answer: { answer: network, value: "{=round(network, 2)}" }
      - answer: { answer: cores, value: "{cores}" }
      - answer: { answer: ram, value: "{ram}" }
      - answer: { answer: writes, value: "{writes}" }
  - name: active-segments-counted
    does:
      - answer: { answer: writes, value: "{writes}" }
      - answer: { answer: ram, value: "{ram}" }
      - answer: { answer: cores, value: "{cores}" }
      - answer: { answer: network, value: "{=round(network, 2)}" }
      - answer: { answer: window, value: "{window}" }
      - answer: { answer: segments, value: "{=round(segments + partitions * 3 / brokers, 2)}" }
      - answer: { answer: descriptors, value: "{=round(segments + partitions * 3 / brokers + sockets, 2)}" }
      - answer: { answer: maps, value: "{=round((segments + partitions * 3 / brokers) * 2, 2)}" }
      - answer: { answer: swappiness, value: "1" }
  - name: with-the-files-and-maps-of-the-jvm
    does:
      - answer: { answer: writes, value: "{writes}" }
      - answer: { answer: ram, value: "{ram}" }
      - answer: { answer: cores, value: "{cores}" }
      - answer: { answer: network, value: "{=round(network, 2)}" }
      - answer: { answer: window, value: "{window}" }
      - answer: { answer: segments, value: "{segments}" }
      - answer: { answer: descriptors, value: "{=round(descriptors + 110, 2)}" }
      - answer: { answer: maps, value: "{=round(maps + 400, 2)}" }
      - answer: { answer: swappiness, value: "1" }
  - name: corrected-after-reading-the-topic
    does:
      - answer: { answer: segments, value: "{=round(segments * 168 / hours, 2)}" }
      - console: "kafka-configs.sh --describe --entity-type topics --entity-name {topic}"
      - answer: { answer: writes, value: "{writes}" }
      - answer: { answer: ram, value: "{ram}" }
      - answer: { answer: cores, value: "{cores}" }
      - answer: { answer: network, value: "{=round(network, 2)}" }
      - answer: { answer: window, value: "{window}" }
      - answer: { answer: segments, value: "{segments}" }
      - answer: { answer: descriptors, value: "{descriptors}" }
      - answer: { answer: maps, value: "{maps}" }
      - answer: { answer: swappiness, value: "1" }
wrong:
  - name: followers-forgotten
    does:
      - answer: { answer: writes, value: "{=round(writes / 3, 2)}" }
      - answer: { answer: ram, value: "{=round((ram - 10) / 3 + 10, 2)}" }
      - answer: { answer: cores, value: "{cores}" }
      - answer: { answer: network, value: "{=round(network * groups / (2 + groups), 2)}" }
      - answer: { answer: window, value: "{window}" }
      - answer: { answer: segments, value: "{=round(segments / 3, 2)}" }
      - answer: { answer: descriptors, value: "{=round(segments / 3 + sockets, 2)}" }
      - answer: { answer: maps, value: "{=round(segments / 3 * 2, 2)}" }
      - answer: { answer: swappiness, value: "1" }
    fails: [writes, ram, network, segments, descriptors, maps]
    score: [50, 75]
  - name: whole-cluster-on-one-broker
    does:
      - answer: { answer: writes, value: "{=round(rate * 3, 2)}" }
      - answer: { answer: ram, value: "{=round((ram - 10) * brokers + 10, 2)}" }
      - answer: { answer: cores, value: "{cores}" }
      - answer: { answer: network, value: "{=round(network, 2)}" }
      - answer: { answer: window, value: "{window}" }
      - answer: { answer: segments, value: "{=round(segments * brokers, 2)}" }
      - answer: { answer: descriptors, value: "{=round(segments * brokers + sockets, 2)}" }
      - answer: { answer: maps, value: "{=round(segments * brokers * 2, 2)}" }
      - answer: { answer: swappiness, value: "1" }
    fails: [writes, ram, segments, descriptors, maps]
    score: [60, 80]
  - name: default-retention-assumed
    does:
      - answer: { answer: writes, value: "{writes}" }
      - answer: { answer: ram, value: "{ram}" }
      - answer: { answer: cores, value: "{cores}" }
      - answer: { answer: network, value: "{=round(network, 2)}" }
      - answer: { answer: window, value: "{window}" }
      - answer: { answer: segments, value: "{=round(segments * 168 / hours, 2)}" }
      - answer: { answer: descriptors, value: "{=round(segments * 168 / hours + sockets, 2)}" }
      - answer: { answer: maps, value: "{=round(segments * 168 / hours * 2, 2)}" }
      - answer: { answer: swappiness, value: "1" }
    fails: [segments, descriptors, maps]
    score: [75, 90]
  - name: bits-and-bytes-confused
    does:
      - answer: { answer: writes, value: "{writes}" }
      - answer: { answer: ram, value: "{ram}" }
      - answer: { answer: cores, value: "{cores}" }
      - answer: { answer: network, value: "{=round(network / 8, 2)}" }
      - answer: { answer: window, value: "{=round(window * 8, 2)}" }
      - answer: { answer: segments, value: "{segments}" }
      - answer: { answer: descriptors, value: "{descriptors}" }
      - answer: { answer: maps, value: "{maps}" }
      - answer: { answer: swappiness, value: "1" }
    fails: [network, window]
    score: [80, 95]
  - name: no-broker-ever-fails
    does:
      - answer: { answer: writes, value: "{writes}" }
      - answer: { answer: ram, value: "{ram}" }
      - answer: { answer: cores, value: "{=ceil(busy / (brokers * 0.6))}" }
      - answer: { answer: network, value: "{=round(network * (brokers - 1) / brokers, 2)}" }
      - answer: { answer: window, value: "{window}" }
      - answer: { answer: segments, value: "{segments}" }
      - answer: { answer: descriptors, value: "{descriptors}" }
      - answer: { answer: maps, value: "{maps}" }
      - answer: { answer: swappiness, value: "1" }
    fails: [cores, network]
    score: [75, 90]
  - name: no-headroom
    does:
      - answer: { answer: writes, value: "{writes}" }
      - answer: { answer: ram, value: "{ram}" }
      - answer: { answer: cores, value: "{=ceil(busy / (brokers - 1))}" }
      - answer: { answer: network, value: "{=round(network * 0.6, 2)}" }
      - answer: { answer: window, value: "{window}" }
      - answer: { answer: segments, value: "{segments}" }
      - answer: { answer: descriptors, value: "{descriptors}" }
      - answer: { answer: maps, value: "{maps}" }
      - answer: { answer: swappiness, value: "1" }
    fails: [cores, network]
    score: [70, 90]
  - name: three-files-for-each-limit
    does:
      - answer: { answer: writes, value: "{writes}" }
      - answer: { answer: ram, value: "{ram}" }
      - answer: { answer: cores, value: "{cores}" }
      - answer: { answer: network, value: "{=round(network, 2)}" }
      - answer: { answer: window, value: "{window}" }
      - answer: { answer: segments, value: "{segments}" }
      - answer: { answer: descriptors, value: "{=round(segments * 3 + sockets, 2)}" }
      - answer: { answer: maps, value: "{=round(segments * 3, 2)}" }
      - answer: { answer: swappiness, value: "1" }
    fails: [descriptors, maps]
    score: [85, 95]
  - name: cache-only-and-swappiness-zero
    does:
      - answer: { answer: writes, value: "{writes}" }
      - answer: { answer: ram, value: "{=round(ram - 10, 2)}" }
      - answer: { answer: cores, value: "{cores}" }
      - answer: { answer: network, value: "{=round(network, 2)}" }
      - answer: { answer: window, value: "{window}" }
      - answer: { answer: segments, value: "{segments}" }
      - answer: { answer: descriptors, value: "{descriptors}" }
      - answer: { answer: maps, value: "{maps}" }
      - answer: { answer: swappiness, value: "0" }
    fails: [ram, swappiness]
    score: [80, 95]
  - name: hardware-only
    does:
      - answer: { answer: writes, value: "{writes}" }
      - answer: { answer: ram, value: "{ram}" }
      - answer: { answer: cores, value: "{cores}" }
      - answer: { answer: network, value: "{=round(network, 2)}" }
      - answer: { answer: window, value: "{window}" }
    fails: [segments, descriptors, maps, swappiness]
    score: [50, 65]
  - name: usual-values-without-calculating
    does:
      - answer: { answer: ram, value: "128" }
      - answer: { answer: cores, value: "32" }
      - answer: { answer: network, value: "25" }
      - answer: { answer: descriptors, value: "500000" }
      - answer: { answer: maps, value: "1048576" }
      - answer: { answer: swappiness, value: "60" }
    fails: [writes, ram, cores, network, window, segments, descriptors, maps, swappiness]
    score: [0, 10]
  - name: only-looked-up
    does:
      - console: "kafka-topics.sh --describe --topic {topic}"
    fails: [writes, ram, cores, network, window, segments, descriptors, maps, swappiness]
    score: [0, 10]
  - name: two-replicas-assumed-and-one-answer-corrected
    does:
      - answer: { answer: writes, value: "{=round(writes * 2 / 3, 2)}" }
      - answer: { answer: ram, value: "{=round((ram - 10) * 2 / 3 + 10, 2)}" }
      - answer: { answer: cores, value: "{cores}" }
      - answer: { answer: network, value: "{=round(network * (1 + groups) / (2 + groups), 2)}" }
      - answer: { answer: window, value: "{window}" }
      - answer: { answer: segments, value: "{=round(segments * 2 / 3)}" }
      - answer: { answer: descriptors, value: "{=round(segments * 2 / 3) + sockets}" }
      - answer: { answer: maps, value: "{=round(segments * 2 / 3) * 2}" }
      - answer: { answer: swappiness, value: "1" }
      - answer: { answer: writes, value: "{writes}" }
    fails: [ram, network, segments]
    score: [55, 90]
