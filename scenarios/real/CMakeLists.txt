# A plan on real Kafka processes: see README.md.
assize_sources(
  scenarios
  HEADERS
  real_cluster.h
  SOURCES
  real_cluster.cpp)
add_subdirectory(proxy)
