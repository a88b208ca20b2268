#include "checkers/explain/impact/refusals.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "checkers/properties/refusals.h"

namespace assize::checkers {

namespace {

using ledger::kNoNumber;
using ledger::Ledger;
using ledger::Send;
using ledger::SendRef;

/// The user's process died with the send in flight.
constexpr std::string_view kUserDied = "CLIENT_CRASHED";
constexpr std::string_view kTooLarge = "MESSAGE_TOO_LARGE";
/// The errors that a cluster returns however healthy it is.
constexpr auto kByConfiguration = std::to_array<std::string_view>(
    {kTooLarge, "RECORD_LIST_TOO_LARGE", "INVALID_RECORD", "INVALID_TIMESTAMP",
     "INVALID_REQUIRED_ACKS", "INVALID_TOPIC_EXCEPTION", "UNSUPPORTED_VERSION",
     "UNSUPPORTED_FOR_MESSAGE_FORMAT"});

struct Refused {
    SendRef first;
    std::int64_t records = 0;
};

bool is_refusal(const Send& send, std::string_view error, const FaultTimes& faults) {
    if (!send.outcome || send.ok() || error.empty() || error == kUserDied) return false;
    if (std::ranges::find(kByConfiguration, error) != kByConfiguration.end()) return true;
    return send.transaction == kNoNumber && faults.is_before_faults(send.ended);
}

std::string too_large(const Ledger& ledger, const RunConfig& setup, const Send& send,
                      const std::string& name) {
    // A producer refuses a record itself if it exceeds max.request.size.
    const bool by_producer = send.batch == kNoNumber;
    const ProducerSetup* producer = setup.producer(name);
    const TopicSetup* topic = setup.topic(ledger.word(send.topic));
    if (by_producer && producer) {
        return fmt::format("they exceed max.request.size={} of {}", producer->max_request_size,
                           name);
    }
    if (topic) {
        return fmt::format("they exceed max.message.bytes={} of {}", topic->max_message_bytes,
                           topic->name);
    }
    return "they are too large";
}

}  // namespace

std::vector<ImpactTotal> find_refusals(const Ledger& ledger, const FaultTimes& faults,
                                       const RunConfig& setup, std::int64_t sent) {
    std::map<std::string_view, Refused> by_error;
    for (std::uint32_t producer = 0; producer < ledger.sends().producers(); ++producer) {
        const auto& sends = ledger.sends().of(producer);
        for (std::uint32_t number = 0; number < sends.size(); ++number) {
            const Send& send = sends[number];
            const std::string_view error =
                send.error == kNoNumber ? std::string_view() : ledger.word(send.error);
            if (!is_refusal(send, error, faults)) continue;
            Refused& refusal =
                by_error.try_emplace(error, Refused{.first = {producer, number}}).first->second;
            refusal.records += 1;
        }
    }
    std::vector<ImpactTotal> impacts;
    for (const auto& [error, refusal] : by_error) {
        const Send& first = ledger.sends().at(refusal.first);
        const std::string& name = ledger.sends().producer_name(refusal.first.producer);
        std::string sentence = fmt::format("{} was told {}", name, error);
        if (error == kTooLarge) sentence += ": " + too_large(ledger, setup, first, name);
        impacts.push_back({.impact = Impact::kRefused,
                           .records = refusal.records,
                           .of = sent,
                           .what = "records sent",
                           .property = {},
                           .sentence = std::move(sentence)});
    }
    return impacts;
}

std::optional<ImpactTotal> find_refused_producers(const RunState& run) {
    ImpactTotal impact{.impact = Impact::kRefused,
                       .records = 0,
                       .of = std::ssize(run.setup().producers),
                       .what = "producers",
                       .property = {},
                       .sentence = {}};
    for (const ProducerSetup& producer : run.setup().producers) {
        auto why = why_producer_is_refused(producer, run);
        if (why && ++impact.records == 1) impact.sentence = std::move(*why);
    }
    return impact.records > 0 ? std::optional(impact) : std::nullopt;
}

std::vector<ImpactTotal> find_access_impacts(const Verdict& verdict, const RunState& run) {
    const auto count = [&](Property property, const char* what) {
        const auto& exposure = verdict.find(property)->exposure;
        return exposure.contains(what) ? exposure.at(what) : 0;
    };
    std::vector<ImpactTotal> impacts;
    for (const auto& [property, what] : {std::pair(Property::kAuthenticated, "logins"),
                                         std::pair(Property::kAuthorized, "decisions")}) {
        const PropertyVerdict* found = verdict.find(property);
        if (found && found->has_violation() && found->promise == Promise::kNone && !found->caveat)
            impacts.push_back(
                {Impact::kStale, found->cases, count(property, what), what, found->name, ""});
    }
    // RunImpact::refusals has the reasons.
    if (const std::int64_t refused = run.access_refusals().count(); refused > 0) {
        const std::int64_t all = count(Property::kAuthenticated, "connections") +
                                 count(Property::kAuthorized, "decisions");
        impacts.push_back({Impact::kRefused, refused, std::max(all, refused),
                           "connections and requests", "", ""});
    }
    return impacts;
}

}  // namespace assize::checkers
