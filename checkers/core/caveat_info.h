#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "sim/enum_names.h"

namespace assize::checkers {

/// The category of a caveat. A caveat is a known cause of violations.
enum class CaveatKind : std::uint8_t {
    /// The behaviour is documented or deliberate, or results from an unsafe or unrealistic setting.
    kLimit,
    kOutsideFaultModel,  // Kafka does not claim to tolerate the fault.
    kKafkaBug,           // The behaviour meets the definition of a Kafka bug in CONTRIBUTING.md.
    kModelGap,           // The model differs from Kafka.
};
/// Returns "limit", "outside-fault-model", "kafka-bug" or "model-gap".
std::string_view to_string(CaveatKind kind);

/// The evidence that real Kafka behaves as the model does.
enum class Evidence : std::uint8_t { kModelOnly, kSource, kDocumented, kReproduced };
/// Returns "model-only", "source", "documented" or "reproduced".
std::string_view to_string(Evidence evidence);

/// The component that causes a Kafka bug. A run against real Kafka uses real nodes, but our models
/// of the Java clients. Such a run therefore confirms only the behaviour of the nodes.
enum class CausePlace : std::uint8_t {
    kNodes,   // The nodes violate the guarantee with any client that follows the protocol.
    kClient,  // The defect is in the client, and the nodes respond correctly.
    kBoth,    // The nodes have a defect, and its effect depends on how the client behaves.
};
/// Returns "nodes", "client" or "both".
ENUM_NAMES(CausePlace);

/// The description of a known cause of violations, as users see it. Users rely on the ids, so the
/// ids must not change (docs/reference/caveats.md).
struct CaveatInfo {
    std::string_view id;  // "producer-snapshot-keeps-one-batch"
    CaveatKind kind;
    Evidence evidence;
    /// One sentence, without a full stop, that gives the cause and its effect.
    std::string_view summary;
    /// A reference to Kafka's source code, documentation, KIP or ticket.
    std::string_view reference;
    std::string_view versions;  // The Kafka versions that the evidence applies to.
    /// The first and the last release, as {major, minor}, that are known to have a bug of Kafka.
    struct Releases {
        std::pair<int, int> first = {};
        std::pair<int, int> last = {};
        /// If false, the bug was looked for only in these releases, and others may have it too.
        bool is_range = first != last;
    } affected = {};
    std::string_view workaround;  // Empty if none is known.
    /// The setting in the workaround, if it has one that a run can test.
    struct Setting {
        std::string_view key;
        std::string_view value;
    } setting = {};
    /// The release or the feature that fixes a bug of Kafka. Empty if no such release is known.
    std::string_view fixed_by = {};
    std::string_view scenario;  // The name of a scenario in the library that shows the caveat.
    /// If true, the model does not have this behaviour. `scenario` is then the path of a file in
    /// the repository, which must run on real nodes.
    bool needs_real_nodes = false;

    /// Whether the cause is in the nodes, in the client or in both. Set for every caveat of the
    /// kind kKafkaBug, and for some of the kind kLimit.
    std::optional<CausePlace> cause_in = {};
    /// Describes what the client does, as the rest of a sentence that starts with "the Java
    /// client". Empty if `cause_in` is kNodes.
    std::string_view client_does = {};

    std::string_view workaround_in_words() const {
        return workaround.empty() ? "no workaround is known" : workaround;
    }

    /// Returns true if a violation with this cause leaves its guarantee undecided.
    bool is_open() const {
        return kind == CaveatKind::kModelGap || evidence == Evidence::kModelOnly;
    }
};

/// The user's choice of how violations with a known cause count.
enum class CaveatChoice : std::uint8_t {
    /// The default. A Kafka bug fails the run. A caveat for which is_open() is true makes the run
    /// undecided. With any other caveat, the effects of the violation decide.
    kNone,
    kAllowed,  // The violation and its effects do not fail the run.
    kDenied,   // The run fails.
};

/// The caveats and the effects (see effect_names.h) that the user has allowed or denied.
struct CaveatPolicy {
    using Ids = std::set<std::string, std::less<>>;

    Ids allowed = {};
    Ids denied = {};          // Takes precedence over `allowed` and `allows_all`.
    bool allows_all = false;  // Allows all caveats, for a search that wants unknown causes.

    CaveatChoice choice_for(std::string_view id) const;
    bool operator==(const CaveatPolicy&) const = default;
};

}  // namespace assize::checkers
