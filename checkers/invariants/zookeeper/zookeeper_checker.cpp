#include "checkers/invariants/zookeeper/zookeeper_checker.h"

#include <fmt/format.h>

#include <utility>

#include "checkers/invariants/invariant_table.h"

namespace assize::checkers {

using namespace model;

void ZooKeeperChecker::add_to(Router& router) {
    router.add(zab_);
    router.add<&ZooKeeperChecker::on_server>(*this);
    router.add<&ZooKeeperChecker::on_client>(*this);
    router.add<&ZooKeeperChecker::on_session>(*this);
    router.add(znodes_);
    router.add(control_);
}

void ZooKeeperChecker::on_client(const Linearizability::Events& event) {
    if (zab_.setbacks() == 0) clients_.on_event(event);
}

void ZooKeeperChecker::on_session(const ExpiryChecker::Events& event) {
    if (zab_.setbacks() == 0) expiries_.on_event(event);
}

void ZooKeeperChecker::on_server(
    const EventOf<ZnodeChanged, ZkSessionClosed, ZkTransactionApplied>& event) {
    using enum ZnodeChange::Kind;
    if (std::exchange(setbacks_, zab_.setbacks()) != zab_.setbacks()) last_zxid_ = zab_.restart();
    if (const auto* changed = event.as<ZnodeChanged>()) {
        if (changed->zxid <= last_zxid_) return;
        const auto kind = changed->op == "create"   ? kCreate
                          : changed->op == "delete" ? kDelete
                                                    : kSetData;
        changes_.push_back({kind, changed->path, kind == kDelete ? std::nullopt : changed->data,
                            changed->version, changed->owner});
        changed_at_ = changed_at_.value_or(event.id);
    } else if (const auto* closed = event.as<ZkSessionClosed>()) {
        if (closed->zxid > last_zxid_) has_expired_ = closed->expired;
    } else if (const auto* applied = event.as<ZkTransactionApplied>()) {
        if (setbacks_ == 0) check_digest(*applied);
        if (applied->zxid <= last_zxid_) return;
        last_zxid_ = applied->zxid;
        const ZkTransaction transaction{*applied, std::exchange(changes_, {}),
                                        std::exchange(has_expired_, {}),
                                        std::exchange(changed_at_, {}).value_or(event.id)};
        if (setbacks_ == 0) clients_.on_committed(transaction);
        znodes_.on_committed(transaction, event);
    }
}

void ZooKeeperChecker::check_digest(const ZkTransactionApplied& event) {
    const Digest& first =
        digests_.try_emplace(event.zxid, Digest{event.digest, violations_.event()}).first->second;
    if (first.value == event.digest) return;
    violations_.add(Invariant::kZnodeTreesMatch, {fmt::format("zookeeper-{}", event.server)},
                    fmt::format("a tree of digest {} after {}", first.value, zxid_text(event.zxid)),
                    fmt::format("one of digest {}", event.digest), {first.said_at});
}

}  // namespace assize::checkers
