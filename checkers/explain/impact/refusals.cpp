#include "checkers/explain/impact/refusals.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>

#include "checkers/explain/impact/client_errors.h"
#include "checkers/properties/refusals.h"

namespace assize::checkers {

namespace {

using state::kNoNumber;
using state::Ledger;
using state::Send;

/// Counts the sends outside of transactions that failed with an error before the first fault.
std::int64_t refused_sends(const Ledger& ledger, const FaultTimes& faults,
                           const ClientError& error) {
    const auto& sends = ledger.sends().of(ledger.sends().find_producer(error.client));
    return std::ranges::count_if(sends, [&](const Send& send) {
        return send.transaction == kNoNumber && send.error != kNoNumber &&
               faults.is_before_faults(send.ended) && ledger.word(send.error) == error.error &&
               ledger.word(send.topic) == error.topic;
    });
}

}  // namespace

std::vector<ImpactTotal> find_refusals(const Ledger& ledger, const FaultTimes& faults,
                                       const RunConfig& setup, const RunImpact& run_impact) {
    std::map<std::string_view, ImpactTotal> by_error;  // Consumers have the empty one.
    std::set<std::string_view> consumers;
    const auto add = [&](std::string_view key, ImpactTotal total) {
        const auto [known, is_new] = by_error.try_emplace(key, total);
        if (!is_new) known->second.records += total.records;
    };
    std::set<std::tuple<std::string_view, std::string_view, std::string_view>> counted;
    const auto all_consumers = std::ranges::count_if(
        setup.consumers, [](const ConsumerSetup& each) { return each.name != kCommittedReader; });
    for (const ClientError& error : run_impact.client_errors) {
        if (error.call == "send") {
            // An error has an entry for each cause, and the earliest one comes first.
            if (!error.is_refusal &&
                !counted.emplace(error.client, error.error, error.topic).second)
                continue;
            const std::int64_t records =
                error.is_refusal ? error.times : refused_sends(ledger, faults, error);
            if (records == 0) continue;
            add(error.error, {Impact::kRefused, records, run_impact.sent, "records sent", "",
                              told_in_words(error)});
        } else if (error.is_refusal && error.call == "poll" &&
                   consumers.insert(error.client).second) {
            add("", {Impact::kRefused, 1, all_consumers, "consumers", "", told_in_words(error)});
        }
    }
    std::vector<ImpactTotal> impacts;
    for (auto& [error, total] : by_error) impacts.push_back(std::move(total));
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
