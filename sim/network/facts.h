#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <tuple>

#include "sim/enum_names.h"
#include "sim/fact.h"
#include "sim/id.h"
#include "sim/network/address.h"
#include "sim/network/rule.h"
#include "sim/time.h"

namespace assize::sim {

// Facts about the network. Ordinary frames are not included: senders and receivers know their
// meaning and emit facts about them. A fact about a connection has the subject `{"connection",
// "a:49152-b:9092", n, n + 1}`; a fact about a frame has its message id.

/// Reason why one end of a connection was aborted.
enum class ResetCause : std::uint8_t {
    kProcess,  // Its process aborted it.
    kUnread,   // It was closed, or its process ended, with unread bytes.
    kPeer,     // The other side aborted it or no longer knows it.
    kFault,    // A network fault.
};
ENUM_NAMES(ResetCause);

struct ListenerOpened {
    static constexpr std::string_view kName = "listener_opened";
    static constexpr std::string_view kMeaning = "a process started to listen on a port";
    HostId host;
    Port port;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("host", &ListenerOpened::host, "the host");
        field("port", &ListenerOpened::port, "the port");
    }
};

struct ListenerClosed {
    static constexpr std::string_view kName = "listener_closed";
    static constexpr std::string_view kMeaning = "a port was closed for new connections";
    HostId host;
    Port port;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("host", &ListenerClosed::host, "the host");
        field("port", &ListenerClosed::port, "the port");
    }
};

struct ConnectionOpened {
    static constexpr std::string_view kName = "connection_opened";
    static constexpr std::string_view kMeaning = "a process connected to a listening port";
    ConnectionId connection;
    HostId host;
    Port port;
    HostId to_host;
    Port to_port;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("connection", &ConnectionOpened::connection, "id of the connection");
        field("host", &ConnectionOpened::host, "host of the client");
        field("port", &ConnectionOpened::port, "port of the client");
        field("to_host", &ConnectionOpened::to_host, "host of the server");
        field("to_port", &ConnectionOpened::to_port, "port of the server");
    }
};

struct ConnectionRefused {
    static constexpr std::string_view kName = "connection_refused";
    static constexpr std::string_view kMeaning =
        "a connection was refused because no process listens on the port";
    ConnectionId connection;
    HostId to_host;
    Port to_port;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("connection", &ConnectionRefused::connection, "id of the attempted connection");
        field("to_host", &ConnectionRefused::to_host, "host of the server");
        field("to_port", &ConnectionRefused::to_port, "port of the server");
    }
};

struct ConnectionAccepted {
    static constexpr std::string_view kName = "connection_accepted";
    static constexpr std::string_view kMeaning = "a listening process accepted a connection";
    ConnectionId connection;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("connection", &ConnectionAccepted::connection, "id of the connection");
    }
};

struct ConnectionClosed {
    static constexpr std::string_view kName = "connection_closed";
    static constexpr std::string_view kMeaning = "one end of a connection was closed";
    ConnectionId connection;
    HostId host;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("connection", &ConnectionClosed::connection, "id of the connection");
        field("host", &ConnectionClosed::host, "host of that end");
    }
};

struct ConnectionReset {
    static constexpr std::string_view kName = "connection_reset";
    static constexpr std::string_view kMeaning = "one end of a connection was aborted";
    ConnectionId connection;
    HostId host;
    ResetCause cause;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("connection", &ConnectionReset::connection, "id of the connection");
        field("host", &ConnectionReset::host, "host of that end");
        field("cause", &ConnectionReset::cause, "process, unread, peer or fault");
    }
};

struct ConnectionTimedOut {
    static constexpr std::string_view kName = "connection_timed_out";
    static constexpr std::string_view kMeaning =
        "one end of a connection timed out while sending or connecting";
    ConnectionId connection;
    HostId host;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("connection", &ConnectionTimedOut::connection, "id of the connection");
        field("host", &ConnectionTimedOut::host, "host of that end");
    }
};

struct RuleInstalled {
    static constexpr std::string_view kName = "rule_installed";
    static constexpr std::string_view kMeaning = "a network fault began";
    RuleId rule;
    std::string description;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("rule", &RuleInstalled::rule, "id of the rule");
        field("description", &RuleInstalled::description, "description of the rule");
    }
};

struct RuleRemoved {
    static constexpr std::string_view kName = "rule_removed";
    static constexpr std::string_view kMeaning = "a network fault ended";
    RuleId rule;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("rule", &RuleRemoved::rule, "id of the rule");
    }
};

struct FrameDelayed {
    static constexpr std::string_view kName = "frame_delayed";
    static constexpr std::string_view kMeaning = "a rule delayed a frame";
    RuleId rule;
    ConnectionId connection;
    Duration by;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("rule", &FrameDelayed::rule, "id of the rule");
        field("connection", &FrameDelayed::connection, "id of the connection");
        field("by_ns", &FrameDelayed::by, "duration of the delay");
    }
};

struct FrameHeld {
    static constexpr std::string_view kName = "frame_held";
    static constexpr std::string_view kMeaning = "a rule holds a frame until the rule is removed";
    RuleId rule;
    ConnectionId connection;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("rule", &FrameHeld::rule, "id of the rule");
        field("connection", &FrameHeld::connection, "id of the connection");
    }
};

struct FrameReleased {
    static constexpr std::string_view kName = "frame_released";
    static constexpr std::string_view kMeaning = "the last rule that held a frame was removed";
    RuleId rule;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("rule", &FrameReleased::rule, "id of the rule");
    }
};

struct FrameDropped {
    static constexpr std::string_view kName = "frame_dropped";
    static constexpr std::string_view kMeaning = "a rule dropped a frame and reset its connection";
    RuleId rule;
    ConnectionId connection;
    std::uint64_t bytes_kept;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("rule", &FrameDropped::rule, "id of the rule");
        field("connection", &FrameDropped::connection, "id of the connection");
        field("bytes_kept", &FrameDropped::bytes_kept,
              "number of its bytes that arrive nevertheless");
    }
};

struct FrameCorrupted {
    static constexpr std::string_view kName = "frame_corrupted";
    static constexpr std::string_view kMeaning = "a rule flipped bits in a frame";
    RuleId rule;
    ConnectionId connection;
    std::uint32_t bits;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("rule", &FrameCorrupted::rule, "id of the rule");
        field("connection", &FrameCorrupted::connection, "id of the connection");
        field("bits", &FrameCorrupted::bits, "number of flipped bits");
    }
};

using NetworkFacts = std::tuple<ListenerOpened, ListenerClosed, ConnectionOpened, ConnectionRefused,
                                ConnectionAccepted, ConnectionClosed, ConnectionReset,
                                ConnectionTimedOut, RuleInstalled, RuleRemoved, FrameDelayed,
                                FrameHeld, FrameReleased, FrameDropped, FrameCorrupted>;

}  // namespace assize::sim
