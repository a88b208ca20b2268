# assize_library(NAME [HEADERS ...] [SOURCES ...] [DEPENDS ...])
#
# Adds the library of a top-level folder: target assize_<NAME>, used as assize::<NAME>, installed
# and exported with its headers. Includes are relative to the repository root ("sim/time.h"), so
# they contain the name of the folder. Subfolders add their files with assize_sources().
#
# DEPENDS takes the arguments of target_link_libraries, with the scopes PUBLIC and PRIVATE.
function(assize_library name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "HEADERS;SOURCES;DEPENDS")
  if(arg_UNPARSED_ARGUMENTS)
    message(FATAL_ERROR "assize_library(${name}): expected HEADERS, SOURCES or DEPENDS")
  endif()

  set(target assize_${name})
  add_library(${target} STATIC ${arg_SOURCES})
  assize_hold_to_house_rules(${target})
  add_library(assize::${name} ALIAS ${target})

  target_sources(${target} PUBLIC FILE_SET HEADERS BASE_DIRS "${PROJECT_SOURCE_DIR}"
                                  FILES ${arg_HEADERS})
  target_compile_features(${target} PUBLIC cxx_std_20)
  target_link_libraries(${target} ${arg_DEPENDS})
  set_target_properties(${target} PROPERTIES EXPORT_NAME ${name})

  install(
    TARGETS ${target}
    EXPORT assizeTargets
    ARCHIVE DESTINATION "${CMAKE_INSTALL_LIBDIR}"
    FILE_SET HEADERS DESTINATION "${CMAKE_INSTALL_INCLUDEDIR}/assize")
endfunction()

# assize_sources(NAME HEADERS ... SOURCES ...)
#
# Adds the files of a subfolder to the library of its top-level folder.
function(assize_sources name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "HEADERS;SOURCES")
  if(arg_UNPARSED_ARGUMENTS)
    message(FATAL_ERROR "assize_sources(${name}): expected HEADERS and SOURCES")
  endif()
  list(TRANSFORM arg_HEADERS PREPEND "${CMAKE_CURRENT_SOURCE_DIR}/")
  list(TRANSFORM arg_SOURCES PREPEND "${CMAKE_CURRENT_SOURCE_DIR}/")
  target_sources(assize_${name} PRIVATE ${arg_SOURCES} PUBLIC FILE_SET HEADERS FILES ${arg_HEADERS})
endfunction()

# assize_unit(TARGET NAME <optimisation option> [NOT_FOR_RUN] [MATCHING <regular expression>])
#
# In the preset `release`, compiles the sources of TARGET whose paths match, or else all, as one
# file. A later call takes sources from an earlier one. The optimiser takes two thirds of a build,
# so code that runs once for each run or command gets less of it (docs/adr/0014).
#
# NOT_FOR_RUN leaves the unit out of assize_run_program(), so a first verdict does not wait for it.
function(assize_unit target name optimisation)
  cmake_parse_arguments(PARSE_ARGV 3 arg "NOT_FOR_RUN" "MATCHING" "")
  if(NOT CMAKE_UNITY_BUILD_BATCH_SIZE STREQUAL "0")
    return()
  endif()
  if(ASSIZE_COVERAGE AND target STREQUAL "assize_model")
    set(optimisation -Og)
  endif()
  get_target_property(sources ${target} SOURCES)
  if(arg_MATCHING)
    list(FILTER sources INCLUDE REGEX "${arg_MATCHING}")
  endif()
  set_target_properties(${target} PROPERTIES UNITY_BUILD_MODE GROUP)
  set_source_files_properties(${sources} PROPERTIES UNITY_GROUP ${name})
  if(arg_NOT_FOR_RUN)
    set_property(GLOBAL APPEND PROPERTY ASSIZE_UNITS_NOT_FOR_RUN "/${target}.dir/.*/unity_${name}_")
  endif()
  if(optimisation MATCHES "^-O[23]$")
    set(object "$<FILTER:$<TARGET_OBJECTS:${target}>,INCLUDE,/unity_${name}_cxx>")
    set_property(GLOBAL APPEND PROPERTY ASSIZE_OPTIMISED_OBJECTS "${object}")
  endif()
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    # Passes that cost much time to compile and gain little speed in this code.
    set(passes code-hoisting crossjumping cse-follow-jumps gcse ipa-bit-cp ipa-icf ipa-vrp
               rerun-cse-after-loop schedule-insns2 tree-bit-ccp tree-tail-merge)
    if(NOT optimisation STREQUAL "-O3")
      list(APPEND passes expensive-optimizations ipa-modref partial-inlining
           reorder-blocks-and-partition thread-jumps tree-dominator-opts tree-pre tree-pta
           tree-vectorize tree-vrp)
    endif()
    list(TRANSFORM passes PREPEND -fno-)
    # The destructor of each std::map is recursive, and would be inlined into itself.
    list(APPEND optimisation ${passes} --param=max-inline-recursive-depth-auto=0)
    # Below this heap size, in kB, the compiler collects no garbage.
    list(APPEND optimisation --param=ggc-min-heapsize=1572864)
  endif()
  # An option of a source would take it out of its group: only the group's own file can have one.
  set_source_files_properties(
    "${CMAKE_CURRENT_BINARY_DIR}/CMakeFiles/${target}.dir/Unity/unity_${name}_cxx.cxx"
    PROPERTIES COMPILE_OPTIONS "$<$<CONFIG:Release>:${optimisation}>")
endfunction()

# assize_link_optimised_units_first(PROGRAM)
#
# The linker keeps the first copy of a template or inline function, also for the calls of other
# units. Without this, the code of each event calls copies that were compiled with -Og.
# Requires: all calls of assize_unit() came before.
function(assize_link_optimised_units_first program)
  get_property(objects GLOBAL PROPERTY ASSIZE_OPTIMISED_OBJECTS)
  if(objects)
    target_link_options(${program} PRIVATE $<TARGET_OBJECTS:assize_sim> ${objects})
  endif()
endfunction()

# Adds warnings and determinism flags to a target of this project. BUILD_INTERFACE keeps both out of
# the exported targets.
function(assize_hold_to_house_rules target)
  target_link_libraries(${target} PRIVATE $<BUILD_INTERFACE:assize_warnings>
                                          $<BUILD_INTERFACE:assize_determinism>)
endfunction()
