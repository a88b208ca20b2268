assize_test(
  model_cluster_test
  LABEL model
  SOURCES
  acls_test.cpp
  config_test.cpp
  death_test.cpp
  disk_test.cpp
  groups_test.cpp
  listeners_test.cpp
  requests_test.cpp
  secure_clients_test.cpp
  snapshot_test.cpp
  start_test.cpp
  transactions_test.cpp
  DEPENDS
  assize::checkers
  assize::model)
