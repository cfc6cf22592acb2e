# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "3.2"
questions:
  - id: exam-next-to-an-existing-name
    kind: single-choice
    level: apply
    objective: topic-names
    given:
      mark: { pick: [".", "_"] }
      other: { compute: "if(mark = '.', '_', '.')" }
      free: { pick: [Farm-milk, farm-milk, FARM_MILK2, farm.milk.2] }
    ask:
      ko: "클러스터에 토픽 `farm{mark}milk`가 있습니다. 다음 중 새로 만들 수 있는 토픽 이름은 무엇인가요?"
      en: "A cluster has the topic `farm{mark}milk`. Which of these can be created beside it?"
    choices:
      - text: "`{free}`"
        correct: true
        why:
          ko: "허용된 문자만 쓰고 기존 이름과 충돌하지 않습니다."
          en: "It has only legal characters and collides with nothing."
      - text: "`farm{other}milk`"
        why:
          ko: "`.`과 `_`만 다른 이름은 충돌합니다."
          en: "Names that differ only in `.` and `_` collide."
      - text: "`farm/milk/v2`"
        why:
          ko: "`/`는 쓸 수 없습니다."
          en: "`/` is not allowed."
      - text: "`farm:milk`"
        why:
          ko: "`:`은 쓸 수 없습니다."
          en: "`:` is not allowed."
      - text: "`farm+milk`"
        why:
          ko: "`+`는 쓸 수 없습니다."
          en: "`+` is not allowed."
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#adding-and-removing-topics

  - id: exam-turnstile-history
    kind: numeric
    level: apply
    objective: kept-for-a-while
    given:
      start: { from: 100, to: 400, step: 100 }
      left: { from: 30, to: 90, step: 10 }
      second: { from: 12, to: 19 }
      read: { from: 5, to: 9 }
    ask:
      ko: |
        개찰구 토픽의 파티션별로 남아 있는 가장 이른 오프셋, 그룹 `fares`의 저장된 오프셋, 다음에 쓸 오프셋입니다. 오프셋 사이에 빈 곳은 없습니다.

        ```text
        partition  earliest  fares  next
        0          {start}       {=start + read}    {=start + left}
        1          0         {second}     {second}
        ```

        새 그룹이 처음부터 읽으면 레코드를 몇 건 받나요?
      en: |
        For each partition of a turnstile topic, here are the earliest remaining offset, the saved offset of the group `fares`, and the
        next offset to be written. The offsets have no gaps.

        ```text
        partition  earliest  fares  next
        0          {start}       {=start + read}    {=start + left}
        1          0         {second}     {second}
        ```

        How many records does a new group get when it reads from the beginning?
    answer: "left + second"
    quantity: { of: count, unit: record }
    solution:
      text:
        ko: "파티션마다 다음 오프셋에서 가장 이른 오프셋을 빼서 더합니다. 다른 그룹의 위치는 상관없습니다."
        en: "Add up each partition's next offset minus its earliest one. The other group's position plays no part."
    mistakes:
      - when: "left - read"
        why:
          ko: "다른 그룹이 읽은 레코드도 남아 있습니다."
          en: "Records that another group has read are still there."
    accept:
      - { given: { start: 100, left: 30, second: 12, read: 5 }, text: "42" }
    reject:
      - { given: { start: 100, left: 30, second: 12, read: 5 }, text: "142" }
    source: https://kafka.apache.org/43/implementation/log/#deletes

  - id: exam-scooter-topics
    kind: numeric
    level: apply
    objective: topic-for-a-kind
    given:
      scooters: { from: 200, to: 900, step: 100 }
      teams: { from: 5, to: 8 }
      battery: { pick: [3, 30] }
      repairs: { pick: [90, 365] }
    ask:
      ko: |
        킥보드 {scooters}대가 보내는 이벤트를 {teams}개 팀이 읽습니다. 보존 기간은 위치 3일, 배터리 {battery}일, 수리 {repairs}일, 결제 365일이어야 하며 더 길어도 짧아도 안 됩니다. 다른 조건이
        없다면 토픽은 최소 몇 개 필요한가요?
      en: |
        {teams} teams read the events of {scooters} scooters. The retention time must be 3 days for positions, {battery} for battery
        levels, {repairs} for repairs and 365 for payments, neither longer nor shorter. With no other requirement, what is the smallest
        number of topics that can do this?
    answer: "2 + if(battery = 3, 0, 1) + if(repairs = 365, 0, 1)"
    quantity: { of: count, unit: topic }
    solution:
      text:
        ko: "보존 기간은 토픽 단위이므로 서로 다른 기간마다 토픽이 하나 필요합니다. 기기나 읽는 팀의 수는 상관없습니다."
        en: "Retention is set per topic, so each distinct time needs one. Devices and readers need none of their own."
    mistakes:
      - when: "1"
        why:
          ko: "보존 기간은 레코드나 파티션마다 정할 수 없습니다."
          en: "Retention cannot be set per record or partition."
    accept:
      - { given: { scooters: 200, teams: 5, battery: 3, repairs: 90 }, text: "3" }
    reject:
      - { given: { scooters: 200, teams: 5, battery: 3, repairs: 90 }, text: "4" }
    source: https://kafka.apache.org/43/getting-started/introduction/#main-concepts-and-terminology
