#include "scenarios/tools/inspect/run_comparison.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "reports/timeline/make_timeline.h"
#include "reports/words/describe.h"
#include "scenarios/tools/run/first_difference.h"
#include "scenarios/tools/run/saved_run.h"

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
        : run_(run),
          describer_(run.log),
          from_(place_after(run.log, *comparison.first_difference).value_or(run.log.size())) {
        const reports::TimelineOptions options{.subjects = comparison.subjects,
                                               .rows_most = rows_most};
        std::size_t rows = 0;  // From the first difference on.
        for (const auto& page : reports::make_timelines(run.log, run.summary.verdict, options)) {
            for (const auto& row : page.rows) {
                const auto index = run.log.find(row.event);
                if (index && (*index < from_ || ++rows <= rows_most)) places_.insert(*index);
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
            if (place < other.from_) {  // The same event in both.
                if (const auto here = run_.log.find(other.run_.log[place].id))
                    places_.insert(*here);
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
    bool is_before_difference(const DescribedEvent& event) const { return event.index < from_; }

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
void drop_common_rows(RunComparison& comparison, const ShownRun& one, const ShownRun& other) {
    const auto is_common = [&](const AlignedRow& row) {
        return (row.one ? one : other).is_before_difference(row.event());
    };
    const auto end = std::ranges::find_if_not(comparison.rows, is_common);
    const auto common = static_cast<std::size_t>(end - comparison.rows.begin());
    if (common > kCommonRows) comparison.rows.erase(comparison.rows.begin(), end - kCommonRows);
}

}  // namespace

std::optional<std::size_t> place_after(const reports::EventLog& log, std::size_t events) {
    return log.find(sim::EventId(events + 1));
}

sim::Result<RunComparison, std::string> compare(ExaminedRun& one, ExaminedRun& other,
                                                std::size_t rows_most) {
    const auto difference = TRY(find_first_difference(one.log, other.log));
    RunComparison comparison{.first_difference = {}, .subjects = leading_subjects(one)};
    if (!difference) return comparison;
    comparison.first_difference = difference->same;
    if (comparison.subjects.empty()) comparison.subjects = leading_subjects(other);
    for (ExaminedRun* run : {&one, &other}) {
        if (!run->log.outline()) continue;
        auto excerpt =
            TRY(read_events(run->log.origin(), run->summary.verdict,
                            {.events = {difference->same + 1}, .subjects = comparison.subjects}));
        run->log = std::move(excerpt.log);
    }
    ShownRun first(one, comparison, rows_most);
    ShownRun second(other, comparison, rows_most);
    const std::set<std::size_t> shown_first = first.places();
    first.complete(second, second.places());
    second.complete(first, shown_first);
    comparison.rows = aligned(first.events(), second.events());
    drop_common_rows(comparison, first, second);
    return comparison;
}

}  // namespace assize::scenarios
