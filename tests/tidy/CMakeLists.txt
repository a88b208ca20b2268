assize_script_test(tidy SCRIPT tidy.py LABEL house)
assize_script_test(tidy_catches_what_is_planted SCRIPT tidy_test.py LABEL house)
assize_script_test(format SCRIPT format.py LABEL house)

# Only for the few large units of the preset `release`: source by source it takes too long.
if(CMAKE_UNITY_BUILD AND CMAKE_EXPORT_COMPILE_COMMANDS AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  assize_script_test(clang_accepts_the_program SCRIPT clang_syntax.py LABEL house ARGUMENTS
                     "${PROJECT_BINARY_DIR}")
  set_tests_properties(clang_accepts_the_program PROPERTIES TIMEOUT 900)
endif()

# All headers of the libraries. Also the sources of sim/, which is the base of all others.
set(alone "$<FILTER:$<TARGET_PROPERTY:assize_sim,SOURCES>,INCLUDE,^[a-z_/]+.cpp$>")
set(alone "${PROJECT_SOURCE_DIR}/sim/$<JOIN:${alone},\n${PROJECT_SOURCE_DIR}/sim/>\n")
foreach(library sim model checkers reports scenarios)
  string(APPEND alone "$<JOIN:$<TARGET_PROPERTY:assize_${library},HEADER_SET>,\n>\n")
endforeach()
get_property(event_headers GLOBAL PROPERTY ASSIZE_EVENT_HEADERS)
string(APPEND alone "$<JOIN:${event_headers},\n>\n")
file(GENERATE OUTPUT alone.txt CONTENT "${alone}")
assize_script_test(
  headers_compile_alone SCRIPT headers.py LABEL house ARGUMENTS
  "${CMAKE_CURRENT_BINARY_DIR}/alone.txt" "${PROJECT_SOURCE_DIR}" "${PROJECT_BINARY_DIR}/generated")
set_tests_properties(headers_compile_alone PROPERTIES TIMEOUT 900 PROCESSORS 2)
assize_script_test(headers_check_finds_missing_includes SCRIPT headers_test.py LABEL house)
