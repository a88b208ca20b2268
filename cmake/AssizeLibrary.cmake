# assize_library(NAME [HEADERS ...] [SOURCES ...] [DEPENDS ...])
#
# Adds the library of a top-level folder: target assize_<NAME>, used as assize::<NAME>, installed
# and exported with its headers. Includes are relative to the repository root ("sim/time.h"), so
# they contain the name of the folder. Subfolders add their files with assize_sources().
#
# DEPENDS takes the arguments of target_link_libraries, with the scopes PUBLIC and PRIVATE. The
# target all_verify_interface_header_sets compiles each header alone.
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
  set_target_properties(${target} PROPERTIES EXPORT_NAME ${name} VERIFY_INTERFACE_HEADER_SETS ON)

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

# Adds warnings and determinism flags to a target of this project. BUILD_INTERFACE keeps both out of
# the exported targets.
function(assize_hold_to_house_rules target)
  target_link_libraries(${target} PRIVATE $<BUILD_INTERFACE:assize_warnings>
                                          $<BUILD_INTERFACE:assize_determinism>)
endfunction()
