assize_library(
  checkers
  DEPENDS
  PUBLIC
  assize::model
  assize::sim
  fmt::fmt
  tl::expected
  PRIVATE
  nlohmann_json::nlohmann_json
  simdjson::simdjson)

assize_unit(assize_checkers events -O2)
assize_unit(assize_checkers app -Og NOT_FOR_RUN FOLDERS app)
assize_unit(assize_checkers histories -O2 NOT_FOR_RUN FOLDERS jepsen)
