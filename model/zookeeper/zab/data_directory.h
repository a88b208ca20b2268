#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

#include "model/wire/bytes.h"
#include "model/zookeeper/zab/types.h"
#include "sim/disk/disk.h"
#include "sim/sync/condition.h"

namespace assize::model::zookeeper::zab {

/// The folder `version-2` of a server, with the files `acceptedEpoch`, `currentEpoch`,
/// `log.<zxid>` and `snapshot.<zxid>`.
///
/// A server exits after any disk error. So no method returns one: the calling fiber waits forever,
/// and wait_for_failure() returns.
class DataDirectory {
public:
    /// Content of a file that has one record.
    struct Content {
        std::int64_t number;
        wire::Bytes bytes = {};
    };

    DataDirectory(sim::Disk& disk, const std::string& data_dir)
        : disk_(disk), path_(data_dir + "/version-2") {}

    /// Creates the folder if it is missing, and makes its entries durable.
    void create(sim::Fiber& fiber);
    /// Makes the entries of the folder durable.
    void sync(sim::Fiber& fiber);

    bool has(const std::string& name) const { return disk_.exists(path_of(name)); }
    /// Returns the zxids in the names of the files `<kind>.<zxid>`.
    std::set<Zxid> list(sim::Fiber& fiber, std::string_view kind);
    /// Opens a file, and creates it if it is missing.
    sim::File open(sim::Fiber& fiber, const std::string& name);
    wire::Bytes read(sim::Fiber& fiber, const std::string& name);
    void remove(sim::Fiber& fiber, const std::string& name);

    /// Replaces a file of one record, atomically and durably.
    void store(sim::Fiber& fiber, const std::string& name, const Content& content);
    /// Reads a file of one record. Returns none if it is damaged.
    std::optional<Content> load(sim::Fiber& fiber, const std::string& name);

    /// Returns the value of the result of an operation on a file, or calls fail().
    template <class T>
    T check(sim::Fiber& fiber, sim::Result<T, sim::DiskError> result, const std::string& name) {
        if (!result) fail(fiber, name, to_string(result.error()));
        if constexpr (!std::is_void_v<T>) return std::move(*result);
    }
    [[noreturn]] void fail(sim::Fiber& fiber, const std::string& name, std::string_view error);
    /// Returns the path and the error of the first failure.
    std::string wait_for_failure(sim::Fiber& fiber);

private:
    std::string path_of(const std::string& name) const { return path_ + "/" + name; }

    sim::Disk& disk_;
    const std::string path_;
    std::optional<std::string> failure_;
    sim::Condition failed_;
};

/// Returns the name of a file: "log.100000001".
std::string file_name(std::string_view kind, Zxid zxid);

}  // namespace assize::model::zookeeper::zab
