#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/format/read_scenario.h"
#include "scenarios/plan/generate/plan_of.h"

namespace assize::scenarios {

namespace {

/// Reads a scenario whose producer has `keys`. A file r.jsonl with `lines` lies beside it.
auto read_with_binary_file(const std::string& lines,
                           const std::string& keys = "binary_file = 'r.jsonl'") {
    const auto folder =
        std::filesystem::temp_directory_path() / ("assize-binary-" + std::to_string(getpid()));
    std::filesystem::create_directory(folder);
    std::ofstream(folder / "r.jsonl") << lines;
    auto scenario = read_scenario(
        "[[topic]]\nname = 'orders'\n[[producer]]\ntopic = 'orders'\nrate = 10\n" + keys,
        (folder / "s.toml").string());
    std::filesystem::remove_all(folder);
    return scenario;
}

TEST(BinaryRecords, are_decoded_and_survive_in_the_plan) {
    const auto scenario =
        read_with_binary_file(R"({"key": "yAA=", "value": "", "headers": {"a b": "/w=="}})"
                              "\n\n"
                              R"({"key": null, "value": "e259"})"
                              "\n{}\n");
    ASSERT_TRUE(scenario) << to_string(scenario.error());
    const std::vector<BinaryRecord> expected{
        {.key = std::string("\xC8\0", 2), .value = "", .headers = {{"a b", "\xFF"}}},
        {.value = "{n}"},
        {}};
    EXPECT_EQ(scenario->producers.at(0).records, 3);
    const auto plan = read_plan(to_toml(plan_of(*scenario, 1)), "plan.toml");
    ASSERT_TRUE(plan) << to_string(plan.error());
    EXPECT_EQ(plan->producers.at(0).content, RecordTemplate{.binary_records = expected});
}

TEST(BinaryRecords, are_rejected_with_the_file_the_line_and_what_was_expected) {
    const auto expect_error = [](const std::string& line, const std::string& error) {
        const auto scenario = read_with_binary_file("{}\n\n" + line);
        ASSERT_FALSE(scenario) << line;
        EXPECT_PRED_FORMAT2(testing::IsSubstring, "r.jsonl:3: " + error,
                            to_string(scenario.error()));
    };
    expect_error("\xC8", "expected a JSON object such as");
    expect_error("[]", "expected a JSON object such as");
    expect_error(std::string(20'000, ' '), "expected a line of at most 16 KiB");
    expect_error(R"({"vaule": ""})", "unknown field 'vaule'");
    expect_error(R"({"key": 1})", "expected the key in base64");
    expect_error(R"({"value": "yAA"})", "expected the value in base64 with padding");
    expect_error(R"({"headers": []})", "expected headers such as");
    expect_error(R"({"headers": {"a": null}})", "expected the header 'a' in base64");
    expect_error(R"({"headers": {"assize-send": ""}})", "expected another name");
}

TEST(BinaryRecords, exclude_templates_and_need_base64_also_in_a_scenario) {
    const auto expect_error = [](const std::string& keys, const std::string& error) {
        const auto scenario = read_with_binary_file("{}", keys);
        ASSERT_FALSE(scenario) << keys;
        EXPECT_PRED_FORMAT2(testing::IsSubstring, error, to_string(scenario.error()));
    };
    expect_error("binary_file = 'r.jsonl'\nkey = 'a'", "expected 'binary_file' or 'key', not both");
    expect_error("binary_records = [{ value = 'a' }]", "expected base64 with padding");
}

}  // namespace

}  // namespace assize::scenarios
