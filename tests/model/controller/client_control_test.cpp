#include "model/controller/decisions.h"

#include <gtest/gtest.h>

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "tests/model/controller/cluster_state.h"

namespace assize::model::controller {
namespace {

using Quota = wire::AlterClientQuotasRequest::Entry;

Quota quota(std::string type, std::optional<std::string> name, std::string key,
            wire::Float64 value) {
    Quota entry;
    entry.entity.push_back({std::move(type), std::move(name)});
    entry.ops.push_back({std::move(key), value, false});
    return entry;
}

class ClientQuotasTest : public testing::Test {
protected:
    std::vector<std::string> alter(std::vector<Quota> entries) {
        const auto result = alter_client_quotas(state_.view(), {.entries = std::move(entries)});
        state_.apply(result.records);
        std::vector<std::string> codes;
        for (const auto& each : result.response.entries) {
            codes.emplace_back(wire::to_string(each.error_code));
        }
        return codes;
    }
    std::string code(Quota entry) { return alter({std::move(entry)}).at(0); }

    ClusterState state_;
};

TEST_F(ClientQuotasTest, quotas_are_kept_until_they_are_removed) {
    EXPECT_EQ(code(quota("user", "ann", "producer_byte_rate", 1000)), "NONE");
    EXPECT_EQ(state_.image().client_quotas->size(), 1u);
    Quota removal = quota("user", "ann", "producer_byte_rate", 0);
    removal.ops[0].remove = true;
    EXPECT_EQ(code(removal), "NONE");
    EXPECT_TRUE(state_.image().client_quotas->empty());
    EXPECT_EQ(code(removal), "NONE") << "there is nothing left to remove";
}

TEST_F(ClientQuotasTest, what_cannot_be_a_quota_is_rejected) {
    EXPECT_EQ(code(quota("moon", "x", "producer_byte_rate", 1)), "INVALID_REQUEST");
    EXPECT_EQ(code(quota("user", "", "producer_byte_rate", 1)), "INVALID_REQUEST");
    EXPECT_EQ(code(quota("user", "ann", "no_such_rate", 1)), "INVALID_REQUEST");
    EXPECT_EQ(code(quota("user", "ann", "producer_byte_rate", -1)), "INVALID_REQUEST");
    EXPECT_EQ(code(quota("user", "ann", "producer_byte_rate", 1.5)), "INVALID_REQUEST");
    EXPECT_EQ(code(quota("user", "ann", "request_percentage", 1.5)), "NONE");
    EXPECT_EQ(code(quota("ip", "no address!", "connection_creation_rate", 1)), "INVALID_REQUEST");
    EXPECT_EQ(code(quota("ip", "10.0.0.256", "connection_creation_rate", 1)), "INVALID_REQUEST");
    EXPECT_EQ(code(quota("ip", "10.0.0.1", "connection_creation_rate", 1)), "NONE");
    EXPECT_EQ(code(quota("ip", "10.0.0.1", "producer_byte_rate", 1)), "INVALID_REQUEST");
}

TEST_F(ClientQuotasTest, an_entity_that_is_there_twice_has_one_answer) {
    EXPECT_EQ(alter({quota("user", "ann", "producer_byte_rate", 1),
                     quota("user", "ann", "producer_byte_rate", 2)}),
              (std::vector<std::string>{"INVALID_REQUEST"}));
}

class ScramCredentialsTest : public testing::Test {
protected:
    /// "ann NONE", for each user.
    std::vector<std::string> alter(const wire::AlterUserScramCredentialsRequest& request) {
        const auto result = alter_scram_credentials(state_.view(), request);
        state_.apply(result.records);
        std::vector<std::string> lines;
        for (const auto& each : result.response.results) {
            lines.push_back(each.user + " " + std::string(wire::to_string(each.error_code)));
        }
        return lines;
    }

    ClusterState state_;
};

using Lines = std::vector<std::string>;

TEST_F(ScramCredentialsTest, a_credential_is_kept_until_it_is_deleted) {
    EXPECT_EQ(alter({.upsertions = {{.name = "ann", .mechanism = 1, .iterations = 4096}}}),
              Lines{"ann NONE"});
    EXPECT_EQ(state_.image().scram_users->size(), 1u);
    EXPECT_EQ(alter({.deletions = {{"ann", 1}, {"ann", 2}}}), Lines{"ann DUPLICATE_RESOURCE"});
    EXPECT_EQ(alter({.deletions = {{"ann", 1}}}), Lines{"ann NONE"});
    EXPECT_TRUE(state_.image().scram_users->empty());
}

TEST_F(ScramCredentialsTest, what_cannot_be_a_credential_is_rejected) {
    EXPECT_EQ(alter({.deletions = {{"nobody", 1}}}), Lines{"nobody RESOURCE_NOT_FOUND"});
    EXPECT_EQ(alter({.upsertions = {{.name = "", .mechanism = 1, .iterations = 4096},
                                    {.name = "bob", .mechanism = 1, .iterations = 10},
                                    {.name = "cid", .mechanism = 7, .iterations = 4096},
                                    {.name = "dan", .mechanism = 2, .iterations = 20'000}}}),
              (Lines{" UNACCEPTABLE_CREDENTIAL", "bob UNACCEPTABLE_CREDENTIAL",
                     "cid UNSUPPORTED_SASL_MECHANISM", "dan UNACCEPTABLE_CREDENTIAL"}));
}

}  // namespace
}  // namespace assize::model::controller
