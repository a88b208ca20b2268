#include "checkers/invariants/timeouts/early_expiry_checker.h"

#include <fmt/format.h>

#include <algorithm>

#include "checkers/invariants/invariant_table.h"

namespace assize::checkers {

namespace {

// The wall clock at the start of a run, which is 2026-01-01T00:00:00Z.
constexpr sim::Duration kWallAtStart = sim::Duration::seconds(1'767'225'600);
constexpr sim::Duration kWallTick = sim::Duration::milliseconds(1);

// The numbers in the keys that are not about a producer id. Producer ids are not negative.
constexpr std::int64_t kOfGroup = -1, kOfEmptyGroup = -2, kOfCommit = -3, kOfLastChange = -4;

}  // namespace

void EarlyExpiryChecker::set_config(const RunConfig& setup) {
    const auto is_exact = [](const NodeSetup& node) {
        return node.clock_ahead == sim::Duration::zero() && node.clock_drift_ppb == 0;
    };
    if (std::ranges::all_of(setup.nodes, is_exact)) setup_ = &setup;
}

void EarlyExpiryChecker::on_setting(const Settings& event) {
    const auto* changed = event.as<model::ConfigChanged>();
    if (!changed || changed->key == "producer.id.expiration.ms") setup_ = nullptr;
}

void EarlyExpiryChecker::on_reset(const Resets& event) {
    if (event.emitter) last_.erase(event.emitter->process);
}

void EarlyExpiryChecker::on_use(const Uses& event) {
    if (!setup_ || !event.emitter) return;
    if (const auto* batch = event.as<model::BatchAppended>()) {
        if (!batch->producer_id) return;
        // Kafka measures from the timestamp of the batch, which the producer may have set.
        with_partition<model::BatchAppended>(shadows_, event, [&](const auto&, const auto& logs) {
            note(event, {logs.label, *batch->producer_id}, batch->max_timestamp_ms);
        });
    } else if (const auto* expired = event.as<model::ProducersExpired>()) {
        with_partition<model::ProducersExpired>(
            shadows_, event, [&](const auto&, const auto& logs) {
                for (const std::int64_t id : expired->producer_ids) {
                    check(event, {fmt::format("producer id {} in {}", id, logs.label), logs.label},
                          last_use(event, {logs.label, id}), &NodeTimeouts::producer_id_expiration);
                }
            });
    } else if (const auto* changed = event.as<model::TransactionStateChanged>()) {
        on_transaction(event, *changed);
    } else if (!setup_->has_real_clients) {
        // An old version of OffsetCommit lets a real client choose the retention of its offsets.
        on_offsets(event);
    }
}

/// The offsets of an empty classic group expire together, counted from when the last member left.
/// Other offsets expire one by one, counted from their commit.
/// Source: Kafka, OffsetExpirationConditionImpl (KIP-211).
void EarlyExpiryChecker::on_offsets(const Uses& event) {
    const auto commit_of = [](const auto& payload) {
        return Key(fmt::format("{} {}", payload.group, payload.partition), kOfCommit);
    };
    Times& own = last_[event.emitter->process];
    if (const auto* committed = event.as<model::OffsetCommitted>()) {
        first_.try_emplace(Key(committed->group, kOfGroup), wall_ms(event));
        if (committed->generation >= 0) own[commit_of(*committed)] = wall_ms(event);
    } else if (const auto* changed = event.as<model::GroupStateChanged>()) {
        first_.try_emplace(Key(changed->group, kOfGroup), wall_ms(event));
        const bool is_left = changed->protocol != "consumer" && changed->to == "Empty" &&
                             changed->from == "PreparingRebalance";
        own[Key(changed->group, kOfEmptyGroup)] = is_left ? wall_ms(event) : 0;
    } else if (const auto* removed = event.as<model::CommittedOffsetRemoved>()) {
        if (removed->reason != model::OffsetRemoval::kExpired) return;
        const std::int64_t used_ms =
            std::max({last_use(event, Key(removed->group, kOfGroup)).value_or(0),
                      own[commit_of(*removed)], own[Key(removed->group, kOfEmptyGroup)]});
        // A coordinator reads its clock before it writes a record, and reports the record later.
        // Allow for a pause in between, and for five seconds of other delays.
        const sim::Duration late =
            processes_.find(event.emitter->process).paused_for + sim::Duration::seconds(5);
        check(event,
              {fmt::format("the offset of group {} for {}", removed->group, removed->partition)},
              used_ms - late / kWallTick, &NodeTimeouts::offsets_retention);
    }
}

/// A coordinator reads its clock for a change before it writes the change, but after it has written
/// the previous change. The time of the previous change is therefore a safe lower limit.
void EarlyExpiryChecker::on_transaction(const sim::Event& event,
                                        const model::TransactionStateChanged& payload) {
    const auto key_in = [&](std::string_view state) {
        return Key(fmt::format("{} {} {}", payload.transactional_id, payload.producer_epoch, state),
                   payload.producer_id);
    };
    const std::int64_t previous_ms =
        std::exchange(last_[event.emitter->process][Key(payload.transactional_id, kOfLastChange)],
                      wall_ms(event));
    if (payload.to == "Dead") {
        check(event, {fmt::format("transactional id {}", payload.transactional_id)},
              last_use(event, key_in(payload.from)), &NodeTimeouts::transactional_id_expiration);
    } else if (payload.to == "Empty" || payload.to.starts_with("Complete")) {
        note(event, key_in(payload.to), previous_ms);
    }
}

std::int64_t EarlyExpiryChecker::wall_ms(const sim::Event& event) const {
    return (kWallAtStart + setup_->date_shift + event.at.since_origin()) / kWallTick;
}

void EarlyExpiryChecker::note(const sim::Event& event, const Key& key, std::int64_t used_ms) {
    std::int64_t& first = first_.try_emplace(key, used_ms).first->second;
    first = std::min(first, used_ms);
    last_[event.emitter->process][key] = used_ms;
}

std::optional<std::int64_t> EarlyExpiryChecker::last_use(const sim::Event& event, const Key& key) {
    for (const Times* times : {&last_[event.emitter->process], &first_}) {
        if (const auto found = times->find(key); found != times->end()) return found->second;
    }
    return std::nullopt;
}

void EarlyExpiryChecker::check(const sim::Event& event, ViolationAbout about,
                               std::optional<std::int64_t> used_ms,
                               sim::Duration NodeTimeouts::* timeout) {
    const auto node =
        std::ranges::find(setup_->nodes, trace_.name(event.emitter->process), &NodeSetup::name);
    if (!used_ms || node == setup_->nodes.end() || !node->timeouts) return;
    const std::int64_t timeout_ms = (*node->timeouts).*timeout / kWallTick;
    // The extra millisecond allows for rounding.
    if (*used_ms <= wall_ms(event) + 1 - timeout_ms) return;
    violations_.add(Invariant::kNoEarlyExpiry, std::move(about),
                    fmt::format("no expiry within {} ms of the last use", timeout_ms),
                    fmt::format("an expiry after at most {} ms", wall_ms(event) - *used_ms));
}

}  // namespace assize::checkers
