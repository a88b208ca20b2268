#include "model/controller/kraft/quorum_state_file.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <cstdint>
#include <limits>

#include "model/controller/kraft/subjects.h"
#include "model/events/kraft.h"
#include "model/log/disk_files.h"

namespace assize::model::kraft {

namespace {

using Json = nlohmann::json;

std::optional<std::int32_t> int32_at(const Json& json, const char* key) {
    const auto found = json.find(key);
    if (found == json.end() || !found->is_number_integer()) return std::nullopt;
    const auto value = found->get<std::int64_t>();
    if (value < -1 || value > std::numeric_limits<std::int32_t>::max()) return std::nullopt;
    return static_cast<std::int32_t>(value);
}

std::optional<BrokerId> id_of(std::int32_t value) {
    return value < 0 ? std::nullopt : std::optional(BrokerId(value));
}

}  // namespace

std::string to_json(const ElectionState& state) {
    const auto id_or_none = [](const auto& id) { return id ? id->value() : -1; };
    const std::optional<BrokerId> voted =
        state.voted ? std::optional(state.voted->id) : std::nullopt;
    const Uuid directory = state.voted ? state.voted->directory_id.value_or(Uuid()) : Uuid();
    return fmt::format(R"({{"leaderId":{},"leaderEpoch":{},"votedId":{},)"
                       R"("votedDirectoryId":"{}","data_version":1}})",
                       id_or_none(state.leader), state.epoch.value(), id_or_none(voted),
                       to_string(directory));
}

std::optional<ElectionState> from_json(const std::string& text) {
    const Json json = Json::parse(text, nullptr, /*allow_exceptions=*/false);
    if (!json.is_object()) return std::nullopt;
    const auto leader = int32_at(json, "leaderId");
    const auto epoch = int32_at(json, "leaderEpoch");
    const auto voted = int32_at(json, "votedId");
    const auto version = int32_at(json, "data_version");
    const auto directory = json.find("votedDirectoryId");
    if (!leader || !epoch || *epoch < 0 || !voted || version != 1) return std::nullopt;
    if (directory == json.end() || !directory->is_string()) return std::nullopt;
    const auto uuid = uuid_from_string(directory->get<std::string>());
    if (!uuid) return std::nullopt;

    ElectionState state{.epoch = LeaderEpoch(*epoch), .leader = id_of(*leader)};
    if (const auto id = id_of(*voted)) {
        state.voted = ReplicaKey{.id = *id};
        if (!uuid->is_zero()) state.voted->directory_id = *uuid;
    }
    return state;
}

sim::Result<QuorumStateFile, wire::ErrorCode> QuorumStateFile::open(sim::Fiber& fiber,
                                                                    log::LogDirectory& directory,
                                                                    const std::string& folder) {
    QuorumStateFile file(directory, folder + "/quorum-state");
    const auto text = log::read_text(fiber, directory.disk(), file.path_);
    if (!text) {
        if (text.error() == sim::DiskError::kNotFound) return file;
        return sim::Failure(directory.fail(text.error(), "read " + file.path_));
    }
    const auto state = from_json(*text);
    if (!state) return sim::Failure(directory.fail(sim::DiskError::kIo, "parse " + file.path_));
    // The last process may have crashed between the rename and this sync.
    TRY(directory.checked(directory.disk().sync_directory(fiber, folder), "sync " + folder));
    file.stored_ = *state;
    return file;
}

sim::Result<void, wire::ErrorCode> QuorumStateFile::store(sim::Fiber& fiber,
                                                          const ElectionState& state) {
    TRY(directory_->checked(log::replace_file(fiber, directory_->disk(), path_, to_json(state),
                                              log::Durability::kSynced),
                            "write " + path_));
    stored_ = state;
    const auto& voted = state.voted;
    directory_->incarnation().emit(
        KraftElectionStored{
            .node = directory_->broker().value(),
            .epoch = state.epoch.value(),
            .leader = number_of(state.leader),
            .voted = number_of(voted ? std::optional(voted->id) : std::nullopt),
            .voted_directory =
                voted && voted->directory_id ? to_string(*voted->directory_id) : std::string(),
        },
        {.changed = sim::Changed::kYes,
         .subjects = {epoch_subject(directory_->incarnation(), state.epoch)}});
    return {};
}

}  // namespace assize::model::kraft
