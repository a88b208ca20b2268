#include "scenarios/audit/operation/operation.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <map>
#include <set>

#include "reports/json/json_text.h"
#include "scenarios/audit/read/json_input.h"
#include "scenarios/audit/read/reader.h"
#include "scenarios/plan/format/units.h"
#include "scenarios/plan/suggest.h"
#include "sim/containers.h"
#include "sim/native/os/input_file.h"
#include "sim/numbers.h"

namespace assize::scenarios::audit {

namespace {

constexpr std::size_t kMaxErrorsOfMoves = 10;

BrokerIds ids_of_nodes(const ClusterState& state, const auto& is_wanted) {
    BrokerIds ids;
    for (const auto& [id, node] : state.nodes) {
        if (is_wanted(node)) ids.push_back(id);
    }
    return ids;
}

BrokerIds ids_of_brokers(const ClusterState& state) {
    return ids_of_nodes(state, [](const ClusterState::Node& node) { return node.is_broker; });
}

/// Reads the JSON of kafka-reassign-partitions, and rejects what that tool rejects.
/// Source: ReassignPartitionsCommand.parseExecuteAssignmentArgs.
class MovesReader {
public:
    MovesReader(ClusterState& state, std::optional<std::int32_t> stated_brokers)
        : state_(state),
          unnamed_brokers_(stated_brokers.value_or(0) - std::ssize(ids_of_brokers(state))),
          is_listed_(state.partitions.size()) {}

    sim::Result<std::vector<Operation::Move>, std::vector<FileError>> read(
        const std::string& path) && {
        const auto text = os::read_text_file(path);
        if (!text) return sim::Failure(std::vector<FileError>{{.message = text.error()}});
        JsonInput json(*text, path, 1);
        const auto reject = [&](const char* mark, const std::string& why) {
            if (errors_.size() < kMaxErrorsOfMoves && said_.insert(why).second)
                errors_.push_back(json.error_at(mark, why));
        };
        const auto visit = [&](JsonInput::Object root) {
            for (auto member : root) {
                const std::string_view key = member.unescaped_key();
                if (key == "version" && static_cast<std::int64_t>(member.value()) != 1)
                    reject(json.mark(), "expected the version 1");
                if (key != "partitions") continue;
                for (const JsonInput::Object entry : member.value()) {
                    const char* mark = json.mark();
                    if (const auto added = add_move(entry); !added) reject(mark, added.error());
                }
            }
        };
        const auto done = json.read(
            text->contains("Proposed partition")
                ? "only the JSON below 'Proposed partition reassignment configuration'"
                : R"({"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1,2]}]})",
            visit);
        if (!done) errors_.push_back(done.error());
        if (errors_.empty() && moves_.empty())
            errors_.push_back({path, 1, 1, "expected at least one entry in \"partitions\""});
        if (!errors_.empty()) return sim::Failure(std::move(errors_));
        return std::move(moves_);
    }

private:
    sim::Result<void, std::string> add_move(JsonInput::Object entry) {
        const std::string_view topic = entry["topic"];
        const std::int64_t number = entry["partition"];
        const auto partition = state_.find_partition(topic, number);
        if (!partition) return sim::Failure(why_no_partition(topic, number));
        const auto invalid = [&](std::string_view why) {
            return sim::Failure(fmt::format("{}-{} {}", topic, number, why));
        };
        Operation::Move move{*partition, {}};
        for (const std::int64_t id : entry["replicas"]) {
            if (const auto known = check_broker(id); !known) {
                // Only the first partition with this broker is reported.
                const std::string text = fmt::format("{}-{}: {}", topic, number, known.error());
                return sim::Failure(wrong_brokers_.try_emplace(id, text).first->second);
            }
            if (sim::contains(move.replicas, id)) return invalid("has a broker twice");
            move.replicas.push_back(static_cast<std::int32_t>(id));
        }
        if (move.replicas.empty()) return invalid("has no replicas");
        if (auto directories = entry["log_dirs"]; directories.error() != simdjson::NO_SUCH_FIELD) {
            for (const std::string_view each : directories) move.log_dirs.emplace_back(each);
            if (move.log_dirs.size() != move.replicas.size())
                return invalid("must have as many log_dirs as replicas");
            if (std::ranges::count(move.log_dirs, "any") == std::ssize(move.log_dirs))
                move.log_dirs = {};
        }
        if (is_listed_[*partition]) return invalid("is listed twice");
        is_listed_[*partition] = true;
        moves_.push_back(std::move(move));
        return {};
    }

    std::string why_no_partition(std::string_view topic, std::int64_t number) const {
        if (const auto first = state_.find_partition(topic, 0)) {
            return fmt::format("there is no partition {}-{}; the topic has the partitions 0 to {}",
                               topic, number,
                               state_.topics[state_.partitions[*first].topic].partitions - 1);
        }
        std::string text = fmt::format("no input describes the topic '{}'", topic);
        if (errors_.size() == kMaxErrorsOfMoves) return text;
        // A suggestion compares all names, so it is made only once for each topic.
        const auto said = said_.lower_bound(text);
        if (said != said_.end() && said->starts_with(text)) return *said;
        return text + did_you_mean(topic, sim::collect<std::string>(state_.topics,
                                                                    &ClusterState::Topic::name));
    }

    sim::Result<void, std::string> check_broker(std::int64_t number) {
        const auto id = static_cast<std::int32_t>(number);
        const ClusterState::Node* node = id == number ? sim::lookup(state_.nodes, id) : nullptr;
        if (node && node->is_broker) return {};
        if (!node && id == number && id >= 0 && unnamed_brokers_-- > 0) {
            const bool has_no_racks = state_.nodes.begin()->second.rack == "";
            state_.nodes[id].rack = has_no_racks ? std::optional<std::string>("") : std::nullopt;
            state_.assumed.push_back(
                fmt::format("Broker {} is one of --brokers, and counts as running.", id));
            return {};
        }
        if (node) return sim::Failure(fmt::format("node {} is only a controller", id));
        return sim::Failure(fmt::format(
            "there is no broker {0}; if it is new or down, name it with --racks {0}:RACK", number));
    }

    ClusterState& state_;
    std::int64_t unnamed_brokers_;
    std::vector<bool> is_listed_;
    std::vector<Operation::Move> moves_;
    std::vector<FileError> errors_;
    std::set<std::string> said_;
    std::map<std::int64_t, std::string> wrong_brokers_;
};

sim::Result<BrokerIds, std::string> nodes_in_rack(const std::string& rack,
                                                  const ClusterState& state) {
    const BrokerIds unknown = ids_of_nodes(
        state, [](const ClusterState::Node& node) { return node.is_broker && !node.rack; });
    if (!unknown.empty()) {
        return sim::Failure(fmt::format(
            "the rack of broker {} is unknown; give all racks with --racks", unknown[0]));
    }
    BrokerIds ids =
        ids_of_nodes(state, [&](const ClusterState::Node& node) { return node.rack == rack; });
    if (!ids.empty() && !rack.empty()) return ids;
    std::set<std::string> racks;
    for (const auto& [id, node] : state.nodes) racks.insert(node.rack.value_or(""));
    racks.erase("");
    if (racks.empty()) return sim::Failure<std::string>("the brokers have no racks");
    return sim::Failure(
        fmt::format("there is no rack '{}'; the racks are {}", rack, fmt::join(racks, ", ")));
}

sim::Result<BrokerIds, std::string> nodes_in_option(const std::string& text,
                                                    const ClusterState& state) {
    if (text.starts_with("rack:")) return nodes_in_rack(text.substr(5), state);
    std::set<std::int32_t> ids;
    for (const std::string& part : parts_of(text, ',')) {
        const auto id = sim::parse_number<std::int32_t>(part);
        if (!id) ids.clear();
        if (!id) break;
        if (!state.nodes.contains(*id)) {
            return sim::Failure(fmt::format("there is no node {}; the brokers are {}", *id,
                                            fmt::join(ids_of_brokers(state), ", ")));
        }
        ids.insert(*id);
    }
    if (ids.empty()) return sim::Failure<std::string>("expected ids such as 3,4, or rack:NAME");
    return BrokerIds(ids.begin(), ids.end());
}

sim::Result<void, std::string> add_restart(const std::string& text, const ClusterState& state,
                                           Operation& operation) {
    if (text == "all") {
        for (const std::int32_t id : without(ids_of_brokers(state), operation.removed))
            operation.restarts.push_back({id});
        return {};
    }
    const BrokerIds named = TRY(nodes_in_option(text, state));
    const BrokerIds kept = without(named, operation.removed);
    if (kept.empty() || (kept != named && !text.starts_with("rack:")))
        return sim::Failure<std::string>("a node cannot restart after --remove has removed it");
    operation.restarts.push_back(kept);
    return {};
}

}  // namespace

sim::Result<ReportedState, std::string> parse_racks(std::string_view text) {
    ReportedState state;
    for (const std::string& part : parts_of(text, ',')) {
        const std::size_t colon = part.find(':');
        const auto id = sim::parse_number<std::int32_t>(std::string_view(part).substr(0, colon));
        if (colon == part.npos || id < 0)
            return sim::Failure(fmt::format("expected ID:RACK, such as 1:a, found '{}'", part));
        if (!state.brokers.emplace(*id, ReportedState::Broker{part.substr(colon + 1)}).second)
            return sim::Failure(fmt::format("broker {} is listed twice", *id));
    }
    return state;
}

std::optional<std::int64_t> parse_throttle(std::string_view text) {
    if (text.ends_with("/s")) text.remove_suffix(2);
    const auto bytes = format::read_bytes(text);
    return bytes > 0 ? bytes : std::nullopt;
}

sim::Result<Operation, std::vector<FileError>> read_operation(
    const OperationOptions& options, std::optional<std::int32_t> stated_brokers,
    ClusterState& state) {
    const auto wrong = [](const std::string& option, const std::string& why) {
        return sim::Failure(std::vector<FileError>{{.path = option, .message = why}});
    };
    if (options.has_steps() && state.partitions.empty()) {
        return wrong(options.reassign,
                     "an operation needs the state of the partitions; pass the output of "
                     "kafka-topics --describe, or use --bootstrap-server");
    }
    Operation operation{.throttle = parse_throttle(options.throttle)};
    if (!options.reassign.empty())
        operation.moves = TRY(MovesReader(state, stated_brokers).read(options.reassign));
    if (!options.remove.empty()) {
        const auto ids = nodes_in_option(options.remove, state);
        if (!ids) return wrong("--remove " + options.remove, ids.error());
        operation.removed = *ids;
    }
    for (const std::string& each : options.restarts) {
        if (const auto added = add_restart(each, state, operation); !added)
            return wrong("--restart " + each, added.error());
    }
    const BrokerIds unplaced = ids_of_nodes(state, [](const auto& node) { return !node.rack; });
    const auto is_rack = [](const std::string& each) { return each.starts_with("rack:"); };
    if (!unplaced.empty() && std::ranges::any_of(options.restarts, is_rack)) {
        state.assumed.push_back(fmt::format(
            "A controller does not restart with a rack unless --racks puts it there: {}.",
            fmt::join(unplaced, ", ")));
    }
    return operation;
}

std::string reassignment_json(const std::vector<Operation::Move>& moves,
                              const ClusterState& state) {
    std::string text = R"({"version":1,"partitions":[)";
    for (const Operation::Move& move : moves) {
        const ClusterState::Topic& topic = state.topics[state.partitions[move.partition].topic];
        nlohmann::ordered_json entry{{"topic", topic.name},
                                     {"partition", move.partition - topic.first_partition},
                                     {"replicas", move.replicas}};
        if (!move.log_dirs.empty()) entry["log_dirs"] = move.log_dirs;
        text += (&move == &moves.front() ? "\n  " : ",\n  ") + reports::json_text(entry);
    }
    return text + "\n]}\n";
}

}  // namespace assize::scenarios::audit
