#pragma once

#include <cstdint>
#include <span>
#include <string_view>

namespace assize::reports {

/// The expected sender of the message that caused an event.
enum class From : std::uint8_t {
    kAnybody,
    kLeader,      // The leader of the event's partition.
    kController,  // The active controller.
    kFollower,    // The follower that the event names.
    kProducer,    // The producer with the transactional id that the event is about.
};
/// How much time may pass between receiving the message and the event.
enum class When : std::uint8_t {
    kThatInstant,  // No time passes.
    kRecently,     // A short time passes, to process a request or to write to a disk.
    kBefore,       // Any time may pass, because the message's content may have been buffered.
};

/// Describes which message causes the events of one kind.
struct CauseRule {
    std::string_view kind;
    /// An optional condition: this CauseRule applies only to events in which the field named
    /// `field` has the value `text`. If `field` is empty, there is no condition.
    std::string_view field;
    std::string_view text;
    std::string_view api;
    bool is_request;
    From from = From::kAnybody;
    When when = When::kRecently;
};

/// Returns the table that says which message causes each kind of event. The entries are tried in
/// order.
std::span<const CauseRule> all_cause_rules();

/// Returns true for the APIs between members of consumer groups and their coordinator.
bool is_group_api(std::string_view api);
/// Returns true for the APIs between producers and their transaction coordinator.
bool is_transaction_api(std::string_view api);

}  // namespace assize::reports
