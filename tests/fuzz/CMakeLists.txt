# Fuzz targets: each program defines libFuzzer's LLVMFuzzerTestOneInput.
#
# By default they are linked with a main function that replays corpus/<name>, as a normal test. The
# preset `fuzz` links libFuzzer instead, which searches for new inputs (docs/internals/building.md).

add_library(assize_fuzz_replay STATIC)
assize_hold_to_house_rules(assize_fuzz_replay)
assize_unit(assize_fuzz_replay replay replay.cpp)
target_link_libraries(assize_fuzz_replay PRIVATE assize::sim)

# Adds the program <name>_fuzz and the test that replays corpus/<name>.
function(assize_fuzz name label)
  assize_test_program(${name}_fuzz ${name}_fuzz.cpp)
  set(arguments "${CMAKE_CURRENT_SOURCE_DIR}/corpus/${name}")
  if(CMAKE_CXX_FLAGS MATCHES "-fsanitize=fuzzer-no-link")
    target_link_options(${name}_fuzz PRIVATE -fsanitize=fuzzer)
    set(found "${CMAKE_CURRENT_BINARY_DIR}/${name}_found")
    file(MAKE_DIRECTORY "${found}")
    list(PREPEND arguments -runs=20000 -seed=1 -max_len=4096 "${found}")
  else()
    target_link_libraries(${name}_fuzz PRIVATE assize_fuzz_replay)
  endif()
  assize_command_test(${name}_fuzz ${label} $<TARGET_FILE:${name}_fuzz> ${arguments})
endfunction()

set(test_headers model_test_headers)
assize_fuzz(jute fuzz)
assize_fuzz(login fuzz)
assize_fuzz(records fuzz)
assize_fuzz(wire fuzz)
target_link_libraries(wire_fuzz PRIVATE assize_all_messages)

set(test_headers scenarios_test_headers)
assize_fuzz(audit fuzz_slow)
assize_fuzz(control fuzz)
assize_fuzz(gateway fuzz_slow)
