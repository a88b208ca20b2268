#pragma once

#include <sys/types.h>

#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/result.h"

namespace assize::supervisor {

/// The folder in which a program sees Sandbox::mounts. It hides the machine's folder of that name.
inline constexpr const char* kMountFolder = "/srv";
inline constexpr const char* kMovedAddress = "127.0.0.2";  // See Sandbox::moved_port.
inline constexpr const char* kImageInSandbox = "/srv/.image";
/// If Sandbox::texts has these names, their texts replace the lists of processors in /sys,
/// /proc/cpuinfo and /proc/meminfo.
inline constexpr const char* kListOfProcessors = ".cpus";
inline constexpr const char* kDescriptionOfProcessors = ".cpuinfo";
inline constexpr const char* kDescriptionOfMemory = ".meminfo";

/// The processor that a program sees, if can_hide_processor() is true.
enum class Processor : bool {
    kReal,   // The real one, without the instructions that return random numbers.
    kFixed,  // An old one, which is the same on every machine.
};

inline constexpr std::int64_t kPread = 17, kLongestShortRead = 64;

/// The treatment of a call of pread() for at most kLongestShortRead bytes.
enum class ShortReads : std::uint8_t {
    kOrdinary,
    /// It is not in the call log, and takes only the time of the simulated disk.
    kFree,
    /// It is not trapped. The run is the same as with kFree, until the disk would delay such a read
    /// or make it fail.
    kUntrapped,
};

/// A program and everything that it sees of the machine, apart from the machine's other files.
///
/// The program runs in its own user namespace. Its process ids, host name, environment,
/// resource limits and memory layout are the same on every start and for every user. It has no
/// network interface except the loopback interface.
struct Sandbox {
    /// The program and its arguments. A name without a slash is searched in this process's PATH.
    std::vector<std::string> command;
    /// The whole environment, as entries of the form NAME=VALUE.
    std::vector<std::string> environment = {};
    /// The files and folders that the program sees as kMountFolder/NAME, by NAME. The program's
    /// behaviour then does not depend on where they really are.
    std::map<std::string, std::filesystem::path> mounts = {};
    std::string working_folder = "/";  // As the program sees it.
    /// The file to which standard output and standard error are appended.
    std::filesystem::path output = "/dev/null";
    /// The number of process ids that are skipped. The program's id is this number plus 2.
    int skipped_process_ids = 0;
    /// If set, the program sees itself as the user "assize", with the id 1000 and this home folder.
    /// Otherwise it sees itself as root. In both cases it has the real user's access to files.
    std::optional<std::string> home_of_user = std::nullopt;
    /// If this is not empty, it replaces `output` for standard output, and is emptied first.
    std::filesystem::path standard_output = {};
    /// If the program binds this TCP port, it gets the port at kMovedAddress instead. A relay can
    /// then take its place at 127.0.0.1.
    std::uint16_t moved_port = 0;
    /// The contents of further files in kMountFolder, by their names.
    std::map<std::string, std::string> texts = {};
    /// If this is not empty, the program sees this folder as "/", and none of the machine's other
    /// files. It must have the empty folders dev, proc and srv.
    std::filesystem::path root = {};
    Processor processor = Processor::kReal;
    ShortReads short_reads = ShortReads::kOrdinary;
    /// If this is not empty, the program does not start afresh, but continues from this file of
    /// Program::save_and_kill(). The saved program must have had the same `root` and `command`.
    std::filesystem::path image = {};
    /// The name of the program in error messages, if the first word of `command` may be a secret.
    std::optional<std::string> shown_program = std::nullopt;
};

/// Starts the first process of the sandbox, and returns its id. The process is stopped, and this
/// thread traces it and all its descendants. They stop at each call that is not harmless. When it
/// is resumed, the process starts the program, and later exits with the program's exit status. The
/// kernel kills all of these processes if this thread ends, even by SIGKILL.
/// Fails: A step of the setup fails. If a permission is missing, the message says how to grant it.
sim::Result<pid_t, std::string> start_sandbox(const Sandbox& sandbox);

/// Returns the reason why programs cannot be supervised on this machine, and what to do about it.
/// The text begins with "cannot". Returns std::nullopt if there is no such reason.
/// The function tries to start a sandbox with the given Sandbox::skipped_process_ids, because not
/// every kernel can skip ids.
std::optional<std::string> find_obstacle(int skipped_process_ids = 0);

}  // namespace assize::supervisor
