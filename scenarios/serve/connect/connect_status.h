#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "model/wire/record.h"
#include "sim/trace.h"

namespace assize::scenarios::serve {

/// The group of the workers, and their topics. With these names, the topics are not checked (see
/// is_checked_topic()), so their records are neither results nor progress of the system.
inline constexpr std::string_view kConnectGroup = "_connect";
inline constexpr std::string_view kConnectConfigs = "__connect-configs";
inline constexpr std::string_view kConnectOffsets = "__connect-offsets";
inline constexpr std::string_view kConnectStatus = "__connect-status";

/// The state of the connectors, according to the records that the workers send to their topics.
/// Source: KafkaConfigBackingStore and KafkaStatusBackingStore in Kafka Connect.
class ConnectStatus {
public:
    /// See model::ConnectorFailed.
    struct Failure {
        std::string what;
        std::string reason;
        std::int32_t worker;  // See Input::copy.
        sim::EventId event{0};
    };

    void on_config(const model::wire::Record& record);
    /// Returns the failure that the record reports, or null if that is no news.
    Failure* on_status(const model::wire::Record& record, std::int32_t worker);
    /// Forgets the failures of the worker, because its tasks will be started again.
    void on_worker_ended(std::int32_t worker);

    bool is_registered(const std::string& connector) const {
        return registered_.contains(connector);
    }
    /// Returns true if the connector has tasks, and all of them have started.
    bool runs(const std::string& connector) const;
    /// Returns a task or a connector that has failed and was not started again, or null.
    const Failure* failure() const {
        return lasting_.empty() ? nullptr : &failures_[lasting_.begin()->second];
    }
    /// Returns all failures so far, in the order of time.
    const std::vector<Failure>& failures() const { return failures_; }
    bool has_restarted() const { return failures_.size() > lasting_.size(); }

private:
    std::vector<Failure> failures_;
    std::set<std::string> registered_;
    std::map<std::string, std::int64_t> tasks_;  // Their number, by connector.
    // These two have the keys of the status topic.
    std::set<std::string> running_;
    std::map<std::string, std::size_t> lasting_;  // The values are indexes into `failures_`.
};

}  // namespace assize::scenarios::serve
