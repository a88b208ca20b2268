#include "checkers/explain/impact/latencies.h"

#include <algorithm>
#include <bit>
#include <cstddef>

#include "checkers/core/checker_assert.h"
#include "checkers/core/send_value.h"
#include "checkers/core/witness.h"

namespace assize::checkers {

namespace {

constexpr std::int64_t kMaxExactDurations = 4'096;
constexpr std::uint64_t kBucketsPerDoubling = 128;

std::size_t bucket_of_duration(sim::Duration duration) {
    const auto ns = static_cast<std::uint64_t>(duration.nanoseconds());
    const auto dropped = static_cast<std::uint64_t>(std::bit_width(ns / (2 * kBucketsPerDoubling)));
    return dropped * kBucketsPerDoubling + (ns >> dropped);
}

sim::Duration middle_of_bucket(std::size_t bucket) {
    const std::uint64_t dropped = std::max<std::uint64_t>(bucket / kBucketsPerDoubling, 1) - 1;
    const std::uint64_t kept = bucket - dropped * kBucketsPerDoubling;
    return sim::Duration::nanoseconds(static_cast<std::int64_t>(((2 * kept + 1) << dropped) / 2));
}

constexpr std::size_t kMaxSampledSends = 65'536;

}  // namespace

void DurationCounts::add(sim::Duration duration, std::int64_t times) {
    CHECKER_ASSERT(duration >= sim::Duration::zero() && times >= 0, "no latency is negative");
    count_ += times;
    worst_ = std::max(worst_, duration);
    if (count_ <= kMaxExactDurations) {
        exact_.insert(exact_.end(), static_cast<std::size_t>(times), duration);
        return;
    }
    for (const sim::Duration each : std::exchange(exact_, {})) count(each, 1);
    count(duration, times);
}

void DurationCounts::add(const DurationCounts& other) {
    for (const auto& [duration, times] : other.counts()) add(duration, times);
    worst_ = std::max(worst_, other.worst_);
}

void DurationCounts::count(sim::Duration duration, std::int64_t times) {
    const std::size_t bucket = bucket_of_duration(duration);
    if (bucket >= buckets_.size()) buckets_.resize(bucket + 1);
    buckets_[bucket] += times;
}

std::vector<std::pair<sim::Duration, std::int64_t>> DurationCounts::counts() const {
    std::vector<std::pair<sim::Duration, std::int64_t>> all;
    for (const sim::Duration each : exact_) all.emplace_back(each, 1);
    std::ranges::sort(all);
    for (std::size_t i = 0; i < buckets_.size(); ++i) {
        if (buckets_[i] > 0) all.emplace_back(std::min(middle_of_bucket(i), worst_), buckets_[i]);
    }
    return all;
}

LatencySummary DurationCounts::summarize(FaultPeriod period) const {
    CHECKER_ASSERT(count_ > 0, "percentiles need a latency");
    LatencySummary summary{.period = period, .sends = count_, .worst = worst_};
    std::int64_t smaller = 0;
    for (const auto& [duration, times] : counts()) {
        if (smaller * 100 < count_ * 50) summary.median = duration;
        if (smaller * 100 < count_ * 99) summary.p99 = duration;
        smaller += times;
    }
    CHECKER_ASSERT(smaller == count_, "each latency is counted once");
    CHECKER_ASSERT(summary.median <= summary.p99 && summary.p99 <= summary.worst,
                   "percentiles are in order");
    return summary;
}

/// Some sends may have been counted as "after the faults". Another fault event shows that the
/// faults were not over, so these sends move to "during the faults".
void PeriodLatencies::on_fault() {
    of(FaultPeriod::kDuring).add(std::exchange(of(FaultPeriod::kAfter), {}));
}

void PeriodLatencies::add(sim::Instant sent, sim::Instant ended, std::int64_t sends) {
    of(faults_.period_of(sent)).add(ended - sent, sends);
}

std::vector<LatencySummary> PeriodLatencies::summarize() const {
    std::vector<LatencySummary> summaries;
    for (std::size_t i = 0; i < periods_.size(); ++i) {
        if (periods_[i].empty()) continue;
        summaries.push_back(periods_[i].summarize(static_cast<FaultPeriod>(i)));
    }
    return summaries;
}

DurationCounts PeriodLatencies::all() const {
    DurationCounts all;
    for (const DurationCounts& each : periods_) all.add(each);
    return all;
}

std::deque<sim::Instant>::iterator Latencies::OpenSends::of(std::int64_t send, std::int64_t count) {
    for (; !times.empty() && times.front() == sim::Instant::never(); ++first) times.pop_front();
    if (times.empty()) first = send;
    for (; send < first; --first) times.push_front(sim::Instant::never());
    const auto size = static_cast<std::size_t>(send + count - first);
    if (times.size() < size) times.resize(size, sim::Instant::never());
    return times.begin() + (send - first);
}

void Latencies::on_event(const Events& event) {
    if (event.as<model::FaultBegan>() || event.as<model::FaultEnded>()) acknowledged_.on_fault();
    if (!event.emitter) return;
    if (const auto* invoked = event.as<model::SendInvoked>()) {
        const auto times = open_[event.emitter->process].of(invoked->send, event.count);
        std::fill(times, times + event.count,
                  acknowledged_.faults().start_of_send(event.at, invoked->buffered_ms));
    } else if (const auto* ended = event.as<model::SendEnded>()) {
        auto next = open_[event.emitter->process].of(ended->send, event.count);
        for (const auto end = next + event.count; next != end;) {
            const sim::Instant sent = *next;
            std::int64_t sends = 0;
            for (; next != end && *next == sent; ++sends) *next++ = sim::Instant::never();
            if (sent <= event.at && ended->outcome == model::SendOutcome::kOk)
                acknowledged_.add(sent, event.at, sends);
        }
    }
}

void Flow::Sample::add(std::uint64_t first, std::uint64_t last, sim::Instant at) {
    for (; last / step >= kMaxSampledSends; step *= 2) {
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
        sim::entry_named(samples_, send->producer)
            .add(send->number, last,
                 end_to_end_.faults().start_of_send(event.at, invoked->buffered_ms));
    } else if (const auto* ended = event.as<model::SendEnded>()) {
        if (ended->outcome != model::SendOutcome::kOk) return;
        acknowledged_ = {acknowledged_.records + event.count, event.at};
        if (!ended->offset) return;
        std::int64_t& end = sim::entry_named(ends_, ended->partition);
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

template <class Payload>
void Flow::on_read(Reader* reader, const Payload& event, sim::Instant at) {
    if (!reader) return;
    std::int64_t& next = sim::entry_named(reader->next, event.partition);
    if (event.offset < next) return;
    next = event.offset + 1;
    reader->progress = {reader->progress.records + 1, at};

    const auto send = parse_send_value(event.value);
    const auto found = send ? samples_.find(send->producer) : samples_.end();
    if (found == samples_.end()) return;
    const std::uint64_t number = send->number;
    const Sample& sample = found->second;
    if ((number & (sample.step - 1)) != 0 || number / sample.step >= sample.times.size()) return;
    const sim::Instant sent = sample.times[number / sample.step];
    if (sent <= at) end_to_end_.add(sent, at, static_cast<std::int64_t>(sample.step));
}

std::int64_t Flow::largest_lag() {
    // If a reader has received no records from one of its partitions, set its position to 0, so
    // that the partition counts towards the lag.
    for (const ConsumerSetup& consumer : setup_.consumers) {
        if (setup_.has_real_clients || !consumer.from_earliest || consumer.name == kCommittedReader)
            continue;
        Reader& reader = reader_of(consumer);
        for (const auto& [partition, end] : ends_) {
            if (sim::contains(consumer.topics, topic_of(partition)))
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
