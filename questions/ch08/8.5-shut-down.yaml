# yaml-language-server: $schema=../schemas/bank.schema.json
section: "8.5"
objectives:
  pause-or-remove:
    ko: "`stop`, `down`, `down -v`의 차이를 알고 데이터를 지키거나 지울 수 있다."
    en: "Knows the difference between `stop`, `down` and `down -v`, and can keep or delete the data."
  start-over:
    ko: "설정을 바꾼 클러스터를 깨끗하게 다시 시작할 수 있다."
    en: "Can start over cleanly after the cluster's settings have changed."
  shut-down-order:
    ko: "클러스터를 안전하게 끄는 방법과 그 이유를 설명할 수 있다."
    en: "Can shut a cluster down safely and say why."
  find-remains:
    ko: "정리한 뒤에 남은 것을 찾을 수 있다."
    en: "Can find what is left behind after cleaning up."
questions:
  - id: who-has-ended
    kind: short-text
    level: apply
    objective: find-remains
    ask:
      ko: |
        노드를 세 개 띄웠는데 하나가 보이지 않습니다. 스스로 종료된 노드까지 **이 폴더의 컨테이너를 모두** 보여 주는 Compose 명령을 쓰세요.

        ```text
        $ docker compose ps
        NAME          STATUS
        lab-kafka-1   Up 5 minutes
        lab-kafka-3   Up 5 minutes
        ```
      en: |
        You started three nodes, but one is not listed. Write the Compose command that lists **all the containers in this directory's project**, including those that have exited.

        ```text
        $ docker compose ps
        NAME          STATUS
        lab-kafka-1   Up 5 minutes
        lab-kafka-3   Up 5 minutes
        ```
    answers: [ docker compose ps -a ]
    mistakes:
      - when: [ docker compose ps ]
        why:
          ko: "실행 중인 컨테이너만 나옵니다. 종료된 것까지 보는 옵션이 필요합니다."
          en: "That lists only running containers. You need an option to include those that have exited."
      - when: [ docker ps -a, docker ps --all, docker container ls -a ]
        credit: 0.5
        why:
          ko: "종료된 컨테이너도 나오지만, 다른 프로젝트의 것까지 섞여 있습니다."
          en: "That includes exited containers, but mixes in the containers of all other projects."
      - when: [ docker compose ls, docker compose ls -a ]
        why:
          ko: "프로젝트의 목록입니다. 컨테이너는 하나씩 나오지 않습니다."
          en: "That lists projects, not their containers."
    accept: [ docker compose ps -a, "docker compose  ps --all" ]
    reject: [ docker compose ps, docker ps -a, docker compose ls ]
    solution:
      text:
        ko: "`docker compose ps`는 실행 중인 컨테이너만 보여 줍니다. `-a`(`--all`)를 붙이면 종료된 컨테이너도 종료 코드와 함께 나옵니다."
        en: "`docker compose ps` lists only running containers. With `-a` (`--all`) it also lists those that have exited, with their exit code."
    source: https://docs.docker.com/reference/cli/docker/compose/ps/

  - id: wipe-it
    kind: short-text
    level: apply
    objective: pause-or-remove
    ask:
      ko: "실습이 모두 끝났습니다. 컨테이너와 네트워크는 물론 **레코드가 든 볼륨까지** 한 번에 지우는 Compose 명령을 쓰세요."
      en: "You have finished the exercises. Write the single Compose command that removes the containers, the network and **the volumes that hold the records**."
    answers: [ docker compose down -v ]
    mistakes:
      - when: [ docker compose down ]
        why:
          ko: "볼륨은 남습니다. 디스크를 계속 차지하고, 다음에 옛 데이터가 나타납니다."
          en: "That keeps the volumes. They continue to use disk space, and the old data reappears next time."
      - when: [ docker compose stop, docker compose rm ]
        why:
          ko: "멈추거나 컨테이너만 지웁니다."
          en: "That only stops or removes the containers."
    accept: [ docker compose down -v, "docker compose  down --volumes", "docker compose down --remove-orphans -v" ]
    reject: [ docker compose down, docker compose stop, docker volume prune ]
    solution:
      text:
        ko: "`docker compose down`은 컨테이너와 네트워크를 지우지만 이름 있는 볼륨은 남깁니다. `-v`(`--volumes`)를 붙여야 레코드가 든 볼륨까지 지워지며, 되돌릴 수 없습니다."
        en: "`docker compose down` removes the containers and the network but keeps named volumes. `-v` (`--volumes`) also removes the volumes with the records, which cannot be undone."
    source: https://docs.docker.com/reference/cli/docker/compose/down/

  - id: without-the-internet
    kind: true-false
    level: recall
    objective: pause-or-remove
    ask:
      ko: "노트북에서 Kafka 노드 세 개를 내리며 볼륨까지 지웠습니다. 이 노트북을 인터넷이 없는 강의실로 가져가도 같은 세 노드를 다시 띄울 수 있습니다."
      en: "You took down three Kafka nodes on a laptop and removed their volumes. In a classroom with no internet access, you can start the same three nodes on this laptop again."
    answer: true
    why:
      "true":
        ko: "컨테이너, 네트워크, 볼륨은 지워졌지만 내려받은 이미지는 남아 있습니다. 토픽만 새로 만들면 됩니다."
        en: "The containers, network and volumes are gone, but the pulled images remain. You only have to recreate the topics."
      "false":
        ko: "볼륨까지 지우는 옵션도 이미지는 지우지 않습니다. 그래서 다시 내려받을 것이 없습니다."
        en: "The option that removes volumes does not remove images, so there is nothing to pull again."
    source: https://docs.docker.com/reference/cli/docker/compose/down/

  - id: changed-cluster-id
    kind: single-choice
    level: analyse
    objective: start-over
    ask:
      ko: |
        `CLUSTER_ID`를 새 값으로 바꾸고 다시 띄우니 세 노드가 모두 꺼집니다. 예전 레코드는 필요 없습니다. 어떻게 해야 하나요?

        ```text
        Invalid cluster.id in: /var/lib/kafka/data/meta.properties. Expected 5L6g3nShT-eMCtK--X86sw, but read c1VzdGVyVHdvVHdvVHdvMg
        ```
      en: |
        After you change `CLUSTER_ID`, all three nodes exit immediately on startup. You do not need the old records. What should you do?

        ```text
        Invalid cluster.id in: /var/lib/kafka/data/meta.properties. Expected 5L6g3nShT-eMCtK--X86sw, but read c1VzdGVyVHdvVHdvVHdvMg
        ```
    choices:
      - text: { ko: "노드를 하나씩 천천히 다시 켭니다.", en: "Restart the nodes slowly, one at a time." }
        why: { ko: "디스크의 ID가 그대로라 결과도 같습니다.", en: "The old ID is still on disk, so you get the same error." }
      - text: { ko: "옛 볼륨을 지우고 다시 띄웁니다.", en: "Remove the old volumes and start the nodes again." }
        correct: true
        why: { ko: "빈 볼륨은 새 ID로 포맷됩니다. 레코드가 필요했다면 ID를 되돌려야 합니다.", en: "Empty volumes are formatted with the new ID. If you needed the records, you would have to restore the old ID." }
      - text: { ko: "이미지를 지우고 다시 내려받습니다.", en: "Remove the Kafka image and pull it again." }
        why: { ko: "클러스터 ID는 이미지가 아니라 볼륨에 있습니다.", en: "The cluster ID is stored in the volumes, not in the image." }
      - text: { ko: "세 노드에 모두 새 노드 번호를 줍니다.", en: "Give all three nodes new node IDs." }
        why: { ko: "문제는 노드 번호가 아닙니다. 번호까지 어긋나게 됩니다.", en: "The node IDs are not the problem. Changing them would add a second mismatch." }
    source: https://kafka.apache.org/43/operations/kraft/#provisioning-nodes

  - id: new-names-first
    kind: single-choice
    level: analyse
    objective: start-over
    ask:
      ko: |
        처음부터 다시 시작하려고 먼저 `compose.yaml`에서 볼륨 이름을 바꾸고, 그다음 볼륨까지 지우는 옵션으로 클러스터를 내렸습니다. 그런데 디스크가 거의 비지 않았습니다. 왜일까요?

        ```diff
         volumes:
        -  data-1:
        +  disk-1:
        ```
      en: |
        To start over, someone first renamed the volumes in `compose.yaml`, then took the cluster down with the option that removes volumes. Almost no disk space was freed. Why?

        ```diff
         volumes:
        -  data-1:
        +  disk-1:
        ```
    choices:
      - text: { ko: "지금 파일에 적힌 볼륨만 지웁니다.", en: "Only volumes currently named in the file are removed." }
        correct: true
        why:
          ko: "옛 이름은 파일에 없으므로 그대로 남습니다. 파일을 고치기 전에 볼륨을 지워야 했습니다."
          en: "The old names are no longer in the file, so those volumes remain. They should have been removed before the file was edited."
      - text: { ko: "이름을 바꾸면 옛 볼륨의 데이터가 새 볼륨으로 옮겨집니다.", en: "Renaming a volume moves its data from the old volume to the new one." }
        why:
          ko: "옮겨지지 않습니다. 이름이 다르면 서로 다른 볼륨입니다."
          en: "Nothing is moved. A different name means a different volume."
      - text: { ko: "데이터가 없는 볼륨만 지웁니다.", en: "Only empty volumes are removed." }
        why:
          ko: "Docker는 볼륨 안에 무엇이 있는지 보지 않습니다."
          en: "Docker does not look at what is in a volume."
      - text: { ko: "이름을 붙이지 않은 볼륨만 지웁니다.", en: "Only anonymous (unnamed) volumes are removed." }
        why:
          ko: "`docker volume prune`이 그렇습니다. 이 옵션은 파일에 이름을 적은 볼륨도 지웁니다."
          en: "That is how `docker volume prune` works. This option also removes volumes that are named in the file."
    source: https://docs.docker.com/reference/cli/docker/compose/down/

  - id: clean-restart
    kind: ordering
    level: apply
    objective: start-over
    retired: true
    ask:
      ko: "클러스터마다 직접 만든 토픽이 3개 있습니다. 데이터는 `compose.yaml`에 이름을 적은 볼륨에 저장합니다. 다음을 차례로 한 뒤에 직접 만든 토픽이 **적은** 것부터 놓으세요. 명령 앞의 `docker compose`는 생략했습니다."
      en: "Each cluster has 3 user-created topics. Data is stored in named volumes declared in `compose.yaml`. Order these sequences by the number of user-created topics left afterwards, **fewest** first. The `docker compose` prefix is omitted."
    items:
      - text: { ko: "`down -v`, `up -d`, 토픽 1개 만들기", en: "`down -v`, `up -d`, create 1 topic" }
        why:
          ko: "1개입니다. `-v`가 볼륨까지 지워 빈 클러스터로 다시 시작했습니다."
          en: "That leaves 1. `-v` also removed the volumes, so the cluster started empty."
      - text: { ko: "토픽 1개 지우기, `stop`, `start`", en: "delete 1 topic, `stop`, `start`" }
        why:
          ko: "2개입니다. 컨테이너를 멈췄다 켜도 토픽은 그대로입니다."
          en: "That leaves 2. Stopping and starting containers does not affect topics."
      - text: "`down`, `up -d`"
        why:
          ko: "3개입니다. `down`만으로는 컨테이너가 사라질 뿐, 볼륨의 토픽은 돌아옵니다."
          en: "That leaves 3. On its own, `down` removes the containers, but the topics are still in the volumes."
      - text: { ko: "`down`, `up -d`, 토픽 1개 만들기", en: "`down`, `up -d`, create 1 topic" }
        why:
          ko: "4개입니다. 옛 토픽 3개에 1개가 더해집니다."
          en: "That leaves 4: the 3 old topics and 1 new one."
    source: https://docs.docker.com/reference/cli/docker/compose/down/

  - id: ten-seconds
    kind: single-choice
    level: analyse
    objective: shut-down-order
    ask:
      ko: |
        파티션이 아주 많은 브로커를 멈추면 늘 10초 만에 이렇게 종료되고, 다음 시작이 오래 걸립니다. 무엇을 바꾸면 좋을까요?

        ```text
        kafka-1   Exited (137)
        ```
      en: |
        A broker with a very large number of partitions always exits like this ten seconds after you stop it, and its next startup is slow. What should you change?

        ```text
        kafka-1   Exited (137)
        ```
    choices:
      - text: { ko: "멈출 때 기다려 주는 시간을 늘립니다.", en: "Give it more time to shut down." }
        correct: true
        why: { ko: "Docker는 기본으로 10초를 기다린 뒤 강제로 종료합니다. `stop_grace_period`를 늘리면 로그를 닫을 수 있습니다.", en: "By default, Docker waits 10 seconds and then kills the container. With a longer `stop_grace_period`, the broker has time to close its logs." }
      - text: { ko: "메모리를 두 배로 늘립니다.", en: "Double its memory." }
        why: { ko: "137은 강제로 종료되었다는 뜻입니다. 멈추라고 한 지 10초 뒤라면 메모리 때문이 아닙니다.", en: "137 means the process was killed. When that happens ten seconds after a stop request, memory is not the cause." }
      - text: { ko: "브로커를 `docker kill`로 종료합니다.", en: "Stop it with `docker kill` instead." }
        why: { ko: "강제로 종료하는 것을 더 빨리 할 뿐입니다.", en: "That only kills it sooner." }
      - text: { ko: "파티션의 복제 계수를 1로 줄입니다.", en: "Lower the replication factor to 1." }
        why: { ko: "레코드를 지킬 복제본이 사라집니다.", en: "That leaves no extra replicas to protect the records." }
    source: https://docs.docker.com/reference/compose-file/services/#stop_grace_period

  - id: stop-takes-all
    kind: true-false
    level: understand
    objective: shut-down-order
    ask:
      ko: "`docker compose stop`으로 세 노드를 한꺼번에 멈췄다가 한 시간 뒤 `docker compose start`로 켜면, 성공한 레코드가 모두 남아 있습니다. (보존 기간은 7일)"
      en: "If you stop all three nodes at once with `docker compose stop` and run `docker compose start` an hour later, every acknowledged record is still there. (Retention is 7 days.)"
    answer: true
    why:
      "true":
        ko: "정상 종료하면서 로그를 디스크에 플러시하고 닫습니다. 그동안 서비스만 쉴 뿐입니다."
        en: "A clean shutdown flushes the logs to disk and closes them. The service is simply unavailable in the meantime."
      "false":
        ko: "꺼져 있는 동안 읽고 쓸 수 없을 뿐, 레코드는 볼륨에 있습니다."
        en: "Nothing can be read or written while the nodes are stopped, but the records remain in the volumes."
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#graceful-shutdown

  - id: orphans
    kind: single-choice
    level: apply
    objective: find-remains
    ask:
      ko: |
        구성 파일에서 `kafka-4`를 빼고 다시 띄웠더니 이런 경고가 나옵니다. `kafka-4`는 아직 돌고 있습니다. 무엇을 붙여 실행하면 함께 정리되나요?

        ```text
        WARN Found orphan containers ([lab-kafka-4-1]) for this project.
        ```
      en: |
        You removed `kafka-4` from the file, and the next start prints this warning. `kafka-4` is still running. Which option removes it?

        ```text
        WARN Found orphan containers ([lab-kafka-4-1]) for this project.
        ```
    choices:
      - text: "`--force-recreate`"
        why: { ko: "파일에 있는 컨테이너를 다시 만듭니다.", en: "That recreates the containers that are in the file." }
      - text: "`--remove-orphans`"
        correct: true
        why: { ko: "파일에 없는 이 프로젝트의 컨테이너를 지웁니다.", en: "It removes this project's containers that are no longer defined in the file." }
      - text: "`--no-deps`"
        why: { ko: "의존하는 서비스를 함께 띄우지 않는 옵션입니다.", en: "That skips starting the services that a service depends on." }
      - text: "`--abort-on-container-exit`"
        why: { ko: "하나가 꺼지면 모두 멈추는 옵션입니다.", en: "That stops all containers as soon as one exits." }
    source: https://docs.docker.com/reference/cli/docker/compose/up/

  - id: volumes-left
    kind: cloze
    level: understand
    objective: find-remains
    ask:
      ko: |
        컨테이너를 모두 지운 뒤의 볼륨 목록입니다. 실습은 `lab` 프로젝트였습니다.

        ```text
        DRIVER    VOLUME NAME
        local     blog_db
        local     lab_data-1
        local     lab_data-2
        local     lab_data-3
        ```
      en: |
        These volumes remain after all containers have been removed. Your exercise used the project name `lab`.

        ```text
        DRIVER    VOLUME NAME
        local     blog_db
        local     lab_data-1
        local     lab_data-2
        local     lab_data-3
        ```
    text:
      ko: "실습이 남긴 볼륨은 [[count]]개입니다. 목록을 한꺼번에 비우면 안 되는 이유는 [[other]]가 다른 일에 쓰이기 때문입니다."
      en: "The exercise left [[count]] volumes behind. You should not remove everything in the list, because [[other]] belongs to something else."
    blanks:
      count:
        answer: "3"
        why: { ko: "이름이 프로젝트 이름으로 시작합니다.", en: "Their names begin with the project name." }
      other:
        answers: [ blog_db ]
        why: { ko: "다른 프로젝트의 데이터베이스입니다.", en: "It is another project's database." }
    accept:
      - { count: "3", other: blog_db }
    reject:
      - { count: "4", other: lab_data-1 }
    source: https://docs.docker.com/reference/cli/docker/volume/ls/

  - id: down-needs-the-file
    kind: true-false
    level: apply
    objective: find-remains
    ask:
      ko: "구성 파일과 상관없는 폴더로 옮겨 가서 `docker compose down`을 실행해도, 실행 중인 Kafka 노드를 찾아 모두 정리해 줍니다."
      en: "Even if you run it in an unrelated directory, `docker compose down` finds the running Kafka nodes and removes them."
    answer: false
    why:
      "true":
        ko: "지금 폴더나 그 상위 폴더에 있는 구성 파일만 봅니다. 파일이 없으면 오류가 나고, 다른 파일이 있으면 엉뚱한 것을 지웁니다."
        en: "Compose uses the file in the current directory or a parent directory. If there is none, the command fails; if it finds a different one, it removes the wrong containers."
      "false":
        ko: "구성 파일이 있는 폴더에서 실행하거나 `-f`로 파일을 알려 주어야 합니다."
        en: "Run it in the directory that contains the file, or specify the file with `-f`."
    source: https://docs.docker.com/reference/cli/docker/compose/

  - id: how-much-is-freed
    kind: numeric
    level: apply
    objective: pause-or-remove
    given:
      data: { pick: [6, 9, 12] }
    ask:
      ko: |
        프로듀서가 레코드를 모두 {data} GB 보냈고, 세 노드가 복제 계수 3으로 보관합니다. 이미지는 0.4 GB이고 세 노드가 함께 씁니다. 볼륨까지 지우면 디스크가 약 몇 GB 비나요? (이미지는 지우지 않습니다.)
      en: |
        Producers have sent {data} GB of records, which three nodes store with a replication factor of 3. The nodes share one 0.4 GB image. Roughly how many GB are freed if you also remove the volumes? (The image is kept.)
    answer: data * 3
    unit: GB
    mistakes:
      - when: data
        why:
          ko: "세 노드가 같은 컴퓨터에 저마다 한 벌씩 저장했습니다."
          en: "Each of the three nodes stores a copy on the same machine."
      - when: data * 3 + 0.4
        why:
          ko: "이미지는 남습니다."
          en: "The image is not removed."
    accept:
      - { given: { data: 6 }, text: "18 GB" }
    reject:
      - { given: { data: 6 }, text: "6" }
    solution:
      text:
        ko: "세 노드의 볼륨마다 모든 레코드의 복제본이 있습니다. 이미지는 남으므로 더하지 않습니다."
        en: "Each of the three volumes holds a replica of every record. The image is kept, so it does not count."
      steps:
        - say: { ko: "레코드 × 복제 계수", en: "Records × replication factor" }
          value: data * 3
          unit: GB
    source: https://kafka.apache.org/43/design/design/#replication

  - id: keep-for-tomorrow
    kind: single-choice
    level: apply
    objective: pause-or-remove
    retired: true
    ask:
      ko: "세 노드로 실습하던 컴퓨터를 끄고 내일 이어서 하려고 합니다. **컨테이너와 네트워크는 지우고 레코드는 남기려고** 합니다. 볼륨에는 이름이 있습니다. 무엇이 알맞은가요?"
      en: "You want to shut down your computer and continue with your three nodes tomorrow. **You want to remove the containers and the network but keep the records.** The data is in named volumes. Which command should you use?"
    choices:
      - text: "`docker compose down`"
        correct: true
        why: { ko: "컨테이너와 네트워크만 지우고 볼륨은 남깁니다. 내일 다시 띄우면 이어집니다.", en: "It removes the containers and the network but keeps the volumes. When you start the cluster tomorrow, it picks up where it left off." }
      - text: "`docker compose down --rmi all --volumes`"
        why: { ko: "볼륨과 함께 레코드까지 지웁니다.", en: "That deletes the volumes, and the records with them." }
      - text: "`docker compose kill`"
        why: { ko: "컨테이너와 네트워크가 남습니다. 로그도 닫지 못한 채 끝나 내일 시작이 느려집니다.", en: "That leaves the containers and the network in place. It also kills the nodes before they close their logs, so tomorrow's startup is slow." }
      - text: "`docker compose rm --force --stop --volumes`"
        why: { ko: "컨테이너를 멈춰 지우면서 이름 없는 볼륨도 지웁니다. 네트워크는 남습니다.", en: "That stops and removes the containers and their anonymous volumes, but leaves the network behind." }
    source: https://docs.docker.com/reference/cli/docker/compose/down/

  - id: what-each-leaves
    kind: matching
    level: recall
    objective: pause-or-remove
    retired: true
    ask:
      ko: "명령을 실행한 뒤에 **남는 것**을 고르세요. 이미지는 어느 명령에서나 남습니다."
      en: "Match each command to what **remains** after you run it. The images remain in every case."
    pairs:
      - left: "`docker compose stop`"
        right: { ko: "컨테이너, 네트워크, 볼륨", en: "containers, network and volumes" }
        why: { ko: "멈추기만 합니다.", en: "It only stops the containers." }
      - left: "`docker compose down`"
        right: { ko: "볼륨", en: "volumes" }
        why: { ko: "컨테이너와 네트워크를 지웁니다.", en: "Containers and the network are removed." }
      - left: { ko: "볼륨까지 지우는 옵션을 붙인 `down`", en: "`down` with the option that removes volumes" }
        right: { ko: "이미지 말고는 없음", en: "nothing but the images" }
        why: { ko: "이미지는 따로 지워야 합니다.", en: "Images have to be removed separately." }
    extra:
      - { ko: "컨테이너와 볼륨", en: "containers and volumes" }
    source: https://docs.docker.com/reference/cli/docker/compose/

  - id: old-topics-appear
    kind: single-choice
    level: analyse
    objective: start-over
    retired: true
    ask:
      ko: "새 반의 실습을 위해 `docker compose down` 뒤에 다시 띄웠는데, 지난 반의 토픽이 그대로 있습니다. 왜일까요?"
      en: "Before a new class, you ran `docker compose down` and started the cluster again, but the previous class's topics are still there. Why?"
    choices:
      - text: { ko: "토픽이 이미지 안에 저장되어 있습니다.", en: "Topics are stored in the image." }
        why: { ko: "이미지는 바뀌지 않습니다.", en: "An image never changes." }
      - text: { ko: "토픽은 볼륨에 있고, 볼륨은 지우지 않았습니다.", en: "They are in the volumes, which were not removed." }
        correct: true
        why: { ko: "처음부터 시작하려면 볼륨까지 지워야 합니다.", en: "To start over, you must remove the volumes as well." }
      - text: { ko: "지난 반의 컨슈머가 아직 접속해 있습니다.", en: "Consumers from the previous class are still connected." }
        why: { ko: "컨슈머가 있어도 지운 데이터는 돌아오지 않습니다.", en: "Consumers cannot bring deleted data back." }
      - text: { ko: "컨트롤러가 인터넷에서 백업을 내려받았습니다.", en: "The controller downloaded a backup from the internet." }
        why: { ko: "그런 기능은 없습니다.", en: "Kafka has no such feature." }
    source: https://docs.docker.com/engine/storage/volumes/

  - id: old-topics-are-back
    kind: single-choice
    level: apply
    objective: start-over
    ask:
      ko: |
        처음부터 다시 실습하려고 이렇게 했는데 어제 만든 토픽이 그대로 있습니다. 데이터는 `compose.yaml`의 이름 있는 볼륨에 저장됩니다. 왜 남아 있나요?

        ```bash
        docker compose down
        docker compose up -d
        ```
      en: |
        You ran these commands to start the exercise from scratch, but yesterday's topics are still there. Data is stored in named volumes declared in `compose.yaml`. Why did the topics survive?

        ```bash
        docker compose down
        docker compose up -d
        ```
    choices:
      - text:
          ko: "새 컨테이너에 예전 볼륨이 연결되었습니다."
          en: "The new containers mounted the old volumes."
        correct: true
        why:
          ko: "`down`은 컨테이너와 네트워크만 지웁니다. 토픽과 레코드가 든 볼륨은 따로 지우라고 해야 지워집니다."
          en: "`down` removes only the containers and the network. The volumes that hold topics and records are removed only if you explicitly ask for it."
      - text:
          ko: "예전 컨테이너가 멈췄다가 다시 시작되었습니다."
          en: "The old containers were stopped and started again."
        why:
          ko: "그것은 `stop`과 `start`입니다. `down`은 컨테이너를 지웁니다."
          en: "That is what `stop` and `start` do. `down` removes the containers."
      - text:
          ko: "토픽이 내려받은 이미지 안에 저장되었습니다."
          en: "The topics were saved into the downloaded image."
        why:
          ko: "컨테이너를 실행해도 이미지는 바뀌지 않습니다."
          en: "Running a container never changes its image."
      - text:
          ko: "Compose가 토픽 목록을 파일에 적어 두었습니다."
          en: "Compose wrote the list of topics into its file."
        why:
          ko: "Compose는 Kafka의 토픽을 알지 못합니다."
          en: "Compose knows nothing about Kafka topics."
    source: https://docs.docker.com/reference/cli/docker/compose/down/
