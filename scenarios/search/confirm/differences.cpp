#include "scenarios/search/confirm/differences.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <span>

#include "scenarios/search/batch/differences.h"

namespace assize::scenarios::confirm {

namespace {

constexpr std::size_t kMaxDifferences = 4;
constexpr std::string_view kLeadersOf = "leaders of ";

/// The successive leaders of a partition, or the successive errors of a client.
struct ValueSequence {
    std::vector<std::string> values;
    // The time of each value, measured from the start of the faults.
    std::vector<sim::Duration> times;
};

/// Returns the error that a client received in the event. Returns an empty string if the event has
/// no client error.
std::string_view client_error_in(const reports::EventLog& log, std::size_t index) {
    if (!sim::contains(kEventsWithClientErrors, log.kind_of(index))) return {};
    return log.text(index, "error").value_or("");
}

/// Returns the sequences of a run, keyed by titles such as "leaders of orders-0" and "errors of
/// producer-1".
std::map<std::string, ValueSequence> sequences_in(const reports::EventLog& log) {
    const sim::Instant start = log.time_zero();
    std::map<std::string, ValueSequence> sequences;
    for (std::size_t i = 0; i < log.size(); ++i) {
        const auto add = [&](ValueSequence& sequence, std::string value) {
            sequence.values.push_back(std::move(value));
            sequence.times.push_back(log[i].at - start);
        };
        const std::string_view kind = log.kind_of(i);
        if (kind == "partition_changed") {
            ValueSequence& leaders =
                sequences[fmt::format("{}{}-{}", kLeadersOf, log.text(i, "topic").value_or(""),
                                      log.number(i, "partition").value_or(0))];
            if (log[i].at < start) leaders = {};
            const auto id = log.number(i, "leader");
            const std::string leader = id ? std::to_string(*id) : "none";
            if (leaders.values.empty() ? id.has_value() : leaders.values.back() != leader)
                add(leaders, leader);
        } else if (const std::string error(client_error_in(log, i));
                   !error.empty() && log[i].at >= start) {
            ValueSequence& errors = sequences[fmt::format("errors of {}", log.process_of(i))];
            if (!sim::contains(errors.values, error)) add(errors, error);
        }
    }
    return sequences;
}

/// Returns the length of the common prefix of the two sequences.
std::size_t common_length(const std::string& title, const std::vector<std::string>& one,
                          const std::vector<std::string>& other) {
    // Kafka places replicas at random, so broker ids cannot be compared. Instead, we identify a
    // leader by the position at which it first appears in the sequence.
    const auto identity = [&](const std::vector<std::string>& values, std::size_t place) {
        if (!title.starts_with(kLeadersOf) || values[place] == "none") return values[place];
        return std::to_string(std::ranges::find(values, values[place]) - values.begin());
    };
    std::size_t length = 0;
    while (length < std::min(one.size(), other.size()) &&
           identity(one, length) == identity(other, length)) {
        ++length;
    }
    return length;
}

/// Formats the values around the index `place`, such as "..., 1, none, 2".
std::string values_around(const std::vector<std::string>& values, std::size_t place) {
    if (values.empty()) return "none";
    const std::size_t begin = place - std::min<std::size_t>(place, 4);
    const std::size_t end = std::min(place + 3, values.size());
    return fmt::format("{}{}{}", begin > 0 ? "..., " : "",
                       fmt::join(std::span(values).subspan(begin, end - begin), ", "),
                       end < values.size() ? ", ..." : "");
}

}  // namespace

std::vector<std::string> differences(const reports::EventLog& model,
                                     const reports::EventLog& real) {
    auto of_model = sequences_in(model);
    auto of_real = sequences_in(real);
    for (const auto& each : of_real) of_model.try_emplace(each.first);
    std::multimap<sim::Duration, std::string> by_time;
    for (const auto& [title, one] : of_model) {
        const ValueSequence& other = of_real[title];
        // Skip a partition that only one run has, because the internal topics may have different
        // partitions in the model and in Kafka.
        if (title.starts_with(kLeadersOf) && (one.values.empty() || other.values.empty())) continue;
        const std::size_t same = common_length(title, one.values, other.values);
        if (same == std::max(one.values.size(), other.values.size())) continue;
        by_time.emplace(
            (same < one.times.size() ? one : other).times[same],
            fmt::format("{}: {} on the model; {} on Kafka", title, values_around(one.values, same),
                        values_around(other.values, same)));
    }
    std::vector<std::string> sentences;
    for (const auto& each : by_time) {
        if (sentences.size() < kMaxDifferences) sentences.push_back(each.second);
    }
    if (sentences.empty()) return {"the leaders and the errors of clients are those of the model"};
    return sentences;
}

}  // namespace assize::scenarios::confirm
