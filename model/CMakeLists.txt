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

assize_events(assize_model events/events.tsv)
include(wire/Messages.cmake)
include(config/Keys.cmake)

assize_precompile(assize_model model/broker/services.h model/events.h model/metadata/delta.h
                  model/rpc/client.h model/rpc/server.h sim/simulation.h)

assize_unit(assize_model control controller coordinator group transaction znodes zookeeper)
# The folders on the path of a record are one unit, so that the compiler can inline calls between
# them (docs/internals/building.md#units).
assize_unit(assize_model records . ${message_sources} "${key_table}")
