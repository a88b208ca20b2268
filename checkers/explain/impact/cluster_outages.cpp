#include "checkers/explain/impact/cluster_outages.h"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <string_view>
#include <utility>

#include "checkers/core/witness.h"
#include "checkers/explain/impact/open_transactions.h"
#include "sim/stable_sort.h"

namespace assize::checkers {

namespace {

/// Returns for how much of `span` a broker had a process that was not ready yet.
sim::Duration time_of_starts(const std::string& broker, TimeSpan span,
                             const OutageEvidence& evidence) {
    const RunState& run = evidence.run;
    sim::Duration sum = sim::Duration::zero();
    if (!run.setup().sees_nodes || model::role_of_process(broker) != model::ProcessRole::kBroker)
        return sum;
    const auto& lives = run.processes().find(broker);
    for (std::size_t i = 0; i < lives.starts.size() && lives.starts[i] <= span.to; ++i) {
        const sim::Instant start = lives.starts[i];
        const auto& ready = run.history().first<model::BrokerStateChanged>(
            {.process = broker}, [&](const auto& each) {
                return each.at >= start && each->to == model::BrokerState::kRunning;
            });
        const sim::Instant end = std::min(ready ? ready.at : run.now(),
                                          i < lives.deaths.size() ? lives.deaths[i].at : run.now());
        sum += std::max(overlap({start, end}, span), sim::Duration::zero());
    }
    return sum;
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
            find_in(partition, [&](Outage outage) {
                outage.subject = label;
                outage.what = label + " " + outage.what;
                found_.push_back({std::move(outage), label, kHandover});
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
    static Outage outage_of(Kind kind, std::string subject, TimeSpan span, std::string what,
                            const FactsOfPeriod& facts) {
        return {kind, std::move(subject), span, std::move(what), facts.text, "",
                1,    facts.processes};
    }

    void find_controller(TimeSpan span) {
        const std::string& last = outages.controller_at(span.from);
        std::vector<std::string> nodes = run.voters();
        const auto down = std::ranges::count_if(
            nodes, [&](const std::string& name) { return times.was_mostly_absent(name, span); });
        const bool has_quorum = setup_.has_dynamic_quorum || down * 2 < std::ssize(nodes);
        if (!sim::contains(nodes, last)) nodes.push_back(last);
        FactsOfPeriod facts(span, *this);
        for (const std::string& name : nodes) facts.add_absence(name, last);
        found_.push_back(
            {outage_of(Kind::kNoController, "", span, "no controller was active", facts), "",
             has_quorum ? kOrdinaryWait : kNoticedWait});
    }

    // --- Partitions, including the partitions of coordinators.

    /// Passes each period in which the partition was unavailable to `found`, without a subject.
    void find_in(const Outages::Partition& partition,
                 const std::function<void(Outage)>& found) const {
        const auto outage_in = [&](Kind kind, TimeSpan span, const char* what) {
            const Outages::State& state = partition.state_at(span.from);
            FactsOfPeriod facts(span, *this);
            for (const std::int32_t each : state.replicas)
                facts.add_absence(setup_.node_name(each), setup_.node_name(state.leader));
            return outage_of(kind, "", span, what, facts);
        };
        for (const TimeSpan span : partition.without_leader.times(run.now())) {
            if (span.length() <= kHandover) continue;
            // A paused leader that resumes in time is never replaced.
            const Outages::State& state = partition.state_at(span.from);
            const bool is_kept = state.led_until > span.to && span.to < run.now() &&
                                 partition.state_at(span.to + kHandover).leader == state.leader;
            found(outage_in(Kind::kNoLeader, span,
                            is_kept ? "had no running leader" : "had no leader"));
        }
        for (const TimeSpan span : partition.below_min_isr.times(run.now())) {
            if (span.length() <= kHandover) continue;
            Outage outage = outage_in(Kind::kBelowMinIsr, span, "");
            add_isr(outage, partition);
            found(std::move(outage));
        }
        const bool has_acks_all =
            std::ranges::count(setup_.producers, -1, &ProducerSetup::acks) > 0;
        for (const TimeSpan span : partition.uncommitted.times(run.now())) {
            found(outage_in(Kind::kStalledIsr, span,
                            has_acks_all ? "acknowledged nothing with acks=all"
                                         : "gave consumers no new record"));
        }
    }

    /// Names the minimum, and the replicas that were out of the ISR at the start of the outage.
    void add_isr(Outage& outage, const Outages::Partition& partition) const {
        const Outages::State& state = partition.state_at(outage.longest.from);
        outage.setting = partition.name.starts_with("__transaction_state")
                             ? "transaction.state.log.min.isr"
                             : "min.insync.replicas";
        // Kafka limits the minimum to the number of replicas, so the setting may be higher.
        const TopicSetup* topic = setup_.topic(topic_of(partition.name));
        const bool is_limited = topic && topic->min_insync_replicas > state.min_isr &&
                                state.min_isr == std::ssize(state.replicas);
        outage.what =
            is_limited ? fmt::format("did not have all {} of its replicas in sync", state.min_isr)
                       : fmt::format("had fewer in-sync replicas than {}={}", outage.setting,
                                     state.min_isr);
        for (const std::int32_t broker : state.replicas) {
            const std::string name = setup_.node_name(broker);
            if (sim::contains(state.isr, broker) || sim::contains(outage.processes, name)) continue;
            outage.cause +=
                (outage.cause.empty() ? "" : "; ") + name + " was out of the ISR at first";
            outage.processes.push_back(name);
        }
    }

    /// Finds the periods in which a group or a transactional producer had no coordinator. The time
    /// before the start of `first_client` does not count.
    void find_coordinator(OutageKind kind, const std::string& subject,
                          const std::string& first_client, const std::string& name) {
        const bool concerns_group = kind == Kind::kNoGroupCoordinator;
        const TopicSetup* topic =
            setup_.topic(concerns_group ? "__consumer_offsets" : "__transaction_state");
        if (!topic) return;
        const std::string who = concerns_group ? "group " + subject : subject;
        const std::string_view noun = concerns_group ? "coordinator" : "transaction coordinator";
        const Outages::Partition* partition = outages.find(name);
        const TimeSpan before{times.start_of(first_client),
                              partition ? partition->states.front().since : run.now()};
        // A client that cannot log in never asks for the topic.
        if (before.length() > kOrdinaryWait && !times.rejection_of(first_client, "", before)) {
            found_.push_back({{kind, subject, before, fmt::format("{} had no {}", who, noun),
                               topic->name + " did not exist"},
                              "",
                              kOrdinaryWait});
        }
        if (!partition) return;
        find_in(*partition, [&](Outage outage) {
            outage.longest.from = std::max(outage.longest.from, before.from);
            if (!concerns_group && times.was_mostly_absent(subject, outage.longest)) return;
            outage.what = outage.kind == Kind::kNoLeader
                              ? fmt::format("{} had no {}", who, noun)
                              : fmt::format("the {} of {} could not write", noun, who);
            outage.kind = kind;
            outage.subject = subject;
            found_.push_back({std::move(outage)});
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
            for (const auto& [at, id] : known.expirations) {
                const RunConfig::RealMember* member = sim::lookup(setup_.real_members, id);
                if (!member) continue;
                const TimeSpan span{times.stopped_since(member->process, {member->since, at}), at};
                if (span.from == at) continue;
                found_.push_back({{Kind::kDeadMember, group, span,
                                   fmt::format("group {} still counted the stopped {} as a member",
                                               group, member->process),
                                   ""}});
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
        add_lack_of_owner(group, partition, span, kNoticedWait);
    }

    void add_lack_of_owner(const std::string& group, const std::string& partition, TimeSpan span,
                           sim::Duration listed_above, Kind kind = Kind::kDeadMember) {
        FactsOfPeriod facts(span, *this);
        for (const ConsumerSetup& each : setup_.consumers) {
            if (each.membership && each.membership->group == group) facts.add_absence(each.name);
        }
        const std::string what =
            kind == Kind::kRebalance
                ? fmt::format("group {} was in a rebalance", group)
                : fmt::format("group {} had no running owner of {}", group, partition);
        found_.push_back({outage_of(kind, group, span, what, facts), partition, listed_above});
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
        if (is_mostly(found_, Kind::kNoGroupCoordinator, group, span) &&
            !times.was_mostly_absent(owner, span))
            return;
        if (absence) {
            add_lack_of_owner(group, partition, span,
                              absence->is_in_order ? kOrdinaryWait : kNoticedWait);
        } else if (!times.rejection_of(owner, topic_of(partition), span)) {
            add_lack_of_owner(group, partition, span, kOrdinaryWait, Kind::kRebalance);
        }
    }

    const RunConfig& setup_ = run.setup();
    const state::Ledger& ledger_ = run.ledger();
    std::vector<OutageTime> found_;
};

}  // namespace

void FactsOfPeriod::add(const std::string& clause, sim::Duration length) {
    text += (text.empty() ? "" : "; ") + clause;
    if (length * 20 >= period_.length() * 19) return;
    const double seconds = static_cast<double>(length.nanoseconds()) / 1e9;
    text += fmt::format(" for {:.{}f} s", seconds, seconds < 10 ? 1 : 0);
}

void FactsOfPeriod::add_absence(const std::string& process, const std::string& peer) {
    const sim::Duration absent = evidence_.times.time_absent(process, period_);
    const sim::Duration cut = evidence_.faults.time_separated(process, peer, period_);
    if (absent < kHandover && cut < std::max(kHandover, period_.length() / 4)) return;
    if (absent >= cut) add(evidence_.times.absence_of(process, period_)->text, absent);
    if (absent < cut) add(fmt::format("{} was cut off from {}", process, peer), cut);
    processes.push_back(process);
    if (const sim::Duration starting = time_of_starts(process, period_, evidence_);
        starting > std::max(kNoticedWait * 2, period_.length() / 4))
        add(process + " was starting", starting);
}

bool is_mostly(const std::vector<OutageTime>& times, OutageKind kind, std::string_view subject,
               TimeSpan span) {
    sim::Duration shared = sim::Duration::zero();
    for (const OutageTime& each : times) {
        if (each.outage.kind != kind || each.outage.subject != subject) continue;
        shared += std::max(overlap(each.outage.longest, span), sim::Duration::zero());
    }
    return shared * 2 >= span.length();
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
