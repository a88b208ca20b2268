cmake_minimum_required(VERSION 4.4)

project(
  assize
  VERSION 2.0.0
  DESCRIPTION "A deterministic test bed that puts a Kafka on trial"
  LANGUAGES CXX)

if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16)
  message(FATAL_ERROR "Assize needs g++ 16 or newer, not ${CMAKE_CXX_COMPILER_VERSION}.")
endif()

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/bin")

option(ASSIZE_BUILD_TESTS "Build the tests and the benchmarks" ${PROJECT_IS_TOP_LEVEL})
option(ASSIZE_WITH_MPI "Let the ranks of mpirun share one hunt, if Open MPI is installed" ON)
option(ASSIZE_COVERAGE "Count the lines of model/ that the program executes" OFF)
set(ASSIZE_PROFILE "" CACHE STRING "Whether the build writes (generate) or reads (use) a profile")

# These sanitizers have their own allocator, and map much more memory than the program uses.
if(CMAKE_CXX_FLAGS MATCHES "-fsanitize=[^ ]*(address|thread)")
  set(ASSIZE_SANITIZED ON)
  add_compile_definitions(ASSIZE_SANITIZED)
endif()

list(APPEND CMAKE_MODULE_PATH "${PROJECT_SOURCE_DIR}/cmake")
include(GNUInstallDirs)
include(AssizeDependencies)
include(AssizeCompilerCache)
include(AssizeJobs)
include(AssizeWarnings)
include(AssizeDeterminism)
include(AssizeProfile)
include(AssizeCounts)
include(AssizeUnits)
include(AssizePrecompile)
include(AssizeLibrary)
include(AssizeRevision)
include(AssizeProgram)

# One target and one namespace for each folder. A folder may depend only on folders above it in this
# list. tests/tidy checks the same rule for includes.
add_subdirectory(sim)
add_subdirectory(model)
add_subdirectory(checkers)
add_subdirectory(reports)
add_subdirectory(scenarios)

if(ASSIZE_COVERAGE)
  add_subdirectory(tests/coverage)
endif()

if(ASSIZE_COUNTS STREQUAL "generate")
  assize_write_counters(assize)
endif()

if(ASSIZE_PROFILE)
  assize_apply_profile(assize)
endif()

if(ASSIZE_BUILD_TESTS)
  enable_testing()
  add_subdirectory(tests)
endif()

include(AssizeInstall)
include(package/AssizeRuntime)
