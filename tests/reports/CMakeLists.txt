add_library(assize_sample_run STATIC legend_of_words.cpp sample_events.cpp sample_group.cpp
            sample_run.cpp sample_transaction.cpp)
assize_hold_to_house_rules(assize_sample_run)
target_include_directories(assize_sample_run PUBLIC "${PROJECT_SOURCE_DIR}")
target_link_libraries(assize_sample_run PUBLIC assize::reports assize::model)

assize_test(
  reports_pages_test
  LABEL reports
  SOURCES
  story/caveat_text_test.cpp
  story/summary_text_test.cpp
  story/story_picture_test.cpp
  words/sentences_test.cpp
  document/document_test.cpp
  words/describe_test.cpp
  trace/event_filter_test.cpp
  outline/excerpt_test.cpp
  trace/group_history_test.cpp
  html/html_report_test.cpp
  trace/replica_state_test.cpp
  story/run_impact_text_test.cpp
  story/run_document_test.cpp
  trace/transaction_history_test.cpp
  json/verdict_json_test.cpp
  words/event_words_test.cpp
  DEPENDS
  assize_sample_run
  GTest::gmock
  nlohmann_json::nlohmann_json)

assize_test(
  reports_trace_reader_test
  LABEL reports
  SOURCES
  trace/trace_reader_test.cpp
  DEPENDS
  assize::reports
  zstd::libzstd_shared)

add_subdirectory(drawing)
add_subdirectory(html)
add_subdirectory(timeline)
