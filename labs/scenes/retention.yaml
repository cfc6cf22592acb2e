# yaml-language-server: $schema=../schemas/scene.schema.json
id: retention
section: "7.6"
title:
  ko: "보존 기간이 지난 뒤의 오프셋"
  en: "Offsets after retention"
story:
  ko: "`orders`의 `retention.ms`는 1시간입니다. 오프셋 0부터 5까지 주문 6건이 있고, 아직 아무도 읽지 않았습니다."
  en: "`orders` has a `retention.ms` of one hour. It holds six orders at offsets 0 to 5, which nobody has read."
topic: { partitions: 1, config: { retention.ms: 3600000 } }
setup:
  - send: { records: 6 }
question:
  ko: "2시간 뒤에 `order-7`을 보내고 처음부터 읽으면 첫 레코드는 무엇일까요?"
  en: "Two hours later you send `order-7` and read from the beginning. What is the first record?"
choices:
  - text:
      ko: "오프셋 0의 `order-1`. 읽기 전에는 지워지지 않습니다."
      en: "`order-1` at offset 0: unread records are kept."
    output: 'Offset:0\s+order-1'
  - text:
      ko: "오프셋 0의 `order-7`"
      en: "`order-7` at offset 0"
    output: 'Offset:0\s+order-7'
  - text:
      ko: "오프셋 6의 `order-7`"
      en: "`order-7` at offset 6"
    right: true
    output: 'Offset:6\s+order-7'
steps:
  - say:
      ko: "클러스터의 시간을 2시간 앞당깁니다."
      en: "Fast-forward the cluster by two hours."
    advance: 2h
  - say:
      ko: "주문을 하나 보냅니다."
      en: "Send one order."
    send: { records: 1 }
  - say:
      ko: "첫 레코드를 오프셋과 함께 읽습니다."
      en: "Read the first record with its offset."
    run: >-
      kafka-console-consumer.sh --bootstrap-server $BROKERS --topic orders --partition 0 --offset earliest --max-messages 1
      --formatter-property print.offset=true
explanation:
  ko: >-
    보존 기간이 지난 세그먼트는 누가 읽었는지와 상관없이 삭제됩니다. 오프셋은 다시 쓰이지 않으므로 로그의 시작이 6으로 옮겨질
    뿐입니다. 컨슈머가 보존 기간보다 오래 멈춰 있으면 읽지 못한 레코드를 잃습니다.
  en: >-
    Expired segments are deleted whether or not anybody has read them. Offsets are never reused, so the log simply starts at 6
    now. A consumer that is down for longer than the retention loses records that it has not read.
