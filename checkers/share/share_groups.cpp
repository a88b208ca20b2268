#include "checkers/share/share_groups.h"

#include <fmt/format.h>

#include <algorithm>

#include "checkers/core/property_table.h"
#include "checkers/core/witness.h"
#include "sim/containers.h"

namespace assize::checkers::share {

namespace {

/// The kinds of cases. A verdict describes the first case of the last kind that occurs.
enum class Gravity : std::uint8_t { kNone, kNotPromised, kDoubt, kViolation };

/// Collects the cases of one guarantee.
struct Cases {
    explicit Cases(Property property)
        : verdict{.name = std::string(to_string(property)),
                  .promise = Promise::kPromised,
                  .reason = "KIP-932"} {}

    void count_check() {
        verdict.exposure["records_checked"] += 1;
        if (verdict.status == Status::kVacuous) verdict.status = Status::kHeld;
    }
    void add(Gravity kind, const std::string& group, const Position& position,
             std::string_view what, std::vector<WitnessStep> witness) {
        verdict.cases += kind == gravity;
        if (kind <= gravity) return;
        gravity = kind;
        verdict.cases = 1;
        verdict.status = kind == Gravity::kDoubt ? Status::kUndecided : Status::kViolated;
        verdict.summary = fmt::format("in share group {}, offset {} of {} {}", group,
                                      position.second, position.first, what);
        verdict.expected = find_property(verdict.name)->meaning;
        verdict.observed = what;
        verdict.subjects = {{"records", position.first, position.second, position.second + 1}};
        keep_few(verdict.witness = std::move(witness));
    }

    PropertyVerdict verdict;
    Gravity gravity = Gravity::kNone;
};

bool finishes(const Delivery& delivery) {
    return delivery.type && delivery.type != Acknowledgement::kRelease;
}

bool is_hidden(const Position& position, const Group& group, const History& history) {
    return group.reads_committed && history.committed && history.log.contains(position) &&
           !history.committed->contains(position);
}

void check_finishing(const std::string& name, const Group& group, const History& history,
                     Cases& cases) {
    std::set<Position> finished;
    std::map<Position, const Delivery*> last;
    // Kafka stores the start of a group only with the state of a record.
    // These are the offsets from which that has certainly happened.
    std::map<std::string, std::int64_t> stored;
    for (const Delivery& each : group.deliveries) {
        last[each.position] = &each;
        if (finishes(each) || each.count >= group.delivery_limit) finished.insert(each.position);
        if (each.confirmed) stored.insert(each.position);
    }
    for (const auto& [position, record] : history.log) {
        if (!group.topics.contains(topic_of(position.first)) || is_hidden(position, group, history))
            continue;
        const Delivery* seen = sim::value_or(last, position, nullptr);
        const bool is_owed = group.starts_at_earliest ||
                             position.second >= sim::value_or(stored, position.first, INT64_MAX);
        if (!is_owed && !seen && !(group.began && *group.began < record.sent)) continue;
        cases.count_check();
        if (finished.contains(position)) continue;
        // A fault can use up a delivery that no application sees.
        const sim::EventId since = seen ? seen->event : record.sent;
        const auto faults =
            std::ranges::count_if(history.fault_ends, [&](auto end) { return end > since; });
        const bool may_be_used_up =
            is_owed && (seen ? seen->count : 0) + faults >= group.delivery_limit;
        std::string what =
            seen ? "was not finished, and was not delivered again" : "was never delivered";
        if (may_be_used_up) what += ", but faults may have used up its deliveries";
        cases.add(may_be_used_up ? Gravity::kDoubt
                  : is_owed      ? Gravity::kViolation
                                 : Gravity::kNotPromised,
                  name, position, what,
                  {{record.sent, "sent"},
                   {since, "delivered"},
                   {seen ? seen->confirmed.value_or(since) : since, "released"},
                   {record.read, "violated here"}});
    }
}

Cases finishing_of(const History& history) {
    Cases cases(Property::kShareFinishes);
    for (const auto& [name, group] : history.groups) check_finishing(name, group, history, cases);
    if (cases.gravity == Gravity::kNotPromised) {
        cases.verdict.promise = Promise::kNone;
        cases.verdict.reason =
            "unless share.auto.offset.reset=earliest is set, a group chooses its start again until "
            "it has acknowledged a record";
    }
    return cases;
}

}  // namespace

std::vector<PropertyVerdict> check(const History& history) {
    Cases limit(Property::kShareDeliveryLimit), again(Property::kShareNoRedelivery),
        aborted(Property::kShareReadCommitted);
    for (const auto& [name, group] : history.groups) {
        std::map<Position, const Delivery*> finished;
        for (const Delivery& each : group.deliveries) {
            const WitnessStep here{each.event, "violated here"};
            limit.count_check();
            if (each.count < 1 || each.count > group.delivery_limit) {
                limit.add(Gravity::kViolation, name, each.position,
                          fmt::format("had the delivery count {}, with a limit of {}", each.count,
                                      group.delivery_limit),
                          {here});
            }
            // A lower count shows an older delivery that reached its application late.
            const Delivery* earlier = sim::value_or(finished, each.position, nullptr);
            if (earlier && *earlier->confirmed < each.event && each.count >= earlier->count) {
                again.add(Gravity::kViolation, name, each.position,
                          fmt::format("was delivered again after it had been {}ed",
                                      to_string(*earlier->type)),
                          {{earlier->event, "delivered"}, {*earlier->confirmed, "finished"}, here});
            }
            if (finishes(each) && each.confirmed && finished.emplace(each.position, &each).second)
                again.count_check();
            if (group.reads_committed && history.committed) aborted.count_check();
            if (is_hidden(each.position, group, history))
                aborted.add(Gravity::kViolation, name, each.position,
                            "was delivered, although its transaction did not commit", {here});
        }
    }
    std::vector<PropertyVerdict> all{limit.verdict, finishing_of(history).verdict, again.verdict,
                                     aborted.verdict};
    for (PropertyVerdict& each : all) {
        if (!history.has_lost_data) break;
        each.promise = Promise::kNone;
        each.reason = "the cluster has lost acknowledged records";
    }
    return all;
}

bool is_complete(const History& history) {
    return std::ranges::all_of(history.groups,
                               [](const auto& each) { return each.second.began.has_value(); }) &&
           finishing_of(history).gravity < Gravity::kDoubt;
}

}  // namespace assize::checkers::share
