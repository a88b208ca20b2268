#include "sim/native/os/call_log.h"

#include <fmt/format.h>
#include <zlib.h>

#include <array>
#include <iterator>

namespace assize::os {

CallLog::CallLog(const std::filesystem::path& file)
    : file_(file.empty() ? nullptr : gzopen(file.c_str(), "we1"), gzclose),
      has_failed_(!file.empty() && !file_) {}

void CallLog::add(sim::Instant time, std::string_view thread, std::string_view call,
                  std::int64_t argument, std::string_view written) {
    fmt::memory_buffer line;
    fmt::format_to(std::back_inserter(line), "{} {} {} {:#x}", time.since_origin().nanoseconds(),
                   thread, call, argument);
    if (!written.empty())
        fmt::format_to(std::back_inserter(line), " {:016x}", sim::hash_with_seed(written, 0));
    line.push_back('\n');
    hash_.add(std::string_view(line.data(), line.size()));
    ++size_;
    if (file_ && gzfwrite(line.data(), line.size(), 1, file_.get()) != 1) has_failed_ = true;
}

bool CallLog::close() {
    return (!file_ || gzclose(file_.release()) == Z_OK) && !has_failed_;
}

std::optional<std::string> first_different_call(const std::filesystem::path& first,
                                                const std::filesystem::path& second) {
    using File = std::unique_ptr<gzFile_s, int (*)(gzFile_s*)>;
    const File one(gzopen(first.c_str(), "re"), gzclose),
        other(gzopen(second.c_str(), "re"), gzclose);
    if (!one || !other) return fmt::format("cannot read {}", (one ? second : first).string());
    const auto next = [](const File& file) {
        std::array<char, 256> line{};
        if (!gzgets(file.get(), line.data(), line.size())) return std::string();
        return std::string(line.data(), std::string_view(line.data()).size() - 1);
    };
    const auto quoted = [](const std::string& line) {
        return line.empty() ? "missing" : "`" + line + "`";
    };
    for (std::int64_t number = 1;; ++number) {
        const std::string expected = next(one), found = next(other);
        if (expected != found) {
            return fmt::format("system call {} is {} in the first run, but {} in the second",
                               number, quoted(expected), quoted(found));
        }
        if (expected.empty()) return std::nullopt;
    }
}

}  // namespace assize::os
