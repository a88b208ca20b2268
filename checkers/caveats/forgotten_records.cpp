#include "checkers/caveats/forgotten_records.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "checkers/core/witness.h"

namespace assize::checkers {

using enum UncommittedRecord::Kind;

std::string UncommittedRecord::in_words() const {
    if (kind == kAddition) {
        return fmt::format(
            "a bug of Kafka 4.4: a new coordinator confirmed {} for {} before that was committed, "
            "and the next one did not know it (docs/kafka/lost-partition-of-transaction.md)",
            partition, id);
    }
    return fmt::format(
        "a bug of Kafka 4.4: a new coordinator sent markers of {} before the decision was "
        "committed, and the next one did not know it (docs/kafka/lost-decision-of-transaction.md)",
        id);
}

void UncommittedRecord::add_to(std::vector<WitnessStep>& witness) const {
    if (kind == kAddition) {
        witness.insert(witness.begin(), {{written, "this record is not committed"},
                                         {loaded, "it loads the record"},
                                         {*used, "confirmed without a commit"},
                                         {*forgotten, "it lacks the partition"}});
    } else {
        witness.insert(witness.begin(), {{*used, "the decision is not committed"},
                                         {*forgotten, "it lacks the decision"}});
    }
    keep_few(witness);
}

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

const UncommittedRecord* ForgottenRecords::find(const Query& query) const {
    const auto found = std::ranges::find_if(records_, [&](const UncommittedRecord& each) {
        return each.used && each.forgotten && each.kind == query.kind.value_or(each.kind) &&
               (query.id.empty() || each.id == query.id) &&
               (!query.written_before || each.written < *query.written_before);
    });
    return found == records_.end() ? nullptr : &*found;
}

}  // namespace assize::checkers
