# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "7.4"
questions:
  - id: exam-ports-of-another-broker
    kind: cloze
    level: analyse
    objective: node-to-node
    given:
      red: { from: 9100, to: 9400, step: 100 }
      blue: { from: 9500, to: 9800, step: 100 }
      inter: { pick: [RED, BLUE] }
    ask:
      ko: |
        두 브로커 모두 `inter.broker.listener.name={inter}`이고, 아래 주소를 알립니다. 파티션의 리더는 `k2`, 팔로워는 `k1`입니다. 프로듀서의 `bootstrap.servers`는 `k1:{=if(inter = 'RED', blue, red) + 1:raw}`입니다.

        ```text
        k1  RED://k1:{=red + 1:raw},BLUE://k1:{=blue + 1:raw}
        k2  BLUE://k2:{=blue + 2:raw},RED://k2:{=red + 2:raw}
        ```
      en: |
        Both brokers have `inter.broker.listener.name={inter}` and advertise these addresses. `k2` leads a partition, and `k1` follows. A producer's `bootstrap.servers` is `k1:{=if(inter = 'RED', blue, red) + 1:raw}`.

        ```text
        k1  RED://k1:{=red + 1:raw},BLUE://k1:{=blue + 1:raw}
        k2  BLUE://k2:{=blue + 2:raw},RED://k2:{=red + 2:raw}
        ```
    text:
      ko: |
        - 프로듀서가 레코드를 보내는 포트: [[produce]]
        - 이 파티션을 복제하는 연결의 목적지 포트: [[copy]]
      en: |
        - Port to which the producer sends records: [[produce]]
        - Destination port of the connection that replicates this partition: [[copy]]
    blanks:
      produce:
        answer: "if(inter = 'RED', blue, red) + 2"
        why:
          ko: "처음 접속한 리스너와 이름이 같은, 리더의 리스너 주소를 안내받습니다."
          en: "It is told the leader's address for the listener name that it first connected to."
      copy:
        answer: "if(inter = 'RED', red, blue) + 2"
        why:
          ko: "팔로워가 리더의 브로커 간 리스너에 접속해 가져갑니다."
          en: "The follower connects to the leader's inter-broker listener and fetches."
    accept:
      - { given: { red: 9100, blue: 9500, inter: RED }, produce: "9502", copy: "9102" }
    reject:
      - { given: { red: 9100, blue: 9500, inter: RED }, produce: "9502", copy: "9101" }
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_inter.broker.listener.name

  - id: exam-faulty-listener
    kind: single-choice
    level: analyse
    objective: several-listeners
    given:
      fault: { from: 1, to: 3 }
      place: { pick: [1, 2] }
    ask:
      ko: |
        브로커 역할만 하는 노드가 시작하지 못합니다. 아래에 없는 설정은 모두 올바릅니다. 설정 **하나만** 고쳐 시작되게 하려면 어느 것을 고쳐야 하나요?

        ```properties
        listeners=APP://0.0.0.0:9092,SYNC://0.0.0.0:{=if(fault = 1, '9092', '9094')}
        advertised.listeners=APP://{=if(fault = 2 and place = 1, '0.0.0.0', 'k1.corp')}:19092,\
          SYNC://{=if(fault = 2 and place = 2, '0.0.0.0', '10.0.0.7')}:9094
        listener.security.protocol.map=SYNC:PLAINTEXT,\
          {=if(fault = 3, 'PLAINTEXT', 'APP')}:PLAINTEXT,CONTROLLER:PLAINTEXT
        inter.broker.listener.name=SYNC
        controller.listener.names=CONTROLLER
        ```
      en: |
        A broker-only node fails to start. All settings that are not shown are correct. Which **one** setting must you change for it to start?

        ```properties
        listeners=APP://0.0.0.0:9092,SYNC://0.0.0.0:{=if(fault = 1, '9092', '9094')}
        advertised.listeners=APP://{=if(fault = 2 and place = 1, '0.0.0.0', 'k1.corp')}:19092,\
          SYNC://{=if(fault = 2 and place = 2, '0.0.0.0', '10.0.0.7')}:9094
        listener.security.protocol.map=SYNC:PLAINTEXT,\
          {=if(fault = 3, 'PLAINTEXT', 'APP')}:PLAINTEXT,CONTROLLER:PLAINTEXT
        inter.broker.listener.name=SYNC
        controller.listener.names=CONTROLLER
        ```
    choices:
      - text: "`{=if(fault = 1, 'listeners', if(fault = 2, 'advertised.listeners', 'listener.security.protocol.map'))}`"
        correct: true
        why:
          ko: "리스너마다 자기만의 포트, 접속할 수 있는 안내 주소, 프로토콜이 있어야 하는데 이 설정이 그중 하나를 어깁니다."
          en: "Each listener needs a port of its own, a reachable advertised address and a protocol. This setting breaks one of those rules."
      - text: "`{=if(fault = 1, 'advertised.listeners', 'listeners')}`"
        why:
          ko: "모든 인터페이스에서 연결을 받아도 되고, 알리는 포트가 여는 포트와 달라도 됩니다."
          en: "A listener may bind to all interfaces, and may advertise a different port from the one it opens."
      - text: "`{=if(fault = 3, 'advertised.listeners', 'listener.security.protocol.map')}`"
        why:
          ko: "이 설정에는 필요한 리스너마다 올바른 값이 있습니다."
          en: "This setting has a valid entry for every listener that needs one."
      - text: "`inter.broker.listener.name`"
        why:
          ko: "이 브로커가 열고 알리는 리스너를 가리키고 있습니다."
          en: "It names a listener that this broker opens and advertises."
      - text: "`controller.listener.names`"
        why:
          ko: "브로커 전용 노드는 이 리스너의 이름만 알면 되고 직접 열지 않습니다."
          en: "A broker-only node names this listener but does not open it."
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_listeners

  - id: exam-what-each-port-protects
    kind: cloze
    level: analyse
    objective: protocol-map
    given:
      base: { from: 9100, to: 9800, step: 100 }
      swap: { pick: [1, 2] }
      inter: { pick: [EDGE, SECURE] }
    ask:
      ko: |
        보안 점검에서 브로커의 설정을 살펴봅니다. 클라이언트 인증서는 쓰지 않습니다.

        ```properties
        listeners=SECURE://:{=base + 1:raw},LOGIN://:{=base + 2:raw},\
          OPEN://:{=base + 3:raw},EDGE://:{=base + 4:raw}
        listener.security.protocol.map=CONTROLLER:SSL,\
          OPEN:{=if(swap = 1, 'SSL', 'SASL_SSL')},EDGE:{=if(inter = 'EDGE', 'PLAINTEXT', 'SASL_PLAINTEXT')},\
          LOGIN:{=if(swap = 1, 'SASL_SSL', 'SSL')},SECURE:{=if(inter = 'EDGE', 'SASL_PLAINTEXT', 'PLAINTEXT')}
        inter.broker.listener.name={inter}
        ```
      en: |
        You are reviewing a broker's settings for a security audit. Client certificates are not used.

        ```properties
        listeners=SECURE://:{=base + 1:raw},LOGIN://:{=base + 2:raw},\
          OPEN://:{=base + 3:raw},EDGE://:{=base + 4:raw}
        listener.security.protocol.map=CONTROLLER:SSL,\
          OPEN:{=if(swap = 1, 'SSL', 'SASL_SSL')},EDGE:{=if(inter = 'EDGE', 'PLAINTEXT', 'SASL_PLAINTEXT')},\
          LOGIN:{=if(swap = 1, 'SASL_SSL', 'SSL')},SECURE:{=if(inter = 'EDGE', 'SASL_PLAINTEXT', 'PLAINTEXT')}
        inter.broker.listener.name={inter}
        ```
    text:
      ko: |
        - 클라이언트를 인증하지만 레코드를 도청당할 수 있는 포트: [[readable]]
        - 도청은 막지만 누구나 접속할 수 있는 포트: [[anonymous]]
      en: |
        - Port that authenticates clients but exposes records to eavesdropping: [[readable]]
        - Port that prevents eavesdropping but lets anyone connect: [[anonymous]]
    blanks:
      readable:
        answer: "base + if(inter = 'EDGE', 1, 4)"
        why:
          ko: "리스너의 이름은 상관없습니다. `SASL_PLAINTEXT`는 인증만 합니다."
          en: "A listener's name means nothing. `SASL_PLAINTEXT` only authenticates."
      anonymous:
        answer: "base + if(swap = 1, 3, 2)"
        why:
          ko: "클라이언트 인증서가 없는 `SSL`은 암호화만 합니다."
          en: "Without client certificates, `SSL` only encrypts."
    accept:
      - { given: { base: 9100, swap: 1, inter: EDGE }, readable: "9101", anonymous: "9103" }
    reject:
      - { given: { base: 9100, swap: 1, inter: EDGE }, readable: "9102", anonymous: "9101" }
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_listener.security.protocol.map
