#include "model/security/authorizer.h"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "model/planted_bug_list.h"

namespace assize::model::security {
namespace {

using enum AclOperation;

// Few letters and short names, so that many names are prefixes of each other.
std::string any_resource_name() {
    const auto length = *rc::gen::resize(100, rc::gen::inRange<std::size_t>(1, 4));
    return *rc::gen::container<std::string>(length, rc::gen::element('a', 'b', '*'));
}

AclOperation any_operation() {
    return *rc::gen::element(kRead, kWrite, kDescribe, kDescribeConfigs, kAlterConfigs, kCreate);
}

std::vector<AclBinding> any_acls() {
    std::vector<AclBinding> acls;
    for (int left = *rc::gen::inRange(0, 30); left > 0; --left) {
        AclBinding& acl = acls.emplace_back();
        acl.resource_type = *rc::gen::element(ResourceType::kTopic, ResourceType::kGroup);
        acl.resource_name = any_resource_name();
        acl.pattern_type = *rc::gen::element(PatternType::kLiteral, PatternType::kPrefixed);
        acl.principal = *rc::gen::element("User:alice", "User:bob", "User:*");
        acl.host = *rc::gen::element("*", "*", "10.0.0.1", "10.0.0.2");
        acl.operation = *rc::gen::element(0, 1, 2) == 0 ? kAll : any_operation();
        acl.permission =
            *rc::gen::element(0, 1, 2) == 0 ? AclPermissionType::kDeny : AclPermissionType::kAllow;
    }
    return acls;
}

AclSet set_of(const std::vector<AclBinding>& acls) {
    AclSet set;
    std::uint64_t id = 0;
    for (const AclBinding& acl : acls) set.add({acl, Uuid(1, ++id)});
    return set;
}

bool scan_allows(const std::vector<AclBinding>& acls, const Action& action, bool everyone) {
    bool on_resource = false;
    bool allowed = false;
    for (const AclBinding& acl : acls) {
        const bool names = acl.pattern_type == PatternType::kPrefixed
                               ? action.name.starts_with(acl.resource_name)
                               : acl.resource_name == "*" || acl.resource_name == action.name;
        if (acl.resource_type != action.type || !names) continue;
        on_resource = true;
        if (acl.principal != action.principal && acl.principal != "User:*") continue;
        if (acl.host != action.host && acl.host != "*") continue;
        const bool direct = acl.operation == kAll || acl.operation == action.operation;
        if (acl.permission == AclPermissionType::kDeny) {
            if (direct) return false;
            continue;
        }
        allowed |= direct ||
                   (action.operation == kDescribe &&
                    (acl.operation == kRead || acl.operation == kWrite)) ||
                   (action.operation == kDescribeConfigs && acl.operation == kAlterConfigs);
    }
    return allowed || (everyone && !on_resource);
}

// All names of up to four letters; ACLs have no `c`, and no name of four.
std::vector<std::string> all_resource_names() {
    std::vector<std::string> names{""};
    for (std::size_t i = 0; names[i].size() < 4; ++i) {
        for (const char letter : {'a', 'b', 'c', '*'}) names.push_back(names[i] + letter);
    }
    return names;
}

RC_GTEST_PROP(AuthorizerTest, decides_like_a_scan_of_all_acls, ()) {
    const std::vector<AclBinding> acls = any_acls();
    const AclSet set = set_of(acls);
    const bool everyone = *rc::gen::arbitrary<bool>();
    const StandardAuthorizer authorizer{.allow_everyone_if_no_acl_found = everyone};
    const auto type = *rc::gen::element(ResourceType::kTopic, ResourceType::kGroup);
    Action action{"User:alice", "10.0.0.1", any_operation(), type, ""};
    bool some = false;
    for (const std::string& name : all_resource_names()) {
        action.name = name;
        const bool expected = scan_allows(acls, action, everyone);
        RC_ASSERT(authorizer.authorize(set, action) == expected);
        some |= expected;
    }
    action.name = "";
    RC_ASSERT(authorizer.authorize_by_resource_type(set, action) == some);
}

AclBinding on_topics(std::string prefix, std::string user, AclOperation operation) {
    return {.resource_type = ResourceType::kTopic,
            .resource_name = std::move(prefix),
            .pattern_type = PatternType::kPrefixed,
            .principal = "User:" + user,
            .operation = operation};
}

constexpr Action kAliceReadsOrders{"User:alice", "10.0.0.1", kRead, ResourceType::kTopic, "orders"};

TEST(AuthorizerTest, a_deny_does_not_apply_to_a_super_user) {
    AclBinding deny = on_topics("o", "*", kAll);
    deny.permission = AclPermissionType::kDeny;
    const AclSet acls = set_of({deny, on_topics("orders", "alice", kRead)});
    EXPECT_FALSE(
        StandardAuthorizer{.super_users = {"User:bob"}}.authorize(acls, kAliceReadsOrders));
    EXPECT_TRUE(
        StandardAuthorizer{.super_users = {"User:alice"}}.authorize(acls, kAliceReadsOrders));
}

TEST(AuthorizerTest, a_prefix_is_found_before_a_name_that_is_no_prefix) {
    const AclSet acls = set_of({on_topics("o", "alice", kRead), on_topics("old", "bob", kRead)});
    EXPECT_TRUE(StandardAuthorizer().authorize(acls, kAliceReadsOrders));
    const StandardAuthorizer wrong{.bug = PlantedBug::kPrefixScanStopsEarly};
    EXPECT_FALSE(wrong.authorize(acls, kAliceReadsOrders));
}

TEST(AuthorizerTest, an_acl_for_another_user_closes_a_resource_that_was_open_to_everyone) {
    StandardAuthorizer authorizer{.allow_everyone_if_no_acl_found = true};
    const AclSet acls = set_of({on_topics("orders", "bob", kWrite)});
    EXPECT_TRUE(authorizer.authorize(AclSet(), kAliceReadsOrders));
    EXPECT_FALSE(authorizer.authorize(acls, kAliceReadsOrders));
    authorizer.bug = PlantedBug::kNoAclFoundForRequest;
    EXPECT_TRUE(authorizer.authorize(acls, kAliceReadsOrders));
}

TEST(AuthorizerTest, a_set_has_each_binding_and_each_id_once) {
    AclSet acls;
    EXPECT_TRUE(acls.add({on_topics("a", "alice", kRead), Uuid(1, 1)}));
    EXPECT_FALSE(acls.add({on_topics("a", "alice", kRead), Uuid(1, 2)}));
    EXPECT_FALSE(acls.add({on_topics("b", "alice", kRead), Uuid(1, 1)}));
    EXPECT_FALSE(acls.remove(Uuid(1, 2)));
    EXPECT_TRUE(acls.remove(Uuid(1, 1)));
    EXPECT_TRUE(acls == AclSet());
}

}  // namespace
}  // namespace assize::model::security
