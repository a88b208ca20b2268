assize_test(
  scenarios_library_test
  LABEL scenarios
  SOURCES
  ../run/recorded.cpp
  awaited_events_test.cpp
  both_modes_test.cpp
  clients_only_test.cpp
  caveat_scope_test.cpp
  caveats_from_outside_test.cpp
  library_file.cpp
  library_test.cpp
  security_test.cpp
  sites_test.cpp
  so_far_test.cpp
  stories_test.cpp
  with_zookeeper_test.cpp
  DEPENDS
  assize_tools
  SLOW "*/LibraryStory.*"
       "*/WithZooKeeper.*"
       "*/WithoutNodes.*"
       "*/BugBesideCaveat.*"
       "*/MovedViolation.*"
       "*/Library.*/epoch_exhaustion"
       "*/Library.*/throughput_100k"
       "*/Library.*/pipeline_without_*")
target_compile_definitions(
  scenarios_library_test PRIVATE ASSIZE_SCENARIO_FOLDER="${scenario_library}"
                                 ASSIZE_BYSTANDERS="${CMAKE_CURRENT_SOURCE_DIR}/bystanders")
