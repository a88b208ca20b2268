# Long runs: the outline that is collected while the events pass, and the events that are read back.
assize_sources(
  reports
  HEADERS
  excerpt.h
  outline_recorder.h
  plot_lines.h
  SOURCES
  excerpt.cpp
  outline_recorder.cpp
  plot_lines.cpp)
