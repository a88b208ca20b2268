assize_script_test(tidy SCRIPT tidy.py LABEL house)
assize_script_test(tidy_catches_what_is_planted SCRIPT tidy_test.py LABEL house)
assize_script_test(format SCRIPT format.py LABEL house)
assize_script_test(each_guard_has_an_invariant SCRIPT guards_test.py LABEL house)
assize_script_test(lint_rejects_bad_files SCRIPT lint_test.py LABEL house)
if(CMAKE_EXPORT_COMPILE_COMMANDS)
  assize_label_needs(house assize) # Sources include the headers that its build generates.
  assize_script_test(lint SCRIPT lint.py LABEL house ARGUMENTS "${PROJECT_BINARY_DIR}")
  set_tests_properties(lint PROPERTIES PROCESSORS 2 TIMEOUT 1800)
endif()

# Adds a long check as `count` tests, so that each one fits into a part that CI runs. The script
# gets `input`, the number of its test, `count`, and the further arguments.
function(assize_divided_check name script count input)
  foreach(number RANGE 1 ${count})
    assize_script_test(${name}_${number} SCRIPT ${script} LABEL house_slow
                       ARGUMENTS "${input}" ${number} ${count} ${ARGN})
    set_tests_properties(${name}_${number} PROPERTIES PROCESSORS 2)
  endforeach()
endfunction()

# All headers of the libraries. Also the sources of sim/, which is the base of all others.
assize_files(sim_sources .cpp ../../sim)
set(alone "$<JOIN:${sim_sources},\n>\n")
foreach(library sim native model checkers reports)
  string(APPEND alone "$<JOIN:$<TARGET_PROPERTY:assize_${library},HEADER_SET>,\n>\n")
endforeach()
get_property(event_headers GLOBAL PROPERTY ASSIZE_EVENT_HEADERS)
string(APPEND alone "$<JOIN:${event_headers},\n>\n")
assize_files(scenario_headers .h ../../scenarios)
list(JOIN scenario_headers "\n" scenario_headers)
string(APPEND alone "${scenario_headers}\n")
file(GENERATE OUTPUT alone.txt CONTENT "${alone}")
assize_divided_check(headers_compile_alone headers.py 5 "${CMAKE_CURRENT_BINARY_DIR}/alone.txt"
                     "${PROJECT_SOURCE_DIR}" "${PROJECT_BINARY_DIR}/generated")
assize_script_test(headers_check_finds_missing_includes SCRIPT headers_test.py LABEL house)

if(NOT CMAKE_DISABLE_PRECOMPILE_HEADERS AND CMAKE_EXPORT_COMPILE_COMMANDS)
  assize_label_needs(house_slow assize)
  assize_divided_check(sources_compile_alone sources.py 8 "${PROJECT_BINARY_DIR}")
  assize_divided_check(evaluation_order evaluation_order.py 3 "${PROJECT_BINARY_DIR}")
endif()
