#include <fmt/format.h>

#include <algorithm>

#include "checkers/explain/impact/client_outages.h"
#include "checkers/explain/impact/impact_collector.h"

namespace assize::checkers {

namespace {

LimitVerdict of_failed_sends(const ServiceLimit& limit, const state::Ledger& ledger) {
    std::int64_t sent = 0, failed = 0;
    for (std::uint32_t producer = 0; producer < ledger.sends().producers(); ++producer) {
        for (const state::Send& send : ledger.sends().of(producer)) {
            if (!send.invoked_at_all() || (!send.has_ended && ledger.is_provisional())) continue;
            sent += 1;
            failed += send.ok() ? 0 : 1;
        }
    }
    if (sent == 0) return {limit, std::nullopt, "no record was sent"};
    // The share is rounded up, so that one failure exceeds a limit of 0%.
    const bool is_share = limit.unit == ServiceLimit::Unit::kPartsPerMillion;
    return {limit, is_share ? (failed * 1'000'000 + sent - 1) / sent : failed,
            fmt::format("{} of {} sends were not acknowledged", failed, sent)};
}

LimitVerdict of_outage(const ServiceLimit& limit, const OutageEvidence& evidence) {
    const bool is_of_writes = limit.measure == Measure::kWriteOutage;
    const auto longest = (is_of_writes ? longest_write_outage : longest_read_outage)(
        evidence, find_outage_times(evidence), Waits::kAll);
    if (!longest) {
        return {limit, std::nullopt,
                is_of_writes ? "no record was sent" : "no consumer had a record to read"};
    }
    return {limit, longest->length().nanoseconds(),
            fmt::format("{} {} {}{}{}", longest->client,
                        is_of_writes ? "could not write to" : "received nothing from",
                        longest->partition, longest->cause.empty() ? "" : ": ", longest->cause)};
}

LimitVerdict of_latency(const ServiceLimit& limit, const DurationCounts& times,
                        std::string_view done) {
    if (times.empty()) return {limit, std::nullopt, fmt::format("no record was {}", done)};
    const LatencySummary all = times.summarize(FaultPeriod::kDuring);
    return {limit, all.p99.nanoseconds(),
            fmt::format("this is the 99th percentile of {} records that were {}", all.sends, done)};
}

LimitVerdict of_rebalances(const ServiceLimit& limit, const OutageEvidence& evidence) {
    if (!evidence.run.setup().sees_nodes)
        return {limit, std::nullopt, "rebalances can be counted only in a simulated cluster"};
    const auto counts = evidence.outages.rebalances();
    const auto most = std::ranges::max_element(counts, {}, [](auto& each) { return each.second; });
    if (most == counts.end()) return {limit, std::nullopt, "no consumer joined a group"};
    return {limit, most->second, fmt::format("group {} had the most rebalances", most->first)};
}

/// Returns the longest time in which a real producer got no acknowledgement from one of its
/// partitions, counted from a moment at which a fault was active. A real producer that cannot write
/// often sends no request, so it may have been waiting during all this time.
ClientOutage longest_silence(const OutageEvidence& evidence) {
    const RunState& run = evidence.run;
    const state::Sends& sends = run.ledger().sends();
    const sim::Instant end = run.healing().began ? run.healing().began_at : run.now();
    ClientOutage longest;
    for (std::uint32_t producer = 0; producer < sends.producers(); ++producer) {
        const ProducerSetup* setup = run.setup().producer(sends.producer_name(producer));
        if (!setup || !setup->is_real) continue;
        std::map<std::string, sim::Instant> acknowledged;  // The last time, by partition.
        const auto end_silence = [&](const std::string& partition, sim::Instant to) {
            sim::Instant& last =
                acknowledged.try_emplace(partition, sim::Instant::origin()).first->second;
            const sim::Instant from = evidence.faults.first_active({last, to});
            if (from < to && to - from > longest.length())
                longest = {{from, to}, setup->name, "", partition, ""};
            last = std::max(last, to);
        };
        for (const state::Send& send : sends.of(producer)) {
            if (send.ok() && send.partition != state::kNoNumber)
                end_silence(run.ledger().partition_name(send.partition),
                            evidence.times.of(send.ended));
        }
        for (const auto& [partition, last] : acknowledged) end_silence(partition, end);
    }
    return longest;
}

/// Returns `measured`, unless a wait that the cluster could not see may have exceeded the limit.
LimitVerdict unless_silent(const LimitVerdict& measured, const OutageEvidence& evidence) {
    if (!measured.is_met()) return measured;
    const ClientOutage silence = longest_silence(evidence);
    if (silence.length().nanoseconds() <= measured.limit.most) return measured;
    return {
        measured.limit, std::nullopt,
        fmt::format(
            "after a fault, {} wrote nothing to {} for {} ms, and the cluster cannot see whether "
            "it had records to send",
            silence.client, silence.partition, sim::whole_ms(silence.length()))};
}

}  // namespace

std::vector<LimitVerdict> ImpactCollector::check_limits(const RunState& run) const {
    const OutageEvidence evidence{run, times_, faults_, outages_};
    const auto check = [&](const ServiceLimit& limit) {
        switch (limit.measure) {
            case Measure::kFailedSends: return of_failed_sends(limit, run.ledger());
            case Measure::kWriteOutage: return unless_silent(of_outage(limit, evidence), evidence);
            case Measure::kReadOutage: return of_outage(limit, evidence);
            case Measure::kSendLatency:
                return unless_silent(
                    of_latency(limit, latencies_.acknowledged().all(), "acknowledged"), evidence);
            case Measure::kEndToEnd:
                return unless_silent(of_latency(limit, flow_.end_to_end().all(), "processed"),
                                     evidence);
            case Measure::kRebalances: break;
        }
        return of_rebalances(limit, evidence);
    };
    std::vector<LimitVerdict> verdicts;
    for (const ServiceLimit& each : run.setup().limits) verdicts.push_back(check(each));
    return verdicts;
}

}  // namespace assize::checkers
