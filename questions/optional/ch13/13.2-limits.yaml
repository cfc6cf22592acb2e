# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "13.2"
objectives:
  limits:
    ko: "브로커에 적용된 한도를 확인하고 실행 방식에 맞게 바꿀 수 있다."
    en: "Can check the limit in effect for a broker, and change it for the way it is started."
  exhausted:
    ko: "디스크립터 고갈을 알아보고 원인이 파일인지 연결인지 가릴 수 있다."
    en: "Can recognize descriptor exhaustion and tell whether files or connections cause it."
questions:
  - id: whose-limit
    kind: numeric
    level: analyse
    objective: limits
    given:
      limit: { pick: [16384, 20000, 32768] }
      used: { pick: [11840, 13275, 15310] }
    ask:
      ko: |
        브로커의 PID는 11106입니다. 이 브로커는 디스크립터를 몇 개 더 열 수 있나요?

        ```text
        $ ulimit -n
        100000
        $ grep -E "Limit|open files" /proc/11106/limits
        Limit            Soft Limit   Hard Limit   Units
        Max open files   {limit:raw}        {limit:raw}        files
        $ ls /proc/11106/fd | wc -l
        {used:raw}
        ```
      en: |
        The broker's PID is 11106. How many more descriptors can it open?

        ```text
        $ ulimit -n
        100000
        $ grep -E "Limit|open files" /proc/11106/limits
        Limit            Soft Limit   Hard Limit   Units
        Max open files   {limit:raw}        {limit:raw}        files
        $ ls /proc/11106/fd | wc -l
        {used:raw}
        ```
    answer: limit - used
    quantity: { of: count, unit: descriptor }
    mistakes:
      - when: "100000 - used"
        why:
          ko: "`ulimit -n`은 명령을 입력한 셸의 한도입니다."
          en: "`ulimit -n` shows the limit of the shell you typed it in."
    accept:
      - { given: { limit: 16384, used: 11840 }, text: "4544" }
      - { given: { limit: 32768, used: 15310 }, text: "17,458" }
    reject:
      - { given: { limit: 16384, used: 11840 }, text: "88160" }
    solution:
      text:
        ko: "브로커 프로세스의 소프트 한도에서 사용량을 뺍니다."
        en: "Subtract what is in use from the soft limit of the broker process."
      steps:
        - say: { ko: "남은 디스크립터", en: "Descriptors left" }
          value: limit - used
    source: https://man7.org/linux/man-pages/man2/getrlimit.2.html

  - id: limit-did-not-change
    kind: single-choice
    level: analyse
    objective: limits
    ask:
      ko: |
        `/etc/security/limits.conf`에서 `kafka` 사용자의 소프트와 하드 `nofile`을 200000으로 올리고 `systemctl restart kafka`를 했습니다. 그런데 새 프로세스의 한도가 아래와 같습니다. 왜 그런가요?

        ```text
        $ grep -E "Limit|open files" /proc/11106/limits
        Limit            Soft Limit   Hard Limit   Units
        Max open files   65535        65535        files
        ```
      en: |
        You raised the soft and hard `nofile` of the user `kafka` to 200000 in `/etc/security/limits.conf`, and ran `systemctl restart kafka`. Why does the new process still have this limit?

        ```text
        $ grep -E "Limit|open files" /proc/11106/limits
        Limit            Soft Limit   Hard Limit   Units
        Max open files   65535        65535        files
        ```
    choices:
      - text: { ko: "그 파일은 로그인 세션에 적용됩니다.", en: "That file applies to login sessions." }
        correct: true
        why:
          ko: "서비스의 한도는 systemd가 유닛의 설정대로 정합니다."
          en: "A service gets its limit from systemd, as its unit says."
      - text: { ko: "그 파일은 부팅할 때 한 번 읽힙니다.", en: "That file is read once, at boot." }
        why:
          ko: "로그인할 때마다 읽히며, 재부팅해도 결과는 같습니다."
          en: "It is read at each login, and a reboot gives the same result."
      - text: { ko: "JVM이 시작하면서 한도를 낮춥니다.", en: "The JVM lowers the limit at startup." }
        why: { ko: "JVM은 오히려 소프트 한도를 올립니다.", en: "On the contrary, the JVM raises its soft limit." }
      - text: { ko: "커널이 그보다 큰 값을 받지 않습니다.", en: "The kernel accepts no higher value." }
        why: { ko: "커널의 기본 상한은 이보다 훨씬 큽니다.", en: "The kernel's default ceiling is far higher." }
    source: https://man7.org/linux/man-pages/man5/systemd.exec.5.html

  - id: raise-for-a-service
    kind: ordering
    level: apply
    objective: limits
    ask:
      ko: "systemd로 실행 중인 브로커의 열린 파일 한도를 올리고 결과를 확인하는 순서대로 놓으세요."
      en: "Put in order the steps that raise the open-file limit of a broker under systemd and confirm the result."
    items:
      - text: { ko: "편집기로 `LimitNOFILE` 수정", en: "Change `LimitNOFILE` in an editor" }
        why: { ko: "파일만 고쳐서는 아직 아무것도 바뀌지 않습니다.", en: "Editing the file alone changes nothing yet." }
      - text: "`systemctl daemon-reload`"
        why: { ko: "systemd가 고친 유닛을 읽습니다.", en: systemd reads the edited unit. }
      - text: "`systemctl restart kafka`"
        why: { ko: "한도는 프로세스가 시작할 때 받습니다.", en: "A process gets its limit when it starts." }
      - text: { ko: "`/proc/PID/limits`에서 새 값 확인", en: "Find the new value in `/proc/PID/limits`" }
        why: { ko: "새 프로세스의 PID로 확인합니다.", en: "Use the PID of the new process." }
    source: https://man7.org/linux/man-pages/man5/systemd.exec.5.html

  - id: hours-until-exhausted
    kind: numeric
    level: analyse
    objective: exhausted
    given:
      growth: { pick: [1000, 2000, 4000, 5000] }
      files: { pick: [20000, 30000, 40000] }
      first: { compute: "30000 - 4 * growth" }
      second: { compute: "30000 - 2 * growth" }
    ask:
      ko: |
        디스크립터 한도가 100,000인 브로커에서 열린 것을 종류별로 셌습니다. 이 추세라면 **마지막 측정부터** 몇 시간 뒤에 한도에 닿나요? 반올림하지 마세요.

        ```text
                files   sockets
        09:00   {files:raw}     {first:raw}
        11:00   {files:raw}     {second:raw}
        13:00   {files:raw}     30000
        ```
      en: |
        You counted what is open on a broker with a limit of 100,000 descriptors. At this rate, how many hours **after the last sample** does it reach the limit? Do not round.

        ```text
                files   sockets
        09:00   {files:raw}     {first:raw}
        11:00   {files:raw}     {second:raw}
        13:00   {files:raw}     30000
        ```
    answer: "(100000 - files - 30000) / growth"
    quantity: { of: time, unit: h }
    mistakes:
      - when: "70000 / growth"
        why: { ko: "파일도 같은 한도에 들어갑니다.", en: "Files count towards the same limit." }
      - when: "(100000 - files - 30000) / growth / 2"
        why: { ko: "측정 간격은 두 시간입니다.", en: "The samples are two hours apart." }
    accept:
      - { given: { growth: 1000, files: 20000 }, text: "50" }
      - { given: { growth: 5000, files: 40000 }, text: "6" }
    reject:
      - { given: { growth: 1000, files: 20000 }, text: "70" }
      - { given: { growth: 1000, files: 20000 }, text: "25" }
    solution:
      text: { ko: "파일과 소켓은 한도 하나를 함께 씁니다.", en: "Files and sockets share one limit." }
      steps:
        - say: { ko: "남은 디스크립터", en: "Descriptors left" }
          name: left
          value: "100000 - files - 30000"
        - say: { ko: "시간당 증가량으로 나누면", en: "Divided by the hourly growth" }
          value: left / growth
    source: https://kafka.apache.org/43/operations/hardware-and-os/#os

  - id: one-greedy-client
    kind: single-choice
    level: analyse
    objective: exhausted
    ask:
      ko: |
        디스크립터가 바닥나 가는 브로커의 연결을 상대 주소별로 셌습니다. 원인을 고칠 때까지 **다른 클라이언트는 계속 새로 접속할 수 있게** 하려면 무엇을 낮추어야 하나요?

        ```text
          41876 10.0.4.17
             38 10.0.4.21
             35 10.0.4.22
              6 10.0.1.12
        ```
      en: |
        A broker is running out of descriptors, and you counted its connections by peer. What should you lower so that **other clients can still connect** until the cause is fixed?

        ```text
          41876 10.0.4.17
             38 10.0.4.21
             35 10.0.4.22
              6 10.0.1.12
        ```
    choices:
      - text: "`max.connections.per.ip`"
        correct: true
        why:
          ko: "한도를 넘은 주소의 새 연결만 거절합니다."
          en: "Only the address that is over the cap has its new connections refused."
      - text: "`max.connections`"
        why:
          ko: "한 주소가 전체 한도를 채우면 모두가 기다립니다."
          en: "Once one address fills the total, everybody has to wait."
      - text: "`socket.listen.backlog.size`"
        why:
          ko: "수락을 기다리는 줄의 길이일 뿐, 맺어진 연결 수는 제한하지 않습니다."
          en: "That limits the queue of waiting connections, not the established ones."
      - text: "`queued.max.requests`"
        why:
          ko: "요청을 보내지 않는 연결도 디스크립터를 차지합니다."
          en: "A connection takes a descriptor even if it sends no requests."
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_max.connections.per.ip

  - id: created-but-unusable
    kind: single-choice
    level: analyse
    objective: exhausted
    ask:
      ko: |
        파티션이 60개인 토픽을 만들자 도구는 `Created topic many.`를 출력했고, 브로커는 아래 로그를 남겼습니다. 지금 상태는 어떤가요?

        ```text
        ERROR Encountered metadata publishing fault:
          Error applying topics delta in MetadataDelta up to 172
        java.nio.file.FileSystemException: /data/many-33: Too many open files
        ```
      en: |
        You created a topic with 60 partitions. The tool printed `Created topic many.`, and the broker logged this. What is the state now?

        ```text
        ERROR Encountered metadata publishing fault:
          Error applying topics delta in MetadataDelta up to 172
        java.nio.file.FileSystemException: /data/many-33: Too many open files
        ```
    choices:
      - text:
          ko: "토픽은 등록되었지만 브로커가 로그를 다 열지 못했습니다."
          en: "The topic is registered, but some of its logs failed to open."
        correct: true
        why:
          ko: "컨트롤러가 승인한 뒤에 브로커의 디스크립터가 바닥났습니다."
          en: "The broker ran out of descriptors after the controller had approved it."
      - text:
          ko: "토픽은 등록되었지만 디스크의 inode가 바닥났습니다."
          en: "The topic is registered, but the disk has run out of inodes."
        why:
          ko: "그때의 메시지는 `No space left on device`입니다."
          en: "The message for that is `No space left on device`."
      - text:
          ko: "브로커가 로그를 다 열지 못해 토픽 생성이 취소되었습니다."
          en: "The topic was rolled back, as the broker could not open all its logs."
        why:
          ko: "컨트롤러는 이미 기록한 토픽을 되돌리지 않습니다."
          en: "The controller does not take back a topic that it has recorded."
      - text:
          ko: "토픽이 브로커가 열 수 있는 파티션 수로 줄었습니다."
          en: "The topic was cut to the partitions that the broker could open."
        why: { ko: "파티션 수는 줄어들지 않습니다.", en: "The number of partitions never shrinks." }
    source: https://kafka.apache.org/43/operations/hardware-and-os/#os

  - id: sockets-starve-segments
    kind: true-false
    level: understand
    objective: exhausted
    ask:
      ko: "클라이언트가 닫지 않은 연결이 쌓이면, 디스크가 넉넉해도 브로커가 새 세그먼트를 만들지 못할 수 있습니다."
      en: "Connections that clients leave open can keep a broker from creating a new segment, even with plenty of disk space."
    answer: true
    why:
      "true":
        ko: "소켓과 파일은 같은 디스크립터 한도를 씁니다."
        en: "Sockets and files count towards the same descriptor limit."
      "false":
        ko: "소켓에 별도의 한도가 있는 것이 아닙니다. 파일을 열 번호가 남지 않습니다."
        en: "Sockets have no separate allowance. No descriptor is left for the file."
    source: https://kafka.apache.org/43/operations/hardware-and-os/#os
