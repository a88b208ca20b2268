# Starts the compiler through cmake/compile, which uses ccache if it is installed.
option(ASSIZE_WITH_CCACHE "Compile through ccache, if it is installed" ON)
if(ASSIZE_WITH_CCACHE AND PROJECT_IS_TOP_LEVEL AND NOT DEFINED CMAKE_CXX_COMPILER_LAUNCHER)
  set(CMAKE_CXX_COMPILER_LAUNCHER sh "${PROJECT_SOURCE_DIR}/cmake/compile")
  if(TARGET mimalloc AND CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
    # clang is about a tenth faster with our allocator and huge pages.
    get_target_property(allocator mimalloc LOCATION)
    list(PREPEND CMAKE_CXX_COMPILER_LAUNCHER env "LD_PRELOAD=${allocator}"
         MIMALLOC_LARGE_OS_PAGES=1)
  endif()
endif()

# __FILE__ is relative to the repository, whether or not ccache has made the paths relative.
file(RELATIVE_PATH to_root "${PROJECT_BINARY_DIR}" "${PROJECT_SOURCE_DIR}")
add_compile_options("-fmacro-prefix-map=${PROJECT_SOURCE_DIR}/=" "-fmacro-prefix-map=${to_root}=")
