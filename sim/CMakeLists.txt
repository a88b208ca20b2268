add_subdirectory(native) # It comes first, so that the unit below does not take its sources.

file(GLOB own_headers CONFIGURE_DEPENDS *.h)
assize_library(
  sim
  FOLDERS ${own_headers} disk kernel network sync
  DEPENDS
  PUBLIC
  Boost::fiber
  Boost::context
  fmt::fmt
  tl::expected
  PRIVATE
  zstd::libzstd_shared
  xxhash::xxhash
  nlohmann_json::nlohmann_json)
assize_events(assize_sim events.tsv)
target_include_directories(assize_sim SYSTEM PRIVATE "${utfcpp_INCLUDE_DIR}")

# The kernel is small and runs for every event, so it is worth more optimisation than -Os.
target_compile_options(assize_sim PRIVATE $<$<CONFIG:Release>:-O3>)
assize_unit(assize_sim kernel HOT .)
