# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "15.2"
objectives:
  which-setting:
    ko: "데이터가 흐르는 방향에 맞는 버퍼 설정을 고를 수 있다."
    en: "Can choose the buffer settings for the direction in which data flows."
  kernel-cap:
    ko: "커널의 상한과 자동 조정을 고려해 실제 버퍼 크기를 알아낼 수 있다."
    en: "Can work out the actual buffer size, given the kernel's cap and autotuning."
  backlog:
    ko: "접속 대기열의 실제 길이를 구하고 넘침을 알아볼 수 있다."
    en: "Can work out the length of the listen queue and recognize an overflow."
questions:
  - id: distant-consumer
    kind: multiple-choice
    level: apply
    objective: which-setting
    ask:
      ko: "다른 대륙의 컨슈머가 TCP 윈도우 때문에 레코드를 느리게 받습니다. 버퍼는 모두 기본값이고 커널의 상한은 넉넉합니다. 키워야 할 설정을 모두 고르세요."
      en: "A consumer on another continent gets its records slowly because of the TCP window. All buffers have their defaults, and the kernel's caps are ample. Select every setting to raise."
    scoring: right-minus-wrong
    choices:
      - text: "`socket.send.buffer.bytes`"
        correct: true
        why: { ko: "레코드를 보내는 쪽은 브로커입니다.", en: "The broker sends the records." }
      - text: "`receive.buffer.bytes`"
        correct: true
        why: { ko: "레코드를 받는 쪽은 컨슈머입니다.", en: "The consumer receives the records." }
      - text: "`socket.receive.buffer.bytes`"
        why:
          ko: "브로커가 컨슈머에게서 받는 것은 작은 요청뿐입니다."
          en: "The broker receives only small requests from a consumer."
      - text: "`send.buffer.bytes`"
        why: { ko: "컨슈머가 보내는 것은 작은 요청뿐입니다.", en: "A consumer sends only small requests." }
      - text: "`socket.request.max.bytes`"
        why: { ko: "요청 크기의 한도이며 윈도우와 상관없습니다.", en: "That limits the size of a request, not the window." }
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_socket.send.buffer.bytes

  - id: distant-follower
    kind: config
    level: analyse
    objective: which-setting
    given:
      size: { pick: [2097152, 4194304, 8388608] }
    ask:
      ko: |
        모든 브로커에 아래 설정을 적용했고 커널의 상한도 넉넉합니다. 그런데 먼 데이터 센터의 팔로워는 여전히 작은 TCP 윈도우에 묶여 있습니다. 남은 버퍼도 같은 크기로 만드는 **한 줄**을 쓰세요.

        ```text
        socket.send.buffer.bytes={size:raw}
        socket.receive.buffer.bytes={size:raw}
        ```
      en: |
        All brokers have these settings, and the kernel's caps are ample. Yet a follower in a distant data center is still held back by a small TCP window. Write the **one line** that gives the remaining buffer the same size.

        ```text
        socket.send.buffer.bytes={size:raw}
        socket.receive.buffer.bytes={size:raw}
        ```
    answers: ["replica.socket.receive.buffer.bytes={size}"]
    mistakes:
      - when: { has: receive.buffer.bytes }
        why:
          ko: "클라이언트의 설정입니다. 팔로워에는 브로커 설정이 따로 있습니다."
          en: "That is a client setting. Followers have a broker setting of their own."
      - when: { has: replica.fetch.max.bytes }
        why: { ko: "한 번에 가져오는 양이며 소켓 버퍼가 아닙니다.", en: "That is the size of a fetch, not a socket buffer." }
    accept:
      - { given: { size: 2097152 }, text: "replica.socket.receive.buffer.bytes = 2097152" }
    reject:
      - { given: { size: 2097152 }, text: "receive.buffer.bytes=2097152" }
      - { given: { size: 2097152 }, text: "replica.fetch.max.bytes=2097152" }
    solution:
      text:
        ko: "위의 두 설정은 브로커가 수락한 연결에 적용됩니다. 팔로워가 리더에게 맺는 연결의 수신 버퍼는 `replica.socket.receive.buffer.bytes`입니다."
        en: "The two settings apply to connections that a broker accepts. The connection that a follower opens to its leader uses `replica.socket.receive.buffer.bytes`."
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_replica.socket.receive.buffer.bytes

  - id: what-ss-will-show
    kind: numeric
    level: apply
    objective: kernel-cap
    given:
      asked: { pick: [3000000, 5000000, 8000000] }
      cap: { pick: [212992, 524288, 1048576] }
    ask:
      ko: |
        이 Linux 서버에서 `socket.receive.buffer.bytes={asked:raw}`로 브로커를 시작합니다. 프로듀서의 연결을 서버에서 `ss -tnm`으로 보면 `rb`는 얼마인가요?

        ```text
        net.core.rmem_max = {cap:raw}
        net.core.wmem_max = 4194304
        net.ipv4.tcp_rmem = 4096  131072  33554432
        ```
      en: |
        A broker starts with `socket.receive.buffer.bytes={asked:raw}` on this Linux server. What `rb` does `ss -tnm` show there for a producer's connection?

        ```text
        net.core.rmem_max = {cap:raw}
        net.core.wmem_max = 4194304
        net.ipv4.tcp_rmem = 4096  131072  33554432
        ```
    answer: "min(asked, cap) * 2"
    quantity: { of: data-size, unit: B }
    mistakes:
      - when: cap
        why:
          ko: "`ss`의 값에는 커널의 관리용 공간도 들어 있습니다."
          en: "The value in `ss` includes the kernel's room for bookkeeping."
      - when: asked * 2
        why: { ko: "요청이 커널의 상한보다 큽니다.", en: "The request exceeds the kernel's cap." }
      - when: asked
        why: { ko: "커널은 요청한 크기를 그대로 주지 않습니다.", en: "The kernel does not grant the size as requested." }
    accept:
      - { given: { asked: 3000000, cap: 212992 }, text: "425984" }
      - { given: { asked: 8000000, cap: 1048576 }, text: "2,097,152" }
    reject:
      - { given: { asked: 3000000, cap: 212992 }, text: "212992" }
      - { given: { asked: 3000000, cap: 212992 }, text: "6000000" }
      - { given: { asked: 3000000, cap: 212992 }, text: "3000000" }
    solution:
      text:
        ko: "커널은 요청을 수신 상한으로 줄인 뒤 두 배로 잡습니다."
        en: "The kernel cuts the request to the receive cap, then doubles it."
      steps:
        - say: { ko: "받아들인 크기", en: "Size granted" }
          name: granted
          value: "min(asked, cap)"
        - say: { ko: "관리용 공간 포함", en: "With bookkeeping" }
          value: granted * 2
    source: https://man7.org/linux/man-pages/man7/socket.7.html

  - id: one-direction-capped
    kind: single-choice
    level: analyse
    objective: kernel-cap
    ask:
      ko: |
        브로커의 송신 버퍼와 수신 버퍼를 모두 2097152로 설정하고 재시작했습니다. 클라이언트 연결의 `ss -tnm`이 아래와 같다면 어느 커널 설정을 올려야 하나요?

        ```text
        skmem:(r0,rb4194304,t0,tb425984,f0,w0,o0,bl0,d0)
        ```
      en: |
        You set both of a broker's socket buffers to 2097152 and restarted it. `ss -tnm` shows this for a client's connection. Which kernel setting must you raise?

        ```text
        skmem:(r0,rb4194304,t0,tb425984,f0,w0,o0,bl0,d0)
        ```
    choices:
      - text: "`net.core.wmem_max`"
        correct: true
        why: { ko: "`tb`가 요청의 두 배에 못 미칩니다.", en: "`tb` is less than twice the request." }
      - text: "`net.core.rmem_max`"
        why:
          ko: "`rb`는 요청의 두 배이므로 그대로 받아들여졌습니다."
          en: "`rb` is twice the request, so it was granted in full."
      - text: "`net.ipv4.tcp_wmem`"
        why:
          ko: "크기를 지정한 소켓은 자동 조정의 범위를 쓰지 않습니다."
          en: "A socket with a set size does not use the autotuning range."
      - text: "`net.ipv4.tcp_rmem`"
        why:
          ko: "수신 버퍼의 자동 조정 범위이며 여기서는 쓰이지 않습니다."
          en: "That is the autotuning range for receiving, which is not in use here."
    source: https://man7.org/linux/man-pages/man7/socket.7.html

  - id: defaults-do-not-grow
    kind: true-false
    level: understand
    objective: kernel-cap
    ask:
      ko: "Kafka의 버퍼 설정을 건드리지 않은 브로커에서는, `net.ipv4.tcp_rmem`의 최댓값을 올리면 바쁜 연결의 수신 버퍼가 그 값까지 커질 수 있습니다."
      en: "On a broker whose buffer settings are untouched, raising the maximum in `net.ipv4.tcp_rmem` lets the receive buffer of a busy connection grow to that value."
    answer: false
    why:
      "true":
        ko: "Kafka는 기본 설정에서도 크기를 지정하므로 자동 조정이 꺼집니다."
        en: "Kafka sets a size by default, which turns autotuning off."
      "false":
        ko: "자동 조정을 쓰려면 Kafka의 설정을 `-1`로 두어야 합니다."
        en: "Autotuning needs a Kafka setting of `-1`."
    source: https://docs.kernel.org/networking/ip-sysctl.html

  - id: everyone-reconnects
    kind: single-choice
    level: analyse
    objective: backlog
    ask:
      ko: |
        파드 수천 개가 동시에 시작하면 접속에 몇 초씩 걸립니다. 그때 브로커 서버의 `ss -ltn`은 아래와 같습니다. 무슨 뜻인가요?

        ```text
        State  Recv-Q Send-Q Local Address:Port  Peer Address:Port
        LISTEN 51     50                 *:9092             *:*
        ```
      en: |
        When thousands of pods start at once, connecting takes seconds. At that moment `ss -ltn` shows this on the broker's server. What does it mean?

        ```text
        State  Recv-Q Send-Q Local Address:Port  Peer Address:Port
        LISTEN 51     50                 *:9092             *:*
        ```
    choices:
      - text:
          ko: "수락을 기다리는 연결이 한도에 닿았습니다."
          en: "Connections waiting to be accepted are at their limit."
        correct: true
        why:
          ko: "`LISTEN` 줄의 두 값은 기다리는 연결 수와 대기열의 길이입니다."
          en: "In a `LISTEN` line, the values are the waiting connections and the queue's length."
      - text:
          ko: "한 주소에서 맺은 연결이 한도에 닿았습니다."
          en: "Connections from a single address are at their limit."
        why:
          ko: "이 줄은 이미 수락한 연결이나 상대 주소를 세지 않습니다."
          en: "This line counts neither accepted connections nor peers."
      - text:
          ko: "I/O 스레드를 기다리는 요청이 한도에 닿았습니다."
          en: "Requests waiting for an I/O thread are at their limit."
        why:
          ko: "요청 큐는 JVM 안에 있어 `ss`에 보이지 않습니다."
          en: "The request queue is inside the JVM, where `ss` cannot see it."
      - text: { ko: "수신 버퍼에 쌓인 데이터가 한도에 닿았습니다.", en: "Bytes in the receive buffer are at their limit." }
        why: { ko: "`LISTEN` 소켓은 데이터를 받지 않습니다.", en: "A listening socket receives no data." }
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_socket.listen.backlog.size

  - id: length-of-the-queue
    kind: numeric
    level: apply
    objective: backlog
    given:
      asked: { pick: [500, 2000, 3000, 6000] }
      cap: { pick: [1024, 4096] }
    ask:
      ko: |
        커널 설정이 아래와 같고 브로커는 `socket.listen.backlog.size={asked:raw}`로 시작했습니다. `ss -ltn`에서 이 리스너의 `Send-Q`는 얼마인가요?

        ```text
        net.core.somaxconn = {cap:raw}
        net.ipv4.tcp_max_syn_backlog = 8192
        ```
      en: |
        The kernel has these settings, and the broker was started with `socket.listen.backlog.size={asked:raw}`. What is its listener's `Send-Q` in `ss -ltn`?

        ```text
        net.core.somaxconn = {cap:raw}
        net.ipv4.tcp_max_syn_backlog = 8192
        ```
    answer: "min(asked, cap)"
    quantity: { of: count, unit: connection }
    mistakes:
      - when: "max(asked, cap)"
        why:
          ko: "Kafka의 요청과 커널의 상한을 모두 지켜야 합니다."
          en: "Both Kafka's request and the kernel's cap apply."
      - when: "8192"
        why:
          ko: "핸드셰이크 중인 연결에 대한 설정입니다."
          en: "That setting is for connections still in their handshake."
    accept:
      - { given: { asked: 500, cap: 1024 }, text: "500" }
      - { given: { asked: 6000, cap: 4096 }, text: "4,096" }
    reject:
      - { given: { asked: 500, cap: 1024 }, text: "1024" }
      - { given: { asked: 500, cap: 1024 }, text: "8192" }
    solution:
      text:
        ko: "Kafka가 요청한 길이는 `net.core.somaxconn`까지만 받아들여집니다."
        en: "The length that Kafka requests is granted up to `net.core.somaxconn`."
      steps:
        - say: { ko: "둘 중 작은 쪽", en: "The smaller of the two" }
          value: "min(asked, cap)"
    source: https://man7.org/linux/man-pages/man2/listen.2.html
