assize_library(
  model
  HEADERS
  cluster.h
  facts.h
  legend.h
  types.h
  planted_bug.h
  SOURCES
  cluster.cpp
  legend.cpp
  types.cpp
  planted_bug.cpp
  DEPENDS
  PUBLIC
  assize::sim
  fmt::fmt
  PRIVATE
  isal::isal
  lz4::lz4
  nlohmann_json::nlohmann_json
  re2::re2
  Snappy::snappy
  zstd::libzstd_shared
  ZLIB::ZLIB)

# Subfolders add their files to the library. Each depends only on those above it in this list.
add_subdirectory(facts)
add_subdirectory(wire)
add_subdirectory(config)
add_subdirectory(rpc)
add_subdirectory(metadata)
add_subdirectory(log)
add_subdirectory(replication)
add_subdirectory(coordinator)
add_subdirectory(group)
add_subdirectory(group/assignors)
add_subdirectory(group/classic)
add_subdirectory(group/modern)
add_subdirectory(transaction)
add_subdirectory(controller)
add_subdirectory(controller/kraft)
add_subdirectory(broker)
add_subdirectory(node)
add_subdirectory(client)

# The preset `release` compiles most folders as one file, but this one as three, in parallel. The
# folders on the path of a record are in the same file, so that the compiler can inline calls
# between them (docs/adr/0012).
if(CMAKE_UNITY_BUILD_BATCH_SIZE STREQUAL "0")
  set_target_properties(assize_model PROPERTIES UNITY_BUILD_MODE GROUP)
  get_target_property(sources assize_model SOURCES)
  foreach(source IN LISTS sources)
    if(source MATCHES "/messages/" AND NOT source MATCHES "/data.cpp$")
      set(group messages)
    elseif(source MATCHES "/model/(wire|rpc|log|replication|broker|node|client)/")
      set(group records)
    else()
      set(group control)
    endif()
    set_source_files_properties("${source}" PROPERTIES UNITY_GROUP ${group})
  endforeach()
endif()
