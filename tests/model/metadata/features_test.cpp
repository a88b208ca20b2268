#include "model/metadata/features.h"

#include <gtest/gtest.h>

namespace assize::model::metadata {
namespace {

// Conformance: admin/api_versions.
TEST(FeaturesTest, a_new_cluster_has_the_levels_of_a_new_kafka_without_share_and_streams_groups) {
    EXPECT_EQ(initial_levels({}), (FeatureLevels{{"eligible.leader.replicas.version", 1},
                                                 {"group.version", 1},
                                                 {"metadata.version", 33},
                                                 {"transaction.version", 2}}));
}

TEST(FeaturesTest, a_feature_at_level_0_is_not_there) {
    const FeatureLevels levels =
        initial_levels({{"eligible.leader.replicas.version", 0}, {"transaction.version", 1}});
    EXPECT_FALSE(levels.contains("eligible.leader.replicas.version"));
    EXPECT_EQ(levels.at("transaction.version"), 1);
}

TEST(FeaturesTest, a_level_out_of_range_is_rejected) {
    EXPECT_TRUE(check_feature_level("transaction.version", 0));
    EXPECT_TRUE(check_feature_level("transaction.version", 2));
    EXPECT_EQ(check_feature_level("transaction.version", 3).error(),
              "Invalid value 3 for feature transaction.version: allowed is [0, 2]");
    EXPECT_FALSE(check_feature_level("metadata.version", 6));
    EXPECT_FALSE(check_feature_level("kraft.version", 0)) << "the metadata log does not hold it";
    EXPECT_FALSE(check_feature_level("no.such.version", 0));
}

}  // namespace
}  // namespace assize::model::metadata
