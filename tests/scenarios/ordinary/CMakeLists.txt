# Scenarios like the first ones of a user: Kafka's default timeouts, and everyday faults.
assize_test(scenarios_grid_test LABEL scenarios SOURCES grid_test.cpp DEPENDS assize::scenarios
            SLOW "*/Grid.*_zookeeper" "*/Grid.*/cut_*" "*/Grid.*/disk_*")
assize_script_test(ordinary_use SCRIPT ordinary_use_test.py LABEL cli ARGUMENTS
                   $<TARGET_FILE:assize>)

# same_result_test.py runs this program with each of its cases.
add_executable(scenario_in_gtest scenario_in_gtest.cpp)
assize_hold_to_house_rules(scenario_in_gtest)
target_link_libraries(scenario_in_gtest PRIVATE assize::scenarios rapidcheck rapidcheck_gtest
                                                GTest::gtest_main)
target_precompile_headers(scenario_in_gtest REUSE_FROM assize_test_headers)
assize_script_test(same_result SCRIPT same_result_test.py LABEL cli ARGUMENTS
                   $<TARGET_FILE:assize> $<TARGET_FILE:scenario_in_gtest>)
