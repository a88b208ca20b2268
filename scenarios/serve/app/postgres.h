#pragma once

#include "scenarios/serve/app/database.h"

namespace assize::scenarios::serve {

/// Returns the folder that has the programs `postgres` and `initdb`. It is ASSIZE_POSTGRES_BIN, a
/// folder of PATH, or the folder of the newest release that a package has installed.
/// Fails: There is no such folder. The message has the command that installs PostgreSQL.
sim::Result<std::filesystem::path, std::string> find_postgres();

/// A PostgreSQL server with the superuser `postgres`, and with logical replication.
/// Departs: It runs with fsync=off and without autovacuum. A crash of its processes still loses no
/// commit, because the machine keeps running.
class Postgres final : public Database {
public:
    using Database::Database;

    sim::Result<void, std::string> create() override;
    void prepare_start(ProgramSpec& spec) const override;
    bool is_ready() const override;

    ServiceProtocol protocol() const override { return ServiceProtocol::kPostgres; }
    std::uint16_t usual_port() const override { return 5432; }
    std::string url(std::string_view host_and_port) const override;
};

}  // namespace assize::scenarios::serve
