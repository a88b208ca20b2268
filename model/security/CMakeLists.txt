# Authentication, authorization and quotas, without connections or fibers.
assize_sources(
  model
  HEADERS
  principal.h
  SOURCES)
