#include "checkers/explain/impact/deletions.h"

#include <fmt/format.h>

#include <map>
#include <string>
#include <string_view>
#include <utility>

namespace assize::checkers {

namespace {

using state::kNoEvent;
using state::kNoNumber;
using state::OffsetFate;
using state::OffsetRow;

std::string_view limit_of(state::Logs::DeletedBy by) {
    switch (by) {
        case state::Logs::DeletedBy::kRetentionMs: return "retention.ms";
        case state::Logs::DeletedBy::kRetentionBytes: return "retention.bytes";
        case state::Logs::DeletedBy::kDeleteRecords: return "DeleteRecords";
        case state::Logs::DeletedBy::kTopicDeletion: return "topic deletion";
    }
    return "?";
}

/// Whether a consumer could have read the record, and none did.
bool is_unread(const state::Ledger& ledger, const OffsetRow& row) {
    if (row.fate != OffsetFate::kDeleted || row.seen != kNoEvent || row.written == kNoNumber) {
        return false;
    }
    if (row.compacted_elsewhere) return false;
    const state::WrittenBatch& batch = ledger.logs().written()[row.written];
    return batch.by_client && batch.committed != kNoEvent &&
           ledger.logs().fate_of(batch) != state::TransactionFate::kAborted;
}

}  // namespace

std::vector<DeletedUnread> find_deleted_unread(const state::Ledger& ledger) {
    std::map<state::Logs::DeletedBy, std::int64_t> records;
    const state::RecordIndex& record_index = ledger.record_index();
    const auto& logs = ledger.logs().partitions();
    for (std::uint32_t i = 0; i < record_index.partitions() && i < logs.size(); ++i) {
        if (logs[i].deletions.empty()) continue;
        record_index.offsets(i).for_each([&](std::int64_t offset, const OffsetRow& row) {
            if (!is_unread(ledger, row)) return;
            if (const state::Logs::Deletion* deletion = logs[i].deletion_of(offset)) {
                records[deletion->by] += 1;
            }
        });
    }
    std::vector<DeletedUnread> all;
    for (const auto& [by, count] : records) {
        all.push_back({.limit = std::string(limit_of(by)), .records = count});
    }
    return all;
}

std::vector<ImpactTotal> find_expired(const std::vector<GroupDelivery::Part>& parts) {
    std::map<std::string, std::pair<std::int64_t, std::int64_t>> groups;  // Expired, and all.
    for (const GroupDelivery::Part& part : parts) {
        auto& [expired, all] = groups[part.group];
        expired += part.skips.expired;
        all += part.repeats.records + part.skips.skipped + part.skips.never_seen;
    }
    std::vector<ImpactTotal> impacts;
    for (const auto& [group, counts] : groups) {
        const auto& [expired, all] = counts;
        if (expired == 0) continue;
        impacts.push_back(
            {.impact = Impact::kSkipped,
             .records = expired,
             .of = all,
             .what = fmt::format("records that group {} had to process", group),
             .property = {},
             .sentence = fmt::format("retention deleted them before group {} read them", group)});
    }
    return impacts;
}

}  // namespace assize::checkers
