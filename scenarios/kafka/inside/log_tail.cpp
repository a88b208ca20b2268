#include "scenarios/kafka/inside/log_tail.h"

#include <algorithm>
#include <array>
#include <fstream>

namespace assize::scenarios::real {

namespace {

constexpr std::string_view kDirectoryOffline = "Stopping serving logs in dir";

/// The level does not identify a fatal error, because Kafka's Logging.fatal() logs at ERROR.
/// Source: KafkaThread, KafkaScheduler, ShutdownableThread, the FaultHandlers, Kafka.scala,
/// BrokerServer, ReplicaManager, LogManager, CoordinatorLoaderImpl and CoordinatorRuntime;
/// ZooKeeperCriticalThread and ServiceUtils.
// clang-format off
constexpr auto kSignsOfErrors = std::to_array<std::string_view>({
    kDirectoryOffline, "Uncaught ", " uncaught exception", "Error due to (", " fault: ",
    "Fatal error", "Exiting Kafka", "Halting ", "Shutdown broker because",
    "Unable to propagate directory failure", "Severe unrecoverable error", "exiting abnormally",
    "Exiting JVM with code", "] FATAL ", "Replaying record "});
/// The JVM prints lines that start like this without the logging library.
constexpr auto kSignsOfJvm = std::to_array<std::string_view>({
    "Exception in thread \"", "Error occurred during initialization", "# A fatal error",
    "# There is insufficient memory", "Terminating due to "});
// clang-format on

/// The position of the level in "[2026-01-01 00:00:03,120] ERROR message (logger)".
constexpr std::size_t kLevelInLine = 26;

bool is_from_logger(std::string_view line) {
    return line.size() > kLevelInLine && line[0] == '[' && line[kLevelInLine - 2] == ']';
}

/// Returns the text that makes the line an error, or an empty string.
std::string_view sign_of_error(std::string_view line) {
    for (const std::string_view sign : kSignsOfJvm) {
        if (line.starts_with(sign)) return sign;
    }
    if (!is_from_logger(line) || line.substr(kLevelInLine).starts_with("INFO")) return {};
    for (const std::string_view sign : kSignsOfErrors) {
        if (line.find(sign) != line.npos) return sign;
    }
    return {};
}

}  // namespace

std::vector<NodeErrorLogged> LogTail::read(const std::function<void(std::string_view)>& on_line) {
    std::vector<NodeErrorLogged> errors;
    std::error_code failure;
    if (std::filesystem::file_size(file_, failure) <= position_ || failure) return errors;
    std::ifstream log(file_, std::ios::binary);
    log.seekg(static_cast<std::streamoff>(position_));
    // The logging library writes a message together with its stack trace.
    bool may_be_exception = false;
    for (std::string line; std::getline(log, line) && !log.eof();) {
        position_ += line.size() + 1;
        if (on_line) on_line(line);
        const std::string_view sign = sign_of_error(line);
        const bool has_time = is_from_logger(line);
        if (std::exchange(may_be_exception, false) && !has_time && sign.empty())
            errors.back().exception = shortened(line);
        if (sign.empty() || ++counts_[sign] > kMaxErrorsOfOneKind) continue;
        if (has_time) line.erase(0, line.find(' ', kLevelInLine) + 1);
        errors.push_back({shortened(line), ""});
        may_be_exception = has_time;
    }
    return errors;
}

bool LogTail::has_offline_directory() const {
    return counts_.contains(kDirectoryOffline);
}

std::string LogTail::shortened(std::string text) const {
    std::error_code ignored;
    const std::string folder = std::filesystem::canonical(file_.parent_path(), ignored).string();
    for (std::size_t at = 0; !folder.empty() && (at = text.find(folder + "/")) != text.npos;)
        text.erase(at, folder.size() + 1);
    // Keep only printable ASCII, so that the cut cannot leave half a character.
    std::ranges::replace_if(text, [](char c) { return c < ' ' || c > '~'; }, '?');
    return text.size() <= kMaxLength ? text : text.substr(0, kMaxLength - 3) + "...";
}

}  // namespace assize::scenarios::real
