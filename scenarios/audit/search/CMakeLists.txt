# Runs the faults, shrinks examples, and looks for the settings that prevent harm.
assize_sources(
  scenarios
  HEADERS
  examples.h
  fix_search.h
  price.h
  row_runs.h
  run_audit.h
  run_harm.h
  SOURCES
  examples.cpp
  fix_search.cpp
  price.cpp
  row_runs.cpp
  run_audit.cpp
  run_harm.cpp)
