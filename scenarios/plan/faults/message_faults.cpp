#include "scenarios/plan/faults/message_faults.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace assize::scenarios::fault {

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
