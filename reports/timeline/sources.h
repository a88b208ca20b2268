#pragma once

#include <vector>

#include "checkers/verdict.h"
#include "reports/timeline/failed_starts.h"
#include "reports/timeline/focus.h"
#include "reports/timeline/messages.h"
#include "reports/trace/group_history.h"
#include "reports/trace/transaction_history.h"
#include "reports/words/describe.h"

namespace assize::reports {

/// The information about a run that is shared by all code that builds a timeline. The log, the
/// describer and the verdict must outlive this object.
struct TimelineSources {
    /// `subjects` says what the timeline is about, such as some records or a group. If the list is
    /// empty, the timeline is about the verdict's main guarantee.
    TimelineSources(const EventLog& events, const Describer& of_events,
                    const checkers::Verdict& verdict,
                    const std::vector<checkers::SubjectRange>& subjects = {})
        : log(events),
          describer(of_events),
          rejections(verdict.run_impact.rejections),
          property(subjects.empty() ? shown_property(verdict) : nullptr),
          messages(log, describer),
          groups(log),
          transactions(log, describer.producers()),
          starts(log),
          focus(log, describer.producers(), property ? shown_subjects(log, *property) : subjects) {}

    const EventLog& log;
    const Describer& describer;
    const std::vector<checkers::AccessRejection>& rejections;
    const checkers::PropertyVerdict* property;  // Null if the timeline is not about a guarantee.
    const Messages messages;
    const GroupHistory groups;
    const TransactionHistory transactions;
    const FailedStarts starts;
    const Focus focus;
};

}  // namespace assize::reports
