#pragma once

#include <librdkafka/rdkafka.h>

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "model/config/values.h"
#include "scenarios/format/file_error.h"
#include "sim/result.h"

namespace assize::scenarios::audit {

/// The answer of DescribeConfigs for a broker or a topic, without secrets and null values.
struct DescribedConfig {
    std::string name;
    model::config::Settings own = {};  // Set for it, and for a broker also for all brokers.
    model::config::Settings all = {};  // With the defaults. Empty for a topic.
};

/// A client of a real cluster that can only read. It prints nothing. Its errors are sentences with
/// the reason that librdkafka or the broker gave.
class AdminClient {
public:
    using Metadata =
        std::unique_ptr<const rd_kafka_metadata_t, void (*)(const rd_kafka_metadata_t*)>;

    AdminClient() = default;
    AdminClient(const AdminClient&) = delete;
    AdminClient& operator=(const AdminClient&) = delete;

    /// Must succeed before the other calls. Waits for at most five seconds.
    sim::Result<void, FileError> connect(const std::string& bootstrap_servers,
                                         const std::optional<std::string>& command_config);
    /// Returns the brokers that are up, and the topics that the user may describe.
    sim::Result<Metadata, std::string> metadata();
    /// Leaves out a topic that was deleted meanwhile.
    sim::Result<std::vector<DescribedConfig>, std::string> describe(
        rd_kafka_ResourceType_t type, const std::vector<std::string>& names);

private:
    static void on_error(rd_kafka_t*, int code, const char* reason, void* self);
    std::string with_reason(const std::string& failure);

    std::string reason_;  // The latest error of a connection.
    bool is_refused_ = false;
    bool are_all_down_ = false;
    std::unique_ptr<rd_kafka_t, void (*)(rd_kafka_t*)> handle_{nullptr, rd_kafka_destroy};
};

}  // namespace assize::scenarios::audit
