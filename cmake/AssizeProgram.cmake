# assize_executable(NAME <sources>)
#
# Adds a program that is built into bin/ of the build tree.
function(assize_executable name)
  add_executable(${name} ${ARGN})
  assize_hold_to_house_rules(${name})
  if(NOT ASSIZE_SANITIZED)
    target_link_libraries(${name} PRIVATE mimalloc)
  endif()
endfunction()

# assize_run_program(NAME SOURCES ... FROM <targets>)
#
# Adds a program that is linked from the objects of the targets, without their units that are
# NOT_FOR_RUN (docs/internals/building.md#assize-run). It depends on these files, not on the
# targets, which would build all units. Only Ninja can do that. The program is not installed, and
# exists only where units do.
function(assize_run_program name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "SOURCES;FROM")
  if(NOT ASSIZE_UNITS OR ASSIZE_COVERAGE OR NOT CMAKE_GENERATOR STREQUAL "Ninja")
    return()
  endif()

  set(hot "")
  set(cold "")
  set(libraries "")
  foreach(target IN LISTS arg_FROM)
    set(objects "$<FILTER:$<TARGET_OBJECTS:${target}>,EXCLUDE,/not_for_run/>")
    list(APPEND hot "$<FILTER:${objects},INCLUDE,[.]hot[.]cpp>")
    list(APPEND cold "$<FILTER:${objects},INCLUDE,[.]cold[.]cpp>")
    get_target_property(used ${target} LINK_LIBRARIES)
    list(APPEND libraries ${used})
  endforeach()
  list(FILTER libraries EXCLUDE REGEX "assize(::|_)")

  set(revision "${CMAKE_CURRENT_BINARY_DIR}/${name}_revision.cpp")
  assize_revision(OUTPUT "${revision}" DEPENDS ${hot} ${cold})
  assize_executable(${name} ${arg_SOURCES} "${revision}")
  target_link_options(${name} PRIVATE ${hot} ${cold})
  set_property(TARGET ${name} PROPERTY LINK_DEPENDS ${hot} ${cold})
  target_link_libraries(${name} PRIVATE ${libraries})
endfunction()
