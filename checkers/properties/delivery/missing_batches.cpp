#include "checkers/properties/delivery/missing_batches.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

namespace assize::checkers {

namespace {

class MissingBatchSearch {
public:
    explicit MissingBatchSearch(const RunState& run) : run_(run), logs_(run.ledger().logs()) {}

    std::vector<MissingBatch> search() {
        for (const state::WrittenBatches::Partition& log : logs_.partitions()) {
            if (!log.log_of_leader()) continue;
            // A log can be missing only the last batches of a leader epoch. We therefore search
            // each epoch backwards from its end.
            for (const auto& [epoch, batches] : log.by_epoch) {
                auto first = batches.end();
                while (first != batches.begin() && is_missing(log, logs_.written()[first[-1]]))
                    --first;
                for (; first != batches.end(); ++first) add(log, *first);
            }
        }
        return std::move(found_);
    }

    /// Returns a broker that has the batch and that is the leader or can be elected.
    std::optional<std::int32_t> keeper_of(const state::WrittenBatches::Partition& log,
                                          const state::WrittenBatch& batch) const {
        const std::string& name = run_.ledger().partition_name(batch.partition);
        const LossOracle::PartitionState* state = run_.losses().in_force(name);
        if (log.deletion_of(batch.base) || !log.log_of_leader()) return std::nullopt;
        const bool any_may_lead = !state || !state->leader || !log.log_of_leader()->has_led ||
                                  run_.may_elect_uncleanly(name);
        for (const auto& [broker, replica] : log.replicas) {
            if (holds(replica, batch) && (any_may_lead || state->eligible().contains(broker)))
                return broker;
        }
        return std::nullopt;
    }

private:
    /// Returns true if the replica has the batch. A copy also counts if a retry wrote it at the
    /// same offset in a later leader epoch.
    bool holds(const state::WrittenBatches::Replica& replica,
               const state::WrittenBatch& batch) const {
        const auto end_of = [&](std::uint32_t held) { return logs_.written()[held].end(); };
        const auto found = std::ranges::upper_bound(replica.held, batch.base, {}, end_of);
        if (found == replica.held.end()) return false;
        const state::WrittenBatch& there = logs_.written()[*found];
        if (there.base != batch.base) return false;
        return there.leader_epoch == batch.leader_epoch ||
               (batch.sent != state::kNoNumber && there.sent == batch.sent);
    }

    bool is_missing(const state::WrittenBatches::Partition& log,
                    const state::WrittenBatch& batch) const {
        if (holds(*log.log_of_leader(), batch)) return false;
        const auto* election = log.election_without(batch.base, batch.leader_epoch);
        if (const auto* deletion = log.deletion_of(batch.base))
            return election && election->event < deletion->event;
        return election || batch.base >= log.cleaned_end;
    }

    void add(const state::WrittenBatches::Partition& log, std::uint32_t written) {
        const state::WrittenBatch& batch = logs_.written()[written];
        const std::uint32_t entry = batch.sent;
        if (entry == state::kNoNumber) return;
        // If a retry wrote the batch at the same offset again, we report only the copy from the
        // latest epoch.
        const auto [met, is_new] = met_.try_emplace({entry, batch.base});
        if (!is_new) {
            if (!met->second) return;
            state::RecordLocation& location = found_[*met->second].location;
            if (location.partition == batch.partition) location.written = written;
            return;
        }
        const state::Sends& sends = run_.ledger().sends();
        const state::SentBatch& sent = sends.batches()[entry];
        if (!sends.is_itemised(sent)) return;
        const auto* deletion = log.deletion_of(batch.base);
        std::optional<MissingBatch> missing;
        sends.for_each_send_in(sent, [&](std::uint32_t index, std::uint32_t number) {
            const state::Send send = sends.at({sent.producer, number});
            if (!send.ok() || send.batch != entry || send.offset != batch.base + index) return;
            if (deletion && deletion->event < send.ended) return;
            if (!missing) {
                missing = {
                    {sent.producer, number},
                    {.partition = batch.partition, .offset = send.offset, .written = written},
                    0,
                    keeper_of(log, batch)};
            }
            missing->records += 1;
        });
        if (!missing) return;
        met->second = found_.size();
        found_.push_back(*missing);
    }

    const RunState& run_;
    const state::WrittenBatches& logs_;
    /// The batches that the search has seen, keyed by sent batch and base offset. The value is the
    /// batch's index in `found_`, or std::nullopt if the batch is not in `found_`.
    std::map<std::pair<std::uint32_t, std::int64_t>, std::optional<std::size_t>> met_;
    std::vector<MissingBatch> found_;
};

}  // namespace

std::vector<MissingBatch> find_missing_batches(const RunState& run) {
    return MissingBatchSearch(run).search();
}

bool may_survive_unread(state::SendRef send, const RunState& run) {
    if (run.found_in_files.contains(send)) return true;
    const state::Ledger& ledger = run.ledger();
    const auto may_survive_at = [&](const state::RecordLocation& location) {
        const state::ReadSpan* read = ledger.record_index().final_read(location.partition);
        if (read && location.offset < read->final_end) return false;
        if (!ledger.sees_nodes()) {
            // An ISR below min.insync.replicas holds back the high watermark, which can hide a
            // record with acks=0 or acks=1 from the final read. A record with acks=all cannot be
            // hidden, because it was below the high watermark when it was acknowledged.
            const auto* state = run.losses().in_force(ledger.partition_name(location.partition));
            return ledger.sends().at(send).acks >= 0 && state &&
                   std::ssize(state->isr) < state->min_isr;
        }
        if (location.written == state::kNoNumber) return false;
        const state::WrittenBatch& batch = ledger.logs().written()[location.written];
        const auto& log = ledger.logs().at(batch.partition);
        return MissingBatchSearch(run).keeper_of(log, batch).has_value();
    };
    return std::ranges::any_of(ledger.record_index().locations_of(send), may_survive_at);
}

}  // namespace assize::checkers
