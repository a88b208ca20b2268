#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace assize::scenarios::confirm {

/// Converts the times of a real run to those of its logs, in milliseconds since a fixed midnight.
class LogClock {
public:
    /// Reads clock.txt in the folder of the logs. Without that file, the run had virtual time.
    explicit LogClock(const std::filesystem::path& folder);
    std::int64_t ms_of(std::int64_t run_ns) const;
    /// Returns the time of day as the logs write it, such as "00:00:03,610".
    std::string text_of(std::int64_t run_ns) const;

private:
    /// The difference between the two clocks, by the run's millisecond from which it applies.
    std::map<std::int64_t, std::int64_t> offsets_;
};

/// The names and the times that make a log line relevant to a violation.
struct LogInterest {
    std::set<std::string> names = {};    // Partitions, groups and transactional ids.
    std::set<std::string> clients = {};  // The names of the processes.
    /// The times of the steps on the clock of the logs, in ascending order. Never empty.
    std::vector<std::int64_t> steps_ms = {};
};

/// Returns the most relevant lines of the files NAME.log in `folder`, in the order of their times,
/// and each with the name of its process.
///
/// A line is relevant if it is a warning, an error or a change of state between the first and the
/// last step. It must also mention one of the names, or come from one of the clients. Repetitions
/// are only counted. If too many lines remain, warnings and errors are preferred, and then the
/// lines that are closest to a step.
std::string relevant_log_lines(const std::filesystem::path& folder, const LogInterest& interest);

}  // namespace assize::scenarios::confirm
