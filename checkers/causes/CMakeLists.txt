# The earlier steps that led to a broken promise. They decide no verdict.
assize_sources(
  checkers
  HEADERS
  causes.h
  metadata_precursors.h
  precursor.h
  replication_precursors.h
  transaction_precursors.h
  SOURCES
  causes.cpp
  metadata_precursors.cpp
  precursor.cpp
  replication_precursors.cpp
  transaction_precursors.cpp)
