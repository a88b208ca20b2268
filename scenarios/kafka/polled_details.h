#pragma once

#include <map>

#include "scenarios/kafka/polled_view.h"
#include "scenarios/run/monitor/cluster_status.h"

namespace assize::scenarios::real {

/// The offsets, topic settings, groups and transactions of real brokers, which only the HTTP API of
/// `assize serve` needs. Each broker is asked twice per second.
class PolledDetails {
public:
    explicit PolledDetails(const PolledView& view) : view_(view) {}

    /// Polls a broker forever. Requires: The fiber belongs to the broker's process.
    void poll(sim::Fiber& fiber, supervisor::EventLoop& loop, const RealAddress& address,
              const model::NodeConfig& broker);
    /// Adds what the serving brokers have reported to a status that has only the metadata.
    void add_to(monitor::ClusterStatus& status) const;

private:
    struct Offsets {
        std::optional<model::Offset> start, end, high_watermark, last_stable;
    };
    struct Report {
        std::string broker;
        std::map<std::string, monitor::TopicStatus> topics = {};
        std::map<model::TopicPartition, Offsets> offsets = {};
        std::vector<monitor::GroupStatus> groups = {};
        std::vector<monitor::TransactionStatus> transactions = {};
    };
    struct Round;

    const PolledView& view_;
    std::map<model::BrokerId, Report> reports_;
};

}  // namespace assize::scenarios::real
