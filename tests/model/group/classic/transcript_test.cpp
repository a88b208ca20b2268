#include "tests/transcript.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "model/coordinator/record.h"
#include "model/group/classic/classic_groups.h"
#include "model/wire/messages/consumer_protocol_subscription.h"
#include "tests/source_path.h"

namespace assize::model::group {
namespace {

using namespace sim::literals;
using Words = std::vector<std::string>;

constexpr const char* kGroup = "readers";

wire::Bytes subscription_to(const std::string& topic) {
    wire::ConsumerProtocolSubscription subscription;
    subscription.topics = {topic};
    return coordinator::encode_with_prefix(0, subscription, 0);
}

/// A group, and members identified by names.
///
///     id <name>                           joins without a member id, and is given one
///     join <name> [protocols=a,b] [topic=t] [instance=i] [session=10s]
///     returns <name> instance=i           a static member that has lost its member id
///     sync <name> <generation> [<name>=<assignment>...]
///     heartbeat <name> <generation>
///     leave <name>...
///     wait <seconds>                      lets time pass; deadlines are acted on
///     hold, committed, lost <error>       the next records are not committed yet; now they are, or
///     not reload                              another coordinator takes over state
class GroupStory {
public:
    explicit GroupStory(config::BrokerConfig config = {}) : config_(std::move(config)) { start(); }

    std::string operator()(const Words& words) {
        const std::string& verb = words.at(0);
        reported_.clear();
        if (verb == "id" || verb == "join" || verb == "returns") join(verb, words);
        if (verb == "sync") sync(words);
        if (verb == "heartbeat") heartbeat(words);
        if (verb == "leave") leave(words);
        if (verb == "wait") wait(1_s * std::stoll(words.at(1)));
        if (verb == "hold") holds_ = true;
        if (verb == "committed") finish({wire::ErrorCode::kNone, true});
        if (verb == "lost") finish({wire::ErrorCode::kNotEnoughReplicas, false});
        if (verb == "reload") reload();
        if (verb == "state") return state();
        return reported_;
    }

private:
    coordinator::Now now() const {
        return {sim::MonotonicInstant::at(time_), 1'700'000'000'000 + time_ / 1_ms};
    }

    void start() {
        groups_ = std::make_unique<ClassicGroups>(config_, sim::Random(7).split("ids", lives_++));
    }

    static std::string option(const Words& words, const std::string& key, std::string otherwise) {
        for (const std::string& word : words) {
            if (word.starts_with(key + "=")) return word.substr(key.size() + 1);
        }
        return otherwise;
    }

    void join(const std::string& verb, const Words& words) {
        const std::string& name = words.at(1);
        wire::JoinGroupRequest request;
        request.group_id = kGroup;
        request.session_timeout_ms = std::stoi(option(words, "session", "45")) * 1000;
        request.rebalance_timeout_ms = 60'000;
        request.protocol_type = "consumer";
        if (verb == "join" && ids_.contains(name)) request.member_id = ids_[name];
        const std::string instance = option(words, "instance", "");
        if (!instance.empty()) request.group_instance_id = instance;
        std::string protocols = option(words, "protocols", "range") + ",";
        for (std::size_t comma = 0; (comma = protocols.find(',')) != std::string::npos;) {
            request.protocols.push_back({.name = protocols.substr(0, comma),
                                         .metadata = subscription_to(option(words, "topic", "t"))});
            protocols.erase(0, comma + 1);
        }
        const WaiterId waiter = waiter_of(name);
        groups_->join(request, {name, "/host", 9}, waiter, now());
        carry_out();
    }

    void sync(const Words& words) {
        wire::SyncGroupRequest request;
        request.group_id = kGroup;
        request.member_id = ids_[words.at(1)];
        request.generation_id = std::stoi(words.at(2));
        for (std::size_t i = 3; i < words.size(); ++i) {
            const std::size_t equals = words[i].find('=');
            request.assignments.push_back(
                {.member_id = ids_[words[i].substr(0, equals)],
                 .assignment = wire::Bytes::copy_of(words[i].substr(equals + 1))});
        }
        const WaiterId waiter = waiter_of(words.at(1));
        groups_->sync(request, waiter, now());
        carry_out();
    }

    void heartbeat(const Words& words) {
        wire::HeartbeatRequest request;
        request.group_id = kGroup;
        request.member_id = ids_[words.at(1)];
        request.generation_id = std::stoi(words.at(2));
        tell(words.at(1), to_string(groups_->heartbeat(request, now()).error_code));
        carry_out();
    }

    void leave(const Words& words) {
        wire::LeaveGroupRequest request;
        request.group_id = kGroup;
        for (std::size_t i = 1; i < words.size(); ++i) {
            request.members.push_back({.member_id = ids_[words[i]]});
        }
        const auto response = groups_->leave(request, now());
        for (std::size_t i = 0; i < response.members.size(); ++i) {
            tell(words[i + 1], to_string(response.members[i].error_code));
        }
        carry_out();
    }

    void wait(sim::Duration duration) {
        const sim::Duration end = time_ + duration;
        while (groups_->next_deadline() <= sim::MonotonicInstant::at(end)) {
            time_ = std::max(time_, groups_->next_deadline().since_origin());
            groups_->expire_next(now());
            carry_out();
        }
        time_ = end;
    }

    // --- Effects.

    void carry_out() {
        Effects effects = groups_->take_effects();
        for (const WaiterReply& reply : effects.replies) respond(reply);
        if (effects.records.empty()) return;
        written_ = std::move(effects);
        if (!holds_) finish({wire::ErrorCode::kNone, true});
    }

    void finish(WriteResult result) {
        holds_ = false;
        const Effects written = std::exchange(written_, {});
        if (result.is_in_log) {
            for (const auto& record : written.records) log_.push_back(record);
        }
        groups_->on_written(written.then, result, now());
        carry_out();
    }

    void reload() {
        groups_->on_unloaded();
        carry_out();
        start();
        for (const coordinator::CoordinatorRecord& record : log_) {
            groups_->replay(*coordinator::decode_key<wire::GroupMetadataKey>(record.key),
                            record.value
                                ? coordinator::decode_value<wire::GroupMetadataValue>(*record.value)
                                : std::nullopt);
        }
        groups_->on_loaded(now());
    }

    // --- Words.

    WaiterId waiter_of(const std::string& name) {
        waiters_.push_back(name);
        return WaiterId(waiters_.size() - 1);
    }

    void tell(const std::string& name, std::string_view what) {
        reported_ += fmt::format("{}: {}\n", name, what);
    }

    std::string name_of(const std::string& id) const {
        const auto named =
            std::ranges::find_if(ids_, [&](const auto& each) { return each.second == id; });
        return named == ids_.end() ? "a stranger" : named->first;
    }

    void respond(const WaiterReply& reply) {
        const std::string& name = waiters_[static_cast<std::size_t>(reply.to.value())];
        if (const auto* synced = std::get_if<wire::SyncGroupResponse>(&reply.response)) {
            const bool ok = synced->error_code == wire::ErrorCode::kNone;
            return tell(name, ok ? fmt::format("assigned '{}'", synced->assignment.text())
                                 : std::string(to_string(synced->error_code)));
        }
        const auto& joined = std::get<wire::JoinGroupResponse>(reply.response);
        const bool knows_id = joined.error_code == wire::ErrorCode::kMemberIdRequired ||
                              joined.error_code == wire::ErrorCode::kNone;
        if (knows_id) ids_[name] = joined.member_id;
        if (joined.error_code != wire::ErrorCode::kNone) {
            return tell(name, to_string(joined.error_code));
        }
        std::string members;
        for (const auto& member : joined.members) members += " " + name_of(member.member_id);
        tell(name, fmt::format("generation {}, {}{}{}", joined.generation_id,
                               joined.protocol_name.value_or("none"),
                               members.empty() ? "" : ", leads" + members,
                               joined.skip_assignment ? ", skips the assignment" : ""));
    }

    std::string state() const {
        const ClassicGroup* group = groups_->find(kGroup);
        if (!group) return "none";
        std::string members;
        for (const auto& [name, id] : ids_) {
            if (group->find(id)) members += " " + name;
        }
        return fmt::format("{}, generation {}, members{}", to_string(group->state()),
                           group->generation(), members.empty() ? " none" : members);
    }

    const config::BrokerConfig config_;
    std::unique_ptr<ClassicGroups> groups_;
    std::uint64_t lives_ = 0;
    sim::Duration time_ = 0_s;
    std::map<std::string, std::string> ids_;  // By name.
    std::vector<std::string> waiters_;
    Effects written_;
    bool holds_ = false;
    std::vector<coordinator::CoordinatorRecord> log_;
    std::string reported_;
};

void expect_story(const std::string& name, const config::BrokerConfig& config = {}) {
    GroupStory story(config);
    expect_transcript(source_path("tests/model/group/classic/transcripts/") + name + ".txt",
                      [&](const Words& words) { return story(words); });
}

TEST(ClassicGroupStory, first_members_match_the_transcript) {
    expect_story("first_members");
}
TEST(ClassicGroupStory, members_come_and_go_match_the_transcript) {
    expect_story("members_come_and_go");
}
TEST(ClassicGroupStory, silent_members_match_the_transcript) {
    expect_story("silent_members");
}
TEST(ClassicGroupStory, static_members_match_the_transcript) {
    expect_story("static_members");
}
TEST(ClassicGroupStory, a_coordinator_change_matches_the_transcript) {
    expect_story("another_coordinator");
}
TEST(ClassicGroupStory, records_that_are_lost_match_the_transcript) {
    expect_story("records_that_are_lost");
}
TEST(ClassicGroupStory, a_full_group_matches_the_transcript) {
    config::BrokerConfig config;
    config.group_max_size = 1;
    config.group_initial_rebalance_delay = 0_s;
    expect_story("a_full_group", config);
}

}  // namespace
}  // namespace assize::model::group
