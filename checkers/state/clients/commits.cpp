#include "checkers/state/clients/commits.h"

#include <algorithm>
#include <iterator>

namespace assize::checkers::state {
namespace {

/// Returns the record in `written` that a successful response to `request` acknowledges, or null.
/// If several records contain the same offset, we choose the earliest record that is not
/// acknowledged yet. A coordinator commits its records in order, so the response proves nothing
/// about the later records.
CommittedOffset* responder(const CommitRequest& request, std::vector<CommittedOffset>& written) {
    CommittedOffset* found = nullptr;
    for (auto it = written.rbegin(); it != written.rend(); ++it) {
        CommittedOffset& each = *it;
        if (each.written < request.began) break;
        if (each.offset != request.offset) continue;
        const bool is_earlier = found && each.coordinator_epoch == found->coordinator_epoch &&
                                each.acknowledged == kNoEvent;
        if (!found || is_earlier) found = &each;
    }
    return found;
}

}  // namespace

const CommittedOffset* Commits::OfPartition::in_force_at(sim::EventId event) const {
    const auto later = std::ranges::lower_bound(written, event, {}, &CommittedOffset::written);
    const auto found = std::find_if(std::make_reverse_iterator(later), written.rend(),
                                    [&](const auto& each) { return !each.is_void_at(event); });
    return found == written.rend() ? nullptr : &*found;
}

const CommitRequest* Commits::OfPartition::request_of(const CommittedOffset& offset) const {
    const CommitRequest* found = nullptr;
    for (const CommitRequest& request : requests) {
        if (request.began > offset.written) break;
        if (request.offset != offset.offset || request.rejected()) continue;
        // Prefer a request from the same generation as the written offset. A former owner of the
        // partition may have tried to commit the same offset without success.
        const bool is_surer = found && found->generation == offset.generation;
        if (!is_surer || request.generation == offset.generation) found = &request;
    }
    return found;
}

bool Commits::OfPartition::is_overtaken(const CommittedOffset& offset,
                                        const CommitRequest* other) const {
    const CommitRequest* own = request_of(offset);
    return own && other && own->reader == other->reader && own->incarnation == other->incarnation &&
           own->began < other->began && other->began < offset.written;
}

void Commits::on(const model::OffsetCommitBegan& payload, const sim::Event& event) {
    if (!event.emitter) return;
    of(payload.group, payload.partition)
        .requests.push_back({.reader = readers_.of(trace_.name(event.emitter->process)),
                             .incarnation = event.emitter->incarnation.value(),
                             .number = payload.commit,
                             .offset = payload.offset,
                             .generation = payload.generation,
                             .began = event.id,
                             .began_at = event.at});
}

void Commits::on(const model::OffsetCommitEnded& payload, const sim::Event& event) {
    if (!event.emitter) return;
    OfPartition& commits = of(payload.group, payload.partition);
    const std::uint32_t reader = readers_.of(trace_.name(event.emitter->process));
    const std::uint32_t incarnation = event.emitter->incarnation.value();
    const auto request = std::ranges::find_if(
        commits.requests.rbegin(), commits.requests.rend(), [&](const CommitRequest& each) {
            return each.reader == reader && each.incarnation == incarnation &&
                   each.number == payload.commit;
        });
    if (request == commits.requests.rend()) return;
    request->ended = event.id;
    request->outcome = payload.outcome;
    if (!payload.error.empty()) request->error = words_.of(payload.error);
    if (!request->ok()) return;
    if (auto* written = responder(*request, commits.written)) written->acknowledged = event.id;
}

void Commits::on(const model::OffsetCommitted& payload, const sim::Event& event) {
    // A replaced coordinator can still write after its successor has loaded the log.
    const bool is_too_late =
        is_truncated(payload.group, payload.coordinator_epoch, payload.written_at);
    of(payload.group, payload.partition)
        .written.push_back({.offset = payload.offset,
                            .generation = payload.generation,
                            .coordinator_epoch = payload.coordinator_epoch,
                            .written_at = payload.written_at,
                            .written = event.id,
                            .truncated = is_too_late ? event.id : kNoEvent});
}

void Commits::on(const model::CommittedOffsetRemoved& payload, const sim::Event& event) {
    OfPartition& commits = of(payload.group, payload.partition);
    // The removal also applies to offsets that are still waiting for the end of a transaction.
    const std::uint32_t group = groups_.of(payload.group);
    for (auto entry = pending_.lower_bound({group, INT64_MIN});
         entry != pending_.end() && entry->first.first == group; ++entry) {
        std::erase_if(entry->second, [&](const Pending& each) { return each.commits == &commits; });
    }
    std::vector<CommittedOffset>& written = commits.written;
    for (auto each = written.rbegin(); each != written.rend(); ++each) {
        if (each->removed != kNoEvent) break;
        each->removed = event.id;
        each->removal = payload.reason;
    }
}

// --- Offsets that are committed in transactions.

void Commits::on(const model::TransactionOffsetSent& payload, const sim::Event& event) {
    const std::uint32_t transaction = transactions_.find(event, payload.transaction);
    if (transaction == kNoNumber) return;
    OfPartition& commits = of(payload.group, payload.partition);
    in_transaction_[transaction].push_back({&commits, commits.requests.size()});
    // Use the negated transaction number as `number`, so that it cannot collide with the consumer's
    // own commits, which are numbered from 1.
    commits.requests.push_back({.reader = readers_.of(trace_.name(event.emitter->process)),
                                .incarnation = event.emitter->incarnation.value(),
                                .number = -payload.transaction,
                                .offset = payload.offset,
                                .began = event.id,
                                .transaction = transaction});
}

void Commits::on(const model::TransactionEnded& payload, const sim::Event& event) {
    const auto found = in_transaction_.find(transactions_.find(event, payload.transaction));
    if (found == in_transaction_.end()) return;
    const bool is_done = payload.outcome == model::TransactionOutcome::kDone;
    const bool is_unknown = payload.outcome == model::TransactionOutcome::kUnknown;
    for (const RequestRef& each : found->second) {
        CommitRequest& request = each.get();
        request.ended = event.id;
        request.outcome = is_unknown                  ? model::CommitOutcome::kUnknown
                          : is_done && payload.commit ? model::CommitOutcome::kOk
                                                      : model::CommitOutcome::kFail;
        if (!payload.error.empty()) request.error = words_.of(payload.error);
    }
    if (!is_unknown) in_transaction_.erase(found);
}

void Commits::on(const model::OffsetPending& payload, const sim::Event& event) {
    OfPartition& commits = of(payload.group, payload.partition);
    auto request = request_of(commits, payload);
    // A late copy of a committed request is a part of a later transaction.
    if (request && request->get().fate == TransactionFate::kCommitted &&
        transactions_.all()[request->get().transaction].ended < event.id)
        request.reset();
    if (request) request->get().fate = TransactionFate::kOpen;
    pending_[{groups_.of(payload.group), payload.producer_id}].push_back(
        {.commits = &commits,
         .request = request,
         .offset = {.offset = payload.offset,
                    .generation = payload.generation,
                    .coordinator_epoch = payload.coordinator_epoch,
                    .written_at = payload.written_at,
                    .written = event.id}});
}

/// Returns the latest transactional commit request that has the same producer id and offset as
/// `event`.
std::optional<Commits::RequestRef> Commits::request_of(OfPartition& commits,
                                                       const model::OffsetPending& event) const {
    // The number of recent requests to search. The request may not be the last one, because other
    // group members also send requests.
    constexpr std::size_t kMaxPendingCommits = 100;
    const std::size_t count = commits.requests.size();
    for (std::size_t i = count; i > 0 && count - i < kMaxPendingCommits; --i) {
        const CommitRequest& request = commits.requests[i - 1];
        if (request.transaction == kNoNumber || request.offset != event.offset) continue;
        const Transaction& transaction = transactions_.all()[request.transaction];
        if (transaction.producer_id == event.producer_id) return RequestRef{&commits, i - 1};
    }
    return std::nullopt;
}

void Commits::on(const model::PendingOffsetsDecided& payload, const sim::Event& event) {
    const auto found = pending_.find({groups_.of(payload.group), payload.producer_id});
    if (found == pending_.end()) return;
    if (is_truncated(payload.group, payload.coordinator_epoch, payload.written_at)) return;
    std::erase_if(found->second, [&](const Pending& each) {
        return is_truncated(payload.group, each.offset.coordinator_epoch, each.offset.written_at) ||
               is_displaced(each.offset, payload);
    });
    // A marker commits or aborts only the records that precede it in the log.
    const auto is_later = [&](const Pending& each) {
        return each.offset.written_at > payload.written_at;
    };
    for (Pending& each : found->second) {
        if (is_later(each)) continue;
        if (each.request) {
            each.request->get().fate =
                payload.commit ? TransactionFate::kCommitted : TransactionFate::kAborted;
        }
        std::vector<CommittedOffset>& written = each.commits->written;
        // Discard the transaction's offset if another offset was written after it in the same
        // coordinator epoch.
        const bool is_replaced =
            !written.empty() && written.back().coordinator_epoch == each.offset.coordinator_epoch &&
            written.back().written_at > each.offset.written_at;
        if (!payload.commit || is_replaced) continue;
        each.offset.written = event.id;
        written.push_back(each.offset);
    }
    std::erase_if(found->second, [&](const Pending& each) { return !is_later(each); });
    if (found->second.empty()) pending_.erase(found);
}

void Commits::on(const model::CoordinatorLoaded& payload, const sim::Event& event) {
    // A coordinator that restarts can load its log again in the same epoch. Its first load still
    // counts, because the log has grown since then only by records of the coordinator's own epoch.
    loads_[std::string(payload.partition)].push_back(
        {payload.coordinator_epoch, payload.end, event.id});
    for (auto& [key, commits] : all_) {
        const std::string& group = groups_[key.first];
        if (topic_.partition_of(group) != payload.partition) continue;
        for (CommittedOffset& each : commits.written) {
            if (each.truncated != kNoEvent) continue;
            if (is_truncated(group, each.coordinator_epoch, each.written_at))
                each.truncated = event.id;
        }
    }
}

void Commits::on(const model::PartitionChanged&, const sim::Event& event) {
    topic_.on_event(event);
}

bool Commits::is_truncated(std::string_view group, std::int32_t coordinator_epoch,
                           std::int64_t written_at) const {
    const auto loads = loads_.find(topic_.partition_of(group));
    return loads != loads_.end() && std::ranges::any_of(loads->second, [&](const Load& each) {
               return each.coordinator_epoch > coordinator_epoch && each.end <= written_at;
           });
}

bool Commits::has_loaded(const std::string& log, sim::EventId after, sim::EventId before) const {
    const auto loads = loads_.find(log);
    return loads != loads_.end() && std::ranges::any_of(loads->second, [&](const Load& each) {
               return after < each.event && each.event < before;
           });
}

bool Commits::is_displaced(const CommittedOffset& offset,
                           const model::PendingOffsetsDecided& marker) const {
    if (!epoch_in_log_ || offset.coordinator_epoch >= marker.coordinator_epoch) return false;
    const auto epoch = epoch_in_log_(topic_.partition_of(marker.group), marker.coordinator_epoch,
                                     offset.written_at);
    return epoch && *epoch < offset.coordinator_epoch;
}

const Commits::OfPartition& Commits::find(std::uint32_t group, std::uint32_t partition) const {
    return sim::value_or_empty(all_, {group, partitions_.first_of(partition)});
}

Commits::OfPartition& Commits::of(std::string_view group, std::string_view partition) {
    return all_[{groups_.of(group), partitions_.first_of(partitions_.of(partition))}];
}

}  // namespace assize::checkers::state
