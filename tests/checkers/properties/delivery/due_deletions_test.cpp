// The deletions that a cluster reports, as judged by the settings and the requests of the scenario.

#include <gmock/gmock.h>

#include <utility>

#include "checkers/core/property_table.h"
#include "tests/checkers/state/script.h"

namespace assize::checkers {
namespace {

/// Three records are acknowledged in a topic with a retention of one minute.
class ThreeRecords : public Script {
public:
    explicit ThreeRecords(bool sees_nodes,
                          TopicSetup defaults = {.name = "", .retention_ms = 60'000})
        : Script(config(sees_nodes, std::move(defaults))) {
        for (std::int64_t i = 0; i < 3; ++i) whole(i, i, {.key = "a"});
    }
    void ask(AdminRequest request) { judge().setup().admin_requests.push_back(std::move(request)); }
    std::int64_t lost() { return finish().run_impact.lost; }
    using Script::pass;
    using Script::run_state;

private:
    static RunConfig config(bool sees_nodes, TopicSetup defaults) {
        RunConfig made = usual();
        made.sees_nodes = sees_nodes;
        made.topics.front().compacts = defaults.compacts;
        made.topic_defaults.push_back(std::move(defaults));
        made.consumers = {{.name = "consumer-1", .topics = {"orders"}}};
        return made;
    }
};

TEST(DueDeletions, a_reported_log_start_is_no_reason_for_a_missing_record) {
    for (const std::int64_t age : {50, 60}) {
        ThreeRecords script(false);
        script.pass(sim::Duration::seconds(age));
        script.final_read(2, 3, {{2, 2}});
        EXPECT_EQ(script.lost(), age == 50 ? 2 : 0);
        EXPECT_EQ(script.finish().run_impact.deleted, age == 50 ? 0 : 2);
    }
}

TEST(DueDeletions, a_log_must_keep_its_first_record_until_that_is_old_enough) {
    ThreeRecords script(false);
    const DueDeletions& deletions = script.run_state().deletions();
    const std::uint32_t partition = script.run_state().ledger().find_partition("orders-0");
    EXPECT_EQ(deletions.first_to_keep(partition), 0);
    script.pass(sim::Duration::seconds(60));
    script.whole(3, 3, {.key = "a"});
    EXPECT_EQ(deletions.first_to_keep(partition), 3);
}

TEST(DueDeletions, the_age_counts_when_a_consumer_first_sees_the_deletion) {
    ThreeRecords script(false);
    script.assign("consumer-1");
    script.move_to("consumer-1", 1);
    script.pass(sim::Duration::seconds(100));
    script.final_read(2, 3, {{2, 2}});
    EXPECT_EQ(script.lost(), 1);
}

TEST(DueDeletions, a_reset_past_records_that_still_exist_is_a_skip) {
    ThreeRecords script(false);
    script.assign("consumer-1", 0);
    script.read("consumer-1", {{0, 0}});
    script.move_to("consumer-1", 2);
    script.read("consumer-1", {{2, 2}});
    script.final_read(0, 3, {{0, 0}, {1, 1}, {2, 2}});
    EXPECT_EQ(script.lost(), 0);
    EXPECT_EQ(script.finish().run_impact.skipped, 1);
}

TEST(DueDeletions, a_broker_cannot_invent_a_request_to_delete_records) {
    ThreeRecords script(true);
    script.ask({.kind = AdminRequest::Kind::kDeleteRecords, .name = "orders-0", .before = 1});
    script.delete_below(2, model::LogStartReason::kDeleteRecords);
    script.final_read(2, 3, {{2, 2}});
    EXPECT_EQ(script.lost(), 1);
    EXPECT_THAT(script.verdict(Property::kAckedSurvives).summary,
                testing::HasSubstr("no operator had deleted it"));
}

TEST(DueDeletions, a_controller_cannot_invent_a_request_to_delete_a_topic) {
    for (const bool sees_nodes : {true, false}) {
        for (const bool is_asked : {true, false}) {
            ThreeRecords script(sees_nodes);
            if (is_asked) script.ask({AdminRequest::Kind::kDeleteTopic, "orders"});
            script.tell("controller-1", model::TopicDeleted{1, 1, 9, "orders", Script::kTopicId},
                        {});
            EXPECT_EQ(script.lost(), is_asked ? 0 : 3);
        }
    }
}

TEST(DueDeletions, compaction_must_wait_for_its_minimum_lag) {
    for (const std::int64_t age : {5, 10}) {
        TopicSetup compacted{.name = "", .compacts = true};
        compacted.deletion_settings["min.compaction.lag.ms"] = "10000";
        ThreeRecords script(false, compacted);
        script.pass(sim::Duration::seconds(age));
        script.final_read(0, 3, {{2, 2}});
        EXPECT_EQ(script.lost(), age == 5 ? 2 : 0);
    }
}

}  // namespace
}  // namespace assize::checkers
