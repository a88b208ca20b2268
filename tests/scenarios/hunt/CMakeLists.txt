assize_test(
  scenarios_hunt_test
  LABEL scenarios
  SOURCES
  ../format/arbitrary_plan.cpp
  ../run/plans.cpp
  hunt_test.cpp
  internal_error_test.cpp
  real_hunt_test.cpp
  regressions_test.cpp
  probes_test.cpp
  races_test.cpp
  results/corpus_test.cpp
  results/hunt_files_test.cpp
  shard_test.cpp
  shrink/dangling_test.cpp
  shrink/generators_test.cpp
  shrink/shrink_test.cpp
  swarm/planted.cpp
  swarm/swarm_test.cpp
  swarm/tolerable_faults_test.cpp
  why/explanation_test.cpp
  workers/job_loop_test.cpp
  workers/outcome_record_test.cpp
  workers/workers_test.cpp
  DEPENDS
  assize_tools
  SLOW "Each/*Bug*.is_found_by_*")
target_compile_definitions(scenarios_hunt_test
                           PRIVATE ASSIZE_REGRESSIONS="${CMAKE_CURRENT_SOURCE_DIR}/regressions"
                                   ASSIZE_MUSEUM="${PROJECT_SOURCE_DIR}/docs/museum")
