#include "scenarios/cli/inspect/about_option.h"

#include <fmt/format.h>

#include <utility>

#include "reports/words/sentences.h"
#include "scenarios/console/print_error.h"
#include "scenarios/plan/suggest.h"
#include "sim/containers.h"

namespace assize::scenarios {

sim::Result<reports::Followed, ExitCode> follow_about_option(
    const SavedRun& run, const std::vector<std::string>& texts) {
    auto followed = follow_in(run, texts);
    if (!followed) return sim::Failure(print_error(ExitCode::kBadInput, followed.error()));
    if (!followed->unknown.empty()) {
        const std::string& text = followed->unknown.front();
        const std::string name = text.substr(0, text.rfind('@'));
        const std::string hint =
            sim::contains(followed->names, name) ? "" : did_you_mean(name, followed->names);
        return sim::Failure(print_error(
            ExitCode::kUsage,
            fmt::format(
                "--about is '{}', but no event of this run is about that{}; use a name such "
                "as orders-0, orders-0@41, producer-1/41, broker-1 or group:billing",
                text, hint)));
    }
    if (!followed->others.empty()) {
        fmt::print(stderr, "assize: other records had this offset too; --about also takes {}\n",
                   reports::listed(followed->others));
    }
    return std::move(*followed);
}

}  // namespace assize::scenarios
