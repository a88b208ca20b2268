#include "model/client/consumer/completed_fetch.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <utility>

#include "model/wire/batch_range.h"
#include "model/wire/control_batch.h"

namespace assize::model::client {

std::vector<AbortedTransaction> aborted_in(
    const wire::FetchResponse::Response::Partition& response) {
    std::vector<AbortedTransaction> aborted;
    if (!response.aborted_transactions) return aborted;
    for (const auto& reported : *response.aborted_transactions) {
        aborted.push_back({.first_offset = Offset(reported.first_offset),
                           .producer_id = ProducerId(reported.producer_id)});
    }
    return aborted;
}

CompletedFetch::CompletedFetch(wire::Bytes bytes, Offset position, std::optional<LeaderEpoch> epoch,
                               bool check_crcs, std::vector<AbortedTransaction> aborted)
    : rest_(std::move(bytes)),
      position_(position),
      position_epoch_(epoch),
      check_crcs_(check_crcs),
      aborted_(std::move(aborted)) {
    std::ranges::sort(aborted_, std::greater<>());
}

sim::Result<std::vector<wire::Record>, wire::ErrorCode> CompletedFetch::take(std::size_t at_most) {
    std::vector<wire::Record> taken;
    while (taken.size() < at_most) {
        if (next_ == records_.size()) {
            const auto opened = open_next_batch();
            if (!opened && taken.empty()) return sim::Failure(opened.error());
            if (!opened || !*opened) break;
            continue;
        }
        const std::size_t count = std::min(at_most - taken.size(), records_.size() - next_);
        const bool is_copied = !taken.empty() || count < records_.size();
        if (is_copied && taken.capacity() < taken.size() + count) {
            taken.reserve(std::min(at_most, 4 * (taken.size() + records_.size())));
        }
        take_whole_or_part(count, taken);
        position_ = next_ == records_.size() ? batch_end_ : model::next(taken.back().offset);
        position_epoch_ = batch_epoch_;
    }
    return taken;
}

void CompletedFetch::take_whole_or_part(std::size_t count, std::vector<wire::Record>& taken) {
    if (taken.empty() && count == records_.size()) {
        taken = std::exchange(records_, {});
        next_ = 0;
        return;
    }
    const auto from = records_.begin() + static_cast<std::ptrdiff_t>(next_);
    std::move(from, from + static_cast<std::ptrdiff_t>(count), std::back_inserter(taken));
    next_ += count;
}

Offset CompletedFetch::end() const {
    Offset end = next_ < records_.size() ? batch_end_ : position_;
    for (const wire::RecordBatchView batch : wire::BatchRange(rest_.span())) {
        end = std::max(end, batch.next_offset());
    }
    return end;
}

bool CompletedFetch::exhausted() const {
    if (next_ != records_.size()) return false;
    if (rest_.empty()) return true;
    const auto batch = wire::first_batch(rest_.span());
    return !batch && batch.error() == wire::BatchError::kPartial;
}

sim::Result<bool, wire::ErrorCode> CompletedFetch::open_next_batch() {
    if (exhausted()) return false;
    const auto batch = wire::first_batch(rest_.span());
    if (!batch || (check_crcs_ && !wire::check_crc(*batch))) {
        return sim::Failure(wire::ErrorCode::kCorruptMessage);
    }
    TRY(unpack(*batch));
    batch_end_ = batch->next_offset();
    batch_epoch_ = batch->leader_epoch();
    rest_ = rest_.slice(batch->size_bytes());
    if (next_ == records_.size() && position_ < batch_end_) {  // Only skipped records.
        position_ = batch_end_;
        position_epoch_ = batch_epoch_;
    }
    return true;
}

sim::Result<void, wire::ErrorCode> CompletedFetch::unpack(const wire::RecordBatchView& batch) {
    records_.clear();
    next_ = 0;
    const bool aborted = is_aborted(batch);
    if (aborted || batch.is_control() || batch.next_offset() <= position_) return {};
    auto records = batch.records_sharing(rest_);
    if (!records) return sim::Failure(wire::ErrorCode::kCorruptMessage);
    records_ = std::move(*records);
    for (wire::Record& record : records_) record.leader_epoch = batch.leader_epoch();
    while (next_ < records_.size() && records_[next_].offset < position_) ++next_;
    return {};
}

// Requires: called for each batch, in order.
bool CompletedFetch::is_aborted(const wire::RecordBatchView& batch) {
    const auto producer = batch.producer_id();
    if (!producer) return false;
    while (!aborted_.empty() && aborted_.back().first_offset <= batch.last_offset()) {
        aborting_.insert(aborted_.back().producer_id);
        aborted_.pop_back();
    }
    if (aborting_.empty() || !batch.is_transactional()) return false;
    if (!batch.is_control()) return aborting_.contains(*producer);
    if (wire::control_type(batch) == wire::ControlType::kAbort) aborting_.erase(*producer);
    return false;
}

}  // namespace assize::model::client
