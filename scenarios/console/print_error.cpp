#include "scenarios/console/print_error.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cstdio>

#include "scenarios/plan/hidden_text.h"
#include "scenarios/plan/suggest.h"
#include "sim/containers.h"

namespace assize::scenarios {

ExitCode print_error(ExitCode code, std::string_view why) {
    fmt::print(stderr, "assize: {}\n", without_secrets(why, TextKind::kSetting));
    return code;
}

ExitCode print_error_lines(ExitCode code, std::string_view whys) {
    while (!whys.empty()) {
        const std::size_t end = whys.find('\n');
        print_error(code, whys.substr(0, end));
        whys.remove_prefix(end == std::string_view::npos ? whys.size() : end + 1);
    }
    return code;
}

std::optional<std::string> check_choice(std::string_view option, const std::string& value,
                                        const std::vector<std::string>& choices) {
    if (sim::contains(choices, value)) return std::nullopt;
    return fmt::format("{} is '{}'{}; it is one of {}", option, value, did_you_mean(value, choices),
                       fmt::join(choices, ", "));
}

}  // namespace assize::scenarios
