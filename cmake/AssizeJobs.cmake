# Limits the compilers and linkers that Ninja runs at the same time, because its default of more
# than one for each core can exhaust the memory. A project that includes Assize sets its own limit.
if(NOT PROJECT_IS_TOP_LEVEL OR DEFINED CMAKE_JOB_POOL_COMPILE)
  return()
endif()

execute_process(COMMAND "${Python3_EXECUTABLE}" "${CMAKE_CURRENT_LIST_DIR}/build_jobs.py"
                        ${CMAKE_CXX_COMPILER_ID}
                OUTPUT_VARIABLE jobs OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
message(STATUS "Compilers at the same time: ${jobs} (see docs/internals/building.md)")
set_property(GLOBAL APPEND PROPERTY JOB_POOLS compilers=${jobs})
set(CMAKE_JOB_POOL_COMPILE compilers)
set(CMAKE_JOB_POOL_LINK compilers)
# ./assize reads this file, and configures again when another number is right.
file(WRITE "${PROJECT_BINARY_DIR}/jobs.txt" "${jobs}\n")
