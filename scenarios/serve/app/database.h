#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <string_view>

#include "scenarios/kafka/nodes/cache.h"
#include "scenarios/plan/app_plan.h"
#include "scenarios/serve/app/command_runner.h"
#include "scenarios/serve/sockets/service_commands.h"
#include "sim/native/os/private_folder.h"
#include "sim/result.h"

namespace assize::scenarios::serve {

/// The files of one database server, whose administrator needs no password. The server therefore
/// listens only on a socket file in its private folder.
class Database {
public:
    enum class Time : bool { kReal, kVirtual };

    Database(const ServicePlan& plan, const os::PrivateFolder& folder, Time time);
    virtual ~Database() = default;

    /// Makes create() copy this folder instead of an empty database, unless the path is empty.
    void start_from(std::filesystem::path saved) { saved_ = std::move(saved); }
    /// Copies an empty database into the folder. That database is created once, in Assize's cache.
    /// Fails: The server is not installed, its setup fails, or a file cannot be written.
    virtual sim::Result<void, std::string> create() = 0;
    /// Makes `spec` start the server, and removes the lock files of a server that has crashed.
    virtual void prepare_start(ProgramSpec& spec) const = 0;
    /// Returns true if the server has finished its start and its recovery.
    virtual bool is_ready() const = 0;

    virtual ServiceProtocol protocol() const = 0;
    virtual std::uint16_t usual_port() const = 0;
    /// `host_and_port` is a text such as "127.0.0.1:5432".
    virtual std::string url(std::string_view host_and_port) const = 0;
    /// Returns the address of the server's socket, in the form of os::connect_socket().
    std::string address() const { return folder() / "socket"; }
    /// Returns the program of the server. Requires: create() has succeeded.
    const std::filesystem::path& server() const { return server_; }

protected:
    const std::filesystem::path& folder() const { return *short_path_; }
    Time time() const { return time_; }
    /// Returns ServicePlan::config as arguments for the shell, each with a space before it.
    const std::string& own_options() const { return own_options_; }
    /// Sets server(), and copies the folder that `fill` makes from the cache. That folder is made
    /// again if `program` or `settings` change.
    sim::Result<void, std::string> create_for(const std::filesystem::path& program,
                                              std::string_view settings,
                                              const real::FolderContent& fill);

private:
    const os::PrivateFolder short_path_;
    const Time time_;
    std::string own_options_;
    std::filesystem::path server_;
    std::filesystem::path saved_;
};

/// Leaves out the sockets of a server that runs, and the links to them.
sim::Result<void, std::string> copy_database(const std::filesystem::path& from,
                                             const std::filesystem::path& to);

}  // namespace assize::scenarios::serve
