assize_test(
  model_zookeeper_test
  LABEL model
  SOURCES
  client_test.cpp
  data_tree_test.cpp
  jute_test.cpp
  server_test.cpp
  DEPENDS
  assize::model)
