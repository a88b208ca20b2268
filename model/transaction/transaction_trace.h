#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "model/transaction/transaction_metadata.h"
#include "model/types.h"
#include "sim/process.h"
#include "sim/trace.h"

namespace assize::model::transaction {

/// Emits the events of model/events/transaction.h for one coordinator. Emits nothing without a
/// process, as in tests of the state machine.
class TransactionTrace {
public:
    TransactionTrace() = default;
    /// `partition` is the one of __transaction_state, and `epoch` its leader epoch.
    TransactionTrace(const sim::Incarnation& incarnation, std::string partition, LeaderEpoch epoch)
        : incarnation_(incarnation), partition_(std::move(partition)), epoch_(epoch) {}

    /// The transactional ids of the coordinator, with their producer epochs.
    using Epochs = std::map<std::string, ProducerEpoch>;
    /// Called when the state is loaded up to `end`.
    void loaded(Offset end, const Epochs& transactions) const;
    void unloaded(const Epochs& transactions) const;

    struct Transition {
        const std::string& transactional_id;
        std::optional<TransactionState> from;  // None if the id is new.
        const TransactionMetadata& to;
        std::string_view reason;
        Offset written_at;
    };
    void state_changed(const Transition& transition) const;

private:
    template <class F>
    void emit(const F& event, const Epochs& transactions) const;

    std::optional<sim::Incarnation> incarnation_;
    std::string partition_;
    LeaderEpoch epoch_{0};
};

/// Formats the partitions as "orders-0 orders-1".
std::string text_of(const std::set<TopicPartition>& partitions);

/// The subject of events about a transaction.
sim::Subject subject_of(sim::Trace& trace, const std::string& transactional_id,
                        ProducerEpoch epoch);

}  // namespace assize::model::transaction
