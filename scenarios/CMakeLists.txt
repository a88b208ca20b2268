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
  simdjson::simdjson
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
add_subdirectory(app_hunt)
add_subdirectory(real)
add_subdirectory(confirm)
add_subdirectory(testing)
add_subdirectory(cli)

# A new folder is in the unit `tools`, which `./assize run` does not wait for (docs/adr/0020).
assize_unit(assize_scenarios tools -Og NOT_FOR_RUN)
assize_unit(assize_scenarios sessions -Og NOT_FOR_RUN MATCHING "/scenarios/(serve|app_hunt)/")
assize_unit(assize_scenarios real -Og NOT_FOR_RUN MATCHING "/scenarios/real/")
assize_unit(assize_scenarios proxy -O2 NOT_FOR_RUN MATCHING "/scenarios/real/proxy/")
assize_unit(assize_scenarios confirm -Og NOT_FOR_RUN MATCHING "/scenarios/confirm/")
set(of_serve "/serve/(gateway|input_source|live/|live_report|real_clients|recorder|session.cpp)")
set(of_hunt "/hunt/(probes|trace_features|witness_shape)")
assize_unit(assize_scenarios observers -O2 NOT_FOR_RUN MATCHING "${of_serve}|${of_hunt}")

assize_unit(assize_scenarios plans -Og MATCHING
            "/scenarios/(os|plan|generate|format|faults|monitor)/")
set(per_event "/scenarios/(target|workloads|run)/")
set(more "/(down_counts|event_trigger|node_counters|response_watch|scratch_file|send_stream).cpp")
assize_unit(assize_scenarios events -O2 MATCHING "${per_event}|${more}")

assize_link_optimised_units_first(assize)
assize_run_program(
  assize-run
  SOURCES cli/main_of_run.cpp
  FROM assize_cli assize_scenarios assize_reports assize_checkers assize_model assize_sim)
