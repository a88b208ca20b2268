# The reasons why parts of a cluster may stay stuck after all faults have ended.
assize_sources(
  checkers
  HEADERS
  late_heartbeats.h
  metadata_answers.h
  refused_producers.h
  stuck_consumers.h
  stuck_nodes.h
  stuck_partitions.h
  stuck_producers.h
  SOURCES
  stuck_consumers.cpp
  stuck_nodes.cpp
  stuck_partitions.cpp
  stuck_producers.cpp)
