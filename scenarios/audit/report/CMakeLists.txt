# The result as text, HTML, JSON and JUnit.
assize_sources(
  scenarios
  HEADERS
  audit_report.h
  audit_words.h
  SOURCES
  audit_html.cpp
  audit_json.cpp
  audit_junit.cpp
  audit_text.cpp
  audit_words.cpp)
