assize_script_test(tidy SCRIPT tidy.py LABEL house)
assize_script_test(tidy_catches_what_is_planted SCRIPT tidy_test.py LABEL house)
assize_script_test(format SCRIPT format.py LABEL house)

# Only for the few large units of the preset `release`: source by source it takes too long.
if(CMAKE_UNITY_BUILD AND CMAKE_EXPORT_COMPILE_COMMANDS AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  assize_script_test(clang_accepts_the_program SCRIPT clang_syntax.py LABEL house ARGUMENTS
                     "${PROJECT_BINARY_DIR}")
  set_tests_properties(clang_accepts_the_program PROPERTIES TIMEOUT 900)
endif()
