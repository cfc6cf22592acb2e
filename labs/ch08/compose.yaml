# 결합 모드 노드 세 대. 시작: docker compose up -d
# 이 컴퓨터와 컨테이너 kafka-tools에서는 localhost:9092,localhost:9094,localhost:9096으로, 노드의 컨테이너 안에서는 kafka-1:19092로 접속합니다.
# 다른 포트는 KAFKA_PORT_1부터 KAFKA_PORT_3으로 정합니다. docker compose down -v는 데이터까지 지웁니다.
#
# Three combined nodes. Start them with: docker compose up -d
# Connect to localhost:9092,localhost:9094,localhost:9096 from this computer and the container kafka-tools, and to kafka-1:19092
# inside a node's container. KAFKA_PORT_1 to KAFKA_PORT_3 set other ports. docker compose down -v deletes the data too.
services:
  kafka-1:
    image: apache/kafka:4.3.1
    container_name: kafka-1
    ports: [ "127.0.0.1:${KAFKA_PORT_1:-9092}:9092" ]
    environment:
      KAFKA_NODE_ID: 1
      CLUSTER_ID: c1VzdGVyVHdvVHdvVHdvMg
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093
      KAFKA_LISTENERS: HOST://:9092,DOCKER://:19092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: HOST://localhost:${KAFKA_PORT_1:-9092},DOCKER://kafka-1:19092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: HOST:PLAINTEXT,DOCKER:PLAINTEXT,CONTROLLER:PLAINTEXT
      KAFKA_INTER_BROKER_LISTENER_NAME: DOCKER
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 3
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 3
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 2
      KAFKA_SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR: 3
      KAFKA_SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR: 2
      KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0
      KAFKA_LOG_DIRS: /var/lib/kafka/data
    volumes: [ "data-1:/var/lib/kafka/data" ]
    healthcheck:
      test: [ "CMD-SHELL", "/opt/kafka/bin/kafka-broker-api-versions.sh --bootstrap-server kafka-1:19092 > /dev/null" ]
      interval: 5s
      timeout: 15s
      retries: 20
  kafka-2:
    image: apache/kafka:4.3.1
    container_name: kafka-2
    ports: [ "127.0.0.1:${KAFKA_PORT_2:-9094}:9094" ]
    environment:
      KAFKA_NODE_ID: 2
      CLUSTER_ID: c1VzdGVyVHdvVHdvVHdvMg
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093
      KAFKA_LISTENERS: HOST://:9094,DOCKER://:19092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: HOST://localhost:${KAFKA_PORT_2:-9094},DOCKER://kafka-2:19092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: HOST:PLAINTEXT,DOCKER:PLAINTEXT,CONTROLLER:PLAINTEXT
      KAFKA_INTER_BROKER_LISTENER_NAME: DOCKER
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 3
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 3
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 2
      KAFKA_SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR: 3
      KAFKA_SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR: 2
      KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0
      KAFKA_LOG_DIRS: /var/lib/kafka/data
    volumes: [ "data-2:/var/lib/kafka/data" ]
    healthcheck:
      test: [ "CMD-SHELL", "/opt/kafka/bin/kafka-broker-api-versions.sh --bootstrap-server kafka-2:19092 > /dev/null" ]
      interval: 5s
      timeout: 15s
      retries: 20
  kafka-3:
    image: apache/kafka:4.3.1
    container_name: kafka-3
    ports: [ "127.0.0.1:${KAFKA_PORT_3:-9096}:9096" ]
    environment:
      KAFKA_NODE_ID: 3
      CLUSTER_ID: c1VzdGVyVHdvVHdvVHdvMg
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093
      KAFKA_LISTENERS: HOST://:9096,DOCKER://:19092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: HOST://localhost:${KAFKA_PORT_3:-9096},DOCKER://kafka-3:19092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: HOST:PLAINTEXT,DOCKER:PLAINTEXT,CONTROLLER:PLAINTEXT
      KAFKA_INTER_BROKER_LISTENER_NAME: DOCKER
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 3
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 3
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 2
      KAFKA_SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR: 3
      KAFKA_SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR: 2
      KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0
      KAFKA_LOG_DIRS: /var/lib/kafka/data
    volumes: [ "data-3:/var/lib/kafka/data" ]
    healthcheck:
      test: [ "CMD-SHELL", "/opt/kafka/bin/kafka-broker-api-versions.sh --bootstrap-server kafka-3:19092 > /dev/null" ]
      interval: 5s
      timeout: 15s
      retries: 20
  # Kafka 도구를 실행하는 컨테이너. 호스트의 네트워크를 쓰므로 localhost로 세 노드에 모두 접속하고, 노드를 멈춰도 계속 쓸 수 있습니다.
  # For Kafka's tools. It uses the host's network, so localhost reaches all three nodes, and it keeps running when a node is stopped.
  kafka-tools:
    image: apache/kafka:4.3.1
    container_name: kafka-tools
    network_mode: host
    command: [ "bash", "-c", "trap 'exit 0' TERM; tail -f /dev/null & wait" ]
volumes:
  data-1: {}
  data-2: {}
  data-3: {}
