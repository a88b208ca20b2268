# `assize serve` with real sockets, on free ports of the loopback interface.
foreach(name IN ITEMS activity app clock command ctl delivery errors examples feed hostile http
                       monitor programs random_sessions scripted_clients secure_programs security
                       steering verdict zookeeper)
  assize_script_test(serve_${name} SCRIPT ${name}_test.py LABEL serve ARGUMENTS
                     $<TARGET_FILE:assize>)
endforeach()
assize_script_test(serve_app_hunt SCRIPT app_hunt_test.py LABEL serve ARGUMENTS
                   $<TARGET_FILE:assize>)
assize_script_test(serve_fixture SCRIPT fixture_test.py LABEL serve ARGUMENTS $<TARGET_FILE:assize>)
assize_script_test(serve_page SCRIPT page_test.py LABEL serve ARGUMENTS $<TARGET_FILE:assize>)
