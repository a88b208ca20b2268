#pragma once

#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>

#include "scenarios/serve/app/command_runner.h"
#include "sim/native/os/private_folder.h"
#include "sim/result.h"

namespace assize::scenarios::serve {

/// Returns the folder that has the programs `postgres` and `initdb`. It is ASSIZE_POSTGRES_BIN, a
/// folder of PATH, or the folder of the newest release that a package has installed.
/// Fails: There is no such folder. The message has the command that installs PostgreSQL.
sim::Result<std::filesystem::path, std::string> find_postgres();

/// The files of one PostgreSQL server, whose superuser `postgres` needs no password. The server
/// therefore listens only on a socket file in its private folder.
/// Departs: It runs with fsync=off and without autovacuum. A crash of its processes still loses no
/// commit, because the machine keeps running.
class Postgres {
public:
    static constexpr std::uint16_t kPort = 5432;
    enum class Time : bool { kReal, kVirtual };

    /// Copies an empty database into `folder`. That database is created once, in Assize's cache.
    /// Fails: find_postgres() fails, initdb fails, or a file cannot be written.
    static sim::Result<std::unique_ptr<Postgres>, std::string> create(os::PrivateFolder folder,
                                                                      Time time);

    const std::filesystem::path& programs() const { return programs_; }
    /// Returns the address of the server's socket, in the form of os::connect_socket().
    std::string address() const { return *short_path_ / "socket"; }
    /// Makes `spec` start the server, and removes the lock files of a server that has crashed.
    void prepare_start(ProgramSpec& spec) const;
    /// Returns true if the server has finished its start and its recovery.
    bool is_ready() const;

private:
    Postgres() = default;

    std::filesystem::path programs_;
    os::PrivateFolder short_path_;
    Time time_ = Time::kReal;
};

}  // namespace assize::scenarios::serve
