# assize_program(NAME SOURCES ... [DEPENDS ...] DESTINATION <folder below the install prefix>)
#
# Adds a program that is built into bin/ of the build tree and installed. The target `programs`
# builds all programs.
add_custom_target(programs)

function(assize_program name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "DESTINATION" "SOURCES;DEPENDS")
  if(arg_UNPARSED_ARGUMENTS OR NOT arg_SOURCES OR NOT arg_DESTINATION)
    message(FATAL_ERROR "assize_program(${name}): expected SOURCES, DESTINATION and maybe DEPENDS")
  endif()

  assize_executable(${name} ${arg_SOURCES})
  target_link_libraries(${name} PRIVATE ${arg_DEPENDS})
  add_dependencies(programs ${name})
  install(TARGETS ${name} RUNTIME DESTINATION "${arg_DESTINATION}")
endfunction()

# assize_run_program(NAME SOURCES ... FROM <targets>)
#
# Adds a program that is linked from the objects of the targets, without their units that are
# NOT_FOR_RUN (docs/adr/0020). It depends on these files, not on the targets, which would build all
# units. Only Ninja can do that. The program is not installed, and exists only where units do.
# Requires: all calls of assize_unit() came before.
function(assize_run_program name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "SOURCES;FROM")
  get_property(left_out GLOBAL PROPERTY ASSIZE_UNITS_NOT_FOR_RUN)
  if(NOT left_out OR ASSIZE_COVERAGE OR NOT CMAKE_GENERATOR STREQUAL "Ninja")
    return()
  endif()

  get_property(objects GLOBAL PROPERTY ASSIZE_OPTIMISED_OBJECTS)
  list(PREPEND objects $<TARGET_OBJECTS:assize_sim>)
  set(libraries "")
  foreach(target IN LISTS arg_FROM)
    list(APPEND objects $<TARGET_OBJECTS:${target}>)
    get_target_property(used ${target} LINK_LIBRARIES)
    list(APPEND libraries ${used})
  endforeach()
  list(FILTER libraries EXCLUDE REGEX "assize(::|_)")
  list(JOIN left_out "|" left_out)
  list(JOIN objects "$<SEMICOLON>" objects)
  set(objects "$<REMOVE_DUPLICATES:$<FILTER:${objects},EXCLUDE,${left_out}>>")

  set(revision "${CMAKE_CURRENT_BINARY_DIR}/${name}_revision.cpp")
  assize_revision(OUTPUT "${revision}" DEPENDS "${objects}")
  assize_executable(${name} ${arg_SOURCES} "${revision}")
  target_link_options(${name} PRIVATE "${objects}")
  set_target_properties(${name} PROPERTIES LINK_DEPENDS "${objects}")
  target_link_libraries(${name} PRIVATE ${libraries})
endfunction()

# assize_executable(NAME <sources>): the part that both kinds of program have in common.
function(assize_executable name)
  add_executable(${name} ${ARGN})
  assize_hold_to_house_rules(${name})
  target_include_directories(${name} PRIVATE "${PROJECT_SOURCE_DIR}")
  if(NOT ASSIZE_SANITIZED)
    target_link_libraries(${name} PRIVATE mimalloc)
  endif()
endfunction()
