# The field descriptions of all messages, for the conversion from JSON. Only these tests link them.
set(layouts "${PROJECT_BINARY_DIR}/generated_tests/message_layouts.cpp")
set(schema "${PROJECT_SOURCE_DIR}/model/wire/schema")
get_property(schema_files GLOBAL PROPERTY ASSIZE_SCHEMA_FILES)
add_custom_command(
  OUTPUT "${layouts}"
  COMMAND Python3::Interpreter -B "${schema}/generate.py" --layouts "${layouts}"
  DEPENDS ${schema_files}
  COMMENT "Writing the layouts of all messages"
  VERBATIM)
add_library(
  assize_conformance STATIC
  answers.cpp
  apart.cpp
  json.cpp
  message_json.cpp
  player.cpp
  record_batches.cpp
  request_frame.cpp
  script.cpp
  script_damage.cpp
  script_file.cpp
  test_cluster.cpp
  values.cpp
  znode_step.cpp
  "${layouts}")
assize_hold_to_house_rules(assize_conformance)
target_include_directories(assize_conformance PUBLIC "${PROJECT_SOURCE_DIR}")
target_link_libraries(
  assize_conformance
  PUBLIC assize::model nlohmann_json::nlohmann_json
  PRIVATE ZLIB::ZLIB)

# The program that plays transcripts from any directory.
add_executable(conformance conformance.cpp)
assize_hold_to_house_rules(conformance)
target_link_libraries(conformance PRIVATE assize_conformance)

add_subdirectory(real)

assize_test(
  conformance_test
  LABEL conformance
  SOURCES
  answers_test.cpp
  json_test.cpp
  message_json_test.cpp
  odd_requests_test.cpp
  script_test.cpp
  values_test.cpp
  DEPENDS
  assize_all_messages
  assize_conformance)

# One test for each transcript, and the tests of rights that use one as their setup.
assize_test(conformance_scripts_test LABEL conformance SOURCES every_api_test.cpp scripts_test.cpp
            DEPENDS assize_conformance)
target_compile_definitions(conformance_scripts_test
                           PRIVATE "ASSIZE_CONFORMANCE_FOLDER=\"${CMAKE_CURRENT_SOURCE_DIR}\"")
add_dependencies(conformance_tests conformance conformance_real)
