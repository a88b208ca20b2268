# Each test has one label, and the target <label>_tests builds the programs that the tests of the
# label need. The labels of the long checks end with _slow (tests/DESIGN.md).
include(GoogleTest)

# The time limit of one test, in seconds. It only ends a test that hangs.
set(ASSIZE_TEST_TIMEOUT 900)
if(ASSIZE_SANITIZED)
  set(ASSIZE_TEST_TIMEOUT 3600)
endif()

# assize_label_needs(LABEL <targets>)
function(assize_label_needs label)
  if(NOT TARGET ${label}_tests)
    add_custom_target(${label}_tests)
    set_property(GLOBAL APPEND_STRING PROPERTY ASSIZE_LABELS "${label}\n")
  endif()
  if(ARGN)
    add_dependencies(${label}_tests ${ARGN})
  endif()
endfunction()

# assize_test_headers(LIBRARY <headers>)
#
# Sets the library that the test code of the current folder links, and precompiles headers for it.
function(assize_test_headers library)
  cmake_path(GET CMAKE_CURRENT_SOURCE_DIR FILENAME folder)
  set(target ${folder}_test_headers)
  file(CONFIGURE OUTPUT empty.cpp CONTENT "")
  add_library(${target} STATIC "${CMAKE_CURRENT_BINARY_DIR}/empty.cpp")
  assize_hold_to_house_rules(${target})
  target_link_libraries(${target} PUBLIC ${library} assize_source_path GTest::gmock rapidcheck
                                         rapidcheck_gtest nlohmann_json::nlohmann_json)
  assize_precompile(${target} gmock/gmock.h gtest/gtest.h ${ARGN})
  set(test_headers ${target} PARENT_SCOPE)
endfunction()

# assize_test_library(NAME <arguments of assize_unit>): adds code that several programs share.
function(assize_test_library name)
  add_library(${name} STATIC)
  assize_hold_to_house_rules(${name})
  assize_link_hot_units_first(${name})
  assize_test_code(${name} ${ARGN})
endfunction()

# assize_test_program(NAME <arguments of assize_unit>): adds a program that tests start.
function(assize_test_program name)
  assize_executable(${name})
  assize_test_code(${name} ${ARGN})
endfunction()

function(assize_test_code target)
  target_link_libraries(${target} PUBLIC ${test_headers})
  target_precompile_headers(${target} REUSE_FROM ${test_headers})
  assize_unit(${target} ${target} ${ARGN})
endfunction()

# assize_test(NAME LABEL <label> [DEPENDS ...] [SLOW <patterns>])
#
# Adds a GoogleTest program, to which assize_unit() adds the sources. Each case is one ctest test.
# The cases that match a SLOW pattern, such as "Storm.*", get the label <LABEL>_slow.
function(assize_test name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "LABEL" "DEPENDS;SLOW")
  if(arg_UNPARSED_ARGUMENTS OR NOT arg_LABEL)
    message(FATAL_ERROR "assize_test(${name}): expected LABEL, and maybe DEPENDS and SLOW")
  endif()

  assize_test_program(${name})
  target_link_libraries(${name} PRIVATE ${arg_DEPENDS} GTest::gtest_main)
  list(JOIN arg_SLOW ":" slow)
  assize_discover_cases(${name} ${arg_LABEL} "*-${slow}")
  if(arg_SLOW)
    assize_discover_cases(${name} ${arg_LABEL}_slow "${slow}")
  endif()
endfunction()

# Property tests get a fixed seed, so that a run in CI can be repeated.
function(assize_discover_cases program label filter)
  assize_label_needs(${label} ${program})
  gtest_discover_tests(
    ${program}
    TEST_FILTER "${filter}"
    NO_PRETTY_VALUES
    DISCOVERY_MODE PRE_TEST
    DISCOVERY_TIMEOUT 60
    PROPERTIES LABELS ${label} TIMEOUT ${ASSIZE_TEST_TIMEOUT} ENVIRONMENT "RC_PARAMS=seed=1")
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

  set(python Python3::Interpreter -B) # -B writes no __pycache__ into the source tree.
  set(script "${CMAKE_CURRENT_SOURCE_DIR}/${arg_SCRIPT}" ${arg_ARGUMENTS})
  if(arg_SLOW)
    set(select ${python} "${PROJECT_SOURCE_DIR}/tests/select_cases.py")
    list(JOIN arg_SLOW ":" slow)
    assize_command_test(${name} ${arg_LABEL} ${select} quick "${slow}" ${script})
    assize_command_test(${name}_slow ${arg_LABEL}_slow ${select} slow "${slow}" ${script})
  else()
    assize_command_test(${name} ${arg_LABEL} ${python} ${script})
  endif()
endfunction()

# assize_command_test(NAME LABEL <command>)
#
# Adds one ctest test. It needs the programs that the command names as $<TARGET_FILE:program>.
function(assize_command_test name label)
  add_test(NAME ${name} COMMAND ${ARGN})
  set_tests_properties(${name} PROPERTIES LABELS ${label} TIMEOUT ${ASSIZE_TEST_TIMEOUT}
                                          SKIP_RETURN_CODE 77)
  string(REGEX MATCHALL "TARGET_FILE:[^>]+" programs "${ARGN}")
  list(TRANSFORM programs REPLACE "TARGET_FILE:" "")
  assize_label_needs(${label} ${programs})
endfunction()
