#include "checkers/explain/impact/latencies.h"

#include <algorithm>
#include <bit>
#include <cstddef>

#include "model/facts.h"

namespace assize::checkers {

namespace {

constexpr std::int64_t kExactDurationsMost = 4'096;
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

}  // namespace

void DurationCounts::add(sim::Duration duration, std::int64_t times) {
    count_ += times;
    worst_ = std::max(worst_, duration);
    if (count_ <= kExactDurationsMost) {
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
    LatencySummary summary{.period = period, .sends = count_, .worst = worst_};
    std::int64_t smaller = 0;
    for (const auto& [duration, times] : counts()) {
        if (smaller * 100 < count_ * 50) summary.median = duration;
        if (smaller * 100 < count_ * 99) summary.p99 = duration;
        smaller += times;
    }
    return summary;
}

/// The sends that seemed to come after all faults were between two of them.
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
        std::fill(times, times + event.count, event.at);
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

}  // namespace assize::checkers
