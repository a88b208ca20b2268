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

target_precompile_headers(assize_reports REUSE_FROM assize_checkers)
assize_unit(assize_reports live NOT_FOR_RUN live)
assize_unit(assize_reports reports . "${page_source}")
