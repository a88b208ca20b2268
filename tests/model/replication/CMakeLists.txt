assize_test(
  model_replication_test
  LABEL model
  SOURCES
  fetch_session_test.cpp
  fetch_set_test.cpp
  follower_truncation_test.cpp
  isr_state_test.cpp
  leader_state_test.cpp
  leadership_listener_test.cpp
  partition_test.cpp
  remote_replica_test.cpp
  replica_manager_test.cpp
  replica_selector_test.cpp
  replication_quota_test.cpp
  replication_storm_test.cpp
  replication_test.cpp
  replication_throttle_test.cpp
  replication_world.cpp
  transaction_verification_test.cpp
  planted_bugs_test.cpp
  DEPENDS
  assize::model)
assize_script_test(new_leader SCRIPT new_leader_test.py LABEL model ARGUMENTS $<TARGET_FILE:assize>)
