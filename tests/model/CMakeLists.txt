assize_test_headers(
  assize::model nlohmann/json.hpp rapidcheck/gtest.h checkers/invariants/white_box.h model/cluster.h
  model/events.h model/log/partition_log.h model/metadata/delta.h model/rpc/client.h
  model/rpc/server.h model/wire/messages/fetch.h model/wire/messages/metadata.h
  model/wire/messages/produce.h sim/simulation.h)

# All messages of the schema in one table, without their types.
set(all_messages "${PROJECT_BINARY_DIR}/generated/tests/all_messages.cpp")
add_custom_command(
  OUTPUT "${all_messages}"
  COMMAND Python3::Interpreter -B "${schema}/generate.py" --registry "${all_messages}"
  DEPENDS ${schema_files}
  COMMENT "Writing the table of all messages"
  VERBATIM)
assize_test_library(assize_all_messages wire/any_message.cpp wire/hex.cpp "${all_messages}")
target_link_libraries(assize_all_messages PUBLIC assize_unused_messages)

# These tests compare the model with kafka-python, an independent implementation.
assize_test_program(wire_tool wire/wire_tool.cpp)
target_link_libraries(wire_tool PRIVATE assize_all_messages)
assize_script_test(model_wire_python_kafka SCRIPT wire/python_kafka_test.py LABEL model
                   ARGUMENTS $<TARGET_FILE:wire_tool>)
assize_test_program(records_tool wire/records_tool.cpp)
assize_script_test(model_records_python_kafka SCRIPT wire/python_kafka_records_test.py LABEL model
                   ARGUMENTS $<TARGET_FILE:records_tool>)
assize_test_program(assignor_tool group/assignors/assignor_tool.cpp)
assize_script_test(model_assignors_python_kafka LABEL model ARGUMENTS $<TARGET_FILE:assignor_tool>
                   SCRIPT group/assignors/python_kafka_assignors_test.py)

assize_test(
  model_test
  LABEL model
  DEPENDS assize::checkers assize_all_messages lz4::lz4 Snappy::snappy
  SLOW "ControllerQuorumTest.*_after_any_crashes"
       "RaftEventSimulationTest.a_new_leader_*_cut_off"
       "RaftEventSimulationTest.a_new_leader_*_in_order"
       "RaftEventSimulationTest.progress_*"
       "RaftEventSimulationTest.random_*")
assize_unit(model_test cluster cluster client)
assize_unit(model_test controller controller metadata group/assignors group/modern)
assize_unit(model_test broker broker coordinator group replication transaction)
assize_unit(model_test records .)

assize_script_test(model_wire_schema SCRIPT wire/schema_test.py LABEL model ARGUMENTS "${schema}")
assize_script_test(new_leader SCRIPT replication/new_leader_test.py LABEL cli
                   ARGUMENTS $<TARGET_FILE:assize>)
