#include "model/rpc/message_events.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "tests/model/rpc/world.h"

namespace assize::model::rpc {
namespace {

/// A message_sent or message_received event, with its frame.
struct Reported {
    std::string emitter;
    bool sent;
    std::string api;
    MessageSide side;
    sim::HostId peer;
    std::int32_t correlation_id;
    std::uint64_t bytes;
    std::string error;  // Only of a message_sent; empty: none.
    sim::Changed changed;
    std::optional<sim::MessageId> frame;
};

class MessageEvents final : public sim::TraceSubscriber {
public:
    explicit MessageEvents(World& world) : world_(world) { world.sim.trace().subscribe(*this); }
    ~MessageEvents() override { world_.sim.trace().unsubscribe(*this); }

    void on_event(const sim::Event& event) override {
        if (const auto* sent = event.as<MessageSent>()) {
            keep(event, *sent, true);
            reported.back().error = sent->error.value_or("");
        }
        if (const auto* received = event.as<MessageReceived>()) keep(event, *received, false);
    }

    std::vector<Reported> reported;

private:
    template <class F>
    void keep(const sim::Event& event, const F& payload, bool sent) {
        reported.push_back({.emitter = std::string(world_.sim.trace().name(event.emitter->process)),
                            .sent = sent,
                            .api = std::string(payload.api),
                            .side = payload.side,
                            .peer = payload.peer,
                            .correlation_id = payload.correlation_id,
                            .bytes = payload.bytes,
                            .error = "",
                            .changed = event.about.changed,
                            .frame = event.about.message});
    }

    World& world_;
};

TEST(MessageEvents, a_request_and_its_response_are_four_events_of_two_frames) {
    World world;
    MessageEvents events(world);
    world.serve();
    world.use([&](sim::Fiber& fiber, Client& client) { asked(fiber, client, "orders"); });
    world.sim.run_for(1_s);
    ASSERT_EQ(events.reported.size(), 4u);
    const char* emitters[] = {"client", "server", "server", "client"};
    for (std::size_t i = 0; i < 4; ++i) {
        const Reported& event = events.reported[i];
        EXPECT_EQ(event.emitter, emitters[i]);
        EXPECT_EQ(event.sent, i % 2 == 0);
        EXPECT_EQ(event.side, i < 2 ? MessageSide::kRequest : MessageSide::kResponse);
        EXPECT_EQ(event.peer, event.emitter == "client" ? world.b.id() : world.a.id());
        EXPECT_EQ(event.api, "Metadata");
        EXPECT_EQ(event.correlation_id, 0);
        EXPECT_EQ(event.changed, sim::Changed::kNo);
    }
    EXPECT_TRUE(events.reported[0].frame);
    EXPECT_EQ(events.reported[0].frame, events.reported[1].frame);
    EXPECT_EQ(events.reported[0].bytes, events.reported[1].bytes);
    EXPECT_TRUE(events.reported[2].frame);
    EXPECT_EQ(events.reported[2].frame, events.reported[3].frame);
    EXPECT_EQ(events.reported[2].bytes, events.reported[3].bytes);
    EXPECT_NE(events.reported[0].frame, events.reported[2].frame);
}

TEST(MessageEvents, a_response_states_its_first_error) {
    World world;
    MessageEvents events(world);
    world.serve();
    world.use([&](sim::Fiber& fiber, Client& client) {
        asked(fiber, client, "orders");
        asked(fiber, client, "unknown");
    });
    world.sim.run_for(1_s);
    std::vector<std::string> errors;
    for (const Reported& event : events.reported) {
        if (event.sent) errors.push_back(event.error);
    }
    EXPECT_EQ(errors, (std::vector<std::string>{"", "", "", "UNKNOWN_TOPIC_OR_PARTITION"}));
}

TEST(MessageEvents, answers_name_their_requests_however_many_are_in_flight) {
    World world;
    MessageEvents events(world);
    world.serve();
    world.use([&](sim::Fiber& fiber, Client& client) {
        auto first = client.send(fiber, ask("slow"), kVersion);
        {
            const auto dropped = client.send(fiber, ask("two"), kVersion);
        }
        EXPECT_TRUE(client.send_only(fiber, ask("none"), kVersion));
        auto last = client.send(fiber, ask("four"), kVersion);
        last->wait(fiber, fiber.after(10_s));
    });
    world.sim.run_for(10_s);
    std::vector<std::int32_t> responded;
    for (const Reported& event : events.reported) {
        if (event.emitter == "client" && !event.sent) responded.push_back(event.correlation_id);
    }
    EXPECT_EQ(responded, (std::vector<std::int32_t>{0, 1, 3}));
    EXPECT_EQ(world.events.count("message_sent"), 7u);
    EXPECT_EQ(world.events.count("message_received"), 7u);
}

TEST(MessageEvents, what_is_lost_is_sent_and_never_received) {
    World world;
    sim::Process& server = world.serve();
    world.use([&](sim::Fiber& fiber, Client& client) { asked(fiber, client, "slow"); });
    world.sim.run_for(500_ms);
    server.crash();
    world.sim.run_for(1_s);
    EXPECT_EQ(world.events.count("message_sent"), 1u);
    EXPECT_EQ(world.events.count("message_received"), 1u);
}

TEST(MessageEvents, what_is_no_request_is_not_received) {
    World world;
    world.serve();
    world.a.start("raw", [&](sim::Fiber& fiber) {
        auto connection = world.sim.network().connect(fiber, world.server);
        connection->send(fiber,
                         {std::byte{0}, std::byte{0}, std::byte{0}, std::byte{1}, std::byte{7}});
        fiber.sleep(1_s);
    });
    world.sim.run_for(2_s);
    EXPECT_EQ(world.events.count("request_refused"), 1u);
    EXPECT_EQ(world.events.count("message_received"), 0u);
}

TEST(MessageEvents, read_only_and_periodic_requests_are_not_state_changing) {
    using wire::ApiKey;
    for (const ApiKey quiet : {ApiKey::kFetch, ApiKey::kMetadata, ApiKey::kBrokerHeartbeat,
                               ApiKey::kApiVersions, ApiKey::kListOffsets}) {
        EXPECT_FALSE(changes_something(quiet)) << to_string(quiet);
    }
    for (const ApiKey loud : {ApiKey::kProduce, ApiKey::kAlterPartition, ApiKey::kVote,
                              ApiKey::kBrokerRegistration, ApiKey::kCreateTopics}) {
        EXPECT_TRUE(changes_something(loud)) << to_string(loud);
    }
}

}  // namespace
}  // namespace assize::model::rpc
