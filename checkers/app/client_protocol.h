#pragma once

// The guarantee client.protocol, and the party that is responsible for a violation. See
// docs/reference/sessions.md#who-is-responsible.

#include <cstdint>
#include <optional>
#include <vector>

#include "checkers/app/comparison.h"
#include "checkers/app/traffic.h"
#include "checkers/check.h"

namespace assize::checkers::app {

/// Returns the breaches that the requests prove by themselves.
std::vector<Breach> breaches_in(const Traffic& traffic);

/// Returns the breach that caused an input to be lost, if there is one. This can be a
/// breach that breaches_in() does not return, because a correct client sends the same requests when
/// its application seeks or gives up.
std::optional<Breach> breach_behind(const Case& one, const DeliveryRule& delivery,
                                    const Traffic& traffic);

/// Returns true if the application never fetched `input` because it started at a later offset that
/// it had got from ListOffsets, as with auto.offset.reset=latest.
bool is_passed_by_reset(const Item& input, const Traffic& traffic);

/// Counts the inputs that the application marked as done, by a commit or by the line `accepted`,
/// and whose output was acknowledged. An input is early if the mark preceded the acknowledgement.
struct Habit {
    std::int64_t early = 0;
    std::int64_t all = 0;

    bool is_hasty() const { return early > 1 && early * 2 > all; }
    bool waits() const { return early == 0 && all > 1; }
};
Habit habit_of(const DeliveryRule& delivery, const Traffic& traffic);

/// Adds client.protocol to `outside`, and sets OutsideEvidence::party_for.
/// `derived` has the results of breach_behind() for the lost inputs.
void check_client_protocol(const Traffic& traffic, const std::vector<Breach>& derived,
                           CheckerSet& cluster, OutsideEvidence& outside);

}  // namespace assize::checkers::app
