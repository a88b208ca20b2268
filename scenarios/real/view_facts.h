#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "scenarios/target/cluster_under_test.h"

namespace assize::scenarios::real {

/// Turns the changes of a real cluster into the facts that a controller of the model emits: about
/// itself, the fencing of brokers, partitions and deleted topics. They come up to a round of
/// polling late, and a state that lasts less than that may be missing.
///
/// Departs: the reason is always "polled". Offsets, and epochs other than the leader's, are -1,
/// except that `epoch` counts the controllers seen. `min_isr` is that of the topic's creation. A
/// broker counts as fenced if Metadata does not list it.
class ViewFacts {
public:
    /// Requires: the arguments outlive this object.
    ViewFacts(const Plan& plan, const ClusterUnderTest& cluster) : plan_(plan), cluster_(cluster) {}

    /// Emits the differences to the last call, on behalf of the controller's process.
    void emit();
    /// Called when a fault of the plan begins. A topic counts as deleted only if one has asked for
    /// that: the records of a topic that the cluster has lost must be reported as lost.
    void on_fault(const FaultPlan& planned);

private:
    void emit_controller();
    void emit_partition(const model::metadata::TopicImage& topic, std::int32_t index);
    std::int32_t min_isr_of(const std::string& topic) const;

    const Plan& plan_;
    const ClusterUnderTest& cluster_;
    const model::NodeConfig* controller_ = nullptr;
    std::optional<sim::Incarnation> by_;  // Of controller_.
    std::int32_t epoch_ = 0;
    model::metadata::MetadataImage before_;
    std::map<std::string, model::metadata::TopicImage> topics_;  // As last seen, unless deleted.
    std::set<std::string> being_deleted_;
};

}  // namespace assize::scenarios::real
