#pragma once

#include <cstdint>
#include <string_view>
#include <tuple>

#include "sim/enum_names.h"
#include "sim/fact.h"

namespace assize::model {

// Facts about consumer groups, emitted by their consumers. Subjects: as in group.h. `member` and
// `generation` are those that the consumer knows.

/// The reason of a consumer that exceeded max.poll.interval.ms. Reasons are strings in the protocol
/// (KIP-800), so checkers compare with this constant.
inline constexpr char kPollTimeoutReason[] = "poll() was not called in time";

struct ConsumerRebalanceBegan {
    static constexpr std::string_view kName = "consumer_rebalance_began";
    static constexpr std::string_view kMeaning =
        "a consumer started to join a generation of its group";
    std::string_view group;
    std::string_view member;
    std::int32_t generation;
    std::string_view reason;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("group", &ConsumerRebalanceBegan::group, "group id");
        field("member", &ConsumerRebalanceBegan::member, "member id; empty if it has none yet");
        field("generation", &ConsumerRebalanceBegan::generation,
              "generation that it leaves; -1 if none");
        field("reason", &ConsumerRebalanceBegan::reason, "reason for the rebalance");
    }
};

struct ConsumerRebalanceEnded {
    static constexpr std::string_view kName = "consumer_rebalance_ended";
    static constexpr std::string_view kMeaning =
        "a consumer joined a generation of its group and received its assignment";
    std::string_view group;
    std::string_view member;
    std::int32_t generation;
    std::int32_t partitions;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("group", &ConsumerRebalanceEnded::group, "group id");
        field("member", &ConsumerRebalanceEnded::member, "member id");
        field("generation", &ConsumerRebalanceEnded::generation, "generation that it joined");
        field("partitions", &ConsumerRebalanceEnded::partitions, "number of assigned partitions");
    }
};

struct PartitionAssigned {
    static constexpr std::string_view kName = "partition_assigned";
    static constexpr std::string_view kMeaning =
        "a consumer reported an assigned partition to the application";
    std::string_view group;
    std::string_view partition;
    std::string_view member;
    std::int32_t generation;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("group", &PartitionAssigned::group, "group id");
        field("partition", &PartitionAssigned::partition, "topic-partition");
        field("member", &PartitionAssigned::member, "member id of the consumer");
        field("generation", &PartitionAssigned::generation, "generation of the assignment");
    }
};

struct PartitionRevoked {
    static constexpr std::string_view kName = "partition_revoked";
    static constexpr std::string_view kMeaning =
        "a consumer reported a revoked partition to the application";
    std::string_view group;
    std::string_view partition;
    std::string_view member;
    std::int32_t generation;
    bool lost;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("group", &PartitionRevoked::group, "group id");
        field("partition", &PartitionRevoked::partition, "topic-partition");
        field("member", &PartitionRevoked::member, "member id of the consumer");
        field("generation", &PartitionRevoked::generation, "generation of the assignment");
        field("lost", &PartitionRevoked::lost,
              "true if the group had already reassigned it: offsets cannot be committed");
    }
};

/// The cause of an offset commit.
enum class CommitTrigger : std::uint8_t {
    kSync,   // commitSync()
    kAsync,  // commitAsync()
    kAuto,   // enable.auto.commit
};
ENUM_NAMES(CommitTrigger);

struct OffsetCommitBegan {
    static constexpr std::string_view kName = "offset_commit_began";
    static constexpr std::string_view kMeaning =
        "a consumer started to commit the offset of a partition";
    std::string_view group;
    std::string_view partition;
    std::int64_t offset;
    std::int64_t commit;
    CommitTrigger trigger;
    std::int32_t generation;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("group", &OffsetCommitBegan::group, "group id");
        field("partition", &OffsetCommitBegan::partition, "topic-partition");
        field("offset", &OffsetCommitBegan::offset, "offset of the next record to read");
        field("commit", &OffsetCommitBegan::commit,
              "number of the commit, from 1 for each consumer; can include several partitions");
        field("trigger", &OffsetCommitBegan::trigger, "sync, async or auto");
        field("generation", &OffsetCommitBegan::generation,
              "generation of the consumer; -1 if none");
    }
};

/// The result of an offset commit, as far as the consumer knows.
enum class CommitOutcome : std::uint8_t {
    kOk,
    kFail,     // Definitely not committed.
    kUnknown,  // No response: may be committed, now or later.
};
ENUM_NAMES(CommitOutcome);

struct OffsetCommitEnded {
    static constexpr std::string_view kName = "offset_commit_ended";
    static constexpr std::string_view kMeaning = "an offset commit of a consumer ended";
    std::string_view group;
    std::string_view partition;
    std::int64_t offset;
    std::int64_t commit;
    CommitOutcome outcome;
    std::string_view error;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("group", &OffsetCommitEnded::group, "group id");
        field("partition", &OffsetCommitEnded::partition, "topic-partition");
        field("offset", &OffsetCommitEnded::offset, "as in offset_commit_began");
        field("commit", &OffsetCommitEnded::commit, "as in offset_commit_began");
        field("outcome", &OffsetCommitEnded::outcome, "ok, fail, or unknown");
        field("error", &OffsetCommitEnded::error, "Kafka's name of the error; empty if ok");
    }
};

using GroupClientFacts =
    std::tuple<ConsumerRebalanceBegan, ConsumerRebalanceEnded, PartitionAssigned, PartitionRevoked,
               OffsetCommitBegan, OffsetCommitEnded>;

}  // namespace assize::model
