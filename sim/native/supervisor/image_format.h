#pragma once

// The file of an image has the pages of memory, the lists of an ImageIndex, and an ImageTrailer.
// Only the build of Assize that has written it needs to read it.

#include <array>
#include <cstdint>
#include <filesystem>
#include <vector>

#include "sim/native/supervisor/tracee.h"

namespace assize::supervisor {

/// A text that ends with a zero byte.
using ImageText = std::array<char, 512>;

/// A range of memory. A later range replaces the parts of earlier ones that it overlaps.
struct ImageRange {
    std::int64_t begin;
    std::int64_t bytes;
    std::int64_t protection;  // As for mmap().
    ImageText file;           // A path in the sandbox, or empty if the memory is zero.
    std::int64_t offset;
};

struct ImageDescriptor {
    std::int64_t number;
    std::int64_t flags;
    std::int64_t position;
    ImageText file;
};

struct ImageSignalHandler {
    std::int64_t signal;
    SignalAction action;
};

struct ImageThread {
    std::int64_t id;          // In the program's PID namespace.
    std::int64_t id_address;  // The kernel writes 0 to it when the thread ends.
    ThreadState state;
    ImageText name;
};

struct ImageIndex {
    std::vector<ImageRange> ranges;
    std::vector<ImageDescriptor> descriptors;
    std::vector<ImageSignalHandler> handlers;
    std::vector<ImageThread> threads;

    /// Calls `visit` with each list, in the order of the file.
    void for_each_list(const auto& visit) {
        visit(ranges);
        visit(descriptors);
        visit(handlers);
        visit(threads);
    }
};

struct ImageTrailer {
    static constexpr std::uint64_t kMagic = 0x31'65'7a'69'73'73'61;

    std::int64_t offset_of_index;
    std::array<std::uint64_t, 4> sizes_of_lists;
    std::int64_t program_break;
    // These are the members of Guest with the same names.
    std::int64_t uptime_ns;
    std::int64_t bytes_mapped;
    std::int64_t bytes_of_stacks;
    std::uint64_t magic = kMagic;
};

/// Returns false if the file is missing or cut short.
bool is_whole_image(const std::filesystem::path& file);

/// The numbers of the system calls on x86-64 that saving and restoring need.
namespace call_number {
inline constexpr std::int64_t kOpen = 2, kClose = 3, kLseek = 8, kMmap = 9, kBrk = 12,
                              kSigaction = 13, kDup2 = 33, kSocketpair = 53, kFcntl = 72,
                              kPrctl = 157, kSetTidAddress = 218, kClone3 = 435;
}

}  // namespace assize::supervisor
