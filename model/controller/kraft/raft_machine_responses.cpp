#include <algorithm>
#include <utility>

#include "model/controller/kraft/raft_machine.h"
#include "model/controller/kraft/snapshot_store.h"
#include "model/controller/kraft/subjects.h"
#include "model/wire/record_batch.h"
#include "sim/trace.h"

namespace assize::model::kraft {

using wire::ErrorCode;

void RaftMachine::on_exchange(sim::Fiber& fiber, const Exchange& exchange) {
    if (failed_ || !exchange.response) return;
    const auto try_pair = [&](const auto& question) {
        using Response = typename std::decay_t<decltype(question)>::Response;
        const auto* response = std::get_if<Response>(&*exchange.response);
        if (response) on_response(fiber, exchange.with, question, *response);
    };
    std::visit(try_pair, exchange.question);
}

bool RaftMachine::is_useful(sim::Fiber& fiber, BrokerId from, const QuorumStatus& standing) {
    const bool stale = standing.leader.epoch < state_.epoch();
    if (stale || standing.error == ErrorCode::kUnknownLeaderEpoch ||
        !is_consistent(standing.leader)) {
        peers_.back_off(from, fiber.now());
        return false;
    }
    const KraftRole role = state_.role_name();
    const LeaderEpoch epoch = state_.epoch();
    // Only a node that sent its own request and knows no leader becomes a follower by a response.
    maybe_transition(fiber, standing.leader);
    const bool changed = state_.role_name() != role || state_.epoch() != epoch;
    if (failed_) return false;
    if (standing.error != ErrorCode::kNone && !changed) peers_.back_off(from, fiber.now());
    const bool rejected = standing.error == ErrorCode::kFencedLeaderEpoch ||
                          standing.error == ErrorCode::kNotLeaderOrFollower ||
                          standing.error == ErrorCode::kBrokerNotAvailable ||
                          standing.error == ErrorCode::kInvalidRequest ||
                          standing.error == ErrorCode::kInconsistentClusterId;
    return !rejected && !(changed && epoch != state_.epoch());
}

// --- Vote.

void RaftMachine::on_response(sim::Fiber& fiber, BrokerId from, const wire::VoteRequest& question,
                              const wire::VoteResponse& response) {
    const auto* asked = only_partition(question);
    const auto* responded = only_partition(response);
    if (!responded) return peers_.back_off(from, fiber.now());
    const bool pre_vote = asked->pre_vote;
    // A voter in an older epoch can grant a pre-vote, so an older epoch does not mean a stale
    // response.
    const bool older_voter = pre_vote && responded->error_code == ErrorCode::kNone &&
                             LeaderEpoch(responded->leader_epoch) < state_.epoch();
    if (!older_voter && !is_useful(fiber, from, standing_of(*responded))) return;
    if (LeaderEpoch(asked->replica_epoch) != state_.epoch()) return;

    VoteTally* tally = nullptr;
    if (auto* prospective = std::get_if<Prospective>(&state_.role); prospective && pre_vote) {
        tally = &prospective->tally;
    }
    if (auto* candidate = std::get_if<Candidate>(&state_.role); candidate && !pre_vote) {
        tally = &candidate->tally;
    }
    if (!tally || responded->error_code != ErrorCode::kNone) return;
    if (!tally->record(from, responded->vote_granted)) return;
    incarnation().emit(KraftVoteCounted{.node = node_.self.id.value(),
                                        .voter = from.value(),
                                        .epoch = state_.epoch().value(),
                                        .pre_vote = pre_vote,
                                        .granted = responded->vote_granted},
                       {.changed = sim::Changed::kYes,
                        .subjects = {epoch_subject(incarnation(), state_.epoch())}});
    // A candidate that has lost waits for the end of its election.
    if (tally->lost() && pre_vote) lose_pre_election(fiber, KraftReason::kElectionLost);
}

// --- BeginQuorumEpoch and EndQuorumEpoch.

void RaftMachine::on_response(sim::Fiber& fiber, BrokerId from,
                              const wire::BeginQuorumEpochRequest&,
                              const wire::BeginQuorumEpochResponse& response) {
    const auto* responded = only_partition(response);
    if (!responded) return peers_.back_off(from, fiber.now());
    is_useful(fiber, from, standing_of(*responded));
}

void RaftMachine::on_response(sim::Fiber& fiber, BrokerId from,
                              const wire::EndQuorumEpochRequest& question,
                              const wire::EndQuorumEpochResponse& response) {
    const auto* asked = only_partition(question);
    const auto* responded = only_partition(response);
    if (!responded) return peers_.back_off(from, fiber.now());
    if (!is_useful(fiber, from, standing_of(*responded))) return;
    if (LeaderEpoch(asked->leader_epoch) != state_.epoch()) return;
    auto* resigned = std::get_if<Resigned>(&state_.role);
    if (resigned && responded->error_code == ErrorCode::kNone) resigned->unacknowledged.erase(from);
}

// --- Fetch.

void RaftMachine::on_response(sim::Fiber& fiber, BrokerId from, const wire::FetchRequest& question,
                              const wire::FetchResponse& response) {
    const auto* asked = only_partition(question);
    const auto* responded = only_partition(response);
    if (!responded) return peers_.back_off(from, fiber.now());
    if (!is_useful(fiber, from, fetch_standing_of(*responded))) return;
    // It may follow another leader now, or another response may have brought the records.
    const bool follows = std::holds_alternative<FollowerRole>(state_.role) &&
                         state_.election.leader == from &&
                         LeaderEpoch(asked->current_leader_epoch) == state_.epoch();
    const bool as_asked = Offset(asked->fetch_offset) == log_->end() &&
                          LeaderEpoch(asked->last_fetched_epoch) == log_->last_epoch();
    if (!follows || !as_asked || responded->error_code != ErrorCode::kNone) return;

    bool success = false;
    if (responded->diverging_epoch.epoch >= 0) {
        success = responded->diverging_epoch.end_offset >= 0 &&
                  truncate(fiber, {.epoch = LeaderEpoch(responded->diverging_epoch.epoch),
                                   .offset = Offset(responded->diverging_epoch.end_offset)});
    } else if (responded->snapshot_id.epoch >= 0) {
        success = responded->snapshot_id.end_offset >= 0 &&
                  begin_download(fiber, {.epoch = LeaderEpoch(responded->snapshot_id.epoch),
                                         .offset = Offset(responded->snapshot_id.end_offset)});
    } else {
        success = take_records(fiber, *responded);
    }
    if (failed_) return;
    if (success) {
        fetched(fiber);
    } else {
        peers_.back_off(from, fiber.now());
    }
}

bool RaftMachine::take_records(sim::Fiber& fiber,
                               const wire::FetchResponse::Response::Partition& response) {
    if (response.records && !response.records->empty()) {
        for (const wire::RecordBatchView batch : wire::BatchRange(response.records->span())) {
            const auto epoch = batch.leader_epoch();
            if (!epoch || *epoch > state_.epoch() || *epoch < log_->last_epoch()) return false;
        }
        const auto appended = log_->append_as_follower(fiber, response.records->span());
        if (!appended) return survives(appended.error(), "cannot append to the metadata log");
        // The next fetch of a voter acknowledges all earlier records: they have to be durable.
        if (node_.is_voter()) {
            const auto flushed = log_->flush(fiber);
            if (!flushed) return survives(flushed.error(), "cannot flush the metadata log");
        }
    }
    if (response.high_watermark >= 0) learn_high_watermark(Offset(response.high_watermark));
    return true;
}

bool RaftMachine::truncate(sim::Fiber& fiber, const LogPosition& diverging) {
    const Offset end = log_->truncation_point(diverging);
    if (end < std::max(high_watermark_.value_or(Offset(0)), log_->start())) {
        fail("the leader requested the truncation of committed records",
             /*truncates_committed=*/true);
        return false;
    }
    const auto truncated = log_->truncate_to(fiber, end);
    return truncated || survives(truncated.error(), "cannot truncate the metadata log");
}

void RaftMachine::fetched(sim::Fiber& fiber) {
    auto* follower = std::get_if<FollowerRole>(&state_.role);
    if (!follower) return;
    follower->fetch_deadline = fiber.now() + options_.times.fetch_timeout;
    follower->has_fetched = true;
}

bool RaftMachine::survives(ErrorCode error, const char* what) {
    if (error == ErrorCode::kKafkaStorageError) fail(what);
    return false;
}

// --- FetchSnapshot.

bool RaftMachine::begin_download(sim::Fiber& fiber, const LogPosition& id) {
    if (log_->snapshots().contains(id)) return false;  // It has the snapshot and the log after it.
    auto download = log_->snapshots().begin_download(fiber, id);
    if (!download) return survives(download.error(), "cannot create the file of a snapshot");
    download_.emplace(std::move(*download));
    return true;
}

void RaftMachine::on_response(sim::Fiber& fiber, BrokerId from,
                              const wire::FetchSnapshotRequest& question,
                              const wire::FetchSnapshotResponse& response) {
    const auto* asked = only_partition(question);
    const auto* responded = only_partition(response);
    if (!responded) return peers_.back_off(from, fiber.now());
    if (!is_useful(fiber, from, fetch_standing_of(*responded))) return;
    const bool follows = std::holds_alternative<FollowerRole>(state_.role) &&
                         state_.election.leader == from &&
                         LeaderEpoch(asked->current_leader_epoch) == state_.epoch();
    const bool as_asked = download_ && asked->position == download_->size() &&
                          asked->snapshot_id.end_offset == download_->id().offset.value() &&
                          asked->snapshot_id.epoch == download_->id().epoch.value();
    if (!follows || !as_asked) return;

    if (responded->error_code != ErrorCode::kNone) {
        download_.reset();  // Deleted by the leader: the next fetch returns the snapshot to use.
        return;
    }
    const bool success = take_snapshot_part(fiber, *responded);
    if (failed_) return;
    if (success) {
        fetched(fiber);
    } else {
        download_.reset();
        peers_.back_off(from, fiber.now());
    }
}

bool RaftMachine::take_snapshot_part(
    sim::Fiber& fiber, const wire::FetchSnapshotResponse::Topic::Partition& response) {
    const auto part = response.unaligned_records.span();
    const bool fits = response.position == download_->size() && !part.empty() &&
                      download_->size() + static_cast<std::int64_t>(part.size()) <= response.size;
    if (!fits) return false;
    const auto appended = log_->snapshots().append(fiber, *download_, part);
    if (!appended) return survives(appended.error(), "cannot write a snapshot");
    return download_->size() < response.size || finish_download(fiber);
}

bool RaftMachine::finish_download(sim::Fiber& fiber) {
    const auto content = log_->snapshots().read_back(fiber, *download_);
    if (!content) return survives(content.error(), "cannot read a snapshot");
    if (!decode_snapshot(download_->id(), content->span())) return false;
    SnapshotDownload download = *std::exchange(download_, std::nullopt);
    const auto finished = log_->snapshots().finish(
        fiber, std::move(download), {.high_watermark = high_watermark_, .log_end = log_->end()});
    if (!finished) return survives(finished.error(), "cannot store a snapshot");
    const auto cut = log_->truncate_to_latest_snapshot(fiber);
    if (!cut) return survives(cut.error(), "cannot replace the metadata log by a snapshot");
    if (*cut) learn_high_watermark(log_->end());
    return true;
}

}  // namespace assize::model::kraft
