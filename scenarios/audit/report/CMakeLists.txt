# The result as text, HTML, JSON and JUnit.
assize_sources(scenarios HEADERS audit_report.h)
