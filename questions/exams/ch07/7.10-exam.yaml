# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "7.10"
questions:
  - id: exam-history-of-overrides
    kind: cloze
    level: analyse
    objective: precedence
    given:
      one: { pick: [9, 10] }
      two: { pick: [11, 12] }
      shared: { from: 13, to: 16 }
      file: { pick: [8, 7] }
      removed: { pick: [1, 2] }
    require: [ "shared <= 2 * file" ]
    ask:
      ko: |
        모든 브로커의 파일에 `num.io.threads={file}`이 있습니다. `kafka-configs.sh --alter`를 아래 옵션으로 차례로 실행해 모두 성공한 뒤, 브로커를 모두 재시작했습니다. 적용되는 값은 얼마인가요?

        ```text
        --broker 1 --add-config num.io.threads={one}
        --broker 2 --add-config num.io.threads={two}
        --entity-type brokers --entity-default \
          --add-config num.io.threads={shared}
        --broker {removed} --delete-config num.io.threads
        ```
      en: |
        Every broker's file has `num.io.threads={file}`. You run `kafka-configs.sh --alter` with these options in order, all successfully, and then restart every broker. Which value is in effect?

        ```text
        --broker 1 --add-config num.io.threads={one}
        --broker 2 --add-config num.io.threads={two}
        --entity-type brokers --entity-default \
          --add-config num.io.threads={shared}
        --broker {removed} --delete-config num.io.threads
        ```
    text:
      ko: |
        - 브로커 1: [[one]]
        - 브로커 2: [[two]]
      en: |
        - On broker 1: [[one]]
        - On broker 2: [[two]]
    blanks:
      one:
        answer: "if(removed = 1, shared, one)"
        why:
          ko: "실행한 순서와 상관없이, 브로커 하나에 정한 값이 남아 있으면 그 값이 우선하고 없으면 전체에 정한 값을 씁니다."
          en: "Whatever the order of the commands, a remaining value for one broker wins; otherwise the one for all brokers applies."
      two:
        answer: "if(removed = 2, shared, two)"
        why:
          ko: "명령으로 정한 값은 재시작해도 남고, 지운 값은 바로 다음 순위의 값으로 바뀝니다."
          en: "Values set by command survive restarts, and a deleted one gives way to the next in precedence."
    accept:
      - { given: { one: 9, two: 11, shared: 13, file: 8, removed: 1 }, one: "13", two: "11" }
    reject:
      - { given: { one: 9, two: 11, shared: 13, file: 8, removed: 1 }, one: "8", two: "13" }
    source: https://kafka.apache.org/43/configuration/broker-configs/#updating-broker-configs

  - id: exam-which-changes-took-effect
    kind: cloze
    level: analyse
    objective: static-or-dynamic
    given:
      old: { from: 48, to: 96, step: 12 }
      tried: { from: 12, to: 36, step: 6 }
      edited: { from: 120, to: 168, step: 24 }
      threads: { from: 9, to: 12 }
      filed: { from: 13, to: 16 }
    ask:
      ko: |
        브로커 1은 파일의 `log.retention.hours={old}`, `num.io.threads=8`로 시작했습니다. 출력을 확인하지 않고 아래 옵션으로 `kafka-configs.sh --alter`를 두 번 실행한 뒤, 파일의 두 값을 각각 {edited}, {filed}로 고쳤습니다.

        ```text
        --broker 1 --add-config log.retention.hours={tried}
        --broker 1 --add-config num.io.threads={threads}
        ```
      en: |
        Broker 1 was started with `log.retention.hours={old}` and `num.io.threads=8` in its file. Without reading the output, you run `kafka-configs.sh --alter` twice with these options. Then you change the two values in the file to {edited} and {filed}.

        ```text
        --broker 1 --add-config log.retention.hours={tried}
        --broker 1 --add-config num.io.threads={threads}
        ```
    text:
      ko: |
        - 재시작하기 전의 보존 기간(시간): [[before]]
        - 재시작한 뒤의 보존 기간(시간): [[after]]
        - 재시작한 뒤의 `num.io.threads`: [[threads]]
      en: |
        - Retention in hours before a restart: [[before]]
        - Retention in hours after a restart: [[after]]
        - `num.io.threads` after a restart: [[threads]]
    blanks:
      before:
        answer: "old"
        why:
          ko: "`log.retention.hours`는 실행 중에 바꿀 수 없어 명령이 거절됩니다."
          en: "`log.retention.hours` cannot be changed at run time, so the command is refused."
      after:
        answer: "edited"
        why:
          ko: "거절된 값은 저장되지 않으므로 파일의 값이 적용됩니다."
          en: "A refused value is not stored, so the file applies."
      threads:
        answer: "threads"
        why:
          ko: "명령으로 바꾼 값은 클러스터에 남아 파일보다 우선합니다."
          en: "A value set by command stays in the cluster and overrides the file."
    accept:
      - { given: { old: 48, tried: 12, edited: 120, threads: 9, filed: 13 }, before: "48", after: "120", threads: "9" }
    reject:
      - { given: { old: 48, tried: 12, edited: 120, threads: 9, filed: 13 }, before: "12", after: "12", threads: "9" }
    source: https://kafka.apache.org/43/configuration/broker-configs/#updating-broker-configs

  - id: exam-outage-in-a-rolling-restart
    kind: numeric
    level: analyse
    objective: rolling-restart
    given:
      second: { from: 40, to: 70, step: 10 }
      overlap: { from: 12, to: 28 }
      slack: { from: 5, to: 15, step: 5 }
    ask:
      ko: |
        브로커 세 대를 차례로 정상 종료하고 재시작한 기록입니다. 숫자는 작업을 시작한 뒤 지난 초입니다. 파티션은 복제 계수가 3, `min.insync.replicas=2`이고 컨트롤러는 별도 서버에 있습니다. 복제본이 모자라 `acks=all` 쓰기가 거절된 시간은 모두 **몇 초**인가요?

        ```text
        BROKER  STOPPED  STARTED  BACK_IN_ISR
        1       0        {=second - 10}       {=second + overlap}
        2       {second}       {=second + 29}       {=second + 70}
        3       {=second + 70 + slack}      {=second + 110}      {=second + 150}
        ```
      en: |
        Three brokers were stopped cleanly and restarted in turn. The numbers are seconds since the work began. A partition has replication factor 3 and `min.insync.replicas=2`, and the controllers run on separate servers. For **how many seconds** in total were writes with `acks=all` rejected for lack of replicas?

        ```text
        BROKER  STOPPED  STARTED  BACK_IN_ISR
        1       0        {=second - 10}       {=second + overlap}
        2       {second}       {=second + 29}       {=second + 70}
        3       {=second + 70 + slack}      {=second + 110}      {=second + 150}
        ```
    answer: "overlap"
    quantity: time
    unit: s
    mistakes:
      - when: "0"
        why:
          ko: "프로세스가 시작되었다고 ISR에 돌아온 것은 아닙니다."
          en: "A broker that has started is not yet back in the ISR."
    solution:
      text:
        ko: "브로커는 멈춘 때부터 ISR에 돌아올 때까지 빠져 있습니다. 두 대가 함께 빠진 구간은 {second}초부터 {=second + overlap}초까지뿐입니다."
        en: "A broker is missing from when it stops until it is back in the ISR. Two are missing at once only from second {second} to second {=second + overlap}."
    accept:
      - { given: { second: 40, overlap: 12, slack: 5 }, text: "12" }
    reject:
      - { given: { second: 40, overlap: 12, slack: 5 }, text: "0" }
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#graceful-shutdown
