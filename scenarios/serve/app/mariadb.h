#pragma once

#include "scenarios/serve/app/database.h"

namespace assize::scenarios::serve {

/// Returns the path of the program `mariadbd`.
/// Fails: It is not installed. The message has the command that installs it.
sim::Result<std::filesystem::path, std::string> find_mariadb();

/// A MariaDB server with the user `root` and the empty database `app`. It reads no option file.
/// Departs: A commit does not wait for the disk. A crash of the server still loses no commit,
/// because the machine keeps running.
class MariaDb final : public Database {
public:
    using Database::Database;

    sim::Result<void, std::string> create() override;
    void prepare_start(ProgramSpec& spec) const override;
    bool is_ready() const override;

    ServiceProtocol protocol() const override { return ServiceProtocol::kMySql; }
    std::uint16_t usual_port() const override { return 3306; }
    std::string url(std::string_view host_and_port) const override;
};

}  // namespace assize::scenarios::serve
