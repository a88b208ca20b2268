#include "reports/trace/event_filter.h"

#include <algorithm>
#include <span>

namespace assize::reports {

namespace {

// An EventFilter whose strings have been resolved to the log's interned names. A name that does not
// occur in the log matches nothing.
class Matcher {
public:
    Matcher(const EventLog& log, const EventFilter& filter)
        : log_(log),
          filter_(filter),
          kinds_(names(filter.kinds)),
          processes_(names(filter.processes)) {}

    bool matches(std::size_t index) const {
        const EventLog::Event& event = log_[index];
        if (filter_.changed && !event.changed) return false;
        if (filter_.from && event.at < *filter_.from) return false;
        if (filter_.to && event.at > *filter_.to) return false;
        if (!filter_.kinds.empty() && !sim::contains(kinds_, event.kind)) return false;
        if (!filter_.processes.empty() &&
            (!event.process || !sim::contains(processes_, *event.process))) {
            return false;
        }
        return !filter_.ids || std::ranges::binary_search(*filter_.ids, event.id.value());
    }

private:
    std::vector<EventLog::Name> names(const std::vector<std::string>& texts) const {
        std::vector<EventLog::Name> names;
        for (const std::string& text : texts) {
            if (const auto name = log_.name_of(text)) names.push_back(*name);
        }
        return names;
    }

    const EventLog& log_;
    const EventFilter& filter_;
    const std::vector<EventLog::Name> kinds_;
    const std::vector<EventLog::Name> processes_;
};

bool touch(std::span<const EventLog::Subject> some, std::span<const EventLog::Subject> others) {
    return std::ranges::any_of(some, [&](const EventLog::Subject& a) {
        return std::ranges::any_of(others,
                                   [&](const EventLog::Subject& b) { return a.touches(b); });
    });
}

}  // namespace

std::vector<std::size_t> matching(const EventLog& log, const EventFilter& filter) {
    const Matcher matcher(log, filter);
    std::vector<std::size_t> found;
    for (std::size_t i = 0; i < log.size(); ++i) {
        if (matcher.matches(i)) found.push_back(i);
    }
    return found;
}

Neighbours neighbours_of(const EventLog& log, std::size_t index, std::size_t most) {
    const auto subjects = log.subjects_of(index);
    const auto is_one = [&](std::size_t other) {
        return log[other].changed && touch(subjects, log.subjects_of(other));
    };
    Neighbours found;
    for (std::size_t i = index; i > 0 && found.before.size() < most; --i) {
        if (is_one(i - 1)) found.before.push_back(i - 1);
    }
    std::ranges::reverse(found.before);
    for (std::size_t i = index + 1; i < log.size() && found.after.size() < most; ++i) {
        if (is_one(i)) found.after.push_back(i);
    }
    return found;
}

}  // namespace assize::reports
