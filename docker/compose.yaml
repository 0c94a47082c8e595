# A single broker: docker compose -f docker/compose.yaml up
#
# Clients on this host connect to 127.0.0.1:9092, and other containers in this network to millrace:9093. To accept remote
# clients without authentication: MILLRACE_HOST=broker.example.org MILLRACE_BIND=0.0.0.0 docker compose ... up
services:
  millrace:
    build:
      context: ..
      dockerfile: docker/Dockerfile
    image: millrace
    environment:
      # With a mapped port, the broker cannot see which address a client used, so it must be advertised explicitly.
      MILLRACE_LISTENERS: PLAINTEXT://0.0.0.0:9092,CONTAINERS://0.0.0.0:9093
      MILLRACE_ADVERTISED_LISTENERS: PLAINTEXT://${MILLRACE_HOST:-127.0.0.1}:9092
      MILLRACE_HTTP_HOST: 0.0.0.0
    ports:
      - "${MILLRACE_BIND:-127.0.0.1}:9092:9092"
      - "127.0.0.1:8080:8080" # HTTP is unauthenticated, so it is published only on localhost.
    volumes:
      - data:/var/lib/millrace
    stop_grace_period: 30s
    restart: unless-stopped
volumes:
  data: {}
