assize_test_headers(assize::reports model/events.h tests/reports/sample_events.h
                    tests/reports/sample_run.h)

assize_test_library(assize_sample_run legend_of_words.cpp sample_events.cpp sample_group.cpp
                    sample_run.cpp sample_transaction.cpp)

# Writes reports of hand-made runs, for browser_test.py to open.
assize_test_program(write_sample_report html/write_sample_report.cpp)
target_link_libraries(write_sample_report PRIVATE assize_sample_run)

assize_test(reports_test LABEL reports DEPENDS assize_sample_run zstd::libzstd_shared)
assize_unit(reports_test reports .)

assize_script_test(html_report_in_a_browser SCRIPT html/browser_test.py LABEL reports
                   ARGUMENTS $<TARGET_FILE:write_sample_report>)
foreach(page IN ITEMS hunt_page sweep_page)
  assize_script_test(${page} SCRIPT html/${page}_test.py LABEL cli ARGUMENTS $<TARGET_FILE:assize>)
endforeach()
assize_script_test(explore_report SCRIPT html/explore_test.py LABEL cli
                   ARGUMENTS $<TARGET_FILE:assize> Chromium)
assize_script_test(explore_report_in_firefox SCRIPT html/explore_test.py LABEL cli_slow
                   ARGUMENTS $<TARGET_FILE:assize> Firefox)
assize_script_test(manual_search SCRIPT html/manual_search_test.py LABEL cli_slow)
