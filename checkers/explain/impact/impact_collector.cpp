#include "checkers/explain/impact/impact_collector.h"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <iterator>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "checkers/explain/impact/deletions.h"
#include "checkers/explain/impact/impacts.h"
#include "checkers/explain/impact/refusals.h"

namespace assize::checkers {

namespace {

using ledger::Ledger;
using ledger::Send;

void count_sends(RunImpact& account, const Ledger& ledger) {
    for (std::uint32_t producer = 0; producer < ledger.sends().producers(); ++producer) {
        const auto& sends = ledger.sends().of(producer);
        for (std::uint32_t number = 0; number < sends.size(); ++number) {
            const Send& send = sends[number];
            if (!send.invoked_at_all()) continue;
            account.sent += 1;
            account.acknowledged += send.ok() ? 1 : 0;
            account.unanswered += send.outcome ? 0 : 1;
            account.lost += ledger.account().is_lost({producer, number}) ? 1 : 0;
            account.repeated += ledger.account().is_duplicated({producer, number}) ? 1 : 0;
        }
    }
}

std::vector<FailedSends> failed_sends(const std::vector<ErrorAccount>& errors) {
    std::map<std::string, FailedSends> by_error;
    for (const ErrorAccount& each : errors) {
        if (each.request != "send" || each.outcome == "ok") continue;
        FailedSends& failed = by_error[each.error];
        failed.error = each.error;
        failed.records += each.applied + each.not_applied + each.undecided;
        failed.in_log += each.applied;
    }
    std::vector<FailedSends> all;
    for (auto& [error, failed] : by_error) all.push_back(std::move(failed));
    std::ranges::stable_sort(all, std::greater(), &FailedSends::records);
    return all;
}

}  // namespace

void ImpactCollector::on_event(const Events& event) {
    faults_.on_event(event);
    latencies_.on_event(event);
    outages_.on_event(event);
}

RunImpact ImpactCollector::add_up(const Verdict& verdict, const Contract& contract) const {
    RunImpact account;
    count_sends(account, ledger_);
    account.failed = failed_sends(verdict.errors);
    account.outages = outages_.account();
    account.elections = outages_.elections();
    account.latency = latencies_.account(faults_);
    account.deleted_unread = find_deleted_unread(ledger_);
    count_by_verdict(account, verdict);
    account.harms = harms_of(account, verdict);
    std::ranges::move(find_expired(groups_.parts(contract)), std::back_inserter(account.harms));
    std::ranges::move(find_refusals(ledger_, faults_, contract.setup(), account.sent),
                      std::back_inserter(account.harms));
    if (auto refused = find_refused_producers(contract)) {
        account.harms.push_back(std::move(*refused));
    }
    if (auto unstable = instability(contract.setup())) {
        account.harms.push_back(std::move(*unstable));
    }
    sort_worst_first(account.harms);
    return account;
}

/// Elections before the first fault come from brokers that the controller takes for dead.
std::optional<ImpactTotal> ImpactCollector::instability(const RunConfig& setup) const {
    const std::int64_t elections = outages_.elections_without_fault();
    if (elections == 0) return std::nullopt;
    const ClusterSetup& cluster = setup.cluster;
    return ImpactTotal{
        .harm = Harm::kUnstable,
        .records = elections,
        .of = outages_.elections(),
        .what = "elections without any fault",
        .property = {},
        .sentence = fmt::format(
            "controllers took running brokers for dead: broker.heartbeat.interval.ms={}, "
            "broker.session.timeout.ms={}",
            cluster.heartbeat_interval / sim::Duration::milliseconds(1),
            cluster.session_timeout / sim::Duration::milliseconds(1))};
}

}  // namespace assize::checkers
