# Tests with Kafka's own programs. Only `./assize test --peers` runs this label.
assize_script_test(peers_jars SCRIPT kafka_jars.py LABEL peers)
set_tests_properties(peers_jars PROPERTIES FIXTURES_SETUP kafka_jars TIMEOUT 1800)

set(shared "${PROJECT_SOURCE_DIR}/tests/scenarios")
set(modules "${shared}/serve:${shared}/audit/live")
string(APPEND modules ":${PROJECT_SOURCE_DIR}/tests/scenarios/ordinary")
foreach(name IN ITEMS audit confirm connectors deletions java_clients junit real_hunt real_nodes
                      real_view recorded_runs security services spring streams
                      virtual_applications virtual_time)
  assize_script_test(peers_${name} SCRIPT ${name}_test.py LABEL peers ARGUMENTS
                     $<TARGET_FILE:assize>)
  set_tests_properties(peers_${name} PROPERTIES FIXTURES_REQUIRED kafka_jars TIMEOUT 900
                       ENVIRONMENT "PYTHONPATH=${modules}")
endforeach()

foreach(name IN ITEMS kafka_features old_bugs stalls)
  assize_script_test(peers_${name} SCRIPT ${name}_test.py LABEL peers ARGUMENTS
                     $<TARGET_FILE:assize>)
  set_tests_properties(peers_${name} PROPERTIES FIXTURES_REQUIRED kafka_jars TIMEOUT 3600)
endforeach()

# The programs mostly wait for Kafka's default timeouts.
assize_script_test(peers_reproductions SCRIPT reproductions_test.py LABEL peers)
set_tests_properties(peers_reproductions PROPERTIES FIXTURES_REQUIRED kafka_jars TIMEOUT 1800)

# Each example program runs once without faults and once with faults.
set(hunts "${CMAKE_CURRENT_BINARY_DIR}/client-libraries")
assize_script_test(peers_client_libraries SCRIPT client_libraries.py LABEL peers ARGUMENTS
                   $<TARGET_FILE:assize> --out "${hunts}" --page "${hunts}/page"
                   -- --runs 1 --seed 1 --budget 4m --no-shrink)
assize_script_test(peers_kafkajs SCRIPT kafkajs_test.py LABEL peers)
assize_script_test(peers_python_libraries SCRIPT python_libraries_test.py LABEL peers)
set_tests_properties(peers_client_libraries peers_kafkajs peers_python_libraries
                     PROPERTIES FIXTURES_REQUIRED kafka_jars TIMEOUT 3600)

assize_script_test(client_libraries_page SCRIPT client_libraries_test.py LABEL house)
