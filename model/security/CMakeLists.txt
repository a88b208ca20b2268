# Authentication, authorization and quotas, without connections or fibers.
assize_sources(
  model
  HEADERS
  acl.h
  certificate.h
  jaas.h
  listener_security.h
  principal.h
  sasl_server.h
  scram.h
  SOURCES
  acl.cpp
  certificate.cpp
  jaas.cpp
  listener_security.cpp
  sasl_server.cpp
  scram.cpp)
