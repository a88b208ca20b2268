#include "checkers/app/app_verdict.h"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checkers/core/property_table.h"
#include "tests/checkers/app/app_script.h"
#include "tests/model/text_equality.h"

namespace assize::checkers::app {
namespace {

using testing::HasSubstr;

TEST(AppVerdict, each_output_is_counted_against_the_inputs_with_its_identity) {
    struct Row {
        Ids inputs;
        Ids outputs;
        std::string verdict;
    };
    const Row rows[] = {
        {{"a", "b"}, {"b", "a"}, "held held, 2 once"},
        {{"a", "b"}, {"b"}, "violated held, 1 once, 1 lost"},
        {{"a", "b"}, {"a", "a", "a"}, "violated violated, 1 repeated, 1 lost"},
        {{"a", "a"}, {"a", "a"}, "held held, 2 once"},
        {{"a", "a"}, {"a"}, "violated held, 1 once, 1 lost"},
        {{"a", "a"}, {"a", "a", "a"}, "held violated, 1 once, 1 repeated"},
        {{"a"}, {"a", "x", "x"}, "held held, 1 once, 2 strangers"},
        {{"a", "b"}, {}, "violated undecided, 2 lost"},
        {{}, {}, "undecided undecided"},
        // The scenario names the wrong part, or records lack it.
        {{"a", "b"}, {"x", "y"}, "undecided undecided, 2 unchecked, 2 strangers"},
        {{"a", "b"}, {"a", std::nullopt}, "undecided undecided, 1 once, 1 unchecked"},
        {{"a", "b", "c"}, {"a", std::nullopt}, "violated undecided, 1 once, 1 lost, 1 unchecked"},
        {{"a", std::nullopt}, {"a", "a"}, "undecided undecided, 2 unchecked"},
    };
    for (const Row& row : rows) {
        AppScript script({kPipeline});
        script.add("orders", row.inputs);
        script.add("invoices", row.outputs);
        script.complete();
        EXPECT_EQ(script.judge(), row.verdict) << &row - rows;
        EXPECT_EQ(script.least().name, "app.at-least-once");
        EXPECT_EQ(script.most().name, "app.at-most-once");
    }
}

TEST(AppVerdict, the_first_outputs_must_have_the_order_of_their_inputs) {
    const DeliveryRule ordered{
        .from = "orders", .to = "invoices", .order = DeliveryRule::Order::kPartition};
    const auto status_with = [&](const Ids& outputs) {
        AppScript script({ordered});
        script.add("orders", {"a", "b", "c"});
        script.add("invoices", outputs);
        script.judge();
        EXPECT_EQ(script.order().name, "app.order");
        return script.order().status;
    };
    EXPECT_EQ(status_with({"a", "b", "a", "x", "c"}), Status::kHeld);
    EXPECT_EQ(status_with({"b", "a", "b", "c"}), Status::kViolated);
    EXPECT_EQ(status_with({"a"}), Status::kUndecided);
}

TEST(AppVerdict, a_stopped_application_has_lost_only_records_below_its_committed_offset) {
    AppScript script({kPipeline});
    script.add("orders", {"a", "b", "c", "d"});
    script.fetch(0, 4);
    script.add("invoices", {"a"});
    script.commit(3);
    script.crash();
    script.fetch(3, 4);
    EXPECT_EQ(script.judge(), "violated held, 1 once, 2 lost, 1 behind");
    EXPECT_EQ(script.least().summary, "record \"b\" at orders-0@1 never reached invoices");
    EXPECT_THAT(script.cause(), HasSubstr("committed first, and then app-1 crashed"));
    EXPECT_EQ(script.least().witness.size(), 5U);
    const ImpactTotal& impact = *lead_of(script.judged).impact;
    EXPECT_EQ(fmt::format("{} of {} {}", impact.records, impact.of, impact.what),
              "2 of 4 records of orders never reached invoices");
}

TEST(AppVerdict, records_that_the_application_may_still_deliver_are_undecided) {
    AppScript stopped({kPipeline});
    stopped.add("orders", {"a", "b"});
    stopped.fetch(0, 2);
    stopped.add("invoices", {"a"});
    stopped.commit(1);
    EXPECT_EQ(stopped.judge(), "undecided held, 1 once, 1 behind");
    EXPECT_EQ(stopped.least().guaranteed, Guaranteed::kYes);

    AppScript late({kPipeline});
    late.add("orders", {"a"});
    late.add("invoices", {"a"});
    late.complete();
    late.add("orders", {"b"});
    EXPECT_EQ(late.judge(), "undecided held, 1 once, 1 behind");
}

TEST(AppVerdict, only_committed_records_are_inputs_and_outputs) {
    for (const bool is_done_again : {false, true}) {
        AppScript script({kPipeline});
        script.add("orders", {"a"});
        script.producer("producer-1").begin(1);
        script.add("orders", {"aborted"});
        script.marker(script.next_offset("orders", std::nullopt), false);
        for (int transaction = 1; transaction < (is_done_again ? 3 : 2); ++transaction) {
            script.producer("shop").begin(transaction);
            script.add("invoices", {"a"});
            script.marker(script.next_offset("invoices", std::nullopt), transaction == 2);
        }
        script.complete();
        EXPECT_EQ(script.judge(),
                  is_done_again ? "held held, 1 once" : "violated undecided, 1 lost");
        if (is_done_again) continue;
        EXPECT_THAT(script.cause(), HasSubstr("the transaction was aborted"));
    }
}

TEST(AppVerdict, deleted_records_cause_no_alarm) {
    AppScript script({kPipeline});
    script.add("orders", {"a", "b", "c"});
    script.add("invoices", {"a", "c"});
    script.commit(3);
    script.expire("orders", 2);
    script.expire("invoices", 2);
    script.complete();
    EXPECT_EQ(script.judge(), "undecided held, 2 once, 1 unchecked");
}

TEST(AppVerdict, an_input_that_was_never_acknowledged_counts_if_it_is_in_the_log) {
    AppScript script({kPipeline});
    for (const bool is_written : {true, false}) {
        const std::int64_t send = script.begin_send("orders", is_written ? "a" : "b");
        const auto batch = static_cast<std::uint64_t>(send);
        script.send(send);
        script.batch(batch, {send});
        if (is_written) script.write(batch, script.next_offset("orders", send));
        script.give_up(batch);
    }
    script.complete();
    EXPECT_EQ(script.judge(), "violated undecided, 1 lost");
}

TEST(AppVerdict, a_loss_after_the_acknowledgement_is_named_as_that_of_the_cluster) {
    AppScript script({kOfAccepted});
    script.accept("a");
    script.whole(script.begin_send("invoices", "a"), 0, {.acks = 1});
    script.truncate(1, 1, 0);
    script.lead(1, 1, 0);
    script.final_read(0, 0, {});
    script.complete();
    EXPECT_EQ(script.judge(), "violated undecided, 1 lost, 1 by cluster");
    EXPECT_THAT(script.cause(), HasSubstr("the cluster lost its output"));
    EXPECT_EQ(script.least().responsible->party, Party::kApplication);  // It chose acks=1.
    EXPECT_EQ(script.judged.find(Property::kAckedSurvives)->responsible->party,
              Party::kApplication);
}

TEST(AppVerdict, deliveries_into_one_topic_share_its_records) {
    const DeliveryRule refunds{.from = "refunds", .to = "invoices"};
    const std::pair<Ids, std::string> rows[] = {{{"1", "1"}, "held held, 1 once"},
                                                {{"1"}, "violated undecided, 1 lost"},
                                                {{"1", "1", "1"}, "held violated, 1 repeated"}};
    for (const auto& [outputs, verdict] : rows) {
        AppScript script({kPipeline, refunds});
        script.add("orders", {"1"});
        script.add("refunds", {"1"});
        script.add("invoices", outputs);
        script.complete();
        EXPECT_EQ(script.judge(1), verdict);
    }
    AppScript chain({kPipeline, refunds, {.from = "orders", .to = "refunds"}});
    for (const char* topic : {"orders", "refunds", "invoices"}) chain.add(topic, {"1"});
    chain.complete();
    EXPECT_EQ(chain.judge(1), "held held, 1 once");
}

TEST(AppVerdict, a_repetition_breaks_only_a_guarantee_that_was_asked_for) {
    for (const bool is_asked : {false, true}) {
        AppScript script({{.from = "orders", .to = "invoices", .at_most_once = is_asked}});
        script.add("orders", {"a"});
        script.fetch(0, 1);
        script.add("invoices", {"a"});
        script.crash();
        script.fetch(0, 1);
        script.add("invoices", {"a"});
        EXPECT_EQ(script.judge(), "held violated, 1 repeated");
        EXPECT_EQ(script.most().guaranteed, is_asked ? Guaranteed::kYes : Guaranteed::kNo);
        EXPECT_THAT(script.cause(), HasSubstr("app-1 crashed before its offset was committed"));
    }
}

TEST(AppVerdict, accepted_ids_are_lost_only_if_the_application_has_done_all_its_work) {
    for (const bool is_complete : {false, true}) {
        AppScript script({kOfAccepted});
        for (const char* id : {"a", "a", "b", "c", "d"}) script.accept(id);
        script.add("invoices", {"a", "c"});
        script.wait(sim::Duration::seconds(60));
        if (is_complete) script.complete();
        EXPECT_EQ(script.judge(), is_complete ? "violated held, 2 once, 2 lost"
                                              : "undecided held, 2 once, 2 behind");
    }
}

TEST(AppVerdict, an_output_of_an_input_that_was_only_aborted_is_one_too_many) {
    for (const bool is_sent_again : {false, true}) {
        AppScript script({kPipeline});
        script.add("orders", {"a"});
        script.add("invoices", {"a", "b"});
        script.producer("producer-1").begin(1);
        script.add("orders", {"b"});
        script.marker(script.next_offset("orders", std::nullopt), false);
        if (is_sent_again) {
            script.producer("producer-1").begin(2);
            script.add("orders", {"b"});
            script.marker(script.next_offset("orders", std::nullopt), true);
        }
        script.complete();
        EXPECT_EQ(script.judge(),
                  is_sent_again ? "held held, 2 once" : "held violated, 1 once, 1 strangers");
    }
}

TEST(AppVerdict, a_shutdown_after_the_fetch_is_a_cause_even_if_more_commits_came_between) {
    AppScript script({kOfGroup});
    script.add("orders", {"a", "b", "c"});
    script.fetch(0, 3);
    script.process({0});
    script.commit(2);
    script.commit(3);
    script.tell("app-1", model::AppSignalled{}, {});
    EXPECT_EQ(script.judge(), "violated held, 1 once, 2 lost");
    EXPECT_THAT(script.cause(), HasSubstr("app-1 was shut down after the fetch"));
}

TEST(AppVerdict, without_a_report_only_repetitions_are_decided) {
    AppScript of_topic({kOfAccepted});
    of_topic.add("invoices", {"a", "b", "a"});
    of_topic.complete();
    EXPECT_EQ(of_topic.judge(), "undecided violated, 1 once, 1 repeated");
    EXPECT_THAT(of_topic.least().summary, HasSubstr("`accepted ID`"));

    AppScript of_group({kOfGroup});
    of_group.add("orders", {"a"});
    of_group.commit(1);
    EXPECT_EQ(of_group.judge(), "undecided undecided, 1 unchecked");
    EXPECT_THAT(of_group.least().summary, HasSubstr("`processed billing orders PARTITION OFFSET`"));
}

TEST(AppVerdict, a_damaged_line_may_be_that_of_a_record_that_seems_skipped) {
    for (const bool is_damaged : {false, true}) {
        AppScript script({kOfGroup});
        script.add("orders", {"a", "b", "c"});
        script.process({0, 2, 2});
        if (is_damaged) script.tell("outside", model::AppLineDamaged{2, "?"}, {});
        script.commit(3);
        EXPECT_EQ(script.judge(), is_damaged ? "undecided violated, 1 once, 1 repeated, 1 unchecked"
                                             : "violated violated, 1 once, 1 repeated, 1 lost");
    }
}

TEST(AppVerdict, lines_without_a_delivery_are_checked_from_the_first_fetch_to_the_last_commit) {
    AppScript script({});
    script.add("orders", {"a", "b", "c", "d"});
    script.fetch(1, 4);
    script.process({2});
    script.commit(3);
    script.complete();
    EXPECT_EQ(script.judge(), "violated held, 1 once, 1 lost, 1 behind");
    EXPECT_EQ(script.judged.result, Result::kViolated);
}

TEST(AppVerdict, a_session_that_asks_for_nothing_is_undecided_about_the_application_only) {
    AppScript script({});
    script.add("orders", {"a"});
    script.fetch(0, 1);
    script.add("invoices", {"a"});
    script.commit(1);
    EXPECT_EQ(script.judge(), "undecided undecided");
    EXPECT_EQ(script.verdict(Property::kAckedSurvives).status, Status::kHeld);
    for (const Property each :
         {Property::kAppAtLeastOnce, Property::kAppAtMostOnce, Property::kExactlyOnce})
        EXPECT_FALSE(is_open(script.judged, script.verdict(each)));
    EXPECT_EQ(script.judged.find(Property::kExactlyOnce)->status, Status::kUndecided);
    EXPECT_THAT(script.judged.missing_checks.at(0).lines.back(),
                HasSubstr("from = \"orders\", to = \"invoices\""));
}

TEST(AppVerdict, a_topic_that_was_written_before_the_first_fetch_is_not_proposed_as_an_output) {
    AppScript script({});
    script.add("orders", {"a"});
    script.add("invoices", {"a"});
    script.fetch(0, 1);
    script.judge();
    EXPECT_TRUE(script.judged.missing_checks.empty());
}

TEST(AppVerdict, a_topic_with_far_fewer_records_than_the_input_is_not_proposed_as_an_output) {
    AppScript script({});
    script.add("orders", {"a", "b", "c"});
    script.fetch(0, 3);
    script.add("invoices", {"a"});
    script.judge();
    EXPECT_TRUE(script.judged.missing_checks.empty());
}

TEST(AppVerdict, accepted_records_that_no_topic_has_leave_the_run_undecided) {
    AppScript script({});
    script.accept("x");
    script.add("invoices", {"a"});
    script.judge();
    EXPECT_THAT(script.judged.unknowns, testing::Contains(HasSubstr("the accepted records")));
}

// --- client.protocol, and the responsible party.

using Reported = ProtocolHistory::Reported;

TEST(ClientProtocol, sequence_numbers_may_be_reused_unless_their_batch_may_have_been_written) {
    enum Course { kWritten, kNotWritten, kNewEpoch, kDeniedByFault };
    const std::pair<Course, std::string> rows[] = {{kWritten, "violated library"},
                                                   {kNotWritten, "held nobody"},
                                                   {kNewEpoch, "held nobody"},
                                                   {kDeniedByFault, "held cluster"}};
    for (const auto& [course, expected] : rows) {
        AppScript script({kOfAccepted});
        script.identity(7, 0);
        const std::uint64_t first = script.attempt("first", 0);
        script.ack(first, script.store(first));
        script.accept("first");
        const std::uint64_t old = script.attempt("a", 1);
        if (course != kNotWritten) script.store(old);
        if (course == kDeniedByFault) {
            script.tell("broker-1",
                        model::ResponseInvented{"Produce", "INVALID_RECORD", false, sim::HostId(0),
                                                1, "NONE", "invoices-0"},
                        {});
        }
        script.fail(old, "REQUEST_TIMED_OUT");
        if (course == kNewEpoch) script.identity(7, 1);
        const std::uint64_t next = script.attempt("b", course == kNewEpoch ? 0 : 1);
        script.ack(next, course == kWritten || course == kDeniedByFault ? 1 : script.store(next));
        script.accept("b");
        script.complete();
        EXPECT_EQ(script.judge_protocol(), expected) << course;
        if (course != kWritten) continue;
        EXPECT_EQ(script.judged.deliveries[0].lost_by_cluster, 0);
        EXPECT_EQ(script.judged.find(Property::kAckedSurvives)->responsible->party,
                  Party::kLibrary);
    }
}

TEST(ClientProtocol, a_failed_commit_must_be_retried_or_aborted_or_followed_by_a_new_epoch) {
    enum Course { kIgnored, kRetried, kAborted, kNewEpoch };
    for (const Course course : {kIgnored, kRetried, kAborted, kNewEpoch}) {
        AppScript script({});
        script.producer("shop").begin(1, 1);
        script.add("invoices", {"a"});
        script.ask_for_end(true);
        if (course == kRetried || course == kAborted) script.end(course == kRetried);
        script.begin(2, course == kNewEpoch ? 2 : 1);
        EXPECT_EQ(script.judge_protocol(), course == kIgnored ? "violated nobody" : "held nobody");
    }
}

TEST(ClientProtocol, a_record_must_not_be_accepted_after_its_transaction_has_failed) {
    for (const bool is_accepted_later : {true, false}) {
        AppScript script({kOfAccepted});
        script.producer("shop").begin(1);
        script.add("invoices", {"a"});
        if (!is_accepted_later) script.accept("a");
        script.ask_for_end(true);
        script.marker(script.next_offset("invoices", std::nullopt), false);
        script.accept("a");
        script.complete();
        EXPECT_EQ(script.judge_protocol(), is_accepted_later ? "violated unknown" : "held unknown");
    }
}

TEST(ClientProtocol, a_member_must_not_take_back_the_commit_of_the_new_owner) {
    struct Row {
        bool has_owner_committed;
        std::string member;
        std::int64_t offset;
        std::int32_t coordinator_epoch;
        Status status;
    };
    const Row rows[] = {{true, "old", 1, 0, Status::kViolated}, {false, "old", 1, 0, Status::kHeld},
                        {true, "old", 3, 0, Status::kHeld},     {true, "old", 1, 1, Status::kHeld},
                        {true, "new", 1, 0, Status::kHeld},     {true, "", 1, 0, Status::kHeld}};
    for (const Row& row : rows) {
        AppScript script({});
        script.add("orders", {"a", "b", "c"});
        script.fetch(0, 3);
        script.tell("broker-1", model::MemberAssigned{"billing", "old", 0, 1, "orders-0"}, {});
        script.tell("broker-1", model::MemberAssigned{"billing", "new", 0, 2, "orders-0"}, {});
        script.tell("broker-1", model::MemberAssigned{"billing", "old", 0, 2, ""}, {});
        if (row.has_owner_committed)
            script.tell("broker-1",
                        model::OffsetCommitted{"billing", "orders-0", 2, "new", 2, 0, 0}, {});
        script.tell("broker-1",
                    model::OffsetCommitted{"billing", "orders-0", row.offset, row.member, 2,
                                           row.coordinator_epoch, 1},
                    {});
        script.judge();
        EXPECT_EQ(script.protocol().status, row.status) << &row - rows;
    }
}

TEST(ClientProtocol, a_position_may_jump_over_a_required_record_only_for_a_reason) {
    enum Reason { kNone, kFetchError, kReset, kCommit, kRestart, kNotDeclared };
    const std::pair<Reason, std::string> rows[] = {
        {kNone, "violated unknown"},  {kFetchError, "violated library"},
        {kReset, "held application"}, {kCommit, "held unknown"},
        {kRestart, "held unknown"},   {kNotDeclared, "held unknown"}};
    for (const auto& [reason, expected] : rows) {
        AppScript script(reason == kNotDeclared ? std::vector<DeliveryRule>()
                                                : std::vector{kOfGroup});
        script.add("orders", {"a", "b", "c"});
        script.fetch(0, 1);
        script.process({0});
        if (reason == kFetchError)
            script.tell_client(Reported::kFetchFailed, "billing", "orders-0", 1);
        if (reason == kReset) script.tell_client(Reported::kOffset, "billing", "orders-0", 2);
        if (reason == kCommit) script.commit(2);
        if (reason == kRestart) script.crash();
        script.fetch(2, 3);
        script.process({2});
        script.commit(3);
        EXPECT_EQ(script.judge_protocol(), expected) << reason;
        EXPECT_EQ(script.cause().find("auto.offset.reset") != std::string::npos, reason == kReset);
    }
}

TEST(ClientProtocol, an_idempotent_producer_must_retry_at_a_new_leader_that_it_knows) {
    enum Course { kDropped, kGaveUpAtOnce, kNoLeader, kNewEpoch, kLeaderUnreachable, kHasty };
    for (const Course course :
         {kDropped, kGaveUpAtOnce, kNoLeader, kNewEpoch, kLeaderUnreachable, kHasty}) {
        AppScript script({kOfAccepted});
        script.identity(7, 0);
        const auto deliver = [&](const std::string& id, std::int64_t sequence) {
            if (course == kHasty) script.accept(id);
            const std::uint64_t number = script.attempt(id, sequence);
            script.ack(number, script.store(number));
            script.accept(id);
        };
        deliver("a", 0);
        script.receiver(2);
        script.fail(script.attempt("b", 1), "NOT_LEADER_OR_FOLLOWER");
        script.tell_client(Reported::kLeader, "shop", "invoices-0", course == kNoLeader ? -1 : 1);
        if (course != kGaveUpAtOnce) script.wait(sim::Duration::milliseconds(300));
        script.accept("b");
        if (course == kLeaderUnreachable) script.wait(sim::Duration::seconds(2));
        if (course == kNewEpoch) script.identity(7, 1);
        script.receiver(1);
        deliver("c", course == kNewEpoch ? 0 : 1);
        script.complete();
        EXPECT_EQ(script.judge_protocol(), course == kDropped ? "violated library"
                                           : course == kHasty ? "held application"
                                                              : "held unknown")
            << course;
        EXPECT_EQ(script.cause().find("wait for the result") != std::string::npos,
                  course == kHasty);
    }
}

}  // namespace
}  // namespace assize::checkers::app
