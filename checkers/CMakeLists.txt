assize_library(
  checkers
  HEADERS
  caveat_list.h
  check.h
  decision.h
  history.h
  verdict.h
  without_nodes.h
  SOURCES
  check.cpp
  decision.cpp
  verdict.cpp
  without_nodes.cpp
  DEPENDS
  PUBLIC
  assize::model
  assize::sim
  fmt::fmt
  tl::expected
  PRIVATE
  nlohmann_json::nlohmann_json
  simdjson::simdjson)

# Subfolders add their files to the library. Each depends only on those above it in this list.
add_subdirectory(core)
add_subdirectory(history)
add_subdirectory(jepsen)
add_subdirectory(state)
add_subdirectory(invariants)
add_subdirectory(properties)
add_subdirectory(contract)
add_subdirectory(attribution)
add_subdirectory(caveats)
add_subdirectory(explain)
add_subdirectory(app)

assize_unit(assize_checkers events -O2)
assize_unit(assize_checkers app -Og NOT_FOR_RUN MATCHING "/checkers/app/")
assize_unit(assize_checkers histories -O2 NOT_FOR_RUN MATCHING "/checkers/(history|jepsen)/")
