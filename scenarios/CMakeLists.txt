assize_library(
  scenarios
  DEPENDS
  PUBLIC
  assize::checkers
  assize::model
  assize::reports
  assize::sim
  fmt::fmt
  tl::expected
  PRIVATE
  nlohmann_json::nlohmann_json
  OpenSSL::SSL
  prometheus-cpp::core
  PkgConfig::httplib
  pugixml::pugixml
  rdkafka::rdkafka
  tomlplusplus::tomlplusplus
  yaml-cpp)

# Subfolders add their files to the library. Each depends only on those above it in this list.
add_subdirectory(os)
add_subdirectory(plan)
add_subdirectory(generate)
add_subdirectory(format)
add_subdirectory(target)
add_subdirectory(workloads)
add_subdirectory(faults)
add_subdirectory(run)
add_subdirectory(hunt)
add_subdirectory(audit)
add_subdirectory(sweep)
add_subdirectory(monitor)
add_subdirectory(serve)
add_subdirectory(testing)
add_subdirectory(cli)

assize_unit(assize_scenarios plans -Og)
assize_unit(assize_scenarios audit -Og MATCHING "/scenarios/(audit|monitor|sweep)/")
set(per_event "/scenarios/(target|workloads|run|serve|hunt/probes)[/.]")
set(more "/(down_counts|event_trigger|node_counters|response_watch|scratch_file|send_stream)")
set(of_hunt "/witness_shape|/trace_features")
assize_unit(assize_scenarios events -O2 MATCHING "${per_event}|${more}|${of_hunt}")
assize_unit(assize_scenarios plans -Og MATCHING "/serve/(steering/|standalone_plan)")
assize_unit(assize_scenarios audit -Og MATCHING "/scenarios/serve/http/")
assize_link_optimised_units_first(assize)
