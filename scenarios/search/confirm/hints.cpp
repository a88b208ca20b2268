#include "scenarios/search/confirm/hints.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <span>

#include "model/events.h"
#include "scenarios/search/batch/differences.h"

namespace assize::scenarios::confirm {

namespace {

constexpr std::size_t kMaxHintedPartitions = 3;

/// The successive leaders of a partition.
struct LeaderSequence {
    std::vector<std::string> values;
    std::vector<sim::Duration> times;  // The time of each value since the start of the faults.
};

std::map<std::string, LeaderSequence> leaders_by_partition(const reports::EventLog& log) {
    std::map<std::string, LeaderSequence> sequences;
    for (std::size_t i = 0; i < log.size(); ++i) {
        if (!log.is<model::PartitionChanged>(i)) continue;
        LeaderSequence& leaders = sequences[fmt::format("{}-{}", log.text(i, "topic").value_or(""),
                                                        log.number(i, "partition").value_or(0))];
        if (log[i].at < log.time_zero()) leaders = {};
        const auto id = log.number(i, "leader");
        const std::string leader = id ? std::to_string(*id) : "none";
        if (leaders.values.empty() ? !id : leaders.values.back() == leader) continue;
        leaders.values.push_back(leader);
        leaders.times.push_back(log[i].at - log.time_zero());
    }
    return sequences;
}

/// Returns the length of the common prefix of the two sequences.
std::size_t common_length(const std::vector<std::string>& one,
                          const std::vector<std::string>& other) {
    // Kafka places replicas at random, so broker ids cannot be compared. Instead, we identify a
    // leader by the position at which it first appears in the sequence.
    const auto identity = [&](const std::vector<std::string>& values, std::size_t place) {
        if (values[place] == "none") return values[place];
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
    const std::size_t begin = place - std::min<std::size_t>(place, 4);
    const std::size_t end = std::min(place + 3, values.size());
    return fmt::format("{}{}{}", begin > 0 ? "..., " : "",
                       fmt::join(std::span(values).subspan(begin, end - begin), ", "),
                       end < values.size() ? ", ..." : "");
}

}  // namespace

std::vector<std::string> hints_from(const reports::EventLog& model, const reports::EventLog& real) {
    auto of_model = leaders_by_partition(model);
    auto of_real = leaders_by_partition(real);
    std::multimap<sim::Duration, std::string> by_time;
    for (const auto& [partition, one] : of_model) {
        const LeaderSequence& other = of_real[partition];
        // Skip a partition that only one run has, because the internal topics may have different
        // partitions in the model and in Kafka.
        if (one.values.empty() || other.values.empty()) continue;
        const std::size_t same = common_length(one.values, other.values);
        if (same == std::max(one.values.size(), other.values.size())) continue;
        by_time.emplace(
            (same < one.times.size() ? one : other).times[same],
            fmt::format("leaders of {}: {} on the model; {} on Kafka", partition,
                        values_around(one.values, same), values_around(other.values, same)));
    }
    std::vector<std::string> sentences;
    for (const auto& each : by_time) {
        if (sentences.size() < kMaxHintedPartitions) sentences.push_back(each.second);
    }
    const Symptoms of_kafka = client_errors_in(real);
    std::map<std::string_view, std::vector<std::string>> errors;
    for (const Symptom& each : differences_between(client_errors_in(model), of_kafka))
        errors[of_kafka.contains(each) ? "Kafka" : "the model"].push_back(to_words(each));
    for (const auto& [run, names] : errors)
        sentences.push_back(fmt::format("only {} had {}", run, fmt::join(names, ", ")));
    if (sentences.empty()) return {"the leaders and the errors of clients are those of the model"};
    return sentences;
}

}  // namespace assize::scenarios::confirm
