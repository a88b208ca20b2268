# Precompiled headers. Only clang uses them: they gain little with g++, and a build without them
# shows missing includes.
if(ASSIZE_UNITS AND CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  # Hot and cold units share a header, but clang would demand the same optimisation level. Ninja
  # keeps the header up to date.
  add_compile_options("SHELL:-Xclang -fno-validate-pch")
else()
  set(CMAKE_DISABLE_PRECOMPILE_HEADERS ON)
endif()

# assize_precompile(TARGET <headers>)
#
# Parses the headers once for all units of TARGET. A change to one of them compiles all these units
# again, so name only headers that most units include anyway.
function(assize_precompile target)
  set(headers algorithm deque filesystem functional map set variant fmt/format.h fmt/ranges.h
              ${ARGN})
  list(TRANSFORM headers REPLACE ".+" "<\\0>")
  target_precompile_headers(${target} PRIVATE ${headers})
endfunction()
