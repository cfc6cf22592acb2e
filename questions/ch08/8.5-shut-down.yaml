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
      - text: { ko: "노드를 하나씩 천천히 다시 켭니다.", en: "Restart the nodes slowly, one at a time, until they agree." }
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
        처음부터 다시 시작하려고 먼저 `compose.yaml`에서 볼륨 이름을 바꾸고, 그다음 볼륨까지 지우는 옵션으로 클러스터를 내렸습니다. 그런데 디스크 공간이 거의 늘지 않았습니다. 왜일까요?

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
    kind: cloze
    level: analyse
    objective: shut-down-order
    given:
      a: { from: 3, to: 39, step: 2 }
      b: { from: 3, to: 39, step: 2 }
      c: { from: 3, to: 39, step: 2 }
      grace: { pick: [20, 30] }
      set: { from: 0, to: 1 }
      limit: { compute: "if(set = 1, grace, 10)" }
    require: [ "a != b and a != c and b != c", "max(a, max(b, c)) > limit + 1" ]
    ask:
      ko: |
        파티션이 많은 클러스터를 `docker compose stop`으로 멈춥니다. 정상 종료에 필요한 시간은 노드별로 {a}초, {b}초, {c}초이고, 세 서비스 모두 다음과 같이 설정되어 있습니다.

        ```yaml
        image: apache/kafka:4.3.1
        {=if(set = 1, '', '# '):raw}stop_grace_period: {grace:raw}s
        ```
      en: |
        You stop a cluster with many partitions using `docker compose stop`. Its nodes need {a}, {b} and {c} seconds to shut down cleanly, and all three services are set up like this.

        ```yaml
        image: apache/kafka:4.3.1
        {=if(set = 1, '', '# '):raw}stop_grace_period: {grace:raw}s
        ```
    text:
      ko: "정상 종료를 마치기 전에 강제 종료되는 노드는 [[killed]]개입니다. 가장 오래 걸리는 노드는 종료 시간이 [[short]]초 부족합니다."
      en: "The number of nodes that are killed before they finish is [[killed]]. The slowest one is [[short]] seconds short."
    blanks:
      killed:
        answer: "if(a > limit, 1, 0) + if(b > limit, 1, 0) + if(c > limit, 1, 0)"
        why:
          ko: "Docker는 `stop_grace_period`만큼 기다린 뒤 강제 종료합니다. 설정하지 않았거나 주석이면 10초입니다."
          en: "Docker waits for `stop_grace_period` and then kills. If that is missing or a comment, it waits 10 seconds."
      short:
        answer: "max(a, max(b, c)) - limit"
        why:
          ko: "가장 긴 종료 시간에서 Docker가 실제로 기다리는 시간을 뺍니다."
          en: "Subtract the time that Docker really waits from the longest shutdown."
    accept:
      - { given: { a: 35, b: 15, c: 5, grace: 30, set: 0 }, killed: "2", short: "25" }
    reject:
      - { given: { a: 35, b: 15, c: 5, grace: 30, set: 0 }, killed: "3", short: "26" }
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
        ko: "정상 종료하면서 로그를 디스크에 플러시하고 닫습니다. 그동안 서비스가 중단될 뿐입니다."
        en: "A clean shutdown flushes the logs to disk and closes them. The service is simply unavailable in the meantime."
      "false":
        ko: "꺼져 있는 동안 읽고 쓸 수 없을 뿐, 레코드는 볼륨에 있습니다."
        en: "Nothing can be read or written while the nodes are stopped, but the records remain in the volumes."
    source: https://kafka.apache.org/43/operations/basic-kafka-operations/#graceful-shutdown

  - id: orphans
    kind: numeric
    level: apply
    objective: find-remains
    given:
      nodes: { from: 6, to: 8 }
      dropped: { from: 2, to: 3 }
      others: { from: 2, to: 9 }
      flag: { from: 0, to: 1 }
    ask:
      ko: |
        한 서버에서 `lab` 프로젝트의 컨테이너 {nodes}개와 `blog` 프로젝트의 컨테이너 {others}개가 실행 중입니다. `lab`의 Compose 파일에서 서비스 {dropped}개를 지운 뒤, 그 디렉터리에서 다음 명령을 실행했습니다. 서버에 남는 컨테이너는 모두 몇 개일까요?

        ```bash
        docker compose down{=if(flag = 1, ' --remove-orphans', ''):raw}
        ```
      en: |
        A server runs {nodes} containers of the project `lab` and {others} of the project `blog`. You delete {dropped} services from the Compose file of `lab` and run this in its directory. How many containers are left on the server?

        ```bash
        docker compose down{=if(flag = 1, ' --remove-orphans', ''):raw}
        ```
    answer: "if(flag = 1, others, others + dropped)"
    quantity: { of: count, unit: container }
    mistakes:
      - when: "if(flag = 1, others + dropped, others)"
        why:
          ko: "파일에서 지운 서비스의 컨테이너가 삭제되는지는 명령의 옵션에 따라 달라집니다."
          en: "Whether containers of deleted services are removed depends on the options of the command."
      - when: "if(flag = 1, 0, dropped)"
        why:
          ko: "다른 프로젝트의 컨테이너는 삭제되지 않습니다."
          en: "The containers of another project are not removed."
    accept:
      - { given: { nodes: 8, dropped: 2, others: 5, flag: 0 }, text: "7" }
    reject:
      - { given: { nodes: 8, dropped: 2, others: 5, flag: 0 }, text: "5" }
    solution:
      text:
        ko: "Compose는 현재 파일에 있는 서비스만 정리합니다. 파일에서 지운 서비스의 컨테이너는 `--remove-orphans`를 붙여야 삭제되고, 다른 프로젝트는 영향을 받지 않습니다."
        en: "Compose cleans up what is in the current file. Containers of services deleted from it go only with `--remove-orphans`, and other projects are not touched."
      steps:
        - { say: { ko: "결과", en: "Result" }, value: "if(flag = 1, others, others + dropped)" }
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
    quantity: data-size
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
    kind: numeric
    level: apply
    objective: start-over
    given:
      one: { from: 0, to: 2 }
      two: { from: 0, to: 2 }
      first: { from: 2, to: 9 }
      second: { from: 2, to: 9 }
      third: { from: 2, to: 9 }
      op1: { compute: "if(one = 0, 'stop', if(one = 1, 'down', 'down --volumes'))" }
      op2: { compute: "if(two = 0, 'stop', if(two = 1, 'down', 'down --volumes'))" }
    require: [ "one != two" ]
    ask:
      ko: |
        `compose.yaml`에 선언한 이름 있는 볼륨에 데이터를 저장하는 새 클러스터로 사흘 동안 실습합니다. 아침마다 클러스터를 시작하고, 토픽 이름은 매번 다르게 짓습니다. 수요일 실습이 끝났을 때 직접 만든 토픽은 몇 개 남아 있을까요?

        | 요일 | 만든 토픽 수 | 마칠 때 실행한 Compose 명령 |
        |---|---|---|
        | 월 | {first:raw} | `{op1}` |
        | 화 | {second:raw} | `{op2}` |
        | 수 | {third:raw} | – |
      en: |
        You practise for three days on a new cluster whose data is in named volumes declared in `compose.yaml`. You start it each morning and never reuse a topic name. How many of your topics exist at the end of Wednesday?

        | Day | Topics created | Compose command at the end |
        |---|---|---|
        | Monday | {first:raw} | `{op1}` |
        | Tuesday | {second:raw} | `{op2}` |
        | Wednesday | {third:raw} | – |
    answer: "if(two = 2, third, if(one = 2, second + third, first + second + third))"
    quantity: { of: count, unit: topic }
    mistakes:
      - when: "first + second + third"
        why:
          ko: "볼륨을 삭제하면 그때까지 만든 토픽도 모두 사라집니다."
          en: "Removing the volumes removes every topic created until then."
      - when: "if(two = 0, second + third, third)"
        why:
          ko: "`down`만 실행하면 볼륨이 남아, 새 컨테이너가 예전 볼륨을 다시 마운트합니다."
          en: "`down` alone keeps the volumes, and the new containers mount them again."
    accept:
      - { given: { one: 2, two: 0, first: 5, second: 4, third: 5 }, text: "9" }
    reject:
      - { given: { one: 2, two: 0, first: 5, second: 4, third: 5 }, text: "14" }
    solution:
      text:
        ko: "토픽은 볼륨에 저장됩니다. `stop`과 `down`은 볼륨을 남기고, `--volumes`(`-v`)를 붙였을 때만 볼륨이 삭제됩니다."
        en: "Topics are in the volumes. `stop` and `down` keep those; only `--volumes` (`-v`) removes them."
      steps:
        - { say: { ko: "결과", en: "Result" }, value: "if(two = 2, third, if(one = 2, second + third, first + second + third))" }
    source: https://docs.docker.com/reference/cli/docker/compose/down/
