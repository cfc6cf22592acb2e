# 브로커 한 대(결합 모드 노드). 시작: docker compose up -d
# 이 컴퓨터와 컨테이너 kafka 안에서는 localhost:9092, 프로젝트의 다른 컨테이너에서는 kafka:19092로 접속합니다.
# 9092 대신 쓸 포트는 KAFKA_PORT로 정합니다(19092와 19093은 제외).
#
# One broker (a combined node). Start it with: docker compose up -d
# Connect to localhost:9092 from this computer and inside the container kafka, and to kafka:19092 from other containers of the project.
# KAFKA_PORT replaces 9092 with another port (except 19092 and 19093).
services:
  kafka:
    image: apache/kafka:4.3.1
    container_name: kafka
    ports: [ "127.0.0.1:${KAFKA_PORT:-9092}:${KAFKA_PORT:-9092}" ]
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:19093
      KAFKA_LISTENERS: HOST://:${KAFKA_PORT:-9092},DOCKER://:19092,CONTROLLER://:19093
      KAFKA_ADVERTISED_LISTENERS: HOST://localhost:${KAFKA_PORT:-9092},DOCKER://kafka:19092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: HOST:PLAINTEXT,DOCKER:PLAINTEXT,CONTROLLER:PLAINTEXT
      KAFKA_INTER_BROKER_LISTENER_NAME: DOCKER
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1
      KAFKA_SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR: 1
      KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0
      KAFKA_LOG_DIRS: /var/lib/kafka/data
    volumes: [ "data:/var/lib/kafka/data" ]
    healthcheck:
      test: [ "CMD-SHELL", "/opt/kafka/bin/kafka-broker-api-versions.sh --bootstrap-server kafka:19092 > /dev/null" ]
      interval: 5s
      timeout: 15s
      retries: 20
volumes:
  data: {}
