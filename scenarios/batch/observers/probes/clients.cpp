#include "model/facts.h"
#include "scenarios/batch/observers/probes/rule.h"

namespace assize::scenarios::probes {

namespace {

constexpr Rule kClientRules[]{
    rule<model::DuplicateRecognized>("clients.duplicate-detected",
                                     "a leader detected a duplicate of an idempotent batch"),
    rule<model::ProducerBatchFailed>(
        "clients.send-unknown", "a producer gave up a batch that may be in the log nevertheless",
        [](const auto& fact) { return fact.maybe_written; }),
    rule<model::ProducerBatchRetried>(
        "clients.sequence-gap",
        "a leader refused a batch, because an earlier one of the producer was missing",
        [](const auto& fact) { return fact.error == "OUT_OF_ORDER_SEQUENCE_NUMBER"; }),
    rule<model::ProducerBatchSplit>("clients.batch-split",
                                    "a producer split a batch that was too large for the broker"),
    rule<model::ConsumerPositionSet>(
        "clients.truncation-detected",
        "a consumer detected that records before its position were truncated (KIP-320)",
        [](const auto& fact) { return fact.reason == model::PositionReason::kTruncation; }),
    rule<model::ConsumerPositionSet>(
        "clients.position-out-of-range",
        "a consumer's position was out of range and was reset by auto.offset.reset",
        [](const auto& fact) {
            return fact.reason == model::PositionReason::kReset && fact.position_before;
        }),
    rule<model::RequestTimedOut>("clients.request-timed-out",
                                 "a client closed a connection because of a request timeout"),
    rule<model::ResponseRefused>("clients.damaged-response",
                                 "a client closed a connection because of an invalid response"),
};

}  // namespace

std::span<const Rule> client_rules() {
    return kClientRules;
}

}  // namespace assize::scenarios::probes
