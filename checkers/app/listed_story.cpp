#include "checkers/app/listed_story.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <vector>

#include "checkers/core/witness.h"

namespace assize::checkers::app {

namespace {

constexpr sim::EventId kAfterAllEvents{UINT64_MAX};

std::string identity_of_case(const Case& one, const Traffic& traffic) {
    return traffic.history.text_of(static_cast<std::uint32_t>(one.input.identity));
}

/// Fills in what losses and repetitions have in common, and returns the name of the input.
std::string introduce(const Case& one, const DeliveryRule& delivery, const Traffic& traffic,
                      PropertyVerdict& verdict) {
    const Item& input = one.input;
    verdict.responsible = {Party::kUnknown,
                           "the messages do not show what its libraries told the application"};
    const std::string record = fmt::format("record \"{}\"", identity_of_case(one, traffic));
    if (!delivery.reads_topic()) return record;
    verdict.subjects = {
        {"records", traffic.book.partition_name(input.partition), input.offset, input.offset + 1}};
    return fmt::format("{} at {}", record, traffic.name_of(input));
}

/// Requires: The application has fetched the input.
std::string why_not_stored(const Case& lost, const DeliveryRule& delivery, const Traffic& traffic,
                           PropertyVerdict& verdict) {
    const Item& input = lost.input;
    const AppHistory& history = traffic.history;
    const sim::EventId commit = traffic.first_commit_past(input, traffic.groups_of(delivery));
    const std::vector<Fetch> fetches = traffic.fetches_of(input);
    sim::EventId fetch = fetches.front().event;
    for (const Fetch& each : fetches) {
        if (commit == state::kNoEvent || each.event < commit) fetch = each.event;
    }
    verdict.witness = {{fetch, "the application gets it"}, {commit, "commits an offset past it"}};
    if (commit == state::kNoEvent) {
        const std::string then = add_disturbances(history, fetch, kAfterAllEvents, verdict);
        return fmt::format("the application fetched it, {}and never stored it",
                           then.empty() ? "" : then + ", ");
    }
    if (is_passed_over(lost, delivery, traffic)) return why_passed_over(lost);
    if (const std::string then = add_disturbances(history, fetch, commit, verdict); !then.empty()) {
        return fmt::format(
            "{}, and the offset was then committed without the result: repeat a failed write, and "
            "commit only after it has succeeded",
            then);
    }
    const std::string then = add_disturbances(history, commit, kAfterAllEvents, verdict);
    if (then.empty()) return "the application committed its offset without a result";
    return fmt::format("its offset was committed first, and then {}: commit only after the write",
                       then);
}

std::string why_not_sent(const Case& lost, const DeliveryRule& delivery, const Traffic& traffic,
                         PropertyVerdict& verdict) {
    verdict.witness = {{lost.input.event, "the input"}};
    if (!lost.outputs.empty()) verdict.witness.push_back({lost.outputs.back().event, "its output"});
    // Without a fault, a program has stopped only because it had finished.
    const std::string during =
        traffic.history.faults().empty()
            ? ""
            : add_disturbances(traffic.history, sim::EventId(0), kAfterAllEvents, verdict);
    std::string cause = delivery.to_listing    ? "the application never stored it"
                        : lost.outputs.empty() ? "no request to a broker had it"
                                               : "it was sent, but no log has it as committed";
    if (during.empty()) return cause;
    cause += ". During the run, " + during;
    if (!delivery.from_listing || delivery.to_listing || traffic.setup.has_connectors) return cause;
    return cause +
           ". A write to a service and a send are not atomic: store the record in the same "
           "transaction, and send it from there (a transactional outbox)";
}

}  // namespace

std::string why_passed_over(const Case& lost) {
    return fmt::format(
        "{}, although there was no fault. If the application {} on purpose, replace the delivery "
        "with an [[app.result]]",
        lost.outputs.empty() ? "the application committed its offset without a result"
                             : "an identity is in the output less often than in the input",
        lost.outputs.empty() ? "filters records" : "removes duplicates");
}

void add_steps_of(const AppHistory::Stop& stop, PropertyVerdict& verdict) {
    verdict.witness.push_back({stop.last_message, "its last command"});
    verdict.witness.push_back({stop.moment.event, ""});
}

void add_final_read(const Case& lost, const DeliveryRule& delivery, const Traffic& traffic,
                    PropertyVerdict& verdict) {
    const std::uint32_t partition = traffic.book.find_partition(delivery.topics()[0] + "-0");
    const state::ReadSpan* span = traffic.book.read_spans().final_of(partition);
    // Another input with the same identity may have an output.
    if (span && !sim::find_by(lost.outputs, Presence::kPresent, &Item::presence))
        verdict.witness.push_back({span->final_read, "it is in no partition"});
}

void name_listings(const DeliveryRule& delivery, const AppHistory& history,
                   PropertyVerdict& verdict) {
    for (const auto& [number, command] :
         {std::pair(delivery.from_listing, delivery.from), {delivery.to_listing, delivery.to}}) {
        if (!number) continue;
        const AppHistory::Listing& listing = history.listing(*number);
        if (!listing.end) continue;
        const sim::EventId first =
            listing.lines.empty() ? listing.end->event : listing.lines.front().line.event;
        for (WitnessStep& each : verdict.witness) {
            if (each.event < first || each.event > listing.end->event) continue;
            each.kind = StepKind::kRead;
            each.record = command;
        }
    }
}

std::string add_disturbances(const AppHistory& history, sim::EventId after, sim::EventId before,
                             PropertyVerdict& verdict) {
    constexpr std::size_t kMaxNamed = 2;
    std::map<sim::EventId, const AppHistory::Stop*> stops;
    std::map<sim::EventId, std::string> all;
    if (history.stopped_early()) before = std::min(before, history.stopped_early()->event);
    for (const AppHistory::Stop& each : history.stops()) {
        if (each.moment.event < after || each.moment.event > before) continue;
        stops[each.moment.event] = &each;
        all[each.moment.event] = each.what;
    }
    for (const AppHistory::ServiceFailure& each : history.service_failures()) {
        if (each.to > after && each.from < before) all[each.from] = each.what;
    }
    std::vector<std::string> named;
    for (const auto& [event, what] : all) {
        if (named.size() == kMaxNamed) break;
        named.push_back(what);
        if (stops.contains(event)) add_steps_of(*stops.at(event), verdict);
        if (!stops.contains(event)) verdict.witness.push_back({event, ""});
    }
    return fmt::format("{}{}", fmt::join(named, " and "),
                       all.size() > named.size() ? " (more failures followed)" : "");
}

std::string tell_listed_loss(const Case& lost, const DeliveryRule& delivery, const Traffic& traffic,
                             PropertyVerdict& verdict) {
    const std::string record = introduce(lost, delivery, traffic, verdict);
    verdict.summary = fmt::format("{} never reached {}", record, delivery.to);
    verdict.expected =
        fmt::format("{} in {} at least once", identity_of_case(lost, traffic), delivery.to);
    verdict.observed = "it is missing at the end";
    std::string cause = delivery.reads_topic() ? why_not_stored(lost, delivery, traffic, verdict)
                                               : why_not_sent(lost, delivery, traffic, verdict);
    if (delivery.to_listing && lost.outputs.empty()) {
        const auto& end = traffic.history.listing(*delivery.to_listing).end;
        verdict.witness.push_back({end->event, "it has no such line"});
    }
    if (!delivery.to_listing) add_final_read(lost, delivery, traffic, verdict);
    keep_few(verdict.witness);
    return cause;
}

std::string tell_listed_repeat(const Case& repeated, const DeliveryRule& delivery,
                               const Traffic& traffic, PropertyVerdict& verdict) {
    const std::string record = introduce(repeated, delivery, traffic, verdict);
    verdict.summary =
        fmt::format("{} is in {} {} times", record, delivery.to, repeated.outputs.size());
    verdict.expected = fmt::format("the line {} no more often than in the input",
                                   identity_of_case(repeated, traffic));
    verdict.observed = fmt::format("{} such lines", repeated.outputs.size());
    const std::vector<Fetch> fetches = traffic.fetches_of(repeated.input);
    sim::EventId first(0), last = kAfterAllEvents;
    if (!fetches.empty()) {
        first = fetches.front().event;
        const sim::EventId commit =
            traffic.first_commit_past(repeated.input, traffic.groups_of(delivery));
        if (commit != state::kNoEvent) last = commit;
        verdict.witness = {{first, "the application gets it"}};
    }
    if (fetches.size() > 1) {
        last = fetches.back().event;
        verdict.witness.push_back({last, "it gets it again"});
    }
    const std::string then = add_disturbances(traffic.history, first, last, verdict);
    if (verdict.witness.empty()) verdict.witness = {{repeated.outputs[1].event, "the second line"}};
    keep_few(verdict.witness);
    constexpr std::string_view kFix = "make the write idempotent, for example with a unique key";
    if (repeated.outputs.front().is_assumed)
        return "the application went back behind the offset in app.offsets";
    if (fetches.size() > 1) {
        return fmt::format("the application fetched {} again{}: {}", record,
                           then.empty() ? "" : " after " + then, kFix);
    }
    return fmt::format("{}the application stored {} again: {}", then.empty() ? "" : then + ", and ",
                       record, kFix);
}

}  // namespace assize::checkers::app
