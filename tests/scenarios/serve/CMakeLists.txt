# `assize serve` with real sockets, on free ports of the loopback interface.
foreach(name IN ITEMS activity app app_hunt clock command ctl defaults delivery errors everyday
                      examples feed fixture http page programs progress scripted_clients
                      secure_programs security steering verdict zookeeper)
  assize_script_test(serve_${name} SCRIPT ${name}_test.py LABEL serve ARGUMENTS
                     $<TARGET_FILE:assize>)
endforeach()
assize_script_test(serve_hunt_gaps SCRIPT hunt_gaps_test.py LABEL serve ARGUMENTS
                   $<TARGET_FILE:assize>)
assize_script_test(deletions SCRIPT deletions_test.py LABEL serve ARGUMENTS $<TARGET_FILE:assize>)
assize_script_test(serve_monitor SCRIPT monitor_test.py LABEL serve ARGUMENTS $<TARGET_FILE:assize>
                   SLOW "History.test_a_run_with_too_many_*"
                        "History.test_metrics_change_no_trace_*")
assize_script_test(serve_random_sessions SCRIPT random_sessions_test.py LABEL serve_slow ARGUMENTS
                   $<TARGET_FILE:assize>)
assize_script_test(serve_hostile SCRIPT hostile_test.py LABEL serve ARGUMENTS $<TARGET_FILE:assize>
                   SLOW "*.test_10000_silent_*"
                        "*.test_large_frames_*")
assize_script_test(serve_virtual_time SCRIPT virtual_time_test.py LABEL serve ARGUMENTS
                   $<TARGET_FILE:assize>
                   SLOW "*.test_a_hunt_prints_*")
assize_script_test(serve_systems SCRIPT systems_test.py LABEL serve ARGUMENTS $<TARGET_FILE:assize>
                   SLOW "Slow*")
assize_script_test(serve_whole_systems SCRIPT whole_systems_test.py LABEL serve ARGUMENTS
                   $<TARGET_FILE:assize>)
assize_script_test(serve_services SCRIPT services_test.py LABEL serve ARGUMENTS
                   $<TARGET_FILE:assize>
                   SLOW "*.test_a_hunt_finds_*"
                        "*.test_a_hunt_does_not_excuse_*"
                        "*.test_a_group_waits_for_*"
                        "*.test_an_application_that_removes_*"
                        "*.test_a_blocked_application_*"
                        "*.test_aborted_records_at_*"
                        "*.test_each_way_to_lose_*"
                        "*.test_in_real_time_network_*"
                        "*.test_a_second_kafka_*"
                        "*.test_a_filter_is_*"
                        "*.test_work_in_a_retry_*"
                        "*.test_a_load_feeds_*"
                        "*.test_a_result_is_waited_*"
                        "*.test_a_pause_a_partition_*")
assize_script_test(serve_waiting SCRIPT waiting_test.py LABEL serve ARGUMENTS $<TARGET_FILE:assize>
                   SLOW "*.test_the_default_outlasts_*"
                        "*.test_the_time_starts_again_*"
                        "*.test_a_result_is_compared_*"
                        "*.test_a_row_that_a_lease_*")
assize_script_test(serve_secrets SCRIPT secrets_test.py LABEL serve ARGUMENTS $<TARGET_FILE:assize>)
