#include "checkers/invariants/transaction/forgotten_records.h"

#include <algorithm>
#include <utility>

namespace assize::checkers {

using enum UncommittedRecord::Kind;

void ForgottenRecords::add(UncommittedRecord record) {
    const bool is_known =
        record.kind == kDecision &&
        std::ranges::count(records_, record.written, &UncommittedRecord::written) > 0;
    if (!is_known) records_.push_back(std::move(record));
}

void ForgottenRecords::on(const model::TransactionVerified& fact, sim::EventId event,
                          Latest latest) {
    if (!fact.error.empty()) return;
    const auto is_confirmed_now = [&](const UncommittedRecord& each) {
        return !each.used && each.id == fact.transactional_id &&
               each.producer_epoch == fact.producer_epoch && each.partition == fact.partition;
    };
    // A partition that was added again is no longer forgotten.
    std::erase_if(records_, [&](const UncommittedRecord& each) {
        return is_confirmed_now(each) && each.forgotten && latest == Latest::kHasIt;
    });
    for (UncommittedRecord& each : records_) {
        if (is_confirmed_now(each)) each.used = event;
    }
}

void ForgottenRecords::on_absent(sim::EventId written, sim::EventId loaded) {
    for (UncommittedRecord& each : records_) {
        if (each.written == written && !each.forgotten) each.forgotten = loaded;
    }
}

std::vector<UncommittedRecord> ForgottenRecords::all() const {
    std::vector<UncommittedRecord> all = records_;
    std::erase_if(all, [](const UncommittedRecord& each) { return !each.used || !each.forgotten; });
    return all;
}

}  // namespace assize::checkers
