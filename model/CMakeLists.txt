assize_library(
  model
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

assize_events(assize_model facts/events.tsv)
include(wire/Messages.cmake)
include(config/Keys.cmake)

# Code that runs only at startup, or for an operator's request.
assize_unit(assize_model admin -Og)
assize_unit(assize_model control -O2 FOLDERS controller/kraft coordinator group transaction)
# The folders on the path of a record are one file, so that the compiler can inline calls between
# them (docs/adr/0012).
assize_unit(assize_model records -O2 FOLDERS broker client log node replication rpc wire)
assize_unit(assize_model messages -O1 GENERATED ${message_sources})
assize_unit(assize_model records -O2 GENERATED ${data_message_sources})
assize_unit(
  assize_model admin -Og
  FOLDERS broker/handlers/admin broker/handlers/coordinators broker/kraft client/admin
          client/consumer/group group/assignors log/cleaner log/manager log/recovery
          node/controller)
assize_unit(assize_model zookeeper -O2 FOLDERS broker/zookeeper controller/zookeeper node/zookeeper
                                               security znodes zookeeper)
