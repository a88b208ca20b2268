#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

#include "model/config/value.h"
#include "scenarios/audit/cluster/changes.h"
#include "scenarios/audit/read/places.h"
#include "scenarios/audit/read/read_files.h"

namespace assize::scenarios::audit {

namespace {

using model::config::Scope;

bool is_own_key(const Change& change) {
    return change.key == Change::kReplicationFactor || change.key == Change::kVolumes ||
           change.key == Change::kBrokers || change.key == Change::kVoters ||
           change.key == Change::kRacks || change.key == Change::kRelease;
}

/// Converts a change of a topic setting into a change of the corresponding broker default.
Change as_default(Change change) {
    if (change.key == Change::kReplicationFactor) change.key = "default.replication.factor";
    if (const auto* definition = model::config::find_key(Scope::kTopic, change.key)) {
        const auto keys = parts_of(definition->broker_keys, ' ');
        if (!keys.empty()) change.key = keys[0];
    }
    change.scope = Scope::kBroker;
    return change;
}

/// Returns a manual instruction for changing a setting that is not in any file.
std::string instruction_for(const Change& change, const Deployment& deployment,
                            std::span<const std::string> topics) {
    const auto& [scope, key, present, proposed, all_topics] = change;
    const std::string names = fmt::format("{}", fmt::join(topics, " "));
    if (key == Change::kRacks) {
        return scope == Scope::kTopic
                   ? fmt::format(
                         "Spread the replicas over {} racks with "
                         "kafka-reassign-partitions.sh, for: {}",
                         proposed, names)
                   : fmt::format("Spread the nodes over {} racks, and set broker.rack", proposed);
    }
    if (key == Change::kRelease) {
        return fmt::format(
            "{} Kafka {} or later with the metadata version of that release. Then set "
            "eligible.leader.replicas.version=1 with kafka-features.sh",
            deployment.zookeepers > 0 ? "Migrate to KRaft, and run" : "Run", proposed);
    }
    if (key == Change::kVolumes) return "Give each node a volume that outlasts its container";
    if ((key == Change::kBrokers || key == Change::kVoters) &&
        deployment.has_only_combined_nodes()) {
        return fmt::format("Run {} nodes as broker and controller, not {}", proposed, present);
    }
    if (key == Change::kBrokers) return fmt::format("Run {} brokers, not {}", proposed, present);
    if (key == Change::kVoters) {
        return fmt::format("Run {} {}, not {}", proposed,
                           deployment.zookeepers > 0 ? "ZooKeeper servers" : "controllers",
                           present);
    }
    if (key == Change::kReplicationFactor) {
        return fmt::format(
            "Assign {} replicas with kafka-reassign-partitions.sh to each "
            "partition of: {}",
            proposed, names);
    }
    if (scope != Scope::kTopic) {
        return fmt::format("Set {}={} in each {}", key, proposed,
                           scope == Scope::kBroker     ? "broker and controller"
                           : scope == Scope::kProducer ? "producer"
                                                       : "consumer");
    }
    const std::string command = fmt::format(
        "kafka-configs.sh --bootstrap-server \"$SERVERS\" --alter --add-config {}={} "
        "--entity-type topics --entity-name",
        key, proposed);
    return topics.size() == 1 ? command + " " + names
                              : fmt::format("for t in {}; do {} \"$t\"; done", names, command);
}

/// Fills in the placeholders of an edit template, such as {key} and {KEY} (see Place). Leaves the
/// placeholder {value} unchanged.
std::string with_key(std::string_view text, const Change& change, std::span<const Change> all) {
    std::string result;
    for (std::size_t end; (end = text.find('}')) != text.npos; text.remove_prefix(end + 1)) {
        const std::size_t begin = std::min(text.rfind('{', end), end);
        const std::string_view name = text.substr(begin + 1, end - begin - 1);
        std::string filled(text.substr(begin, end - begin + 1));
        if (name == "key" || name == "KEY") filled = change.key;
        for (char& c : filled) {
            if (name == "KEY") c = c == '.' ? '_' : c >= 'a' && c <= 'z' ? char(c - 'a' + 'A') : c;
        }
        if (const std::size_t equals = name.find('='); begin < end && equals != name.npos) {
            filled = name.substr(equals + 1);
            for (const Change& each : all) {
                if (each.key != Change::kReplicationFactor) continue;
                if (std::ranges::count(each.topics, name.substr(0, equals))) filled = each.proposed;
            }
        }
        result.append(text.substr(0, begin)).append(filled);
    }
    return result.append(text);
}

/// EditKey identifies an edit whose value is not filled in yet. edits_of() returns the edits in the
/// sort order of their keys.
///
/// PendingEdits maps each such edit to the value to fill in, and to the hash of the lines that the
/// edit replaces (Place::replaced).
using EditKey = std::tuple<bool, std::string, int, Edit::Kind, int, std::string>;
using PendingEdits = std::map<EditKey, std::pair<std::string, std::optional<std::size_t>>>;

void add_pending(const Place& place, const Change& change, std::span<const Change> all,
                 PendingEdits& pending) {
    const Edit& edit = place.edit;
    auto& [value, replaced] = pending[{edit.kind == Edit::Kind::kManual, edit.path, edit.line,
                                       edit.kind, edit.lines, with_key(edit.text, change, all)}];
    replaced = place.replaced;
    if (change.key != Change::kBrokers && change.key != Change::kVoters) {
        value = change.proposed;
        return;
    }
    // If the nodes are both brokers and controllers, the broker count and the voter count edit the
    // same number in the file. Keep the larger of the two counts.
    const auto number = [](const std::string& text) {
        return model::config::read_number(text).value_or(0);
    };
    value =
        std::to_string(std::max(number(value), number(change.proposed) - place.counted_elsewhere));
}

void add_change(const Change& change, std::span<const Change> all, const Deployment& deployment,
                PendingEdits& pending) {
    const auto instruct = [&](const char* text) {
        add_pending(manual_place(text), change, all, pending);
    };
    bool is_placed = false;
    for (Orchestration each : deployment.orchestrations) {
        const auto old = change_containers(each, change);
        if (old) add_pending(old->place, change, all, pending);
        is_placed |= old.has_value();
    }
    if (change.key == Change::kStartupProbe && deployment.has_only_combined_nodes()) {
        instruct(
            "The controllers must find each other before their pods are ready. Use "
            "podManagementPolicy: Parallel, and publishNotReadyAddresses: true in the Service");
    }
    if (is_placed) return;
    std::set<std::string> left(change.topics.begin(), change.topics.end());
    for (const Section& section : deployment.sections) {
        if (section.scope != change.scope) continue;
        if (change.scope == Scope::kTopic && !left.contains(section.topic)) continue;
        const auto [first, last] = section.places.equal_range(change.key);
        if (first == last && (is_own_key(change) || !section.for_other_keys)) continue;
        if (first == last) add_pending(*section.for_other_keys, change, all, pending);
        for (auto each = first; each != last; ++each)
            add_pending(each->second, change, all, pending);
        left.erase(section.topic);
        is_placed = true;
    }
    if (!is_placed || !left.empty()) {
        const std::vector<std::string> topics(left.begin(), left.end());
        add_pending(manual_place(instruction_for(change, deployment, topics)), change, all,
                    pending);
    }
    // For an existing cluster, editing the files is not enough, so add manual instructions.
    if (is_placed && change.key.ends_with(Change::kReplicationFactor)) {
        instruct(
            "Topics that exist keep their replicas. Add more with kafka-reassign-partitions.sh");
    }
    if (change.key == Change::kVolumes) {
        instruct(
            "The present data is not moved. Copy it to the new volume while its node is stopped");
    }
    // When eligible leader replicas are enabled, the controller stores min.insync.replicas in the
    // metadata, so editing the files is not enough. Source: KIP-966.
    if (change.scope == Scope::kBroker && change.key == "min.insync.replicas" &&
        deployment.has_eligible_leaders()) {
        instruct(
            "# With eligible leader replicas, a value in the metadata overrides the files:\n"
            "kafka-configs.sh --bootstrap-server \"$SERVERS\" --entity-type brokers "
            "--entity-default \\\n"
            "  --alter --add-config {key}={value}");
    }
}

}  // namespace

std::vector<Edit> edits_of(std::span<const Change> changes, const Deployment& deployment) {
    PendingEdits pending;
    for (const Change& change : changes) {
        const bool is_default = change.scope == Scope::kTopic && change.topics.empty();
        add_change(is_default ? as_default(change) : change, changes, deployment, pending);
    }
    std::vector<Edit> edits;
    std::string previous;
    for (const auto& [key, filling] : pending) {
        const auto& [value, replaced] = filling;
        auto [is_manual, path, line, kind, lines, text] = key;
        if (const auto at = text.find("{value}"); at != text.npos) text.replace(at, 7, value);
        if (replaced == fingerprint_of(text)) continue;
        if (is_manual || edits.empty() ||
            edits.back() != Edit{kind, edits.back().text, path, line, lines}) {
            edits.push_back({kind, text, path, line, lines});
        } else {
            // If two edits insert at the same place, write their common parent keys only once.
            const auto same = std::ranges::mismatch(text, previous).in1 - text.begin();
            const std::size_t shared = text.rfind('\n', static_cast<std::size_t>(same));
            if (text != previous) {
                edits.back().text += shared == text.npos ? "\n" + text : text.substr(shared);
            }
        }
        previous = text;
    }
    return edits;
}

}  // namespace assize::scenarios::audit
