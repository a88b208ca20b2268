// A ZooKeeper controller that takes over during the deletion of a topic makes the brokers create
// the deleted logs again. These empty logs must not make a record count as lost.

#include <gtest/gtest.h>

#include <cstdint>

#include "checkers/core/property_table.h"
#include "tests/checkers/state/script.h"

namespace assize::checkers {
namespace {

enum class Writer : std::uint8_t { kOldLeaderOnly, kBothLeaders };

/// Broker 1 does not know that broker 2 has replaced it, and writes a record that is acknowledged.
/// The topic is then deleted, and broker 2 creates its log again.
std::int64_t lost_after_deletion(Writer writer) {
    Script script;
    script.lead(1, 0, 0);
    script.lead(2, 1, 0);
    script.send(0);
    script.batch(1, {0});
    script.append(1, 1, 0);
    if (writer == Writer::kBothLeaders) {
        script.receiver(2).again(1);
        script.append(2, 1, 0, 1);
        script.high_watermark(2, 1);
    }
    script.ack(1, 0);
    script.tell("controller-1", model::TopicDeleted{1, 1, 9, "orders", Script::kTopicId}, {});
    script.create_log(2);
    return script.verdict(Property::kAckedSurvives).cases;
}

TEST(DeletedTopic, has_the_records_of_its_last_leader_although_the_log_was_created_again) {
    EXPECT_EQ(lost_after_deletion(Writer::kBothLeaders), 0);
    EXPECT_EQ(lost_after_deletion(Writer::kOldLeaderOnly), 1);
}

}  // namespace
}  // namespace assize::checkers
