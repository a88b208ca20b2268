#include "checkers/explain/accounts/server_waits.h"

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

WaitForBroker describe_waits(const std::string& process, const BrokerWaits& waits, const Wait& wait,
                             TimeSpan part, const OutageEvidence& evidence) {
    const RunTimes::ServerWait& longest = *waits.longest;
    const KeyOwner owner =
        wait.activity == Activity::kWrite ? KeyOwner::kProducer : KeyOwner::kConsumer;
    const std::string timeout = evidence.run.setup().value_of(owner, process, "request.timeout.ms");
    const bool is_one = !longest.api.empty() && overlap(longest.span, part) * 4 >= waits.total * 3;
    const std::int64_t ms = sim::whole_ms(longest.span.length());
    WaitForBroker found{.cause = "",
                        .missing = std::nullopt,
                        .longest_request = waits.longest_request,
                        .is_one_timeout = is_one && longest.timed_out &&
                                          std::llabs(ms - std::atoll(timeout.c_str())) * 20 <= ms,
                        .event = longest.event};
    if (found.is_one_timeout) {
        found.cause =
            fmt::format("{} waited for a response from {} until request.timeout.ms={} had passed",
                        process, longest.server, timeout);
    } else if (is_one) {
        found.cause = fmt::format("{} waited {} ms for {} to respond to its {} request", process,
                                  ms, longest.server, longest.api);
    } else {
        const bool has_request = waits.longest_request > sim::Duration::zero();
        found.cause = fmt::format("{} waited {} ms for {} {}", process, sim::whole_ms(waits.total),
                                  !has_request           ? "a connection to"
                                  : waits.has_connection ? "connections to and responses from"
                                                         : "responses from",
                                  longest.server);
    }
    const TimeSpan start{longest.span.from,
                         std::min(longest.span.to, longest.span.from + kNoticedWait * 2)};
    const auto* absence = evidence.times.absence_of(longest.server, start);
    const bool is_cut_off = evidence.faults.separated(process, longest.server, start);
    if (absence || is_cut_off) found.missing = longest.server;
    if (is_cut_off) {
        found.cause += ", because the network between them was cut";
    } else if (absence && !sim::contains(wait.processes, longest.server)) {
        found.cause += ", because " + absence->text;
    }
    return found;
}

}  // namespace

std::optional<WaitForBroker> find_wait_for_broker(const Wait& wait, TimeSpan part,
                                                  const OutageEvidence& evidence) {
    std::map<std::pair<std::string, std::string>, BrokerWaits> all;
    for (const std::string& process : wait.of->processes) {
        const auto waits = evidence.times.server_waits(process, part);
        for (std::size_t i = waits.size(); i-- > 0;) {
            const RunTimes::ServerWait& each = waits[i];
            if (each.server.empty() || !can_hold_up(each, wait, evidence) ||
                evidence.times.was_mostly_absent(process, each.span))
                continue;
            BrokerWaits& sum = all[{process, each.server}];
            sum.total += std::max(overlap(each.span, {part.from, sum.from}), sim::Duration::zero());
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

}  // namespace assize::checkers
