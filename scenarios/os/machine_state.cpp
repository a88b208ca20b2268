#include "scenarios/os/machine_state.h"

#include <fmt/format.h>

#include <chrono>
#include <ctime>
#include <fstream>

namespace assize::scenarios {

ProcessorTicks processor_ticks() {
    std::ifstream file("/proc/stat");
    file.ignore(3);  // "cpu"; then user, nice, system, idle, iowait, irq, softirq and steal.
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

}  // namespace assize::scenarios
