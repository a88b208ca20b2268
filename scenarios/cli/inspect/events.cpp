#include "scenarios/cli/inspect/events.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>
#include <nlohmann/json.hpp>
#include <set>

#include "reports/json/json_text.h"
#include "reports/trace/event_filter.h"
#include "reports/trace/replica_state.h"
#include "reports/trace/timeline.h"
#include "reports/words/quoting.h"
#include "scenarios/cli/inspect/about_option.h"
#include "scenarios/console/print_document.h"
#include "scenarios/console/print_error.h"
#include "scenarios/launch/saved_run.h"
#include "scenarios/plan/event_kinds.h"
#include "scenarios/plan/suggest.h"
#include "sim/native/os/subprocess.h"
#include "sim/numbers.h"

namespace assize::scenarios {
namespace {

using Json = nlohmann::ordered_json;

std::optional<std::string> check_kinds(const std::vector<std::string>& kinds) {
    const std::vector<std::string>& known = names_of_event_kinds();
    for (const std::string& kind : kinds) {
        if (sim::contains(known, kind)) continue;
        return fmt::format("unknown event kind '{}'{}; see assize list events", kind,
                           did_you_mean(kind, known));
    }
    return std::nullopt;
}

std::optional<std::string> check_processes(const std::vector<std::string>& processes,
                                           const reports::EventLog& log) {
    std::set<std::string> known;
    for (std::size_t i = 0; i < log.size(); ++i) {
        if (log[i].process) known.emplace(log.process_of(i));
    }
    for (const std::string& process : processes) {
        if (known.contains(process)) continue;
        return fmt::format("no process '{}' has events in this run{}; use one of {}", process,
                           did_you_mean(process, {known.begin(), known.end()}),
                           fmt::join(known, ", "));
    }
    return std::nullopt;
}

// Prints the events that match the filter, one per line. Prints only events whose id is greater
// than `interest.after` and at most `until`. For JSON output, `separator` holds the text to print
// before the next event.
void print_matching(const reports::EventLog& log, const reports::Interest& interest,
                    std::optional<std::uint64_t> until, bool as_json, std::string_view& separator) {
    const reports::Describer describer(log);
    for (const std::size_t each : reports::matching(log, *interest.filter)) {
        const std::uint64_t id = log[each].id.value();
        if (id <= interest.after || id > until.value_or(id)) continue;
        if (!as_json) {
            fmt::print("{}\n", event_line(log, describer, each));
            continue;
        }
        const Json json = event_json(log, describer, each);
        fmt::print("{}{}", separator, reports::json_text(json));
        separator = ",\n";
    }
}

// Reads and prints a long run in parts.
ExitCode print_log(const SavedRun& run, const reports::EventFilter& filter, bool as_json) {
    reports::Interest interest{.filter = filter};
    std::string_view separator = "\n";
    if (as_json) fmt::print("{{\"events\":[");
    if (!run.log.outline()) print_matching(run.log, interest, std::nullopt, as_json, separator);
    while (run.log.outline()) {
        auto part = read_events(run.log.origin(), {}, interest);
        if (!part) return print_error(ExitCode::kBadInput, part.error());
        part->log.set_time_zero(run.log.time_zero());
        print_matching(part->log, interest, part->filtered_until, as_json, separator);
        if (!part->filtered_until) break;
        interest.after = *part->filtered_until;
    }
    if (as_json) fmt::print("\n]}}\n");
    return ExitCode::kHeld;
}

constexpr std::size_t kNeighbours = 4;

// Prints the details of one event.
class EventPage {
public:
    EventPage(const SavedRun& run, std::size_t index)
        : run_(run), log_(run.log), index_(index), describer_(run.log) {}

    void print() const {
        print_head();
        print_fields();
        print_subjects();
        print_changes();
        print_steps();
        print_others();
    }

private:
    void print_head() const {
        const reports::EventLog::Event& event = log_[index_];
        fmt::print("Event #{} at {} ms", event.id.value(),
                   reports::milliseconds(event.at, run_.log.time_zero()));
        if (event.process) {
            fmt::print(" in {} (start {} of this process)", log_.text(*event.process),
                       event.incarnation);
        }
        fmt::print(":\n  {}\n\n", describer_.line(index_));
        const sim::LegendEntry* kind = find_event_kind(log_.kind_of(index_));
        fmt::print("{}{}{}\n", log_.kind_of(index_), kind ? ": " : "", kind ? kind->meaning : "");
    }

    void print_fields() const {
        const sim::LegendEntry* kind = find_event_kind(log_.kind_of(index_));
        for (const reports::EventLog::Field& field : log_.fields_of(index_)) {
            const std::string_view name = log_.text(field.name);
            std::string_view meaning;
            for (const auto& known : kind ? kind->fields : decltype(kind->fields)()) {
                if (known.name == name) meaning = known.meaning;
            }
            fmt::print("  {:<22} {:<20} {}\n", name,
                       reports::on_one_line(log_.to_text(field.value)), meaning);
        }
        fmt::print("  {:<22} {}\n", "changed a state", log_[index_].changed ? "yes" : "no");
        if (log_[index_].message) fmt::print("  {:<22} {}\n", "message", *log_[index_].message);
    }

    void print_subjects() const {
        if (log_.subjects_of(index_).empty()) return;
        fmt::print("\nThe event is about\n");
        for (const reports::EventLog::Subject& subject : log_.subjects_of(index_)) {
            fmt::print("  {} {} [{}, {})\n", log_.text(subject.kind),
                       reports::on_one_line(std::string(log_.text(subject.name))), subject.begin,
                       subject.end);
        }
    }

    void print_changes() const {
        const auto changes = reports::changes_of(log_, index_, describer_.partition_of(index_));
        if (changes.empty()) return;
        fmt::print("\nChanges in the state of {} for {}\n", log_.process_of(index_),
                   describer_.partition_of(index_));
        for (const reports::StateChange& change : changes) {
            fmt::print("  {:<22} {} -> {}\n", change.what,
                       change.before.empty() ? "none" : change.before,
                       change.after.empty() ? "none" : change.after);
        }
    }

    void print_steps() const {
        for (const checkers::PropertyVerdict& property : run_.summary.verdict.properties) {
            for (std::size_t i = 0; i < property.witness.size(); ++i) {
                if (property.witness[i].event != log_[index_].id) continue;
                fmt::print("\nThis is event {} of {} in the evidence for {}{}{}\n", i + 1,
                           property.witness.size(), property.name,
                           property.witness[i].role.empty() ? "" : ": ", property.witness[i].role);
            }
        }
    }

    void print_others() const {
        std::vector<std::size_t> causes;
        for (const std::uint64_t cause : log_.causes_of(index_)) {
            if (const auto found = log_.find(sim::EventId(cause))) causes.push_back(*found);
        }
        const auto near = reports::neighbours_of(log_, index_, kNeighbours);
        print_list("Direct causes", causes);
        print_list("Earlier events on the same subject", near.before);
        print_list("Later events on the same subject", near.after);
    }

    void print_list(std::string_view heading, const std::vector<std::size_t>& events) const {
        if (events.empty()) return;
        fmt::print("\n{}\n", heading);
        for (const std::size_t each : events) {
            fmt::print("  {}\n", event_line(log_, describer_, each));
        }
    }

    const SavedRun& run_;
    const reports::EventLog& log_;
    const std::size_t index_;
    const reports::Describer describer_;
};

void print_event_json(const SavedRun& run, std::size_t index) {
    const reports::Describer describer(run.log);
    auto json = event_json(run.log, describer, index);
    const auto near = reports::neighbours_of(run.log, index, kNeighbours);
    for (const auto& [name, events] : {std::pair("before", near.before), {"after", near.after}}) {
        json[name] = nlohmann::ordered_json::array();
        for (const std::size_t each : events) json[name].push_back(run.log[each].id.value());
    }
    print_json(json);
}

using Value = reports::EventLog::Value;

Json value_json(const reports::EventLog& log, const Value& value) {
    switch (value.type) {
        case Value::Type::kNothing: return nullptr;
        case Value::Type::kNumber: return value.number;
        case Value::Type::kFlag: return value.number != 0;
        case Value::Type::kText: return log.to_text(value);
        case Value::Type::kNumbers: {
            const auto numbers = log.numbers_of(value);
            return std::vector<std::int64_t>(numbers.begin(), numbers.end());
        }
    }
    return nullptr;
}

// Parses "2943.190" (milliseconds, as in reports), "2.9s" or "300us".
std::optional<sim::Instant> moment_in(std::string_view text, sim::Instant zero) {
    const bool is_negative = text.starts_with('-');
    text.remove_prefix(is_negative ? 1 : 0);
    struct Unit {
        std::string_view name;
        std::int64_t nanoseconds;
    };
    constexpr Unit kUnits[] = {
        {"ns", 1}, {"us", 1'000}, {"ms", 1'000'000}, {"s", 1'000'000'000}, {"m", 60'000'000'000}};
    const std::size_t end = std::min(text.find_first_not_of("0123456789."), text.size());
    const std::string_view unit = end == text.size() ? "ms" : text.substr(end);
    const auto* found = std::ranges::find(kUnits, unit, &Unit::name);
    if (found == std::end(kUnits) || end == 0) return std::nullopt;
    double number = 0;
    const auto [stop, error] = std::from_chars(text.data(), text.data() + end, number);
    if (error != std::errc() || stop != text.data() + end) return std::nullopt;
    const double nanoseconds = number * static_cast<double>(found->nanoseconds) + 0.5;
    if (nanoseconds >= 4e18) return std::nullopt;
    return zero + sim::Duration::nanoseconds(static_cast<std::int64_t>(nanoseconds)) *
                      (is_negative ? -1 : 1);
}

}  // namespace

ExitCode run_log(LogOptions options, const CommonOptions& common) {
    std::vector<std::string> runs;
    for (const std::string& word : options.words) {
        const bool is_kind = !options.kinds.empty() && find_event_kind(word);
        (is_kind ? options.kinds : runs).push_back(word);
    }
    if (runs.size() != 1) {
        return print_error(ExitCode::kUsage,
                           "log needs exactly one run folder; separate several kinds or processes "
                           "with commas: assize log out/latest --process broker-1,broker-2");
    }
    if (options.event) return show_event(runs.front(), *options.event, common);
    const sim::Instant zero = time_zero_of(runs.front());
    reports::EventFilter filter{
        .kinds = options.kinds, .processes = options.processes, .changed = options.changed};
    for (const auto& failure :
         {check_kinds(options.kinds), parse_time_option("--from", options.from, zero, filter.from),
          parse_time_option("--to", options.to, zero, filter.to)}) {
        if (failure) return print_error(ExitCode::kUsage, *failure);
    }
    const auto run = read_saved_run(runs.front());
    if (!run) return print_error(ExitCode::kBadInput, run.error());
    if (const auto failure = check_processes(options.processes, run->log)) {
        return print_error(ExitCode::kUsage, *failure);
    }
    if (!options.about.empty()) {
        auto followed = follow_about_option(*run, options.about);
        if (!followed) return followed.error();
        filter.ids = std::move(followed->events);
    }
    return print_log(*run, filter, common.json);
}

ExitCode show_event(const std::string& folder, const std::string& event,
                    const CommonOptions& common) {
    if (event.empty()) {
        return print_error(
            ExitCode::kUsage,
            "the event is missing; write its id without #, which starts a comment in a "
            "shell: assize log " +
                reports::for_shell(folder) + " --event 38");
    }
    const auto id = sim::parse_number<std::uint64_t>(event.substr(event.starts_with('#') ? 1 : 0));
    if (!id) {
        return print_error(
            ExitCode::kUsage,
            fmt::format("'{}' is not the id of an event; use an id such as 38", event));
    }
    const auto run = read_saved_run(folder, {.events = {*id}});
    if (!run) return print_error(ExitCode::kBadInput, run.error());
    const auto index = run->log.find(sim::EventId(*id));
    if (!index) {
        return print_error(
            ExitCode::kBadInput,
            run->log.empty()
                ? fmt::format("the trace in {} has no events", folder)
                : fmt::format("there is no event #{} in {}: the ids are #{} to #{}", *id, folder,
                              run->log[0].id.value(), run->log[run->log.size() - 1].id.value()));
    }
    if (common.json) {
        print_event_json(*run, *index);
    } else {
        EventPage(*run, *index).print();
    }
    return ExitCode::kHeld;
}

Json event_json(const reports::EventLog& log, const reports::Describer& describer,
                std::size_t index) {
    const reports::EventLog::Event& event = log[index];
    Json json{{"id", event.id.value()}, {"t", event.at.since_origin().nanoseconds()}};
    if (event.process) {
        json["process"] = log.text(*event.process);
        json["incarnation"] = event.incarnation;
    }
    json["kind"] = log.kind_of(index);
    json["changed"] = event.changed;
    json["who"] = describer.who(index);
    json["line"] = describer.line(index);
    if (event.message) json["message"] = *event.message;
    for (const std::uint64_t cause : log.causes_of(index)) json["causes"].push_back(cause);
    for (const reports::EventLog::Subject& subject : log.subjects_of(index)) {
        json["subjects"].push_back({{"kind", log.text(subject.kind)},
                                    {"name", log.text(subject.name)},
                                    {"begin", subject.begin},
                                    {"end", subject.end}});
    }
    json["fact"] = Json::object();
    for (const reports::EventLog::Field& field : log.fields_of(index)) {
        json["fact"][std::string(log.text(field.name))] = value_json(log, field.value);
    }
    return json;
}

std::string event_line(const reports::EventLog& log, const reports::Describer& describer,
                       std::size_t index) {
    return fmt::format(
        "{:>10}  {:<8} {:<15} {}", reports::milliseconds(log[index].at, log.time_zero()),
        fmt::format("#{}", log[index].id.value()), describer.who(index), describer.line(index));
}

std::optional<std::string> parse_time_option(std::string_view option, const std::string& text,
                                             sim::Instant zero,
                                             std::optional<sim::Instant>& moment) {
    if (text.empty()) return std::nullopt;
    moment = moment_in(text, zero);
    if (moment) return std::nullopt;
    return fmt::format("{} is '{}'; use a time such as 2943.190 (in ms), 2.9s or 300us", option,
                       text);
}

}  // namespace assize::scenarios
