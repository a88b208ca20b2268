#pragma once

#include <optional>
#include <string>

#include "model/controller/kraft/voter_set.h"
#include "model/log/log_directory.h"
#include "model/types.h"
#include "model/wire/error_code.h"
#include "sim/fiber.h"
#include "sim/result.h"

namespace assize::model::kraft {

/// Durable state of a quorum node: its epoch, and its vote and the leader in that epoch.
/// The text form is Kafka's `quorum-state` file, version 1.
struct ElectionState {
    LeaderEpoch epoch{0};
    std::optional<BrokerId> leader = std::nullopt;
    std::optional<ReplicaKey> voted = std::nullopt;

    bool operator==(const ElectionState&) const = default;
};

/// {"leaderId":1,"leaderEpoch":3,"votedId":-1,"votedDirectoryId":"AAAA...","data_version":1}
std::string to_json(const ElectionState& state);
/// Returns none if the text is invalid.
std::optional<ElectionState> from_json(const std::string& text);

/// The `quorum-state` file in the directory of the metadata log.
class QuorumStateFile {
public:
    /// Reads the file. A missing file means that the node never took part. An invalid file takes
    /// the directory offline: with a guessed state, the node could vote twice. The state is durable
    /// when it returns. Departs: Kafka writes the file again (QuorumState.initialize).
    static sim::Result<QuorumStateFile, wire::ErrorCode> open(sim::Fiber& fiber,
                                                              log::LogDirectory& directory,
                                                              const std::string& folder);

    const ElectionState& stored() const { return stored_; }

    /// Replaces the stored state and emits an event. Durable when it returns.
    /// Fails: the error of the directory.
    sim::Result<void, wire::ErrorCode> store(sim::Fiber& fiber, const ElectionState& state);

private:
    QuorumStateFile(log::LogDirectory& directory, std::string path)
        : directory_(&directory), path_(std::move(path)) {}

    log::LogDirectory* directory_;
    std::string path_;
    ElectionState stored_;
};

}  // namespace assize::model::kraft
