#include "checkers/white_box/forgotten_partitions.h"

namespace assize::checkers {

void ForgottenPartitions::on(const model::TransactionVerified& fact, sim::EventId event,
                             Latest latest) {
    if (!fact.error.empty()) return;
    const auto is_confirmed_now = [&](const Addition& each) {
        return !each.confirmed && each.id == fact.transactional_id &&
               each.producer_epoch == fact.producer_epoch && each.partition == fact.partition;
    };
    // A partition that was added again is no longer forgotten.
    std::erase_if(additions_, [&](const Addition& each) {
        return is_confirmed_now(each) && each.forgotten && latest == Latest::kHasIt;
    });
    for (Addition& each : additions_) {
        if (is_confirmed_now(each)) each.confirmed = event;
    }
}

void ForgottenPartitions::on_absent(sim::EventId written, sim::EventId loaded) {
    for (Addition& each : additions_) {
        if (each.written == written && !each.forgotten) each.forgotten = loaded;
    }
}

const ForgottenPartitions::Addition* ForgottenPartitions::find(std::string_view id) const {
    for (const Addition& each : additions_) {
        if (each.confirmed && each.forgotten && (id.empty() || id == each.id)) return &each;
    }
    return nullptr;
}

}  // namespace assize::checkers
