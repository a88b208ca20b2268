#include "scenarios/kafka/hooks/code_places.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace assize::scenarios::real {
namespace {

using testing::ElementsAre;
using testing::EndsWith;

const std::vector<CodePlace> kPlaces{
    {"kafka.cluster.Partition", "makeLeader", 593},
    {"kafka.cluster.Partition", "maybeExpandIsr", 877},
    {"kafka.cluster.Partition", "maybeExpandIsr", 881},
    {"kafka.server.DelayedPartition", "run", 12, CodePlace::Kind::kAfterHandOver}};

TEST(CodePlaces, a_fault_narrows_them_down_by_class_method_and_line) {
    EXPECT_THAT(*find_places(kPlaces, {"Partition"}), ElementsAre(0, 1, 2));
    EXPECT_THAT(*find_places(kPlaces, {"kafka.cluster.Partition", "maybeExpandIsr"}),
                ElementsAre(1, 2));
    EXPECT_THAT(*find_places(kPlaces, {.type = "Partition", .line = 881}), ElementsAre(2));
}

TEST(CodePlaces, an_error_lists_the_nearest_places) {
    EXPECT_THAT(find_places(kPlaces, {"Partiton"}).error(), EndsWith("(did you mean Partition?)"));
    EXPECT_THAT(find_places(kPlaces, {"Partition", "maybeExpandIsr", 593}).error(),
                EndsWith("; expected maybeExpandIsr (line 877, 881)"));
    EXPECT_THAT(find_places(kPlaces, {"Partition", "run"}).error(),
                EndsWith("one of makeLeader (line 593), maybeExpandIsr (line 877, 881)"));
}

}  // namespace
}  // namespace assize::scenarios::real
