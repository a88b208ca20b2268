#include "scenarios/console/safe_streams.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdint>
#include <cstdio>

#include "reports/document/colors.h"
#include "sim/quoting.h"

namespace assize::scenarios {

namespace {

struct SafeStream {
    int descriptor;
    reports::Color color = reports::Color::kNo;
    bool has_failed = false;
};
SafeStream safe_output{STDOUT_FILENO};
SafeStream safe_errors{STDERR_FILENO};

ssize_t write_escaped(void* cookie, const char* bytes, std::size_t size) {
    SafeStream& stream = *static_cast<SafeStream*>(cookie);
    std::span<const std::string_view> kept;
    if (stream.color == reports::Color::kYes) kept = reports::kColorCodes;
    const std::string text = sim::with_controls_escaped({bytes, size}, kept);
    for (std::string_view rest = text; !rest.empty();) {
        const ssize_t written = ::write(stream.descriptor, rest.data(), rest.size());
        if (written >= 0) {
            rest.remove_prefix(static_cast<std::size_t>(written));
        } else if (errno != EINTR) {
            stream.has_failed = true;
            break;
        }
    }
    return static_cast<ssize_t>(size);
}

std::FILE* open_safe_stream(SafeStream& stream) {
    std::FILE* file = fopencookie(&stream, "w", {nullptr, write_escaped, nullptr, nullptr});
    // Disable buffering, because a flush could split a UTF-8 character or a colour sequence.
    std::setvbuf(file, nullptr, _IONBF, 0);
    return file;
}

}  // namespace

void install_safe_streams() {
    // The GNU C library documents that a program may assign to `stdout` and `stderr`.
    stdout = open_safe_stream(safe_output);
    stderr = open_safe_stream(safe_errors);
}

void set_color_of_stdout(reports::Color color) {
    safe_output.color = color;
}

bool has_stdout_failed() {
    return safe_output.has_failed;
}

}  // namespace assize::scenarios
