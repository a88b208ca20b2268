#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/events/broker.h"
#include "sim/trace.h"

namespace assize::scenarios::real {

/// Turns the lines of a real node's log into the events that a simulated node would emit: a
/// new role or ISR of a replica, a truncation, the deletion of a segment whose timestamp is 0, the
/// fencing of a broker, a new group coordinator, a registration, a failed log directory, and the
/// timeout of a member or a transaction. Source: the messages of Kafka 3.6 to 4.4. See
/// docs/internals/real-kafka.md#observing-the-nodes. Departs: A number that the line does not have
/// is -1, and such a list is empty. A truncation is reported only after a change of role, because
/// only that line has the old log end.
class LoggedEvents {
public:
    /// Requires: The trace outlives this object.
    LoggedEvents(sim::Trace& trace, std::int32_t node) : trace_(trace), node_(node) {}

    /// Emits the event that the line describes, if any.
    void take(std::string_view line, sim::Instant now, sim::Emitter emitter);

    bool knows_replicas() const { return !replicas_.empty(); }
    /// Returns the event for an exit with an error, and forgets the fatal error that it names.
    model::NodeFailed failure_of_exit(int status);

private:
    using Fields = std::vector<std::string>;
    struct Replica {
        std::string topic_id;
        std::int32_t leader_epoch = -1;
        std::int32_t partition_epoch = -1;
        std::int64_t log_end = -1;
        std::int64_t high_watermark = -1;
        std::int64_t log_start = -1;  // After the latest deletion by retention.
    };

    void on_leader(const Fields& fields);
    void on_follower(const Fields& fields);
    void on_isr(const Fields& fields);
    void on_truncation(const Fields& fields);
    void on_log_start(const Fields& fields);
    void on_undated_segment(const Fields& fields);
    void on_fencing(const Fields& fields);
    void on_coordinator(const Fields& fields);
    void on_member_timeout(const Fields& fields);
    void on_transaction_timeout(const Fields& fields);
    void on_incarnation(const Fields& fields) { incarnation_ = fields[0]; }
    void on_registered(const Fields& fields);
    void on_registration_failed(const Fields& fields);
    void on_registration_accepted(const Fields& fields);
    void on_failed_directory(const Fields& fields);
    void note_fatal_error(std::string_view line);
    void emit(const auto& event);
    void emit(const auto& event, std::string_view kind, const std::string& name, std::int64_t begin,
              std::int64_t end);

    sim::Trace& trace_;
    const std::int32_t node_;
    sim::Instant now_ = sim::Instant::origin();
    std::optional<sim::Emitter> emitter_;
    std::map<std::string, Replica> replicas_;  // By partition.
    std::string incarnation_;
    bool follows_failed_start_ = false;  // The last line said that the logs could not be loaded.
    bool has_duplicate_logs_ = false;
    bool has_corrupt_record_ = false;
};

}  // namespace assize::scenarios::real
