#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

namespace assize::scenarios::real {

/// Counts the exceptions in the logs of nodes that Kafka does not expect, such as a
/// NullPointerException. Kafka expects its own exceptions, I/O errors, timeouts and
/// interruptions. Each cause in a stack trace counts by itself.
class UnusualErrors {
public:
    /// Requires: The lines of one stack trace arrive together.
    void on_line(std::string_view line);

    /// The keys are texts such as "NullPointerException in kafka.log.Cleaner.clean". They have no
    /// line number, so that they are the same in all releases.
    const std::map<std::string, std::int64_t>& counts() const { return counts_; }

private:
    std::string exception_;  // The class whose first frame in Kafka's code is still to come.
    std::map<std::string, std::int64_t> counts_;
};

}  // namespace assize::scenarios::real
