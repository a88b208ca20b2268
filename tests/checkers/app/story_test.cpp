#include "checkers/app/story.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/checkers/app/app_script.h"

namespace assize::checkers::app {
namespace {

TEST(AppStory, a_first_batch_that_was_overtaken_is_a_known_bug_of_the_cluster) {
    // A producer that has given up on a batch starts again with the sequence number 0.
    for (const bool is_overtaken : {true, false}) {
        AppScript script({kOfAccepted});
        script.identity(7, 0);
        script.fail(script.attempt("a", 0), "REQUEST_TIMED_OUT");
        if (!is_overtaken) script.identity(7, 1);
        for (std::int64_t sequence = is_overtaken ? 1 : 0; const char* id : {"b", "c"}) {
            const std::uint64_t number = script.attempt(id, sequence++);
            script.ack(number, script.store(number));
            script.accept(id);
        }
        script.accept("a");
        script.complete();
        EXPECT_EQ(script.judge_protocol(), is_overtaken ? "held cluster" : "held unknown");
        EXPECT_EQ(script.cause().find("max.in.flight") != std::string::npos, is_overtaken);
    }
}

TEST(AppStory, a_delivery_to_another_topic_than_the_application_writes_is_named) {
    AppScript script({DeliveryRule{.from = "", .to = "refunds"}});
    script.accept("a");
    script.add("invoices", {"a"});
    script.add("refunds", {});
    script.complete();
    script.judge();
    EXPECT_THAT(script.cause(), testing::HasSubstr("wrote to invoices, but never to refunds"));
}

TEST(AppStory, lines_of_another_group_than_the_declared_one_are_named) {
    AppScript script({DeliveryRule{.from = "orders", .to = "", .group = "biling"}});
    script.add("orders", {"a"});
    script.fetch(0, 1);
    script.process({0});
    script.judge();
    EXPECT_THAT(script.least().summary,
                testing::HasSubstr("it did report records of orders for group billing"));
}

}  // namespace
}  // namespace assize::checkers::app
