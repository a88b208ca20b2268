# Tests take longer to compile than to run, and the libraries are optimised. -Og compiles faster
# than -O0. Benchmarks are added first, since they must not get it.
add_subdirectory(bench)
add_compile_options("$<$<CONFIG:Release>:-Og>")

include(AssizeTest)

set(scenario_library "${PROJECT_SOURCE_DIR}/scenarios/library")

add_subdirectory(sim)
add_subdirectory(model)
add_subdirectory(checkers)
add_subdirectory(reports)
add_subdirectory(conformance)
add_subdirectory(scenarios/advice)
add_subdirectory(scenarios/app_hunt)
add_subdirectory(scenarios/audit)
add_subdirectory(scenarios/cli)
add_subdirectory(scenarios/confirm)
add_subdirectory(scenarios/format)
add_subdirectory(scenarios/hunt)
add_subdirectory(scenarios/library)
add_subdirectory(scenarios/ordinary)
add_subdirectory(scenarios/random)
add_subdirectory(scenarios/real)
add_subdirectory(scenarios/run)
add_subdirectory(scenarios/serve)
add_subdirectory(scenarios/supervisor)
add_subdirectory(scenarios/trials)
add_subdirectory(serve)
add_subdirectory(peers)
add_subdirectory(determinism)
add_subdirectory(fuzz)
assize_test(bench_test LABEL cli SOURCES bench/cluster_world.cpp bench/cluster_world_test.cpp
            DEPENDS assize::scenarios)
assize_script_test(museum SCRIPT bench/hunt_test.py LABEL cli ARGUMENTS $<TARGET_FILE:assize>)

# Tests of the project itself: the installation, the wrapper script and the source rules.
add_subdirectory(mutants)
assize_script_test(coverage_report SCRIPT coverage/measure_test.py LABEL house)
add_subdirectory(package)
add_subdirectory(tidy)
add_subdirectory(wrapper)
