# assize_test(NAME LABEL <label> SOURCES ... [DEPENDS ...] [SLOW <patterns>])
#
# Adds a GoogleTest program with RapidCheck. Each case in it is one ctest test with the LABEL. The
# target <LABEL>_tests builds all programs of a label.
#
# The cases that match a SLOW pattern, such as "Storm.*", get the label <LABEL>_slow instead. Only
# `./assize test --all` runs them (tests/README.md).
#
# Property tests use a fixed seed here, so that a run in CI can be repeated. For other inputs, run
# the program itself with another RC_PARAMS (tests/README.md).
include(GoogleTest)

# A precompiled header: the test libraries take longer to compile than most tests.
set(test_headers_source "${PROJECT_BINARY_DIR}/test_headers.cpp")
file(CONFIGURE OUTPUT "${test_headers_source}" CONTENT "// Nothing: only headers are compiled.\n")
add_library(assize_test_headers OBJECT "${test_headers_source}")
assize_hold_to_house_rules(assize_test_headers)
target_link_libraries(assize_test_headers PRIVATE rapidcheck rapidcheck_gtest GTest::gtest_main)
target_precompile_headers(assize_test_headers PRIVATE <gtest/gtest.h> <rapidcheck.h>
                          <rapidcheck/gtest.h>)

# The time limit of one test, in seconds. It only ends a test that hangs.
set(ASSIZE_TEST_TIMEOUT 900)
if(ASSIZE_SANITIZED)
  set(ASSIZE_TEST_TIMEOUT 3600)
endif()

function(assize_discover_cases program label filter)
  gtest_discover_tests(
    ${program}
    TEST_FILTER "${filter}"
    DISCOVERY_MODE PRE_TEST
    DISCOVERY_TIMEOUT 60
    PROPERTIES LABELS ${label} TIMEOUT ${ASSIZE_TEST_TIMEOUT} ENVIRONMENT "RC_PARAMS=seed=1")
endfunction()

function(assize_test name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "LABEL" "SOURCES;DEPENDS;SLOW")
  if(arg_UNPARSED_ARGUMENTS OR NOT arg_SOURCES OR NOT arg_LABEL)
    message(FATAL_ERROR "assize_test(${name}): expected LABEL, SOURCES and maybe DEPENDS")
  endif()

  add_executable(${name} ${arg_SOURCES})
  assize_hold_to_house_rules(${name})
  target_include_directories(${name} PRIVATE "${PROJECT_SOURCE_DIR}")
  target_link_libraries(${name} PRIVATE ${arg_DEPENDS} rapidcheck rapidcheck_gtest
                                        GTest::gtest_main)

  target_precompile_headers(${name} REUSE_FROM assize_test_headers)

  list(JOIN arg_SLOW ":" slow)
  assize_discover_cases(${name} ${arg_LABEL} "*-${slow}")
  if(arg_SLOW)
    assize_discover_cases(${name} ${arg_LABEL}_slow "${slow}")
  endif()

  if(NOT TARGET ${arg_LABEL}_tests)
    add_custom_target(${arg_LABEL}_tests)
  endif()
  add_dependencies(${arg_LABEL}_tests ${name})
endfunction()

# assize_script_test(NAME SCRIPT <file.py> LABEL <label> [ARGUMENTS ...] [SLOW <patterns>])
#
# Adds one ctest test that runs a Python script, usually with unittest. The cases that match a SLOW
# pattern form a second test, NAME_slow, with the label <LABEL>_slow.
function(assize_script_test name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "SCRIPT;LABEL" "ARGUMENTS;SLOW")
  if(arg_UNPARSED_ARGUMENTS OR NOT arg_SCRIPT OR NOT arg_LABEL)
    message(FATAL_ERROR "assize_script_test(${name}): expected SCRIPT, LABEL and maybe ARGUMENTS")
  endif()

  set(script "${CMAKE_CURRENT_SOURCE_DIR}/${arg_SCRIPT}" ${arg_ARGUMENTS})
  if(arg_SLOW)
    set(select "${PROJECT_SOURCE_DIR}/tests/select_cases.py")
    list(JOIN arg_SLOW ":" slow)
    assize_python_test(${name} ${arg_LABEL} "${select}" quick "${slow}" ${script})
    assize_python_test(${name}_slow ${arg_LABEL}_slow "${select}" slow "${slow}" ${script})
  else()
    assize_python_test(${name} ${arg_LABEL} ${script})
  endif()
endfunction()

function(assize_python_test name label)
  # -B: writes no __pycache__ into the source tree.
  add_test(NAME ${name} COMMAND Python3::Interpreter -B ${ARGN})
  set_tests_properties(${name} PROPERTIES LABELS ${label} TIMEOUT ${ASSIZE_TEST_TIMEOUT}
                                          SKIP_RETURN_CODE 77)
endfunction()
