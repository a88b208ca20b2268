#include "checkers/caveats/matching/outside_losses.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "checkers/core/witness.h"

namespace assize::checkers {

namespace {

/// Follows the states of one partition, and finds the losses that its leaders were allowed.
class OutsidePartition {
public:
    OutsidePartition(const Observation& seen, const Past<model::PartitionChanged>& first)
        : seen_(seen), name_(label_in(*first)), created_(first.id) {}

    void change(const Past<model::PartitionChanged>& now, std::vector<Loss>& losses) {
        const Past<model::PartitionChanged> before = std::exchange(state_, now);
        const std::int32_t leader = now->leader.value_or(-1);
        if (left_behind_.contains(leader))
            losses.push_back(
                {name_, 0, 0, leader, now->leader_epoch, now.id, Loss::Cause::kStaleMinIsr});
        // A replica that has crashed leaves the ELR when it registers again. The same record can
        // elect the last known leader (KIP-966).
        const auto has_left = [&](std::int32_t id) { return has_restarted(id, now.id); };
        if (before && before->isr.empty() && now->elr.empty() &&
            sim::contains(last_leaders_, leader))
            std::erase_if(eligible_, has_left);
        if (now->leader) {
            last_leaders_ = {leader};
        } else if (before && before->leader && now->leader_epoch > before->leader_epoch + 1) {
            last_leaders_ = before->isr;
        }
        check_leader(now.id, losses);
        for (const std::int32_t broker : now->isr) {
            const bool is_back = !before || !sim::contains(before->isr, broker) ||
                                 (broker == leader && now->leader_elected);
            if (is_back && runs(broker, now.id)) healed_at_.insert_or_assign(broker, now.id);
        }
        std::erase_if(left_behind_, [&](std::int32_t id) { return !sim::contains(now->elr, id); });
        // The ELR has members only while the ISR is too small for the controller. If the ISR is
        // large enough for the original setting, then the setting has been raised.
        const TopicSetup* topic = seen_.setup().topic_at(leader, now->topic);
        if (topic && !now->elr.empty() && std::ssize(now->isr) >= topic->min_insync_replicas &&
            leader != now->controller && is_uninformed(leader, now.id))
            left_behind_.insert(now->elr.begin(), now->elr.end());
        update_eligible();
    }

    /// Adds a loss if the leader runs again after a fault, and Kafka had no better replica to
    /// elect.
    void check_leader(sim::EventId event, std::vector<Loss>& losses) {
        const std::int32_t leader = state_->leader.value_or(-1);
        const auto fault = fault_of(leader, event);
        if (!fault || !runs(leader, event)) return;
        const bool is_all = std::ranges::all_of(
            eligible_, [&](std::int32_t broker) { return fault_of(broker, event).has_value(); });
        if (!is_all &&
            !(seen_.setup().has_zookeeper() && seen_.history().has<model::ControllerActivated>(
                                                   {.after = *fault, .before = just_after(event)})))
            return;
        const auto cause = is_all ? Loss::Cause::kAllLost : Loss::Cause::kUnnoticedRestart;
        losses.push_back({name_, 0, 0, leader, state_->leader_epoch, event, cause, {*fault}});
        healed_at_.insert_or_assign(leader, event);
    }

private:
    bool runs(std::int32_t broker, sim::EventId event) const {
        return seen_.history().was_running(seen_.setup().node_name(broker), just_after(event));
    }

    /// Returns true if the broker runs again after a crash, and has not caught up or led since.
    bool has_restarted(std::int32_t broker, sim::EventId before) const {
        const std::string name = seen_.setup().node_name(broker);
        const Where since{name, {}, sim::value_or(healed_at_, broker, created_), before};
        const auto is_crash = [](const auto& each) { return each->death != sim::Death::kReturned; };
        return runs(broker, before) && seen_.history().has<sim::ProcessDied>(since, is_crash);
    }

    /// Returns the last power loss or wipe of a replica that has not caught up or led since.
    std::optional<sim::EventId> fault_of(std::int32_t broker, sim::EventId before) const {
        const Where since{.after = sim::value_or(healed_at_, broker, created_), .before = before};
        const auto host = seen_.processes().find(seen_.setup().node_name(broker)).host;
        const auto is_own = [&](const auto& each) { return each->host == host; };
        const TopicSetup* topic = seen_.setup().topic_at(broker, topic_of(name_));
        sim::EventId fault = seen_.history().last<sim::HostWiped>(since, is_own).id;
        if (!topic || topic->flush_messages != 1)
            fault = std::max(fault, seen_.history().last<sim::HostLostPower>(since, is_own).id);
        return fault == state::kNoEvent ? std::nullopt : std::optional(fault);
    }

    /// Returns true if the broker has fetched no metadata since min.insync.replicas was changed.
    bool is_uninformed(std::int32_t broker, sim::EventId before) const {
        const auto& changed = seen_.history().last<model::FaultBegan>(
            {.before = before},
            [](const auto& each) { return sim::contains(each->keys, "min.insync.replicas"); });
        const auto is_from_voter = [&](const auto& each) {
            return each->api == "Fetch" && each->side == model::MessageSide::kResponse &&
                   std::ranges::any_of(seen_.run().voters(), [&](const std::string& voter) {
                       return seen_.processes().find(voter).host == each->peer;
                   });
        };
        const std::string name = seen_.setup().node_name(broker);
        return changed &&
               !seen_.history().has<model::MessageReceived>(
                   {.process = name, .after = changed.id, .before = before}, is_from_voter);
    }

    /// The controller's ELR is not trusted. A replica stays eligible while the ISR is too small to
    /// commit, unless the replica has restarted after a crash (KIP-966).
    void update_eligible() {
        const bool keeps =
            seen_.setup().elr &&
            std::ssize(state_->isr) <
                std::min<std::int64_t>(state_->min_isr, std::ssize(state_->replicas));
        std::erase_if(eligible_,
                      [&](std::int32_t id) { return !keeps || has_restarted(id, state_.id); });
        eligible_.insert(state_->isr.begin(), state_->isr.end());
        for (const std::int32_t broker : state_->elr) {
            if (sim::contains(state_->replicas, broker)) eligible_.insert(broker);
        }
    }

    const Observation& seen_;
    std::string name_;
    sim::EventId created_;
    Past<model::PartitionChanged> state_;
    /// The ISR, the ELR, and the replicas that the controller should have kept in the ELR.
    std::set<std::int32_t> eligible_;
    /// The last leader. If the polls have missed an election, any member of the ISR may have won
    /// it.
    std::vector<std::int32_t> last_leaders_;
    std::map<std::int32_t, sim::EventId> healed_at_;
    /// The replicas that entered the ELR while the leader had an old min.insync.replicas.
    std::set<std::int32_t> left_behind_;
};

}  // namespace

std::vector<Loss> losses_from_outside(const Observation& seen) {
    std::vector<Loss> losses;
    if (seen.setup().sees_nodes) return losses;
    std::map<std::string, OutsidePartition> partitions;
    // A broker that restarts quickly can lead again without an election.
    const auto check_leaders = [&](const Stamp& event) {
        for (auto& [name, partition] : partitions) partition.check_leader(event.id, losses);
    };
    seen.history().replay<model::PartitionChanged, model::ControllerActivated, sim::ProcessStarted>(
        [&](const auto& now) {
            partitions.try_emplace(label_in(*now), seen, now).first->second.change(now, losses);
        },
        check_leaders, check_leaders);
    return losses;
}

}  // namespace assize::checkers
