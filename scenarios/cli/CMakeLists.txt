# Build information: tables for build_info.cpp, and the git revision in a separate file, so that a
# commit recompiles one line.
get_property(dependencies GLOBAL PROPERTY ASSIZE_DEPENDENCIES)
list(TRANSFORM dependencies REPLACE "^(.*)\\|(.*)\\|(.*)$" "{\"\\1\", \"\\2\", \"\\3\"},")
list(JOIN dependencies "\n" dependencies)
file(CONFIGURE OUTPUT dependencies.inc CONTENT "${dependencies}\n")

set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/packages.txt")
file(STRINGS "${PROJECT_SOURCE_DIR}/packages.txt" packages REGEX "^(# Packages|# Peers|[^# ])")
list(FIND packages "# Peers" peers_begin)
list(SUBLIST packages 0 ${peers_begin} packages)
list(FIND packages "# Packages" tests_begin)
if(ASSIZE_BUILD_TESTS)
  list(REMOVE_AT packages ${tests_begin})
else()
  list(SUBLIST packages 0 ${tests_begin} packages)
endif()
list(TRANSFORM packages REPLACE "^(.+)$" "\"\\1\",")
list(JOIN packages "\n" packages)
file(CONFIGURE OUTPUT packages.inc CONTENT "${packages}\n")

# The scenario that `assize init` writes, as a string literal.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS commands/init.toml)
file(READ commands/init.toml first_scenario)
file(CONFIGURE OUTPUT init_toml.inc CONTENT "R\"toml(@first_scenario@)toml\"\n" @ONLY)

# Contains all files except main() and the revision, of which each program has its own.
add_library(
  assize_cli OBJECT
  build_info.cpp
  command_line.cpp
  commands/audit.cpp
  commands/bench.cpp
  commands/check.cpp
  commands/confirm.cpp
  commands/corpus.cpp
  commands/ctl.cpp
  commands/diff.cpp
  commands/doctor.cpp
  commands/hunt.cpp
  commands/init.cpp
  commands/list.cpp
  commands/log.cpp
  commands/merge.cpp
  commands/replay.cpp
  commands/run.cpp
  commands/schema.cpp
  commands/serve.cpp
  commands/show.cpp
  commands/shrink.cpp
  commands/sweep.cpp
  commands/timeline.cpp
  commands/why.cpp
  confirm/child_runs.cpp
  confirm/confirmation.cpp
  confirm/differences.cpp
  confirm/story.cpp
  confirm/trial.cpp
  crash_guard.cpp
  examined_run.cpp
  exit_status.cpp
  failing_plan.cpp
  machine_info.cpp
  interrupt.cpp
  limits.cpp
  live_run.cpp
  live_session.cpp
  options/bug_name.cpp
  options/hunt_plans.cpp
  options/hunt_settings.cpp
  options/limit_options.cpp
  options/load_plan.cpp
  options/time_option.cpp
  options/plan_options.cpp
  options/scenario_library.cpp
  options/seed.cpp
  output/aligned_runs.cpp
  output/color.cpp
  output/control_text.cpp
  output/event_json.cpp
  output/fault_list.cpp
  output/first_difference.cpp
  output/history_report.cpp
  output/hunt_files.cpp
  output/hunt_output.cpp
  output/hunt_report.cpp
  output/print_document.cpp
  output/print_error.cpp
  output/progress.cpp
  output/run_comparison.cpp
  output/run_output.cpp
  output/safe_streams.cpp
  output/summary.cpp
  output/timeline_files.cpp
  output/timeline_output.cpp
  output/why_report.cpp
  passing_run.cpp
  real_run.cpp
  saved_run.cpp
  saved_session.cpp
  second_run.cpp
  served_session.cpp)
assize_hold_to_house_rules(assize_cli)
target_include_directories(assize_cli PRIVATE "${CMAKE_CURRENT_BINARY_DIR}")
target_link_libraries(assize_cli PUBLIC assize::checkers assize::sim assize::scenarios CLI11::CLI11
                                        nlohmann_json::nlohmann_json)
target_link_libraries(assize_cli PRIVATE tomlplusplus::tomlplusplus)
assize_unit(assize_cli commands -Og NOT_FOR_RUN)
assize_unit(assize_cli confirm -Og NOT_FOR_RUN MATCHING "^(commands/)?confirm[./]")
set(for_run
    "^(build_info|command_line|crash_guard|exit_status|interrupt|limits|live_run).cpp"
    "^(commands/run|saved_run|second_run).cpp"
    "^options/(bug_name|limit_options|load_plan|plan_options|scenario_library|seed).cpp"
    "^output/(color|first_difference|print_error|progress|run_output|summary|timeline_files).cpp"
    "^output/(print_document|safe_streams).cpp")
foreach(paths IN LISTS for_run)
  assize_unit(assize_cli run -Og MATCHING "${paths}")
endforeach()
add_subdirectory(mpi)
target_compile_definitions(
  assize_cli
  PRIVATE ASSIZE_VERSION="${PROJECT_VERSION}"
          ASSIZE_COMPILER="${CMAKE_CXX_COMPILER_ID} ${CMAKE_CXX_COMPILER_VERSION}"
          ASSIZE_BUILD_TYPE="${CMAKE_BUILD_TYPE}"
          ASSIZE_SOURCE_SCENARIOS="${PROJECT_SOURCE_DIR}/scenarios/library"
          ASSIZE_SHARED_SCENARIOS="${CMAKE_INSTALL_DATADIR}/assize/scenarios")

# The packages contain this component (cmake/package).
set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME runtime)

# The scenario library: commands find its files by name.
install(DIRECTORY "${PROJECT_SOURCE_DIR}/scenarios/library/"
        DESTINATION "${CMAKE_INSTALL_DATADIR}/assize/scenarios")

assize_revision(OUTPUT "${CMAKE_CURRENT_BINARY_DIR}/revision.cpp"
                DEPENDS $<TARGET_OBJECTS:assize_cli> assize_sim)

assize_program(
  assize
  SOURCES main.cpp "${CMAKE_CURRENT_BINARY_DIR}/revision.cpp"
  DEPENDS assize_cli assize_mpi
  DESTINATION "${CMAKE_INSTALL_BINDIR}")
