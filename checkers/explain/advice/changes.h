#pragma once

#include <cstdint>
#include <vector>

#include <string>
#include "checkers/explain/advice/advice_row.h"

namespace assize::checkers {

// The configurations that made an impact possible, each with the value that would have prevented
// it.

/// Returns a duration as the value of a key that ends in ".ms".
inline std::string in_milliseconds(sim::Duration duration) {
    return std::to_string(duration / sim::Duration::milliseconds(1));
}

/// Returns a limit above `limit` that a record with a value of that size does not exceed.
std::int64_t size_for(std::int64_t largest_value, std::int64_t limit);

/// Returns true if the key is behind an error that the client returned.
bool has_error_by(const Situation& run, std::string_view client, std::string_view key);

/// Returns true if only losses of power took the records: no disk was lost, or ignored syncs.
bool is_by_power_loss(const Situation& run, const Loss& loss);

/// These change the row's key wherever it is behind a refusal (ClientError).
namespace changes_for_errors {

std::vector<Change> to_value(const Situation& run, std::string_view value);
std::vector<Change> to_name_of_client(const Situation& run);
/// Proposes the value of the error's last setting: the one that the key conflicts with.
std::vector<Change> to_other_setting(const Situation& run);
/// Requires: the settings of the error are the key, its minimum and its maximum.
std::vector<Change> to_nearest_limit(const Situation& run);

}  // namespace changes_for_errors

namespace changes_of_producers {

std::vector<Change> acks_for_lost(const Situation& run);
std::vector<Change> acks_for_idempotence(const Situation& run);
std::vector<Change> idempotence(const Situation& run);
std::vector<Change> max_in_flight(const Situation& run);
std::vector<Change> max_request_size(const Situation& run);
std::vector<Change> delivery_timeout(const Situation& run);
std::vector<Change> request_timeout(const Situation& run);

}  // namespace changes_of_producers

namespace changes_of_topics {

std::vector<Change> unclean_election(const Situation& run);
std::vector<Change> replication_factor_for_lost(const Situation& run);
std::vector<Change> replication_factor_for_stuck(const Situation& run);
std::vector<Change> replicas_in_other_racks(const Situation& run);
std::vector<Change> replicas_on_running_brokers(const Situation& run);
std::vector<Change> flush_messages(const Situation& run);
std::vector<Change> min_insync_replicas(const Situation& run);
std::vector<Change> max_message_bytes(const Situation& run);
std::vector<Change> retention_ms(const Situation& run);
std::vector<Change> retention_bytes(const Situation& run);

}  // namespace changes_of_topics

namespace changes_of_consumers {

std::vector<Change> auto_offset_reset(const Situation& run);
std::vector<Change> commit_time(const Situation& run);
std::vector<Change> auto_commit(const Situation& run);
std::vector<Change> max_poll_records(const Situation& run);
std::vector<Change> max_poll_interval(const Situation& run);
std::vector<Change> isolation_level(const Situation& run);
std::vector<Change> offsets_in_transaction(const Situation& run);
std::vector<Change> group_metadata(const Situation& run);

}  // namespace changes_of_consumers

namespace changes_of_cluster {

std::vector<Change> heartbeat_interval(const Situation& run);
/// Lowers the row's key, which is about an internal topic, to the number of running brokers.
std::vector<Change> fewer_internal_replicas(const Situation& run);
std::vector<Change> more_offsets_replicas(const Situation& run);
std::vector<Change> flush_offsets(const Situation& run);
std::vector<Change> producer_id_expiration(const Situation& run);
std::vector<Change> offsets_retention(const Situation& run);
std::vector<Change> eligible_leader_replicas(const Situation& run);
std::vector<Change> transaction_version(const Situation& run);
std::vector<Change> transaction_verification(const Situation& run);

}  // namespace changes_of_cluster

}  // namespace assize::checkers
