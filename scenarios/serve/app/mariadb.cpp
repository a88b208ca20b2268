#include "scenarios/serve/app/mariadb.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include <array>

#include "reports/words/quoting.h"
#include "sim/native/os/input_file.h"
#include "sim/native/os/listening_port.h"

namespace assize::scenarios::serve {

namespace {

constexpr const char* kNameOfDatabase = "app";

/// The options that make a server cheap to copy and to start, and independent of the machine.
constexpr std::array kMariaDbOptions{"--innodb-log-file-size=4M",
                                     "--innodb-buffer-pool-size=16M",
                                     "--innodb-flush-log-at-trx-commit=2",
                                     "--innodb-use-native-aio=0",
                                     "--innodb-flush-method=fsync",
                                     "--aria-pagecache-buffer-size=1M",
                                     "--key-buffer-size=1M",
                                     "--character-set-server=utf8mb4",
                                     "--default-time-zone=+00:00"};

sim::Result<void, std::string> install_mariadb(const std::filesystem::path& into) {
    const os::PrivateFolder work = TRY(os::make_private_folder());
    std::vector<std::string> words{"mariadb-install-db", "--no-defaults",
                                   "--datadir=./data",   "--auth-root-authentication-method=normal",
                                   "--skip-test-db",     "--skip-name-resolve"};
    words.insert(words.end(), kMariaDbOptions.begin(), kMariaDbOptions.end());
    const std::filesystem::path log = *work / "install.log";
    os::ChildProcess setup;
    const auto started = setup.start(words, {.file = log, .folder = *work});
    if (!started) return sim::Failure("cannot start mariadb-install-db: " + started.error());
    if (setup.wait() != 0)
        return sim::Failure("mariadb-install-db has failed:\n" + os::end_of_file(log));
    std::error_code ignored;
    std::filesystem::create_directory(*work / "data" / kNameOfDatabase, ignored);
    return copy_database(*work / "data", into);
}

}  // namespace

sim::Result<std::filesystem::path, std::string> find_mariadb() {
    // The PATH of an ordinary user does not have the folders of servers.
    const auto found = os::programs_in(os::search_path() + ":/usr/sbin:/usr/libexec", "mariadbd");
    if (!found.empty()) return found.front();
    return sim::Failure(
        std::string("MariaDB is not installed; run `sudo apt-get install mariadb-server-core "
                    "mariadb-client-core`, or add the folder of mariadbd to PATH"));
}

sim::Result<void, std::string> MariaDb::create() {
    const std::filesystem::path program = TRY(find_mariadb());
    return create_for(program, fmt::format("{}", fmt::join(kMariaDbOptions, " ")), install_mariadb);
}

void MariaDb::prepare_start(ProgramSpec& spec) const {
    // The two relative paths start in the folder of the data.
    spec.words.back() = fmt::format(
        R"(exec {} --no-defaults {}{} --datadir="$ASSIZE_SERVICE_DIR" --socket=socket:{} )"
        "--pid-file=server.pid --skip-networking{}",
        reports::for_shell(server().string()), fmt::join(kMariaDbOptions, " "), own_options(),
        usual_port(), time() == Time::kReal && geteuid() == 0 ? " --user=root" : "");
    spec.working_folder = "/";
}

/// The server opens its socket after the recovery.
bool MariaDb::is_ready() const {
    return os::is_listened_on(address(), usual_port());
}

std::string MariaDb::url(std::string_view host_and_port) const {
    return fmt::format("mysql://root@{}/{}", host_and_port, kNameOfDatabase);
}

}  // namespace assize::scenarios::serve
