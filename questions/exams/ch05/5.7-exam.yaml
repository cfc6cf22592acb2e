# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "5.7"
questions:
  - id: exam-log-after-unclean-election
    kind: cloze
    level: analyse
    objective: unclean-election
    given:
      behind: { from: 200, to: 600, step: 20 }
      lost: { from: 31, to: 59 }
      fresh: { from: 11, to: 27 }
    ask:
      ko: |
        리더인 브로커 1이 로그 끝 오프셋 {=behind + lost}에서 멈췄습니다. 로그 끝 오프셋이 {behind}인 브로커 2를 unclean 선출로 리더로 세우고 새 레코드 {fresh}건을 썼습니다. 그 뒤 브로커 1이 디스크가 온전한 채로 돌아와 ISR에 들어왔습니다.
      en: |
        Broker 1, the leader, fails with a log end offset of {=behind + lost}. An unclean election makes broker 2, whose log end offset is {behind}, the leader, and {fresh} new records are written. Then broker 1 returns with its disk intact and rejoins the ISR.
    text:
      ko: |
        - 지금 브로커 1의 로그 끝 오프셋: [[end]]
        - 브로커 1이 자기 로그에서 버린 레코드 수: [[dropped]]
      en: |
        - Log end offset of broker 1 now: [[end]]
        - Number of records that broker 1 discarded from its log: [[dropped]]
    blanks:
      end:
        answer: "behind + fresh"
        why:
          ko: "돌아온 브로커의 로그는 새 리더의 로그와 같아집니다."
          en: "The returning broker's log becomes identical to the new leader's."
      dropped:
        answer: "lost"
        why:
          ko: "새 리더의 현재 끝이 아니라, 두 로그가 갈라진 곳까지 잘라 냅니다."
          en: "It truncates to where the logs diverged, not to the new leader's current end."
    accept:
      - { given: { behind: 200, lost: 31, fresh: 11 }, end: "211", dropped: "31" }
    reject:
      - { given: { behind: 200, lost: 31, fresh: 11 }, end: "242", dropped: "0" }
    source: https://kafka.apache.org/43/design/design/#unclean-leader-election-what-if-they-all-die

  - id: exam-writes-below-the-minimum
    kind: cloze
    level: analyse
    objective: what-clients-see
    given:
      before: { from: 100, to: 400, step: 20 }
      one: { from: 11, to: 29 }
      strict: { from: 32, to: 58 }
    ask:
      ko: |
        Kafka 4.3의 파티션에 커밋된 레코드가 {before}건 있고 `min.insync.replicas=2`입니다. ISR에 리더만 남은 뒤, 프로듀서들이 `acks=1`로 {one}건, `acks=all`로 {strict}건을 재시도 없이 보냈습니다. 이 파티션을 처음부터 읽으면 몇 건이 나오나요?
      en: |
        A partition on Kafka 4.3 holds {before} committed records and has `min.insync.replicas=2`. After its ISR has shrunk to the leader alone, producers send {one} records with `acks=1` and {strict} with `acks=all`, without retries. How many records do you get by reading it from the beginning?
    text:
      ko: |
        - ISR에 아직 리더만 있을 때: [[during]]
        - 팔로워들이 ISR에 돌아온 뒤: [[after]]
      en: |
        - While the leader is still alone in the ISR: [[during]]
        - After the followers have rejoined the ISR: [[after]]
    blanks:
      during:
        answer: "before"
        why:
          ko: "ISR이 최솟값보다 작은 동안에는 새 레코드가 컨슈머에게 보이지 않습니다."
          en: "While the ISR is below the minimum, consumers see no new records."
      after:
        answer: "before + one"
        why:
          ko: "`acks=1` 쓰기는 저장되었고, `acks=all` 쓰기는 거절되었습니다."
          en: "The writes with `acks=1` were stored; those with `acks=all` were rejected."
    accept:
      - { given: { before: 100, one: 11, strict: 32 }, during: "100", after: "111" }
    reject:
      - { given: { before: 100, one: 11, strict: 32 }, during: "111", after: "143" }
    source: https://kafka.apache.org/43/operations/eligible-leader-replicas/#overview

  - id: exam-eligible-after-shutdowns
    kind: numeric
    level: analyse
    objective: next-leader
    given:
      last: { from: 1, to: 5 }
      first: { compute: "(last + 1) % 5 + 1" }
      second: { compute: "last % 5 + 1" }
      third: { compute: "(last + 3) % 5 + 1" }
      fourth: { compute: "(last + 2) % 5 + 1" }
      clean: { pick: [3, 4] }
    ask:
      ko: |
        4.3으로 만든 클러스터에 복제 계수 5, `min.insync.replicas=3`인 파티션이 있습니다. 브로커가 아래 순서로 몇 분 간격을 두고 멈췄고, 전용 컨트롤러는 정상입니다. 브로커 {last}은 고칠 수 없어 나머지를 모두 다시 켭니다. unclean 선출 없이 리더가 되는 브로커의 **ID**는 무엇인가요?

        ```text
        broker {first}  SIGTERM
        broker {second}  SIGTERM
        broker {third}  {=if(clean = 3, 'SIGTERM', 'kill -9')}
        broker {fourth}  {=if(clean = 4, 'SIGTERM', 'kill -9')}
        broker {last}  kill -9
        ```
      en: |
        On a cluster created with 4.3, a partition has replication factor 5 and `min.insync.replicas=3`. Its brokers go down in this order, minutes apart; the dedicated controllers stay up. Broker {last} cannot be repaired, so you start all the others. What is the **ID** of the broker that becomes leader without an unclean election?

        ```text
        broker {first}  SIGTERM
        broker {second}  SIGTERM
        broker {third}  {=if(clean = 3, 'SIGTERM', 'kill -9')}
        broker {fourth}  {=if(clean = 4, 'SIGTERM', 'kill -9')}
        broker {last}  kill -9
        ```
    answer: "if(clean = 3, third, fourth)"
    quantity: { of: identifier, unit: broker }
    mistakes:
      - when: "if(clean = 3, fourth, third)"
        why:
          ko: "비정상 종료한 브로커는 디스크에 쓰지 못한 레코드가 있을 수 있습니다."
          en: "A broker that was not stopped cleanly may lack records that never reached its disk."
      - when: "second"
        why:
          ko: "이 브로커가 빠진 뒤에도 레코드가 커밋될 수 있었습니다."
          en: "Records could still be committed after this broker left."
    solution:
      text:
        ko: "브로커 {third}이 빠질 때부터 ISR이 최솟값보다 작아지므로, 그때부터 빠진 복제본이 ELR에 들어갑니다. 그중 비정상 종료한 브로커는 다시 시작할 때 ELR에서 빠집니다."
        en: "The ISR falls below the minimum when broker {third} leaves, so the replicas that leave from then on enter the ELR. Those that were not stopped cleanly leave the ELR when they start."
    accept:
      - { given: { last: 1, clean: 3 }, text: "5" }
    reject:
      - { given: { last: 1, clean: 3 }, text: "4" }
    source: https://kafka.apache.org/43/operations/eligible-leader-replicas/#overview
