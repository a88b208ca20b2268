# Compiles through ccache if it is installed, so that clones share their objects.
#
# Objects that depend on the folder of a clone are not shared: those with debug information, and
# those that use a path from a definition. Sources that use a precompiled header are not cached at
# all, because ccache would have to skip some of its checks ("sloppiness").
option(ASSIZE_WITH_CCACHE "Compile through ccache, if it is installed" ON)
if(NOT ASSIZE_WITH_CCACHE OR NOT PROJECT_IS_TOP_LEVEL OR DEFINED CMAKE_CXX_COMPILER_LAUNCHER)
  return()
endif()

find_program(ASSIZE_CCACHE ccache)
if(NOT ASSIZE_CCACHE)
  return()
endif()

# With a base folder, ccache makes the paths in a command relative before it compares them.
set(CMAKE_CXX_COMPILER_LAUNCHER "${CMAKE_COMMAND}" -E env "CCACHE_BASEDIR=${PROJECT_SOURCE_DIR}"
                                CCACHE_SLOPPINESS= "${ASSIZE_CCACHE}")

# Unity files include sources by absolute paths, which __FILE__ would put into the objects.
add_compile_options("-fmacro-prefix-map=${PROJECT_SOURCE_DIR}/=")
