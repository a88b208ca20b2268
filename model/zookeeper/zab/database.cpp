#include "model/zookeeper/zab/database.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "model/events/zab.h"
#include "sim/invariant.h"

namespace assize::model::zookeeper::zab {

namespace {

constexpr const char* kAcceptedEpochFile = "acceptedEpoch";
constexpr const char* kCurrentEpochFile = "currentEpoch";

std::string snapshot_name(Zxid zxid) {
    return file_name("snapshot", zxid);
}

}  // namespace

Database::Database(sim::Fiber& fiber, const PeerOptions& options, StateMachine& machine,
                   DataDirectory& directory, const Tracer& tracer)
    : options_(options),
      machine_(machine),
      directory_(directory),
      tracer_(tracer),
      random_(fiber.process()
                  .simulation()
                  .random("zab.snapshots")
                  .split(fiber.process().name(), fiber.incarnation().id().value())),
      log_(directory) {}

void Database::load(sim::Fiber& fiber) {
    directory_.create(fiber);
    snapshots_ = directory_.list(fiber, "snapshot");
    for (auto zxid = snapshots_.rbegin(); zxid != snapshots_.rend(); ++zxid) {
        const auto snapshot = directory_.load(fiber, snapshot_name(*zxid));
        if (!snapshot || snapshot->number != zxid->value()) continue;
        if (!machine_.restore(*zxid, snapshot->bytes)) continue;
        base_ = applied_ = *zxid;
        break;
    }
    for (const Transaction& transaction : log_.load(fiber, base_)) {
        entries_.push_back({transaction, std::nullopt});
    }
    synced_ = last();
    if (!snapshots_.empty() && last() < *snapshots_.rbegin()) {
        directory_.fail(fiber, snapshot_name(*snapshots_.rbegin()), "CRC check failed");
    }
    accepted_epoch_ = load_epoch(fiber, kAcceptedEpochFile);
    current_epoch_ = load_epoch(fiber, kCurrentEpochFile);
    tracer_.emit(ZabStarted{.server = tracer_.server(),
                            .servers = static_cast<std::int32_t>(options_.servers.size()),
                            .snapshot_zxid = base_.value(),
                            .last_zxid = last().value(),
                            .accepted_epoch = accepted_epoch_.value(),
                            .current_epoch = current_epoch_.value()},
                 last());
}

Epoch Database::load_epoch(sim::Fiber& fiber, const std::string& name) {
    if (!directory_.has(name)) return Epoch(0);
    const auto stored = directory_.load(fiber, name);
    if (!stored) directory_.fail(fiber, name, "CRC check failed");
    return Epoch(static_cast<std::int32_t>(stored->number));
}

void Database::write_log(sim::Fiber& fiber, const std::function<void()>& on_synced) {
    std::int64_t until_snapshot = draw_snapshot_interval();
    for (;;) {
        while (!writing_) write_started_.wait(fiber);
        while (!unwritten_.empty()) {
            const std::vector<Transaction> batch = std::exchange(unwritten_, {});
            log_.append(fiber, batch);
            synced_ = batch.back().zxid;
            tracer_.emit(ZabLogSynced{tracer_.server(), synced_.value()}, synced_);
            on_synced();
            until_snapshot -= std::ssize(batch);
            if (until_snapshot > 0) continue;
            until_snapshot = draw_snapshot_interval();
            take_snapshot(fiber);
        }
        writing_ = false;
        write_ended_.notify_all();
    }
}

// The interval is random so that the servers do not all take a snapshot at once.
std::int64_t Database::draw_snapshot_interval() {
    return random_.between(options_.snap_count / 2, options_.snap_count);
}

void Database::take_snapshot(sim::Fiber& fiber) {
    const Zxid zxid = applied_;
    if (zxid == Zxid(0) || snapshots_.contains(zxid)) return;
    const wire::Bytes state = machine_.snapshot();
    log_.roll();
    directory_.store(fiber, snapshot_name(zxid), {zxid.value(), state});
    snapshots_.insert(zxid);
    tracer_.emit(ZabSnapshotTaken{tracer_.server(), zxid.value(), std::ssize(state.span())}, zxid);

    const std::int32_t retained = std::max(options_.snap_retain_count, 1);
    if (std::ssize(snapshots_) < retained) return;
    while (std::ssize(snapshots_) > retained) remove_snapshot(fiber, *snapshots_.begin());
    log_.purge(fiber, *snapshots_.begin());
}

void Database::remove_snapshot(sim::Fiber& fiber, Zxid zxid) {
    directory_.remove(fiber, snapshot_name(zxid));
    snapshots_.erase(zxid);
}

void Database::store_accepted_epoch(sim::Fiber& fiber, Epoch epoch) {
    directory_.store(fiber, kAcceptedEpochFile, {epoch.value()});
    accepted_epoch_ = epoch;
    emit_epochs();
}

void Database::store_current_epoch(sim::Fiber& fiber) {
    if (current_epoch_ == accepted_epoch_) return;
    directory_.store(fiber, kCurrentEpochFile, {accepted_epoch_.value()});
    current_epoch_ = accepted_epoch_;
    emit_epochs();
}

void Database::emit_epochs() const {
    tracer_.emit(ZabEpochStored{.server = tracer_.server(),
                                .accepted_epoch = accepted_epoch_.value(),
                                .current_epoch = current_epoch_.value()},
                 accepted_epoch_);
}

std::optional<Zxid> Database::floor(Zxid zxid) const {
    if (zxid < base_) return std::nullopt;
    const auto next = first_after(zxid);
    return next == entries_.begin() ? base_ : std::prev(next)->transaction.zxid;
}

std::vector<Transaction> Database::between(Zxid after, Zxid last) const {
    std::vector<Transaction> transactions;
    for (auto entry = first_after(after), end = first_after(last); entry < end; ++entry) {
        transactions.push_back(entry->transaction);
    }
    return transactions;
}

std::deque<Database::Entry>::const_iterator Database::first_after(Zxid zxid) const {
    const auto is_before = [&](const Entry& entry) { return entry.transaction.zxid <= zxid; };
    return std::partition_point(entries_.begin(), entries_.end(), is_before);
}

void Database::append(Entry entry) {
    INVARIANT(entry.transaction.zxid > last(), "zxids increase");
    tracer_.emit<ZabLogged>(entry.transaction);
    unwritten_.push_back(entry.transaction);
    entries_.push_back(std::move(entry));
}

void Database::start_write() {
    if (writing_ || unwritten_.empty()) return;
    writing_ = true;
    write_started_.notify_one();
}

void Database::flush(sim::Fiber& fiber) {
    start_write();
    while (writing_) write_ended_.wait(fiber);
}

void Database::apply(Zxid committed) {
    while (applied_entries_ < entries_.size()) {
        // A copy, since the state machine may append.
        const Entry entry = entries_[applied_entries_];
        if (entry.transaction.zxid > committed) return;
        tracer_.emit<ZabApplied>(entry.transaction);
        applied_ = entry.transaction.zxid;
        if (std::cmp_less(applied_entries_, options_.commit_log_count)) {
            applied_entries_ += 1;
        } else {
            base_ = entries_.front().transaction.zxid;
            entries_.pop_front();
        }
        machine_.apply(entry.transaction, entry.request);
    }
}

void Database::forget_requests() {
    for (Entry& entry : entries_) entry.request.reset();
}

void Database::truncate(sim::Fiber& fiber, Zxid zxid) {
    INVARIANT(zxid >= applied_, "applied transactions are not truncated");
    const Zxid kept = *floor(zxid);
    tracer_.emit(
        ZabTruncated{.server = tracer_.server(), .from_zxid = last().value(), .zxid = kept.value()},
        last());
    while (last() > kept) entries_.pop_back();
    synced_ = kept;
    log_.truncate(fiber, kept);
}

void Database::install(sim::Fiber& fiber, ServerId leader, Zxid zxid, const wire::Bytes& snapshot) {
    // The old history goes beyond the snapshot only if the ensemble has lost committed data.
    while (!snapshots_.empty() && *snapshots_.rbegin() > zxid) {
        remove_snapshot(fiber, *snapshots_.rbegin());
    }
    log_.truncate(fiber, zxid);
    log_.roll();

    directory_.store(fiber, snapshot_name(zxid), {zxid.value(), snapshot});
    snapshots_.insert(zxid);
    tracer_.emit(
        ZabSnapshotInstalled{
            .server = tracer_.server(), .leader = leader.value(), .zxid = zxid.value()},
        zxid);
    if (!machine_.restore(zxid, snapshot)) directory_.fail(fiber, snapshot_name(zxid), "invalid");
    entries_.clear();
    applied_entries_ = 0;
    base_ = applied_ = synced_ = zxid;

    log_.purge(fiber, zxid);
    while (snapshots_.size() > 1) remove_snapshot(fiber, *snapshots_.begin());
}

}  // namespace assize::model::zookeeper::zab
