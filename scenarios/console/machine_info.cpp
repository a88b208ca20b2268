#include "scenarios/console/machine_info.h"

#include <sys/utsname.h>
#include <unistd.h>

#include <fstream>

namespace assize::scenarios {

namespace {

// Returns the "model name" from /proc/cpuinfo. Returns "unknown" if that line is missing, as it is
// on processors other than x86.
std::string processor_name() {
    std::ifstream file("/proc/cpuinfo");
    for (std::string line; std::getline(file, line);) {
        const std::size_t colon = line.find(": ");
        if (line.starts_with("model name") && colon != std::string::npos) {
            return line.substr(colon + 2);
        }
    }
    return "unknown";
}

}  // namespace

Machine inspect_machine() {
    utsname system{};
    uname(&system);
    return Machine{
        .kernel = std::string(system.sysname) + " " + system.release + " " + system.machine,
        .processor = processor_name(),
        .cores = sysconf(_SC_NPROCESSORS_ONLN),
    };
}

}  // namespace assize::scenarios
