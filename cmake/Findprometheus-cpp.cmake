# Finds the core of prometheus-cpp, and defines prometheus-cpp::core. Its own CMake configuration
# also needs curl and civetweb, and has no version. Installed next to assizeConfig.cmake, because
# users of assize::scenarios need it too.

find_path(prometheus-cpp_INCLUDE_DIR prometheus/text_serializer.h)
find_library(prometheus-cpp_LIBRARY prometheus-cpp-core)
mark_as_advanced(prometheus-cpp_INCLUDE_DIR prometheus-cpp_LIBRARY)

include(FindPackageHandleStandardArgs)
find_package_handle_standard_args(prometheus-cpp REQUIRED_VARS prometheus-cpp_LIBRARY
                                                               prometheus-cpp_INCLUDE_DIR)

if(prometheus-cpp_FOUND AND NOT TARGET prometheus-cpp::core)
  add_library(prometheus-cpp::core UNKNOWN IMPORTED)
  set_target_properties(
    prometheus-cpp::core
    PROPERTIES IMPORTED_LOCATION "${prometheus-cpp_LIBRARY}"
               INTERFACE_INCLUDE_DIRECTORIES "${prometheus-cpp_INCLUDE_DIR}")
endif()
