#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "model/events/trial.h"
#include "scenarios/plan/plan.h"
#include "scenarios/run/workloads/client_library.h"
#include "sim/fiber.h"
#include "sim/process.h"
#include "sim/time.h"

namespace assize::scenarios {

/// A record that an application sends. Each send has a name, "<process>/<number>". The record's
/// value normally starts with this name and a space. Tombstones and records from a template store
/// the name in a header instead (see identity()).
struct JournalSend {
    std::int64_t number;  // The number of the send. The count continues across restarts.
    std::string topic;
    std::optional<std::int32_t> partition = std::nullopt;  // If unset, the partitioner chooses.
    std::optional<std::string> key = std::nullopt;
    /// The record's value consists of the send's name, this text, and dots as padding.
    std::string text = {};
    std::int32_t value_bytes = 0;  // See SendPlan.
    /// If unset, the producer's clock is used.
    std::optional<std::int64_t> timestamp_ms = std::nullopt;
    std::optional<std::int64_t> repeats = std::nullopt;       // See model::SendInvoked.
    std::optional<std::int64_t> transaction = std::nullopt;   // See model::SendInvoked.
    std::int64_t age_ms = 0;                                  // See model::SendInvoked.
    std::optional<TemplatedRecord> templated = std::nullopt;  // Provides the value and the headers.
};

/// Builds the send for a planned record. `record` is the index of the record in the plan. `now` is
/// the time on the producer's host.
JournalSend send_of(const ProducerPlan& plan, const SendPlan& send, std::size_t record,
                    std::int64_t number, sim::WallInstant now);

/// Tracks the sends of an application. It passes records to a producer, and emits one event when a
/// send starts and another when it ends.
class SendJournal {
public:
    /// A callback that runs after the outcome of the send has been emitted.
    using Done = std::function<void(const model::client::SendResult&)>;

    /// `process` is the name of the application's process. `acks` is the setting of its producers.
    SendJournal(std::string process, model::config::Acks acks)
        : process_(std::move(process)), acks_(acks) {}

    /// Passes a record to the producer. Returns false if the producer rejected the record. In that
    /// case, the event for the failed send has already been emitted.
    bool send(sim::Fiber& fiber, ProducerClient& producer, JournalSend send, Done done = {});
    /// Emits an unknown outcome for each send that was in progress before the process restarted.
    void give_up_open(const sim::Incarnation& incarnation);

    /// Returns "<process>/<number>", the part of a record's value that is unique.
    std::string identity_of(std::int64_t number) const;
    /// Returns true if no send is in progress.
    bool is_idle() const { return open_.empty(); }
    std::int64_t acknowledged() const { return acknowledged_; }

private:
    void emit_invoked(const sim::Incarnation& incarnation, const JournalSend& send,
                      std::string_view value) const;
    void on_result(const sim::Incarnation& incarnation, std::int64_t number,
                   const model::client::SendResult& result);
    void emit_ended(const sim::Incarnation& incarnation, const model::SendEnded& event) const;

    const std::string process_;
    const model::config::Acks acks_;
    /// The partition of each send in progress, by send number. The string is empty if no partition
    /// was chosen.
    std::map<std::int64_t, std::string> open_;
    std::int64_t acknowledged_ = 0;
};

}  // namespace assize::scenarios
