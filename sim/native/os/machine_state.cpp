#include "sim/native/os/machine_state.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <ctime>
#include <fstream>

namespace assize::os {

ProcessorTicks processor_ticks() {
    std::ifstream file("/proc/stat");
    // Skip "cpu". The columns are user, nice, system, idle, iowait, irq, softirq and steal.
    file.ignore(3);
    ProcessorTicks sum;
    for (std::int64_t column = 0, ticks = 0; column < 8 && file >> ticks; ++column) {
        sum.all += ticks;
        if (column == 3 || column == 4) sum.idle += ticks;
    }
    return sum;
}

std::string utc_now_in_ms() {
    const auto now = std::chrono::system_clock::now().time_since_epoch();
    const auto ms = std::chrono::duration_cast<std::chrono::milliseconds>(now).count();
    const std::time_t seconds = ms / 1000;
    std::tm parts{};
    char text[32] = {};
    std::strftime(text, sizeof text, "%F %T", gmtime_r(&seconds, &parts));
    return fmt::format("{}.{:03} UTC", text, ms % 1000);
}

std::int64_t resident_memory_bytes() {
    const int statm = ::open("/proc/self/statm", O_RDONLY | O_CLOEXEC);
    if (statm < 0) return 0;
    std::array<char, 128> text{};
    const ssize_t length = ::read(statm, text.data(), text.size());
    ::close(statm);
    const char* const begin = text.data();
    const char* const end = begin + std::max<ssize_t>(length, 0);
    const char* const space = std::find(begin, end, ' ');
    std::int64_t pages = 0;
    if (space != end) std::from_chars(space + 1, end, pages);
    return pages * getpagesize();
}

}  // namespace assize::os
