
#include <gtest/gtest.h>

#include <string>

#include "model/transaction/transaction_metadata.h"

namespace assize::model::transaction {
namespace {

using enum TransactionState;

/// Returns the states from which a transition to this one is allowed.
std::string before(TransactionState to) {
    std::string names;
    for (std::int8_t number = 0; state_of_number(number); ++number) {
        const TransactionState from = *state_of_number(number);
        if (is_legal(from, to)) names += (names.empty() ? "" : " ") + std::string(to_string(from));
    }
    return names;
}

TEST(TransactionStateTest, each_state_has_its_predecessors) {
    EXPECT_EQ(before(kEmpty), "Empty CompleteCommit CompleteAbort");
    EXPECT_EQ(before(kOngoing), "Empty Ongoing CompleteCommit CompleteAbort");
    EXPECT_EQ(before(kPrepareCommit), "Ongoing");
    EXPECT_EQ(before(kPrepareAbort),
              "Empty Ongoing CompleteCommit CompleteAbort PrepareEpochFence");
    EXPECT_EQ(before(kCompleteCommit), "PrepareCommit");
    EXPECT_EQ(before(kCompleteAbort), "PrepareAbort");
    EXPECT_EQ(before(kDead), "Empty CompleteCommit CompleteAbort");
    EXPECT_EQ(before(kPrepareEpochFence), "Ongoing");
}

TEST(TransactionStateTest, states_have_names) {
    EXPECT_EQ(state_of_name("PrepareAbort"), kPrepareAbort);
    EXPECT_EQ(state_of_name("prepareabort"), std::nullopt);
    EXPECT_EQ(state_of_number(8), std::nullopt);
}

TEST(TransactionMetadataTest, the_log_has_everything_but_the_last_epoch) {
    TransactionMetadata metadata{.state = kPrepareCommit,
                                 .producer_id = ProducerId(7),
                                 .producer_epoch = ProducerEpoch(3),
                                 .previous_producer_id = ProducerId(6),
                                 .next_producer_id = ProducerId(8),
                                 .timeout_ms = 1000,
                                 .partitions = {{"a", 0}, {"a", 2}, {"b", 1}},
                                 .started_at_ms = 5,
                                 .updated_at_ms = 6,
                                 .client_version = TransactionVersion::k2};
    const auto record = record_of("id", metadata, TransactionVersion::k2);
    EXPECT_EQ(metadata_of(*record.value), metadata);
    metadata.last_producer_epoch = ProducerEpoch(2);
    EXPECT_EQ(record_of("id", metadata, TransactionVersion::k2), record);
}

}  // namespace
}  // namespace assize::model::transaction
