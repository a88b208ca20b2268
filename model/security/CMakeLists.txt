# Authentication, authorization and quotas, without connections or fibers.
assize_sources(
  model
  HEADERS
  acl.h
  principal.h
  SOURCES
  acl.cpp)
