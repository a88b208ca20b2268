#include "scenarios/cli/output/hunt_files.h"

#include <utility>

#include "reports/html/document_html.h"
#include "scenarios/cli/build_info.h"
#include "scenarios/cli/output/hunt_report.h"
#include "scenarios/hunt/results/hunt_json.h"
#include "scenarios/hunt/results/junit.h"
#include "scenarios/os/output_file.h"
#include "scenarios/plan/property_names.h"

namespace assize::scenarios {

namespace fs = std::filesystem;

HuntFiles::HuntFiles(fs::path folder, fs::path junit)
    : folder_(std::move(folder)), junit_(std::move(junit)) {}

std::vector<std::string> HuntFiles::write(const HuntResult& result,
                                          const std::string& trouble) const {
    const std::string git(build_info().git_revision);
    std::vector<std::string> errors;
    const auto write = [&](const fs::path& path, const std::string& content) {
        if (auto written = write_whole_file(path, content); !written)
            errors.push_back(written.error());
    };
    write(folder_ / kHuntFile, to_hunt_json(result, git));
    write(page(), reports::to_html(hunt_document(result, {.trouble = trouble, .folder = folder_}),
                                   "assize hunt"));
    if (!junit_.empty()) write(junit_, to_junit(result, file::property_names(), git, trouble));
    return errors;
}

}  // namespace assize::scenarios
