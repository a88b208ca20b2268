#include "model/controller/zookeeper/kafka_controller.h"

#include <limits>
#include <utility>

#include "model/controller/zookeeper/events.h"
#include "model/controller/zookeeper/state_machines.h"
#include "model/delay.h"
#include "model/events/controller.h"
#include "model/events/zk.h"
#include "model/planted_bug_list.h"
#include "model/znodes/paths.h"
#include "sim/scope_exit.h"
#include "sim/simulation.h"
#include "sim/sync/future.h"

namespace assize::model::zk_controller {

namespace {

struct WonElection {
    std::int32_t epoch;
    zookeeper::Stat epoch_znode;
};

/// Creates /controller and raises /controller_epoch, in one transaction. Returns none if another
/// broker was first, or if ZooKeeper failed.
std::optional<WonElection> claim_controller_znode(sim::Fiber& fiber, znodes::KafkaZkClient& client,
                                                  BrokerId self) {
    const Request read_epoch = Request::get_data(znodes::kControllerEpochPath);
    Reply before = client.call(fiber, read_epoch);
    if (before.error == znodes::Error::kNoNode) {
        client.call(fiber, Request::create(znodes::kControllerEpochPath, "0"));
        before = client.call(fiber, read_epoch);
    }
    const std::int64_t last = znodes::decode_number(before.data).value_or(-1);
    if (last < 0 || last >= std::numeric_limits<std::int32_t>::max()) return std::nullopt;
    const auto epoch = static_cast<std::int32_t>(last + 1);

    const Reply claimed = client.call(
        fiber, Request::multi({Request::create(znodes::kControllerPath,
                                               znodes::encode_controller(self, fiber.wall_time()),
                                               zookeeper::CreateMode::kEphemeral),
                               Request::set_data(znodes::kControllerEpochPath,
                                                 std::to_string(epoch), before.stat.version)}));
    if (claimed.ok()) return WonElection{epoch, claimed.results.back().stat};
    // The request may have been repeated after its first reply was lost.
    const std::vector<Reply> now =
        client.call(fiber, {Request::get_data(znodes::kControllerPath), read_epoch});
    if (znodes::decode_controller(now[0].data) != self ||
        znodes::decode_number(now[1].data) != epoch)
        return std::nullopt;
    return WonElection{epoch, now[1].stat};
}

}  // namespace

KafkaController::KafkaController(sim::Incarnation incarnation, znodes::KafkaZkClient& zookeeper,
                                 ZkControllerOptions options)
    : incarnation_(incarnation),
      zookeeper_(zookeeper),
      options_(std::move(options)),
      random_(incarnation.process()
                  .simulation()
                  .random("zookeeper controller")
                  .split("node", static_cast<std::uint64_t>(options_.config.node_id.value()))
                  .split("life", incarnation.id().value())) {
    controller_watch_ = zookeeper_.on_event(
        znodes::kControllerPath, [this](zookeeper::EventType type) { on_controller_znode(type); });
    session_watch_ = zookeeper_.on_expiry(
        {.before_new_session = [this](sim::Fiber& fiber) { before_new_session(fiber); },
         .after_new_session = [this] { after_new_session(); }});
    post([this](sim::Fiber& fiber) { reelect(fiber); });
}

void KafkaController::run(sim::Fiber& fiber) {
    // This fiber owns the senders of the term.
    const sim::ScopeExit end_term([this] { term_.reset(); });
    while (!stopped_) {
        if (term_ && fiber.now() >= term_->next_rebalance.instant()) {
            term_->next_rebalance = sim::Deadline::never();
            post_to_term(rebalance_leaders);
        }
        if (events_.empty()) {
            posted_.wait(fiber, term_ ? term_->next_rebalance : sim::Deadline::never());
        } else {
            handle_next_event(fiber);
        }
    }
    resign();
}

void KafkaController::handle_next_event(sim::Fiber& fiber) {
    const Event event = std::move(events_.front());
    events_.pop_front();
    delay_at(fiber, DelayPoint::kControllerEvent);
    event(fiber);
    image_.reset();
    if (!term_ || !term_->fence.broken) return;
    term_->emit(
        ControllerWriteFenced{.controller = term_->controller(), .controller_epoch = term_->epoch});
    term_->fence.broken = false;
    resign_if_replaced(fiber);
}

void KafkaController::shut_down() {
    stopped_ = true;
    events_.clear();
    posted_.notify_all();
}

void KafkaController::post(Event event) {
    if (stopped_) return;
    events_.push_back(std::move(event));
    posted_.notify_all();
}

void KafkaController::post_to_term(TermEvent event) {
    post([this, event = std::move(event)](sim::Fiber& fiber) {
        if (term_) event(fiber, *term_);
    });
}

// --- The election.

void KafkaController::on_controller_znode(zookeeper::EventType type) {
    if (type == zookeeper::EventType::kNodeDeleted) {
        post([this](sim::Fiber& fiber) { reelect(fiber); });
    } else {
        post([this](sim::Fiber& fiber) { resign_if_replaced(fiber); });
    }
}

// The new session waits for the resignation, so that no event of the old term can use it.
void KafkaController::before_new_session(sim::Fiber& fiber) {
    if (options_.config.bug == PlantedBug::kNoControllerEpochFencing) {
        post([this](sim::Fiber&) { resign(); });
        return;
    }
    events_.clear();
    auto resigned = std::make_shared<sim::Promise<bool>>();
    const sim::Future<bool> future = resigned->future();
    post([this, resigned = std::move(resigned)](sim::Fiber&) {
        resign();
        resigned->set(true);
    });
    if (future.get(fiber)) return;
    // The shutdown has dropped that event. The last event may still be writing, so no session
    // follows; Kafka's thread waits here for ever, too.
    sim::Condition().wait(fiber);
}

void KafkaController::after_new_session() {
    post([this](sim::Fiber& fiber) {
        if (options_.register_again(fiber)) reelect(fiber);
    });
}

void KafkaController::reelect(sim::Fiber& fiber) {
    if (resign_if_replaced(fiber) == znodes::Error::kNoNode) elect(fiber);
}

znodes::Error KafkaController::resign_if_replaced(sim::Fiber& fiber) {
    const std::vector<Reply> replies =
        zookeeper_.call(fiber, {Request::exists(znodes::kControllerPath, znodes::Watch::kYes),
                                Request::get_data(znodes::kControllerPath)});
    if (znodes::decode_controller(replies[1].data) != options_.config.node_id) resign();
    return replies[1].error;
}

void KafkaController::elect(sim::Fiber& fiber) {
    const BrokerId self = options_.config.node_id;
    const auto won = claim_controller_znode(fiber, zookeeper_, self);
    if (!won) {
        incarnation_.emit(ControllerElectionLost{.broker = self.value()},
                          {.changed = sim::Changed::kNo});
        resign_if_replaced(fiber);
        return;
    }
    term_ = std::make_shared<Term>(
        Term{.incarnation = incarnation_,
             .options = options_,
             .zookeeper = zookeeper_,
             .random = random_,
             .post = [this](TermEvent event) { post_to_term(std::move(event)); },
             .epoch = won->epoch,
             .fence = {.epoch_version = won->epoch_znode.version}});
    fail_over(fiber, *term_, won->epoch_znode.mzxid);
}

void KafkaController::resign() {
    if (term_ && term_->phase != Term::Phase::kElected) {
        // Its events follow its writes, so no decision is open.
        term_->emit(ControllerResigned{.controller = term_->controller(),
                                       .epoch = term_->epoch,
                                       .committed_end = 0,
                                       .decided_end = 0});
    }
    term_.reset();
}

// --- Questions and requests.

bool KafkaController::is_ready() const {
    return term_ && term_->phase == Term::Phase::kReady;
}

std::optional<std::int32_t> KafkaController::epoch() const {
    return term_ ? std::optional(term_->epoch) : std::nullopt;
}

bool KafkaController::is_topic_queued_for_deletion(std::string_view topic) const {
    return term_ && term_->context.to_be_deleted.contains(topic);
}

const metadata::MetadataImage& KafkaController::image() const {
    if (!image_) image_ = term_->context.image();
    return *image_;
}

// An event that is dropped breaks its promise. `handle` owns a copy of the request, because the
// fiber that waits can be killed.
template <class Response, class Handle>
std::optional<Response> KafkaController::ask(sim::Fiber& fiber, Handle handle) {
    auto promise = std::make_shared<sim::Promise<Response>>();
    const sim::Future<Response> future = promise->future();
    post_to_term([promise = std::move(promise), handle](sim::Fiber& own, Term& term) {
        Response response = handle(own, term);
        if (!term.fence.broken) promise->set(std::move(response));
    });
    const auto response = future.get(fiber);
    return response ? std::optional(**response) : std::nullopt;
}

wire::AlterPartitionResponse KafkaController::alter_partition(
    sim::Fiber& fiber, const wire::AlterPartitionRequest& request, std::int16_t version) {
    const auto handle = [this, request, version](sim::Fiber& own, Term& term) {
        AlteredPartitions altered = on_alter_partition(own, term, request, version);
        // The leader gets its response before the requests that end a move.
        events_.push_front([this, accepted = std::move(altered.accepted)](sim::Fiber& next) {
            if (term_) complete_reassignments(next, *term_, accepted);
        });
        return std::move(altered.response);
    };
    return ask<wire::AlterPartitionResponse>(fiber, handle)
        .value_or(wire::AlterPartitionResponse{.error_code = ErrorCode::kNotController});
}

wire::AllocateProducerIdsResponse KafkaController::allocate_producer_ids(
    sim::Fiber& fiber, const wire::AllocateProducerIdsRequest& request) {
    const auto handle = [request](sim::Fiber& own, Term& term) {
        return on_allocate_producer_ids(own, term, request);
    };
    return ask<wire::AllocateProducerIdsResponse>(fiber, handle)
        .value_or(wire::AllocateProducerIdsResponse{.error_code = ErrorCode::kNotController});
}

wire::ControlledShutdownResponse KafkaController::controlled_shutdown(
    sim::Fiber& fiber, const wire::ControlledShutdownRequest& request) {
    const auto handle = [request](sim::Fiber& own, Term& term) {
        return on_controlled_shutdown(own, term, request);
    };
    return ask<wire::ControlledShutdownResponse>(fiber, handle)
        .value_or(wire::ControlledShutdownResponse{.error_code = ErrorCode::kStaleControllerEpoch});
}

ElectionResults KafkaController::elect_leaders(sim::Fiber& fiber,
                                               const std::set<TopicPartition>& partitions,
                                               ZkElectionType type) {
    const auto handle = [partitions, type](sim::Fiber& own, Term& term) {
        return on_elect_leaders(own, term, partitions, type);
    };
    ElectionResults results = ask<ElectionResults>(fiber, handle).value_or(ElectionResults());
    for (const TopicPartition& name : partitions)
        results.try_emplace(name, sim::Failure(metadata::Rejection{ErrorCode::kNotController}));
    return results;
}

wire::AlterPartitionReassignmentsResponse KafkaController::alter_partition_reassignments(
    sim::Fiber& fiber, const wire::AlterPartitionReassignmentsRequest& request) {
    using Response = wire::AlterPartitionReassignmentsResponse;
    const auto handle = [request](sim::Fiber& own, Term& term) {
        return on_alter_reassignments(own, term, request);
    };
    return ask<Response>(fiber, handle).value_or(Response{.error_code = ErrorCode::kNotController});
}

wire::ListPartitionReassignmentsResponse KafkaController::list_partition_reassignments(
    sim::Fiber& fiber, const wire::ListPartitionReassignmentsRequest& request) {
    using Response = wire::ListPartitionReassignmentsResponse;
    const auto handle = [request](sim::Fiber&, Term& term) {
        return list_reassignments(term.context, request);
    };
    return ask<Response>(fiber, handle).value_or(Response{.error_code = ErrorCode::kNotController});
}

void KafkaController::on_unclean_election_enabled() {
    post_to_term([](sim::Fiber& fiber, Term& term) {
        term.reason = "unclean_election_enabled";
        elect_missing_leaders(fiber, term);
    });
}

}  // namespace assize::model::zk_controller
