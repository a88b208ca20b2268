#include "scenarios/search/confirm/hints.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace assize::scenarios::confirm {
namespace {

using reports::EventLog;
using testing::ElementsAre;
using testing::HasSubstr;

/// Returns a run in which the producer gets the errors, and then orders-0 the leaders; 0 is none.
EventLog log_with(const std::vector<std::string>& errors, const std::vector<int>& leaders) {
    EventLog log;
    const auto add = [&](std::string_view kind, std::string_view field, std::string_view text) {
        const auto number = static_cast<std::int64_t>(log.size() + 1);
        log.add({.id = sim::EventId(log.size() + 1),
                 .at = sim::Instant::origin() + sim::Duration::seconds(number),
                 .kind = log.intern(kind),
                 .process = log.intern("producer-1"),
                 .incarnation = 1,
                 .changed = true,
                 .message = std::nullopt});
        const EventLog::Value value{EventLog::Value::Type::kText, log.intern(text).value()};
        log.add_field(log.intern(field), value);
    };
    add("producer_batch_retried", "error", "OF_WARM_UP_" + std::to_string(errors.size()));
    add("phase_began", "phase", "faults");
    for (const std::string& error : errors) add("producer_batch_retried", "error", error);
    for (const int id : leaders) {
        add("partition_changed", "topic", "orders");
        if (id > 0) log.add_field(log.intern("leader"), {EventLog::Value::Type::kNumber, id});
    }
    return log;
}

TEST(Hints, other_ids_of_leaders_and_repeated_errors_are_no_difference) {
    EXPECT_THAT(hints_from(log_with({"A", "B"}, {1, 0, 2, 1}),
                           log_with({"A", "A", "B", "A"}, {3, 3, 0, 1, 3})),
                ElementsAre(HasSubstr("are those of the model")));
}

TEST(Hints, a_leader_that_returns_is_not_another_one) {
    EXPECT_THAT(hints_from(log_with({}, {2, 1, 2, 3, 0, 1}), log_with({}, {2, 1, 2, 3, 0, 3})),
                ElementsAre("leaders of orders-0: ..., 1, 2, 3, none, 1 on the model; "
                            "..., 1, 2, 3, none, 3 on Kafka"));
}

TEST(Hints, errors_on_one_side_count) {
    EXPECT_THAT(hints_from(log_with({}, {1, 2}), log_with({"A"}, {1})),
                ElementsAre("leaders of orders-0: 1, 2 on the model; 1 on Kafka",
                            "only Kafka had the error A in producer_batch_retried"));
}

}  // namespace
}  // namespace assize::scenarios::confirm
