# yaml-language-server: $schema=../schemas/bank.schema.json
section: "6.4"
objectives:
  delete-topics:
    ko: "토픽을 지우고, 지운 토픽이 다시 나타나는 이유를 설명할 수 있다."
    en: "Can delete a topic, and explain why a deleted one may come back."
  stop-cleanly:
    ko: "프로듀서, 컨슈머, 브로커를 안전한 순서로 종료할 수 있다."
    en: "Can shut down producers, consumers and brokers in a safe order."
  remove-containers:
    ko: "컨테이너, 이미지, 볼륨 가운데 무엇을 지우면 무엇이 사라지는지 판단할 수 있다."
    en: "Can tell what is lost when a container, an image or a volume is removed."
  leave-nothing:
    ko: "실습 뒤에 남은 자원을 찾아 정리할 수 있다."
    en: "Can find and clean up the resources left over after a lab."
questions:
  - id: it-came-back
    kind: single-choice
    level: analyse
    objective: delete-topics
    ask:
      ko: |
        토픽 `temp`를 지웠는데 1분 뒤에 목록에 다시 있습니다. 파티션은 6개였는데 이제 1개입니다. 무슨 일이 있었을까요?
      en: |
        You delete the topic `temp`. A minute later it is listed again, with 1 partition instead of 6. What happened?
    choices:
      - text: { ko: "삭제가 절반만 끝나 파티션 하나가 남았습니다.", en: "The deletion did not finish, and one partition was left behind." }
        why: { ko: "토픽은 파티션째 모두 지워집니다.", en: "A topic is deleted together with all its partitions." }
      - text: { ko: "켜 둔 클라이언트가 새로 만들었습니다.", en: "A client that was still running recreated it." }
        correct: true
        why: { ko: "자동 생성이 켜져 있으면 이름을 쓰기만 해도 기본값으로 만들어집니다. 먼저 클라이언트를 끄세요.", en: "With automatic topic creation on, simply using the name creates the topic with default settings. Stop the clients first." }
      - text: { ko: "브로커가 휴지통에서 되살렸습니다.", en: "The broker restored it from its recycle bin." }
        why: { ko: "Kafka에는 휴지통이 없습니다. 지운 레코드는 복구되지 않습니다.", en: "Kafka has no recycle bin. Deleted records do not come back." }
      - text: { ko: "다른 브로커의 복제본이 토픽을 되돌려 놓았습니다.", en: "A replica on another broker brought it back." }
        why: { ko: "삭제는 모든 복제본에 적용됩니다.", en: "Deletion applies to all replicas." }
    source: https://kafka.apache.org/43/configuration/broker-configs/#brokerconfigs_auto.create.topics.enable

  - id: delete-one
    kind: command
    level: apply
    objective: delete-topics
    ask:
      ko: "실습에 쓴 토픽 `rehearsal`을 지우는 명령을 쓰세요. 브로커는 `localhost:9092`입니다."
      en: "Write the command that deletes the practice topic `rehearsal`. The broker is at `localhost:9092`."
    answers:
      - kafka-topics.sh --bootstrap-server localhost:9092 --delete --topic rehearsal
    optional: [ --if-exists, --command-config ]
    mistakes:
      - when: { has: [ --create ] }
        why:
          ko: "`--create`는 토픽을 만듭니다."
          en: "`--create` creates a topic."
      - when: { tool: kafka-delete-records.sh }
        why:
          ko: "`kafka-delete-records.sh`는 레코드만 지우고 토픽은 남깁니다."
          en: "`kafka-delete-records.sh` deletes records but keeps the topic."
    accept:
      - kafka-topics.sh --delete --topic rehearsal --if-exists --bootstrap-server localhost:9092
    reject:
      - kafka-topics.sh --bootstrap-server localhost:9092 --create --topic rehearsal
      - kafka-delete-records.sh --bootstrap-server localhost:9092 --offset-json-file all.json
    solution:
      text:
        ko: "`kafka-topics.sh`에 `--delete`와 `--topic rehearsal`을 줍니다. 확인을 묻지 않고 레코드까지 지우므로 실행하기 전에 이름을 다시 확인하세요."
        en: "Run `kafka-topics.sh` with `--delete` and `--topic rehearsal`. It deletes the records too and does not ask for confirmation, so check the name first."
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#adding-and-removing-topics

  - id: deleted-means-gone
    kind: true-false
    level: understand
    objective: delete-topics
    ask:
      ko: "토픽을 지운 뒤 같은 이름과 같은 파티션 수로 다시 만들면, 예전 레코드를 다시 읽을 수 있습니다."
      en: "If you delete a topic and recreate it with the same name and partition count, you can read its old records again."
    answer: false
    why:
      "true":
        ko: "이름만 같은 새 토픽입니다. 오프셋도 0부터 시작합니다."
        en: "It is a new topic that only shares the name. Its offsets begin at 0."
      "false":
        ko: "레코드는 토픽과 함께 지워집니다. 다시 만든 토픽은 비어 있습니다."
        en: "Records are deleted along with their topic. The recreated topic is empty."
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#adding-and-removing-topics

  - id: stop-or-kill
    kind: single-choice
    level: apply
    objective: stop-cleanly
    ask:
      ko: |
        실습을 마치고 브로커 컨테이너를 끄려고 합니다. 내일 이어서 할 것이고, 다시 켤 때 로그를 검사하느라 기다리고 싶지 않습니다. 무엇이 알맞은가요?
      en: |
        You have finished practising for the day and want to stop the broker's container. You will continue tomorrow and do not want to wait for a log check on startup. Which command should you use?
    choices:
      - text: "`docker kill kafka`"
        why: { ko: "바로 죽여서 로그를 제대로 닫지 못합니다. 다음에 켤 때 검사합니다.", en: "That kills the broker before it can close its logs, so they have to be checked at the next startup." }
      - text: "`docker stop kafka`"
        correct: true
        why: { ko: "정상 종료하라고 알리고 기다립니다. 데이터도 그대로 남습니다.", en: "That asks the broker to shut down cleanly and waits for it. The data is kept." }
      - text: "`docker rm -f kafka`"
        why: { ko: "컨테이너와 함께 레코드까지 지웁니다.", en: "That removes the container along with its records." }
      - text: "`docker pause kafka`"
        why: { ko: "메모리를 차지한 채 멈춰 있을 뿐입니다. 서버를 끄면 비정상 종료가 됩니다.", en: "That only freezes the container, which keeps holding its memory. Switching off the server then causes an unclean shutdown." }
    source: https://docs.docker.com/reference/cli/docker/container/stop/

  - id: tidy-order
    kind: ordering
    level: understand
    objective: stop-cleanly
    retired: true
    ask:
      ko: "실습을 끝내며 브로커를 **먼저** 멈췄더니 다른 프로그램들이 남았습니다. 그대로 두면 **먼저** 포기하는 것부터 놓으세요. 따로 적지 않은 설정은 기본값입니다."
      en: "At the end of a lab, you stop the broker **first**, while other programs are still running. Order the programs, starting with the one that gives up **soonest** if left alone. Unless stated otherwise, settings are at their defaults."
    items:
      - text: { ko: "`--timeout-ms 10000`을 붙인 콘솔 컨슈머", en: "A console consumer with `--timeout-ms 10000`" }
        why:
          ko: "10초 뒤입니다. 그동안 레코드가 오지 않으면 끝나는 옵션입니다."
          en: "It takes 10 seconds. This option makes the consumer exit when no record arrives for that long."
      - text: { ko: "방금 실행한 `kafka-topics.sh --list`", en: "A `kafka-topics.sh --list` that was just started" }
        why:
          ko: "1분 뒤입니다. 답할 브로커를 기다리다가 시간 초과로 실패합니다."
          en: "It takes 1 minute. It waits for a broker to respond until it times out."
      - text: { ko: "방금 보낸 레코드의 응답을 기다리는 Java 프로듀서", en: "A Java producer waiting for the acknowledgement of a record it has just sent" }
        why:
          ko: "2분 뒤입니다. `delivery.timeout.ms`가 지날 때까지 다시 보내 보고, 그다음 실패로 알립니다."
          en: "It takes 2 minutes. The producer retries until `delivery.timeout.ms` expires and then reports a failure."
      - text: { ko: "옵션 없이 켠 콘솔 컨슈머", en: "A console consumer with no extra options" }
        why:
          ko: "포기하지 않습니다. 브로커가 돌아오기를 끝없이 기다리므로 `Ctrl+C`로 종료해야 합니다. 그래서 클라이언트부터 종료합니다."
          en: "It never gives up. It waits for the broker until you press `Ctrl+C`, which is why you stop the clients first."
    source: https://kafka.apache.org/43/configuration/producer-configs/#producerconfigs_delivery.timeout.ms

  - id: stopped-still-takes-room
    kind: true-false
    level: recall
    objective: leave-nothing
    ask:
      ko: "`docker stop`으로 멈춘 컨테이너도 지우기 전까지는 디스크를 차지합니다."
      en: "A container stopped with `docker stop` continues to take up disk space until it is removed."
    answer: true
    why:
      "true":
        ko: "다시 켤 수 있도록 그 안의 파일이 그대로 남아 있습니다. 필요 없으면 `docker rm`으로 지우세요."
        en: "Its files are kept so that it can be started again. If you no longer need it, remove it with `docker rm`."
      "false":
        ko: "멈춰도 파일은 남습니다. `docker ps -a`로 멈춘 컨테이너까지 볼 수 있습니다."
        en: "It has stopped, but its files are still there. `docker ps -a` also lists stopped containers."
    source: https://docs.docker.com/reference/cli/docker/system/df/

  - id: name-in-use
    kind: single-choice
    level: analyse
    objective: remove-containers
    ask:
      ko: |
        어제 멈춘 브로커를 오늘 다시 띄우려는데 이렇게 나옵니다. **어제의 레코드를 이어서** 쓰려면 어떻게 해야 하나요?

        ```text
        $ docker run -d --name kafka \
          -p 9092:9092 apache/kafka:4.3.1
        Conflict. The container name "/kafka" is already in use by container "3f1c…".
        ```
      en: |
        You stopped a broker yesterday, and you get this error when you try to start it today. How do you continue **with yesterday's records**?

        ```text
        $ docker run -d --name kafka \
          -p 9092:9092 apache/kafka:4.3.1
        Conflict. The container name "/kafka" is already in use by container "3f1c…".
        ```
    choices:
      - text: { ko: "`docker rm kafka`로 지우고 같은 명령을 다시 실행합니다.", en: "Remove it with `docker rm kafka` and rerun the command." }
        why: { ko: "오류는 사라지지만 어제의 레코드도 사라집니다.", en: "The error goes away, but so do yesterday's records." }
      - text: { ko: "`docker rename kafka kafka2`로 이름을 바꾸고 같은 명령을 다시 실행합니다.", en: "Rename it with `docker rename kafka kafka2` and rerun the command." }
        why: { ko: "비어 있는 새 브로커가 뜹니다. 어제의 레코드는 `kafka2`에 남습니다.", en: "That starts a new, empty broker. Yesterday's records stay behind in `kafka2`." }
      - text: { ko: "`docker start kafka`로 있던 컨테이너를 켭니다.", en: "Start the old container with `docker start kafka`." }
        correct: true
        why: { ko: "`run`은 새로 만들고 `start`는 있던 것을 켭니다. 데이터도 그 안에 있습니다.", en: "`run` creates a new container, whereas `start` starts the existing one, with its data." }
      - text: { ko: "이미지를 새로 내려받습니다.", en: "Pull the image again." }
        why: { ko: "이미지에는 레코드가 없습니다. 이름도 여전히 겹칩니다.", en: "An image has no records, and the name would still be taken." }
    source: https://docs.docker.com/reference/cli/docker/container/start/

  - id: what-holds-records
    kind: multiple-choice
    level: analyse
    objective: remove-containers
    scoring: right-minus-wrong
    ask:
      ko: |
        볼륨을 연결해 띄운 브로커입니다. 레코드가 **사라지는** 일을 모두 고르세요.

        ```bash
        docker run -d --name kafka -p 9092:9092 \
          -v records:/var/lib/kafka/data \
          -e KAFKA_LOG_DIRS=/var/lib/kafka/data \
          … apache/kafka:4.3.1
        ```
      en: |
        This broker was started with a volume. Select all the actions that **delete** its records.

        ```bash
        docker run -d --name kafka -p 9092:9092 \
          -v records:/var/lib/kafka/data \
          -e KAFKA_LOG_DIRS=/var/lib/kafka/data \
          … apache/kafka:4.3.1
        ```
    choices:
      - text: { ko: "컨테이너를 지운 뒤 `docker volume rm records`", en: "Removing the container, then `docker volume rm records`" }
        correct: true
        why: { ko: "레코드는 볼륨에 있습니다.", en: "The records are in the volume." }
      - text: "`docker rm -f kafka`"
        why: { ko: "이름이 있는 볼륨은 컨테이너를 지워도 남습니다.", en: "A named volume outlives its container." }
      - text: "`docker restart kafka`"
        why: { ko: "다시 켤 뿐입니다.", en: "That only restarts it." }
      - text: "`docker rmi -f apache/kafka:4.3.1`"
        why: { ko: "이미지에는 레코드가 없습니다.", en: "There are no records in the image." }
    source: https://docs.docker.com/engine/storage/volumes/

  - id: find-leftovers
    kind: cloze
    level: understand
    objective: leave-nothing
    ask:
      ko: |
        실습을 끝낸 서버의 디스크 사용량입니다.

        ```text
        $ docker system df
        TYPE            TOTAL   ACTIVE   SIZE      RECLAIMABLE
        Images          3       1        1.9GB     1.4GB (73%)
        Containers      4       1        220MB     180MB (81%)
        Local Volumes   2       1        3.1GB     900MB (29%)
        ```
      en: |
        This is the disk usage of a server after a lab.

        ```text
        $ docker system df
        TYPE            TOTAL   ACTIVE   SIZE      RECLAIMABLE
        Images          3       1        1.9GB     1.4GB (73%)
        Containers      4       1        220MB     180MB (81%)
        Local Volumes   2       1        3.1GB     900MB (29%)
        ```
    text:
      ko: "멈춘 채 남은 컨테이너는 [[stopped]]개, 아무도 쓰지 않는 볼륨은 [[unused]]개입니다. 회수할 수 있는 공간은 [[most]]에 가장 많습니다."
      en: "The number of stopped containers is [[stopped]], and the number of unused volumes is [[unused]]. You can reclaim the most space from the [[most]]."
    blanks:
      stopped:
        answer: "3"
        why: { ko: "4개 가운데 1개만 실행 중입니다.", en: "Only 1 of the 4 is running." }
      unused:
        answer: "1"
        why: { ko: "2개 가운데 1개만 쓰입니다.", en: "Only 1 of the 2 is in use." }
      most:
        choices:
          - { ko: "이미지", en: "images" }
          - { ko: "컨테이너", en: "containers" }
          - { ko: "볼륨", en: "volumes" }
        answer: { ko: "이미지", en: "images" }
        why: { ko: "전체 크기는 볼륨이 크지만, 되찾을 수 있는 것은 이미지의 1.4 GB가 가장 많습니다.", en: "Volumes take up more space in total, but images have the most reclaimable space: 1.4 GB." }
    accept:
      - { stopped: "3", unused: "1", most: "이미지" }
    reject:
      - { stopped: "4", unused: "2", most: "볼륨" }
    source: https://docs.docker.com/reference/cli/docker/system/df/

  - id: prune-carefully
    kind: single-choice
    level: analyse
    objective: leave-nothing
    ask:
      ko: |
        디스크가 부족해 누군가 `docker system prune --volumes -a`를 실행하려고 합니다. 이 서버에는 **멈춰 둔** 브로커 컨테이너가 있고, 이름 없는 볼륨에 레코드가 있습니다. 무엇을 말해 주어야 하나요?
      en: |
        The disk is almost full, and someone is about to run `docker system prune --volumes -a`. The server has a **stopped** broker container whose records are in an anonymous volume. What do you tell them?
    choices:
      - text: { ko: "멈춰 둔 브로커와 레코드까지 지웁니다.", en: "It would wipe out the broker and all of its records." }
        correct: true
        why: { ko: "먼저 컨테이너를 켜거나, 지울 것만 골라 지우세요.", en: "Start the container first, or remove only what you mean to." }
      - text: { ko: "이미지만 지우므로 안심해도 됩니다.", en: "It only removes images, so it is perfectly safe." }
        why: { ko: "멈춘 컨테이너와 볼륨도 지웁니다.", en: "It removes stopped containers and volumes as well." }
      - text: { ko: "지운 것은 `docker restore`로 되돌릴 수 있습니다.", en: "Whatever it removes can be brought back with `docker restore`." }
        why: { ko: "그런 명령은 없습니다.", en: "There is no such command." }
      - text: { ko: "Kafka 컨테이너는 이름으로 알아보고 건너뜁니다.", en: "It recognises Kafka containers by name and leaves them alone." }
        why: { ko: "무엇이 들었는지 보지 않습니다.", en: "The command does not check what a container holds." }
    source: https://docs.docker.com/reference/cli/docker/system/prune/

  - id: words-of-removal
    kind: matching
    level: understand
    objective: remove-containers
    ask:
      ko: "브로커의 레코드는 이름 있는 볼륨에 있습니다. 정리하면서 실행한 명령이 성공했다면, 그 뒤에는 어떻게 되는지 고르세요. 같은 결과를 두 번 고르지 않습니다."
      en: "A broker keeps its records in a named volume. Match each clean-up command to the state it leaves behind when it succeeds. No answer is used twice."
    pairs:
      - left: "`docker rm`"
        right: { ko: "`docker run`으로 다시 띄워야 하지만 레코드는 있다", en: "You need `docker run` to get the broker back, but its records are kept" }
        why:
          ko: "컨테이너만 지웁니다. 볼륨은 남아 있어 새 컨테이너에 붙일 수 있습니다."
          en: "It removes the container only. The volume stays and can be attached to a new one."
      - left: "`docker rmi`"
        right: { ko: "다음에 띄울 때 먼저 내려받는다", en: "The next start has to download something first" }
        why:
          ko: "이미지를 지웁니다. 끝의 `i`는 image입니다."
          en: "It removes the image: the final `i` stands for image."
      - left: "`docker volume rm`"
        right: { ko: "레코드를 되찾을 수 없다", en: "The records are gone for good" }
        why:
          ko: "레코드가 있던 볼륨을 지웁니다."
          en: "It removes the volume that held the records."
    extra:
      - { ko: "`docker start`로 하던 일을 이어 간다", en: "`docker start` resumes where the broker left off" }
    source: https://docs.docker.com/reference/cli/docker/

  - id: forgotten-server
    kind: single-choice
    level: apply
    objective: leave-nothing
    ask:
      ko: "클라우드 서버에서 실습을 마치고 컨테이너를 모두 지웠습니다. 다음 달에도 요금이 나왔습니다. 가장 그럴듯한 이유는 무엇인가요?"
      en: "You finish a lab on a cloud server and remove all the containers. The next month, you are billed again. What is the most likely reason?"
    choices:
      - text: { ko: "토픽에 보낸 레코드마다 요금이 붙습니다.", en: "You are charged for every record sent to a topic." }
        why: { ko: "직접 띄운 Kafka는 레코드마다 요금을 받지 않습니다.", en: "Self-hosted Kafka has no per-record charge." }
      - text: { ko: "서버와 디스크가 아직 남아 있습니다.", en: "The server and its disk are still there." }
        correct: true
        why: { ko: "컨테이너가 없어도 서버와 볼륨은 시간마다 요금이 나옵니다. 쓰지 않으면 서버를 종료하세요.", en: "Even without containers, a server and its disk are billed by the hour. Terminate the server when you are done." }
      - text: { ko: "내려받은 이미지의 사용료가 나왔습니다.", en: "There is a fee for the image that you pulled." }
        why: { ko: "Apache Kafka 이미지는 무료입니다.", en: "The Apache Kafka image is free." }
      - text: { ko: "컨슈머 그룹이 지워지지 않고 계속 읽고 있습니다.", en: "A leftover consumer group is still reading." }
        why: { ko: "브로커가 없으면 읽을 것도 없습니다.", en: "Without a broker there is nothing to read." }
    source: https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/terminating-instances.html

  - id: ctrl-c
    kind: true-false
    level: recall
    objective: stop-cleanly
    retired: true
    ask:
      ko: "콘솔 컨슈머를 `Ctrl+C`로 종료해도 토픽의 레코드는 지워지지 않습니다."
      en: "Stopping a console consumer with `Ctrl+C` does not delete any records from the topic."
    answer: true
    why:
      "true":
        ko: "컨슈머는 읽기만 합니다. 종료하면 `Processed a total of … messages`라는 줄만 남깁니다."
        en: "A consumer only reads. On exit, it just prints `Processed a total of … messages`."
      "false":
        ko: "컨슈머를 어떻게 종료하든 토픽은 그대로입니다."
        en: "However you stop a consumer, the topic is unaffected."
    source: https://kafka.apache.org/43/getting-started/quickstart/#step-5-read-the-events

  - id: what-ctrl-c-ends
    kind: single-choice
    level: understand
    objective: stop-cleanly
    ask:
      ko: "브로커는 `docker run -d`로 실행 중입니다. 다른 터미널에서 `memo` 토픽을 읽던 콘솔 컨슈머를 `Ctrl+C`로 종료했습니다. 지금 상태는 어떤가요?"
      en: "A broker was started with `docker run -d`. In another terminal, you press `Ctrl+C` to stop a console consumer that was reading topic `memo`. What is the state now?"
    choices:
      - text:
          ko: "브로커도 레코드도 그대로입니다."
          en: "The broker is up, and the records are still there."
        correct: true
        why:
          ko: "컨슈머는 브로커와 별개의 프로그램입니다. 브로커는 `docker stop`으로 따로 끕니다."
          en: "The consumer is a separate program from the broker. The broker is stopped separately, with `docker stop`."
      - text:
          ko: "브로커는 실행 중이고, 읽은 레코드는 지워졌습니다."
          en: "The broker is up, and the records that were read are deleted."
        why:
          ko: "레코드는 읽거나 컨슈머를 종료한다고 지워지지 않습니다."
          en: "Neither reading records nor stopping a consumer deletes them."
      - text:
          ko: "브로커는 실행 중이고, 토픽은 지워졌습니다."
          en: "The broker is up, and the topic is deleted."
        why:
          ko: "토픽은 직접 지울 때까지 남습니다."
          en: "A topic stays until somebody deletes it."
      - text:
          ko: "마지막 클라이언트가 떠나 브로커도 멈췄습니다."
          en: "The broker has stopped because its last client disconnected."
        why:
          ko: "브로커는 클라이언트가 없어도 계속 실행됩니다."
          en: "A broker keeps running without clients."
    source: https://kafka.apache.org/43/getting-started/quickstart/
