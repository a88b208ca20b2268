#include "model/node/zookeeper/server_node.h"

#include "model/znodes/paths.h"

namespace assize::model::broker {

void ZooKeeperNode::run(sim::Fiber& fiber, NodeControls& controls) {
    if (!controls.start_up(fiber, start_up)) return;
    controls.run_until_shutdown(
        fiber, [this](sim::Fiber& task) { zookeeper::run_server(task, options, view); });
}

bool ZooKeeperNode::expire_session(BrokerId broker) const {
    if (!view) return false;
    const zookeeper::Reply znode =
        view->read(zookeeper::Request::exists(znodes::broker_path(broker)));
    return znode.ok() && view->expire_session(znode.stat.ephemeral_owner);
}

}  // namespace assize::model::broker
