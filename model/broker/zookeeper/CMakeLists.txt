# The parts of a broker that exist only in a cluster with ZooKeeper.
assize_sources(
  model
  HEADERS
  control_handlers.h
  services.h)
