#pragma once

#include <set>
#include <string>
#include <vector>

#include "checkers/properties/group/delivery.h"
#include "checkers/state/ledger.h"

namespace assize::checkers {

/// The producers and topics that have records of one kind, by name.
struct AffectedNames {
    std::set<std::string> producers = {};
    std::set<std::string> topics = {};
};

/// The producers and topics whose sends were affected.
struct AffectedSends {
    AffectedNames lost = {};               // Acknowledged, and in no log.
    AffectedNames repeated = {};           // In a log more than once.
    AffectedNames too_large = {};          // Refused by a leader: MESSAGE_TOO_LARGE.
    AffectedNames too_large_to_send = {};  // The same by the producer itself.
    AffectedNames timed_out = {};          // Failed with REQUEST_TIMED_OUT.
    // Topics.
    std::set<std::string> unread = {};           // A group came too late for some records.
    std::set<std::string> expired_by_time = {};  // retention.ms deleted records ...
    std::set<std::string> expired_by_size = {};  // ... or retention.bytes did.
};
AffectedSends find_affected_sends(const state::Ledger& ledger,
                                  const std::vector<GroupDelivery::Part>& parts);

}  // namespace assize::checkers
