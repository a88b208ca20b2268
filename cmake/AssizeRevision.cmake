# assize_revision(OUTPUT <file.cpp> DEPENDS <targets or files>)
#
# Generates a source file with the git revision. It is updated when HEAD has changed or a dependency
# was rebuilt, because only then the revision (or "-dirty") of the program can change. A build
# without changes stays a build without work.
function(assize_revision)
  cmake_parse_arguments(PARSE_ARGV 0 arg "" "OUTPUT" "DEPENDS")

  # Some or all of these files do not exist outside a checkout and before the first commit.
  set(head_files "")
  execute_process(
    COMMAND git rev-parse --absolute-git-dir
    WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}"
    OUTPUT_VARIABLE git_dir OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET
    RESULT_VARIABLE failure)
  foreach(file IN ITEMS HEAD logs/HEAD)
    if(NOT failure AND EXISTS "${git_dir}/${file}")
      list(APPEND head_files "${git_dir}/${file}")
    endif()
  endforeach()

  add_custom_command(
    OUTPUT "${arg_OUTPUT}"
    COMMAND "${CMAKE_COMMAND}" -D "SOURCE_DIR=${PROJECT_SOURCE_DIR}" -D "OUTPUT=${arg_OUTPUT}" -P
            "${PROJECT_SOURCE_DIR}/cmake/write_revision.cmake"
    DEPENDS "${PROJECT_SOURCE_DIR}/cmake/write_revision.cmake" ${head_files} ${arg_DEPENDS}
    COMMENT "Asking git for the revision"
    VERBATIM)
endfunction()
