#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "checkers/explain/accounts/reader_history.h"
#include "checkers/properties/group/delivery.h"

namespace assize::checkers {

/// Finds the classes of the acknowledged records that one reader has not processed. A record is
/// unchecked unless the run has evidence for another class, so no exception in a checker can make a
/// record disappear from the account. Source: docs/results.md#the-account-of-records.
class UnprocessedRecords {
public:
    /// Requires: The run must have ended, and the arguments must outlive this object.
    UnprocessedRecords(const ReaderHistory& reader, const RunState& run,
                       const std::vector<GroupDelivery::Part>& parts);

    RecordClass class_of(state::SendRef send) const;

private:
    RecordClass class_of_copy(state::SendRef send, const state::RecordLocation& copy) const;
    bool is_before_start(state::SendRef send, const state::RecordLocation& copy) const;
    bool is_deleted_unread(const state::RecordLocation& copy) const;

    const ReaderHistory& reader_;
    const RunState& run_;
    /// For a group or a pipeline, the results of the analysis of its commits, by partition.
    std::map<std::uint32_t, const Skips*> skips_;
};

}  // namespace assize::checkers
