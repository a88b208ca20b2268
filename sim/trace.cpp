#include "sim/trace.h"

#include <xxhash.h>

#include "sim/invariant.h"

namespace assize::sim {

void count_up(std::string& text) {
    std::size_t end = text.size();
    while (end > 0 && text[end - 1] == '9') text[--end] = '0';
    if (end > 0 && text[end - 1] >= '0' && text[end - 1] < '9') {
        ++text[end - 1];
    } else {
        text.insert(end, 1, '1');
    }
}

NameId Trace::intern(std::string_view name) {
    const auto hash = static_cast<std::uint32_t>(XXH3_64bits(name.data(), name.size())) | 1u << 31;
    const auto slot_for = [this](std::uint32_t of, auto is_wanted) -> NameSlot& {
        for (std::size_t place = of;; ++place) {
            NameSlot& slot = ids_of_names_[place & (ids_of_names_.size() - 1)];
            if (slot.hash == 0 || (slot.hash == of && is_wanted(slot.id))) return slot;
        }
    };
    NameSlot& found = slot_for(hash, [&](NameId known) { return this->name(known) == name; });
    if (found.hash != 0) return found.id;
    const NameId id(static_cast<std::uint32_t>(names_.size()));
    found = {hash, id};
    names_.emplace_back(name);
    if (2 * names_.size() > ids_of_names_.size()) {
        std::vector<NameSlot> old(2 * ids_of_names_.size());
        old.swap(ids_of_names_);
        for (const NameSlot& each : old) {
            if (each.hash != 0) slot_for(each.hash, [](NameId) { return false; }) = each;
        }
    }
    hash_.add(name);
    return id;
}

void Trace::add_process(std::string_view name) {
    processes_.emplace_back(name);
    hash_.add(name);
}

void Trace::unsubscribe(TraceSubscriber& subscriber) {
    std::erase(subscribers_, &subscriber);
}

void Trace::add_stamp(Instant at, const std::optional<Emitter>& emitter, const About& about) {
    hash_.add(static_cast<std::uint64_t>(at.since_origin().nanoseconds()));
    const std::uint64_t who =
        emitter ? std::uint64_t{emitter->process.value()} << 32 | emitter->incarnation.value()
                : ~std::uint64_t{0};
    hash_.add(who);
    const auto shape = static_cast<std::uint64_t>(about.changed) | about.subjects.size() << 1 |
                       about.causes.size() << 32;
    hash_.add(shape);
    hash_.add(about.message ? about.message->value() : 0);
    for (EventId cause : about.causes) hash_.add(cause.value());
    for (const Subject& subject : about.subjects) {
        hash_.add(subject.kind);
        hash_.add(subject.name.value());
        hash_.add(static_cast<std::uint64_t>(subject.begin));
        hash_.add(static_cast<std::uint64_t>(subject.end));
    }
}

void Trace::publish(const sim::Event& event) {
    for (TraceSubscriber* subscriber : subscribers_) subscriber->on_event(event);
}

void Trace::add_run(const sim::Event& run) {
    const EventRun::Texts texts = run.run->texts;
    INVARIANT(run.count > 1 && run.count <= EventRun::kMaxEvents, "a run has a valid length");
    INVARIANT(texts.empty() || (std::ssize(texts) == run.count && !run.run->listed.empty()),
              "a listed field has a text for each event");
    last_ = run.last_id().value();
    hash_.add(last_);
    for (const auto& text : texts) event_detail::add(hash_, text);
    for (TraceSubscriber* subscriber : subscribers_) {
        if (subscriber->takes_run(run)) {
            subscriber->on_event(run);
        } else {
            run.run->expand(run, [&](const sim::Event& event) { subscriber->on_event(event); });
        }
    }
}

}  // namespace assize::sim
