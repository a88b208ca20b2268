assize_test(
  reports_drawing_test
  LABEL reports
  SOURCES
  cause_graph_test.cpp
  draw_test.cpp
  graphviz_test.cpp
  layout_test.cpp
  sample_timeline.cpp
  svg_test.cpp
  text_test.cpp
  DEPENDS
  assize_sample_run
  assize::reports)
target_compile_definitions(
  reports_drawing_test PRIVATE GOLDEN_FOLDER="${CMAKE_CURRENT_SOURCE_DIR}/golden")
