# assize_files(VARIABLE SUFFIX <folders>)
#
# Stores all files with the suffix that are in the folders or their subfolders. CMake configures
# again when one of these folders changes, so a new file needs no entry in any list.
# (CONFIGURE_DEPENDS would do that too, but `ninja -n` could then never report "no work to do".)
function(assize_files variable suffix)
  set(all "")
  foreach(folder IN LISTS ARGN)
    get_filename_component(folder "${folder}" ABSOLUTE)
    file(GLOB_RECURSE files "${folder}/*${suffix}")
    list(APPEND all ${files})
  endforeach()
  list(TRANSFORM all REPLACE "/[^/]*$" "" OUTPUT_VARIABLE folders)
  list(REMOVE_DUPLICATES folders)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${folders})
  set(${variable} ${all} PARENT_SCOPE)
endfunction()

# assize_library(NAME [FOLDERS ...] [DEPENDS ...])
#
# Adds the library of a top-level folder: target assize_<NAME>, used as assize::<NAME>, installed
# and exported with its headers. It consists of all C++ files in FOLDERS, which is the current
# folder by default. Includes are relative to the repository root ("sim/time.h").
#
# DEPENDS takes the arguments of target_link_libraries, with the scopes PUBLIC and PRIVATE.
function(assize_library name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "FOLDERS;DEPENDS")
  if(arg_UNPARSED_ARGUMENTS)
    message(FATAL_ERROR "assize_library(${name}): expected FOLDERS or DEPENDS")
  endif()
  if(NOT arg_FOLDERS)
    set(arg_FOLDERS .)
  endif()
  assize_files(sources .cpp ${arg_FOLDERS})
  assize_files(headers .h ${arg_FOLDERS})

  set(target assize_${name})
  add_library(${target} STATIC ${sources})
  assize_hold_to_house_rules(${target})
  add_library(assize::${name} ALIAS ${target})

  target_sources(${target} PUBLIC FILE_SET HEADERS BASE_DIRS "${PROJECT_SOURCE_DIR}"
                                  FILES ${headers})
  target_compile_features(${target} PUBLIC cxx_std_20)
  target_link_libraries(${target} ${arg_DEPENDS})
  set_target_properties(${target} PROPERTIES EXPORT_NAME ${name})

  install(
    TARGETS ${target}
    EXPORT assizeTargets
    ARCHIVE DESTINATION "${CMAKE_INSTALL_LIBDIR}"
    FILE_SET HEADERS DESTINATION "${CMAKE_INSTALL_INCLUDEDIR}/assize")
endfunction()

# assize_events(TARGET TABLE)
#
# Generates the headers of a table of events (cmake/events.py), and adds them to the headers of the
# library TARGET. This happens when CMake configures, so no target has to wait for them.
function(assize_events target table)
  set(inputs "${PROJECT_SOURCE_DIR}/cmake/events.py" "${CMAKE_CURRENT_SOURCE_DIR}/${table}")
  set(generated "${PROJECT_BINARY_DIR}/generated")
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${inputs})
  execute_process(
    COMMAND "${Python3_EXECUTABLE}" -B ${inputs} "${generated}"
    OUTPUT_VARIABLE headers
    OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
  string(REPLACE "\n" ";" headers "${headers}")
  target_include_directories(${target} PUBLIC "$<BUILD_INTERFACE:${generated}>")
  set_property(GLOBAL APPEND PROPERTY ASSIZE_EVENT_HEADERS ${headers}) # For the tests.
  foreach(header IN LISTS headers)
    cmake_path(RELATIVE_PATH header BASE_DIRECTORY "${generated}" OUTPUT_VARIABLE path)
    cmake_path(GET path PARENT_PATH folder)
    install(FILES "${header}" DESTINATION "${CMAKE_INSTALL_INCLUDEDIR}/assize/${folder}")
  endforeach()
endfunction()

# assize_unit(TARGET NAME <optimisation option> [NOT_FOR_RUN] [FOLDERS ...] [GENERATED <files>])
#
# In the preset `release`, compiles the sources of TARGET that are in FOLDERS or their subfolders as
# one file. Without FOLDERS and GENERATED, the unit takes all sources. A later call takes sources
# from an earlier one, so the call for a subfolder must follow the call for its parent. The
# optimiser takes two thirds of a build, so code that runs once for each run or command gets less of
# it (docs/adr/0014).
#
# NOT_FOR_RUN leaves the unit out of assize_run_program(), so a first verdict does not wait for it.
function(assize_unit target name optimisation)
  cmake_parse_arguments(PARSE_ARGV 3 arg "NOT_FOR_RUN" "" "FOLDERS;GENERATED")
  if(NOT CMAKE_UNITY_BUILD_BATCH_SIZE STREQUAL "0")
    return()
  endif()
  if(ASSIZE_COVERAGE AND target STREQUAL "assize_model")
    set(optimisation -Og)
  elseif(target IN_LIST ASSIZE_PROFILED_TARGETS)
    set(optimisation -O2)
  endif()
  set(sources ${arg_GENERATED})
  foreach(folder IN LISTS arg_FOLDERS)
    assize_files(found .cpp "${folder}")
    if(NOT found)
      message(FATAL_ERROR "assize_unit(${target} ${name}): the folder ${folder} has no sources")
    endif()
    list(APPEND sources ${found})
  endforeach()
  if(NOT sources)
    get_target_property(sources ${target} SOURCES)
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
  # Optimising instrumented code takes minutes for each unit, so only the hot units get that.
  set(sanitized "")
  if(optimisation STREQUAL "-Og")
    set(sanitized -O0)
  endif()
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND NOT target IN_LIST ASSIZE_PROFILED_TARGETS)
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
    PROPERTIES COMPILE_OPTIONS "$<IF:$<CONFIG:Release>,${optimisation},${sanitized}>")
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
