#include "scenarios/serve/app/error_lines.h"

#include <re2/re2.h>

#include <cstddef>

#include "scenarios/plan/hidden_text.h"
#include "sim/unicode.h"

namespace assize::scenarios::serve {

namespace {

/// Returns a line as a terminal shows it. Colours and tabs would keep a secret from being found.
std::string as_plain_text(std::string line) {
    static const RE2 kEscape(R"(\x1b(\[[0-?]*[ -/]*[@-~]|\(B)|\r$)", RE2::Latin1);
    static const RE2 kControl(R"([\x00-\x1f\x7f])", RE2::Latin1);
    RE2::GlobalReplace(&line, kEscape, "");
    RE2::GlobalReplace(&line, kControl, " ");
    return line;
}

}  // namespace

std::string shown_error_line(std::string_view line) {
    constexpr std::size_t kMaxShown = 200;
    const std::string hidden =
        without_secrets(as_plain_text(std::string(line)), TextKind::kMessage);
    return sim::replace_invalid_utf8(hidden.substr(0, kMaxShown), '?');
}

void ErrorLines::add(std::string_view output) {
    constexpr std::size_t kMaxRead = 4096, kMaxLines = 100;
    static const RE2 kAboutError("(?i)error|exception|fatal|panic|fail", RE2::Latin1);
    for (const char each : output) {
        if (each != '\n') {
            if (line_.size() < kMaxRead) line_ += each;
            continue;
        }
        // A line that was cut could end within a secret, which would then not be recognised.
        if (found_.size() < kMaxLines && line_.size() < kMaxRead &&
            RE2::PartialMatch(line_, kAboutError))
            found_.push_back(shown_error_line(line_));
        line_.clear();
    }
}

}  // namespace assize::scenarios::serve
