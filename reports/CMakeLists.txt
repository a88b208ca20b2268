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

include(html/page.cmake)

assize_unit(assize_reports events -O2)
assize_unit(assize_reports output -Og FOLDERS document json live story)
