#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "model/wire/frame.h"
#include "scenarios/kafka/clients/driver_link.h"
#include "scenarios/kafka/proxy/relay.h"
#include "scenarios/run/workloads/client_library.h"

namespace assize::scenarios::real {

/// A request of a Java client, as the proxy has seen it.
struct SeenRequest {
    model::BrokerId broker;
    model::wire::RequestHeader header;
    model::wire::Reader body;

    template <class Request>
    std::optional<Request> as() {
        if (header.api_key != Request::kApiKey) return std::nullopt;
        auto request = model::wire::decode<Request>(body, header.api_version);
        return request ? std::optional(std::move(*request)) : std::nullopt;
    }
    /// Returns a function that decodes the response and passes it to `use`. If the connection ends
    /// first, `use` gets a response without content.
    template <class Response>
    OnResponse then(std::function<void(const std::optional<Response>&)> use) const {
        return [use, version = header.api_version](std::span<const std::byte> frame) {
            use(frame.empty() ? std::nullopt
                              : model::wire::decode_response_frame<Response>(
                                    model::wire::Bytes::copy_of(frame), version));
        };
    }
};

/// The JVM of one incarnation of an application. The API of a client does not show its batches, its
/// retries or its automatic commits. The producer and the consumer therefore also watch the JVM's
/// requests.
struct ClientJvm {
    using Watcher = std::function<OnResponse(SeenRequest&)>;

    supervisor::EventLoop& loop;
    sim::Incarnation incarnation;
    RealAddress driver;
    /// Ends the run with an error. The text continues the name of the application.
    std::function<void(const std::string&)> give_up;
    Watcher producer = {};  // Empty while the JVM has no such client.
    Watcher consumer = {};
    std::map<model::Uuid, std::string> topics = {};  // The names that the JVM has been told.

    /// Returns the partition that a message identifies by the name or the id of its topic.
    model::TopicPartition partition_of(const auto& topic, std::int32_t index) const {
        const auto found = topics.find(topic.topic_id);
        return {found == topics.end() ? topic.name : found->second, index};
    }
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
