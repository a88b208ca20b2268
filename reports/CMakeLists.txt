assize_library(
  reports
  DEPENDS
  PUBLIC
  assize::checkers
  assize::sim
  fmt::fmt
  tl::expected
  PRIVATE
  graphviz::gvc
  nlohmann_json::nlohmann_json
  simdjson::simdjson
  ZLIB::ZLIB
  zstd::libzstd_shared)

# Subfolders add their files to the library. Each depends only on those above it in this list.
add_subdirectory(trace)
add_subdirectory(words)
add_subdirectory(outline)
add_subdirectory(timeline)
add_subdirectory(drawing)
add_subdirectory(document)
add_subdirectory(story)
add_subdirectory(json)
include(html/page.cmake)
add_subdirectory(html)
add_subdirectory(live)

assize_unit(assize_reports events -O2)
assize_unit(assize_reports output -Og MATCHING
            "/reports/(document|story|json|live)/|/cause_graph|/document_html")
