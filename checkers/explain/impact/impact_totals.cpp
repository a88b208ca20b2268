#include "checkers/explain/impact/impact_totals.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <initializer_list>
#include <string>
#include <tuple>
#include <utility>

#include "sim/stable_sort.h"

namespace assize::checkers {

namespace {

std::int64_t exposure_of(const PropertyVerdict& verdict, std::string_view name) {
    const auto found = verdict.exposure.find(std::string(name));
    return found == verdict.exposure.end() ? 0 : found->second;
}

std::int64_t exposure_of(const Verdict& verdict, Property property, std::string_view name) {
    const PropertyVerdict* found = verdict.find(property);
    return found ? exposure_of(*found, name) : 0;
}

/// Returns the number of violations of a property; 0 if it is not violated.
std::int64_t violations_of(const Verdict& verdict, Property property) {
    const PropertyVerdict* found = verdict.find(property);
    return found && found->has_violation() ? found->cases : 0;
}

/// A liveness property, and the things that it is about.
struct Progress {
    Property property;
    std::string_view exposure;  // The number of all of them.
    std::string_view what;
};
constexpr auto kProgress = std::to_array<Progress>({
    {Property::kSendsEnd, "ended", "sends"},
    {Property::kClusterRecovers, "partitions", "partitions"},
    {Property::kConsumersCatchUp, "positions", "partitions of consumers"},
    {Property::kTransactionsClose, "opened_in_partitions", "transactions in partitions"},
    {Property::kGroupStabilises, "groups", "consumer groups"},
});

class ImpactSearch {
public:
    ImpactSearch(const RunImpact& run_impact, const Verdict& verdict)
        : run_impact_(run_impact), verdict_(verdict) {}

    std::vector<ImpactTotal> search() {
        find_lost();
        find_torn();
        find_skipped();
        find_repeated();
        find_reordered();
        for (const GroupSummary& group : verdict_.groups) find_in(group);
        for (const PipelineSummary& pipeline : verdict_.pipelines) find_in(pipeline);
        for (const Progress& progress : kProgress) find_stuck(progress);
        return std::move(impacts_);
    }

private:
    void add(ImpactTotal impact) {
        if (impact.records == 0) return;
        impact.of = std::max(impact.of, impact.records);
        impacts_.push_back(std::move(impact));
    }

    /// Returns the first of the properties that is violated and describes records, not those of a
    /// group or pipeline.
    std::string explained_by(std::initializer_list<Property> properties) const {
        for (const Property property : properties) {
            const PropertyVerdict* found = verdict_.find(property);
            if (!found || !found->has_violation()) continue;
            if (found->group.empty()) return found->name;
        }
        return {};
    }

    void find_lost() {
        add({.impact = Impact::kLost,
             .records = run_impact_.lost,
             .of = run_impact_.acknowledged,
             .what = "acknowledged records",
             .property = explained_by(
                 {Property::kAckedSurvives, Property::kAtLeastOnce, Property::kExactlyOnce}),
             .sentence = "the records were acknowledged, but no log contains them"});
    }

    void find_torn() {
        add({.impact = Impact::kTorn,
             .records = violations_of(verdict_, Property::kAtomicity),
             .of = exposure_of(verdict_, Property::kAtomicity, "transactions"),
             .what = "transactions",
             .property = std::string(to_string(Property::kAtomicity)),
             .sentence = {}});
        const PropertyVerdict* isolation = verdict_.find(Property::kReadCommitted);
        if (!isolation || !isolation->has_violation()) return;
        // With read_uncommitted a consumer may read a record before it is committed.
        const bool is_promised = isolation->promise == Promise::kPromised || isolation->caveat;
        add({.impact = Impact::kTorn,
             .records = is_promised ? isolation->cases : exposure_of(*isolation, "aborted"),
             .of = exposure_of(*isolation, "delivered"),
             .what = is_promised ? "records that consumers got, from aborted or open transactions"
                                 : "records that consumers got, from aborted transactions",
             .property = isolation->name,
             .sentence = {}});
    }

    void find_skipped() {
        const std::int64_t passed =
            exposure_of(verdict_, Property::kAtLeastOnce, "passed_by_consumers");
        add({.impact = Impact::kSkipped,
             .records = std::max(passed, violations_of(verdict_, Property::kNoSkip)),
             .of = exposure_of(verdict_, Property::kAtLeastOnce, "for_consumers"),
             .what = "records that consumers had to read",
             .property = explained_by({Property::kNoSkip, Property::kAtLeastOnce}),
             .sentence = "consumers moved past these records without receiving them"});
        add({.impact = Impact::kSkipped,
             .records = exposure_of(verdict_, Property::kAtLeastOnce, "expired_for_consumers"),
             .of = run_impact_.acknowledged,
             .what = "acknowledged records",
             .property = {},
             .sentence = "retention deleted the records before a consumer read them"});
    }

    void find_repeated() {
        add({.impact = Impact::kRepeated,
             .records = run_impact_.repeated,
             .of = run_impact_.sent,
             .what = "records sent",
             .property = explained_by({Property::kAtMostOnce, Property::kExactlyOnce}),
             .sentence = "the records are in the log more than once"});
    }

    void find_reordered() {
        const std::int64_t delivered =
            exposure_of(verdict_, Property::kOrderPartition, "delivered");
        const auto add_order = [&](Property property, std::int64_t of, std::string_view what) {
            add({.impact = Impact::kReordered,
                 .records = violations_of(verdict_, property),
                 .of = of,
                 .what = std::string(what),
                 .property = std::string(to_string(property)),
                 .sentence = {}});
        };
        const bool by_producer = violations_of(verdict_, Property::kOrderProducer) > 0;
        add_order(by_producer ? Property::kOrderProducer : Property::kOrderKey, run_impact_.sent,
                  "records sent");
        add_order(Property::kOrderPartition, delivered, "records delivered");
        // That readers disagree on an offset follows from the loss of the record there.
        if (run_impact_.lost == 0)
            add_order(Property::kOffsetStable, delivered, "records delivered");
    }

    void find_in(const GroupSummary& group) {
        const std::int64_t all =
            group.processed_once + group.repeated + group.skipped + group.never_seen + group.behind;
        const std::string what = fmt::format("records that group {} had to process", group.group);
        const std::string& name = group.group;
        add_incidents(Impact::kSkipped, group.skipped, all, what, name, Property::kAtLeastOnce,
                      group.causes);
        add_incidents(Impact::kRepeated, group.repeated, all, what, name, Property::kAtMostOnce,
                      group.causes);
    }

    void find_in(const PipelineSummary& pipeline) {
        const std::int64_t all =
            pipeline.processed_once + pipeline.repeated + pipeline.lost + pipeline.behind;
        const std::string what = fmt::format("inputs of pipeline {}", pipeline.group);
        const std::string& name = pipeline.group;
        add_incidents(Impact::kSkipped, pipeline.lost, all, what, name, Property::kExactlyOnce,
                      pipeline.causes);
        add_incidents(Impact::kRepeated, pipeline.repeated, all, what, name, Property::kExactlyOnce,
                      pipeline.causes);
        if (pipeline.lost + pipeline.repeated > 0) return;  // Wrong results follow from them.
        add_incidents(Impact::kWrong, pipeline.wrong_folds, all,
                      fmt::format("results of pipeline {}", pipeline.group), name,
                      Property::kExactlyOnce, {});
    }

    /// Names the property if its verdict describes the group or pipeline, else the first cause.
    void add_incidents(Impact impact, std::int64_t records, std::int64_t of,
                       const std::string& what, std::string_view name, Property property,
                       const std::vector<GroupCause>& causes) {
        ImpactTotal found{.impact = impact,
                          .records = records,
                          .of = of,
                          .what = what,
                          .property = {},
                          .sentence = {}};
        const PropertyVerdict* verdict = verdict_.find(property);
        const bool is_described = verdict && verdict->has_violation() && verdict->group == name;
        if (is_described) found.property = verdict->name;
        const GroupAnomaly anomaly =
            impact == Impact::kSkipped ? GroupAnomaly::kSkipped : GroupAnomaly::kRepeated;
        const auto cause = std::ranges::find(causes, anomaly, &GroupCause::anomaly);
        if (cause != causes.end()) found.sentence = cause->cause;
        add(std::move(found));
    }

    /// Also counts what did not recover although nothing promised that it would.
    void find_stuck(const Progress& progress) {
        const PropertyVerdict* found = verdict_.find(progress.property);
        if (!found) return;
        const bool is_unpromised =
            found->status == Status::kUndecided && found->promise == Promise::kNone;
        if (!found->has_violation() && !is_unpromised) return;
        std::string what(progress.what);
        if (!found->group.empty())
            what += fmt::format(" ({}group {})", found->cases > 1 ? "first: " : "", found->group);
        add({.impact = Impact::kStuck,
             .records = found->cases,
             .of = exposure_of(*found, progress.exposure),
             .what = std::move(what),
             .property = found->name,
             .sentence = {}});
    }

    const RunImpact& run_impact_;
    const Verdict& verdict_;
    std::vector<ImpactTotal> impacts_;
};

}  // namespace

void count_by_verdict(RunImpact& run_impact, const Verdict& verdict) {
    // It also knows of records that were deleted before they were due.
    run_impact.lost = std::max(run_impact.lost, violations_of(verdict, Property::kAckedSurvives));
    run_impact.skipped =
        std::max(exposure_of(verdict, Property::kAtLeastOnce, "passed_by_consumers"),
                 violations_of(verdict, Property::kNoSkip));
    for (const GroupSummary& group : verdict.groups) run_impact.skipped += group.skipped;
    for (const PipelineSummary& pipeline : verdict.pipelines) run_impact.skipped += pipeline.lost;
    // Each record of a key that was reordered was reordered in its partition, too.
    run_impact.reordered = std::max(violations_of(verdict, Property::kOrderProducer),
                                    violations_of(verdict, Property::kOrderKey)) +
                           violations_of(verdict, Property::kOrderPartition);
    if (run_impact.lost == 0)
        run_impact.reordered += violations_of(verdict, Property::kOffsetStable);
}

std::vector<ImpactTotal> impacts_of(const RunImpact& run_impact, const Verdict& verdict) {
    return ImpactSearch(run_impact, verdict).search();
}

void sort_worst_first(std::vector<ImpactTotal>& impacts) {
    sim::stable_sort(impacts, [](const ImpactTotal& a, const ImpactTotal& b) {
        return std::tie(a.impact, b.records) < std::tie(b.impact, a.records);
    });
}

}  // namespace assize::checkers
