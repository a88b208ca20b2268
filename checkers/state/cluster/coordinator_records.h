#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "checkers/state/cluster/epoch_runs.h"
#include "sim/stable_sort.h"

namespace assize::checkers {

/// Records that coordinators wrote, split by whether the log of the latest coordinator has them.
///
/// An uncommitted record can disappear and come back. For example, broker 1 writes the record, and
/// broker 2 then becomes the coordinator without it. If broker 1 takes over again before it has
/// truncated its log, the record is back.
///
/// `Record` must have the fields `written_at` (its offset in the log) and `coordinator_epoch`.
template <class Record>
struct CoordinatorRecords {
    /// The records that are in the latest coordinator's log, sorted by offset.
    std::vector<Record> present = {};
    std::vector<Record> absent = {};

    /// Called when a coordinator writes a record. `is_replaced` is true if a newer coordinator has
    /// already loaded its log.
    void add(Record record, bool is_replaced) {
        (is_replaced ? absent : present).push_back(std::move(record));
    }
    /// Called when a coordinator has loaded its log up to `end`. If the content of that log is
    /// unknown, the caller passes an empty `log`.
    void on_loaded(const EpochRuns& log, std::int64_t end) {
        const auto sort_in = [&](Record& record, std::optional<std::int32_t> epoch_in_log) {
            const bool is_there =
                record.written_at < end && epoch_in_log == record.coordinator_epoch;
            (is_there ? present : absent).push_back(std::move(record));
        };
        CoordinatorRecords before = std::exchange(*this, {});
        for (Record& each : before.present) {
            sort_in(each, log.epoch_at(each.written_at).value_or(each.coordinator_epoch));
        }
        for (Record& each : before.absent) sort_in(each, log.epoch_at(each.written_at));
        sim::stable_sort(present, {}, &Record::written_at);
    }

    /// Forgets the absent records of an epoch. Call this after on_loaded(). A coordinator can lose
    /// records and then lead again in the same epoch. Its new records reuse the offsets and the
    /// epoch of the lost records, and must not be mistaken for them.
    void forget_absent_of(std::int32_t coordinator_epoch) {
        std::erase_if(absent, [&](const Record& each) {
            return each.coordinator_epoch == coordinator_epoch;
        });
    }

    struct Found {
        const Record* record;  // Null if no record matches.
        bool is_present;
    };
    /// Returns the first matching record. Present records are searched before absent records.
    template <class Predicate>
    Found find(Predicate matches) const {
        for (const std::vector<Record>* records : {&present, &absent}) {
            const auto found = std::ranges::find_if(*records, matches);
            if (found != records->end()) return {&*found, records == &present};
        }
        return {nullptr, false};
    }
};

}  // namespace assize::checkers
