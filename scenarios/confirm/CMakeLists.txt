# The preparation of a plan for real processes: see README.md.
assize_sources(
  scenarios
  HEADERS
  adaptation.h
  anomaly.h
  rehearsal.h
  stretched_times.h
  visible_triggers.h
  SOURCES
  adaptation.cpp
  anomaly.cpp
  rehearsal.cpp
  stretched_times.cpp
  visible_triggers.cpp)
