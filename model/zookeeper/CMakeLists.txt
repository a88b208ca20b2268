# ZooKeeper: protocol, data tree, sessions, server and client. It knows nothing of Kafka.
assize_sources(
  model
  HEADERS
  client.h
  protocol.h
  server.h
  SOURCES
  protocol.cpp)
