# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "5.3"
questions:
  - id: exam-next-segment-name
    kind: cloze
    level: apply
    objective: segments
    given:
      middle: { from: 210, to: 390, step: 10 }
      active: { from: 520, to: 680, step: 10 }
      count: { from: 41, to: 89 }
    ask:
      ko: |
        파티션 폴더의 `.log` 파일입니다. 활성 세그먼트에는 레코드가 {count}건 있고, 빠진 오프셋은 없습니다. 다음 레코드를 쓸 때 새 세그먼트가 시작되고, 이어서 가장 오래된 세그먼트 하나가 보존 기간이 지나 지워집니다.

        ```text
        00000000000000000100.log
        00000000000000000{middle}.log
        00000000000000000{active}.log
        ```
      en: |
        These are the `.log` files of a partition. The active segment holds {count} records, and no offsets are missing. The next record starts a new segment, and then retention deletes the oldest segment.

        ```text
        00000000000000000100.log
        00000000000000000{middle}.log
        00000000000000000{active}.log
        ```
    text:
      ko: |
        - 새 파일의 이름(숫자 부분): [[name]]
        - 그 뒤 `--from-beginning`으로 읽으면 처음 나오는 오프셋: [[earliest]]
      en: |
        - Number in the new file's name: [[name]]
        - First offset that `--from-beginning` then returns: [[earliest]]
    blanks:
      name:
        answer: "active + count"
        why:
          ko: "파일 이름은 그 파일에 처음 들어가는 레코드의 오프셋입니다."
          en: "A file is named after the offset of its first record."
      earliest:
        answer: "middle"
        why:
          ko: "파일은 통째로 지워지고, 남은 레코드의 오프셋은 바뀌지 않습니다."
          en: "A file is deleted whole, and the remaining records keep their offsets."
    accept:
      - { given: { middle: 210, active: 520, count: 41 }, name: "561", earliest: "210" }
    reject:
      - { given: { middle: 210, active: 520, count: 41 }, name: "562", earliest: "0" }
    source: https://kafka.apache.org/43/implementation/log/

  - id: exam-two-step-lookup
    kind: cloze
    level: apply
    objective: indexes
    given:
      base: { from: 300, to: 600, step: 50 }
      distance: { pick: [47, 58, 86, 99, 131] }
    ask:
      ko: |
        한 파티션의 인덱스 파일에 든 항목 전부입니다. 컨슈머가 오프셋 {=base + distance}부터 읽겠다고 요청합니다.

        ```text
        00000000000000000{base}.index
          offset: {=base + 25} position: 4180
          offset: {=base + 50} position: 8420
        00000000000000000{=base + 60}.index
          offset: {=base + 80} position: 4260
          offset: {=base + 105} position: 8610
        00000000000000000{=base + 135}.index
          offset: {=base + 160} position: 4330
        ```
      en: |
        These are all the entries in a partition's index files. A consumer asks to read from offset {=base + distance}.

        ```text
        00000000000000000{base}.index
          offset: {=base + 25} position: 4180
          offset: {=base + 50} position: 8420
        00000000000000000{=base + 60}.index
          offset: {=base + 80} position: 4260
          offset: {=base + 105} position: 8610
        00000000000000000{=base + 135}.index
          offset: {=base + 160} position: 4330
        ```
    text:
      ko: |
        - 브로커가 여는 `.log` 파일의 이름(숫자 부분): [[file]]
        - 그 파일에서 훑기 시작하는 바이트 위치: [[position]]
      en: |
        - Number in the name of the `.log` file that the broker opens: [[file]]
        - Byte position in that file at which it starts scanning: [[position]]
    blanks:
      file:
        answer: "base + if(distance < 60, 0, 60)"
        why:
          ko: "이름의 숫자가 찾는 오프셋을 넘지 않는 마지막 파일입니다."
          en: "It is the last file whose name does not exceed the requested offset."
      position:
        answer: "if(distance < 50, 4180, if(distance < 60, 8420, if(distance < 105, 4260, 8610)))"
        why:
          ko: "가장 가까운 항목이 아니라, 찾는 오프셋을 넘지 않는 마지막 항목을 씁니다."
          en: "It uses the last entry that does not exceed the offset, not the nearest one."
    accept:
      - { given: { base: 300, distance: 47 }, file: "300", position: "4180" }
    reject:
      - { given: { base: 300, distance: 47 }, file: "300", position: "8420" }
    source: https://kafka.apache.org/43/implementation/log/#reads

  - id: exam-folders-from-describe
    kind: numeric
    level: apply
    objective: folders
    given:
      broker: { from: 1, to: 4 }
      small: { from: 11, to: 19 }
      large: { from: 40, to: 70, step: 10 }
    ask:
      ko: |
        토픽 `scans`의 배치이며, 오른쪽에 리더의 로그 크기를 덧붙였습니다. 복제본은 모두 리더를 따라잡았습니다. **브로커 {broker}**에 있는 `scans-*` 폴더의 크기를 모두 더하면 몇 GB인가요?

        ```text
        Partition: 0  Leader: 1  Replicas: 1,2  {small} GB
        Partition: 1  Leader: 2  Replicas: 2,3  {large} GB
        Partition: 2  Leader: 3  Replicas: 3,4  25 GB
        Partition: 3  Leader: 4  Replicas: 4,1  32 GB
        ```
      en: |
        This is the layout of topic `scans`, with the size of each leader's log added on the right. All replicas have caught up. How many GB do the `scans-*` directories on **broker {broker}** hold in total?

        ```text
        Partition: 0  Leader: 1  Replicas: 1,2  {small} GB
        Partition: 1  Leader: 2  Replicas: 2,3  {large} GB
        Partition: 2  Leader: 3  Replicas: 3,4  25 GB
        Partition: 3  Leader: 4  Replicas: 4,1  32 GB
        ```
    answer: "if(broker = 1, small + 32, if(broker = 2, small + large, if(broker = 3, large + 25, 57)))"
    quantity: data-size
    unit: GB
    mistakes:
      - when: "if(broker = 1, small, if(broker = 2, large, if(broker = 3, 25, 32)))"
        why:
          ko: "팔로워도 파티션 전체를 저장합니다."
          en: "A follower stores the whole partition too."
    solution:
      text:
        ko: "리더든 팔로워든 복제본마다 파티션 전체를 담은 폴더가 있습니다. `Replicas`에 브로커 {broker}이 있는 줄의 크기를 더합니다."
        en: "Every replica, leader or follower, has a directory with the whole partition. Add the sizes of the rows whose `Replicas` include broker {broker}."
    accept:
      - { given: { broker: 1, small: 11, large: 40 }, text: "43" }
    reject:
      - { given: { broker: 1, small: 11, large: 40 }, text: "11" }
    source: https://kafka.apache.org/43/operations/hardware-and-os/#disks-and-filesystem
