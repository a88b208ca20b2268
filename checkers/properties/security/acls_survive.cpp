#include "checkers/properties/security/acls_survive.h"

#include <fmt/format.h>

#include <algorithm>

namespace assize::checkers {

void AclsSurvive::on_event(const Events& event) {
    if (const auto* reported = event.as<model::SecurityChangeAcknowledged>()) {
        if (reported->kind == "quota") return;
        acknowledged_.push_back({reported->kind == "acl", std::string(reported->name),
                                 std::string(reported->resource), reported->removed, event.id});
    } else if (const auto* rejected = event.as<model::MetadataRejected>()) {
        if (!rejected->is_about_acl) return;
        report(event, "stopped at a committed record: " + rejected->why, "a node that applies it",
               {{log_.last_change(INT64_MAX).decided_at, "the last change"}});
    } else if (const auto* loaded = event.as<model::SecurityLoaded>()) {
        const SecurityLog::Change last = log_.last_change(loaded->end);
        if (loaded->acls == last.acls && loaded->credentials == last.credentials) return;
        report(event,
               fmt::format("has other {} than the metadata log below offset {}",
                           loaded->acls == last.acls ? "credentials" : "ACLs", loaded->end),
               "those of the committed records", {{last.decided_at, "the last change"}});
    }
}

bool AclsSurvive::is_committed(const Acknowledged& change) const {
    return std::ranges::any_of(log_.entries(), [&](const SecurityLog::Entry& each) {
        if (each.is_acl != change.is_acl || each.principal != change.principal ||
            each.resource != change.resource)
            return false;
        if (!change.removed) return each.added.decided_at < change.at;
        return each.removed && each.removed->decided_at < change.at;
    });
}

/// Checks that each running node has the changes that were committed before healing started. Later
/// changes may not have reached all nodes when the run ends.
void AclsSurvive::check_nodes() {
    const Healing& healing = run_.healing();
    if (!healing.ended || healing.has_failed()) return;
    const auto& changes = log_.changes();
    const auto later =
        std::ranges::upper_bound(changes, healing.began_at, {}, &SecurityLog::Change::committed_at);
    if (later == changes.begin()) return;
    const SecurityLog::Change& due = *std::prev(later);
    for (const auto& [process, node] : log_.nodes()) {
        const std::string name(run_.trace().name(process));
        // We compare the contents instead of the offsets, because a node emits no SecurityLoaded
        // event if the changes in one step cancel each other.
        const SecurityLog::Change last = log_.last_change(node.applied_end);
        const bool is_loaded =
            node.loaded.acls == last.acls && node.loaded.credentials == last.credentials;
        if (!run_.processes().is_running(name)) continue;
        if (node.applied_end > due.offset && is_loaded) continue;
        add(node.applied_end > due.offset ? Anomaly::kWrongAccess : Anomaly::kNoRecovery, name,
            name + " is missing a change of the ACLs or credentials after healing",
            fmt::format("the record at offset {} of the metadata log in force", due.offset),
            {{due.decided_at, "the change"}, {run_.last_event(), "the end of the run"}});
    }
}

Findings AclsSurvive::finish(const RunState& run) {
    for (const Acknowledged& each : acknowledged_) {
        if (is_committed(each)) continue;
        add(Anomaly::kWrongAccess, "",
            fmt::format("the {} {} of {} for {} was acknowledged, and is not committed",
                        each.removed ? "removal of the" : "new", each.is_acl ? "ACL" : "credential",
                        each.principal, each.resource),
            "a committed record before the acknowledgement", {{each.at, "violated here"}});
    }
    for (const SecurityLog::Entry& each : log_.void_removals()) {
        add(Anomaly::kWrongAccess, "",
            fmt::format("a committed record removes the ACL {}, which does not exist", each.id),
            "one removal of each ACL", {{each.added.decided_at, "violated here"}});
    }
    check_nodes();
    findings_.exposure = {{"acknowledged", std::ssize(acknowledged_)},
                          {"committed", std::ssize(log_.changes())}};
    if (!log_.changes().empty()) findings_.lacks = {};
    return SecurityProperty::finish(run);
}

}  // namespace assize::checkers
