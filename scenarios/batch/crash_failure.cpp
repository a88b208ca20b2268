#include "scenarios/batch/crash_failure.h"

#include <fmt/format.h>

#include "scenarios/batch/results/hunt_result.h"
#include "sim/running_hash.h"

namespace assize::scenarios {

namespace {

/// "process 3 failed at x.cpp:41; event #12" becomes "process # failed at x.cpp:#".
std::string without_numbers(std::string_view line) {
    std::string kept;
    for (const char c : line.substr(0, line.find("; "))) {
        const bool is_digit = c >= '0' && c <= '9';
        if (!is_digit) kept += c;
        if (is_digit && !kept.ends_with('#')) kept += '#';
    }
    return kept;
}

}  // namespace

Failure crash_failure(std::string_view message) {
    const std::size_t end = message.find('\n');
    const std::string_view first = message.substr(0, end);
    const std::string_view rest =
        end == std::string_view::npos ? std::string_view() : message.substr(end + 1);
    sim::RunningHash hash;
    hash.add(std::string_view(without_numbers(first)));
    return {.property = kCrashProperty,
            .signature = fmt::format("crash-{:08x}", static_cast<std::uint32_t>(hash.value())),
            .summary = std::string(first),
            .observed = std::string(rest)};
}

}  // namespace assize::scenarios
