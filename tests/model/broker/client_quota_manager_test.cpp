#include "model/broker/client_quota_manager.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "sim/simulation.h"

namespace assize::model::broker {
namespace {

using namespace sim::literals;

class ClientQuotaManagerTest : public testing::Test {
protected:
    using enum Charge::Kind;
    static constexpr const char* kIn = "producer_byte_rate";

    void set(const metadata::QuotaEntity& entity, const std::string& key, wire::Float64 value) {
        image.client_quotas.edit()[entity][key] = value;
    }
    sim::Duration charge(Charge::Kind kind, std::int64_t amount) {
        sim::Duration throttle = sim::Duration::max();
        node.spawn([&](sim::Fiber& fiber) {
            throttle = quotas.charge(fiber, image, request, {kind, amount});
        });
        world.run_for(0_s);
        return throttle;
    }

    sim::Simulation world{{.seed = 1}};
    sim::Process& node = world.add_host({.name = "a"}).start("node", [](sim::Fiber& fiber) {
        fiber.sleep(100'000_s);
    });
    config::BrokerConfig config;
    metadata::MetadataImage image;
    ClientQuotaManager quotas{config};
    rpc::RequestContext request{.header = {.api_key = wire::ApiKey::kProduce,
                                           .api_version = 9,
                                           .correlation_id = 1,
                                           .client_id = "app"},
                                .peer = {sim::HostId(0), sim::Port(1)},
                                .message = std::nullopt,
                                .size_bytes = 0,
                                .principal = {"alice"}};
    const metadata::QuotaEntity alice{{"user", "alice"}};
};

TEST_F(ClientQuotaManagerTest, a_write_waits_until_it_fits_into_all_windows_but_one) {
    EXPECT_FALSE(quotas.is_enabled(image));
    set(alice, kIn, 10'000);
    EXPECT_EQ(charge(kProduce, 100'000), 0_s);
    EXPECT_EQ(charge(kProduce, 80'000), 8_s);
    world.run_for(12_s);
    EXPECT_EQ(charge(kProduce, 100'000), 0_s);
}

TEST_F(ClientQuotaManagerTest, a_client_that_waits_as_told_gets_its_quota) {
    set(alice, kIn, 10'000);
    std::int64_t bytes = 0;
    for (sim::Duration time = 0_s; time < 1000_s; bytes += 2000) {
        const sim::Duration wait = charge(kProduce, 2000) + 1_ms;
        world.run_for(wait);
        time += wait;
    }
    EXPECT_GT(bytes, 9'000'000);
    EXPECT_LT(bytes, 11'000'000);
}

TEST_F(ClientQuotaManagerTest, each_entity_comes_before_the_less_specific_ones) {
    const std::nullopt_t any = std::nullopt;
    const std::vector<metadata::QuotaEntity> entities{{{"client-id", any}},
                                                      {{"client-id", "app"}},
                                                      {{"user", any}},
                                                      {{"user", any}, {"client-id", any}},
                                                      {{"user", any}, {"client-id", "app"}},
                                                      alice,
                                                      {{"user", "alice"}, {"client-id", any}},
                                                      {{"user", "alice"}, {"client-id", "app"}}};
    set({{"user", "bob"}}, "consumer_byte_rate", 99);
    std::int32_t rate = 0;
    for (const auto& entity : entities) {
        set(entity, "consumer_byte_rate", ++rate);
        EXPECT_EQ(quotas.fetch_bytes_max(image, request), rate * 10);
    }
}

TEST_F(ClientQuotaManagerTest, clients_share_the_quota_of_their_user_but_not_a_default) {
    set({{"user", std::nullopt}}, kIn, 1000);
    EXPECT_EQ(charge(kProduce, 10'000), 0_s);
    request.header.client_id = "other";
    EXPECT_EQ(charge(kProduce, 1000), 1_s);
    request.principal.name = "bob";
    EXPECT_EQ(charge(kProduce, 1000), 0_s);
}

TEST_F(ClientQuotaManagerTest, a_change_and_a_removal_have_an_effect_at_once) {
    set(alice, kIn, 1000);
    EXPECT_EQ(charge(kProduce, 40'000), 30_s);
    set(alice, kIn, 2000);
    EXPECT_EQ(charge(kProduce, 0), 10_s);
    image.client_quotas.edit().clear();
    EXPECT_EQ(charge(kProduce, 40'000), 0_s);
}

TEST_F(ClientQuotaManagerTest, a_throttled_fetch_does_not_count) {
    set(alice, "consumer_byte_rate", 1000);
    EXPECT_EQ(charge(kFetch, 15'000), 5_s);
    EXPECT_EQ(charge(kFetch, 10'000), 0_s);
}

TEST_F(ClientQuotaManagerTest, only_a_permissive_mutation_takes_tokens_from_an_overdrawn_bucket) {
    set(alice, "controller_mutation_rate", 2);
    EXPECT_EQ(charge(kStrictMutation, 30), 0_s);
    EXPECT_EQ(charge(kStrictMutation, 30), 4_s);
    EXPECT_EQ(charge(kPermissiveMutation, 2), 5_s);
    world.run_for(5_s);
    EXPECT_EQ(charge(kStrictMutation, 1), 0_s);
}

}  // namespace
}  // namespace assize::model::broker
