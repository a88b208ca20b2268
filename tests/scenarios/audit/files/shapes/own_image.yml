# An image of the user's own, whose start script chooses between ZooKeeper and KRaft.
services:
  zookeeper:
    image: zookeeper:3.8
    profiles: [old]
  kafka:
    build: .
    environment:
      KAFKA_CFG_LISTENERS: PLAINTEXT://:9092
      KAFKA_CFG_ZOOKEEPER_CONNECT: zookeeper:2181
      KAFKA_CFG_PROCESS_ROLES: broker,controller
      KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
