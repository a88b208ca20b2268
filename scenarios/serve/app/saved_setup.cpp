#include "scenarios/serve/app/saved_setup.h"

#include <utility>

#include "scenarios/serve/app/database.h"

namespace assize::scenarios::serve {

SavedSetup::SavedSetup(std::filesystem::path folder) : folder_(std::move(folder)) {
    std::error_code ignored;
    exists_ = std::filesystem::exists(folder_, ignored);
}

void SavedSetup::copy(const std::map<std::string, std::filesystem::path>& databases) {
    if (folder_.empty() || exists_ || databases.empty()) return;
    const std::filesystem::path part = folder_.string() + ".part";
    for (const auto& [name, files] : databases) {
        if (!copy_database(files, part / name)) return;
    }
    copy_ = part;
}

void SavedSetup::publish() {
    std::error_code ignored;
    if (!copy_.empty()) std::filesystem::rename(std::exchange(copy_, {}), folder_, ignored);
}

}  // namespace assize::scenarios::serve
