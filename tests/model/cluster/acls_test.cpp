// Clusters with an authorizer and without logins: every client is User:ANONYMOUS, which is a super
// user at the controllers only.

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "model/wire/messages/create_acls.h"
#include "model/wire/messages/default_principal_data.h"
#include "model/wire/messages/delete_acls.h"
#include "model/wire/messages/describe_acls.h"
#include "model/wire/messages/envelope.h"
#include "model/wire/messages/vote.h"
#include "tests/model/cluster/world.h"

namespace assize::model {
namespace {

using security::AclOperation;
using security::ResourceType;

ClusterConfig with_authorizer(std::int32_t brokers, std::int32_t controllers) {
    ClusterConfig config = ClusterConfig::separate(brokers, controllers);
    config.settings["authorizer.class.name"] =
        "org.apache.kafka.metadata.authorizer.StandardAuthorizer";
    for (NodeConfig& node : config.nodes) {
        if (node.is_controller()) node.settings["super.users"] = "User:ANONYMOUS";
    }
    config.acls = {{.resource_type = ResourceType::kCluster,
                    .resource_name = "kafka-cluster",
                    .principal = "User:ANONYMOUS",
                    .operation = AclOperation::kDescribe}};
    return config;
}

wire::ErrorCode allow_writes(ClusterWorld& world, const std::string& topic) {
    wire::CreateAclsRequest request;
    request.creations.push_back({2, topic, 3, "User:ANONYMOUS", "127.0.0.1", 4, 3});
    return first_error(world.ask("broker-1", request));
}

wire::ErrorCode remove_acls(ClusterWorld& world, const std::string& topic) {
    wire::DeleteAclsRequest request;
    request.filters.assign(2, {2, topic, 3, std::nullopt, std::nullopt, 1, 1});
    return first_error(world.ask("broker-1", request));
}

std::vector<std::string> resources_with_acls(ClusterWorld& world, const std::string& broker) {
    const wire::DescribeAclsRequest all{1, std::nullopt, 1, std::nullopt, std::nullopt, 1, 1};
    std::vector<std::string> names;
    for (const auto& each : world.ask(broker, all).resources) names.push_back(each.resource_name);
    return names;
}

TEST(ClusterAclsTest, a_broker_follows_a_grant_and_its_removal) {
    ClusterWorld world(with_authorizer(1, 1));
    ASSERT_TRUE(world.start());
    ASSERT_EQ(world.create_topic("orders", 1, 1), wire::ErrorCode::kNone);
    world.sim().run_for(1_s);
    EXPECT_EQ(world.produce("orders", {"a"}), wire::ErrorCode::kTopicAuthorizationFailed);
    ASSERT_EQ(allow_writes(world, "orders"), wire::ErrorCode::kNone);
    world.sim().run_for(1_s);
    EXPECT_EQ(world.produce("orders", {"b"}), wire::ErrorCode::kNone);
    ASSERT_EQ(remove_acls(world, "orders"), wire::ErrorCode::kNone);
    world.sim().run_for(1_s);
    EXPECT_EQ(world.produce("orders", {"c"}), wire::ErrorCode::kTopicAuthorizationFailed);
}

TEST(ClusterAclsTest, acls_and_their_removal_survive_snapshots_and_a_restart_of_all_nodes) {
    ClusterConfig config = with_authorizer(2, 3);
    config.settings["metadata.log.max.snapshot.interval.ms"] = "1000";
    ClusterWorld world(config);
    ASSERT_TRUE(world.start());
    world.cluster().crash("broker-2");
    ASSERT_EQ(allow_writes(world, "kept"), wire::ErrorCode::kNone);
    ASSERT_EQ(allow_writes(world, "removed"), wire::ErrorCode::kNone);
    world.sim().run_for(3_s);
    ASSERT_EQ(remove_acls(world, "removed"), wire::ErrorCode::kNone);
    for (const std::string& name : world.cluster().names()) {
        if (name != "broker-2") world.cluster().crash(name);
    }
    world.sim().run_for(1_s);
    ASSERT_TRUE(world.start(60_s));
    const std::vector<std::string> expected{"kept", "kafka-cluster"};
    EXPECT_EQ(resources_with_acls(world, "broker-1"), expected);
    EXPECT_EQ(resources_with_acls(world, "broker-2"), expected);
}

TEST(ClusterAclsTest, a_controller_judges_an_envelope_by_the_principal_in_it) {
    ClusterConfig config = with_authorizer(1, 1);
    config.acls.push_back(config.acls.front());
    config.acls.back().principal = "User:alice";
    config.acls.back().operation = AclOperation::kAlter;
    ClusterWorld world(config);
    ASSERT_TRUE(world.start());
    const auto create_acl_as = [&](const wire::DefaultPrincipalData& principal) {
        wire::CreateAclsRequest request;
        request.creations.push_back({2, "orders", 3, "User:carol", "*", 4, 3});
        wire::Writer inner(0);
        wire::encode(wire::RequestHeader{wire::ApiKey::kCreateAcls, 3, 0, "test"}, inner);
        wire::encode(request, 3, inner);
        wire::Writer named(0);
        named.int16(0);
        wire::encode(principal, 0, named);
        const wire::EnvelopeRequest envelope{wire::Bytes(inner.take()), wire::Bytes(named.take())};
        const auto response = world.ask("controller-101", envelope, 0, rpc::kControllerPort);
        if (response->error_code != wire::ErrorCode::kNone) return response->error_code;
        wire::Reader reader(*response->response_data);
        EXPECT_TRUE(wire::decode_response_header(reader, wire::ApiKey::kCreateAcls, 3));
        return first_error(*wire::decode<wire::CreateAclsResponse>(reader, 3));
    };
    EXPECT_EQ(create_acl_as({"User", "bob"}), wire::ErrorCode::kClusterAuthorizationFailed);
    EXPECT_EQ(create_acl_as({"Role", "alice"}), wire::ErrorCode::kPrincipalDeserializationFailure);
    EXPECT_EQ(world.cluster().image()->acls->entries().size(), 2u);
    EXPECT_EQ(create_acl_as({"User", "alice"}), wire::ErrorCode::kNone);
    EXPECT_EQ(world.cluster().image()->acls->entries().size(), 3u);
}

// One controller is a quorum by itself; three need each other's votes to load anything.
TEST(ClusterAclsTest, a_controller_decides_only_for_super_users_until_it_has_loaded_the_acls) {
    for (const std::int32_t controllers : {1, 3}) {
        ClusterConfig config = with_authorizer(1, controllers);
        for (NodeConfig& node : config.nodes) node.settings.clear();
        ClusterWorld world(config);
        EXPECT_FALSE(world.start(5_s));
        const auto vote = world.ask("controller-101", wire::VoteRequest(), 2, rpc::kControllerPort);
        ASSERT_TRUE(vote);
        EXPECT_EQ(vote->error_code, controllers == 1 ? wire::ErrorCode::kClusterAuthorizationFailed
                                                     : wire::ErrorCode::kUnknownServerError);
        EXPECT_EQ(world.events().of("access_decided") > 0, controllers == 1);
    }
}

TEST(ClusterAclsTest, an_invalid_acl_of_a_new_cluster_is_rejected) {
    ClusterConfig config = with_authorizer(1, 1);
    config.acls.front().principal = "alice";
    const auto error = check(config);
    ASSERT_TRUE(error);
    EXPECT_EQ(error->message, "The principal alice has no type such as User:");
}

}  // namespace
}  // namespace assize::model
