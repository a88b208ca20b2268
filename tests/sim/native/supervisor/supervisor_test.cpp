#include "sim/native/supervisor/supervisor.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <poll.h>
#include <sys/wait.h>

#include <algorithm>
#include <deque>

#include "sim/disk/disk.h"
#include "sim/native/os/input_file.h"
#include "sim/native/os/subprocess.h"
#include "sim/native/supervisor/calls/call.h"
#include "sim/native/supervisor/disk_copy.h"
#include "sim/native/supervisor/linux_calls.h"
#include "sim/native/supervisor/processor.h"
#include "sim/simulation.h"
#include "tests/source_path.h"

namespace assize::supervisor {
namespace {

const std::filesystem::path kGuestProgram =
    std::filesystem::read_symlink("/proc/self/exe").replace_filename("supervisor_guest");

using namespace sim::literals;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using Argv = std::vector<std::string>;

Argv python(const std::string& function) {
    return {"/usr/bin/python3", "-B", "/srv/tests/guest.py", function};
}

Argv cpp(const std::string& name) {
    return {"/srv/guest", name};
}

/// A simulation with one host, whose disk is the working folder of the programs.
class Computer {
public:
    explicit Computer(std::uint64_t seed = 1, sim::Duration patience = 20_s)
        : simulation({.seed = seed}),
          loop(simulation, Clock::kVirtual),
          supervisor(loop, {.sockets = *os::make_private_folder(),
                            .call_log = *folder / "calls.gz",
                            .patience = patience}) {
        std::filesystem::create_directory(*folder / "disk");
    }
    ~Computer() { simulation.end(); }

    struct Started {
        Program program;
        std::filesystem::path file;
        sim::Process* process = nullptr;
        std::optional<int> status = std::nullopt;
        std::string error = {};

        std::string output() const { return os::read_whole_file(file).value_or(""); }
    };
    Started& start(const Argv& command) {
        const std::string name = "guest-" + std::to_string(started_.size() + 1);
        Sandbox sandbox{.command = command,
                        .environment = {"PATH=/usr/bin:/bin", "LC_ALL=C"},
                        .mounts = {{"tests", source_path("tests/sim/native/supervisor")},
                                   {"guest", guest},
                                   {"disk", *folder / "disk"}},
                        .working_folder = "/srv/disk",
                        .output = *folder / name};
        if (change) change(sandbox);
        started_.push_back({Program(supervisor, sandbox, "/srv/disk"), sandbox.output});
        Started& started = started_.back();
        started.process = &host.start(name, [&started](sim::Fiber& fiber) {
            const auto status = started.program.run(fiber);
            if (status) started.status = *status;
            if (!status) started.error = status.error();
        });
        return started;
    }
    void run_for(sim::Duration time) { loop.run_until(simulation.now() + time); }
    /// Runs a program that must succeed, and returns its output.
    std::string output_of(const Argv& command) {
        const Started& started = start(command);
        run_for(100'000_s);
        EXPECT_EQ(started.status, 0) << started.output();
        return started.output();
    }

    os::PrivateFolder folder = *os::make_private_folder();
    std::filesystem::path guest = kGuestProgram;
    std::function<void(Sandbox&)> change;  // Applies to each later start.
    sim::Simulation simulation;
    sim::Host& host = simulation.add_host(
        {.name = "host", .disk = {.nothing_unsynced_survives = sim::Chance::always()}});
    EventLoop loop;
    Supervisor supervisor;

private:
    std::deque<Started> started_;
};

class Supervised : public testing::Test {
protected:
    void SetUp() override {
        if (const auto obstacle = find_obstacle()) {
#ifdef __x86_64__
            ASSERT_EQ(std::getenv("CI"), nullptr) << "CI must test the supervisor: " << *obstacle;
#endif
            GTEST_SKIP() << *obstacle;
        }
    }

    /// Checks that the seed determines the program's output, and returns the output for seed 1.
    static std::string check_seed_decides(const Argv& command,
                                          const std::filesystem::path& guest = kGuestProgram) {
        const auto run = [&](std::uint64_t seed) {
            Computer machine(seed);
            machine.guest = guest;
            const std::string output = machine.output_of(command);
            EXPECT_THAT(machine.supervisor.unsupported, IsEmpty());
            machine.supervisor.calls.close();
            return std::pair(output, machine.folder);
        };
        const auto [output, folder] = run(1);
        const auto [again, folder_again] = run(1);
        EXPECT_EQ(output, again);
        EXPECT_EQ(os::first_different_call(*folder / "calls.gz", *folder_again / "calls.gz"),
                  std::nullopt);
        EXPECT_NE(output, run(2).first);
        return output;
    }

    static bool is_child_left() {
        return os::run_and_capture({"pgrep", "-xf", "sleep 987654"}).value().exit_status == 0;
    }
};

TEST_F(Supervised, a_process_id_that_the_kernel_rejects_is_an_obstacle) {
    EXPECT_THAT(find_obstacle(1 << 30).value_or(""), HasSubstr("kernel.ns_last_pid"));
}

TEST_F(Supervised, EveryWayToWaitTakesVirtualTime) {
    EXPECT_EQ(Computer().output_of(python("waits")), "3600\n3600\n3600\n3600\n3600\n3600\n3600\n");
}

TEST_F(Supervised, TheSeedDecidesTimesIdsAddressesAndRandomBytes) {
    check_seed_decides(python("reveals"));
}

TEST_F(Supervised, TheSeedDecidesTheOrderOfThreads) {
    EXPECT_EQ(check_seed_decides(cpp("race")).size(), 30U);
}

TEST_F(Supervised, AStaticGoProgramRepeats) {
    const os::PrivateFolder folder = *os::make_private_folder();
    const auto built =
        os::run_and_capture({"env", "CGO_ENABLED=0", "go", "build", "-o", *folder / "guest",
                             source_path("tests/sim/native/supervisor/guest.go")});
    ASSERT_EQ(built.value().exit_status, 0);
    EXPECT_THAT(check_seed_decides({"/srv/guest"}, *folder / "guest"), HasSubstr(" 1m0s "));
}

TEST_F(Supervised, ALoopThatWatchesTheClockEnds) {
    Computer machine;
    machine.output_of(cpp("watch_clock"));
    EXPECT_TRUE(machine.supervisor.is_repeatable);
    EXPECT_LT(machine.supervisor.calls.size(), 3000);
}

TEST_F(Supervised, AProgramFollowsItsProcessAndItsHostsClock) {
    Computer machine;
    Computer::Started& started = machine.start(python("ticks"));
    machine.run_for(1500_ms);
    started.process->pause();
    machine.run_for(60_s);
    started.process->resume();
    machine.run_for(500_ms);
    machine.host.jump_wall_clock(-3600_s);
    machine.run_for(1_s);
    started.program.terminate();
    machine.run_for(1_s);
    EXPECT_EQ(started.output(), "00:00:00\n00:00:01\n00:01:01\n23:01:02\n");
    EXPECT_EQ(started.status, 7);
}

TEST_F(Supervised, ProgramsTalkOverTcpWithBlockingCalls) {
    Computer machine;
    const Computer::Started& server = machine.start(python("serves"));
    EXPECT_EQ(machine.output_of(python("connects")), "refused\n('127.0.0.5', 80) 3000000 bytes\n");
    EXPECT_EQ(server.output(), "('127.0.0.5', 80) 127.0.0.1\n");
}

TEST_F(Supervised, ACrashKeepsEverythingAndAPowerLossOnlyWhatWasSynced) {
    Computer machine;
    const Computer::Started& writer = machine.start(python("stores"));
    machine.run_for(10_s);
    writer.process->crash();
    EXPECT_EQ(machine.output_of(python("lists")),
              "mapped second\nnew_name first second\nsynced first second\nunsynced first second\n");
    machine.host.lose_power();
    machine.host.restore_power();
    machine.host.start("restore", [&](sim::Fiber& fiber) {
        EXPECT_TRUE(copy_from_disk(fiber, *machine.folder / "disk"));
    });
    machine.run_for(1_s);
    EXPECT_EQ(machine.output_of(python("lists")),
              "mapped second\nold_name first \nsynced first second\nunsynced first \n");
}

TEST_F(Supervised, TheFaultsOfTheSimulatedDiskReachTheProgram) {
    using enum sim::DiskOperation;
    const auto output_with = [](sim::DiskOperation operation, sim::DiskFaultEffect effect) {
        Computer machine;
        const auto fault = machine.host.disk().install(
            {.path = "/file", .operation = operation, .effect = effect});
        return machine.output_of(python("appends"));
    };
    EXPECT_EQ(output_with(kSync, sim::disk_fault::Slow{90_s}), "90 (2026, 1, 1)\n");
    EXPECT_EQ(output_with(kSync, sim::disk_fault::Fails{}), "Input/output error\n");
    EXPECT_EQ(output_with(kWrite, sim::disk_fault::Fails{sim::DiskError::kNoSpace}),
              "No space left on device\n");
}

TEST_F(Supervised, SignalsEndProcesses) {
    Computer machine;
    EXPECT_EQ(machine.output_of(python("kills_child")), "-9\n-15\n");
    const Computer::Started& aborting = machine.start(cpp("abort"));
    const Computer::Started& missing = machine.start({"/no/such/program"});
    machine.run_for(1_s);
    EXPECT_EQ(aborting.status, 128 + SIGABRT);
    EXPECT_EQ(missing.status, 127);
    EXPECT_EQ(missing.output(), "cannot start /no/such/program: No such file or directory\n");
}

TEST_F(Supervised, NoProcessOutlivesACrashOrTheSupervisor) {
    Computer machine;
    const Computer::Started& started = machine.start(python("leaves_child"));
    machine.run_for(10_s);
    ASSERT_TRUE(is_child_left());
    started.process->crash();
    machine.run_for(1_s);
    ASSERT_FALSE(is_child_left());

    const pid_t copy = fork();
    if (copy == 0) {
        started.process->start();
        machine.run_for(10_s);
        raise(is_child_left() ? SIGKILL : SIGTERM);
    }
    int status = 0;
    waitpid(copy, &status, 0);
    EXPECT_EQ(os::shell_status_of(status), 128 + SIGKILL);
    for (int i = 0; i < 600 && is_child_left(); ++i) poll(nullptr, 0, 50);
    EXPECT_FALSE(is_child_left());
}

TEST_F(Supervised, timers_send_their_signals_in_virtual_time) {
    Computer machine;
    EXPECT_EQ(machine.output_of(python("uses_alarms")),
              "0 100 left\n10 alarm\n15 alarm\n35 alarm\n40 15 left\n100 124\n");
    EXPECT_THAT(machine.supervisor.unsupported, IsEmpty());
}

TEST_F(Supervised, a_timerfd_counts_its_expirations_until_it_is_closed) {
    EXPECT_EQ(Computer().output_of(python("uses_timerfd")),
              "60 1\n95 3\n100 1 ready\n200 0 ready\n");
}

TEST_F(Supervised, a_signal_wakes_a_thread_that_waits_for_a_signalfd) {
    EXPECT_EQ(Computer().output_of(python("uses_signalfd")),
              "10 1 ready\n10 SIGURG True []\n20 SIGURG True []\n25 None\n30 SIGURG\n");
}

TEST_F(Supervised, flock_waits_for_the_holder) {
    EXPECT_EQ(Computer().output_of(python("waits_for_lock")), "30 locked\n");
}

TEST_F(Supervised, a_thread_that_spins_gets_growing_steps) {
    Computer machine;
    machine.output_of(python("wakes_itself"));
    EXPECT_LT(machine.supervisor.calls.size(), 5000);  // Equal steps would need 80,000 calls.
}

TEST_F(Supervised, time_passes_for_a_thread_that_only_takes_signals) {
    Computer machine;
    Computer::Started& started = machine.start(cpp("takes_signals"));
    machine.run_for(100_ms);
    started.process->crash();
    machine.run_for(1_s);
    EXPECT_THAT(machine.supervisor.running, IsEmpty());
}

TEST_F(Supervised, a_32_bit_program_is_killed_and_reported) {
    Computer machine;
    const std::string output = machine.output_of(python("starts_32_bit_program"));
    if (output == "no support\n") GTEST_SKIP() << "this kernel runs no 32-bit programs";
    EXPECT_EQ(output, "-9\n");
    EXPECT_THAT(machine.supervisor.unsupported, ElementsAre(HasSubstr("the 32-bit program old")));
}

TEST_F(Supervised, unsupported_calls_are_reported_by_name) {
    Computer machine;
    EXPECT_EQ(machine.output_of(python("makes_odd_calls")), "-1 ENOSYS\n-1 ENOSYS\n-1 EFAULT\n");
    EXPECT_THAT(machine.supervisor.unsupported,
                ElementsAre("guest-1 made the system call adjtimex, which is not supported",
                            "guest-1 waited in the system call openat, which is not supported"));
}

TEST_F(Supervised, an_optional_call_fails_and_is_only_noted) {
    Computer machine;
    EXPECT_EQ(machine.output_of(python("probes")), "-1 ENOSYS\n");
    EXPECT_THAT(machine.supervisor.unsupported, IsEmpty());
    EXPECT_THAT(machine.supervisor.probes["guest-1"], ElementsAre("io_setup"));
}

TEST_F(Supervised, the_calls_of_stock_servers_behave_as_on_linux) {
    // Each of these programs prints the same without the supervisor.
    const std::pair<const char*, const char*> outputs[] = {
        {"handles_job_control", "SIGTSTP\nSIGTTIN\nSIGTTOU\n"},
        {"transfers_everything", "1000000\nTrue\n1000000\nTrue 999990\n65536\n"},
        {"sends_a_whole_file", "8999995 5\nTrue\n8999995 9000000\nTrue\n"},
        {"peeks_at_everything", "1 b'abcd'\n3 4\n6 b'ab'\n6 2\n"},
        {"deadlocks", "2 Resource deadlock avoided\n2 locked\n"},
        {"uses_offsets", "3 bcd\n"},
        {"locks_a_range", "2 interrupted\n5 locked\n"},
        {"wakes_by_bits", "2 2\n3 1\n"},
        {"wakes_nobody", "0 0\n"}};
    for (const auto& [program, output] : outputs) {
        Computer machine;
        EXPECT_EQ(machine.output_of(python(program)), output) << program;
        EXPECT_THAT(machine.supervisor.unsupported, IsEmpty()) << program;
    }
}

TEST_F(Supervised, an_additional_call_does_not_change_the_costs_of_other_calls) {
    const std::string costs = Computer().output_of(cpp("costs"));
    EXPECT_EQ(Computer().output_of(cpp("costs_after_open")), costs);
    EXPECT_NE(Computer(2).output_of(cpp("costs")), costs);
}

TEST_F(Supervised, a_mapping_that_moves_does_not_replace_one_that_has_grown) {
    EXPECT_EQ(Computer().output_of(cpp("grow_mappings")), "x");
}

TEST_F(Supervised, a_program_sees_no_rdrand_and_can_see_a_fixed_processor) {
    if (!can_hide_processor()) GTEST_SKIP() << "this machine cannot trap cpuid";
    Computer machine;
    EXPECT_THAT(machine.output_of(cpp("processor")), testing::EndsWith("RDRAND 0\n"));
    machine.change = [](Sandbox& sandbox) { sandbox.processor = Processor::kFixed; };
    EXPECT_EQ(machine.output_of(cpp("processor")), "model 206c2, AVX 0, RDRAND 0\n");
}

TEST_F(Supervised, a_program_with_its_own_root_sees_none_of_the_machines_files) {
    Computer machine;
    for (const char* each : {"dev", "proc", "srv"})
        std::filesystem::create_directories(*machine.folder / "root" / each);
    machine.change = [&](Sandbox& sandbox) { sandbox.root = *machine.folder / "root"; };
    const Computer::Started& started = machine.start({"/bin/true"});
    machine.run_for(1_s);
    EXPECT_EQ(started.output(), "cannot start /bin/true: No such file or directory\n");
}

class Copied : public Supervised {
protected:
    /// Saves a program after ten seconds, in which its clock has advanced beyond that of a copy.
    void save_image() {
        Computer machine;
        Computer::Started& started = machine.start(cpp("wait_for_copy"));
        machine.run_for(10_s);
        machine.host.start("saver", [&](sim::Fiber& fiber) {
            EXPECT_TRUE(started.program.save_and_kill(fiber, image_));
        });
        machine.run_for(1_s);
        EXPECT_THAT(machine.supervisor.running, IsEmpty());
    }
    Computer::Started& start_copy(Computer& machine) {
        machine.change = [this](Sandbox& sandbox) {
            sandbox.image = image_;
            sandbox.texts["copy"] = "";
        };
        return machine.start(cpp("wait_for_copy"));
    }
    /// Returns the output of two copies that run side by side, and the hash of their calls.
    std::pair<std::string, std::uint64_t> run_copies(std::uint64_t seed) {
        Computer machine(seed);
        const std::array copies{&start_copy(machine), &start_copy(machine)};
        machine.run_for(1_s);
        for (Computer::Started* each : copies) each->program.terminate();
        machine.run_for(1_s);
        for (const Computer::Started* each : copies) {
            EXPECT_EQ(each->status, 0) << each->error;
            EXPECT_THAT(each->output(),
                        testing::StartsWith("the thread has its id\n3 bytes: The, 7, later\n"));
        }
        EXPECT_THAT(machine.supervisor.unsupported, IsEmpty());
        return {copies[0]->output() + copies[1]->output(), machine.supervisor.calls.hash()};
    }

    os::PrivateFolder folder_ = *os::make_private_folder();
    std::filesystem::path image_ = *folder_ / "image";
};

TEST_F(Copied, a_copy_has_the_memory_the_threads_the_files_and_the_handlers_of_its_image) {
    save_image();
    const auto first = run_copies(1);
    EXPECT_NE(run_copies(2), first);
    save_image();
    EXPECT_EQ(run_copies(1), first);
}

TEST_F(Copied, a_damaged_image_is_an_error) {
    save_image();
    std::filesystem::resize_file(image_, std::filesystem::file_size(image_) - 1);
    Computer machine;
    const Computer::Started& copy = start_copy(machine);
    machine.run_for(1_s);
    EXPECT_THAT(copy.error, testing::EndsWith("image: it is damaged"));
    EXPECT_THAT(machine.supervisor.running, IsEmpty());
}

TEST(LinuxCalls, a_handler_has_the_name_of_its_number_and_is_not_bypassed_by_the_filter) {
    for (const auto& [number, call] : linux_calls()) {
        EXPECT_EQ(row_of_call(number).name, call.name);
        EXPECT_TRUE(!call.is_harmless || row_of_call(number).handler == reject_call) << call.name;
    }
}

TEST_F(Supervised, ARunWithAnInterruptedThreadIsNotCalledRepeatable) {
    Computer machine(1, 50_ms);
    machine.output_of(cpp("spin"));
    EXPECT_FALSE(machine.supervisor.is_repeatable);
    EXPECT_THAT(machine.supervisor.unsupported, ElementsAre(HasSubstr("without a system call")));
}

TEST(CallLogs, TheFirstDifferentCallIsNamed) {
    const os::PrivateFolder folder = *os::make_private_folder();
    const auto log_of = [&](const std::string& name, const std::vector<std::string_view>& calls) {
        os::CallLog log(*folder / name);
        for (const std::string_view call : calls)
            log.add(sim::Instant::origin() + 5_ns, "a/1", call, 3, "");
        EXPECT_TRUE(log.close());
        return *folder / name;
    };
    const auto first = log_of("first", {"read", "futex"});
    EXPECT_EQ(os::first_different_call(first, log_of("same", {"read", "futex"})), std::nullopt);
    EXPECT_EQ(
        os::first_different_call(first, log_of("other", {"read", "poll"})),
        "system call 2 is `5 a/1 futex 0x3` in the first run, but `5 a/1 poll 0x3` in the second");
    EXPECT_THAT(*os::first_different_call(first, log_of("short", {"read"})),
                HasSubstr("but missing"));
    EXPECT_THAT(*os::first_different_call(first, *folder / "none"), HasSubstr("cannot read"));
}

}  // namespace
}  // namespace assize::supervisor
