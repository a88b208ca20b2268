# The guarantees that a configuration promises.
assize_sources(
  checkers
  HEADERS
  contract.h
  property.h
  SOURCES
  contract.cpp
  contract_faults.cpp)
