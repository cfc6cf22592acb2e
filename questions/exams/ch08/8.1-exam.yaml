# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "8.1"
questions:
  - id: exam-which-install-works
    kind: single-choice
    level: understand
    objective: install-plugin
    ask:
      ko: |
        x86_64 서버마다 프로세서에 맞는 Compose를 내려받았습니다. 모두 `/usr/local/lib/docker/cli-plugins`에 넣었고, 보기는 파일의 권한과 이름입니다. `docker compose`가 실행되는 것은 어느 것인가요?
      en: |
        The right Compose binary was downloaded on several x86_64 servers, always into `/usr/local/lib/docker/cli-plugins`. Each option shows the file's permissions and name. With which one does `docker compose` run?
    choices:
      - text: "`rwxr-xr-x docker-compose`"
        correct: true
        why:
          ko: "이름과 실행 권한이 모두 맞습니다."
          en: "The name is right, and the file is executable."
      - text: "`rwxr-xr-x compose`"
        why:
          ko: "Docker는 이 이름의 파일을 플러그인으로 찾지 않습니다."
          en: "Docker does not look for a plugin under this name."
      - text: "`rw-r--r-- docker-compose`"
        why:
          ko: "실행 권한이 없습니다."
          en: "The file is not executable."
      - text: "`rwxr-xr-x docker-compose-linux-x86_64`"
        why:
          ko: "내려받은 파일의 이름을 바꾸어야 합니다."
          en: "The downloaded file has to be renamed."
      - text: "`rw-r--r-- compose`"
        why:
          ko: "이름이 다르고 실행 권한도 없습니다."
          en: "The name is wrong, and the file is not executable."
    source: https://docs.docker.com/compose/install/linux/

  - id: exam-next-check-after-install
    kind: matching
    level: understand
    objective: install-faults
    ask:
      ko: |
        서버마다 Compose 플러그인을 직접 내려받아 설치했습니다. 증상마다 원인을 확인하기에 가장 알맞은 방법을 짝지으세요.
      en: |
        The Compose plugin was downloaded manually on each server. Match each symptom to the best way of confirming its cause.
    pairs:
      - left:
          ko: "Compose의 버전은 출력되지만, `sudo`를 붙여도 `up`이 Docker API에 연결하지 못합니다."
          en: "Compose prints its version, but `up` cannot connect to the Docker API, even with `sudo`."
        right: "`systemctl status docker`"
        why:
          ko: "플러그인은 정상이고, 데몬이 실행 중인지가 문제입니다."
          en: "The plugin works; the question is whether the daemon is running."
      - left:
          ko: "다른 서버에서 잘 쓰던 파일인데 여기서는 `Exec format error`가 납니다."
          en: "A file that works on another server gives `Exec format error` here."
        right: "`uname -m`"
        why:
          ko: "다른 프로세서용 파일일 수 있습니다."
          en: "The file may be for another processor."
      - left:
          ko: "설치한 사람은 쓸 수 있지만, 다른 계정에서는 `compose`라는 명령이 없다고 나옵니다."
          en: "It works for the person who installed it, but other accounts are told that `compose` is unknown."
        right: "`ls $HOME/.docker/cli-plugins`"
        why:
          ko: "홈 폴더에 설치한 플러그인은 그 사용자만 씁니다."
          en: "A plugin in a home directory serves only that user."
    extra:
      - "`docker system df`"
      - "`docker compose logs`"
    source: https://docs.docker.com/compose/install/linux/

  - id: exam-what-a-project-gives
    kind: multiple-choice
    level: understand
    objective: why-compose
    ask:
      ko: |
        `compose.yaml` 하나에 Kafka 노드 세 개와 서비스 `shop`을 적어 서버에서 실행했습니다. 네트워크는 따로 설정하지 않았습니다. 옳은 설명을 모두 고르세요.
      en: |
        One `compose.yaml` defines three Kafka nodes and a service `shop`, with no network settings. You start it on a server. Select all the true statements.
    scoring: all-or-nothing
    choices:
      - text:
          ko: "`shop`은 IP 주소를 몰라도 노드를 찾을 수 있습니다."
          en: "`shop` can find the nodes without knowing their IP addresses."
        correct: true
        why:
          ko: "같은 네트워크의 서비스는 이름으로 서로를 찾습니다."
          en: "Services on the same network find each other by name."
      - text:
          ko: "`shop`은 노드들과 다른 이미지를 쓸 수 있습니다."
          en: "`shop` can use a different image from the nodes."
        correct: true
        why:
          ko: "이미지는 서비스마다 정합니다."
          en: "Each service names its own image."
      - text:
          ko: "한 노드의 `environment`에 적은 값은 `shop`에도 전달됩니다."
          en: "Values in one node's `environment` are passed to `shop` as well."
        why:
          ko: "환경 변수는 서비스마다 따로 정합니다."
          en: "Each service has its own environment variables."
      - text:
          ko: "`shop`과 노드들은 서로 다른 프로젝트에 속합니다."
          en: "`shop` and the nodes belong to different projects."
        why:
          ko: "한 파일에 적은 것은 모두 한 프로젝트입니다."
          en: "Everything in one file is one project."
      - text:
          ko: "메모리가 모자라면 Compose가 `shop`을 다른 서버로 옮길 수 있습니다."
          en: "Compose can move `shop` to another server if memory runs short."
        why:
          ko: "Compose는 서버 한 대에서만 동작합니다."
          en: "Compose works on a single server."
    source: https://docs.docker.com/compose/
