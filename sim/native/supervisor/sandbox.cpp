#include "sim/native/supervisor/sandbox.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <net/if.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <sys/mount.h>
#include <sys/personality.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <array>
#include <cerrno>
#include <cstring>

#include "sim/native/os/owned_descriptor.h"
#include "sim/native/os/subprocess.h"
#include "sim/native/supervisor/image_format.h"
#include "sim/native/supervisor/linux_calls.h"
#include "sim/native/supervisor/tracee.h"

namespace assize::supervisor {

namespace {

constexpr const char* kAllowInDocker =
    "In Docker, start the container with --cap-add SYS_PTRACE --security-opt seccomp=unconfined "
    "--security-opt apparmor=unconfined --security-opt systempaths=unconfined.";
constexpr const char* kAllowNamespaces =
    "On Ubuntu, run `sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0`. On other "
    "systems, check the sysctl user.max_user_namespaces.";
constexpr const char* kAllowTracing =
    "Linux 5.9 or later is needed, the sysctl kernel.yama.ptrace_scope must be 0 or 1, and no "
    "debugger may follow the children of this process.";

/// A step of the setup that has failed. The child is a copy of this process, so the pointers that
/// it sends are valid here.
struct FailedStep {
    const char* action;
    const char* advice;  // Null if the step does not need a permission.
    int error;

    std::string in_words() const {
        const std::string words = fmt::format("cannot {}: {}", action, std::strerror(error));
        return advice ? fmt::format("{}. {} {}", words, advice, kAllowInDocker) : words;
    }
};

/// Everything that the child needs. The child does not allocate memory, because another thread may
/// have held the allocator's lock when the child was created.
struct Launch {
    struct Mount {
        std::string from;
        std::string to;
        bool is_folder;
        int opened = -1;
    };
    std::vector<Mount> mounts;
    /// Pairs of a path and a content. Like Mount::to, the path is relative to `root`.
    std::vector<std::pair<std::string, std::string>> texts;
    const char* root;  // Null to keep the machine's root.
    std::string user_map;
    std::string group_map;
    bool replaces_users;
    std::vector<sock_filter> filter;
    std::vector<char*> arguments;
    std::string shown_program;
    std::vector<char*> environment;
    const char* working_folder;
    std::string last_process_id;
    int output;
    int errors;
    int parent;  // The child's end of a socket pair.

    void check(bool is_done, const char* action, const char* advice = nullptr) const {
        if (is_done) return;
        const FailedStep failed{action, advice, errno};
        _exit(write(parent, &failed, sizeof failed) < 0 ? 126 : 127);
    }
};

std::vector<sock_filter> filter_of_calls(const Sandbox& sandbox) {
    std::vector<sock_filter> code{{BPF_LD | BPF_W | BPF_ABS, 0, 0, offsetof(seccomp_data, arch)},
                                  {BPF_JMP | BPF_JEQ, 1, 0, AUDIT_ARCH_X86_64},
                                  {BPF_RET, 0, 0, SECCOMP_RET_KILL_PROCESS},
                                  {BPF_LD | BPF_W | BPF_ABS, 0, 0, offsetof(seccomp_data, nr)}};
    code.insert(code.end(), {{BPF_JMP | BPF_JEQ, 0, 5, call_number::kFcntl},
                             {BPF_LD | BPF_W | BPF_ABS, 0, 0, offsetof(seccomp_data, args[1])},
                             {BPF_JMP | BPF_JEQ, 2, 0, F_SETLKW},
                             {BPF_JMP | BPF_JEQ, 1, 0, F_OFD_SETLKW},
                             {BPF_RET, 0, 0, SECCOMP_RET_ALLOW},
                             {BPF_RET, 0, 0, SECCOMP_RET_TRACE}});
    for (const auto& [number, call] : linux_calls()) {
        if (!call.is_harmless) continue;
        code.push_back({BPF_JMP | BPF_JEQ, 0, 1, static_cast<std::uint32_t>(number)});
        code.push_back({BPF_RET, 0, 0, SECCOMP_RET_ALLOW});
    }
    if (sandbox.short_reads == ShortReads::kUntrapped) {
        code.insert(code.end(), {{BPF_JMP | BPF_JEQ, 0, 3, kPread},
                                 {BPF_LD | BPF_W | BPF_ABS, 0, 0, offsetof(seccomp_data, args[2])},
                                 {BPF_JMP | BPF_JGT, 1, 0, kLongestShortRead},
                                 {BPF_RET, 0, 0, SECCOMP_RET_ALLOW}});
    }
    code.push_back({BPF_RET, 0, 0, SECCOMP_RET_TRACE});
    return code;
}

/// Like fork(), but runs no handlers and takes the flags of clone(2).
pid_t fork_with(int flags) {
    return static_cast<pid_t>(syscall(SYS_clone, flags | SIGCHLD, 0L, 0L, 0L, 0L));
}

bool write_setting(const char* path, std::string_view text) {
    const os::OwnedDescriptor file(open(path, O_WRONLY));
    return write(file.get(), text.data(), text.size()) >= 0;
}

constexpr const char* kFileOfUsers = "srv/.passwd";

void fill_mount_folder(const Launch& launch) {
    launch.check(mount("tmpfs", kMountFolder + 1, "tmpfs", 0, nullptr) == 0,
                 "mount a folder on /srv");
    for (const Launch::Mount& each : launch.mounts) {
        std::array<char, 32> source{};
        fmt::format_to(source.data(), "proc/self/fd/{}", each.opened);
        const char* to = each.to.c_str();
        launch.check((each.is_folder ? mkdir(to, 0755) : mknod(to, S_IFREG | 0644, 0)) == 0 &&
                         mount(source.data(), to, nullptr, MS_BIND | MS_REC, nullptr) == 0,
                     "mount the files of the program");
    }
    for (const auto& [path, text] : launch.texts) {
        launch.check(
            mknod(path.c_str(), S_IFREG | 0644, 0) == 0 && write_setting(path.c_str(), text) &&
                utimensat(AT_FDCWD, path.c_str(), std::array<timespec, 2>{}.data(), 0) == 0,
            "write the files of the program");
    }
}

void mount_folders(Launch& launch) {
    launch.check(mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr) == 0,
                 "mount folders in a namespace", kAllowNamespaces);
    // Open the sources first, because they may be in the folder that is about to be hidden.
    for (Launch::Mount& each : launch.mounts) {
        each.opened = open(each.from.c_str(), O_PATH);
        launch.check(each.opened >= 0, each.from.c_str());
    }
    const char* root = launch.root;
    launch.check(!root ? chdir("/") == 0
                       : mount(root, root, nullptr, MS_BIND, nullptr) == 0 && chdir(root) == 0 &&
                             mount("tmpfs", "dev", "tmpfs", 0, nullptr) == 0,
                 "mount the root folder of the program");
    launch.check(mount("proc", "proc", "proc", MS_NOSUID | MS_NODEV | MS_NOEXEC, nullptr) == 0,
                 "mount /proc in a namespace", kAllowNamespaces);
    fill_mount_folder(launch);
    launch.check(
        !launch.replaces_users || mount(kFileOfUsers, "etc/passwd", nullptr, MS_BIND, nullptr) == 0,
        "replace /etc/passwd in a namespace");
    // After chroot() alone, /proc would show the supervisor the real paths of the program's files.
    launch.check(!root || (mount(".", "/", nullptr, MS_MOVE, nullptr) == 0 && chroot(".") == 0),
                 "change the root folder of the program");
    launch.check(chdir(launch.working_folder) == 0, "enter the working folder of the program");
}

void isolate(Launch& launch) {
    launch.check(write_setting("/proc/self/setgroups", "deny") &&
                     write_setting("/proc/self/uid_map", launch.user_map) &&
                     write_setting("/proc/self/gid_map", launch.group_map),
                 "become root of a user namespace", kAllowNamespaces);
    mount_folders(launch);
    launch.check(launch.last_process_id == "1" ||
                     write_setting("/proc/sys/kernel/ns_last_pid", launch.last_process_id),
                 "choose the process id with the sysctl kernel.ns_last_pid");
    ifreq loopback{};
    std::strcpy(loopback.ifr_name, "lo");
    loopback.ifr_flags = IFF_UP;
    launch.check(sethostname("localhost", 9) == 0 &&
                     ioctl(socket(AF_INET, SOCK_DGRAM, 0), SIOCSIFFLAGS, &loopback) == 0,
                 "set up a network namespace", kAllowNamespaces);
    launch.check(personality(ADDR_NO_RANDOMIZE) >= 0, "turn off address randomization", "");
    constexpr rlimit kFiles{4096, 4096}, kStack{8 << 20, 8 << 20}, kNoCoreFile{0, 0};
    launch.check(setrlimit(RLIMIT_NOFILE, &kFiles) == 0 && setrlimit(RLIMIT_STACK, &kStack) == 0 &&
                     setrlimit(RLIMIT_CORE, &kNoCoreFile) == 0,
                 "allow 4096 open files and a stack of 8 MiB");
    umask(022);
    setsid();
}

[[noreturn]] void become_program(const Launch& launch) {
    for (int number = 1; number < NSIG; ++number) signal(number, SIG_DFL);
    sigset_t none;
    sigemptyset(&none);
    sigprocmask(SIG_SETMASK, &none, nullptr);
    prctl(PR_SET_TSC, PR_TSC_SIGSEGV);  // The instruction rdtsc would reveal the real time.
    execvpe(launch.arguments.front(), launch.arguments.data(), launch.environment.data());
    std::array<char, 512> line;
    const auto end = fmt::format_to_n(line.data(), line.size(), "cannot start {}: {}\n",
                                      launch.shown_program, strerrordesc_np(errno));
    _exit(write(2, line.data(), static_cast<std::size_t>(end.out - line.data())) < 0 ? 126 : 127);
}

/// The program is not itself the first process of its PID namespace, because Linux treats signals
/// differently for that process.
[[noreturn]] void become_first_process(Launch& launch) {
    if (char traced = 0; read(launch.parent, &traced, 1) != 1) _exit(127);
    isolate(launch);
    dup2(launch.output, STDOUT_FILENO);
    dup2(launch.errors, STDERR_FILENO);
    dup2(open("/dev/null", O_RDONLY), STDIN_FILENO);
    const sock_fprog filter{static_cast<unsigned short>(launch.filter.size()),
                            launch.filter.data()};
    launch.check(prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 &&
                     syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_SPEC_ALLOW,
                             &filter) == 0,
                 "install a seccomp filter", kAllowTracing);
    closefrom(STDERR_FILENO + 1);
    sched_yield();  // This is the first stop.
    signal(SIGCHLD, SIG_DFL);
    const pid_t program = fork_with(0);
    if (program == 0) become_program(launch);
    for (int status = 0;;) {
        const pid_t ended = wait(&status);
        if (ended < 0) _exit(127);
        if (ended == program) _exit(os::shell_status_of(status));
    }
}

sim::Result<void, std::string> add_files(const Sandbox& sandbox, Launch& launch) {
    const auto mounted = [](const std::string& name) {
        return fmt::format("{}/{}", kMountFolder + 1, name);
    };
    std::map<std::string, std::filesystem::path> mounts;
    for (const auto& [name, path] : sandbox.mounts) mounts[mounted(name)] = path;
    if (!sandbox.image.empty()) mounts[kImageInSandbox + 1] = sandbox.image;
    for (const char* device : {"/dev/null", "/dev/random", "/dev/urandom"}) {
        if (launch.root) mounts[device + 1] = device;
    }
    for (const auto& [to, from] : mounts) {
        struct stat status{};
        if (stat(from.c_str(), &status) != 0) {
            return sim::Failure(
                fmt::format("cannot find {}: {}", from.string(), std::strerror(errno)));
        }
        launch.mounts.push_back({from, to, S_ISDIR(status.st_mode)});
    }
    for (const auto& [name, text] : sandbox.texts) launch.texts.emplace_back(mounted(name), text);
    launch.texts.emplace_back(mounted(".mounts"), "/dev/root / ext4 rw 0 0\n");
    if (const auto& home = sandbox.home_of_user)
        launch.texts.emplace_back(kFileOfUsers,
                                  fmt::format("assize:x:1000:1000::{}:/bin/sh\n", *home));
    return {};
}

pid_t start_child(Launch& launch, os::OwnedDescriptor& other_end) {
    sigset_t all;
    sigset_t before;
    sigfillset(&all);
    sigprocmask(SIG_SETMASK, &all, &before);
    const pid_t child = fork_with(CLONE_NEWUSER | CLONE_NEWPID | CLONE_NEWNS | CLONE_NEWNET |
                                  CLONE_NEWUTS | CLONE_NEWIPC);
    if (child == 0) {
        close(other_end.get());
        become_first_process(launch);
    }
    sigprocmask(SIG_SETMASK, &before, nullptr);
    return child;
}

}  // namespace

sim::Result<pid_t, std::string> start_sandbox(const Sandbox& sandbox) {
    const auto failure = [](const char* action, const char* advice) {
        return sim::Failure(FailedStep{action, advice, errno}.in_words());
    };
    const os::OwnedDescriptor output(
        open(sandbox.output.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600));
    if (output.get() < 0) return failure(("write " + sandbox.output.string()).c_str(), nullptr);
    const os::OwnedDescriptor standard_output(
        sandbox.standard_output.empty() ? fcntl(output.get(), F_DUPFD_CLOEXEC, 0)
                                        : open(sandbox.standard_output.c_str(),
                                               O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600));
    if (standard_output.get() < 0) return failure("write the output of a program", nullptr);
    std::array<int, 2> ends{};
    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0)
        return failure("open a socket", nullptr);
    os::OwnedDescriptor own_end(ends[0]), childs_end(ends[1]);
    const auto& home = sandbox.home_of_user;
    Launch launch{.mounts = {},
                  .texts = {},
                  .root = sandbox.root.empty() ? nullptr : sandbox.root.c_str(),
                  .user_map = fmt::format("{} {} 1", home ? 1000 : 0, geteuid()),
                  .group_map = fmt::format("{} {} 1", home ? 1000 : 0, getegid()),
                  .replaces_users = home.has_value(),
                  .filter = filter_of_calls(sandbox),
                  .arguments = os::arguments_of(sandbox.command),
                  .shown_program = sandbox.shown_program.value_or(sandbox.command.front()),
                  .environment = os::arguments_of(sandbox.environment),
                  .working_folder = sandbox.working_folder.c_str(),
                  .last_process_id = std::to_string(1 + sandbox.skipped_process_ids),
                  .output = standard_output.get(),
                  .errors = output.get(),
                  .parent = childs_end.get()};
    TRY(add_files(sandbox, launch));
    const pid_t child = start_child(launch, own_end);
    if (child < 0) return failure("create namespaces", kAllowNamespaces);
    childs_end = os::OwnedDescriptor();

    constexpr long kOptions = PTRACE_O_TRACESECCOMP | PTRACE_O_TRACECLONE | PTRACE_O_TRACEFORK |
                              PTRACE_O_TRACEVFORK | PTRACE_O_TRACEEXEC | PTRACE_O_TRACEEXIT |
                              PTRACE_O_TRACESYSGOOD | PTRACE_O_EXITKILL;
    Tracee first(child);
    FailedStep failed{"trace a child process with ptrace", kAllowTracing, 0};
    if (ptrace(PTRACE_SEIZE, child, nullptr, kOptions) != 0 || write(own_end.get(), "", 1) != 1) {
        failed.error = errno;
    } else if (first.await_stop() == Stop::kCall) {
        return child;
    } else if (recv(own_end.get(), &failed, sizeof failed, MSG_DONTWAIT) <= 0) {
        failed.error = ECHILD;
    }
    kill(child, SIGKILL);
    first.reap();
    return sim::Failure(failed.in_words());
}

std::optional<std::string> find_obstacle([[maybe_unused]] int skipped_process_ids) {
#if defined(__x86_64__)
    const auto started =
        start_sandbox({.command = {""}, .skipped_process_ids = skipped_process_ids});
    if (!started) return started.error();
    const os::OwnedDescriptor process(static_cast<int>(syscall(SYS_pidfd_open, *started, 0)));
    const os::OwnedDescriptor copy(static_cast<int>(syscall(SYS_pidfd_getfd, process.get(), 0, 0)));
    const FailedStep failed{"use the descriptors of a child with pidfd_getfd", kAllowTracing,
                            errno};
    kill(*started, SIGKILL);
    Tracee(*started).reap();
    return copy.get() < 0 ? std::optional(failed.in_words()) : std::nullopt;
#else
    return "cannot supervise programs on a processor other than x86-64.";
#endif
}

}  // namespace assize::supervisor
