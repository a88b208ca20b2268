# The jars, files and processes of real nodes.
assize_sources(
  scenarios
  HEADERS
  addresses.h
  cache.h
  distribution.h
  formatted_disk.h
  java.h
  node_process.h
  nodes.h
  settings.h
  SOURCES
  addresses.cpp
  cache.cpp
  distribution.cpp
  formatted_disk.cpp
  java.cpp
  node_process.cpp
  nodes.cpp
  settings.cpp)

# The installed program has no source tree, so it contains the pom.xml.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS pom.xml)
file(READ pom.xml pom)
file(CONFIGURE OUTPUT "${PROJECT_BINARY_DIR}/generated/scenarios/real/nodes/pom.inc"
     CONTENT "R\"pom(@pom@)pom\"\n" @ONLY)
