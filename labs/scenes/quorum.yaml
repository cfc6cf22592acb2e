# yaml-language-server: $schema=../schemas/scene.schema.json
id: quorum
section: "5.6"
title:
  ko: "세 대 중 두 대가 멈추면"
  en: "Two of three nodes stop"
story:
  ko: "노드 3대가 모두 브로커이자 컨트롤러입니다. 세 컨트롤러가 메타데이터 쿼럼을 이룹니다."
  en: "Each of the three nodes is both a broker and a controller. The three controllers form the metadata quorum."
topic: { partitions: 1 }
setup:
  - send: { records: 6 }
question:
  ko: "노드 2와 3을 멈춘 뒤, 남은 노드 1에 복제본이 하나뿐인 토픽을 만들 수 있을까요?"
  en: "You stop nodes 2 and 3. Can you still create a topic with a single replica on node 1?"
choices:
  - text:
      ko: "만들 수 있습니다. 브로커 한 대면 충분합니다."
      en: "Yes: one broker is enough for it."
    output: 'Created topic refunds'
  - text:
      ko: "만들 수 없습니다. 요청이 시간 초과로 끝납니다."
      en: "No: the request times out."
    right: true
    output: '(?i)timed out|TimeoutException'
steps:
  - say:
      ko: "노드 3을 멈춥니다."
      en: "Stop node 3."
    stop-broker: 3
  - say:
      ko: "두 대가 남았을 때 토픽을 만들어 봅니다."
      en: "Try to create a topic while two nodes are left."
    run: kafka-topics.sh --bootstrap-server $BROKERS --topic payments --create --replication-factor 1
  - say:
      ko: "노드 2도 멈춥니다."
      en: "Stop node 2 as well."
    stop-broker: 2
  - say:
      ko: "토픽을 하나 더 만들어 봅니다. 응답까지 1분쯤 걸릴 수 있습니다."
      en: "Try to create another topic. The answer can take a minute."
    run: kafka-topics.sh --bootstrap-server $BROKERS --topic refunds --create --replication-factor 1
explanation:
  ko: >-
    토픽 생성이나 리더 선출 같은 메타데이터 변경은 컨트롤러의 과반이 기록해야 확정됩니다. 3대 중 2대는 과반이지만 1대는
    아닙니다. 그래서 컨트롤러 3대는 한 대의 장애까지만 견딥니다. 노드 2를 다시 시작하면 쿼럼이 돌아옵니다.
  en: >-
    A change of metadata, such as a new topic or a new leader, counts only once a majority of the controllers has stored it. Two
    of three is a majority, and one is not, so three controllers tolerate one failure. Start node 2 again, and the quorum
    returns.
