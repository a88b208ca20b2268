#include "model/client/consumer/node_fetcher.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "model/client/versions.h"
#include "sim/process.h"

namespace assize::model::client {

namespace {

/// Returns true if `broker` is the partition's preferred replica, but its lease is over when the
/// next fetch is due. Source: Kafka, AbstractFetch.selectReadReplica.
bool returns_to_leader(const TopicPartitionState& state, BrokerId broker,
                       sim::MonotonicInstant now) {
    return state.fetchable() && state.read_from(sim::MonotonicInstant::origin()) == broker &&
           state.read_from(std::max(now, state.retry_at())) != broker;
}

}  // namespace

void NodeFetcher::run(sim::Fiber& fiber) {
    for (;;) {
        while (!update_session(fiber.now())) assignment_.work.wait(fiber, next_retry(fiber));
        if (!connection_->make_ready(fiber)) {
            on_no_response();
            continue;
        }
        // The leaders may have changed while it connected.
        if (!update_session(fiber.now())) continue;
        const auto response = connection_->call(fiber, request(), versions::kFetch);
        if (!response) {
            on_no_response();
        } else if (session_.on_response(*response)) {
            on_response(fiber, *response);
        } else if (response->error_code == wire::ErrorCode::kFetchSessionTopicIdError) {
            metadata_.request_update();
        }
        assignment_.arrived.notify_all();
    }
}

bool NodeFetcher::update_session(sim::MonotonicInstant now) {
    const auto has_records_to_poll = [&](const TopicPartition& partition) {
        const TopicPartitionState* state = assignment_.find(partition);
        return state && state->has_fetched() && !state->paused() &&
               state->state() == FetchState::kFetching && state->read_from(now) == broker_;
    };
    if (std::ranges::any_of(changed_, has_records_to_poll)) return false;
    note_new_topic_ids();
    for (auto partition = changed_.begin(); partition != changed_.end();) {
        const TopicPartitionState* state = assignment_.find(*partition);
        // No poll and no response tells the leader's fetcher that the partition is its own again.
        if (state && returns_to_leader(*state, broker_, now) &&
            session_.wanted().contains(*partition))
            assignment_.work.notify_all();
        session_.want(*partition, state ? wanted(*state, now) : std::nullopt);
        const bool stays = state && !state->notes_changes(now);
        partition = stays ? std::next(partition) : changed_.erase(partition);
    }
    return !session_.wanted().empty();
}

void NodeFetcher::note_new_topic_ids() {
    if (std::exchange(metadata_version_, metadata_.version()) == metadata_.version()) return;
    for (auto& [topic, id] : topic_ids_) {
        if (id == metadata_.topic_id(topic)) continue;
        id = metadata_.topic_id(topic);
        const auto& all = assignment_.partitions;
        for (auto at = all.lower_bound({topic}); at != all.end() && at->first.topic == topic;
             ++at) {
            changed_.insert(at->first);
        }
    }
}

std::optional<FetchSessionHandler::Wanted> NodeFetcher::wanted(const TopicPartitionState& state,
                                                               sim::MonotonicInstant now) {
    if (!state.fetchable() || now < state.retry_at() || state.read_from(now) != broker_) {
        return std::nullopt;
    }
    const auto [topic, is_new] = topic_ids_.try_emplace(state.partition().topic);
    if (is_new) topic->second = metadata_.topic_id(topic->first);
    if (!topic->second) return std::nullopt;
    return FetchSessionHandler::Wanted{.topic_id = *topic->second,
                                       .fetch_offset = *state.position(),
                                       .leader_epoch = state.leader().epoch,
                                       .bytes_max = config_.max_partition_fetch_bytes,
                                       .version = state.version()};
}

sim::Deadline NodeFetcher::next_retry(sim::Fiber& fiber) const {
    sim::Deadline earliest = sim::Deadline::never();
    const sim::MonotonicInstant now = fiber.now();
    if (assignment_.changes.last_retry_at <= now) return earliest;
    for (const auto& [partition, state] : assignment_.partitions) {
        if (!state->fetchable() || state->retry_at() <= now) continue;
        earliest = std::min(earliest, sim::Deadline::at(state->retry_at()));
    }
    return earliest;
}

wire::FetchRequest NodeFetcher::request() {
    wire::FetchRequest request{.max_wait_ms = static_cast<std::int32_t>(
                                   config_.fetch_max_wait / sim::Duration::milliseconds(1)),
                               .min_bytes = config_.fetch_min_bytes,
                               .max_bytes = config_.fetch_max_bytes,
                               .isolation_level = static_cast<std::int8_t>(config_.isolation_level),
                               .rack_id = config_.client_rack};
    session_.begin(request);
    return request;
}

void NodeFetcher::on_response(sim::Fiber& fiber, const wire::FetchResponse& response) {
    for (const auto& topic : response.responses) {
        const auto named = std::ranges::find_if(
            topic_ids_, [&](const auto& known) { return known.second == topic.topic_id; });
        if (named == topic_ids_.end()) continue;
        for (const PartitionResponse& reply : topic.partitions) {
            const auto asked = session_.wanted().find({named->first, reply.partition_index});
            if (asked == session_.wanted().end()) continue;
            metadata_.learn_leader(fiber, asked->first, reply, response);
            TopicPartitionState* state = assignment_.find(asked->first);
            if (!state || state->version() != asked->second.version || !state->fetchable())
                continue;
            on_partition(fiber, *state, reply);
        }
    }
}

void NodeFetcher::on_no_response() {
    session_.begin_anew();
    metadata_.request_update();
    for (const auto& [partition, asked] : session_.wanted()) {
        TopicPartitionState* state = assignment_.find(partition);
        if (!state) continue;
        state->forget_preferred_replica();
    }
}

void NodeFetcher::on_partition(sim::Fiber& fiber, TopicPartitionState& state,
                               const PartitionResponse& response) {
    if (response.error_code != wire::ErrorCode::kNone) {
        on_error(fiber, state, response);
    } else if (response.preferred_read_replica >= 0) {
        state.prefer_replica(BrokerId(response.preferred_read_replica),
                             fiber.now() + config_.metadata_max_age);
        assignment_.work.notify_all();
    } else if (response.records && !response.records->empty()) {
        state.add_fetched(CompletedFetch(*response.records, *state.position(),
                                         state.position_epoch(), config_.check_crcs,
                                         aborted_in(response)));
    }
}

void NodeFetcher::on_error(sim::Fiber& fiber, TopicPartitionState& state,
                           const PartitionResponse& response) {
    if (response.error_code == wire::ErrorCode::kOffsetOutOfRange) {
        on_out_of_range(fiber, state);
        return;
    }
    if (is_leader_change_error(response.error_code) ||
        response.error_code == wire::ErrorCode::kOffsetNotAvailable) {
        state.forget_preferred_replica();
        metadata_.request_update();
    } else if (!wire::is_retriable(response.error_code) ||
               response.error_code == wire::ErrorCode::kCorruptMessage) {
        state.back_off(fiber.now() + config_.retry_backoff);
        assignment_.report({.code = response.error_code, .partition = state.partition()});
    }
}

void NodeFetcher::on_out_of_range(sim::Fiber& fiber, TopicPartitionState& state) {
    const bool from_follower = state.read_from(fiber.now()) != state.leader().broker;
    if (from_follower) {
        state.forget_preferred_replica();
    } else if (const auto to = reset_policy(config_)) {
        state.request_reset(*to);
    } else {
        state.back_off(fiber.now() + config_.retry_backoff);
        assignment_.report(
            {.code = wire::ErrorCode::kOffsetOutOfRange, .partition = state.partition()});
        return;
    }
    assignment_.work.notify_all();
}

}  // namespace assize::model::client
