# The program that plays scripts to a real Kafka: see ../README.md.
assize_test_program(conformance_real .)
target_link_libraries(conformance_real PRIVATE assize_conformance assize::scenarios CLI11::CLI11)

set(programs $<TARGET_FILE:assize> $<TARGET_FILE:conformance_real> $<TARGET_FILE:conformance>)
assize_script_test(conformance_random SCRIPT conformance_real_test.py LABEL conformance_slow
                   ARGUMENTS ${programs} WithServe)
assize_script_test(peers_conformance SCRIPT conformance_real_test.py LABEL peers ARGUMENTS
                   ${programs} WithKafka)
set_tests_properties(conformance_random peers_conformance PROPERTIES
                     ENVIRONMENT "PYTHONPATH=${PROJECT_SOURCE_DIR}/tests/scenarios/serve")
set_tests_properties(peers_conformance PROPERTIES FIXTURES_REQUIRED kafka_jars TIMEOUT 900)
