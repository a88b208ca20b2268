assize_test_headers(assize::checkers rapidcheck/gtest.h checkers/caveats/catalogue.h
                    checkers/check.h tests/checkers/judged_history.h)

# The histories of a correct Kafka. They can be long, and assize-bench uses them too.
assize_test_library(assize_legal_run HOT state/legal_pipeline.cpp state/legal_run.cpp)
assize_test_library(assize_legal_history HOT jepsen/history/legal_history.cpp)

assize_test(
  checkers_test
  LABEL checkers
  DEPENDS assize_legal_history assize_legal_run
  SLOW "LongRuns.*"
       "OneAmongMany.*")
assize_unit(checkers_test invariants invariants jepsen)
assize_unit(checkers_test properties properties)
assize_unit(checkers_test causes .)

# Runs the program again, and collects the checks that fire.
assize_script_test(every_check_fires SCRIPT fired_test.py LABEL checkers
                   ARGUMENTS $<TARGET_FILE:checkers_test>)
