# Authentication, authorization and quotas, without connections or fibers.
assize_sources(
  model
  HEADERS
  acl.h
  certificate.h
  jaas.h
  principal.h
  scram.h
  SOURCES
  acl.cpp
  certificate.cpp
  jaas.cpp
  scram.cpp)
