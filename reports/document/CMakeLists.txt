# The document type of all summaries, and its forms as text and as Markdown.
assize_sources(
  reports
  HEADERS
  colors.h
  document.h
  text_wrapper.h
  SOURCES
  document.cpp
  document_markdown.cpp
  document_text.cpp
  text_wrapper.cpp)
