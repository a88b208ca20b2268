#include "checkers/app/client_activity.h"

#include <fmt/format.h>

#include <algorithm>
#include <functional>

#include "checkers/core/field.h"
#include "checkers/core/property_table.h"
#include "model/events.h"
#include "sim/events.h"
#include "sim/numbers.h"
#include "sim/stable_sort.h"

namespace assize::checkers::app {

namespace {

constexpr model::ApiName::Literal kStepApis[] = {
    "Produce", "OffsetCommit",   "TxnOffsetCommit", "AddPartitionsToTxn", "AddOffsetsToTxn",
    "EndTxn",  "InitProducerId", "JoinGroup",       "SyncGroup",          "LeaveGroup"};

/// An application instance counts as still reading if it has fetched within this time.
constexpr sim::Duration kFetchPause = sim::Duration::seconds(10);

/// Returns true if a client does not retry after this error. Kafka's clients retry after
/// CONCURRENT_TRANSACTIONS too, although that error is not marked as retriable.
bool is_final_error(ResponseError error) {
    return !error.name.empty() && !error.is_retriable && error.name != "CONCURRENT_TRANSACTIONS";
}

/// Returns true if the fault only stops nodes. A client notices a stopped broker at once, and must
/// turn to the other brokers. A broker that is paused or partitioned gives no such sign, so a
/// correct client may wait minutes for it.
bool only_stops_nodes(const model::FaultBegan& fault) {
    for (const std::string& name : names_in(fault.targets)) {
        if (!model::is_node(model::role_of_process(name))) return false;
    }
    return fault.area == model::FaultArea::kDeath;
}

}  // namespace

// --- Requests and responses.

ActivityNote ClientActivity::on_request(RequestOrigin origin, ClientRequest request,
                                        sim::Instant now) {
    ActivityNote note{std::move(request), std::move(origin), ++request_count_};
    const std::int32_t copy = note.origin.copy;
    const model::ApiName api = note.api.name;
    progress_.on_request(note.origin);
    requests_[note.api] += 1;
    first_request_ = first_request_.value_or(now);
    last_request_ = now;
    if (std::ranges::any_of(kStepApis, [&](auto step) { return api == step; }))
        on_step(copy, note.api);
    if (api == "Fetch") last_fetch_.insert_or_assign(copy, now);
    if (api == "Produce") producers_[{copy, note.origin.client}] = {note.number};
    if (api == "OffsetCommit" || api == "TxnOffsetCommit" || api == "AddOffsetsToTxn")
        has_tried_commit_ = true;
    // An admin tool can also send LeaveGroup, so that request does not show who uses the group.
    if (note.group && api != "LeaveGroup")
        reading_.on_request(note.origin, *note.group, note.member, now);
    if (note.wish) reading_.on_membership(note.origin, *note.group, *note.wish);
    needed_.insert(note.needed_topics.begin(), note.needed_topics.end());
    needs_all_ = needs_all_ || note.needs_all_topics;
    transactions_of(note);
    return note;
}

std::optional<std::int32_t> ClientActivity::copy_of(std::string_view process) const {
    return model::role_of_process(process) == model::ProcessRole::kApplication
               ? sim::parse_number<std::int32_t>(process.substr(process.find('-') + 1))
               : sim::optional_at(services_, process);
}

void ClientActivity::on_step(std::int32_t copy, RequestApi api) {
    steps_[api] += 1;
    programs_with_steps_.insert(copy);
    const auto [last, is_first] = last_step_.try_emplace(copy, api);
    if (!is_first) pairs_[{std::exchange(last->second, api), api}] += 1;
}

/// Returns the object that tracks the request's transactional id, and records the sender as the
/// current client of that id. Returns null if the request has no transactional id.
TransactionAccount* ClientActivity::transactions_of(const ActivityNote& note) {
    if (note.transactional_id.empty()) return nullptr;
    TransactionAccount& account = transactions_[note.transactional_id];
    account.on_request(note.origin);
    return &account;
}

void ClientActivity::on_response(const ActivityNote& note, ResponseError error, sim::Instant now) {
    const model::ApiName api = note.api.name;
    if (error.name.empty() && (api == "AddPartitionsToTxn" || api == "TxnOffsetCommit")) return;
    TransactionAccount* account = transactions_of(note);
    if (!account) return;
    if (is_final_error(error)) {
        if (note.commits) return account->on_commit_rejected(*note.commits, moment(now));
        return account->on_final_response(moment(now));
    }
    if (!error.name.empty() || api == "AddOffsetsToTxn") return;
    if (api == "InitProducerId") return account->on_initialized();
    account->on_final_response(moment(now));
    if (note.commits) progress_.on_progress(now, note.origin.copy);
}

void ClientActivity::on_fetched(const ActivityNote& note, const std::vector<FetchedRange>& ranges,
                                sim::Instant now) {
    bool has_records = false;
    for (const FetchedRange& each : ranges) {
        reading_.on_fetched(note.origin, each, moment(now));
        read_.insert(each.partition);
        has_records = has_records || each.to > each.from;
    }
    if (has_records) on_step(note.origin.copy, note.api);
}

void ClientActivity::on_produced(const ActivityNote& note, const ProducedBatch& batch,
                                 sim::Instant now) {
    const RequestOrigin& origin = note.origin;
    written_.insert(batch.partition);
    batches_ += 1;
    rejected_batches_ += is_final_error(batch.error) ? 1 : 0;
    TransactionAccount* account = transactions_of(note);
    if (batch.error.name.empty()) {
        // Writes after an abort do not count as progress, because the application may be aborting
        // the same work again and again.
        if (!account || !account->follows_abort()) progress_.on_progress(now, origin.copy);
        if (!account) return;
        account->on_acknowledged(batch.records, moment(now));
        return reading_.on_transactional_write(origin.copy, batch.partition, now);
    }
    if (is_final_error(batch.error)) {
        if (account) account->on_final_response(moment(now));
        return;
    }
    Producer& producer = producers_[{origin.copy, origin.client}];
    if (account || producer.last_request != note.number) return;
    // Expect the producer to retry. Only an idempotent producer is certain to retry, because other
    // producers may have retries=0.
    producer.retry = {.kind = "stuck_sends",
                      .what = fmt::format("never sent its records for {} again after {}",
                                          batch.partition, std::string_view(batch.error.name)),
                      .key = fmt::format("produce {}", note.number),
                      .origin = origin,
                      .advanced = moment(now),
                      .is_certain = batch.is_idempotent};
}

// --- The cluster.

void ClientActivity::on_event(const sim::Event& event) {
    if (is_finished_) return;
    const Moment now{event.at, event.id};
    if (const auto* changed = event.as<model::TransactionStateChanged>()) {
        const auto found = transactions_.find(changed->transactional_id);
        if (found != transactions_.end()) found->second.on_changed(*changed, now);
    } else if (const auto* began = event.as<model::FaultBegan>()) {
        progress_.on_fault_began(began->fault);
        // observe() finds out whether the clients need a node that is down.
        if (began->lasting == model::Lasting::kAtOnce || only_stops_nodes(*began))
            progress_.on_fault_ended(began->fault, now);
    } else if (const auto* ended = event.as<model::FaultEnded>()) {
        progress_.on_fault_ended(ended->fault, now);
    } else if (const auto* counted = event.as<model::QuotaCharged>()) {
        progress_.allow_delay(counted->throttle);
    } else if (event.as<sim::ProcessDied>()) {
        const auto copy = copy_of(trace_.name(event.emitter->process));
        if (!copy) return;
        progress_.on_copy_ended(*copy);
        reading_.on_copy_ended(*copy);
        last_step_.erase(*copy);
    } else if (const auto* over = event.as<model::AppEnded>()) {
        if (over->reason != model::AppEnd::kNoProgress && over->reason != model::AppEnd::kIdle) {
            return;
        }
        // The application has made no progress for too long. Work counts as stuck if it has been
        // unfinished for more than half of that period. Requiring the whole period would miss work
        // that started after the last progress.
        const auto stalled =
            std::max(progress_.stalled_for(now.at), progress_.longest_wait(now.at));
        progress_.stop(now.at, stalled / 2, ClientProgress::Command::kRuns);
    } else {
        reading_.on_event(event, trace_);
    }
}

/// Returns true if the clients can read and write all topics that they need, and can reach their
/// coordinators, although nodes may be down.
bool ClientActivity::serves_needs(const ObservedCluster& status) const {
    std::set<model::BrokerId> up;
    for (const NodeStatus& node : status.nodes) {
        if (node.state == "down") continue;
        if (node.state != "up" || node.fenced == true) return false;
        if (node.id) up.insert(*node.id);
    }
    const auto is_up = [&](model::BrokerId broker) { return up.contains(broker); };
    std::size_t found = 0;
    for (const TopicStatus& topic : status.topics) {
        found += needed_.count(topic.name);
        if (!needs_all_ && !needed_.empty() && !needed_.contains(topic.name)) continue;
        for (const PartitionStatus& each : topic.partitions) {
            if (!each.high_watermark || !std::ranges::all_of(each.isr, is_up) ||
                std::ssize(each.isr) < topic.min_insync_replicas.value_or(1))
                return false;
        }
    }
    // A missing topic may need more brokers than are up. Producer ids come from the controller.
    return found == needed_.size() &&
           std::ranges::any_of(status.nodes, &NodeStatus::is_active_controller);
}

void ClientActivity::observe(const ObservedCluster& cluster, sim::Instant now) {
    if (cluster.is_polled) reading_.on_polled(cluster, now);
    std::vector<UnfinishedWork> all = reading_.observe(cluster, now);
    for (const auto& [client, producer] : producers_) {
        if (producer.retry) all.push_back(*producer.retry);
    }
    bool is_held = std::ranges::any_of(
        cluster.groups, [&](const GroupStatus& each) { return reading_.is_held(each); });
    for (const auto& [id, account] : transactions_) {
        auto work = account.unfinished(id);
        if (!work) continue;
        // Readers wait for the transaction of a dead producer until it times out.
        is_held = is_held || (account.is_open() && progress_.has_left(work->origin));
        // An open transaction is not necessarily stuck while its application instance still
        // fetches. A stream processor that waits for input may commit only at its next checkpoint.
        const auto fetched = last_fetch_.find(work->origin.copy);
        work->is_certain = !account.is_open() || fetched == last_fetch_.end() ||
                           now - fetched->second > kFetchPause;
        all.push_back(std::move(*work));
    }
    using enum ClientProgress::Cluster;
    const bool is_available = cluster.is_whole || serves_needs(cluster);
    progress_.observe(now, !is_available ? kImpaired : is_held ? kHolding : kAvailable, all);
}

// --- The verdict.

ClientsSummary ClientActivity::summary() const {
    const auto name_of = [](RequestApi api) { return std::string(api.name); };
    ClientsSummary clients{.first_request = first_request_,
                           .last_request = last_request_,
                           .read = {read_.begin(), read_.end()},
                           .written = {written_.begin(), written_.end()},
                           .groups = reading_.groups(),
                           .warnings = reading_.warnings()};
    for (const auto& [api, count] : requests_) clients.requests[name_of(api)] += count;
    for (const auto& [api, count] : steps_) clients.steps[name_of(api)] = count;
    for (const auto& [apis, times] : pairs_) {
        clients.pairs.push_back({name_of(apis.first), name_of(apis.second), times});
    }
    sim::stable_sort(clients.pairs, std::greater(), &StepPair::times);
    for (const auto& [id, account] : transactions_) {
        clients.transactions.push_back(account.summary(id));
    }
    return clients;
}

void ClientActivity::add_clients(OutsideEvidence& outside, Findings progress) const {
    outside.clients = summary();
    for (const Violation& each : progress.violations) {
        outside.impacts.push_back({Impact::kStuck, each.cases,
                                   std::max(each.cases, progress.exposure.at("clients")),
                                   "real clients", std::string(to_string(progress.property)), ""});
    }
    outside.findings.push_back(std::move(progress));
}

void ClientActivity::add_so_far(OutsideEvidence& outside, Guaranteed of_progress, sim::Instant now,
                                sim::Duration patience) const {
    ClientProgress stopped = progress_;
    stopped.stop(now, patience, ClientProgress::Command::kNone);
    add_clients(outside, stopped.findings(of_progress));
    if (rejected_batches_ > 0)
        outside.impacts.push_back({Impact::kRefused, rejected_batches_, batches_, "batches"});
}

void ClientActivity::add_to(OutsideEvidence& outside, Guaranteed of_progress,
                            sim::Duration transaction_timeout_max) const {
    add_clients(outside, progress_.findings(of_progress));
    if (std::ranges::any_of(requests_,
                            [](const auto& each) { return each.first.name == "ShareFetch"; }))
        outside.unknowns.emplace_back(
            "a client used a share group, and Assize checks only the deliveries to a "
            "[[share_consumer]]");
    // Give advice for at most one transactional id, because some clients use a new id for each
    // transaction.
    for (const auto& [id, account] : transactions_) {
        const auto advice = account.advice(id, transaction_timeout_max);
        if (advice) return outside.advice.push_back(*advice);
    }
}

}  // namespace assize::checkers::app
