# Finds cpp-httplib, which has no CMake configuration in Debian, and defines PkgConfig::httplib.
# The library is compiled: the layout of its classes depends on the definitions of its .pc file.
# Installed next to assizeConfig.cmake, because users of assize::scenarios need it too.

find_package(PkgConfig REQUIRED)
pkg_check_modules(httplib QUIET IMPORTED_TARGET cpp-httplib)

include(FindPackageHandleStandardArgs)
find_package_handle_standard_args(
  httplib
  REQUIRED_VARS httplib_LINK_LIBRARIES
  VERSION_VAR httplib_VERSION)
