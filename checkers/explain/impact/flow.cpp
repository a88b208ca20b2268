#include "checkers/explain/impact/flow.h"

#include <algorithm>
#include <cstddef>

#include "checkers/core/send_value.h"
#include "checkers/core/witness.h"

namespace assize::checkers {

namespace {

constexpr std::size_t kSampledSendsMost = 65'536;

/// Makes a string of the name only if it is new.
template <class Map>
typename Map::mapped_type& flow_entry(Map& map, std::string_view name) {
    const auto found = map.find(name);
    return found == map.end() ? map[std::string(name)] : found->second;
}

}  // namespace

void Flow::Sample::add(std::uint64_t first, std::uint64_t last, sim::Instant at) {
    for (; last / step >= kSampledSendsMost; step *= 2) {
        for (std::size_t i = 0; 2 * i < times.size(); ++i) times[i] = times[2 * i];
        times.resize((times.size() + 1) / 2, sim::Instant::never());
    }
    for (std::uint64_t i = (first + step - 1) / step; i * step <= last; ++i) {
        if (i >= times.size()) times.resize(i + 1, sim::Instant::never());
        times[i] = at;
    }
}

void Flow::on_event(const Events& event) {
    if (event.as<model::FaultBegan>() || event.as<model::FaultEnded>()) end_to_end_.on_fault();
    const auto* phase = event.as<model::PhaseBegan>();
    if (phase && phase->phase == model::Phase::kHealing) lag_ = largest_lag();
    if (!event.emitter) return;
    if (const auto* invoked = event.as<model::SendInvoked>()) {
        first_send_ = std::min(first_send_, event.at);
        const auto send = parse_send_value(invoked->value);
        if (!send) return;
        const auto last = static_cast<std::uint64_t>(send->number + event.count - 1);
        flow_entry(samples_, send->producer).add(send->number, last, event.at);
    } else if (const auto* ended = event.as<model::SendEnded>()) {
        if (ended->outcome != model::SendOutcome::kOk) return;
        acknowledged_ = {acknowledged_.records + event.count, event.at};
        if (!ended->offset) return;
        std::int64_t& end = flow_entry(ends_, ended->partition);
        end = std::max(end, *ended->offset + event.count);
    } else if (const auto* delivered = event.as<model::RecordDelivered>()) {
        const Client& client = client_of(event.emitter->process);
        if (!client.is_member) on_read(client.reader, *delivered, event.at);
    } else if (const auto* processed = event.as<model::RecordProcessed>()) {
        on_read(client_of(event.emitter->process).reader, *processed, event.at);
    } else if (const auto* transformed = event.as<model::RecordTransformed>()) {
        on_read(client_of(event.emitter->process).reader, *transformed, event.at);
    }
}

const Flow::Client& Flow::client_of(sim::ProcessId process) {
    const auto [found, is_new] = clients_.try_emplace(process, Client{nullptr, false});
    if (!is_new) return found->second;
    const std::string_view name = trace_.name(process);
    if (name == setup_.reader || name == kCommittedReader) return found->second;
    const ConsumerSetup* consumer = setup_.consumer(name);
    if (consumer && consumer->is_real) consumer = nullptr;
    return found->second = {.reader = consumer ? &reader_of(*consumer) : &readers_[""],
                            .is_member = consumer && consumer->membership};
}

Flow::Reader& Flow::reader_of(const ConsumerSetup& consumer) {
    return readers_[consumer.membership ? "group " + consumer.membership->group : consumer.name];
}

template <class Fact>
void Flow::on_read(Reader* reader, const Fact& fact, sim::Instant at) {
    if (!reader) return;
    std::int64_t& next = flow_entry(reader->next, fact.partition);
    if (fact.offset < next) return;
    next = fact.offset + 1;
    reader->progress = {reader->progress.records + 1, at};

    const auto send = parse_send_value(fact.value);
    const auto found = send ? samples_.find(send->producer) : samples_.end();
    if (found == samples_.end()) return;
    const std::uint64_t number = send->number;
    const Sample& sample = found->second;
    if ((number & (sample.step - 1)) != 0 || number / sample.step >= sample.times.size()) return;
    const sim::Instant sent = sample.times[number / sample.step];
    if (sent <= at) end_to_end_.add(sent, at, static_cast<std::int64_t>(sample.step));
}

std::int64_t Flow::largest_lag() {
    // A reader is also behind in the partitions of which it has got nothing.
    for (const ConsumerSetup& consumer : setup_.consumers) {
        if (setup_.has_real_clients || !consumer.from_earliest || consumer.name == kCommittedReader)
            continue;
        Reader& reader = reader_of(consumer);
        for (const auto& [partition, end] : ends_) {
            if (std::ranges::count(consumer.topics, topic_of(partition)) > 0)
                reader.next.try_emplace(partition, 0);
        }
    }
    std::int64_t largest = 0;
    for (const auto& [name, reader] : readers_) {
        std::int64_t lag = 0;
        for (const auto& [partition, next] : reader.next) {
            lag += std::max<std::int64_t>(ends_[partition] - next, 0);
        }
        largest = std::max(largest, lag);
    }
    return largest;
}

double Flow::per_second(const Progress& progress) const {
    if (progress.last <= first_send_) return 0;
    return 1e9 * static_cast<double>(progress.records) /
           static_cast<double>((progress.last - first_send_).nanoseconds());
}

Throughput Flow::throughput() const {
    Throughput all{.acknowledged_per_second = per_second(acknowledged_), .lag = lag_};
    for (const auto& [name, reader] : readers_) {
        const double rate = per_second(reader.progress);
        if (rate > 0 && (all.processed_per_second == 0 || rate < all.processed_per_second))
            all.processed_per_second = rate;
    }
    return all;
}

}  // namespace assize::checkers
