assize_test(
  model_controller_kraft_test
  LABEL
  model
  SOURCES
  batch_accumulator_test.cpp
  election_state_test.cpp
  epoch_state_test.cpp
  leader_progress_test.cpp
  metadata_log_test.cpp
  quorum_state_file_test.cpp
  raft_event_simulation_test.cpp
  raft_invariants_test.cpp
  raft_node_test.cpp
  raft_requests_test.cpp
  snapshot_codec_test.cpp
  transcript_test.cpp
  vote_rules_test.cpp
  DEPENDS
  assize::checkers
  assize::model
  SLOW "RaftEventSimulationTest.random_*"
       "RaftEventSimulationTest.progress_*")
target_compile_definitions(model_controller_kraft_test
                           PRIVATE "TRANSCRIPTS=\"${CMAKE_CURRENT_SOURCE_DIR}/transcripts\"")
