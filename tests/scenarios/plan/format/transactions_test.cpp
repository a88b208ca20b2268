// Transactional producers and pipelines in scenario files: valid and rejected settings.

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/format/read_scenario.h"
#include "scenarios/plan/generate/plan_of.h"
#include "tests/scenarios/plan/format/files.h"

namespace assize::scenarios {

namespace {

using sim::Duration;

/// Returns the small scenario with these lines instead of the producer's keys, in line 9.
std::string with_producer(const std::string& lines) {
    std::string text = small_scenario();
    const std::string keys = "keys = 5";
    return text.replace(text.find(keys), keys.size(), lines);
}

/// Returns the small scenario with a pipeline, whose name is in line 26.
std::string with_pipeline(const std::string& lines = "") {
    return small_scenario() +
           "[[topic]]\nname = \"totals\"\n\n"
           "[[pipeline]]\nname = \"accounting\"\nfrom = [\"orders\"]\nto = \"totals\"\n" +
           lines + "\n";
}

std::string rejection_in(const std::string& text) {
    const auto scenario = read_scenario(text, "s.toml");
    return scenario ? "" : to_string(scenario.error());
}

Plan plan_in(const std::string& text) {
    const auto scenario = read_scenario(text, "s.toml");
    EXPECT_TRUE(scenario) << to_string(scenario.error());
    return plan_of(scenario.value_or(Scenario{}), 1);
}

TEST(Transactions, are_of_producers_with_a_transactional_id) {
    const Plan plan = plan_in(with_producer(
        "transactional_id = \"payments\"\nrecords_per_transaction = 7\nabort_ratio = \"25%\""));
    ASSERT_EQ(plan.producers.size(), 2u);
    TransactionsPlan expected{
        .transactional_id = "payments-1", .records = 7, .abort_ratio = sim::Chance::percent(25)};
    EXPECT_EQ(plan.producers[0].transactions, expected);
    expected.transactional_id = "payments-2";
    EXPECT_EQ(plan.producers[1].transactions, expected);
    EXPECT_EQ(settings_of(plan.producers[1]).at("transactional.id"), "payments-2");
    EXPECT_TRUE(has_transactions(plan));
    EXPECT_EQ(read_plan(to_toml(plan), "plan.toml")->producers, plan.producers);
}

TEST(Transactions, are_rejected_without_idempotence) {
    const auto producer = [](const std::string& config) {
        return rejection_in(with_producer("transactional_id = \"t\"\nconfig = { " + config + " }"));
    };
    const std::string why = "Cannot set a transactional.id without also enabling idempotence.\n";
    EXPECT_EQ(producer("\"linger.ms\" = 0, \"enable.idempotence\" = false"),
              "s.toml:10:29: " + why);
    EXPECT_EQ(producer("acks = 1"), "s.toml:10:12: " + why);
    EXPECT_EQ(producer("retries = 0"), "s.toml:10:12: " + why);
    EXPECT_EQ(rejection_in(with_pipeline("producer_config = { acks = 0 }")),
              "s.toml:29:21: " + why);
}

TEST(Pipelines, form_no_cycle_and_share_no_group_with_consumers) {
    EXPECT_EQ(rejection_in(with_pipeline("[[pipeline]]\nname = \"back\"\nfrom = [\"totals\"]\n"
                                         "to = \"orders\"")),
              "s.toml:28:6: the pipelines form a cycle: the records of totals return to orders\n"
              "s.toml:32:6: the pipelines form a cycle: the records of orders return to totals\n");
    EXPECT_EQ(
        rejection_in(with_pipeline("[[consumer]]\ngroup = \"accounting\"\ntopics = [\"orders\"]")),
        "s.toml:25:1: a [[consumer]] is in the group 'accounting' of this pipeline; it needs its "
        "own\n");
}

TEST(Transactions, are_missing_where_their_keys_are) {
    EXPECT_EQ(rejection_in(with_producer("abort_ratio = 10")),
              "s.toml:9:15: 'abort_ratio' is for transactions: the key 'transactional_id' is "
              "missing\n");
    EXPECT_EQ(rejection_in(with_producer("transactional_id = \"\"")),
              "s.toml:9:20: expected a transactional id in quotes, found ''\n");
    EXPECT_EQ(rejection_in(with_producer("transactional_id = \"t\"\nresend = {}")),
              "s.toml:10:10: 'resend' is for producers without transactions: one that fails is "
              "aborted as a whole\n");
}

TEST(Transactions, begin_later_with_a_producer_that_starts_later) {
    const Plan plan = plan_in(with_producer("starts = \"2s\""));
    for (const ProducerPlan& each : plan.producers) {
        ASSERT_FALSE(each.sends.empty());
        EXPECT_GE(each.sends.front().at, Duration::seconds(3)) << "after a warm-up of 1 s";
    }
    EXPECT_EQ(rejection_in(with_producer("starts = \"9s\"")),
              "s.toml:9:10: the faults phase lasts 5s: 9s is after its end\n");
}

TEST(Pipelines, have_workers_in_a_group_each_with_a_transactional_id) {
    const Plan plan =
        plan_in(with_pipeline("workers = 2\njoins = [\"1s\", \"2s\"]\nconsumer_config = { "
                              "\"group.instance.id\" = \"static\" }"));
    ASSERT_EQ(plan.pipelines.size(), 1u);
    const std::vector<WorkerPlan> workers = workers_of(plan.pipelines[0]);
    ASSERT_EQ(workers.size(), 2u);
    EXPECT_EQ(workers[1].name, "accounting-2");
    EXPECT_EQ(workers[1].transactional_id, "accounting-2");
    EXPECT_EQ(workers[1].joins, Duration::seconds(2));
    EXPECT_EQ(workers[1].consumer,
              (model::config::Settings{{"auto.offset.reset", "earliest"},
                                       {"enable.auto.commit", "false"},
                                       {"group.id", "accounting"},
                                       {"group.instance.id", "static-2"},
                                       {"isolation.level", "read_committed"}}));
    EXPECT_EQ(workers[1].producer, (model::config::Settings{{"transactional.id", "accounting-2"}}));
    EXPECT_EQ(names_of_members(plan, "accounting"),
              (std::vector<std::string>{"accounting-1", "accounting-2"}));
    EXPECT_EQ(read_plan(to_toml(plan), "plan.toml")->pipelines, plan.pipelines);
}

TEST(Pipelines, are_rejected_if_they_cannot_work) {
    EXPECT_EQ(rejection_in(with_pipeline()), "");
    EXPECT_EQ(rejection_in(with_pipeline("abort_ratio = 100")),
              "s.toml:29:15: a pipeline that aborts all transactions makes no progress\n");
    EXPECT_EQ(rejection_in(with_pipeline("offsets = \"by_consumer\"\ngroup_metadata = false")),
              "s.toml:30:18: 'group_metadata' is only allowed with offsets = \"in_transaction\"\n");
    EXPECT_EQ(rejection_in(with_pipeline("workers = 2\nleaves = [\"1s\", \"2s\", \"3s\"]")),
              "s.toml:30:10: expected one time, or one for each of the 2 workers ('workers'), "
              "found 3\n");
    EXPECT_EQ(
        rejection_in(small_scenario() +
                     "[[pipeline]]\nname = \"orders\"\nfrom = [\"orders\"]\nto = \"orders\"\n"),
        "s.toml:23:8: 'orders' is a topic: the worker orders-1 would have the name of a "
        "partition\ns.toml:25:6: a pipeline cannot write to its input topic\n");
    EXPECT_EQ(rejection_in(with_pipeline("[[pipeline]]\nname = \"audit\"\nfrom = [\"orders\"]\n"
                                         "to = \"totals\"")),
              "s.toml:28:6: the groups accounting and audit both write records of orders to "
              "totals\n"
              "s.toml:32:6: the groups audit and accounting both write records of orders to "
              "totals\n");
    EXPECT_EQ(rejection_in(with_pipeline("[[pipeline]]\nname = \"consumer\"\nfrom = [\"orders\"]\n"
                                         "to = \"totals\"\ngroup = \"accounting\"")),
              "s.toml:30:8: expected a name of letters, digits, '_' and '-' that no other kind of "
              "process has, found 'consumer'\n");
}

std::string rejection_of_fault(const std::string& action) {
    return rejection_in(with_pipeline("workers = 2\n\n[[fault]]\nat = \"1s\"\n" + action));
}

TEST(Pipelines, pipelines_and_their_transactions_are_fault_targets) {
    EXPECT_EQ(rejection_of_fault("crash = \"accounting-2\""), "");
    EXPECT_EQ(rejection_of_fault("crash = \"member(accounting, 1)\""), "");
    EXPECT_EQ(rejection_of_fault("crash = \"coordinator(accounting-2)\""), "");
    EXPECT_EQ(rejection_of_fault("crash = \"leader(__transaction_state-49)\""), "");
    EXPECT_EQ(rejection_of_fault("crash = \"coordinator(accounting-3)\""),
              "s.toml:33:9: there is no group 'accounting-3' (did you mean accounting?); the "
              "transactional ids are accounting-1, accounting-2\n");
    EXPECT_EQ(rejection_in(with_producer("transactional_id = \"orders\"") +
                           "[[fault]]\nat = \"1s\"\ncrash = \"coordinator(orders-2)\"\n"),
              "");
}

TEST(Messages, can_be_picked_by_transaction) {
    const auto message = [](const std::string& keys) {
        return rejection_of_fault("message = { " + keys + ", fate = \"drop\" }");
    };
    EXPECT_EQ(message("api = \"EndTxn\", transactional_id = \"accounting-1\", nth = 2"), "");
    EXPECT_EQ(message("api = \"EndTxn\", transactional_id = \"accounting\""),
              "s.toml:33:48: there is no transactional id 'accounting'; there are accounting-1, "
              "accounting-2\n");
    EXPECT_EQ(message("api = \"Fetch\", transactional_id = \"accounting-1\""),
              "s.toml:33:47: Fetch cannot be selected by 'transactional_id'; these requests can: "
              "Produce, FindCoordinator, "
              "InitProducerId, AddPartitionsToTxn, AddOffsetsToTxn, TxnOffsetCommit, EndTxn\n");
}

}  // namespace

}  // namespace assize::scenarios
