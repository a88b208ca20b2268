include(AssizeTest)

add_library(assize_source_path STATIC source_path.cpp)
assize_hold_to_house_rules(assize_source_path)
target_compile_definitions(assize_source_path PRIVATE ASSIZE_SOURCE_FOLDER="${PROJECT_SOURCE_DIR}")

set(schema "${PROJECT_SOURCE_DIR}/model/wire/schema")
get_property(schema_files GLOBAL PROPERTY ASSIZE_SCHEMA_FILES)

add_subdirectory(sim)
add_subdirectory(model)
add_subdirectory(checkers)
add_subdirectory(reports)
add_subdirectory(scenarios)
add_subdirectory(conformance)
add_subdirectory(peers)
add_subdirectory(harms)
add_subdirectory(determinism)
add_subdirectory(fuzz)
add_subdirectory(bench)
assize_script_test(format1 SCRIPT format1/format1_test.py LABEL cli
                   ARGUMENTS $<TARGET_FILE:assize>)

assize_command_test(kernel_with_sanitizers sanitizers_slow "${CMAKE_COMMAND}" --workflow --preset
                    asan)
set_tests_properties(kernel_with_sanitizers PROPERTIES WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}"
                                                       TIMEOUT 1800)

# Tests of the project itself: the installation, the wrapper script and the source rules.
add_subdirectory(mutants)
assize_script_test(coverage_report SCRIPT coverage/measure_test.py LABEL house)
add_subdirectory(package)
add_subdirectory(tidy)
add_subdirectory(wrapper)

# select_tests.py reads this list.
get_property(labels GLOBAL PROPERTY ASSIZE_LABELS)
file(CONFIGURE OUTPUT labels.txt CONTENT "${labels}")
