# The small cluster that stands for a deployment, and the faults to try on it.
assize_sources(
  scenarios
  HEADERS
  assumptions.h
  changes.h
  fault_rows.h
  simulated_keys.h
  small_cluster.h
  topic_traits.h
  SOURCES
  assumptions.cpp
  changes.cpp
  fault_rows.cpp
  simulated_keys.cpp
  small_cluster.cpp
  topic_traits.cpp)
