assize_test(
  scenarios_file_test
  LABEL scenarios
  SOURCES
  arbitrary_plan.cpp
  files.cpp
  groups_test.cpp
  java_properties_test.cpp
  library_test.cpp
  plan_file_test.cpp
  plan_of_test.cpp
  racks_test.cpp
  refusals_test.cpp
  schema_test.cpp
  security_test.cpp
  settings_test.cpp
  transactions_test.cpp
  zookeeper_test.cpp
  DEPENDS
  assize::scenarios
  nlohmann_json::nlohmann_json
  SLOW "JsonSchema.knows_all_keys_*")
target_compile_definitions(scenarios_file_test
                           PRIVATE ASSIZE_SOURCE_FOLDER="${PROJECT_SOURCE_DIR}")
