# KafkaQuiz on one machine, with SQLite, HTTPS and daily backups. In this folder:
#   echo DOMAIN=quiz.example.com > .env
#   docker compose up -d
#   docker compose logs kafkaquiz        shows the link that makes you the administrator
services:
  kafkaquiz:
    image: ${KAFKAQUIZ_IMAGE:-kafkaquiz}
    build:
      context: ../..
      dockerfile: deploy/Dockerfile
    # Add any other setting of `kafkaquiz serve --help` there.
    env_file: .env
    # Room for 1,000 open labs beside an exam of 10,000 learners. It cannot exceed the engine's own limit.
    ulimits:
      nofile: ${OPEN_FILES:-131072}
    environment:
      KAFKAQUIZ_PUBLIC_URL: https://${DOMAIN:?set it in .env}
      # Docker takes its networks from these ranges. The service publishes no port, so requests come only from Caddy.
      KAFKAQUIZ_TRUSTED_PROXIES: 10.0.0.0/8,172.16.0.0/12,192.168.0.0/16
      KAFKAQUIZ_BACKUP_FOLDER: /backups
    volumes:
      - data:/data
      # BACKUPS in .env may name a folder on another disk, which user 1654 must own.
      - ${BACKUPS:-backups}:/backups
    read_only: true
    tmpfs:
      - /tmp
    cap_drop:
      - ALL
    security_opt:
      - no-new-privileges:true
    restart: unless-stopped
    # Running requests have 20 seconds, and practice clusters are saved.
    stop_grace_period: 60s
    # Docker's default log grows until the disk is full.
    logging: &rotated
      driver: json-file
      options:
        max-size: 20m
        max-file: "5"

  caddy:
    image: ${CADDY_IMAGE:-caddy:2}
    environment:
      DOMAIN: ${DOMAIN:?set it in .env}
    ports:
      - ${HTTP_PORT:-80}:80
      - ${HTTPS_PORT:-443}:443
    volumes:
      - ./Caddyfile:/etc/caddy/Caddyfile:ro
      - certificates:/data
    restart: unless-stopped
    logging: *rotated

networks:
  default:
    # On a network without IPv6, Docker relays IPv6 visitors itself, and all of them get the gateway's address.
    # Before Docker 27, this also needs "ip6tables" and "experimental" in daemon.json. On a host with IPv6 disabled, remove this block.
    enable_ipv6: true
    ipam:
      config:
        - subnet: ${IPV6_SUBNET:-fd5c:7a31:90e4::/64}

volumes:
  data:
  backups:
  certificates:
