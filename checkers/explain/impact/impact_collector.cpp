#include "checkers/explain/impact/impact_collector.h"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <iterator>
#include <set>
#include <utility>

#include "checkers/core/checker_assert.h"
#include "checkers/core/witness.h"
#include "checkers/explain/impact/impact_totals.h"
#include "checkers/properties/delivery/missing_batches.h"
#include "checkers/properties/unchecked_records.h"
#include "sim/stable_sort.h"

namespace assize::checkers {

namespace {

using state::Ledger;
using state::Send;

/// Fills in the numbers of sent, acknowledged, unanswered, lost and repeated records.
/// Requires: `run_impact.failed` is already filled in.
void count_sends(RunImpact& run_impact, const RunState& run, const RunTimes& times) {
    const Ledger& ledger = run.ledger();
    std::int64_t failed = 0;
    for (const FailedSends& each : run_impact.failed) failed += each.records;
    for (std::uint32_t producer = 0; producer < ledger.sends().producers(); ++producer) {
        const auto& sends = ledger.sends().of(producer);
        for (std::uint32_t number = 0; number < sends.size(); ++number) {
            const Send& send = sends[number];
            if (!send.invoked_at_all()) {
                // The trace has no start for this send, so the send does not count as sent. It must
                // then not count as failed either.
                failed -= send.has_ended && !send.ok() ? 1 : 0;
                continue;
            }
            run_impact.sent += 1;
            run_impact.acknowledged += send.ok() ? 1 : 0;
            run_impact.unanswered += send.has_ended ? 0 : 1;
            const auto add = [&](Impact impact) {
                const bool is_whole =
                    impact == Impact::kFailedSends || send.partition == state::kNoNumber;
                add_harm(
                    run_impact.harms,
                    {impact,
                     is_whole ? ledger.word(send.topic) : ledger.partition_name(send.partition),
                     ledger.sends().producer_name(producer)},
                    times.of(send.invoked));
            };
            if (send.has_ended && !send.ok()) add(Impact::kFailedSends);
            if (ledger.record_index().is_lost({producer, number}) &&
                !may_have_unseen_tombstone({producer, number}, run) &&
                !may_survive_unread({producer, number}, run)) {
                run_impact.lost += 1;
                add(Impact::kLost);
            }
            if (ledger.record_index().is_duplicated({producer, number})) {
                run_impact.repeated += 1;
                add(Impact::kRepeated);
            }
        }
    }
    CHECKER_ASSERT(run_impact.sent == run_impact.acknowledged + failed + run_impact.unanswered,
                   "each send is acknowledged, has failed, or has no answer");
}

std::optional<SplitKeys> find_split_keys(const Ledger& ledger) {
    std::vector<std::uint32_t> first;                          // The first partition of each key.
    std::set<std::pair<std::uint32_t, std::uint32_t>> others;  // Pairs of key and partition.
    for (std::uint32_t producer = 0; producer < ledger.sends().producers(); ++producer) {
        for (const Send& send : ledger.sends().of(producer)) {
            if (!send.ok() || send.key == state::kNoNumber || send.partition == state::kNoNumber)
                continue;
            if (first.size() <= send.key) first.resize(send.key + 1, state::kNoNumber);
            if (first[send.key] == state::kNoNumber) first[send.key] = send.partition;
            if (first[send.key] != send.partition) others.emplace(send.key, send.partition);
        }
    }
    SplitKeys found;
    for (auto each = others.begin(); each != others.end();) {
        const std::uint32_t key = each->first;
        std::set<std::string_view> names{ledger.partition_name(first[key])};
        for (; each != others.end() && each->first == key; ++each)
            names.insert(ledger.partition_name(each->second));
        const auto pair = std::ranges::adjacent_find(names, {}, topic_of);
        if (pair == names.end() || ++found.keys > 1) continue;
        found.example = ledger.word(key);
        found.partitions = {std::string(*pair), std::string(*std::next(pair))};
    }
    return found.keys > 0 ? std::optional(found) : std::nullopt;
}

template <class Setup>
std::vector<std::string> find_restart_loops(const std::vector<Setup>& all, const RunState& run) {
    std::vector<std::string> names;
    for (const Setup& each : all) {
        if (run.is_in_restart_loop(each.name)) names.push_back(each.name);
    }
    return names;
}

std::map<std::string, std::string> find_stopped_clients(const RunState& run,
                                                        const RunTimes& times) {
    const state::Sends& sends = run.ledger().sends();
    std::map<std::string, std::string> stopped;
    for (const auto& [name, fatal] : times.fatal_errors()) {
        // A worker of a pipeline starts again, and may then have no partition.
        if (run.setup().consumer(name)) continue;
        // All producers stop at healing, so they need some time before that to show a restart.
        if (times.of(fatal.event) + kNoticedWait * 2 > run.healing().began_at) continue;
        const std::uint32_t producer = sends.find_producer(name);
        const auto is_later = [&event = fatal.event](const Send& each) {
            return each.ok() && each.invoked > event;
        };
        if (producer == state::kNoNumber || std::ranges::none_of(sends.of(producer), is_later))
            stopped[name] = fatal.error;
    }
    return stopped;
}

}  // namespace

std::vector<FailedSends> failed_sends_in(const std::vector<ErrorSummary>& errors) {
    std::map<std::string, FailedSends> by_error;
    for (const ErrorSummary& each : errors) {
        if (each.request != "send" || each.outcome == "ok") continue;
        FailedSends& failed = by_error[each.error];
        failed.error = each.error;
        failed.records += each.applied + each.not_applied + each.undecided;
        failed.in_log += each.applied;
    }
    std::vector<FailedSends> all;
    for (auto& [error, failed] : by_error) all.push_back(std::move(failed));
    sim::stable_sort(all, std::greater(), &FailedSends::records);
    return all;
}

void ImpactCollector::on_event(const Events& event) {
    faults_.on_event(event);
    latencies_.on_event(event);
    flow_.on_event(event);
    times_.on_event(event);
    // Return early for the most frequent events. The collectors below do not need them, and would
    // waste time comparing event names.
    if (event.as<model::SendInvoked>() || event.as<model::SendEnded>() ||
        event.as<model::RecordDelivered>() || event.as<model::RecordProcessed>())
        return;
    outages_.on_event(event);
    throttling_.on_event(event);
    client_errors_.on_event(event);
}

RunImpact ImpactCollector::add_up(const Verdict& verdict, const RunState& run) const {
    RunImpact run_impact;
    run_impact.failed = failed_sends_in(verdict.errors);
    count_sends(run_impact, run, times_);
    run_impact.split_keys = find_split_keys(ledger_);
    run_impact.outages = outages_.summarize();
    run_impact.elections = outages_.elections();
    const OutageEvidence evidence = this->evidence(run);
    run_impact.latency = latencies_.acknowledged().summarize();
    run_impact.end_to_end = flow_.end_to_end().summarize();
    run_impact.rebalances = outages_.rebalances();
    run_impact.throughput = flow_.throughput();
    run_impact.throttled = throttling_.summarize();
    run_impact.deleted_unread = find_deleted_unread(ledger_);
    count_by_verdict(run_impact, verdict);
    run_impact.impacts = impacts_of(run_impact, verdict);
    run_impact.client_errors = client_errors_.summarize(evidence);
    std::ranges::move(find_rejections(evidence, run_impact),
                      std::back_inserter(run_impact.impacts));
    if (auto rejected = find_rejected_producers(run)) {
        run_impact.impacts.push_back(std::move(*rejected));
    }
    if (auto unstable = instability(run.setup())) {
        run_impact.impacts.push_back(std::move(*unstable));
    }
    run_impact.obstacles = run.obstacles().all(run.now());
    run_impact.restarting_nodes = find_restart_loops(run.setup().nodes, run);
    run_impact.restarting_consumers = find_restart_loops(run.setup().consumers, run);
    run_impact.stopped_clients = find_stopped_clients(run, times_);
    run_impact.rejections = run.access_rejections().all();
    std::ranges::move(find_access_impacts(verdict, run), std::back_inserter(run_impact.impacts));
    sort_worst_first(run_impact.impacts);
    return run_impact;
}

/// Returns the impact of the elections before the first fault, or std::nullopt if there were none.
/// Such an election means that the controller wrongly considered a broker dead.
std::optional<ImpactTotal> ImpactCollector::instability(const RunConfig& setup) const {
    const std::int64_t elections = outages_.elections_without_fault();
    if (elections == 0) return std::nullopt;
    const ClusterSetup& cluster = setup.cluster;
    return ImpactTotal{
        .impact = Impact::kUnstable,
        .records = elections,
        .of = outages_.elections(),
        .what = "elections without any fault",
        .sentence = fmt::format("the controller fenced running brokers, with "
                                "broker.heartbeat.interval.ms={} and broker.session.timeout.ms={}",
                                sim::whole_ms(cluster.heartbeat_interval),
                                sim::whole_ms(cluster.session_timeout))};
}

void Throttling::on_event(const Events& event) {
    const auto* charge = event.as<model::QuotaCharged>();
    if (!charge || charge->throttle == sim::Duration::zero()) return;
    const ThrottledClient first{.user = std::string(charge->user),
                                .client_id = std::string(charge->client_id),
                                .quota = fmt::format("{}={}", charge->key, charge->quota)};
    auto& [sums, until] =
        clients_.try_emplace({first.user, first.client_id, first.quota}, Client{first})
            .first->second;
    const sim::Instant end = std::max(until, event.at + charge->throttle);
    sums.requests += 1;
    sums.total += end - std::max(until, event.at);
    sums.longest = std::max(sums.longest, charge->throttle);
    until = end;
}

std::vector<ThrottledClient> Throttling::summarize() const {
    std::vector<ThrottledClient> all;
    for (const auto& [key, client] : clients_) all.push_back(client.sums);
    sim::stable_sort(all, std::greater(), &ThrottledClient::total);
    return all;
}

}  // namespace assize::checkers
