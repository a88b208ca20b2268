#include "checkers/invariants/log/retention_settings.h"

#include <gtest/gtest.h>

#include "sim/events.h"

namespace assize::checkers {
namespace {

using namespace model;

constexpr std::int64_t kHour = 3'600'000;

/// Broker 1 of a cluster with the topic orders, whose records stay for an hour.
class RetentionSettingsTest : public testing::Test {
protected:
    RetentionSettingsTest() {
        setup.topics = {{.name = "orders", .retention_ms = kHour, .retention_bytes = 1000}};
        setup.nodes = {{.id = 1, .name = "broker-1", .clock_ahead = sim::Duration::seconds(2)}};
        trace.add_process("broker-1");
        tell(sim::ProcessStarted{sim::HostId(7)});
    }
    template <class F>
    void tell(const F& payload) {
        const sim::About about{};
        const sim::Event event{sim::EventId(1),
                               now,
                               sim::Emitter{sim::ProcessId(0), sim::IncarnationId(1)},
                               about,
                               sim::kEventKind<F>,
                               &payload};
        settings.on_event(event);
    }
    void change(std::int64_t offset, const char* key, std::optional<std::string> value,
                std::int32_t epoch = 1, const char* topic = "orders") {
        tell(ConfigChanged{.controller = 101,
                           .epoch = epoch,
                           .offset = offset,
                           .resource_type = *topic ? "topic" : "broker",
                           .resource = topic,
                           .key = key,
                           .value = std::move(value)});
    }
    /// The broker applies the metadata log up to there. The controller of that epoch wrote it.
    void apply(std::int64_t end, std::int64_t epoch = 1) {
        tell(MetadataApplied{.node = 1,
                             .from = 0,
                             .end = end,
                             .epoch = static_cast<std::int32_t>(epoch),
                             .snapshot = false,
                             .epochs = {epoch},
                             .epoch_begins = {0},
                             .digest = 0});
        now = now + sim::Duration::seconds(60);
    }
    std::optional<std::int64_t> ms() { return settings.terms("orders-0", 1, now)->ms; }

    RunConfig setup;
    sim::Trace trace;
    RetentionSettings settings{setup, trace};
    sim::Instant now = sim::Instant::origin();
};

TEST_F(RetentionSettingsTest, a_topic_has_the_limits_that_it_was_set_up_with) {
    EXPECT_EQ(ms(), kHour);
    EXPECT_EQ(settings.terms("orders-0", 1, now)->bytes, 1000);
    EXPECT_FALSE(settings.terms("payments-0", 1, now));
}

TEST_F(RetentionSettingsTest, a_change_counts_when_the_broker_has_applied_it) {
    change(5, "retention.ms", "1000");
    EXPECT_EQ(ms(), kHour);
    apply(6);
    EXPECT_EQ(ms(), 1000);
    change(8, "retention.ms", "-1");
    apply(9);
    EXPECT_EQ(ms(), std::nullopt);
    change(9, "retention.ms", std::nullopt);
    apply(10);
    EXPECT_EQ(ms(), 168 * kHour) << "the default of the cluster";
}

TEST_F(RetentionSettingsTest, a_lower_limit_counts_for_a_moment_after_it_was_raised) {
    change(5, "retention.ms", "-1");
    apply(6);
    now = now - sim::Duration::seconds(59);
    EXPECT_EQ(ms(), kHour);
}

TEST_F(RetentionSettingsTest, a_decision_that_was_never_committed_changes_nothing) {
    change(5, "retention.ms", "1000");
    apply(6, 2);
    EXPECT_EQ(ms(), kHour);
}

TEST_F(RetentionSettingsTest, a_compacted_topic_has_no_limits) {
    change(5, "cleanup.policy", "compact");
    apply(6);
    EXPECT_EQ(ms(), std::nullopt);
    change(6, "cleanup.policy", "compact,delete");
    apply(7);
    EXPECT_EQ(ms(), kHour);
}

TEST_F(RetentionSettingsTest, a_default_counts_if_it_is_lower) {
    change(5, "log.retention.ms", "1000", 1, "");
    apply(6);
    EXPECT_EQ(ms(), 1000);
}

TEST_F(RetentionSettingsTest, the_error_of_a_wall_clock_is_known) {
    const auto ahead_ms = [&] { return settings.terms("orders-0", 1, now)->clock_ahead_ms; };
    EXPECT_EQ(ahead_ms(), 2000);
    tell(sim::WallClockJumped{.host = sim::HostId(7), .by = sim::Duration::seconds(60)});
    tell(sim::WallClockJumped{.host = sim::HostId(8), .by = sim::Duration::seconds(600)});
    EXPECT_EQ(ahead_ms(), 62'000);
    tell(sim::WallDriftChanged{.host = sim::HostId(7), .parts_per_billion = -10'000'000});
    now = now + sim::Duration::seconds(100);
    EXPECT_EQ(ahead_ms(), 61'000);
    tell(sim::WallDriftChanged{.host = sim::HostId(7), .parts_per_billion = 0});
    now = now + sim::Duration::seconds(100);
    EXPECT_EQ(ahead_ms(), 61'000);
}

}  // namespace
}  // namespace assize::checkers
