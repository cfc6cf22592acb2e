# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "2.2"
questions:
  - id: exam-power-comes-back
    kind: numeric
    level: apply
    objective: majority
    given:
      controllers: { from: 4, to: 7 }
      alive: { from: 1, to: 2 }
      brokers: { from: 8, to: 12 }
    ask:
      ko: |
        전용 컨트롤러 {controllers}대와 브로커 {brokers}대로 된 클러스터에 정전이 났습니다. 브로커는 모두 살아 있지만 컨트롤러는 {alive}대만 남았습니다. 토픽을 다시 만들 수 있으려면 컨트롤러를 최소 몇 대 더
        살려야 하나요?
      en: |
        A power cut hits a cluster of {controllers} dedicated controllers and {brokers} brokers. All brokers survive, but only {alive}
        of the controllers. At least how many more controllers must come back before topics can be created again?
    answer: "floor(controllers / 2) + 1 - alive"
    quantity: { of: count, unit: controller }
    solution:
      text:
        ko: "컨트롤러 {controllers}대의 과반수는 {=floor(controllers / 2) + 1}대입니다. 브로커는 세지 않습니다."
        en: "A majority of {controllers} controllers is {=floor(controllers / 2) + 1}. Brokers do not count."
    mistakes:
      - when: "controllers - alive"
        why:
          ko: "컨트롤러가 모두 있어야 하는 것은 아닙니다."
          en: "A change does not need every controller."
    accept:
      - { given: { controllers: 6, alive: 1, brokers: 8 }, text: "3" }
    reject:
      - { given: { controllers: 6, alive: 1, brokers: 8 }, text: "2" }
    source: https://kafka.apache.org/43/operations/kraft/#controllers

  - id: exam-roles-inventory
    kind: numeric
    level: apply
    objective: majority
    given:
      dedicated: { from: 2, to: 5 }
      combined: { from: 1, to: 3 }
      brokers: { from: 4, to: 6 }
    ask:
      ko: |
        클러스터의 노드를 역할별로 센 결과입니다. 컨트롤러 역할이 있는 노드는 모두 쿼럼에 속합니다.

        ```text
        {dedicated} x process.roles=controller
        {combined} x process.roles=broker,controller
        {brokers} x process.roles=broker
        ```

        어느 노드가 멈추든 쿼럼이 메타데이터를 계속 변경할 수 있어야 합니다. 노드가 동시에 몇 대까지 멈춰도 되나요?
      en: |
        You count a cluster's nodes by role. Every node with the controller role belongs to the quorum.

        ```text
        {dedicated} x process.roles=controller
        {combined} x process.roles=broker,controller
        {brokers} x process.roles=broker
        ```

        How many nodes may fail at once, whichever they are, with the quorum still able to change metadata?
    answer: "floor((dedicated + combined - 1) / 2)"
    quantity: { of: count, unit: broker }
    solution:
      text:
        ko: "쿼럼은 {=dedicated + combined}대입니다. 멈춘 노드가 모두 컨트롤러여도 절반보다 많이 남아야 합니다."
        en: "The quorum has {=dedicated + combined} members. More than half must remain even if every failed node is one of them."
    mistakes:
      - when: "floor((dedicated + combined + brokers - 1) / 2)"
        why:
          ko: "브로커 역할만 있는 노드는 투표하지 않습니다."
          en: "A node that is only a broker does not vote."
    accept:
      - { given: { dedicated: 3, combined: 3, brokers: 4 }, text: "2" }
    reject:
      - { given: { dedicated: 3, combined: 3, brokers: 4 }, text: "3" }
    source: https://kafka.apache.org/43/operations/kraft/#controllers

  - id: exam-upgrade-inventory
    kind: single-choice
    level: apply
    objective: leaving-zookeeper
    given:
      ready: { from: 1, to: 4 }
      old: { compute: "(ready + 1) % 4 + 1" }
    ask:
      ko: |
        회사의 클러스터 4개와 각각에 접속하는 가장 오래된 클라이언트의 버전입니다.

        ```text
        site-1  kafka=3.6  client={=if(old = 1, '2.0', '2.1')}  {=if(ready = 1 or old = 1, 'KRaft', 'ZooKeeper')}
        site-2  kafka=3.7  client={=if(old = 2, '2.0', '2.2')}  {=if(ready = 2 or old = 2, 'KRaft', 'ZooKeeper')}
        site-3  kafka=3.8  client={=if(old = 3, '2.0', '2.3')}  {=if(ready = 3 or old = 3, 'KRaft', 'ZooKeeper')}
        site-4  kafka=3.9  client={=if(old = 4, '2.0', '2.4')}  {=if(ready = 4 or old = 4, 'KRaft', 'ZooKeeper')}
        ```

        마이그레이션이나 클라이언트 교체 없이 바로 4.x로 올려도 되는 클러스터는 무엇인가요?
      en: |
        These are a company's four clusters, each with the version of its oldest client.

        ```text
        site-1  kafka=3.6  client={=if(old = 1, '2.0', '2.1')}  {=if(ready = 1 or old = 1, 'KRaft', 'ZooKeeper')}
        site-2  kafka=3.7  client={=if(old = 2, '2.0', '2.2')}  {=if(ready = 2 or old = 2, 'KRaft', 'ZooKeeper')}
        site-3  kafka=3.8  client={=if(old = 3, '2.0', '2.3')}  {=if(ready = 3 or old = 3, 'KRaft', 'ZooKeeper')}
        site-4  kafka=3.9  client={=if(old = 4, '2.0', '2.4')}  {=if(ready = 4 or old = 4, 'KRaft', 'ZooKeeper')}
        ```

        Which can go straight to 4.x, with no migration and no change of clients?
    choices:
      - text: "`site-{ready}`"
        correct: true
        why:
          ko: "이미 KRaft이고 클라이언트도 2.1 이상입니다."
          en: "It already runs on KRaft, and its clients are 2.1 or later."
      - text: "`site-{=ready % 4 + 1}`"
        why:
          ko: "ZooKeeper를 쓰거나 2.1보다 오래된 클라이언트가 있습니다."
          en: "It either uses ZooKeeper or has a client older than 2.1."
      - text: "`site-{=(ready + 1) % 4 + 1}`"
        why:
          ko: "ZooKeeper를 쓰거나 2.1보다 오래된 클라이언트가 있습니다."
          en: "It either uses ZooKeeper or has a client older than 2.1."
      - text: "`site-{=(ready + 2) % 4 + 1}`"
        why:
          ko: "ZooKeeper를 쓰거나 2.1보다 오래된 클라이언트가 있습니다."
          en: "It either uses ZooKeeper or has a client older than 2.1."
    source: https://kafka.apache.org/43/getting-started/upgrade/

  - id: exam-rack-maintenance
    kind: numeric
    level: analyse
    objective: majority
    given:
      first: { from: 1, to: 7 }
      second: { from: 6, to: 9 }
      third: { from: 2, to: 9 }
    require: [ "first != second and first != third and second != third" ]
    ask:
      ko: |
        `kafka-metadata-quorum.sh describe --status`의 출력을 ID만 남기고 줄였습니다. 옵저버는 브로커 역할만 하는 노드입니다.

        ```text
        LeaderId:         2
        CurrentVoters:    [1, 2, 3, 4, 5]
        CurrentObservers: [6, 7, 8, 9]
        ```

        그 뒤 노드 {first}, {second}, {third}의 전원을 내렸습니다. 과반수를 유지하면서 컨트롤러를 최대 몇 대 더 끌 수 있나요?
      en: |
        This output of `kafka-metadata-quorum.sh describe --status` is cut down to the IDs. The observers are nodes that are only
        brokers.

        ```text
        LeaderId:         2
        CurrentVoters:    [1, 2, 3, 4, 5]
        CurrentObservers: [6, 7, 8, 9]
        ```

        Nodes {first}, {second} and {third} are then switched off. How many more controllers can be switched off while keeping a
        majority?
    answer: "2 - if(first <= 5, 1, 0) - if(third <= 5, 1, 0)"
    quantity: { of: count, unit: controller }
    solution:
      text:
        ko: "`CurrentVoters` 5대 중 3대가 남아야 합니다. 옵저버는 세지 않고, 활성 컨트롤러가 꺼지면 새로 선출합니다."
        en: |
          Three of the five `CurrentVoters` must remain. Observers do not count, and a lost active controller is replaced by election.
    mistakes:
      - when: "3"
        why:
          ko: "절반보다 많은 컨트롤러가 남아야 합니다."
          en: "More than half of the controllers must remain."
    accept:
      - { given: { first: 2, second: 6, third: 8 }, text: "1" }
    reject:
      - { given: { first: 2, second: 6, third: 8 }, text: "0" }
    source: https://kafka.apache.org/43/operations/kraft/#controllers

  - id: exam-controllers-then-a-broker
    kind: numeric
    level: analyse
    objective: majority
    given:
      controllers: { pick: [3, 5] }
      lost: { from: 1, to: 3 }
      dead: { from: 1, to: 3 }
    ask:
      ko: |
        전용 컨트롤러 {controllers}대 중 {lost}대가 멈췄습니다. 그때 토픽의 상태는 다음과 같았습니다.

        ```text
        Partition: 0  Leader: 3  Replicas: 3,1  Isr: 3,1
        Partition: 1  Leader: 2  Replicas: 2,3  Isr: 2,3
        Partition: 2  Leader: 1  Replicas: 1,2  Isr: 1,2
        Partition: 3  Leader: 3  Replicas: 3,2  Isr: 3,2
        Partition: 4  Leader: 2  Replicas: 2,1  Isr: 2,1
        Partition: 5  Leader: 3  Replicas: 3,1  Isr: 3,1
        ```

        이어서 브로커 {dead}도 죽었습니다. 1분 뒤, 살아 있는 브로커가 리더인 파티션은 몇 개인가요?
      en: |
        Of {controllers} dedicated controllers, {lost} went down. A topic then looked like this.

        ```text
        Partition: 0  Leader: 3  Replicas: 3,1  Isr: 3,1
        Partition: 1  Leader: 2  Replicas: 2,3  Isr: 2,3
        Partition: 2  Leader: 1  Replicas: 1,2  Isr: 1,2
        Partition: 3  Leader: 3  Replicas: 3,2  Isr: 3,2
        Partition: 4  Leader: 2  Replicas: 2,1  Isr: 2,1
        Partition: 5  Leader: 3  Replicas: 3,1  Isr: 3,1
        ```

        Next, broker {dead} crashes too. A minute later, how many of the partitions are led by a running broker?
    answer: "if(lost * 2 < controllers, 6, 6 - dead)"
    quantity: { of: count, unit: partition }
    solution:
      text:
        ko: "컨트롤러의 과반수가 남았으면 모든 파티션에 리더가 생깁니다. 아니면 기존 리더만 유지되고, 브로커 {dead}의 파티션에는 새 리더가 없습니다."
        en: |
          With a majority of controllers, every partition gets a leader. Without one, live leaders stay, but nobody replaces broker
          {dead}.
    mistakes:
      - when: "0"
        why:
          ko: "살아 있는 리더는 쿼럼이 없어도 리더로 남습니다."
          en: "A live leader stays the leader without a quorum."
    accept:
      - { given: { controllers: 3, lost: 2, dead: 2 }, text: "4" }
      - { given: { controllers: 5, lost: 2, dead: 2 }, text: "6" }
    reject:
      - { given: { controllers: 3, lost: 2, dead: 2 }, text: "6" }
      - { given: { controllers: 5, lost: 2, dead: 2 }, text: "4" }
    source: https://kafka.apache.org/43/operations/kraft/#controllers

  - id: exam-morning-of-changes
    kind: numeric
    level: analyse
    objective: cluster-metadata
    given:
      topics: { from: 2, to: 5 }
      configs: { from: 10, to: 30, step: 10 }
      commits: { from: 40, to: 80, step: 20 }
      records: { from: 100, to: 300, step: 100 }
      leaders: { from: 2, to: 4 }
    ask:
      ko: |
        오늘 아침 클러스터에서 일어난 일입니다.

        - 토픽 생성 {topics}건
        - 기존 그룹의 오프셋 커밋 {commits}건
        - 토픽의 보존 기간 변경 {configs}건
        - 실행 중인 프로듀서의 레코드 쓰기 {records}건
        - 파티션 리더 교체 {leaders}건

        이 가운데 컨트롤러 과반수의 동의가 필요했던 일은 모두 몇 건인가요?
      en: |
        This happened in a cluster this morning:

        - {topics} topics were created
        - existing groups made {commits} offset commits
        - {configs} changes were made to topics' retention times
        - running producers wrote {records} records
        - {leaders} partition leaders were replaced

        How many of these operations needed a majority of the controllers?
    answer: "topics + configs + leaders"
    quantity: { of: count, unit: operation }
    solution:
      text:
        ko: "토픽, 토픽 설정, 리더는 메타데이터입니다. 레코드와 그룹의 오프셋은 브로커의 토픽에 저장됩니다."
        en: "Topics, their settings and leaders are metadata. Records and the offsets of groups go to topics on the brokers."
    mistakes:
      - when: "topics + configs + leaders + commits"
        why:
          ko: "그룹의 위치는 메타데이터 로그에 저장하지 않습니다."
          en: "The positions of groups are not in the metadata log."
    accept:
      - { given: { topics: 2, configs: 10, commits: 40, records: 100, leaders: 3 }, text: "15" }
    reject:
      - { given: { topics: 2, configs: 10, commits: 40, records: 100, leaders: 3 }, text: "55" }
    source: https://kafka.apache.org/43/operations/kraft/
