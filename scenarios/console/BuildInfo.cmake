# Generates the definition of build_info(), and stores its path in `build_info_source`.
get_property(dependencies GLOBAL PROPERTY ASSIZE_DEPENDENCIES)
list(TRANSFORM dependencies REPLACE "^(.*)\\|(.*)\\|(.*)$" "{\"\\1\", \"\\2\", \"\\3\"},")
list(JOIN dependencies "\n" dependencies)

set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/packages.txt")
file(STRINGS "${PROJECT_SOURCE_DIR}/packages.txt" packages REGEX "^(# Tests|# Packages|[^# ])")
if(ASSIZE_BUILD_TESTS)
  list(FIND packages "# Packages" end)
else()
  list(FIND packages "# Tests" end)
endif()
list(SUBLIST packages 0 ${end} packages)
list(FILTER packages EXCLUDE REGEX "^#")
list(TRANSFORM packages REPLACE "^(.+)$" "\"\\1\",")
list(JOIN packages "\n" packages)

set(build_info_source "${PROJECT_BINARY_DIR}/generated/scenarios/build_info.cpp")
configure_file("${CMAKE_CURRENT_LIST_DIR}/build_info.cpp.in" "${build_info_source}" @ONLY)
