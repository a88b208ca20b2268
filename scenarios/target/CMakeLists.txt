# The cluster under test, and the hosts of its clients.
assize_sources(
  scenarios
  HEADERS
  external_clients.h
  fault_targets.h
  logins.h
  operator.h
  recovery_check.h
  workload.h
  world.h
  SOURCES
  fault_targets.cpp
  logins.cpp
  operator.cpp
  recovery_check.cpp
  world.cpp)
