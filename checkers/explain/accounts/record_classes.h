#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <vector>

#include "checkers/explain/accounts/reader_history.h"
#include "checkers/properties/delivery/deleted_records.h"
#include "checkers/properties/group/delivery.h"

namespace assize::checkers {

/// Returns the class of an unprocessed record. Unless the record is lost, `class_of_copy` is called
/// for each copy that is in the log or was deleted.
RecordClass class_by_copies(
    state::SendRef send, const RunState& run, const MissingRecords& without_offsets,
    const std::function<RecordClass(const state::RecordLocation&)>& class_of_copy);

/// Finds the classes of the acknowledged records that one reader has not processed. A record is
/// unchecked unless the run has evidence for another class, so no exception in a checker can make a
/// record disappear from the account. Source: docs/reference/verdict.md#the-account-of-records.
class UnprocessedRecords {
public:
    /// Requires: The run must have ended, and the arguments must outlive this object.
    UnprocessedRecords(const ReaderHistory& reader, const RunState& run,
                       const std::vector<GroupDelivery::Part>& parts,
                       const MissingRecords& without_offsets);

    RecordClass class_of(state::SendRef send) const;
    /// Returns the deletion that took a record of the class kDeleted from the reader. Returns null
    /// after compaction, before the start of the reader, and if a real client may just have ended.
    const state::WrittenBatches::Deletion* harmful_deletion(state::SendRef send) const;

private:
    RecordClass class_of_copy(state::SendRef send, const state::RecordLocation& copy) const;
    bool is_before_start(state::SendRef send, const state::RecordLocation& copy) const;
    bool is_deleted_unread(const state::RecordLocation& copy) const;

    const ReaderHistory& reader_;
    const RunState& run_;
    const MissingRecords& without_offsets_;
    /// For a group or a pipeline, the results of the analysis of its commits, by partition.
    std::map<std::uint32_t, const Skips*> skips_;
};

}  // namespace assize::checkers
