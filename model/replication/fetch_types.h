#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/log/leader_epoch_cache.h"
#include "model/log/log_types.h"
#include "model/types.h"
#include "model/wire/bytes.h"
#include "model/wire/error_code.h"
#include "sim/time.h"

namespace assize::model::replication {

/// A broker that fetches as a follower.
struct FollowerIdentity {
    BrokerId broker;
    std::optional<BrokerEpoch> epoch;

    bool operator==(const FollowerIdentity&) const = default;
};

/// Identification of topics in a fetch: by id since version 13.
enum class TopicsNamed : std::uint8_t { kByName, kById };

/// The parameters of a fetch that apply to all its partitions.
struct FetchParams {
    std::optional<FollowerIdentity> follower = std::nullopt;  // None: a consumer.
    sim::Duration max_wait = sim::Duration::zero();
    std::int32_t min_bytes = 1;
    std::int32_t max_bytes = 0;
    log::FetchIsolation isolation = log::FetchIsolation::kHighWatermark;
    TopicsNamed topics_named = TopicsNamed::kByName;
    /// The rack of a consumer. If unset, the leader never returns a preferred read replica.
    std::optional<std::string> client_rack = std::nullopt;

    bool operator==(const FetchParams&) const = default;
};

/// The parameters of a fetch for one partition.
struct PartitionFetch {
    Offset fetch_offset = Offset(0);
    std::int32_t max_bytes = 0;
    std::optional<LeaderEpoch> current_leader_epoch = std::nullopt;  // Known to the fetcher.
    std::optional<LeaderEpoch> last_fetched_epoch = std::nullopt;    // Of the last record fetched.
    std::optional<Offset> log_start = std::nullopt;                  // Of a follower.
};

/// The result of a fetch for one partition. Offsets are unset if there is an error.
struct FetchedPartition {
    wire::ErrorCode error;
    std::optional<Offset> high_watermark = std::nullopt;
    std::optional<Offset> last_stable_offset = std::nullopt;
    std::optional<Offset> log_start = std::nullopt;
    std::optional<Offset> log_end = std::nullopt;  // At the time of the read.
    /// Set, without records, if the logs diverge below the fetch offset: the end of the epoch in
    /// this log.
    std::optional<log::EpochEnd> diverging_epoch = std::nullopt;
    /// Set, without records, if the consumer should fetch from this follower instead.
    std::optional<BrokerId> preferred_read_replica = std::nullopt;
    std::vector<log::AbortedTxn> aborted = {};
    wire::Bytes records = {};
    std::int64_t size_read = 0;  // Counts against the limits of the fetch: see FetchData.
    log::FilePosition position = {};
    /// False if the broker's metadata had no such partition when the fetch arrived.
    bool is_known = true;

    /// Returns the end of the visible records at the time of the read. Requires: no error.
    Offset visible_end(log::FetchIsolation isolation) const {
        if (isolation == log::FetchIsolation::kLogEnd) return *log_end;
        return isolation == log::FetchIsolation::kHighWatermark ? *high_watermark
                                                                : *last_stable_offset;
    }
};

}  // namespace assize::model::replication
