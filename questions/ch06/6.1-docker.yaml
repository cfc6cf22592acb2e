# yaml-language-server: $schema=../schemas/bank.schema.json
section: "6.1"
objectives:
  image-and-container:
    ko: "이미지와 컨테이너를 구분하고, Kafka를 컨테이너로 띄우는 이유를 설명할 수 있다."
    en: "Can distinguish an image from a container, and explain why you would run Kafka in a container."
  install-and-start:
    ko: "Amazon Linux 2023에 Docker를 설치하고 재부팅 뒤에도 켜지게 할 수 있다."
    en: "Can install Docker on Amazon Linux 2023 and make it start automatically after a reboot."
  fix-permissions:
    ko: "Docker를 처음 쓸 때 나는 권한과 데몬 오류를 고칠 수 있다."
    en: "Can fix the permission and daemon errors that are common when first using Docker."
questions:
  - id: permission-denied
    kind: cloze
    level: analyse
    objective: fix-permissions
    given:
      n: { from: 1, to: 7 }
      r: { from: 0, to: 2 }
      added1: { compute: "if(r = 0, '09:10', if(r = 1, '–', '10:40'))" }
      added2: { compute: "if(r = 0, '10:40', if(r = 1, '09:10', '–'))" }
      added3: { compute: "if(r = 0, '–', if(r = 1, '10:40', '09:10'))" }
      login1: { compute: "if(r = 0, '09:30', if(r = 1, '11:05', '10:15'))" }
      login2: { compute: "if(r = 0, '10:15', if(r = 1, '09:30', '11:05'))" }
      login3: { compute: "if(r = 0, '11:05', if(r = 1, '10:15', '09:30'))" }
    ask:
      ko: |
        Docker가 실행 중인 실습 서버에 수강생 세 명이 로그인해 있습니다. 표는 오늘 있었던 일이고, `–`는 그룹에 추가한 적이 없다는 뜻입니다.

        | 수강생 | `docker` 그룹에 추가 | 로그인 |
        |---|---|---|
        | {n:raw} | {added1:raw} | {login1:raw} |
        | {=n + 1:raw} | {added2:raw} | {login2:raw} |
        | {=n + 2:raw} | {added3:raw} | {login3:raw} |
      en: |
        Three trainees are logged in to a lab server on which Docker is running. The times are of today, and `–` means never.

        | Trainee | Added to the `docker` group | Logged in |
        |---|---|---|
        | {n:raw} | {added1:raw} | {login1:raw} |
        | {=n + 1:raw} | {added2:raw} | {login2:raw} |
        | {=n + 2:raw} | {added3:raw} | {login3:raw} |
    text:
      ko: "지금 `sudo` 없이 `docker ps`를 실행할 수 있는 사람은 [[works]]번입니다. [[again]]번은 `permission denied` 오류가 나지만 다시 로그인하기만 하면 됩니다."
      en: "Trainee [[works]] can run `docker ps` without `sudo` now. Trainee [[again]] gets `permission denied`, but only has to log in again."
    blanks:
      works:
        answer: "n + r"
        why:
          ko: "그룹에 추가된 **뒤에** 로그인한 세션에만 권한이 적용됩니다."
          en: "Only a session that began **after** the user joined the group has the permission."
      again:
        answer: "n + (r + 1) % 3"
        why:
          ko: "그룹 변경은 다음 로그인부터 적용됩니다. 그룹에 없는 사용자는 다시 로그인해도 소용없습니다."
          en: "A new group takes effect at the next login. That does not help a user who is not in the group."
    accept:
      - { given: { n: 6, r: 0 }, works: "6", again: "7" }
    reject:
      - { given: { n: 6, r: 0 }, works: "7", again: "8" }
    source: https://docs.docker.com/engine/install/linux-postinstall/

  - id: daemon-not-running
    kind: single-choice
    level: apply
    objective: fix-permissions
    ask:
      ko: |
        방금 `dnf`로 Docker를 설치했습니다. 처음 실행하니 이렇게 나옵니다. 다음에 할 일은 무엇인가요?

        ```text
        $ sudo docker run hello-world
        Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon running?
        ```
      en: |
        You have just installed Docker with `dnf`, and your first command fails as shown. What do you do next?

        ```text
        $ sudo docker run hello-world
        Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon running?
        ```
    choices:
      - text: { ko: "이 컴퓨터에서 Docker 서비스를 시작합니다.", en: "Start the Docker service on this machine." }
        correct: true
        why: { ko: "Amazon Linux에서는 설치만으로 서비스가 켜지지 않습니다.", en: "On Amazon Linux, installing the package does not start the service." }
      - text: { ko: "`hello-world` 이미지를 먼저 만듭니다.", en: "Build the `hello-world` image first." }
        why: { ko: "이미지는 저절로 내려받습니다. 데몬이 없어 시작도 못 했습니다.", en: "Docker pulls the image automatically. Without the daemon, it never got that far." }
      - text: { ko: "`hello-world` 이미지를 먼저 내려받습니다.", en: "Pull the `hello-world` image first." }
        why: { ko: "내려받는 일도 데몬이 하므로 같은 오류가 납니다.", en: "Pulling images is also the daemon's job, so you would get the same error." }
      - text: { ko: "사용자를 `docker` 그룹에 넣습니다.", en: "Add your user to the `docker` group." }
        why: { ko: "`sudo`로 실행했으니 권한은 충분합니다.", en: "You ran the command with `sudo`, so permissions are not the problem." }
    source: https://docs.docker.com/engine/install/linux-postinstall/

  - id: install-in-order
    kind: ordering
    level: apply
    objective: install-and-start
    retired: true
    ask:
      ko: "Amazon Linux 2023에 Docker를 설치하고 사용자를 `docker` 그룹에 넣었지만, 아직 다시 로그인하지 않았습니다. 아래 명령은 저마다 Docker를 쓸 권한을 주거나 Docker 서비스가 켜지게 합니다. 그 효과가 이어지는 시간이 **짧은** 명령부터 놓으세요."
      en: "You have installed Docker on Amazon Linux 2023 and added your user to the `docker` group, but you have not logged in again yet. Each command below either gives you permission to use Docker or causes its service to start. Order them by how long the effect lasts, **shortest** first."
    items:
      - text: "`sudo docker ps`"
        why:
          ko: "이 명령 하나에만 관리자 권한을 씁니다. 다음 `docker ps`는 다시 거절됩니다."
          en: "You have administrator privileges for this one command only. The next `docker ps` is denied again."
      - text: "`newgrp docker`"
        why:
          ko: "새로 열린 셸을 끝낼 때까지입니다. 그동안은 `sudo` 없이 됩니다."
          en: "It lasts until you exit the shell that it opens. Inside that shell, you do not need `sudo`."
      - text: "`sudo systemctl start docker`"
        why:
          ko: "서버를 다시 켤 때까지입니다. 부팅할 때 켜라는 말은 하지 않았습니다."
          en: "It lasts until the server is rebooted. This command does not set Docker to start at boot."
      - text: "`sudo systemctl enable docker`"
        why:
          ko: "다시 켠 뒤에도 남습니다. 다만 지금 켜지는 않으므로, 둘 다 하려면 `enable --now`를 씁니다."
          en: "It persists across reboots. It does not start Docker now, though; `enable --now` does both."
    source: https://docs.docker.com/engine/install/linux-postinstall/

  - id: gone-after-reboot
    kind: cloze
    level: analyse
    objective: install-and-start
    given:
      n: { from: 1, to: 6 }
      r: { from: 0, to: 3 }
      boot1: { compute: "if(r = 0, 'disabled', if(r = 1, 'disabled', if(r = 2, 'enabled', 'enabled')))" }
      boot2: { compute: "if(r = 0, 'enabled', if(r = 1, 'disabled', if(r = 2, 'disabled', 'enabled')))" }
      boot3: { compute: "if(r = 0, 'enabled', if(r = 1, 'enabled', if(r = 2, 'disabled', 'disabled')))" }
      boot4: { compute: "if(r = 0, 'disabled', if(r = 1, 'enabled', if(r = 2, 'enabled', 'disabled')))" }
      state1: { compute: "if(r = 0, 'active (running)', if(r = 1, 'inactive (dead)', if(r = 2, 'inactive (dead)', 'active (running)')))" }
      state2: { compute: "if(r = 0, 'active (running)', if(r = 1, 'active (running)', if(r = 2, 'inactive (dead)', 'inactive (dead)')))" }
      state3: { compute: "if(r = 0, 'inactive (dead)', if(r = 1, 'active (running)', if(r = 2, 'active (running)', 'inactive (dead)')))" }
      state4: { compute: "if(r = 0, 'inactive (dead)', if(r = 1, 'inactive (dead)', if(r = 2, 'active (running)', 'active (running)')))" }
    ask:
      ko: |
        서버 네 대에서 `systemctl status docker`를 실행한 결과를 정리했습니다. 오늘 밤 네 대를 모두 재부팅합니다.

        | 서버 | Loaded | Active |
        |---|---|---|
        | {n:raw} | `{boot1:raw}` | `{state1:raw}` |
        | {=n + 1:raw} | `{boot2:raw}` | `{state2:raw}` |
        | {=n + 2:raw} | `{boot3:raw}` | `{state3:raw}` |
        | {=n + 3:raw} | `{boot4:raw}` | `{state4:raw}` |
      en: |
        This is what `systemctl status docker` says about the service on four servers. All four will be rebooted tonight.

        | Server | Loaded | Active |
        |---|---|---|
        | {n:raw} | `{boot1:raw}` | `{state1:raw}` |
        | {=n + 1:raw} | `{boot2:raw}` | `{state2:raw}` |
        | {=n + 2:raw} | `{boot3:raw}` | `{state3:raw}` |
        | {=n + 3:raw} | `{boot4:raw}` | `{state4:raw}` |
    text:
      ko: "Docker가 지금은 실행 중이지만 재부팅 후 자동으로 시작되지 않는 서버는 [[stops]]번이고, 지금은 멈춰 있지만 재부팅하면 시작되는 서버는 [[starts]]번입니다."
      en: "On server [[stops]] Docker is running now but will not start at boot. On server [[starts]] it is not running now but will start at boot."
    blanks:
      stops:
        answer: "n + r"
        why:
          ko: "`disabled`는 부팅할 때 시작하지 않는다는 뜻이며, 지금 실행 중인지와는 별개입니다."
          en: "`disabled` means that a service does not start at boot, whether or not it is running now."
      starts:
        answer: "n + (r + 2) % 4"
        why:
          ko: "`enabled`인 서비스는 지금 멈춰 있어도 다음 부팅 때 시작됩니다."
          en: "A service that is `enabled` starts at the next boot even if it is stopped now."
    accept:
      - { given: { n: 2, r: 1 }, stops: "3", starts: "5" }
    reject:
      - { given: { n: 2, r: 1 }, stops: "4", starts: "6" }
    source: https://docs.docker.com/engine/install/linux-postinstall/

  - id: image-or-container
    kind: matching
    level: recall
    objective: image-and-container
    ask:
      ko: "설명에 맞는 Docker 용어를 고르세요."
      en: "Match each description to the Docker term."
    pairs:
      - left: { ko: "Kafka와 Java가 든, 바뀌지 않는 파일 묶음", en: "an immutable bundle of files that contains Kafka and Java" }
        right: { ko: "이미지", en: "image" }
        why: { ko: "한 번 내려받아 여러 번 씁니다.", en: "You pull it once and use it many times." }
      - left: { ko: "격리된 환경에서 실행 중인 브로커 인스턴스", en: "a running, isolated instance of the broker" }
        right: { ko: "컨테이너", en: "container" }
        why: { ko: "이미지 하나로 여러 개를 띄울 수 있습니다.", en: "You can start several containers from one image." }
      - left: { ko: "컨테이너를 지워도 레코드가 남는 곳", en: "where records persist after the container is removed" }
        right: { ko: "볼륨", en: "volume" }
        why: { ko: "컨테이너 밖에 저장됩니다.", en: "It is stored outside the container." }
    extra:
      - { ko: "데몬", en: "daemon" }
    source: https://docs.docker.com/get-started/docker-overview/

  - id: two-from-one-image
    kind: cloze
    level: understand
    objective: image-and-container
    ask:
      ko: |
        서버의 상태입니다.

        ```text
        $ docker images
        REPOSITORY     TAG      SIZE
        apache/kafka   4.3.1    420MB

        $ docker ps -a
        NAMES      IMAGE                STATUS
        kafka-a    apache/kafka:4.3.1   Up 2 hours
        kafka-b    apache/kafka:4.3.1   Exited (143) 5 minutes ago
        kafka-c    apache/kafka:4.3.1   Up 3 minutes
        ```
      en: |
        This is the current state of a server.

        ```text
        $ docker images
        REPOSITORY     TAG      SIZE
        apache/kafka   4.3.1    420MB

        $ docker ps -a
        NAMES      IMAGE                STATUS
        kafka-a    apache/kafka:4.3.1   Up 2 hours
        kafka-b    apache/kafka:4.3.1   Exited (143) 5 minutes ago
        kafka-c    apache/kafka:4.3.1   Up 3 minutes
        ```
    text:
      ko: "이미지는 [[images]]개, 컨테이너는 [[containers]]개가 있고, 그중 [[running]]개가 실행 중입니다."
      en: "Number of images: [[images]]. Number of containers: [[containers]]. Number of running containers: [[running]]."
    blanks:
      images:
        answer: "1"
        why: { ko: "세 컨테이너가 같은 이미지를 씁니다.", en: "All three containers use the same image." }
      containers:
        answer: "3"
        why: { ko: "`-a`는 멈춘 것도 보여 줍니다.", en: "`-a` also lists stopped containers." }
      running:
        answer: "2"
        why: { ko: "`Up`인 것만 셉니다.", en: "Count only the containers that are `Up`." }
    accept:
      - { images: "1", containers: "3", running: "2" }
    reject:
      - { images: "3", containers: "3", running: "2" }
    source: https://docs.docker.com/reference/cli/docker/container/ls/

  - id: why-a-container
    kind: multiple-choice
    level: understand
    objective: image-and-container
    scoring: right-minus-wrong
    ask:
      ko: "동아리 서버에 Kafka를 컨테이너로 띄우자는 의견이 나왔습니다. 실제 장점을 모두 고르세요."
      en: "A student club is considering running Kafka in a container on its server. Select all the real benefits."
    choices:
      - text: { ko: "서버에 Java를 따로 설치하지 않아도 됩니다.", en: "You do not have to install Java on the server." }
        correct: true
        why: { ko: "이미지 안에 들어 있습니다.", en: "Java is included in the image." }
      - text: { ko: "버전이 다른 Kafka를 나란히 테스트해 볼 수 있습니다.", en: "You can try different Kafka versions side by side." }
        correct: true
        why: { ko: "컨테이너끼리 파일이 섞이지 않습니다.", en: "Containers do not share files." }
      - text: { ko: "레코드가 저절로 다른 서버에 백업됩니다.", en: "Records are automatically backed up to another server." }
        why: { ko: "컨테이너에는 백업 기능이 없습니다. 복제는 Kafka가 담당합니다.", en: "Containers do not do that. Replication is Kafka's job." }
      - text: { ko: "서버의 메모리보다 많은 메모리를 쓸 수 있습니다.", en: "Kafka can use more memory than the server has." }
        why: { ko: "컨테이너도 그 서버의 메모리를 씁니다.", en: "A container uses the server's own memory." }
      - text: { ko: "브로커 하나로도 장애에 대비됩니다.", en: "Even a single broker can survive a failure." }
        why: { ko: "서버가 꺼지면 컨테이너도 꺼집니다.", en: "When the server is down, so is the container." }
    source: https://docs.docker.com/get-started/docker-overview/

  - id: container-is-a-vm
    kind: single-choice
    level: understand
    objective: image-and-container
    given:
      host: { from: 1, to: 12 }
      built: { from: 1, to: 12 }
      laptop: { from: 1, to: 12 }
    require: [ "host != built and host != laptop and built != laptop" ]
    ask:
      ko: |
        커널이 6.{built}인 서버에서 빌드한 Kafka 이미지가 있습니다. 커널이 6.{laptop}인 노트북에서 SSH로 커널이 6.{host}인 서버에 접속해, 그 서버에서 이 이미지의 컨테이너를 실행했습니다. 컨테이너 안의 Kafka는 어느 버전의 커널에서 실행될까요?
      en: |
        A Kafka image was built on a server with kernel 6.{built}. From a laptop with kernel 6.{laptop}, you log in over SSH to a server with kernel 6.{host} and start a container from the image there. On which kernel does Kafka in the container run?
    choices:
      - text: "6.{host}"
        correct: true
        why:
          ko: "컨테이너는 커널을 따로 부팅하지 않고 호스트의 커널을 함께 씁니다."
          en: "A container boots no kernel: it shares that of its host."
      - text: "6.{built}"
        why:
          ko: "이미지에는 Kafka와 Java 같은 파일만 들어 있습니다. 빌드한 서버의 커널은 따라오지 않습니다."
          en: "An image holds files such as Kafka and Java. The kernel of the server that built it does not come along."
      - text: "6.{laptop}"
        why:
          ko: "노트북에서는 명령을 입력했을 뿐, 컨테이너는 노트북에서 실행되지 않습니다."
          en: "You only typed the command on the laptop; the container does not run there."
    source: https://docs.docker.com/get-started/docker-overview/

  - id: image-stays-as-it-was
    kind: cloze
    level: apply
    objective: image-and-container
    given:
      image: { from: 2, to: 12 }
      first: { from: 2, to: 12 }
      second: { from: 2, to: 12 }
      kept: { pick: ["a", "b"] }
      made: { compute: "if(kept = 'a', 'b', 'a')" }
    require: [ "image != first and image != second and first != second" ]
    ask:
      ko: |
        어떤 이미지 안의 파일에 `workers={image}`이 적혀 있습니다. 이 이미지로 볼륨 없이 컨테이너 두 개를 만든 뒤, `kafka-a` 안에서는 값을 {first}으로, `kafka-b` 안에서는 {second}으로 고쳤습니다. 그다음 `kafka-{kept}`는 멈췄다가 다시 시작하고, `kafka-{made}`는 삭제한 뒤 같은 이미지로 새로 만들었습니다.
      en: |
        A file in an image says `workers={image}`. You create two containers from it, without volumes, and change the value to {first} inside `kafka-a` and to {second} inside `kafka-b`. Then you stop and start `kafka-{kept}`, and remove `kafka-{made}` and create it again from the same image.
    text:
      ko: "이제 파일의 값은 `kafka-a`에서 [[a]], `kafka-b`에서 [[b]]입니다."
      en: "The file now says [[a]] in `kafka-a` and [[b]] in `kafka-b`."
    blanks:
      a:
        answer: "if(kept = 'a', first, image)"
        why:
          ko: "고친 내용은 그 컨테이너가 남아 있는 동안만 유지되고, 이미지는 바뀌지 않습니다."
          en: "An edit lasts as long as its container does, and never changes the image."
      b:
        answer: "if(kept = 'b', second, image)"
        why:
          ko: "새 컨테이너는 항상 이미지의 원래 파일로 시작합니다. 멈췄다 시작한 컨테이너는 자기 파일을 그대로 가지고 있습니다."
          en: "A new container always begins with the files of the image. One that was only stopped keeps its own."
    accept:
      - { given: { image: 2, first: 10, second: 7, kept: "b" }, a: "2", b: "7" }
    reject:
      - { given: { image: 2, first: 10, second: 7, kept: "b" }, a: "3", b: "8" }
    source: https://docs.docker.com/get-started/docker-overview/

  - id: package-tool
    kind: single-choice
    level: apply
    objective: install-and-start
    ask:
      ko: |
        인터넷에서 찾은 설명대로 했더니 Amazon Linux 2023에서 이렇게 나옵니다. 어떤 명령으로 바꾸어야 하나요?

        ```text
        $ sudo apt install docker.io
        sudo: apt: command not found
        ```
      en: |
        You follow an online guide and get this error on Amazon Linux 2023. Which command should you use instead?

        ```text
        $ sudo apt install docker.io
        sudo: apt: command not found
        ```
    choices:
      - text: "`sudo apt-get install docker.io`"
        why: { ko: "`apt-get`도 Debian과 Ubuntu의 명령입니다.", en: "`apt-get` is also a Debian and Ubuntu command." }
      - text: "`sudo dnf install docker`"
        correct: true
        why: { ko: "Amazon Linux 2023은 Fedora 계열이라 `dnf`를 씁니다. 패키지 이름도 다릅니다.", en: "Amazon Linux 2023 is based on Fedora and uses `dnf`. The package name is different too." }
      - text: "`brew install docker`"
        why: { ko: "`brew`는 주로 macOS에서 씁니다.", en: "`brew` is mostly used on macOS." }
      - text: "`sudo snap install docker.io`"
        why: { ko: "`snap`은 Ubuntu에서 주로 쓰며 여기에는 없습니다.", en: "`snap` is mainly used on Ubuntu and is not available here." }
    source: https://docs.aws.amazon.com/linux/al2023/ug/package-management.html

  - id: group-means-root
    kind: single-choice
    level: analyse
    objective: fix-permissions
    ask:
      ko: "여러 사람이 쓰는 서버에서 실습생 모두를 `docker` 그룹에 넣자는 제안이 나왔습니다. 무엇을 알려 주어야 할까요?"
      en: "Someone suggests adding every trainee to the `docker` group on a shared server. What should you point out?"
    choices:
      - text: { ko: "이 그룹은 사실상 서버의 관리자 권한과 같습니다.", en: "It is as good as root access to the host." }
        correct: true
        why: { ko: "컨테이너에 호스트의 폴더를 마운트해 무엇이든 읽고 고칠 수 있습니다.", en: "Members can mount any host directory into a container and read or modify its contents." }
      - text: { ko: "그룹에 넣으면 컨테이너마다 비밀번호를 물어 불편합니다.", en: "Every container will ask members for a password." }
        why: { ko: "컨테이너를 띄울 때 비밀번호를 묻지 않습니다.", en: "Starting a container does not require a password." }
      - text: { ko: "이 그룹에는 서버마다 다섯 명까지만 넣을 수 있습니다.", en: "The group is limited to five members per host." }
        why: { ko: "그런 제한은 없습니다.", en: "There is no such limit." }
      - text: { ko: "그룹에 넣어도 이미지를 내려받을 때는 `sudo`가 필요합니다.", en: "Members will still need `sudo` for image pulls." }
        why: { ko: "내려받기도 `sudo` 없이 됩니다.", en: "Members can pull images without it too." }
    source: https://docs.docker.com/engine/security/#docker-daemon-attack-surface

  - id: start-it-again
    kind: short-text
    level: apply
    objective: image-and-container
    ask:
      ko: |
        어제 멈춘 컨테이너 `kafka-b`가 아직 목록에 있습니다. 새로 만들지 않고 **이 컨테이너를 다시 켜는** 명령을 쓰세요.
      en: |
        The container `kafka-b` was stopped yesterday and is still listed. Write the command that **starts this container again**, without creating a new one.
    answers: [ docker start kafka-b, docker restart kafka-b ]
    mistakes:
      - when: [ docker run kafka-b, docker run apache/kafka ]
        why:
          ko: "`docker run`은 새 컨테이너를 만듭니다."
          en: "`docker run` creates a new container."
    accept: [ docker start kafka-b, "docker  container start kafka-b", "sudo docker container start kafka-b" ]
    reject: [ docker run kafka-b, docker start, docker start kafka-a ]
    solution:
      text:
        ko: "멈춘 컨테이너는 `docker start kafka-b`로 다시 켭니다. 안에 있던 데이터도 그대로입니다. `docker run`은 이미지에서 **새** 컨테이너를 만듭니다."
        en: "`docker start kafka-b` starts the stopped container again, with its data. `docker run` would create a **new** container from the image."
    source: https://docs.docker.com/reference/cli/docker/container/start/

  - id: old-release
    kind: single-choice
    level: apply
    objective: install-and-start
    ask:
      ko: |
        옛 안내서에는 `sudo amazon-linux-extras install docker`라고 나옵니다. Amazon Linux 2023에서는 이렇게 출력됩니다. 어떻게 할까요?

        ```text
        sudo: amazon-linux-extras: command not found
        ```
      en: |
        An old guide tells you to run `sudo amazon-linux-extras install docker`. On Amazon Linux 2023, you get this error. What do you do?

        ```text
        sudo: amazon-linux-extras: command not found
        ```
    choices:
      - text: { ko: "서버를 재부팅한 뒤 같은 명령을 다시 씁니다.", en: "Reboot the server and then run the same command again." }
        why: { ko: "없는 명령은 재부팅해도 생기지 않습니다.", en: "Rebooting will not install a missing command." }
      - text: { ko: "기본 저장소에서 `docker` 패키지를 바로 설치합니다.", en: "Install `docker` with the usual package manager." }
        correct: true
        why: { ko: "extras는 Amazon Linux 2의 방식이었습니다. 2023에서는 `dnf`로 바로 설치합니다.", en: "Extras were an Amazon Linux 2 mechanism. On 2023, you install the package directly with `dnf`." }
      - text: { ko: "서버를 Amazon Linux 2로 되돌려야 합니다.", en: "Go back to Amazon Linux 2." }
        why: { ko: "2023에도 Docker 패키지가 있습니다.", en: "Amazon Linux 2023 has a Docker package too." }
      - text: { ko: "Docker Desktop을 내려받아 설치합니다.", en: "Download and install Docker Desktop." }
        why: { ko: "GUI가 있는 개인 컴퓨터용입니다. 서버에는 엔진이면 충분합니다.", en: "That is for desktop computers. A server needs only Docker Engine." }
    source: https://docs.aws.amazon.com/linux/al2023/ug/compare-with-al2.html

  - id: enable-without-now
    kind: true-false
    level: apply
    objective: install-and-start
    retired: true
    ask:
      ko: "`sudo systemctl enable docker`를 실행하면(`--now` 없이), 다음에 재부팅할 때는 Docker가 켜지지만 지금은 켜지지 않습니다."
      en: "`sudo systemctl enable docker`, without `--now`, makes Docker start at the next boot but does not start it now."
    answer: true
    why:
      "true":
        ko: "`enable`은 등록만 합니다. 지금 켜려면 `start`를 하거나 `--now`를 붙입니다."
        en: "`enable` only registers the service to start at boot. To start it now, use `start` or add `--now`."
      "false":
        ko: "`enable`은 부팅할 때 켜지게 등록할 뿐입니다. 지금 켜는 것은 `start`입니다."
        en: "`enable` only registers the service to start at boot. To start it now, you need `start`."
    source: https://docs.docker.com/engine/install/linux-postinstall/
