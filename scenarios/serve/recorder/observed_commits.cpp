#include "scenarios/serve/recorder/observed_commits.h"

#include "model/wire/messages/end_txn.h"
#include "model/wire/messages/offset_commit.h"
#include "model/wire/messages/txn_offset_commit.h"
#include "sim/containers.h"

namespace assize::scenarios::serve {

namespace {

/// Calls `visit` with the name and the entry of each partition in a message that commits offsets.
void for_each_commit(const auto& message, const real::TopicNames& topics, auto visit) {
    for (const auto& topic : message.topics) {
        const std::string name = topics.of(topic.name, topic.topic_id);
        for (const auto& each : topic.partitions)
            visit(name + "-" + std::to_string(each.partition_index), each);
    }
}

}  // namespace

ObservedCommits::Request ObservedCommits::on_request(const real::RequestFrame& frame,
                                                     sim::EventId last) const {
    Request noted{.began = last};
    frame.visit<model::wire::OffsetCommitRequest, model::wire::TxnOffsetCommitRequest>(
        [&](const auto& request) {
            noted.group = request.group_id;
            if constexpr (requires { request.producer_id; })
                noted.producer = {request.producer_id, request.producer_epoch};
            for_each_commit(request, topics_, [&](const std::string& partition, const auto& each) {
                noted.offsets[partition] = each.committed_offset;
            });
        });
    if (const auto end = frame.as<model::wire::EndTxnRequest>()) {
        noted.producer = {end->producer_id, end->producer_epoch};
        noted.commits = end->committed;
    }
    return noted;
}

void ObservedCommits::on_response(const Request& request, const real::ResponseFrame& frame,
                                  sim::EventId last) {
    const auto add_accepted = [&](const auto& response, Commits& commits) {
        for_each_commit(response, topics_, [&](const std::string& partition, const auto& each) {
            const std::int64_t* offset = sim::lookup(request.offsets, partition);
            if (!offset || is_error(each.error_code)) return;
            commits.insert_or_assign({request.group, partition},
                                     checkers::RunConfig::RealCommit{*offset, request.began, last});
        });
    };
    if (const auto plain = frame.as<model::wire::OffsetCommitResponse>())
        add_accepted(*plain, setup_.real_commits);
    if (const auto added = frame.as<model::wire::TxnOffsetCommitResponse>())
        add_accepted(*added, pending_[request.producer]);
    const auto end = frame.as<model::wire::EndTxnResponse>();
    if (!end || is_error(end->error_code)) return;
    const auto ended = pending_.extract(request.producer);
    if (!ended || !request.commits) return;
    for (auto& [names, commit] : ended.mapped()) {
        commit.acknowledged = last;
        commit.is_transactional = true;
        setup_.real_commits.insert_or_assign(names, commit);
    }
}

}  // namespace assize::scenarios::serve
