#include "model/group/group_trace.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/event_kind.h"
#include "sim/host.h"
#include "sim/simulation.h"
#include "tests/model/group/consumers.h"
#include "tests/source_path.h"
#include "tests/transcript.h"

namespace assize::model::group {
namespace {

/// The events of a trace, one per line.
class EventLines final : public sim::TraceSubscriber, private sim::FieldReader {
public:
    void on_event(const sim::Event& event) override {
        text_ += event.kind.name;
        event.kind.read_fields(event.payload, *this);
        text_ += '\n';
    }
    std::string take() { return std::exchange(text_, {}); }

private:
    void number(std::string_view field, std::int64_t value) override {
        text_ += fmt::format(" {}={}", field, value);
    }
    void text(std::string_view field, std::string_view value) override {
        text_ += fmt::format(" {}='{}'", field, value);
    }
    void flag(std::string_view field, bool value) override {
        text_ += fmt::format(" {}={}", field, value);
    }
    void numbers(std::string_view, const std::vector<std::int64_t>&) override {}
    void nothing(std::string_view field) override { text_ += fmt::format(" {}=none", field); }

    std::string text_;
};

/// Inserts a line break before a field that would exceed column 100.
std::string folded(std::string_view text) {
    std::string all;
    std::size_t width = 0;
    while (!text.empty()) {
        std::size_t end = 0;
        for (bool quoted = false; end < text.size() && text[end] != '\n'; ++end) {
            if (text[end] == ' ' && !quoted) break;
            if (text[end] == '\'') quoted = !quoted;
        }
        if (width > 0) {
            const bool breaks = width + 1 + end > 100;
            all += breaks ? "\n    " : " ";
            width = breaks ? 4 : width + 1;
        }
        all += text.substr(0, end);
        width += end;
        if (end < text.size() && text[end] == '\n') {
            all += '\n';
            width = 0;
        }
        text.remove_prefix(std::min(end + 1, text.size()));
    }
    return all;
}

/// A coordinator with a group whose members the commands define. Each command returns the events
/// that the coordinator emitted.
class TracedGroup {
public:
    TracedGroup() : broker_(start_broker()) {
        simulation_.trace().subscribe(events_);
        world_ = std::make_unique<ShardWorld>(
            config::BrokerConfig(),
            std::make_shared<GroupTrace>(broker_.incarnation(), "__consumer_offsets-0",
                                         LeaderEpoch(0)));
    }
    ~TracedGroup() { simulation_.trace().unsubscribe(events_); }

    std::string operator()(const std::vector<std::string>& words) {
        const std::string& command = words.at(0);
        const std::string name = words.size() > 1 ? words[1] : "";
        if (command == "topic") {
            world_->create_topic(kTopic, kPartitions);
        } else if (command == "classic") {
            members_[name] = std::make_unique<ClassicConsumer>();
        } else if (command == "modern") {
            members_[name] = std::make_unique<ModernConsumer>(name);
        } else if (command == "silent") {
            members_.erase(name);
        } else if (command == "leave") {
            members_.extract(name).mapped()->leave(*world_);
        } else if (command == "commit") {
            members_.at(name)->commit(*world_, std::stoi(words.at(2)), std::stoi(words.at(3)));
        } else if (command == "fetch") {
            fetch(std::stoi(name));
        } else if (command == "pass") {
            pass(std::stoi(name));
        } else if (command == "move") {
            world_->move_coordinator(world_->end());
        }
        return folded(with_names(events_.take()));
    }

private:
    sim::Process& start_broker() {
        return simulation_.add_host({.name = "broker-1"}).start("broker-1", [](sim::Fiber& fiber) {
            fiber.sleep(1_s);
        });
    }

    /// Active members send a request every second.
    void pass(int seconds) {
        for (int i = 0; i < seconds; ++i) {
            for (const auto& [name, member] : members_) {
                member->step(*world_);
                if (!member->id().empty()) names_[member->id()] = name;
            }
            // Without members there is nothing to do until the last second.
            const int skipped = members_.empty() ? seconds - i - 1 : 0;
            world_->pass(1_s + 1_s * skipped);
            i += skipped;
        }
    }

    void fetch(std::int32_t partition) {
        wire::OffsetFetchRequest::Group request{.group_id = kReaders};
        request.topics->emplace_back().name = kTopic;
        request.topics->back().partition_indexes = {partition};
        world_->groups().fetch(request, world_->end());
    }

    std::string with_names(std::string text) const {
        for (const auto& [id, name] : names_) {
            for (auto at = text.find(id); at != std::string::npos; at = text.find(id, at + 1)) {
                text.replace(at, id.size(), name);
            }
        }
        return text;
    }

    sim::Simulation simulation_{{.seed = 1}};
    EventLines events_;
    sim::Process& broker_;
    std::unique_ptr<ShardWorld> world_;
    std::map<std::string, std::unique_ptr<Consumer>> members_;
    std::map<std::string, std::string> names_;  // By member id.
};

void expect_events(const std::string& name) {
    TracedGroup group;
    expect_transcript(source_path("tests/model/group/transcripts/") + name + ".txt",
                      [&](const auto& words) { return group(words); });
}

TEST(GroupTraceTest, states_the_lifecycle_of_a_classic_group) {
    expect_events("facts_of_a_classic_group");
}

TEST(GroupTraceTest, states_the_lifecycle_of_a_group_of_the_new_protocol) {
    expect_events("facts_of_a_modern_group");
}

}  // namespace
}  // namespace assize::model::group
