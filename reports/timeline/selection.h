#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "reports/timeline/make_timeline.h"
#include "reports/timeline/shown_transactions.h"
#include "reports/timeline/sources.h"

namespace assize::reports {

/// An event that the timeline shows, and the reason why it is shown.
struct Shown {
    std::size_t index;  // The event's index in the log.
    Weight weight;
    std::optional<int> step = {};  // The witness step number, starting at 1.
    /// If the event is in the witness of a violation, this text says why the event matters.
    std::string role = {};
    const Message* cause = nullptr;  // The message from another process that caused the event.
    const Message* lost = nullptr;   // Set if the event sent a message that never arrived.
    std::int64_t alike = 1;          // The number of equal events that this entry represents.
    std::size_t last_alike = 0;  // The index of the last of the equal events, if there are several.

    void repeat_at(std::size_t place) {
        alike += 1;
        last_alike = place;
    }
};

/// The events of a log that are shown.
struct Selection {
    std::size_t begin = 0;  // The window is the range [begin, end) of event indexes.
    std::size_t end = 0;
    std::vector<Shown> events;         // Sorted by event index.
    std::vector<std::string> omitted;  // Descriptions of the events that did not fit.
};

/// Selects the few events of a run that explain it.
///
/// The selector takes the events about the records in focus, the changes of their partition, the
/// faults and the phases. For each event, it adds the message from another process that caused the
/// event. It also adds the first of each series of lost messages between these processes. Routine
/// events (empty fetches, heartbeats, checkpoints) are not selected, because they have
/// Scope::kNever in reports/words.
///
/// If there are too many events, the events with the lowest weight are dropped until the rest fit.
/// Events of Weight::kMust and Weight::kWitness are never dropped.
class Selector {
public:
    /// The arguments must outlive this object.
    Selector(const TimelineSources& sources, const TimelineOptions& options);

    Selection select();

private:
    struct Step {
        int number;
        std::string role;
    };
    using Steps = std::map<std::size_t, Step>;  // Keyed by event index.

    bool shows_witness() const { return !steps_.empty() || sources_.focus.has_records(); }
    bool shows_groups() const { return sources_.focus.names_groups(); }
    bool shows_transactions() const { return sources_.focus.names_transactions(); }
    static Steps steps_of(const TimelineSources& sources);
    static std::vector<std::size_t> places_of(const Steps& steps);
    void find_window(Selection& selection) const;
    std::size_t last_commit_before(std::size_t index) const;
    std::size_t first_phase_of_faults() const;
    Weight weigh(std::size_t index) const;
    bool is_about_transaction(std::size_t index) const;
    Weight weight_of_records(std::size_t index, Weight weight) const;
    Weight weight_always(std::size_t index, Weight weight) const;
    bool is_restart(std::size_t index) const;
    bool is_end_of_client(std::size_t index) const;
    void choose(Selection& selection) const;
    void choose_followed(Selection& selection) const;
    void choose_affected_messages(Selection& selection) const;
    void choose_lost_messages(Selection& selection) const;
    void add_causes(Selection& selection) const;
    void fold_repeats(Selection& selection) const;
    void make_room(Selection& selection) const;
    void keep_nearest(Selection& selection, Weight weight, std::size_t room) const;

    const TimelineSources& sources_;
    const TimelineOptions& options_;
    const Steps steps_;
    const ShownTransactions reported_;
    bool plan_tells_of_faults_;
};

}  // namespace assize::reports
