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
#include "checkers/properties/run_state.h"
#include "model/facts.h"

namespace assize::checkers {

/// Collects the errors that clients return to their applications. Those of automatic commits are
/// not among them: Kafka's consumer only logs these.
class ClientErrors {
public:
    using Events =
        EventOf<model::CallFailed, model::OffsetCommitBegan, model::OffsetCommitEnded,
                model::ProducerFailed, model::TransactionEnded, model::ProducerBatchRetried,
                model::ConsumerRebalanceBegan, model::AnswerInvented>;

    /// Requires: `trace` outlives this.
    explicit ClientErrors(const sim::Trace& trace) : trace_(trace) {}

    void on_event(const Events& event);

    /// Returns them with the errors of sends, as RunImpact::client_errors has them.
    std::vector<ClientError> summarize(const RunState& run) const;

private:
    struct Counted {
        ClientError error;
        Circumstance circumstance;  // At the first time.
    };
    using Key = std::tuple<std::string, std::string, std::string, std::string>;
    using Errors = std::map<Key, Counted>;  // By client, call, error and topic.

    static void count(Errors& errors, ClientError error, Circumstance circumstance);

    const sim::Trace& trace_;
    Errors errors_;
    /// The commits whose result the application waits for, by process and number.
    std::set<std::pair<std::string, std::int64_t>> awaited_commits_;
    std::set<std::string> polled_too_late_;
    std::set<std::pair<std::string, std::string>> below_min_isr_;  // Producers and topics.
    std::set<std::pair<std::int64_t, std::string>> invented_;      // Hosts of clients, and errors.
};

/// Returns "consumer-2 was told GROUP_MAX_SIZE_REACHED: its group is full: group.max.size=1".
std::string told_in_words(const ClientError& error);

}  // namespace assize::checkers
