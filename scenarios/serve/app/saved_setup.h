#pragma once

#include <filesystem>
#include <map>
#include <string>

#include "scenarios/plan/app_plan.h"

namespace assize::scenarios::serve {

/// The databases of a hunt's first session after the setup. The later sessions start from them, as
/// from a crash of their servers, and do not run the setup.
class SavedSetup {
public:
    /// With an empty `folder`, nothing is saved.
    explicit SavedSetup(std::filesystem::path folder = {});

    /// Returns true if an earlier session has saved the databases.
    bool exists() const { return exists_; }
    /// Returns the saved files of the service, or an empty path.
    std::filesystem::path database(const ServicePlan& service) const {
        return exists_ ? folder_ / service.name : "";
    }

    /// Copies the folders of the databases, by the names of their services.
    /// Requires: Their servers stand still, as they do in virtual time.
    void copy(const std::map<std::string, std::filesystem::path>& databases);
    /// Lets later sessions use the copy, if there is a complete one.
    void publish();

private:
    std::filesystem::path folder_;
    bool exists_ = false;
    std::filesystem::path copy_;
};

}  // namespace assize::scenarios::serve
