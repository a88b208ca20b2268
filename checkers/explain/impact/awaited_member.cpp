#include "checkers/explain/impact/awaited_member.h"

#include <algorithm>
#include <optional>

namespace assize::checkers {

namespace {

/// Names a member that the group had to wait for during `span`. If a session has expired at its
/// end, any absence counts, because the group waits for the old process even after a restart.
std::optional<OutageCause> silent_member(const std::string& group, TimeSpan span, bool has_expired,
                                         const OutageEvidence& evidence) {
    const auto& [run, times, faults, outages, replaced_leaders] = evidence;
    const Outages::Partition* offsets = outages.find(run.offsets_partition_of(group));
    const std::string coordinator =
        offsets ? run.setup().node_name(offsets->state_at(span.from + span.length() / 2).leader)
                : "";
    std::optional<OutageCause> cut_off;
    for (const ConsumerSetup& each : run.setup().consumers) {
        if (!each.membership || each.membership->group != group) continue;
        if (!cut_off && faults.separated(each.name, coordinator, span))
            cut_off = {each.name + " was cut off from its coordinator", "", {each.name}};
        const auto* absence = times.absence_of(each.name, span);
        if (!absence || absence->is_in_order) continue;
        // A member that has been gone for longer than its session is no longer awaited.
        if (has_expired ||
            (times.was_mostly_absent(each.name, span) &&
             span.to <= absence->span.from + each.membership->session_timeout + kOrdinaryWait)) {
            const bool is_partial =
                !has_expired && overlap(absence->span, span) * 4 < span.length() * 3;
            return cause_by(*absence) + (is_partial ? " for a part of that time" : "");
        }
    }
    return cut_off;
}

}  // namespace

OutageCause why_member_is_awaited(const std::string& group, const std::string& owner, TimeSpan span,
                                  const RunTimes::Absence* absence,
                                  const OutageEvidence& evidence) {
    const auto& [run, times, faults, outages, replaced_leaders] = evidence;
    const ConsumerSetup* consumer = run.setup().consumer(owner);
    const Outages::Group known = outages.group(group);
    const bool has_expired = std::ranges::any_of(known.expirations, [&](const auto& each) {
        return span.from < each.at && each.at <= span.to;
    });
    if (!consumer || !consumer->membership)
        return absence ? cause_by(*absence) : OutageCause{"its members changed"};
    const MembershipSetup& member = *consumer->membership;
    const auto value_of = [&](const char* key) {
        return evidence.run.setup().value_of(KeyOwner::kConsumer, owner, key);
    };
    const bool is_classic = value_of("group.protocol") != "consumer";
    const bool is_static = !value_of("group.instance.id").empty();
    const auto until_member_expires = [&](const OutageCause& start) {
        return until_timeout(
            start, is_classic ? "session.timeout.ms" : "group.consumer.session.timeout.ms",
            member.session_timeout);
    };
    // A new coordinator starts the sessions of all members again.
    const Outages::CoordinatorStart* renewal = nullptr;
    for (const auto& each : outages.coordinators_of(run.offsets_partition_of(group))) {
        if (span.from < each.at && each.at + member.session_timeout <= span.to) renewal = &each;
    }
    if (has_expired && span.to - (renewal ? renewal->at : span.from) <=
                           member.session_timeout * 5 / 4 + kOrdinaryWait) {
        const OutageCause silent =
            silent_member(group, {span.to - member.session_timeout, span.to}, true, evidence)
                .value_or(OutageCause{"the heartbeats of a member did not arrive"});
        OutageCause cause = until_member_expires(
            (absence ? cause_by(*absence) : silent) +
            (absence && absence->is_in_order && is_static
                 ? ". A static member (group.instance.id) does not leave its group, so the "
                   "group waited for its"
                 : ", and the group waited for that member's"));
        if (renewal) {
            cause.text += fmt::format(". That session started again when {} became the coordinator",
                                      renewal->broker);
            cause.events.push_back(renewal->event);
        }
        // Suggest group.instance.id if the member came back early. As a static member, it would
        // have got its partitions back immediately. This works only in a classic group.
        const bool is_back = absence && !times.was_mostly_absent(owner, span);
        if (is_back && is_classic && !is_static) cause.setting = "group.instance.id";
        return cause;
    }
    if (absence && absence->is_in_order && !is_static && span.length() <= kOrdinaryWait)
        return {owner + " had left the group, and the rebalance had not finished yet"};
    if (absence && is_static && span.length() <= member.session_timeout) {
        return until_member_expires(cause_by(*absence) +
                                    ", and a static member keeps its partitions for up to");
    }
    if (absence) return cause_by(*absence);
    if (const auto missing = silent_member(group, span, false, evidence)) return *missing;
    if (member.longest_processing * 2 < span.length()) {
        return {"not all members had rejoined the group"};
    }
    return {
        "a member joins the rebalance only after it has processed the records of its last "
        "poll()",
        "max.poll.records"};
}

}  // namespace assize::checkers
