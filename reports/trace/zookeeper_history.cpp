#include "reports/trace/zookeeper_history.h"

#include <fmt/format.h>

#include <tuple>
#include <utility>

#include "model/events.h"
#include "sim/events.h"

namespace assize::reports {

namespace {

/// Identifies a write or a watch notification by its session, path, and operation or type.
using ZnodeMessage = std::tuple<std::int64_t, std::string_view, std::string_view>;

ZnodeMessage znode_message_at(const EventLog& log, std::size_t index) {
    std::string_view what = log.text(index, &model::ZnodeWriteSent::op)
                                .value_or(log.text(index, &model::WatchFired::type).value_or(""));
    if (what == "create2") what = "create";
    return {log.number(index, &model::ZnodeWriteSent::session).value_or(0),
            log.text(index, &model::ZnodeWriteSent::path).value_or(""), what};
}

}  // namespace

ZooKeeperHistory::ZooKeeperHistory(const EventLog& log) : log_(log) {
    if (!log.name_of(model::ZabStarted::kName)) return;
    std::map<ZnodeMessage, std::size_t> under_way;
    // The writes that have been applied, each with its zxid.
    std::set<std::pair<std::int64_t, ZnodeMessage>> applied;
    for (std::size_t i = 0; i < log.size(); ++i) {
        const std::string_view kind = log.kind_of(i);
        learn_controller(i, kind);
        if (kind == model::ZabStarted::kName) {
            servers_.insert(log.process_of(i));
        } else if (kind == model::ZkClientStateChanged::kName) {
            const std::int64_t session =
                log.number(i, &model::ZkClientStateChanged::session).value_or(0);
            if (session != 0) owners_.emplace(session, log.process_of(i));
        } else if (kind == model::ZnodeWriteSent::kName || kind == model::WatchFired::kName) {
            under_way[znode_message_at(log, i)] = i;
        } else if (kind == model::ZnodeChanged::kName || kind == model::WatchNotified::kName) {
            const ZnodeMessage message = znode_message_at(log, i);
            const auto zxid = log.number(i, &model::ZnodeChanged::zxid);
            if (zxid && !applied.emplace(*zxid, message).second) {
                repeated_.insert(i);
            } else if (const auto sent = under_way.extract(message)) {
                sendings_.emplace(i, sent.mapped());
            }
        }
    }
}

void ZooKeeperHistory::learn_controller(std::size_t index, std::string_view kind) {
    const bool begins = kind == model::ControllerActivated::kName;
    if (!begins && kind != model::ControllerResigned::kName && kind != sim::ProcessDied::kName)
        return;
    const std::string_view process = log_.process_of(index);
    for (ControllerPeriod& period : controllers_) {
        if (period.process == process && period.to > index) period.to = index;
    }
    if (!begins) return;
    controllers_.push_back({process,
                            log_.number(index, &model::ControllerActivated::epoch).value_or(0),
                            index, log_.size()});
}

std::string ZooKeeperHistory::owner_of(std::int64_t session) const {
    const auto owner = owners_.find(session);
    return owner != owners_.end() ? std::string(owner->second) : fmt::format("{:#x}", session);
}

std::string period_in_words(const ZooKeeperHistory::ControllerPeriod& period) {
    return fmt::format("controller e{}", period.epoch);
}

}  // namespace assize::reports
