#include "checkers/loss_oracle.h"

#include <fmt/format.h>

#include <algorithm>
#include <type_traits>
#include <utility>

#include "checkers/properties/witness.h"
#include "model/facts.h"

namespace assize::checkers {

namespace {

std::int32_t min_isr_in(const model::BecameLeader& fact) {
    return fact.min_isr;
}
std::int32_t min_isr_in(const model::MinIsrChanged& fact) {
    return fact.to;
}

}  // namespace

std::string Loss::excuse_in_words() const {
    const std::string elected =
        fmt::format("broker {} was elected in epoch {} of {}", leader, leader_epoch, partition);
    switch (excuse) {
        case Excuse::kNone: break;
        case Excuse::kUncleanElection:
            return elected + ", although it was neither in the ISR nor in the ELR";
        case Excuse::kStaleMinIsr:
            return elected +
                   " from the ELR, but the last leader had not learnt that min.insync.replicas was "
                   "raised: a bug of Kafka 4.4 (docs/kafka/stale-min-isr.md)";
        case Excuse::kAllLost:
            return elected + " after faults had taken records from all members of ISR and ELR";
        case Excuse::kSilentDifference:
            return fmt::format("{}; {}", elected, to_string(difference->cause));
        case Excuse::kMetadataLost:
            return fmt::format("the controllers had lost committed metadata of {}", partition);
    }
    return "";
}

LossOracle::Ghost& LossOracle::ghost_of(const PartitionShadow& partition) {
    if (partition.number >= ghosts_.size()) ghosts_.resize(partition.number + 1);
    Ghost& ghost = ghosts_[partition.number];
    ghost.partition = &partition;
    return ghost;
}

const LossOracle::Ghost* LossOracle::latest_ghost(std::string_view partition) const {
    const Ghost* latest = nullptr;
    for (const Ghost& ghost : ghosts_) {
        if (!ghost.partition || ghost.partition->label != partition || !ghost.in_force) continue;
        if (!latest || latest->in_force->decided_at < ghost.in_force->decided_at) latest = &ghost;
    }
    return latest;
}

// --- Taint ---------------------------------------------------------------------------------

void LossOracle::on_event(const Events& event) {
    with_partition<model::BecameLeader, model::MinIsrChanged>(
        shadows_, event, [&]<class F>(const F& fact, const PartitionShadow& partition) {
            Ghost& ghost = ghost_of(partition);
            if constexpr (std::is_same_v<F, model::BecameLeader>) {
                add_loss_of_late_leader(partition, fact);
                if (metadata_lost_) add_loss_by_old_metadata(partition, fact, event.id);
            }
            if (!ghost.in_force || ghost.in_force->leader != fact.broker.value()) return;
            ghost.stale_min_isr.on_leader(fact.broker.value(), min_isr_in(fact));
            update_stale_min_isr(ghost);
        });
    for (const LogDamage::Hit& hit : damage_.hits()) {
        Ghost& ghost = ghost_of(*hit.partition);
        const Taint taint{.from = hit.from, .since = event.id};
        const auto [known, is_new] = ghost.tainted.try_emplace(hit.broker, taint);
        if (!is_new) known->second = {std::min(known->second.from, hit.from), event.id};
        const auto found = ghost.all_lost ? ghost.all_lost->find(hit.broker) : Taints::iterator();
        if (ghost.all_lost && found != ghost.all_lost->end()) found->second = known->second;
    }
    for (const LogDamage::Hit& hit : damage_.hits()) {
        note_whether_all_lost(*hit.partition, ghost_of(*hit.partition));
    }
    if (const auto* moved = event.as<model::LogStartMoved>()) {
        const PartitionShadow* partition = shadows_.find(event, moved->topic_id);
        if (partition) on_log_start(*partition, *moved);
    } else if (const auto* config = event.as<model::ConfigChanged>()) {
        if (config->key != "min.insync.replicas") return;
        min_isr_changed_at_ = event.id;
        min_isr_offset_ = config->offset;
    } else if (const auto* applied = event.as<model::MetadataApplied>()) {
        metadata_begins_[applied->node] = applied->from;
    } else if (const auto* deleted = event.as<model::TopicDeleted>()) {
        // The losses of a deleted topic allow nothing in a later topic of the same name.
        std::erase_if(losses_,
                      [&](const Loss& loss) { return topic_of(loss.partition) == deleted->topic; });
    }
}

/// Deleted records are no longer committed. They can come back: a replica that has not heard of the
/// leader's log start may lead next.
void LossOracle::on_log_start(const PartitionShadow& partition, const model::LogStartMoved& fact) {
    Ghost& ghost = ghost_of(partition);
    if (ghost.latest_leader == fact.broker) ghost.committed.cut_begin(fact.to);
}

bool LossOracle::is_tainted(const PartitionShadow& partition, std::int32_t broker) {
    Ghost& ghost = ghost_of(partition);
    if (!ghost.tainted.contains(broker)) return false;
    if (damage_.damaged_at(partition, broker)) return true;
    const ReplicaShadow* shadow = partition.find(broker);
    const bool was_read = shadow && shadow->exists &&
                          shadow->loaded_at.value() > damage_.struck_at(partition, broker);
    if (!was_read || shadow->end < std::max(ghost.committed_end, ghost.late_end) ||
        first_committed_missing(partition, broker))
        return true;
    ghost.tainted.erase(broker);
    return false;
}

std::optional<std::int64_t> LossOracle::first_committed_missing(const PartitionShadow& partition,
                                                                std::int32_t broker) {
    const Ghost& ghost = ghost_of(partition);
    const ReplicaShadow* shadow = partition.find(broker);
    if (!shadow || !shadow->exists) {
        if (ghost.committed.empty()) return std::nullopt;
        return ghost.committed.begin();
    }
    const auto missing =
        partition.removed.first_missing(ghost.committed, shadow->runs, shadow->log_start,
                                        std::min(shadow->end, ghost.committed_end));
    // A log must not end among removed records either: their offsets would be used again.
    return missing
               ? missing
               : ghost.committed.first_missing_in(shadow->runs, shadow->end, ghost.committed_end);
}

// --- Elections -----------------------------------------------------------------------------

LossOracle::Brokers LossOracle::InForce::eligible() const {
    Brokers both = isr;
    both.insert(elr.begin(), elr.end());
    return both;
}

LossOracle::Brokers LossOracle::eligible_in(const Ghost& ghost) {
    return ghost.in_force ? ghost.in_force->eligible() : ghost.leader_isr;
}

LossOracle::Brokers LossOracle::all_eligible_in(const Ghost& ghost) const {
    Brokers all = eligible_in(ghost);
    if (has_elr_) all.merge(ghost.elr.find(lives_, min_isr_changed_at_));
    return all;
}

LossOracle::Brokers LossOracle::eligible(const PartitionShadow& partition) {
    return eligible_in(ghost_of(partition));
}

void LossOracle::on_leader_isr(const PartitionShadow& partition, Brokers isr) {
    ghost_of(partition).leader_isr = std::move(isr);
}

void LossOracle::on_isr_proposed(const PartitionShadow& partition, std::int32_t partition_epoch,
                                 const Brokers& isr) {
    ghost_of(partition).proposed[partition_epoch].insert(isr.begin(), isr.end());
}

/// Returns true if another leader is elected that was in neither ISR nor ELR. The replica that
/// joins the ISR last, and so ends a reassignment, is elected by the change that lets it join.
/// Source: Kafka, PartitionChangeBuilder.isValidNewLeader, which looks at the target ISR.
bool LossOracle::is_from_outside(const Ghost& ghost, const InForce& state) {
    const InForce& before = *ghost.in_force;
    // A reassignment that is cancelled can leave an ISR of a fenced replica, which leads later.
    if (!state.leader) return !std::ranges::includes(before.eligible(), state.isr);
    if (state.leader == before.leader) return false;
    if (eligible_in(ghost).contains(*state.leader)) return false;
    if (!before.leader || state.replicas.contains(*before.leader)) return true;
    const auto proposed = ghost.proposed.find(before.partition_epoch);
    return proposed == ghost.proposed.end() || !proposed->second.contains(*state.leader);
}

namespace {

/// KIP-966: when ISR and ELR are empty, but for a broker that leaves just now, the last known
/// leader is elected. It has all committed records, but for those that faults took.
bool elects_last_known_leader(const LossOracle::InForce& before, const LossOracle::InForce& now) {
    return now.leader && before.isr.empty() && before.elr.size() <= 1 &&
           before.last_known_elr == LossOracle::Brokers{*now.leader};
}

}  // namespace

/// Returns true if an unclean election was allowed, or asked for.
bool LossOracle::is_permitted(const Ghost& ghost, const InForce& state) const {
    return state.by_operator || !may_elect_uncleanly_ ||
           may_elect_uncleanly_(ghost.partition->label);
}

/// Called for each change after metadata was lost. If that included the topic or an election, the
/// records of the forgotten leaders are gone, although no new epoch begins.
void LossOracle::add_loss_by_metadata(const PartitionShadow& partition, const InForce& state) {
    const Ghost* lost = latest_ghost(partition.label);
    if (!lost) return;
    const InForce& before = *lost->in_force;
    const bool is_new_topic = !ghost_of(partition).in_force;
    if (!is_new_topic && state.partition_epoch > before.partition_epoch) return;
    const bool has_leader = !is_new_topic && state.leader;
    losses_.push_back(
        {.partition = partition.label,
         .begin = has_leader ? parting_of(partition, lost->latest_leader, *state.leader) : 0,
         .end = lost->committed_end,
         .leader = state.leader.value_or(-1),
         .leader_epoch = before.leader_epoch + 1,
         .elected_at = state.decided_at,
         .excuse = Loss::Excuse::kMetadataLost,
         .because = {*metadata_lost_}});
}

/// Called for each new leader after metadata was lost. A broker that starts may apply its own old
/// copy of the metadata, and lead in an epoch that is over, or in a topic that was created again.
void LossOracle::add_loss_by_old_metadata(const PartitionShadow& partition,
                                          const model::BecameLeader& fact, sim::EventId at) {
    const Ghost* latest = latest_ghost(partition.label);
    const ReplicaShadow* log = partition.find(fact.broker.value());
    if (!latest || !log) return;
    const std::int32_t epoch = latest->in_force->leader_epoch;
    const bool is_old_topic = latest->partition != &partition;
    const std::int64_t begin = is_old_topic ? 0 : log->end;
    if (!is_old_topic && (fact.leader_epoch.value() >= epoch || begin >= latest->committed_end))
        return;
    losses_.push_back({.partition = partition.label,
                       .begin = begin,
                       .end = latest->committed_end,
                       .leader = fact.broker.value(),
                       .leader_epoch = epoch + 1,
                       .elected_at = at,
                       .excuse = Loss::Excuse::kMetadataLost,
                       .because = {*metadata_lost_}});
}

/// A broker may begin to lead when the leader of a later, unclean election already does. That loss
/// also takes the records that it acknowledges.
void LossOracle::add_loss_of_late_leader(const PartitionShadow& partition,
                                         const model::BecameLeader& fact) {
    for (Loss& loss : losses_) {
        const bool is_unclean = loss.excuse == Loss::Excuse::kUncleanElection ||
                                loss.excuse == Loss::Excuse::kStaleMinIsr;
        if (!is_unclean || loss.partition != partition.label ||
            loss.leader_epoch <= fact.leader_epoch.value())
            continue;
        // A broker that starts may still have the metadata of an epoch that it has led before.
        if (partition.leaders.contains(fact.leader_epoch.value())) return;
        loss.begin = std::min(loss.begin, parting_of(partition, fact.broker.value(), loss.leader));
        return;
    }
}

void LossOracle::update_stale_min_isr(Ghost& ghost) const {
    const InForce& state = *ghost.in_force;
    const auto applied = metadata_begins_.find(state.leader.value_or(-1));
    ghost.stale_min_isr.update(
        {.leader = state.leader,
         .isr = state.isr,
         .elr = state.elr,
         .min_isr = state.min_isr,
         .committed_end = ghost.committed_end,
         .leader_lags = applied != metadata_begins_.end() && applied->second <= min_isr_offset_});
}

/// Notes what the leader in the next state may lack. Requires: there is a state before it.
void LossOracle::note_election(const PartitionShadow& partition, const InForce& state) {
    Ghost& ghost = ghost_of(partition);
    const auto note_unclean = [&](Loss::Excuse excuse, std::int64_t from) {
        ghost.unclean = Unclean{.at = state.decided_at, .excuse = excuse, .from = from};
        ghost.last_unclean_epoch = state.leader_epoch;
    };
    if (const auto from = ghost.stale_min_isr.may_lack_from(state.leader.value_or(-1))) {
        return note_unclean(Loss::Excuse::kStaleMinIsr, *from);
    }
    if (!is_from_outside(ghost, state)) return;
    ghost.is_led_from_outside = true;
    if (!elects_last_known_leader(*ghost.in_force, state)) {
        if (is_permitted(ghost, state)) note_unclean(Loss::Excuse::kUncleanElection, 0);
    } else if (is_tainted(partition, *state.leader)) {
        if (!ghost.all_lost) ghost.all_lost.emplace();
        ghost.all_lost->insert_or_assign(*state.leader, ghost.tainted.at(*state.leader));
    }
}

void LossOracle::on_in_force(PartitionShadow& partition, InForce state) {
    Ghost& ghost = ghost_of(partition);
    if (metadata_lost_) add_loss_by_metadata(partition, state);
    if (ghost.in_force) {
        note_whether_all_lost(partition, ghost);
        note_election(partition, state);
    }
    ghost.elr.on_change({.replicas = state.replicas,
                         .isr = state.isr,
                         .min_isr = state.min_isr,
                         .unclean = ghost.is_led_from_outside,
                         .decided_at = state.decided_at});
    ghost.proposed.erase(ghost.proposed.begin(), ghost.proposed.lower_bound(state.partition_epoch));
    ghost.in_force = std::move(state);
    update_stale_min_isr(ghost);
    Brokers now = all_eligible_in(ghost);
    now.insert(ghost.in_force->last_known_elr.begin(), ghost.in_force->last_known_elr.end());
    // A damaged record stays on the disk while its replica leaves the ISR and returns.
    std::erase_if(ghost.tainted, [&](const auto& entry) {
        return !now.contains(entry.first) && !damage_.damaged_at(partition, entry.first);
    });
    note_whether_all_lost(partition, ghost);
}

const LossOracle::InForce* LossOracle::in_force(const PartitionShadow& partition) {
    const Ghost& ghost = ghost_of(partition);
    return ghost.in_force ? &*ghost.in_force : nullptr;
}

const LossOracle::InForce* LossOracle::in_force(std::string_view partition) const {
    const Ghost* ghost = latest_ghost(partition);
    return ghost ? &*ghost->in_force : nullptr;
}

bool LossOracle::was_uncleanly_replaced(const PartitionShadow& partition,
                                        std::int32_t leader_epoch) {
    return leader_epoch < ghost_of(partition).last_unclean_epoch;
}

// --- What is committed, and lost -----------------------------------------------------------

void LossOracle::commit(const PartitionShadow& partition, std::int32_t leader, std::int64_t to) {
    Ghost& ghost = ghost_of(partition);
    const ReplicaShadow* shadow = partition.find(leader);
    if (!shadow || to <= ghost.committed_end) return;
    ghost.committed.append_from(shadow->runs, ghost.committed_end, to);
    ghost.committed_end = to;
}

const EpochRuns& LossOracle::committed(const PartitionShadow& partition) {
    return ghost_of(partition).committed;
}

std::int64_t LossOracle::committed_end(const PartitionShadow& partition) {
    return ghost_of(partition).committed_end;
}

/// O2. A loss stays allowed until the next replica leads, whatever happens to the logs until then.
/// If a broker from outside was elected, its own damage allows nothing: E is what it was before.
void LossOracle::note_whether_all_lost(const PartitionShadow& partition, Ghost& ghost) {
    if (ghost.is_led_from_outside) return;
    Taints all;
    for (const std::int32_t broker : all_eligible_in(ghost)) {
        if (!is_tainted(partition, broker)) return;
        all.emplace(broker, ghost.tainted.at(broker));
    }
    // An ISR change that was under way can add a member later.
    if (!ghost.all_lost) ghost.all_lost.emplace();
    ghost.all_lost->merge(all);
}

bool LossOracle::is_loss_legal(const PartitionShadow& partition) {
    Ghost& ghost = ghost_of(partition);
    note_whether_all_lost(partition, ghost);
    return ghost.unclean || ghost.all_lost || metadata_lost_;
}

std::optional<std::int64_t> LossOracle::may_be_gone_from(std::string_view partition) const {
    const Ghost* ghost = latest_ghost(partition);
    if (!ghost || !ghost->all_lost) return std::nullopt;
    if (ghost->all_lost->empty()) {
        // E is empty after a change of min.insync.replicas has cleared the ELR.
        const auto& leader = ghost->latest_leader;
        const bool was_struck = leader && damage_.struck_at(*ghost->partition, *leader) > 0;
        return was_struck ? std::optional<std::int64_t>(0) : std::nullopt;
    }
    std::int64_t from = ghost->committed_end;
    for (const auto& [broker, taint] : *ghost->all_lost) from = std::min(from, taint.from);
    return from;
}

const PartitionShadow* LossOracle::logs_of(std::string_view partition) const {
    const Ghost* ghost = latest_ghost(partition);
    return ghost ? ghost->partition : nullptr;
}

std::optional<std::int64_t> LossOracle::damaged_at(std::string_view partition,
                                                   std::int32_t broker) const {
    const Ghost* ghost = latest_ghost(partition);
    return ghost ? damage_.damaged_at(*ghost->partition, broker) : std::nullopt;
}

/// Returns the offset at which the new leader's log and that of the leader before it part. Until it
/// hears of the election, the old leader acknowledges records from there on that nobody keeps.
std::int64_t LossOracle::parting_of(const PartitionShadow& partition,
                                    std::optional<std::int32_t> old_leader, std::int32_t leader) {
    const ReplicaShadow* now = partition.find(leader);
    const ReplicaShadow* old = old_leader ? partition.find(*old_leader) : nullptr;
    if (!now) return 0;
    if (!old || !old->exists || old == now) return now->end;
    const std::int64_t begin = std::max(old->log_start, now->log_start);
    const auto parting = old->runs.first_missing_in(now->runs, begin, old->end).value_or(old->end);
    // Without a common record the logs may also differ among the deleted ones.
    return parting > begin ? parting : 0;
}

namespace {

/// Returns the offset of the first batch of a log that begins with a part that compaction emptied.
/// Such a leader knows no epochs before that batch, and followers may keep uncommitted records
/// there. Source: docs/kafka/rules.md#compaction.
std::int64_t end_of_empty_beginning(const ReplicaShadow& log) {
    const bool begins_empty = !log.gaps.empty() && log.gaps.front().begin <= log.log_start;
    return begins_empty ? log.gaps.front().end : log.log_start;
}

}  // namespace

/// The shadow of the leader does not show which records differ, so none is known to be missing.
void LossOracle::add_loss_by_difference(const PartitionShadow& partition, std::int32_t leader,
                                        std::int32_t leader_epoch, sim::EventId at) {
    const SilentDifference* difference = differences_.find(partition, leader);
    if (!difference) return;
    losses_.push_back({.partition = partition.label,
                       .begin = difference->from,
                       .end = difference->from,
                       .leader = leader,
                       .leader_epoch = leader_epoch,
                       .elected_at = at,
                       .excuse = Loss::Excuse::kSilentDifference,
                       .because = {difference->since},
                       .difference = *difference});
}

/// O3.
std::optional<Loss> LossOracle::on_new_leader(const PartitionShadow& partition, std::int32_t leader,
                                              std::int32_t leader_epoch, sim::EventId at) {
    Ghost& ghost = ghost_of(partition);
    add_loss_by_difference(partition, leader, leader_epoch, at);
    auto missing = first_committed_missing(partition, leader);
    const ReplicaShadow* log = partition.find(leader);
    const std::int64_t log_end = log ? log->end : 0;
    if (log) ghost.committed.cut_begin(end_of_empty_beginning(*log));
    if (!ghost.in_force && !eligible_in(ghost).contains(leader)) ghost.unclean = Unclean{.at = at};
    note_whether_all_lost(partition, ghost);
    const std::optional<Unclean> unclean = ghost.unclean;
    // A broker may begin to lead after a later election has replaced it.
    if (leader_epoch >= ghost.last_unclean_epoch) ghost.unclean.reset();
    const std::optional<Taints> all_lost = std::exchange(ghost.all_lost, std::nullopt);
    const auto old_leader = std::exchange(ghost.latest_leader, leader);
    ghost.is_led_from_outside = false;
    ghost.late_end = std::min(ghost.late_end, log_end);
    // A fault took only deleted records: their offsets will be used again all the same.
    if (!missing && all_lost && all_lost->contains(leader)) {
        const std::int64_t from = std::max(log_end, all_lost->at(leader).from);
        if (from < ghost.committed_end) missing = from;
    }

    Loss loss{.partition = partition.label,
              .begin = missing.value_or(0),
              .end = ghost.committed_end,
              .leader = leader,
              .leader_epoch = leader_epoch,
              .elected_at = at,
              .excuse = Loss::Excuse::kNone};
    if (!missing && !unclean) {
        if (!all_lost || !all_lost->contains(leader)) return std::nullopt;
        loss.begin = loss.end = std::max(log_end, all_lost->at(leader).from);
        loss.excuse = Loss::Excuse::kAllLost;
        loss.because = {all_lost->at(leader).since};
        ghost.uncommitted_losses.push_back(std::move(loss));
        for (const auto& [epoch, to] : ghost.late_high_watermarks) {
            on_late_commit(partition, to - 1, epoch);
        }
        return std::nullopt;
    }
    // Compaction may have removed the first records that differ, which are not missing then.
    const auto differs =
        log ? log->runs.first_conflict_with(ghost.committed, log_end) : std::nullopt;
    ghost.committed_end = std::min(missing.value_or(ghost.committed_end), log_end);
    ghost.committed.cut_end(ghost.committed_end);
    if (!unclean || missing.value_or(unclean->from) < unclean->from) {
        return add_loss_by_faults(std::move(loss), log_end, all_lost);
    }
    const std::int64_t parting = parting_of(partition, old_leader, leader);
    loss.begin = std::min({missing.value_or(parting), differs.value_or(parting), parting, log_end});
    loss.begin = std::max(loss.begin, std::min(unclean->from, log_end));
    if (!missing) loss.end = loss.begin;
    loss.excuse = unclean->excuse;
    loss.because = {unclean->at};
    losses_.push_back(std::move(loss));
    return missing ? std::optional(losses_.back()) : std::nullopt;
}

void LossOracle::on_late_high_watermark(const PartitionShadow& partition, std::int64_t to,
                                        std::int32_t leader_epoch) {
    Ghost& ghost = ghost_of(partition);
    ghost.late_high_watermarks[leader_epoch] = to;
    ghost.late_end = std::max(ghost.late_end, to);
    on_late_commit(partition, to - 1, leader_epoch);
}

bool LossOracle::on_late_commit(const PartitionShadow& partition, std::int64_t offset,
                                std::int32_t leader_epoch) {
    const auto takes_it = [&](const Loss& loss) {
        return loss.is_legal() && loss.takes(partition.label, offset, leader_epoch);
    };
    if (std::ranges::any_of(losses_, takes_it)) return true;
    const std::vector<Loss>& possible = ghost_of(partition).uncommitted_losses;
    const auto found = std::ranges::find_if(possible, takes_it);
    if (found == possible.end()) return false;
    losses_.push_back(*found);
    return true;
}

/// Splits a loss at the offset from which faults may have taken the new leader's records.
std::optional<Loss> LossOracle::add_loss_by_faults(Loss loss, std::int64_t log_end,
                                                   const std::optional<Taints>& all_lost) {
    const auto taint = all_lost ? all_lost->find(loss.leader) : Taints::const_iterator();
    if (all_lost && taint != all_lost->end() && taint->second.from < loss.end) {
        Loss allowed = loss;
        const bool is_all_allowed = taint->second.from <= loss.begin;
        // The log can end below the first committed record, among deleted or compacted ones.
        allowed.begin = is_all_allowed ? std::min(loss.begin, log_end) : taint->second.from;
        allowed.excuse = Loss::Excuse::kAllLost;
        for (const auto& [broker, each] : *all_lost) allowed.because.push_back(each.since);
        std::ranges::sort(allowed.because);
        losses_.push_back(allowed);
        if (is_all_allowed) return allowed;
        loss.end = allowed.begin;
    } else if (metadata_lost_) {
        loss.excuse = Loss::Excuse::kMetadataLost;
        loss.because = {*metadata_lost_};
    }
    losses_.push_back(loss);
    return loss;
}

}  // namespace assize::checkers
