# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "6.1"
questions:
  - id: exam-files-in-two-containers
    kind: cloze
    level: understand
    objective: image-and-container
    given:
      shipped: { from: 3, to: 9 }
      inside: { from: 11, to: 19 }
      shared: { from: 21, to: 29 }
    ask:
      ko: |
        어떤 이미지의 `/work` 폴더에는 파일이 {shipped}개 있습니다. 이 이미지로 컨테이너 `a`를 만들면서 빈 볼륨을 `/data`에 연결하고, `/work`에 {inside}개, `/data`에 {shared}개의 파일을 새로 만들었습니다. 이제 같은 이미지로 컨테이너 `b`를 만들고 같은 볼륨을 `/data`에 연결합니다.
      en: |
        An image has {shipped} files in `/work`. You run container `a` from it with an empty volume at `/data`, and create {inside} new files in `/work` and {shared} in `/data`. Now you run container `b` from the same image, with the same volume at `/data`.
    text:
      ko: |
        - `b`의 `/work`에 있는 파일 수: [[work]]
        - `b`의 `/data`에 있는 파일 수: [[data]]
      en: |
        - Number of files in `/work` of `b`: [[work]]
        - Number of files in `/data` of `b`: [[data]]
    blanks:
      work:
        answer: "shipped"
        why:
          ko: "컨테이너 안에서 만든 파일은 이미지를 바꾸지 않습니다."
          en: "Files created inside a container do not change the image."
      data:
        answer: "shared"
        why:
          ko: "볼륨의 내용은 컨테이너와 따로 보관됩니다."
          en: "A volume's contents are kept independently of containers."
    accept:
      - { given: { shipped: 3, inside: 11, shared: 21 }, work: "3", data: "21" }
    reject:
      - { given: { shipped: 3, inside: 11, shared: 21 }, work: "14", data: "21" }
    source: https://docs.docker.com/get-started/docker-overview/

  - id: exam-state-of-three-servers
    kind: matching
    level: understand
    objective: fix-permissions
    ask:
      ko: |
        Amazon Linux 2023 서버마다 Docker를 설치하고 아래 작업만 했습니다. 일반 사용자가 `docker ps`를 실행한 결과를 짝지으세요.
      en: |
        On each Amazon Linux 2023 server, you install Docker and do only what is listed. Match each to what happens when a regular user runs `docker ps`.
    pairs:
      - left:
          ko: "서비스 시작, `docker` 그룹에 추가, 같은 셸에서 계속"
          en: "Start the service, join the `docker` group, stay in the same shell"
        right:
          ko: "`sudo`를 붙일 때만 성공"
          en: "Works only with `sudo`"
        why:
          ko: "그룹 변경은 다음 로그인부터 적용됩니다."
          en: "A change of groups takes effect at the next login."
      - left:
          ko: "서비스 시작, `docker` 그룹에 추가, 다시 로그인"
          en: "Start the service, join the `docker` group, log in again"
        right:
          ko: "`sudo`와 상관없이 성공"
          en: "Works with or without `sudo`"
        why:
          ko: "데몬이 실행 중이고 소켓에 접근할 권한도 있습니다."
          en: "The daemon is running, and the user may access its socket."
      - left:
          ko: "`docker` 그룹에 추가, 다시 로그인"
          en: "Join the `docker` group, log in again"
        right:
          ko: "`sudo`와 상관없이 실패"
          en: "Fails with or without `sudo`"
        why:
          ko: "권한이 있어도 데몬이 실행 중이어야 합니다."
          en: "Permissions do not help if the daemon is not running."
    extra:
      - { ko: "`sudo`를 붙이지 않을 때만 성공", en: "Works only without `sudo`" }
      - { ko: "이미지를 받은 뒤에만 성공", en: "Works only once an image has been pulled" }
    source: https://docs.docker.com/engine/install/linux-postinstall/

  - id: exam-what-containers-share
    kind: multiple-choice
    level: understand
    objective: image-and-container
    ask:
      ko: |
        한 Linux 서버에서 `apache/kafka:4.3.1`로 컨테이너 두 개를 기본 설정으로 실행했습니다. 옳은 설명을 모두 고르세요.
      en: |
        On one Linux server, you run two containers from `apache/kafka:4.3.1` with default settings. Select all the true statements.
    scoring: all-or-nothing
    choices:
      - text:
          ko: "두 브로커는 같은 커널 위에서 실행됩니다."
          en: "Both brokers run on the same kernel."
        correct: true
        why:
          ko: "컨테이너는 호스트의 커널을 함께 씁니다."
          en: "Containers share the host's kernel."
      - text:
          ko: "호스트의 Java를 지워도 브로커는 실행됩니다."
          en: "The brokers run even if Java is removed from the host."
        correct: true
        why:
          ko: "Java는 이미지에 들어 있습니다."
          en: "Java is part of the image."
      - text:
          ko: "한쪽에 만든 토픽이 다른 쪽에도 보입니다."
          en: "A topic created on one is visible on the other."
        why:
          ko: "같은 이미지를 쓴다고 데이터가 복제되지는 않습니다."
          en: "Using the same image does not replicate any data."
      - text:
          ko: "레코드가 쌓이는 만큼 이미지의 크기가 커집니다."
          en: "The image grows as records accumulate in the brokers."
        why:
          ko: "이미지는 바뀌지 않습니다."
          en: "An image is immutable."
      - text:
          ko: "한쪽을 지워도 다른 쪽의 레코드는 남습니다."
          en: "Removing one leaves the other's records intact."
        correct: true
        why:
          ko: "컨테이너마다 자기 데이터를 따로 가집니다."
          en: "Each container has its own data."
    source: https://docs.docker.com/get-started/docker-overview/
