# What a correct Kafka shows its clients: for the tests, and for assize-bench.
add_library(assize_legal_history STATIC legal_history.cpp)
assize_hold_to_house_rules(assize_legal_history)
target_compile_options(assize_legal_history PRIVATE "$<$<CONFIG:Release>:-O3>") # Benchmarks use it.
target_include_directories(assize_legal_history PRIVATE "${PROJECT_SOURCE_DIR}")
target_link_libraries(assize_legal_history PUBLIC assize::sim fmt::fmt)

assize_test(
  checkers_history_test
  LABEL checkers
  SOURCES
  read_test.cpp
  DEPENDS
  assize::checkers
  assize_legal_history)
