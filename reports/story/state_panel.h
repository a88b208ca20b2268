#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "reports/story/story.h"
#include "reports/story/story_events.h"

namespace assize::reports {

/// The look of a bar or a box of the story picture. Its text always says the same as its look.
enum class Look : std::uint8_t { kNeutral, kLeader, kFollower, kGood, kBad, kWaiting, kDown };

/// The state that matters for a story, at up to three moments.
/// Invariant: each row has one cell for each moment.
struct StatePanel {
    struct Chip {
        std::string text;
        std::string detail;  // A second line; may be empty.
        Look look;
    };
    struct Cell {
        std::vector<Chip> chips = {};
        std::string note = {};  // Below the chips.
    };
    struct Row {
        std::string name;
        std::vector<Cell> cells;
    };

    std::string title = {};
    std::vector<std::string> moments = {};  // Their captions.
    std::vector<Row> rows = {};             // Empty if the run has no state to show.
};

/// Returns the state for the kind of a story's result: the logs of the replicas, the attempts of a
/// producer, the parts of a transaction, the offsets of a group, or the waits of an outage.
StatePanel state_panel_of(const Story& story, const checkers::Verdict& verdict,
                          const StoryEvents& events);

}  // namespace assize::reports
