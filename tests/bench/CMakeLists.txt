# A program for `assize bench`, so that `assize` itself does not link the benchmark library.
assize_program(
  assize-bench
  SOURCES
  audit_report.cpp
  checkers_report.cpp
  cluster_bench.cpp
  cluster_report.cpp
  cluster_world.cpp
  failover_world.cpp
  fiber_ring.cpp
  group_world.cpp
  io_worlds.cpp
  kafka_report.cpp
  kernel_bench.cpp
  kernel_report.cpp
  main.cpp
  medians.cpp
  proxy_report.cpp
  resident.cpp
  rounds.cpp
  serve_report.cpp
  swarm_pace.cpp
  timeline_report.cpp
  transaction_world.cpp
  DEPENDS
  assize::checkers
  assize::model
  assize::reports
  assize_tools
  assize::sim
  assize_legal_history
  assize_legal_run
  benchmark::benchmark
  nlohmann_json::nlohmann_json
  rdkafka::rdkafka
  DESTINATION
  "${CMAKE_INSTALL_LIBEXECDIR}/assize")

# These only start other programs, so they are scripts.
foreach(name fixture hunt scale virtual)
  set(script "${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/assize-bench-${name}")
  configure_file(${name}.py "${script}" COPYONLY)
  install(PROGRAMS "${script}" DESTINATION "${CMAKE_INSTALL_LIBEXECDIR}/assize")
endforeach()
foreach(scenario hunt_exactly_once_pipeline.toml hunt_leader_crash.toml)
  configure_file(${scenario} "${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/${scenario}" COPYONLY)
  install(FILES ${scenario} DESTINATION "${CMAKE_INSTALL_LIBEXECDIR}/assize")
endforeach()
foreach(file Billing.java billing.go billing.py scenario.toml)
  configure_file(billing/${file} "${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/billing/${file}" COPYONLY)
  install(FILES billing/${file} DESTINATION "${CMAKE_INSTALL_LIBEXECDIR}/assize/billing")
endforeach()
set(package "${PROJECT_SOURCE_DIR}/scenarios/testing/python/assize")
file(MAKE_DIRECTORY "${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/python/assize")
# With a glob that is checked for each build, the wrapper would never find that there is no work.
set(modules __init__.py __main__.py cluster.py pytest_plugin.py server.py)
list(TRANSFORM modules PREPEND "${package}/")
foreach(module IN LISTS modules)
  configure_file("${module}" "${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/python/assize/" COPYONLY)
endforeach()
install(FILES ${modules} DESTINATION "${CMAKE_INSTALL_LIBEXECDIR}/assize/python/assize")
