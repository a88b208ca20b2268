assize_test(
  scenarios_run_test
  LABEL scenarios
  SOURCES
  config_notes_test.cpp
  event_runs_test.cpp
  exit_code_test.cpp
  fault_test.cpp
  folded_keys_test.cpp
  healing_test.cpp
  history_file_test.cpp
  leader_epochs_test.cpp
  member_workload_test.cpp
  plans.cpp
  producer_workload_test.cpp
  recorded.cpp
  request_items_test.cpp
  run_test.cpp
  transactional_workload_test.cpp
  pipeline_workload_test.cpp
  zookeeper_fault_test.cpp
  DEPENDS
  assize_all_messages
  assize::scenarios)

assize_test(
  scenarios_planted_bugs_test
  LABEL scenarios
  SOURCES
  ../library/library_file.cpp
  plans.cpp
  planted_bugs_test.cpp
  DEPENDS
  assize::scenarios)
target_compile_definitions(scenarios_planted_bugs_test
                           PRIVATE ASSIZE_SCENARIO_FOLDER="${scenario_library}")
