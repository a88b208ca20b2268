# Tests of assize audit.
assize_test(
  scenarios_audit_test
  LABEL scenarios
  SOURCES
  cluster/changes_test.cpp
  cluster/fault_rows_test.cpp
  cluster/small_cluster_test.cpp
  DEPENDS
  assize::scenarios)
