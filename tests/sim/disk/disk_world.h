#pragma once

#include <algorithm>
#include <cstdint>
#include <exception>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/disk/disk.h"
#include "sim/host.h"
#include "sim/invariant.h"
#include "sim/simulation.h"
#include "tests/sim/text_bytes.h"

namespace assize::sim {

inline Bytes filled(std::size_t count, char with) {
    return Bytes(count, static_cast<std::byte>(with));
}

// Profiles with only one possible result of a power loss.
inline DiskProfile nothing_survives() {
    return {.nothing_unsynced_survives = Chance::always(),
            .everything_unsynced_survives = Chance::never()};
}
inline DiskProfile everything_survives() {
    return {.nothing_unsynced_survives = Chance::never(),
            .everything_unsynced_survives = Chance::always()};
}
inline DiskProfile pages_choose(Chance survives, Chance is_torn) {
    return {.nothing_unsynced_survives = Chance::never(),
            .everything_unsynced_survives = Chance::never(),
            .unsynced_page_survives = survives,
            .unsynced_page_is_torn = is_torn};
}

/// A host with a disk, and one process at a time.
class DiskWorld {
public:
    explicit DiskWorld(DiskProfile profile = {}, std::uint64_t seed = 1)
        : simulation_({.seed = seed}),
          host_(simulation_.add_host({.name = "h", .disk = std::move(profile)})) {}

    Simulation& simulation() { return simulation_; }
    Host& host() { return host_; }
    Disk& disk() { return host_.disk(); }

    /// Runs a process to its end, and all other events.
    void run(std::function<void(Fiber&, Disk&)> body) {
        start(std::move(body));
        run_until_idle();
    }
    Process& start(std::function<void(Fiber&, Disk&)> body) {
        return host_.start("p", [body = std::move(body), this](Fiber& f) { body(f, disk()); });
    }
    /// Like the simulation's function, but throws the original exception of the process.
    void run_until_idle() {
        try {
            simulation_.run_until_idle();
        } catch (const ProcessFailure& failure) {
            std::rethrow_exception(failure.cause());
        }
    }
    void cut_power() {
        host_.lose_power();
        host_.restore_power();
    }
    /// Returns the content of a file, or none if it does not exist.
    std::optional<std::string> text(std::string_view path) {
        const auto bytes = disk().peek(path);
        if (!bytes) return std::nullopt;
        return text_of(*bytes);
    }

private:
    Simulation simulation_;
    Host& host_;
};

/// Returns the value of a result that the test expects to succeed.
template <class T>
void must(const Result<T, DiskError>& result) {
    INVARIANT(result.has_value(), to_string(result.error()).data());
}

inline File open_or_die(Fiber& fiber, Disk& disk, std::string_view path,
                        OpenMode mode = OpenMode::kCreateIfMissing) {
    return disk.open(fiber, path, mode).value();
}

/// Creates a file whose content and name are durable.
inline void put_durably(Fiber& fiber, Disk& disk, const std::string& path, const Bytes& bytes) {
    File file = open_or_die(fiber, disk, path);
    must(file.append(fiber, bytes));
    must(file.sync(fiber));
    must(disk.sync_directory(fiber, path.substr(0, std::max<std::size_t>(path.rfind('/'), 1))));
}

}  // namespace assize::sim
