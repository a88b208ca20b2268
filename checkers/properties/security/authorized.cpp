#include "checkers/properties/security/authorized.h"

#include <fmt/format.h>

#include <algorithm>

#include "checkers/core/witness.h"

namespace assize::checkers {

namespace {

constexpr std::size_t kSendersKept = 4096;

std::string decision_text(const model::AccessDecided& event) {
    return fmt::format("{} {} {}", event.allowed ? "allowed" : "denied", event.principal,
                       right_text(event.operation, event.resource_type, event.resource));
}

}  // namespace

bool Authorized::Request::has(const Right& right) const {
    return std::ranges::any_of(allowed, [&](const Right& each) {
        return each.operation == right.operation && each.type == right.type &&
               (right.name.empty() || each.name == right.name);
    });
}

sim::HostId Authorized::host_of(const Events& event) const {
    return run_.processes().find(event.emitter->process).host.value();
}

void Authorized::on_event(const Events& event) {
    if (!log_.has_authorizer() || !event.emitter) return;
    if (const auto* request = event.as<model::RequestAdmitted>()) return on(*request, event);
    if (const auto* decided = event.as<model::AccessDecided>()) return on(*decided, event);
    if (const auto* accepted = event.as<model::ChannelOpened>()) {
        requests_.insert_or_assign(link_of(*accepted, event), Request{accepted->port});
    } else if (const auto* ended = event.as<model::ChannelClosed>()) {
        requests_.erase(link_of(*ended, event));
    } else if (const auto* sent = event.as<model::ProducerBatchSent>()) {
        // Remember the sender's host only for simulated clients. The events of a real client come
        // from a different host than its connections, so we cannot match its batches to its
        // connections.
        if (run_.setup().has_real_clients) return;
        senders_.resize(kSendersKept);
        senders_[sent->crc % kSendersKept] = {sent->crc, host_of(event)};
    } else if (log_.node(*event.emitter).has_authorizer) {
        on_effect(event);
    }
}

void Authorized::on(const model::RequestAdmitted& payload, const Events& event) {
    const auto found = requests_.find(link_of(payload, event));
    if (found == requests_.end()) return;  // security.authenticated reports this case.
    Request& request = found->second;
    const bool is_new = request.api != payload.api || request.principal != payload.principal;
    request.admitted_at = event.id;
    request.allowed.clear();
    request.denied_at = sim::EventId(0);
    if (!is_new) return;
    request.api = payload.api;
    request.principal = payload.principal;
    is_past_bootstrap_ =
        is_past_bootstrap_ || payload.api == "Envelope" || payload.api.ends_with("Acls");
    // Treat a Metadata request like CreateTopics, because it can make the broker create a missing
    // topic on behalf of the client.
    const std::string api = payload.api == "Metadata" ? "CreateTopics" : request.api;
    forwardable_.emplace(host_of(event), api, request.principal);
}

void Authorized::on(const model::AccessDecided& payload, const Events& event) {
    decisions_ += 1;
    const auto found = requests_.find(link_of(payload, event));
    if (found == requests_.end())
        return report(event, decision_text(payload) + " without a request", "a request before it");
    Request& request = found->second;
    const bool is_own_topic = check_principal(payload, request, event);
    std::int64_t& end = ends_[{event.emitter->process, event.emitter->incarnation, request.port}];
    const std::int64_t applied = log_.node(*event.emitter).applied_end;
    if (payload.metadata_end < end || payload.metadata_end > applied) {
        report(event,
               fmt::format("{} by the metadata below offset {}", decision_text(payload),
                           payload.metadata_end),
               fmt::format("an offset from {}, of its last decision, to {}, which it has applied",
                           end, applied));
    }
    end = payload.metadata_end;
    check_response(payload, event);
    if (!payload.allowed) request.denied_at = event.id;
    if (!payload.allowed || payload.question == model::AccessQuestion::kAnyOfType) return;
    if (!is_own_topic)
        return request.allowed.push_back(
            {payload.operation, payload.resource_type, std::string(payload.resource)});
    for (const char* topic : {"__consumer_offsets", "__transaction_state"})
        request.allowed.push_back({payload.operation, model::AclResource::kTopic, topic});
}

bool Authorized::check_principal(const model::AccessDecided& payload, const Request& request,
                                 const Events& event) {
    const auto reject = [&](const std::string& whose, std::string expected) {
        report(event,
               fmt::format("{} for a {} request {}", decision_text(payload), payload.api, whose),
               std::move(expected), {{request.admitted_at, "the request"}});
    };
    if (request.api != "Envelope" || payload.api == "Envelope") {
        if (payload.principal != request.principal)
            reject("of " + request.principal, "a decision about the principal of the connection");
    } else if (!request.has({model::AclAction::kClusterAction, model::AclResource::kCluster})) {
        reject("that " + request.principal + " forwarded", "ClusterAction for the Envelope first");
    } else if (!forwardable_.contains(
                   {payload.peer, std::string(payload.api), std::string(payload.principal)})) {
        if (payload.api == "CreateTopics" && payload.principal == request.principal) return true;
        reject("that another principal sent",
               "a decision about the client of the forwarding broker");
    }
    return false;
}

void Authorized::check_response(const model::AccessDecided& payload, const Events& event) {
    const SecurityLog::Node& node = log_.node(*event.emitter);
    if (node.super_users.contains(payload.principal) && payload.allowed) return;
    if (const SecurityLog::Change& last = node.last_before_start;
        payload.metadata_end <= last.offset) {
        return report(
            event, decision_text(payload) + " before it had loaded the ACLs",
            fmt::format("no decision before it has applied offset {} of the metadata log",
                        last.offset),
            {{last.decided_at, "committed before the start"}, {node.started_at, "the start"}});
    }
    const SecurityLog::Response right = log_.respond(payload, node, payload.metadata_end);
    if (right.allowed != payload.allowed) {
        const std::string why =
            right.acl        ? "the ACL " + right.acl->text()
            : right.has_acls ? "the resource has ACLs, and none allows it"
            : node.super_users.contains(payload.principal)
                ? "super.users"
                : fmt::format("allow.everyone.if.no.acl.found={}", node.allows_everyone);
        return report(event, decision_text(payload),
                      fmt::format("{}: {}", right.allowed ? "allowed" : "denied", why),
                      {{right.acl ? right.acl->added.decided_at : sim::EventId(0), "the ACL"}});
    }
    // The decision is correct for the ACLs that the node has applied. However, a newer committed
    // record may have revoked the access. We search for such a record.
    const SecurityLog::Change* revocation = nullptr;
    for (auto each = log_.changes().rbegin(); payload.allowed && each != log_.changes().rend();
         ++each) {
        if (each->offset < payload.metadata_end ||
            log_.respond(payload, node, each->offset + 1).allowed)
            break;
        revocation = &*each;
    }
    if (revocation) report_stale(event, decision_text(payload), *revocation);
}

void Authorized::on_effect(const Events& event) {
    using enum model::AclAction;
    using enum model::AclResource;
    if (const auto* batch = event.as<model::BatchAppended>()) {
        const auto partition = partition_of(event);
        if (batch->origin != model::AppendedBy::kClient || !partition) return;
        std::vector<Right> rights{
            {kWrite, kTopic, std::string(topic_of(run_.trace().name(*partition)))}};
        if (batch->transactional) rights.push_back({kWrite, kTransactionalId});
        const std::uint32_t crc = batch->sent_crc.value_or(batch->crc);
        std::optional<sim::HostId> host;
        if (!senders_.empty() && senders_[crc % kSendersKept] &&
            senders_[crc % kSendersKept]->first == crc)
            host = senders_[crc % kSendersKept]->second;
        require(event, "appended a batch", rights, std::nullopt, host);
    } else if (const auto* read = event.as<model::RecordsReturned>()) {
        require(event, "returned records", {{kRead, kTopic, std::string(read->topic)}},
                Right{kClusterAction, kCluster}, read->peer, read->peer_port);
    } else if (const auto* commit = event.as<model::OffsetCommitted>()) {
        require(event, "committed an offset",
                {{kRead, kGroup, std::string(commit->group)},
                 {kRead, kTopic, std::string(topic_of(commit->partition))}});
    } else if (event.as<model::CoordinatorLoaded>()) {
        loaded_ = {event.emitter->process, event.at};
    } else if (const auto* member = event.as<model::GroupMemberAdded>()) {
        if (loaded_ == std::pair(event.emitter->process, event.at)) return;
        require(event, "added a member", {{kRead, kGroup, std::string(member->group)}});
    } else {
        on_administration(event);
    }
}

/// Source: Kafka's documentation, "Operations and Resources on Protocols".
void Authorized::on_administration(const Events& event) {
    using enum model::AclAction;
    using enum model::AclResource;
    if (const auto* set = event.as<model::ConfigChanged>()) {
        // Changes of broker settings are not checked, because the controller also makes such
        // changes on its own.
        if (set->resource_type != "topic" || created_ == std::pair(set->resource, event.at)) return;
        require(event, "changed a key", {{kAlterConfigs, kTopic, set->resource}});
    } else if (const auto* changed = event.as<model::PartitionChanged>()) {
        if (changed->reason == "create_partitions") {
            require(event, "added a partition", {{kAlter, kTopic, changed->topic}});
        } else if (changed->reason == "alter_partition_reassignments" ||
                   changed->reason.starts_with("elect_leaders")) {
            require(event, "changed a partition", {{kAlter, kCluster}});
        }
    } else if (const auto* moved = event.as<model::LogStartMoved>()) {
        const auto partition = partition_of(event);
        if (moved->reason != model::LogStartReason::kDeleteRecords || !partition) return;
        require(event, "deleted records",
                {{kDelete, kTopic, std::string(topic_of(run_.trace().name(*partition)))}});
    } else if (const auto* made = event.as<model::TopicCreated>()) {
        created_ = {made->topic, event.at};
        require(event, "created a topic", {{kCreate, kTopic, made->topic}},
                Right{kCreate, kCluster});
    } else if (const auto* gone = event.as<model::TopicDeleted>()) {
        require(event, "deleted a topic", {{kDelete, kTopic, gone->topic}},
                Right{kDelete, kCluster});
    } else if (is_past_bootstrap_) {
        require(event, "changed an ACL or a credential", {{kAlter, kCluster}});
    }
}

void Authorized::require(const Events& event, std::string_view effect,
                         const std::vector<Right>& rights, const std::optional<Right>& instead,
                         std::optional<sim::HostId> host, std::optional<sim::Port> port) {
    effects_ += 1;
    const auto [process, incarnation] = *event.emitter;
    sim::EventId denied_at{0};
    auto each =
        requests_.lower_bound({process, incarnation, host.value_or(sim::HostId(0)), sim::Port(0)});
    for (; each != requests_.end(); ++each) {
        const auto& [at, in, peer, peer_port] = each->first;
        const Request& request = each->second;
        if (at != process || in != incarnation || peer != host.value_or(peer)) break;
        if (peer_port != port.value_or(peer_port)) continue;
        const auto has = [&request](const Right& right) { return request.has(right); };
        if (std::ranges::all_of(rights, has) || (instead && has(*instead))) return;
        denied_at = std::max(denied_at, request.denied_at);
    }
    std::string needed;
    for (const Right& right : rights) {
        needed +=
            (needed.empty() ? "" : " and ") + right_text(right.operation, right.type, right.name);
    }
    report(event, fmt::format("{} for a request that was not allowed {}", effect, needed),
           "a decision that allows it, before the effect", {{denied_at, "the last denial"}});
}

Findings Authorized::finish(const RunState& run) {
    findings_.exposure = {{"decisions", decisions_}, {"effects", effects_}};
    if (log_.has_authorizer()) findings_.lacks = {};
    return SecurityProperty::finish(run);
}

}  // namespace assize::checkers
