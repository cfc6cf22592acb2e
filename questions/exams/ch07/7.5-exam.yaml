# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "7.5"
questions:
  - id: exam-majority-while-growing
    kind: cloze
    level: apply
    objective: change-voters
    given:
      voters: { pick: [3, 5] }
      started: { pick: [3, 4] }
      added: { from: 1, to: 3 }
      brokers: { from: 4, to: 9 }
    ask:
      ko: |
        동적 쿼럼에 투표권을 가진 전용 컨트롤러 {voters}대가 있고, 브로커는 {brokers}대입니다. 새 컨트롤러 {started}대를 켜서 모두 메타데이터를 따라잡았고, 그중 {added}대에 `add-controller`를 실행해 성공했습니다.
      en: |
        A dynamic quorum has {voters} dedicated controllers as voters, and the cluster has {brokers} brokers. You start {started} new controllers, which all catch up with the metadata, and successfully run `add-controller` for {added} of them.
    text:
      ko: |
        - `CurrentObservers`에 나오는 노드 수: [[observers]]
        - 메타데이터 변경을 확정하는 데 필요한 최소 컨트롤러 수: [[majority]]
      en: |
        - Number of nodes in `CurrentObservers`: [[observers]]
        - Minimum number of controllers needed for a metadata change to take effect: [[majority]]
    blanks:
      observers:
        answer: "brokers + started - added"
        why:
          ko: "브로커와, 아직 추가하지 않은 컨트롤러는 메타데이터를 읽기만 합니다."
          en: "Brokers, and controllers that have not been added, only read the metadata."
      majority:
        answer: "floor((voters + added) / 2) + 1"
        why:
          ko: "지금 투표권이 있는 컨트롤러의 절반을 넘어야 합니다."
          en: "It takes more than half of the current voters."
    accept:
      - { given: { voters: 3, started: 3, added: 1, brokers: 4 }, observers: "6", majority: "3" }
    reject:
      - { given: { voters: 3, started: 3, added: 1, brokers: 4 }, observers: "4", majority: "2" }
    source: https://kafka.apache.org/43/operations/kraft/#controller-membership-changes

  - id: exam-offset-with-a-majority
    kind: numeric
    level: apply
    objective: read-quorum
    given:
      end: { from: 500, to: 900, step: 10 }
      second: { pick: [4, 26, 48] }
      third: { pick: [15, 37, 59] }
      fourth: { pick: [31, 9, 53] }
    ask:
      ko: |
        메타데이터 변경이 몰린 순간의 `kafka-metadata-quorum.sh describe --replication` 출력입니다(일부 열 생략). 리더는 한동안 바뀌지 않았습니다. 변경이 **확정되기에 충분한 노드**가 도달한 가장 큰 `LogEndOffset`은 얼마인가요?

        ```text
        NodeId  LogEndOffset  Status
        1       {end}           Leader
        2       {=end - second}           Follower
        3       {=end - 80}           Follower
        4       {=end - third}           Follower
        5       {=end - fourth}           Follower
        21      {end}           Observer
        22      {=end - 2}           Observer
        ```
      en: |
        This is `kafka-metadata-quorum.sh describe --replication` during a burst of metadata changes (some columns omitted). The leader has not changed for a long time. What is the highest `LogEndOffset` that **enough nodes have reached for the changes to take effect**?

        ```text
        NodeId  LogEndOffset  Status
        1       {end}           Leader
        2       {=end - second}           Follower
        3       {=end - 80}           Follower
        4       {=end - third}           Follower
        5       {=end - fourth}           Follower
        21      {end}           Observer
        22      {=end - 2}           Observer
        ```
    answer: "end - max(min(second, third), min(max(second, third), fourth))"
    quantity: { of: identifier, unit: offset }
    mistakes:
      - when: "end - 80"
        why:
          ko: "파티션의 ISR과 달리 쿼럼은 모두를 기다리지 않습니다."
          en: "Unlike a partition's ISR, a quorum does not wait for everyone."
      - when: "end - 2"
        why:
          ko: "옵저버는 과반수에 들어가지 않습니다."
          en: "Observers do not count towards the majority."
    solution:
      text:
        ko: "투표하는 노드는 리더와 팔로워 다섯이고 과반수는 셋입니다. 옵저버를 빼고 세 번째로 큰 값을 찾습니다."
        en: "The leader and the followers are five voters, so a majority is three. Leave out the observers and take the third highest value."
    accept:
      - { given: { end: 500, second: 4, third: 15, fourth: 31 }, text: "485" }
    reject:
      - { given: { end: 500, second: 4, third: 15, fourth: 31 }, text: "420" }
    source: https://kafka.apache.org/43/operations/kraft/#debugging

  - id: exam-layouts-over-buildings
    kind: multiple-choice
    level: apply
    objective: majority
    ask:
      ko: |
        투표하는 컨트롤러를 여러 건물에 나누어 둡니다. 보기는 건물마다 두는 컨트롤러 수입니다. **어느 건물 하나가** 정전되어도 메타데이터를 바꿀 수 있는 배치를 모두 고르세요.
      en: |
        You are spreading the voting controllers over several buildings. Each option gives the number in each building. Select every layout in which metadata can still be changed after **any one building** loses power.
    scoring: all-or-nothing
    choices:
      - text: "2 + 2 + 1"
        correct: true
        why:
          ko: "다섯 가운데 적어도 셋이 남습니다."
          en: "At least three of five remain."
      - text: "2 + 1 + 1"
        why:
          ko: "넷 가운데 둘은 과반수가 아닙니다."
          en: "Two of four are not a majority."
      - text: "3 + 3"
        why:
          ko: "정확히 절반으로는 모자랍니다."
          en: "Exactly half is not enough."
      - text: "2 + 2 + 2"
        correct: true
        why:
          ko: "여섯 가운데 넷이 남습니다."
          en: "Four of six remain."
      - text: "3 + 1 + 1"
        why:
          ko: "가장 큰 건물을 잃으면 다섯 가운데 둘만 남습니다."
          en: "Losing the largest building leaves two of five."
      - text: "3 + 3 + 1"
        correct: true
        why:
          ko: "일곱 가운데 적어도 넷이 남습니다."
          en: "At least four of seven remain."
    source: https://kafka.apache.org/43/operations/kraft/#controllers
