// Describes and lists transactions for TransactionShard.

#include <re2/re2.h>

#include <algorithm>
#include <set>

#include "model/transaction/transaction_shard.h"
#include "model/wire/topic_entry.h"

namespace assize::model::transaction {

using wire::ErrorCode;

wire::DescribeTransactionsResponse::TransactionState TransactionShard::describe(
    const std::string& id) const {
    wire::DescribeTransactionsResponse::TransactionState described{.transactional_id = id};
    const Transaction* transaction = find(id);
    if (!transaction) {
        described.error_code = ErrorCode::kTransactionalIdNotFound;
        return described;
    }
    const TransactionMetadata& current = transaction->metadata;
    described.transaction_state = to_string(current.state);
    described.transaction_timeout_ms = current.timeout_ms;
    described.transaction_start_time_ms = current.started_at_ms.value_or(-1);
    described.producer_id = current.producer_id.value();
    described.producer_epoch = current.producer_epoch.value_or(ProducerEpoch(-1)).value();
    for (const TopicPartition& each : current.partitions) {
        wire::topic_in(described.topics, each.topic,
                       &wire::DescribeTransactionsResponse::TransactionState::Topic::topic)
            .partitions.push_back(each.partition);
    }
    return described;
}

std::vector<wire::ListTransactionsResponse::TransactionState> TransactionShard::list(
    const wire::ListTransactionsRequest& request, std::int64_t now_ms) const {
    const RE2 pattern(request.transactional_id_pattern.value_or(""), RE2::Quiet);
    const bool has_pattern = !request.transactional_id_pattern.value_or("").empty();
    const auto passes = [](const auto& filter, const auto& value) {
        return filter.empty() || std::ranges::find(filter, value) != filter.end();
    };
    std::vector<wire::ListTransactionsResponse::TransactionState> listed;
    for (const auto& [id, transaction] : transactions_) {
        const TransactionMetadata& current = transaction.metadata;
        const std::string state(to_string(current.state));
        // Without a transaction the start is -1, which makes its duration the longest.
        const std::int64_t duration = now_ms - current.started_at_ms.value_or(-1);
        const bool is_long = request.duration_filter < 0 || duration > request.duration_filter;
        if (!is_long || !passes(request.state_filters, state) ||
            !passes(request.producer_id_filters, current.producer_id.value()) ||
            (has_pattern && !RE2::FullMatch(id, pattern))) {
            continue;
        }
        listed.push_back({.transactional_id = id,
                          .producer_id = current.producer_id.value(),
                          .transaction_state = state});
    }
    return listed;
}

}  // namespace assize::model::transaction
