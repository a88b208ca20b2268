#pragma once

#include <string>

#include "model/controller/kraft/election_state.h"
#include "model/log/log_directory.h"
#include "model/wire/error_code.h"
#include "sim/fiber.h"
#include "sim/result.h"

namespace assize::model::kraft {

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

    /// Replaces the stored state and emits a fact. Durable when it returns.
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
