#include <fmt/format.h>
#include <gtest/gtest.h>
#include <malloc.h>

#include <cstdint>
#include <cstdlib>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "checkers/check.h"
#include "checkers/core/property_table.h"
#include "tests/checkers/state/script.h"

namespace assize::checkers {
namespace {

/// The size of the runs, a multiple of 1000: ASSIZE_RECORDS=10000000 takes a minute for each.
std::int64_t records_of_long_run() {
    const char* text = std::getenv("ASSIZE_RECORDS");
    return text ? std::atoll(text) : 300'000;
}

/// A run in which one producer writes batches without keys to one partition, each send to the
/// offset of its number.
class LongRun {
public:
    /// Returns the send that the final read gets at an offset, if any.
    using Found = std::function<std::optional<std::int64_t>(std::int64_t offset)>;

    LongRun(std::int64_t records, const Found& found) {
        for (const char* name : {"producer-1", "broker-1", "reader-1"}) trace_.add_process(name);
        for (std::int64_t base = 0; base < records; base += kBatch) write(base);
        tell(kReader, model::ReaderAssigned{.partition = "orders-0", .from = 0});
        for (std::int64_t offset = 0; offset < records; ++offset) {
            const auto send = found(offset);
            if (!send) continue;
            tell(kReader, model::RecordDelivered{.partition = "orders-0",
                                                 .offset = offset,
                                                 .key = std::nullopt,
                                                 .value = value(*send)});
        }
        tell(kReader, model::FinalReadEnded{.partition = "orders-0", .from = 0, .end = records});
        verdict = checkers.finish({});
    }

    static std::string value(std::int64_t send) { return "producer-1/" + std::to_string(send); }
    /// Returns the number of cases of a property, and the summary of the first.
    std::string cases(Property property) const {
        return fmt::format("{}: {}", verdict.find(property)->cases,
                           verdict.find(property)->summary);
    }

private:
    static constexpr std::int32_t kBatch = 500;
    static constexpr sim::ProcessId kProducer{0}, kBroker{1}, kReader{2};

    void write(std::int64_t base) {
        const std::int64_t end = base + kBatch;
        const auto batch = static_cast<std::uint32_t>(base / kBatch);
        const std::vector<sim::Subject> about = {{"send", trace_.intern("producer-1"), base, end},
                                                 {"records", trace_.intern("orders-0"), base, end}};
        now_ = now_ + sim::Duration::milliseconds(2);
        for (std::int64_t send = base; send < end; ++send) {
            tell(kProducer, model::SendInvoked{.send = send,
                                               .topic = "orders",
                                               .partition = 0,
                                               .key = std::nullopt,
                                               .value = value(send),
                                               .acks = -1});
        }
        tell(kProducer,
             model::ProducerBatchSent{.partition = "orders-0",
                                      .batch = batch,
                                      .broker = model::BrokerId(1),
                                      .records = kBatch,
                                      .crc = batch,
                                      .attempt = 1,
                                      .acks = -1},
             about);
        model::BatchAppended appended{};
        appended.broker = 1;
        appended.base = base;
        appended.end = end;
        appended.crc = batch;
        appended.origin = model::AppendedBy::kClient;
        tell(kBroker, appended, about);
        tell(kBroker,
             model::HighWatermarkMoved{.broker = 1,
                                       .topic_id = "",
                                       .from = base,
                                       .to = end,
                                       .reason = model::HighWatermarkReason::kLeader},
             about);
        now_ = now_ + sim::Duration::milliseconds(3);
        for (std::int64_t send = base; send < end; ++send) {
            tell(kProducer, model::SendEnded{.send = send,
                                             .value = value(send),
                                             .outcome = model::SendOutcome::kOk,
                                             .partition = "orders-0",
                                             .offset = send,
                                             .error = ""});
        }
    }
    template <class Payload>
    void tell(sim::ProcessId process, const Payload& event,
              const std::vector<sim::Subject>& about = {}) {
        trace_.emit(now_, sim::Emitter{process, sim::IncarnationId(1)}, event,
                    {.changed = sim::Changed::kYes, .subjects = about});
    }

    sim::Trace trace_;
    sim::Instant now_ = sim::Instant::origin();

public:
    CheckerSet checkers{Script::idempotent(), trace_};
    Verdict verdict;
};

class OneAmongMany : public testing::Test {
protected:
    const std::int64_t records = records_of_long_run();
    const std::int64_t at = records / 3 + 7;
    const std::string name = LongRun::value(at);
    const std::string next = LongRun::value(at + 1);
};

TEST_F(OneAmongMany, a_changed_record_is_named) {
    const LongRun run(records, [&](std::int64_t offset) { return offset == at ? -at : offset; });
    EXPECT_EQ(run.cases(Property::kNoPhantom),
              "1: the final read received '" + LongRun::value(-at) + "', which was never sent");
    EXPECT_EQ(run.cases(Property::kAckedSurvives),
              "1: record " + name + " of orders-0 was acknowledged and then lost");
}

TEST_F(OneAmongMany, a_lost_record_is_named) {
    const LongRun run(records, [&](std::int64_t offset) {
        return offset == at ? std::nullopt : std::optional(offset);
    });
    EXPECT_EQ(run.cases(Property::kAtLeastOnce),
              "1: record " + name + " of orders-0 was acknowledged, but is missing");
    EXPECT_EQ(run.verdict.find(Property::kAckedSurvives)->exposure.at("survived"), records - 1);
}

TEST_F(OneAmongMany, a_repeated_record_is_named) {
    const LongRun run(records, [&](std::int64_t offset) { return offset == at + 1 ? at : offset; });
    EXPECT_EQ(run.cases(Property::kAtMostOnce),
              fmt::format("1: record {} of orders-0 was written twice, at offsets {} and {}", name,
                          at, at + 1));
}

TEST_F(OneAmongMany, two_swapped_records_are_named) {
    const LongRun run(records, [&](std::int64_t offset) {
        return offset == at ? at + 1 : offset == at + 1 ? at : offset;
    });
    EXPECT_EQ(run.cases(Property::kOrderProducer),
              "1: record " + next + " of orders-0 overtook " + name + ", which was sent before it");
}

TEST(LongRuns, all_of_many_lost_records_are_counted_and_few_are_kept) {
    LongRun run(5000, [](std::int64_t offset) {
        return offset % 2 == 0 ? std::nullopt : std::optional(offset);
    });
    for (const Property property : {Property::kAckedSurvives, Property::kAtLeastOnce,
                                    Property::kExactlyOnce, Property::kNoSkip}) {
        EXPECT_EQ(run.verdict.find(property)->cases, 2500) << to_string(property);
    }
    for (const Findings& each : run.checkers.findings())
        EXPECT_LE(std::ssize(each.violations), Findings::kKept);
}

TEST(LongRuns, a_record_in_a_batch_takes_less_than_eight_bytes) {
    const auto heap_after = [](std::int64_t records) {
        const LongRun run(records, [](std::int64_t offset) { return offset; });
        EXPECT_EQ(run.verdict.find(Property::kAckedSurvives)->exposure.at("survived"), records);
        return static_cast<std::int64_t>(mallinfo2().uordblks + mallinfo2().hblkhd);
    };
    const std::int64_t records = records_of_long_run();
    const std::int64_t before = heap_after(records);
    EXPECT_LT(heap_after(2 * records) - before, 8 * records);
}

}  // namespace
}  // namespace assize::checkers
