# verdict.json, written and read.
assize_sources(
  reports
  HEADERS
  json_members.h
  verdict_json.h
  SOURCES
  verdict_json.cpp)
