// Transcripts of one coordinator: its responses to producers, its markers, and its recovery.

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "model/planted_bug_list.h"
#include "tests/model/transaction/coordinator_world.h"
#include "tests/source_path.h"
#include "tests/transcript.h"

namespace assize::model::transaction {
namespace {

using Words = std::vector<std::string>;
using wire::ErrorCode;

TopicPartition partition_of(const std::string& word) {
    const std::size_t dash = word.rfind('-');
    return {word.substr(0, dash), std::stoi(word.substr(dash + 1))};
}
ProducerIdentity producer_of(const std::string& word) {
    const std::size_t slash = word.find('/');
    return {ProducerId(std::stoll(word.substr(0, slash))),
            ProducerEpoch(static_cast<std::int16_t>(std::stoi(word.substr(slash + 1))))};
}
std::string text_of(const std::optional<ProducerIdentity>& producer) {
    return producer ? fmt::format("{}/{}", producer->id.value(), producer->epoch.value()) : "ok";
}

/// A producer is `<id>/<epoch>`.
///
///     init <id> [timeout=<ms>] [as <producer>]    InitProducerId
///     wear <id>                                   starts it until its epoch is the last
///     add <id> <producer> <partition>...          AddPartitionsToTxn by the leader of a partition
///     verify <id> <producer> <partition>
///     commit, abort <id> <producer> [old]         EndTxn, in version 5 or 4
///     written <id> <producer> <partition>...      partitions have their markers
///     state <id>
///     wait <seconds>
///     hold, committed, time_out                   records wait; they are committed; one is not
///     reload [<n>]                                another coordinator, with n uncommitted records
///     version <n>                                 transaction.version
///     producer_ids <n>                            the next new producer id; 0: there is none
class CoordinatorStory {
public:
    std::string operator()(const Words& words) {
        const std::string& verb = words.at(0);
        reported_.clear();
        if (verb == "init") init(words);
        if (verb == "wear") wear(words.at(1));
        if (verb == "add") add(words);
        if (verb == "verify") verify(words);
        if (verb == "commit" || verb == "abort") end(words);
        if (verb == "written") written(words);
        if (verb == "wait") world_.pass(1_s * std::stoll(words.at(1)));
        if (verb == "hold") world_.holds = true;
        if (verb == "committed") {
            world_.holds = false;
            world_.committed();
        }
        if (verb == "time_out") world_.time_out();
        if (verb == "reload") {
            world_.holds = false;
            world_.move_coordinator(words.size() > 1 ? std::stoul(words[1]) : world_.uncommitted());
        }
        if (verb == "version") {
            world_.version = static_cast<TransactionVersion>(std::stoi(words.at(1)));
        }
        if (verb == "producer_ids") world_.next_producer_id = std::stoll(words.at(1));
        if (verb == "state") describe(words.at(1));
        world_.pass(0_s);
        tell_markers();
        return reported_;
    }

private:
    void tell(const std::string& line) { reported_ += line + '\n'; }

    auto respond(const std::string& id) {
        return [this, id](const TransactionShard::ProducerResponse& respond, ErrorCode error) {
            if (error == ErrorCode::kNone) error = respond.error;
            tell(id + ": " +
                 (error == ErrorCode::kNone ? text_of(respond.producer)
                                            : std::string(to_string(error))));
        };
    }

    void init(const Words& words) {
        std::optional<ProducerIdentity> expected;
        std::int32_t timeout_ms = 60'000;
        for (std::size_t i = 2; i < words.size(); ++i) {
            if (words[i].starts_with("timeout=")) timeout_ms = std::stoi(words[i].substr(8));
            if (words[i] == "as") expected = producer_of(words.at(i + 1));
        }
        world_.apply<TransactionShard::ProducerResponse>(
            world_.transactions().init_producer_id({words.at(1), timeout_ms, expected},
                                                   world_.now()),
            respond(words[1]));
    }
    void wear(const std::string& id) {
        while (world_.transactions().describe(id).producer_epoch < kLastEpoch.value()) {
            world_.apply(world_.transactions().init_producer_id({id, 60'000}, world_.now()));
        }
    }
    void add(const Words& words) {
        std::set<TopicPartition> partitions;
        for (std::size_t i = 3; i < words.size(); ++i) partitions.insert(partition_of(words[i]));
        const std::string id = words.at(1);
        world_.apply<ErrorCode>(
            world_.transactions().add_partitions({id, producer_of(words.at(2))}, partitions,
                                                 TransactionVersion::k2, world_.now()),
            [this, id](ErrorCode response, ErrorCode error) {
                const ErrorCode reported = error == ErrorCode::kNone ? response : error;
                tell(id + ": " +
                     (reported == ErrorCode::kNone ? "ok" : std::string(to_string(reported))));
            });
    }
    void verify(const Words& words) {
        tell(std::string(to_string(world_.transactions().verify(
            {words.at(1), producer_of(words.at(2))}, partition_of(words.at(3))))));
    }
    void end(const Words& words) {
        const bool is_old = words.back() == "old";
        world_.apply<TransactionShard::ProducerResponse>(
            world_.transactions().end({words.at(1), producer_of(words.at(2))}, words[0] == "commit",
                                      is_old ? TransactionVersion::k0 : TransactionVersion::k2,
                                      world_.now()),
            respond(words[1]));
    }
    void written(const Words& words) {
        std::set<TopicPartition> partitions;
        for (std::size_t i = 3; i < words.size(); ++i) partitions.insert(partition_of(words[i]));
        world_.apply(world_.transactions().on_markers_written(words.at(1), producer_of(words.at(2)),
                                                              partitions, world_.now()));
    }
    void describe(const std::string& id) {
        const auto state = world_.transactions().describe(id);
        if (state.error_code != ErrorCode::kNone) {
            return tell(std::string(to_string(state.error_code)));
        }
        std::string line = fmt::format("{} {}/{}", state.transaction_state, state.producer_id,
                                       state.producer_epoch);
        for (const auto& topic : state.topics) {
            for (const auto partition : topic.partitions) {
                line += fmt::format(" {}-{}", topic.topic, partition);
            }
        }
        tell(line);
    }
    void tell_markers() {
        for (const TransactionMarkers& each : std::exchange(world_.markers, {})) {
            tell(fmt::format("markers: {} {} {} in {}", each.transactional_id,
                             text_of(each.producer), each.commit ? "COMMIT" : "ABORT",
                             transaction::text_of(each.partitions)));
        }
    }

    CoordinatorWorld world_;
    std::string reported_;
};

class CoordinatorTranscript : public testing::TestWithParam<const char*> {};

TEST_P(CoordinatorTranscript, matches_the_recorded_transcript) {
    CoordinatorStory story;
    expect_transcript(source_path("tests/model/transaction/transcripts/") + GetParam() + ".txt",
                      [&](const Words& words) { return story(words); });
}

INSTANTIATE_TEST_SUITE_P(All, CoordinatorTranscript,
                         testing::Values("producers_start", "transactions_end", "lost_answers",
                                         "old_clients", "timeouts", "epochs_run_out",
                                         "uncommitted_records", "another_coordinator",
                                         "forgotten_ids"),
                         [](const auto& story) { return std::string(story.param); });

TEST(CoordinatorPlantedBugs, markers_before_decision_does_not_wait_for_the_record) {
    const auto sent_before_commit = [](const config::BrokerConfig& config) {
        CoordinatorWorld world(config);
        const ProducerIdentity producer{ProducerId(1), ProducerEpoch(0)};
        world.apply(world.transactions().init_producer_id({"a", 60'000}, world.now()));
        world.apply(world.transactions().add_partitions({"a", producer}, {{"orders", 0}},
                                                        TransactionVersion::k2, world.now()));
        world.holds = true;
        world.apply(
            world.transactions().end({"a", producer}, true, TransactionVersion::k2, world.now()));
        return world.markers.size();
    };
    EXPECT_EQ(sent_before_commit({}), 0u);
    EXPECT_EQ(sent_before_commit({.bug = PlantedBug::kMarkersBeforeDecision}), 1u);
}

}  // namespace
}  // namespace assize::model::transaction
