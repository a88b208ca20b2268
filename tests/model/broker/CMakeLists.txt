assize_test(
  model_broker_test
  LABEL model
  SOURCES
  ../replication/replication_world.cpp
  broker_requests_test.cpp
  client_quota_manager_test.cpp
  cpu_test.cpp
  handlers/fetch_response_test.cpp
  lifecycle_test.cpp
  DEPENDS
  assize::model)
