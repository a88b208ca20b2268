#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/app/moment.h"
#include "checkers/app/protocol_history.h"
#include "checkers/core/event_of.h"
#include "checkers/state/clients/entries.h"
#include "checkers/state/clients/names.h"
#include "model/events.h"
#include "sim/events.h"
#include "sim/trace.h"

namespace assize::checkers::app {

/// Records the events of a real application that the ledger does not keep. This class makes no
/// checks.
/// Memory: 4 bytes for each identified record, 24 bytes for each line of the application's report,
/// and the text of each distinct identity.
class AppHistory {
public:
    using Events =
        EventOf<model::RecordIdentified, model::AppAccepted, model::AppProcessed,
                model::AppLineDamaged, model::AppSignalled, model::AppEnded, model::FaultBegan,
                model::TransactionStateChanged, sim::ProcessPaused, sim::ProcessDied,
                sim::ProcessStarted, model::OffsetCommitted, model::PendingOffsetsDecided,
                model::ServiceMessage, model::ServiceConnectionLost, model::AppListed,
                model::AppCommandEnded, model::RecordContentRead, model::AppMessage,
                model::AppExited, model::StatusInvented>;
    struct Accepted {
        std::uint32_t identity;
        Moment line;
    };
    struct Processed {
        std::int32_t partition;
        std::int64_t offset;
        sim::EventId line;
    };
    /// A crash, pause or shutdown of one instance of the application, or of a service that has sent
    /// requests itself.
    struct Stop {
        Moment moment;
        std::string what;  // "app-1 crashed", or "app-1 crashed at `COMMIT`"
        /// The last message between the instance and a service, or kNoEvent.
        sim::EventId last_message = state::kNoEvent;
        std::string program = {};
    };
    /// A time in which a service was down, or the moment at which a response of a service was lost.
    struct ServiceFailure {
        sim::EventId from;
        sim::EventId to;
        std::string what;                  // "service-db crashed"
        std::string stopped_service = {};  // Empty for a lost response.
    };
    /// The end of a command of the scenario. See model::AppCommandEnded.
    struct CommandEnd {
        sim::EventId event;
        std::optional<std::int32_t> status;
        std::string message;
    };
    struct Listing {
        std::vector<Accepted> lines = {};
        std::optional<CommandEnd> end = std::nullopt;
    };
    /// The key and the value of a record, as arguments for text_of().
    using Content = std::pair<std::uint32_t, std::uint32_t>;
    using GroupAndTopic = std::pair<std::string, std::string>;

    /// Requires: the trace outlives this object.
    explicit AppHistory(const sim::Trace& trace) : trace_(trace) {}
    void on_event(const Events& event);

    /// Returns the number that stands for the identity of a sent record, or state::kNoNumber if the
    /// record has no identity.
    std::uint32_t identity_of(std::string_view producer, std::uint32_t send) const;
    const std::string& text_of(std::uint32_t identity) const { return identities_[identity]; }
    bool was_accepted(std::string_view identity) const;

    /// Returns null if the final read did not take the content of the record.
    const Content* content_of(std::string_view producer, std::uint32_t send) const;
    const Listing& listing(std::int32_t number) const;
    /// Returns null if the command has not run. For a listing, use listing().
    const CommandEnd* end_of(model::AppCommand command) const;
    /// Requires: The event is the commit of an offset, alone or with a transaction.
    sim::Instant time_of_commit(sim::EventId commit) const;

    // All of the following lists are in chronological order.

    /// Returns the first report line for each accepted identity.
    const std::vector<Accepted>& accepted() const { return accepted_; }
    const std::map<GroupAndTopic, std::vector<Processed>>& processed() const { return processed_; }
    std::int64_t damaged_lines() const { return damaged_lines_; }
    const std::vector<Stop>& stops() const { return stops_; }
    const std::vector<ServiceFailure>& service_failures() const { return service_failures_; }
    const std::vector<Moment>& faults() const { return faults_; }
    /// Returns the aborts of transactions that timed out, by producer id.
    const std::multimap<std::int64_t, sim::EventId>& timeouts() const { return timeouts_; }
    /// Returns the moment at which the application ended, if it had finished all its work.
    const std::optional<Moment>& completed() const { return completed_; }
    /// Returns the moment at which Assize stopped the application, if it had work left then.
    const std::optional<Moment>& stopped_early() const { return stopped_early_; }
    /// Returns true if Assize stopped the application because the application was idle.
    bool was_stopped_idle() const { return was_stopped_idle_; }
    /// Returns true if Assize stopped the application after it had reached the end of its input.
    bool has_passed_all() const { return has_passed_all_; }

    /// This part receives its events and the responses to clients directly.
    ProtocolHistory protocol;

private:
    void on_identified(const model::RecordIdentified& event);
    void on_command_or_service(const Events& event);
    void on_process(const Events& event);

    const sim::Trace& trace_;
    state::Names identities_;
    /// The identity of each send, by producer.
    std::map<std::string, std::vector<std::uint32_t>, std::less<>> of_sends_;
    std::vector<bool> is_accepted_;  // Indexed by identity.
    std::vector<Accepted> accepted_;
    std::map<GroupAndTopic, std::vector<Processed>> processed_;
    std::int64_t damaged_lines_ = 0;
    std::vector<Stop> stops_;
    std::vector<ServiceFailure> service_failures_;
    /// The last message to or from a service, by the name of the client.
    struct LastMessage {
        Moment moment;
        std::string text;
        bool is_response = false;
    };
    std::map<std::string, LastMessage, std::less<>> last_messages_;
    std::set<sim::ProcessId> kafka_clients_;
    /// The exits of the programs whose simulated processes still wait for their connections to end.
    std::map<std::string, Moment> exits_;
    std::map<std::int32_t, Listing> listings_;
    std::map<model::AppCommand, CommandEnd> command_ends_;
    std::map<std::pair<std::string, std::uint32_t>, Content> contents_;  // By producer and send.
    std::vector<Moment> commits_;
    std::optional<Moment> stopped_early_;
    std::vector<Moment> faults_;
    std::multimap<std::int64_t, sim::EventId> timeouts_;
    std::optional<Moment> completed_;
    bool was_stopped_idle_ = false;
    bool has_passed_all_ = false;
};

}  // namespace assize::checkers::app
