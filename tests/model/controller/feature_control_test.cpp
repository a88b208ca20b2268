#include "model/controller/decisions.h"

#include <gtest/gtest.h>

#include "tests/model/controller/cluster_state.h"

namespace assize::model::controller {
namespace {

enum : std::int8_t { kUpgrade = 1, kSafeDowngrade = 2, kUnsafeDowngrade = 3 };
constexpr const char* kElr = "eligible.leader.replicas.version";

/// A cluster with the default features.
class FeatureControlTest : public testing::Test {
protected:
    FeatureControlTest() {
        for (const auto& [name, level] : metadata::initial_levels({})) {
            wire::FeatureLevelRecord record;
            record.name = name;
            record.feature_level = level;
            state_.apply(record);
        }
    }

    std::string update(const std::string& feature, std::int16_t level, std::int8_t type,
                       bool validate_only = false) {
        wire::UpdateFeaturesRequest request;
        request.feature_updates.push_back(
            {.feature = feature, .max_version_level = level, .upgrade_type = type});
        request.validate_only = validate_only;
        const auto result = update_features(state_.view(), request);
        if (!result) return std::string(wire::to_string(result.error().code));
        state_.apply(result->records);
        return "level " + std::to_string(state_.image().feature_level(feature));
    }

    ClusterState state_{3};
};

// Conformance: admin/features, as the next ones.
TEST_F(FeatureControlTest, a_feature_goes_down_only_if_that_is_said) {
    EXPECT_EQ(update(kElr, 0, kUpgrade), "INVALID_UPDATE_VERSION");
    EXPECT_EQ(update(kElr, 0, kSafeDowngrade, true), "level 1") << "it was to be validated alone";
    EXPECT_EQ(update(kElr, 0, kSafeDowngrade), "level 0");
    EXPECT_EQ(update(kElr, 0, kUpgrade), "level 0");
    EXPECT_EQ(update(kElr, 1, kSafeDowngrade), "INVALID_UPDATE_VERSION");
    EXPECT_EQ(update(kElr, 1, kUpgrade), "level 1");
}

TEST_F(FeatureControlTest, levels_that_there_are_not_are_rejected) {
    EXPECT_EQ(update(kElr, 2, kUpgrade), "INVALID_UPDATE_VERSION");
    EXPECT_EQ(update(kElr, -1, kSafeDowngrade), "INVALID_UPDATE_VERSION");
    EXPECT_EQ(update(kElr, 1, 0), "INVALID_UPDATE_VERSION");
    EXPECT_EQ(update("no.such.version", 1, kUpgrade), "INVALID_UPDATE_VERSION");
    EXPECT_EQ(update("kraft.version", 0, kUpgrade), "level 0");
}

TEST_F(FeatureControlTest, no_metadata_is_lost_by_a_downgrade) {
    EXPECT_EQ(update("metadata.version", 30, kUnsafeDowngrade), "INVALID_UPDATE_VERSION");
    wire::FeatureLevelRecord older;
    older.name = "metadata.version";
    older.feature_level = 31;
    state_.apply(older);
    EXPECT_EQ(update("metadata.version", 30, kSafeDowngrade), "level 30");
    EXPECT_EQ(update("metadata.version", 33, kUpgrade), "level 33");
}

TEST_F(FeatureControlTest, one_rejection_spoils_all_updates) {
    wire::UpdateFeaturesRequest request;
    request.feature_updates = {
        {.feature = kElr, .max_version_level = 0, .upgrade_type = kSafeDowngrade},
        {.feature = "no.such.version", .max_version_level = 1}};
    EXPECT_EQ(update_features(state_.view(), request).error().code,
              ErrorCode::kInvalidUpdateVersion);
}

TEST_F(FeatureControlTest, eligible_leader_replicas_bring_one_min_isr_for_the_whole_cluster) {
    update(kElr, 0, kSafeDowngrade);
    state_.config.min_insync_replicas = 2;
    wire::ConfigRecord own;
    own.resource_type = static_cast<std::int8_t>(metadata::ConfigResourceType::kBroker);
    own.resource_name = "1";
    own.name = "min.insync.replicas";
    own.value = "3";
    state_.apply(own);
    EXPECT_EQ(update(kElr, 1, kUpgrade), "level 1");
    EXPECT_EQ(state_.image().configs_of({metadata::ConfigResourceType::kBroker, ""}),
              (config::Settings{{"min.insync.replicas", "2"}}));
    EXPECT_TRUE(state_.image().configs_of({metadata::ConfigResourceType::kBroker, "1"}).empty());
}

}  // namespace
}  // namespace assize::model::controller
