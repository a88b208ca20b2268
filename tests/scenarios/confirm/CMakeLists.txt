assize_test(
  scenarios_confirm_test
  LABEL scenarios
  SOURCES
  ../library/library_file.cpp
  adaptation_test.cpp
  anomaly_test.cpp
  confirmation_test.cpp
  log_lines_test.cpp
  DEPENDS
  assize_tools
  GTest::gmock)
target_compile_definitions(scenarios_confirm_test
                           PRIVATE ASSIZE_SCENARIO_FOLDER="${scenario_library}")
