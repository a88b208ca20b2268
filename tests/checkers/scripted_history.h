#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "model/events.h"
#include "sim/disk/events.h"
#include "sim/events.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Makes the events of one replica's log, with plain values in the fields that few tests look at.
struct ScriptedReplicaLog {
    std::int32_t broker;
    const char* topic_id;
    const char* path;

    model::LogCreated created(std::int64_t log_start = 0) const {
        return {.broker = broker, .topic_id = topic_id, .log_start = log_start, .path = path};
    }

    struct Loaded {
        std::int64_t log_end;
        std::int64_t log_start = 0;
        std::int64_t high_watermark = 0;
        std::int64_t recovery_point = 0;
    };
    model::LogLoaded loaded(const Loaded& found) const {
        return {.broker = broker,
                .topic_id = topic_id,
                .path = path,
                .log_start = found.log_start,
                .log_end = found.log_end,
                .high_watermark = found.high_watermark,
                .recovery_point = found.recovery_point,
                .clean_shutdown = false,
                .segments_scanned = 1,
                .bytes_cut = 0,
                .segments_cut = 0};
    }

    struct Batch {
        std::int64_t base;
        std::int64_t end;
        std::int32_t epoch;
        std::uint32_t crc = 0;
    };
    /// The batch has no producer id, and is in no transaction.
    model::BatchAppended appended(const Batch& batch,
                                  model::AppendedBy origin = model::AppendedBy::kClient) const {
        return {.broker = broker,
                .topic_id = topic_id,
                .base = batch.base,
                .end = batch.end,
                .leader_epoch = batch.epoch,
                .crc = batch.crc,
                .bytes = 100,
                .origin = origin,
                .producer_id = std::nullopt,
                .producer_epoch = std::nullopt,
                .base_sequence = std::nullopt,
                .transactional = false,
                .control = false};
    }

    struct Cut {
        std::int64_t from;
        std::int64_t to;
        std::int64_t high_watermark = 0;
    };
    model::LogTruncated truncated(const Cut& cut) const {
        return {.broker = broker,
                .topic_id = topic_id,
                .from = cut.from,
                .to = cut.to,
                .log_start = 0,
                .high_watermark = cut.high_watermark,
                .recovery_point = 0};
    }

    model::HighWatermarkMoved high_watermark_moved(
        std::int64_t from, std::int64_t to,
        model::HighWatermarkReason reason = model::HighWatermarkReason::kLeader) const {
        return {.broker = broker, .topic_id = topic_id, .from = from, .to = to, .reason = reason};
    }

    model::RecoveryPointMoved flushed(std::int64_t from, std::int64_t to) const {
        return {.broker = broker, .topic_id = topic_id, .from = from, .to = to};
    }

    /// The log has one record at each offset below `end`, and the cleaner keeps `kept` of them.
    model::LogCleaned cleaned(std::int64_t end, std::int64_t kept) const {
        return {.broker = broker,
                .topic_id = topic_id,
                .base = 0,
                .end = end,
                .records_before = end,
                .records_after = kept,
                .bytes_before = 100 * end,
                .bytes_after = 100 * kept};
    }
};

/// The base of all histories that tests tell by hand: a trace, its time and its processes.
/// A process is added when it is first named, and runs on the host with the same number.
class ScriptedHistory {
public:
    static constexpr const char* kPartition = "orders-0";
    static constexpr const char* kTopicId = "orders-id";

    /// `step` is the time that passes before each event.
    explicit ScriptedHistory(sim::Duration step = sim::Duration::zero()) : step_(step) {}

    sim::Trace& trace() { return trace_; }
    sim::Instant now() const { return now_; }
    void wait(sim::Duration duration) { now_ = now_ + duration; }
    sim::HostId host(std::string_view process) {
        return sim::HostId(emitter(process).process.value());
    }

    // --- Events.

    /// Tells an event about the records [begin, end) of a partition, by default the current one.
    template <class F>
    sim::EventId tell(std::string_view process, const F& event, const char* partition = nullptr,
                      std::int64_t begin = 0, std::int64_t end = 1) {
        const sim::NameId name = trace_.intern(partition ? partition : partition_.c_str());
        return tell_about(
            process, event,
            {.changed = sim::Changed::kYes,
             .subjects = {{"records", name, begin, end}, {"leader_epoch", name, 0, 1}}});
    }
    template <class F>
    sim::EventId tell_about(std::string_view process, const F& event, const sim::About& about) {
        wait(step_);
        return trace_.emit(now_, emitter(process), event, about);
    }
    /// Tells an event that no process states.
    template <class F>
    void world(const F& event, std::optional<sim::Subject> subject = std::nullopt) {
        sim::About about{.changed = sim::Changed::kYes};
        if (subject) about.subjects = std::span<const sim::Subject>(&*subject, 1);
        wait(step_);
        trace_.emit(now_, std::nullopt, event, about);
    }

    // --- Messages.

    struct Response {
        std::string_view sender;
        std::string_view receiver;
        std::string_view api;
        sim::MessageId id;
    };
    Response send_response(std::string_view sender, std::string_view receiver, std::string_view api,
                           std::optional<std::string_view> error = std::nullopt) {
        const Response response{sender, receiver, api, sim::MessageId(++messages_)};
        trace_.emit(
            now_, emitter(sender),
            model::MessageSent{api, model::MessageSide::kResponse, host(receiver), 1, 100, error},
            {.changed = sim::Changed::kNo, .message = response.id});
        return response;
    }
    void receive(const Response& response) {
        trace_.emit(now_, emitter(response.receiver),
                    model::MessageReceived{response.api, model::MessageSide::kResponse,
                                           host(response.sender), 1, 100},
                    {.changed = sim::Changed::kNo, .message = response.id});
    }
    /// A response is sent and received.
    void respond(std::string_view sender, std::string_view receiver, std::string_view api) {
        receive(send_response(sender, receiver, api));
    }

    // --- Processes and hosts.

    void start(std::string_view process) { tell(process, sim::ProcessStarted{host(process)}); }
    void crash(std::string_view process) { tell(process, sim::ProcessDied{sim::Death::kCrash}); }
    void pause(std::string_view process) { tell(process, sim::ProcessPaused{}); }
    void resume(std::string_view process) { tell(process, sim::ProcessResumed{}); }
    void lose_power(std::string_view process) {
        world(sim::HostLostPower{host(process)});
        tell(process, sim::ProcessDied{sim::Death::kPowerLoss});
    }
    void wipe(std::string_view process) {
        world(sim::HostWiped{host(process)});
        tell(process, sim::ProcessDied{sim::Death::kWipe});
    }
    /// A bit flips in all files on the disk.
    void rot(std::string_view process) {
        world(sim::BytesCorrupted{.host = host(process), .offset = 0, .mask = 1});
    }

protected:
    sim::Emitter emitter(std::string_view process) {
        auto found = processes_.find(process);
        if (found == processes_.end()) {
            const sim::ProcessId id(static_cast<std::uint32_t>(processes_.size()));
            found = processes_.emplace(process, id).first;
            trace_.add_process(process);
        }
        return {found->second, sim::IncarnationId(restarts_of(process) + 1)};
    }
    std::uint32_t& restarts_of(std::string_view process) { return restarts_[std::string(process)]; }

    /// Returns a broker's log of the current partition.
    ScriptedReplicaLog log_of(std::int32_t broker) const {
        return {broker, topic_id_.c_str(), partition_.c_str()};
    }

    sim::Trace trace_;
    std::string partition_ = kPartition;  // The current partition.
    std::string topic_id_ = kTopicId;     // The id of its topic.
    std::uint64_t messages_ = 0;

private:
    sim::Duration step_;
    sim::Instant now_ = sim::Instant::origin();
    std::map<std::string, sim::ProcessId, std::less<>> processes_;
    std::map<std::string, std::uint32_t> restarts_;
};

}  // namespace assize::checkers
