#include "model/client/metadata.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <optional>

#include "model/config/client_config.h"
#include "sim/sync/task_group.h"
#include "tests/model/client/fake_cluster.h"

namespace assize::model::client {
namespace {

/// Returns the time from the crash of all brokers to the first rebootstrap, if that is within three
/// minutes.
std::optional<sim::Duration> time_to_rebootstrap(std::int32_t brokers, std::uint64_t seed,
                                                 const config::ConsumerConfig& config) {
    FakeCluster cluster(brokers, seed);
    std::optional<sim::Duration> time;
    cluster.run_client([&](sim::Fiber& fiber) {
        const sim::Random random(seed);
        Connections connections(fiber, cluster.bootstrap(), connection_options(config, 5),
                                random.split("connections"));
        Metadata metadata(connections, metadata_options(config), random);
        sim::TaskGroup tasks(fiber);
        tasks.spawn([&](sim::Fiber& own) { metadata.run(own); });
        fiber.sleep(1_s);
        for (std::int32_t id = 1; id <= brokers; ++id) cluster.broker(id).crash();
        const sim::MonotonicInstant crashed_at = fiber.now();
        metadata.request_update();
        while (connections.rebootstraps() == 0) fiber.sleep(100_ms);
        time = fiber.now() - crashed_at;
    });
    cluster.sim.run_for(181_s);
    return time;
}

TEST(ClientMetadata, bootstraps_again_although_the_backoffs_are_at_their_maximum) {
    config::ConsumerConfig config;
    config.retry_backoff = config.reconnect_backoff = 999_ms;
    for (std::uint64_t seed = 1; seed <= 5; ++seed) {
        EXPECT_TRUE(time_to_rebootstrap(2, seed, config)) << "seed " << seed;
    }
}

}  // namespace
}  // namespace assize::model::client
