# Readers of client histories that another tool recorded: EDN and JSON lines.
assize_sources(
  checkers
  HEADERS
  dense_ids.h
  edn.h
  forms.h
  json_lines.h
  operation_reader.h
  read.h
  source.h
  SOURCES
  edn.cpp
  history.cpp
  json_lines.cpp
  operation_reader.cpp
  read.cpp
  source.cpp)
