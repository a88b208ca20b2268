// Offsets in transactions: single cases, and random ones compared with a small model.

#include <gtest/gtest.h>
#include <rapidcheck.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <string>

#include "model/planted_bug_list.h"
#include "tests/model/group/shard_world.h"

namespace assize::model::group {
namespace {

using wire::ErrorCode;
using Result = wire::TransactionResult;

constexpr std::int64_t kUnstable = -2;  // What fetch() returns while a transaction is open.
constexpr Offset kNewestOffset = Offset(std::numeric_limits<std::int64_t>::max());

std::int64_t number_below(std::int64_t end) {
    return *rc::gen::inRange<std::int64_t>(0, end);
}

/// Commits offsets of group "g" for partitions of "orders", with and without transactions.
class Payments : public ShardWorld {
public:
    using ShardWorld::ShardWorld;

    static wire::OffsetCommitRequest request(std::int32_t partition, std::int64_t offset) {
        wire::OffsetCommitRequest request;
        request.group_id = "g";
        request.topics.emplace_back().name = "orders";
        request.topics.back().partitions.push_back(
            {.partition_index = partition, .committed_offset = offset});
        return request;
    }
    ErrorCode commit(std::int32_t partition, std::int64_t offset) {
        const auto response = apply(groups().commit(request(partition, offset), 9, now()));
        return response.topics[0].partitions[0].error_code;
    }
    ErrorCode commit_in(std::int64_t producer, std::int32_t partition, std::int64_t offset) {
        return commit_in(producer, request(partition, offset), 5);
    }
    ErrorCode commit_in(std::int64_t producer, const wire::OffsetCommitRequest& request,
                        std::int16_t version) {
        const auto response = apply(groups().commit_in_transaction(
            request, {ProducerId(producer), ProducerEpoch(0), std::nullopt}, version, now()));
        return response.topics[0].partitions[0].error_code;
    }
    void end(std::int64_t producer, Result result) {
        end_transaction({.result = result,
                         .producer_id = ProducerId(producer),
                         .producer_epoch = ProducerEpoch(1),
                         .coordinator_epoch = 0});
    }
    using ShardWorld::end;

    /// Returns the offset that a reader gets; -1 if there is none.
    std::int64_t fetch(std::int32_t partition, RequireStable require_stable = RequireStable::kNo,
                       Offset as_of = kNewestOffset) const {
        return fetch_from(groups(), partition, require_stable, as_of);
    }
    static std::int64_t fetch_from(const GroupShard& groups, std::int32_t partition,
                                   RequireStable require_stable, Offset as_of) {
        wire::OffsetFetchRequest::Group request;
        request.group_id = "g";
        request.topics->emplace_back().name = "orders";
        request.topics->back().partition_indexes = {partition};
        const auto response = groups.fetch(request, as_of, require_stable);
        const auto& reply = response.topics.at(0).partitions.at(0);
        return reply.error_code == ErrorCode::kUnstableOffsetCommit ? kUnstable
                                                                    : reply.committed_offset;
    }
};

TEST(TransactionalOffsetsTest, count_from_the_marker_of_a_commit_on) {
    Payments payments;
    payments.commit(0, 1);
    EXPECT_EQ(payments.commit_in(7, 0, 5), ErrorCode::kNone);
    EXPECT_EQ(payments.fetch(0), 1);
    EXPECT_EQ(payments.fetch(0, RequireStable::kYes), kUnstable);
    EXPECT_EQ(payments.fetch(1, RequireStable::kYes), -1);
    const Offset before_marker = payments.ShardWorld::end();
    payments.end(7, Result::kCommit);
    EXPECT_EQ(payments.fetch(0, RequireStable::kYes), 5);
    EXPECT_EQ(payments.fetch(0, RequireStable::kNo, before_marker), 1) << "not replicated yet";
}

TEST(TransactionalOffsetsTest, are_dropped_by_an_abort) {
    Payments payments;
    payments.commit(0, 1);
    payments.commit_in(7, 0, 5);
    payments.end(7, Result::kAbort);
    EXPECT_EQ(payments.fetch(0, RequireStable::kYes), 1);
}

TEST(TransactionalOffsetsTest, do_not_replace_what_was_written_later) {
    Payments payments;
    payments.commit_in(7, 0, 5);
    payments.commit_in(8, 0, 6);
    payments.end(8, Result::kCommit);
    payments.end(7, Result::kCommit);
    EXPECT_EQ(payments.fetch(0), 6);
    payments.commit_in(7, 0, 7);
    payments.commit(0, 2);
    payments.end(7, Result::kCommit);
    EXPECT_EQ(payments.fetch(0), 2);
}

TEST(TransactionalOffsetsTest, are_deleted_with_their_group) {
    Payments payments;
    payments.commit_in(7, 0, 5);
    EXPECT_EQ(payments.apply(payments.groups().delete_group("g")), ErrorCode::kNone);
    EXPECT_EQ(payments.fetch(0, RequireStable::kYes), -1);
    payments.end(7, Result::kCommit);
    EXPECT_EQ(payments.fetch(0), -1);
}

TEST(TransactionalOffsetsTest, keep_older_ones_from_expiring) {
    Payments payments;
    payments.commit(0, 1);
    payments.pass(604'700_s);
    payments.commit_in(7, 0, 5);
    payments.pass(3600_s);
    EXPECT_EQ(payments.fetch(0), 1);
    payments.end(7, Result::kAbort);
    payments.pass(3600_s);
    EXPECT_EQ(payments.fetch(0), -1);
}

TEST(TransactionalOffsetsTest, of_unknown_groups_are_rejected_as_the_client_knows_it) {
    Payments payments;
    auto request = Payments::request(0, 5);
    request.generation_id_or_member_epoch = 3;
    EXPECT_EQ(payments.commit_in(7, request, 5), ErrorCode::kIllegalGeneration);
    EXPECT_EQ(payments.commit_in(7, request, 6), ErrorCode::kGroupIdNotFound);
}

TEST(TransactionalOffsetsTest, count_at_once_in_the_variant_offsets_outside_transaction) {
    config::BrokerConfig config;
    config.bug = PlantedBug::kOffsetsOutsideTransaction;
    Payments payments(config);
    payments.commit_in(7, 0, 5);
    EXPECT_EQ(payments.fetch(0, RequireStable::kYes), 5);
}

// --- Random transactions.

/// The model: all commits in the order of the log.
class PaymentsModel {
public:
    struct Commit {
        std::int32_t partition;
        std::int64_t offset;
        std::optional<std::int64_t> open_in;  // The producer whose transaction is not ended.
    };
    std::vector<Commit> commits;

    std::int64_t offset_of(std::int32_t partition) const {
        std::int64_t offset = -1;
        for (const Commit& each : commits) {
            if (each.partition == partition && !each.open_in) offset = each.offset;
        }
        return offset;
    }
    bool is_pending(std::int32_t partition) const {
        return std::ranges::any_of(commits, [&](const Commit& each) {
            return each.partition == partition && each.open_in.has_value();
        });
    }
    void end(std::int64_t producer, Result result) {
        if (result == Result::kAbort) {
            std::erase_if(commits, [&](const Commit& each) { return each.open_in == producer; });
        }
        for (Commit& each : commits) {
            if (each.open_in == producer) each.open_in.reset();
        }
    }
    void remove(std::int32_t partition) {
        std::erase_if(commits, [&](const Commit& each) { return each.partition == partition; });
    }
};

void delete_offset(Payments& payments, std::int32_t partition) {
    wire::OffsetDeleteRequest request;
    request.group_id = "g";
    request.topics.emplace_back().name = "orders";
    request.topics.back().partitions.push_back({.partition_index = partition});
    payments.apply(payments.groups().delete_offsets(request));
}

RC_GTEST_PROP(RandomTransactionalOffsets, are_the_last_ones_committed_in_the_order_of_the_log, ()) {
    Payments payments;
    PaymentsModel model;
    for (std::int64_t steps = number_below(50); steps > 0; --steps) {
        const auto partition = static_cast<std::int32_t>(number_below(2));
        const std::int64_t producer = number_below(3);
        const std::int64_t offset = number_below(1000);
        switch (number_below(8)) {
            case 0:
            case 1:
                payments.commit(partition, offset);
                model.commits.push_back({partition, offset, std::nullopt});
                break;
            case 2:
            case 3:
            case 4:
                payments.commit_in(producer, partition, offset);
                model.commits.push_back({partition, offset, producer});
                break;
            case 5:
                delete_offset(payments, partition);
                model.remove(partition);
                break;
            default: {
                const Result result = offset % 2 == 0 ? Result::kCommit : Result::kAbort;
                payments.end(producer, result);
                model.end(producer, result);
            }
        }
        // Another coordinator loads the same.
        const auto loaded = payments.loaded();
        for (const GroupShard* groups : {&payments.groups(), loaded.get()}) {
            for (const std::int32_t each : {0, 1}) {
                const auto seen = [&](RequireStable require_stable) {
                    return Payments::fetch_from(*groups, each, require_stable, kNewestOffset);
                };
                RC_ASSERT(seen(RequireStable::kNo) == model.offset_of(each));
                RC_ASSERT(seen(RequireStable::kYes) ==
                          (model.is_pending(each) ? kUnstable : model.offset_of(each)));
            }
        }
    }
}

}  // namespace
}  // namespace assize::model::group
