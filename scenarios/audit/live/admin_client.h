#pragma once

#include <librdkafka/rdkafka.h>

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "model/config/values.h"
#include "scenarios/audit/live/scram_relay.h"
#include "scenarios/plan/format/file_error.h"
#include "sim/non_copyable.h"
#include "sim/result.h"

namespace assize::scenarios::audit {

/// The DescribeConfigs response for a broker or a topic, without secrets and null values.
struct DescribedConfig {
    std::string name;
    /// The settings that are set explicitly. For a broker, they include cluster-wide settings.
    model::config::Settings own = {};
    /// All settings, including the defaults and those that a topic inherits from the brokers.
    model::config::Settings all = {};
};

/// Returns the TLS and SASL settings of a properties file for librdkafka or Java. Each client needs
/// its own result, because librdkafka moves the certificates out of it.
sim::Result<AdminSettings, FileError> admin_settings(
    const std::optional<std::string>& command_config);

/// A read-only client for a real cluster. It prints nothing. Its errors are sentences that include
/// the reason given by librdkafka or the broker.
class AdminClient : sim::NonCopyable {
public:
    using Metadata =
        std::unique_ptr<const rd_kafka_metadata_t, void (*)(const rd_kafka_metadata_t*)>;

    /// Connects to the cluster, and waits for at most five seconds. This call must succeed before
    /// any other method is called.
    sim::Result<void, FileError> connect(const std::string& bootstrap_servers,
                                         const std::optional<std::string>& command_config);
    /// Returns the brokers that are up, and the topics that the user may describe.
    sim::Result<Metadata, std::string> metadata();
    /// Returns the settings of the named brokers or topics. Skips topics that have been deleted.
    sim::Result<std::vector<DescribedConfig>, std::string> describe(
        rd_kafka_ResourceType_t type, const std::vector<std::string>& names);

private:
    /// The data that librdkafka's callbacks use. It must outlive the handle.
    struct Connections {
        ScramRelay::Problem problem;  // The most recent connection error.
        bool are_all_down = false;
        std::optional<ScramRelay> relay;
    };

    sim::Result<void, std::string> create_handle(const std::string& bootstrap_servers,
                                                 AdminSettings conf);
    static void on_error(rd_kafka_t*, int code, const char* reason, void* connections);
    ScramRelay::Problem poll_problem();
    std::string with_reason(const std::string& failure);

    std::unique_ptr<Connections> connections_ = std::make_unique<Connections>();
    std::unique_ptr<rd_kafka_t, void (*)(rd_kafka_t*)> handle_{nullptr, rd_kafka_destroy};
};

}  // namespace assize::scenarios::audit
