# The folder of the logs is named after the container, so the volume does not keep it.
version: '2'
services:
  zookeeper:
    image: wurstmeister/zookeeper
  tests:
    image: wurstmeister/kafka
    entrypoint: [./runAll.sh]
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
  kafka:
    image: wurstmeister/kafka:2.12-2.5.0
    deploy:
      replicas: 2
    volumes:
      - ./data:/kafka
    environment:
      HOSTNAME_COMMAND: "echo $$(hostname)"
      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
      KAFKA_CREATE_TOPICS: "clicks:4:1,prices:1:2:compact"
