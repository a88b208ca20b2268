#include "checkers/explain/impact/outage_causes.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <string_view>
#include <utility>

#include "checkers/core/witness.h"
#include "checkers/explain/impact/awaited_member.h"
#include "checkers/explain/impact/open_transactions.h"
#include "sim/numbers.h"
#include "sim/stable_sort.h"

namespace assize::checkers {

namespace {

/// The names of a topic's replication settings. For an internal topic, these are broker settings.
struct ReplicationKeys {
    std::string_view topic;
    const char* replicas;
    const char* min_isr;
};
constexpr ReplicationKeys kKeysOfUsers{"", "replication.factor", "min.insync.replicas"};
constexpr ReplicationKeys kKeysOfGroups{"__consumer_offsets", "offsets.topic.replication.factor",
                                        "min.insync.replicas"};
constexpr ReplicationKeys kKeysOfTransactions{"__transaction_state",
                                              "transaction.state.log.replication.factor",
                                              "transaction.state.log.min.isr"};

const char* session_key(const RunConfig& setup) {
    return setup.has_zookeeper() ? "zookeeper.session.timeout.ms" : "broker.session.timeout.ms";
}

class OutageSearch : OutageEvidence {
    using Kind = OutageKind;

public:
    explicit OutageSearch(const OutageEvidence& evidence) : OutageEvidence(evidence) {}

    std::vector<OutageTime> search() && {
        for (const TimeSpan span : outages.without_controller()) find_controller(span);
        for (const auto& [name, partition] : outages.partitions()) {
            const std::string& label = partition.name;
            if (label.starts_with("__")) continue;
            find_in(partition, kKeysOfUsers,
                    [&](OutageKind kind, TimeSpan span, auto what, OutageCause cause) {
                        add(kind, label, span, label + " " + what, std::move(cause), label,
                            kHandover);
                    });
        }
        std::set<std::string_view> groups;
        for (const ConsumerSetup& each : setup_.consumers) {
            if (!each.membership || !groups.insert(each.membership->group).second) continue;
            const std::string& group = each.membership->group;
            find_coordinator(Kind::kNoGroupCoordinator, group, each.name,
                             run.offsets_partition_of(group));
        }
        for (const ProducerSetup& each : setup_.producers) {
            if (each.transactional_id.empty()) continue;
            find_coordinator(Kind::kNoTransactionCoordinator, each.name, each.name,
                             run.state_partition_of(each.transactional_id));
        }
        find_handovers();
        find_waits_for_real_members();
        find_open_transactions(*this, found_);
        return std::move(found_);
    }

private:
    void add(OutageKind kind, std::string subject, TimeSpan span, std::string what,
             OutageCause cause, std::string partition, sim::Duration listed_above) {
        found_.push_back({{kind, std::move(subject), span, std::move(what), std::move(cause.text),
                           std::move(cause.setting), 1, std::move(cause.processes),
                           std::move(cause.events), cause.timeout},
                          std::move(partition),
                          listed_above});
    }

    bool is_mostly(OutageKind kind, std::string_view subject, TimeSpan span) const {
        return time_of_outages(found_, kind, subject, span) * 2 >= span.length();
    }

    /// Names the brokers that were not running at the start of `span`, or could not reach `peer`.
    OutageCause missing_at_begin(const Outages::Brokers& brokers, TimeSpan span,
                                 const std::string& peer) const {
        OutageCause cause;
        for (const std::int32_t broker : brokers) {
            const std::string name = setup_.node_name(broker);
            const auto* absence = times.absence_of(name, begin_of(span));
            if (!absence && faults.separated(name, peer, begin_of(span)))
                cause.name(name, fmt::format("{} was cut off from {}", name, peer));
            if (!absence) continue;
            // A short first absence does not explain a long outage, but a crash loop does.
            const auto again = std::ranges::count_if(
                run.processes().find(name).deaths,
                [&](const auto& each) { return each.at > absence->span.to && each.at < span.to; });
            cause.name(name, absence->text);
            if (again > 0)
                cause.text += again == 1 ? " and stopped once more"
                                         : fmt::format(" and stopped {} more times", again);
        }
        return cause;
    }

    static TimeSpan begin_of(TimeSpan span) {
        return {span.from, std::min(span.to, span.from + kNoticedWait)};
    }

    /// Returns the timeout of a broker's session that ends with `span`.
    sim::Duration session_of(const std::string& broker, TimeSpan span) const {
        const auto next = outages.activations().upper_bound(span.to);
        const bool is_own = setup_.has_zookeeper() || next == outages.activations().begin();
        return session_timeout_at(is_own ? broker : std::prev(next)->second, setup_);
    }

    OutageCause until_session_ends(const OutageCause& start, sim::Duration session) const {
        return until_timeout(start, session_key(setup_), session);
    }

    /// Returns true if `span` is short enough to be explained by a broker's session timeout and the
    /// recovery that follows.
    static bool is_within_session(TimeSpan span, sim::Duration session) {
        return span.length() <= session * 5 / 4 + kNoticedWait * 2;
    }

    /// Returns true if `span` ended one session after the cluster had got a controller again. A new
    /// controller or ZooKeeper leader renews the sessions of all brokers, including a dead one's.
    bool ends_with_renewed_session(const std::string& broker, TimeSpan span) const {
        const sim::Duration session = session_of(broker, span);
        // With KRaft, the controller records the end of the session.
        const auto ends_span = [&](sim::Instant at) {
            return span.to - kNoticedWait <= at && at <= span.to;
        };
        if (!setup_.has_zookeeper() && std::ranges::none_of(outages.fencings_of(broker), ends_span))
            return false;
        return span.to < run.now() && std::ranges::any_of(
                                          outages.without_controller(),
                                          [&](TimeSpan each) {
                                              const TimeSpan rest{each.to, span.to};
                                              return span.from < each.to &&
                                                     rest.length() >= session * 3 / 4 &&
                                                     is_within_session(rest, session) &&
                                                     times.was_mostly_absent(broker, rest);
                                          });
    }

    // --- Controllers.

    /// Returns true if the cluster spent `span` waiting for the session of a lost controller to
    /// expire. This requires that the quorum was available for most of the last session timeout in
    /// `span`. Otherwise the wait may have been for the quorum, because ZooKeeper renews all
    /// sessions when it elects a leader.
    bool waited_for_controller_session(TimeSpan span, sim::Duration session) const {
        const TimeSpan last{span.to - session * 3 / 4, span.to};
        const std::vector<std::string> voters = run.voters();
        const auto down = std::ranges::count_if(voters, [&](const std::string& name) {
            return times.absence_of(name, last) != nullptr;
        });
        return span.to < run.now() && down * 2 < std::ssize(voters) &&
               times.absence_of(outages.controller_at(span.from), span);
    }

    /// Returns a cause if the network kept each running voter from reaching a majority.
    std::optional<OutageCause> why_divided(const std::vector<std::string>& voters,
                                           TimeSpan span) const {
        OutageCause cause;
        std::vector<std::string> running;
        for (const std::string& name : voters) {
            if (!times.was_mostly_absent(name, span)) running.push_back(name);
            if (times.was_mostly_absent(name, span))
                cause.name(name, times.absence_of(name, span)->text);
        }
        for (const std::string& name : running) {
            const auto is_cut_off = [&](const std::string& other) {
                return faults.separated(name, other, span);
            };
            if ((std::ssize(running) - std::ranges::count_if(running, is_cut_off)) * 2 >
                std::ssize(voters))
                return std::nullopt;
            if (name == running.back()) {
                cause.name(name, fmt::format("{} was cut off from {}", name,
                                             *sim::find_where(running, is_cut_off)));
                return cause + ", so no majority of the quorum could communicate";
            }
        }
        return std::nullopt;
    }

    void find_controller(TimeSpan span) {
        const auto voters = setup_.has_dynamic_quorum ? std::vector<std::string>() : run.voters();
        const sim::Duration session = session_of(outages.controller_at(span.from), span);
        const bool has_zookeeper = setup_.has_zookeeper() && !voters.empty();
        const auto down = std::ranges::count_if(
            voters, [&](const std::string& name) { return times.was_mostly_absent(name, span); });
        const bool has_quorum = voters.empty() || down * 2 < std::ssize(voters);
        const auto* absence = times.absence_of(outages.controller_at(span.from), begin_of(span));
        OutageCause cause;
        if (!has_quorum) {
            cause.text = fmt::format("{} of {} {} {} down", down, voters.size(),
                                     has_zookeeper ? "ZooKeeper servers" : "controllers",
                                     down == 1 ? "was" : "were");
            for (const std::string& name : voters) {
                if (times.was_mostly_absent(name, span)) cause.processes.push_back(name);
            }
            if (has_zookeeper) cause.text += ", so the ensemble had no quorum";
            if (has_zookeeper && waited_for_controller_session(span, session)) {
                cause.text =
                    until_session_ends(
                        cause + ", and afterwards the old controller's session expired only after",
                        session)
                        .text;
            }
            // Suggest a larger quorum only if at most two voters are down. With more failures, even
            // five voters would have no majority.
            if (down <= 2) {
                cause.setting = has_zookeeper ? "zookeeper.connect" : "controller.quorum.voters";
            }
        } else if (absence && has_zookeeper && is_within_session(span, session)) {
            cause = until_session_ends(
                cause_by(*absence) + ", and a controller is replaced only after", session);
        } else if (auto divided = why_divided(voters, span)) {
            cause = std::move(*divided);
        } else {
            cause = (absence ? cause_by(*absence) + ", and " : cause) +
                    "no other controller was elected";
        }
        add(Kind::kNoController, "", span, "no controller was active", std::move(cause), "",
            has_quorum ? kOrdinaryWait : kNoticedWait);
    }

    // --- Partitions, including the partitions of coordinators.

    /// Calls found(kind, span, description, cause) for each period in which the partition was
    /// unavailable.
    template <class Found>
    void find_in(const Outages::Partition& partition, const ReplicationKeys& keys, Found found) {
        for (const TimeSpan span : partition.without_leader.times(run.now())) {
            if (span.length() <= kHandover) continue;
            // A paused leader that resumes in time is never replaced.
            const Outages::State& state = partition.state_at(span.from);
            const bool is_kept = state.led_until > span.to && span.to < run.now() &&
                                 partition.state_at(span.to + kHandover).leader == state.leader;
            found(Kind::kNoLeader, span, is_kept ? "had no running leader" : "had no leader",
                  why_no_leader(partition, keys, span));
        }
        for (const TimeSpan span : partition.below_min_isr.times(run.now())) {
            if (span.length() <= kHandover) continue;
            found(Kind::kBelowMinIsr, span, "had too few in-sync replicas",
                  why_below_min_isr(partition.state_at(span.from), keys, span));
        }
        const bool has_acks_all =
            std::ranges::count(setup_.producers, -1, &ProducerSetup::acks) > 0;
        for (const TimeSpan span : partition.uncommitted.times(run.now())) {
            found(Kind::kStalledIsr, span,
                  has_acks_all ? "acknowledged nothing with acks=all"
                               : "gave consumers no new record",
                  why_stalled(partition, span));
        }
    }

    OutageCause why_no_leader(const Outages::Partition& partition, const ReplicationKeys& keys,
                              TimeSpan span) const {
        const auto election = partition.last_election_in(span);
        if (!election) return why_none_was_elected(partition, keys, span);
        const std::string elected = setup_.node_name(election->broker);
        const TimeSpan late{election->at, span.to};
        if (late.length() <= kNoticedWait || times.absence_of(elected, late) ||
            is_mostly(Kind::kNoController, "", late))
            return why_none_was_elected(partition, keys, span);
        OutageCause cause = why_none_was_elected(partition, keys, {span.from, late.from});
        cause.text += fmt::format("; then {} was elected, but did not take over for {} ms{}",
                                  elected, sim::whole_ms(late.length()),
                                  faults.hits("stall_thread", elected, late)
                                      ? ", while one of its threads was stalled"
                                      : "");
        return cause;
    }

    OutageCause why_none_was_elected(const Outages::Partition& partition,
                                     const ReplicationKeys& keys, TimeSpan span) const {
        const Outages::State& state = partition.state_at(span.from);
        const std::string leader = setup_.node_name(state.leader);
        OutageCause cause = missing_at_begin({state.leader}, span, leader);
        const sim::Duration session = session_of(leader, span);
        const bool was_absent = !cause.processes.empty();
        if (!was_absent) cause.name(leader, leader + " stopped being the leader");
        const bool stays_unelected = was_absent && span.to == run.now() &&
                                     !times.absence_of(leader, {span.to - kOrdinaryWait, span.to});
        const std::string rejoin =
            stays_unelected ? "; " + leader + " came back, but was not elected again"
            : !times.waited_for_old_session(leader, span)
                ? ""
                : until_session_ends(
                      {"; after its restart " + leader +
                       " could not register until its old session had expired, after"},
                      session)
                      .text;
        if (state.replicas.size() == 1)
            return cause.fixed_by(keys.replicas) +
                   fmt::format(", and {} has no other replica{}", partition.name, rejoin);
        const bool has_successor = std::ranges::any_of(state.isr, [&](std::int32_t broker) {
            return broker != state.leader &&
                   !times.was_mostly_absent(setup_.node_name(broker), span);
        });
        if (!has_successor)
            return cause.fixed_by(keys.replicas) + ", and no other in-sync replica was running" +
                   rejoin;
        if (was_absent && span.length() > kNoticedWait && is_within_session(span, session)) {
            return until_session_ends(
                cause + (times.waited_for_old_session(leader, span)
                             ? ", and after its restart it could not register until its old "
                               "session had expired, after"
                             : ", and a leader is replaced only after"),
                session);
        }
        const bool is_renewed = ends_with_renewed_session(leader, span);
        if (!is_renewed && !is_mostly(Kind::kNoController, "", span)) return cause;
        cause.text += ", and no controller could elect another leader";
        return is_renewed ? until_session_ends(
                                cause + "; afterwards its session expired only after", session)
                          : cause;
    }

    OutageCause why_below_min_isr(const Outages::State& state, const ReplicationKeys& keys,
                                  TimeSpan span) const {
        Outages::Brokers missing = state.replicas;
        std::erase_if(missing, [&](std::int32_t id) { return std::ranges::count(state.isr, id); });
        OutageCause cause = missing_at_begin(missing, span, setup_.node_name(state.leader));
        for (const std::int32_t broker : missing) {
            const std::string name = setup_.node_name(broker);
            if (!sim::contains(cause.processes, name))
                cause.name(name, name + " was out of the ISR");
        }
        return cause.fixed_by(state.min_isr > 2 ? keys.min_isr : keys.replicas) +
               fmt::format("{}{} of {} replicas in sync, with {}={}",
                           missing.empty() ? "" : ", which left ", state.isr.size(),
                           state.replicas.size(), keys.min_isr, state.min_isr);
    }

    /// Names the followers that ended a stall by leaving the ISR, or by copying the records at
    /// last.
    OutageCause late_followers(const Outages::Partition& partition, TimeSpan span) const {
        const Outages::State &before = partition.state_at(span.from),
                             &after = partition.state_at(span.to);
        OutageCause cause;
        for (const std::int32_t broker : before.isr) {
            const std::string name = setup_.node_name(broker);
            if (before.leader == after.leader && !sim::contains(after.isr, broker)) {
                cause.name(name, name + " did not copy the new records");
            } else if (sim::value_or_empty(partition.slow_followers, span.from).contains(broker)) {
                cause.name(name, fmt::format("the replication from {} to {} was slow",
                                             setup_.node_name(before.leader), name));
            }
        }
        return cause.processes.empty() ? OutageCause{"a follower did not confirm the new records"}
                                       : cause;
    }

    OutageCause why_stalled(const Outages::Partition& partition, TimeSpan span) const {
        const Outages::State& state = partition.state_at(span.from);
        OutageCause cause = missing_at_begin(state.isr, span, setup_.node_name(state.leader));
        const std::string* absent = sim::find_where(cause.processes, [&](const std::string& name) {
            return times.absence_of(name, begin_of(span)) != nullptr;
        });
        const sim::Duration session = session_of(absent ? *absent : "", span);
        const bool is_fenced = absent && is_within_session(span, session);
        if (absent && !is_fenced && ends_with_renewed_session(*absent, span)) {
            return until_session_ends(cause +
                                          ", and without a controller the ISR cannot shrink; "
                                          "afterwards its session expired only after",
                                      session);
        }
        if (cause.processes.empty()) cause = late_followers(partition, span);
        const sim::Duration lag = setup_.cluster.replica_lag_time_max;
        if (!is_fenced && is_mostly(Kind::kNoController, "", span))
            return cause + ", and without a controller the ISR cannot shrink";
        if (is_fenced && session <= lag)
            return until_session_ends(cause + ", and a replica leaves the ISR only after", session);
        // In an orderly election, the stall ends a moment before the new leader starts.
        if (const std::int32_t next = partition.state_at(span.to + kHandover).leader;
            next != state.leader)
            return cause.fixed_by(is_within_session(span, session) ? session_key(setup_)
                                                                   : "replica.lag.time.max.ms") +
                   fmt::format(", and the stall lasted until {} became the leader",
                               setup_.node_name(next));
        if (span.length() > lag * 3 / 2 + kNoticedWait)
            return cause + ", and the ISR did not shrink";
        if (!is_fenced && span.length() < lag * 3 / 4)
            return cause.fixed_by("replica.lag.time.max.ms");
        return until_timeout(cause + ", and a replica leaves the ISR only after",
                             "replica.lag.time.max.ms", lag);
    }

    /// Finds the periods in which a group or a transactional producer had no coordinator. The time
    /// before the start of `first_client` does not count.
    void find_coordinator(OutageKind kind, const std::string& subject,
                          const std::string& first_client, const std::string& name) {
        const bool concerns_group = kind == Kind::kNoGroupCoordinator;
        const ReplicationKeys& keys = concerns_group ? kKeysOfGroups : kKeysOfTransactions;
        const TopicSetup* topic = setup_.topic(keys.topic);
        if (!topic) return;
        const std::string who = concerns_group ? "group " + subject : subject;
        const std::string_view noun = concerns_group ? "coordinator" : "transaction coordinator";
        const Outages::Partition* partition = outages.find(name);
        const TimeSpan before{times.start_of(first_client),
                              partition ? partition->states.front().since : run.now()};
        // A client that cannot log in never asks for the topic.
        if (before.length() > kOrdinaryWait && !times.rejection_of(first_client, "", before)) {
            add(kind, subject, before, fmt::format("{} had no {}", who, noun),
                {fmt::format(
                    "{} did not exist, and creating it requires a controller and {}={} brokers",
                    keys.topic, keys.replicas, topic->replication_factor)},
                "", kOrdinaryWait);
        }
        if (!partition) return;
        find_in(*partition, keys, [&](OutageKind state, TimeSpan span, auto, OutageCause cause) {
            span.from = std::max(span.from, before.from);
            if (!concerns_group && times.was_mostly_absent(subject, span)) return;
            add(kind, subject, span,
                state == Kind::kNoLeader ? fmt::format("{} had no {}", who, noun)
                                         : fmt::format("the {} of {} could not write", noun, who),
                std::move(cause), "", kNoticedWait);
        });
    }

    // --- Groups.

    /// Finds the periods in which a partition had no owner while it moved between group members.
    void find_handovers() {
        std::map<std::pair<std::uint32_t, std::uint32_t>, const state::ReadSpan*> owners;
        for (const state::ReadSpan& next : ledger_.read_spans().all()) {
            if (!next.concerns_group() || next.assigned == state::kNoEvent) continue;
            const auto* last = std::exchange(owners[{next.group, next.partition}], &next);
            last ? find_handover(*last, times.of(next.assigned)) : find_first_owner(next);
        }
        for (const auto& [key, last] : owners) {
            // If the partition's topic still exists, count the time from the last owner's exit to
            // the end of the run. A partition of a deleted topic needs no owner.
            const auto* partition = outages.find(ledger_.partition_name(last->partition));
            const bool is_renewed =
                partition && ledger_.find_partition(partition->name) != key.second;
            if (partition && !partition->topic_id.empty() && !is_renewed)
                find_handover(*last, run.now());
        }
    }

    /// The events do not show the assignments of a real group, but they show an expired session.
    void find_waits_for_real_members() {
        for (const auto& [group, known] : outages.groups()) {
            for (const auto& [at, expiration, id] : known.expirations) {
                const RunConfig::RealMember* member = sim::lookup(setup_.real_members, id);
                if (!member) continue;
                const TimeSpan span{times.stopped_since(member->process, {member->since, at}), at};
                if (span.from == at) continue;
                add(Kind::kDeadMember, group, span,
                    fmt::format("group {} still counted the stopped {} as a member", group,
                                member->process),
                    {.text = "a member is removed only when its session timeout has passed",
                     .events = {expiration}},
                    "", kNoticedWait);
            }
        }
    }

    /// A member can fail after it has joined, and before it has received its first assignment.
    void find_first_owner(const state::ReadSpan& first) {
        const std::string& group = ledger_.group_name(first.group);
        const std::string& partition = ledger_.partition_name(first.partition);
        const ConsumerSetup* owner =
            setup_.consumer(ledger_.read_spans().reader_name(first.reader));
        const Outages::Partition* known = outages.find(partition);
        if (!known || !owner || !owner->membership) return;
        const sim::Instant until = times.of(first.assigned);
        const auto expirations = outages.group(group).expirations;
        const auto expired = std::ranges::lower_bound(expirations, until - kOrdinaryWait, {},
                                                      &Outages::Group::Expiration::at);
        const auto* absence = times.absence_of(owner->name, {until - kOrdinaryWait, until});
        TimeSpan span{absence ? absence->span.from : until, until};
        if (expired != expirations.end() && expired->at <= until) {
            span.from = expired->at - owner->membership->session_timeout;
            absence = nullptr;
        }
        span.from = std::max(span.from, known->states.front().since);
        if (span.length() <= kOrdinaryWait ||
            (absence && !times.was_mostly_absent(owner->name, span)))
            return;
        add(Kind::kDeadMember, group, span,
            fmt::format("group {} had no running owner of {}", group, partition),
            why_member_is_awaited(group, owner->name, span, absence, *this), partition,
            kNoticedWait);
    }

    void find_handover(const state::ReadSpan& last, sim::Instant until) {
        const std::string& group = ledger_.group_name(last.group);
        const std::string& partition = ledger_.partition_name(last.partition);
        const std::string& owner = ledger_.read_spans().reader_name(last.reader);
        TimeSpan span{std::min(times.of(last.over), until), until};
        // A paused owner releases its partitions only after the pause, or not at all. So count the
        // outage from the start of the owner's absence.
        const sim::Duration moment = sim::Duration::milliseconds(100);
        const auto* absence = times.absence_of(owner, {span.from - moment, span.from + moment});
        if (absence) span.from = std::min(span.from, absence->span.from);
        if (span.length() <= kNoticedWait) return;
        if (absence) {
            OutageCause cause = why_member_is_awaited(group, owner, span, absence, *this);
            if (cause.setting.empty() && is_mostly(Kind::kNoGroupCoordinator, group, span)) {
                // An owner that was back soon is no cause. It waited for the coordinator too.
                if (!times.was_mostly_absent(owner, span)) return;
                cause.text +=
                    ", and the group had no coordinator that could reassign the partition";
            } else if (cause.setting.empty() && span.length() > kOrdinaryWait &&
                       !times.was_mostly_absent(owner, span)) {
                cause.text += " at first. That does not explain the remaining wait";
            }
            return add(Kind::kDeadMember, group, span,
                       fmt::format("group {} had no running owner of {}", group, partition),
                       std::move(cause), partition,
                       absence->is_in_order ? kOrdinaryWait : kNoticedWait);
        }
        if (is_mostly(Kind::kNoGroupCoordinator, group, span)) return;
        if (times.rejection_of(owner, topic_of(partition), span)) return;
        OutageCause cause = why_member_is_awaited(group, owner, span, nullptr, *this);
        if (const auto part = time_of_outages(found_, Kind::kNoGroupCoordinator, group, span);
            part * 4 >= span.length())
            cause.text +=
                fmt::format("; the group also had no coordinator for {} ms", sim::whole_ms(part));
        add(Kind::kRebalance, group, span, fmt::format("group {} was in a rebalance", group),
            std::move(cause), partition, kOrdinaryWait);
    }

    const RunConfig& setup_ = run.setup();
    const state::Ledger& ledger_ = run.ledger();
    std::vector<OutageTime> found_;
};

}  // namespace

sim::Duration time_of_outages(const std::vector<OutageTime>& times, OutageKind kind,
                              std::string_view subject, TimeSpan span) {
    sim::Duration shared = sim::Duration::zero();
    for (const OutageTime& each : times) {
        if (each.outage.kind != kind || each.outage.subject != subject) continue;
        shared += std::max(overlap(each.outage.longest, span), sim::Duration::zero());
    }
    return shared;
}

sim::Duration session_timeout_at(const std::string& node, const RunConfig& setup) {
    const auto own = sim::parse_number<std::int64_t>(
        setup.value_of(KeyOwner::kBrokers, node, session_key(setup)));
    return own ? sim::Duration::milliseconds(*own) : setup.cluster.session_timeout;
}

std::vector<OutageTime> find_outage_times(const OutageEvidence& evidence) {
    return OutageSearch(evidence).search();
}

std::vector<Outage> longest_outages(const std::vector<OutageTime>& times) {
    using Kind = OutageKind;
    std::vector<Outage> all;
    for (const OutageTime& each : times) {
        if (each.is_listed()) all.push_back(each.outage);
    }
    sim::stable_sort(all, std::greater(), &Outage::length);
    std::vector<Outage> longest;
    std::map<std::pair<OutageKind, std::string_view>, std::vector<TimeSpan>> counted;
    for (const Outage& each : all) {
        // Count overlapping outages of a group only once. Several of its partitions can be without
        // an owner at the same time, and the wait for a dead member can overlap a rebalance.
        const auto shares_time = [&](TimeSpan other) {
            return overlap(other, each.longest) * 2 > each.length();
        };
        std::vector<TimeSpan>& spans = counted[{each.kind, each.subject}];
        if (std::ranges::any_of(spans, shares_time)) continue;
        if (each.kind == Kind::kRebalance &&
            std::ranges::any_of(counted[{Kind::kDeadMember, each.subject}], shares_time))
            continue;
        if (spans.empty()) longest.push_back(each);
        spans.push_back(each.longest);
    }
    for (Outage& each : longest) each.times = std::ssize(counted[{each.kind, each.subject}]);
    return longest;
}

}  // namespace assize::checkers
