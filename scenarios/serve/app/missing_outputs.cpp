#include "scenarios/serve/app/missing_outputs.h"

#include <algorithm>
#include <set>
#include <string_view>

namespace assize::scenarios::serve {

namespace {

/// Unfinished records in a topic of the application itself are a sign of postponed work, as in a
/// retry topic. Such work gets this many times the timeout.
constexpr std::int64_t kTimeoutsForOwnTopic = 10;

/// A listing may fail because of a fault, so it is repeated for this time after the last one.
constexpr sim::Duration kTimeForFailedListing = sim::Duration::seconds(10);

std::int64_t distinct_lines_of(const CommandOutcome& listing,
                               const CommandOutcome* except = nullptr) {
    const std::vector<std::string_view> lines = listing.lines();
    std::set distinct(lines.begin(), lines.end());
    if (except) {
        for (const std::string_view each : except->lines()) distinct.erase(each);
    }
    return std::ssize(distinct);
}

std::int64_t offsets_before_start(const AppPlan& app, const std::string& topic) {
    std::int64_t most = 0;
    for (const auto& [group, offsets] : app.offsets) {
        std::int64_t sum = 0;
        for (const auto& [partition, offset] : offsets)
            sum += partition.substr(0, partition.rfind('-')) == topic ? offset : 0;
        most = std::max(most, sum);
    }
    return most;
}

/// Returns the number of distinct outputs that a delivery needs. It may be too high.
std::int64_t outputs_needed(const DeliveryPlan& delivery, const RealClients& clients,
                            const AppPosition& position, const Listings& listings) {
    const Plan& plan = clients.world().plan();
    if (delivery.guarantee == DeliveryGuarantee::kAtMostOnce) return 0;
    if (delivery.from_command) return distinct_lines_of(listings.at(*delivery.from_command));
    if (!delivery.from) return clients.evidence().accepted();
    const std::string& topic = *delivery.from;
    const std::int64_t offsets = sim::value_or(position.offsets, topic, 0);
    // Transaction markers and repeated records need no output of their own.
    const auto sent = clients.evidence().identities_sent_to(topic);
    if (sent && !delivery.group && !is_fed(plan, topic)) return std::min(offsets, *sent);
    return offsets - offsets_before_start(*plan.app, topic);
}

bool lacks_outputs(const DeliveryPlan& delivery, const RealClients& clients,
                   const AppPosition& position, const Listings& listings, const Listings& seeded) {
    std::int64_t needed = outputs_needed(delivery, clients, position, listings);
    if (needed > 0 && delivery.from_command && !delivery.to_command) {
        return !std::ranges::all_of(listings.at(*delivery.from_command).lines(), [&](auto line) {
            return clients.evidence().has_result(delivery, line);
        });
    }
    for (const DeliveryPlan& other : clients.world().plan().app->deliveries) {
        if (!delivery.group && other.to == delivery.to && other.to_command == delivery.to_command &&
            delivery.from && other.from && other.from != delivery.from)
            needed += outputs_needed(other, clients, position, listings);
    }
    if (!delivery.to_command) return needed > clients.evidence().results_of(delivery);
    return needed > distinct_lines_of(listings.at(*delivery.to_command),
                                      sim::lookup(seeded, *delivery.to_command));
}

}  // namespace

bool has_repeated_outputs(const RealClients& clients, const AppPosition& position,
                          const Listings& listings, const Listings& seeded) {
    const std::vector<DeliveryPlan>& all = clients.world().plan().app->deliveries;
    // With further deliveries, only the checker can tell whose outputs they are.
    if (all.size() != 1 || all.front().guarantee == DeliveryGuarantee::kAtLeastOnce) return false;
    const DeliveryPlan& only = all.front();
    const CommandOutcome* listing =
        only.to_command ? sim::lookup(listings, *only.to_command) : nullptr;
    if (!only.from || !listing) return false;
    const CommandOutcome* at_start = sim::lookup(seeded, *only.to_command);
    if (at_start && !at_start->output.empty()) return false;
    const std::int64_t distinct = distinct_lines_of(*listing);
    return std::ssize(listing->lines()) > distinct &&
           distinct == sim::value_or(position.offsets, *only.from, 0);
}

std::optional<sim::Duration> wait_for_missing_outputs(const RealClients& clients,
                                                      const AppPosition& position,
                                                      const Listings& listings,
                                                      const Listings& seeded) {
    const Plan& plan = clients.world().plan();
    const AppPlan& app = *plan.app;
    if (listings.size() < listings_of(app).size()) return app.timeout;
    // Only the check knows which outputs it needs.
    if (app.check && !has_expected_outputs(app)) return app.timeout;
    if (std::ranges::any_of(listings, [](const auto& each) { return each.second.status != 0; }))
        return kTimeForFailedListing;
    std::optional<sim::Duration> longest;
    const auto wait_for = [&](sim::Duration time) {
        longest = std::max(longest.value_or(time), time);
    };
    for (const DeliveryPlan& each : app.deliveries) {
        if (!lacks_outputs(each, clients, position, listings, seeded)) continue;
        const bool is_postponed = std::ranges::any_of(position.unfinished, [&](const auto& topic) {
            return topic != each.from && !is_fed(plan, topic) &&
                   !checkers::app::is_framework_topic(topic);
        });
        wait_for(each.within.value_or(app.timeout * (is_postponed ? kTimeoutsForOwnTopic : 1)));
    }
    for (std::size_t i = 0; i < app.results.size(); ++i) {
        const ResultPlan& result = app.results[i];
        const auto lines =
            result.command ? listings.at(*result.command).lines() : std::vector<std::string_view>();
        if (clients.evidence().may_lack_result(i, lines))
            wait_for(result.within.value_or(app.timeout));
    }
    for (std::size_t i = 0; i < app.agreements.size(); ++i) {
        const AgreementPlan& each = app.agreements[i];
        if (!clients.evidence().tables().agree_so_far(i, listings))
            wait_for(each.within.value_or(app.timeout));
    }
    return longest;
}

}  // namespace assize::scenarios::serve
