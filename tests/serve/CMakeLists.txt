# `assize serve` with real sockets, on free ports of the loopback interface.
foreach(name IN ITEMS activity app clock command ctl delivery errors examples feed hostile http
                      programs progress scripted_clients secure_programs security
                      steering verdict virtual_time zookeeper)
  assize_script_test(serve_${name} SCRIPT ${name}_test.py LABEL serve ARGUMENTS
                     $<TARGET_FILE:assize>)
endforeach()
assize_script_test(serve_monitor SCRIPT monitor_test.py LABEL serve ARGUMENTS $<TARGET_FILE:assize>
                   SLOW "History.test_metrics_change_no_trace_*")
assize_script_test(serve_random_sessions SCRIPT random_sessions_test.py LABEL serve_slow ARGUMENTS
                   $<TARGET_FILE:assize>)
assize_script_test(serve_app_hunt SCRIPT app_hunt_test.py LABEL serve ARGUMENTS
                   $<TARGET_FILE:assize>)
assize_script_test(serve_fixture SCRIPT fixture_test.py LABEL serve ARGUMENTS $<TARGET_FILE:assize>)
assize_script_test(serve_page SCRIPT page_test.py LABEL serve ARGUMENTS $<TARGET_FILE:assize>)
