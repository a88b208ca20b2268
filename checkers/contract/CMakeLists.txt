# The guarantees that a configuration promises.
assize_sources(
  checkers
  HEADERS
  contract.h
  groups.h
  guarantee.h
  producers.h
  SOURCES
  contract.cpp
  groups.cpp
  producers.cpp)
