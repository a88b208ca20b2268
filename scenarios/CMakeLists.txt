# Writes a file as a string literal, because the installed program has no source tree.
function(embed_text file)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${file}")
  file(READ "${file}" text)
  file(CONFIGURE OUTPUT "${PROJECT_BINARY_DIR}/generated/scenarios/${file}.inc"
       CONTENT "R\"text(@text@)text\"\n" @ONLY)
endfunction()
embed_text(kafka/clients/Driver.java)
embed_text(kafka/clients/ShareCalls.java)
embed_text(kafka/hooks/Hooks.java)
embed_text(kafka/hooks/Report.java)
embed_text(kafka/hooks/Rewriter.java)
embed_text(kafka/hooks/pom.xml)
embed_text(kafka/nodes/RemoteStore.java)
embed_text(kafka/nodes/pom.xml)
embed_text(kafka/warm/WarmJvm.java)
embed_text(kafka/warm/WarmUp.java)
embed_text(search/confirm/guarantees.tsv)
embed_text(cli/info/init.toml)
embed_text(cli/info/init_app.toml)

# The library that other projects link (docs/guides/cpp.md#a-cluster-in-your-own-program).
assize_library(
  scenarios
  FOLDERS plan run kafka search/batch testing
  DEPENDS
  PUBLIC
  assize::checkers
  assize::model
  assize::native
  assize::reports
  assize::sim
  fmt::fmt
  tl::expected
  PRIVATE
  nlohmann_json::nlohmann_json
  OpenSSL::SSL
  prometheus-cpp::core
  pugixml::pugixml
  re2::re2
  simdjson::simdjson
  tomlplusplus::tomlplusplus
  ZLIB::ZLIB)
assize_events(assize_scenarios plan/events.tsv)

assize_precompile(
  assize_scenarios fstream nlohmann/json.hpp checkers/core/run_config.h model/cluster.h
  model/events.h reports/document/document.h reports/trace/event_log.h scenarios/plan/scenario.h
  scenarios/run/run.h scenarios/run/run_folder.h scenarios/run/target/world.h)

# The cache keeps what supervised JVMs have written for each state of this code
# (docs/internals/decisions.md#warm-jvms).
set(folders ../sim kafka/clients kafka/hooks kafka/nodes kafka/warm)
set(supervisor "")
foreach(suffix IN ITEMS .cpp .h .java)
  assize_files(files ${suffix} ${folders})
  list(APPEND supervisor ${files})
endforeach()
set(sum "${PROJECT_BINARY_DIR}/generated/scenarios/kafka/nodes/sum_of_supervisor.inc")
add_custom_command(
  OUTPUT "${sum}"
  COMMAND "${CMAKE_COMMAND}" "-DFILES=${supervisor}" "-DOUTPUT=${sum}" -P
          "${PROJECT_SOURCE_DIR}/cmake/sum_of_files.cmake"
  DEPENDS ${supervisor}
  VERBATIM)
# As a source of the library, the file would wait for all libraries that it links, and so for the
# units that `./assize run` does not need.
add_custom_target(assize_sum_of_supervisor DEPENDS "${sum}")
add_dependencies(assize_scenarios assize_sum_of_supervisor)

# `./assize run` does not wait for the units that are NOT_FOR_RUN
# (docs/internals/building.md#assize-run).
assize_unit(assize_scenarios batch NOT_FOR_RUN search/batch kafka testing plan/format/fault_json.cpp
            plan/format/schema.cpp run/monitor/status_json.cpp)
assize_unit(assize_scenarios plans plan run)

# Only the full program links MPI.
add_library(assize_mpi STATIC)
assize_unit(assize_mpi mpi search/hunt/mpi)
assize_hold_to_house_rules(assize_mpi)
if(ASSIZE_WITH_MPI AND MPI_CXX_FOUND)
  target_link_libraries(assize_mpi PRIVATE MPI::MPI_CXX)
  target_compile_definitions(assize_mpi PRIVATE ASSIZE_HAS_MPI)
endif()

# The rest of the program. It is a library only so that tests can link it, and is not installed.
include(console/BuildInfo.cmake)
add_library(assize_tools STATIC)
assize_link_hot_units_first(assize_tools)
assize_hold_to_house_rules(assize_tools)
target_link_libraries(
  assize_tools
  PUBLIC assize::scenarios nlohmann_json::nlohmann_json
  PRIVATE assize_mpi CLI11::CLI11 OpenSSL::SSL PkgConfig::httplib rdkafka::rdkafka re2::re2
          simdjson::simdjson tomlplusplus::tomlplusplus yaml-cpp::yaml-cpp)

target_precompile_headers(assize_tools REUSE_FROM assize_scenarios)

file(GLOB command_line CONFIGURE_DEPENDS cli/*.cpp)
assize_unit(assize_tools sessions NOT_FOR_RUN serve search/confirm launch/run_on_kafka.cpp)
assize_unit(assize_tools run console launch cli/commands/run ${command_line})
assize_unit(assize_tools build_info "${build_info_source}") # It changes when tests are added.
# These sources visit each partition of a cluster, which can have hundreds of thousands.
assize_unit(assize_tools partitions HOT NOT_FOR_RUN audit/operation audit/read/log_dirs.cpp
            audit/read/topic_descriptions.cpp audit/report/operation_json.cpp)
assize_unit(assize_tools tools NOT_FOR_RUN audit search cli/check cli/info cli/inspect cli/commands)

# The packages contain the component `runtime` (cmake/package).
set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME runtime)
install(DIRECTORY library/ DESTINATION "${CMAKE_INSTALL_DATADIR}/assize/scenarios")
install(
  DIRECTORY "${PROJECT_SOURCE_DIR}/docs/findings/reproductions"
  DESTINATION "${CMAKE_INSTALL_DATADIR}/assize"
  FILES_MATCHING
  PATTERN "*.toml")

set(revision "${CMAKE_CURRENT_BINARY_DIR}/revision.cpp")
assize_revision(OUTPUT "${revision}" DEPENDS assize_tools assize_scenarios assize_native assize_sim)
assize_executable(assize cli/main/assize.cpp "${revision}")
target_link_libraries(assize PRIVATE assize_tools)
install(TARGETS assize)
assize_run_program(
  assize-run
  SOURCES cli/main/assize_run.cpp
  FROM assize_tools assize_scenarios assize_reports assize_checkers assize_model assize_native
       assize_sim)
