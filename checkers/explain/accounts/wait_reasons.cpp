#include "checkers/explain/accounts/wait_reasons.h"

#include <fmt/format.h>

#include <algorithm>
#include <bit>
#include <set>

#include "checkers/core/witness.h"
#include "checkers/explain/accounts/recorded_waits.h"

namespace assize::checkers {

namespace {

class WaitReasons : OutageEvidence {
public:
    WaitReasons(const OutageEvidence& evidence, const std::vector<OutageTime>& outage_times,
                const std::vector<ClientError>& errors)
        : OutageEvidence(evidence), outage_times_(outage_times), errors_(errors) {}

    void find(Wait& wait) const {
        const WaitingClient& client = *wait.of;
        const bool is_silence = wait.reason == WaitReason::kSilence;
        const bool may_be_busy =
            client.busy_for > sim::Duration::zero() && wait.length() > kNoticedWait;
        const sim::Duration busy =
            may_be_busy ? busy_time_of(owner_at(wait, wait.span.to, *this), wait.span, *this)
                        : sim::Duration::zero();
        const bool is_in_poll = wait.length() <= std::min(client.busy_for, busy + kNoticedWait);
        const bool is_busy = busy * 4 >= wait.length() * 3 &&
                             !owner_at(wait, wait.span.from + wait.length() / 2, *this).empty();
        explain(wait, client, is_in_poll);
        add_retries(wait, client);
        if (!is_in_poll && !is_busy) add_recorded_wait(wait);
        add_obstacles(wait, client, is_in_poll);
        if (is_silence) wait.reason = WaitReason::kSilence;
        if (!wait.cause.empty()) return;
        wait.cause = "the cause of the wait is not known";
        if (is_in_poll) {
            set(wait, WaitReason::kProcessing,
                "the application processed the records of one poll()");
        } else if (is_busy) {
            // After a fault, this may be a backlog, so the wait is not a part of normal operation.
            const bool is_calm = faults.period_of(wait.span.to) == FaultPeriod::kBefore;
            set(wait, is_calm ? WaitReason::kOtherPartitions : wait.reason,
                "the application processed other partitions");
        } else if (const ClientError* error = is_silence ? nullptr : rejection_of(wait, client)) {
            set(wait, WaitReason::kShutOut, error->client + " got the error " + error->error);
        }
    }

private:
    static void set(ClientOutage& wait, WaitReason reason, std::string cause) {
        wait.reason = reason;
        wait.cause = std::move(cause);
    }

    static void append(ClientOutage& wait, const char* separator, const std::string& cause) {
        wait.has_one_cause = wait.cause.empty();
        wait.cause += (wait.has_one_cause ? "" : separator) + cause;
    }

    /// Returns the error with which a setting makes the client's calls fail, or null.
    const ClientError* rejection_of(const ClientOutage& wait, const WaitingClient& client) const {
        return sim::find_where(errors_, [&](const ClientError& each) {
            return each.is_rejection && sim::contains(client.processes, each.client) &&
                   (each.topic.empty() || each.topic == wait.topic) &&
                   times.of(each.first) <= wait.span.to;
        });
    }

    bool holds_up(const OutageTime& time, const Wait& wait) const {
        const WaitingClient& client = *wait.of;
        const bool is_there = time.partition.empty() || time.partition == wait.partition ||
                              topic_of(time.partition) == wait.partition;
        switch (time.outage.kind) {
            case OutageKind::kNoController: return false;
            case OutageKind::kNoLeader:
            case OutageKind::kBelowMinIsr:
            case OutageKind::kStalledIsr: return is_there;
            case OutageKind::kOpenTransaction: return is_there && client.reads_committed;
            case OutageKind::kNoGroupCoordinator:
            case OutageKind::kNoTransactionCoordinator:
                return time.outage.subject == client.subject &&
                       !awaits_leader_throughout(wait, time.outage.longest, *this);
            default: return is_there && time.outage.subject == client.subject;
        }
    }

    /// Returns the partition's leader at the start of the wait. If the client had not chosen a
    /// partition, returns the leaders of all partitions of the topic.
    std::vector<std::int32_t> leaders_of(const ClientOutage& wait) const {
        std::vector<std::int32_t> leaders;
        for (const std::string& name : wait.partition == wait.topic
                                           ? run.setup().partitions_of(wait.topic)
                                           : std::vector{wait.partition}) {
            if (const Outages::Partition* partition = outages.find(name))
                leaders.push_back(partition->state_at(wait.span.from).leader);
        }
        return leaders;
    }

    /// Returns why the client could not connect or was rejected, or an empty string if no reason is
    /// known.
    std::string why_shut_out(const ClientOutage& wait, const WaitingClient& client) const {
        for (const std::string& name : client.processes) {
            for (const std::int32_t leader : leaders_of(wait)) {
                if (const WrongAddress* wrong = run.setup().wrong_address(name, leader))
                    return client.name + " could not connect to " + wrong->broker_in_words();
            }
            if (const auto* rejection = times.rejection_of(name, wait.topic, wait.span))
                return rejection->text;
        }
        return "";
    }

    /// Returns the processes that run a client. A real group runs in the application.
    std::vector<std::string> processes_that_run(const WaitingClient& client) const {
        std::set<std::string> hosts;
        for (const auto& [id, member] : run.setup().real_members) {
            if (client.activity == Activity::kRead && member.group == client.subject)
                hosts.insert(member.process);
        }
        return hosts.empty() ? client.processes : std::vector(hosts.begin(), hosts.end());
    }

    /// Returns how much of `span` an outage explains. While a partition has no leader, the size of
    /// its ISR does not matter.
    sim::Duration own_part_of(const OutageTime& time, TimeSpan span) const {
        const TimeSpan both{std::max(span.from, time.outage.longest.from),
                            std::min(span.to, time.outage.longest.to)};
        sim::Duration part = both.length();
        for (const OutageTime& other : outage_times_) {
            if (time.outage.kind == OutageKind::kBelowMinIsr &&
                other.outage.kind == OutageKind::kNoLeader && other.partition == time.partition)
                part -= std::max(overlap(other.outage.longest, both), sim::Duration::zero());
        }
        return part;
    }

    void explain(Wait& wait, const WaitingClient& client, bool is_in_poll) const {
        const bool follows_fault = faults.period_of(wait.span.to) != FaultPeriod::kBefore;
        const Outage* most = nullptr;
        sim::Duration shared = wait.length() / 4;
        for (const OutageTime& time : outage_times_) {
            if (overlap(time.outage.longest, wait.span) <= shared || !holds_up(time, wait))
                continue;
            const sim::Duration its = own_part_of(time, wait.span);
            if (its <= shared) continue;
            // An outage that is too short to be listed in the report can still explain a wait that
            // follows a fault. For any other wait, accept such a short outage only if it is a
            // rebalance or a dead member.
            const bool is_rebalance = time.outage.kind == OutageKind::kRebalance ||
                                      time.outage.kind == OutageKind::kDeadMember;
            if (!follows_fault && !time.is_listed() && !(is_rebalance && !is_in_poll)) continue;
            most = &time.outage;
            shared = its;
        }
        const std::vector<std::string> processes = processes_that_run(client);
        const bool was_absent = std::ranges::all_of(processes, [&](const std::string& name) {
            return times.was_mostly_absent(name, wait.span);
        });
        if (const std::string why = was_absent ? "" : why_shut_out(wait, client); !why.empty())
            return set(wait, WaitReason::kShutOut, why);
        if (most && (!was_absent || most->kind == OutageKind::kDeadMember)) {
            wait.reason = WaitReason::kCluster;
            wait.kind = most->kind;
            wait.blocked = {std::max(wait.span.from, most->longest.from),
                            std::min(wait.span.to, most->longest.to)};
            const bool is_partial = shared * 4 < wait.length() * 3;
            wait.cause = fmt::format("{}{}, because {}", most->what,
                                     is_partial ? " for a part of that time" : "", most->cause);
            wait.processes = most->processes;
            wait.events = most->events;
        } else if (was_absent) {
            wait.processes = {processes.front()};
            set(wait, WaitReason::kClientDown,
                times.absence_of(processes.front(), wait.span)->text);
        } else if (const TimeSpan absence = last_absence(wait, outages);
                   overlap(absence, wait.span) * 2 >= wait.length()) {
            wait.reason = WaitReason::kNoTopic;
            const bool is_deleted = absence.from != sim::Instant::origin();
            wait.cause = fmt::format("{}{} {}", wait.partition == wait.topic ? "topic " : "",
                                     wait.partition, is_deleted ? "was deleted" : "did not exist");
        }
    }

    /// Returns the last part of a wait, in which the cluster was available again.
    TimeSpan rest_of(const Wait& wait) const {
        TimeSpan rest = wait.span;
        for (const OutageTime& time : outage_times_) {
            if (time.outage.longest.from < rest.to && holds_up(time, wait))
                rest.from = std::clamp(time.outage.longest.to, rest.from, rest.to);
        }
        return rest;
    }

    /// Returns the longest part of a wait in which the cluster was available.
    TimeSpan longest_gap_in(const Wait& wait) const {
        std::vector<TimeSpan> blocked{{wait.span.to, wait.span.to}};
        for (const OutageTime& time : outage_times_) {
            if (overlap(time.outage.longest, wait.span) > sim::Duration::zero() &&
                holds_up(time, wait))
                blocked.push_back(time.outage.longest);
        }
        sim::stable_sort(blocked, {}, &TimeSpan::from);
        TimeSpan longest{wait.span.from, wait.span.from};
        sim::Instant from = wait.span.from;
        for (const TimeSpan each : blocked) {
            if (each.from - from > longest.length()) longest = {from, each.from};
            from = std::max(from, each.to);
        }
        return longest;
    }

    /// Adds what the client itself has recorded about the part that the cluster does not explain.
    void add_recorded_wait(Wait& wait) const {
        const bool is_explained = !wait.cause.empty();
        const TimeSpan part = is_explained ? longest_gap_in(wait) : wait.span;
        if (is_explained && (!wait.kind || part.length() * 5 < wait.length())) return;
        const auto found = find_recorded_wait(wait, part, *this);
        if (!found) return;
        // As the reason of a whole wait, kProcessing would mean normal operation.
        if (!is_explained && found->reason != WaitReason::kProcessing) wait.reason = found->reason;
        wait.own_reason = found->reason;
        append(wait, "; ", found->cause.text);
        wait.longest_request = found->longest_request;
        wait.events.insert(wait.events.end(), found->cause.events.begin(),
                           found->cause.events.end());
        for (const std::string& name : found->cause.processes) {
            if (!sim::contains(wait.processes, name)) wait.processes.push_back(name);
        }
        if (!is_explained && wait.of->processes.size() > 1) add_renewed_session(wait);
    }

    /// Says why no other member took over from an owner that could not reach its coordinator.
    void add_renewed_session(Wait& wait) const {
        const ConsumerSetup* owner = run.setup().consumer(owner_at(wait, wait.span.from, *this));
        if (!owner || !owner->membership || wait.length() <= owner->membership->session_timeout)
            return;
        for (const auto& each :
             outages.coordinators_of(run.offsets_partition_of(wait.of->subject))) {
            if (each.at < wait.span.from ||
                each.at > wait.span.from + owner->membership->session_timeout ||
                !(faults.separated(owner->name, each.broker, wait.span) ||
                  times.was_mostly_absent(owner->name, wait.span)))
                continue;
            wait.events.push_back(each.event);
            return append(wait, ". ",
                          fmt::format("The group kept waiting for {}, whose session started again "
                                      "when {} became the coordinator",
                                      owner->name, each.broker));
        }
    }

    /// Adds the error that a producer kept retrying although its partition was available.
    void add_retries(Wait& wait, const WaitingClient& client) const {
        const auto [error, tries] = times.last_retries(client.name, wait.partition, rest_of(wait));
        // The producer makes up this error if it gets no response.
        if (tries.size() < 3 ||
            (error == "REQUEST_TIMED_OUT" && find_recorded_wait(wait, wait.span, *this)))
            return;
        const sim::Duration length = tries.back() - tries.front();
        const std::string text =
            fmt::format("{} got the error {} {} times in {} ms, and retried each time", client.name,
                        error, tries.size(), sim::whole_ms(length));
        if (wait.reason == WaitReason::kUnknown && length * 2 >= wait.length())
            return set(wait, WaitReason::kRetriedError, text);
        if (length > kOrdinaryWait) append(wait, ". Afterwards, ", text);
    }

    /// Returns true if a node has a replica of the partition that the client waited for.
    bool has_replica(const std::string& node, const ClientOutage& wait) const {
        const Outages::Partition* partition = outages.find(wait.partition);
        return partition && std::ranges::any_of(partition->state_at(wait.span.from).replicas,
                                                [&](std::int32_t each) {
                                                    return run.setup().node_name(each) == node;
                                                });
    }

    /// Adds the obstacles that lasted for a good part of the wait. An obstacle of the client itself
    /// replaces a cause that names no state of the cluster.
    void add_obstacles(Wait& wait, const WaitingClient& client, bool is_in_poll) const {
        std::set<ObstacleKind> reported;
        for (const Obstacle& each : obstacles_) {
            if (overlap(each.span, wait.span) * 3 < wait.length()) continue;
            const bool is_own = sim::contains(client.processes, each.process);
            const bool is_named = sim::contains(wait.processes, each.process);
            const bool is_in_path = is_own || is_named || has_replica(each.process, wait);
            if (!is_in_path ||
                (is_in_poll && wait.cause.empty() && (!is_own || each.is_saturation())))
                continue;
            // The reason why a node exited is already a part of the text about its absence.
            if (each.kind == ObstacleKind::kWrongId && is_named) {
                const auto* absence = times.absence_of(
                    each.process, {wait.blocked.from, wait.blocked.from + kNoticedWait});
                if (absence && absence->span.from >= each.span.from) continue;
            }
            if (!reported.insert(each.kind).second) continue;
            const bool is_first = reported.size() == 1;
            wait.obstacles.push_back(each.first);
            if (wait.cause.empty() ||
                (is_own && is_first && (!wait.kind || each.kind == ObstacleKind::kPoisonRecord))) {
                wait.kind.reset();
                wait.processes.clear();
                set(wait, WaitReason::kObstacle, each.cause);
            } else {
                append(wait, is_first ? ". In addition, " : ", and ", each.cause);
            }
        }
    }

    const std::vector<Obstacle> obstacles_ = run.obstacles().all(run.now());
    const std::vector<OutageTime>& outage_times_;
    const std::vector<ClientError>& errors_;
};

}  // namespace

void explain_waits(std::vector<Wait>& waits, const OutageEvidence& evidence,
                   const std::vector<OutageTime>& outage_times,
                   const std::vector<ClientError>& errors) {
    const WaitReasons reasons(evidence, outage_times, errors);
    for (Wait& each : waits) reasons.find(each);
}

TimeSpan last_absence(const ClientOutage& wait, const Outages& outages) {
    return outages.last_absence(wait.partition + (wait.partition == wait.topic ? "-0" : ""),
                                wait.span.to);
}

sim::Duration busy_time_of(const std::string& member, TimeSpan span,
                           const OutageEvidence& evidence) {
    const ConsumerSetup* consumer = evidence.run.setup().consumer(member);
    if (!consumer || !consumer->membership) return sim::Duration::zero();
    const sim::Duration moment = sim::Duration::microseconds(1);
    return time_of_processing(
        {member}, {span.from + consumer->membership->processing + moment, span.to - moment},
        evidence);
}

sim::Duration time_of_processing(const std::vector<std::string>& members, TimeSpan span,
                                 const OutageEvidence& evidence) {
    const state::ReadSpans& spans = evidence.run.ledger().read_spans();
    sim::Duration sum = sim::Duration::zero();
    for (const state::ReadSpan& read : spans.all()) {
        const std::string& name = spans.reader_name(read.reader);
        if (!read.concerns_group() || !sim::contains(members, name)) continue;
        const sim::Duration each = evidence.run.setup().consumer(name)->membership->processing;
        const auto before = [&](const auto& records, sim::Instant end) {
            std::size_t count = 0;
            for (std::size_t step = std::bit_floor(records.size()); step > 0; step /= 2) {
                if (count + step <= records.size() &&
                    evidence.times.of(records[count + step - 1].event) < end)
                    count += step;
            }
            return static_cast<std::int64_t>(count);
        };
        const auto within = [&](const auto& records) {
            return before(records, span.to + each + sim::Duration::nanoseconds(1)) -
                   before(records, span.from - each);
        };
        sum += each * (within(read.processed) + within(read.transformed));
    }
    return sum;
}

}  // namespace assize::checkers
