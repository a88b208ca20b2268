#include "sim/native/os/machine_state.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/utsname.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <ctime>
#include <fstream>

namespace assize::os {

std::string kernel_release() {
    utsname names{};
    uname(&names);
    return names.release;
}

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

std::int64_t total_memory_bytes() {
    std::int64_t bytes = std::int64_t{sysconf(_SC_PHYS_PAGES)} * sysconf(_SC_PAGESIZE);
    for (const char* path :
         {"/sys/fs/cgroup/memory.max", "/sys/fs/cgroup/memory/memory.limit_in_bytes"}) {
        std::ifstream limit(path);
        if (std::int64_t allowed = 0; limit >> allowed) bytes = std::min(bytes, allowed);
    }
    return bytes;
}

std::int64_t available_memory_bytes() {
    std::ifstream file("/proc/meminfo");
    for (std::string word; file >> word;) {
        if (std::int64_t kibibytes = 0; word == "MemAvailable:" && file >> kibibytes)
            return std::min(kibibytes << 10, total_memory_bytes());
    }
    return total_memory_bytes();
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
