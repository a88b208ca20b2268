// Consumers in groups, on a cluster: rebalances as their applications see them, and their
// positions.

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "model/client/admin/admin.h"
#include "model/config/parse.h"
#include "model/config/words.h"
#include "tests/model/client/groups/group_member.h"
#include "tests/model/cluster/world.h"
#include "tests/source_path.h"
#include "tests/transcript.h"

namespace assize::model::client {
namespace {

using Words = std::vector<std::string>;

/// Three brokers, and members identified by names. Each command returns the calls that the members'
/// applications received meanwhile.
///
///     topic <name> <partitions>
///     write <topic> <partition> <count>
///     start <name> [topics=a,b] [pattern=x] [commit=sync|async] [<key of Kafka>=<value>...]
///     stop, kill, restart, pause, resume <name>
///     stall <name> <seconds>        it does not call poll() for so long
///     subscribe <name> <topic>...
///     wait <seconds>
///     read                          the records that each member has read since the last time
///     committed                     the offsets that the group has committed
///     group                         its state and members
///     metadata <name>               what it would name in a transaction:
///     Consumer::group_metadata() crash, restore coordinator
class ConsumersStory : public ClusterWorld {
public:
    ConsumersStory() : ClusterWorld(ClusterConfig::combined(3)) { EXPECT_TRUE(start()); }
    ~ConsumersStory() {
        for (auto& [name, member] : members_) member.process->crash();
        sim().run_for(1_ms);
    }

    std::string operator()(const Words& words) {
        reported_.clear();
        const std::string& verb = words.at(0);
        if (verb == "topic") make_topic(words);
        if (verb == "write") write(words);
        if (verb == "start") start_member(words);
        if (verb == "stop") members_.at(words.at(1)).application->stop();
        if (verb == "kill") process(words).crash();
        if (verb == "restart") process(words).start();
        if (verb == "pause") process(words).pause();
        if (verb == "resume") process(words).resume();
        if (verb == "stall") {
            members_.at(words.at(1)).application->stall(1_s * std::stoll(words.at(2)));
        }
        if (verb == "subscribe") {
            members_.at(words.at(1)).application->subscribe({words.begin() + 2, words.end()});
        }
        if (verb == "wait") sim().run_for(1_s * std::stoll(words.at(1)));
        if (verb == "read") tell_read();
        if (verb == "committed") tell_committed();
        if (verb == "group") tell_group();
        if (verb == "metadata") tell(members_.at(words.at(1)).application->group_metadata());
        if (verb == "crash") crash_coordinator();
        if (verb == "restore") cluster().restart(crashed_);
        return reported_;
    }

private:
    struct Member {
        std::unique_ptr<GroupMember> application;
        sim::Process* process;
    };

    void tell(const std::string& line) { reported_ += line + "\n"; }
    sim::Process& process(const Words& words) { return *members_.at(words.at(1)).process; }

    void make_topic(const Words& words) {
        const auto error = create_topic(words.at(1), std::stoi(words.at(2)), 3);
        if (error != wire::ErrorCode::kNone) tell(std::string(to_string(error)));
    }

    void write(const Words& words) {
        const std::int32_t partition = std::stoi(words.at(2));
        auto request = production(words.at(1), Words(std::stoul(words.at(3)), "x"), -1);
        request.topic_data.front().partition_data.front().index = partition;
        ask(leader_name(words.at(1), partition), request, 9);
    }

    void start_member(const Words& words) {
        config::Settings settings{{"group.id", "readers"},
                                  {"client.id", words.at(1)},
                                  {"auto.offset.reset", "earliest"},
                                  {"enable.auto.commit", "false"}};
        GroupMember::Options options;
        for (std::size_t i = 2; i < words.size(); ++i) {
            const std::size_t equals = words[i].find('=');
            const std::string key = words[i].substr(0, equals);
            const std::string value = words[i].substr(equals + 1);
            if (key == "topics") {
                options.topics.clear();
                for (const auto topic : config::Words(value, ','))
                    options.topics.emplace_back(topic);
            } else if (key == "pattern") {
                options.pattern = value;
            } else if (key == "commit") {
                options.commit = value;
            } else {
                settings.insert_or_assign(key, value);
            }
        }
        const auto config = config::parse<config::ConsumerConfig>(settings);
        if (!config) return tell(config.error().message);
        Member& member = members_[words.at(1)];
        member.application =
            std::make_unique<GroupMember>(words.at(1), *config, options, cluster().bootstrap(),
                                          [this](const std::string& line) { tell(line); });
        member.process =
            &sim()
                 .add_host({.name = words.at(1)})
                 .start(words.at(1), [application = member.application.get()](sim::Fiber& fiber) {
                     application->run(fiber);
                 });
    }

    void tell_read() {
        for (auto& [name, member] : members_) {
            const std::string read = member.application->take_read();
            if (!read.empty()) tell(name + ":" + read);
        }
    }

    void tell_committed() {
        outside([this](sim::Fiber& fiber) {
            Admin admin(fiber, cluster().bootstrap(), {});
            const auto offsets = admin.group_offsets(fiber, "readers", StableOffsets::kYes);
            if (!offsets) return tell(std::string(to_string(offsets.error().code)));
            for (const auto& [partition, committed] : *offsets) {
                tell(fmt::format("{} {}", to_string(partition), committed.offset.value()));
            }
        });
    }

    void tell_group() {
        outside([this](sim::Fiber& fiber) {
            Admin admin(fiber, cluster().bootstrap(), {});
            const auto group = admin.describe_group(fiber, "readers");
            if (!group) return tell(std::string(to_string(group.error().code)));
            std::map<std::string, std::size_t> members;
            for (const DescribedMember& member : group->members) {
                members[member.client_id] = member.assignment.size();
            }
            std::string text;
            for (const auto& [name, partitions] : members) {
                text += fmt::format(" {}:{}", name, partitions);
            }
            tell(fmt::format("{} {}{}", group->type, group->state, text));
        });
    }

    void crash_coordinator() {
        outside([this](sim::Fiber& fiber) {
            Admin admin(fiber, cluster().bootstrap(), {});
            const auto group = admin.describe_group(fiber, "readers");
            if (group) crashed_ = cluster().name_of(group->coordinator);
        });
        cluster().crash(crashed_);
    }

    std::map<std::string, Member> members_;
    std::string crashed_;
    std::string reported_;
};

void expect_consumers_story(const std::string& name) {
    ConsumersStory story;
    expect_transcript(source_path("tests/model/client/groups/transcripts/") + name + ".txt",
                      [&](const Words& words) { return story(words); });
}

TEST(ConsumersInGroups, eager_rebalances_match_the_transcript) {
    expect_consumers_story("eager_rebalances");
}
TEST(ConsumersInGroups, cooperative_rebalances_match_the_transcript) {
    expect_consumers_story("cooperative_rebalances");
}
TEST(ConsumersInGroups, the_new_protocol_matches_the_transcript) {
    expect_consumers_story("the_new_protocol");
}
TEST(ConsumersInGroups, committed_positions_match_the_transcript) {
    expect_consumers_story("committed_positions");
}
TEST(ConsumersInGroups, automatic_commits_match_the_transcript) {
    expect_consumers_story("automatic_commits");
}
TEST(ConsumersInGroups, late_polls_match_the_transcript) {
    expect_consumers_story("late_polls");
}
TEST(ConsumersInGroups, dropped_members_match_the_transcript) {
    expect_consumers_story("dropped_members");
}
TEST(ConsumersInGroups, static_consumers_match_the_transcript) {
    expect_consumers_story("static_consumers");
}
TEST(ConsumersInGroups, topics_that_change_match_the_transcript) {
    expect_consumers_story("topics_that_change");
}
TEST(ConsumersInGroups, coordinators_that_die_match_the_transcript) {
    expect_consumers_story("coordinators_that_die");
}

}  // namespace
}  // namespace assize::model::client
