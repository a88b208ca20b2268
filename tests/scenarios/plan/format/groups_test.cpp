// Consumer groups in scenario files: valid and rejected settings.

#include <gtest/gtest.h>

#include <set>
#include <string>
#include <vector>

#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/format/read_scenario.h"
#include "scenarios/plan/generate/plan_of.h"
#include "tests/scenarios/plan/format/files.h"

namespace assize::scenarios {

namespace {

using sim::Duration;

/// Returns the small scenario with these lines instead of the consumer's topics, in line 12.
std::string with_consumer(const std::string& lines) {
    std::string text = small_scenario();
    const std::string topics = "topics = [\"orders\"]";
    return text.replace(text.find(topics), topics.size(), lines);
}

std::string with_fault(const std::string& action) {
    std::string text = with_consumer("topics = [\"orders\"]\ngroup = \"billing\"\ncount = 2");
    const std::string crash = "crash = \"leader(orders-0)\"";
    return text.replace(text.find(crash), crash.size(), action);
}

std::string rejection_of(const std::string& text) {
    const auto scenario = read_scenario(text, "s.toml");
    return scenario ? "" : to_string(scenario.error());
}

Plan plan_with(const std::string& text, std::uint64_t seed = 1) {
    const auto scenario = read_scenario(text, "s.toml");
    EXPECT_TRUE(scenario) << to_string(scenario.error());
    return plan_of(scenario.value_or(Scenario{}), seed);
}

TEST(Groups, have_members_that_commit_automatically_unless_they_say_otherwise) {
    const Plan plan = plan_with(with_consumer("topics = [\"orders\"]\ngroup = \"billing\""));
    ASSERT_EQ(plan.consumers.size(), 1u);
    EXPECT_EQ(plan.consumers[0].membership, MembershipPlan{.group = "billing"});
    const auto settings = settings_of(plan.consumers[0]);
    EXPECT_EQ(settings.at("group.id"), "billing");
    EXPECT_EQ(settings.at("enable.auto.commit"), "true");
}

TEST(Groups, have_members_that_join_and_leave_each_at_its_time) {
    const Plan plan = plan_with(
        with_consumer("pattern = \"ord.*\"\ngroup = \"billing\"\ncount = 2\ncommit = \"after\"\n"
                      "processing = \"2ms\"\nconcurrent = true\njoins = [\"1s\", \"2s\"]\n"
                      "leaves = \"4s\""));
    ASSERT_EQ(plan.consumers.size(), 2u);
    MembershipPlan expected{.group = "billing",
                            .pattern = "ord.*",
                            .commits = Commits::kAfter,
                            .processing = Duration::milliseconds(2),
                            .concurrent = true,
                            .joins = Duration::seconds(1),
                            .leaves = Duration::seconds(4)};
    EXPECT_EQ(plan.consumers[0].membership, expected);
    expected.joins = Duration::seconds(2);
    EXPECT_EQ(plan.consumers[1].membership, expected);
    EXPECT_EQ(subscribed_topics(plan, plan.consumers[0]), std::vector<std::string>{"orders"});
    EXPECT_EQ(settings_of(plan.consumers[0]).at("enable.auto.commit"), "false");
    EXPECT_EQ(read_plan(to_toml(plan), "plan.toml")->consumers, plan.consumers);
}

TEST(Groups, give_each_of_several_static_members_an_id_of_its_own) {
    const std::string member =
        "topics = [\"orders\"]\ngroup = \"billing\"\nconfig = { \"group.instance.id\" = \"w\" }";
    EXPECT_EQ(plan_with(with_consumer(member)).consumers[0].config.at("group.instance.id"), "w");
    const Plan plan = plan_with(with_consumer(member + "\ncount = 2"));
    EXPECT_EQ(plan.consumers[0].config.at("group.instance.id"), "w-1");
    EXPECT_EQ(plan.consumers[1].config.at("group.instance.id"), "w-2");
}

TEST(Groups, have_members_that_a_random_target_can_mean) {
    std::set<Target> members;
    for (std::uint64_t seed = 0; seed < 20; ++seed) {
        const Plan plan = plan_with(with_fault("pause = \"random member of billing\""), seed);
        members.insert(std::get<fault::Pause>(plan.faults.at(0).action).target);
    }
    EXPECT_EQ(members, (std::set<Target>{"consumer-1", "consumer-2"}));
}

TEST(Groups, are_rejected_without_topics_or_with_two_ways_to_name_them) {
    EXPECT_EQ(rejection_of(with_consumer("group = \"billing\"")),
              "s.toml:11:1: a member of a group needs 'topics' (an array of names) or 'pattern' (a "
              "regular expression)\n");
    EXPECT_EQ(
        rejection_of(with_consumer("group = \"billing\"\ntopics = [\"orders\"]\npattern = \".*\"")),
        "s.toml:14:11: 'topics' and 'pattern' contradict each other: a member subscribes to "
        "names, or to all topics that match\n");
    EXPECT_EQ(rejection_of(with_consumer("group = \"billing\"\npattern = \"(\"")),
              "s.toml:13:11: expected a regular expression, such as \"orders.*\", found '('\n");
    EXPECT_EQ(rejection_of(with_consumer("group = \"\"\ntopics = [\"orders\"]")),
              "s.toml:12:9: expected the name of a group in quotes, found ''\n");
}

TEST(Groups, are_rejected_with_a_commit_that_there_is_not) {
    EXPECT_EQ(
        rejection_of(
            with_consumer("group = \"billing\"\ntopics = [\"orders\"]\ncommit = \"afterwards\"")),
        "s.toml:14:10: expected one of before, after, async, auto, none, found 'afterwards'\n");
    EXPECT_EQ(rejection_of(with_consumer("group = \"billing\"\ntopics = [\"orders\"]\n"
                                         "config = { \"enable.auto.commit\" = false }")),
              "s.toml:14:12: 'enable.auto.commit' cannot be set: `commit` in [[consumer]], or "
              "`offsets` in [[pipeline]], determines when offsets are committed\n");
}

TEST(Groups, are_missing_where_keys_of_members_are) {
    EXPECT_EQ(rejection_of(with_consumer("topics = [\"orders\"]\ncommit = \"after\"")),
              "s.toml:13:10: 'commit' is only allowed for members of a group: the key 'group' is "
              "missing\n");
}

TEST(Groups, are_rejected_with_times_that_do_not_fit) {
    const auto member = [](const std::string& times) {
        return rejection_of(
            with_consumer("group = \"billing\"\ntopics = [\"orders\"]\ncount = 3\n" + times));
    };
    EXPECT_EQ(member("joins = [\"1s\", \"2s\"]"),
              "s.toml:15:9: expected one time, or one for each of the 3 consumers ('count'), found "
              "2\n");
    EXPECT_EQ(member("joins = \"5s\""),
              "s.toml:15:9: the faults phase lasts 5s: 5s is after its end\n");
    EXPECT_EQ(member("joins = \"2s\"\nleaves = [\"3s\", \"4s\", \"1s\"]"),
              "s.toml:16:10: a consumer leaves after it has joined\n");
}

TEST(Groups, are_targets_only_if_there_are_such) {
    EXPECT_EQ(rejection_of(with_fault("crash = \"coordinator(billing)\"")), "");
    EXPECT_EQ(rejection_of(with_fault("crash = \"member(billing, 1)\"")), "");
    EXPECT_EQ(rejection_of(with_fault("crash = \"leader(__consumer_offsets-49)\"")), "");
    EXPECT_EQ(rejection_of(with_fault("crash = \"member(billing, 2)\"")),
              "s.toml:22:9: there is no member 2 of billing: it has 2, counted from 0\n");
    EXPECT_EQ(rejection_of(with_fault("crash = \"coordinator(biling)\"")),
              "s.toml:22:9: there is no group 'biling' (did you mean billing?)\n");
    EXPECT_EQ(
        rejection_of(with_fault("crash = \"broker-1\"") +
                     "[[fault]]\nat = \"1s\"\nelect_leader = \"__consumer_offsets-50\"\n"),
        "s.toml:26:16: there is no partition __consumer_offsets-50: __consumer_offsets has 50, "
        "counted from 0\n");
    EXPECT_EQ(
        rejection_of(small_scenario() + "[[fault]]\nat = \"1s\"\npause = \"member(billing, 0)\"\n"),
        "s.toml:24:9: there is no group 'billing'; no [[consumer]] has the key 'group'\n");
}

TEST(Groups, can_be_read_and_their_members_slowed) {
    EXPECT_EQ(rejection_of(with_fault("read_offsets = { group = \"billing\", every = \"20ms\" }")),
              "");
    EXPECT_EQ(rejection_of(with_fault("read_offsets = \"billing\"")), "");
    EXPECT_EQ(rejection_of(with_fault("read_offsets = \"shipping\"")),
              "s.toml:22:16: there is no group 'shipping'; there are billing\n");
    EXPECT_EQ(rejection_of(with_fault("slow_processing = { target = \"member(billing, 0)\" }")),
              "s.toml:22:19: the key 'by' is missing: the additional time for each record\n");
}

}  // namespace

}  // namespace assize::scenarios
