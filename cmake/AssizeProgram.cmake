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

  add_executable(${name} ${arg_SOURCES})
  assize_hold_to_house_rules(${name})
  target_include_directories(${name} PRIVATE "${PROJECT_SOURCE_DIR}")
  target_link_libraries(${name} PRIVATE ${arg_DEPENDS})
  # The address sanitizer needs its own allocator.
  if(NOT CMAKE_CXX_FLAGS MATCHES "-fsanitize=[^ ]*address")
    target_link_libraries(${name} PRIVATE mimalloc)
  endif()
  add_dependencies(programs ${name})
  install(TARGETS ${name} RUNTIME DESTINATION "${arg_DESTINATION}")
endfunction()
