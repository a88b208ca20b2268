# A program for `./assize bench`, so that `assize` itself does not link the benchmark library.
assize_executable(assize-bench)
assize_unit(assize-bench benchmarks HOT .)
target_compile_options(assize-bench PRIVATE $<$<CONFIG:Release>:-O3>) # As the kernel.
target_link_libraries(assize-bench PRIVATE assize_cluster_world assize_legal_history
                                           assize_legal_run benchmark::benchmark rdkafka::rdkafka)

assize_script_test(bench_command SCRIPT run_test.py LABEL house)
assize_script_test(museum SCRIPT hunt_test.py LABEL cli ARGUMENTS $<TARGET_FILE:assize>
                   SLOW "Benchmark.*"
                        "Museum.test_a_plan_*")

# These only start other programs, so they are scripts.
foreach(name commands fixture hunt scale service virtual)
  set(script "${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/assize-bench-${name}")
  configure_file(${name}.py "${script}" COPYONLY)
endforeach()
foreach(name page systems)
  configure_file(${name}.py "${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/assize-bench-${name}" @ONLY)
endforeach()
foreach(scenario hunt_exactly_once_pipeline.toml hunt_leader_crash.toml)
  configure_file(${scenario} "${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/${scenario}" COPYONLY)
endforeach()
foreach(file buggy.py scenario.toml)
  configure_file("${PROJECT_SOURCE_DIR}/docs/examples/services/billing/${file}"
                 "${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/service_example/${file}" COPYONLY)
endforeach()
foreach(file producer.properties server.properties)
  configure_file("${PROJECT_SOURCE_DIR}/docs/examples/${file}"
                 "${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/audit_example/${file}" COPYONLY)
endforeach()
foreach(file Billing.java billing.go billing.py scenario.toml)
  configure_file(billing/${file} "${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/billing/${file}" COPYONLY)
endforeach()
set(package "${PROJECT_SOURCE_DIR}/scenarios/testing/python/assize")
file(MAKE_DIRECTORY "${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/python/assize")
assize_files(modules .py "${package}")
foreach(module IN LISTS modules)
  configure_file("${module}" "${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/python/assize/" COPYONLY)
endforeach()
