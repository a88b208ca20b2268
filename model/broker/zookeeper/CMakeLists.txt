# The parts of a broker that exist only in a cluster with ZooKeeper.
assize_sources(
  model
  HEADERS
  config_reader.h
  control_handlers.h
  control_requests.h
  controller_channel.h
  metadata_cache.h
  services.h
  zk_membership.h
  SOURCES
  config_reader.cpp
  control_handlers.cpp
  control_requests.cpp
  controller_channel.cpp
  metadata_cache.cpp
  zk_membership.cpp)
