# The page that a run prints.
assize_sources(
  reports
  HEADERS
  summary_text.h
  headline.h
  run_impact_text.h
  terminal.h
  text_wrapper.h
  witness_lines.h
  SOURCES
  summary_text.cpp
  headline.cpp
  run_impact_text.cpp
  terminal.cpp
  text_wrapper.cpp
  witness_lines.cpp)
