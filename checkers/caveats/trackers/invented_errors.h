#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "checkers/core/event_of.h"
#include "model/facts.h"
#include "sim/trace.h"

namespace assize::checkers {

/// The errors that faults have put into responses, and that their clients have received.
class InventedErrors {
public:
    using Events = EventOf<model::AnswerInvented, model::MessageSent, model::MessageReceived>;

    /// Requires: the trace outlives this.
    explicit InventedErrors(const sim::Trace& trace) : trace_(trace) {}

    /// See model::AnswerInvented. An empty text stands for none.
    struct Answer {
        std::string api;
        std::string error;
        bool is_retriable;
        std::string replaced;
        std::string partition;
        std::string group;
        std::string transactional_id;
        std::string broker;       // The process.
        std::string client = {};  // The process, which may be a broker too.
        sim::EventId invented;
        sim::EventId received = sim::EventId(0);
    };

    void on_event(const Events& event);

    /// In the order of their arrival.
    const std::vector<Answer>& all() const { return all_; }

private:
    /// A broker's process, the host of a client, and a correlation id.
    using Call = std::tuple<sim::ProcessId, sim::HostId, std::int32_t>;

    const sim::Trace& trace_;
    std::map<Call, std::vector<Answer>> unsent_;
    std::map<sim::MessageId, std::vector<Answer>> under_way_;
    std::vector<Answer> all_;
};

}  // namespace assize::checkers
