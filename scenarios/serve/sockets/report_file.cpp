#include "scenarios/serve/sockets/report_file.h"

#include <algorithm>
#include <fstream>
#include <string_view>
#include <system_error>

namespace assize::scenarios::serve {

ReportFile::ReportFile(const std::filesystem::path& path)
    : path_(std::filesystem::absolute(path)), is_open_(std::ofstream(path_).good()) {}

ReportFile::~ReportFile() {
    std::error_code ignored;
    if (!has_grown_) std::filesystem::remove(path_, ignored);
}

std::vector<Input> ReportFile::take(Command command) {
    constexpr std::uintmax_t kChunkBytes = 1 << 20;
    std::vector<Input> inputs;
    const auto add = [&](ReportNews news, std::size_t bytes) {
        const std::string_view text = std::string_view(begun_).substr(0, bytes);
        inputs.push_back({.kind = Input::Kind::kReport,
                          .socket = line_,
                          .detail = static_cast<std::uint8_t>(news),
                          .frame = model::wire::Bytes::copy_of(text)});
        line_ += static_cast<std::uint32_t>(std::ranges::count(text, '\n'));
        begun_.erase(0, bytes);
    };
    std::error_code error;
    std::uintmax_t size = std::filesystem::file_size(path_, error);
    if (error) size = 0;
    if (size < position_) {
        add(ReportNews::kTruncated, 0);
        begun_.clear();
        position_ = 0;
        line_ = 1;
    }
    while (position_ < size) {
        std::string chunk(std::min(size - position_, kChunkBytes), '\0');
        std::ifstream file(path_, std::ios::binary);
        file.seekg(static_cast<std::streamoff>(position_));
        if (!file.read(chunk.data(), std::ssize(chunk))) break;
        has_grown_ = true;
        position_ += chunk.size();
        begun_ += chunk;
        if (chunk.find('\n') != chunk.npos) add(ReportNews::kLines, begun_.rfind('\n') + 1);
    }
    if (command != Command::kRuns && !begun_.empty()) add(ReportNews::kLines, begun_.size());
    if (command == Command::kSucceeded && has_grown_) add(ReportNews::kCommandSucceeded, 0);
    return inputs;
}

}  // namespace assize::scenarios::serve
