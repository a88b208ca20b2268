#include "scenarios/tools/hunt/hunt_files.h"

#include <utility>

#include "reports/html/document_html.h"
#include "scenarios/batch/results/junit.h"
#include "scenarios/console/build_info.h"
#include "scenarios/os/output_file.h"
#include "scenarios/plan/property_names.h"
#include "scenarios/tools/hunt/hunt_json.h"
#include "scenarios/tools/hunt/hunt_report.h"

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
    if (!junit_.empty()) write(junit_, to_junit(result, format::property_names(), git, trouble));
    return errors;
}

}  // namespace assize::scenarios
