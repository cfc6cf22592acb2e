# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "8.5"
questions:
  - id: exam-records-after-a-week
    kind: numeric
    level: apply
    objective: pause-or-remove
    given:
      first: { from: 100, to: 400, step: 100 }
      second: { from: 21, to: 39 }
      third: { from: 41, to: 59 }
      wiped: { pick: [1, 2] }
    ask:
      ko: |
        클러스터의 데이터는 Compose 파일에 선언한 이름 있는 볼륨에 있습니다. 날마다 `docker compose up --wait`로 시작해 토픽 `diary`에 레코드를 보내고(없으면 만듭니다), 표의 명령으로 마쳤습니다. 금요일에 다시 시작하면 토픽에 레코드가 **몇 건** 있나요?

        ```text
        DAY  SENT  COMMAND
        Mon  {first}   docker compose {=if(wiped = 1, 'down -v', 'stop')}
        Tue  {second}    docker compose {=if(wiped = 2, 'down -v', 'stop')}
        Wed  {third}    docker compose down --remove-orphans
        Thu  10    docker compose down
        ```
      en: |
        A cluster keeps its data in named volumes declared in its Compose file. Each day you run `docker compose up --wait`, send records to topic `diary` (creating it if needed) and finish with the command shown. **How many records** does the topic hold when you start it on Friday?

        ```text
        DAY  SENT  COMMAND
        Mon  {first}   docker compose {=if(wiped = 1, 'down -v', 'stop')}
        Tue  {second}    docker compose {=if(wiped = 2, 'down -v', 'stop')}
        Wed  {third}    docker compose down --remove-orphans
        Thu  10    docker compose down
        ```
    answer: "third + 10 + if(wiped = 1, second, 0)"
    quantity: { of: count, unit: record }
    mistakes:
      - when: "0"
        why:
          ko: "컨테이너를 지워도 이름 있는 볼륨은 남습니다."
          en: "Named volumes remain when containers are removed."
      - when: "10"
        why:
          ko: "`--remove-orphans`는 볼륨을 지우지 않습니다."
          en: "`--remove-orphans` does not remove volumes."
    solution:
      text:
        ko: "볼륨을 지우는 것은 `down -v`뿐입니다. 그다음 날부터 보낸 레코드를 더합니다."
        en: "Only `down -v` removes the volumes. Add the records sent from the following day on."
    accept:
      - { given: { first: 100, second: 21, third: 41, wiped: 1 }, text: "72" }
    reject:
      - { given: { first: 100, second: 21, third: 41, wiped: 1 }, text: "0" }
    source: https://docs.docker.com/reference/cli/docker/compose/down/

  - id: exam-what-is-left-of-two-projects
    kind: cloze
    level: apply
    objective: find-remains
    given:
      lab: { from: 5, to: 8 }
      dropped: { from: 1, to: 3 }
      other: { from: 2, to: 4 }
      orphans: { pick: [0, 1] }
    ask:
      ko: |
        서버에는 프로젝트 `lab`의 컨테이너 {lab}개와 프로젝트 `wiki`의 컨테이너 {other}개만 실행 중입니다. 컨테이너마다 이름 있는 볼륨이 하나씩 있습니다. `lab`의 파일에서 서비스 {dropped}개를 지운 뒤, 그 폴더에서 아래 명령을 실행했습니다.

        ```bash
        docker compose {=if(orphans = 1, 'down --remove-orphans', 'down')}
        ```
      en: |
        A server runs only {lab} containers of project `lab` and {other} of project `wiki`. Each container has one named volume. You delete {dropped} of the services from the file of `lab`, then run this in its directory.

        ```bash
        docker compose {=if(orphans = 1, 'down --remove-orphans', 'down')}
        ```
    text:
      ko: |
        - 서버에 남은 컨테이너 수: [[containers]]
        - 서버에 남은 이름 있는 볼륨 수: [[volumes]]
      en: |
        - Number of containers left on the server: [[containers]]
        - Number of named volumes left on the server: [[volumes]]
    blanks:
      containers:
        answer: "other + if(orphans = 1, 0, dropped)"
        why:
          ko: "파일에서 빠진 서비스는 `--remove-orphans`가 있어야 지워지고, 다른 프로젝트는 그대로입니다."
          en: "Services that are no longer in the file go only with `--remove-orphans`, and other projects are untouched."
      volumes:
        answer: "lab + other"
        why:
          ko: "`-v`가 없으면 볼륨은 지워지지 않습니다."
          en: "Without `-v`, no volume is removed."
    accept:
      - { given: { lab: 5, dropped: 1, other: 2, orphans: 0 }, containers: "3", volumes: "7" }
    reject:
      - { given: { lab: 5, dropped: 1, other: 2, orphans: 0 }, containers: "2", volumes: "2" }
    source: https://docs.docker.com/reference/cli/docker/compose/down/

  - id: exam-grace-periods
    kind: cloze
    level: apply
    objective: shut-down-order
    given:
      need: { from: 22, to: 38, step: 4 }
      short: { pick: [15, 20] }
      long: { from: 50, to: 90, step: 10 }
      first: { pick: [1, 2] }
    ask:
      ko: |
        세 브로커는 저마다 정상 종료에 {need}초가 걸립니다. 파일에서 종료에 관한 설정은 아래가 전부입니다. 나머지 노드가 실행 중일 때 `docker compose stop`으로 노드 하나를 멈추면, 그 프로세스는 약 **몇 초** 뒤에 끝나나요?

        ```yaml
        kafka-1:
          stop_grace_period: {=if(first = 1, short, long)}s
        kafka-2:
          stop_grace_period: {=if(first = 1, long, short)}s
        ```
      en: |
        Each of three brokers needs {need} seconds for a clean shutdown. These are the file's only settings about stopping. If you stop one node with `docker compose stop` while the others run, after about **how many seconds** does its process end?

        ```yaml
        kafka-1:
          stop_grace_period: {=if(first = 1, short, long)}s
        kafka-2:
          stop_grace_period: {=if(first = 1, long, short)}s
        ```
    text:
      ko: |
        - `kafka-1`을 멈출 때: [[one]]
        - `kafka-2`를 멈출 때: [[two]]
        - `kafka-3`을 멈출 때: [[three]]
      en: |
        - Stopping `kafka-1`: [[one]]
        - Stopping `kafka-2`: [[two]]
        - Stopping `kafka-3`: [[three]]
    blanks:
      one:
        answer: "if(first = 1, short, need)"
        why:
          ko: "정상 종료와 유예 시간 가운데 먼저 끝나는 쪽입니다."
          en: "It ends with the clean shutdown or the grace period, whichever is over first."
      two:
        answer: "if(first = 1, need, short)"
        why:
          ko: "유예 시간은 기다려 주는 최대 시간이며, 지나면 강제 종료됩니다."
          en: "The grace period is the longest that Docker waits before it kills the process."
      three:
        answer: "10"
        why:
          ko: "설정이 없으면 Docker의 기본 유예 시간 뒤에 강제 종료됩니다."
          en: "Without the setting, it is killed after Docker's default grace period."
    accept:
      - { given: { need: 22, short: 15, long: 50, first: 1 }, one: "15", two: "22", three: "10" }
    reject:
      - { given: { need: 22, short: 15, long: 50, first: 1 }, one: "15", two: "50", three: "22" }
    source: https://docs.docker.com/reference/compose-file/services/#stop_grace_period
