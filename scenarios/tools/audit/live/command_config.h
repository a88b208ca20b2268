#pragma once

#include <librdkafka/rdkafka.h>

#include <string>

#include "scenarios/format/file_error.h"
#include "sim/result.h"

namespace assize::scenarios::audit {

/// Sets the keys for TLS and SASL of a properties file. They can have librdkafka's names, or
/// Java's, with stores in PEM or PKCS#12. Keys for anything else are skipped.
/// Departs: librdkafka 2.0 sends the certificate of a keystore without the rest of its chain.
/// Fails: a file cannot be read, a store is JKS, or librdkafka refuses a key. No error has a
/// secret.
sim::Result<void, FileError> apply_command_config(rd_kafka_conf_t& conf, const std::string& path);

}  // namespace assize::scenarios::audit
