#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/native/supervisor/sandbox.h"
#include "sim/non_copyable.h"
#include "sim/result.h"

namespace assize::scenarios::real {

/// A file that this process and all JVMs of one release map into their memory. Hooks.java is the
/// other side. The JVMs stand still while this process runs, so no access needs a lock.
class HookFile : sim::NonCopyable {
public:
    /// The thread that has reached a trap. It waits until the trap is removed.
    struct Catch {
        std::string process;
        std::string thread;
        std::size_t place;
    };

    /// Creates the file, which is deleted with the object. Fails: The system reports an error.
    static sim::Result<std::unique_ptr<HookFile>, std::string> create(std::filesystem::path file);
    ~HookFile();

    void show_to(supervisor::Sandbox& jvm) const { jvm.mounts["hooks"] = file_; }

    /// Catches the thread of the named processes that makes visit number `visit` of these places,
    /// counted from 1. Returns the number of the trap.
    /// Fails: There are too many traps, or too many processes.
    sim::Result<std::size_t, std::string> set_trap(const std::vector<std::size_t>& places,
                                                   const std::vector<std::string>& processes,
                                                   std::int32_t visit);
    std::optional<Catch> catch_of(std::size_t trap) const;
    std::int32_t visits_left(std::size_t trap) const;
    void remove_trap(std::size_t trap);

    /// Returns the places that any thread has visited since the last call.
    std::vector<std::size_t> take_visited();
    /// Returns '1' for each of JaCoCo's probes that was executed, and '0' for the others. The text
    /// ends with the last '1'.
    std::string probes() const;

private:
    struct Layout;
    HookFile(std::filesystem::path file, Layout* mapped)
        : file_(std::move(file)), mapped_(mapped) {}

    std::filesystem::path file_;
    Layout* mapped_;
    std::size_t next_trap_ = 0;
};

}  // namespace assize::scenarios::real
