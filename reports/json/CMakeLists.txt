# verdict.json, written and read.
assize_sources(
  reports
  HEADERS
  account_json.h
  json_members.h
  run_account_read.h
  verdict_json.h
  SOURCES
  account_json.cpp
  run_account_read.cpp
  verdict_json.cpp
  verdict_json_read.cpp)
