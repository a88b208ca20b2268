#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "checkers/jepsen/check_options.h"
#include "checkers/jepsen/history.h"

namespace assize::checkers {

/// The kinds of anomalies in a client history. We use Jepsen's name if Jepsen has a name for the
/// anomaly.
enum class AnomalyKind : std::uint8_t {
    kG0,          // Transactions overwrite each other in a cycle.
    kG0Realtime,  // A G0 cycle that includes a real-time dependency.
    kG1a,         // A value was polled although its send definitely failed.
    kG1c,         // Transactions read each other's writes in a cycle.
    /// A G1c cycle that includes a real-time dependency. For example, a value was polled before it
    /// was sent.
    kG1cRealtime,
    /// A value was polled although its send failed, as in G1a. In addition, the polling operation
    /// failed or crashed. Jepsen does not have this anomaly.
    kAbortedReadInAbortedReader,
    /// Message A was acknowledged before message B was sent, but B has the lower offset. Jepsen
    /// does not have this anomaly.
    kAppendNotLinearizable,
    /// A group committed a lower offset than before. Jepsen does not have this anomaly.
    kCommittedOffsetRegress,
    kDuplicate,    // A value appears at two offsets.
    kGarbageRead,  // A value was polled but never sent. Jepsen's checker crashes on such a history.
    /// A group received a message although the group had already committed past it. Jepsen does not
    /// have this anomaly.
    kGroupDeliversTwice,
    /// A group committed past a message that it never polled. Jepsen does not have this anomaly.
    kGroupLosesRecords,
    kInconsistentOffsets,  // Two different values appear at one offset.
    kIntNonmonotonicPoll,  // Within one operation, the polls go backwards or repeat a message.
    kIntNonmonotonicSend,  // The sends of one operation appear in the log in a different order.
    kIntPollSkip,          // Within one operation, the polls skip a message.
    kIntSendSkip,  // A message from another operation appears between the sends of one operation.
    kLostWrite,    // A message was definitely sent, but the polls skipped it.
    kNonmonotonicPoll,  // A process polls the same message again, or an earlier message.
    kNonmonotonicSend,  // The sends of one process appear in the log in a different order.
    kPollSkip,          // The polls of one process skip a message.
    kPrecommittedRead,  // A transaction polls a message that the same transaction sends.
    kUnseen,            // Acknowledged messages had not been polled when the history ended.
};
constexpr std::size_t kAnomalyKinds = 23;
std::string_view to_string(AnomalyKind kind);

/// The value of one detail of an anomaly. Details use Jepsen's names where Jepsen has names.
using Term =
    std::variant<std::int64_t, std::string, KeyId, MessageId, OpId, std::vector<std::int64_t>,
                 std::vector<std::string>, std::vector<MessageId>, std::vector<OpId>>;
struct Detail {
    std::string_view name;
    Term term;
};

/// Distinguishes anomalies that have the same kind but are not equally serious.
enum class Trait : std::uint8_t {
    kNone,
    kAppendOrder,  // The cycle depends on the order in which records were appended.
    kFuture,       // The cycle has two operations: a message was polled before its send started.
    /// Several values claim one offset, but at most one of these values was polled.
    kAcknowledgedOnly,
};

struct HistoryAnomaly {
    AnomalyKind kind = {};  // HistoryFindings::add() fills in `kind` and `trait`.
    Trait trait = Trait::kNone;
    std::vector<Detail> details;
    std::string expected;
    std::string observed;
    /// The operations that show the anomaly. Each operation also appears in `details`.
    std::vector<OpId> ops = {};

    /// Adds a detail.
    void tell(std::string_view name, Term term);
};

/// The number of anomalies of one kind, and the first kMaxShown of these anomalies.
struct AnomalyGroup {
    static constexpr std::size_t kMaxShown = 32;

    std::uint64_t count = 0;
    std::vector<HistoryAnomaly> shown;
};
using AnomalyGroups = std::map<AnomalyKind, AnomalyGroup>;

/// Collects anomalies. Anomalies that the setting allows are kept separate from the forbidden
/// anomalies.
class HistoryFindings {
public:
    explicit HistoryFindings(const Setting& setting) : setting_(setting) {}

    /// Counts an anomaly. `describe()` must create the HistoryAnomaly. It is called only for the
    /// first kMaxShown anomalies of each kind.
    template <class Describe>
    void add(AnomalyKind kind, Trait trait, const Describe& describe) {
        auto& groups = is_allowed(kind, trait, setting_) ? allowed_ : forbidden_;
        AnomalyGroup& group = groups[kind];
        if (group.count++ < AnomalyGroup::kMaxShown) {
            group.shown.push_back(describe());
            group.shown.back().kind = kind;
            group.shown.back().trait = trait;
        }
    }
    template <class Describe>
    void add(AnomalyKind kind, const Describe& describe) {
        add(kind, Trait::kNone, describe);
    }

    const AnomalyGroups& forbidden() const { return forbidden_; }
    const AnomalyGroups& allowed() const { return allowed_; }

private:
    static bool is_allowed(AnomalyKind kind, Trait trait, const Setting& setting);

    Setting setting_;
    AnomalyGroups forbidden_;
    AnomalyGroups allowed_;
};

}  // namespace assize::checkers
