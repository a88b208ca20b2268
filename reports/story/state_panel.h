#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "reports/story/story.h"
#include "reports/story/story_events.h"

namespace assize::reports {

/// The style of a bar or a box in the story picture. The reader never depends on the style alone,
/// because the text in the bar or box says the same.
enum class Look : std::uint8_t { kNeutral, kLeader, kFollower, kGood, kBad, kWaiting, kDown };

/// A table that shows the state relevant to a story at up to three points in time ("moments").
/// Invariant: each row has one cell for each moment.
struct StatePanel {
    struct Chip {
        std::string text;
        std::string detail;  // An optional second line of text.
        Look look;
    };
    struct Cell {
        std::vector<Chip> chips = {};
        std::string note = {};  // The text below the cell's small boxes (`chips`).
    };
    struct Row {
        std::string name;
        std::vector<Cell> cells;
        /// A period that is drawn above the cells, on the time axis of the lanes.
        std::optional<checkers::TimeSpan> period = std::nullopt;
    };

    std::string title = {};
    std::vector<std::string> moments = {};  // The caption of each moment.
    std::vector<Row> rows = {};             // The list is empty if the run has no state to show.
};

/// Returns the panel that suits the story's result. The panel shows the replicas' logs, a
/// producer's attempts, the parts of a transaction, a group's offsets, or the causes of an outage.
StatePanel state_panel_of(const Story& story, const checkers::Verdict& verdict,
                          const StoryEvents& events);

}  // namespace assize::reports
