# Kafka's znodes, and its client of ZooKeeper.
assize_sources(model HEADERS data.h kafka_zk_client.h paths.h SOURCES data.cpp kafka_zk_client.cpp)
