# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "2.3"
questions:
  - id: exam-auction-receipt
    kind: multiple-choice
    level: apply
    objective: follow-a-record
    given:
      a: { from: 1, to: 5 }
      hop: { from: 1, to: 4 }
      b: { compute: "(a + hop - 1) % 5 + 1" }
      c: { compute: "(b + hop - 1) % 5 + 1" }
      d: { compute: "(c + hop - 1) % 5 + 1" }
      e: { compute: "(d + hop - 1) % 5 + 1" }
    ask:
      ko: |
        경매 앱이 기본 설정으로 파티션 1에 입찰을 보내 성공 응답을 받았습니다. 그동안 토픽의 상태는 다음과 같았습니다.

        ```text
        Partition: 0  Leader: {a}  Replicas: {a},{b},{d}  Isr: {a},{b},{d}
        Partition: 1  Leader: {b}  Replicas: {b},{c},{e}  Isr: {b},{e}
        ```

        응답 시점에 이 입찰을 가지고 있다고 보장되는 브로커를 모두 고르세요.
      en: |
        An auction app with default settings sends a bid to partition 1 and is told that it succeeded. The topic looked like this
        throughout.

        ```text
        Partition: 0  Leader: {a}  Replicas: {a},{b},{d}  Isr: {a},{b},{d}
        Partition: 1  Leader: {b}  Replicas: {b},{c},{e}  Isr: {b},{e}
        ```

        Select every broker that is certain to have the bid at that moment.
    choices:
      - text:
          ko: "브로커 {b}"
          en: "Broker {b}"
        correct: true
        why:
          ko: "ISR에 있으므로 이 브로커에 저장되어야 성공입니다."
          en: "It is in the ISR, so success waits for it."
      - text:
          ko: "브로커 {e}"
          en: "Broker {e}"
        correct: true
        why:
          ko: "ISR에 있으므로 이 브로커에 저장되어야 성공입니다."
          en: "It is in the ISR, so success waits for it."
      - text:
          ko: "브로커 {c}"
          en: "Broker {c}"
        why:
          ko: "ISR에서 빠진 복제본은 기다리지 않습니다."
          en: "A replica outside the ISR is not waited for."
      - text:
          ko: "브로커 {a}"
          en: "Broker {a}"
        why:
          ko: "이 파티션의 복제본이 없는 브로커입니다."
          en: "This broker has no replica of the partition."
      - text:
          ko: "브로커 {d}"
          en: "Broker {d}"
        why:
          ko: "이 파티션의 복제본이 없는 브로커입니다."
          en: "This broker has no replica of the partition."
    source: https://kafka.apache.org/43/design/design/#replication

  - id: exam-one-radar-image
    kind: cloze
    level: apply
    objective: size-the-cluster
    given:
      brokers: { from: 5, to: 8 }
      replicas: { from: 2, to: 4 }
      groups: { from: 2, to: 5 }
      members: { from: 2, to: 4 }
    ask:
      ko: |
        브로커 {brokers}대의 클러스터에 복제 계수가 {replicas}인 토픽이 있습니다. 컨슈머가 {members}개씩인 그룹 {groups}개가 기본 설정으로 읽습니다. 프로듀서가 레이더 측정값 하나를 쓰고, 장애나 재시도는
        없습니다.
      en: |
        A cluster of {brokers} brokers has a topic with replication factor {replicas}. It is read with default settings by {groups}
        groups of {members} consumers each. A producer writes one radar reading, and nothing fails or is retried.
    text:
      ko: "리더는 이 레코드를 다른 브로커에 [[copies]]번, 컨슈머에 [[reads]]번 보냅니다."
      en: "The number of times that the leader sends this record is [[copies]] to other brokers and [[reads]] to consumers."
    scoring: all-or-nothing
    blanks:
      copies:
        answer: "replicas - 1"
        why:
          ko: "복제 계수에는 리더 자신도 포함됩니다."
          en: "The replication factor includes the leader itself."
      reads:
        answer: "groups"
        why:
          ko: "그룹마다 컨슈머 하나가 리더에게서 읽습니다."
          en: "One consumer of each group reads it from the leader."
    accept:
      - { given: { brokers: 5, replicas: 3, groups: 4, members: 2 }, copies: "2", reads: "4" }
    reject:
      - { given: { brokers: 5, replicas: 3, groups: 4, members: 2 }, copies: "3", reads: "8" }
    source: https://kafka.apache.org/43/design/design/#replication

  - id: exam-duties-of-a-broker
    kind: cloze
    level: apply
    objective: read-the-layout
    given:
      a: { from: 1, to: 5 }
      hop: { from: 1, to: 4 }
      b: { compute: "(a + hop - 1) % 5 + 1" }
      c: { compute: "(b + hop - 1) % 5 + 1" }
      d: { compute: "(c + hop - 1) % 5 + 1" }
      e: { compute: "(d + hop - 1) % 5 + 1" }
      asked: { from: 1, to: 5 }
    ask:
      ko: |
        스키장 리프트 토픽을 조회했습니다.

        ```text
        Partition: 0  Leader: {a}  Replicas: {a},{b},{d}  Isr: {a},{b},{d}
        Partition: 1  Leader: {b}  Replicas: {b},{c},{d}  Isr: {b},{c},{d}
        Partition: 2  Leader: {a}  Replicas: {e},{a},{b}  Isr: {a},{b},{e}
        Partition: 3  Leader: {c}  Replicas: {c},{d},{a}  Isr: {c},{d},{a}
        ```

        브로커 {asked}의 역할을 세어 보세요.
      en: |
        You describe the topic of a ski resort's lifts.

        ```text
        Partition: 0  Leader: {a}  Replicas: {a},{b},{d}  Isr: {a},{b},{d}
        Partition: 1  Leader: {b}  Replicas: {b},{c},{d}  Isr: {b},{c},{d}
        Partition: 2  Leader: {a}  Replicas: {e},{a},{b}  Isr: {a},{b},{e}
        Partition: 3  Leader: {c}  Replicas: {c},{d},{a}  Isr: {c},{d},{a}
        ```

        Count what broker {asked} does.
    text:
      ko: "프로듀서의 쓰기를 직접 받는 파티션은 [[leads]]개, 다른 브로커에서 복사해 오는 파티션은 [[follows]]개입니다."
      en: "It takes writes from producers for [[leads]] of the partitions, and copies [[follows]] of them from another broker."
    scoring: all-or-nothing
    blanks:
      leads:
        answer: "if(asked = a, 2, if(asked = b or asked = c, 1, 0))"
        why:
          ko: "쓰기는 `Leader`가 받습니다."
          en: "Writes go to the `Leader`."
      follows:
        answer: "if(asked = d, 3, if(asked = b, 2, 1))"
        why:
          ko: "`Replicas`에 있으면서 리더가 아닌 파티션입니다."
          en: "These list it in `Replicas` but have another leader."
    accept:
      - { given: { a: 1, hop: 1, asked: 2 }, leads: "1", follows: "2" }
    reject:
      - { given: { a: 1, hop: 1, asked: 2 }, leads: "1", follows: "3" }
    source: https://kafka.apache.org/43/design/design/#replication

  - id: exam-two-elections
    kind: cloze
    level: analyse
    objective: one-server-down
    given:
      a: { from: 1, to: 5 }
      hop: { from: 1, to: 4 }
      b: { compute: "(a + hop - 1) % 5 + 1" }
      c: { compute: "(b + hop - 1) % 5 + 1" }
      d: { compute: "(c + hop - 1) % 5 + 1" }
      e: { compute: "(d + hop - 1) % 5 + 1" }
    ask:
      ko: |
        컨트롤러는 별도 서버에서 정상 동작합니다. 토픽이 다음 상태일 때 브로커 {a}의 전원이 나갔습니다.

        ```text
        Partition: 0  Leader: {a}  Replicas: {a},{b},{c}  Isr: {a},{c}
        Partition: 1  Leader: {a}  Replicas: {a},{d},{e}  Isr: {a},{e},{d}
        ```

        새 리더의 브로커 ID를 쓰세요.
      en: |
        The controllers run on servers of their own and are healthy. Broker {a} loses power while a topic is in this state.

        ```text
        Partition: 0  Leader: {a}  Replicas: {a},{b},{c}  Isr: {a},{c}
        Partition: 1  Leader: {a}  Replicas: {a},{d},{e}  Isr: {a},{e},{d}
        ```

        Give the broker IDs of the new leaders.
    text:
      ko: "파티션 0의 리더는 [[zero]]번, 파티션 1의 리더는 [[one]]번이 됩니다."
      en: "Partition 0 goes to broker [[zero]], and partition 1 to broker [[one]]."
    scoring: all-or-nothing
    blanks:
      zero:
        answer: "c"
        why:
          ko: "ISR에 없는 복제본은 건너뜁니다."
          en: "A replica outside the ISR is passed over."
      one:
        answer: "d"
        why:
          ko: "후보의 순서는 `Isr`이 아니라 `Replicas`를 따릅니다."
          en: "Candidates are tried in the order of `Replicas`, not of `Isr`."
    accept:
      - { given: { a: 1, hop: 1 }, zero: "3", one: "4" }
    reject:
      - { given: { a: 1, hop: 1 }, zero: "2", one: "5" }
    source: https://kafka.apache.org/43/design/design/#replication

  - id: exam-night-shift-report
    kind: cloze
    level: analyse
    objective: one-server-down
    given:
      a: { from: 1, to: 5 }
      hop: { from: 1, to: 4 }
      b: { compute: "(a + hop - 1) % 5 + 1" }
      c: { compute: "(b + hop - 1) % 5 + 1" }
      d: { compute: "(c + hop - 1) % 5 + 1" }
      e: { compute: "(d + hop - 1) % 5 + 1" }
    ask:
      ko: |
        어제는 모든 복제본이 동기화되어 있었고, 각 파티션의 첫 번째 복제본이 리더였습니다. 밤사이 브로커 두 대가 멈췄고, 그중 한 대는 방금 돌아와 복제를 따라잡았습니다.

        ```text
        Partition: 0  Leader: {a}  Replicas: {a},{b},{c}  Isr: {a},{c},{b}
        Partition: 1  Leader: {c}  Replicas: {b},{c},{d}  Isr: {c},{b}
        Partition: 2  Leader: {c}  Replicas: {c},{d},{e}  Isr: {c},{e}
        Partition: 3  Leader: {e}  Replicas: {d},{e},{a}  Isr: {e},{a}
        ```

        브로커 ID로 답하세요.
      en: |
        Yesterday all replicas were in sync, and each partition was led by its first replica. Two brokers stopped overnight; one of them
        has just returned and caught up.

        ```text
        Partition: 0  Leader: {a}  Replicas: {a},{b},{c}  Isr: {a},{c},{b}
        Partition: 1  Leader: {c}  Replicas: {b},{c},{d}  Isr: {c},{b}
        Partition: 2  Leader: {c}  Replicas: {c},{d},{e}  Isr: {c},{e}
        Partition: 3  Leader: {e}  Replicas: {d},{e},{a}  Isr: {e},{a}
        ```

        Answer with broker IDs.
    text:
      ko: "아직 멈춰 있는 브로커는 [[down]]번, 돌아온 브로커는 [[back]]번입니다."
      en: "Broker [[down]] is still down, and broker [[back]] has returned."
    scoring: all-or-nothing
    blanks:
      down:
        answer: "d"
        why:
          ko: "복제본이 있는 모든 파티션의 ISR에서 빠져 있습니다."
          en: "It is missing from the ISR of every partition that it holds."
      back:
        answer: "b"
        why:
          ko: "ISR에는 있지만 리더를 아직 되찾지 못했습니다."
          en: "It is in the ISR but has not got its leadership back yet."
    accept:
      - { given: { a: 1, hop: 1 }, down: "4", back: "2" }
    reject:
      - { given: { a: 1, hop: 1 }, down: "2", back: "4" }
    source: https://kafka.apache.org/43/design/design/#replication

  - id: exam-shared-power-strip
    kind: cloze
    level: analyse
    objective: one-server-down
    given:
      a: { from: 1, to: 5 }
      hop: { from: 1, to: 4 }
      b: { compute: "(a + hop - 1) % 5 + 1" }
      c: { compute: "(b + hop - 1) % 5 + 1" }
      d: { compute: "(c + hop - 1) % 5 + 1" }
      e: { compute: "(d + hop - 1) % 5 + 1" }
      pair: { from: 0, to: 2 }
      first: { compute: "if(pair = 0, a, if(pair = 1, b, c))" }
      second: { compute: "if(pair = 0, b, if(pair = 1, c, d))" }
    ask:
      ko: |
        같은 전원을 쓰는 브로커 {first}, {second} 두 대가 함께 꺼졌습니다. 컨트롤러는 별도 서버에서 정상 동작하고, 직전의 상태는 다음과 같았습니다.

        ```text
        Partition: 0  Leader: {a}  Replicas: {a},{b}  Isr: {a},{b}
        Partition: 1  Leader: {b}  Replicas: {b},{c}  Isr: {b},{c}
        Partition: 2  Leader: {c}  Replicas: {c},{d}  Isr: {c},{d}
        Partition: 3  Leader: {d}  Replicas: {d},{e}  Isr: {d},{e}
        ```

        리더 선출이 끝난 뒤를 예측하세요.
      en: |
        Brokers {first} and {second} share a power strip and go off together. The controllers run elsewhere and are healthy. This was
        the state just before.

        ```text
        Partition: 0  Leader: {a}  Replicas: {a},{b}  Isr: {a},{b}
        Partition: 1  Leader: {b}  Replicas: {b},{c}  Isr: {b},{c}
        Partition: 2  Leader: {c}  Replicas: {c},{d}  Isr: {c},{d}
        Partition: 3  Leader: {d}  Replicas: {d},{e}  Isr: {d},{e}
        ```

        Predict the state after the leader elections.
    text:
      ko: "읽고 쓸 수 없는 파티션은 [[offline]]번이고, 새로 리더를 넘겨받는 브로커는 [[heir]]번입니다."
      en: "Partition [[offline]] can be neither read nor written, and broker [[heir]] takes over a leadership."
    scoring: all-or-nothing
    blanks:
      offline:
        answer: "pair"
        why:
          ko: "복제본이 모두 꺼진 파티션에는 리더가 될 브로커가 없습니다."
          en: "A partition whose replicas are all off has nobody to lead it."
      heir:
        answer: "if(pair = 0, c, if(pair = 1, d, e))"
        why:
          ko: "리더만 잃은 파티션은 ISR에 남은 브로커가 맡습니다."
          en: "A partition that lost only its leader goes to the broker left in its ISR."
    accept:
      - { given: { a: 1, hop: 1, pair: 1 }, offline: "1", heir: "4" }
    reject:
      - { given: { a: 1, hop: 1, pair: 1 }, offline: "2", heir: "1" }
    source: https://kafka.apache.org/43/design/design/#replication
