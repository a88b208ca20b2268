// Reads the output of `kafka-topics --describe`. Source: TopicCommand in Kafka 0.8 to 4.x.

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "model/config/key_text.h"
#include "model/config/words.h"
#include "scenarios/audit/read/reader.h"
#include "sim/containers.h"
#include "sim/numbers.h"

namespace assize::scenarios::audit {

namespace {

// Returns the word after a label. Accepts any whitespace, because the spacing differs between
// releases, and terminals replace tabs with spaces.
std::optional<std::string_view> described_field(std::string_view line, std::string_view label) {
    const std::size_t at = line.find(label);
    if (at == line.npos) return std::nullopt;
    line = model::config::trimmed(line.substr(at + label.size()));
    const auto is_blank = [](char each) { return each == ' ' || each == '\t'; };
    const std::string_view word(line.begin(), std::ranges::find_if(line, is_blank));
    return word.ends_with(':') ? "" : word;
}

/// Returns std::nullopt unless the text is a list of different broker ids.
std::optional<BrokerIds> described_brokers(std::string_view text) {
    BrokerIds ids;
    for (const std::string_view word : model::config::Words(text, ',')) {
        const auto id = sim::parse_number<std::int32_t>(word);
        if (id < 0 || sim::contains(ids, id)) return std::nullopt;
        ids.push_back(*id);
    }
    return ids;
}

bool is_line_of_topic(std::string_view line) {
    return model::config::trimmed(line).starts_with("Topic:");
}

class TopicDescriptions {
public:
    TopicDescriptions(const InputFile& file, Reading& reading) : file_(file), reading_(reading) {}

    void read() {
        const std::size_t errors = reading_.errors.size();
        for (const std::string& line : file_.lines) {
            ++line_;
            if (!is_line_of_topic(line)) {
                skip(line);
                continue;
            }
            described_field(line, "PartitionCount:") ? begin_topic(line) : add_partition(line);
            if (reading_.errors.size() > errors) return;
        }
        end_topic();
        if (lagging_ == 0) return;
        reading_.ignore(Note::Weight::kLoss,
                        fmt::format("Replicas are out of sync in {} of the partitions; the "
                                    "simulation begins with all in sync.",
                                    lagging_),
                        file_.path);
        reading_.deployment.ignored.back().guess = Note::Guess::kHealth;
    }

private:
    /// Handles a line that describes no topic. Prompts and warnings are skipped. A wrapped line or
    /// an error message is reported as an error, because topics or settings could be missing.
    void skip(const std::string& line) {
        if (model::config::trimmed(line).empty()) return;
        const bool is_command = has_any_part(line, "kafka-topics");
        if (has_any_part(line, "Partition: PartitionCount: Configs: Error") ||
            (!is_command && (decides_loss(line) || line.find('=') < line.find_first_of(" \t[")))) {
            reading_.reject(file_.path, line_, "expected a whole line that begins with 'Topic:'");
        }
        reading_.ignored_names["Lines of " + file_.path + " without a topic"].insert(
            std::to_string(line_));
    }

    std::int32_t count(const std::string& line, const std::string& name) {
        const std::string text(described_field(line, name + ":").value_or(""));
        return reading_.count({name, text, file_.path, line_}, 1);
    }

    void begin_topic(std::string line) {
        // Remove the spaces after commas, because a space would end the list of settings.
        for (std::size_t at; (at = line.find(", ")) != line.npos;) line.erase(at + 1, 1);
        end_topic();
        topic_ = Topic{.name = std::string(*described_field(line, "Topic:")),
                       .path = file_.path,
                       .line = line_};
        topic_->partitions = count(line, "PartitionCount");
        topic_->replication_factor =
            static_cast<std::int16_t>(std::min(count(line, "ReplicationFactor"), INT16_MAX));
        std::vector<Written> configs;
        const std::size_t label = line.find("Configs:");
        std::string list = label == line.npos ? "," : line.substr(label + 8);
        list = std::string(model::config::trimmed(list.substr(0, list.find("MarkedForDeletion:"))));
        // Thousands of topics usually share a few lists.
        if (const auto* known = sim::lookup(configs_, list)) {
            topic_->config = *known;
            return;
        }
        bool is_whole = !list.ends_with(',') && list.find_first_of(" \t") >= list.find('{');
        for (const auto& part : parts_of(list, ',')) {
            if (const std::size_t equals = part.find('='); equals != part.npos) {
                configs.push_back(
                    {part.substr(0, equals), part.substr(equals + 1), file_.path, line_});
            } else if (!configs.empty() &&
                       (part == "compact" || part == "delete" || has_any_part(part, ": \""))) {
                // The comma belongs to the value, which is a list of policies or replicas, or JSON.
                configs.back().value += "," + part;
            } else {
                is_whole = false;
            }
        }
        if (!is_whole) {
            return reading_.reject(
                file_.path, line_,
                "the line seems to be cut; expected 'Configs:' and a list of key=value at its end");
        }
        for (const Written& each : configs) {
            reading_.set(model::config::Scope::kTopic, each, topic_->config);
        }
        configs_[list] = topic_->config;
    }

    void add_partition(const std::string& line) {
        if (!topic_ || described_field(line, "Topic:") != topic_->name) {
            return reading_.reject(file_.path, line_,
                                   "expected a line with the PartitionCount of this topic first");
        }
        bool is_valid = described_field(line, "Isr:").has_value();
        const auto ids = [&](const char* label) {
            const std::string_view text = described_field(line, label).value_or("");
            const auto listed = described_brokers(text == "N/A" ? "" : text);
            is_valid &= listed.has_value();
            return listed.value_or(BrokerIds());
        };
        // "Elr:" has a prefix in "LastKnownElr:", but comes first.
        PartitionState state{.replicas = ids("Replicas:"),
                             .isr = ids("Isr:"),
                             .elr = ids("Elr:"),
                             .adding = ids("Adding Replicas:"),
                             .removing = ids("Removing Replicas:")};
        if (described_field(line, "Elr:") == "N/A")
            reading_.deployment.state.cannot_describe_elrs = true;
        const auto drop = [](BrokerIds& all, const BrokerIds& others) {
            std::erase_if(all, [&](std::int32_t id) { return sim::contains(others, id); });
        };
        // An observer is in the ISR only while it stands in for a replica.
        BrokerIds observers = ids("Observers:");
        drop(observers, state.isr);
        drop(state.replicas, observers);
        // With ZooKeeper, a replica can stay in the ISR after a reassignment has removed it.
        std::erase_if(state.isr, [&](auto id) { return !sim::contains(state.replicas, id); });
        // During a reassignment, the list has both the old and the new replicas.
        BrokerIds& replicas = topic_->assignment.emplace_back(state.replicas);
        drop(replicas, state.removing);
        if (replicas.empty() || !is_valid) {
            return reading_.reject(file_.path, line_,
                                   "expected 'Replicas:' with the ids of brokers, and 'Isr:'");
        }
        // Lower the replication factor to the number of remaining replicas. During a reassignment,
        // the printed ReplicationFactor also counts the replicas that are being removed.
        topic_->replication_factor = static_cast<std::int16_t>(
            std::min<std::ptrdiff_t>(topic_->replication_factor, std::ssize(replicas)));
        lagging_ += state.isr.size() < replicas.size();
        add_state(line, std::move(state));
    }

    void add_state(const std::string& line, PartitionState state) {
        const std::string_view leader = described_field(line, "Leader:").value_or("");
        if (leader != "none" && leader != "-1") {
            state.leader = sim::parse_number<std::int32_t>(leader).value_or(-1);
            if (!sim::contains(state.isr, state.leader)) {
                return reading_.reject(file_.path, line_,
                                       "expected 'Leader:' with a member of the ISR, or with none");
            }
        }
        for (const BrokerIds* list : {&state.adding, &state.removing}) {
            const auto is_replica = [&](auto id) { return sim::contains(state.replicas, id); };
            if (!std::ranges::all_of(*list, is_replica))
                return reading_.reject(file_.path, line_,
                                       "a broker of this line is not in 'Replicas:'");
        }
        const auto number =
            sim::parse_number<std::int32_t>(described_field(line, "Partition:").value_or(""));
        if (number < 0 || number >= topic_->partitions ||
            !states_.emplace(*number, std::move(state)).second) {
            reading_.reject(file_.path, line_,
                            "expected 'Partition:' with a new number below the PartitionCount");
        }
    }

    // Adds the current topic. It may have no partitions, because --topics-with-overrides omits
    // them.
    void end_topic() {
        if (!topic_) return;
        const auto& assignment = topic_->assignment;
        if (!assignment.empty() && std::ssize(assignment) != topic_->partitions) {
            reading_.reject(file_.path, topic_->line,
                            fmt::format("expected {} partitions of {}, but {} follow",
                                        topic_->partitions, topic_->name, assignment.size()));
        }
        std::vector<PartitionState> states;
        for (auto& [number, state] : std::exchange(states_, {})) states.push_back(std::move(state));
        auto& reported = reading_.deployment.state.partitions;
        if (const auto* earlier = sim::lookup(reported, topic_->name);
            earlier && *earlier != states) {
            reading_
                .ignored_names["The state of these topics is taken from their first description"]
                .insert(topic_->name);
        }
        if (!states.empty()) reported.emplace(topic_->name, std::move(states));
        reading_.deployment.topics.push_back(*std::exchange(topic_, std::nullopt));
    }

    const InputFile& file_;
    Reading& reading_;
    std::optional<Topic> topic_;
    std::map<std::int32_t, PartitionState> states_;  // The partitions of `topic_`.
    std::map<std::string, model::config::Settings> configs_;
    int line_ = 0;
    int lagging_ = 0;
};

bool has_topic_descriptions(const InputFile& file) {
    return std::ranges::any_of(file.lines, [](const std::string& line) {
        return is_line_of_topic(line) && line.find("Partition") != line.npos;
    });
}

void read_topic_descriptions(const std::vector<InputFile>& files, Reading& reading) {
    for (const InputFile& file : files) TopicDescriptions(file, reading).read();
    std::vector<Node>& nodes = reading.deployment.nodes;
    if (!nodes.empty()) return;
    const std::set<std::int32_t> ids = reading.deployment.named_brokers();
    for (const std::int32_t id : ids) nodes.push_back({.id = id});
    if (ids.empty()) return;
    const auto stated = reading.deployment.stated_brokers;
    for (std::int32_t id = 1; std::ssize(nodes) < stated; ++id) {
        if (!ids.contains(id)) nodes.push_back({.id = id});
    }
    reading.deployment.has_known_defaults = false;
    const auto& reported = reading.deployment.state.brokers;
    const bool has_racks = std::ranges::all_of(nodes, [&](const Node& node) {
        return sim::value_or_empty(reported, node.id).rack.has_value();
    });
    reading.guess(Note::Guess::kBrokers,
                  fmt::format("The number of brokers is {}, judging by {}. They have volumes{} and "
                              "Kafka's defaults.",
                              nodes.size(),
                              stated             ? "--brokers"
                              : reported.empty() ? "the replicas"
                                                 : "the inputs",
                              has_racks ? "" : ", no racks,"),
                  files.front().path);
}

}  // namespace

const Reader kTopicDescriptionsReader{Format::kTopicDescriptions,
                                      "the output of kafka-topics --describe",
                                      has_topic_descriptions, read_topic_descriptions};

}  // namespace assize::scenarios::audit
