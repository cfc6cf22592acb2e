# yaml-language-server: $schema=../../schemas/lab.schema.json
id: cluster-default
section: "7.10"
title: { ko: 재시작 없이 클러스터 기본값 바꾸기, en: Change a cluster-wide default without a restart }
minutes: 20
difficulty: intermediate
proves:
  - ko: "모든 브로커에 적용되는 동적 기본값을 재시작 없이 설정할 수 있다."
    en: "Can set a dynamic default for all brokers without a restart."
  - ko: "설정값의 출처(토픽, 브로커, 클러스터 기본값, 파일)를 확인할 수 있다."
    en: "Can tell at which level a value is set: topic, broker, cluster-wide default or file."
cluster: { brokers: 3 }
vars:
  topic: { name: clicks }
  audit: { name: audit }
  # Longer than the 168 hours that Kafka starts with: no topic of the learner's own cluster loses anything by it.
  hours: { from: 200, to: 700 }
  wanted: { compute: hours * 3600000 }
setup:
  - create-topic: { topic: "{topic}", partitions: 3 }
  - create-topic: { topic: "{audit}", partitions: 1, config: { retention.ms: "31536000000" } }
  - produce: { topic: "{audit}", records: 12, value: "login-{i}" }
tasks:
  - id: default-set
    points: 3
    objective: static-or-dynamic
    shows:
      ko: "클러스터 기본값은 재시작 없이 모든 브로커에 적용됩니다. `kafka-configs.sh --entity-type brokers --entity-default --describe`로 조회할 수 있습니다."
      en: "A cluster-wide default applies to all brokers without a restart: `kafka-configs.sh --entity-type brokers --entity-default --describe` shows it."
    ask:
      ko: "로그 보존 시간의 **클러스터 전체 기본값**을 {hours}시간으로 바꾸세요. 브로커를 재시작하지 않고, `log.retention.ms`를 동적으로 설정합니다."
      en: "Set the **cluster-wide default** for log retention to {hours} hours. Set `log.retention.ms` dynamically, without restarting any broker."
    check:
      broker-config: { broker: default, key: log.retention.ms, equals: "{wanted}" }
    credit:
      - share: 0.8
        when:
          broker-config: { broker: default, key: log.retention.ms, at-least: "{=wanted - 3600000}", at-most: "{=wanted + 3600000}" }
      - share: 0.6
        when: { broker-config: { broker: all, key: log.retention.ms, equals: "{wanted}" } }
      - share: 0.35
        when:
          all:
            - topic-config: { topic: "{topic}", key: retention.ms, source: dynamic-default }
            - broker-config:
                broker: default
                key: log.retention.ms
                one-of:
                  - "{hours}"
                  - "{=hours * 1000}"
                  - "{=hours * 3600}"
                  - "{=hours * 60000}"
                  - "{=wanted / 10}"
                  - "{=wanted * 10}"
                  - "{=wanted * 24}"
                  - "{=wanted - 3600000}"
                  - "{=wanted + 3600000}"
      - share: 0.25
        when:
          any:
            - broker-config: { broker: 1, key: log.retention.ms, equals: "{wanted}" }
            - broker-config: { broker: 2, key: log.retention.ms, equals: "{wanted}" }
            - broker-config: { broker: 3, key: log.retention.ms, equals: "{wanted}" }
      - share: 0.25
        when: { topic-config: { topic: "{topic}", key: retention.ms, equals: "{wanted}", source: topic } }
    cap: { share: 0.3, when: { broker-config: { broker: default, key: log.retention.ms, equals: "{hours}" } } }
    hints:
      - when: { broker-config: { broker: default, key: log.retention.ms, equals: "{hours}" } }
        share: 0.1
        say:
          ko: "시간 수를 그대로 적었습니다. 지금 기본값은 **{hours}밀리초**입니다! 보존 시간이 순식간에 지나 메시지가 지워지니 바로 고치세요."
          en: "That is the number of hours. The default is now **{hours} milliseconds**, so messages expire almost immediately. Fix it right away."
      - when: { broker-config: { broker: default, key: log.retention.ms, equals: "{=hours * 3600}" } }
        share: 0.4
        say:
          ko: "초로 계산한 값입니다. 이름 끝의 `.ms`는 밀리초라는 뜻입니다. 이대로면 메시지가 너무 일찍 지워지니 바로 고치세요."
          en: "That value is in seconds, but the `.ms` suffix means milliseconds. Fix it right away, or messages will be deleted far too early."
      - when: { broker-config: { broker: default, key: log.retention.ms, equals: "{=hours * 60000}" } }
        share: 0.4
        say:
          ko: "분으로 계산한 값입니다. 한 시간은 3,600,000밀리초입니다."
          en: "You calculated with minutes instead of hours. An hour is 3,600,000 milliseconds."
      - when: { broker-config: { broker: default, key: log.retention.ms, source: dynamic-default } }
        say:
          ko: "클러스터 기본값은 있지만 {hours}시간이 아닙니다. 밀리초로 다시 계산해 보세요."
          en: "There is a cluster-wide default, but it is not {hours} hours. Work out the milliseconds again."
      - when: { broker-config: { broker: default, key: retention.ms, source: dynamic-default } }
        share: 0.35
        say:
          ko: "`retention.ms`는 토픽 설정의 이름입니다. 브로커 설정으로도 저장은 되지만 아무 데도 쓰이지 않습니다. 브로커에서는 이름이 `log.`으로 시작합니다."
          en: "`retention.ms` is the topic config's name. As a broker config it is stored but has no effect. The broker config's name starts with `log.`."
      - when: { any: [ { broker-config: { broker: 1, key: log.retention.ms, source: dynamic-broker } }, { broker-config: { broker: 2, key: log.retention.ms, source: dynamic-broker } }, { broker-config: { broker: 3, key: log.retention.ms, source: dynamic-broker } } ] }
        say:
          ko: "브로커 하나하나에 설정했습니다(`--entity-name`). 나중에 추가되는 브로커에는 적용되지 않습니다. 클러스터 전체의 기본값을 가리키는 옵션을 `kafka-configs.sh --help`에서 찾아보세요."
          en: "You set it per broker (`--entity-name`), so a broker added later will not have it. Check `kafka-configs.sh --help` for the option that selects the cluster-wide default."
      - when: { topic-config: { topic: "{topic}", key: retention.ms, source: topic } }
        say:
          ko: "토픽 `{topic}`에만 설정했습니다. 클러스터 기본값은 브로커 설정(`--entity-type brokers`)입니다."
          en: "You set it only on the topic `{topic}`. The cluster-wide default is a broker config (`--entity-type brokers`)."
      - say:
          ko: |
            아직 클러스터 기본값이 없습니다. 브로커 한 대나 토픽 하나가 아니라, 모든 브로커가 함께 따르는 값을 정해야 합니다.

            `kafka-configs.sh`의 `--entity-type brokers`에는 브로커 번호 대신 모든 브로커의 기본값을 가리키는 옵션이 있습니다.

            `kafka-configs.sh --entity-type brokers --entity-default --alter --add-config log.retention.ms=…`에서 `…` 자리에 {hours}시간을 밀리초로 적어 실행하세요.
          en: |
            There is no cluster-wide default yet. You need a value that applies to all brokers, not to a single broker or topic.

            With `--entity-type brokers`, `kafka-configs.sh` has an option that selects the default for all brokers instead of one broker id.

            Replace `…` with {hours} hours in milliseconds and run `kafka-configs.sh --entity-type brokers --entity-default --alter --add-config log.retention.ms=…`
  - id: every-broker
    points: 2
    objective: precedence
    shows:
      ko: "브로커마다 따로 정한 값이 없으므로 기본값이 쓰입니다. `kafka-configs.sh --entity-type brokers --describe --all`의 `synonyms`가 DYNAMIC_DEFAULT_BROKER_CONFIG로 시작합니다."
      en: "No broker has an override, so the default applies: `synonyms` in `kafka-configs.sh --entity-type brokers --describe --all` starts with DYNAMIC_DEFAULT_BROKER_CONFIG."
    ask:
      ko: "**모든 브로커**가 그 값을 클러스터 기본값에서 가져오게 하세요. 따로 덮어쓴 브로커가 없어야 합니다."
      en: "Make sure **every broker** gets the value from that default, with no per-broker overrides."
    command: { run: "kafka-configs.sh --entity-type brokers --entity-name 1 --describe --all | grep log.retention", completes: false }
    expects:
      ko: "모든 브로커가 보존 기간 {hours}시간을 클러스터 전체 기본값에서 가져와야 하고, 브로커별로 덮어쓴 값이 없어야 합니다."
      en: "Every broker must get its retention time of {hours} hours from the cluster-wide default, and none may override it."
    check:
      all:
        - broker-config: { broker: all, key: log.retention.ms, equals: "{wanted}", source: dynamic-default }
        - broker-config: { broker: all, key: log.retention.ms, not-set-at: dynamic-broker }
    credit:
      - share: 0.6
        earned: default-set
        when:
          all:
            - topic-config: { topic: "{topic}", key: retention.ms, source: dynamic-default }
            - broker-config:
                broker: default
                key: log.retention.ms
                one-of:
                  - "{hours}"
                  - "{=hours * 1000}"
                  - "{=hours * 3600}"
                  - "{=hours * 60000}"
                  - "{=wanted / 10}"
                  - "{=wanted * 10}"
                  - "{=wanted * 24}"
                  - "{=wanted - 3600000}"
                  - "{=wanted + 3600000}"
            - broker-config: { broker: all, key: log.retention.ms, not-set-at: dynamic-broker }
      - { share: 0.3, done: default-set }
    hints:
      - when: { not: { broker-config: { broker: all, key: log.retention.ms, not-set-at: dynamic-broker } } }
        share: 0
        say:
          ko: "브로커에 따로 설정한 값이 남아 있어 기본값보다 우선합니다. `--entity-name`으로 설정한 값은 `--delete-config`로 지우세요."
          en: "A broker has its own value, which overrides the default. Use `--delete-config` to remove what was set with `--entity-name`."
      - say:
          ko: "브로커가 아직 이 값을 기본값에서 가져오지 않습니다. `kafka-configs.sh --entity-type brokers --describe --all`에서 `synonyms`의 `DYNAMIC_DEFAULT_BROKER_CONFIG`를 찾아보세요."
          en: "The brokers are not getting the value from the default yet. Look for `DYNAMIC_DEFAULT_BROKER_CONFIG` among the `synonyms` in `kafka-configs.sh --entity-type brokers --describe --all`."
  - id: topics-follow
    points: 2
    after: every-broker   # any broker may be asked about a topic, and it tells its own default
    objective: precedence
    shows:
      ko: "토픽에 직접 정한 값이 기본값보다 우선합니다. 그래서 `{audit}`만 바뀌지 않았습니다. `kafka-configs.sh --entity-type topics --describe --all`에서 두 토픽의 `synonyms`를 비교해 보세요."
      en: "A topic-level config overrides the default, which is why only `{audit}` did not change. Compare the `synonyms` of the two topics in `kafka-configs.sh --entity-type topics --describe --all`."
    ask:
      ko: "토픽 `{topic}`은 새 기본값을 **물려받고**, 1년 보관으로 따로 설정된 `{audit}`은 그대로여야 합니다."
      en: "The topic `{topic}` must **inherit** the new default, and `{audit}`, which has its own one-year retention, must stay unchanged."
    command: { run: "kafka-configs.sh --entity-type topics --entity-name {topic} --describe --all | grep ' retention.ms'", completes: false }
    expects:
      ko: "{topic} 토픽은 보존 기간 {hours}시간을 클러스터 기본값에서 물려받고, {audit} 토픽은 자체 설정인 1년을 유지해야 합니다."
      en: "Topic {topic} must inherit its retention time of {hours} hours from the cluster-wide default, and topic {audit} must keep its own setting of one year."
    check:
      all:
        - topic-config: { topic: "{topic}", key: retention.ms, equals: "{wanted}", source: dynamic-default }
        - topic-config: { topic: "{audit}", key: retention.ms, equals: 31536000000, source: topic }
    independent: true
    credit:
      - share: 0.6
        earned: default-set
        when:
          all:
            - topic-config: { topic: "{topic}", key: retention.ms, source: dynamic-default }
            - topic-config: { topic: "{audit}", key: retention.ms, equals: 31536000000, source: topic }
      - share: 0.3
        earned: default-set
        when: { topic-config: { topic: "{audit}", key: retention.ms, equals: 31536000000, source: topic } }
    cap:
      share: 0.45
      loss: true
      when:
        any:
          - not: { same-topic: { topic: "{audit}" } }
          - earliest-offset: { topic: "{audit}", at-least: 1 }
    hints:
      - when: { any: [ { not: { same-topic: { topic: "{audit}" } } }, { earliest-offset: { topic: "{audit}", at-least: 1 } } ] }
        dead-end: true
        share: 0
        say:
          ko: "1년 동안 보관해야 하는 `{audit}`의 기록이 삭제되었습니다. 이 토픽은 건드릴 필요가 없습니다. 실습을 되돌리거나 다시 시작하세요."
          en: "Records of `{audit}`, which must be kept for a year, were deleted. This topic needs no change. Undo, or restart the lab."
      - when: { topic-config: { topic: "{topic}", key: retention.ms, source: topic } }
        share: 0
        say:
          ko: "토픽 `{topic}`에 직접 설정한 `retention.ms`가 기본값보다 우선합니다. 토픽 설정을 지우면 기본값을 따릅니다."
          en: "`{topic}` has its own `retention.ms`, which overrides the default. Remove it and the topic will inherit the default."
      - when: { not: { topic-config: { topic: "{audit}", key: retention.ms, equals: 31536000000, source: topic } } }
        share: 0
        say:
          ko: "`{audit}`의 설정이 바뀌었습니다. 감사 로그는 1년(31536000000밀리초) 보관이어야 합니다. 되돌려 놓으세요."
          en: "The config of `{audit}` has changed. The audit log must be kept for one year (31536000000 ms), so restore that value."
      - say:
          ko: "클러스터 기본값이 설정되면 `{topic}`에도 자동으로 적용됩니다. 토픽에는 아무것도 설정하지 않아도 됩니다."
          en: "Once the cluster-wide default is set, `{topic}` inherits it automatically. You do not need to set anything on the topic."
solution:
  - console: kafka-configs.sh --entity-type brokers --entity-default --alter --add-config log.retention.ms={wanted}
right:
  - name: other-defaults-in-the-same-command
    does:
      - console: kafka-configs.sh --broker-defaults --alter --add-config log.cleaner.threads=2,log.retention.ms={wanted}
  - name: seconds-mended
    does:
      - console: kafka-configs.sh --entity-type brokers --entity-default --alter --add-config log.retention.ms={=hours * 3600}
      - console: kafka-configs.sh --entity-type brokers --entity-default --alter --delete-config log.retention.ms
      - console: kafka-configs.sh --entity-type brokers --entity-default --alter --add-config log.retention.ms={wanted}
  - name: broker-by-broker-first
    does:
      - console: kafka-configs.sh --entity-type brokers --entity-name 1 --alter --add-config log.retention.ms={wanted}
      - console: kafka-configs.sh --entity-type brokers --entity-name 2 --alter --add-config log.retention.ms={wanted}
      - console: kafka-configs.sh --entity-type brokers --entity-default --alter --add-config log.retention.ms={wanted}
      - console: kafka-configs.sh --entity-type brokers --entity-name 1 --alter --delete-config log.retention.ms
      - console: kafka-configs.sh --entity-type brokers --entity-name 2 --alter --delete-config log.retention.ms
  - name: from-a-file
    does:
      - file: { path: defaults.properties, text: "log.retention.ms={wanted}\n" }
      - console: kafka-configs.sh --entity-type brokers --entity-default --alter --add-config-file defaults.properties
  - name: on-the-topic-first
    does:
      - console: kafka-configs.sh --entity-type topics --entity-name {topic} --alter --add-config retention.ms={wanted}
      - console: kafka-configs.sh --entity-type brokers --entity-default --alter --add-config log.retention.ms={wanted}
      - console: kafka-configs.sh --entity-type topics --entity-name {topic} --alter --delete-config retention.ms
  - name: with-other-work-beside-it
    does:
      - produce: { topic: "{topic}", records: 30, value: "click-{i}" }
      - create-topic: { topic: "my-{topic}", partitions: 1, config: { retention.ms: 3600000 } }
      - console: kafka-configs.sh --entity-type brokers --entity-name 2 --alter --add-config log.cleaner.threads=2
      - console: kafka-configs.sh --entity-type brokers --entity-default --alter --add-config log.retention.ms={wanted}
      - console: kafka-configs.sh --entity-type topics --entity-name {audit} --alter --add-config min.insync.replicas=1
  - name: audit-changed-and-put-back
    does:
      - console: kafka-configs.sh --entity-type topics --entity-name {audit} --alter --delete-config retention.ms
      - console: kafka-configs.sh --entity-type brokers --entity-default --alter --add-config log.retention.ms={wanted}
      - console: kafka-configs.sh --entity-type topics --entity-name {audit} --alter --add-config retention.ms=31536000000
  - name: a-broker-was-away
    does:
      - stop-broker: 3
      - console: kafka-configs.sh --entity-type brokers --entity-default --alter --add-config log.retention.ms={wanted}
      - start-broker: 3
wrong:
  # The first two set another default, so that what an earlier attempt left on the same cluster decides nothing.
  - name: on-the-topic
    does:
      - console: kafka-configs.sh --entity-type brokers --entity-default --alter --add-config log.retention.ms=604800000
      - console: kafka-configs.sh --entity-type topics --entity-name {topic} --alter --add-config retention.ms={wanted}
    fails: [default-set, every-broker, topics-follow]
    score: [5, 35]
  - name: audit-overwritten
    does:
      - console: kafka-configs.sh --entity-type brokers --entity-default --alter --add-config log.retention.ms={wanted}
      - console: kafka-configs.sh --entity-type topics --entity-name {audit} --alter --add-config retention.ms={wanted}
    fails: topics-follow
    score: [55, 85]
  - name: seconds-for-milliseconds
    does:
      - console: kafka-configs.sh --entity-type brokers --entity-default --alter --add-config log.retention.ms={=hours * 3600}
    fails: [default-set, every-broker, topics-follow]
    score: [35, 65]
  - name: one-broker-differs
    does:
      - console: kafka-configs.sh --entity-type brokers --entity-default --alter --add-config log.retention.ms={wanted}
      - console: kafka-configs.sh --entity-type brokers --entity-name 2 --alter --add-config log.retention.ms={wanted}
    fails: every-broker
    score: [55, 85]
  - name: broker-by-broker
    does:
      - console: kafka-configs.sh --entity-type brokers --entity-default --alter --add-config log.retention.ms=604800000
      - console: kafka-configs.sh --entity-type brokers --entity-default --alter --delete-config log.retention.ms
      - console: kafka-configs.sh --entity-type brokers --entity-name 1 --alter --add-config log.retention.ms={wanted}
      - console: kafka-configs.sh --entity-type brokers --entity-name 2 --alter --add-config log.retention.ms={wanted}
      - console: kafka-configs.sh --entity-type brokers --entity-name 3 --alter --add-config log.retention.ms={wanted}
    fails: [default-set, every-broker, topics-follow]
    score: [20, 50]
  - name: name-of-the-topic-config     # brokers take it and ignore it
    does:
      - console: kafka-configs.sh --entity-type brokers --entity-default --alter --add-config retention.ms={wanted}
    fails: [default-set, every-broker, topics-follow]
    score: [5, 35]
  - name: one-broker-only
    does:
      - console: kafka-configs.sh --entity-type brokers --entity-name 1 --alter --add-config log.retention.ms={wanted}
    fails: [default-set, every-broker, topics-follow]
    score: [0, 30]
  - name: also-on-the-topic
    does:
      - console: kafka-configs.sh --entity-type brokers --entity-default --alter --add-config log.retention.ms={wanted}
      - console: kafka-configs.sh --entity-type topics --entity-name {topic} --alter --add-config retention.ms={wanted}
    fails: topics-follow
    score: [65, 95]
  - name: audit-follows-too
    does:
      - console: kafka-configs.sh --entity-type brokers --entity-default --alter --add-config log.retention.ms={wanted}
      - console: kafka-configs.sh --entity-type topics --entity-name {audit} --alter --delete-config retention.ms
    fails: topics-follow
    score: [55, 85]
  - name: taken-back
    does:
      - console: kafka-configs.sh --entity-type brokers --entity-default --alter --add-config log.retention.ms={wanted}
      - console: kafka-configs.sh --entity-type brokers --entity-default --alter --delete-config log.retention.ms
    fails: [default-set, every-broker, topics-follow]
    score: [0, 20]
  - name: minutes-for-hours
    does:
      - console: kafka-configs.sh --entity-type brokers --entity-default --alter --add-config log.retention.ms={=hours * 60000}
    fails: [default-set, every-broker, topics-follow]
    score: [35, 65]
  - name: one-broker-keeps-seven-days
    does:
      - console: kafka-configs.sh --entity-type brokers --entity-name 3 --alter --add-config log.retention.ms=604800000
      - console: kafka-configs.sh --entity-type brokers --entity-default --alter --add-config log.retention.ms={wanted}
    fails: [every-broker, topics-follow]
    score: [50, 80]
  - name: hours-as-milliseconds
    does:
      - console: kafka-configs.sh --entity-type brokers --entity-default --alter --add-config log.retention.ms={hours}
    fails: [default-set, every-broker, topics-follow]
    score: [15, 45]
  - name: topic-made-again-with-the-value
    does:
      - console: kafka-configs.sh --entity-type brokers --entity-default --alter --add-config log.retention.ms={wanted}
      - delete-topic: { topic: "{topic}" }
      - create-topic: { topic: "{topic}", partitions: 3, config: { retention.ms: "{wanted}" } }
    fails: topics-follow
    score: [50, 80]
  - name: audit-log-deleted-and-made-again
    does:
      - delete-topic: { topic: "{audit}" }
      - console: kafka-configs.sh --entity-type brokers --entity-default --alter --add-config log.retention.ms={wanted}
      - create-topic: { topic: "{audit}", partitions: 1, config: { retention.ms: "31536000000" } }
    fails: topics-follow
    score: [35, 65]
