# Kafka's znodes, and its client of ZooKeeper.
assize_sources(model HEADERS data.h kafka_zk_client.h paths.h)
