#include "checkers/decision.h"

#include <algorithm>
#include <array>
#include <optional>
#include <set>
#include <utility>

#include "checkers/core/checker_assert.h"
#include "checkers/core/property_table.h"
#include "checkers/core/witness.h"

namespace assize::checkers {

namespace {

bool is_within_limits(const CaveatInfo& caveat) {
    return !caveat.is_open() && caveat.kind != CaveatKind::kKafkaBug;
}

// clang-format off
constexpr auto kAnomalyNames = std::to_array<std::string_view>({
    "lost-write", "duplicate-write", "reordered-write", "misplaced-write", "inconsistent-offsets",
    "unexpected-read", "denied-write", "wrong-partition", "poll-skip", "nonmonotonic-poll",
    "torn-transaction", "aborted-read", "uncommitted-read", "unstable-read", "repeated-processing",
    "skipped-processing", "wrong-result", "commit-regression", "stale-offset-fetch", "two-owners",
    "late-send", "no-recovery", "consumer-behind", "unstable-group", "open-transaction",
    "broken-quota", "wrong-access", "stale-access", "lost-metadata", "local-invariant",
    "role-invariant", "replica-invariant", "transaction-invariant", "unverified-write",
    "client-error"});
// clang-format on
static_assert(kAnomalyNames.size() == static_cast<std::size_t>(Anomaly::kClientError) + 1);

/// Returns the name of a violation's anomaly, in the form that PropertyVerdict::anomalies uses.
std::string anomaly_in_words(Property property, const Violation& violation) {
    const std::string name(kAnomalyNames.at(static_cast<std::size_t>(violation.anomaly)));
    if (category_of(property) != PropertyCategory::kLiveness) return name;
    const Scope& scope = violation.scope;
    for (const std::string& subject : {scope.partition, scope.group, scope.node, scope.client}) {
        if (!subject.empty()) return name + " of " + subject;
    }
    return name;
}

/// Replaces the process names of the final readers in `text` with descriptions. The user did not
/// define these consumers, and would not recognise their names.
void name_final_reads(std::string& text) {
    for (const auto& [name, words] :
         {std::pair(kFinalReader, "the final read"),
          std::pair(kCommittedReader, "the final read with read_committed")}) {
        for (auto at = text.find(name); at != text.npos; at = text.find(name, at + 1)) {
            if (at == 0 || text[at - 1] == ' ') text.replace(at, name.size(), words);
        }
    }
}

}  // namespace

Decision::Judged Decision::judge(Property property, const Violation& violation) const {
    Judged judged{{}, contract_.of(property, violation), nullptr, Severity::kNotGuaranteed};
    if (!judged.guarantee.is_guaranteed()) {
        if (!violation.own_cause.empty()) judged.guarantee.reason = violation.own_cause;
        return judged;
    }
    judged.cause = attribution_.cause_of(violation);
    judged.severity = Severity::kUnexplained;
    if (!judged.cause) return judged;
    const CaveatInfo& caveat = *judged.cause->caveat;
    const CaveatChoice choice = policy_.choice_for(caveat.id);
    judged.severity = choice == CaveatChoice::kDenied    ? Severity::kDenied
                      : is_within_limits(caveat)         ? Severity::kWithinLimits
                      : choice == CaveatChoice::kAllowed ? Severity::kAllowed
                      : caveat.is_open()                 ? Severity::kOpen
                                                         : Severity::kKafkaBug;
    judged.guarantee = {
        judged.severity == Severity::kWithinLimits ? Guaranteed::kNo : Guaranteed::kYes,
        judged.cause->cause.text};
    return judged;
}

bool Decision::has_allowed_cause(const Violation& violation) const {
    const Occurrence* cause = attribution_.cause_of(violation);
    return cause && policy_.choice_for(cause->caveat->id) == CaveatChoice::kAllowed;
}

Guaranteed Decision::guarantee_broken_by(Property property, const Violation& violation) const {
    return judge(property, violation).guarantee.guaranteed;
}

PropertyVerdict Decision::verdict_on(const Findings& findings) const {
    Guarantee guarantee =
        findings.guarantee ? *findings.guarantee
        : findings.lacks.empty()
            ? contract_.of(findings.property)
            : not_guaranteed("the cluster runs without " + std::string(findings.lacks));
    PropertyVerdict verdict{.name = std::string(to_string(findings.property)),
                            .guaranteed = guarantee.guaranteed,
                            .reason = std::move(guarantee.reason),
                            .status = findings.was_tested ? Status::kHeld : Status::kVacuous,
                            .exposure = findings.exposure};
    std::optional<Judged> worst;
    std::set<std::string> anomalies;
    bool has_unexplained = false;
    bool are_all_allowed = true;
    findings.for_each_violation([&](const Violation& violation) {
        Judged judged = judge(findings.property, violation);
        CHECKER_ASSERT(violation.describe, "a violation can be described");
        CHECKER_ASSERT(violation.cases >= 0, "no number of cases is negative");
        has_unexplained |= judged.guarantee.is_guaranteed() && !judged.cause;
        verdict.cases += violation.cases;
        are_all_allowed = are_all_allowed && has_allowed_cause(violation);
        if (judged.cause && !sim::contains(verdict.caveats, judged.cause->caveat)) {
            verdict.caveats.push_back(judged.cause->caveat);
        }
        if (worst && judged.severity < worst->severity) return;
        if (worst && judged.severity > worst->severity) anomalies.clear();
        anomalies.insert(anomaly_in_words(findings.property, violation));
        if (worst && judged.severity == worst->severity) return;
        worst = std::move(judged);
        worst->describe = violation.describe;
        verdict.acks = violation.acks;
        if (worst->severity != Severity::kNotGuaranteed || violation.anomaly != Anomaly::kLostWrite)
            return;
        // A weak setting must not hide a fault against which no setting protects.
        const Occurrence* other = attribution_.cause_of(violation);
        if (other && other->caveat->kind == CaveatKind::kOutsideFaultModel)
            worst->guarantee.reason += ". In addition, " + other->cause.text;
    });
    std::ranges::sort(verdict.caveats, {}, &CaveatInfo::id);
    if (worst && (worst->guarantee.is_guaranteed() || !findings.reports_doubts_first)) {
        report(*worst, verdict);
        verdict.has_only_allowed_causes = are_all_allowed;
        verdict.anomalies.assign(anomalies.begin(), anomalies.end());
    } else if (const std::vector<Violation> doubts = doubts_in(findings); !doubts.empty()) {
        report_doubts(findings.property, doubts, verdict);
    } else if (!findings.stalls.empty()) {
        // The liveness guarantee reports the stall, so the pending records decide nothing.
        report_doubts(findings.property, findings.stalls, verdict);
        verdict.guaranteed = Guaranteed::kNo;
        verdict.reason = attribution_.cause_of(findings.stalls.front())->cause.text;
    } else if (!findings.cannot_tell.empty()) {
        verdict.status = Status::kUndecided;
        verdict.guaranteed = Guaranteed::kNo;
        verdict.summary = verdict.reason = findings.cannot_tell;
    }
    CHECKER_ASSERT(!has_unexplained || (verdict.status == Status::kViolated &&
                                        verdict.guaranteed == Guaranteed::kYes && !verdict.caveat),
                   "no known cause or doubt hides a broken promise that is unexplained");
    name_final_reads(verdict.summary);
    name_final_reads(verdict.reason);
    return verdict;
}

void Decision::report(const Judged& worst, PropertyVerdict& verdict) const {
    verdict.status = Status::kViolated;
    verdict.guaranteed = worst.guarantee.guaranteed;
    verdict.reason = worst.guarantee.reason;
    worst.describe(verdict);
    if (!worst.cause) return;
    verdict.caveat = worst.cause->caveat;
    verdict.choice = policy_.choice_for(verdict.caveat->id);
    if (verdict.caveat->is_open() && verdict.choice != CaveatChoice::kDenied)
        verdict.status = Status::kUndecided;
    const std::vector<WitnessStep>& steps = worst.cause->cause.witness;
    verdict.witness.insert(verdict.witness.begin(), steps.begin(), steps.end());
    if (!steps.empty()) keep_few(verdict.witness);
}

std::vector<Violation> Decision::doubts_in(const Findings& findings) const {
    std::vector<Violation> doubts = findings.doubts;
    for (const Violation& each : findings.stalls) {
        const Occurrence* cause = attribution_.cause_of(each);
        if (!cause || cause->caveat->is_open()) doubts.push_back(each);
    }
    return doubts;
}

/// Describes the first doubt (undecided case) for which the guarantee is promised. If there is no
/// such doubt, describes the first doubt in the list.
void Decision::report_doubts(Property property, const std::vector<Violation>& doubts,
                             PropertyVerdict& verdict) const {
    const auto is_guaranteed = [&](const Violation& each) {
        return contract_.of(property, each).is_guaranteed();
    };
    const auto* guaranteed = sim::find_where(doubts, is_guaranteed);
    const Violation& doubt = guaranteed ? *guaranteed : doubts.front();
    Guarantee guarantee = contract_.of(property, doubt);
    verdict.status = Status::kUndecided;
    verdict.guaranteed = guarantee.guaranteed;
    verdict.reason = std::move(guarantee.reason);
    verdict.cases = 0;
    for (const Violation& each : doubts) {
        const bool is_alike =
            each.anomaly == doubt.anomaly && each.scope.group.empty() == doubt.scope.group.empty();
        verdict.cases += is_alike ? each.cases : 0;
    }
    CHECKER_ASSERT(doubt.describe, "a doubt can be described");
    doubt.describe(verdict);
}

}  // namespace assize::checkers
