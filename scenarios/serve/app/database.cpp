#include "scenarios/serve/app/database.h"

#include <fmt/format.h>
#include <sys/stat.h>

#include "reports/words/quoting.h"
#include "sim/running_hash.h"

namespace assize::scenarios::serve {

Database::Database(const ServicePlan& plan, const os::PrivateFolder& folder, Time time)
    : short_path_(os::with_short_path(folder)), time_(time) {
    for (const std::string& each : options_of_server(plan))
        own_options_ += " " + reports::for_shell(each);
}

sim::Result<void, std::string> Database::create_for(const std::filesystem::path& program,
                                                    std::string_view settings,
                                                    const real::FolderContent& fill) {
    server_ = program;
    if (!saved_.empty()) return copy_database(saved_, folder());
    struct stat status{};
    stat(server_.c_str(), &status);
    sim::RunningHash hash;
    hash.add(std::string_view(
        fmt::format("{} {} {} {}", server_.string(), status.st_size, status.st_mtime, settings)));
    const std::filesystem::path empty =
        real::cache_folder() / fmt::format("{}-{:016x}", server_.filename().string(), hash.value());
    TRY(real::make_once(empty, fill));
    return copy_database(empty, folder());
}

sim::Result<void, std::string> copy_database(const std::filesystem::path& from,
                                             const std::filesystem::path& to) {
    std::error_code error;
    std::filesystem::create_directories(to, error);
    if (!error) std::filesystem::permissions(to, std::filesystem::perms::owner_all, error);
    if (error) return sim::Failure(fmt::format("cannot make {}: {}", to.string(), error.message()));
    for (std::filesystem::directory_iterator each(from, error), end; !error && each != end;) {
        std::error_code ignored;
        if (!each->is_symlink(ignored) && !each->is_socket(ignored))
            std::filesystem::copy(*each, to / each->path().filename(),
                                  std::filesystem::copy_options::recursive, error);
        if (!error) each.increment(error);
    }
    if (!error) return {};
    return sim::Failure(fmt::format("cannot copy the database {} to {}: {}", from.string(),
                                    to.string(), error.message()));
}

}  // namespace assize::scenarios::serve
