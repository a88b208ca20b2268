#pragma once

#include <cstdio>
#include <filesystem>
#include <memory>
#include <string>
#include <string_view>

#include "sim/result.h"

namespace assize::scenarios {

/// A file that is written atomically: under a temporary name, then renamed. Files that cannot be
/// replaced (/dev/null, a pipe) are written directly. Errors contain the name of the file and the
/// error of the operating system.
class OutputFile {
public:
    /// Fails: if the file cannot be written. This is checked before long work begins.
    static sim::Result<OutputFile, std::string> create(std::filesystem::path path);

    OutputFile(OutputFile&&) = default;
    OutputFile& operator=(OutputFile&&) = delete;
    /// Removes the temporary file if write() was not called or failed.
    ~OutputFile();

    /// Writes a part of the content. write() reports its errors.
    void append(std::string_view part);
    /// Writes the whole content, or the rest of it. Called once.
    sim::Result<void, std::string> write(std::string_view content);

private:
    struct Closer {
        void operator()(std::FILE* file) const { std::fclose(file); }
    };
    using Stream = std::unique_ptr<std::FILE, Closer>;

    OutputFile(std::filesystem::path path, std::filesystem::path written_to, Stream stream);

    std::filesystem::path path_;
    std::filesystem::path written_to_;  // Equal to path_ if written directly.
    Stream stream_;                     // Null after write(), or if moved from.
};

/// Writes an OutputFile, and creates its folder if that is missing.
sim::Result<void, std::string> write_whole_file(const std::filesystem::path& path,
                                                std::string_view content);

/// Returns true if an error of this file or of RunFolder means that a disk, a quota or the size
/// limit of the process is exhausted. A command then continues, so that it can print its result.
/// Any other error before the work means that the path is wrong.
bool is_out_of_space(std::string_view error);

}  // namespace assize::scenarios
