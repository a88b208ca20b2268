# The deliveries and the progress of a real application, in sessions: see docs/applications.md.
assize_sources(
  checkers
  HEADERS
  app_history.h
  app_verdict.h
  client_progress.h
  comparison.h
  moment.h
  story.h
  traffic.h
  SOURCES
  app_history.cpp
  app_verdict.cpp
  client_progress.cpp
  comparison.cpp
  story.cpp
  traffic.cpp)
