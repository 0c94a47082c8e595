# Three brokers: docker compose -f docker/compose-cluster.yaml up --wait
#
# Clients on this host connect to localhost:29092, 39092 or 49092, and other containers in this network to kafka-1:19092.
# Nothing is authenticated, so the ports are published only on localhost.
x-environment: &environment
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_INTER_BROKER_LISTENER_NAME: CONTAINERS
  KAFKA_LISTENERS: HOST://:9092,CONTAINERS://:19092,CONTROLLER://:9093
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: HOST:PLAINTEXT,CONTAINERS:PLAINTEXT,CONTROLLER:PLAINTEXT
  KAFKA_DEFAULT_REPLICATION_FACTOR: 3
  KAFKA_MIN_INSYNC_REPLICAS: 2
  MILLRACE_HTTP_HOST: 0.0.0.0

x-broker: &broker
  build:
    context: ..
    dockerfile: docker/Dockerfile
  mem_limit: 1g
  healthcheck:
    test: [CMD, curl, --fail, --silent, "http://127.0.0.1:8080/health/ready"]
    interval: 5s
    start_period: 60s
  stop_grace_period: 30s
  restart: unless-stopped

services:
  kafka-1:
    <<: *broker
    environment:
      <<: *environment
      KAFKA_NODE_ID: 1
      KAFKA_ADVERTISED_LISTENERS: HOST://localhost:29092,CONTAINERS://kafka-1:19092
    ports: ["127.0.0.1:29092:9092", "127.0.0.1:8080:8080"]
    volumes: ["kafka-1:/var/lib/millrace"]
  kafka-2:
    <<: *broker
    environment:
      <<: *environment
      KAFKA_NODE_ID: 2
      KAFKA_ADVERTISED_LISTENERS: HOST://localhost:39092,CONTAINERS://kafka-2:19092
    ports: ["127.0.0.1:39092:9092"]
    volumes: ["kafka-2:/var/lib/millrace"]
  kafka-3:
    <<: *broker
    environment:
      <<: *environment
      KAFKA_NODE_ID: 3
      KAFKA_ADVERTISED_LISTENERS: HOST://localhost:49092,CONTAINERS://kafka-3:19092
    ports: ["127.0.0.1:49092:9092"]
    volumes: ["kafka-3:/var/lib/millrace"]

volumes:
  kafka-1: {}
  kafka-2: {}
  kafka-3: {}
