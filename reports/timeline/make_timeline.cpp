#include "reports/timeline/make_timeline.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "reports/timeline/assembly.h"
#include "reports/timeline/failed_starts.h"
#include "reports/timeline/focus.h"
#include "reports/timeline/messages.h"
#include "reports/timeline/pages.h"
#include "reports/timeline/selection.h"
#include "reports/trace/group_history.h"
#include "reports/trace/transaction_history.h"
#include "reports/words/describe.h"

namespace assize::reports {

namespace {

std::string title_of(const checkers::PropertyVerdict* property, const Focus& focus) {
    if (!property && !focus.name().empty()) return fmt::format("the events of {}", focus.name());
    if (!property) {
        return focus.partitions().empty() ? "the faults of the run"
                                          : fmt::format("the faults of the run, and partition {}",
                                                        focus.partitions().front());
    }
    const std::string& said = property->summary;
    return said.empty() ? fmt::format("{} {}", property->name, to_string(property->status))
                        : fmt::format("{}: {}", property->name, said);
}

}  // namespace

std::vector<Timeline> make_timelines(const EventLog& log, const checkers::Verdict& verdict,
                                     const TimelineOptions& options) {
    const bool as_asked = !options.subjects.empty();
    const checkers::PropertyVerdict* property = shown_property(verdict);
    std::vector<checkers::SubjectRange> subjects = options.subjects;
    if (!as_asked && property) subjects = shown_subjects(log, *property);

    const Describer describer(log);
    const Messages messages(log, describer);
    const GroupHistory groups(log);
    const TransactionHistory transactions(log, describer.producers());
    const FailedStarts starts(log);
    const Focus focus(log, describer.producers(), subjects);
    Selector selector({.log = log,
                       .words = describer.words(),
                       .messages = messages,
                       .transactions = transactions,
                       .describer = describer,
                       .focus = focus,
                       .starts = starts,
                       .property = as_asked ? nullptr : property,
                       .refusals = verdict.run_impact.refusals},
                      options);
    const Selection selection = selector.select();
    Assembly assembly({.log = log,
                       .describer = describer,
                       .words = describer.words(),
                       .messages = messages,
                       .groups = groups,
                       .transactions = transactions,
                       .focus = focus,
                       .starts = starts,
                       .property = as_asked ? nullptr : property,
                       .options = options},
                      selection);
    Timeline timeline = assembly.assemble();
    timeline.title =
        options.title.empty() ? title_of(as_asked ? nullptr : property, focus) : options.title;
    if (!options.target.empty()) timeline.title = options.target + ": " + timeline.title;
    return split_into_pages(std::move(timeline), std::max<std::size_t>(options.rows_most, 2));
}

}  // namespace assize::reports
