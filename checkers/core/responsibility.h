#pragma once

#include <cstdint>
#include <string>

#include "sim/enum_names.h"

namespace assize::checkers {

enum class Party : std::uint8_t { kUnknown, kCluster, kLibrary, kApplication };
ENUM_NAMES(Party);

/// The party that is responsible for a violation in a session with real clients. A party is named
/// only if the evidence rules out the others. See docs/reference/sessions.md#who-is-responsible.
struct Responsibility {
    Party party = Party::kUnknown;
    /// A clause that can follow "because". If the party is unknown, the clause says why.
    std::string evidence = {};
    /// The name of the real client that the evidence is about, or "" if there is no such client.
    std::string client = {};
    /// The library of `client`, such as "kgo 1.20.6". The recorder fills in this field.
    std::string library = {};

    bool operator==(const Responsibility&) const = default;
};

}  // namespace assize::checkers
