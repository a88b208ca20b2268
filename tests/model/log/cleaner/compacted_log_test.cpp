#include <fmt/format.h>
#include <gtest/gtest.h>
#include <rapidcheck.h>
#include <rapidcheck/gtest.h>

#include <map>
#include <ostream>

#include "model/planted_bug_list.h"
#include "tests/model/log/cleaner/clean_all.h"
#include "tests/model/log/log_world.h"

namespace assize::model::log {
namespace {

enum class Deed : std::uint8_t { kPut, kRoll, kClean, kSleep, kCrash, kCutPower, kCutPowerSoon };

struct LogStep {
    Deed deed;
    std::uint32_t a;
    std::uint32_t b;
};
std::ostream& operator<<(std::ostream& out, const LogStep& step) {
    constexpr std::array kNames{"put",   "roll",      "clean",         "sleep",
                                "crash", "cut power", "cut power soon"};
    return out << kNames[static_cast<std::size_t>(step.deed)] << " " << step.a << " " << step.b;
}

/// Writes few keys to a log, cleans it, and kills it at any moment. What a reader finds from the
/// start on is compared with a list of all that was written.
class CompactedLog {
public:
    CompactedLog(std::uint64_t seed, sim::DiskProfile profile,
                 std::optional<PlantedBug> bug = std::nullopt)
        : world_(std::move(profile), seed), bug_(bug) {
        config_.cleanup_compact = true;
        config_.cleanup_delete = false;
        config_.segment_bytes = 2000;
        config_.index_interval_bytes = 200;
        config_.delete_retention = sim::Duration::seconds(1);
    }

    /// Returns what is wrong, or nothing.
    std::string run(const std::vector<LogStep>& steps) {
        std::size_t next = 0;
        bool last_life = false;
        while (wrong_.empty() && !last_life) {
            last_life = next >= steps.size();
            world_.start([&](sim::Fiber& fiber, LogDirectory& directory) {
                const auto log = must_open(fiber, directory, options());
                check(fiber, *log);
                while (next < steps.size() && wrong_.empty()) {
                    const LogStep step = steps[next++];
                    cuts_power_ = step.deed == Deed::kCutPower;
                    if (cuts_power_ || step.deed == Deed::kCrash) return;
                    perform(fiber, *log, step);
                }
            });
            world_.run_until_idle();
            if (cuts_power_) world_.host().lose_power();
            world_.host().restore_power();
        }
        return wrong_;
    }

private:
    PartitionLogOptions options() const {
        PartitionLogOptions options = orders(config_);
        options.recovery_point = recovery_point_;
        return options;
    }

    void perform(sim::Fiber& fiber, PartitionLog& log, const LogStep& step) {
        switch (step.deed) {
            case Deed::kPut: return put(fiber, log, step);
            case Deed::kRoll: expect(log.roll(fiber).has_value(), "a roll fails"); return;
            case Deed::kClean: return clean(fiber, log);
            case Deed::kSleep: return fiber.sleep(sim::Duration::milliseconds(step.a % 2000));
            case Deed::kCutPowerSoon: {
                auto& simulation = world_.simulation();
                sim::Host& host = world_.host();
                simulation.at(simulation.now() + sim::Duration::microseconds(step.a % 4000),
                              [&host] { host.lose_power(); });
                return;
            }
            default: return;
        }
    }

    void put(sim::Fiber& fiber, PartitionLog& log, const LogStep& step) {
        std::vector<Keyed> records;
        for (std::uint32_t i = 0; i <= step.b % 3; ++i) {
            Keyed& record = records.emplace_back(Keyed{fmt::format("k{}", (step.a + i * i) % 7)});
            if ((step.a + i) % 5 != 0) record.value = fmt::format("{}", serial_++);
        }
        // It may come to be written whatever becomes of this fiber.
        const Offset end = log.log_end_offset();
        written_.resize(static_cast<std::size_t>(end.value()));
        written_.insert(written_.end(), records.begin(), records.end());
        const auto appended = log.append_as_leader(fiber, batch_of_keys(records), LeaderEpoch(0),
                                                   AppendOrigin::kClient);
        expect(appended.has_value(), "an append fails");
        log.maybe_increment_high_watermark(log.log_end_offset());
    }

    void clean(sim::Fiber& fiber, PartitionLog& log) {
        const auto cleaned = clean_all(
            fiber, log, clean_end_, [&] { recovery_point_ = log.recovery_point(); }, bug_);
        expect(cleaned && *cleaned, "a cleaning fails");
        if (!cleaned || !*cleaned) return;
        clean_end_ = **cleaned;
        check(fiber, log);
    }

    /// Reads from the start on and expects each record as it was written, in order, and of each
    /// key at least the last one. A deleted key may be gone with all its records.
    void check(sim::Fiber& fiber, PartitionLog& log) {
        const Offset end = log.log_end_offset();
        expect(end >= recovery_point_, "what was durable is gone");
        expect(end.value() <= std::ssize(written_), "the log became longer");
        if (!wrong_.empty()) return;
        written_.resize(static_cast<std::size_t>(end.value()));
        clean_end_ = std::min(clean_end_, log.segments().back()->base());
        std::map<std::string, std::int64_t> last_read;
        std::int64_t next = 0;
        for (const wire::Record& record : read_from_start(fiber, log)) {
            const std::int64_t offset = record.offset.value();
            expect(offset >= next, "offsets go back");
            next = offset + 1;
            const Keyed found = keyed(record);
            if (offset >= end.value() || found != written_[static_cast<std::size_t>(offset)]) {
                return expect(false, fmt::format("another record at {}", offset));
            }
            last_read[found.key] = offset;
        }
        for (const auto& [key, offset] : last_written()) {
            const auto read = last_read.find(key);
            const bool is_deleted = !written_[static_cast<std::size_t>(offset)].value;
            if (read == last_read.end() && is_deleted) continue;
            expect(read != last_read.end() && read->second == offset,
                   fmt::format("the last value of {}, at {}, is gone", key, offset));
        }
    }
    static Keyed keyed(const wire::Record& record) {
        Keyed keyed{std::string(record.key->text())};
        if (record.value) keyed.value = std::string(record.value->text());
        return keyed;
    }
    std::map<std::string, std::int64_t> last_written() const {
        std::map<std::string, std::int64_t> last;
        for (std::size_t i = 0; i < written_.size(); ++i) {
            last[written_[i].key] = static_cast<std::int64_t>(i);
        }
        return last;
    }

    std::vector<wire::Record> read_from_start(sim::Fiber& fiber, PartitionLog& log) {
        std::vector<wire::Record> all;
        Offset from = log.log_start_offset();
        while (from < log.log_end_offset()) {
            const auto data = log.read(
                fiber, {.from = from, .max_bytes = 700, .isolation = FetchIsolation::kLogEnd});
            expect(data && !data->records.empty(), "a read gives nothing");
            if (!wrong_.empty()) return all;
            for (const wire::RecordBatchView& batch : wire::BatchRange(data->records.span())) {
                expect(wire::check_crc(batch), "a batch is corrupt");
                auto records = batch.records();
                for (wire::Record& record : records.value()) {
                    if (record.offset >= from) all.push_back(std::move(record));
                }
                from = batch.next_offset();
            }
        }
        return all;
    }
    void expect(bool holds, const std::string& what) {
        if (!holds && wrong_.empty()) wrong_ = what;
    }

    LogWorld world_;
    const std::optional<PlantedBug> bug_;
    LogConfig config_;
    std::vector<Keyed> written_;  // By offset.
    std::int64_t serial_ = 0;
    Offset clean_end_{0};
    Offset recovery_point_{0};
    bool cuts_power_ = false;
    std::string wrong_;
};

rc::Gen<std::vector<LogStep>> log_steps() {
    const auto deed = rc::gen::weightedElement<Deed>({{20, Deed::kPut},
                                                      {5, Deed::kRoll},
                                                      {6, Deed::kClean},
                                                      {2, Deed::kSleep},
                                                      {1, Deed::kCrash},
                                                      {1, Deed::kCutPower},
                                                      {4, Deed::kCutPowerSoon}});
    const auto number = rc::gen::inRange<std::uint32_t>(0, 100'000);
    return rc::gen::scale(4.0,
                          rc::gen::container<std::vector<LogStep>>(rc::gen::build<LogStep>(
                              rc::gen::set(&LogStep::deed, deed), rc::gen::set(&LogStep::a, number),
                              rc::gen::set(&LogStep::b, number))));
}

RC_GTEST_PROP(CompactedLog, a_reader_sees_the_last_value_of_every_key, (std::uint64_t seed)) {
    RC_ASSERT(CompactedLog(seed, {}).run(*log_steps()) == "");
}

RC_GTEST_PROP(CompactedLog, the_last_value_of_every_key_is_read_when_nothing_unsynced_survives,
              (std::uint64_t seed)) {
    RC_ASSERT(CompactedLog(seed, nothing_survives()).run(*log_steps()) == "");
}

RC_GTEST_PROP(CompactedLog, the_last_value_of_every_key_is_read_after_process_crashes,
              (std::uint64_t seed)) {
    RC_ASSERT(CompactedLog(seed, everything_survives()).run(*log_steps()) == "");
}

/// Writes a record to a segment of its own.
void put_alone(sim::Fiber& fiber, PartitionLog& log, const Keyed& record, int epoch = 0) {
    ASSERT_TRUE(log.append_as_leader(fiber, batch_of_keys({record}), LeaderEpoch(epoch),
                                     AppendOrigin::kClient));
    ASSERT_TRUE(log.roll(fiber));
    log.maybe_increment_high_watermark(log.log_end_offset());
}

/// Segments too small to be merged.
const LogConfig kSmallSegments{.segment_bytes = 100, .cleanup_compact = true};

TEST(CompactedLog, a_gap_between_segments_is_no_loss_even_if_the_topic_is_compacted_no_more) {
    LogWorld world;
    Offset recovery_point(0);
    world.run([&](sim::Fiber& fiber, LogDirectory& directory) {
        const auto log = must_open(fiber, directory, orders(kSmallSegments));
        for (const char* key : {"a", "b", "a", "b", "c"}) put_alone(fiber, *log, {key, "1"});
        const auto checkpoint = [&] { recovery_point = log->recovery_point(); };
        ASSERT_TRUE(clean_all(fiber, *log, Offset(0), checkpoint));
        EXPECT_EQ(read_segments(fiber, *log), "2:a=1 | 3:b=1 | 4:c=1");
        // A crash while indexes are missing: all segments are checked.
        ASSERT_TRUE(
            directory.disk().unlink(fiber, "/data/orders-0/00000000000000000000.timeindex"));
    });
    world.run([&](sim::Fiber& fiber, LogDirectory& directory) {
        auto options = orders({.segment_bytes = 100});
        options.recovery_point = recovery_point;
        const auto log = must_open(fiber, directory, options);
        EXPECT_EQ(log->log_end_offset(), Offset(5));
        EXPECT_EQ(log->segment_bases().size(), 6U);
    });
}

TEST(CompactedLog, a_gap_between_segments_is_no_loss_if_the_recovery_point_is_lost) {
    LogWorld world;
    world.run([&](sim::Fiber& fiber, LogDirectory& directory) {
        const auto log = must_open(fiber, directory, orders(kSmallSegments));
        for (const char* key : {"a", "b", "a", "b", "c"}) put_alone(fiber, *log, {key, "1"});
        ASSERT_TRUE(clean_all(fiber, *log, Offset(0), [] {}));
    });
    world.run([&](sim::Fiber& fiber, LogDirectory& directory) {
        auto options = orders(kSmallSegments);
        options.is_recovery_point_lost = true;
        const auto log = must_open(fiber, directory, options);
        EXPECT_EQ(read_segments(fiber, *log), "2:a=1 | 3:b=1 | 4:c=1");
        EXPECT_EQ(log->recovery_point(), Offset(2));
    });
}

TEST(CompactedLog, recovery_knows_where_epochs_began_whose_records_are_gone) {
    LogWorld world;
    std::vector<EpochStart> epochs;
    world.run([&](sim::Fiber& fiber, LogDirectory& directory) {
        const auto log = must_open(fiber, directory, orders(kSmallSegments));
        for (int epoch = 0; epoch < 4; ++epoch) put_alone(fiber, *log, {"a", "1"}, epoch);
        ASSERT_TRUE(clean_all(fiber, *log, Offset(0), [] {}));
        EXPECT_EQ(read_segments(fiber, *log), "3:a=1");
        epochs = log->leader_epoch_cache().entries();
        ASSERT_EQ(epochs.size(), 4U);
        ASSERT_TRUE(
            directory.disk().unlink(fiber, "/data/orders-0/00000000000000000000.timeindex"));
    });
    world.run([&](sim::Fiber& fiber, LogDirectory& directory) {
        auto options = orders(kSmallSegments);
        options.recovery_point = Offset(4);
        const auto log = must_open(fiber, directory, options);
        EXPECT_EQ(log->leader_epoch_cache().entries(), epochs);
    });
}

TEST(CompactedLog, a_follower_that_skips_offsets_begins_its_segments_at_its_log_end) {
    with_log({.segment_bytes = 100}, [](sim::Fiber& fiber, PartitionLog& log) {
        const auto at = [](std::int64_t offset) {
            return batch_of_keys({{"a", "1"}},
                                 {.base_offset = Offset(offset), .leader_epoch = LeaderEpoch(0)});
        };
        ASSERT_TRUE(log.append_as_follower(fiber, at(0)));
        ASSERT_TRUE(log.append_as_follower(fiber, at(10)));
        EXPECT_EQ(log.segment_bases(), (std::vector{Offset(0), Offset(1)}));
        EXPECT_EQ(read_segments(fiber, log), "0:a=1 | 10:a=1");
    });
}

TEST(CompactedLog, a_reader_waits_when_the_next_record_is_not_committed_again_yet) {
    LogWorld world;
    const auto put = [](sim::Fiber& fiber, PartitionLog& log, const Keyed& record) {
        ASSERT_TRUE(log.append_as_leader(fiber, batch_of_keys({record}), LeaderEpoch(0),
                                         AppendOrigin::kClient));
        ASSERT_TRUE(log.roll(fiber));
    };
    world.run([&](sim::Fiber& fiber, LogDirectory& directory) {
        const auto log = must_open(fiber, directory, orders({.cleanup_compact = true}));
        for (const char* key : {"a", "b", "b"}) put(fiber, *log, {key, "1"});
        log->maybe_increment_high_watermark(Offset(3));
        ASSERT_TRUE(clean_all(fiber, *log, Offset(0), [] {}));
        EXPECT_EQ(read_segments(fiber, *log), "0:a=1 | 2:b=1");
    });
    world.run([&](sim::Fiber& fiber, LogDirectory& directory) {
        auto options = orders({.cleanup_compact = true});
        options.high_watermark = Offset(2);
        const auto log = must_open(fiber, directory, options);
        const auto data = log->read(
            fiber,
            {.from = Offset(1), .max_bytes = 1000, .isolation = FetchIsolation::kHighWatermark});
        ASSERT_TRUE(data);
        EXPECT_TRUE(data->records.empty());
    });
}

TEST(CompactedLog, a_planted_compaction_bug_is_found) {
    const std::vector<LogStep> steps{{Deed::kPut, 1, 0}, {Deed::kRoll, 0, 0}, {Deed::kClean, 0, 0}};
    EXPECT_EQ(CompactedLog(1, {}).run(steps), "");
    EXPECT_EQ(CompactedLog(1, {}, PlantedBug::kCompactAwayLastValue).run(steps),
              "the last value of k1, at 0, is gone");
}

}  // namespace
}  // namespace assize::model::log
