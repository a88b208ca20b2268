// The simulated cluster answers every script of this folder as a real Kafka does.

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <map>
#include <string>
#include <vector>

#include "tests/conformance/apart.h"
#include "tests/conformance/script_damage.h"
#include "tests/conformance/script_file.h"
#include "tests/source_path.h"

namespace assize::conformance {
namespace {

const std::filesystem::path kFolder = source_path("tests/conformance");

/// Returns the reasons of exceptions.txt by script. A line is `area/name reason`.
std::map<std::string, std::string> exceptions() {
    std::map<std::string, std::string> found;
    std::ifstream file(kFolder / "exceptions.txt");
    for (std::string line; std::getline(file, line);) {
        if (line.empty() || line.starts_with("#")) continue;
        const std::size_t space = std::min(line.find(' '), line.size());
        found.emplace(line.substr(0, space), line.substr(space));
    }
    return found;
}

std::vector<std::string> scripts() {
    std::vector<std::string> found;
    for (const char* area :
         {"log", "fetch", "producer", "admin", "groups", "transactions", "security", "zookeeper"}) {
        for (const auto& file : std::filesystem::directory_iterator(kFolder / area)) {
            if (file.path().extension() != ".transcript") continue;
            found.push_back(std::string(area) + "/" + file.path().stem().string());
        }
    }
    std::ranges::sort(found);
    return found;
}

class ConformanceScript : public testing::TestWithParam<std::string> {};

TEST_P(ConformanceScript, is_answered_as_by_kafka) {
    const auto played = play_script_file((kFolder / (GetParam() + ".transcript")).string());
    ASSERT_TRUE(played) << played.error();
    const auto known = exceptions();
    const auto exception = known.find(GetParam());
    if (exception != known.end()) {
        EXPECT_FALSE(played->differences.empty())
            << GetParam() << " is the same now: remove it from exceptions.txt";
        return;
    }
    for (const auto& [line, difference] : played->differences) {
        ADD_FAILURE() << GetParam() << ".transcript:" << line << ": " << difference.path << ": "
                      << difference.expected << ", " << difference.actual;
    }
}

INSTANTIATE_TEST_SUITE_P(All, ConformanceScript, testing::ValuesIn(scripts()),
                         [](const auto& script) {
                             std::string name = script.param;
                             std::ranges::replace(name, '/', '_');
                             return name;
                         });

TEST(ConformanceScripts, that_are_damaged_do_no_harm) {
    for (const std::string& name : scripts()) {
        const auto script = read_script_file((kFolder / (name + ".transcript")).string());
        ASSERT_TRUE(script) << script.error();
        for (std::uint64_t seed = 1; seed <= 2; ++seed) {
            const auto play_damaged = [&] {
                static_cast<void>(play(damaged(*script, seed)));
                return 0;
            };
            EXPECT_EQ(run_apart(play_damaged, 60).kind, Ending::Kind::kReturned)
                << name << ", damaged with seed " << seed;
        }
    }
}

TEST(ConformanceExceptions, of_security_are_only_the_steps_of_share_and_streams_groups) {
    auto script = read_script_file(
        (kFolder / "security/rights_to_share_and_streams_groups.transcript").string());
    ASSERT_TRUE(script) << script.error();
    std::erase_if(script->steps, [](const Step& step) {
        const std::string api = step.text("ask");
        return api.find("Share") != std::string::npos || api.starts_with("Streams");
    });
    const auto played = play(*script);
    ASSERT_TRUE(played) << played.error().message;
    for (const auto& [line, difference] : played->differences) {
        ADD_FAILURE() << line << ": " << difference.path << ": " << difference.actual;
    }
}

TEST(ConformanceExceptions, name_scripts_and_give_reasons) {
    const std::vector<std::string> all = scripts();
    for (const auto& [script, reason] : exceptions()) {
        EXPECT_EQ(std::ranges::count(all, script), 1) << "there is no script " << script;
        EXPECT_GT(reason.size(), 10U) << script << " has no reason";
    }
}

}  // namespace
}  // namespace assize::conformance
