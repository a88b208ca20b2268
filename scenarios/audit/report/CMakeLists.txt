# The result as a document, as JSON and as JUnit.
assize_sources(
  scenarios
  HEADERS
  audit_report.h
  audit_words.h
  SOURCES
  audit_document.cpp
  audit_json.cpp
  audit_junit.cpp
  audit_words.cpp)
