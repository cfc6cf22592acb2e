# KafkaQuiz with PostgreSQL and Kafka, for today's `docker compose`; docker-compose 1.29 reads it, too. From the folder above:
#   cp deploy/example.env deploy/.env                        set the password in it
#   docker compose -f deploy/compose.yaml up -d              http://localhost:5080
#   docker compose -f deploy/compose.yaml logs kafkaquiz     shows the link that makes you the administrator
services:
  kafkaquiz:
    image: ${KAFKAQUIZ_IMAGE:-kafkaquiz}
    build:
      context: ..
      dockerfile: deploy/Dockerfile
    # Any setting of `kafkaquiz serve --help` may stand there.
    env_file: .env
    # Room for 1,000 open labs beside an exam of 10,000 learners. It cannot exceed the engine's own limit.
    ulimits:
      nofile: ${OPEN_FILES:-131072}
    environment:
      KAFKAQUIZ_DATABASE: Host=database;Database=kafkaquiz;Username=kafkaquiz;Password=${POSTGRES_PASSWORD:?set it in deploy/.env}
      KAFKAQUIZ_BACKUP_FOLDER: ${KAFKAQUIZ_BACKUP_FOLDER:-/data/backups}
      KAFKAQUIZ_EVENTS: ${KAFKAQUIZ_EVENTS:-kafka:9092}
    depends_on:
      database:
        condition: service_healthy
    ports:
      - 127.0.0.1:5080:5080
      # For the Kafka gateway (docs/reference/own-kafka.md#the-gateway):
      # - 9092-9097:9092-9097
    volumes:
      - data:/data
      # The gateway's certificate and key, which user 1654 must be able to read:
      # - /etc/kafkaquiz/tls:/tls:ro
    healthcheck:
      test: [CMD, kafkaquiz, health]
      interval: 30s
      timeout: 10s
      start_period: 60s
    read_only: true
    tmpfs:
      - /tmp
    cap_drop:
      - ALL
    security_opt:
      - no-new-privileges:true
    restart: unless-stopped
    # Requests under way have 20 seconds, and practice clusters are saved.
    stop_grace_period: 60s
    # Docker's default log grows until the disk is full.
    logging: &rotated
      driver: json-file
      options:
        max-size: 20m
        max-file: "5"

  database:
    image: ${POSTGRES_IMAGE:-postgres:17}
    environment:
      POSTGRES_USER: kafkaquiz
      POSTGRES_DB: kafkaquiz
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?set it in deploy/.env}
    volumes:
      - database:/var/lib/postgresql/data
    healthcheck:
      # By TCP, which the server opens once its first start is over.
      test: [CMD, pg_isready, -h, 127.0.0.1, -U, kafkaquiz]
      interval: 5s
      timeout: 5s
      retries: 24
    restart: unless-stopped
    stop_grace_period: 60s
    logging: *rotated

  # One broker for readers in this network. KAFKAQUIZ_EVENTS in .env names an organisation's own Kafka instead (docs/reference/events.md).
  kafka:
    image: ${KAFKA_IMAGE:-apache/kafka:4.3.1}
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_INTER_BROKER_LISTENER_NAME: PLAINTEXT
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@localhost:9093
      KAFKA_LOG_DIRS: /var/lib/kafka/data
      KAFKA_NUM_PARTITIONS: 6
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1
      KAFKA_SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR: 1
    volumes:
      - kafka:/var/lib/kafka/data
    healthcheck:
      test: [CMD, bash, -c, "</dev/tcp/127.0.0.1/9092"]
      interval: 10s
      timeout: 5s
      start_period: 60s
    restart: unless-stopped
    stop_grace_period: 60s
    logging: *rotated

volumes:
  data:
  database:
  kafka:
