# All messages of the schema in one table, without their types. The fuzz target uses it too.
set(all_messages "${PROJECT_BINARY_DIR}/generated_tests/all_messages.cpp")
set(schema "${PROJECT_SOURCE_DIR}/model/wire/schema")
get_property(schema_files GLOBAL PROPERTY ASSIZE_SCHEMA_FILES)
add_custom_command(
  OUTPUT "${all_messages}"
  COMMAND Python3::Interpreter -B "${schema}/generate.py" --registry "${all_messages}"
  DEPENDS ${schema_files}
  COMMENT "Writing the table of all messages"
  VERBATIM)
add_library(assize_all_messages STATIC any_message.cpp hex.cpp "${all_messages}")
assize_hold_to_house_rules(assize_all_messages)
target_include_directories(assize_all_messages PUBLIC "${PROJECT_SOURCE_DIR}")
target_link_libraries(assize_all_messages PUBLIC assize_unused_messages assize::model)

assize_test(
  model_wire_test
  LABEL model
  SOURCES
  api_key_test.cpp
  bytes_test.cpp
  error_code_test.cpp
  frame_test.cpp
  golden_test.cpp
  message_test.cpp
  reader_test.cpp
  topic_entry_test.cpp
  writer_test.cpp
  DEPENDS
  assize_all_messages)
target_compile_definitions(model_wire_test
                           PRIVATE "GOLDEN_FILE=\"${CMAKE_CURRENT_SOURCE_DIR}/golden.tsv\"")

assize_script_test(model_wire_schema SCRIPT schema_test.py LABEL model ARGUMENTS "${schema}")

# Exchanges messages with kafka-python, an independent implementation.
add_executable(wire_tool wire_tool.cpp)
assize_hold_to_house_rules(wire_tool)
target_link_libraries(wire_tool PRIVATE assize_all_messages)
add_dependencies(model_tests wire_tool)
assize_script_test(
  model_wire_python_kafka
  SCRIPT
  python_kafka_test.py
  LABEL
  model
  ARGUMENTS
  $<TARGET_FILE:wire_tool>)

assize_test(
  model_records_test
  LABEL model
  SOURCES
  batch_range_test.cpp
  compression_test.cpp
  control_batch_test.cpp
  crc32c_test.cpp
  murmur2_test.cpp
  record_batch_builder_test.cpp
  record_batch_stamp_test.cpp
  record_batch_view_test.cpp
  record_reader_test.cpp
  zigzag_test.cpp
  DEPENDS
  assize::model
  lz4::lz4
  Snappy::snappy)

# Exchanges batches with kafka-python, an independent implementation.
add_executable(records_tool records_tool.cpp)
assize_hold_to_house_rules(records_tool)
target_include_directories(records_tool PRIVATE "${PROJECT_SOURCE_DIR}")
target_link_libraries(records_tool PRIVATE assize::model nlohmann_json::nlohmann_json)
add_dependencies(model_tests records_tool)
assize_script_test(
  model_records_python_kafka
  SCRIPT
  python_kafka_records_test.py
  LABEL
  model
  ARGUMENTS
  $<TARGET_FILE:records_tool>)
