#include "checkers/explain/accounts/recorded_waits.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <map>

#include "checkers/core/field.h"

namespace assize::checkers {

namespace {

/// The waits of one process for one broker.
struct BrokerWaits {
    sim::Instant from = sim::Instant::never();
    sim::Duration total = sim::Duration::zero();  // Overlapping waits count once.
    const RunTimes::ServerWait* longest = nullptr;
    sim::Duration longest_request = sim::Duration::zero();
    bool has_connection = false;
};

bool has_led(const std::string& broker, const std::string& name, sim::Instant until,
             const OutageEvidence& evidence) {
    const Outages::Partition* partition = evidence.outages.find(name);
    return partition && std::ranges::any_of(partition->states, [&](const Outages::State& each) {
               return each.since <= until && evidence.run.setup().node_name(each.leader) == broker;
           });
}

/// Returns false for a wait that concerns only other partitions, or that delays no record.
bool can_hold_up(const RunTimes::ServerWait& one, const Wait& wait,
                 const OutageEvidence& evidence) {
    const bool writes = wait.activity == Activity::kWrite;
    if (one.api == (writes ? "Fetch" : "Produce") || one.api == "Heartbeat") return false;
    const bool is_for_leader = one.api.empty() || names_in("Produce Fetch").contains(one.api);
    if (!is_for_leader || wait.partition == wait.topic) return true;
    // A request cannot be about a partition that its broker got only later.
    if (has_led(one.server, wait.partition, one.api.empty() ? one.span.to : one.span.from,
                evidence))
        return true;
    if (!one.api.empty() || wait.of->subject.empty()) return false;
    const RunState& run = evidence.run;
    const ProducerSetup* producer = run.setup().producer(wait.client);
    if (writes && (!producer || producer->transactional_id.empty())) return false;
    const std::string of_coordinator = writes ? run.state_partition_of(producer->transactional_id)
                                              : run.offsets_partition_of(wait.of->subject);
    return has_led(one.server, of_coordinator, one.span.to, evidence);
}

OutageCause cause_by_replacement(const ReplacedLeaders::Period& period) {
    return {fmt::format("{} still acted as the leader of {} after {} had replaced it",
                        period.broker, period.partition, period.successor),
            "",
            {period.broker},
            {period.replaced}};
}

/// Returns why a broker could not respond to a client from the start of `span` on, if that is
/// known.
OutageCause why_no_response(const std::string& client, const std::string& broker, TimeSpan span,
                            const OutageEvidence& evidence) {
    const TimeSpan start{span.from, std::min(span.to, span.from + kNoticedWait * 2)};
    OutageCause cause;
    if (evidence.faults.separated(client, broker, start)) {
        cause.name(broker, "the network between them was cut");
        if (!evidence.faults.separated(client, broker, span)) cause.text += " at first";
    } else if (const auto* absence = evidence.times.absence_of(broker, start)) {
        cause = cause_by(*absence);
    } else if (evidence.faults.hits("refuse", broker, span)) {
        cause.name(broker, broker + " refused new connections");
    }
    return cause;
}

void add_reason(OutageCause& cause, const char* separator, const OutageCause& reason) {
    if (reason.text.empty()) return;
    cause.text += separator + reason.text;
    cause.processes = reason.processes;
    cause.events.insert(cause.events.end(), reason.events.begin(), reason.events.end());
}

RecordedWait describe_waits(const std::string& process, const BrokerWaits& waits, const Wait& wait,
                            TimeSpan part, const OutageEvidence& evidence) {
    const RunTimes::ServerWait& longest = *waits.longest;
    const KeyOwner owner =
        wait.activity == Activity::kWrite ? KeyOwner::kProducer : KeyOwner::kConsumer;
    const std::string timeout = evidence.run.setup().value_of(owner, process, "request.timeout.ms");
    const bool is_one = !longest.api.empty() && overlap(longest.span, part) * 4 >= waits.total * 3;
    const std::int64_t ms = sim::whole_ms(longest.span.length());
    RecordedWait found{
        WaitReason::kNoResponse, {"", "", {}, {longest.event}}, waits.longest_request};
    if (is_one && longest.timed_out && std::llabs(ms - std::atoll(timeout.c_str())) * 20 <= ms) {
        found.reason = WaitReason::kRequestTimeout;
        found.cause.text =
            fmt::format("{} waited for a response from {} until request.timeout.ms={} had passed",
                        process, longest.server, timeout);
    } else if (is_one) {
        found.cause.text = fmt::format("{} waited {} ms for {} to respond to its {} request",
                                       process, ms, longest.server, longest.api);
    } else {
        const bool has_request = waits.longest_request > sim::Duration::zero();
        found.cause.text =
            fmt::format("{} waited {} ms for {} {}", process, sim::whole_ms(waits.total),
                        !has_request           ? "a connection to"
                        : waits.has_connection ? "connections to and responses from"
                                               : "responses from",
                        longest.server);
    }
    const TimeSpan span = is_one ? longest.span : TimeSpan{waits.from, part.to};
    const OutageCause why = why_no_response(process, longest.server, span, evidence);
    const auto* replaced = evidence.replaced_leaders.during(wait.partition, part);
    if (!sim::contains(wait.processes, longest.server)) add_reason(found.cause, ", because ", why);
    if (why.text.empty() && replaced && replaced->broker == longest.server)
        add_reason(found.cause, ". ", cause_by_replacement(*replaced));
    return found;
}

/// Returns true if the process was absent for most of `span`, and `span` did not outlast that.
bool is_due_to_absence(const std::string& process, TimeSpan span, const OutageEvidence& evidence) {
    return evidence.times.was_mostly_absent(process, span) &&
           span.to - kNoticedWait * 2 <= evidence.times.absence_of(process, span)->span.to;
}

enum class AwaitedRequests : bool { kAll, kFetches };

std::optional<RecordedWait> find_wait_for_broker(const Wait& wait, TimeSpan part,
                                                 const OutageEvidence& evidence,
                                                 AwaitedRequests requests = AwaitedRequests::kAll) {
    std::map<std::pair<std::string, std::string>, BrokerWaits> all;
    for (const std::string& process : wait.of->processes) {
        const auto waits = evidence.times.server_waits(process, {part.from, wait.span.to});
        for (std::size_t i = waits.size(); i-- > 0;) {
            const RunTimes::ServerWait& each = waits[i];
            if (each.server.empty() || each.span.from >= part.to ||
                !can_hold_up(each, wait, evidence) ||
                is_due_to_absence(process, each.span, evidence))
                continue;
            if (requests == AwaitedRequests::kFetches && !each.api.empty() && each.api != "Fetch")
                continue;
            BrokerWaits& sum = all[{process, each.server}];
            sum.total += std::max(overlap(each.span, {part.from, std::min(part.to, sum.from)}),
                                  sim::Duration::zero());
            sum.from = std::min(sum.from, each.span.from);
            if (!sum.longest || overlap(each.span, part) >= overlap(sum.longest->span, part))
                sum.longest = &each;
            sum.has_connection |= each.api.empty();
            if (!each.api.empty())
                sum.longest_request = std::max(sum.longest_request, each.span.length());
        }
    }
    const auto most =
        std::ranges::max_element(all, {}, [](const auto& each) { return each.second.total; });
    if (most == all.end() || most->second.total * 2 < part.length()) return std::nullopt;
    return describe_waits(most->first.first, most->second, wait, part, evidence);
}

const RunTimes::Call* call_during(const std::vector<RunTimes::Call>& calls, TimeSpan part) {
    return sim::find_where(calls, [&](const RunTimes::Call& each) {
        return overlap(each.span, part) * 2 >= part.length();
    });
}

/// Finds the call that kept the owner of the partition from polling.
std::optional<RecordedWait> find_blocked_call(const std::string& owner, const Wait& wait,
                                              TimeSpan part, const OutageEvidence& evidence) {
    const RunTimes::Consumer& calls = evidence.times.consumer(owner);
    const RunTimes::Call* shutdown = call_during(calls.shutdowns, part);
    const RunTimes::Call* call = shutdown ? shutdown : call_during(calls.commits, part);
    if (!call || evidence.times.was_mostly_absent(owner, part)) return std::nullopt;
    const TimeSpan span{call->span.from, std::min(call->span.to, evidence.run.now())};
    const std::int64_t ms = sim::whole_ms(span.length());
    if (shutdown)
        return {{WaitReason::kClientDown,
                 {fmt::format("{} spent {} ms on shutting down", owner, ms), "", {owner}}}};
    OutageCause cause{
        fmt::format("{} waited {} ms in commitSync()", owner, ms), "", {}, {call->began}};
    if (const auto* offsets =
            evidence.outages.find(evidence.run.offsets_partition_of(wait.of->subject))) {
        // The consumer can still use a coordinator that was replaced long before the call.
        for (auto state = offsets->states.rbegin(); state != offsets->states.rend(); ++state) {
            const std::string broker = evidence.run.setup().node_name(state->leader);
            const auto was_asked = [&](const RunTimes::ServerWait& each) {
                return each.server == broker && each.api != "Fetch" &&
                       overlap(each.span, span) * 2 >= span.length();
            };
            if (std::ranges::none_of(evidence.times.server_waits(owner, span), was_asked)) continue;
            cause.text += " for " + broker;
            add_reason(cause, ", because ", why_no_response(owner, broker, span, evidence));
            return {{WaitReason::kCommit, cause, span.length()}};
        }
    }
    return {{WaitReason::kCommit, cause}};
}

/// Finds a pause of the owner that ended before the group had given the partition to another
/// member.
std::optional<RecordedWait> find_absent_owner(const std::string& owner, const Wait& wait,
                                              TimeSpan part, const OutageEvidence& evidence) {
    if (wait.of->subject.empty() || !is_due_to_absence(owner, part, evidence) ||
        owner_at(wait, part.to, evidence) != owner)
        return std::nullopt;
    return {{WaitReason::kClientDown, cause_by(*evidence.times.absence_of(owner, part)) +
                                          ", and no other member took over " + wait.partition}};
}

/// Finds a slow application by the time between receiving records and having processed them.
std::optional<RecordedWait> find_slow_processing(const std::string& owner, TimeSpan part,
                                                 const OutageEvidence& evidence) {
    if (part.length() <= kOrdinaryFailover || evidence.times.absence_of(owner, part))
        return std::nullopt;
    const state::ReadSpans& spans = evidence.run.ledger().read_spans();
    std::map<sim::EventId, bool> ends_processing;
    for (const state::ReadSpan& span : spans.all()) {
        if (spans.reader_name(span.reader) != owner) continue;
        for (const auto& each : span.deliveries) ends_processing[each.event] = false;
        for (const auto& each : span.processed) ends_processing[each.event] = true;
    }
    sim::Duration busy = sim::Duration::zero();
    sim::Instant last = part.to;
    for (const auto& [event, is_end] : ends_processing) {
        const sim::Instant at = std::clamp(evidence.times.of(event), part.from, part.to);
        if (is_end && at > last) busy += at - last;
        last = at;
    }
    for (const RunTimes::Call& each : evidence.times.consumer(owner).commits)
        busy -= std::max(overlap(each.span, part), sim::Duration::zero());
    if (busy * 4 < part.length() * 3) return std::nullopt;
    return {{WaitReason::kProcessing,
             {fmt::format("{} spent {} ms on the records that it had already received", owner,
                          sim::whole_ms(busy)),
              "",
              {owner}}}};
}

/// Finds the late discovery of a partition that has not had an owner yet.
std::optional<RecordedWait> find_late_discovery(const Wait& wait, TimeSpan part,
                                                const OutageEvidence& evidence) {
    for (const std::string& name : wait.of->processes) {
        for (const sim::EventId event : evidence.times.consumer(name).discoveries) {
            const sim::Instant at = evidence.times.of(event);
            if (at < part.from + part.length() / 2 || at > wait.span.to ||
                !owner_at(wait, at, evidence).empty())
                continue;
            const std::string text = fmt::format(
                "{} found the new partition {} only when it refreshed its metadata "
                "(metadata.max.age.ms={})",
                name, wait.partition,
                evidence.run.setup().value_of(KeyOwner::kConsumer, name, "metadata.max.age.ms"));
            return {{WaitReason::kOldMetadata, {text, "", {}, {event}}}};
        }
    }
    return std::nullopt;
}

std::optional<RecordedWait> find_replaced_leader(const std::string& reader, const Wait& wait,
                                                 TimeSpan part, const OutageEvidence& evidence) {
    const auto* replaced = evidence.replaced_leaders.during(wait.partition, part);
    const sim::Instant* last = replaced ? sim::lookup(replaced->last_fetches, reader) : nullptr;
    if (!last || overlap({replaced->span.from, *last}, part) * 2 < part.length())
        return std::nullopt;
    return {{WaitReason::kOldMetadata,
             cause_by_replacement(*replaced) +
                 fmt::format(", and {} kept fetching from {}", reader, replaced->broker)}};
}

}  // namespace

std::optional<RecordedWait> find_recorded_wait(const Wait& wait, TimeSpan part,
                                               const OutageEvidence& evidence) {
    if (wait.activity == Activity::kWrite || wait.length() <= kNoticedWait)
        return find_wait_for_broker(wait, part, evidence);
    const std::string reader = wait.of->subject.empty()
                                   ? wait.client
                                   : owner_at(wait, part.from + part.length() / 2, evidence);
    auto found = find_blocked_call(reader, wait, part, evidence);
    if (!found) found = find_late_discovery(wait, part, evidence);
    // The state of the application does not matter while the records do not arrive.
    if (!found) found = find_wait_for_broker(wait, part, evidence, AwaitedRequests::kFetches);
    if (!found) found = find_absent_owner(reader, wait, part, evidence);
    if (!found) found = find_slow_processing(reader, part, evidence);
    if (!found) found = find_wait_for_broker(wait, part, evidence);
    return found ? found : find_replaced_leader(reader, wait, part, evidence);
}

bool awaits_leader_throughout(const Wait& wait, TimeSpan span, const OutageEvidence& evidence) {
    const auto outlasts = [&](const RunTimes::ServerWait& each) {
        return (each.api == "Produce" || each.api == "Fetch") &&
               can_hold_up(each, wait, evidence) &&
               each.span.from <= std::max(span.from, wait.span.from) + kNoticedWait;
    };
    return std::ranges::any_of(wait.of->processes, [&](const std::string& name) {
        return std::ranges::any_of(
            evidence.times.server_waits(name, {span.to + kNoticedWait, wait.span.to}), outlasts);
    });
}

std::string owner_at(const Wait& wait, sim::Instant at, const OutageEvidence& evidence) {
    const state::Ledger& ledger = evidence.run.ledger();
    std::string owner;
    for (const state::ReadSpan& each : ledger.read_spans().all()) {
        if (!each.concerns_group() || ledger.partition_name(each.partition) != wait.partition)
            continue;
        const std::string& name = ledger.read_spans().reader_name(each.reader);
        if (evidence.times.of(each.assigned) <= at && sim::contains(wait.of->processes, name))
            owner = name;
    }
    return owner;
}

}  // namespace assize::checkers
