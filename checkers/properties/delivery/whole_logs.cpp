#include "checkers/properties/delivery/whole_logs.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace assize::checkers {

namespace {

bool is_written(const state::Send& send, const state::Ledger& ledger) {
    return send.ok() && (send.transaction == state::kNoNumber ||
                         ledger.transactions().all()[send.transaction].is_reported(
                             state::Transaction::End::kCommit));
}

class LogComparison {
public:
    LogComparison(const std::map<std::string, ReadLog>& logs, const RunState& run)
        : run_(run), ledger_(run.ledger()), sends_(ledger_.sends()) {
        for (const auto& [name, log] : logs) {
            const std::uint32_t partition = ledger_.find_partition(name);
            logs_[partition] = &log;
            first_to_keep_[partition] =
                run.deletions().first_to_keep(partition).value_or(log.start);
            for (const auto& [offset, record] : log.records) {
                if (record.key) last_offsets_[{partition, *record.key}] = offset;
            }
        }
        for (const auto& [ref, sent] : sends_.tombstones()) {
            const state::Send send = sends_.at(ref);
            if (send.key == state::kNoNumber) continue;
            sim::EventId& last = deletable_until_.try_emplace(key_of(send), 0).first->second;
            last = std::max(last, send.has_ended && send.ok() ? send.ended : run.last_event());
        }
    }

    ComparedLogs compare() const {
        ComparedLogs found;
        sends_.for_each([&](state::SendRef ref) {
            const state::Send send = sends_.at(ref);
            const ReadLog* log = sim::value_or(logs_, send.partition, nullptr);
            if (!log || !send.ok() || send.offset == state::kNoOffset || send.ended > log->began)
                return;
            if (is_accounted_for(ref, send, *log)) {
                found.accounted += 1;
            } else if (found.problem.empty()) {
                found.problem = fmt::format("{} lacks the acknowledged record {} at offset {}",
                                            ledger_.partition_name(send.partition),
                                            ledger_.name_of(ref), send.offset);
            }
        });
        return found;
    }

private:
    using Key = std::pair<std::uint32_t, std::string_view>;  // With its partition.

    Key key_of(const state::Send& send) const { return {send.partition, ledger_.word(send.key)}; }

    bool is_accounted_for(state::SendRef ref, const state::Send& send, const ReadLog& log) const {
        if (const auto* record = sim::lookup(log.records, send.offset)) return record->send == ref;
        if (send.offset < log.start) return send.offset < first_to_keep_.at(send.partition);
        if (!run_.may_compact(ledger_.partition_name(send.partition))) return false;
        if (!is_written(send, ledger_)) return true;  // Compaction removes aborted records.
        if (send.key == state::kNoNumber) return false;
        // A tombstone may be gone too, but only together with all earlier values of its key.
        const std::int64_t* last = sim::lookup(last_offsets_, key_of(send));
        return last ? *last > send.offset
                    : send.invoked < sim::value_or(deletable_until_, key_of(send), state::kNoEvent);
    }

    const RunState& run_;
    const state::Ledger& ledger_;
    const state::Sends& sends_;
    std::map<std::uint32_t, const ReadLog*> logs_;
    std::map<std::uint32_t, std::int64_t> first_to_keep_;
    std::map<Key, std::int64_t> last_offsets_;
    /// The last event at which a tombstone of each key can have been written.
    std::map<Key, sim::EventId> deletable_until_;
};

}  // namespace

ComparedLogs compare_with_sends(const std::map<std::string, ReadLog>& logs, const RunState& run) {
    return LogComparison(logs, run).compare();
}

std::int64_t written_by(std::string_view producer, const RunState& run) {
    const state::Sends& sends = run.ledger().sends();
    const std::uint32_t number = sends.find_producer(producer);
    if (number == state::kNoNumber) return 0;
    std::int64_t written = 0;
    for (const state::Send& each : sends.of(number)) written += is_written(each, run.ledger());
    return written;
}

}  // namespace assize::checkers
