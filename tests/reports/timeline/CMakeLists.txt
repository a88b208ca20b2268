assize_test(
  reports_timeline_test
  LABEL reports
  SOURCES
  ../drawing/sample_timeline.cpp
  cause_rules_test.cpp
  funnel_test.cpp
  golden.cpp
  group_timeline_test.cpp
  make_timeline_test.cpp
  messages_test.cpp
  starts_test.cpp
  text_test.cpp
  timeline_test.cpp
  transaction_timeline_test.cpp
  zookeeper_timeline_test.cpp
  DEPENDS
  assize_sample_run
  assize::reports)
target_compile_definitions(
  reports_timeline_test PRIVATE GOLDEN_FOLDER="${CMAKE_CURRENT_SOURCE_DIR}/golden")
