# All libraries that Assize uses, with the oldest version known to work. All are packages of Debian
# and Ubuntu: packages.txt lists those, and `assize doctor` prints the table recorded here.

# Adds a row to that table: a name, the oldest accepted version and the version found.
function(assize_record_dependency name required found)
  set_property(GLOBAL APPEND PROPERTY ASSIZE_DEPENDENCIES "${name}|${required}|${found}")
endfunction()

# Linked statically: fiber switches call Boost.Context, and each call through the shared library
# takes three times as long (docs/adr/0002).
set(Boost_USE_STATIC_LIBS ON)
find_package(Boost 1.74 CONFIG REQUIRED COMPONENTS fiber context)
assize_record_dependency("Boost" 1.74 "${Boost_VERSION}")

find_package(fmt 9.1 CONFIG REQUIRED)
assize_record_dependency("fmt" 9.1 "${fmt_VERSION}")

find_package(nlohmann_json 3.11 CONFIG REQUIRED)
assize_record_dependency("nlohmann-json" 3.11 "${nlohmann_json_VERSION}")

find_package(tl-expected 1.0 CONFIG REQUIRED)
assize_record_dependency("tl-expected" 1.0 "${tl-expected_VERSION}")

find_package(CLI11 2.1 CONFIG REQUIRED)
assize_record_dependency("CLI11" 2.1 "${CLI11_VERSION}")

find_package(tomlplusplus 3.3 CONFIG REQUIRED)
assize_record_dependency("toml++" 3.3 "${tomlplusplus_VERSION}")

find_package(pugixml 1.11 CONFIG REQUIRED)
assize_record_dependency("pugixml" 1.11 "${pugixml_VERSION}")

# Only its core, for the text format of metrics.
find_package(prometheus-cpp MODULE REQUIRED)
assize_record_dependency("prometheus-cpp" "" "")

find_package(yaml-cpp 0.7 CONFIG REQUIRED)
assize_record_dependency("yaml-cpp" 0.7 "${yaml-cpp_VERSION}")

# Reads a live cluster for `assize audit`, and is the real client of `assize bench serve`.
find_package(rdkafka REQUIRED)
assize_record_dependency("librdkafka" "" "")

# The HTTP API of `assize serve`, and its client `assize ctl`.
find_package(httplib 0.11 REQUIRED)
assize_record_dependency("cpp-httplib" 0.11 "${httplib_VERSION}")

# Only headers. Found by path: its CMake target has another name in version 4 than in version 3.
find_path(utfcpp_INCLUDE_DIR utf8cpp/utf8.h REQUIRED)
assize_record_dependency("utfcpp" "" "")

find_package(simdjson 3.0 CONFIG REQUIRED)
assize_record_dependency("simdjson" 3.0 "${simdjson_VERSION}")

find_package(zstd 1.5 CONFIG REQUIRED)
assize_record_dependency("zstd" 1.5 "${zstd_VERSION}")

find_package(xxhash 0.8 REQUIRED)
assize_record_dependency("xxHash" 0.8 "${xxhash_VERSION}")

find_package(ZLIB 1.2.11 REQUIRED)
assize_record_dependency("zlib" 1.2.11 "${ZLIB_VERSION_STRING}")

find_package(lz4 1.9 REQUIRED)
assize_record_dependency("lz4" 1.9 "${lz4_VERSION}")

find_package(Snappy 1.1.8 CONFIG REQUIRED)
assize_record_dependency("snappy" 1.1.8 "${Snappy_VERSION}")

find_package(isal 2.30 REQUIRED)
assize_record_dependency("ISA-L" 2.30 "${isal_VERSION}")

# All cryptography: SCRAM in the model, and TLS of `assize serve`.
find_package(OpenSSL 3.0 REQUIRED)
assize_record_dependency("OpenSSL" 3.0 "${OPENSSL_VERSION}")

# Compiles the regular expressions of subscriptions. Kafka's brokers use its Java port, RE2/J.
find_package(re2 REQUIRED)
assize_record_dependency("RE2" "" "")

# The allocator of the programs: a run spends a sixth of its time in that of the C library.
find_package(mimalloc 2.0 CONFIG REQUIRED)
assize_record_dependency("mimalloc" 2.0 "${mimalloc_VERSION}")

find_package(graphviz 2.43 REQUIRED)
assize_record_dependency("Graphviz" 2.43 "${graphviz_VERSION}")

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
find_package(Python3 3.11 REQUIRED COMPONENTS Interpreter)
assize_record_dependency("Python" 3.11 "${Python3_VERSION}")

if(ASSIZE_BUILD_TESTS)
  find_package(GTest 1.12 CONFIG REQUIRED)
  assize_record_dependency("GoogleTest" 1.12 "${GTest_VERSION}")

  find_package(benchmark 1.7 CONFIG REQUIRED)
  assize_record_dependency("Google Benchmark" 1.7 "${benchmark_VERSION}")

  # RapidCheck has no releases, so there is no version to check.
  find_package(rapidcheck CONFIG REQUIRED)
  assize_record_dependency("RapidCheck" "" "")
endif()
