#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <utility>

#include "checkers/properties/group/delivery.h"
#include "checkers/properties/group/describe_incident.h"
#include "checkers/properties/group/guarantees.h"
#include "checkers/properties/ledger_property.h"

namespace assize::checkers {

namespace {

using Part = GroupDelivery::Part;

void count_records(PropertyVerdict& verdict, const std::vector<Part>& parts) {
    for (const Part& part : parts) {
        if (part.pipeline) continue;
        verdict.exposure["processed_once"] += part.repeats.records - part.repeats.repeated;
        verdict.exposure["repeated"] += part.repeats.repeated;
        verdict.exposure["skipped"] += part.skips.skipped;
        verdict.exposure["never_seen"] += part.skips.never_seen;
        verdict.exposure["behind"] += part.skips.behind;
    }
}

/// Adds to a verdict that may be violated already, by what producers were promised.
void mark_groups_violated(PropertyVerdict& verdict, const Cases<const Incident*>& cases,
                          std::int64_t records, const ledger::Ledger& ledger) {
    const bool is_violated = verdict.status == Status::kViolated;
    const std::int64_t all = (is_violated ? verdict.cases : 0) + records;
    const bool is_worse =
        cases.guarantee().promise == Promise::kPromised && verdict.promise == Promise::kNone;
    if (!is_violated || is_worse) {
        mark_violated(verdict, cases);
        tell(verdict, ledger, **cases.first());
    }
    verdict.cases = all;
}

/// Gives the reason of the first group that is promised the property, or else of any.
void take_promise_of_groups(PropertyVerdict& verdict, GroupAnomaly anomaly,
                            const RunConfig& setup) {
    for (const std::string& group : groups_of(setup)) {
        Guarantee guarantee = guarantee_for_group(setup, anomaly, group);
        const bool is_promised = guarantee.promise == Promise::kPromised;
        if (!is_promised && verdict.promise == Promise::kPromised) continue;
        verdict.promise = guarantee.promise;
        verdict.reason = std::move(guarantee.reason);
        if (is_promised) return;
    }
}

/// Whether the group is promised the property, and any of its members runs.
bool has_claim(GroupAnomaly anomaly, const std::string& group, const Contract& contract) {
    const auto runs = [&](const ConsumerSetup& consumer) {
        return consumer.membership && consumer.membership->group == group &&
               contract.processes().is_running(consumer.name);
    };
    return guarantee_for_group(contract.setup(), anomaly, group).promise == Promise::kPromised &&
           std::ranges::any_of(contract.setup().consumers, runs);
}

}  // namespace

void check_groups(PropertyVerdict& verdict, GroupAnomaly anomaly, const GroupDelivery& delivery,
                  const ledger::Ledger& ledger, const Contract& contract) {
    const std::vector<Part>& parts = delivery.parts(contract);
    if (std::ranges::all_of(parts, [](const Part& part) { return part.pipeline; })) return;
    const bool repeated = anomaly == GroupAnomaly::kRepeated;
    count_records(verdict, parts);
    Cases<const Incident*> cases;
    for (const Part& part : parts) {
        if (part.pipeline) continue;
        const auto& incidents = repeated ? part.repeats.incidents : part.skips.incidents;
        for (const Incident& each : incidents) cases.add(each.guarantee, &each);
    }
    if (cases.first()) {
        mark_groups_violated(verdict, cases, verdict.exposure[repeated ? "repeated" : "skipped"],
                             ledger);
        return;
    }
    if (verdict.status != Status::kHeld && verdict.status != Status::kVacuous) return;
    if (ledger.read_spans().processed() > 0) verdict.status = Status::kHeld;
    take_promise_of_groups(verdict, anomaly, contract.setup());
    if (repeated) return;
    const auto behind = std::ranges::find_if(parts, [&](const Part& part) {
        return !part.pipeline && part.skips.behind > 0 && has_claim(anomaly, part.group, contract);
    });
    if (behind == parts.end()) return;
    verdict.status = Status::kUndecided;
    verdict.cases = verdict.exposure["behind"];
    verdict.summary = fmt::format("group {} had not come to the end of {} when the run ended",
                                  behind->group, behind->partition);
    verdict.expected = "all that the final read found";
    verdict.observed = fmt::format("{} records were still to be processed", verdict.cases);
}

}  // namespace assize::checkers
