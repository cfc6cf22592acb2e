# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "1.2"
questions:
  - id: exam-four-backlogs
    kind: single-choice
    level: apply
    objective: catch-up
    given:
      stuck: { from: 1, to: 4 }
      rate: { from: 200, to: 600, step: 100 }
    ask:
      ko: |
        토픽에 이벤트가 초당 {rate}건씩 계속 들어옵니다. 이 토픽을 각자 전부 읽는 서비스 4개가 점검을 마치고 다시 시작했습니다. 밀린 건수와 최대 처리 속도는 다음과 같습니다.

        ```text
        service-1  backlog=1000  speed={=if(stuck = 1, rate, rate + 1 * 10)}/s
        service-2  backlog=2000  speed={=if(stuck = 2, rate, rate + 2 * 10)}/s
        service-3  backlog=3000  speed={=if(stuck = 3, rate, rate + 3 * 10)}/s
        service-4  backlog=4000  speed={=if(stuck = 4, rate, rate + 4 * 10)}/s
        ```

        아무리 기다려도 밀린 이벤트가 줄지 않는 서비스는 무엇인가요?
      en: |
        A topic keeps receiving {rate} events a second. Four services, each of which reads all of it, are back from maintenance with
        these backlogs and top speeds.

        ```text
        service-1  backlog=1000  speed={=if(stuck = 1, rate, rate + 1 * 10)}/s
        service-2  backlog=2000  speed={=if(stuck = 2, rate, rate + 2 * 10)}/s
        service-3  backlog=3000  speed={=if(stuck = 3, rate, rate + 3 * 10)}/s
        service-4  backlog=4000  speed={=if(stuck = 4, rate, rate + 4 * 10)}/s
        ```

        Whose backlog never shrinks, however long you wait?
    choices:
      - text: "`service-{stuck}`"
        correct: true
        why:
          ko: "들어오는 만큼만 처리하므로 밀린 것을 줄일 여유가 없습니다."
          en: "It handles only as much as arrives, which leaves nothing for the backlog."
      - text: "`service-{=stuck % 4 + 1}`"
        why:
          ko: "들어오는 것보다 빨리 처리하므로 언젠가는 따라잡습니다."
          en: "It is faster than the incoming events, so it catches up eventually."
      - text: "`service-{=(stuck + 1) % 4 + 1}`"
        why:
          ko: "들어오는 것보다 빨리 처리하므로 언젠가는 따라잡습니다."
          en: "It is faster than the incoming events, so it catches up eventually."
      - text: "`service-{=(stuck + 2) % 4 + 1}`"
        why:
          ko: "들어오는 것보다 빨리 처리하므로 언젠가는 따라잡습니다."
          en: "It is faster than the incoming events, so it catches up eventually."
    source: https://kafka.apache.org/43/design/design/#consumer-position

  - id: exam-back-from-repair
    kind: cloze
    level: apply
    objective: catch-up
    given:
      done: { from: 100, to: 400, step: 100 }
      expired: { from: 150, to: 350, step: 100 }
      last: { from: 600, to: 900, step: 100 }
    ask:
      ko: |
        파티션이 하나인 토픽에 1번부터 {last}번까지의 주문이 순서대로 들어왔습니다. 송장 서비스는 {done}번까지 처리하고 위치를 저장한 뒤 오래 멈춰 있었습니다. 그동안 {expired}번까지의 주문은 보존 기간이 지나
        삭제되었습니다.
      en: |
        Orders 1 to {last} were written in order to a topic with one partition. The invoice service handled them up to order {done},
        saved its position and was down for a long time. Meanwhile the orders up to {expired} passed the retention time and were
        deleted.
    text:
      ko: "아직 처리하지 않은 주문 가운데 [[lost]]건은 Kafka에서 받을 수 없고, [[left]]건은 받을 수 있습니다."
      en: "Of the orders that it has not handled, [[lost]] can no longer be read from Kafka, and [[left]] still can."
    scoring: all-or-nothing
    blanks:
      lost:
        answer: "max(0, expired - done)"
        why:
          ko: "처리하기 전에 삭제된 주문만 잃습니다."
          en: "Only orders deleted before they were handled are lost."
      left:
        answer: "last - max(done, expired)"
        why:
          ko: "저장한 위치 뒤에 있으면서 아직 보존된 주문입니다."
          en: "These come after its position and are still retained."
    accept:
      - { given: { done: 100, expired: 250, last: 600 }, lost: "150", left: "350" }
    reject:
      - { given: { done: 100, expired: 250, last: 600 }, lost: "0", left: "500" }
    source: https://kafka.apache.org/43/design/design/#consumer-position

  - id: exam-hotel-booking
    kind: numeric
    level: apply
    objective: caller-waits
    given:
      direct: { pick: [payment, rooms, fraud] }
      payment: { from: 200, to: 400, step: 100 }
      rooms: { from: 40, to: 90, step: 10 }
      fraud: { from: 500, to: 800, step: 100 }
      write: { from: 3, to: 9 }
    ask:
      ko: |
        호텔 예약 한 건을 처리하는 데 `payment`는 {payment}ms, `rooms`는 {rooms}ms, `fraud`는 {fraud}ms가 걸립니다. 예약 서버는 `{direct}`만 직접 호출해 응답을 기다립니다. 이어서
        나머지 두 서비스가 읽는 토픽에 예약을 쓰고 고객에게 응답합니다. 토픽 쓰기는 한 번에 {write}ms입니다. 다른 시간을 무시하면 고객은 몇 ms를 기다리나요?
      en: |
        For one hotel booking, `payment` needs {payment} ms, `rooms` {rooms} ms and `fraud` {fraud} ms. The booking server calls only
        `{direct}` directly and waits for it. It then writes the booking to a topic that the other two read, and answers the guest. A
        write to the topic takes {write} ms. Ignoring all else, how many ms does the guest wait?
    answer: "write + if(direct = 'payment', payment, if(direct = 'rooms', rooms, fraud))"
    quantity: time
    unit: ms
    solution:
      text:
        ko: "`{direct}` 호출과 토픽 쓰기 한 번만 기다립니다. 읽는 서비스가 둘이어도 쓰기는 한 번입니다."
        en: "The server waits for `{direct}` and for one write, which serves both readers."
    mistakes:
      - when: "write + payment + rooms + fraud"
        why:
          ko: "프로듀서는 컨슈머의 처리를 기다리지 않습니다."
          en: "A producer does not wait for its consumers."
    accept:
      - { given: { direct: rooms, payment: 200, rooms: 40, fraud: 500, write: 5 }, text: "45" }
    reject:
      - { given: { direct: rooms, payment: 200, rooms: 40, fraud: 500, write: 5 }, text: "50" }
    source: https://kafka.apache.org/43/getting-started/introduction/#main-concepts-and-terminology
