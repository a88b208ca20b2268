assize_test(
  scenarios_real_test
  LABEL scenarios
  SOURCES
  ../library/library_file.cpp
  inside/log_tail_test.cpp
  inside/replica_files_test.cpp
  nodes/nodes_test.cpp
  proxy/proxy_test.cpp
  refusals_test.cpp
  DEPENDS
  assize::scenarios
  GTest::gmock)
target_compile_definitions(scenarios_real_test PRIVATE ASSIZE_SCENARIO_FOLDER="${scenario_library}")
assize_script_test(real_cluster SCRIPT real_cluster_test.py LABEL scenarios ARGUMENTS
                   $<TARGET_FILE:assize>)
