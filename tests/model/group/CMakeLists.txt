assize_test(
  model_group_test
  LABEL model
  SOURCES
  group_shard_test.cpp
  group_trace_test.cpp
  random_groups_test.cpp
  transactions_test.cpp
  planted_bugs_test.cpp
  DEPENDS
  assize::model)
target_compile_definitions(model_group_test
                           PRIVATE "TRANSCRIPTS=\"${CMAKE_CURRENT_SOURCE_DIR}/transcripts\"")
