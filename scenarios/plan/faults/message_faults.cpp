#include "scenarios/plan/faults/message_faults.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "model/wire/api_key.h"
#include "model/zookeeper/protocol.h"
#include "model/zookeeper/zab/packet.h"

namespace assize::scenarios::fault {

const std::vector<std::string>& api_names() {
    static const std::vector<std::string> kNames = [] {
        std::vector<std::string> names;
        for (const model::wire::Api& api : model::wire::all_apis()) {
            if (api.known) names.emplace_back(api.name);
        }
        for (const auto name : {kZooKeeperApi, kZabApi, kZabElectionApi}) names.emplace_back(name);
        const auto add = [&](std::string_view api, std::string_view operation) {
            names.push_back(fmt::format("{}.{}", api, operation));
        };
        add(kZooKeeperApi, kZooKeeperNotification);
        using Op = model::zookeeper::OpCode;
        for (const Op op :
             {Op::kCreateSession, Op::kCreate, Op::kDelete, Op::kExists, Op::kGetData, Op::kSetData,
              Op::kGetChildren2, Op::kPing, Op::kMulti, Op::kSetWatches, Op::kCloseSession}) {
            add(kZooKeeperApi, to_string(op));
        }
        using enum model::zookeeper::zab::PacketType;
        for (const auto type : {kFollowerInfo, kLeaderInfo, kAckEpoch, kDiff, kTrunc, kSnap,
                                kNewLeader, kUpToDate, kProposal, kAck, kCommit, kRequest}) {
            add(kZabApi, to_string(type));
        }
        return names;
    }();
    return kNames;
}

KeyErrors Message::errors() const {
    constexpr std::array<std::string_view, 6> kTransactionalApis = {
        "Produce",         "InitProducerId",  "AddPartitionsToTxn",
        "AddOffsetsToTxn", "TxnOffsetCommit", "EndTxn"};
    KeyErrors found;
    if (fate == Fate::kDelay && by == sim::Duration::zero()) {
        found.push_back({"", "the key 'by' is missing: the duration of the delay"});
    }
    if (fate != Fate::kDelay && by != sim::Duration::zero()) {
        found.push_back({"by", "'by' is only allowed with fate = \"delay\""});
    }
    if (transactional_id && std::ranges::count(kTransactionalApis, api) == 0) {
        found.push_back({"transactional_id",
                         fmt::format("{} has no transactional id; the requests with one are {}",
                                     api, fmt::join(kTransactionalApis, ", "))});
    }
    return found;
}

}  // namespace assize::scenarios::fault
