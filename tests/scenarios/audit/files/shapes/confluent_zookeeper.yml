# Confluent's images with ZooKeeper, a volume that misses the logs, and services that are no brokers.
version: "3.8"
services:
  zk:
    image: confluentinc/cp-zookeeper:6.1.4
    volumes:
    - ./zk/data:/var/lib/zookeeper/data
  north:
    image: confluentinc/cp-server:6.1.4
    volumes:
      - ./north:/var/lib/kafka/data/
    environment:
      KAFKA_BROKER_ID: 7
      KAFKA_ZOOKEEPER_CONNECT: "zk:2181"
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://${HOST_IP}:9092
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: ${COPIES:-2}
      KAFKA_CONFLUENT_LICENSE: hunter2
      KAFKA_JMX_PORT: 9999
  south:
    image: confluentinc/cp-server:6.1.4
    volumes:
      - type: bind
        source: ./south
        target: /var/lib/kafka/data
    environment:
      KAFKA_BROKER_ID: 8
      KAFKA_ZOOKEEPER_CONNECT: "zk:2181"
      KAFKA_LOG_DIRS: /tmp/south
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: ${COPIES:-2}
      KAFKA_SSL_KEY_PASSWORD: pa$hunter2
  setup:
    image: confluentinc/cp-kafka:6.1.4
    command: >
      kafka-topics --create --topic a --bootstrap-server north:9092
    environment:
      KAFKA_BROKER_ID: ignored
      KAFKA_ZOOKEEPER_CONNECT: ignored
  connect:
    image: confluentinc/cp-kafka-connect:6.1.4
  ui:
    image: provectuslabs/kafka-ui
    environment:
      KAFKA_CLUSTERS_0_ZOOKEEPER: zk:2181
