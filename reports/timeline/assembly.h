#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "reports/timeline/lane_names.h"
#include "reports/timeline/rows.h"
#include "reports/timeline/selection.h"
#include "reports/timeline/sources.h"
#include "reports/trace/timeline.h"

namespace assize::reports {

/// Builds a Timeline from the selected events. It creates the lanes, rows, marks and arrows, and
/// counts the omitted events between rows. The arguments must outlive this object.
class Assembly {
public:
    Assembly(const TimelineSources& sources, const TimelineOptions& options,
             const Selection& selection);

    Timeline assemble();

private:
    struct Sends {
        std::int64_t invoked = 0;
        std::int64_t acknowledged = 0;
    };

    void learn_sends();
    std::string sends_until(std::size_t index) const;
    void add_lanes();
    void add_rows();
    void add_row(const RowParts& row);
    std::string words_of_fault(std::size_t index) const;
    void add_fault(const RowParts& row, const Shown& fault);
    void add_mark(const Shown& shown);
    std::string note_of(const RowParts& row) const;
    void add_arrow(const Shown& shown);
    void add_lost(const Shown& shown);
    std::string label_of(const Message& message) const;
    bool is_repeated(const Message& message) const;
    void show(std::size_t index);
    std::optional<std::size_t> lane(std::string_view process) const;
    std::size_t row_of_sending(std::size_t index) const;

    const TimelineSources& sources_;
    const TimelineOptions& options_;
    const LaneNames names_;
    const Selection& selection_;
    std::vector<RowParts> rows_;
    /// The numbers of sends that had been invoked and acknowledged, keyed by event index. Used only
    /// if the timeline is about faults.
    std::map<std::size_t, Sends> sends_;
    std::vector<std::size_t> last_of_row_;  // The index of the last event in each row.
    std::vector<bool> shown_;  // Whether each event is shown, indexed from the start of the window.
    std::set<std::uint64_t> drawn_;  // The ids of the messages that already have an arrow.
    Timeline timeline_;
};

}  // namespace assize::reports
