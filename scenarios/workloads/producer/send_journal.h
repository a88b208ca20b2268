#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "model/client/producer.h"
#include "model/facts/trial.h"
#include "scenarios/plan/plan.h"
#include "sim/fiber.h"
#include "sim/process.h"
#include "sim/time.h"

namespace assize::scenarios {

/// A record that an application sends. Its value begins with "<process>/<number> ", unless a header
/// has that name: see identity().
struct JournalSend {
    std::int64_t number;  // Counts the sends of all incarnations of the process.
    std::string topic;
    std::optional<std::int32_t> partition = std::nullopt;  // Unset: chosen by the partitioner.
    std::optional<std::string> key = std::nullopt;
    std::string text = {};         // Follows the identity in the value. The rest is dots.
    std::int32_t value_bytes = 0;  // As in SendPlan.
    std::optional<std::int64_t> timestamp_ms = std::nullopt;  // Unset: the producer's clock.
    std::optional<std::int64_t> repeats = std::nullopt;       // As in model::SendInvoked.
    std::optional<std::int64_t> transaction = std::nullopt;   // As in model::SendInvoked.
    std::optional<TemplatedRecord> templated = std::nullopt;  // Gives the value and headers.
};

/// Returns the send of a record of a plan, which has that index. `now`: the time of the producer's
/// host.
JournalSend send_of(const ProducerPlan& plan, const SendPlan& send, std::size_t record,
                    std::int64_t number, sim::WallInstant now);

/// The sends of an application: passes records to a producer, and emits a fact for each send and
/// for its outcome.
class SendJournal {
public:
    /// Called after the fact about the outcome.
    using Done = std::function<void(const model::client::SendResult&)>;

    /// `process`: the name. `acks`: the setting of its producers.
    SendJournal(std::string process, model::config::Acks acks)
        : process_(std::move(process)), acks_(acks) {}

    /// Returns false if the producer rejected the record. Then its outcome has been emitted.
    bool send(sim::Fiber& fiber, model::client::Producer& producer, JournalSend send,
              Done done = {});
    /// Ends the sends of an earlier incarnation of the process with an unknown outcome.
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
    void emit_ended(const sim::Incarnation& incarnation, const model::SendEnded& fact) const;

    const std::string process_;
    const model::config::Acks acks_;
    std::map<std::int64_t, std::string> open_;  // Partition by send number. Empty if unset.
    std::int64_t acknowledged_ = 0;
};

}  // namespace assize::scenarios
