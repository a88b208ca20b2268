#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

#include "model/events.h"
#include "sim/events.h"
#include "sim/trace.h"

namespace assize::reports {

/// States events of a run that is made up, in the order in which a real one would. Times are in
/// milliseconds. Each process runs on a host of the same number.
class Teller {
public:
    /// Starts a process for each name.
    Teller(sim::Trace& trace, std::span<const char* const> processes) : trace_(trace) {
        for (const char* name : processes) {
            trace_.add_process(name);
            count_ += 1;
            tell(0, count_ - 1, sim::ProcessStarted{host(count_ - 1)});
        }
    }

    /// No process states it if there is none of that number.
    template <class F>
    sim::EventId tell(std::int64_t milliseconds, int process, const F& event,
                      sim::ListOf<sim::Subject> subjects = {},
                      std::optional<std::uint64_t> message = std::nullopt) {
        const auto at = sim::Instant::origin() + sim::Duration::milliseconds(milliseconds);
        std::optional<sim::Emitter> emitter;
        if (process < count_) {
            emitter = {sim::ProcessId(static_cast<std::uint32_t>(process)), sim::IncarnationId(1)};
        }
        sim::About about{.changed = sim::Changed::kYes, .subjects = subjects};
        if (message) about.message = sim::MessageId(*message);
        return trace_.emit(at, emitter, event, about);
    }

    /// A request or its answer, which arrives after so many milliseconds.
    void send(std::int64_t milliseconds, int from, int to, std::string_view api, bool asks,
              std::int64_t takes = 1) {
        const std::uint64_t message = leave(milliseconds, from, to, api, asks);
        arrive(milliseconds + takes, from, to, api, asks, message);
    }
    /// Returns the message.
    std::uint64_t leave(std::int64_t milliseconds, int from, int to, std::string_view api,
                        bool asks) {
        messages_ += 1;
        tell(milliseconds, from,
             model::MessageSent{api, side(asks), host(to), 1, 100, std::nullopt}, {}, messages_);
        return messages_;
    }
    void arrive(std::int64_t milliseconds, int from, int to, std::string_view api, bool asks,
                std::uint64_t message) {
        tell(milliseconds, to, model::MessageReceived{api, side(asks), host(from), 1, 100}, {},
             message);
    }

    sim::Subject subject(const char* kind, std::string_view name, std::int64_t begin,
                         std::int64_t end) {
        return {kind, trace_.intern(name), begin, end};
    }

private:
    static sim::HostId host(int process) {
        return sim::HostId(static_cast<std::uint32_t>(process));
    }
    static model::MessageSide side(bool asks) {
        return asks ? model::MessageSide::kRequest : model::MessageSide::kResponse;
    }

    sim::Trace& trace_;
    int count_ = 0;
    std::uint64_t messages_ = 0;
};

}  // namespace assize::reports
