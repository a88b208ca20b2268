# All libraries that Assize uses, with the oldest version known to work. All are packages of Debian
# and Ubuntu: packages.txt lists those, and `assize doctor` prints the table recorded here.

# Adds a row to that table: a name, the oldest accepted version and the version found.
function(assize_record_dependency name required found)
  set_property(GLOBAL APPEND PROPERTY ASSIZE_DEPENDENCIES "${name}|${required}|${found}")
endfunction()

# Finds the CMake configuration of a package in the version `oldest` or newer, and records it.
# find_package() does not get the version, because many packages then reject their newer releases.
macro(assize_find_library name package oldest)
  find_package(${package} CONFIG REQUIRED ${ARGN})
  if("${${package}_VERSION}" VERSION_LESS "${oldest}")
    message(FATAL_ERROR "Assize needs ${name} ${oldest} or newer, not ${${package}_VERSION}.")
  endif()
  assize_record_dependency("${name}" ${oldest} "${${package}_VERSION}")
endmacro()

# Linked statically: fiber switches call Boost.Context, and each call through the shared library
# takes three times as long.
option(Boost_USE_STATIC_LIBS "Link Boost statically" ON)
assize_find_library("Boost" Boost 1.74 COMPONENTS fiber context)

assize_find_library("fmt" fmt 9.1)

assize_find_library("nlohmann-json" nlohmann_json 3.11)

assize_find_library("tl-expected" tl-expected 1.0)

assize_find_library("CLI11" CLI11 2.1)

assize_find_library("toml++" tomlplusplus 3.3)

assize_find_library("pugixml" pugixml 1.11)

# Only its core, for the text format of metrics.
find_package(prometheus-cpp MODULE REQUIRED)
assize_record_dependency("prometheus-cpp" "" "")

assize_find_library("yaml-cpp" yaml-cpp 0.7)
if(NOT TARGET yaml-cpp::yaml-cpp)  # The target has had this name since version 0.8.
  add_library(yaml-cpp::yaml-cpp ALIAS yaml-cpp)
endif()

# Reads a live cluster for `assize audit`, and is the real client of `./assize bench serve`.
find_package(rdkafka REQUIRED)
assize_record_dependency("librdkafka" "" "")

# The HTTP API of `assize serve`, and its client `assize ctl`.
find_package(httplib 0.11 REQUIRED)
assize_record_dependency("cpp-httplib" 0.11 "${httplib_VERSION}")

# Only headers. Found by path: its CMake target has another name in version 4 than in version 3.
find_path(utfcpp_INCLUDE_DIR utf8cpp/utf8.h REQUIRED)
assize_record_dependency("utfcpp" "" "")

assize_find_library("simdjson" simdjson 3.0)

assize_find_library("zstd" zstd 1.5)

find_package(xxhash 0.8 REQUIRED)
assize_record_dependency("xxHash" 0.8 "${xxhash_VERSION}")

find_package(ZLIB 1.2.11 REQUIRED)
assize_record_dependency("zlib" 1.2.11 "${ZLIB_VERSION_STRING}")

find_package(lz4 1.9 REQUIRED)
assize_record_dependency("lz4" 1.9 "${lz4_VERSION}")

assize_find_library("snappy" Snappy 1.1.8)

find_package(isal 2.30 REQUIRED)
assize_record_dependency("ISA-L" 2.30 "${isal_VERSION}")

# All cryptography: SCRAM in the model, and TLS of `assize serve`.
find_package(OpenSSL 3.0 REQUIRED)
assize_record_dependency("OpenSSL" 3.0 "${OPENSSL_VERSION}")

# Compiles the regular expressions of subscriptions. Kafka's brokers use its Java port, RE2/J.
find_package(re2 REQUIRED)
assize_record_dependency("RE2" "" "")

# The allocator of the programs: a run spends a sixth of its time in that of the C library.
assize_find_library("mimalloc" mimalloc 2.0)

find_package(graphviz 2.42 REQUIRED)
assize_record_dependency("Graphviz" 2.42 "${graphviz_VERSION}")

# Draws the plots of report.html: its files are embedded in the program.
find_file(dygraphs_js dygraph.min.js PATHS /usr/share/javascript/dygraphs REQUIRED)
find_file(dygraphs_css dygraph.min.css PATHS /usr/share/javascript/dygraphs REQUIRED)
file(STRINGS "${dygraphs_js}" dygraphs_license LIMIT_COUNT 1)
string(REGEX MATCH "v([0-9.]+)" dygraphs_license "${dygraphs_license}")
assize_record_dependency("dygraphs" 2.1 "${CMAKE_MATCH_1}")

# Optional: without it each rank of mpirun is a shard of a hunt.
# With openmpi-bin but without libopenmpi-dev, mpicxx names a missing folder, and FindMPI fails.
execute_process(COMMAND mpicxx --showme:incdirs OUTPUT_VARIABLE mpi_folder ERROR_QUIET)
string(REGEX MATCH "^/[^ \n]*" mpi_folder "${mpi_folder}")
if(ASSIZE_WITH_MPI AND (NOT mpi_folder OR EXISTS "${mpi_folder}"))
  set(MPI_CXX_SKIP_MPICXX ON)
  find_package(MPI 3.0 QUIET COMPONENTS CXX)
  if(MPI_CXX_FOUND)
    assize_record_dependency("MPI" 3.0 "${MPI_CXX_VERSION}")
  endif()
endif()

# Generates the messages of model/wire, and runs the tests that are scripts.
find_package(Python3 3.15 REQUIRED COMPONENTS Interpreter)
assize_record_dependency("Python" 3.15 "${Python3_VERSION}")

if(ASSIZE_BUILD_TESTS)
  assize_find_library("GoogleTest" GTest 1.12)

  assize_find_library("Google Benchmark" benchmark 1.7)

  # RapidCheck has no releases, so there is no version to check.
  find_package(rapidcheck CONFIG REQUIRED)
  assize_record_dependency("RapidCheck" "" "")
endif()
