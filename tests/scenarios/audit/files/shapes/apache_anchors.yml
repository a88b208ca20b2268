# Separate controllers, with anchors and merge keys.
x-node: &node
  image: ${IMAGE:-apache/kafka:4.1.0}
x-settings: &settings
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@vote:9093
  KAFKA_LOG_DIRS: /tmp/combined
  KAFKA_MIN_INSYNC_REPLICAS: &least 1  # The same for all.
services:
  vote:
    <<: *node
    environment:
      <<: *settings
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: controller
  left:
    <<: [*node]
    environment:
      KAFKA_NODE_ID: 2
      KAFKA_PROCESS_ROLES: broker
      KAFKA_BROKER_RACK: a
      <<: *settings
  right:
    extends: left
    environment:
      KAFKA_NODE_ID: 3
      KAFKA_BROKER_RACK: b
  spare:
    <<: *node
    profiles: [large]
volumes: {}
