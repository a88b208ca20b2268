#include "scenarios/console/progress.h"

#include <fmt/format.h>
#include <unistd.h>

#include <cstdio>
#include <string_view>
#include <utility>

namespace assize::scenarios {

namespace {

constexpr std::int64_t kSecond = 1'000'000'000;
constexpr std::int64_t kBarEvery = kSecond / 5;
constexpr std::int64_t kPlainEvery = 10 * kSecond;
/// show() reads the clock only once in this many calls, because reading the clock is slow.
constexpr int kCallsPerLook = 16;

/// Writes to the file descriptor directly, because the `stderr` stream would escape these control
/// characters (see safe_streams.h).
void erase_progress_line() {
    constexpr std::string_view kErase = "\r\x1b[K";
    [[maybe_unused]] const auto written = ::write(STDERR_FILENO, kErase.data(), kErase.size());
}

}  // namespace

ProgressLine::Kind ProgressLine::kind_of(const CommonOptions& common) {
    if (common.quiet || common.progress == "none") return Kind::kNone;
    if (common.progress == "bar") return Kind::kBar;
    if (common.progress == "plain") return Kind::kPlain;
    return isatty(STDERR_FILENO) != 0 ? Kind::kBar : Kind::kPlain;
}

ProgressLine::ProgressLine(const CommonOptions& common, std::string what)
    : kind_(kind_of(common)),
      what_(std::move(what)),
      next_ns_(kind_ == Kind::kPlain ? kPlainEvery : kSecond) {}

ProgressLine::~ProgressLine() {
    if (painted_) erase_progress_line();
}

void ProgressLine::show(const std::function<std::string()>& how_far) {
    if (kind_ == Kind::kNone || ++calls_ % kCallsPerLook != 0) return;
    const std::int64_t now = stopwatch_.elapsed_ns();
    if (now < next_ns_) return;
    if (kind_ == Kind::kPlain) {
        fmt::print(stderr, "assize: {}: {}\n", what_, how_far());
        next_ns_ = now + kPlainEvery;
        return;
    }
    erase_progress_line();
    fmt::print(stderr, "{}: {}", what_, how_far());
    next_ns_ = now + kBarEvery;
    painted_ = true;
}

}  // namespace assize::scenarios
