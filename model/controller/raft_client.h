#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "model/controller/kraft/raft_node.h"
#include "model/metadata/image.h"
#include "model/types.h"
#include "model/wire/bytes.h"
#include "model/wire/error_code.h"
#include "sim/fiber.h"
#include "sim/result.h"

namespace assize::model::controller {

/// Writes the decisions of a controller to the metadata log. Committed records are delivered to its
/// kraft::RaftListener.
class RaftClient {
public:
    virtual ~RaftClient() = default;
    /// See kraft::RaftNode::append(). While a controller leads, each append begins where the last
    /// one ended, the first one after the leader-change record.
    virtual sim::Result<kraft::AppendedAt, kraft::RaftAppendError> append(
        LeaderEpoch epoch, std::vector<wire::Bytes> records, kraft::Atomicity atomicity) = 0;
    virtual void resign(LeaderEpoch epoch) = 0;
    /// See kraft::RaftNode::create_snapshot().
    virtual sim::Result<bool, wire::ErrorCode> create_snapshot(
        sim::Fiber& fiber, LogPosition last_contained, std::int64_t timestamp_ms,
        const std::vector<wire::Bytes>& records) = 0;
};

/// Client of the metadata log on the same node.
class LocalRaftClient final : public RaftClient {
public:
    explicit LocalRaftClient(kraft::RaftNode& node) : node_(node) {}

    sim::Result<kraft::AppendedAt, kraft::RaftAppendError> append(
        LeaderEpoch epoch, std::vector<wire::Bytes> records, kraft::Atomicity atomicity) override {
        return node_.append(epoch, std::move(records), atomicity);
    }
    void resign(LeaderEpoch epoch) override { node_.resign(epoch); }
    sim::Result<bool, wire::ErrorCode> create_snapshot(
        sim::Fiber& fiber, LogPosition last_contained, std::int64_t timestamp_ms,
        const std::vector<wire::Bytes>& records) override {
        return node_.create_snapshot(fiber, last_contained.offset, last_contained.epoch,
                                     timestamp_ms, records);
    }

private:
    kraft::RaftNode& node_;
};

}  // namespace assize::model::controller
