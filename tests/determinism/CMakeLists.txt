# The same seed must give the same trace with each compiler and on each machine. One probe is
# built here (g++, optimised) and by clang++ without optimisation, and is run in several
# environments.
add_executable(determinism_probe cluster_world.cpp probe.cpp small_world.cpp)
assize_hold_to_house_rules(determinism_probe)
target_link_libraries(determinism_probe PRIVATE assize::model)

# A separate build tree, because a developer may use build/clang. It uses a unity build for speed.
set(tree "${CMAKE_CURRENT_BINARY_DIR}/clang")
add_test(NAME determinism_configures
         COMMAND "${CMAKE_COMMAND}" --preset clang -B "${tree}" -D CMAKE_BUILD_TYPE=Debug -D
                 CMAKE_CXX_FLAGS_DEBUG=-O0 -D CMAKE_UNITY_BUILD=ON -D
                 CMAKE_UNITY_BUILD_BATCH_SIZE=0
         WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
add_test(NAME determinism_builds COMMAND "${CMAKE_COMMAND}" --build "${tree}" --parallel 2 --target
                                         determinism_probe)
set_tests_properties(determinism_configures PROPERTIES LABELS determinism_slow
                                                       FIXTURES_SETUP configured)
set_tests_properties(
  determinism_builds
  PROPERTIES LABELS determinism_slow TIMEOUT 1800 PROCESSORS 2 FIXTURES_REQUIRED configured
             FIXTURES_SETUP built)

assize_script_test(determinism SCRIPT determinism_test.py LABEL determinism_slow ARGUMENTS
                   "$<TARGET_FILE:determinism_probe>" "${tree}/bin/determinism_probe")
set_tests_properties(determinism PROPERTIES FIXTURES_REQUIRED built)
