# Admin requests and offsets in a cluster with ZooKeeper.
assize_sources(
  model
  HEADERS
  admin_requests.h
  admin_zk_client.h
  SOURCES
  admin_zk_client.cpp
  config_requests.cpp
  offset_requests.cpp
  refused_requests.cpp
  topic_requests.cpp)
