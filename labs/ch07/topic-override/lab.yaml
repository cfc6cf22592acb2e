# yaml-language-server: $schema=../../schemas/lab.schema.json
id: topic-override
section: "7.7"
title: { ko: 토픽마다 보존 기간 따로 정하기, en: Set retention per topic }
minutes: 15
difficulty: introductory
proves:
  - ko: "토픽의 보존 기간을 브로커 기본값과 다르게 설정할 수 있다."
    en: "Can give a topic a retention that differs from the brokers' default."
  - ko: "토픽에 설정된 값과 기본값에서 물려받은 값을 구분할 수 있다."
    en: "Can tell a value set on a topic from one inherited from a default."
cluster: { brokers: 1 }
vars:
  topic: { name: sessions }
  pinned: { name: ledger }
  days: { from: 2, to: 6 }
  wanted: { compute: days * 86400000 }
setup:
  - create-topic: { topic: "{topic}", partitions: 1 }
  - create-topic: { topic: "{pinned}", partitions: 1 }
  - produce: { topic: "{pinned}", records: 20, key: "account-{i}", value: "transfer-{i}" }
tasks:
  - id: shorter
    points: 2
    objective: defaults-for-new
    shows:
      ko: "토픽에 정한 값은 그 토픽에만 쓰입니다. `kafka-topics.sh --describe`의 Configs에 보입니다."
      en: "A topic-level config applies only to that topic: see Configs in `kafka-topics.sh --describe`."
    ask:
      ko: "토픽 `{topic}`의 메시지를 **{days}일** 동안만 보관하도록 토픽에 설정하세요."
      en: "Configure the topic `{topic}` to keep its messages for **{days} days** only."
    command: "kafka-configs.sh --entity-type topics --entity-name {topic} --alter --add-config [[retention.ms={wanted}]]"
    check:
      all:
        - topic-config: { topic: "{topic}", key: retention.ms, equals: "{wanted}", source: topic }
        - not: { topic-config: { topic: "{topic}", key: cleanup.policy, equals: compact } }   # would keep them for ever
    hints:
      - when: { topic-config: { topic: "{topic}", key: cleanup.policy, equals: compact } }
        share: 0.4
        say:
          ko: "이 토픽은 `cleanup.policy=compact`라서 컴팩션만 합니다. 보존 기간을 정해도 오래된 메시지가 지워지지 않습니다."
          en: "With `cleanup.policy=compact`, the topic is only compacted: nothing is deleted based on age, whatever the retention time."
      - when: { topic-config: { topic: "{topic}", key: retention.ms, equals: "{=wanted * 10}" } }
        share: 0.45
        say:
          ko: "0이 하나 더 붙어 **{=days * 10}일**이 되었습니다. 하루는 86,400,000밀리초입니다."
          en: "There is one zero too many: that is **{=days * 10} days**. A day is 86,400,000 ms."
      - when: { topic-config: { topic: "{topic}", key: retention.ms, equals: "{=days * 86400}", source: topic } }
        share: 0.35
        say:
          ko: "초로 계산한 값입니다. 이대로면 메시지가 몇 분 만에 지워집니다. `retention.ms`는 밀리초입니다."
          en: "That value is in seconds, so messages expire within minutes. `retention.ms` is in milliseconds."
      - when: { topic-config: { topic: "{topic}", key: retention.ms, equals: "{wanted}", source: dynamic-default } }
        share: 0.15
        say:
          ko: "값은 맞지만 토픽이 아니라 클러스터 기본값에 설정했습니다. 다른 토픽까지 모두 {days}일이 되었으니 `--entity-default` 설정은 지우고, 토픽에 설정하세요."
          en: "The value is right, but you set it as the cluster-wide default, so every other topic inherits it too. Remove it from `--entity-default` and set it on the topic."
      - when: { topic-config: { topic: "{topic}", key: retention.ms, source: topic } }
        share: 0.4
        say:
          ko: "토픽에 설정한 값은 있지만 {days}일이 아닙니다. 밀리초로 다시 계산해 보세요."
          en: "The topic has a value of its own, but it is not {days} days. Work out the milliseconds again."
      - say:
          ko: |
            토픽에는 아직 `retention.ms`가 설정되지 않아 기본값을 따릅니다. 시간 단위로 적는 `retention.hours`는 토픽에는 없는 설정입니다.

            토픽 설정은 `kafka-configs.sh`에 `--entity-type topics`를 지정해 바꿉니다.

            `kafka-configs.sh --entity-type topics --entity-name {topic} --alter --add-config retention.ms=…`에서 `…` 자리에 {days}일을 밀리초로 적어 실행하세요.
          en: |
            The topic has no `retention.ms` of its own yet and inherits the default. There is no `retention.hours` config for topics.

            Topic configs are changed with `kafka-configs.sh` and `--entity-type topics`.

            Replace `…` with {days} days in milliseconds and run `kafka-configs.sh --entity-type topics --entity-name {topic} --alter --add-config retention.ms=…`
  - id: pinned
    points: 2
    objective: defaults-for-new
    shows:
      ko: "기본값과 같은 값이라도 토픽에 적어 두면 기본값이 바뀌어도 그대로입니다. `kafka-configs.sh --entity-type topics --entity-name {pinned} --describe --all`의 `synonyms`가 이제 `DYNAMIC_TOPIC_CONFIG`로 시작합니다."
      en: "A value set explicitly on the topic stays when the default changes, even if the two are equal today. `synonyms` in `kafka-configs.sh --entity-type topics --entity-name {pinned} --describe --all` now starts with `DYNAMIC_TOPIC_CONFIG`."
    ask:
      ko: "거래 원장 `{pinned}`은 나중에 누가 기본값을 바꾸더라도 **7일**을 지키도록, 같은 값이라도 토픽에 **고정**하세요. 기록된 이체 20건은 그대로 남아 있어야 합니다."
      en: "Pin the ledger `{pinned}` to **7 days**. That matches today's default, but it must hold even if someone changes the default later. Its 20 transfers must stay."
    command: "kafka-configs.sh --entity-type topics --entity-name {pinned} --alter --add-config [[retention.ms=604800000]]"
    expects:
      ko: "{pinned} 토픽 자체에 보존 기간 7일이 밀리초 단위로 지정되어 있어야 합니다. 메시지는 보존 기간이 지났을 때만 삭제되어야 하므로, 컴팩션이나 용량 제한을 켜면 안 됩니다."
      en: "Topic {pinned} must have a retention time of 7 days in its own config, written in milliseconds. Messages must be deleted by age alone, without compaction or a size limit."
    check:
      all:
        - topic-config: { topic: "{pinned}", key: retention.ms, equals: 604800000, source: topic }
        - topic-config: { topic: "{pinned}", key: cleanup.policy, equals: delete }   # compaction drops older values of a key
        - topic-config: { topic: "{pinned}", key: retention.bytes, equals: -1 }      # so does a limit of size, before the time is over
        - same-topic: { topic: "{pinned}" }
    cap:
      share: 0.4
      loss: true
      when:
        any:
          - not: { same-topic: { topic: "{pinned}" } }
          - earliest-offset: { topic: "{pinned}", at-least: 1 }
    hints:
      - when: { not: { same-topic: { topic: "{pinned}" } } }
        dead-end: true
        share: 0
        say:
          ko: "원장 토픽이 없거나 새로 만들어져, 기록되어 있던 이체가 사라졌습니다. 설정은 토픽을 지우지 않고 바꿀 수 있습니다. 실습을 다시 시작하세요."
          en: "The ledger was deleted or recreated, and its transfers are lost. You can change a config without deleting the topic. Restart the lab."
      - when: { earliest-offset: { topic: "{pinned}", at-least: 1 } }
        dead-end: true
        share: 0
        say:
          ko: "원장의 이체가 삭제되었습니다. 보존 기간을 잠깐만 짧게 설정해도 브로커는 기한이 지난 레코드를 지웁니다. `retention.ms`의 단위는 밀리초입니다. 실습을 되돌리거나 다시 시작하세요."
          en: "Transfers were deleted from the ledger. A retention that is too short deletes records even if you correct it later. `retention.ms` is in milliseconds. Undo, or restart the lab."
      - when: { not: { topic-config: { topic: "{pinned}", key: cleanup.policy, equals: delete } } }
        share: 0.4
        say:
          ko: "컴팩션이 켜져 있습니다. 같은 키의 이체는 마지막 것만 남으므로 7일이 되기 전에 사라지는 기록이 생깁니다."
          en: "The ledger is compacted: only the last transfer for each key is kept, and the others are deleted before their 7 days are up."
      - when: { not: { topic-config: { topic: "{pinned}", key: retention.bytes, equals: -1 } } }
        share: 0.5
        say:
          ko: "크기 제한(`retention.bytes`)이 있습니다. 기록이 많은 날에는 7일이 되기 전에 지워집니다."
          en: "The topic has a size limit (`retention.bytes`): if many transfers come in, they are deleted before their 7 days are up."
      - when: { all: [ { topic-config: { topic: "{pinned}", key: retention.ms, equals: 604800000 } }, { not: { topic-config: { topic: "{pinned}", key: retention.ms, source: topic } } } ] }
        say:
          ko: |
            값은 7일로 보이지만 기본값을 물려받은 것입니다. 기본값이 바뀌면 함께 바뀝니다.

            같은 값이라도 토픽에 직접 설정해야 고정됩니다. 위 단계와 같은 방법으로 토픽 `{pinned}`에 `retention.ms`를 설정하세요.
          en: |
            It shows 7 days, but that value is inherited and will change with the default.

            A value is pinned only if it is set on the topic itself, even when it equals the default. Set `retention.ms` on the topic `{pinned}` as in the task above.
      - when: { topic-config: { topic: "{pinned}", key: retention.ms, equals: 6048000000 } }
        share: 0.45
        say:
          ko: "0이 하나 더 붙어 70일이 되었습니다."
          en: "There is one zero too many: that is 70 days."
      - when: { topic-config: { topic: "{pinned}", key: retention.ms, source: topic } }
        share: 0.3
        say:
          ko: "토픽에 값이 설정되어 있지만 7일이 아닙니다. 하루는 86,400,000밀리초입니다."
          en: "The topic has a value of its own, but it is not 7 days. A day is 86,400,000 ms."
      - say:
          ko: "`{pinned}`의 `retention.ms`를 토픽 설정으로 지정하세요."
          en: "Set `retention.ms` on the topic `{pinned}`."
solution:
  - console: kafka-configs.sh --entity-type topics --entity-name {topic} --alter --add-config retention.ms={wanted}
  - console: kafka-configs.sh --entity-type topics --entity-name {pinned} --alter --add-config retention.ms=604800000
right:
  - name: ledger-first-and-settings-beside-it
    does:
      - console: kafka-configs.sh --topic {pinned} --alter --add-config retention.ms=604800000,min.insync.replicas=1
      - console: kafka-configs.sh --topic {topic} --alter --add-config segment.ms=3600000,retention.ms={wanted}
  - name: one-zero-too-many-mended
    does:
      - console: kafka-configs.sh --entity-type topics --entity-name {topic} --alter --add-config retention.ms={=wanted * 10}
      - console: kafka-configs.sh --entity-type topics --entity-name {pinned} --alter --add-config retention.ms=6048000000
      - console: kafka-configs.sh --entity-type topics --entity-name {topic} --alter --delete-config retention.ms
      - console: kafka-configs.sh --entity-type topics --entity-name {topic} --alter --add-config retention.ms={wanted}
      - console: kafka-configs.sh --entity-type topics --entity-name {pinned} --alter --add-config retention.ms=604800000
  - name: from-a-file
    does:
      - file: { path: sessions.properties, text: "retention.ms={wanted}\n" }
      - file: { path: ledger.properties, text: "retention.ms = 604800000\ncleanup.policy = delete\n" }
      - console: kafka-configs.sh --entity-type topics --entity-name {topic} --alter --add-config-file sessions.properties
      - console: kafka-configs.sh --entity-type topics --entity-name {pinned} --alter --add-config-file ledger.properties
  - name: while-the-default-is-lowered
    does:
      - console: kafka-configs.sh --entity-type brokers --entity-default --alter --add-config log.retention.ms=86400000
      - console: kafka-configs.sh --entity-type topics --entity-name {topic} --alter --add-config retention.ms={wanted}
      - console: kafka-configs.sh --entity-type topics --entity-name {pinned} --alter --add-config retention.ms=604800000
  - name: with-records-and-another-topic
    does:
      - produce: { topic: "{topic}", records: 20, value: "login-{i}" }
      - create-topic: { topic: "my-{topic}", partitions: 2, config: { retention.ms: 1000 } }
      - produce: { topic: "{pinned}", records: 5, key: "account-{i}", value: "transfer-{i}" }
      - console: kafka-configs.sh --entity-type topics --entity-name {pinned} --alter --add-config retention.ms=604800000
      - console: kafka-configs.sh --entity-type topics --entity-name {topic} --alter --add-config retention.ms={wanted}
  - name: compacted-and-deleted
    does:
      - console: kafka-configs.sh --entity-type topics --entity-name {topic} --alter --add-config cleanup.policy=[compact,delete],retention.ms={wanted}
      - console: kafka-configs.sh --entity-type topics --entity-name {pinned} --alter --add-config retention.ms=604800000
  - name: seconds-corrected-before-anything-expired
    only: practice
    does:
      - console: kafka-configs.sh --entity-type topics --entity-name {pinned} --alter --add-config retention.ms=604800
      - advance: 2m
      - console: kafka-configs.sh --entity-type topics --entity-name {pinned} --alter --add-config retention.ms=604800000
      - advance: 20m
      - console: kafka-configs.sh --entity-type topics --entity-name {topic} --alter --add-config retention.ms={wanted}
wrong:
  - name: nothing-pinned
    does:
      - console: kafka-configs.sh --entity-type topics --entity-name {topic} --alter --add-config retention.ms={wanted}
    fails: pinned
    score: [35, 65]
  - name: one-zero-too-many
    does:
      - console: kafka-configs.sh --entity-type topics --entity-name {topic} --alter --add-config retention.ms={=wanted * 10}
      - console: kafka-configs.sh --entity-type topics --entity-name {pinned} --alter --add-config retention.ms=6048000000
    fails: [shorter, pinned]
    score: [30, 60]
  - name: seconds-for-milliseconds
    does:
      - console: kafka-configs.sh --entity-type topics --entity-name {topic} --alter --add-config retention.ms={=days * 86400}
      - console: kafka-configs.sh --entity-type topics --entity-name {pinned} --alter --add-config retention.ms=604800
    fails: [shorter, pinned]
    score: [25, 55]
  - name: removed-again
    does:
      - console: kafka-configs.sh --entity-type topics --entity-name {topic} --alter --add-config retention.ms={wanted}
      - console: kafka-configs.sh --entity-type topics --entity-name {pinned} --alter --add-config retention.ms=604800000
      - console: kafka-configs.sh --entity-type topics --entity-name {pinned} --alter --delete-config retention.ms
    fails: pinned
    score: [35, 65]
  - name: topics-swapped
    does:
      - console: kafka-configs.sh --entity-type topics --entity-name {pinned} --alter --add-config retention.ms={wanted}
      - console: kafka-configs.sh --entity-type topics --entity-name {topic} --alter --add-config retention.ms=604800000
    fails: [shorter, pinned]
    score: [20, 50]
  - name: on-the-brokers
    does:
      - console: kafka-configs.sh --entity-type brokers --entity-default --alter --add-config log.retention.ms={wanted}
    fails: [shorter, pinned]
    score: [0, 25]
  - name: default-set-to-seven-days   # the ledger would follow the next change of that default
    does:
      - console: kafka-configs.sh --entity-type topics --entity-name {topic} --alter --add-config retention.ms={wanted}
      - console: kafka-configs.sh --entity-type brokers --entity-default --alter --add-config log.retention.ms=604800000
    fails: pinned
    score: [35, 65]
  - name: default-lowered-and-ledger-pinned
    does:
      - console: kafka-configs.sh --entity-type topics --entity-name {pinned} --alter --add-config retention.ms=604800000
      - console: kafka-configs.sh --entity-type brokers --entity-default --alter --add-config log.retention.ms={wanted}
    fails: shorter
    score: [40, 70]
  - name: ledger-for-ever
    does:
      - console: kafka-configs.sh --entity-type topics --entity-name {topic} --alter --add-config retention.ms={wanted}
      - console: kafka-configs.sh --entity-type topics --entity-name {pinned} --alter --add-config retention.ms=-1
    fails: pinned
    score: [45, 75]
  - name: retention-of-tombstones
    does:
      - console: kafka-configs.sh --entity-type topics --entity-name {topic} --alter --add-config delete.retention.ms={wanted}
      - console: kafka-configs.sh --entity-type topics --entity-name {pinned} --alter --add-config delete.retention.ms=604800000
    fails: [shorter, pinned]
    score: [0, 25]
  - name: compacted-only               # nothing is deleted for its age
    does:
      - console: kafka-configs.sh --entity-type topics --entity-name {topic} --alter --add-config cleanup.policy=compact,retention.ms={wanted}
      - console: kafka-configs.sh --entity-type topics --entity-name {pinned} --alter --add-config retention.ms=604800000
    fails: shorter
    score: [55, 85]
  - name: ledger-also-limited-by-size  # goes before its 7 days are over
    does:
      - console: kafka-configs.sh --entity-type topics --entity-name {topic} --alter --add-config retention.ms={wanted}
      - console: kafka-configs.sh --entity-type topics --entity-name {pinned} --alter --add-config retention.ms=604800000,retention.bytes=1048576
    fails: pinned
    score: [60, 90]
  - name: ledger-compacted
    does:
      - console: kafka-configs.sh --entity-type topics --entity-name {topic} --alter --add-config retention.ms={wanted}
      - console: kafka-configs.sh --entity-type topics --entity-name {pinned} --alter --add-config retention.ms=604800000,cleanup.policy=compact
    fails: pinned
    score: [55, 85]
  - name: one-day-less
    does:
      - console: kafka-configs.sh --entity-type topics --entity-name {topic} --alter --add-config retention.ms={=wanted - 86400000}
      - console: kafka-configs.sh --entity-type topics --entity-name {pinned} --alter --add-config retention.ms=604800000
    fails: shorter
    score: [60, 90]
  - name: topics-of-other-names
    does:
      - create-topic: { topic: sessions, partitions: 1, config: { retention.ms: "{wanted}" } }
      - create-topic: { topic: ledger, partitions: 1, config: { retention.ms: "604800000" } }
    fails: [shorter, pinned]
    score: [0, 30]
  - name: ledger-made-again            # its transfers are lost
    does:
      - console: kafka-configs.sh --entity-type topics --entity-name {topic} --alter --add-config retention.ms={wanted}
      - delete-topic: { topic: "{pinned}" }
      - create-topic: { topic: "{pinned}", partitions: 1, config: { retention.ms: "604800000" } }
    fails: pinned
    score: [30, 60]
  - name: ledger-emptied-and-the-value-corrected
    only: practice
    does:
      - console: kafka-configs.sh --entity-type topics --entity-name {topic} --alter --add-config retention.ms={wanted}
      - console: kafka-configs.sh --entity-type topics --entity-name {pinned} --alter --add-config retention.ms=604800
      - advance: 20m
      - console: kafka-configs.sh --entity-type topics --entity-name {pinned} --alter --add-config retention.ms=604800000
    fails: pinned
    score: [25, 45]
  - name: ledger-emptied-by-a-short-default
    only: practice
    does:
      - console: kafka-configs.sh --entity-type brokers --entity-default --alter --add-config log.retention.ms={=days * 86400}
      - advance: 20m
      - console: kafka-configs.sh --entity-type topics --entity-name {topic} --alter --add-config retention.ms={wanted}
      - console: kafka-configs.sh --entity-type topics --entity-name {pinned} --alter --add-config retention.ms=604800000
    fails: pinned
    score: [25, 45]
