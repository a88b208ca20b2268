# The same seed must give the same trace with each compiler and on each machine.
set(test_headers model_test_headers)
assize_test_program(determinism_probe cluster_world.cpp probe.cpp)
target_link_libraries(determinism_probe PRIVATE assize_small_world)

# The second build differs as much as possible: it uses g++, hardly any optimisation, and the
# unsigned `char` of Arm. It has its own tree, because a developer may use build/gcc.
set(tree "${CMAKE_CURRENT_BINARY_DIR}/gcc")
assize_command_test(
  gcc_configures determinism_slow "${CMAKE_COMMAND}" -S "${PROJECT_SOURCE_DIR}" --preset gcc -B
  "${tree}" -D ASSIZE_WERROR=ON -D CMAKE_BUILD_TYPE=Debug
  -D "CMAKE_CXX_FLAGS_DEBUG=-Og -funsigned-char")
assize_command_test(gcc_builds determinism_slow "${CMAKE_COMMAND}" --build "${tree}" --parallel 2
                    --target assize determinism_probe)
assize_script_test(determinism SCRIPT determinism_test.py LABEL determinism_slow ARGUMENTS
                   "${CMAKE_RUNTIME_OUTPUT_DIRECTORY}" "${tree}/bin")
assize_label_needs(determinism_slow assize determinism_probe)

set_tests_properties(gcc_configures PROPERTIES FIXTURES_SETUP configured)
set_tests_properties(gcc_builds PROPERTIES TIMEOUT 3600 PROCESSORS 2 FIXTURES_REQUIRED configured
                                           FIXTURES_SETUP built)
set_tests_properties(determinism PROPERTIES FIXTURES_REQUIRED built)
