#include "scenarios/cli/options/limit_options.h"

#include <fmt/format.h>

#include <charconv>

#include "scenarios/format/units.h"

namespace assize::scenarios {

namespace {

/// Adds an option whose text `take` stores. It returns false if the text is not `expected`.
template <class Take>
CLI::Option* add_limit(CLI::App& parser, const std::string& name, const std::string& help,
                       const char* expected, Take take) {
    const auto take_or_refuse = [=](const std::string& text) {
        if (take(text)) return;
        throw CLI::ValidationError(fmt::format("{} is '{}'; expected {}", name, text, expected));
    };
    return parser.add_option_function<std::string>(name, take_or_refuse, help);
}

}  // namespace

void add_limits(CLI::App& parser, Limits& limits) {
    add_limit(parser, "--max-memory",
              "Stop the run when it uses this much memory, such as 4GiB (default: half of the "
              "machine's memory)",
              "a size such as 500MB or 4GiB",
              [&limits](const std::string& text) {
                  limits.memory_bytes = format::read_bytes(text).value_or(0);
                  return limits.memory_bytes > 0;
              })
        ->type_name("SIZE");
    add_limit(parser, "--max-events", "Stop the run after this many events (default: no limit)",
              "a positive number",
              [&limits](const std::string& text) {
                  const char* const end = text.data() + text.size();
                  const auto [last, error] = std::from_chars(text.data(), end, limits.events);
                  return error == std::errc() && last == end && limits.events > 0;
              })
        ->type_name("N");
    add_limit(parser, "--max-wall",
              "Stop the run after this much real time, such as 5m (default: no limit)",
              "a duration such as 60s or 5m",
              [&limits](const std::string& text) {
                  limits.wall = format::read_duration(text).value_or(sim::Duration::zero());
                  return limits.wall > sim::Duration::zero();
              })
        ->type_name("TIME");
}

}  // namespace assize::scenarios
