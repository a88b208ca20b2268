#pragma once

#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <memory>
#include <string>
#include <string_view>

#include "sim/result.h"

namespace assize::os {

enum class Readers : std::uint8_t { kAll, kOwner };

/// A file that is written atomically. The content goes to a temporary file, which is then renamed.
/// Files that cannot be replaced, such as /dev/null or a pipe, are written directly. Error messages
/// contain the file name and the operating system's error.
class OutputFile {
public:
    /// Opens the file. Call this before long work starts, so that a wrong path is reported early.
    /// Fails: The file cannot be written.
    static sim::Result<OutputFile, std::string> create(std::filesystem::path path,
                                                       Readers readers = Readers::kAll);

    OutputFile(OutputFile&&) = default;
    OutputFile& operator=(OutputFile&&) = delete;
    /// Removes the temporary file if write() was not called or failed.
    ~OutputFile();

    /// Writes a part of the content. Any error is reported later by write().
    void append(std::string_view part);
    /// Writes the remaining content, and completes the file. Call this only once.
    sim::Result<void, std::string> write(std::string_view content);

private:
    struct Closer {
        void operator()(std::FILE* file) const { std::fclose(file); }
    };
    using Stream = std::unique_ptr<std::FILE, Closer>;

    OutputFile(std::filesystem::path path, std::filesystem::path written_to, Stream stream);

    std::filesystem::path path_;
    /// The temporary file, or `path_` if the file is written directly.
    std::filesystem::path written_to_;
    Stream stream_;  // Null after write(), and in a moved-from object.
};

/// Writes a whole file atomically, and creates its folder if the folder is missing.
sim::Result<void, std::string> write_whole_file(const std::filesystem::path& path,
                                                std::string_view content,
                                                Readers readers = Readers::kAll);

/// Returns true if an error from OutputFile or RunFolder means that the disk is full, or that a
/// quota or the process's file size limit is exceeded. After such an error, a command continues so
/// that it can still print its result. Any other error before the work starts means that the path
/// is wrong.
bool is_out_of_space(std::string_view error);

}  // namespace assize::os
