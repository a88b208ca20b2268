// Reads the outputs of Kafka's tools that list brokers and voters. Source: ClusterTool,
// BrokerApiVersionsCommand and MetadataQuorumCommand in Kafka 3.3 to 4.x.

#include <fmt/format.h>
#include <re2/re2.h>

#include <algorithm>
#include <ranges>

#include "scenarios/audit/read/reader.h"
#include "sim/containers.h"

namespace assize::scenarios::audit {

namespace {

/// Returns the index of the first line that matches, or std::nullopt if none of the first few does.
std::optional<std::size_t> find_heading(const InputFile& file, const RE2& pattern) {
    for (std::size_t i = 0; i < std::min(file.lines.size(), kLinesOfHeading); ++i) {
        if (RE2::PartialMatch(file.lines[i], pattern)) return i;
    }
    return std::nullopt;
}

/// Calls `read` with each line below a heading that starts with a number, and with its number.
void for_each_table_row(const InputFile& file, std::size_t heading, const auto& read) {
    static const RE2 kRow(R"(^\s*\d)");
    for (std::size_t i = heading + 1; i < file.lines.size(); ++i) {
        if (RE2::PartialMatch(file.lines[i], kRow)) read(file.lines[i], static_cast<int>(i + 1));
    }
}

// --- Brokers.

constexpr const char* kEndpointsHeading = R"(^\s*ID\s+HOST\s+PORT\s+RACK\b)";
constexpr const char* kApiVersionsHeading = R"(\(id: (\d+) rack: (.*?)(?: isFenced: \w+)?\) -> )";

bool has_broker_list(const InputFile& file) {
    return find_heading(file, kEndpointsHeading) || find_heading(file, kApiVersionsHeading);
}

void read_broker_lists(const std::vector<InputFile>& files, Reading& reading) {
    static const RE2 kApiVersions(kApiVersionsHeading);
    static const RE2 kEndpoint(R"(\s*(\d+)\s+\S+\s+\d+\s+(.*?)\s+(un)?fenced\s+broker\s*)");
    ReportedState& state = reading.deployment.state;
    state.lists_all_running_brokers = true;
    for (const InputFile& file : files) {
        std::int32_t id = 0;
        std::string rack, unfenced;
        const auto add = [&](bool is_running, int line) {
            reading.report_rack(id, rack == "null" ? "" : rack, file.path, line);
            state.brokers[id].is_running = is_running;
        };
        for (int line = 1; const std::string& text : file.lines) {
            if (RE2::PartialMatch(text, kApiVersions, &id, &rack)) add(true, line);
            ++line;
        }
        const auto heading = find_heading(file, kEndpointsHeading);
        if (!heading) continue;
        for_each_table_row(file, *heading, [&](const std::string& text, int line) {
            if (RE2::FullMatch(text, kEndpoint, &id, &rack, &unfenced)) {
                add(!unfenced.empty(), line);
                return;
            }
            reading.reject(file.path, line,
                           "expected the id, the host, the port, the rack and the state of a "
                           "broker, and the endpoint type 'broker'");
        });
    }
}

// --- Voters.

constexpr const char* kReplicationHeading = R"(^\s*NodeId\s.*\sLastCaughtUpTimestamp\s+Status)";
constexpr const char* kStatusHeading = R"(^\s*CurrentVoters:)";

bool has_quorum(const InputFile& file) {
    return find_heading(file, kReplicationHeading) || find_heading(file, kStatusHeading);
}

void read_quorum_replication(const InputFile& file, std::size_t heading, Reading& reading) {
    static const RE2 kReplica(R"(\s*(\d+)\s.*\s(-?\d+)( ms ago)?\s+(Leader|Follower|Observer)\s*)");
    ReportedState& state = reading.deployment.state;
    std::optional<std::int64_t> now;  // The leader comes first, and has always caught up.
    for_each_table_row(file, heading, [&](const std::string& text, int line) {
        std::int32_t id = 0;
        std::int64_t time = 0;
        std::string ago, role;
        if (!RE2::FullMatch(text, kReplica, &id, &time, &ago, &role) || time < -1 ||
            (role == "Leader") == now.has_value()) {
            reading.reject(file.path, line,
                           "expected the leader, and then followers and observers, each "
                           "with its LastCaughtUpTimestamp and its Status");
            return;
        }
        const std::int64_t caught_up = ago.empty() ? time : -time;
        if (!now) state.active_controller = id;
        if (!now) now = caught_up;
        if (role == "Observer") {
            state.observers.insert(id);
            return;
        }
        state.voters[id] =
            role == "Leader" || (time >= 0 && caught_up >= *now - kLongestLagOfVoterMs);
    });
    if (!now) reading.reject(file.path, static_cast<int>(heading + 1), "the table has no leader");
}

/// This output shows only the largest lag, so it does not say which voters are behind.
void read_quorum_status(const InputFile& file, std::size_t heading, Reading& reading) {
    const auto number = [&](const char* label) -> std::optional<std::int32_t> {
        const RE2 pattern(fmt::format(R"(^\s*{}:\s*(\d+))", label));
        std::int32_t value = 0;
        const auto line = find_heading(file, pattern);
        if (line && RE2::PartialMatch(file.lines[*line], pattern, &value)) return value;
        return std::nullopt;
    };
    ReportedState& state = reading.deployment.state;
    state.active_controller = number("LeaderId");
    const bool are_in_sync =
        number("MaxFollowerLagTimeMs").value_or(INT32_MAX) <= kLongestLagOfVoterMs;
    const std::string& list = file.lines[heading];
    const RE2 voter(list.contains('{') ? R"("id":\s*(\d+))" : R"((\d+))");
    re2::StringPiece rest(list);
    for (std::int32_t id = 0; RE2::FindAndConsume(&rest, voter, &id);) {
        std::optional<bool>& is_in_sync = state.voters[id];
        if (are_in_sync || id == state.active_controller) is_in_sync = is_in_sync.value_or(true);
    }
    if (!RE2::PartialMatch(list, R"(\d.*\]\s*$)"))
        reading.reject(file.path, static_cast<int>(heading + 1), "expected a list of voters");
}

void read_quorums(const std::vector<InputFile>& files, Reading& reading) {
    reading.deployment.state.voters.clear();  // The voters may have changed since the first start.
    for (const InputFile& file : files) {
        if (const auto line = find_heading(file, kReplicationHeading))
            read_quorum_replication(file, *line, reading);
        if (const auto line = find_heading(file, kStatusHeading))
            read_quorum_status(file, *line, reading);
    }
}

}  // namespace

const Reader kBrokerListReader{
    Format::kBrokerList, "the output of kafka-cluster list-endpoints or kafka-broker-api-versions",
    has_broker_list, read_broker_lists};
const Reader kQuorumReader{Format::kQuorum, "the output of kafka-metadata-quorum describe",
                           has_quorum, read_quorums};

}  // namespace assize::scenarios::audit
