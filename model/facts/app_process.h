#pragma once

#include <cstdint>
#include <string_view>
#include <tuple>

#include "model/facts/rpc.h"
#include "sim/enum_names.h"
#include "sim/fact.h"

namespace assize::model {

// Facts about the copies of a real application under `assize serve`. Each copy is a process, such
// as "app-1", whose starts, crashes and pauses have the facts of all processes.

/// A fault that begins at this fact comes before the message.
struct AppMessage {
    static constexpr std::string_view kName = "app_message";
    static constexpr std::string_view kMeaning =
        "a copy of the application is about to send a request, or to get a response";
    std::string_view api;
    MessageSide side;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("api", &AppMessage::api, "Kafka's name of the API");
        field("side", &AppMessage::side, "request or response");
    }
};

struct AppSignalled {
    static constexpr std::string_view kName = "app_signalled";
    static constexpr std::string_view kMeaning = "a copy of the application got SIGTERM";
    template <class Visitor>
    static constexpr void fields(Visitor&&) {}
};

/// A copy that a fault has crashed has no such fact.
struct AppExited {
    static constexpr std::string_view kName = "app_exited";
    static constexpr std::string_view kMeaning = "a copy of the application exited";
    std::int32_t status;
    bool was_signalled;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("status", &AppExited::status, "its exit code; 128 + n after signal n");
        field("signalled", &AppExited::was_signalled, "true if it had got SIGTERM");
    }
};

enum class AppEnd : std::uint8_t {
    kExited,       // All copies have exited by themselves, with the code 0.
    kCaughtUp,     // It has nothing more to do.
    kIdle,         // It has fetched all input, but not committed it within the timeout.
    kNoProgress,   // For the timeout, on a healthy cluster.
    kFailed,       // A copy could not start, or failed and is not restarted.
    kInterrupted,  // By the user, or by a limit.
};
ENUM_NAMES(AppEnd);

/// At most once in a run, without a process. The copies that still run then get SIGTERM, and can
/// use the cluster until they exit.
struct AppEnded {
    static constexpr std::string_view kName = "app_ended";
    static constexpr std::string_view kMeaning = "the trial of the application is over";
    AppEnd reason;
    bool is_complete;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("reason", &AppEnded::reason,
              "exited, caught_up, idle, no_progress, failed or interrupted");
        field("complete", &AppEnded::is_complete,
              "true if it has done all its work, so that a missing output will never come");
    }
};

using AppProcessFacts = std::tuple<AppMessage, AppSignalled, AppExited, AppEnded>;

}  // namespace assize::model
