# Which losses of committed records are allowed, by the faults and elections that happened.
assize_sources(
  checkers
  HEADERS
  eligible_replicas.h
  loss.h
  loss_oracle.h
  stale_min_isr.h
  SOURCES
  eligible_replicas.cpp
  loss.cpp
  loss_oracle.cpp
  loss_oracle_elections.cpp
  loss_oracle_leaders.cpp
  stale_min_isr.cpp)
