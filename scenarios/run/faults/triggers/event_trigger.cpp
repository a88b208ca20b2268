#include "scenarios/run/faults/triggers/event_trigger.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "model/events/app_process.h"
#include "scenarios/plan/event_kinds.h"
#include "scenarios/run/target/fault_targets.h"

namespace assize::scenarios {

namespace {

/// Counts the fields that have the requested values.
class FieldsThatHold final : public sim::FieldReader {
public:
    explicit FieldsThatHold(const std::map<std::string, std::string>& wanted) : wanted_(wanted) {}

    void number(std::string_view field, std::int64_t value) override {
        compare(field, [&] { return fmt::format("{}", value); });
    }
    void text(std::string_view field, std::string_view value) override {
        compare(field, [&] { return std::string(value); });
    }
    void flag(std::string_view field, bool value) override {
        compare(field, [&] { return std::string(value ? "true" : "false"); });
    }
    void numbers(std::string_view field, const std::vector<std::int64_t>& values) override {
        compare(field, [&] { return fmt::format("[{}]", fmt::join(values, ",")); });
    }
    void nothing(std::string_view field) override {
        compare(field, [] { return std::string("null"); });
    }

    std::size_t count() const { return count_; }

private:
    template <class Text>
    void compare(std::string_view field, Text text) {
        const auto wanted = wanted_.find(std::string(field));
        if (wanted != wanted_.end() && wanted->second == text()) ++count_;
    }

    const std::map<std::string, std::string>& wanted_;
    std::size_t count_ = 0;
};

}  // namespace

bool PatternWatch::is_it(const sim::Event& event) {
    if (matches_ >= pattern_.nth) return false;
    const bool needs_request = !pattern_.after.empty() && !is_previous_fault(pattern_.after);
    if (!(needs_request ? follows_request(event) : matches(event))) return false;
    matches_ += 1;
    return matches_ == pattern_.nth;
}

bool PatternWatch::follows_request(const sim::Event& event) {
    const auto* message = event.as<model::AppMessage>();
    if (!message) return false;
    const std::pair copy(event.emitter->process, event.emitter->incarnation);
    const bool is_match = matches(event) && prepared_.erase(copy) > 0;
    if (message->side == model::MessageSide::kRequest && message->api == pattern_.after)
        prepared_.insert(copy);
    return is_match;
}

bool PatternWatch::matches(const sim::Event& event) {
    if (!pattern_.concerns_app()) {
        return event.kind.name == pattern_.event && has_subject(event) && has_fields(event) &&
               is_by(event);
    }
    if (!is_wanted_message(event)) return false;
    if (is_by(event)) return true;
    if (!pattern_.by && event.emitter) overlooked_ = client_of(event, world_.simulation().trace());
    return false;
}

bool PatternWatch::is_wanted_message(const sim::Event& event) const {
    if (!pattern_.service.empty()) return is_service_message(event);
    const auto* message = event.as<model::AppMessage>();
    if (!message) return false;
    const bool is_request = message->side == model::MessageSide::kRequest;
    return message->api == (is_request ? pattern_.request : pattern_.response);
}

bool PatternWatch::is_service_message(const sim::Event& event) const {
    const auto* message = event.as<model::ServiceMessage>();
    if (!message ||
        message->service != find_service(world_.plan().app, pattern_.service)->process())
        return false;
    const bool is_request = message->side == model::MessageSide::kRequest;
    return (pattern_.request.empty() && pattern_.response.empty()) ||
           is_wanted_command(is_request ? pattern_.request : pattern_.response, message->command);
}

bool PatternWatch::is_by(const sim::Event& event) const {
    if (!pattern_.by && !pattern_.concerns_app()) return true;
    if (!event.emitter) return false;
    const std::string_view who = client_of(event, world_.simulation().trace());
    // Services send requests too, but these match only if the pattern names the service.
    if (!pattern_.by) return is_name_of_copy(who);
    const auto names = resolve(world_, *pattern_.by);
    return names && std::ranges::find(*names, who) != names->end();
}

bool PatternWatch::has_subject(const sim::Event& event) const {
    if (!pattern_.partition) return true;
    const sim::Trace& trace = world_.simulation().trace();
    return std::ranges::any_of(event.about.subjects, [&](const sim::Subject& subject) {
        if (trace.name(subject.name) != *pattern_.partition) return false;
        if (!pattern_.offset) return true;
        return subject.kind == "records" && subject.begin <= *pattern_.offset &&
               *pattern_.offset < subject.end;
    });
}

bool PatternWatch::has_fields(const sim::Event& event) const {
    if (pattern_.fields.empty()) return true;
    FieldsThatHold reader(pattern_.fields);
    event.kind.read_fields(event.payload, reader);
    return reader.count() == pattern_.fields.size();
}

std::string_view client_of(const sim::Event& event, const sim::Trace& trace) {
    const auto* message = event.as<model::ServiceMessage>();
    return message ? message->client : trace.name(event.emitter->process);
}

std::string to_words(const EventPattern& pattern) {
    std::string words = pattern.event;
    if (!pattern.request.empty()) words = pattern.request + " request";
    if (!pattern.response.empty()) words = pattern.response + " response";
    if (words.starts_with("any ")) words.erase(0, 4);
    if (!pattern.service.empty())
        words +=
            fmt::format("{} of the service {}", words.empty() ? "message" : "", pattern.service);
    if (!pattern.after.empty()) words += " after " + pattern.after;
    if (pattern.partition) words += " of " + *pattern.partition;
    if (pattern.offset) words += fmt::format("@{}", *pattern.offset);
    if (pattern.by) words += " by " + *pattern.by;
    for (const auto& [field, value] : pattern.fields) words += fmt::format(", {} {}", field, value);
    if (pattern.nth > 1) words += fmt::format(", number {}", pattern.nth);
    return words;
}

}  // namespace assize::scenarios
