#include "model/planted_bug.h"

#include <gtest/gtest.h>

#include <set>
#include <string>

#include "model/cluster.h"
#include "model/planted_bug_list.h"

namespace assize::model {
namespace {

TEST(PlantedBugTest, each_has_a_name_of_its_own_that_leads_back_to_it_and_a_description) {
    std::set<std::string_view> names;
    std::set<std::string_view> descriptions;
    for (const PlantedBug bug : all_planted_bugs()) {
        EXPECT_TRUE(names.insert(to_string(bug)).second);
        EXPECT_TRUE(descriptions.insert(describe(bug)).second);
        EXPECT_EQ(planted_bug_of(to_string(bug)), bug);
        EXPECT_EQ(versions_of(bug).empty(), source_of(bug).empty()) << to_string(bug);
    }
    EXPECT_EQ(names.size(), static_cast<std::size_t>(all_planted_bugs().back()) + 1);
    EXPECT_EQ(planted_bug_of("acknowledge"), std::nullopt);
    EXPECT_EQ(planted_bug_of(""), std::nullopt);
}

TEST(PlantedBugTest, a_cluster_hands_it_to_its_nodes_and_no_key_names_it) {
    ClusterConfig cluster = ClusterConfig::separate(1, 1);
    EXPECT_EQ(config_of(cluster, cluster.nodes[0])->bug, std::nullopt);
    cluster.bug = PlantedBug::kElectOutsideIsr;
    EXPECT_EQ(config_of(cluster, cluster.nodes[0])->bug, PlantedBug::kElectOutsideIsr);
    EXPECT_EQ(config_of(cluster, cluster.nodes[1])->bug, PlantedBug::kElectOutsideIsr);
    cluster.bug = std::nullopt;
    cluster.settings["variant"] = "elect_outside_isr";  // Ignored, like all unknown keys.
    EXPECT_EQ(config_of(cluster, cluster.nodes[0])->bug, std::nullopt);
}

}  // namespace
}  // namespace assize::model
