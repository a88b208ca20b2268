#include "model/transaction/producer_ids.h"

#include "model/wire/error_code.h"
#include "model/wire/messages/allocate_producer_ids.h"

namespace assize::model::transaction {

void ProducerIds::refill(sim::Fiber& fiber, sim::Deadline deadline) {
    const auto turn = turn_.lock(fiber, deadline);
    const auto epoch = broker_epoch_();
    if (!turn || !epoch || next_ != end_) return;
    wire::AllocateProducerIdsRequest request{.broker_id = broker_.value(),
                                             .broker_epoch = epoch->value()};
    const auto block = controllers_.allocate_producer_ids(fiber, request, deadline);
    if (!block || block->error_code != wire::ErrorCode::kNone) return;
    next_ = block->producer_id_start;
    end_ = next_ + block->producer_id_len;
}

std::optional<ProducerId> ProducerIds::take() {
    return next_ < end_ ? std::optional(ProducerId(next_++)) : std::nullopt;
}

}  // namespace assize::model::transaction
