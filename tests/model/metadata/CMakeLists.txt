assize_test(
  model_metadata_test
  LABEL model
  SOURCES
  delta_test.cpp
  features_test.cpp
  loader_test.cpp
  record_test.cpp
  replay_test.cpp
  replica_placer_test.cpp
  DEPENDS
  assize::model)
