# yaml-language-server: $schema=../../schemas/lab.schema.json
id: size-the-brokers
section: "5.8"
title: { ko: 브로커가 몇 대 필요할까, en: "How many brokers do you need?" }
minutes: 20
difficulty: intermediate
proves:
  - ko: "처리량, 보존 기간, 복제 계수로 클러스터가 저장할 데이터 양을 계산할 수 있다."
    en: "Can calculate a cluster's storage needs from throughput, retention and replication factor."
  - ko: "디스크와 네트워크, 장애 여유를 함께 고려해 브로커 수를 정할 수 있다."
    en: "Can choose a broker count that accounts for disk, network and headroom for a failure."
cluster: { brokers: 0 }
vars:
  rate: { pick: [82, 94, 106, 118, 134, 146] }
  days: { from: 1, to: 3 }
  disk: { pick: [4, 6, 8] }
  fill: { pick: [60, 70] }
  groups: { from: 3, to: 5 }
  net: { pick: [60, 80, 100] }
  replicas: { compute: 3 + 0 * rate }
  # TB, decimal. No draw gives a whole number of brokers, so that rounding always shows.
  stored: { secret: { compute: rate * 86400 * days * replicas / 1000000 } }
  byDisk: { secret: { compute: ceil(stored * 100 / (disk * fill)) } }
  sent: { secret: { compute: rate * (replicas - 1 + groups) } }
  byNet: { secret: { compute: ceil(sent / net) } }
  brokers: { secret: { compute: "max(byDisk, byNet) + 1" } }
  # How full the disks are when one of them is down.
  full: { secret: { compute: stored * 100 / (disk * (brokers - 1)) } }
answers:
  # Small numbers are soon found by trying. Each counts together with one that only the calculation gives, or after it.
  - id: stored
    kind: number
    unit: TB
    ask:
      ko: "클러스터 전체가 저장할 로그는 몇 TB인가요? (1 TB = 1,000,000 MB, 복제본 포함)"
      en: "How many TB of logs does the whole cluster store? (1 TB = 1,000,000 MB, replicas included)"
  - id: by-disk
    kind: number
    ask:
      ko: "디스크만 놓고 보면 브로커가 최소 몇 대 필요한가요?"
      en: "Based on disk space alone, what is the minimum number of brokers?"
  - id: sent
    kind: number
    unit: MB/s
    ask:
      ko: "리더들이 팔로워와 컨슈머 그룹에 보내는 양은 모두 합쳐 초당 몇 MB인가요?"
      en: "How many MB per second do all leaders together send to followers and consumer groups?"
  - id: by-network
    kind: number
    ask:
      ko: "네트워크 송신량만 놓고 보면 브로커가 최소 몇 대 필요한가요?"
      en: "Based on outbound network traffic alone, what is the minimum number of brokers?"
  - id: brokers
    kind: number
    ask:
      ko: "한 대가 멈춰도 두 조건을 모두 지키려면 브로커를 몇 대로 시작해야 하나요?"
      en: "How many brokers should you start with to meet both requirements while one is down?"
  - id: full
    kind: number
    unit: "%"
    ask:
      ko: "그렇게 시작한 뒤 한 대가 멈추면, 남은 브로커의 디스크는 몇 %까지 차나요? (소수점 첫째 자리까지)"
      en: "When one of those brokers is down, how full are the remaining disks? (in percent, to one decimal place)"
tasks:
  - id: stored
    points: 2
    objective: by-disk
    shows:
      ko: "들어오는 양에 보관 기간과 복제 계수를 곱한 값입니다. 복제본도 디스크를 씁니다. 운영 중인 토픽이라면 `kafka-log-dirs.sh --describe`에서 모든 브로커의 `size`를 더한 값이 여기에 가까워집니다."
      en: "Storage is the incoming rate times the retention period times the replication factor, because replicas use disk space too. For a topic in production, the `size` of all brokers in `kafka-log-dirs.sh --describe` adds up to about that."
    ask:
      ko: "저장할 로그의 크기를 계산해 적으세요. 오차는 1%까지 괜찮습니다."
      en: "Calculate how much data the cluster has to store. The tolerance is 1 %."
    check:
      answer-number: { answer: stored, equals: "{stored}", tolerance: 1% }
    credit:
      - share: 0.5
        when: { answer-number: { answer: stored, equals: "{stored}", tolerance: 10% } }
    hints:
      # With 3 days of retention, two mistakes give the same number.
      - when: { all: [ { answer-number: { answer: stored, equals: "{=stored / replicas}", tolerance: 1% } }, { answer-number: { answer: stored, equals: "{=stored / days}", tolerance: 1% } } ] }
        share: 0.35
        say:
          ko: "정답의 {replicas}분의 1입니다. 보존 기간과 복제 계수를 둘 다 곱했는지 확인하세요."
          en: "That is too small by a factor of {replicas}. Check that you multiplied by both the retention period and the replication factor."
      - when: { answer-number: { answer: stored, equals: "{=stored / replicas}", tolerance: 1% } }
        share: 0.35
        say:
          ko: "복제 계수를 곱하지 않았습니다. 메시지 하나가 브로커 {replicas}대에 저장됩니다."
          en: "The replication factor is missing: each message is stored on {replicas} brokers."
      - when: { answer-number: { answer: stored, equals: "{=stored * 1000000 / 1048576}", tolerance: 1% } }
        share: 0.7
        say:
          ko: "1,024로 나눈 값(TiB)입니다. 디스크 용량은 10진 단위(1 TB = 1,000,000 MB)로 표시되므로 같은 단위로 계산하세요."
          en: "That is in TiB, divided by 1,024. Disks are sold in decimal units (1 TB = 1,000,000 MB), so use those."
      - when: { answer-number: { answer: stored, equals: "{=stored * 1000}", tolerance: 1% } }
        share: 0.7
        say:
          ko: "GB로 계산한 값입니다. TB로 바꿔 적으세요."
          en: "That is in GB. Write it in TB."
      - when: { answer-number: { answer: stored, equals: "{=stored / days}", tolerance: 1% } }
        share: 0.35
        say:
          ko: "하루치입니다. 보존 기간 {days}일을 곱하세요."
          en: "That is one day of data. Multiply by the {days} days of retention."
      - when: { answer-number: { answer: stored, equals: "{=stored / 86400 * 24}", tolerance: 1% } }
        share: 0.2
        say:
          ko: "하루를 24초로 계산했습니다. 하루는 86,400초입니다."
          en: "That treats a day as 24 seconds. A day has 86,400 seconds."
      - when: { answer-number: { answer: stored, equals: "{=stored / 24}", tolerance: 1% } }
        share: 0.35
        say:
          ko: "하루를 3,600초로 계산했습니다. 하루는 86,400초입니다."
          en: "That treats a day as 3,600 seconds. A day has 86,400 seconds."
      - when: { answer-given: { answer: stored } }
        say:
          ko: "값이 맞지 않습니다. 표에서 저장량을 좌우하는 조건을 빠짐없이 썼는지, 초와 일, MB와 TB를 맞췄는지 확인하세요."
          en: "That is not correct. Check that you used every value in the table that affects storage, and that you converted between seconds and days and between MB and TB."
      - say:
          ko: |
            메시지 하나가 디스크에 얼마 동안, 몇 군데에 남아 있는지부터 생각해 보세요.

            하루에 들어오는 양을 먼저 구하면 쉽습니다. 하루는 86,400초입니다.

            거기에 보존 기간과 복제 계수를 곱하고 TB로 바꾸세요. 1 TB는 1,000,000 MB입니다.
          en: |
            Begin with a single message: how long does it stay on disk, and in how many places?

            Next, calculate how much data comes in per day. A day has 86,400 seconds.

            Multiply that by the days of retention and by the replication factor, and convert to TB. 1 TB is 1,000,000 MB.
  - id: by-disk
    points: 2
    objective: by-disk
    after: stored
    shows:
      ko: "디스크를 가득 채우지 않으므로, 디스크 용량으로 단순히 나눈 수보다 브로커가 더 필요합니다. 소수점 아래는 올림합니다. 운영하면서는 브로커마다 `df`로 사용률을 보고, `kafka-log-dirs.sh --describe`로 무엇이 자리를 차지하는지 봅니다."
      en: "Disks are not filled completely, so you need more brokers than a simple division suggests. Round up. In production, `df` on each broker shows how full it is, and `kafka-log-dirs.sh --describe` shows what is using the space."
    ask:
      ko: "그 로그를 담으려면 디스크 기준으로 브로커가 몇 대 필요한지 적으세요. 디스크는 {fill}%까지만 채웁니다."
      en: "Write down how many brokers you need to store that data, with disks at most {fill} % full."
    check:
      answer-number: { answer: by-disk, equals: "{byDisk}" }
    independent: { earned: stored }
    credit:
      - share: 0.9
        follows:
          - { answer: by-disk, formula: "ceil(stored * 100 / ({disk} * {fill}))" }
      - share: 0.4
        follows:
          - { answer: by-disk, formula: "stored * 100 / ({disk} * {fill})", tolerance: 1 }
    hints:
      - when: { answer-number: { answer: by-disk, equals: "{=byDisk - 1}" } }
        share: 0.4
        say:
          ko: "나머지를 버렸습니다. 모자란 만큼 로그를 담을 곳이 없으니 **올림**해야 합니다."
          en: "You dropped the remainder. That data still has to be stored somewhere, so round **up**."
      - when: { answer-number: { answer: by-disk, equals: "{=ceil(stored / disk)}" } }
        share: 0.3
        say:
          ko: "디스크를 100%까지 채우는 계산입니다. 여유를 남겨 {fill}%만 쓴다고 했습니다."
          en: "That fills the disks to 100 %. The limit is {fill} %."
      - when: { answer-number: { answer: by-disk, equals: "{=ceil(stored * 100 / replicas / (disk * fill))}" } }
        share: 0.3
        say:
          ko: "복제본을 빼고 계산했습니다. 복제본도 디스크를 차지합니다."
          en: "That leaves the replicas out. They take disk space, too."
      - say:
          ko: |
            브로커 한 대에 로그를 몇 TB까지 담아도 되는지부터 구하세요.

            디스크의 {fill}%입니다. 저장할 로그를 그 값으로 나누고, 나머지가 있으면 올림하세요.
          en: |
            First, calculate how many TB of logs one broker may hold.

            That is {fill} % of its disk. Divide the total storage by it, and round up.
  - id: by-network
    points: 2
    objective: by-network
    shows:
      ko: "리더는 팔로워와 컨슈머에게도 레코드를 보냅니다. 그래서 나가는 양이 들어오는 양보다 많습니다. 운영하면서는 `kafka-jmx.sh`로 브로커의 지표 `BytesInPerSec`, `BytesOutPerSec`, `ReplicationBytesOutPerSec`를 비교합니다."
      en: "Leaders send records to followers and consumers as well, so more goes out than comes in. In production, compare the broker's metrics `BytesInPerSec`, `BytesOutPerSec` and `ReplicationBytesOutPerSec` with `kafka-jmx.sh`."
    ask:
      ko: "리더들이 초당 모두 몇 MB를 보내는지 구하고, 브로커 한 대가 초당 {net} MB까지만 보낸다면 네트워크 기준으로 브로커가 몇 대 필요한지 적으세요."
      en: "Calculate how many MB per second the leaders send in total. Then write down how many brokers you need for that traffic, if each can send at most {net} MB per second."
    check:
      all:
        - answer-number: { answer: sent, equals: "{sent}", tolerance: 1% }
        - answer-number: { answer: by-network, equals: "{byNet}" }
    credit:
      - share: 0.55
        when: { answer-number: { answer: sent, equals: "{sent}", tolerance: 1% } }
      - share: 0.35
        follows:
          - { answer: by-network, formula: "ceil(sent / {net})" }
    hints:
      - when: { any: [ { answer-number: { answer: sent, equals: "{=rate * groups}" } }, { answer-number: { answer: by-network, equals: "{=ceil(rate * groups / net)}" } } ] }
        say:
          ko: "컨슈머 그룹에 보내는 양만 셌습니다. 팔로워도 리더에게서 데이터를 가져갑니다. 팔로워는 {=replicas - 1}대입니다."
          en: "That counts only the consumer groups. Followers fetch from the leader, too, and there are {=replicas - 1} of them."
      - when: { answer-number: { answer: by-network, equals: "{=byNet - 1}" } }
        say:
          ko: "나머지를 버렸습니다. 모자란 만큼 보낼 브로커가 더 필요하니 **올림**해야 합니다."
          en: "You dropped the remainder. That traffic still needs a broker, so round **up**."
      - when: { any: [ { answer-number: { answer: sent, equals: "{=rate * (replicas + groups)}" } }, { all: [ { answer-number: { answer: by-network, equals: "{=ceil(rate * (replicas + groups) / net)}" } }, { not: { answer-number: { answer: by-network, equals: "{byNet}" } } } ] } ] }
        say:
          ko: "리더 자신까지 셌습니다. 리더가 복제를 위해 보내는 곳은 팔로워 {=replicas - 1}대입니다."
          en: "That counts the leader itself. It sends to {=replicas - 1} followers."
      - when: { answer-number: { answer: by-network, equals: "{=ceil(rate / net)}" } }
        say:
          ko: "들어오는 양을 한 번만 보낸다고 계산했습니다. 같은 메시지를 팔로워와 컨슈머 그룹마다 한 번씩 보냅니다."
          en: "That assumes each message is sent only once. It goes to every follower and to every consumer group."
      - when: { all: [ { answer-given: { answer: by-network } }, { not: { answer-given: { answer: sent } } } ] }
        say:
          ko: "리더들이 초당 보내는 양도 적어 주세요. 브로커 수는 이 값으로 계산합니다."
          en: "Write down how much the leaders send per second, too: the number of brokers follows from it."
      - when: { any: [ { answer-given: { answer: by-network } }, { answer-given: { answer: sent } } ] }
        say:
          ko: "두 값 중 맞지 않는 것이 있습니다. 메시지 하나를 리더에게서 가져가는 쪽이 컨슈머뿐인지 다시 생각해 보세요."
          en: "They are not both right. Are consumers the only ones that fetch a message from its leader?"
      - say:
          ko: |
            메시지 하나가 들어오면 리더가 그것을 누구에게 보내는지 모두 적어 보세요.

            컨슈머 그룹마다 한 번, 팔로워마다 한 번입니다. 들어오는 양에 그 횟수를 곱하면 리더들이 보내는 양입니다.

            브로커 수는 그 양을 브로커 한 대의 송신 상한으로 나누어 올림한 값입니다.
          en: |
            Take a single message that comes in, and list everyone that its leader sends it to.

            It goes once to each consumer group and once to each follower. Multiply the incoming rate by that count to get the leaders' outbound traffic.

            To get the number of brokers, divide that by the outbound limit of one broker and round up.
  - id: brokers
    points: 2
    objective: one-down
    shows:
      ko: "브로커 수는 두 기준 중 큰 쪽에 맞추고, 거기에 한 대를 더해 두면 한 대가 꺼져도 버팁니다. 운영하면서는 `kafka-broker-api-versions.sh`로 지금 살아 있는 브로커를 셀 수 있습니다."
      en: "The larger requirement sets the broker count, and one extra broker covers a failure. In production, `kafka-broker-api-versions.sh` lists the live brokers."
    after: [ by-disk, by-network ]
    ask:
      ko: "최종 브로커 수를 적고, 그 가운데 한 대가 멈췄을 때 남은 디스크가 얼마나 차는지로 확인하세요. 오차는 1%까지 괜찮습니다."
      en: "Write down the number of brokers, and verify it: how full are the remaining disks when one broker is down? The tolerance is 1 %."
    check:
      all:
        - answer-number: { answer: brokers, equals: "{brokers}" }
        - answer-number: { answer: full, equals: "{full}", tolerance: 1% }
    independent: true
    credit:
      - share: 0.9
        follows:
          - { answer: brokers, formula: "max(by_disk, by_network) + 1" }
          - { answer: full, formula: "stored * 100 / ({disk} * (brokers - 1))", tolerance: 1% }
      # Rounding a small percentage to one decimal place changes it by more than 1 %.
      - share: 0.9
        follows:
          - { answer: brokers, formula: "max(by_disk, by_network) + 1" }
          - { answer: full, formula: "stored * 100 / ({disk} * (brokers - 1))", tolerance: 0.05 }
      - share: 0.45
        follows:
          - { answer: brokers, formula: "max(by_disk, by_network) + 1" }
      - share: 0.4
        follows:
          - { answer: full, formula: "stored * 100 / ({disk} * (brokers - 1))", tolerance: 1% }
    hints:
      - when: { answer-number: { answer: brokers, equals: "{=brokers - 1}" } }
        share: 0.25
        say:
          ko: "모두 살아 있을 때만 맞는 수입니다. 한 대가 멈춰도 두 조건을 지켜야 합니다."
          en: "That is enough only while all brokers are up. Both requirements must still be met with one down."
      - when: { all: [ { answer-number: { answer: brokers, equals: "{=byDisk + byNet}" } }, { not: { answer-number: { answer: brokers, equals: "{brokers}" } } } ] }
        share: 0.2
        say:
          ko: "두 수를 더했습니다. 브로커마다 디스크와 네트워크가 모두 있으므로 더 큰 쪽이면 충분합니다."
          en: "You added the two numbers. Each broker provides both disk and network capacity, so the larger number is enough."
      - when: { all: [ { answer-number: { answer: brokers, equals: "{=min(byDisk, byNet) + 1}" } }, { not: { answer-number: { answer: brokers, equals: "{brokers}" } } } ] }
        share: 0.2
        say:
          ko: "작은 쪽을 골랐습니다. 두 조건을 모두 지키려면 큰 쪽을 골라야 합니다."
          en: "You took the smaller number. To meet both requirements, take the larger one."
      - when: { answer-number: { answer: full, equals: "{=stored * 100 / (disk * brokers)}", tolerance: 1% } }
        share: 0.5
        say:
          ko: "모든 브로커가 살아 있을 때의 값입니다. 한 대가 멈추면 같은 로그를 남은 브로커끼리 나누어 담습니다."
          en: "That is the usage with all brokers up. With one down, the remaining brokers have to hold the same data."
      - when: { answer-number: { answer: full, at-least: "{=fill + 1}" } }
        say:
          ko: "디스크를 {fill}%까지만 채우기로 했습니다. 그 대수로는 한 대가 멈췄을 때 넘칩니다."
          en: "Disks must be at most {fill} % full. With that many brokers, they exceed the limit when one is down."
      - when: { all: [ { answer-given: { answer: brokers } }, { answer-given: { answer: full } } ] }
        say:
          ko: "두 값 중 맞지 않는 것이 있습니다. 저장할 로그를, 한 대가 멈췄을 때 남는 디스크의 합으로 나누었는지 확인하세요."
          en: "They are not both right. Divide the total storage by the disk capacity that remains when one broker is down."
      - say:
          ko: |
            앞에서 구한 두 수를 놓고, 브로커 한 대가 멈춘 순간에도 디스크와 네트워크가 모두 버티는지 따져 보세요.

            브로커마다 디스크와 네트워크가 모두 있으므로 둘을 더할 필요는 없습니다. 한 대가 멈춘 뒤에도 둘 가운데 큰 쪽만큼은 남아 있어야 합니다.

            디스크가 차는 비율은 저장할 로그를 남은 브로커의 디스크 합으로 나누면 나옵니다.
          en: |
            Take the two numbers that you found, and suppose one broker is down. Is there still enough disk and network capacity?

            Each broker provides both disk and network capacity, so do not add the two numbers. With one broker down, you must still have at least the larger number of brokers.

            Disk usage is the total storage divided by the disk capacity of the remaining brokers.
solution:
  - answer: { answer: stored, value: "{stored}" }
  - answer: { answer: by-disk, value: "{byDisk}" }
  - answer: { answer: sent, value: "{sent}" }
  - answer: { answer: by-network, value: "{byNet}" }
  - answer: { answer: brokers, value: "{brokers}" }
  - answer: { answer: full, value: "{=round(full, 1)}" }
right:
  - name: backwards-and-rounded
    does:
      - answer: { answer: brokers, value: "{brokers}" }
      - answer: { answer: full, value: "{=round(full, 1)}" }
      - answer: { answer: sent, value: "{sent}" }
      - answer: { answer: by-network, value: "{byNet}" }
      - answer: { answer: by-disk, value: "{byDisk}" }
      - answer: { answer: stored, value: "{=round(stored, 1)}" }
  - name: written-with-decimals
    does:
      - answer: { answer: stored, value: "{stored}00" }
      - answer: { answer: by-disk, value: "{byDisk}.0" }
      - answer: { answer: sent, value: "{sent}" }
      - answer: { answer: by-network, value: " {byNet} " }
      - answer: { answer: brokers, value: "{brokers}.00" }
      - answer: { answer: full, value: "{=round(full, 1)}" }
  - name: corrected-after-the-replicas-were-forgotten
    does:
      - answer: { answer: stored, value: "{=stored / replicas}" }
      - answer: { answer: by-disk, value: "{=ceil(stored * 100 / replicas / (disk * fill))}" }
      - answer: { answer: sent, value: "{=rate * groups}" }
      - answer: { answer: by-network, value: "{=ceil(rate * groups / net)}" }
      - answer: { answer: brokers, value: "{=max(byDisk, byNet)}" }
      - answer: { answer: full, value: "{=round(full, 1)}" }
      - answer: { answer: stored, value: "{stored}" }
      - answer: { answer: by-disk, value: "{byDisk}" }
      - answer: { answer: sent, value: "{sent}" }
      - answer: { answer: by-network, value: "{byNet}" }
      - answer: { answer: brokers, value: "{brokers}" }
      - answer: { answer: full, value: "{=round(full, 1)}" }
  - name: doubted-and-set-right-again
    does:
      - answer: { answer: stored, value: "{stored}" }
      - answer: { answer: by-disk, value: "{byDisk}" }
      - answer: { answer: sent, value: "{sent}" }
      - answer: { answer: by-network, value: "{byNet}" }
      - answer: { answer: brokers, value: "{brokers}" }
      - answer: { answer: full, value: "{=round(full, 1)}" }
      - answer: { answer: brokers, value: "{=brokers + 2}" }
      - answer: { answer: full, value: "{=round(full, 1)}" }
      - answer: { answer: stored, value: "{=stored * 2}" }
      - answer: { answer: stored, value: "{stored}" }
      - answer: { answer: brokers, value: "{brokers}" }
      - answer: { answer: full, value: "{=round(full, 1)}" }
  - name: nearly-one-percent-off
    does:
      - answer: { answer: stored, value: "{=stored * 0.992}" }
      - answer: { answer: by-disk, value: "{byDisk}" }
      - answer: { answer: sent, value: "{sent}" }
      - answer: { answer: by-network, value: "{byNet}" }
      - answer: { answer: brokers, value: "{brokers}" }
      - answer: { answer: full, value: "{=round(full, 1)}" }
wrong:
  - name: replicas-forgotten
    does:
      - answer: { answer: stored, value: "{=stored / replicas}" }
      - answer: { answer: by-disk, value: "{=ceil(stored * 100 / replicas / (disk * fill))}" }
      - answer: { answer: sent, value: "{=rate * groups}" }
      - answer: { answer: by-network, value: "{=ceil(rate * groups / net)}" }
      - answer: { answer: brokers, value: "{=max(ceil(stored * 100 / replicas / (disk * fill)), ceil(rate * groups / net)) + 1}" }
      - answer: { answer: full, value: "{=round(full, 1)}" }
    fails: [stored, by-disk, by-network, brokers]
    score: [40, 70]
  - name: headroom-forgotten
    does:
      - answer: { answer: stored, value: "{stored}" }
      - answer: { answer: by-disk, value: "{=ceil(stored / disk)}" }
      - answer: { answer: sent, value: "{sent}" }
      - answer: { answer: by-network, value: "{byNet}" }
      - answer: { answer: brokers, value: "{=max(ceil(stored / disk), byNet) + 1}" }
      - answer: { answer: full, value: "{=round(stored * 100 / (disk * max(ceil(stored / disk), byNet)), 1)}" }
    fails: [by-disk, brokers]
    score: [55, 85]
  - name: rounded-down
    does:
      - answer: { answer: stored, value: "{stored}" }
      - answer: { answer: by-disk, value: "{=floor(stored * 100 / (disk * fill))}" }
      - answer: { answer: sent, value: "{sent}" }
      - answer: { answer: by-network, value: "{=floor(rate * (replicas - 1 + groups) / net)}" }
      - answer: { answer: brokers, value: "{brokers}" }
      - answer: { answer: full, value: "{=round(full, 1)}" }
    fails: [by-disk, by-network, brokers]
    score: [45, 75]
  - name: binary-units
    does:
      - answer: { answer: stored, value: "{=round(stored * 1000000 / 1048576, 3)}" }
      - answer: { answer: by-disk, value: "{byDisk}" }
      - answer: { answer: sent, value: "{sent}" }
      - answer: { answer: by-network, value: "{byNet}" }
      - answer: { answer: brokers, value: "{brokers}" }
      - answer: { answer: full, value: "{=round(full, 1)}" }
    fails: stored
    score: [70, 95]
  - name: no-room-for-a-failure
    does:
      - answer: { answer: stored, value: "{stored}" }
      - answer: { answer: by-disk, value: "{byDisk}" }
      - answer: { answer: sent, value: "{sent}" }
      - answer: { answer: by-network, value: "{byNet}" }
      - answer: { answer: brokers, value: "{=brokers - 1}" }
      - answer: { answer: full, value: "{=round(full, 1)}" }
    fails: brokers
    score: [65, 95]
  - name: followers-forgotten
    does:
      - answer: { answer: stored, value: "{stored}" }
      - answer: { answer: by-disk, value: "{byDisk}" }
      - answer: { answer: sent, value: "{=rate * groups}" }
      - answer: { answer: by-network, value: "{=ceil(rate * groups / net)}" }
      - answer: { answer: brokers, value: "{brokers}" }
      - answer: { answer: full, value: "{=round(full, 1)}" }
    fails: [by-network, brokers]
    score: [55, 85]
  - name: gigabytes
    does:
      - answer: { answer: stored, value: "{=stored * 1000}" }
      - answer: { answer: by-disk, value: "{byDisk}" }
      - answer: { answer: sent, value: "{sent}" }
      - answer: { answer: by-network, value: "{byNet}" }
      - answer: { answer: brokers, value: "{brokers}" }
      - answer: { answer: full, value: "{=round(full, 1)}" }
    fails: stored
    score: [75, 95]
  - name: two-percent-off
    does:
      - answer: { answer: stored, value: "{=stored * 1.02}" }
      - answer: { answer: by-disk, value: "{byDisk}" }
      - answer: { answer: sent, value: "{sent}" }
      - answer: { answer: by-network, value: "{byNet}" }
      - answer: { answer: brokers, value: "{brokers}" }
      - answer: { answer: full, value: "{=round(full, 1)}" }
    fails: stored
    score: [70, 95]
  - name: disk-and-network-added-up
    does:
      - answer: { answer: stored, value: "{stored}" }
      - answer: { answer: by-disk, value: "{byDisk}" }
      - answer: { answer: sent, value: "{sent}" }
      - answer: { answer: by-network, value: "{byNet}" }
      - answer: { answer: brokers, value: "{=byDisk + byNet + 1}" }
      - answer: { answer: full, value: "{=round(full, 1)}" }
    fails: brokers
    score: [65, 95]
  - name: two-to-spare
    does:
      - answer: { answer: stored, value: "{stored}" }
      - answer: { answer: by-disk, value: "{byDisk}" }
      - answer: { answer: sent, value: "{sent}" }
      - answer: { answer: by-network, value: "{byNet}" }
      - answer: { answer: brokers, value: "{=brokers + 1}" }
      - answer: { answer: full, value: "{=round(full, 1)}" }
    fails: brokers
    score: [65, 95]
  - name: a-spare-in-every-answer
    does:
      - answer: { answer: stored, value: "{stored}" }
      - answer: { answer: by-disk, value: "{=byDisk + 1}" }
      - answer: { answer: sent, value: "{sent}" }
      - answer: { answer: by-network, value: "{=byNet + 1}" }
      - answer: { answer: brokers, value: "{brokers}" }
      - answer: { answer: full, value: "{=round(full, 1)}" }
    fails: [by-disk, by-network]
    score: [50, 80]
  - name: not-rounded
    does:
      - answer: { answer: stored, value: "{stored}" }
      - answer: { answer: by-disk, value: "{=round(stored * 100 / (disk * fill), 2)}" }
      - answer: { answer: sent, value: "{sent}" }
      - answer: { answer: by-network, value: "{=round(rate * (replicas - 1 + groups) / net, 2)}" }
      - answer: { answer: brokers, value: "{brokers}" }
      - answer: { answer: full, value: "{=round(full, 1)}" }
    fails: [by-disk, by-network]
    score: [50, 80]
  - name: the-last-answer-left-out
    does:
      - answer: { answer: stored, value: "{stored}" }
      - answer: { answer: by-disk, value: "{byDisk}" }
      - answer: { answer: sent, value: "{sent}" }
      - answer: { answer: by-network, value: "{byNet}" }
    fails: brokers
    score: [60, 90]
  - name: changed-for-the-worse-at-the-end
    does:
      - answer: { answer: stored, value: "{stored}" }
      - answer: { answer: by-disk, value: "{byDisk}" }
      - answer: { answer: sent, value: "{sent}" }
      - answer: { answer: by-network, value: "{byNet}" }
      - answer: { answer: brokers, value: "{brokers}" }
      - answer: { answer: full, value: "{=round(full, 1)}" }
      - answer: { answer: brokers, value: "{=brokers - 1}" }
      - answer: { answer: full, value: "{=round(full, 1)}" }
      - advance: 1m
    fails: brokers
    score: [65, 95]
  - name: numbers-of-brokers-tried-until-they-fit
    does:
      - answer: { answer: stored, value: "{stored}" }
      - answer: { answer: by-disk, value: "{byDisk}" }
      - answer: { answer: sent, value: "{=sent / 2}" }
      - answer: { answer: by-network, value: "{byNet}" }
      - answer: { answer: brokers, value: "{brokers}" }
      - answer: { answer: full, value: "{fill}" }
    fails: [by-network, brokers]
    score: [45, 75]
  - name: how-full-with-all-of-them-up
    does:
      - answer: { answer: stored, value: "{stored}" }
      - answer: { answer: by-disk, value: "{byDisk}" }
      - answer: { answer: sent, value: "{sent}" }
      - answer: { answer: by-network, value: "{byNet}" }
      - answer: { answer: brokers, value: "{brokers}" }
      - answer: { answer: full, value: "{=stored * 100 / (disk * brokers)}" }
    fails: brokers
    score: [70, 95]
  - name: only-the-replication-factor-met
    does:
      - answer: { answer: stored, value: "{stored}" }
      - answer: { answer: by-disk, value: "{replicas}" }
      - answer: { answer: sent, value: "{sent}" }
      - answer: { answer: by-network, value: "{byNet}" }
      - answer: { answer: brokers, value: "{=replicas + 1}" }
      - answer: { answer: full, value: "{=round(full, 1)}" }
    fails: brokers
    score: [40, 70]
  - name: too-small-by-a-factor-of-three
    does:
      - answer: { answer: stored, value: "{=stored / 3}" }
    fails: stored
    score: [0, 25]
  - name: an-hour-for-a-day
    does:
      - answer: { answer: stored, value: "{=round(stored / 24, 3)}" }
      - answer: { answer: by-disk, value: "{=ceil(stored / 24 * 100 / (disk * fill))}" }
      - answer: { answer: sent, value: "{sent}" }
      - answer: { answer: by-network, value: "{byNet}" }
      - answer: { answer: brokers, value: "{=byNet + 1}" }
      - answer: { answer: full, value: "{=round(stored / 24 * 100 / (disk * byNet), 1)}" }
    fails: [stored]
    score: [60, 90]
  - name: ones-and-one-division
    does:
      - answer: { answer: stored, value: "1" }
      - answer: { answer: by-disk, value: "1" }
      - answer: { answer: sent, value: "1" }
      - answer: { answer: by-network, value: "1" }
      - answer: { answer: brokers, value: "2" }
      - answer: { answer: full, value: "{=round(100 / disk, 1)}" }
    fails: [stored, by-disk, by-network, brokers]
    score: [0, 10]
