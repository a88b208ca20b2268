# verdict.json and outline.json, written and read.
assize_sources(
  reports
  HEADERS
  json_members.h
  outline_json.h
  verdict_json.h
  SOURCES
  outline_json.cpp
  verdict_json.cpp)
