# The controller of a cluster with ZooKeeper.
assize_sources(model HEADERS kafka_controller.h)
