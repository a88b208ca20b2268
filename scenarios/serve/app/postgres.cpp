#include "scenarios/serve/app/postgres.h"

#include <fmt/format.h>
#include <sys/shm.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cstdlib>
#include <fstream>
#include <optional>
#include <sstream>
#include <utility>
#include <vector>

#include "reports/words/quoting.h"
#include "sim/native/os/input_file.h"

namespace assize::scenarios::serve {

namespace {

using Folder = std::filesystem::path;

/// The settings that make a server cheap to start and to leave idle, and that change data capture
/// and two-phase commit need.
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
wal_level = logical
max_prepared_transactions = 20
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

/// Root may have an installation, such as one of conda, in a folder that only root can enter.
bool is_open_to_user(const Folder& folder) {
    struct stat status{};
    return !user_for_postgres() ||
           (stat(folder.c_str(), &status) == 0 && (status.st_mode & S_IXOTH) != 0 &&
            (!folder.has_relative_path() || is_open_to_user(folder.parent_path())));
}

void give_to_user(const Folder& folder, std::optional<uid_t> user) {
    if (!user) return;
    // If this fails, the server says in its log which file it cannot use.
    [[maybe_unused]] int result = lchown(folder.c_str(), *user, *user);
    std::error_code ignored;
    for (const auto& each : std::filesystem::recursive_directory_iterator(folder, ignored))
        result = lchown(each.path().c_str(), *user, *user);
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

}  // namespace

sim::Result<std::filesystem::path, std::string> find_postgres() {
    const char* chosen = std::getenv("ASSIZE_POSTGRES_BIN");
    std::string folders = chosen ? chosen : os::search_path();
    // Debian and Red Hat install the server outside PATH.
    for (int release = 40; !chosen && release >= 11; --release)
        folders += fmt::format(":/usr/lib/postgresql/{0}/bin:/usr/pgsql-{0}/bin", release);
    std::optional<Folder> closed;
    for (const Folder& each : os::programs_in(folders, "postgres")) {
        // A folder of PATH may have only links to some of the programs.
        std::error_code error;
        const Folder own = std::filesystem::canonical(each, error).parent_path();
        if (error || !has_postgres(own)) continue;
        if (is_open_to_user(own)) return own;
        closed = own;
    }
    if (closed) {
        return sim::Failure(
            fmt::format("PostgreSQL refuses to run as root, and the user nobody cannot enter {}; "
                        "run Assize as another user, or run `apt-get install postgresql`",
                        closed->string()));
    }
    return sim::Failure(
        fmt::format("PostgreSQL is not installed{}; run `sudo apt-get install postgresql`, or set "
                    "ASSIZE_POSTGRES_BIN to the folder that has postgres and initdb",
                    chosen ? fmt::format(" in {}", chosen) : ""));
}

sim::Result<void, std::string> Postgres::create() {
    const Folder programs = TRY(find_postgres());
    TRY(create_for(programs / "postgres", kPostgresSettings,
                   [&](const Folder& into) { return create_database(programs, into); }));
    std::error_code ignored;
    std::filesystem::create_symlink(fmt::format(".s.PGSQL.{}", usual_port()),
                                    fmt::format("{}:{}", address(), usual_port()), ignored);
    // The short path may be a link.
    if (time() == Time::kReal) give_to_user(folder() / ".", user_for_postgres());
    return {};
}

std::string Postgres::url(std::string_view host_and_port) const {
    return fmt::format("postgresql://postgres@{}/postgres", host_and_port);
}

void Postgres::prepare_start(ProgramSpec& spec) const {
    std::error_code ignored;
    std::filesystem::remove(folder() / "postmaster.pid", ignored);
    std::filesystem::remove(folder() / fmt::format(".s.PGSQL.{}.lock", usual_port()), ignored);
    // After SIGTERM, the server would wait for its clients. A service manager sends SIGINT instead.
    spec.words.back() = fmt::format(
        R"({}{} -D "$ASSIZE_SERVICE_DIR" -p {} & trap 'kill -INT $!; wait $!; exit' TERM; wait $!)",
        reports::for_shell(server().string()), own_options(), usual_port());
    spec.working_folder = "/";
    spec.user = user_for_postgres();
}

/// Source: "The postmaster.pid file" in PostgreSQL's src/include/utils/pidfile.h.
bool Postgres::is_ready() const {
    constexpr std::size_t kSharedMemoryLine = 6, kStatusLine = 7;
    std::ifstream file(folder() / "postmaster.pid");
    std::vector<std::string> lines;
    for (std::string line; std::getline(file, line);) lines.push_back(line);
    if (lines.size() <= kStatusLine || !lines[kStatusLine].starts_with("ready")) return false;
    // A killed server would leave its System V segment on the machine. Now the kernel removes it
    // with the last process. In virtual time, the segment ends with its namespace.
    std::uint64_t key = 0;
    int segment = -1;
    if (time() == Time::kReal && std::istringstream(lines[kSharedMemoryLine]) >> key >> segment)
        shmctl(segment, IPC_RMID, nullptr);
    return true;
}

}  // namespace assize::scenarios::serve
