// Errors that a fault has put into responses.

#include <gtest/gtest.h>

#include "tests/checkers/properties/scripted_trial.h"

namespace assize::checkers {
namespace {

/// The batch of one record that producer-1 sends to broker-1, and its answer.
struct InventedCase {
    std::string_view error = "INVALID_RECORD";
    bool is_retriable = false;
    bool is_written = true;
    bool is_received = true;
    bool is_renumbered = false;
    bool is_acknowledged = false;  // True if the batch has ended before the answer.
};

/// Broker-1 sends an invented answer with the correlation id 7.
void respond_with(ScriptedTrial& trial, const model::ResponseInvented& event, const char* client,
                  bool is_received = true) {
    trial.tell("broker-1", event);
    const sim::About frame{.changed = sim::Changed::kYes, .message = sim::MessageId(1)};
    const auto side = model::MessageSide::kResponse;
    trial.tell_about("broker-1",
                     model::MessageSent{event.api, side, event.peer, 7, 50, event.error}, frame);
    if (!is_received) return;
    trial.tell_about(client, model::MessageReceived{event.api, side, trial.host("broker-1"), 7, 50},
                     frame);
}

void reject_fetch(ScriptedTrial& trial, const char* client, std::string_view error) {
    model::ResponseInvented event{"Fetch", error, false, trial.host(client), 7};
    event.partition = "orders-0";
    respond_with(trial, event, client);
}

/// Returns the caveats of an anomaly, after the answer.
std::string caveats_after(const InventedCase& script, Anomaly anomaly, std::int64_t offset = 0,
                          const char* client = "producer-1") {
    ScriptedTrial trial;
    trial.begin();
    trial.invoke(0);
    const sim::Subject send{"send", trial.trace().intern("producer-1"), 0, 1};
    const sim::About about{.changed = sim::Changed::kYes, .subjects = {send}};
    model::ProducerBatchSent sent{.partition = "orders-0",
                                  .batch = 0,
                                  .broker = model::BrokerId(1),
                                  .records = 1,
                                  .crc = 1000,
                                  .attempt = 1,
                                  .acks = -1};
    trial.tell_about("producer-1", sent, about);
    if (script.is_written) trial.append(1, 0, 0);
    sent.attempt = 2;
    sent.crc = 2000;
    if (script.is_renumbered) trial.tell_about("producer-1", sent, about);
    if (script.is_acknowledged) {
        trial.tell_about("producer-1",
                         model::ProducerBatchAcknowledged{"orders-0", 0, 1, model::Offset(0), -1},
                         about);
    }
    const sim::HostId peer = trial.host("producer-1");
    model::ResponseInvented event{"Produce", script.error, script.is_retriable, peer, 7};
    event.partition = "orders-0";
    if (script.is_written) event.replaced = "NONE";
    respond_with(trial, event, "producer-1", script.is_received);
    trial.finish();
    return trial.caveats(anomaly,
                         {.partition = "orders-0", .offsets = Range::of(offset), .client = client});
}

TEST(InventedResponse, that_denies_a_write_explains_only_the_records_of_that_batch) {
    EXPECT_EQ(caveats_after({}, Anomaly::kDeniedWrite), "invented-answer");
    EXPECT_EQ(caveats_after({}, Anomaly::kDuplicateWrite), "invented-answer");
    EXPECT_EQ(caveats_after({}, Anomaly::kDeniedWrite, 1), "");
    EXPECT_EQ(caveats_after({}, Anomaly::kDeniedWrite, 0, "producer-2"), "");
    EXPECT_EQ(caveats_after({}, Anomaly::kReplicaInvariant), "");
}

TEST(InventedResponse, explains_nothing_if_kafka_could_have_given_it_or_it_did_not_arrive) {
    EXPECT_EQ(caveats_after({.is_written = false}, Anomaly::kDeniedWrite), "");
    EXPECT_EQ(caveats_after({.is_received = false}, Anomaly::kDeniedWrite), "");
    EXPECT_EQ(caveats_after({"NOT_LEADER_OR_FOLLOWER", true}, Anomaly::kDeniedWrite), "");
    EXPECT_EQ(caveats_after({"UNKNOWN_SERVER_ERROR"}, Anomaly::kDuplicateWrite), "");
}

TEST(InventedResponse, explains_a_renumbered_batch_only_until_the_batch_has_ended) {
    InventedCase script{.is_renumbered = true};
    EXPECT_EQ(caveats_after(script, Anomaly::kDuplicateWrite), "invented-answer");
    script.is_acknowledged = true;
    EXPECT_EQ(caveats_after(script, Anomaly::kDuplicateWrite), "");
}

TEST(InventedResponse, that_is_retriable_explains_no_duplicate_and_no_loss) {
    const InventedCase script{"NOT_ENOUGH_REPLICAS", true};
    EXPECT_EQ(caveats_after(script, Anomaly::kDeniedWrite), "invented-answer");
    EXPECT_EQ(caveats_after(script, Anomaly::kDuplicateWrite), "");
    EXPECT_EQ(caveats_after(script, Anomaly::kLostWrite), "");
}

TEST(InventedResponse, of_a_duplicate_explains_a_loss_only_if_the_batch_was_not_committed) {
    const InventedCase unwritten{.error = "DUPLICATE_SEQUENCE_NUMBER", .is_written = false};
    EXPECT_EQ(caveats_after(unwritten, Anomaly::kLostWrite, -1), "invented-answer");
    EXPECT_EQ(caveats_after(unwritten, Anomaly::kLostWrite, 0), "");
    EXPECT_EQ(caveats_after({"DUPLICATE_SEQUENCE_NUMBER"}, Anomaly::kLostWrite, -1), "");
    EXPECT_EQ(caveats_after({"DUPLICATE_SEQUENCE_NUMBER"}, Anomaly::kLostWrite), "invented-answer");
    EXPECT_EQ(caveats_after({"DUPLICATE_SEQUENCE_NUMBER"}, Anomaly::kLostWrite, 1), "");
}

TEST(InventedResponse, out_of_range_explains_no_reset_of_a_consumer_that_read_on) {
    for (const bool reads_on : {false, true}) {
        ScriptedTrial trial;
        trial.begin();
        for (std::int64_t n = 0; n < 3; ++n) trial.write(n);
        trial.assign("consumer-1", 0);
        reject_fetch(trial, "consumer-1", "OFFSET_OUT_OF_RANGE");
        if (reads_on) trial.deliver("consumer-1", 0, ScriptedTrial::value_of(0));
        trial.tell("consumer-1",
                   model::ConsumerPositionSet{"orders-0", std::nullopt, model::Offset(3),
                                              model::PositionReason::kReset});
        trial.finish();
        const Scope skipped{
            .partition = "orders-0", .offsets = Range::of(2), .client = "consumer-1"};
        EXPECT_EQ(trial.caveats(Anomaly::kPollSkip, skipped), reads_on ? "" : "invented-answer");
    }
}

TEST(InventedResponse, that_calls_a_topic_invalid_stops_a_pipeline_only_while_its_sends_fail) {
    const auto caveats_of_group = [](const char* topic, std::string_view last_error,
                                     std::int64_t seconds = 200) {
        constexpr std::string_view kError = "INVALID_TOPIC_EXCEPTION";
        RunConfig setup = ScriptedTrial::usual();
        setup.consumers.push_back(
            {.name = "producer-1", .membership = MembershipSetup{.group = "sums"}});
        ScriptedTrial trial(setup);
        trial.begin();
        model::ResponseInvented event{"Metadata", kError, false, trial.host("producer-1"), 7};
        event.partition = topic;
        respond_with(trial, event, "producer-1");
        trial.invoke(0);
        trial.end_send(0, std::nullopt, model::SendOutcome::kFail, kError);
        trial.phase(model::Phase::kHealing);
        trial.healed(true);
        trial.wait(sim::Duration::seconds(seconds));
        trial.invoke(1);
        trial.end_send(1, std::nullopt, model::SendOutcome::kFail, last_error);
        trial.finish();
        return trial.caveats(Anomaly::kConsumerBehind, {.group = "sums"});
    };
    EXPECT_EQ(caveats_of_group("orders", "INVALID_TOPIC_EXCEPTION"), "invented-answer");
    EXPECT_EQ(caveats_of_group("orders", "REQUEST_TIMED_OUT"), "");
    EXPECT_EQ(caveats_of_group("returns", "INVALID_TOPIC_EXCEPTION"), "");
    EXPECT_EQ(caveats_of_group("orders", "INVALID_TOPIC_EXCEPTION", 301), "")
        << "the producer has refreshed its metadata";
}

TEST(InventedResponse, that_fences_a_follower_explains_nothing_once_it_has_fetched_again) {
    for (const bool fetches_again : {false, true}) {
        ScriptedTrial trial;
        trial.begin();
        trial.write(0);
        reject_fetch(trial, "broker-3", "FENCED_LEADER_EPOCH");
        trial.elect(2, 1, {1, 2});
        trial.write(1, 2, 1, {1, 2});
        if (fetches_again) trial.copy(3, 1, 1);
        EXPECT_EQ(trial.caveats(Anomaly::kNoRecovery, {.partition = "orders-0"}),
                  fetches_again ? "" : "invented-answer");
    }
}

}  // namespace
}  // namespace assize::checkers
