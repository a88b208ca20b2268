#include "model/replication/fetch_set.h"

#include <algorithm>

namespace assize::model::replication {

FetchSet::FetchSet(const FetchSet& other) : next_rank_(other.next_rank_) {
    for (const auto& [key, entry] : other.entries_) {
        active_.emplace(entry.rank, &entries_.try_emplace(key, *this, Kept(entry)).first->second);
    }
}

FetchSet::Entry& FetchSet::put(const Key& key) {
    auto found = entries_.find(key);
    if (found == entries_.end()) {
        const Kept kept{.key = key, .rank = next_rank_++, .name = key.topic};
        found = entries_.try_emplace(key, *this, kept).first;
    }
    activate(found->second);
    return found->second;
}

void FetchSet::forget(const Key& key) {
    active_.erase(put(key).rank);
    entries_.erase(key);
}

void FetchSet::activate_all() {
    if (!has_idle()) return;
    for (auto& [key, entry] : entries_) activate(entry);
}

void FetchSet::activate(Entry& entry) {
    if (!active_.try_emplace(entry.rank, &entry).second) return;
    entry.unlink();
    update_follower(entry);
    if (is_fetching_) entry.replica = entry.read_from.lock();
    if (waiting_ && entry.replica) watch(entry, waits_since_);
}

void FetchSet::remember() {
    const std::size_t moved_from = next_rank_;
    for (auto at = active_.begin(); at != active_.end() && at->first < moved_from;) {
        const auto place = at++;
        Entry& entry = *place->second;
        const FetchedPartition& found = entry.found;
        // Without a high watermark, the next response lists the partition again.
        const bool has_error = found.error != wire::ErrorCode::kNone || found.diverging_epoch;
        entry.high_watermark = has_error ? std::nullopt : found.high_watermark;
        entry.log_start = found.log_start;
        if (entry.goes_last) {
            auto node = active_.extract(place);
            node.key() = entry.rank = next_rank_++;
            active_.insert(active_.end(), std::move(node));
            continue;
        }
        const auto replica = has_error ? nullptr : entry.read_from.lock();
        if (!replica || !replica->is_idle(params_, entry.fetch, found)) continue;
        replica->add_idle_watch(entry, params_.follower);
        active_.erase(place);
    }
}

// --- A fetch.

void FetchSet::begin_fetch(const FetchParams& params) {
    if (params != params_) {
        activate_all();
        params_ = params;
    }
    is_fetching_ = true;
    std::swap(passes_, passes_before_);
    passes_.clear();
}

void FetchSet::pass(std::size_t rank, sim::WallInstant now) {
    const Passes& last = passes_.empty() ? passes_before_ : passes_;
    // A follower was caught up at the greatest of all times, even if the clock is set back.
    if (!last.empty() && now < last.back().second) update_followers();
    if (!passes_.empty() && passes_.back().second == now) passes_.pop_back();
    passes_.emplace_back(rank, now);
}

void FetchSet::begin_wait(WaitingFiber& waiting, std::uint64_t turn) {
    waiting_ = &waiting;
    waits_since_ = turn;
}

void FetchSet::watch(Entry& entry, std::optional<std::uint64_t> turn) {
    entry.replica->add_watch(entry.watch.emplace(*waiting_, entry.rank), params_.isolation,
                             entry.found.visible_end(params_.isolation), turn);
}

void FetchSet::end_fetch() {
    is_fetching_ = false;
    waiting_ = nullptr;
    for (const auto& [rank, entry] : active_) {
        entry->rejection = wire::ErrorCode::kNone;
        entry->watch.reset();
        entry->replica.reset();
    }
}

void FetchSet::update_follower(const Entry& entry) const {
    const auto replica = params_.follower ? entry.read_from.lock() : nullptr;
    if (!replica) return;
    for (const Passes* passes : {&passes_, &passes_before_}) {
        const auto passed =
            std::ranges::lower_bound(*passes, entry.rank, {}, &Passes::value_type::first);
        if (passed == passes->end()) continue;
        return replica->on_idle_fetch(params_.follower->broker, passed->second);
    }
}

void FetchSet::update_followers() const {
    for (const auto& [key, entry] : entries_) {
        if (entry.is_linked()) update_follower(entry);
    }
}

}  // namespace assize::model::replication
