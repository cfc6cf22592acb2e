# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "1.3"
questions:
  - id: exam-one-team-rewinds
    kind: single-choice
    level: understand
    objective: read-again
    ask:
      ko: "추천 팀과 정산 팀이 서로 다른 컨슈머 그룹으로 같은 토픽을 끝까지 읽었습니다. 추천 팀이 자기 그룹의 위치를 어제 아침으로 되돌려 다시 읽습니다. 정산 팀에는 어떤 일이 생기나요?"
      en: |
        The recommendation and settlement teams have read one topic to its end, each with its own consumer group. The recommendation
        team moves its group back to yesterday morning and reads again. What happens to settlement?
    choices:
      - text:
          ko: "지금 위치에서 새 메시지를 계속 받는다"
          en: "It goes on with new messages from its position"
        correct: true
        why:
          ko: "위치는 그룹마다 따로 저장됩니다."
          en: "Each group has a position of its own."
      - text:
          ko: "어제 아침 이후의 메시지를 한 번 더 받는다"
          en: "It gets the messages since yesterday morning again"
        why:
          ko: "위치는 토픽이 아니라 그룹에 속합니다."
          en: "A position belongs to a group, not to the topic."
      - text:
          ko: "추천 팀이 따라잡은 뒤에 새 메시지를 받는다"
          en: "It gets new messages once the other team has caught up"
        why:
          ko: "그룹은 서로를 기다리지 않습니다."
          en: "Groups do not wait for each other."
      - text:
          ko: "어제 메시지를 추천 팀과 나눠 받는다"
          en: "It shares the old messages with the other team"
        why:
          ko: "메시지를 나누는 것은 한 그룹 안의 컨슈머들입니다."
          en: "Only the consumers within a group share messages."
    source: https://kafka.apache.org/43/design/design/#consumer-position

  - id: exam-lift-messages
    kind: single-choice
    level: understand
    objective: order-per-key
    given:
      same: { from: 1, to: 4 }
    ask:
      ko: |
        프로듀서 하나가 파티션이 여러 개인 토픽에 승강기 메시지 5개를 이 순서로 보냅니다.

        ```text
        m1  key=lift-17  value=floor-1
        m2  key=lift-27  value=floor-2
        m3  key=lift-37  value=floor-3
        m4  key=lift-47  value=floor-4
        m5  key=lift-{same}7  value=floor-{=same % 4 + 1}
        ```

        컨슈머가 `m5`보다 먼저 읽는다고 보장되는 메시지는 무엇인가요?
      en: |
        One producer sends five messages about lifts, in this order, to a topic with several partitions.

        ```text
        m1  key=lift-17  value=floor-1
        m2  key=lift-27  value=floor-2
        m3  key=lift-37  value=floor-3
        m4  key=lift-47  value=floor-4
        m5  key=lift-{same}7  value=floor-{=same % 4 + 1}
        ```

        Which message is a consumer guaranteed to read before `m5`?
    choices:
      - text: "`m{same}`"
        correct: true
        why:
          ko: "키가 같으므로 같은 파티션에 먼저 저장됩니다."
          en: "It has the same key, so it is earlier in the same partition."
      - text: "`m{=same % 4 + 1}`"
        why:
          ko: "키가 다르면 다른 파티션일 수 있고, 값은 순서와 상관없습니다."
          en: "Another key may mean another partition, and the value plays no part."
      - text: "`m{=(same + 1) % 4 + 1}`"
        why:
          ko: "키가 다르면 다른 파티션일 수 있고, 값은 순서와 상관없습니다."
          en: "Another key may mean another partition, and the value plays no part."
      - text: "`m{=(same + 2) % 4 + 1}`"
        why:
          ko: "키가 다르면 다른 파티션일 수 있고, 값은 순서와 상관없습니다."
          en: "Another key may mean another partition, and the value plays no part."
    source: https://kafka.apache.org/43/getting-started/introduction/#main-concepts-and-terminology

  - id: exam-two-displays
    kind: cloze
    level: understand
    objective: read-again
    given:
      before: { from: 100, to: 300, step: 100 }
      during: { from: 20, to: 70, step: 10 }
      after: { from: 3, to: 9 }
    ask:
      ko: |
        환율을 Redis Pub/Sub과 Kafka에 똑같이 보내고, 전광판 둘이 하나씩 구독합니다. 둘 다 {before}건을 받은 뒤 몇 분 동안 꺼졌고, Kafka 쪽은 그룹의 위치를 저장해 두었습니다. 꺼진 동안
        {during}건, 다시 연결한 뒤에 {after}건이 발행되었습니다.
      en: |
        Exchange rates go to both Redis Pub/Sub and Kafka, with one display subscribed to each. Both displays receive {before} rates and
        are then off for a few minutes; the one on Kafka has saved its group's position. {during} rates are published while they are
        off, and {after} after they reconnect.
    text:
      ko: "다시 연결한 뒤 Redis 쪽은 [[redis]]건, Kafka 쪽은 [[kafka]]건을 받습니다."
      en: "After reconnecting, the display on Redis receives [[redis]] rates and the one on Kafka [[kafka]]."
    scoring: all-or-nothing
    blanks:
      redis:
        answer: "after"
        why:
          ko: "Pub/Sub은 그 순간 연결된 구독자에게만 보냅니다."
          en: "Pub/Sub sends only to those connected at that moment."
      kafka:
        answer: "during + after"
        why:
          ko: "저장한 위치부터 이어 읽습니다."
          en: "It resumes at the saved position."
    accept:
      - { given: { before: 100, during: 20, after: 3 }, redis: "3", kafka: "23" }
    reject:
      - { given: { before: 100, during: 20, after: 3 }, redis: "23", kafka: "123" }
    source: https://kafka.apache.org/43/design/design/#consumer-position
