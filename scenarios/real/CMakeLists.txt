# A plan on real Kafka processes: see README.md.
assize_sources(
  scenarios
  HEADERS
  cold_start.h
  polled_view.h
  real_cluster.h
  refusals.h
  view_facts.h
  SOURCES
  cold_start.cpp
  polled_view.cpp
  real_cluster.cpp
  refusals.cpp
  view_facts.cpp)
add_subdirectory(nodes)
add_subdirectory(proxy)
