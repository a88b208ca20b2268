# Build information: tables for build_info.cpp, and the git revision in a separate file, so that a
# commit recompiles one line.
get_property(dependencies GLOBAL PROPERTY ASSIZE_DEPENDENCIES)
list(TRANSFORM dependencies REPLACE "^(.*)\\|(.*)\\|(.*)$" "{\"\\1\", \"\\2\", \"\\3\"},")
list(JOIN dependencies "\n" dependencies)
file(CONFIGURE OUTPUT dependencies.inc CONTENT "${dependencies}\n")

set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/packages.txt")
file(STRINGS "${PROJECT_SOURCE_DIR}/packages.txt" packages REGEX "^(# Tests|[^# ])")
list(FIND packages "# Tests" tests_begin)
if(ASSIZE_BUILD_TESTS)
  list(REMOVE_AT packages ${tests_begin})
else()
  list(SUBLIST packages 0 ${tests_begin} packages)
endif()
list(TRANSFORM packages REPLACE "^(.+)$" "\"\\1\",")
list(JOIN packages "\n" packages)
file(CONFIGURE OUTPUT packages.inc CONTENT "${packages}\n")

# Contains all files except main.cpp and the revision, so that the revision can depend on it.
add_library(
  assize_cli OBJECT
  aligned_runs.cpp
  bench.cpp
  build_info.cpp
  check.cpp
  color.cpp
  command_line.cpp
  complain.cpp
  cores.cpp
  corpus.cpp
  crash_guard.cpp
  diff.cpp
  doctor.cpp
  ending.cpp
  event_json.cpp
  examined_run.cpp
  failing_plan.cpp
  fault_story.cpp
  first_difference.cpp
  health.cpp
  history_report.cpp
  hunt.cpp
  hunt_ending.cpp
  hunt_files.cpp
  hunt_plans.cpp
  hunt_report.cpp
  hunt_settings.cpp
  interrupt.cpp
  kept_run.cpp
  kept_session.cpp
  list.cpp
  live_run.cpp
  live_session.cpp
  load_plan.cpp
  log.cpp
  merge.cpp
  moment.cpp
  passing_run.cpp
  plan_options.cpp
  progress.cpp
  replay.cpp
  run.cpp
  run_comparison.cpp
  run_folder.cpp
  run_output.cpp
  scenario_library.cpp
  schema.cpp
  second_run.cpp
  seed.cpp
  serve.cpp
  show.cpp
  shrink.cpp
  summary.cpp
  timeline.cpp
  timeline_files.cpp
  timeline_output.cpp
  variant_name.cpp
  why.cpp
  why_report.cpp)
assize_hold_to_house_rules(assize_cli)
target_include_directories(assize_cli PRIVATE "${CMAKE_CURRENT_BINARY_DIR}")
target_link_libraries(assize_cli PUBLIC assize::checkers assize::sim assize::scenarios CLI11::CLI11
                                        nlohmann_json::nlohmann_json)
target_link_libraries(assize_cli PRIVATE tomlplusplus::tomlplusplus)
add_subdirectory(mpi)
target_compile_definitions(
  assize_cli
  PRIVATE ASSIZE_VERSION="${PROJECT_VERSION}"
          ASSIZE_COMPILER="${CMAKE_CXX_COMPILER_ID} ${CMAKE_CXX_COMPILER_VERSION}"
          ASSIZE_BUILD_TYPE="${CMAKE_BUILD_TYPE}"
          ASSIZE_SOURCE_SCENARIOS="${PROJECT_SOURCE_DIR}/scenarios"
          ASSIZE_SHARED_SCENARIOS="${CMAKE_INSTALL_DATADIR}/assize/scenarios")

# The scenario library, used by `assize list scenarios`.
install(
  DIRECTORY "${PROJECT_SOURCE_DIR}/scenarios/"
  DESTINATION "${CMAKE_INSTALL_DATADIR}/assize/scenarios"
  FILES_MATCHING
  PATTERN "*.toml"
  PATTERN "cli" EXCLUDE
  PATTERN "file" EXCLUDE
  PATTERN "hunt" EXCLUDE
  PATTERN "system" EXCLUDE
  PATTERN "testing" EXCLUDE
  PATTERN "run" EXCLUDE
  PATTERN "serve" EXCLUDE)

include(AssizeRevision)
assize_revision(OUTPUT "${CMAKE_CURRENT_BINARY_DIR}/revision.cpp" DEPENDS assize_cli assize_sim)

assize_program(
  assize
  SOURCES main.cpp "${CMAKE_CURRENT_BINARY_DIR}/revision.cpp"
  DEPENDS assize_cli assize_mpi
  DESTINATION "${CMAKE_INSTALL_BINDIR}")
