assize_library(
  model
  HEADERS
  cluster.h
  delay.h
  facts.h
  legend.h
  types.h
  planted_bug.h
  SOURCES
  cluster.cpp
  delay.cpp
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
  OpenSSL::Crypto
  re2::re2
  Snappy::snappy
  zstd::libzstd_shared
  ZLIB::ZLIB)

# Subfolders add their files to the library. Each depends only on those above it in this list.
add_subdirectory(facts)
add_subdirectory(wire)
add_subdirectory(config)
add_subdirectory(security)
add_subdirectory(rpc)
add_subdirectory(zookeeper/zab)
add_subdirectory(zookeeper)
add_subdirectory(zk)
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
add_subdirectory(controller/zookeeper)
add_subdirectory(broker)
add_subdirectory(broker/zookeeper)
add_subdirectory(broker/zookeeper/handlers)
add_subdirectory(node)
add_subdirectory(client)

# The folders on the path of a record are one file, so that the compiler can inline calls between
# them (docs/adr/0012).
assize_unit(assize_model control -O2)
assize_unit(assize_model records -O2 MATCHING
            "/model/(wire|rpc|log|replication|broker|node|client)/")
assize_unit(assize_model messages -O1 MATCHING "/model/wire/messages/")
assize_unit(assize_model records -O2 MATCHING "/model/wire/messages/data.cpp$")
set(admin
    "/model/(config|metadata|group/assignors|log/cleaner)/"
    "/model/controller/[a-z_]+.cpp$"
    "/model/client/(admin|offset_fetch|consumer/(classic_|modern_|group_|owned_))"
    "/model/log/(checkpoint_files|interrupted_swap|log_loader|log_manager_)"
    "/model/broker/(api_versions|broker.cpp|directory_|kraft_|lifecycle|listeners|loggers|topic_)"
    "/model/node/(controller_|entry_rights|kraft_|node.cpp)"
    "/handlers/(acls|alter_configs|client_quotas|config_resources|delegation_tokens)"
    "/handlers/(delete_records|describe_|find_coordinator|group_|list_|log_dirs|scram)"
    "/handlers/(transactions|write_txn_markers)"
    "/model/wire/printer"
    "^(cluster|legend).cpp$")
foreach(paths IN LISTS admin)
  assize_unit(assize_model admin -Og MATCHING "${paths}")
endforeach()
assize_unit(assize_model zookeeper -O2 MATCHING "/model/([a-z]+/)?(zookeeper|zk|security)/")
