# Authentication, authorization and quotas, without connections or fibers.
assize_sources(
  model
  HEADERS
  acl.h
  jaas.h
  principal.h
  scram.h
  SOURCES
  acl.cpp
  jaas.cpp
  scram.cpp)
