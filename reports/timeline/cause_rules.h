#pragma once

#include <cstdint>
#include <span>
#include <string_view>

namespace assize::reports {

/// The sender of a message that led to a fact.
enum class From : std::uint8_t {
    kAnybody,
    kLeader,      // The leader of the fact's partition.
    kController,  // The active controller.
    kFollower,    // The follower that the fact names.
    kProducer,    // The producer with the transactional id of the fact.
};
/// The time between the message and the fact.
enum class When : std::uint8_t {
    kThatInstant,  // None.
    kRecently,     // A request was processed, or a disk was written.
    kBefore,       // Any: its contents may have been buffered.
};

/// The message that leads to facts of one kind.
struct CauseRule {
    std::string_view kind;
    std::string_view field;  // Applies only if this field has this text. Empty: always.
    std::string_view text;
    std::string_view api;
    bool is_request;
    From from = From::kAnybody;
    When when = When::kRecently;
};

/// Returns all rules, in the order in which they are tried.
std::span<const CauseRule> all_cause_rules();

/// Returns true for the APIs between members of consumer groups and their coordinator.
bool is_group_api(std::string_view api);
/// Returns true for the APIs between producers and the coordinator of their transactions.
bool is_transaction_api(std::string_view api);

}  // namespace assize::reports
