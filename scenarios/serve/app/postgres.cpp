#include "scenarios/serve/app/postgres.h"

#include <fmt/format.h>
#include <sys/shm.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cstdlib>
#include <fstream>
#include <sstream>
#include <utility>
#include <vector>

#include "model/config/words.h"
#include "reports/words/quoting.h"
#include "scenarios/kafka/nodes/distribution.h"
#include "sim/native/os/input_file.h"
#include "sim/running_hash.h"

namespace assize::scenarios::serve {

namespace {

using Folder = std::filesystem::path;

/// The settings that make a server cheap to start and to leave idle.
constexpr std::string_view kPostgresSettings = R"(
listen_addresses = ''
unix_socket_directories = '.'
fsync = off
autovacuum = off
jit = off
shared_buffers = 16MB
dynamic_shared_memory_type = mmap
bgwriter_delay = 10s
log_checkpoints = off
timezone = 'UTC'
log_timezone = 'UTC'
)";

/// PostgreSQL refuses to run as root, so root runs it as the user `nobody`.
std::optional<uid_t> user_for_postgres() {
    return geteuid() == 0 ? std::optional<uid_t>(65'534) : std::nullopt;
}

bool has_postgres(const Folder& folder) {
    return access((folder / "postgres").c_str(), X_OK) == 0 &&
           access((folder / "initdb").c_str(), X_OK) == 0;
}

void give_to_user(const Folder& folder, std::optional<uid_t> user) {
    if (!user) return;
    // If this fails, the server says in its log which file it cannot use.
    [[maybe_unused]] int result = lchown(folder.c_str(), *user, *user);
    std::error_code ignored;
    for (const auto& each : std::filesystem::recursive_directory_iterator(folder, ignored))
        result = lchown(each.path().c_str(), *user, *user);
}

sim::Result<void, std::string> copy_database(const Folder& from, const Folder& to) {
    std::error_code error;
    std::filesystem::copy(from, to, std::filesystem::copy_options::recursive, error);
    if (!error) return {};
    return sim::Failure(fmt::format("cannot copy the database {} to {}: {}", from.string(),
                                    to.string(), error.message()));
}

/// Runs initdb in a temporary folder. If it runs as another user, that user may have no access to
/// the cache or to $TMPDIR.
sim::Result<void, std::string> create_database(const Folder& programs, const Folder& into) {
    const os::PrivateFolder work =
        TRY(os::make_private_folder(user_for_postgres() ? "/tmp" : nullptr));
    give_to_user(*work, user_for_postgres());
    const Folder log = *work / "initdb.log";
    os::ChildProcess initdb;
    const auto started =
        initdb.start({programs / "initdb", "--pgdata=data", "--username=postgres", "--auth=trust",
                      "--encoding=UTF8", "--locale=C", "--no-sync", "--wal-segsize=1"},
                     {.file = log, .folder = *work, .user = user_for_postgres()});
    if (!started) return sim::Failure("cannot start initdb: " + started.error());
    if (initdb.wait() != 0) return sim::Failure("initdb has failed:\n" + os::end_of_file(log));
    std::ofstream(*work / "data/postgresql.conf", std::ios::app) << kPostgresSettings;
    return copy_database(*work / "data", into);
}

/// Returns the place of the empty database in the cache, which changes with the installation.
Folder place_of_database(const Folder& programs) {
    struct stat server{};
    stat((programs / "postgres").c_str(), &server);
    sim::RunningHash hash;
    hash.add(std::string_view(fmt::format("{} {} {} {}", programs.string(), server.st_size,
                                          server.st_mtime, kPostgresSettings)));
    return real::cache_folder() / fmt::format("postgres-{:016x}", hash.value());
}

}  // namespace

sim::Result<std::filesystem::path, std::string> find_postgres() {
    std::vector<Folder> folders;
    const char* chosen = std::getenv("ASSIZE_POSTGRES_BIN");
    const char* path = chosen ? chosen : std::getenv("PATH");
    for (const std::string_view each : model::config::Words(path ? path : "", ':'))
        folders.emplace_back(each);
    // Debian and Red Hat install the server outside PATH.
    for (int release = 40; !chosen && release >= 11; --release) {
        folders.emplace_back(fmt::format("/usr/lib/postgresql/{}/bin", release));
        folders.emplace_back(fmt::format("/usr/pgsql-{}/bin", release));
    }
    for (const Folder& each : folders) {
        // A folder of PATH may have only links to some of the programs.
        std::error_code error;
        const Folder own = std::filesystem::canonical(each / "postgres", error).parent_path();
        if (each.is_absolute() && !error && has_postgres(own)) return own;
    }
    return sim::Failure(
        fmt::format("PostgreSQL is not installed{}; run `sudo apt-get install postgresql`, or set "
                    "ASSIZE_POSTGRES_BIN to the folder that has postgres and initdb",
                    chosen ? fmt::format(" in {}", chosen) : ""));
}

sim::Result<std::unique_ptr<Postgres>, std::string> Postgres::create(os::PrivateFolder folder,
                                                                     Time time) {
    std::unique_ptr<Postgres> made(new Postgres);
    made->programs_ = TRY(find_postgres());
    made->short_path_ = os::with_short_path(folder);
    made->time_ = time;
    const Folder empty = place_of_database(made->programs_);
    TRY(real::make_once(
        empty, [&](const Folder& into) { return create_database(made->programs_, into); }));
    TRY(copy_database(empty, *folder));
    std::error_code ignored;
    std::filesystem::create_symlink(fmt::format(".s.PGSQL.{}", kPort),
                                    fmt::format("{}:{}", made->address(), kPort), ignored);
    if (time == Time::kReal) give_to_user(*folder, user_for_postgres());
    return made;
}

void Postgres::prepare_start(ProgramSpec& spec) const {
    std::error_code ignored;
    std::filesystem::remove(*short_path_ / "postmaster.pid", ignored);
    std::filesystem::remove(*short_path_ / fmt::format(".s.PGSQL.{}.lock", kPort), ignored);
    // After SIGTERM, the server would wait for its clients. A service manager sends SIGINT instead.
    spec.words.back() = fmt::format(
        R"({} -D "$ASSIZE_SERVICE_DIR" -p {} & trap 'kill -INT $!; wait $!; exit' TERM; wait $!)",
        reports::for_shell((programs_ / "postgres").string()), kPort);
    spec.working_folder = "/";
    spec.user = user_for_postgres();
}

/// Source: "The postmaster.pid file" in PostgreSQL's src/include/utils/pidfile.h.
bool Postgres::is_ready() const {
    constexpr std::size_t kSharedMemoryLine = 6, kStatusLine = 7;
    std::ifstream file(*short_path_ / "postmaster.pid");
    std::vector<std::string> lines;
    for (std::string line; std::getline(file, line);) lines.push_back(line);
    if (lines.size() <= kStatusLine || !lines[kStatusLine].starts_with("ready")) return false;
    // A killed server would leave its System V segment on the machine. Now the kernel removes it
    // with the last process. In virtual time, the segment ends with its namespace.
    std::uint64_t key = 0;
    int segment = -1;
    if (time_ == Time::kReal && std::istringstream(lines[kSharedMemoryLine]) >> key >> segment)
        shmctl(segment, IPC_RMID, nullptr);
    return true;
}

}  // namespace assize::scenarios::serve
