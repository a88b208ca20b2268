# Bitnami's image has its own defaults, and takes only some variables without CFG_.
services:
  kafka:
    image: "docker.io/bitnami/kafka:3.6.1-debian-11-r4"
    volumes:
      - "kept:/bitnami:rw"
    environment:
      - KAFKA_CFG_NODE_ID=0
      - KAFKA_CFG_PROCESS_ROLES=controller,broker
      - KAFKA_CFG_CONTROLLER_QUORUM_VOTERS=0@kafka:9093
      - KAFKA_DEFAULT_REPLICATION_FACTOR=2
      - KAFKA_MIN_INSYNC_REPLICAS=2
      - KAFKA_CLIENT_PASSWORDS=hunter2
volumes:
  kept:
