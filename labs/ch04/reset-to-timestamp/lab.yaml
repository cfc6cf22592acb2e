# yaml-language-server: $schema=../../schemas/lab.schema.json
id: reset-to-timestamp
section: "4.5"
title: { ko: 장애가 시작된 시각으로 그룹 되돌리기, en: Rewind a group to the start of an incident }
minutes: 20
difficulty: intermediate
proves:
  - ko: "커밋된 오프셋을 원하는 시각의 위치로 되돌릴 수 있다."
    en: "Can reset a group's committed offsets to a point in time."
  - ko: "같은 시각이라도 파티션마다 오프셋이 다르다는 것을 설명할 수 있다."
    en: "Can explain why the same timestamp maps to a different offset in each partition."
cluster: { brokers: 1 }
vars:
  topic: { name: transfers }
  group: { name: fraud-check }
  hour: { from: 10, to: 14 }
  minute: { from: 10, to: 59 }
  # 2026-01-05T00:00:00Z, 09:00 in Seoul: where the records begin.
  begin: { compute: "1767571200000 + 0 * hour" }
  past: { compute: (hour - 9) * 60 + minute }
  moment: { compute: begin + past * 60000 }
  again: { secret: { compute: "1440 - past + 960 - ceil(past * 2 / 3) + 720 - ceil(past / 2)" } }
answers:
  - id: again
    kind: number
    hides: group-lag
    ask:
      ko: "되돌린 뒤 그룹 `{group}`이 다시 처리할 메시지는 모두 몇 건인가요?"
      en: "How many messages will group `{group}` reprocess in total?"
setup:
  - create-topic: { topic: "{topic}", partitions: 3, config: { retention.ms: "-1" } }
  - produce: { topic: "{topic}", partition: 0, records: 1440, value: "transfer-0-{i}", time: "{begin}", every: 60000 }
  - produce: { topic: "{topic}", partition: 1, records: 960, value: "transfer-1-{i}", time: "{begin}", every: 90000 }
  - produce: { topic: "{topic}", partition: 2, records: 720, value: "transfer-2-{i}", time: "{begin}", every: 120000 }
tasks:
  - id: read-all
    points: 1
    mode: edge
    objective: next-offset
    shows:
      ko: "끝까지 처리한 그룹의 커밋은 로그의 끝, 곧 다음에 들어올 메시지의 오프셋입니다. `kafka-consumer-groups.sh --group {group} --describe`에서 CURRENT-OFFSET과 LOG-END-OFFSET이 같습니다."
      en: "A group that has processed everything has committed the end of the log, which is the offset of the next message to arrive. CURRENT-OFFSET and LOG-END-OFFSET in `kafka-consumer-groups.sh --group {group} --describe` are equal."
    # The state is the goal: it is where the work of this lab begins, and anybody may bring it about.
    ask:
      ko: "먼저 사고 당시의 상태를 만듭니다. 그룹 `{group}`의 커밋이 `{topic}`의 세 파티션 모두 **끝**에 있게 하세요. 컨슈머로 끝까지 읽어도 되고, 도구로 옮겨도 됩니다."
      en: "First, recreate that morning's state: the committed offsets of group `{group}` must be at the **end** of all three partitions of `{topic}`. Read to the end with a consumer, or move them there with a tool."
    command: "kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning"
    check:
      committed-position: { group: "{group}", topic: "{topic}", at: end, or-earlier: reached }
    hints:
      - when: { committed-position: { group: "{group}", topic: "{topic}", at: "{moment}" } }
        share: 0
        say:
          ko: "그룹이 이미 되돌아가 있지만, 끝에 있는 것은 확인하지 못했습니다. 끝으로 옮기고, 이 단계가 완료로 바뀐 뒤에 되돌리세요."
          en: "The group is already rewound, but it was not seen at the end. Move it to the end, and rewind it once this task is marked as done."
      - when: { all: [ { group-exists: { group: "{group}" } }, { not: { committed-offset: { group: "{group}", topic: "{topic}", at-least: 0 } } } ] }
        say:
          ko: "아직 커밋하지 않은 파티션이 있습니다. 새 그룹은 기본으로 끝(latest)부터 읽으므로, 처음부터 읽도록 `--from-beginning`(`auto.offset.reset=earliest`)을 지정하세요."
          en: "At least one partition has no committed offset yet. A new group starts at the end (latest) by default, so read with `--from-beginning` (`auto.offset.reset=earliest`)."
      - when: { group-exists: { group: "{group}" } }
        say:
          ko: "아직 읽지 않은 메시지가 남아 있습니다. 세 파티션의 LAG가 모두 0이 될 때까지 읽으세요."
          en: "Some messages are unread. Read until the LAG of all three partitions is 0."
      - say:
          ko: |
            그룹 `{group}`이 아직 없습니다. 그룹은 그 이름으로 읽거나 오프셋을 정할 때 생깁니다.

            컨슈머로 읽는다면 `--group`으로 이름을 주고 처음부터 끝까지 읽으세요. 도구로 옮긴다면 `kafka-consumer-groups.sh`의 `--reset-offsets`에 끝으로 보내는 옵션이 있습니다.

            `kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning`을 실행하고, 더 나오는 메시지가 없으면 `Ctrl+C`로 끝내세요.
          en: |
            Group `{group}` does not exist yet. A group is created when a consumer reads with that group name, or when its offsets are set.

            With a consumer, pass the group name with `--group` and read from start to end. With a tool, `kafka-consumer-groups.sh` with `--reset-offsets` has an option that moves the offsets to the end.

            Run `kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning`, and stop it with `Ctrl+C` when no more messages appear.
  - id: rewound
    points: 3
    # Once done it stays done: the group may then process those messages again, as the story goes.
    mode: edge
    after: read-all
    objective: rewind
    shows:
      ko: "같은 시각이라도 파티션마다 오프셋이 다릅니다. 그룹을 다시 실행하면 각 파티션에서 그 시각 이후의 첫 메시지부터 읽습니다. `kafka-consumer-groups.sh --group {group} --describe`의 CURRENT-OFFSET을 파티션끼리 비교해 보세요."
      en: "The same timestamp maps to a different offset in each partition. After a restart, the group reads each partition from the first message at or after that time. Compare the partitions' CURRENT-OFFSET in `kafka-consumer-groups.sh --group {group} --describe`."
    ask:
      ko: "그룹 `{group}`의 커밋을 **한국 시간 2026년 1월 5일 {hour}시 {minute}분 00초**의 위치로 되돌리세요. 세 파티션 모두입니다."
      en: "Reset the committed offsets of group `{group}` to **{hour}:{minute}:00 on 5 January 2026, Seoul time (UTC+9)**, in all three partitions."
    check:
      committed-position: { group: "{group}", topic: "{topic}", at: "{moment}", or-earlier: rewound }
    credit:
      - { share: 0.85, holds: true }
      - { share: 0.6, holds: true, keep: true }
      - share: 0.45
        done: read-all
        keep: true
        when:
          any:
            - committed-position: { group: "{group}", topic: "{topic}", partition: 0, at: "{=moment + 32400000}" }
            - committed-position: { group: "{group}", topic: "{topic}", partition: 1, at: "{=moment + 32400000}" }
            - committed-position: { group: "{group}", topic: "{topic}", partition: 2, at: "{=moment + 32400000}" }
      - share: 0.3
        done: read-all
        when: { group-lag: { group: "{group}", topic: "{topic}", at-least: 1, at-most: 3119 } }
    hold: 3s
    hints:
      - when: { group-members: { group: "{group}", at-least: 1 } }
        say:
          ko: "그룹에 실행 중인 컨슈머가 있습니다. 멤버가 있는 동안에는 오프셋을 되돌릴 수 없고, 되돌려도 컨슈머가 다시 덮어씁니다. 먼저 컨슈머를 종료하세요."
          en: "A consumer in the group is running. Offsets cannot be reset while the group has members, and the consumer would overwrite them anyway. Stop it first."
      - when: { any: [ { committed-position: { group: "{group}", topic: "{topic}", partition: 0, at: "{=moment + 32400000}" } }, { committed-position: { group: "{group}", topic: "{topic}", partition: 1, at: "{=moment + 32400000}" } }, { committed-position: { group: "{group}", topic: "{topic}", partition: 2, at: "{=moment + 32400000}" } } ] }
        share: 0.45
        say:
          ko: |
            정확히 **9시간** 뒤로 갔습니다. `--to-datetime`에 시간대를 적지 않으면 UTC로 읽습니다.

            한국 시간 {hour}시는 UTC {=hour - 9}시입니다. 시각 뒤에 `+09:00`을 붙이거나 UTC로 바꿔 적으세요.
          en: |
            The offsets are exactly **9 hours** too late. `--to-datetime` reads a time without a time zone as UTC.

            {hour}:00 in Seoul is {=hour - 9}:00 UTC: add `+09:00`, or write the time in UTC.
      - when: { committed-position: { group: "{group}", topic: "{topic}", at: earliest } }
        share: 0.1
        say:
          ko: "맨 처음(earliest)으로 되돌아갔습니다. 사고 전 메시지까지 다시 처리하게 됩니다. 시각으로 위치를 찾는 옵션을 써 보세요. 시각을 지정했는데도 이렇게 되었다면 UTC로 바꾸면서 9시간을 두 번 뺀 것은 아닌지 확인하세요."
          en: "The group is back at the very start (earliest) and would also reprocess the messages from before the incident. Use the option that looks up offsets by time. If you did give a time, check that you did not subtract the 9 hours twice."
      - when: { any: [ { committed-position: { group: "{group}", topic: "{topic}", partition: 0, at: "{moment}" } }, { committed-position: { group: "{group}", topic: "{topic}", partition: 1, at: "{moment}" } }, { committed-position: { group: "{group}", topic: "{topic}", partition: 2, at: "{moment}" } } ] }
        share: 0.35
        say:
          ko: "일부 파티션만 되돌아갔습니다. `--topic {topic}:0`처럼 파티션을 지정했거나, 한 파티션의 오프셋을 모든 파티션에 썼을 수 있습니다. 시각은 같아도 오프셋은 파티션마다 다릅니다."
          en: "Only some partitions were reset correctly. You may have specified a partition, as in `--topic {topic}:0`, or used one partition's offset for all of them. The same timestamp maps to a different offset in each partition."
      - when: { committed-position: { group: "{group}", topic: "{topic}", at: end } }
        say:
          ko: |
            그룹이 아직 끝에 있습니다. 되돌릴 시각은 하나여도 그 시각의 오프셋은 파티션마다 다릅니다. 오프셋은 도구로 찾을 수 있습니다.

            `kafka-consumer-groups.sh`의 `--reset-offsets`에는 시각으로 위치를 찾는 옵션이 있습니다. `--by-duration`은 현재 시각에서 거슬러 계산하므로 이 날짜의 메시지를 찾지 못합니다.

            `kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --dry-run --to-datetime …`으로 먼저 확인하세요. 시각은 `2026-01-05T12:00:00.000`처럼 적고, 시간대가 없으면 UTC로 읽습니다. 실제로 바꾸려면 `--dry-run` 대신 `--execute`를 씁니다.
          en: |
            The group is still at the end. You need to rewind it to a point in time, which has a different offset in each partition. The tool looks up the offsets for you.

            `kafka-consumer-groups.sh` with `--reset-offsets` has an option that looks up offsets by time. `--by-duration` counts back from now, which is after all of these messages.

            Try `kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --dry-run --to-datetime …` first. Write the time like `2026-01-05T12:00:00.000`; without a time zone, it is read as UTC. To apply the reset, use `--execute` in place of `--dry-run`.
      - say:
          ko: "`kafka-consumer-groups.sh`의 `--reset-offsets`에는 시각으로 되돌리는 옵션이 있습니다. `--help`에서 찾아보고, 먼저 `--dry-run`으로 결과를 확인하세요."
          en: "`kafka-consumer-groups.sh` with `--reset-offsets` has an option that resets to a point in time. Find it in `--help`, and try it with `--dry-run` first."
  - id: count-again
    points: 2
    objective: measure-lag
    shows:
      ko: "랙은 로그의 끝에서 커밋된 오프셋을 뺀 값입니다. 되돌린 만큼 랙이 늘고, 그만큼 다시 처리됩니다. `kafka-consumer-groups.sh --group {group} --describe`의 LAG 열 합계입니다."
      en: "Lag is the end of the log minus the committed offset. It grew by the number of messages that you rewound, and those are reprocessed. Add up the LAG column of `kafka-consumer-groups.sh --group {group} --describe`."
    ask:
      ko: "다시 처리할 메시지 수를 적으세요."
      en: "Write down how many messages will be reprocessed."
    command: { run: "kafka-consumer-groups.sh --describe --group {group}", completes: false }
    check:
      answer-number: { answer: again, equals: "{again}" }
    credit:
      - share: 0.65
        earned: rewound
        when:
          all:
            - group-lag: { group: "{group}", topic: "{topic}", at-least: 1, at-most: 3119 }
            - answer-fact: { answer: again, fact: { group-lag: { group: "{group}", topic: "{topic}" } } }
    hints:
      - when: { answer-number: { answer: again, equals: "{=3120 - again}" } }
        share: 0.25
        say:
          ko: "되돌린 위치 **앞**에 있는 메시지 수입니다. 다시 처리할 것은 그 뒤에 남은 메시지입니다."
          en: "That is the number of messages **before** the reset position. The ones after it will be reprocessed."
      - when: { any: [ { answer-number: { answer: again, equals: "{=1440 - past}" } }, { answer-number: { answer: again, equals: "{=960 - ceil(past * 2 / 3)}" } }, { answer-number: { answer: again, equals: "{=720 - ceil(past / 2)}" } } ] }
        share: 0.4
        say:
          ko: "파티션 하나의 값입니다. 세 파티션의 랙을 더하세요."
          en: "That is the lag of one partition. Add up all three."
      - when: { answer-number: { answer: again, equals: "{=again - 540 - 360 - 270}" } }
        share: 0.65
        say:
          ko: "9시간 늦은 위치를 기준으로 센 값입니다. 시간대를 확인하세요."
          en: "That count starts 9 hours too late. Check the time zone."
      - when: { answer-number: { answer: again, equals: 3120 } }
        share: 0
        say:
          ko: "토픽에 있는 메시지 전체입니다. 되돌린 위치부터 끝까지만 세세요."
          en: "That is every message in the topic. Count only from the reset position to the end."
      - say:
          ko: |
            되돌린 뒤의 랙이 곧 다시 처리할 메시지 수입니다.

            `kafka-consumer-groups.sh --describe --group {group}`을 실행하고 세 파티션의 LAG를 더하세요.
          en: |
            After the reset, the lag is the number of messages that will be reprocessed.

            Run `kafka-consumer-groups.sh --describe --group {group}`, and add up the LAG of the three partitions.
  - id: keep-the-log
    points: 1
    shows-numbers: true
    objective: rewind
    shows:
      ko: "되돌린 것은 그룹의 오프셋뿐이고, 메시지 3,120건은 그대로입니다. `kafka-get-offsets.sh --topic {topic}`의 끝 오프셋을 더하면 확인할 수 있습니다. 같은 토픽을 읽는 다른 그룹도 영향을 받지 않습니다."
      en: "Only the group's offsets moved, and the 3,120 messages are untouched. To check, add up the offsets from `kafka-get-offsets.sh --topic {topic}`. Other groups that read the topic are not affected."
    after: rewound
    ask:
      ko: "토픽 `{topic}`의 메시지는 그대로 두세요. 오프셋만 옮깁니다."
      en: "Leave the messages in `{topic}` as they are. Change only the offsets."
    check:
      all:
        - same-topic: { topic: "{topic}" }
        - earliest-offset: { topic: "{topic}", since-start: true, equals: 0 }
        - end-offset: { topic: "{topic}", equals: 3120 }
    credit:
      - { share: 0.7, holds: true, earned: rewound }
    cap:
      share: 0.35
      loss: true
      when:
        any:
          - not: { same-topic: { topic: "{topic}" } }
          - earliest-offset: { topic: "{topic}", at-least: 1 }
    hints:
      - when: { end-offset: { topic: "{topic}", at-least: 3121 } }
        dead-end: true
        say:
          ko: "준비한 뒤에 메시지가 더 들어왔습니다. 실습을 다시 시작하면 새 토픽에서 할 수 있습니다."
          en: "Messages were added after the lab was prepared. Restart the lab to work on a fresh topic."
      - say:
          ko: "메시지가 지워졌거나 토픽이 다시 만들어졌습니다. 실습을 다시 시작해 새 토픽에서 해 보세요."
          en: "Messages were deleted, or the topic was recreated. Restart the lab to work on a fresh topic."
solution:
  - consume: { topic: "{topic}", group: "{group}", commit: manual }
  - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-datetime {=iso(moment)} --execute
  - answer: { answer: again, value: "{again}" }
right:
  - name: seoul-time-with-its-zone
    does:
      - console: { run: "kafka-console-consumer.sh --topic {topic} --group {group} --from-beginning --max-messages 3120" }
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-datetime 2026-01-05T{hour}:{minute}:00.000+09:00 --dry-run
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-datetime 2026-01-05T{hour}:{minute}:00.000+09:00 --execute
      - answer: { answer: again, fact: { group-lag: { group: "{group}", topic: "{topic}" } } }
  - name: partition-by-partition
    does:
      - consume: { topic: "{topic}", group: "{group}", commit: auto }
      - console: kafka-consumer-groups.sh --group {group} --topic {topic}:2 --reset-offsets --to-datetime {=iso(moment)} --execute
      - console: kafka-consumer-groups.sh --group {group} --topic {topic}:0 --reset-offsets --to-datetime {=iso(moment)} --execute
      - console: kafka-consumer-groups.sh --group {group} --topic {topic}:1 --reset-offsets --to-datetime {=iso(moment)} --execute
      - answer: { answer: again, value: "{again}" }
  - name: committed-by-an-application
    does:
      - consume: { topic: "{topic}", group: "{group}", commit: manual }
      - commit: { group: "{group}", topic: "{topic}", partition: 0, offset: "{past}" }
      - commit: { group: "{group}", topic: "{topic}", partition: 1, offset: "{=ceil(past * 2 / 3)}" }
      - commit: { group: "{group}", topic: "{topic}", partition: 2, offset: "{=ceil(past / 2)}" }
      - answer: { answer: again, value: "{again}" }
  - name: nine-hours-late-and-put-right
    does:
      - consume: { topic: "{topic}", group: "{group}", commit: manual }
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-datetime {=iso(moment + 32400000)} --execute
      - answer: { answer: again, fact: { group-lag: { group: "{group}", topic: "{topic}" } } }
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-datetime {=iso(moment)} --execute
      - answer: { answer: again, fact: { group-lag: { group: "{group}", topic: "{topic}" } } }
  - name: from-a-file-beside-another-group
    does:
      - consume: { topic: "{topic}", group: "{group}-test", commit: auto }
      - consume: { topic: "{topic}", group: "{group}", records: 1000, commit: manual }
      - consume: { topic: "{topic}", group: "{group}", commit: manual }
      - file: { path: offsets.csv, text: "{topic},0,{past}\n{topic},1,{=ceil(past * 2 / 3)}\n{topic},2,{=ceil(past / 2)}\n" }
      - console: kafka-consumer-groups.sh --group {group} --reset-offsets --from-file offsets.csv --execute
      - answer: { answer: again, value: "{again}" }
  - name: brought-to-the-end-by-a-tool
    does:
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-latest --execute
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-datetime {=iso(moment)} --execute
      - answer: { answer: again, value: "{again}" }
  - name: processed-again-afterwards
    does:
      - consume: { topic: "{topic}", group: "{group}", commit: manual }
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-datetime {=iso(moment)} --execute
      - advance: 10s
      - consume: { topic: "{topic}", group: "{group}", commit: manual }
      - answer: { answer: again, value: "{again}" }
wrong:
  - name: earliest
    does:
      - consume: { topic: "{topic}", group: "{group}", commit: manual }
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-earliest --execute
      - answer: { answer: again, value: "3120" }
    fails: [rewound, count-again]
    score: [15, 45]
  - name: one-partition
    does:
      - consume: { topic: "{topic}", group: "{group}", commit: manual }
      - console: kafka-consumer-groups.sh --group {group} --topic {topic}:0 --reset-offsets --to-datetime {=iso(moment)} --execute
      - answer: { answer: again, value: "{=1440 - past}" }
    fails: [rewound, count-again]
    score: [35, 65]
  - name: seoul-time-as-utc
    does:
      - consume: { topic: "{topic}", group: "{group}", commit: manual }
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-datetime {=iso(moment + 32400000)} --execute
      - answer: { answer: again, fact: { group-lag: { group: "{group}", topic: "{topic}" } } }
    fails: [rewound, count-again]
    score: [45, 75]
  - name: by-duration
    does:
      - consume: { topic: "{topic}", group: "{group}", commit: manual }
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --by-duration PT9H --execute
    fails: [rewound, count-again]
    score: [5, 35]
  - name: only-a-dry-run
    does:
      - consume: { topic: "{topic}", group: "{group}", commit: manual }
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-datetime {=iso(moment)} --dry-run
      - answer: { answer: again, value: "{again}" }
    fails: rewound
    score: [30, 60]
  - name: one-offset-for-all
    does:
      - consume: { topic: "{topic}", group: "{group}", commit: manual }
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-offset {past} --execute
      - answer: { answer: again, fact: { group-lag: { group: "{group}", topic: "{topic}" } } }
    fails: [rewound, count-again]
    score: [35, 65]
  - name: another-group
    does:
      - consume: { topic: "{topic}", group: "{group}-test", commit: manual }
      - console: kafka-consumer-groups.sh --group {group}-test --topic {topic} --reset-offsets --to-datetime {=iso(moment)} --execute
      - answer: { answer: again, value: "{again}" }
    fails: [read-all, rewound]
    score: [25, 60]
  - name: never-at-the-end
    does:
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-datetime {=iso(moment)} --execute
      - answer: { answer: again, value: "{again}" }
    fails: read-all
    score: [65, 95]
  - name: rewound-before-reading
    does:
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-datetime {=iso(moment)} --execute
      - advance: 10s
      - answer: { answer: again, value: "{again}" }
      - consume: { topic: "{topic}", group: "{group}", commit: manual }
    fails: rewound
    score: [50, 80]
  - name: three-minutes-late
    does:
      - consume: { topic: "{topic}", group: "{group}", commit: manual }
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-datetime {=iso(moment + 180000)} --execute
      - answer: { answer: again, fact: { group-lag: { group: "{group}", topic: "{topic}" } } }
    fails: [rewound, count-again]
    score: [50, 80]
  - name: older-messages-deleted
    does:
      - consume: { topic: "{topic}", group: "{group}", commit: manual }
      - file: { path: old.json, text: '{{"partitions":[{{"topic":"{topic}","partition":0,"offset":{past}},{{"topic":"{topic}","partition":1,"offset":{=ceil(past * 2 / 3)}},{{"topic":"{topic}","partition":2,"offset":{=ceil(past / 2)}}]}' }
      - console: kafka-delete-records.sh --offset-json-file old.json
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-earliest --execute
      - answer: { answer: again, value: "{again}" }
    fails: keep-the-log
    score: [20, 50]
  - name: nothing-committed
    does:
      - consume: { topic: "{topic}", group: "{group}", commit: none }
      - answer: { answer: again, value: "{again}" }
    fails: [read-all, rewound]
    score: [20, 50]
  - name: count-of-what-was-right
    does:
      - consume: { topic: "{topic}", group: "{group}", commit: manual }
      - console: kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets --to-datetime {=iso(moment)} --execute
      - answer: { answer: again, value: "{=3120 - again}" }
    fails: count-again
    score: [60, 90]
