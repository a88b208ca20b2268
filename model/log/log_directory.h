#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "model/log/log_types.h"
#include "model/types.h"
#include "model/wire/error_code.h"
#include "sim/disk/disk.h"
#include "sim/disk/error.h"
#include "sim/fiber.h"
#include "sim/process.h"
#include "sim/result.h"
#include "sim/sync/condition.h"

namespace assize::model::log {

class PartitionLog;

/// A directory of logs. The first I/O error takes it offline until the process restarts: its logs
/// then answer KAFKA_STORAGE_ERROR, and waiting fibers are woken.
/// Its background work (flushing rolled segments, unlinking deleted files) is done by the fiber
/// that runs run_background().
/// Requires: goes before its process does.
class LogDirectory : sim::NonCopyable {
public:
    struct Options {
        std::string path;
        BrokerId broker;
        Uuid id = {};           // Zero: none yet.
        std::size_t index = 0;  // The position among the directories of the broker.
    };

    LogDirectory(sim::Incarnation incarnation, Options options)
        : incarnation_(incarnation),
          path_(std::move(options.path)),
          broker_(options.broker),
          id_(options.id),
          last_guard_(std::uint64_t{options.index} << 48) {}

    const std::string& path() const { return path_; }
    const sim::Incarnation& incarnation() const { return incarnation_; }
    BrokerId broker() const { return broker_; }
    /// Zero if meta.properties could not be read or written since the process started.
    const Uuid& id() const { return id_; }
    void set_id(const Uuid& id) { id_ = id; }
    sim::Disk& disk() const;
    /// Returns a guard that no log of this process has had. Each directory has its own range.
    /// Source: Kafka, VerificationGuard.INCREMENTING_ID.
    VerificationGuard next_guard() { return VerificationGuard(++last_guard_); }

    bool online() const { return online_; }
    /// Takes the directory offline because of an error. Returns the error code for clients.
    wire::ErrorCode fail(sim::DiskError error, std::string_view what);
    /// Returns the value of a disk operation. If the operation failed, calls fail() instead.
    template <class T>
    sim::Result<T, wire::ErrorCode> checked(sim::Result<T, sim::DiskError> result,
                                            std::string_view what) {
        if (!result) return sim::Failure(fail(result.error(), what));
        if constexpr (std::is_void_v<T>) {
            return {};
        } else {
            return std::move(*result);
        }
    }
    /// Sets the event that is notified when the directory fails. There is one listener, its owner.
    sim::Condition& failed() { return failed_; }
    void notify_failure_to(sim::Condition& condition) { on_failure_ = &condition; }

    /// Flushes a log up to `offset` in the background.
    void flush_later(std::weak_ptr<PartitionLog> log, Offset offset);
    /// Unlinks a file, or a directory with its content, at that time.
    void unlink_later(std::string path, sim::MonotonicInstant at);
    /// Runs the background work until the directory fails.
    void run_background(sim::Fiber& fiber);

private:
    struct Flush {
        std::weak_ptr<PartitionLog> log;
        Offset offset;
    };
    void do_flushes(sim::Fiber& fiber);
    void do_unlinks(sim::Fiber& fiber);

    sim::Incarnation incarnation_;
    std::string path_;
    BrokerId broker_;
    Uuid id_;
    std::uint64_t last_guard_;
    bool online_ = true;
    sim::Condition failed_;
    sim::Condition* on_failure_ = nullptr;
    sim::Condition work_;
    std::vector<Flush> flushes_;
    std::multimap<sim::MonotonicInstant, std::string> unlinks_;
};

}  // namespace assize::model::log
