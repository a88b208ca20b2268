#include "model/node/controller/controller_node.h"

#include "model/broker/request_dispatch.h"
#include "model/rpc/resolve.h"
#include "model/rpc/server.h"
#include "sim/sync/task_group.h"

namespace assize::model::broker {

ControllerNode::ControllerNode(const sim::Incarnation& incarnation, const NodeSetup& setup,
                               kraft::RaftNode& quorum, Cpu& cpu, NodeAuthorizer* authorizer)
    : log_(quorum),
      controller_(incarnation, {.cluster_id = setup.cluster_id,
                                .config = setup.config,
                                .features = setup.features,
                                .bootstrap = setup.bootstrap}),
      services_{
          .setup = setup, .quorum = quorum, .controller = controller_, .authorizer = authorizer},
      cpu_(cpu),
      authorizer_(authorizer) {
    controller_.write_to(log_);
    if (authorizer_) controller_.tell(*this);
}

// The first records of a new cluster have its level of metadata.version and its ACLs.
void ControllerNode::on_step(const metadata::MetadataDelta& delta) {
    const std::optional<Offset> committed = services_.quorum.high_watermark();
    if (committed && delta.image().end_offset() >= *committed &&
        delta.image().feature_level(metadata::kMetadataVersion) > 0) {
        authorizer_->complete_initial_load();
    }
}

void ControllerNode::run(sim::Fiber& fiber) {
    bool ended = false;
    sim::Condition end;
    sim::TaskGroup tasks(fiber);  // The tasks use the variables above until the group has ended.
    tasks.spawn([&](sim::Fiber& task) {
        controller_.run(task);
        ended = true;
        end.notify_all();
    });
    tasks.spawn([&](sim::Fiber& task) {
        const config::BrokerConfig& config = services_.setup.config;
        const RequestDispatch<ControllerServices> dispatch(controller_requests(), services_, cpu_);
        const auto image = [this]() -> auto& { return controller_.committed_image(); };
        rpc::Server server(
            {.port = rpc::kControllerPort,
             .apis = versions_of(controller_requests()),
             .request_bytes_max = static_cast<std::size_t>(config.socket_request_max_bytes),
             .idle_max = config.connections_max_idle,
             .security =
                 dispatch.security_of(services_.setup, services_.setup.controller_listener, image)},
            dispatch);
        [[maybe_unused]] const auto served = server.serve(task);
        ended = true;
        end.notify_all();
    });
    end.wait_until(fiber, sim::Deadline::never(), [&] { return ended; });
}

}  // namespace assize::model::broker
