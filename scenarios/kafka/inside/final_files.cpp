#include "scenarios/kafka/inside/final_files.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <set>

#include "checkers/check.h"
#include "checkers/core/witness.h"
#include "model/wire/record_batch.h"
#include "reports/words/sentences.h"
#include "scenarios/kafka/nodes/settings.h"
#include "scenarios/run/workloads/record_events.h"
#include "sim/disk/disk.h"
#include "sim/host.h"
#include "sim/native/os/input_file.h"
#include "sim/running_hash.h"

namespace assize::scenarios::real {

namespace {

using checkers::files::FileFindings;
using checkers::files::PartitionFiles;
using checkers::files::ReplicaFiles;

std::uint64_t content_hash_of(const model::wire::Record& record) {
    sim::RunningHash hash;
    const auto add = [&](const std::optional<model::wire::Bytes>& bytes) {
        hash.add(bytes ? 1U : 0U);
        if (bytes) hash.add(bytes->text());
    };
    hash.add(static_cast<std::uint64_t>(record.timestamp_ms));
    add(record.key);
    add(record.value);
    for (const auto& [key, value] : record.headers) {
        hash.add(key);
        add(value);
    }
    return hash.value();
}

std::optional<std::string> stored_topic_id(std::string_view metadata) {
    constexpr std::string_view kLabel = "topic_id: ";
    const std::size_t label = metadata.find(kLabel);
    if (label == metadata.npos) return std::nullopt;
    metadata.remove_prefix(label + kLabel.size());
    return std::string(metadata.substr(0, metadata.find('\n')));
}

/// Adds the files in one folder of a node's disk, if the folder exists. The simulated disk is used
/// if the real folder still has what a power loss or a wipe has destroyed.
void read_replica_folder(const std::string& folder, Nodes& nodes, const sim::Disk& disk,
                         ReplicaFiles& replica) {
    const bool is_real = nodes.node(replica.broker).has_current_files();
    const std::filesystem::path real = nodes.folder() / in_data_folder(replica.broker, folder);
    std::error_code error;
    if (is_real ? !std::filesystem::exists(real, error) : !disk.exists(folder)) return;
    if (replica.segments) replica.error = "it is in two log directories";
    replica.segments.emplace();
    replica.topic_id.reset();
    std::set<std::filesystem::path> paths;
    if (is_real) paths.insert(std::filesystem::directory_iterator(real, error), {});
    if (!is_real) std::ranges::copy(disk.paths_below(folder), std::inserter(paths, paths.end()));
    if (error) replica.error = error.message();
    for (const std::filesystem::path& path : paths) {
        const std::string name = path.filename().string();
        // The log cleaner may have been stopped while it replaced segments by a ".swap" file.
        if (!name.ends_with(".log") && !name.ends_with(".log.swap") && name != "partition.metadata")
            continue;
        std::string content;
        if (auto text = is_real ? os::read_whole_file(path.string()) : std::string())
            content = *text;
        else
            replica.error = "cannot read " + name;
        if (!is_real) content = model::wire::Bytes(disk.peek(path.string()).value()).text();
        if (name == "partition.metadata")
            replica.topic_id = stored_topic_id(content);
        else
            replica.segments->emplace(name, decode_segment(content));
    }
}

PartitionFiles events_of_partition(const std::string& name, const checkers::RunState& run,
                                   std::vector<checkers::files::LossClaim> lost) {
    PartitionFiles partition{.name = name,
                             .is_compacted = run.may_compact(name),
                             .had_unclean_election = run.losses().unclean_in_view().contains(name),
                             .last_event = run.last_event()};
    partition.lost = std::move(lost);
    const std::uint32_t number = run.ledger().find_partition(name);
    if (number == checkers::state::kNoNumber) return partition;
    if (const auto* read = run.ledger().record_index().final_read(number)) {
        partition.read_from = read->final_from;
        partition.read_end = read->final_end;
    }
    // A replica may delete the segments that are in the remote store. And after a loss, a record of
    // another age can have the offset that had to be kept.
    if (partition.lost.empty() &&
        !run.deletions().ever_had(checkers::topic_of(name), "remote.storage.enable", "true"))
        partition.first_to_keep = run.deletions().first_to_keep(number);
    return partition;
}

ReplicaFiles::Role role_of_broker(const model::metadata::PartitionRegistration* state,
                                  model::BrokerId broker) {
    using enum ReplicaFiles::Role;
    if (!state) return kOther;
    if (state->leader == broker) return kLeader;
    if (model::metadata::contains(state->isr, broker)) return kInSync;
    return model::metadata::contains(state->elr, broker) ? kEligible : kOther;
}

}  // namespace

checkers::files::StoredSegment decode_segment(std::string_view content) {
    checkers::files::StoredSegment segment{.is_empty = content.empty()};
    auto batch = model::wire::BatchRange(std::as_bytes(std::span(content))).begin();
    for (; batch != std::default_sentinel; ++batch) {
        const auto records = batch->records();
        segment.is_torn = !records || !check_crc(*batch);
        if (segment.is_torn) return segment;
        segment.end = std::max(segment.end, batch->next_offset().value());
        const auto epoch = batch->leader_epoch().value_or(model::LeaderEpoch(-1));
        for (const model::wire::Record& record : *records) {
            segment.records.push_back({record.offset.value(), epoch.value(),
                                       std::string(identity(record)), content_hash_of(record)});
        }
    }
    // With log.preallocate, a segment ends with zeros.
    segment.is_torn =
        content.find_first_not_of('\0', content.size() - batch.rest().size()) != content.npos;
    return segment;
}

std::vector<std::string> notes_about(const FileFindings& findings) {
    std::map<std::string, std::int64_t> places;
    for (const FileFindings::Loss& each : findings.losses) places[each.where] += 1;
    std::vector<std::string> parts;
    for (const auto& [where, count] : places) {
        parts.push_back(fmt::format("{} {} {}", reports::count_of(count, "missing record"),
                                    count == 1 ? "is" : "are", where));
    }
    if (findings.agreeing > 0)
        parts.push_back("the in-sync replicas agree in " +
                        reports::count_of(findings.agreeing, "partition"));
    std::vector<std::string> notes = findings.unreadable;
    if (!parts.empty())
        notes.insert(notes.begin(),
                     fmt::format("the segment files show that {}", fmt::join(parts, "; ")));
    return notes;
}

std::vector<std::string> check_replica_files(const Plan& plan, const ClusterUnderTest& cluster,
                                             Nodes& nodes,
                                             const model::metadata::MetadataImage& image,
                                             checkers::CheckerSet& checked,
                                             checkers::OutsideEvidence& outside) {
    auto claims = checkers::files::claims_of_loss(checked.run_state());
    for (const auto& [topic, id] : image.topics.ids_by_name()) {
        for (std::size_t i = 0; i < image.topics.find(id)->partitions.size(); ++i)
            claims.try_emplace(fmt::format("{}-{}", topic, i));
    }
    std::map<std::string, std::vector<std::string>> log_dirs;
    for (const model::NodeConfig& node : plan.cluster.nodes) {
        if (node.is_broker())
            log_dirs[node.name()] = model::config_of(plan.cluster, node)->log_dirs;
    }
    FileFindings findings;
    for (auto& [name, lost] : claims) {
        const auto* topic = image.topics.find(checkers::topic_of(name));
        PartitionFiles partition = events_of_partition(name, checked.run_state(), std::move(lost));
        // The records of real clients do not carry the names by which the files are searched.
        if (plan.real_clients) partition.lost.clear();
        if (!topic && partition.lost.empty()) continue;
        const auto* state =
            topic ? topic->partition(std::stoi(name.substr(name.rfind('-') + 1))) : nullptr;
        if (topic) partition.topic_id = to_string(topic->id);
        for (const model::NodeConfig& node : plan.cluster.nodes) {
            ReplicaFiles replica{node.name(), role_of_broker(state, node.id)};
            // Only a cluster that still leads the partition keeps its ISR up to date.
            replica.is_serving = state && state->leader && node.is_broker() &&
                                 cluster.broker_state(node.name()) == model::BrokerState::kRunning;
            for (const std::string& each : log_dirs[node.name()]) {
                const auto folder = ("/" / std::filesystem::path(each) / name).lexically_normal();
                read_replica_folder(folder.string(), nodes, cluster.host(node.name()).disk(),
                                    replica);
            }
            if (replica.segments || (state && model::metadata::contains(state->replicas, node.id)))
                partition.replicas.push_back(std::move(replica));
        }
        examine(partition, findings);
    }
    report_files(findings, checked, outside);
    return notes_about(findings);
}

}  // namespace assize::scenarios::real
