# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "6.4"
questions:
  - id: exam-delete-under-a-producer
    kind: cloze
    level: apply
    objective: delete-topics
    given:
      parts: { from: 5, to: 9 }
      standard: { from: 2, to: 4 }
      before: { from: 110, to: 190, step: 10 }
      after: { from: 11, to: 39 }
    ask:
      ko: |
        `--partitions {parts}`로 만든 토픽에 레코드가 {before}건 있습니다. 브로커는 파티션 수를 정하지 않은 토픽을 파티션 {standard}개로 만들며, 나머지 설정은 기본값입니다. 이 토픽의 삭제가 끝난 뒤, 예약된 스크립트가 같은 토픽 이름으로 콘솔 프로듀서를 켜서 {after}줄을 보냈습니다. 이제 이 토픽에 `kafka-get-offsets.sh`를 실행합니다.
      en: |
        A topic created with `--partitions {parts}` holds {before} records. The broker gives {standard} partitions to topics that specify none, and otherwise has default settings. After you have deleted the topic, a scheduled script starts a console producer with the same topic name and sends {after} lines. You now run `kafka-get-offsets.sh` for the topic.
    text:
      ko: |
        - 나오는 파티션 수: [[partitions]]
        - 끝 오프셋의 합: [[total]]
      en: |
        - Number of partitions listed: [[partitions]]
        - Sum of the end offsets: [[total]]
    blanks:
      partitions:
        answer: "standard"
        why:
          ko: "자동으로 생긴 토픽은 지운 토픽의 설정을 물려받지 않습니다."
          en: "An automatically created topic inherits nothing from the deleted one."
      total:
        answer: "after"
        why:
          ko: "새 토픽의 오프셋은 처음부터 다시 시작합니다."
          en: "The new topic's offsets start from scratch."
    accept:
      - { given: { parts: 5, standard: 2, before: 110, after: 11 }, partitions: "2", total: "11" }
    reject:
      - { given: { parts: 5, standard: 2, before: 110, after: 11 }, partitions: "5", total: "121" }
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_auto.create.topics.enable

  - id: exam-records-after-prune
    kind: numeric
    level: apply
    objective: leave-nothing
    given:
      first: { from: 110, to: 190, step: 10 }
      second: { from: 21, to: 29 }
      third: { from: 300, to: 600, step: 100 }
      state: { pick: [Up, Exited] }
    ask:
      ko: |
        서로 독립된 실습용 브로커들입니다. `VOLUME`은 레코드를 담은 이름 있는 볼륨이고, `-`는 레코드가 컨테이너 안에 있다는 뜻입니다. 옵션 없이 `docker system prune`을 실행한 뒤에도 서버에 **남아 있는 레코드**는 모두 몇 건인가요?

        ```text
        NAME  VOLUME    RECORDS  STATUS
        mon   -         {first}      {state}
        tue   tue-data  {second}       Exited
        wed   -         {third}      {=if(state = 'Up', 'Exited', 'Up')}
        thu   thu-data  50       Up
        ```
      en: |
        These are independent practice brokers. `VOLUME` is the named volume that holds the records; `-` means that they are inside the container. After `docker system prune` with no options, how many **records remain** on the server in total?

        ```text
        NAME  VOLUME    RECORDS  STATUS
        mon   -         {first}      {state}
        tue   tue-data  {second}       Exited
        wed   -         {third}      {=if(state = 'Up', 'Exited', 'Up')}
        thu   thu-data  50       Up
        ```
    answer: "second + 50 + if(state = 'Up', first, third)"
    quantity: { of: count, unit: record }
    mistakes:
      - when: "50 + if(state = 'Up', first, third)"
        why:
          ko: "이름 있는 볼륨은 컨테이너가 지워져도 남습니다."
          en: "A named volume outlives its container."
      - when: "first + second + third + 50"
        why:
          ko: "이 명령은 멈춘 컨테이너도 지웁니다."
          en: "This command also removes stopped containers."
    solution:
      text:
        ko: "멈춘 컨테이너는 그 안의 데이터와 함께 지워집니다. 실행 중인 컨테이너와 이름 있는 볼륨의 레코드는 남습니다."
        en: "Stopped containers are removed with the data inside them. Records in running containers and in named volumes remain."
    accept:
      - { given: { first: 110, second: 21, third: 300, state: Up }, text: "181" }
    reject:
      - { given: { first: 110, second: 21, third: 300, state: Up }, text: "160" }
    source: https://docs.docker.com/reference/cli/docker/system/prune/

  - id: exam-swap-the-volumes
    kind: cloze
    level: apply
    objective: remove-containers
    given:
      first: { from: 11, to: 19 }
      second: { from: 21, to: 39 }
      third: { from: 41, to: 59 }
      last: { pick: [red, blue] }
    ask:
      ko: |
        날마다 `kafka`라는 컨테이너를 새로 만들어 표의 볼륨에 데이터를 저장하고, 토픽 `memo`에 레코드를 보낸 뒤, 컨테이너를 멈추고 정리 명령을 실행했습니다. 볼륨은 처음에 비어 있었습니다. 목요일에 볼륨마다 브로커를 다시 띄우면 레코드가 몇 건 있나요?

        ```text
        DAY  SENT  CLEAN-UP                 VOLUME
        Mon  {first}    docker rm                red
        Tue  {second}    docker rm, docker rmi    blue
        Wed  {third}    docker rm                {last}
        ```
      en: |
        Each day you create a new container named `kafka` that stores its data in the volume shown, and send records to the topic `memo`. Then you stop it and run the clean-up commands. The volumes were empty at first. On Thursday you start a broker on each volume. How many records does it have?

        ```text
        DAY  SENT  CLEAN-UP                 VOLUME
        Mon  {first}    docker rm                red
        Tue  {second}    docker rm, docker rmi    blue
        Wed  {third}    docker rm                {last}
        ```
    text:
      ko: |
        - `red` 볼륨: [[red]]
        - `blue` 볼륨: [[blue]]
      en: |
        - Volume `red`: [[red]]
        - Volume `blue`: [[blue]]
    blanks:
      red:
        answer: "first + if(last = 'red', third, 0)"
        why:
          ko: "레코드는 컨테이너의 이름이 아니라 볼륨을 따라갑니다."
          en: "Records belong to the volume, not to the container's name."
      blue:
        answer: "second + if(last = 'blue', third, 0)"
        why:
          ko: "컨테이너나 이미지를 지워도 이름 있는 볼륨은 그대로입니다."
          en: "Removing a container or an image leaves a named volume alone."
    accept:
      - { given: { first: 11, second: 21, third: 41, last: red }, red: "52", blue: "21" }
    reject:
      - { given: { first: 11, second: 21, third: 41, last: red }, red: "41", blue: "0" }
    source: https://docs.docker.com/engine/storage/volumes/
