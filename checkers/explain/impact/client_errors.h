#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/core/run_config.h"
#include "checkers/core/run_impact.h"
#include "checkers/explain/impact/error_causes.h"
#include "checkers/explain/impact/outage_causes.h"
#include "checkers/properties/run_state.h"
#include "model/facts.h"

namespace assize::checkers {

/// Collects the errors that clients return to their applications. Those of automatic commits are
/// not among them: Kafka's consumer only logs these.
class ClientErrors {
public:
    using Events = EventOf<model::CallFailed, model::OffsetCommitBegan, model::OffsetCommitEnded,
                           model::ProducerFailed, model::TransactionEnded,
                           model::ProducerBatchRetried, model::ConsumerRebalanceBegan,
                           model::ConsumerRebalanceEnded, model::AnswerInvented>;

    /// Requires: `trace` outlives this.
    explicit ClientErrors(const sim::Trace& trace) : trace_(trace) {}

    void on_event(const Events& event);

    /// Returns them with the errors of sends, as RunImpact::client_errors has them.
    std::vector<ClientError> summarize(const OutageEvidence& evidence) const;

private:
    /// One error of a call other than a send.
    struct Told {
        ClientError error;
        bool has_polled_too_late;
    };

    void on_rebalance(const std::string& client, const model::ConsumerRebalanceBegan& fact);
    Circumstance circumstance_of_timeout(const std::string& client, const state::Send& send,
                                         const OutageEvidence& evidence) const;

    const sim::Trace& trace_;
    std::vector<Told> told_;
    /// The commits whose result the application waits for, by process and number.
    std::set<std::pair<std::string, std::int64_t>> awaited_commits_;
    /// By member: the indexes in `told_` of the commits that failed since it last joined.
    std::map<std::string, std::vector<std::size_t>> failed_commits_;
    std::set<std::string> polled_too_late_;  // The members that have not joined again since.
    /// The times at which a leader had too few replicas for a producer, by producer and topic.
    std::map<std::pair<std::string, std::string>, std::vector<sim::Instant>> rejections_;
    /// The first time that a fault invented an error, by the host of the client and the error.
    std::map<std::pair<std::optional<sim::HostId>, std::string>, sim::EventId> invented_;
};

/// Returns "consumer-2 was told GROUP_MAX_SIZE_REACHED: its group is full: group.max.size=1".
std::string told_in_words(const ClientError& error);

}  // namespace assize::checkers
