# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "15.1"
objectives:
  bdp:
    ko: "대역폭과 왕복 시간으로 필요한 윈도우와 연결의 최대 속도를 계산할 수 있다."
    en: "Can calculate the window needed, and a connection's top speed, from bandwidth and round-trip time."
  many-connections:
    ko: "연결이 여럿일 때의 버퍼 크기와 메모리를 계산할 수 있다."
    en: "Can calculate buffer sizes and memory for many connections."
questions:
  - id: fill-the-link
    kind: numeric
    level: apply
    objective: bdp
    given:
      speed: { pick: [200, 600, 800, 2000] }
      rtt: { pick: [40, 70, 120, 180] }
    ask:
      ko: |
        해외 리전까지의 회선은 {speed} Mbps이고 `ping`의 결과는 아래와 같습니다. 연결 하나로 회선을 채우려면 윈도우가 몇 MB여야 하나요? (1 MB = 1,000,000바이트)

        ```text
        10 packets transmitted, 10 received, 0% packet loss, time 9012ms
        rtt min/avg/max/mdev = {=rtt - 1}.712/{rtt}.000/{rtt}.431/0.204 ms
        ```
      en: |
        The link to an overseas region has {speed} Mbps, and `ping` reports this. How many MB of window does a single connection need to fill the link? (1 MB = 1,000,000 bytes)

        ```text
        10 packets transmitted, 10 received, 0% packet loss, time 9012ms
        rtt min/avg/max/mdev = {=rtt - 1}.712/{rtt}.000/{rtt}.431/0.204 ms
        ```
    answer: speed / 8 * rtt / 1000
    quantity: data-size
    unit: MB
    tolerance: 2%
    mistakes:
      - when: speed / 8 * rtt / 1000 * 8
        why: { ko: "회선 속도는 비트 단위입니다.", en: "The link speed is in bits." }
      - when: speed / 8 * rtt / 1000 * 2
        why: { ko: "`ping`의 시간은 이미 왕복입니다.", en: "The time from `ping` is already a round trip." }
      - when: speed / 8 * rtt / 1000 / 2
        why: { ko: "확인 응답이 돌아오는 시간까지 세어야 합니다.", en: "Include the time for the acknowledgement to return." }
    accept:
      - { given: { speed: 200, rtt: 40 }, text: "1" }
      - { given: { speed: 2000, rtt: 180 }, text: "45 MB" }
    reject:
      - { given: { speed: 200, rtt: 40 }, text: "8" }
      - { given: { speed: 200, rtt: 40 }, text: "2" }
      - { given: { speed: 200, rtt: 40 }, text: "0.5" }
    solution:
      text:
        ko: "왕복 한 번 동안 회선이 나르는 바이트를 구합니다."
        en: "Find the bytes that the link carries during one round trip."
      steps:
        - say: { ko: "바이트로", en: "In bytes" }
          name: rate
          value: speed / 8
          unit: MB/s
        - say: { ko: "평균 왕복 시간을 곱하면", en: "Times the average round trip" }
          value: rate * rtt / 1000
          unit: MB
    source: https://www.rfc-editor.org/rfc/rfc7323#section-1.1

  - id: smaller-side-decides
    kind: numeric
    level: analyse
    objective: bdp
    given:
      window: { pick: [100, 200, 400] }
      rtt: { pick: [20, 40, 50, 80] }
    ask:
      ko: |
        10 Gbps 회선에서 브로커는 확인받지 않은 데이터를 2,000 KB까지 보낼 수 있고, 컨슈머의 수신 윈도우는 {window} KB입니다. 이 연결은 최대 몇 MB/s를 나르나요? (1 MB = 1,000 KB)

        ```text
        10 packets transmitted, 10 received, 0% packet loss, time 9012ms
        rtt min/avg/max/mdev = {=rtt - 1}.712/{rtt}.000/{rtt}.431/0.204 ms
        ```
      en: |
        On a 10 Gbps link, a broker can have 2,000 KB unacknowledged, and the consumer's receive window is {window} KB. At most how many MB/s does this connection carry? (1 MB = 1,000 KB)

        ```text
        10 packets transmitted, 10 received, 0% packet loss, time 9012ms
        rtt min/avg/max/mdev = {=rtt - 1}.712/{rtt}.000/{rtt}.431/0.204 ms
        ```
    answer: window * (1000 / rtt) / 1000
    quantity: data-rate
    unit: MB/s
    tolerance: 2%
    mistakes:
      - when: "2000 / rtt"
        why: { ko: "받는 쪽이 허용한 것보다 많이 보낼 수 없습니다.", en: "A sender cannot exceed what the receiver allows." }
      - when: "1250"
        why:
          ko: "회선의 속도입니다. 윈도우가 먼저 한계에 닿습니다."
          en: "That is the link speed. The window limits it first."
    accept:
      - { given: { window: 100, rtt: 20 }, text: "5" }
      - { given: { window: 400, rtt: 80 }, text: "5 MB/s" }
    reject:
      - { given: { window: 100, rtt: 20 }, text: "100" }
      - { given: { window: 100, rtt: 20 }, text: "1250" }
    solution:
      text: { ko: "왕복마다 둘 중 작은 쪽만큼 보냅니다.", en: "Each round trip carries the smaller of the two." }
      steps:
        - say: { ko: "초당 왕복", en: "Round trips per second" }
          name: trips
          value: "1000 / rtt"
        - say: { ko: "속도", en: "Speed" }
          value: window * trips / 1000
          unit: MB/s
    source: https://www.rfc-editor.org/rfc/rfc7323#section-1.1

  - id: who-gains-from-buffers
    kind: single-choice
    level: analyse
    objective: bdp
    ask:
      ko: "회선마다 연결 하나로 데이터를 계속 보냅니다. 윈도우를 500 KB에서 4 MB로 키우면 빨라지는 회선은 어느 것인가요?"
      en: "Each link carries a continuous transfer on one connection. Which one gets faster when the window grows from 500 KB to 4 MB?"
    choices:
      - text: "1 Gbps, RTT 20 ms"
        correct: true
        why: { ko: "BDP가 2.5 MB여서 지금의 윈도우보다 큽니다.", en: "Its BDP of 2.5 MB exceeds the current window." }
      - text: "10 Gbps, RTT 0.2 ms"
        why: { ko: "BDP가 250 KB여서 이미 회선이 찹니다.", en: "With a BDP of 250 KB, the link is already full." }
      - text: "10 Mbps, RTT 240 ms"
        why: { ko: "멀지만 느린 회선이라 BDP는 300 KB입니다.", en: "The link is long but slow: its BDP is 300 KB." }
      - text: "2 Gbps, RTT 1 ms"
        why: { ko: "BDP는 2 Mb, 곧 250 KB입니다.", en: "Its BDP is 2 Mb, which is 250 KB." }
    source: https://www.rfc-editor.org/rfc/rfc7323#section-1.1

  - id: batch-larger-than-buffer
    kind: true-false
    level: understand
    objective: bdp
    given:
      size: { pick: [400, 600, 800] }
    ask:
      ko: "브로커의 소켓 수신 버퍼가 100 KB여도 프로듀서가 보낸 {size} KB짜리 배치는 온전히 도착합니다."
      en: "A producer's batch of {size} KB arrives intact even if the broker's socket receive buffer is 100 KB."
    answer: true
    why:
      "true":
        ko: "브로커가 버퍼를 비우는 대로 TCP가 나머지를 보냅니다."
        en: "TCP sends the rest as the broker empties the buffer."
      "false":
        ko: "소켓 버퍼는 요청 크기의 한도가 아닙니다. 왕복이 더 필요할 뿐입니다."
        en: "A socket buffer does not limit the size of a request. It only takes more round trips."
    source: https://www.rfc-editor.org/rfc/rfc7323#section-1.1

  - id: parallel-connections
    kind: numeric
    level: apply
    objective: many-connections
    given:
      rate: { pick: [33, 47, 58, 72] }
      rtt: { pick: [60, 90, 140] }
    ask:
      ko: "왕복 {rtt} ms 거리의 클러스터로 초당 {rate} MB를 복사해야 합니다. 회선은 넉넉하지만 연결 하나의 윈도우는 0.5 MB로 고정되어 있습니다. 동시에 보내는 연결이 최소 몇 개 필요한가요?"
      en: "You must copy {rate} MB/s to a cluster that is a round trip of {rtt} ms away. The link has ample capacity, but each connection's window is fixed at 0.5 MB. At least how many connections must send in parallel?"
    answer: ceil(rate * rtt / 1000 / 0.5)
    quantity: { of: count, unit: connection }
    mistakes:
      - when: floor(rate * rtt / 1000 / 0.5)
        why: { ko: "내림하면 목표 속도에 못 미칩니다.", en: "Rounding down falls short of the rate." }
      - when: rate / 0.5
        why:
          ko: "윈도우는 1초가 아니라 왕복마다 한 번 보냅니다."
          en: "A window is sent once per round trip, not per second."
    accept:
      - { given: { rate: 33, rtt: 60 }, text: "4" }
      - { given: { rate: 72, rtt: 140 }, text: "21" }
    reject:
      - { given: { rate: 33, rtt: 60 }, text: "3" }
      - { given: { rate: 33, rtt: 60 }, text: "66" }
    solution:
      text:
        ko: "전송 중이어야 하는 양을 윈도우로 나누고 올립니다."
        en: "Divide the data that must be in flight by the window, and round up."
      steps:
        - say: { ko: "전송 중인 양", en: "In flight" }
          name: flight
          value: rate * rtt / 1000
          unit: MB
        - say: { ko: "연결 수", en: "Connections" }
          value: ceil(flight / 0.5)
    source: https://www.rfc-editor.org/rfc/rfc7323#section-1.1

  - id: connections-in-tcp-memory
    kind: numeric
    level: analyse
    objective: many-connections
    given:
      pages: { pick: [393216, 589824, 786432, 1179648] }
      size: { pick: [1, 2, 4] }
      low: { compute: pages / 2 }
      pressure: { compute: pages * 2 / 3 }
    ask:
      ko: |
        연결마다 수신과 송신에 **각각** 커널 메모리 {size} MiB를 가득 쓴다고 합시다. 페이지가 4 KiB인 이 서버에서 TCP 메모리의 상한에 해당하는 연결은 몇 개인가요?

        ```text
        $ sysctl net.ipv4.tcp_mem
        net.ipv4.tcp_mem = {low:raw}  {pressure:raw}  {pages:raw}
        ```
      en: |
        Suppose that every connection fills {size} MiB of kernel memory for receiving, and **as much again** for sending. How many connections add up to the maximum TCP memory of this server, whose pages are 4 KiB?

        ```text
        $ sysctl net.ipv4.tcp_mem
        net.ipv4.tcp_mem = {low:raw}  {pressure:raw}  {pages:raw}
        ```
    answer: pages * 4 / 1024 / (2 * size)
    quantity: { of: count, unit: connection }
    mistakes:
      - when: pages * 4 / 1024 / size
        why: { ko: "연결마다 버퍼가 두 개입니다.", en: "Each connection has two buffers." }
      - when: pages * 4 / 1024 / (2 * size) / 4
        why: { ko: "값의 단위는 KiB가 아니라 페이지입니다.", en: "The values are in pages, not KiB." }
    accept:
      - { given: { pages: 393216, size: 1 }, text: "768" }
      - { given: { pages: 1179648, size: 4 }, text: "576" }
    reject:
      - { given: { pages: 393216, size: 1 }, text: "1536" }
      - { given: { pages: 393216, size: 1 }, text: "192" }
    solution:
      text:
        ko: "셋째 값을 MiB로 바꾸어 연결 하나의 양으로 나눕니다."
        en: "Convert the third value to MiB and divide by what one connection takes."
      steps:
        - say: { ko: "상한", en: "Maximum" }
          name: limit
          value: pages * 4 / 1024
          unit: MiB
        - say: { ko: "연결 수", en: "Connections" }
          value: limit / (2 * size)
    source: https://docs.kernel.org/networking/ip-sysctl.html

  - id: window-of-each-producer
    kind: numeric
    level: apply
    objective: many-connections
    given:
      speed: { pick: [2, 4, 10] }
      rtt: { pick: [16, 24, 40] }
      producers: { pick: [20, 25, 50] }
    ask:
      ko: "프로듀서 {producers}개가 연결 하나씩으로 {speed} Gbps 회선을 똑같이 나누어 씁니다. RTT는 {rtt} ms입니다. 함께 회선을 채우려면 연결마다 윈도우가 몇 KB여야 하나요? (1 KB = 1,000바이트)"
      en: "{producers} producers, with one connection each, share a {speed} Gbps link equally. The RTT is {rtt} ms. How many KB of window does each need for them to fill the link together? (1 KB = 1,000 bytes)"
    answer: speed * 125 * rtt / producers
    quantity: data-size
    unit: KB
    tolerance: 1%
    mistakes:
      - when: speed * 125 * rtt
        why: { ko: "연결 하나가 회선을 혼자 채울 때의 값입니다.", en: "That is for one connection filling the link alone." }
      - when: speed * 125 * rtt / producers * 8
        why: { ko: "비트를 바이트로 바꾸세요.", en: "Convert bits to bytes." }
    accept:
      - { given: { speed: 2, rtt: 16, producers: 20 }, text: "200" }
      - { given: { speed: 10, rtt: 40, producers: 50 }, text: "1,000 KB" }
    reject:
      - { given: { speed: 2, rtt: 16, producers: 20 }, text: "4000" }
      - { given: { speed: 2, rtt: 16, producers: 20 }, text: "1600" }
    solution:
      text:
        ko: "회선의 BDP를 연결 수로 나눕니다. 1 Gbps는 1 ms에 125 KB입니다."
        en: "Divide the link's BDP by the connections. 1 Gbps is 125 KB per ms."
      steps:
        - say: { ko: "회선의 BDP", en: "BDP of the link" }
          name: whole
          value: speed * 125 * rtt
          unit: KB
        - say: { ko: "연결 하나", en: "Per connection" }
          value: whole / producers
          unit: KB
    source: https://www.rfc-editor.org/rfc/rfc7323#section-1.1
