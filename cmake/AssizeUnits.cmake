# How sources are compiled (docs/internals/building.md#which-code-is-optimised). Parsing headers and
# optimising take most of a build, so the sources of a unit are compiled as one file, and only the
# hot ones are optimised.

option(ASSIZE_UNITS "Compile many sources as one file, and optimise only the hot ones" OFF)

# Reads a file that has one path in each line. CMake configures again when the file changes.
function(assize_read_paths variable file)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${file}")
  file(STRINGS "${file}" paths REGEX "^[^#]")
  set(${variable} "${paths}" PARENT_SCOPE)
endfunction()

# cmake/hot_sources.py writes this list from a profile.
assize_read_paths(ASSIZE_HOT_SOURCES "${PROJECT_SOURCE_DIR}/cmake/hot_sources.txt")

# A source that was moved must not silently become slow. This check runs when all units are known.
function(assize_check_hot_sources)
  get_property(sources GLOBAL PROPERTY ASSIZE_TAKEN_SOURCES)
  assize_include_paths(paths "${sources}")
  list(REMOVE_ITEM ASSIZE_HOT_SOURCES ${paths})
  foreach(path IN LISTS ASSIZE_HOT_SOURCES)
    message(SEND_ERROR "${path} is in no unit. Correct or delete it in cmake/hot_sources.txt.")
  endforeach()
endfunction()
cmake_language(DEFER CALL assize_check_hot_sources)

# ./assize writes this list from `git status`.
file(APPEND "${PROJECT_BINARY_DIR}/edited_sources.txt" "")
assize_read_paths(ASSIZE_EDITED_SOURCES "${PROJECT_BINARY_DIR}/edited_sources.txt")

# assize_files(VARIABLE SUFFIX <paths>)
#
# Stores the paths that have the suffix, and the files with the suffix below all other paths. A new
# file therefore needs no entry in any list.
function(assize_files variable suffix)
  set(all "")
  foreach(path IN LISTS ARGN)
    get_filename_component(files "${path}" ABSOLUTE)
    if(IS_DIRECTORY "${files}")
      file(GLOB_RECURSE files CONFIGURE_DEPENDS "${files}/*${suffix}")
    elseif(NOT path MATCHES "${suffix}$")
      message(FATAL_ERROR "${files} is neither a folder nor a ${suffix} file")
    endif()
    list(APPEND all ${files})
  endforeach()
  set(${variable} "${all}" PARENT_SCOPE)
endfunction()

# assize_unit(TARGET NAME [HOT] [NOT_FOR_RUN] <folders and sources>)
#
# Adds sources to TARGET, except those that an earlier unit has taken. With ASSIZE_UNITS, the hot
# sources are compiled as one file, and the cold sources as another. An edited source is compiled
# alone, so that the next edit is cheap, and its warnings are errors.
#
# HOT optimises all sources of the unit, whatever the profile says.
# NOT_FOR_RUN leaves the unit out of assize_run_program(), so a first verdict does not wait for it.
function(assize_unit target name)
  cmake_parse_arguments(PARSE_ARGV 2 arg "HOT;NOT_FOR_RUN" "" "")
  assize_files(sources .cpp ${arg_UNPARSED_ARGUMENTS})
  get_property(taken GLOBAL PROPERTY ASSIZE_TAKEN_SOURCES)
  list(REMOVE_ITEM sources ${taken})
  set_property(GLOBAL APPEND PROPERTY ASSIZE_TAKEN_SOURCES ${sources})
  if(NOT ASSIZE_UNITS)
    target_sources(${target} PRIVATE ${sources})
    return()
  endif()

  if(arg_NOT_FOR_RUN)
    string(PREPEND name not_for_run/)
  endif()
  set(hot_sources "")
  set(cold_sources "")
  foreach(source IN LISTS sources)
    assize_include_paths(path "${source}")
    set(heat cold)
    if(arg_HOT OR path IN_LIST ASSIZE_HOT_SOURCES)
      set(heat hot)
    endif()
    if(path IN_LIST ASSIZE_EDITED_SOURCES)
      assize_compile_together(${target} "${name}/${path}" ${heat} "${source}" -Werror)
    else()
      list(APPEND ${heat}_sources "${source}")
    endif()
  endforeach()
  assize_compile_together(${target} ${name} hot "${hot_sources}")
  assize_compile_together(${target} ${name} cold "${cold_sources}")
endfunction()

# Stores the paths by which files are included. They are equal in all clones, which ccache needs.
function(assize_include_paths variable files)
  string(REPLACE "${PROJECT_BINARY_DIR}/generated/" "" files "${files}")
  string(REPLACE "${PROJECT_SOURCE_DIR}/" "" files "${files}")
  set(${variable} "${files}" PARENT_SCOPE)
endfunction()

# Adds a file to the target that includes the sources. `heat` is hot or cold, and further arguments
# are options of the compiler.
function(assize_compile_together target name heat sources)
  if(NOT sources)
    return()
  endif()
  assize_include_paths(lines "${sources}")
  list(TRANSFORM lines REPLACE ".+" "#include \"\\0\"\n")
  string(CONCAT text ${lines})
  set(file "${CMAKE_CURRENT_BINARY_DIR}/units/${name}.${heat}.cpp")
  file(CONFIGURE OUTPUT "${file}" CONTENT "${text}")
  target_sources(${target} PRIVATE "${file}")
  set_property(SOURCE "${file}" PROPERTY OBJECT_DEPENDS ${sources}) # Some are generated.
  if(heat STREQUAL "cold" AND NOT target IN_LIST ASSIZE_PROFILED_TARGETS)
    # With g++, -Og compiles as fast as -O0.
    list(APPEND ARGN "$<IF:$<CXX_COMPILER_ID:GNU>,-Og,-O0>")
  else()
    list(APPEND ARGN ${ASSIZE_HOT_OPTIONS})
    set_property(SOURCE "${file}" APPEND PROPERTY OBJECT_DEPENDS ${ASSIZE_COUNTS_FILE})
  endif()
  set_property(SOURCE "${file}" PROPERTY COMPILE_OPTIONS ${ARGN})
endfunction()

# assize_link_hot_units_first(LIBRARY)
#
# The linker keeps the first copy of a template or an inline function, also for the calls of other
# units. Without this order, hot code would call copies that are not optimised.
function(assize_link_hot_units_first library)
  set(objects "$<FILTER:$<TARGET_OBJECTS:${library}>,INCLUDE,[.]hot[.]cpp>")
  target_link_options(${library} INTERFACE "$<BUILD_INTERFACE:${objects}>")
endfunction()
