#include "model/group/classic/classic_group.h"

#include <algorithm>

#include "model/wire/messages/consumer_protocol_subscription.h"
#include "sim/invariant.h"

namespace assize::model::group {

using wire::ErrorCode;

namespace {

std::int32_t to_ms(sim::Duration duration) {
    return static_cast<std::int32_t>(duration / sim::Duration::milliseconds(1));
}

/// Decodes the topics of a consumer's subscription. All versions of it begin as version 0 does.
std::optional<std::vector<std::string>> topics_of(const wire::Bytes& subscription) {
    wire::Reader reader(subscription);
    reader.int16();
    auto decoded = wire::decode<wire::ConsumerProtocolSubscription>(reader, 0);
    return decoded ? std::optional(std::move(decoded->topics)) : std::nullopt;
}

}  // namespace
wire::Bytes ClassicMember::metadata(std::string_view protocol) const {
    const auto found = std::ranges::find(protocols, protocol, &Protocol::name);
    return found == protocols.end() ? wire::Bytes() : found->metadata;
}

const std::string& ClassicMember::vote(const std::set<std::string>& candidates) const {
    const auto found = std::ranges::find_if(
        protocols, [&](const Protocol& each) { return candidates.contains(each.name); });
    INVARIANT(found != protocols.end(), "a candidate is supported by all members");
    return found->name;
}

std::string_view to_string(ClassicState state) {
    switch (state) {
        case ClassicState::kEmpty: return "Empty";
        case ClassicState::kPreparingRebalance: return "PreparingRebalance";
        case ClassicState::kCompletingRebalance: return "CompletingRebalance";
        case ClassicState::kStable: return "Stable";
        case ClassicState::kDead: return "Dead";
    }
    return "?";
}

ClassicGroup::ClassicGroup(std::string id, const wire::GroupMetadataValue& value)
    : id_(std::move(id)),
      state_(value.members.empty() ? ClassicState::kEmpty : ClassicState::kStable),
      generation_(value.generation),
      protocol_name_(value.protocol),
      leader_(value.leader) {
    if (value.current_state_timestamp != -1) state_since_ms_ = value.current_state_timestamp;
    if (!value.protocol_type.empty()) protocol_type_ = value.protocol_type;
    for (const auto& member : value.members) {
        const auto session_timeout = sim::Duration::milliseconds(member.session_timeout);
        ClassicMember loaded{
            .id = member.member_id,
            .instance_id = member.group_instance_id,
            .client_id = member.client_id,
            .client_host = member.client_host,
            .rebalance_timeout = member.rebalance_timeout == -1
                                     ? session_timeout
                                     : sim::Duration::milliseconds(member.rebalance_timeout),
            .session_timeout = session_timeout,
            .protocols = {{.name = value.protocol.value_or(""), .metadata = member.subscription}},
            .assignment = member.assignment};
        const auto [added, is_new] = members_.emplace(member.member_id, std::move(loaded));
        if (!is_new) continue;
        count_protocols(added->second, 1);
        if (member.group_instance_id) static_members_[*member.group_instance_id] = added->first;
    }
    if (leader_ && !members_.contains(*leader_)) leader_.reset();
    if (!leader_ && !members_.empty()) leader_ = members_.begin()->first;
    topics_ = compute_subscribed_topics();
}

// --- Members.

ClassicMember* ClassicGroup::find(const std::string& member) {
    return sim::lookup(members_, member);
}

const ClassicMember* ClassicGroup::find(const std::string& member) const {
    return sim::lookup(members_, member);
}

const std::string* ClassicGroup::member_of(const std::string& instance) const {
    return sim::lookup(static_members_, instance);
}

ErrorCode ClassicGroup::check_member(const std::string& member,
                                     const std::optional<std::string>& instance) const {
    if (instance) {
        const std::string* current = member_of(*instance);
        if (!current) return ErrorCode::kUnknownMemberId;
        if (*current != member) return ErrorCode::kFencedInstanceId;
    }
    return members_.contains(member) ? ErrorCode::kNone : ErrorCode::kUnknownMemberId;
}

ClassicMember& ClassicGroup::add(ClassicMember member, std::string_view protocol_type) {
    if (members_.empty()) protocol_type_ = protocol_type;
    if (member.instance_id) static_members_[*member.instance_id] = member.id;
    if (!leader_) leader_ = member.id;
    count_protocols(member, 1);
    pending_join_.erase(member.id);
    std::string id = member.id;
    const auto [added, is_new] = members_.emplace(std::move(id), std::move(member));
    INVARIANT(is_new, "a member id joins a group once");
    return added->second;
}

void ClassicGroup::remove(const std::string& member) {
    const std::string id = member;  // The argument may be a part of the member.
    const auto found = members_.find(id);
    if (found != members_.end()) {
        count_protocols(found->second, -1);
        if (found->second.instance_id) static_members_.erase(*found->second.instance_id);
        members_.erase(found);
    }
    if (is_leader(id)) {
        leader_ = members_.empty() ? std::nullopt : std::optional(members_.begin()->first);
    }
    pending_join_.erase(id);
    pending_sync_.erase(id);
}

ClassicMember& ClassicGroup::replace(const std::string& old_id, const std::string& new_id) {
    auto node = members_.extract(old_id);
    INVARIANT(!node.empty(), "only a member is replaced");
    node.key() = new_id;
    node.mapped().id = new_id;
    if (is_leader(old_id)) leader_ = new_id;
    static_members_[*node.mapped().instance_id] = new_id;
    return members_.insert(std::move(node)).position->second;
}

void ClassicGroup::set_protocols(ClassicMember& member, std::vector<Protocol> protocols) {
    count_protocols(member, -1);
    member.protocols = std::move(protocols);
    count_protocols(member, 1);
}

void ClassicGroup::count_protocols(const ClassicMember& member, int change) {
    for (const Protocol& protocol : member.protocols) protocol_counts_[protocol.name] += change;
}

bool ClassicGroup::supports(std::string_view protocol_type,
                            const std::vector<Protocol>& protocols) const {
    if (state_ == ClassicState::kEmpty) return !protocol_type.empty() && !protocols.empty();
    return protocol_type_ == protocol_type && std::ranges::any_of(protocols, [&](const auto& each) {
               return std::cmp_equal(sim::value_or(protocol_counts_, each.name, 0),
                                     members_.size());
           });
}

// --- The rebalance.

void ClassicGroup::transition_to(ClassicState state, std::int64_t now_ms) {
    previous_state_ = std::exchange(state_, state);
    state_since_ms_ = now_ms;
}

std::size_t ClassicGroup::awaiting_join() const {
    return static_cast<std::size_t>(std::ranges::count_if(
        members_, [](const auto& each) { return each.second.awaiting_join.has_value(); }));
}

bool ClassicGroup::all_joined() const {
    return pending_join_.empty() && awaiting_join() == members_.size();
}

bool ClassicGroup::elect_joined_leader() {
    if (!leader_) return false;
    if (members_.at(*leader_).awaiting_join) return true;
    const auto joined = std::ranges::find_if(
        members_, [](const auto& each) { return each.second.awaiting_join.has_value(); });
    if (joined == members_.end()) return false;
    leader_ = joined->first;
    return true;
}

void ClassicGroup::begin_generation(std::int64_t now_ms) {
    ++generation_;
    protocol_name_ = members_.empty() ? std::nullopt : std::optional(select_protocol());
    topics_ = compute_subscribed_topics();
    transition_to(members_.empty() ? ClassicState::kEmpty : ClassicState::kCompletingRebalance,
                  now_ms);
    pending_sync_.clear();
}

std::set<std::string> ClassicGroup::candidate_protocols() const {
    std::set<std::string> candidates;
    for (const auto& [name, count] : protocol_counts_) {
        if (std::cmp_equal(count, members_.size())) candidates.insert(name);
    }
    return candidates;
}

std::string ClassicGroup::select_protocol() const {
    const std::set<std::string> candidates = candidate_protocols();
    std::map<std::string, int> votes;
    for (const auto& [id, member] : members_) ++votes[member.vote(candidates)];
    return std::ranges::max_element(votes, {}, [](const auto& each) { return each.second; })->first;
}

sim::Duration ClassicGroup::rebalance_timeout() const {
    sim::Duration longest = sim::Duration::zero();
    for (const auto& [id, member] : members_) longest = std::max(longest, member.rebalance_timeout);
    return longest;
}

// --- What others want to know.

std::optional<std::set<std::string>> ClassicGroup::compute_subscribed_topics() const {
    if (!is_consumer_group()) return std::nullopt;
    std::set<std::string> all;
    if (members_.empty()) return all;
    if (!protocol_name_) return std::nullopt;
    for (const auto& [id, member] : members_) {
        auto topics = topics_of(member.metadata(*protocol_name_));
        if (!topics) return std::nullopt;
        for (std::string& topic : *topics) all.insert(std::move(topic));
    }
    return all;
}

wire::GroupMetadataValue ClassicGroup::to_value(
    const std::map<std::string, wire::Bytes>& assignment) const {
    wire::GroupMetadataValue value;
    value.protocol_type = protocol_type_.value_or("");
    value.generation = generation_;
    value.protocol = protocol_name_;
    value.leader = leader_;
    value.current_state_timestamp = state_since_ms_.value_or(-1);
    for (const auto& [id, member] : members_) {
        const auto assigned = assignment.find(id);
        value.members.push_back(
            {.member_id = id,
             .group_instance_id = member.instance_id,
             .client_id = member.client_id,
             .client_host = member.client_host,
             .rebalance_timeout = to_ms(member.rebalance_timeout),
             .session_timeout = to_ms(member.session_timeout),
             .subscription = protocol_name_ ? member.metadata(*protocol_name_) : wire::Bytes(),
             .assignment = assigned == assignment.end() ? wire::Bytes() : assigned->second});
    }
    return value;
}

std::map<std::string, wire::Bytes> ClassicGroup::assignment() const {
    std::map<std::string, wire::Bytes> assignment;
    for (const auto& [id, member] : members_) assignment.emplace(id, member.assignment);
    return assignment;
}

}  // namespace assize::model::group
