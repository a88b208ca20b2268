#include "scenarios/plan/format/schema.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/format/read_scenario.h"
#include "scenarios/plan/format/tables.h"
#include "scenarios/plan/format/toml_text.h"
#include "scenarios/plan/generate/plan_of.h"
#include "tests/scenarios/plan/format/files.h"
#include "tests/source_path.h"

namespace assize::scenarios {

namespace {

using Json = nlohmann::json;
using format::Language;

// Finds keys of a text that its schema does not have. If a schema has alternatives, any may match.
void find_unknown(const Json& schema, const format::Value& value, const std::string& path,
                  std::vector<std::string>& unknown) {
    if (schema.contains("anyOf")) {
        std::vector<std::string> fewest{"?"};
        bool first = true;
        for (const Json& each : schema["anyOf"]) {
            std::vector<std::string> these;
            find_unknown(each, value, path, these);
            if (first || these.size() < fewest.size()) fewest = these;
            first = false;
        }
        unknown.insert(unknown.end(), fewest.begin(), fewest.end());
        return;
    }
    if (const format::Array* array = value.array()) {
        if (!schema.contains("items")) return;
        for (const format::Value& each : *array) {
            find_unknown(schema["items"], each, path + "[]", unknown);
        }
    }
    const format::Table* table = value.table();
    if (!table) return;
    if (schema.value("type", "") != "object") return unknown.push_back(path + " is a table");
    for (const format::Entry& each : table->entries) {
        const std::string below = path + "." + each.key;
        if (schema.contains("properties") && schema["properties"].contains(each.key)) {
            find_unknown(schema["properties"][each.key], each.value, below, unknown);
        } else if (schema["additionalProperties"].is_object()) {
            find_unknown(schema["additionalProperties"], each.value, below, unknown);
        } else {
            unknown.push_back(below);
        }
    }
}

std::vector<std::string> unknown_keys(Language language, const std::string& text) {
    auto table = format::read_toml(text, "test.toml");
    EXPECT_TRUE(table);
    std::vector<std::string> unknown;
    find_unknown(Json::parse(json_schema(language)), format::Value::of(*table), "", unknown);
    return unknown;
}

const std::vector<std::string> kKeysOfOurTests{".variant", ".cluster.first_producer_epoch",
                                               ".cluster.places_in_order",
                                               ".cluster.refuses_early_fetches"};

TEST(JsonSchema, offers_the_switches_of_our_tests_only_for_plans) {
    for (const std::string& key : kKeysOfOurTests) {
        EXPECT_EQ(unknown_keys(Language::kScenario, key.substr(1) + " = 1"), std::vector{key});
        EXPECT_TRUE(unknown_keys(Language::kPlan, key.substr(1) + " = 1").empty());
    }
}

TEST(JsonSchema, knows_all_keys_of_the_library) {
    for (const auto& path : library_files()) {
        for (const std::string& key : unknown_keys(Language::kScenario, text_of(path)))
            EXPECT_TRUE(sim::contains(kKeysOfOurTests, key)) << path << key;
    }
}

TEST(JsonSchema, knows_all_keys_of_plans) {
    for (const auto& path : library_files()) {
        const auto scenario = read_scenario(text_of(path), path.string());
        ASSERT_TRUE(scenario);
        EXPECT_EQ(unknown_keys(Language::kPlan, to_toml(plan_of(*scenario, 1))),
                  std::vector<std::string>())
            << path;
    }
}

TEST(JsonSchema, knows_no_other_keys) {
    EXPECT_EQ(unknown_keys(Language::kScenario, "[cluster]\nbrokrs = 3\n[[fault]]\ncrush = 1\n"),
              (std::vector<std::string>{".cluster.brokrs", ".fault[].crush"}));
}

TEST(JsonSchema, says_of_every_key_what_it_is) {
    const Json schema = Json::parse(json_schema());
    EXPECT_EQ(schema["$schema"], "https://json-schema.org/draft/2020-12/schema");
    for (const auto& [key, what] : schema["properties"].items()) {
        EXPECT_FALSE(what["description"].get<std::string>().empty()) << key;
    }
    EXPECT_EQ(schema["properties"]["cluster"]["properties"]["brokers"]["maximum"], 100);
}

}  // namespace

}  // namespace assize::scenarios
