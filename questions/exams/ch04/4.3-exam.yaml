# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "4.3"
questions:
  - id: exam-move-members-to-a-new-group
    kind: cloze
    level: apply
    objective: idle-members
    given:
      parts: { from: 4, to: 8 }
      spare: { from: 4, to: 7 }
      moved: { pick: [2, 3] }
    ask:
      ko: |
        파티션이 {parts}개인 토픽을 그룹 `search`의 컨슈머 {=parts + spare}대가 구독합니다. 그중 {moved}대의 `group.id`를 `search-v2`로 바꾸어 다시 시작했고, 리밸런스가 끝났습니다.
      en: |
        Group `search` has {=parts + spare} consumers subscribed to a topic with {parts} partitions. You restart {moved} of them with `group.id` changed to `search-v2`, and the rebalances finish.
    text:
      ko: |
        - 두 그룹을 통틀어 파티션을 맡지 못한 컨슈머 수: [[idle]]
        - `search-v2`의 컨슈머들이 맡은 파티션 수의 합: [[owned]]
      en: |
        - Number of consumers without a partition, in both groups together: [[idle]]
        - Total number of partitions that the members of `search-v2` own: [[owned]]
    blanks:
      idle:
        answer: "spare - moved"
        why:
          ko: "그룹마다 따로, 파티션 수를 넘는 컨슈머가 쉽니다."
          en: "In each group separately, the consumers beyond the partition count are idle."
      owned:
        answer: "parts"
        why:
          ko: "그룹은 다른 그룹과 상관없이 토픽 전체를 읽습니다."
          en: "A group reads the whole topic, whatever other groups do."
    accept:
      - { given: { parts: 4, spare: 4, moved: 2 }, idle: "2", owned: "4" }
    reject:
      - { given: { parts: 4, spare: 4, moved: 2 }, idle: "4", owned: "2" }
    source: https://kafka.apache.org/43/design/design/#consumer-position

  - id: exam-deliveries-by-group-id
    kind: numeric
    level: apply
    objective: share-or-copy
    given:
      sent: { from: 110, to: 290, step: 10 }
      third: { pick: [mail, audit, push] }
      fourth: { pick: [audit, mail, stats] }
    ask:
      ko: |
        아래 컨슈머가 모두 파티션이 6개인 토픽 `signups`를 구독하며 실행 중입니다. 프로듀서가 레코드 {sent}건을 새로 씁니다. 장애나 리밸런스가 없을 때, 컨슈머들이 받는 레코드 수를 **모두 더하면** 몇 건인가요?

        ```text
        host-a  client.id=worker  group.id=mail
        host-a  client.id=worker  group.id=audit
        host-b  client.id=worker  group.id={third}
        host-b  client.id=worker  group.id={fourth}
        host-c  client.id=worker  group.id=mail
        ```
      en: |
        These consumers are all running and subscribed to `signups`, which has 6 partitions. A producer writes {sent} new records. With no failures or rebalances, how many records do the consumers receive **in total**?

        ```text
        host-a  client.id=worker  group.id=mail
        host-a  client.id=worker  group.id=audit
        host-b  client.id=worker  group.id={third}
        host-b  client.id=worker  group.id={fourth}
        host-c  client.id=worker  group.id=mail
        ```
    answer: "sent * (2 + if(third = 'push', 1, 0) + if(fourth = 'stats', 1, 0))"
    quantity: { of: count, unit: record }
    mistakes:
      - when: "sent * 5"
        why:
          ko: "같은 그룹의 멤버는 레코드를 나누어 받습니다."
          en: "Members of the same group divide the records between them."
      - when: "sent"
        why:
          ko: "그룹을 정하는 것은 `client.id`가 아닙니다."
          en: "It is not `client.id` that defines a group."
    solution:
      text:
        ko: "레코드는 그룹마다 한 번씩 전달됩니다. 서로 다른 `group.id`의 수에 {sent}건을 곱합니다. 호스트와 `client.id`는 상관없습니다."
        en: "Each record is delivered once per group. Multiply {sent} by the number of distinct `group.id` values; hosts and `client.id` do not matter."
    accept:
      - { given: { sent: 110, third: mail, fourth: audit }, text: "220" }
    reject:
      - { given: { sent: 110, third: mail, fourth: audit }, text: "550" }
    source: https://kafka.apache.org/43/design/design/#consumer-position

  - id: exam-delete-every-group
    kind: cloze
    level: apply
    objective: group-life
    given:
      active: { pick: [2, 0] }
      other: { compute: "2 - active" }
      first: { from: 120, to: 380, step: 10 }
      second: { from: 410, to: 690, step: 10 }
    ask:
      ko: |
        파티션이 하나인 토픽에 오프셋 50부터 899까지 남아 있습니다. 두 그룹이 아래 상태일 때 `kafka-consumer-groups.sh --delete`를 각각 실행했습니다. 그 뒤 새 커밋 없이 두 애플리케이션을 모두 `auto.offset.reset=earliest`로 새로 시작합니다.

        ```text
        GROUP   #MEMBERS  CURRENT-OFFSET
        export  {active}         {first}
        notify  {other}         {second}
        ```
      en: |
        A single-partition topic holds offsets 50 to 899. You run `kafka-consumer-groups.sh --delete` for each of these groups in the state shown. Then, with no further commits, both applications are started afresh with `auto.offset.reset=earliest`.

        ```text
        GROUP   #MEMBERS  CURRENT-OFFSET
        export  {active}         {first}
        notify  {other}         {second}
        ```
    text:
      ko: |
        - `export`가 처음 받는 오프셋: [[export]]
        - `notify`가 처음 받는 오프셋: [[notify]]
      en: |
        - First offset that `export` receives: [[export]]
        - First offset that `notify` receives: [[notify]]
    blanks:
      export:
        answer: "if(active = 0, 50, first)"
        why:
          ko: "멤버가 없는 그룹만 삭제되며, 그때 커밋도 함께 지워집니다."
          en: "Only a group without members can be deleted, and its commits go with it."
      notify:
        answer: "if(other = 0, 50, second)"
        why:
          ko: "삭제가 거절된 그룹은 커밋한 곳부터, 삭제된 그룹은 가장 오래된 레코드부터 읽습니다."
          en: "A group whose deletion was refused resumes at its commit; a deleted one starts at the oldest record."
    accept:
      - { given: { active: 2, first: 120, second: 410 }, export: "120", notify: "50" }
    reject:
      - { given: { active: 2, first: 120, second: 410 }, export: "50", notify: "50" }
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#managing-consumer-groups
