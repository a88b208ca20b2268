assize_test(
  model_security_test
  LABEL model
  SOURCES
  authorizer_test.cpp
  jaas_test.cpp
  scram_test.cpp
  DEPENDS
  assize::model)
