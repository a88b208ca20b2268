assize_test(
  model_cluster_zookeeper_test
  LABEL model
  SOURCES
  control_requests_test.cpp
  membership_test.cpp
  metadata_cache_test.cpp
  service_test.cpp
  DEPENDS
  assize::checkers
  assize::model)
