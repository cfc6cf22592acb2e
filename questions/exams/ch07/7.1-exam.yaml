# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "7.1"
questions:
  - id: exam-file-edited-twice
    kind: cloze
    level: understand
    objective: value-in-force
    given:
      first: { from: 4, to: 6 }
      second: { from: 9, to: 12 }
      third: { from: 13, to: 16 }
      other: { from: 17, to: 20 }
    ask:
      ko: |
        브로커를 `kafka-server-start.sh config/lab.properties`로 시작할 때 이 파일의 스레드 설정은 `num.io.threads={first}`뿐이었습니다. 실행 중에 두 파일의 **끝에** 아래 줄을 덧붙였습니다. 명령으로 바꾼 설정은 없습니다. 적용되는 `num.io.threads`는 얼마인가요?

        ```properties
        # config/lab.properties
        num.io.threads = {second}
        num.io.thread={third}
        ```

        ```properties
        # config/server.properties
        num.io.threads={other}
        ```
      en: |
        When a broker was started with `kafka-server-start.sh config/lab.properties`, the only thread setting in that file was `num.io.threads={first}`. While it runs, you **append** these lines to two files. Nothing was set by command. Which value of `num.io.threads` is in effect?

        ```properties
        # config/lab.properties
        num.io.threads = {second}
        num.io.thread={third}
        ```

        ```properties
        # config/server.properties
        num.io.threads={other}
        ```
    text:
      ko: |
        - 지금: [[now]]
        - 같은 명령으로 재시작한 뒤: [[later]]
      en: |
        - Now: [[now]]
        - After a restart with the same command: [[later]]
    blanks:
      now:
        answer: "first"
        why:
          ko: "파일은 시작할 때 한 번만 읽습니다."
          en: "The file is read only once, at startup."
      later:
        answer: "second"
        why:
          ko: "시작할 때 지정한 파일에서, 이름이 정확한 마지막 줄이 적용됩니다."
          en: "In the file that it is started with, the last correctly spelt line applies."
    accept:
      - { given: { first: 4, second: 9, third: 13, other: 17 }, now: "4", later: "9" }
    reject:
      - { given: { first: 4, second: 9, third: 13, other: 17 }, now: "4", later: "13" }
    source: https://kafka.apache.org/43/configuration/broker-configs/#updating-broker-configs

  - id: exam-variables-over-a-file
    kind: cloze
    level: understand
    objective: in-a-container
    given:
      io: { from: 9, to: 12 }
      network: { from: 4, to: 7 }
      newio: { from: 13, to: 16 }
      newnetwork: { from: 17, to: 20 }
      prefixed: { pick: [1, 2] }
    ask:
      ko: |
        공식 이미지의 `/mnt/shared/config`에 필수 설정을 모두 갖춘 `server.properties`를 연결했습니다. 파일에는 `num.io.threads={io}`, `num.network.threads={network}`도 있습니다. 컨테이너에 아래 환경 변수를 주면 어떤 값이 적용되나요?

        ```text
        {=if(prefixed = 1, 'KAFKA_NUM', 'NUM')}_IO_THREADS={newio}
        {=if(prefixed = 2, 'KAFKA_NUM', 'NUM')}_NETWORK_THREADS={newnetwork}
        ```
      en: |
        You mount a `server.properties` with all required settings at `/mnt/shared/config` of the official image. It also has `num.io.threads={io}` and `num.network.threads={network}`. Which values apply if the container gets these environment variables?

        ```text
        {=if(prefixed = 1, 'KAFKA_NUM', 'NUM')}_IO_THREADS={newio}
        {=if(prefixed = 2, 'KAFKA_NUM', 'NUM')}_NETWORK_THREADS={newnetwork}
        ```
    text:
      ko: |
        - `num.io.threads`의 값: [[io]]
        - `num.network.threads`의 값: [[network]]
      en: |
        - Value of `num.io.threads`: [[io]]
        - Value of `num.network.threads`: [[network]]
    blanks:
      io:
        answer: "if(prefixed = 1, newio, io)"
        why:
          ko: "`KAFKA_`로 시작하는 변수만 설정이 되어 파일의 값을 덮어씁니다."
          en: "Only a variable that starts with `KAFKA_` becomes a setting and overrides the file."
      network:
        answer: "if(prefixed = 2, newnetwork, network)"
        why:
          ko: "이름이 맞는 변수가 있으면 그 값이, 없으면 파일의 값이 적용됩니다."
          en: "A correctly named variable wins; without one, the file's value stays."
    accept:
      - { given: { io: 9, network: 4, newio: 13, newnetwork: 17, prefixed: 1 }, io: "13", network: "4" }
    reject:
      - { given: { io: 9, network: 4, newio: 13, newnetwork: 17, prefixed: 1 }, io: "13", network: "17" }
    source: https://github.com/apache/kafka/blob/trunk/docker/examples/README.md

  - id: exam-read-the-synonyms
    kind: cloze
    level: understand
    objective: value-in-force
    given:
      own: { pick: [12, 10, 14, 16] }
      file: { pick: [9, 11, 13, 15] }
      edited: { from: 17, to: 20 }
    ask:
      ko: |
        `kafka-configs.sh --describe --all`이 보여 준 한 설정의 `synonyms`입니다.

        ```text
        DYNAMIC_BROKER_CONFIG:num.io.threads={own}
        STATIC_BROKER_CONFIG:num.io.threads={file}
        DEFAULT_CONFIG:num.io.threads=8
        ```
      en: |
        These are the `synonyms` that `kafka-configs.sh --describe --all` shows for one setting.

        ```text
        DYNAMIC_BROKER_CONFIG:num.io.threads={own}
        STATIC_BROKER_CONFIG:num.io.threads={file}
        DEFAULT_CONFIG:num.io.threads=8
        ```
    text:
      ko: |
        - 브로커가 시작할 때 설정 파일에 적혀 있던 값: [[file]]
        - 파일의 값을 {edited}로 고치고 재시작한 뒤 적용되는 값: [[effective]]
      en: |
        - Value that was in the configuration file when the broker started: [[file]]
        - Value in effect after you change the file to {edited} and restart: [[effective]]
    blanks:
      file:
        answer: "file"
        why:
          ko: "파일에서 읽은 값은 `STATIC_BROKER_CONFIG`로 표시됩니다."
          en: "A value from the file is shown as `STATIC_BROKER_CONFIG`."
      effective:
        answer: "own"
        why:
          ko: "명령으로 정한 값은 재시작한 뒤에도 파일보다 우선합니다."
          en: "A value set by command overrides the file, even after a restart."
    accept:
      - { given: { own: 12, file: 9, edited: 17 }, file: "9", effective: "12" }
    reject:
      - { given: { own: 12, file: 9, edited: 17 }, file: "9", effective: "17" }
    source: https://kafka.apache.org/43/configuration/broker-configs/#updating-broker-configs
