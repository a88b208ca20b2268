# Tests of assize audit.
assize_script_test(audit_command SCRIPT audit_test.py LABEL cli ARGUMENTS $<TARGET_FILE:assize>
                   SLOW "Answers.test_a_producer_*"
                        "Answers.test_containers_*"
                        "Answers.test_ephemeral_*"
                        "Answers.test_one_replica_*"
                        "Answers.test_without_retries_*"
                        "EveryFile.*")
assize_script_test(audit_of_the_unknown SCRIPT unknown_test.py LABEL cli ARGUMENTS
                   $<TARGET_FILE:assize>
                   SLOW "*.test_an_old_metadata_*"
                        "*.test_new_topics_are_audited_*"
                        "*.test_the_edits_of_all_*"
                        "*.test_writes_that_stop_*")
assize_script_test(audit_exit_codes SCRIPT exit_code_test.py LABEL cli ARGUMENTS
                   $<TARGET_FILE:assize> SLOW "Larger.*" "*.test_a_consumer_that_*")
assize_script_test(audit_page_in_a_browser SCRIPT page_test.py LABEL cli ARGUMENTS
                   $<TARGET_FILE:assize>)
assize_script_test(scenarios_audit_live SCRIPT live/read_cluster_test.py LABEL serve ARGUMENTS
                   $<TARGET_FILE:assize> SLOW "*.test_it_is_only_read_*")
set_tests_properties(scenarios_audit_live scenarios_audit_live_slow PROPERTIES
                     ENVIRONMENT "PYTHONPATH=${PROJECT_SOURCE_DIR}/tests/scenarios/serve")
