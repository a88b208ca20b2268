#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "checkers/core/run_config.h"
#include "scenarios/kafka/traffic/contents.h"

namespace assize::scenarios::serve {

/// Finds the offset commits of real clients that have succeeded, for RunConfig::real_commits.
class ObservedCommits {
public:
    /// The parts of an OffsetCommit, TxnOffsetCommit or EndTxn request that its response needs.
    struct Request {
        std::string group = {};
        std::map<std::string, std::int64_t> offsets = {};     // By partition.
        std::pair<std::int64_t, std::int16_t> producer = {};  // Its id and its epoch.
        bool commits = false;
        sim::EventId began{0};  // The last event before the request.
    };

    /// Requires: `setup` and `topics` outlive this object.
    ObservedCommits(checkers::RunConfig& setup, const real::TopicNames& topics)
        : setup_(setup), topics_(topics) {}

    Request on_request(const real::RequestFrame& frame, sim::EventId last) const;
    void on_response(const Request& request, const real::ResponseFrame& frame, sim::EventId last);

private:
    using Commits = decltype(checkers::RunConfig::real_commits);

    checkers::RunConfig& setup_;
    const real::TopicNames& topics_;
    /// The offsets of the open transactions, by Request::producer.
    std::map<std::pair<std::int64_t, std::int16_t>, Commits> pending_;
};

}  // namespace assize::scenarios::serve
