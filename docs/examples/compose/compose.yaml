# Assize in the place of a Kafka service. The guide is docs/guides/install.md#containers.
services:
  kafka:
    image: localhost/assize
    pull_policy: never
    # The three brokers listen on kafka:9092, kafka:9093 and kafka:9094.
    command: [serve, /scenario.toml, --listen, 0.0.0.0, --advertise, kafka, --http, "8080"]
    volumes:
      - ./scenario.toml:/scenario.toml:ro
    ports:
      - 127.0.0.1:8080:8080 # The live page and the HTTP API.
    healthcheck:
      test: [CMD, bash, -c, "</dev/tcp/127.0.0.1/8080"]
      interval: 2s
    # When it is stopped, Assize heals the cluster and checks all records.
    stop_grace_period: 2m

  # Replace this service with your application.
  shop:
    build:
      context: ..
      dockerfile: compose/Dockerfile
    environment:
      KAFKA_BOOTSTRAP_SERVERS: kafka:9092,kafka:9093,kafka:9094
    depends_on:
      kafka:
        condition: service_healthy
