assize_test(
  model_client_test
  LABEL model
  SOURCES
  consumer/classic_member_test.cpp
  consumer/completed_fetch_test.cpp
  consumer/heartbeat_timers_test.cpp
  consumer/modern_member_test.cpp
  consumer/offset_commits_test.cpp
  consumer_test.cpp
  fake_cluster.cpp
  fake_coordinator.cpp
  fake_transactions.cpp
  idempotence_test.cpp
  metadata_test.cpp
  producer_test.cpp
  transactions_test.cpp
  DEPENDS
  assize::model)
target_compile_definitions(model_client_test
                           PRIVATE "TRANSCRIPTS=\"${CMAKE_CURRENT_SOURCE_DIR}/transactions\"")

assize_test(model_client_zookeeper_test LABEL model SOURCES zookeeper_test.cpp DEPENDS
            assize::model)
