#include <fmt/format.h>
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "checkers/check.h"
#include "checkers/core/property_table.h"
#include "reports/json/verdict_json.h"
#include "reports/outline/outline_recorder.h"
#include "reports/trace/trace_reader.h"
#include "scenarios/run/history_file.h"
#include "sim/native/os/private_folder.h"
#include "sim/random.h"
#include "sim/trace_file.h"
#include "tests/checkers/state/scoped_packing.h"

namespace assize::scenarios {
namespace {

enum class SendsAs : bool { kSingleEvents, kRuns };
enum class ReadDamage : std::uint8_t { kNone, kChanged, kLost, kRepeated, kSwapped };
/// kOdd: sends also fail, end twice, never or too late, are invoked twice, or have bad values.
enum class SendsAre : bool { kAcknowledged, kOdd };

std::string all_events_in(const reports::EventLog& log) {
    std::string text;
    for (std::size_t i = 0; i < log.size(); ++i) {
        text +=
            fmt::format("\n{} {} {} {}", log[i].id.value(), log[i].at.since_origin().nanoseconds(),
                        log.process_of(i), log.kind_of(i));
        for (const auto& each : log.subjects_of(i))
            text += fmt::format(" {}[{},{})", log.text(each.name), each.begin, each.end);
        for (const auto& each : log.fields_of(i))
            text += fmt::format(" {}={}", log.text(each.name), log.to_text(each.value));
    }
    return text;
}

/// Random batches of a real and a simulated producer, and all that subscribers make of them.
class RandomBatches {
public:
    RandomBatches(std::uint64_t seed, SendsAs form, SendsAre sends, ReadDamage impact)
        : random_(seed), form_(form), is_odd_(sends == SendsAre::kOdd) {
        for (const char* name : kNames) trace_.add_process(name);
        checkers::RunConfig setup;
        setup.topics = {{.name = "orders", .partitions = 1}};
        setup.producers = {{.name = kNames[0], .enable_idempotence = true, .is_real = true},
                           {.name = kNames[1], .enable_idempotence = true}};
        setup.nodes = {{.id = 1, .name = "broker-1"}};
        checkers::CheckerSet checkers(setup, trace_);
        auto outliner = std::make_unique<reports::OutlineRecorder>(trace_, outline);
        HistoryRecorder recorder(trace_);
        reports::EventLog log;
        const reports::EventRecorder of_single_events(trace_, log);
        const auto folder = os::make_private_folder();
        const auto file = sim::TraceFile::create(**folder / "trace", trace_);

        for (std::int64_t batches = 1 + below(8); batches > 0; --batches) write_batch();
        read(kConsumer, ReadDamage::kNone);
        read(kReader, impact);
        tell(kReader, model::FinalReadEnded{"orders-0", 0, std::ssize(written_)});

        reports::RunSummary summary;
        summary.verdict = verdict = checkers.finish({});
        verdict_json = reports::to_verdict_json(summary);
        outliner.reset();
        recorder.write_lines([&](std::string_view line) { history += line; });
        events = all_events_in(log);
        if ((*file)->finish())
            of_file = all_events_in(reports::read_trace(**folder / "trace").value());
    }

    checkers::Verdict verdict;
    reports::RunOutline outline;
    std::string verdict_json, history, events, of_file;

private:
    static constexpr const char* kNames[] = {"real", "producer-1", "broker-1", "consumer-1",
                                             "reader-1"};
    static constexpr std::uint32_t kBroker = 2, kConsumer = 3, kReader = 4;
    struct Written {
        std::string value;
        std::optional<std::string> key;
    };

    void write_batch() {
        producer_ = static_cast<std::uint32_t>(below(2));
        prefix_ = fmt::format("{}{}", kNames[producer_], is_odd() ? ":" : "/");
        const auto count = static_cast<std::int32_t>(2 + below(40));
        const std::int64_t first = next_[producer_], base = std::ssize(written_);
        next_[producer_] += count;
        const bool has_keys = below(2) == 0;
        std::vector<std::optional<std::string>> keys;
        for (std::int64_t i = 0; i < count; ++i) {
            const std::int64_t key = has_keys ? below(5) : 0;
            keys.push_back(key > 0 ? std::optional(fmt::format("k\"{}", key)) : std::nullopt);
            written_.push_back({value_of(first + i), keys.back()});
        }
        has_gap_ = false;
        in_parts(count, [&](std::int64_t begin, std::int64_t end) {
            invoke(first + begin, std::span(keys).subspan(static_cast<std::size_t>(begin),
                                                          static_cast<std::size_t>(end - begin)));
        });
        const std::vector<sim::Subject> about = {
            {"send", trace_.intern(kNames[producer_]), first, first + count},
            {"records", trace_.intern("orders-0"), base, base + count}};
        const auto batch = static_cast<std::uint32_t>(base);
        tell(producer_,
             model::ProducerBatchSent{.partition = "orders-0",
                                      .batch = batch,
                                      .broker = model::BrokerId(1),
                                      .records = count,
                                      .crc = batch,
                                      .attempt = 1,
                                      .acks = -1},
             about);
        model::BatchAppended appended{};
        appended.broker = 1;
        appended.base = base;
        appended.end = base + count;
        appended.crc = batch;
        appended.origin = model::AppendedBy::kClient;
        tell(kBroker, appended, about);
        tell(kBroker,
             model::HighWatermarkMoved{.broker = 1,
                                       .topic_id = "",
                                       .from = base,
                                       .to = base + count,
                                       .reason = model::HighWatermarkReason::kLeader},
             about);
        if (is_odd()) now_ = now_ + sim::Duration::seconds(200);
        tell(producer_,
             model::ProducerBatchAcknowledged{.partition = "orders-0",
                                              .batch = batch,
                                              .records = count,
                                              .base_offset = model::Offset(base),
                                              .acks = -1},
             about);
        in_parts(count, [&](std::int64_t begin, std::int64_t end) {
            end_sends(first + begin, end - begin, base + begin);
        });
    }

    /// Calls emit(begin, end) for parts of [0, count), at the same or later times.
    template <class Emit>
    void in_parts(std::int64_t count, Emit emit) {
        for (std::int64_t begin = 0, end = 0; begin < count; begin = end) {
            end = below(2) == 0 ? count : begin + 1 + below(count - begin);
            now_ = now_ + sim::Duration::milliseconds(20 * below(3));
            if (is_odd()) {
                has_gap_ = true;
            } else {
                emit(begin, end);
            }
            if (is_odd()) emit(below(begin + 1), end);
        }
    }

    void invoke(std::int64_t first, sim::EventRun::Texts keys) {
        model::SendInvoked event{0, "orders", 0, std::nullopt, "", -1};
        if (is_odd()) event.partition.reset();
        if (is_odd()) event.transaction = 1;
        event.is_tombstone = is_odd();
        const bool has_keys = std::ranges::any_of(keys, [](auto& key) { return key.has_value(); });
        tell_sends(event, first, std::ssize(keys), has_keys ? keys : sim::EventRun::Texts(),
                   [&](std::int64_t i) { event.key = keys[static_cast<std::size_t>(i)]; });
    }

    void end_sends(std::int64_t first, std::int64_t count, std::int64_t base) {
        model::SendEnded event{0, "", model::SendOutcome::kOk, "orders-0", std::nullopt, ""};
        if (is_odd() && !has_gap_) {  // Checkers rely on a failed send having been invoked.
            event.outcome = below(2) == 0 ? model::SendOutcome::kFail : model::SendOutcome::kInfo;
            event.error = "REQUEST_TIMED_OUT";
        }
        const bool has_offset = event.error.empty() && !is_odd();
        tell_sends(event, first, count, {}, [&](std::int64_t i) {
            if (has_offset) event.offset = base + i;
        });
    }

    /// `prepare(i)` sets the fields of the i-th event, besides its number and value.
    template <class Payload, class Prepare>
    void tell_sends(Payload& event, std::int64_t first, std::int64_t count,
                    sim::EventRun::Texts keys, Prepare prepare) {
        for (std::int64_t i = 0; i < count; ++i) {
            const std::string value = value_of(first + i);
            event.send = first + i;
            event.value = value;
            prepare(i);
            const std::vector<sim::Subject> about = {
                {"send", trace_.intern(kNames[producer_]), event.send, event.send + 1}};
            if (form_ == SendsAs::kRuns) {
                return trace_.emit_run(now_, emitter(producer_), event, {sim::Changed::kYes, about},
                                       count, keys);
            }
            tell(producer_, event, about);
        }
    }

    void read(std::uint32_t reader, ReadDamage impact) {
        std::vector<Written> found = written_;
        // The first batch has two records or more, of one producer.
        const auto at = static_cast<std::size_t>(
            impact == ReadDamage::kSwapped ? 0 : below(std::ssize(found) - 1));
        if (impact == ReadDamage::kChanged) found[at].value += "x";
        if (impact == ReadDamage::kRepeated) found[at + 1] = found[at];
        if (impact == ReadDamage::kSwapped) std::swap(found[at], found[at + 1]);
        tell(reader, model::ReaderAssigned{.partition = "orders-0", .from = 0});
        for (std::size_t i = 0; i < found.size(); ++i) {
            now_ = now_ + sim::Duration::milliseconds(below(2));
            if (impact == ReadDamage::kLost && i == at) continue;
            tell(reader, model::RecordDelivered{"orders-0", static_cast<std::int64_t>(i),
                                                found[i].key, found[i].value});
        }
    }

    template <class Payload>
    void tell(std::uint32_t process, const Payload& event,
              const std::vector<sim::Subject>& about = {}) {
        trace_.emit(now_, emitter(process), event, {sim::Changed::kYes, about});
    }
    static sim::Emitter emitter(std::uint32_t process) {
        return {sim::ProcessId(process), sim::IncarnationId(1)};
    }
    std::string value_of(std::int64_t send) const { return prefix_ + std::to_string(send); }
    std::int64_t below(std::int64_t bound) {
        return static_cast<std::int64_t>(random_.below(static_cast<std::uint64_t>(bound)));
    }
    bool is_odd() { return is_odd_ && below(8) == 0; }

    sim::Random random_;
    const SendsAs form_;
    const bool is_odd_;
    sim::Trace trace_;
    sim::Instant now_ = sim::Instant::origin();
    std::uint32_t producer_ = 0;
    std::string prefix_;
    bool has_gap_ = false;  // In the events of the current batch.
    std::int64_t next_[2] = {0, 90};
    std::vector<Written> written_;
};

RC_GTEST_PROP(EventRuns, give_the_verdict_outline_history_and_trace_of_their_single_events, ()) {
    const auto seed = *rc::gen::resize(100, rc::gen::arbitrary<std::uint64_t>());
    const auto impact =
        *rc::gen::element(ReadDamage::kNone, ReadDamage::kChanged, ReadDamage::kLost,
                          ReadDamage::kRepeated, ReadDamage::kSwapped);
    const auto sends = *rc::gen::element(SendsAre::kAcknowledged, SendsAre::kOdd, SendsAre::kOdd);
    const RandomBatches singles(seed, SendsAs::kSingleEvents, sends, impact);
    const checkers::ScopedPacking packing(
        {.block_bits = *rc::gen::element(1u, 3u, 8u), .plain_blocks = 1});
    const RandomBatches runs(seed, SendsAs::kRuns, sends, impact);

    RC_ASSERT(runs.events == singles.events);
    RC_ASSERT(runs.of_file == singles.events);
    RC_ASSERT(runs.verdict_json == singles.verdict_json);
    RC_ASSERT(runs.history == singles.history);
    RC_ASSERT(runs.outline == singles.outline);
    if (sends == SendsAre::kOdd) return;
    using checkers::Property;
    constexpr Property kBrokenBy[] = {Property::kAckedSurvives, Property::kNoPhantom,
                                      Property::kAtLeastOnce, Property::kAtMostOnce,
                                      Property::kOrderProducer};
    RC_ASSERT(
        runs.verdict.find(kBrokenBy[static_cast<int>(impact)])->status ==
        (impact == ReadDamage::kNone ? checkers::Status::kHeld : checkers::Status::kViolated));
}

}  // namespace
}  // namespace assize::scenarios
