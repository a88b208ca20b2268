#include "scenarios/os/memory.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <charconv>

namespace assize::scenarios {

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

}  // namespace assize::scenarios
