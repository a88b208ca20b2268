#include "checkers/core/router.h"

#include <gtest/gtest.h>

#include <string>
#include <type_traits>
#include <vector>

#include "model/events.h"
#include "sim/events.h"

namespace assize::checkers {
namespace {

using Seen = std::vector<std::string>;

template <class Events>
struct Noting {
    void on_event(const Events& event) {
        seen.push_back(name + " " + std::string(static_cast<const sim::Event&>(event).kind.name));
    }
    std::string name;
    Seen& seen;
};

class RouterTest : public testing::Test, public sim::TraceSubscriber {
protected:
    RouterTest() {
        trace.subscribe(*this);
        router.add(deletions);
        router.add(everything);
        router.add(deletions_and_world);
    }
    void on_event(const sim::Event& event) override { router.on_event(event); }
    template <class Payload>
    void tell(const Payload& event) {
        trace.emit(sim::Instant::origin(), std::nullopt, event, {.changed = sim::Changed::kYes});
    }

    sim::Trace trace;
    Router router;
    Seen seen;
    Noting<EventOf<model::TopicDeleted>> deletions{"first", seen};
    Noting<sim::Event> everything{"second", seen};
    Noting<EventOf<sim::HostBooted, model::TopicDeleted>> deletions_and_world{"third", seen};
};

TEST_F(RouterTest, gives_checkers_the_events_that_they_list_in_the_order_in_which_they_were_added) {
    for (int i = 0; i < 2; ++i) {
        tell(model::TopicDeleted{});
        tell(model::TopicCreated{});
        tell(sim::HostBooted{sim::HostId(1)});
    }
    const Seen once{"first topic_deleted",  "second topic_deleted", "third topic_deleted",
                    "second topic_created", "second host_booted",   "third host_booted"};
    Seen twice = once;
    twice.insert(twice.end(), once.begin(), once.end());
    EXPECT_EQ(seen, twice);
}

TEST(EventOf, can_be_handed_only_to_parts_whose_events_it_lists) {
    using Whole = EventOfAll<EventOf<sim::HostBooted, model::TopicDeleted>, model::RpcEvents>;
    static_assert(Whole::kLists<sim::HostBooted> && Whole::kLists<model::MessageSent>);
    static_assert(std::is_convertible_v<Whole, EventOf<model::TopicDeleted>>);
    static_assert(!std::is_convertible_v<Whole, EventOf<model::TopicCreated>>);
}

}  // namespace
}  // namespace assize::checkers
