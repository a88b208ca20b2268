#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "scenarios/kafka/clients/driver_link.h"
#include "scenarios/kafka/proxy/relay.h"
#include "scenarios/kafka/traffic/contents.h"
#include "scenarios/run/workloads/client_library.h"

namespace assize::scenarios::real {

/// The JVM of one incarnation of an application. The API of a client does not show its batches, its
/// retries or its automatic commits. The producer and the consumer therefore also watch the JVM's
/// requests.
struct ClientJvm {
    using Watcher = std::function<OnResponse(model::BrokerId, const RequestFrame&)>;

    supervisor::EventLoop& loop;
    sim::Incarnation incarnation;
    RealAddress driver;
    /// Ends the run with an error. The text continues the name of the application.
    std::function<void(const std::string&)> give_up;
    Watcher producer = {};  // Empty while the JVM has no such client.
    Watcher consumer = {};
    TopicNames topics = {};  // The names that the JVM has been told.

    /// Like DriverLink::call(), for a request that is not expected to fail. If it does fail, the
    /// function ends the run and never returns.
    DriverMessage insist(sim::Fiber& fiber, DriverLink& link, const DriverMessage& request) const {
        auto response = link.call(fiber, request);
        if (response) return std::move(*response);
        give_up("got an unexpected exception from its client: " + response.error().text);
        for (;;) fiber.sleep(sim::Duration::seconds(3600));
    }
};

/// These functions create a client in the JVM. They emit the same events as the model's clients.
/// `creation` is the request that creates the client.
std::unique_ptr<ProducerClient> open_in_jvm(sim::Fiber& fiber, std::shared_ptr<ClientJvm> jvm,
                                            const ProducerRecipe& recipe,
                                            const DriverMessage& creation);
std::unique_ptr<ConsumerClient> open_in_jvm(sim::Fiber& fiber, std::shared_ptr<ClientJvm> jvm,
                                            const ConsumerRecipe& recipe,
                                            const DriverMessage& creation);

}  // namespace assize::scenarios::real
