#include "checkers/app/traffic.h"

#include <fmt/format.h>

#include <algorithm>
#include <tuple>
#include <utility>

#include "checkers/app/client_protocol.h"
#include "checkers/core/changelog_topic.h"
#include "checkers/core/witness.h"
#include "sim/stable_sort.h"

namespace assize::checkers::app {

namespace {

/// Returns the identity for a partition and an offset. All offsets beyond 2^40 share one identity,
/// but no run has such an offset.
std::int64_t identity_of_place(std::uint32_t partition, std::int64_t offset) {
    constexpr std::int64_t kOffsets = std::int64_t{1} << 40;
    constexpr std::uint32_t kPartitions = 1 << 22;
    return std::min(partition, kPartitions) * kOffsets + std::min(offset, kOffsets - 1);
}

std::vector<Item> by_identity(std::vector<Item> items) {
    sim::stable_sort(items, [](const Item& a, const Item& b) {
        return std::tie(a.identity, a.event, a.offset) < std::tie(b.identity, b.event, b.offset);
    });
    return items;
}

std::vector<std::string> by_first_use(std::vector<std::pair<sim::EventId, std::string>> uses) {
    sim::stable_sort(uses);
    std::vector<std::string> topics;
    for (const auto& [event, topic] : uses) {
        if (std::ranges::count(topics, topic) == 0) topics.push_back(topic);
    }
    return topics;
}

}  // namespace

bool is_framework_topic(const std::string& topic) {
    return topic.starts_with('_') || is_changelog_topic(topic) || topic.ends_with("-repartition");
}

std::vector<std::string> DeliveryRule::topics() const {
    if (to_listing) return {to};
    std::vector<std::string> all;
    for (std::size_t begin = 0, end = 0; end != to.npos; begin = end + kOr.size()) {
        end = to.find(kOr, begin);
        all.push_back(to.substr(begin, end - begin));
    }
    return all;
}

Items with_identity(Items items, std::int64_t identity) {
    return {std::ranges::lower_bound(items, identity, {}, &Item::identity),
            std::ranges::upper_bound(items, identity, {}, &Item::identity)};
}

Traffic::Traffic(const AppSetup& app_setup, const AppHistory& app_history,
                 const RunState& run_state)
    : setup(app_setup),
      history(app_history),
      run(run_state),
      book(run.ledger()),
      spans_(book.partitions()) {
    for (const state::ReadSpan& span : book.read_spans().all()) {
        const std::string& reader = book.read_spans().reader_name(span.reader);
        if (run.setup().consumer(reader) && !setup.simulated_consumers.contains(reader) &&
            !span.deliveries.empty())
            spans_[span.partition].push_back(&span);
    }
    breaches = breaches_in(*this);
}

// --- Inputs and outputs.

std::vector<Item> Traffic::inputs_of(const DeliveryRule& delivery) const {
    if (delivery.from_listing) return by_identity(lines_of(*delivery.from_listing));
    if (!delivery.from.empty()) return by_identity(records_of({delivery.from}, delivery));
    std::vector<Item> items;
    for (const AppHistory::Accepted& each : history.accepted())
        items.push_back({each.identity, Presence::kPresent, each.line.event});
    return by_identity(std::move(items));
}

std::vector<Item> Traffic::outputs_of(const DeliveryRule& delivery) const {
    std::vector<Item> items = assumed_outputs(delivery);
    std::ranges::copy(delivery.to_listing ? lines_of(*delivery.to_listing)
                                          : records_of(delivery.topics(), delivery),
                      std::back_inserter(items));
    const auto lines = history.processed().find({delivery.group, delivery.from});
    if (lines == history.processed().end()) return by_identity(std::move(items));
    for (const AppHistory::Processed& each : lines->second) {
        const std::uint32_t partition =
            book.find_partition(fmt::format("{}-{}", delivery.from, each.partition));
        items.push_back({.identity = identity_of_place(partition, each.offset),
                         .presence = Presence::kPresent,
                         .event = each.line,
                         .partition = partition,
                         .offset = each.offset});
    }
    return by_identity(std::move(items));
}

std::vector<Item> Traffic::lines_of(std::int32_t listing) const {
    return sim::collect<Item>(history.listing(listing).lines, [](const AppHistory::Accepted& each) {
        return Item{.identity = each.identity,
                    .presence = Presence::kPresent,
                    .event = each.line.event,
                    .is_listed = true};
    });
}

/// Returns an output for each input below the offset at which its group started. The scenario says
/// that such an input has been delivered already, so another output is a repetition.
std::vector<Item> Traffic::assumed_outputs(const DeliveryRule& delivery) const {
    std::vector<Item> items;
    if (setup.start_offsets.empty()) return items;
    for (const Item& input : records_of({delivery.from}, delivery)) {
        const auto is_past = [&](const auto& group) {
            const auto start = group.second.find(book.partition_name(input.partition));
            return (delivery.group.empty() || delivery.group == group.first) &&
                   start != group.second.end() && input.offset < start->second;
        };
        if (input.presence <= Presence::kUnknown &&
            std::ranges::any_of(setup.start_offsets, is_past))
            items.push_back({.identity = input.identity,
                             .presence = Presence::kPresent,
                             .event = input.event,
                             .is_assumed = true});
    }
    return items;
}

std::vector<Item> Traffic::records_of(const std::vector<std::string>& topics,
                                      const DeliveryRule& delivery) const {
    const state::Sends& sends = book.sends();
    std::vector<Item> items;
    for (std::uint32_t producer = 0; producer < sends.producers(); ++producer) {
        for (state::SendRef ref{producer, 0}; ref.number < sends.of(producer).size();
             ++ref.number) {
            const state::Send send = sends.at(ref);
            if (!send.invoked_at_all() || !std::ranges::count(topics, book.word(send.topic)))
                continue;
            if (delivery.ignores_deletes &&
                setup.deletions.contains(
                    fmt::format("{}/{}", sends.producer_name(producer), ref.number)))
                continue;
            const std::uint32_t identity =
                history.identity_of(sends.producer_name(producer), ref.number);
            const bool is_identified = delivery.group.empty() && identity != state::kNoNumber;
            Item item{is_identified ? std::int64_t{identity} : Item::kNoIdentity,
                      Presence::kUnwritten, send.invoked, ref};
            book.record_index().for_each_location(ref, [&](const state::RecordLocation& at) {
                item.presence = presence_of(at);
                item.partition = at.partition;
                item.written = at.written;
                item.offset = at.offset;
                // The application's report names a topic only by its name. If a topic was deleted
                // and created again, use the newest partition with that name for the records of
                // both topics.
                const std::uint32_t latest = book.find_partition(book.partition_name(at.partition));
                if (!delivery.group.empty()) item.identity = identity_of_place(latest, at.offset);
                items.push_back(item);
            });
            if (item.presence == Presence::kUnwritten) items.push_back(item);
        }
    }
    return items;
}

Presence Traffic::presence_of(const state::RecordLocation& location) const {
    if (!location.survives && !location.deleted) return Presence::kCut;
    const state::TransactionFate fate = book.fate_of(location);
    const bool was_read = location.final_read != state::kNoEvent;
    if (fate == state::TransactionFate::kAborted) return Presence::kAborted;
    if (fate == state::TransactionFate::kOpen) {
        // The transaction has no marker, but it may still have committed. The marker can be missing
        // because no coordinator is available, or because records were deleted. So treat the record
        // as aborted only if the cluster recovered and the final read reached the record.
        return was_read && !run.healing().has_failed() ? Presence::kAborted : Presence::kUnknown;
    }
    if (was_read) return Presence::kPresent;
    return location.deleted ? Presence::kDeleted : Presence::kUnknown;
}

// --- Consumers and groups.

std::vector<Fetch> Traffic::fetches_of(const Item& input) const {
    std::vector<Fetch> fetches;
    if (input.partition == state::kNoNumber) return fetches;
    for (const state::ReadSpan* span : spans_[input.partition]) {
        // Binary search works because the offsets in a real consumer's read span increase. Each
        // jump of the position starts a new span.
        std::size_t low = 0;
        for (std::size_t high = span->deliveries.size() - 1; low < high;) {
            const std::size_t middle = (low + high) / 2;
            if (span->deliveries[middle].offset < input.offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        const state::Delivery found = span->deliveries[low];
        if (found.offset == input.offset) fetches.push_back({found.event, found.send});
    }
    sim::stable_sort(fetches, {}, &Fetch::event);
    return fetches;
}

std::vector<std::uint32_t> Traffic::groups_of(const DeliveryRule& delivery) const {
    std::set<std::uint32_t> groups;
    book.commits().for_each([&](std::uint32_t group, std::uint32_t partition,
                                const state::Commits::OfPartition& commits) {
        const std::string& name = book.group_name(group);
        const bool is_its = delivery.group.empty() ? !setup.simulated_groups.contains(name)
                                                   : name == delivery.group;
        const bool is_input = topic_of(book.partition_name(partition)) == delivery.from;
        if (is_its && is_input && !commits.written.empty()) groups.insert(group);
    });
    return {groups.begin(), groups.end()};
}

bool Traffic::is_committed(const Item& input, const std::vector<std::uint32_t>& groups) const {
    const auto has_passed = [&](std::uint32_t group) {
        const state::CommittedOffset* last =
            book.commits().find(group, input.partition).in_force_at(sim::EventId(UINT64_MAX));
        return last && last->offset > input.offset && last->written > input.event &&
               last->removed == state::kNoEvent;
    };
    return !groups.empty() && std::ranges::all_of(groups, has_passed);
}

sim::EventId Traffic::first_commit_past(const Item& input,
                                        const std::vector<std::uint32_t>& groups) const {
    if (groups.empty() || input.partition == state::kNoNumber) return state::kNoEvent;
    for (const auto& each : book.commits().find(groups.front(), input.partition).written) {
        if (each.offset > input.offset && each.written > input.event) return each.written;
    }
    return state::kNoEvent;
}

const Breach* Traffic::breach_of(const Item& output) const {
    if (!output.send.known()) return nullptr;
    const state::Send send = book.sends().at(output.send);
    const auto found = std::ranges::find_if(breaches, [&](const Breach& each) {
        return (each.batch != state::kNoNumber && each.batch == send.batch) ||
               (each.transaction != state::kNoNumber && each.transaction == send.transaction);
    });
    return found == breaches.end() ? nullptr : &*found;
}

// --- Names.

std::vector<std::string> Traffic::topics_read() const {
    std::vector<std::pair<sim::EventId, std::string>> uses;
    for (const auto& spans : spans_) {
        if (spans.empty()) continue;
        uses.emplace_back(spans.front()->deliveries[0].event,
                          topic_of(book.partition_name(spans.front()->partition)));
    }
    return by_first_use(std::move(uses));
}

std::vector<std::string> Traffic::topics_written() const {
    std::set<std::uint32_t> real;
    for (const ProducerSetup& each : run.setup().producers) {
        if (each.is_real) real.insert(book.sends().find_producer(each.name));
    }
    std::set<std::uint32_t> partitions;
    std::vector<std::pair<sim::EventId, std::string>> uses;
    for (const state::SentBatch& batch : book.sends().batches()) {
        if (real.contains(batch.producer) && partitions.insert(batch.partition).second)
            uses.emplace_back(batch.first_sent, topic_of(book.partition_name(batch.partition)));
    }
    return by_first_use(std::move(uses));
}

std::optional<DeliveryRule> Traffic::apparent_pipeline() const {
    struct Use {
        sim::EventId first;
        std::size_t records = 0;
    };
    using Uses = std::map<std::string, Use>;
    const auto add = [](Uses& uses, std::string_view topic, sim::EventId event,
                        std::size_t records) {
        Use& use = uses.try_emplace(std::string(topic), Use{event}).first->second;
        use = {std::min(use.first, event), use.records + records};
    };
    Uses reads;
    for (const auto& spans : spans_) {
        for (const state::ReadSpan* span : spans)
            add(reads, topic_of(book.partition_name(span->partition)), span->deliveries[0].event,
                span->deliveries.size());
    }
    Uses writes;
    for (std::uint32_t producer = 0; producer < book.sends().producers(); ++producer) {
        for (state::SendRef ref{producer, 0}; ref.number < book.sends().of(producer).size();
             ++ref.number) {
            const state::Send send = book.sends().at(ref);
            if (send.invoked_at_all()) add(writes, book.word(send.topic), send.invoked, 1);
        }
    }
    // Among the many topics of a test suite, two have similar numbers of records by chance.
    const auto inputs =
        std::ranges::count_if(reads, [&](auto& each) { return !is_framework_topic(each.first); });
    if (inputs != 1) return std::nullopt;
    for (const std::string& to : topics_written()) {
        if (is_framework_topic(to) || reads.contains(to) || !writes.contains(to)) continue;
        const Use& out = writes.at(to);
        for (const auto& [from, in] : reads) {
            const bool is_similar = out.records * 2 >= in.records && in.records * 2 >= out.records;
            if (!is_framework_topic(from) && in.first < out.first && is_similar)
                return DeliveryRule{.from = from, .to = to};
        }
    }
    return std::nullopt;
}

std::optional<std::string> Traffic::topic_with_postponed_work(const DeliveryRule& delivery) const {
    const std::vector<std::string> read = topics_read();
    for (const std::string& topic : topics_written()) {
        if (is_framework_topic(topic) || topic == delivery.from || !sim::contains(read, topic))
            continue;
        const std::vector<std::uint32_t> groups = groups_of({topic, ""});
        for (const Item& each : records_in(topic)) {
            if (each.presence == Presence::kPresent && !is_committed(each, groups)) return topic;
        }
    }
    return std::nullopt;
}

std::optional<Item> Traffic::forwarded_as(const Item& input, const DeliveryRule& delivery) const {
    const auto readers_of = [&](const Item& record) {
        return history.protocol.readers_of(book.partition_name(record.partition));
    };
    for (const std::string& topic : topics_read()) {
        if (topic == delivery.from || sim::contains(delivery.topics(), topic)) continue;
        const std::vector<Item> records = records_in(topic);
        for (const Item& each : with_identity(records, input.identity)) {
            if (each.presence != Presence::kPresent || each.event < fetches_of(input).front().event)
                continue;
            const ProducerSetup* producer = producer_of(each);
            if (producer && producer->is_real && readers_of(each) != readers_of(input)) return each;
        }
    }
    return std::nullopt;
}

const ProducerSetup* Traffic::producer_of(const Item& item) const {
    if (!item.send.known()) return nullptr;
    return run.setup().producer(book.sends().producer_name(item.send.producer));
}

std::string Traffic::name_of(const Item& item) const {
    if (item.is_listed) return "a line of the command";
    if (item.is_assumed) return "an offset from before the start";
    if (item.partition != state::kNoNumber)
        return fmt::format("{}@{}", book.partition_name(item.partition), item.offset);
    return item.send.known() ? book.name_of(item.send) : "a partition that never existed";
}

}  // namespace assize::checkers::app
