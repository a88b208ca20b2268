#include "checkers/explain/impact/client_errors.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <optional>

#include "checkers/core/witness.h"
#include "checkers/properties/refusals.h"
#include "sim/stable_sort.h"

namespace assize::checkers {

namespace {

/// Returns the start of the time of a stopwatch that includes an instant, if there is one.
std::optional<sim::Instant> running_since(const Outages::Stopwatch& watch, sim::Instant at) {
    if (watch.since && *watch.since <= at) return watch.since;
    const auto span = std::ranges::lower_bound(watch.ended, at, {}, &TimeSpan::to);
    return span != watch.ended.end() && span->from <= at ? std::optional(span->from) : std::nullopt;
}

/// Returns true if a send timed out after max.block.ms, within a millisecond.
bool was_blocked(const std::string& client, const state::Send& send,
                 const OutageEvidence& evidence) {
    if (evidence.run.ledger().word(send.error) != "REQUEST_TIMED_OUT") return false;
    const std::string limit =
        evidence.run.setup().value_of(KeyOwner::kProducer, client, "max.block.ms");
    const sim::Duration took = evidence.times.of(send.ended) - evidence.times.of(send.invoked);
    return !limit.empty() &&
           std::llabs(took / sim::Duration::milliseconds(1) - std::atoll(limit.c_str())) <= 1;
}

/// Returns true if the application had asked to abort the transaction of a send before it ended.
bool was_aborted(const state::Send& send, const state::Ledger& ledger) {
    if (send.transaction == state::kNoNumber) return false;
    const state::Transaction& transaction = ledger.transactions().all()[send.transaction];
    return transaction.asked == state::Transaction::End::kAbort &&
           transaction.end_began < send.ended;
}

/// Returns true if a producer was fenced after another one had started with its transactional id.
bool was_replaced(const ClientError& error, const OutageEvidence& evidence) {
    if (error.error != "PRODUCER_FENCED" && error.error != "INVALID_PRODUCER_EPOCH") return false;
    const ProducerSetup* own = evidence.run.setup().producer(error.client);
    if (!own || own->transactional_id.empty()) return false;
    return std::ranges::any_of(evidence.run.setup().producers, [&](const ProducerSetup& other) {
        const sim::Instant start = evidence.times.start_of(other.name);
        return other.transactional_id == own->transactional_id &&
               evidence.times.start_of(own->name) < start &&
               start <= evidence.times.of(error.first);
    });
}

}  // namespace

void ClientErrors::on_event(const Events& event) {
    if (!event.emitter) return;
    const std::string client(trace_.name(event.emitter->process));
    const auto add = [&](std::string_view call, std::string_view error,
                         std::string_view partition = {}) {
        if (error.empty()) return;
        if (call == "commit") failed_commits_[client].push_back(told_.size());
        told_.push_back({{.client = client,
                          .call = std::string(call),
                          .error = std::string(error),
                          .topic = std::string(partition.empty() ? partition : topic_of(partition)),
                          .first = event.id},
                         polled_too_late_.contains(client)});
    };
    if (const auto* call = event.as<model::CallFailed>()) {
        add(call->call, call->error, call->partition);
    } else if (const auto* began = event.as<model::OffsetCommitBegan>()) {
        if (began->trigger != model::CommitTrigger::kAuto)
            awaited_commits_.emplace(client, began->commit);
    } else if (const auto* commit = event.as<model::OffsetCommitEnded>()) {
        // A commit has a fact for each of its partitions, and counts once.
        if (awaited_commits_.erase({client, commit->commit}) > 0) add("commit", commit->error);
    } else if (const auto* failed = event.as<model::ProducerFailed>()) {
        // Without transactions, only sends report the state of a producer.
        if (!failed->transactional_id.empty()) add("transaction", failed->error);
    } else if (const auto* ended = event.as<model::TransactionEnded>()) {
        if (ended->outcome == model::TransactionOutcome::kUnknown) add("transaction", ended->error);
    } else if (const auto* retried = event.as<model::ProducerBatchRetried>()) {
        if (retried->error.starts_with("NOT_ENOUGH_REPLICAS"))
            rejections_[{client, std::string(topic_of(retried->partition))}].push_back(event.at);
    } else if (const auto* rebalance = event.as<model::ConsumerRebalanceBegan>()) {
        on_rebalance(client, *rebalance);
    } else if (event.as<model::ConsumerRebalanceEnded>()) {
        polled_too_late_.erase(client);
        failed_commits_.erase(client);
    } else if (const auto* invented = event.as<model::AnswerInvented>()) {
        invented_.try_emplace({invented->peer, std::string(invented->error)}, event.id);
    }
}

/// A member learns of its late poll() from a commit, before it begins to join again.
void ClientErrors::on_rebalance(const std::string& client,
                                const model::ConsumerRebalanceBegan& fact) {
    if (fact.reason != model::kPollTimeoutReason) return;
    polled_too_late_.insert(client);
    for (const std::size_t each : failed_commits_[client]) told_[each].has_polled_too_late = true;
}

/// If the producer had not chosen a partition, all partitions of the topic must be in one state.
Circumstance ClientErrors::circumstance_of_timeout(const std::string& client,
                                                   const state::Send& send,
                                                   const OutageEvidence& evidence) const {
    const state::Ledger& ledger = evidence.run.ledger();
    const std::string& topic = ledger.word(send.topic);
    const sim::Instant at = evidence.times.of(send.ended);
    const auto state_of = [&](const std::string& name) {
        const Outages::Partition* partition = evidence.outages.find(name);
        if (!partition) return Circumstance::kNone;
        if (running_since(partition->without_leader, at)) return Circumstance::kNoLeader;
        if (!unreachable_address(partition->state_at(at).leader, evidence.run.setup()).empty())
            return Circumstance::kUnreachable;
        if (send.acks >= 0) return Circumstance::kNone;
        if (running_since(partition->uncommitted, at)) return Circumstance::kStalledIsr;
        const auto since = running_since(partition->below_min_isr, at);
        const auto times = rejections_.find({client, topic});
        if (!since || times == rejections_.end()) return Circumstance::kNone;
        const auto first = std::ranges::lower_bound(times->second, *since);
        const bool was_rejected = first != times->second.end() && *first <= at;
        return was_rejected ? Circumstance::kBelowMinIsr : Circumstance::kNone;
    };
    if (send.partition != state::kNoNumber) return state_of(ledger.partition_name(send.partition));
    std::set<Circumstance> all;
    for (const std::string& each : evidence.run.setup().partitions_of(topic))
        all.insert(state_of(each));
    return all.size() == 1 ? *all.begin() : Circumstance::kNone;
}

std::vector<ClientError> ClientErrors::summarize(const OutageEvidence& evidence) const {
    const RunState& run = evidence.run;
    // By client, call, error, topic and cause.
    std::map<std::array<std::string, 5>, ClientError> by_cause;
    std::map<std::pair<std::array<std::string, 4>, Circumstance>, ClientError*> known;
    const auto count = [&](ClientError error, Circumstance circumstance) {
        if (was_replaced(error, evidence)) circumstance = Circumstance::kReplaced;
        const auto fault = invented_.find({run.processes().find(error.client).host, error.error});
        if (fault != invented_.end() && fault->second < error.first)
            circumstance = Circumstance::kInvented;
        ClientError*& same =
            known[{{error.client, error.call, error.error, error.topic}, circumstance}];
        if (!same) {
            add_cause(error, circumstance, run.setup());
            const std::array key{error.client, error.call, error.error, error.topic, error.cause};
            same = &by_cause.try_emplace(key, error).first->second;
        }
        same->times += 1;
    };
    for (const auto& [error, has_polled_too_late] : told_)
        count(error, has_polled_too_late ? Circumstance::kPolledTooLate : Circumstance::kNone);
    const state::Ledger& ledger = run.ledger();
    for (std::uint32_t producer = 0; producer < ledger.sends().producers(); ++producer) {
        const std::string& name = ledger.sends().producer_name(producer);
        for (const state::Send& send : ledger.sends().of(producer)) {
            if (send.ok() || send.error == state::kNoNumber) continue;
            const std::string &error = ledger.word(send.error), &topic = ledger.word(send.topic);
            if (error.empty() || error == "CLIENT_CRASHED") continue;  // Nobody was told.
            Circumstance circumstance = error == "REQUEST_TIMED_OUT"
                                            ? circumstance_of_timeout(name, send, evidence)
                                            : Circumstance::kNone;
            if (circumstance == Circumstance::kNone && send.batch == state::kNoNumber)
                circumstance = was_blocked(name, send, evidence) ? Circumstance::kBlocked
                                                                 : Circumstance::kNeverSent;
            if (error == "TRANSACTION_ABORTABLE" && was_aborted(send, ledger))
                circumstance = Circumstance::kAborted;
            count({.client = name,
                   .call = "send",
                   .error = error,
                   .topic = topic,
                   .first = send.ended},
                  circumstance);
        }
    }
    std::vector<ClientError> all;
    for (auto& [key, each] : by_cause) all.push_back(std::move(each));
    sim::stable_sort(
        all, {}, [](const ClientError& each) { return std::pair(!each.is_refusal, each.first); });
    return all;
}

std::string told_in_words(const ClientError& error) {
    return error.client + " got the error " + error.error + (error.cause.empty() ? "" : ": ") +
           error.cause;
}

}  // namespace assize::checkers
