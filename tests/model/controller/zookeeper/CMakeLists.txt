assize_test(
  model_zk_controller_test
  LABEL model
  SOURCES
  kafka_controller_test.cpp
  leader_choice_test.cpp
  DEPENDS
  assize::checkers
  assize::model)
