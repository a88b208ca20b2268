#include "scenarios/cli/output/run_comparison.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "reports/timeline/make_timeline.h"
#include "reports/words/describe.h"
#include "scenarios/cli/output/first_difference.h"

namespace assize::scenarios {

namespace {

/// Rows of events that both runs have, before the first difference.
constexpr std::size_t kCommonRows = 3;

std::vector<checkers::SubjectRange> leading_subjects(const ExaminedRun& run) {
    const checkers::PropertyVerdict* leading = run.summary.verdict.leading();
    return leading ? leading->subjects : std::vector<checkers::SubjectRange>();
}

/// The events of one run that the comparison shows.
class ShownRun {
public:
    ShownRun(const ExaminedRun& run, const RunComparison& comparison, std::size_t rows_most)
        : run_(run), describer_(run.log), from_(comparison.first_difference.value_or(0)) {
        const reports::TimelineOptions options{
            .subjects = comparison.subjects, .brief = true, .rows_most = rows_most};
        for (const auto& page : reports::make_timelines(run.log, run.summary.verdict, options)) {
            for (const auto& row : page.rows) {
                if (const auto index = run.log.find(row.event)) places_.insert(*index);
            }
        }
        const checkers::PropertyVerdict* leading = run.summary.verdict.leading();
        if (!leading) return;
        for (const checkers::WitnessStep& step : leading->witness) {
            if (const auto index = run.log.find(step.event)) places_.insert(*index);
        }
    }

    /// Adds the events that the timeline of the other run shows, so that none seems to be missing
    /// here that happened in both.
    void complete(const ShownRun& other, const std::set<std::size_t>& shown_there) {
        std::map<Words, int> missing;
        std::set<std::string_view> kinds;
        for (const std::size_t place : shown_there) {
            if (place < from_) {
                places_.insert(place);  // The same event in both.
                continue;
            }
            ++missing[other.words_of(place)];
            kinds.insert(other.run_.log.kind_of(place));
        }
        for (const std::size_t place : places_) --missing[words_of(place)];
        for (std::size_t i = from_; i < run_.log.size(); ++i) {
            if (!run_.log[i].changed || !kinds.contains(run_.log.kind_of(i))) continue;
            const auto found = missing.find(words_of(i));
            if (found == missing.end() || found->second <= 0 || !places_.insert(i).second) continue;
            --found->second;
        }
    }

    const std::set<std::size_t>& places() const { return places_; }

    std::vector<DescribedEvent> events() const {
        std::vector<DescribedEvent> events;
        for (const std::size_t place : places_) {
            events.push_back({place, describer_.who(place), describer_.line(place)});
        }
        return events;
    }

private:
    using Words = std::pair<std::string, std::string>;
    Words words_of(std::size_t place) const {
        return {describer_.who(place), describer_.line(place)};
    }

    const ExaminedRun& run_;
    const reports::Describer describer_;
    const std::size_t from_;
    std::set<std::size_t> places_;
};

/// Leaves out all but the last rows before the first difference.
void drop_common_rows(RunComparison& comparison) {
    const auto is_common = [&](const AlignedRow& row) {
        return row.event().index < *comparison.first_difference;
    };
    const auto end = std::ranges::find_if_not(comparison.rows, is_common);
    const auto common = static_cast<std::size_t>(end - comparison.rows.begin());
    if (common > kCommonRows) comparison.rows.erase(comparison.rows.begin(), end - kCommonRows);
}

}  // namespace

RunComparison compare(const ExaminedRun& one, const ExaminedRun& other, std::size_t rows_most) {
    RunComparison comparison{.first_difference = first_different_event(one.log, other.log),
                             .subjects = leading_subjects(one)};
    if (!comparison.first_difference) return comparison;
    if (comparison.subjects.empty()) comparison.subjects = leading_subjects(other);
    ShownRun first(one, comparison, rows_most);
    ShownRun second(other, comparison, rows_most);
    const std::set<std::size_t> shown_first = first.places();
    first.complete(second, second.places());
    second.complete(first, shown_first);
    comparison.rows = aligned(first.events(), second.events());
    drop_common_rows(comparison);
    return comparison;
}

}  // namespace assize::scenarios
