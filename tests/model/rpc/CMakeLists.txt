assize_test(
  model_rpc_test
  LABEL model
  SOURCES
  client_test.cpp
  frame_predicates.cpp
  frame_predicates_test.cpp
  garbage_test.cpp
  message_facts_test.cpp
  server_test.cpp
  tls_test.cpp
  DEPENDS
  assize::model)
