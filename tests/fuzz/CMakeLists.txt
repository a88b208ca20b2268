# Fuzz targets: each program defines libFuzzer's LLVMFuzzerTestOneInput.
#
# By default they are linked with a main function that replays corpus/<name>, as a normal test. The
# preset `fuzz` links libFuzzer instead, which searches for new inputs (docs/building.md).

# assize_fuzz(NAME LABEL <label> SOURCES ... DEPENDS ...)
#
# Adds the program <NAME>_fuzz and the test that replays corpus/<NAME>.
function(assize_fuzz name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "LABEL" "SOURCES;DEPENDS")
  add_executable(${name}_fuzz ${arg_SOURCES})
  assize_hold_to_house_rules(${name}_fuzz)
  target_include_directories(${name}_fuzz PRIVATE "${PROJECT_SOURCE_DIR}")
  target_link_libraries(${name}_fuzz PRIVATE ${arg_DEPENDS})
  set(corpus "${CMAKE_CURRENT_SOURCE_DIR}/corpus/${name}")
  if(CMAKE_CXX_FLAGS MATCHES "-fsanitize=fuzzer-no-link")
    target_link_options(${name}_fuzz PRIVATE -fsanitize=fuzzer)
    add_test(NAME ${name}_fuzz COMMAND ${name}_fuzz -runs=20000 -seed=1 -max_len=4096
                                       "${CMAKE_CURRENT_BINARY_DIR}/${name}_found" "${corpus}")
    file(MAKE_DIRECTORY "${CMAKE_CURRENT_BINARY_DIR}/${name}_found")
  else()
    target_sources(${name}_fuzz PRIVATE replay.cpp)
    add_test(NAME ${name}_fuzz COMMAND ${name}_fuzz "${corpus}")
  endif()
  set_tests_properties(${name}_fuzz PROPERTIES LABELS ${arg_LABEL} TIMEOUT ${ASSIZE_TEST_TIMEOUT})
  if(NOT TARGET fuzz_tests)
    add_custom_target(fuzz_tests)
  endif()
  add_dependencies(fuzz_tests ${name}_fuzz)
endfunction()

assize_fuzz(audit LABEL fuzz_slow SOURCES audit_fuzz.cpp DEPENDS assize_tools)
assize_fuzz(control LABEL fuzz SOURCES control_fuzz.cpp DEPENDS assize_tools
            nlohmann_json::nlohmann_json)
assize_fuzz(gateway LABEL fuzz_slow SOURCES gateway_fuzz.cpp DEPENDS assize_tools)
assize_fuzz(jute LABEL fuzz SOURCES jute_fuzz.cpp DEPENDS assize::model)
assize_fuzz(login LABEL fuzz SOURCES login_fuzz.cpp DEPENDS assize::model)
assize_fuzz(records LABEL fuzz SOURCES records_fuzz.cpp DEPENDS assize::model)
assize_fuzz(wire LABEL fuzz SOURCES wire_fuzz.cpp DEPENDS assize_all_messages)
