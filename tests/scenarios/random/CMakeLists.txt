assize_test(
  scenarios_random_test
  LABEL scenarios
  SOURCES
  ../library/library_file.cpp
  random_test.cpp
  DEPENDS
  assize::scenarios)
target_compile_definitions(scenarios_random_test
                           PRIVATE ASSIZE_SCENARIO_FOLDER="${scenario_library}")
