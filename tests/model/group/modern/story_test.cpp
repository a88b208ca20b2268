#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <memory>
#include <sstream>
#include <string>
#include <vector>

#include "tests/model/group/modern/group_world.h"
#include "tests/source_path.h"
#include "tests/transcript.h"

namespace assize::model::group {
namespace {

using Words = std::vector<std::string>;
using HeartbeatRequest = wire::ConsumerGroupHeartbeatRequest;

constexpr const char* kStoryGroup = "readers";

Words split(const std::string& text, char separator) {
    Words parts;
    std::istringstream stream(text);
    for (std::string part; std::getline(stream, part, separator);) parts.push_back(part);
    return parts;
}

/// A group, its members and the topics that they read.
///
///     settings assignment_interval=<ms> max_size=<members>
///     create_topic <topic> <partitions>, delete_topic <topic>
///     join <member> topics=<a,b> regex=<expression> instance=<id> assignor=<name>
///          rack=<id> rebalance_timeout=<ms>
///     heartbeat <member> <epoch> owns=<topic>:<partitions> (or owns=none), and what join has
///     leave <member>, pause <member> instance=<id>     a static member pauses to come back
///     commit <member> <epoch> <topic>:<partitions>, fetch <member> <epoch>
///     describe, wait <ms>, move_coordinator
///
/// A heartbeat is answered with the epoch of the member and, if it is told any, its partitions.
class ModernGroupStory {
public:
    std::string operator()(const Words& words) {
        const std::string response = act(words);
        world_->wait(sim::Duration::zero());  // What the coordinator does beside the request.
        EXPECT_EQ(world_->loaded().groups(), world_->groups().groups());
        return response;
    }

private:
    std::string act(const Words& words) {
        const std::string& verb = words.at(0);
        if (verb == "settings") return set(words);
        if (verb == "create_topic") {
            world_->create_topic(words.at(1), std::stoul(words.at(2)));
        } else if (verb == "delete_topic") {
            world_->delete_topic(words.at(1));
        } else if (verb == "wait") {
            world_->wait(sim::Duration::milliseconds(std::stoll(words.at(1))));
        } else if (verb == "move_coordinator") {
            world_->move_coordinator();
        } else if (verb == "describe") {
            return describe();
        } else if (verb == "commit") {
            return commit(words);
        } else if (verb == "fetch") {
            return fetch(words);
        } else {
            return heartbeat(words);
        }
        return "";
    }

    std::string set(const Words& words) {
        ConsumerGroupSettings settings;
        for (std::size_t i = 1; i < words.size(); ++i) {
            const Words setting = split(words[i], '=');
            const auto value = std::stoi(setting.at(1));
            if (setting.at(0) == "max_size") settings.max_size = value;
            if (setting.at(0) == "assignment_interval") {
                settings.assignment_interval = sim::Duration::milliseconds(value);
            }
        }
        world_ = std::make_unique<GroupWorld>(settings);
        return "";
    }

    HeartbeatRequest request_of(const Words& words) const {
        HeartbeatRequest request{.group_id = kStoryGroup, .member_id = words.at(1)};
        std::size_t options = 2;
        if (words[0] == "leave") request.member_epoch = kLeaveEpoch;
        if (words[0] == "pause") request.member_epoch = kLeaveStaticEpoch;
        if (words[0] == "heartbeat") request.member_epoch = std::stoi(words.at(options++));
        if (words[0] == "join") {
            request.rebalance_timeout_ms = 60'000;
            request.topic_partitions.emplace();
        }
        for (; options < words.size(); ++options) add_option(request, words[options]);
        return request;
    }

    void add_option(HeartbeatRequest& request, const std::string& option) const {
        const std::string name = option.substr(0, option.find('='));
        const std::string value = option.substr(name.size() + 1);
        if (name == "topics") request.subscribed_topic_names = split(value, ',');
        if (name == "regex") request.subscribed_topic_regex = value;
        if (name == "instance") request.instance_id = value;
        if (name == "assignor") request.server_assignor = value;
        if (name == "rack") request.rack_id = value;
        if (name == "rebalance_timeout") request.rebalance_timeout_ms = std::stoi(value);
        if (name != "owns") return;
        if (!request.topic_partitions) request.topic_partitions.emplace();
        if (value == "none") return;
        const Words parts = split(value, ':');
        HeartbeatRequest::TopicPartition owned{.topic_id = world_->topics().find(parts.at(0))->id};
        for (const auto& each : split(parts.at(1), ',')) {
            owned.partitions.push_back(std::stoi(each));
        }
        request.topic_partitions->push_back(owned);
    }

    std::string heartbeat(const Words& words) {
        const auto response = world_->heartbeat(request_of(words));
        if (response.error_code != wire::ErrorCode::kNone) {
            return fmt::format("error: {}", to_string(response.error_code));
        }
        std::string reply = fmt::format("epoch {}", response.member_epoch);
        if (response.assignment) reply += ": " + text_of(response.assignment->topic_partitions);
        return reply;
    }

    template <class Topics>
    std::string text_of(const Topics& topics) const {
        if (topics.empty()) return "no partitions";
        std::map<std::string, std::string> by_name;
        for (const auto& topic : topics) {
            const auto* image = world_->topics().find(topic.topic_id);
            const std::string name = image ? image->name : "?";
            by_name[name] = fmt::format("{}:{}", name, fmt::join(topic.partitions, ","));
        }
        std::string text;
        for (const auto& [name, partitions] : by_name)
            text += (text.empty() ? "" : " ") + partitions;
        return text;
    }

    std::string describe() const {
        const auto group = world_->groups().describe(kStoryGroup);
        if (group.error_code != wire::ErrorCode::kNone) {
            return fmt::format("error: {}", to_string(group.error_code));
        }
        std::string text =
            fmt::format("{} in epoch {}, assigned in {} by {}\n", group.group_state,
                        group.group_epoch, group.assignment_epoch, group.assignor_name);
        for (const auto& member : group.members) {
            text += fmt::format("{} in epoch {} has {}, shall have {}\n", member.member_id,
                                member.member_epoch, text_of(member.assignment.topic_partitions),
                                text_of(member.target_assignment.topic_partitions));
        }
        return text;
    }

    std::string commit(const Words& words) const {
        const Words parts = split(words.at(3), ':');
        wire::OffsetCommitRequest request{.group_id = kStoryGroup,
                                          .generation_id_or_member_epoch = std::stoi(words.at(2)),
                                          .member_id = words.at(1)};
        request.topics.push_back({.name = parts.at(0)});
        for (const auto& each : split(parts.at(1), ',')) {
            request.topics[0].partitions.push_back({.partition_index = std::stoi(each)});
        }
        const std::int16_t version = words.size() > 4 ? 8 : 9;
        return std::string(to_string(world_->groups().check_commit(request, version)));
    }

    std::string fetch(const Words& words) const {
        const wire::OffsetFetchRequest::Group request{.group_id = kStoryGroup,
                                                      .member_id = words.at(1),
                                                      .member_epoch = std::stoi(words.at(2))};
        return std::string(to_string(world_->groups().check_fetch(request)));
    }

    std::unique_ptr<GroupWorld> world_ = std::make_unique<GroupWorld>();
};

class ModernGroupTranscripts : public testing::TestWithParam<std::string> {};

TEST_P(ModernGroupTranscripts, matches_the_recorded_transcript) {
    expect_transcript(source_path("tests/model/group/modern/transcripts/") + GetParam() + ".txt",
                      [story = std::make_shared<ModernGroupStory>()](const Words& words) {
                          return (*story)(words);
                      });
}

std::vector<std::string> stories() {
    std::vector<std::string> names;
    for (const auto& file :
         std::filesystem::directory_iterator(source_path("tests/model/group/modern/transcripts"))) {
        names.push_back(file.path().stem());
    }
    std::ranges::sort(names);
    return names;
}

INSTANTIATE_TEST_SUITE_P(, ModernGroupTranscripts, testing::ValuesIn(stories()),
                         [](const auto& story) { return story.param; });

}  // namespace
}  // namespace assize::model::group
