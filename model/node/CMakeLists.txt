# A node: starts a broker, a controller or both in one process, and joins them.
assize_sources(
  model
  HEADERS
  controller_node.h
  controller_requests.h
  node.h
  quorum_listeners.h
  SOURCES
  controller_node.cpp
  controller_requests.cpp
  node.cpp)
