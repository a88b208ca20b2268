#include "reports/about/event_tagger.h"

#include <algorithm>
#include <sstream>

#include "model/events.h"

namespace assize::reports {

const std::vector<EventTag>& EventTagger::take(const EventLog& log, std::size_t index) {
    tags_.clear();
    // Most events are messages, which are only about their process.
    if (log.is<model::MessageSent, model::MessageReceived>(index)) {
        add("process:", log.process_of(index));
        return tags_;
    }
    records_.take(log, index);
    transactions_.take(log, index);
    for (const EventLog::Subject& subject : log.subjects_of(index)) {
        const std::string_view kind = log.text(subject.kind);
        if (kind == "records" || kind == "leader_epoch") add_partition(log.text(subject.name));
        if (kind == "group") add("group:", log.text(subject.name));
        if (kind == "znode") add("", log.text(subject.name));
    }
    add_partition(log.text(index, "partition").value_or(""));
    add("group:", log.text(index, "group").value_or(""));
    add("process:", log.process_of(index));
    if (log.is<model::FaultBegan, model::FaultEnded>(index)) {
        std::istringstream targets(std::string(log.text(index, "targets").value_or("")));
        for (std::string target; targets >> target;) add("process:", target);
    }
    return tags_;
}

void EventTagger::finish() {
    records_.finish();
    const std::vector<std::string> known = names_.all();
    for (const std::string_view prefix : {"process:", "group:", "topic:", "transaction:"}) {
        for (const std::string& name : known) {
            if (!name.starts_with(prefix) || name.ends_with('/')) continue;
            const std::string bare = name.substr(prefix.size());
            if (!names_.find(bare)) names_.link({names_.of(bare)}, {names_.of(name)});
        }
    }
}

void EventTagger::add(std::string_view prefix, std::string_view name) {
    if (name.empty()) return;
    const std::uint32_t index = names_.of(text_.assign(prefix).append(name));
    if (std::ranges::find(tags_, index, &EventTag::name) == tags_.end()) tags_.push_back({index});
}

void EventTagger::add_partition(std::string_view name) {
    if (name.empty()) return;
    const bool is_new = !names_.find(name);
    add("", name);
    if (!is_new) return;
    const std::string topic = "topic:" + std::string(name.substr(0, name.rfind('-')));
    names_.link({names_.of(topic)}, {names_.of(name)});
}

}  // namespace assize::reports
