#include "model/security/authorizer.h"

#include <algorithm>
#include <iterator>
#include <tuple>
#include <utility>

#include "model/planted_bug_list.h"

namespace assize::model::security {

namespace {

using AclEntries = std::span<const AclSet::Entry>;

const AclBinding& binding_of(const AclSet::Entry& entry) {
    return entry->binding;
}

std::pair<ResourceType, std::string_view> resource_of(const AclSet::Entry& entry) {
    return {entry->binding.resource_type, entry->binding.resource_name};
}

std::tuple<ResourceType, std::string_view, PatternType> pattern_of(const AclSet::Entry& entry) {
    return {entry->binding.resource_type, entry->binding.resource_name,
            entry->binding.pattern_type};
}

std::string_view principal_of(const AclSet::Entry& entry) {
    return entry->binding.principal;
}

bool covers(const AclBinding& acl, AclOperation wanted) {
    using enum AclOperation;
    if (acl.operation == kAll || acl.operation == wanted) return true;
    if (acl.permission == AclPermissionType::kDeny) return false;
    if (wanted == kDescribeConfigs) return acl.operation == kAlterConfigs;
    return wanted == kDescribe && (acl.operation == kRead || acl.operation == kWrite ||
                                   acl.operation == kDelete || acl.operation == kAlter);
}

/// Returns the entries with that key. Requires: they are sorted by `key_of`.
template <class Key>
AclEntries entries_with(AclEntries entries, const Key& key, Key (&key_of)(const AclSet::Entry&)) {
    const auto first = std::ranges::lower_bound(entries, key, {}, key_of);
    if (first == entries.end() || key_of(*first) != key) return {};
    return {first, std::ranges::upper_bound(first, entries.end(), key, {}, key_of)};
}

/// The ACLs that were found for an action so far.
struct AclFindings {
    bool on_resource = false;
    bool allow = false;
    bool deny = false;

    void add(AclEntries all, const Action& action, std::string_view name, PatternType pattern) {
        const auto of_pattern = entries_with(all, {action.type, name, pattern}, pattern_of);
        if (of_pattern.empty()) return;
        on_resource = true;
        for (const std::string_view principal : {action.principal, kWildcardPrincipal}) {
            for (const AclSet::Entry& entry : entries_with(of_pattern, principal, principal_of)) {
                const AclBinding& acl = entry->binding;
                if (acl.host != kWildcard && acl.host != action.host) continue;
                if (!covers(acl, action.operation)) continue;
                (acl.permission == AclPermissionType::kDeny ? deny : allow) = true;
            }
        }
    }
};

}  // namespace

bool AclSet::add(StandardAcl acl) {
    if (contains(acl.binding) || contains(acl.id)) return false;
    const auto place = std::ranges::lower_bound(entries_, acl.binding, {}, binding_of);
    entries_.insert(place, std::make_shared<const StandardAcl>(std::move(acl)));
    return true;
}

bool AclSet::remove(const Uuid& id) {
    return std::erase_if(entries_, [&](const Entry& entry) { return entry->id == id; }) > 0;
}

bool AclSet::contains(const AclBinding& binding) const {
    return std::ranges::binary_search(entries_, binding, {}, binding_of);
}

bool AclSet::contains(const Uuid& id) const {
    return std::ranges::any_of(entries_, [&](const Entry& entry) { return entry->id == id; });
}

bool AclSet::operator==(const AclSet& other) const {
    return std::ranges::equal(entries_, other.entries_,
                              [](const Entry& a, const Entry& b) { return *a == *b; });
}

bool StandardAuthorizer::is_super_user(std::string_view principal) const {
    return sim::contains(super_users, principal);
}

bool StandardAuthorizer::authorize(const AclSet& acls, const Action& action) const {
    if (is_super_user(action.principal)) return true;
    const AclEntries all = acls.entries();
    AclFindings found;
    found.add(all, action, action.name, PatternType::kLiteral);
    found.add(all, action, kWildcard, PatternType::kLiteral);

    // Each prefix that is left to find is a prefix of `rest`, so it does not sort after it.
    for (std::string_view rest = action.name; !rest.empty();) {
        const auto after =
            std::ranges::upper_bound(all, std::pair(action.type, rest), {}, resource_of);
        if (after == all.begin()) break;
        const auto [type, name] = resource_of(*std::prev(after));
        if (type != action.type || name.empty()) break;
        if (rest.starts_with(name)) {
            found.add(all, action, name, PatternType::kPrefixed);
            rest = name.substr(0, name.size() - 1);
        } else if (bug == PlantedBug::kPrefixScanStopsEarly) {
            break;
        } else {
            rest = std::string_view(rest.begin(), std::ranges::mismatch(rest, name).in1);
        }
    }
    if (found.deny || found.allow) return !found.deny;
    return allow_everyone_if_no_acl_found &&
           (!found.on_resource || bug == PlantedBug::kNoAclFoundForRequest);
}

// Tries one name for each Allow, and one that only wildcards match. No real name has a zero byte,
// so a prefix with one appended is denied only if all names with that prefix are.
bool StandardAuthorizer::authorize_by_resource_type(const AclSet& acls, Action action) const {
    const auto allows = [&](std::string name, bool is_prefix) {
        if (is_prefix) name.push_back('\0');
        action.name = name;
        return authorize(acls, action);
    };
    return allows("", true) || std::ranges::any_of(acls.entries(), [&](const AclSet::Entry& entry) {
               const AclBinding& acl = entry->binding;
               return acl.resource_type == action.type &&
                      acl.permission == AclPermissionType::kAllow &&
                      (acl.principal == action.principal || acl.principal == kWildcardPrincipal) &&
                      allows(acl.resource_name, acl.pattern_type == PatternType::kPrefixed);
           });
}

}  // namespace assize::model::security
