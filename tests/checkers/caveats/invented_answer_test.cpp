// Errors that a fault has put into responses.

#include <gtest/gtest.h>

#include "tests/checkers/properties/told_trial.h"

namespace assize::checkers {
namespace {

/// The batch of one record that producer-1 sends to broker-1, and its answer.
struct InventedCase {
    std::string_view error = "INVALID_RECORD";
    bool is_retriable = false;
    bool is_written = true;
    bool is_received = true;
};

/// Returns the caveats of an anomaly, after the answer.
std::string caveats_after(const InventedCase& told, Anomaly anomaly, std::int64_t offset = 0,
                          const char* client = "producer-1") {
    ToldTrial trial;
    trial.begin();
    trial.invoke(0);
    const sim::Subject send{"send", trial.trace().intern("producer-1"), 0, 1};
    trial.tell_about("producer-1",
                     model::ProducerBatchSent{.partition = "orders-0",
                                              .batch = 0,
                                              .broker = model::BrokerId(1),
                                              .records = 1,
                                              .crc = 1000,
                                              .attempt = 1,
                                              .acks = -1},
                     {.changed = sim::Changed::kYes, .subjects = {send}});
    if (told.is_written) trial.append(1, 0, 0);
    const sim::HostId peer = trial.host("producer-1");
    model::AnswerInvented fact{"Produce", told.error, told.is_retriable, peer, 7};
    fact.partition = "orders-0";
    if (told.is_written) fact.replaced = "NONE";
    trial.tell("broker-1", fact);
    const sim::About frame{.changed = sim::Changed::kYes, .message = sim::MessageId(1)};
    const auto side = model::MessageSide::kResponse;
    trial.tell_about("broker-1", model::MessageSent{"Produce", side, peer, 7, 50, told.error},
                     frame);
    if (told.is_received) {
        trial.tell_about("producer-1",
                         model::MessageReceived{"Produce", side, trial.host("broker-1"), 7, 50},
                         frame);
    }
    trial.finish();
    return trial.caveats(anomaly,
                         {.partition = "orders-0", .offsets = Range::of(offset), .client = client});
}

TEST(InventedAnswer, that_denies_a_write_explains_only_the_records_of_that_batch) {
    EXPECT_EQ(caveats_after({}, Anomaly::kUnexpectedRead), "invented-answer");
    EXPECT_EQ(caveats_after({}, Anomaly::kDuplicateWrite), "invented-answer");
    EXPECT_EQ(caveats_after({}, Anomaly::kUnexpectedRead, 1), "");
    EXPECT_EQ(caveats_after({}, Anomaly::kUnexpectedRead, 0, "producer-2"), "");
    EXPECT_EQ(caveats_after({}, Anomaly::kReplicaInvariant), "");
}

TEST(InventedAnswer, explains_nothing_if_kafka_could_have_given_it_or_it_did_not_arrive) {
    EXPECT_EQ(caveats_after({.is_written = false}, Anomaly::kUnexpectedRead), "");
    EXPECT_EQ(caveats_after({.is_received = false}, Anomaly::kUnexpectedRead), "");
    EXPECT_EQ(caveats_after({"NOT_LEADER_OR_FOLLOWER", true}, Anomaly::kUnexpectedRead), "");
    EXPECT_EQ(caveats_after({"UNKNOWN_SERVER_ERROR"}, Anomaly::kDuplicateWrite), "");
}

TEST(InventedAnswer, that_is_retriable_explains_no_duplicate_and_no_loss) {
    const InventedCase told{"NOT_ENOUGH_REPLICAS", true};
    EXPECT_EQ(caveats_after(told, Anomaly::kUnexpectedRead), "invented-answer");
    EXPECT_EQ(caveats_after(told, Anomaly::kDuplicateWrite), "");
    EXPECT_EQ(caveats_after(told, Anomaly::kLostWrite), "");
}

TEST(InventedAnswer, of_a_duplicate_explains_a_loss_only_if_the_batch_was_not_written) {
    const InventedCase unwritten{.error = "DUPLICATE_SEQUENCE_NUMBER", .is_written = false};
    EXPECT_EQ(caveats_after(unwritten, Anomaly::kLostWrite, -1), "invented-answer");
    EXPECT_EQ(caveats_after(unwritten, Anomaly::kLostWrite, 0), "");
    EXPECT_EQ(caveats_after({"DUPLICATE_SEQUENCE_NUMBER"}, Anomaly::kLostWrite, -1), "");
}

}  // namespace
}  // namespace assize::checkers
