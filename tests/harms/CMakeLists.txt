set(program $<TARGET_FILE:assize>)
assize_script_test(harms SCRIPT table_test.py LABEL cli ARGUMENTS ${program} Model ClientsOnly)
assize_script_test(harms_in_sessions SCRIPT table_test.py LABEL serve
                   ARGUMENTS ${program} RealClient WithDatabase)
assize_script_test(harm_in_every_command SCRIPT commands_test.py LABEL cli
                   ARGUMENTS ${program} $<TARGET_FILE:scenario_in_gtest>
                   SLOW "*.test_audit_*" "*.test_googletest")

assize_script_test(peers_harms SCRIPT table_test.py LABEL peers ARGUMENTS ${program} RealKafka)
set_tests_properties(peers_harms PROPERTIES FIXTURES_REQUIRED kafka_jars TIMEOUT 1800)
