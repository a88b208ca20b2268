# Lets clang optimise the hot sources by the counts that cmake/count_branches.py has recorded
# (docs/internals/building.md#which-code-is-optimised). A function that has changed since is
# optimised without them.

set(ASSIZE_COUNTS "" CACHE STRING "Whether the build records (generate) or reads (use) the counts")

# -O2 also replaces the level that a target has chosen.
# Without a folder in their names, functions have the same names in all clones.
set(options -O2 -mllvm=-static-func-full-module-prefix=false)
if(ASSIZE_COUNTS STREQUAL "generate")
  set(ASSIZE_HOT_OPTIONS ${options} -fprofile-generate)
  add_link_options(-fprofile-generate)
elseif(ASSIZE_COUNTS STREQUAL "use")
  set(archive "${PROJECT_SOURCE_DIR}/cmake/counts.tar.xz")
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${archive}")
  file(ARCHIVE_EXTRACT INPUT "${archive}" DESTINATION "${PROJECT_BINARY_DIR}/extracted" TOUCH)
  set(ASSIZE_COUNTS_FILE "${PROJECT_BINARY_DIR}/counts.profdata")
  file(COPY_FILE "${PROJECT_BINARY_DIR}/extracted/counts.profdata" "${ASSIZE_COUNTS_FILE}"
       ONLY_IF_DIFFERENT)
  # The path is relative to the build folder, so that clones share their objects in ccache.
  set(ASSIZE_HOT_OPTIONS ${options} -fprofile-use=counts.profdata -Wno-backend-plugin
      # These shorten the first build.
      -fno-vectorize -fno-slp-vectorize -fno-unroll-loops
      -mllvm=-profile-summary-cutoff-hot=950000
      -mllvm=-inline-threshold=50 -mllvm=-inlinehint-threshold=100
      -mllvm=-enable-misched=false -mllvm=-enable-constraint-elimination=false)
elseif(ASSIZE_COUNTS)
  message(FATAL_ERROR "ASSIZE_COUNTS is '${ASSIZE_COUNTS}', but must be generate or use")
endif()
