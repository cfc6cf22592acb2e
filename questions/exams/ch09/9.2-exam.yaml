# yaml-language-server: $schema=../../schemas/bank.schema.json
section: "9.2"
questions:
  - id: exam-volumes-and-server-limit
    kind: cloze
    level: understand
    objective: volume-limits
    given:
      each: { from: 120, to: 240, step: 20 }
      count: { from: 3, to: 5 }
      server: { from: 310, to: 910, step: 100 }
    ask:
      ko: |
        한도가 {each} MB/s인 네트워크 볼륨 {count}개를 `log.dirs`에 따로 적었습니다. 서버 자체의 볼륨 대역폭은 {server} MB/s이고, 다른 병목은 없습니다. 디스크에 꾸준히 쓸 수 있는 양은 초당 최대 **몇 MB**인가요?
      en: |
        A broker lists {count} network volumes, each limited to {each} MB/s, separately in `log.dirs`. The server's own volume bandwidth is {server} MB/s, and there is no other bottleneck. What is the highest sustained write rate, in **MB per second**?
    text:
      ko: |
        - 쓰기가 파티션 하나에 몰릴 때: [[single]]
        - 쓰기가 모든 볼륨의 파티션에 고르게 나뉠 때: [[spread]]
      en: |
        - If all writes go to one partition: [[single]]
        - If writes are spread evenly over partitions on all volumes: [[spread]]
    blanks:
      single:
        answer: "each"
        why:
          ko: "파티션 하나는 볼륨 하나에만 저장됩니다."
          en: "A partition is stored on a single volume."
      spread:
        answer: "min(server, each * count)"
        why:
          ko: "볼륨 한도의 합과 서버의 한도 가운데 작은 쪽에 걸립니다."
          en: "The lower of the volumes' combined limit and the server's limit applies."
    accept:
      - { given: { each: 120, count: 3, server: 310 }, single: "120", spread: "310" }
    reject:
      - { given: { each: 120, count: 3, server: 310 }, single: "310", spread: "360" }
    source: https://docs.aws.amazon.com/ebs/latest/userguide/ebs-volume-types.html

  - id: exam-copy-after-replacement
    kind: cloze
    level: understand
    objective: local-or-network
    given:
      held: { from: 400, to: 900, step: 50 }
      missed: { from: 11, to: 39 }
    ask:
      ko: |
        복제본 {held} GB를 가진 브로커의 클라우드 서버를 새 서버로 바꾸고 같은 노드 ID로 시작합니다. 그동안 이 브로커의 파티션에는 {missed} GB가 더 쓰였고, 지워진 레코드는 없습니다. 기존 디스크는 가능하면 재사용합니다. 다른 브로커에서 **몇 GB**를 복제해 와야 하나요?
      en: |
        A broker holds {held} GB of replicas. You replace its cloud server and start the new one with the same node ID, reusing the disk if that is possible. Meanwhile, {missed} GB more was written to its partitions, and nothing was deleted. **How many GB** must it copy from other brokers?
    text:
      ko: |
        - 로그가 로컬 NVMe 디스크에 있었을 때: [[local]]
        - 로그가 네트워크 볼륨에 있었을 때: [[network]]
      en: |
        - If its logs were on a local NVMe disk: [[local]]
        - If its logs were on a network volume: [[network]]
    blanks:
      local:
        answer: "held + missed"
        why:
          ko: "로컬 디스크는 서버와 함께 없어지므로 로그 전체를 받아야 합니다."
          en: "A local disk goes with its server, so the whole logs must be copied."
      network:
        answer: "missed"
        why:
          ko: "볼륨을 새 서버에 연결하면 빠진 부분만 따라잡으면 됩니다."
          en: "With the volume attached to the new server, it only has to catch up."
    accept:
      - { given: { held: 400, missed: 11 }, local: "411", network: "11" }
    reject:
      - { given: { held: 400, missed: 11 }, local: "400", network: "0" }
    source: https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/InstanceStorage.html

  - id: exam-what-hurts-an-hdd
    kind: multiple-choice
    level: understand
    objective: hdd-or-ssd
    ask:
      ko: |
        HDD를 쓰는 브로커가 파티션 몇 개에 순차적으로 쓰고 있고, 공간은 넉넉합니다. 초당 쓰는 양이 그대로여도 **SSD로 바꿀 이유가 되는** 변화를 모두 고르세요.
      en: |
        A broker writes sequentially to a few partitions on an HDD with plenty of space. Select every change that is **a reason to switch to an SSD**, even though the write rate stays the same.
    scoring: all-or-nothing
    choices:
      - text:
          ko: "같은 데이터를 고객별 토픽 수천 개에 나누어 씁니다."
          en: "The same data is split into thousands of per-customer topics."
        correct: true
        why:
          ko: "쓰기가 수많은 파일로 흩어져 헤드가 계속 움직입니다."
          en: "Writes scatter over many files and keep the head moving."
      - text:
          ko: "여러 그룹이 지난달의 레코드를 수시로 다시 읽습니다."
          en: "Several groups keep rereading last month's records."
        correct: true
        why:
          ko: "오래된 레코드의 읽기가 쓰기와 섞입니다."
          en: "Reads of old records mix with the writes."
      - text:
          ko: "여러 그룹이 추가되어 새 레코드를 들어오는 즉시 읽습니다."
          en: "Several more groups read new records as soon as they arrive."
        why:
          ko: "최근 레코드는 페이지 캐시에서 나갑니다."
          en: "Recent records come from the page cache."
      - text:
          ko: "보존 기간을 한 달에서 반년으로 늘립니다."
          en: "Retention grows from a month to half a year."
        why:
          ko: "용량은 HDD가 더 쌉니다."
          en: "Capacity is cheaper on HDDs."
      - text:
          ko: "디스크가 고장 나도 레코드를 잃으면 안 된다는 요구가 생깁니다."
          en: "Records must now survive the failure of a disk."
        why:
          ko: "SSD도 고장 납니다. 필요한 것은 복제본입니다."
          en: "SSDs fail too. That calls for replicas."
    source: https://kafka.apache.org/43/operations/hardware-and-os/#disks-and-filesystem
