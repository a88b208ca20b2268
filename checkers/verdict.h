#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/core/advice.h"
#include "checkers/core/caveat_info.h"
#include "checkers/core/clients_summary.h"
#include "checkers/core/delivery_summary.h"
#include "checkers/core/property_table.h"
#include "checkers/core/run_impact.h"
#include "checkers/core/service_limit.h"
#include "sim/enum_names.h"
#include "sim/trace.h"

namespace assize::checkers {

/// What a run says about a promise.
enum class Status : std::uint8_t {
    kHeld,
    kViolated,
    kVacuous,    // Nothing in the run could have broken it.
    kUndecided,  // The evidence did not arrive in time, or is not in the trace.
};
ENUM_NAMES(Status);

/// Whether Kafka promises a property: by the configuration, and within its documented limits.
enum class Promise : bool { kNone, kPromised };

/// One event of a witness, and what it has to do with it: "the promise", "drops x=41".
struct WitnessStep {
    sim::EventId event;
    std::string role;
};

/// As sim::Subject, but it outlives the trace.
struct SubjectRange {
    std::string kind;
    std::string name;
    std::int64_t begin;
    std::int64_t end;

    bool operator==(const SubjectRange&) const = default;
};

/// The verdict on one property. Its names are a contract (docs/reports.md).
struct PropertyVerdict {
    std::string name;  // Such as "durability.acked-survives".
    Promise promise = Promise::kNone;
    std::string reason;  // What it follows from that it is promised or not, in a sentence.
    Status status = Status::kVacuous;

    // When violated or undecided: the first case, in the user's words.
    std::string summary = {};   // "record p1/41 of orders-0 was acknowledged and then lost"
    std::string expected = {};  // "orders-0@41 = p1/41, readable from 2192.880 ms on"
    std::string observed = {};  // "reader-1 read orders-0 up to 57: nothing at 41"
    std::vector<WitnessStep> witness = {};    // At most seven, in order of time.
    std::vector<SubjectRange> subjects = {};  // What to slice a timeline by.
    std::int64_t cases = 0;                   // How many there are in all.

    /// Counts of the things at risk, by name: "acknowledged": 412, "lost": 2.
    std::map<std::string, std::int64_t> exposure = {};
    /// The group or pipeline (its group.id) whose records the first case is about; else empty. Not
    /// written to files.
    std::string group = {};

    /// The known cause of the first case, which `reason` then describes. Null if it has none.
    const CaveatInfo* caveat = nullptr;
    CaveatChoice choice = CaveatChoice::kNone;    // For that caveat.
    std::vector<const CaveatInfo*> caveats = {};  // The known causes of all cases, sorted by id.
    /// The kinds of all cases that are as serious as the first one, sorted: "lost-write". A lack of
    /// progress also has its subject: "consumer-behind of orders-0".
    std::vector<std::string> anomalies = {};

    /// Returns true if the run has a violation, even if an open caveat leaves that undecided.
    bool has_violation() const { return status == Status::kViolated || caveat; }
};

/// The kinds of faults of a consumer group with a record.
enum class GroupAnomaly : std::uint8_t {
    kRepeated,  // It processed the record more than once.
    kSkipped,   // It passed the record without processing it.
};
ENUM_NAMES(GroupAnomaly);

/// One cause of repeated or skipped records of a group.
struct GroupCause {
    GroupAnomaly anomaly;
    std::int64_t records;  // Repeated or skipped for this cause.
    std::string cause;     // "consumer-2 crashed after it processed orders-0@41..48 and before ..."
    std::vector<WitnessStep> witness = {};  // Of the first of these records, in order of time.
    std::string kind =
        {};  // The kind of the cause, such as "crash_before_commit": docs/reports.md.
    Promise promise = Promise::kNone;  // Whether this was promised not to happen.
};

/// The pace of a group or pipeline that is behind only because its application is slow. All zero
/// for any other.
struct Backlog {
    sim::Duration needs = sim::Duration::zero();  // For the rest, by the member that needs longest.
    double written_per_second = 0;                // To its topics, while they were written.
    double processed_per_second = 0;              // By its slow members, at the end of the run.
    /// The limit that such load reaches first: "retention.ms=604800000". Empty if there is none.
    std::string retention = {};
    /// The time of writing at these rates after which it deletes unread records. Zero: never.
    sim::Duration retention_after = sim::Duration::zero();
    bool is_overtaken = false;  // It would delete some of the rest, even without further writes.
};

/// The records that a consumer group had to process, and the result.
/// Invariant: the causes of an anomaly account for all of its records.
struct GroupSummary {
    std::string group;  // group.id
    std::int64_t processed_once = 0;
    std::int64_t repeated = 0;
    std::int64_t skipped = 0;
    std::int64_t never_seen = 0;  // Deleted or lost from the log before the group read them.
    std::int64_t behind = 0;      // Still to be processed when the run ended.
    std::vector<GroupCause> causes = {};  // The one of most records first.
    std::int64_t before_start = 0;        // Below the positions at which the group began.
    Backlog backlog = {};
};

/// The inputs of a pipeline (PipelineSetup), and their results in the topic that it writes.
/// Invariant: the causes of an anomaly account for all of its records.
struct PipelineSummary {
    std::string group;                // group.id of its consumers.
    std::string output;               // The topic that it writes.
    std::int64_t processed_once = 0;  // Inputs with one committed output.
    std::int64_t repeated = 0;        // Inputs with more than one.
    std::int64_t lost = 0;            // Inputs with none, though the group has passed them.
    std::int64_t behind = 0;          // Inputs still to be processed when the run ended.
    /// Committed outputs whose fold is not that of all inputs of the key in the order of the log.
    std::int64_t wrong_folds = 0;
    std::int64_t committed = 0;  // Transactions.
    std::int64_t aborted = 0;    // The same.
    /// The one of most records first. A lost input is a skipped one (GroupAnomaly::kSkipped).
    std::vector<GroupCause> causes = {};
    Backlog backlog = {};
};

/// The requests of clients that ended with one error, and whether they took effect. An outcome that
/// is definite ("fail") but took effect is a fault, whether or not anybody reads the record.
struct ErrorSummary {
    std::string request;  // "send", "commit_transaction", "abort_transaction" or "commit_offset".
    std::string error;    // Kafka's name; empty for requests that succeeded.
    std::string outcome;  // "ok", "fail", or "info": the client cannot know.
    std::int64_t applied = 0;
    std::int64_t not_applied = 0;
    std::int64_t undecided = 0;  // The run does not show it.
};

/// A statement of a scenario about a property or a caveat. Without one, what is promised must hold.
struct Expectation {
    std::string property;
    Status expected = Status::kHeld;
    bool met = false;
    /// If not empty, a violation must have this cause, which is allowed. `property` is empty then.
    std::string caveat = {};
};

enum class Result : std::uint8_t { kHeld, kViolated, kUndecided };
ENUM_NAMES(Result);

/// The answer about a run.
/// Invariant: properties are sorted by name, and settle() has decided `result`.
struct Verdict {
    Result result = Result::kUndecided;
    std::vector<PropertyVerdict> properties;
    std::vector<Expectation> expectations = {};
    std::vector<GroupSummary> groups = {};        // By group; empty if the run has no groups.
    std::vector<PipelineSummary> pipelines = {};  // In the order of RunConfig::pipelines.
    std::vector<ErrorSummary> errors = {};        // By request and error.
    RunImpact run_impact = {};
    std::vector<Advice> advice = {};  // For the impacts of the run, the worst first.
    /// True if a cause occurred that may explain any later violation, in any part of the cluster.
    bool has_unscoped_caveat = false;
    std::vector<DeliverySummary> deliveries = {};  // Of a real application.
    std::vector<MissingCheck> missing_checks = {};
    std::optional<ClientsSummary> clients = std::nullopt;  // Only of a session.
    /// The properties that the run has no facts for, by name. They are not in `properties`.
    std::vector<std::string> not_checked = {};
    std::vector<LimitVerdict> limits = {};
    /// Reasons beside the properties for which the run cannot pass: "fault 1 (crash) never fired".
    std::vector<std::string> unknowns = {};
    bool is_strict = false;  // --strict: an impact fails the run even if no guarantee covers it.

    /// Returns true if the status of a property is the expected one, or its caveat is allowed.
    bool is_accepted(const PropertyVerdict& property) const;
    /// Returns the known causes of the violations of all properties, sorted by id.
    std::vector<const CaveatInfo*> caveats() const;
    /// Returns null if there is no such property. Names come from files and the command line.
    const PropertyVerdict* find(std::string_view name) const;
    const PropertyVerdict* find(Property property) const { return find(to_string(property)); }
    /// Returns the property that explains the worst that befell the users (Lead): a broken
    /// promise, an expectation that is not met, or an impact that nothing promised to prevent. Null
    /// if there was none, or no property explains it.
    const PropertyVerdict* leading() const;
};

/// One reason for which a run fails. It refers to the verdict.
struct Objection {
    enum class Kind : std::uint8_t {
        kViolated,       // `property` is violated, and was promised or expected to hold.
        kNotAsExpected,  // Another `expectation` is not met; `property` is null if it has none.
        kOverLimit,      // `limit` is exceeded.
        kImpact,         // Only if the verdict is strict: `impact`, with its `property` if any.
    };
    Kind kind;
    const PropertyVerdict* property = nullptr;
    const Expectation* expectation = nullptr;
    const LimitVerdict* limit = nullptr;
    const ImpactTotal* impact = nullptr;
};

/// Returns the reasons for which a run fails, in the order of their kinds. This is the only
/// definition of failure: every command and test fixture derives its result from it.
std::vector<Objection> objections_to(const Verdict& verdict);

/// Returns true if a property leaves the run undecided. Records that could not be checked do so
/// whatever was promised.
bool is_open(const Verdict& verdict, const PropertyVerdict& property);

/// Returns the first reason for which a run cannot pass even without an objection; empty if there
/// is none.
std::string why_undecided(const Verdict& verdict);

/// Sorts the properties, marks the expectations that are met, and decides the result: violated if
/// there is an objection, else undecided if there is a reason for that, else held.
/// Must be called again after each change of a verdict.
void settle(Verdict& verdict);

/// The answer about a run that goes on. Nothing that is in flight counts as a violation.
struct VerdictSoFar {
    /// The properties that can be decided now; kHeld means so far. Its impact has only the counts
    /// and totals of records, its groups only their repetitions, and it has no advice.
    Verdict verdict;
    std::vector<PropertyVerdict> awaiting_end = {};  // All others, as undecided.
};

/// The finding of a run that its reader has to see first: the worst that befell the users,
/// promised or not.
struct Lead {
    /// By urgency.
    enum class Kind : std::uint8_t {
        kBroken,         // A promised property is violated, and the scenario did not expect it.
        kNotAsExpected,  // An expectation of the scenario is not met.
        kOverLimit,      // A limit of the scenario is exceeded.
        kRecords,        // Records were lost, torn, skipped, repeated, wrong or reordered.
        kUndecided,      // The run does not show whether a promised property held.
        kImpact,         // Another impact: something is stuck, refused or unstable.
        kExpected,       // A property is violated as expected, which affected no record.
        kNothing,        // All held, and nobody was affected.
    };
    Kind kind = Kind::kNothing;
    const PropertyVerdict* property = nullptr;  // With the explanation; null if none has one.
    const ImpactTotal* impact = nullptr;        // Null if it is in no summary.
    const Expectation* expectation = nullptr;   // About the property; null if there is none.
    const LimitVerdict* limit = nullptr;        // Only with kOverLimit.
};

/// Requires: the verdict outlives what is returned.
Lead lead_of(const Verdict& verdict);

/// Returns the expectation about a property. Null if there is none.
const Expectation* expectation_of(const Verdict& verdict, const PropertyVerdict& property);

/// Corrects the verdict of a run that was stopped early. Such a run cannot show that all promises
/// hold, that an expected violation does not happen, or that a limit is met. The violations that it
/// has seen still count.
void mark_incomplete(Verdict& verdict);

/// Returns true if records were lost, torn, skipped, repeated, wrong or reordered, or something is
/// stuck: what `assize run --strict` does not accept.
bool has_impact_beyond_refusals(const RunImpact& run_impact);

}  // namespace assize::checkers
