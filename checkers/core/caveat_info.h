#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "sim/enum_names.h"

namespace assize::checkers {

/// The party that a known cause of violations is due to.
enum class CaveatKind : std::uint8_t {
    kLimit,              // Documented, deliberate, or due to an unsafe or unrealistic setting.
    kOutsideFaultModel,  // Kafka does not claim to tolerate the fault.
    kKafkaBug,           // It meets the rule for the word "bug" in CONTRIBUTING.md.
    kModelGap,           // The model differs from Kafka.
};
/// Returns "limit", "outside-fault-model", "kafka-bug" or "model-gap".
std::string_view to_string(CaveatKind kind);

/// The ground for believing that Kafka does what the model does.
enum class Evidence : std::uint8_t { kModelOnly, kSource, kDocumented, kReproduced };
/// Returns "model-only", "source", "documented" or "reproduced".
std::string_view to_string(Evidence evidence);

/// The place of the cause of a bug of Kafka. A real run has real nodes, but our models of the Java
/// clients, so it is evidence only for the part of the nodes.
enum class CausePlace : std::uint8_t {
    kNodes,   // They break the guarantee with any client that follows the protocol.
    kClient,  // The nodes answer as they should.
    kBoth,    // The nodes have a defect, and its effect depends on a choice of the client.
};
/// Returns "nodes", "client" or "both".
ENUM_NAMES(CausePlace);

/// A known cause of violations, as users see it. Ids are a contract (docs/caveats.md).
struct CaveatInfo {
    std::string_view id;  // "producer-snapshot-keeps-one-batch"
    CaveatKind kind;
    Evidence evidence;
    std::string_view summary;    // Cause and effect, in a sentence without a full stop.
    std::string_view reference;  // Kafka's source, documentation, KIP or ticket.
    std::string_view versions;   // Those that the evidence is about.
    std::string_view workaround;
    std::string_view scenario;  // The name of an example in the library.

    std::optional<CausePlace> cause_in = {};  // Set for each kKafkaBug, and for some limits.
    std::string_view client_does = {};        // Continues "the Java client". Empty with kNodes.

    /// Returns true if a violation with this cause leaves its guarantee undecided.
    bool is_open() const {
        return kind == CaveatKind::kModelGap || evidence == Evidence::kModelOnly;
    }
};

/// The user's choice of how violations with a known cause count.
enum class CaveatChoice : std::uint8_t {
    kNone,     // A bug of Kafka fails the run, an open caveat leaves it undecided, others pass.
    kAllowed,  // The run passes.
    kDenied,   // The run fails.
};

/// The choices for all caveats, by id.
struct CaveatPolicy {
    using Ids = std::set<std::string, std::less<>>;

    Ids allowed = {};
    Ids denied = {};          // Takes precedence.
    bool allows_all = false;  // As in a hunt, which looks for unknown causes.

    CaveatChoice choice_for(std::string_view id) const;
    bool operator==(const CaveatPolicy&) const = default;
};

}  // namespace assize::checkers
