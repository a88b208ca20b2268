#include "checkers/properties/order/key_order.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <tuple>
#include <vector>

#include "checkers/core/property_table.h"
#include "checkers/properties/order/producer_order.h"
#include "checkers/properties/witness_builder.h"

namespace assize::checkers {
namespace {

using state::kNoNumber;
using state::Ledger;
using state::Send;
using state::SendRef;

/// The partitions to which one incarnation of a producer sent a key.
struct Home {
    SendRef first;
    /// The partitions' names. We do not use partition numbers, because a partition gets a new
    /// number if its topic is deleted and created again.
    std::set<std::string_view> partitions = {};
};

/// Returns the sends whose key went to too many partitions. `allowed(topic)` must return the number
/// of different partitions that one key may use.
template <class Allowed>
std::vector<PartitionMismatch> find_strayings(const Ledger& ledger, Allowed allowed) {
    std::vector<PartitionMismatch> found;
    for (std::uint32_t producer = 0; producer < ledger.sends().producers(); ++producer) {
        // Keyed by the record key, the topic, and the incarnation of the producer.
        std::map<std::tuple<std::uint32_t, std::uint32_t, std::uint32_t>, Home> homes;
        const auto& sends = ledger.sends().of(producer);
        for (std::uint32_t number = 0; number < sends.size(); ++number) {
            const Send& send = sends[number];
            if (send.key == kNoNumber || send.partition == kNoNumber || send.partition_asked)
                continue;
            const SendRef ref{producer, number};
            Home& home = homes.try_emplace({send.key, send.topic, send.incarnation}, Home{ref})
                             .first->second;
            const std::string& partition = ledger.partition_name(send.partition);
            if (home.partitions.contains(partition)) continue;
            if (home.partitions.size() < allowed(ledger.word(send.topic))) {
                home.partitions.insert(partition);
                continue;
            }
            found.push_back({home.first, ref});
        }
    }
    return found;
}

void tell(PropertyVerdict& verdict, const Ledger& ledger, const PartitionMismatch& found) {
    WitnessBuilder builder(verdict, ledger);
    const std::string key = ledger.word(ledger.sends().at(found.one).key);
    verdict.summary =
        fmt::format("records with the key '{}' went to two partitions: {} to {}, {} to {}", key,
                    builder.name(found.one), builder.partition_of(found.one),
                    builder.name(found.other), builder.partition_of(found.other));
    verdict.expected =
        fmt::format("all of the key '{}' in {}", key, builder.partition_of(found.one));
    verdict.observed =
        fmt::format("{} in {}", builder.name(found.other), builder.partition_of(found.other));
    for (const SendRef send : {found.one, found.other}) {
        builder.invoked(send);
        builder.first_sent(send);
        builder.ended(send);
        builder.about(send);
    }
    builder.close();
}

/// Counts the records that a consumer or a group first received after a later record with the same
/// key, which the partitioner had sent to another partition.
std::int64_t count_overtaken(const Ledger& ledger) {
    using Reader = std::pair<std::uint32_t, std::uint32_t>;  // A group, or else a consumer.
    std::map<Reader, std::vector<std::pair<sim::EventId, SendRef>>> deliveries;
    for (const state::ReadSpan& span : ledger.read_spans().all()) {
        if (span.is_final()) continue;
        auto& all = deliveries[{span.group, span.concerns_group() ? kNoNumber : span.reader}];
        for (const state::Delivery& each : span.deliveries) {
            if (each.send.known()) all.emplace_back(each.event, each.send);
        }
    }
    std::set<SendRef> overtaken;
    for (auto& [reader, all] : deliveries) {
        std::ranges::sort(all);
        std::set<SendRef> received;
        // Keyed by the producer, its incarnation, the topic and the record key.
        std::map<std::array<std::uint32_t, 4>, SendRef> latest;
        for (const auto& [event, ref] : all) {
            const Send& send = ledger.sends().at(ref);
            if (send.key == kNoNumber || send.partition == kNoNumber || send.partition_asked ||
                !received.insert(ref).second)
                continue;
            SendRef& last =
                latest.try_emplace({ref.producer, send.incarnation, send.topic, send.key}, ref)
                    .first->second;
            if (ref < last && ledger.partition_name(ledger.sends().at(last).partition) !=
                                  ledger.partition_name(send.partition))
                overtaken.insert(ref);
            last = std::max(last, ref);
        }
    }
    return std::ssize(overtaken);
}

bool has_keys(const Ledger& ledger) {
    for (std::uint32_t producer = 0; producer < ledger.sends().producers(); ++producer) {
        for (const Send& send : ledger.sends().of(producer)) {
            if (send.key != kNoNumber) return true;
        }
    }
    return false;
}

}  // namespace

std::vector<PartitionMismatch> find_moved_keys(const Ledger& ledger) {
    return find_strayings(ledger, [](const auto&) { return 1U; });
}

Violation violation_of(const PartitionMismatch& found, const Ledger& ledger) {
    const Send& send = ledger.sends().at(found.other);
    return {
        .anomaly = Anomaly::kMisplacedWrite,
        .scope =
            scope_of(ledger, found.other, {.partition = send.partition, .offset = send.offset}),
        .at = std::max(send.invoked, send.ended),
        .describe = [&ledger, found](PropertyVerdict& verdict) { tell(verdict, ledger, found); },
        .producer = producer_of(ledger, found.other)};
}

void KeyOrder::on_event(const Events& event) {
    const auto* changed = event.as<model::PartitionChanged>();
    if (changed && changed->partition_epoch == 0) created_[changed->topic].insert(event.at);
    const auto* fault = event.as<model::FaultBegan>();
    if (fault && (fault->action == "add_partitions" || fault->action == "create_topic"))
        changes_asked_ += 1;
}

Findings KeyOrder::finish(const RunState& run) {
    const Ledger& ledger = run.ledger();
    Findings findings{.property = Property::kOrderKey, .was_tested = has_keys(ledger)};
    count_risks(findings, ledger);
    if (!findings.was_tested) return findings;
    for (const Reordering& each : find_reorderings(ledger, OrderOf::kKey)) {
        findings.violations.push_back(violation_of(each, ledger));
    }
    const auto partitions_of_key = [&](const std::string& topic) {
        if (!ledger.sees_nodes()) return 1 + changes_asked_;
        const auto created = created_.find(topic);
        return created == created_.end() ? std::size_t{1} : created->second.size();
    };
    if (find_moved_keys(ledger).empty()) return findings;
    const auto mismatches = find_strayings(ledger, partitions_of_key);
    // Kafka's documentation warns of this effect (Modifying topics), so it is no violation.
    if (mismatches.empty())
        findings.exposure["overtaken_in_new_partition"] = count_overtaken(ledger);
    for (const PartitionMismatch& each : mismatches)
        findings.violations.push_back(violation_of(each, ledger));
    return findings;
}

}  // namespace assize::checkers
