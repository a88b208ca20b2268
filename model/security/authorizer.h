#pragma once

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "model/planted_bug.h"
#include "model/security/acl.h"
#include "model/types.h"

namespace assize::model::security {

/// An ACL with the id that the metadata log has for it.
struct StandardAcl {
    AclBinding binding;
    Uuid id;

    bool operator==(const StandardAcl&) const = default;
};

/// The ACLs of a cluster, in the order of their bindings. Copies share the entries.
/// Invariant: no two entries have the same binding or the same id.
class AclSet {
public:
    using Entry = std::shared_ptr<const StandardAcl>;

    /// Returns false, and changes nothing, if the binding or the id exists.
    bool add(StandardAcl acl);
    /// Returns false if the id does not exist.
    bool remove(const Uuid& id);

    bool contains(const AclBinding& binding) const;
    bool contains(const Uuid& id) const;
    std::span<const Entry> entries() const { return entries_; }

    bool operator==(const AclSet& other) const;

private:
    std::vector<Entry> entries_;
};

/// An operation that a client wants to do. The principal has its type: "User:alice".
struct Action {
    std::string_view principal;
    std::string_view host;
    AclOperation operation;
    ResourceType type;
    std::string_view name;
};

/// Decides by ACLs: a super user may do everything; otherwise a Deny wins over each Allow. An Allow
/// of Read, Write, Delete or Alter implies Describe, and one of AlterConfigs DescribeConfigs.
/// Source: StandardAuthorizerData; docs/internals/rules.md#the-authorizer. Departs: the host of an
/// ACL is one address, not a range.
struct StandardAuthorizer {
    std::vector<std::string> super_users = {};
    /// Allows all operations on a resource to which no ACL applies, for whichever principal.
    bool allow_everyone_if_no_acl_found = false;
    std::optional<PlantedBug> bug = std::nullopt;

    bool is_super_user(std::string_view principal) const;
    /// Takes a binary search for each prefix of the name that has ACLs.
    bool authorize(const AclSet& acls, const Action& action) const;
    /// Returns true if the operation is allowed on some resource of the type; ignores the name.
    bool authorize_by_resource_type(const AclSet& acls, Action action) const;
};

}  // namespace assize::model::security
