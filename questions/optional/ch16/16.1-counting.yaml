# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "16.1"
objectives:
  two-maps:
    ko: "브로커가 어떤 파일을 언제 매핑하는지 설명할 수 있다."
    en: "Can explain which files a broker maps, and when."
  need:
    ko: "세그먼트 수로 필요한 맵 수와 한도 안의 복제본 수를 계산할 수 있다."
    en: "Can calculate the maps needed, and the replicas that fit within a limit."
questions:
  - id: still-to-be-mapped
    kind: numeric
    level: analyse
    objective: two-maps
    given:
      segments: { pick: [21400, 28600, 35200] }
      mapped: { pick: [1800, 2400, 3600] }
      other: { pick: [410, 530] }
      total: { compute: mapped + other }
    ask:
      ko: |
        방금 재시작한 브로커입니다. 세그먼트 수와 그 밖의 맵은 그대로이고 모든 인덱스가 매핑된다면, 마지막 명령은 얼마를 출력하나요?

        ```text
        $ find /data -name '*.log' | wc -l
        {segments:raw}
        $ grep -c 'index$' /proc/11106/maps
        {mapped:raw}
        $ wc -l < /proc/11106/maps
        {total:raw}
        ```
      en: |
        This broker has just been restarted. If the segments and its other maps stay the same, what will the last command print once every index is mapped?

        ```text
        $ find /data -name '*.log' | wc -l
        {segments:raw}
        $ grep -c 'index$' /proc/11106/maps
        {mapped:raw}
        $ wc -l < /proc/11106/maps
        {total:raw}
        ```
    answer: segments * 2 + other
    quantity: { of: count, unit: map }
    mistakes:
      - when: segments * 2 + other + mapped
        why: { ko: "이미 매핑된 인덱스를 두 번 셌습니다.", en: "You counted the indexes that are already mapped twice." }
      - when: segments * 2
        why: { ko: "인덱스가 아닌 맵도 있습니다.", en: "There are also maps that are not indexes." }
      - when: segments + other
        why: { ko: "세그먼트마다 인덱스가 두 개입니다.", en: "Each segment has two indexes." }
    accept:
      - { given: { segments: 21400, mapped: 1800, other: 410 }, text: "43210" }
      - { given: { segments: 35200, mapped: 3600, other: 530 }, text: "70,930" }
    reject:
      - { given: { segments: 21400, mapped: 1800, other: 410 }, text: "45010" }
      - { given: { segments: 21400, mapped: 1800, other: 410 }, text: "42800" }
      - { given: { segments: 21400, mapped: 1800, other: 410 }, text: "21810" }
    solution:
      text:
        ko: "인덱스가 아닌 맵에 세그먼트마다 두 개를 더합니다."
        en: "Add two per segment to the maps that are not indexes."
      steps:
        - say: { ko: "모든 인덱스", en: "All indexes" }
          name: indexes
          value: segments * 2
        - say:
            ko: "그 밖의 맵(마지막 두 출력의 차이)을 더하면"
            en: "Plus the other maps (the difference of the last two counts)"
          value: indexes + other
    source: https://kafka.apache.org/43/operations/hardware-and-os/#os

  - id: fewer-after-restart
    kind: single-choice
    level: analyse
    objective: two-maps
    ask:
      ko: |
        브로커를 정상 종료했다가 다시 시작하자 맵 수가 아래처럼 줄었습니다. 디스크의 파일 수는 같습니다. 왜 줄었나요?

        ```text
        $ wc -l < /proc/11106/maps
        61396
        $ sudo systemctl restart kafka
        $ wc -l < /proc/12871/maps
        2789
        ```
      en: |
        After a clean restart, a broker's map count fell like this. The number of files on disk is unchanged. Why did it fall?

        ```text
        $ wc -l < /proc/11106/maps
        61396
        $ sudo systemctl restart kafka
        $ wc -l < /proc/12871/maps
        2789
        ```
    choices:
      - text: { ko: "옛 세그먼트의 인덱스를 아직 읽지 않았습니다.", en: "Old indexes have not been used yet." }
        correct: true
        why:
          ko: "인덱스는 처음 필요할 때 매핑되므로 다시 늘어납니다."
          en: "Indexes are mapped on first use, so the count will climb again."
      - text:
          ko: "옛 세그먼트의 인덱스를 힙으로 읽어 들였습니다."
          en: "The indexes of old segments were loaded into the heap."
        why: { ko: "브로커는 인덱스를 힙에 복사하지 않습니다.", en: "A broker does not copy indexes into its heap." }
      - text: { ko: "클라이언트 대부분이 아직 다시 접속하지 않았습니다.", en: "Most of the clients have not reconnected yet." }
        why: { ko: "연결이 차지하는 것은 디스크립터입니다.", en: "What a connection takes is a descriptor." }
      - text: { ko: "커널이 여러 파일의 맵을 하나로 합쳤습니다.", en: "The kernel has merged the maps of several files." }
        why: { ko: "서로 다른 파일은 맵 하나에 들어가지 않습니다.", en: "Different files cannot share one map." }
    source: https://github.com/apache/kafka/blob/trunk/storage/src/main/java/org/apache/kafka/storage/internals/log/LazyIndex.java

  - id: maps-with-a-margin
    kind: numeric
    level: apply
    objective: need
    given:
      partitions: { pick: [1500, 2500, 4000] }
      segments: { pick: [14, 28, 45] }
    ask:
      ko: "브로커 5대가 복제 계수 3인 파티션 {partitions}개를 고르게 나누어 가집니다. 복제본마다 세그먼트는 {segments}개입니다. 한 대의 인덱스에 필요한 맵 수에 그 30%를 더하면 몇 개인가요?"
      en: "5 brokers evenly share {partitions} partitions with replication factor 3. Each replica has {segments} segments. How many maps do the indexes of one broker need, with 30% added on top?"
    answer: partitions * 3 / 5 * segments * 2 * 1.3
    quantity: { of: count, unit: map }
    mistakes:
      - when: partitions * 3 / 5 * segments * 2 * 1.3 / 2
        why: { ko: "세그먼트마다 인덱스가 두 개입니다.", en: "Each segment has two indexes." }
      - when: partitions * 3 / 5 * segments * 2 * 1.3 / 3
        why: { ko: "팔로워도 인덱스를 매핑합니다.", en: "Followers map their indexes too." }
      - when: partitions * 3 / 5 * segments * 2
        why: { ko: "여유를 더하지 않았습니다.", en: "You did not add the margin." }
    accept:
      - { given: { partitions: 1500, segments: 14 }, text: "32760" }
      - { given: { partitions: 4000, segments: 45 }, text: "280,800" }
    reject:
      - { given: { partitions: 1500, segments: 14 }, text: "16380" }
      - { given: { partitions: 1500, segments: 14 }, text: "10920" }
      - { given: { partitions: 1500, segments: 14 }, text: "25200" }
    solution:
      text:
        ko: "한 대의 세그먼트마다 맵 두 개를 세고 여유를 더합니다."
        en: "Count two maps for each segment on one broker, then add the margin."
      steps:
        - say: { ko: "한 대의 복제본", en: "Replicas on one broker" }
          name: held
          value: partitions * 3 / 5
        - say: { ko: "인덱스의 맵", en: "Maps for indexes" }
          name: maps
          value: held * segments * 2
        - say: { ko: "여유 포함", en: "With the margin" }
          value: maps * 1.3
    source: https://kafka.apache.org/43/operations/hardware-and-os/#os

  - id: replicas-within-the-limit
    kind: numeric
    level: apply
    objective: need
    given:
      limit: { pick: [65530, 262144] }
      segments: { pick: [25, 49, 73, 169] }
    ask:
      ko: |
        JVM의 몫으로 맵 1,000개를 남겨 둡니다. 세그먼트가 {segments}개씩인 복제본을 이 서버의 브로커에 최대 몇 개 둘 수 있나요?

        ```text
        $ sysctl vm.max_map_count
        vm.max_map_count = {limit:raw}
        ```
      en: |
        You reserve 1,000 maps for the JVM. At most how many replicas with {segments} segments each can the broker on this server hold?

        ```text
        $ sysctl vm.max_map_count
        vm.max_map_count = {limit:raw}
        ```
    answer: floor((limit - 1000) / (segments * 2))
    quantity: { of: count, unit: replica }
    mistakes:
      - when: floor((limit - 1000) / segments)
        why: { ko: "세그먼트 하나가 맵 두 개를 씁니다.", en: "One segment takes two maps." }
      - when: floor((limit - 1000) / (segments * 3))
        why: { ko: "`.log`는 매핑되지 않습니다.", en: "The `.log` file is not mapped." }
      - when: floor(limit / (segments * 2))
        why: { ko: "JVM의 몫을 먼저 빼세요.", en: "Subtract the JVM's share first." }
    accept:
      - { given: { limit: 65530, segments: 25 }, text: "1290" }
      - { given: { limit: 262144, segments: 169 }, text: "772" }
    reject:
      - { given: { limit: 65530, segments: 25 }, text: "2581" }
      - { given: { limit: 65530, segments: 25 }, text: "860" }
      - { given: { limit: 65530, segments: 25 }, text: "1310" }
    solution:
      text:
        ko: "남는 맵을 복제본 하나의 맵 수로 나누고 내립니다."
        en: "Divide the remaining maps by those of one replica, and round down."
      steps:
        - say: { ko: "복제본 하나의 맵", en: "Maps per replica" }
          name: each
          value: segments * 2
        - say: { ko: "복제본 수", en: "Replicas" }
          value: floor((limit - 1000) / each)
    source: https://kafka.apache.org/43/operations/hardware-and-os/#os

  - id: fewer-maps
    kind: multiple-choice
    level: understand
    objective: need
    ask:
      ko: "세그먼트가 10분마다 바뀌고 그때 크기는 5 MB쯤인 토픽이 맵의 대부분을 씁니다. 세그먼트의 크기 한도는 기본값입니다. 시간이 지나면 맵 수가 줄어드는 변경을 모두 고르세요."
      en: "Most maps belong to a topic whose segments roll every 10 minutes, at about 5 MB. Its size limit per segment is the default. Select every change that lowers the map count over time."
    scoring: right-minus-wrong
    choices:
      - text: { ko: "`segment.ms`를 늘립니다.", en: "Raise `segment.ms`." }
        correct: true
        why: { ko: "같은 기간의 레코드가 더 적은 세그먼트에 들어갑니다.", en: "The same period fits in fewer segments." }
      - text: { ko: "`retention.ms`를 줄입니다.", en: "Lower `retention.ms`." }
        correct: true
        why: { ko: "삭제된 세그먼트의 맵은 해제됩니다.", en: "The maps of deleted segments are released." }
      - text: { ko: "`segment.bytes`를 늘립니다.", en: "Raise `segment.bytes`." }
        why:
          ko: "이 세그먼트들은 크기 한도에 닿기 전에 바뀝니다."
          en: "These segments roll before they reach the size limit."
      - text: { ko: "`segment.index.bytes`를 줄입니다.", en: "Lower `segment.index.bytes`." }
        why: { ko: "작은 인덱스도 맵 하나를 씁니다.", en: "A small index still takes one map." }
      - text: { ko: "파티션 수를 늘립니다.", en: "Add partitions." }
        why: { ko: "시간이 되어 바뀌는 세그먼트가 더 많아집니다.", en: "Even more segments would roll by time." }
    source: https://kafka.apache.org/43/configuration/topic-configs/#topicconfigs_segment.ms
