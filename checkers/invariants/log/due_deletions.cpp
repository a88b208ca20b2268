#include "checkers/invariants/log/due_deletions.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <set>
#include <utility>

#include "checkers/core/witness.h"

namespace assize::checkers {

namespace {

using RequestKind = AdminRequest::Kind;

constexpr std::int64_t kBytesOfMarker = 78;

std::string initial_value(const TopicSetup& topic, std::string_view key) {
    if (key == "retention.ms") return std::to_string(topic.retention_ms.value_or(-1));
    if (key == "retention.bytes") return std::to_string(topic.retention_bytes.value_or(-1));
    if (key == "delete.retention.ms") return std::to_string(sim::whole_ms(topic.delete_retention));
    if (key == "cleanup.policy")
        return fmt::format("{},{}", topic.deletes ? "delete" : "", topic.compacts ? "compact" : "");
    return sim::value_or_empty(topic.deletion_settings, key);
}

bool any_has_word(const std::vector<std::string>& values, std::string_view word) {
    return std::ranges::any_of(values, [&](auto& each) { return each.find(word) != each.npos; });
}

std::optional<std::int64_t> lowest_limit(const std::vector<std::string>& values) {
    std::optional<std::int64_t> lowest;
    for (const std::string& each : values) {
        const std::int64_t number = std::strtoll(each.c_str(), nullptr, 10);
        if (number >= 0) lowest = std::min(number, lowest.value_or(number));
    }
    return lowest;
}

/// Returns the highest offset from which the log can have had `bytes` at the time `at`. A batch
/// whose offset is unknown counts as if it were at the end of the log, and so does each retry that
/// can be a duplicate. An offset without a known record counts as a transaction marker.
std::int64_t start_of_last(std::int64_t bytes, const state::Sends& sends, std::uint32_t partition,
                           sim::Instant at) {
    std::multimap<std::int64_t, const state::SentBatch*, std::greater<>> placed;
    for (const state::SentBatch& each : sends.batches()) {
        if (each.partition != partition || each.first_sent_at > at) continue;
        const bool is_placed = each.base_offset != state::kNoOffset;
        if (is_placed) placed.emplace(each.base_offset, &each);
        const std::int64_t copies = each.producer_id < 0 ? each.attempts : 1;
        bytes -= (copies - (is_placed ? 1 : 0)) * each.bytes;
    }
    std::int64_t start =
        placed.empty() ? 0 : placed.begin()->first + placed.begin()->second->records;
    // The markers after the last record have no batch behind them that would reveal them.
    bytes -= kBytesOfMarker * sends.producers();
    for (const auto& [base, batch] : placed) {
        bytes -= kBytesOfMarker * std::max<std::int64_t>(start - base - batch->records, 0);
        if (bytes <= 0) return std::max(start, base + batch->records);
        bytes -= batch->bytes;
        start = base;
    }
    return 0;
}

/// Like start_of_last(), for a log with batches that got no offsets because of acks=0. It places
/// the batches in the order in which they were sent. Returns 0 for any other log.
std::int64_t start_of_last_sent(std::int64_t bytes, const state::Sends& sends,
                                std::uint32_t partition, sim::Instant at) {
    std::vector<std::pair<std::int64_t, std::int64_t>> placed;  // The end offset, and the size.
    std::map<std::uint32_t, std::int64_t> largest;              // By producer.
    bool has_acks_zero = false;
    std::int64_t end = 0;
    for (const state::SentBatch& each : sends.batches()) {
        if (each.partition != partition || each.first_sent_at > at) continue;
        sends.for_each_send_in(each, [&](std::uint32_t index, std::uint32_t send) {
            has_acks_zero |= index == 0 && sends.at({each.producer, send}).acks == 0;
        });
        const std::int64_t copies = each.producer_id < 0 ? each.attempts : 1;
        const std::int64_t markers = std::max<std::int64_t>(each.base_offset - end, 0);
        end += markers + copies * each.records;
        placed.emplace_back(end, markers * kBytesOfMarker + copies * each.bytes);
        largest[each.producer] = std::max<std::int64_t>(largest[each.producer], each.bytes);
    }
    if (!has_acks_zero) return 0;
    // The batches of different producers can overtake each other.
    for (const auto& [producer, size] : largest) bytes -= largest.size() > 1 ? size : 0;
    for (auto each = placed.rbegin(); each != placed.rend(); ++each) {
        if (bytes <= 0) return each->first;
        bytes -= each->second;
    }
    return 0;
}

}  // namespace

/// With the events of nodes, RetentionChecker decides alone if some requests are unknown. A real
/// client can make a request by writing a znode.
bool DueDeletions::applies() const {
    return !setup_.sees_nodes ||
           (setup_.knows_requests() && !(setup_.has_zookeeper() && setup_.has_real_clients));
}

/// Returns the values of a topic's key that some broker may use at the time `at`. A request counts
/// from its beginning, and replaces the earlier values some time after it has succeeded.
std::vector<std::string> DueDeletions::values(std::string_view topic, std::string_view key,
                                              sim::Instant at, bool with_replaced) const {
    std::vector<std::string> own, defaults;
    std::set<std::pair<bool, std::string>> replaced;  // True for a broker, and the name.
    bool inherits = false, has_reset_default = false;
    const auto& requests = setup_.admin_requests;
    for (auto each = requests.rbegin(); each != requests.rend(); ++each) {
        if (each->kind == RequestKind::kDeleteRecords || each->began > at) continue;
        const bool of_broker = each->kind == RequestKind::kSetBrokerKey;
        std::string_view name = each->key;
        for (const std::string_view prefix : {"log.", "cleaner."})
            name.remove_prefix(of_broker && name.starts_with(prefix) ? prefix.size() : 0);
        if ((!of_broker && each->name != topic) || (!name.empty() && name != key) ||
            replaced.contains({of_broker, each->name}))
            continue;
        if (each->value) (of_broker ? defaults : own).push_back(*each->value);
        inherits |= !each->value && !of_broker;
        has_reset_default |= !each->value && each->name.empty();
        if (each->kind == RequestKind::kDeleteTopic) continue;
        if (!with_replaced && each->has_succeeded && each->ended + kSettingsSettle < at)
            replaced.emplace(of_broker, each->name);
    }
    const TopicSetup* planned = setup_.topic(topic);
    const bool is_initial = !replaced.contains({false, std::string(topic)});
    if (planned && !planned->is_reported && is_initial &&
        (planned->own_keys.contains(key) || !setup_.knows_requests())) {
        own.push_back(initial_value(*planned, key));
    } else if (is_initial) {
        inherits = true;
    }
    if (!inherits) return own;
    own.insert(own.end(), defaults.begin(), defaults.end());
    if (replaced.contains({true, ""}) && !has_reset_default) return own;
    for (const TopicSetup& each : setup_.topic_defaults) own.push_back(initial_value(each, key));
    return own;
}

bool DueDeletions::ever_had(std::string_view topic, std::string_view key,
                            std::string_view word) const {
    return any_has_word(values(topic, key, clock_.now(), true), word);
}

std::optional<std::int64_t> DueDeletions::lowest_ever(std::string_view topic,
                                                      std::string_view key) const {
    return lowest_limit(values(topic, key, clock_.now(), true));
}

DueDeletions::Limits DueDeletions::limits(const std::string& partition, sim::Instant at,
                                          bool with_replaced) const {
    const auto of = [&](auto key) { return values(topic_of(partition), key, at, with_replaced); };
    if (!any_has_word(of("cleanup.policy"), "delete")) return {at};
    Limits found{at, lowest_limit(of("retention.ms")), lowest_limit(of("retention.bytes"))};
    if (found.bytes) {
        const std::uint32_t number = ledger_.first_partition(partition);
        found.surplus_below =
            std::max(start_of_last(*found.bytes, ledger_.sends(), number, at),
                     start_of_last_sent(*found.bytes, ledger_.sends(), number, at));
    }
    return found;
}

const DueDeletions::View& DueDeletions::view(std::uint32_t partition) const {
    View& view = views_[partition];
    if (std::exchange(view.as_of, clock_.last_event()) == clock_.last_event()) return view;
    std::map<sim::EventId, std::pair<std::int64_t, sim::Instant>> starts;
    for (const std::uint32_t index : ledger_.read_spans().of_partition(partition)) {
        const state::ReadSpan& span = ledger_.read_spans().all()[index];
        if (span.is_final()) starts.try_emplace(span.final_read, span.final_from, span.final_at);
        view.final_from = std::max(view.final_from, span.final_from);
        // A reset to the earliest offset also reveals the log start offset.
        const std::string& reader = ledger_.read_spans().reader_name(span.reader);
        const ConsumerSetup* consumer = setup_.consumer(reader);
        if (consumer ? setup_.sees_nodes || !consumer->from_earliest : reader != setup_.reader)
            continue;
        for (const state::ReadSpan::Turn& turn : span.turns) {
            if (turn.reason == model::PositionReason::kReset)
                starts.try_emplace(turn.event, turn.position, turn.at);
        }
    }
    view.sightings.clear();
    if (std::ranges::none_of(starts, [](auto& each) { return each.second.first > 0; })) return view;
    const std::string& name = ledger_.partition_name(partition);
    for (const auto& [event, seen] : starts) {
        const auto [start, at] = seen;
        view.sightings.push_back({start, event, limits(name, at, false), limits(name, at, true)});
    }
    view.before_changes = limits_before_changes(name);
    return view;
}

std::vector<DueDeletions::Limits> DueDeletions::limits_before_changes(
    const std::string& partition) const {
    std::vector<Limits> all;
    for (const AdminRequest& each : setup_.admin_requests) {
        if (each.has_succeeded &&
            (each.name == topic_of(partition) || each.kind == RequestKind::kSetBrokerKey))
            all.push_back(limits(partition, each.ended + kSettingsSettle, false));
    }
    return all;
}

/// Returns the timestamp from which brokers measure the age of the batch, relative to the run.
std::int64_t DueDeletions::timestamp_ms(const state::SentBatch& batch) const {
    const std::string& partition = ledger_.partition_name(batch.partition);
    const auto types = values(topic_of(partition), "message.timestamp.type", clock_.now(), true);
    const auto then =
        values(topic_of(partition), "message.timestamp.type", batch.first_sent_at, false);
    const std::int64_t appended =
        sim::whole_ms(batch.first_sent_at.since_origin()) - retention_.largest_clock_error_ms();
    if (batch.max_timestamp_ms < 0 || !any_has_word(then, "CreateTime")) return appended;
    const std::int64_t created =
        batch.max_timestamp_ms - true_wall_ms(sim::Instant::origin() + setup_.date_shift);
    return any_has_word(types, "LogAppendTime") ? std::min(created, appended) : created;
}

std::optional<EarlyDeletion> DueDeletions::of_record(std::uint32_t partition, std::int64_t offset,
                                                     const state::SentBatch* batch) const {
    if (!applies() || partition == state::kNoNumber) return std::nullopt;
    const View& all = view(partition);
    const Sighting* seen = nullptr;
    // If no client has seen the record's offset, `offset` is only the lowest possible one. Each
    // later deletion can then be the one that removed the record.
    const bool may_be_higher = batch && batch->base_offset == state::kNoOffset &&
                               !ledger_.record_index().offsets(partition).find(offset);
    for (const Sighting& each : all.sightings) {
        if (each.start > offset && (!seen || (batch && seen->event < batch->first_sent) ||
                                    (may_be_higher && each.start > seen->start)))
            seen = &each;
    }
    if (!seen) return std::nullopt;
    if (!batch) return EarlyDeletion{"its age is unknown", seen->event, false};
    return judge(*seen, all.before_changes, offset, *batch);
}

std::optional<std::int64_t> DueDeletions::first_to_keep(std::uint32_t partition) const {
    if (!applies() || partition == state::kNoNumber) return std::nullopt;
    const std::string& name = ledger_.partition_name(partition);
    const Sighting now{0, clock_.last_event(), limits(name, clock_.now(), false),
                       limits(name, clock_.now(), true)};
    const std::vector<Limits> earlier = limits_before_changes(name);
    const auto must_stay = [&](std::int64_t offset, const state::SentBatch& batch) {
        const auto early = judge(now, earlier, offset, batch);
        return early && early->is_certain && !early->is_by_clock;
    };
    std::optional<std::int64_t> first;
    std::optional<bool> must_all_stay;  // This also covers the batches whose offsets are unknown.
    for (const state::SentBatch& each : ledger_.sends().batches()) {
        if (each.partition != partition) continue;
        if (!first) must_all_stay = must_all_stay.value_or(true) && must_stay(0, each);
        if (each.base_offset == state::kNoOffset) continue;
        // An operator can delete a part of a batch.
        for (const std::int64_t offset : {each.base_offset, each.base_offset + each.records - 1}) {
            if (offset < first.value_or(INT64_MAX) && must_stay(offset, each)) first = offset;
        }
    }
    return !first && must_all_stay == true ? 0 : first;
}

/// `earlier` has the limits just before each change of the settings took effect.
std::optional<EarlyDeletion> DueDeletions::judge(const Sighting& seen,
                                                 std::span<const Limits> earlier,
                                                 std::int64_t offset,
                                                 const state::SentBatch& batch) const {
    const Limits& last = seen.limits;
    const std::string& name = ledger_.partition_name(batch.partition);
    bool is_open = false;
    for (const AdminRequest& each : setup_.admin_requests) {
        if (each.kind != RequestKind::kDeleteRecords || each.name != name || each.began > last.at ||
            (each.before >= 0 && offset >= each.before))
            continue;
        if (batch.first_sent_at <= each.ended) return std::nullopt;
        is_open |= !each.has_succeeded;  // The request may have reached the leader later.
    }
    const std::int64_t timestamp = timestamp_ms(batch);
    const auto age_at = [&](sim::Instant at) {
        return sim::whole_ms(at.since_origin()) - timestamp;
    };
    const auto exceeds = [&](const Limits& each, std::int64_t clock_error_ms) {
        if (each.at < batch.first_sent_at || each.at > last.at) return false;
        return offset < each.surplus_below ||
               (each.ms && age_at(each.at) + clock_error_ms + 1 >= *each.ms - *each.ms / 100);
    };
    const auto was_due = [&](std::int64_t clock_error_ms) {
        return exceeds(last, clock_error_ms) || std::ranges::any_of(earlier, [&](auto& each) {
                   return exceeds(each, clock_error_ms);
               });
    };
    const std::string_view topic = topic_of(name);
    if (was_due(0) || ever_had(topic, "remote.log.delete.on.disable", "true")) return std::nullopt;
    // The size of a log is unknown if brokers compress it again, or if remote segments overlap.
    const auto codecs = values(topic, "compression.type", last.at, true);
    is_open |= exceeds(seen.outdated, 0) ||
               (last.bytes && (std::ranges::count(codecs, "producer") < std::ssize(codecs) ||
                               ever_had(topic, "remote.storage.enable", "true")));
    std::string why = last.ms ? fmt::format("it was at most {} old, with retention.ms={}",
                                            age_in_words(age_at(last.at)), *last.ms)
                              : "the topic has no limit on the age of records";
    if (last.bytes) why += fmt::format(", less than retention.bytes={} followed it", *last.bytes);
    return EarlyDeletion{why + ", and no operator had deleted it", seen.event, !is_open,
                         was_due(retention_.largest_clock_error_ms())};
}

std::optional<EarlyDeletion> DueDeletions::of_compacted(const state::SentBatch* batch) const {
    if (!applies() || !batch || !setup_.knows_requests()) return std::nullopt;
    const std::string_view topic = topic_of(ledger_.partition_name(batch->partition));
    if (!ever_had(topic, "cleanup.policy", "compact"))
        return EarlyDeletion{"nobody had enabled compaction for its topic"};
    const std::int64_t lag = lowest_ever(topic, "min.compaction.lag.ms").value_or(0);
    const std::int64_t age = sim::whole_ms(clock_.now().since_origin()) - timestamp_ms(*batch);
    if (lag == 0 || age + retention_.largest_clock_error_ms() + 1 >= lag) return std::nullopt;
    return EarlyDeletion{fmt::format("it was at most {} old, with min.compaction.lag.ms={}",
                                     age_in_words(age), lag)};
}

std::optional<EarlyDeletion> DueDeletions::of_topic(std::string_view topic) const {
    const auto deletes_it = [&](const AdminRequest& each) {
        return each.kind == RequestKind::kDeleteTopic && each.name == topic;
    };
    if (!applies() || !setup_.knows_requests() ||
        std::ranges::any_of(setup_.admin_requests, deletes_it))
        return std::nullopt;
    return EarlyDeletion{"no operator had asked to delete its topic"};
}

std::int64_t DueDeletions::log_start(std::uint32_t partition) const {
    const View& all = view(partition);
    std::int64_t start = 0;
    for (const Sighting& each : all.sightings) start = std::max(start, each.start);
    if (start == all.final_from) return start;
    for (const state::SentBatch& each : ledger_.sends().batches()) {
        if (each.partition != partition || each.base_offset == state::kNoOffset) continue;
        const std::int64_t last = std::min(each.base_offset + each.records, start) - 1;
        if (last < std::max(all.final_from, each.base_offset)) continue;
        const auto early = of_record(partition, last, &each);
        if (early && early->is_certain && early->seen > each.first_sent)
            start = std::max(all.final_from, each.base_offset);
    }
    return start;
}

}  // namespace assize::checkers
