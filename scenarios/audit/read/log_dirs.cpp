// Reads the output of `kafka-log-dirs --describe`. Source: LogDirsCommand in Kafka 1.0 to 4.x.

#include <algorithm>
#include <ranges>

#include "model/config/key_text.h"
#include "scenarios/audit/read/json_input.h"
#include "scenarios/audit/read/reader.h"
#include "sim/containers.h"
#include "sim/numbers.h"

namespace assize::scenarios::audit {

namespace {

bool has_log_dirs(const InputFile& file) {
    return std::ranges::any_of(file.lines | std::views::take(kLinesOfHeading),
                               [](const std::string& line) {
                                   return line.contains("\"logDirs\"") ||
                                          line.starts_with("Querying brokers for log directories");
                               });
}

void read_sizes_of_directory(JsonInput::Object directory, std::int32_t broker, JsonInput& json,
                             Reading& reading) {
    for (JsonInput::Object replica : directory["partitions"]) {
        const char* mark = json.mark();
        const std::string_view name = replica["partition"];
        const std::int64_t bytes = replica["size"];
        if (static_cast<bool>(replica["isFuture"])) continue;
        const std::size_t dash = name.rfind('-');
        const auto number = sim::parse_number<std::int32_t>(name.substr(dash + 1));
        if (dash == name.npos || !number || bytes < 0 || bytes > std::int64_t{1} << 50) {
            reading.errors.push_back(
                json.error_at(mark, "expected a partition such as orders-0, and its size"));
            return;
        }
        sim::entry_named(reading.deployment.state.sizes, name.substr(0, dash))
            .push_back({*number, broker, bytes});
    }
}

void read_sizes_of_broker(JsonInput::Object broker, JsonInput& json, Reading& reading) {
    const char* mark = json.mark();
    const std::int64_t number = broker["broker"];
    if (number < 0 || number > INT32_MAX) {
        reading.errors.push_back(json.error_at(mark, "expected the id of a broker"));
        return;
    }
    const auto id = static_cast<std::int32_t>(number);
    std::int64_t directories = 0, failed = 0;
    for (JsonInput::Object directory : broker["logDirs"]) {
        directories += 1;
        failed += directory["error"].get_string().error() == simdjson::SUCCESS;
        if (reading.errors.empty()) read_sizes_of_directory(directory, id, json, reading);
    }
    reading.deployment.state.brokers[id].has_log_directory = failed == 0 || failed < directories;
}

void read_log_dirs_of_file(const InputFile& file, Reading& reading) {
    // The tool prints two lines of text first, and a shell may have added its prompt at the end.
    const auto first = std::ranges::find_if(file.lines, [](const std::string& line) {
        return model::config::trimmed(line).starts_with('{');
    });
    auto end = file.lines.end();
    while (end != first && !model::config::trimmed(end[-1]).ends_with('}')) --end;
    std::string text;
    for (auto line = first; line != end; ++line) text.append(*line) += '\n';
    const auto first_line = std::min(first + 1 - file.lines.begin(), std::ssize(file.lines));
    JsonInput json(std::exchange(text, {}), file.path, static_cast<int>(first_line));
    bool has_brokers = false;
    const auto done = json.read("the output of kafka-log-dirs --describe", [&](auto root) {
        for (auto member : root) {
            if (std::string_view(member.unescaped_key()) != "brokers") continue;
            has_brokers = true;
            for (const JsonInput::Object broker : member.value())
                read_sizes_of_broker(broker, json, reading);
        }
    });
    if (done && !has_brokers)
        reading.errors.push_back(json.error_at(json.mark(), "expected \"brokers\""));
    if (!done) reading.errors.push_back(done.error());
}

void read_log_dirs(const std::vector<InputFile>& files, Reading& reading) {
    for (const InputFile& file : files) read_log_dirs_of_file(file, reading);
}

}  // namespace

const Reader kLogDirsReader{Format::kLogDirs, "the output of kafka-log-dirs --describe",
                            has_log_dirs, read_log_dirs};

}  // namespace assize::scenarios::audit
