// Producers with transactions, with a coordinator that responds as a transcript specifies.

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/client/producer.h"
#include "tests/model/client/fake_cluster.h"
#include "tests/model/client/fake_transactions.h"
#include "tests/source_path.h"
#include "tests/transcript.h"

namespace assize::model::client {
namespace {

using Words = std::vector<std::string>;

std::string outcome_of(const TransactionCallResult& result) {
    if (result) return "done";
    return fmt::format("{}: {}", to_string(result.error().kind), to_string(result.error().code));
}

std::string outcome_of(const SendResult& result) {
    if (result) return fmt::format("offset {}", result->offset->value());
    return fmt::format("{} {}", to_string(result.error().code), to_string(result.error().fate));
}

wire::ErrorCode error_named(const std::string& name) {
    for (std::int16_t code = -1; code < 150; ++code) {
        const auto error = static_cast<wire::ErrorCode>(code);
        if (to_string(error) == name) return error;
    }
    ADD_FAILURE() << "no error " << name;
    return wire::ErrorCode::kNone;
}

wire::ApiKey request_named(const std::string& name) {
    if (name == "InitProducerId") return wire::ApiKey::kInitProducerId;
    if (name == "AddPartitionsToTxn") return wire::ApiKey::kAddPartitionsToTxn;
    if (name == "AddOffsetsToTxn") return wire::ApiKey::kAddOffsetsToTxn;
    if (name == "TxnOffsetCommit") return wire::ApiKey::kTxnOffsetCommit;
    EXPECT_EQ(name, "EndTxn");
    return wire::ApiKey::kEndTxn;
}

/// A producer with max.block.ms=5000. Each command returns its result, and the requests that the
/// coordinator received meanwhile.
///
///     version <level of transaction.version>   known to clients that connect from now on
///     init, begin, commit, abort
///     send <partition> <value>...              waits for the last one
///     offsets <offset> [member]                of orders-0, for the group `g`
///     answer <request> <error>                 to the next request of that kind
///     lose <request>                           does it, but its answer is lost
///     hold <request> <seconds>                 answers only then
///     refuse <error>                           the next batch
///     read <partition>                         all values in the log
class TransactionsStory {
public:
    TransactionsStory() : cluster_(1), coordinator_(cluster_) {
        cluster_.add_topic("orders", 2);
        cluster_.run_client([this](sim::Fiber& fiber) {
            Producer producer(fiber, cluster_.bootstrap(),
                              {.linger = 0_ms, .max_block = 5_s, .transactional_id = "t"});
            for (;;) {
                fiber.sleep(1_ms);
                if (!call_) continue;
                reported_ = call_(fiber, producer);
                call_ = {};
            }
        });
    }

    std::string operator()(const Words& words) {
        const std::string& verb = words.at(0);
        if (verb == "version") return set_version(words);
        if (verb == "answer") return script(words, {.error = error_named(words.at(2))});
        if (verb == "lose") return script(words, {.lose = true});
        if (verb == "hold") return script(words, {.delay = 1_s * std::stoll(words.at(2))});
        if (verb == "refuse") return reject(words);
        if (verb == "read") {
            return fmt::format("{}",
                               fmt::join(cluster_.values("orders", std::stoi(words.at(1))), " "));
        }
        return call(
            [&](sim::Fiber& fiber, Producer& producer) { return run(words, fiber, producer); });
    }

private:
    static std::string run(const Words& words, sim::Fiber& fiber, Producer& producer) {
        const std::string& verb = words.at(0);
        if (verb == "init") return outcome_of(producer.init_transactions(fiber));
        if (verb == "begin") return outcome_of(producer.begin_transaction(fiber));
        if (verb == "commit") return outcome_of(producer.commit_transaction(fiber));
        if (verb == "abort") return outcome_of(producer.abort_transaction(fiber));
        if (verb == "offsets") return send_offsets(words, fiber, producer);
        EXPECT_EQ(verb, "send");
        std::optional<SentRecord> last;
        for (std::size_t i = 2; i < words.size(); ++i) {
            const auto sent = producer.send(fiber, {.topic = "orders",
                                                    .partition = std::stoi(words.at(1)),
                                                    .value = wire::Bytes::copy_of(words.at(i))});
            if (!sent) return outcome_of(SendResult(sim::Failure(sent.error())));
            last = *sent;
        }
        return outcome_of(last->get(fiber));
    }
    static std::string send_offsets(const Words& words, sim::Fiber& fiber, Producer& producer) {
        GroupMetadata group{.group_id = "g"};
        if (words.size() > 2) {
            group.member_id = words.at(2);
            group.generation = 3;
        }
        const Offsets offsets = {{{"orders", 0}, {.offset = Offset(std::stoll(words.at(1)))}}};
        return outcome_of(producer.send_offsets_to_transaction(fiber, offsets, group));
    }

    std::string set_version(const Words& words) {
        coordinator_.transaction_version = static_cast<std::int16_t>(std::stoi(words.at(1)));
        coordinator_.features_epoch += 1;
        return "";
    }
    std::string script(const Words& words, const FakeTransactions::Script& script) {
        coordinator_.scripts[request_named(words.at(1))].push_back(script);
        return "";
    }
    std::string reject(const Words& words) {
        cluster_.produce_script.push_back({.error = error_named(words.at(1)), .append = false});
        return "";
    }
    std::string call(std::function<std::string(sim::Fiber&, Producer&)> call) {
        call_ = std::move(call);
        for (int i = 0; call_ && i < 1000; ++i) cluster_.sim.run_for(200_ms);
        std::string lines = call_ ? "never returns" : std::exchange(reported_, {});
        for (const std::string& request : std::exchange(coordinator_.requests, {})) {
            lines += "\n    " + request;
        }
        return lines;
    }

    FakeCluster cluster_;
    FakeTransactions coordinator_;
    std::function<std::string(sim::Fiber&, Producer&)> call_;
    std::string reported_;
};

class Transactions : public testing::TestWithParam<const char*> {};

TEST_P(Transactions, go_as_their_transcript_tells) {
    TransactionsStory story;
    expect_transcript(
        fmt::format("{}/{}.txt", source_path("tests/model/client/transactions"), GetParam()),
        std::ref(story));
}

INSTANTIATE_TEST_SUITE_P(Stories, Transactions,
                         testing::Values("commit_and_abort", "version_1", "illegal_calls",
                                         "abortable_errors", "fatal_errors", "timeouts", "offsets",
                                         "upgrade"),
                         [](const auto& story) { return std::string(story.param); });

}  // namespace
}  // namespace assize::model::client
