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

# Each reader is compared with the program whose files it reads (compare/comparison.py).
foreach(name IN ITEMS compose helm image librdkafka spring)
  assize_script_test(audit_reads_like_${name} SCRIPT compare/${name}_test.py LABEL cli ARGUMENTS
                     $<TARGET_FILE:assize> recorded)
  assize_script_test(peers_reads_like_${name} SCRIPT compare/${name}_test.py LABEL peers ARGUMENTS
                     $<TARGET_FILE:assize> peer)
  set_tests_properties(peers_reads_like_${name} PROPERTIES FIXTURES_REQUIRED kafka_jars TIMEOUT 900
                       ENVIRONMENT "PYTHONPATH=${PROJECT_SOURCE_DIR}/tests/peers")
endforeach()
foreach(name IN ITEMS assumed clients containers manifests)
  assize_script_test(audit_${name} SCRIPT ${name}_test.py LABEL cli ARGUMENTS $<TARGET_FILE:assize>)
endforeach()
assize_script_test(audit_operations SCRIPT operation_test.py LABEL cli ARGUMENTS
                   $<TARGET_FILE:assize>)
assize_script_test(audit_operations_agree SCRIPT operation_property_test.py LABEL cli ARGUMENTS
                   $<TARGET_FILE:assize> SLOW "*.test_many_clusters")
