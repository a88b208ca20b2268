#include "scenarios/serve/recorder/client_activity.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <functional>

#include "checkers/core/property_table.h"
#include "model/config/words.h"
#include "model/events.h"
#include "model/metadata/topic_name.h"
#include "model/wire/message.h"
#include "model/wire/messages/add_offsets_to_txn.h"
#include "model/wire/messages/add_partitions_to_txn.h"
#include "model/wire/messages/consumer_group_heartbeat.h"
#include "model/wire/messages/end_txn.h"
#include "model/wire/messages/find_coordinator.h"
#include "model/wire/messages/heartbeat.h"
#include "model/wire/messages/init_producer_id.h"
#include "model/wire/messages/join_group.h"
#include "model/wire/messages/leave_group.h"
#include "model/wire/messages/metadata.h"
#include "model/wire/messages/offset_commit.h"
#include "model/wire/messages/txn_offset_commit.h"
#include "scenarios/plan/app_plan.h"
#include "scenarios/plan/topology.h"
#include "scenarios/run/target/recovery_check.h"
#include "sim/events.h"
#include "sim/stable_sort.h"

namespace assize::scenarios::serve {

namespace {

namespace wire = model::wire;

constexpr auto kStepApis = std::to_array<wire::ApiKey>({
    wire::ApiKey::kProduce,
    wire::ApiKey::kOffsetCommit,
    wire::ApiKey::kTxnOffsetCommit,
    wire::ApiKey::kAddPartitionsToTxn,
    wire::ApiKey::kAddOffsetsToTxn,
    wire::ApiKey::kEndTxn,
    wire::ApiKey::kInitProducerId,
    wire::ApiKey::kJoinGroup,
    wire::ApiKey::kSyncGroup,
    wire::ApiKey::kLeaveGroup,
});

/// An application instance counts as still reading if it has fetched within this time.
constexpr sim::Duration kFetchPause = sim::Duration::seconds(10);

/// Decodes the request and passes it to `visit`, if it is valid and its type is one of `Requests`.
template <class... Requests, class Visit>
void visit_request(const wire::RequestHeader& header, wire::Reader body, Visit visit) {
    const auto as = [&]<class Request>(std::type_identity<Request>) {
        if (header.api_key != Request::kApiKey) return;
        if (const auto request = wire::decode<Request>(body, header.api_version)) visit(*request);
    };
    (as(std::type_identity<Requests>()), ...);
}

/// Returns the first error code in the response to a transactional request. Returns std::nullopt if
/// the response is invalid or belongs to another API.
std::optional<wire::ErrorCode> transaction_error_in(const wire::RequestHeader& header,
                                                    wire::Reader& body) {
    const auto of_whole = [](const auto& response) {
        return response ? std::optional(response->error_code) : std::nullopt;
    };
    const auto of_parts = [](const auto& response) {
        const wire::ErrorCode error = response ? first_error(*response) : wire::ErrorCode::kNone;
        return is_error(error) ? std::optional(error) : std::nullopt;
    };
    const std::int16_t version = header.api_version;
    switch (header.api_key) {
        case wire::ApiKey::kEndTxn:
            return of_whole(wire::decode<wire::EndTxnResponse>(body, version));
        case wire::ApiKey::kInitProducerId:
            return of_whole(wire::decode<wire::InitProducerIdResponse>(body, version));
        case wire::ApiKey::kAddOffsetsToTxn:
            return of_whole(wire::decode<wire::AddOffsetsToTxnResponse>(body, version));
        case wire::ApiKey::kAddPartitionsToTxn:
            return of_parts(wire::decode<wire::AddPartitionsToTxnResponse>(body, version));
        case wire::ApiKey::kTxnOffsetCommit:
            return of_parts(wire::decode<wire::TxnOffsetCommitResponse>(body, version));
        default: return std::nullopt;
    }
}

/// Returns true if a client does not retry after this error. Kafka's clients retry after
/// CONCURRENT_TRANSACTIONS too, although that error is not marked as retriable.
bool is_final_error(wire::ErrorCode error) {
    return is_error(error) && !is_retriable(error) &&
           error != wire::ErrorCode::kConcurrentTransactions;
}

/// Returns true if the fault only stops nodes. A client notices a stopped broker at once, and must
/// turn to the other brokers. A broker that is paused or partitioned gives no such sign, so a
/// correct client may wait minutes for it.
bool only_stops_nodes(const model::FaultBegan& fault) {
    for (const std::string_view name : model::config::Words(fault.targets)) {
        if (!format::parse_node_name(name) && !format::parse_zookeeper_name(name)) return false;
    }
    return fault.area == model::FaultArea::kDeath;
}

}  // namespace

// --- Requests and responses.

ActivityNote ClientActivity::on_request(RequestOrigin origin, const wire::RequestHeader& header,
                                        wire::Reader body, sim::Instant now) {
    using Wish = ReadingAccount::Wish;
    ActivityNote note{.origin = std::move(origin), .number = ++request_count_};
    const std::int32_t copy = note.origin.copy;
    progress_.on_request(note.origin);
    requests_[header.api_key] += 1;
    first_request_ = first_request_.value_or(now);
    last_request_ = now;
    if (std::ranges::count(kStepApis, header.api_key) > 0) on_step(copy, header.api_key);
    if (header.api_key == wire::ApiKey::kFetch) last_fetch_.insert_or_assign(copy, now);
    if (header.api_key == wire::ApiKey::kProduce) {
        producers_[{copy, note.origin.client}] = {note.number};
    }
    visit_request<wire::JoinGroupRequest, wire::HeartbeatRequest,
                  wire::ConsumerGroupHeartbeatRequest, wire::OffsetCommitRequest>(
        header, body, [&](const auto& request) {
            reading_.on_request(note.origin, request.group_id, request.member_id, now);
            if constexpr (requires { request.protocols; }) {
                reading_.on_membership(note.origin, request.group_id, Wish::kJoin);
            } else if constexpr (requires { request.member_epoch; }) {
                reading_.on_membership(note.origin, request.group_id,
                                       request.member_epoch < 0 ? Wish::kLeave : Wish::kJoin);
            }
        });
    visit_request<wire::LeaveGroupRequest>(header, body, [&](const auto& request) {
        reading_.on_membership(note.origin, request.group_id, Wish::kLeave);
    });
    note_needs(header, body);
    visit_request<wire::TxnOffsetCommitRequest>(header, body, [&](const auto& request) {
        reading_.on_request(note.origin, request.group_id, "", now);
        note.transactional_id = request.transactional_id;
    });
    visit_request<wire::InitProducerIdRequest>(header, body, [&](const auto& request) {
        note.transactional_id = request.transactional_id.value_or("");
    });
    visit_request<wire::AddPartitionsToTxnRequest>(header, body, [&](const auto& request) {
        note.transactional_id = request.v3_and_below_transactional_id;
    });
    visit_request<wire::AddOffsetsToTxnRequest>(header, body, [&](const auto& request) {
        note.transactional_id = request.transactional_id;
    });
    visit_request<wire::EndTxnRequest>(header, body, [&](const auto& request) {
        note.transactional_id = request.transactional_id;
        if (request.committed) note.commits = request.producer_epoch;
    });
    transactions_of(note);
    return note;
}

void ClientActivity::note_needs(const wire::RequestHeader& header, wire::Reader body) {
    visit_request<wire::FindCoordinatorRequest>(header, body, [&](const auto& request) {
        needed_.emplace(request.key_type == 0 ? model::metadata::kOffsetsTopic
                                              : model::metadata::kTransactionsTopic);
    });
    visit_request<wire::MetadataRequest>(header, body, [&](const auto& request) {
        needs_all_ = needs_all_ || !request.topics || header.api_version == 0;
        if (!request.topics) return;
        for (const auto& topic : *request.topics) {
            if (topic.name && !topic.name->empty()) needed_.insert(*topic.name);
        }
    });
}

bool ClientActivity::has_tried_commit() const {
    using enum wire::ApiKey;
    return requests_.contains(kOffsetCommit) || requests_.contains(kTxnOffsetCommit) ||
           requests_.contains(kAddOffsetsToTxn);
}

void ClientActivity::on_step(std::int32_t copy, wire::ApiKey api) {
    steps_[api] += 1;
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

void ClientActivity::on_response(const ActivityNote& note, const wire::RequestHeader& header,
                                 wire::Reader body, sim::Instant now) {
    const auto error = transaction_error_in(header, body);
    TransactionAccount* account = error ? transactions_of(note) : nullptr;
    if (!account) return;
    if (is_final_error(*error)) {
        if (note.commits) return account->on_commit_rejected(*note.commits, moment(now));
        return account->on_final_response(moment(now));
    }
    if (is_error(*error) || header.api_key == wire::ApiKey::kAddOffsetsToTxn) return;
    if (header.api_key == wire::ApiKey::kInitProducerId) return account->on_initialized();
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
    if (has_records) on_step(note.origin.copy, wire::ApiKey::kFetch);
}

void ClientActivity::on_produced(const ActivityNote& note, const ProducedBatch& batch,
                                 sim::Instant now) {
    const RequestOrigin& origin = note.origin;
    written_.insert(batch.partition);
    TransactionAccount* account = transactions_of(note);
    if (!is_error(batch.error)) {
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
    producer.retry = {.what = fmt::format("never sent its records for {} again after {}",
                                          batch.partition, to_string(batch.error)),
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
    } else if (event.as<sim::ProcessDied>()) {
        const std::string name(trace_.name(event.emitter->process));
        if (!is_name_of_copy(name) || name.size() > name_of_copy(kMaxAppCopies).size()) return;
        const std::int32_t copy = std::stoi(name.substr(kAppTarget.size() + 1));
        progress_.on_copy_ended(copy);
        reading_.on_copy_ended(copy);
        last_step_.erase(copy);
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

const ClusterObservation& ClientActivity::cluster(const World& world) const {
    const Moment now = moment(world.simulation().now());
    if (!cluster_ || cluster_->status.now != now.at || cluster_->event != now.event) {
        const RecoveryCheck recovery(world, {world.nodes().begin(), world.nodes().end()});
        cluster_ = ClusterObservation{monitor::read_status(world), recovery.is_whole(), now.event};
    }
    return *cluster_;
}

/// Returns true if the clients can read and write all topics that they need, and can reach their
/// coordinators, although nodes may be down.
bool ClientActivity::serves_needs(const monitor::ClusterStatus& status) const {
    std::set<model::BrokerId> up;
    for (const monitor::NodeStatus& node : status.nodes) {
        if (node.state == "down") continue;
        if (node.state != "up" || node.fenced == true) return false;
        if (node.id) up.insert(*node.id);
    }
    const auto is_up = [&](model::BrokerId broker) { return up.contains(broker); };
    std::size_t found = 0;
    for (const monitor::TopicStatus& topic : status.topics) {
        found += needed_.count(topic.name);
        if (!needs_all_ && !needed_.empty() && !needed_.contains(topic.name)) continue;
        for (const monitor::PartitionStatus& each : topic.partitions) {
            if (!each.high_watermark || !std::ranges::all_of(each.isr, is_up) ||
                std::ssize(each.isr) < topic.min_insync_replicas.value_or(1))
                return false;
        }
    }
    // A missing topic may need more brokers than are up. Producer ids come from the controller.
    return found == needed_.size() &&
           std::ranges::any_of(status.nodes, &monitor::NodeStatus::is_active_controller);
}

void ClientActivity::observe(const World& world) {
    if (is_finished_) return;
    const sim::Instant now = world.simulation().now();
    const ClusterObservation& seen = cluster(world);
    if (world.plan().on) reading_.on_polled(seen.status, moment(now));
    std::vector<UnfinishedWork> all = reading_.observe(seen.status, moment(now));
    for (const auto& [client, producer] : producers_) {
        if (producer.retry) all.push_back(*producer.retry);
    }
    for (const auto& [id, account] : transactions_) {
        auto work = account.unfinished(id);
        if (!work) continue;
        // An open transaction is not necessarily stuck while its application instance still
        // fetches. A stream processor that waits for input may commit only at its next checkpoint.
        const auto fetched = last_fetch_.find(work->origin.copy);
        work->is_certain = !account.is_open() || fetched == last_fetch_.end() ||
                           now - fetched->second > kFetchPause;
        all.push_back(std::move(*work));
    }
    using enum ClientProgress::Cluster;
    progress_.observe(now, seen.is_whole || serves_needs(seen.status) ? kAvailable : kImpaired,
                      all);
}

// --- The verdict.

checkers::ClientsSummary ClientActivity::summary() const {
    const auto name_of = [](wire::ApiKey api) { return std::string(to_string(api)); };
    checkers::ClientsSummary clients{.first_request = first_request_,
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
    sim::stable_sort(clients.pairs, std::greater(), &checkers::StepPair::times);
    for (const auto& [id, account] : transactions_) {
        clients.transactions.push_back(account.summary(id));
    }
    return clients;
}

void ClientActivity::add_to(checkers::OutsideEvidence& outside, checkers::Guaranteed of_progress,
                            sim::Duration transaction_timeout_max) const {
    outside.clients = summary();
    const checkers::Findings& progress =
        outside.findings.emplace_back(progress_.findings(of_progress));
    for (const checkers::Violation& each : progress.violations) {
        outside.impacts.push_back({checkers::Impact::kStuck, each.cases,
                                   std::max(each.cases, progress.exposure.at("clients")),
                                   "real clients", std::string(to_string(progress.property)), ""});
    }
    if (requests_.contains(wire::ApiKey::kShareFetch))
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

}  // namespace assize::scenarios::serve
