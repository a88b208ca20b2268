#include "sim/trace_file.h"

#include <zstd.h>

#include <cerrno>
#include <cstring>
#include <system_error>
#include <utility>

#include "sim/trace_line.h"

namespace assize::sim {

namespace {

constexpr std::size_t kTextBytesInFrame = 1024 * 1024;
constexpr std::uint64_t kEventsInFrame = 16 * 1024;  // A reader expands the runs of a frame.
/// On traces it is faster and compresses better than both the default and the negative levels.
constexpr int kTraceCompressionLevel = 1;

FileError error_of(const std::filesystem::path& path, int system_error) {
    return FileError{fmt::format("cannot write {}: {}", path.string(),
                                 std::generic_category().message(system_error))};
}

}  // namespace

void TraceFile::FreeCompressor::operator()(ZSTD_CCtx_s* compressor) const {
    ZSTD_freeCCtx(compressor);
}

Result<std::unique_ptr<TraceFile>, FileError> TraceFile::create(const std::filesystem::path& path,
                                                                Trace& trace) {
    std::filesystem::path part = path;
    part += ".part";
    std::FILE* file = std::fopen(part.c_str(), "wb");
    if (!file) return Failure(error_of(path, errno));
    return std::unique_ptr<TraceFile>(new TraceFile(path, std::move(part), file, trace));
}

TraceFile::TraceFile(std::filesystem::path path, std::filesystem::path part, std::FILE* file,
                     Trace& trace)
    : path_(std::move(path)),
      part_(std::move(part)),
      file_(file),
      compressor_(ZSTD_createCCtx()),
      trace_(&trace) {
    trace.subscribe(*this);
}

TraceFile::~TraceFile() {
    stop_listening();
    if (file_) std::remove(part_.c_str());
}

void TraceFile::on_event(const Event& event) {
    if (lines_.size() == 0) {
        index_.first_id = event.id.value();
        index_.first_ns = event.at.since_origin().nanoseconds();
    }
    append_trace_line(lines_, event, *trace_);
    const std::uint64_t events = event.last_id().value() + 1 - index_.first_id;
    if (lines_.size() < kTextBytesInFrame && events < kEventsInFrame) return;
    write_frame();
    lines_.clear();
}

void TraceFile::lend(const std::function<void(const std::filesystem::path&)>& read) {
    const long end = std::ftell(file_.get());
    if (lines_.size() > 0) write_frame();
    if (!error_ && (end < 0 || std::fflush(file_.get()) != 0)) error_ = error_of(path_, errno);
    if (error_) return;
    read(part_);
    // The last frame is written again when it is full.
    std::error_code error;
    std::filesystem::resize_file(part_, static_cast<std::uintmax_t>(end), error);
    if (error || std::fseek(file_.get(), end, SEEK_SET) != 0)
        error_ = error_of(path_, error ? error.value() : errno);
}

Result<void, FileError> TraceFile::finish() {
    stop_listening();
    if (lines_.size() > 0 || index_.frame_bytes == 0) write_frame();
    if (!error_ && std::fclose(file_.release()) != 0) error_ = error_of(path_, errno);
    if (!error_ && std::rename(part_.c_str(), path_.c_str()) != 0) error_ = error_of(path_, errno);
    if (!error_) return {};
    std::remove(part_.c_str());
    return Failure(*error_);
}

void TraceFile::write_frame() {
    compressed_.resize(ZSTD_compressBound(lines_.size()));
    index_.frame_bytes =
        ZSTD_compressCCtx(compressor_.get(), compressed_.data(), compressed_.size(), lines_.data(),
                          lines_.size(), kTraceCompressionLevel);
    if (ZSTD_isError(index_.frame_bytes) && !error_) error_ = error_of(path_, ENOMEM);
    static_assert(sizeof index_ == 32);
    write(&index_, sizeof index_);
    write(compressed_.data(), index_.frame_bytes);
}

void TraceFile::write(const void* bytes, std::size_t count) {
    if (error_) return;
    if (std::fwrite(bytes, 1, count, file_.get()) != count) error_ = error_of(path_, errno);
}

void TraceFile::stop_listening() {
    if (trace_) std::exchange(trace_, nullptr)->unsubscribe(*this);
}

}  // namespace assize::sim
