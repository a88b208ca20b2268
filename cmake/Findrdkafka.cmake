# Finds librdkafka, which has no CMake configuration in Debian, and defines rdkafka::rdkafka.
# Installed next to assizeConfig.cmake, because users of assize::scenarios need it too.

find_path(rdkafka_INCLUDE_DIR librdkafka/rdkafka.h)
find_library(rdkafka_LIBRARY rdkafka)
mark_as_advanced(rdkafka_INCLUDE_DIR rdkafka_LIBRARY)

include(FindPackageHandleStandardArgs)
find_package_handle_standard_args(rdkafka REQUIRED_VARS rdkafka_LIBRARY rdkafka_INCLUDE_DIR)

if(rdkafka_FOUND AND NOT TARGET rdkafka::rdkafka)
  add_library(rdkafka::rdkafka UNKNOWN IMPORTED)
  set_target_properties(
    rdkafka::rdkafka
    PROPERTIES IMPORTED_LOCATION "${rdkafka_LIBRARY}"
               INTERFACE_INCLUDE_DIRECTORIES "${rdkafka_INCLUDE_DIR}")
endif()
