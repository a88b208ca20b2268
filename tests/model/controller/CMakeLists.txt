assize_test(
  model_controller_test
  LABEL model
  SOURCES
  alter_partition_test.cpp
  broker_heartbeats_test.cpp
  client_control_test.cpp
  cluster_control_test.cpp
  configuration_control_test.cpp
  feature_control_test.cpp
  partition_admin_test.cpp
  partition_change_test.cpp
  quorum_controller_test.cpp
  quorum_test.cpp
  revert_test.cpp
  topic_control_test.cpp
  DEPENDS
  assize::model
  SLOW "ControllerQuorumTest.*_after_any_crashes")
