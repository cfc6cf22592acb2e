# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "4.4"
questions:
  - id: exam-range-over-three-topics
    kind: cloze
    level: apply
    objective: assignors
    given:
      views: { pick: [4, 7, 10, 13] }
      likes: { pick: [5, 8, 11] }
      shares: { pick: [1, 2] }
    ask:
      ko: |
        컨슈머 `A`, `B`, `C`(멤버 ID 순)가 모두 `views`(파티션 {views}개), `likes`({likes}개), `shares`({shares}개)를 구독합니다. 그룹은 `RangeAssignor`를 씁니다.
      en: |
        Consumers `A`, `B` and `C` (in member ID order) all subscribe to `views` ({views} partitions), `likes` ({likes}) and `shares` ({shares}). The group uses `RangeAssignor`.
    text:
      ko: |
        - `A`가 맡는 파티션 수: [[first]]
        - `C`가 맡는 파티션 수: [[last]]
      en: |
        - Number of partitions that `A` owns: [[first]]
        - Number of partitions that `C` owns: [[last]]
    blanks:
      first:
        answer: "ceil(views / 3) + ceil(likes / 3) + 1"
        why:
          ko: "토픽마다 따로 나누고, 남는 파티션은 매번 앞쪽 컨슈머가 받습니다."
          en: "Each topic is divided separately, and its leftovers always go to the first consumers."
      last:
        answer: "floor(views / 3) + floor(likes / 3)"
        why:
          ko: "마지막 컨슈머는 어느 토픽에서도 남는 파티션을 받지 못합니다."
          en: "The last consumer gets no leftover partition of any topic."
    accept:
      - { given: { views: 4, likes: 5, shares: 1 }, first: "5", last: "2" }
    reject:
      - { given: { views: 4, likes: 5, shares: 1 }, first: "4", last: "3" }
    source: https://kafka.apache.org/43/javadoc/org/apache/kafka/clients/consumer/RangeAssignor.html

  - id: exam-partitions-given-up
    kind: cloze
    level: apply
    objective: rebalance
    given:
      members: { from: 2, to: 4 }
      scale: { from: 2, to: 4 }
      parts: { compute: "members * (members + 1) * scale" }
    ask:
      ko: |
        classic 프로토콜을 쓰는 컨슈머 {members}대가 파티션 {parts}개를 똑같이 나누어 읽고 있습니다. 여기에 컨슈머 한 대가 더 들어옵니다. 리밸런스 도중 기존 컨슈머들이 **잠깐이라도 내놓는** 파티션은 모두 몇 개인가요?
      en: |
        On the classic protocol, {members} consumers share {parts} partitions equally. One more consumer joins. How many partitions in total do the existing consumers **give up, even briefly,** during the rebalance?
    text:
      ko: |
        - `StickyAssignor`일 때: [[sticky]]
        - `CooperativeStickyAssignor`일 때: [[cooperative]]
      en: |
        - With `StickyAssignor`: [[sticky]]
        - With `CooperativeStickyAssignor`: [[cooperative]]
    blanks:
      sticky:
        answer: "parts"
        why:
          ko: "eager 방식에서는 다시 돌려받을 파티션까지 일단 내놓습니다."
          en: "In an eager rebalance, members give up even the partitions that they will get back."
      cooperative:
        answer: "parts / (members + 1)"
        why:
          ko: "새 멤버에게 넘어가는 파티션만 내놓습니다."
          en: "Only the partitions that move to the new member are given up."
    accept:
      - { given: { members: 2, scale: 2 }, sticky: "12", cooperative: "4" }
    reject:
      - { given: { members: 2, scale: 2 }, sticky: "4", cooperative: "4" }
    source: https://kafka.apache.org/43/configuration/consumer-configs/#consumerconfigs_partition.assignment.strategy

  - id: exam-which-timer-runs-out
    kind: cloze
    level: apply
    objective: stay-in-the-group
    given:
      session: { from: 20, to: 55, step: 5 }
      poll: { from: 90, to: 240, step: 30 }
    ask:
      ko: |
        classic 프로토콜을 쓰는 Java 컨슈머의 설정입니다. 하트비트를 보내고 `poll()`이 반환된 직후에 아래 일이 생겼습니다. 이 컨슈머는 약 **몇 초** 뒤에 그룹에서 빠지나요?

        ```properties
        heartbeat.interval.ms=2000
        request.timeout.ms=60000
        max.poll.interval.ms={poll}000
        session.timeout.ms={session}000
        ```
      en: |
        A Java consumer on the classic protocol has these settings. Each problem below begins just after a heartbeat was sent and `poll()` returned. After about **how many seconds** is the consumer out of its group?

        ```properties
        heartbeat.interval.ms=2000
        request.timeout.ms=60000
        max.poll.interval.ms={poll}000
        session.timeout.ms={session}000
        ```
    text:
      ko: |
        - 프로세스는 살아 있지만 처리 코드가 데이터베이스 응답을 끝없이 기다릴 때: [[stuck]]
        - 서버의 전원이 나갔을 때: [[dead]]
      en: |
        - The process is alive, but its processing code waits forever for a database: [[stuck]]
        - Its server loses power: [[dead]]
    blanks:
      stuck:
        answer: "poll"
        why:
          ko: "하트비트는 계속 나가므로 `poll()` 호출 간격의 한도에 걸립니다."
          en: "Heartbeats continue, so the limit on the time between polls applies."
      dead:
        answer: "session"
        why:
          ko: "하트비트가 끊기면 세션 타임아웃에 걸립니다."
          en: "Without heartbeats, the session times out."
    accept:
      - { given: { session: 20, poll: 90 }, stuck: "90", dead: "20" }
    reject:
      - { given: { session: 20, poll: 90 }, stuck: "20", dead: "20" }
    source: https://kafka.apache.org/43/configuration/consumer-configs/#consumerconfigs_max.poll.interval.ms
