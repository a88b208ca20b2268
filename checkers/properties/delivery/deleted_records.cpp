#include "checkers/properties/delivery/deleted_records.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "checkers/core/witness.h"
#include "checkers/properties/delivery/missing_batches.h"
#include "checkers/properties/ledger_property.h"
#include "checkers/properties/loss_witness.h"
#include "checkers/properties/unchecked_records.h"

namespace assize::checkers {

namespace {

constexpr const char* kOnlyDueDeletions = "no setting lets Kafka delete a record before it is due";

/// Judges the missing records of one partition whose producers got no offsets. Requires: The run
/// has ended.
class RecordsWithoutOffsets {
public:
    RecordsWithoutOffsets(std::uint32_t partition, const RunState& run, MissingRecords& found)
        : found_(found),
          run_(run),
          ledger_(run.ledger()),
          partition_(partition),
          name_(ledger_.partition_name(partition)),
          is_compacted_(run.may_compact(name_)),
          log_start_(run.deleted_below(name_)) {
        for (const auto& hole : ledger_.record_index().holes())
            holes_ += hole.partition == partition ? hole.end - hole.begin : 0;
        const state::Sends& sends = ledger_.sends();
        for (const state::SentBatch& batch : sends.batches()) {
            if (batch.partition != ledger_.first_partition(name_)) continue;
            has_other_writes_ |= batch.attempts > 1 || !sends.is_itemised(batch);
            sends.for_each_send_in(batch, [&](std::uint32_t, std::uint32_t number) {
                const state::Send send = sends.at({batch.producer, number});
                has_other_writes_ |= !send.ok() || send.transaction != state::kNoNumber;
                if (!is_compacted_ || send.key == state::kNoNumber) return;
                const auto [key, is_new] = keys_.try_emplace(send.key);
                key->second.is_shared |= !is_new && key->second.last.producer != batch.producer;
                key->second.last = {batch.producer, number};
            });
        }
    }

    /// Requires: `records` are in the order in which they were sent.
    void judge(const std::vector<state::SendRef>& records) {
        for (const state::SendRef ref : records) {
            if (ledger_.record_index().locations_of(ref).empty()) {
                judge_unseen(ref);
            } else {
                judge_seen(ref);
            }
        }
        // An offset that no due deletion accounts for had one of the other missing records.
        for (const auto& [ref, early] : not_due_) {
            if (!find_free_offset() || has_other_writes_ || is_compacted_) {
                add_missing(ref, "its deletion was not due: " + early.why, early.seen);
                continue;
            }
            next_ += 1;
            add_early(ref, early);
            if (!early.is_by_clock)
                found_.violations.back().guarantee = guaranteed(kOnlyDueDeletions);
        }
    }

private:
    struct Key {
        state::SendRef last;
        bool is_shared = false;  // Several producers use the key, so its last record is unknown.
    };

    /// A consumer has read the record, or a node has shown it, so its offset is known.
    void judge_seen(state::SendRef ref) {
        const state::RecordLocation last = ledger_.record_index().locations_of(ref).back();
        const auto early =
            run_.deletions().of_record(partition_, last.offset, ledger_.sends().batch_of(ref));
        if (!early || is_replaced(ref)) {
            found_.deleted += 1;
        } else if (!early->is_certain || may_be_replaced(ref)) {
            // The events of the nodes settle what clients cannot know.
            add_deleted_if(ledger_.sees_nodes(), ref);
        } else {
            add_early(ref, *early);
            found_.violations.back().scope = scope_of(ledger_, ref, last);
            found_.violations.back().guarantee = guarantee_against(*early, ref, run_);
        }
    }

    /// No reader has seen the record. It counts as deleted only if an offset is left for it.
    void judge_unseen(state::SendRef ref) {
        const state::ReadSpan* read = ledger_.record_index().final_read(partition_);
        if (ledger_.logs().at(partition_).topic_deletion()) {
            const auto unasked = run_.deletions().of_topic(topic_of(name_));
            if (unasked) add_early(ref, *unasked);
            found_.deleted += unasked ? 0 : 1;
        } else if (!read || may_survive_unread(ref, run_)) {
            found_.unchecked.insert(ref);
        } else if (holes_ > 0 && (is_replaced(ref) || may_be_replaced(ref))) {
            holes_ -= 1;
            add_deleted_if(is_replaced(ref), ref);
        } else if (find_free_offset()) {
            judge_at_free_offset(ref);
        } else {
            add_missing(ref, "too few offsets were deleted to account for it", read->final_read);
        }
    }

    void judge_at_free_offset(state::SendRef ref) {
        auto early = run_.deletions().of_record(partition_, next_, ledger_.sends().batch_of(ref));
        if (is_replaced(ref)) early.reset();
        if (early && early->is_certain) {
            not_due_.emplace_back(ref, std::move(*early));
            return;
        }
        next_ += 1;
        add_deleted_if(!early, ref);
    }

    void add_deleted_if(bool was_due, state::SendRef ref) {
        found_.deleted += was_due ? 1 : 0;
        if (!was_due) found_.unchecked.insert(ref);
    }

    void add_missing(state::SendRef ref, const std::string& why, sim::EventId seen) {
        if (may_be_above_high_watermark() && !find_free_offset()) {
            found_.unchecked.insert(ref);
        } else {
            add_loss(ref, "is missing, and " + why, seen);
        }
    }

    /// Advances `next_` to an offset below the log start offset that no acknowledged record is
    /// known to have had. Returns false if there is none.
    bool find_free_offset() {
        for (; next_ < log_start_; ++next_) {
            const auto row = ledger_.record_index().offsets(partition_).find(next_);
            if (!row || !row->send.known() || !ledger_.sends().at(row->send).ok()) return true;
        }
        return false;
    }

    /// An ISR below min.insync.replicas hides the end of the log from the final read.
    bool may_be_above_high_watermark() const {
        const LossOracle::PartitionState* last = run_.losses().in_force(name_);
        return last && std::ssize(last->isr) < last->min_isr;
    }

    /// Returns true if compaction was allowed to remove the record.
    bool is_replaced(state::SendRef ref) const {
        const Key* key = sim::lookup(keys_, ledger_.sends().at(ref).key);
        if (!key || run_.deletions().of_compacted(ledger_.sends().batch_of(ref))) return false;
        const sim::Instant* sent = sim::lookup(ledger_.sends().tombstones(), ref);
        return key->last != ref || (sent && *sent + run_.delete_retention(name_) <= run_.now());
    }

    bool may_be_replaced(state::SendRef ref) const {
        const Key* key = sim::lookup(keys_, ledger_.sends().at(ref).key);
        return key && key->is_shared &&
               !run_.deletions().of_compacted(ledger_.sends().batch_of(ref));
    }

    void add_early(state::SendRef ref, const EarlyDeletion& early) {
        found_.too_early += 1;
        add_loss(ref, "was deleted, although " + early.why,
                 early.seen == state::kNoEvent ? run_.last_event() : early.seen);
    }

    void add_loss(state::SendRef ref, const std::string& fate, sim::EventId seen) {
        const std::string summary = fmt::format("record {} {}", ledger_.name_of(ref), fate);
        const std::string producer = producer_of(ledger_, ref);
        Scope scope{.partition = name_};
        scope.client = producer;
        found_.lost.insert(ref);
        found_.violations.push_back({.anomaly = Anomaly::kLostWrite,
                                     .scope = scope,
                                     .at = seen,
                                     .describe =
                                         [summary, seen](PropertyVerdict& verdict) {
                                             verdict.summary = verdict.observed = summary;
                                             verdict.expected =
                                                 "the record, until its deletion is due";
                                             verdict.witness = {{seen, "violated here"}};
                                         },
                                     .producer = producer,
                                     .acks = ledger_.sends().at(ref).acks});
    }

    MissingRecords& found_;
    const RunState& run_;
    const state::Ledger& ledger_;
    const std::uint32_t partition_;
    const std::string& name_;
    const bool is_compacted_;
    const std::int64_t log_start_;
    std::int64_t next_ = 0;   // The lower offsets are accounted for.
    std::int64_t holes_ = 0;  // The empty offsets in the final read that are not accounted for.
    /// True if markers, duplicates or unacknowledged records can have taken offsets.
    bool has_other_writes_ = false;
    std::map<std::uint32_t, Key> keys_;  // Empty unless the partition is compacted.
    std::vector<std::pair<state::SendRef, EarlyDeletion>> not_due_;
};

/// Returns true if no election and no fault of a disk can have removed the record from the log.
bool has_stayed_in_log(state::SendRef record, const RunState& run) {
    for (const NodeSetup& node : run.setup().nodes) {
        const ProcessHistory::Process& process = run.processes().find(node.name);
        if (process.lost_power_at || process.wiped_at || process.had_disk_fault) return false;
    }
    const state::Ledger& ledger = run.ledger();
    const state::SentBatch* batch = ledger.sends().batch_of(record);
    if (!batch) return false;
    const std::string& name = ledger.partition_name(batch->partition);
    const LossOracle::PartitionState* last = run.losses().in_force(name);
    if (!last || last->leader_epoch == 0) return true;
    if (last->decided_at < batch->first_sent && last->leader == batch->last_broker) return true;
    // A record that a consumer has read was committed, so each clean election keeps it.
    return !run.losses().unclean_in_view().contains(name) &&
           std::ranges::any_of(ledger.record_index().locations_of(record),
                               [](const auto& each) { return each.delivered != state::kNoEvent; });
}

}  // namespace

std::optional<Guarantee> guarantee_against(const EarlyDeletion& early, state::SendRef record,
                                           const RunState& run) {
    if (run.ledger().sees_nodes() || !early.is_certain || early.is_by_clock || !record.known() ||
        !has_stayed_in_log(record, run))
        return std::nullopt;
    return guaranteed(kOnlyDueDeletions);
}

bool is_gone_unseen(state::SendRef record, const state::Ledger& ledger) {
    const state::Send send = ledger.sends().at(record);
    return !ledger.sees_nodes() && send.ok() && send.offset == state::kNoOffset &&
           send.batch != state::kNoNumber && send.partition != state::kNoNumber &&
           ledger.record_index().locations_of(record).empty() &&
           ledger.record_index().row_of(record).fate == state::SendFate::kOpen;
}

MissingRecords judge_without_offsets(const RunState& run) {
    const state::Ledger& ledger = run.ledger();
    const state::Sends& sends = ledger.sends();
    std::map<std::uint32_t, std::vector<state::SendRef>> missing;  // By partition.
    sends.for_each([&](state::SendRef ref) {
        const state::Send send = sends.at(ref);
        if (!send.ok() || send.offset != state::kNoOffset) return;
        const state::SendFate fate = ledger.record_index().row_of(ref).fate;
        const auto locations = ledger.record_index().locations_of(ref);
        if (fate == state::SendFate::kDeleted) missing[locations.back().partition].push_back(ref);
        if (is_gone_unseen(ref, ledger)) missing[send.partition].push_back(ref);
    });
    MissingRecords found;
    for (auto& [partition, records] : missing) {
        std::ranges::sort(records, {},
                          [&](auto ref) { return std::pair(sends.at(ref).batch, ref); });
        RecordsWithoutOffsets(partition, run, found).judge(records);
    }
    return found;
}

}  // namespace assize::checkers
