assize_test(
  scenarios_trials_test
  LABEL scenarios
  SOURCES
  death_trials_test.cpp
  disk_trials_test.cpp
  election_trials_test.cpp
  index_check.cpp
  index_check_test.cpp
  partition_trials_test.cpp
  storm_trials_test.cpp
  trial.cpp
  DEPENDS
  assize::scenarios
  SLOW
  "*Sweep.*")
