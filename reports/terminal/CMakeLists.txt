# The page that a run prints.
assize_sources(
  reports
  HEADERS
  account_words.h
  headline.h
  run_account_words.h
  terminal.h
  text_wrapper.h
  witness_lines.h
  SOURCES
  account_words.cpp
  headline.cpp
  run_account_words.cpp
  terminal.cpp
  text_wrapper.cpp
  witness_lines.cpp)
