# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "4.7"
questions:
  - id: exam-stuck-or-skewed
    kind: cloze
    level: analyse
    objective: diagnose
    given:
      stuck: { from: 0, to: 4 }
      hot: { pick: [3, 0, 1, 2, 4] }
      usual: { from: 110, to: 190, step: 10 }
    require: [ "stuck != hot" ]
    ask:
      ko: |
        파티션마다 컨슈머가 한 대씩 있는 그룹을 1분 간격으로 두 번 조회했습니다. 화살표 왼쪽이 처음 값, 오른쪽이 나중 값입니다.

        ```text
        PARTITION  CURRENT-OFFSET  LOG-END-OFFSET
        0          210 -> {=210 + if(stuck = 0, 0, usual)}      230 -> {=230 + usual * if(hot = 0, 3, 1)}
        1          140 -> {=140 + if(stuck = 1, 0, usual)}      290 -> {=290 + usual * if(hot = 1, 3, 1)}
        2          330 -> {=330 + if(stuck = 2, 0, usual)}      360 -> {=360 + usual * if(hot = 2, 3, 1)}
        3          180 -> {=180 + if(stuck = 3, 0, usual)}      250 -> {=250 + usual * if(hot = 3, 3, 1)}
        4          270 -> {=270 + if(stuck = 4, 0, usual)}      310 -> {=310 + usual * if(hot = 4, 3, 1)}
        ```
      en: |
        A group has one consumer per partition. You describe it twice, 1 minute apart. Each arrow leads from the first value to the second.

        ```text
        PARTITION  CURRENT-OFFSET  LOG-END-OFFSET
        0          210 -> {=210 + if(stuck = 0, 0, usual)}      230 -> {=230 + usual * if(hot = 0, 3, 1)}
        1          140 -> {=140 + if(stuck = 1, 0, usual)}      290 -> {=290 + usual * if(hot = 1, 3, 1)}
        2          330 -> {=330 + if(stuck = 2, 0, usual)}      360 -> {=360 + usual * if(hot = 2, 3, 1)}
        3          180 -> {=180 + if(stuck = 3, 0, usual)}      250 -> {=250 + usual * if(hot = 3, 3, 1)}
        4          270 -> {=270 + if(stuck = 4, 0, usual)}      310 -> {=310 + usual * if(hot = 4, 3, 1)}
        ```
    text:
      ko: |
        - 프로듀서의 키 쏠림을 의심할 파티션: [[hot]]
        - 계속 실패하는 레코드를 의심할 파티션: [[stuck]]
      en: |
        - Partition that points to skewed producer keys: [[hot]]
        - Partition that points to a record that keeps failing: [[stuck]]
    blanks:
      hot:
        answer: "hot"
        why:
          ko: "키가 쏠리면 그 파티션의 로그 끝만 유난히 빨리 늘어납니다."
          en: "With skewed keys, the end of one log grows much faster than the others."
      stuck:
        answer: "stuck"
        why:
          ko: "컨슈머가 한 레코드에 막히면 커밋된 오프셋이 움직이지 않습니다."
          en: "When a consumer is stuck on a record, its committed offset stands still."
    accept:
      - { given: { stuck: 0, hot: 3, usual: 110 }, hot: "3", stuck: "0" }
    reject:
      - { given: { stuck: 0, hot: 3, usual: 110 }, hot: "0", stuck: "3" }
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#managing-consumer-groups

  - id: exam-more-consumers-hot-partition
    kind: cloze
    level: analyse
    objective: read-the-picture
    given:
      capacity: { from: 200, to: 300, step: 20 }
      hot: { from: 410, to: 590, step: 20 }
      quiet: { from: 30, to: 70, step: 10 }
      members: { from: 6, to: 9 }
    ask:
      ko: |
        파티션이 4개인 토픽에서 한 파티션에는 초당 {hot}건, 나머지에는 각각 초당 {quiet}건이 들어옵니다. 컨슈머 한 대는 초당 {capacity}건까지 처리합니다. 그룹의 컨슈머를 {members}대로 늘렸고, 한가한 파티션에는 밀린 레코드가 없습니다.
      en: |
        A topic has 4 partitions. One receives {hot} records per second, and each of the others {quiet}. A consumer can process up to {capacity} per second. You scale the group out to {members} consumers. The quiet partitions have no backlog.
    text:
      ko: |
        - 그룹 전체가 초당 처리하는 레코드 수: [[rate]]
        - 컨슈머를 다시 두 배로 늘렸을 때 초당 늘어나는 랙: [[growth]]
      en: |
        - Records that the whole group processes per second: [[rate]]
        - Growth of the lag per second if you double the consumers again: [[growth]]
    blanks:
      rate:
        answer: "capacity + 3 * quiet"
        why:
          ko: "바쁜 파티션은 컨슈머 한 대의 속도로, 나머지는 들어오는 만큼만 처리됩니다."
          en: "The busy partition moves at one consumer's speed, and the others only as fast as records arrive."
      growth:
        answer: "hot - capacity"
        why:
          ko: "컨슈머가 남아도 한 파티션을 나누어 읽지는 못합니다."
          en: "Spare consumers cannot share a partition."
    accept:
      - { given: { capacity: 200, hot: 410, quiet: 30, members: 6 }, rate: "290", growth: "210" }
    reject:
      - { given: { capacity: 200, hot: 410, quiet: 30, members: 6 }, rate: "500", growth: "0" }
    source: https://kafka.apache.org/43/design/design/#consumer-position

  - id: exam-takeover-in-two-groups
    kind: cloze
    level: analyse
    objective: whole-path
    given:
      mine: { from: 300, to: 400, step: 10 }
      other: { from: 510, to: 590, step: 10 }
      done: { from: 12, to: 28 }
      held: { from: 40, to: 60, step: 10 }
    ask:
      ko: |
        두 그룹이 같은 파티션을 읽으며, 자동 커밋은 꺼져 있습니다. 아래는 일어난 일을 차례로 적은 것이고 숫자는 오프셋입니다. 그 뒤 `C`가 `A`의 파티션을 이어받고, `B`는 계속 실행됩니다.

        ```text
        A  group=ship   commit   {mine}
        B  group=stats  commit   {other}
        A  group=ship   poll     {mine}..{=mine + held - 1}
        B  group=stats  poll     {other}..{=other + done + 4}
        A  group=ship   process  {mine}..{=mine + done}
        A  group=ship   kill -9
        ```
      en: |
        Two groups read the same partition with auto-commit off. These events happen in order; the numbers are offsets. Then `C` takes over the partition from `A`, and `B` keeps running.

        ```text
        A  group=ship   commit   {mine}
        B  group=stats  commit   {other}
        A  group=ship   poll     {mine}..{=mine + held - 1}
        B  group=stats  poll     {other}..{=other + done + 4}
        A  group=ship   process  {mine}..{=mine + done}
        A  group=ship   kill -9
        ```
    text:
      ko: |
        - `C`가 처음 받는 오프셋: [[heir]]
        - `B`가 다음에 받는 오프셋: [[other]]
      en: |
        - First offset that `C` receives: [[heir]]
        - Next offset that `B` receives: [[other]]
    blanks:
      heir:
        answer: "mine"
        why:
          ko: "이어받는 컨슈머가 아는 것은 자기 그룹의 커밋뿐입니다."
          en: "A consumer that takes over knows only its own group's commit."
      other:
        answer: "other + done + 5"
        why:
          ko: "다른 그룹의 리밸런스는 이 컨슈머의 위치를 바꾸지 않습니다."
          en: "A rebalance in another group does not change this consumer's position."
    accept:
      - { given: { mine: 300, other: 510, done: 12, held: 40 }, heir: "300", other: "527" }
    reject:
      - { given: { mine: 300, other: 510, done: 12, held: 40 }, heir: "313", other: "510" }
    source: https://kafka.apache.org/43/design/design/#the-consumer
