#include "sim/native/os/browser.h"

#include <fmt/format.h>

#include <cstdlib>

#include "sim/native/os/output_file.h"
#include "sim/native/os/subprocess.h"

namespace assize::os {

sim::Result<PrivateFolder, std::string> open_in_browser(const std::string& address) {
    auto folder = make_private_folder();
    if (!folder) return folder;
    const std::string file = **folder / "assize.html";
    TRY(write_whole_file(
        file, fmt::format(R"(<meta http-equiv="refresh" content="0; url={}">)", address)));
    const char* const chosen = std::getenv("BROWSER");
    const std::string browser = chosen && *chosen ? chosen : "xdg-open";
    // Start the browser as a background job of a shell, so that it outlives this process and
    // ignores Ctrl-C.
    const auto started = run_and_capture(
        {"sh", "-c", R"(command -v "$0" && { "$0" "$1" >/dev/null 2>&1 & })", browser, file});
    if (started && started->exit_status == 0) return folder;
    return sim::Failure(fmt::format("cannot start {}; set BROWSER to another program", browser));
}

}  // namespace assize::os
