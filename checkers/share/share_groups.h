#pragma once

// The guarantees of share groups (KIP-932), as far as their applications can observe them.

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checkers/properties/property.h"

namespace assize::checkers::share {

enum class Acknowledgement : std::uint8_t { kAccept, kRelease, kReject };
ENUM_NAMES(Acknowledgement);

/// A partition, such as "orders-0", and an offset.
using Position = std::pair<std::string, std::int64_t>;

/// A record that poll() returned to a member.
struct ShareDelivery {
    Position position;
    std::int64_t count;  // The delivery count that the broker stated.
    sim::EventId event;
    std::optional<Acknowledgement> type = std::nullopt;  // Empty if the member never decided.
    /// The event that reported the acknowledgement as successful. Without such an event, the
    /// acknowledgement may still have taken effect.
    std::optional<sim::EventId> confirmed = std::nullopt;
};

struct Group {
    std::set<std::string, std::less<>> topics = {};
    bool starts_at_earliest = false;
    bool reads_committed = false;
    std::int64_t delivery_limit = 5;
    /// An event by which a fetch of the group had completed.
    std::optional<sim::EventId> began = std::nullopt;
    std::deque<ShareDelivery> deliveries = {};  // In chronological order.
};

struct ShareGroupHistory {
    struct Record {
        sim::EventId sent;
        sim::EventId read;
    };

    std::map<std::string, Group> groups;
    std::map<Position, Record> log;  // The final read, which includes aborted records.
    /// The final read with read_committed. It is not set if the run has no transactions.
    std::optional<std::set<Position>> committed;
    /// By partition, the offset below which records may have been deleted when the run ended.
    std::map<std::string, std::int64_t> deletable_below;
    std::vector<sim::EventId> fault_ends;
    bool has_lost_data = false;  // Kafka gives none of the guarantees after a loss of records.
};

/// Returns the findings of the four guarantees whose names start with "share.".
std::vector<Findings> check(const ShareGroupHistory& history);
/// Returns an account for each topic of each group. Requires: The run must have ended.
std::vector<ReaderAccount> accounts_of(const ShareGroupHistory& history, const RunState& run);
/// Returns true if each group has started, and no record that Kafka owes to it is outstanding.
bool is_complete(const ShareGroupHistory& history);

}  // namespace assize::checkers::share
