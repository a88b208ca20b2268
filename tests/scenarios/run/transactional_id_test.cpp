#include "scenarios/faults/transactional_id.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <span>
#include <vector>

#include "model/wire/frame.h"
#include "model/wire/messages/add_partitions_to_txn.h"
#include "model/wire/messages/end_txn.h"
#include "model/wire/messages/fetch.h"
#include "model/wire/messages/produce.h"

namespace assize::scenarios {
namespace {

using namespace model::wire;

template <class Request>
std::optional<std::string> id_of(const Request& request, std::int16_t version) {
    const RequestHeader header{.api_key = Request::kApiKey,
                               .api_version = version,
                               .correlation_id = 1,
                               .client_id = "producer"};
    return transactional_id_in(encode_request(header, request));
}

TEST(TransactionalIdIn, IsFoundInEachVersionOfARequest) {
    EXPECT_EQ(id_of(EndTxnRequest{.transactional_id = "payments"}, 0), "payments");
    EXPECT_EQ(id_of(EndTxnRequest{.transactional_id = "payments"}, 5), "payments");
    EXPECT_EQ(id_of(AddPartitionsToTxnRequest{.v3_and_below_transactional_id = "payments"}, 3),
              "payments");
    AddPartitionsToTxnRequest batched;
    batched.transactions.push_back({.transactional_id = "payments"});
    EXPECT_EQ(id_of(batched, 5), "payments");
}

TEST(TransactionalIdIn, IsNoneWhereThereIsNone) {
    EXPECT_EQ(id_of(ProduceRequest{}, 12), std::nullopt);
    EXPECT_EQ(id_of(FetchRequest{}, 17), std::nullopt);
    EXPECT_EQ(id_of(AddPartitionsToTxnRequest{}, 5), std::nullopt);
    EXPECT_EQ(transactional_id_in(std::span<const std::byte>()), std::nullopt);
}

}  // namespace
}  // namespace assize::scenarios
