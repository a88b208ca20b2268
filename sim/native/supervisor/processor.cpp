#include "sim/native/supervisor/processor.h"

#include <fmt/format.h>
#include <unistd.h>

#include <array>
#include <cstdlib>
#include <map>
#include <tuple>

#if defined(__x86_64__)
#include <cpuid.h>
#endif

#include "sim/native/os/input_file.h"
#include "sim/native/supervisor/call_injector.h"
#include "sim/running_hash.h"

namespace assize::supervisor {

namespace {

constexpr std::int64_t kArchPrctl = 158, kSetCpuid = 0x1012;

struct CpuidResult {
    std::uint32_t eax, ebx, ecx, edx;
};

/// Keeps its results, because the instruction is slow in a virtual machine.
CpuidResult real_cpuid(std::uint32_t leaf, std::uint32_t part) {
    thread_local std::map<std::pair<std::uint32_t, std::uint32_t>, CpuidResult> known;
    const auto [entry, is_new] = known.try_emplace({leaf, part});
    CpuidResult& result = entry->second;
#if defined(__x86_64__)
    if (is_new) __cpuid_count(leaf, part, result.eax, result.ebx, result.ecx, result.edx);
#endif
    return result;
}

/// Describes a Xeon of 2010 with one core. It has SSE 4.2, AES and PCLMULQDQ, which Java needs for
/// fast checksums. It has no AVX, whose registers need a different amount of memory on each model.
/// Source: Intel's Software Developer's Manual, volume 2A, "CPUID".
CpuidResult fixed_cpuid(std::uint32_t leaf, std::uint32_t part) {
    constexpr std::array<CpuidResult, 4> kCaches{{{0x121, 0x1c0003f, 0x3f, 0},
                                                  {0x122, 0x1c0003f, 0x3f, 0},
                                                  {0x143, 0x1c0003f, 0x1ff, 0},
                                                  {0x163, 0x3c0003f, 0x1fff, 0}}};
    switch (leaf) {
        case 0: return {4, 0x756e6547, 0x6c65746e, 0x49656e69};  // "GenuineIntel"
        case 1: return {0x206c2, 0x10800, 0x2982203, 0x78bfbff};
        case 2: return {0xff01, 0, 0, 0};  // Leaf 4 describes the caches.
        case 4: return part < kCaches.size() ? kCaches[part] : CpuidResult{};
        case 0x8000'0000: return {0x8000'0008, 0, 0, 0};
        case 0x8000'0001: return {0, 0, 1, 0x28100800};
        case 0x8000'0008: return {0x3028, 0, 0, 0};
        default: return {};
    }
}

CpuidResult cpuid_without_randomness(std::uint32_t leaf, std::uint32_t part) {
    constexpr std::uint32_t kRdrand = 1U << 30, kRdseed = 1U << 18, kRdpid = 1U << 22;
    CpuidResult result = real_cpuid(leaf, part);
    if (leaf == 1) result.ecx &= ~kRdrand;
    if (leaf == 7 && part == 0) result.ebx &= ~kRdseed;
    // These tell on which core the supervisor runs.
    if (leaf == 7 && part == 0) result.ecx &= ~kRdpid;
    if (leaf == 1) result.ebx &= 0xffffff;
    if (leaf == 0xb || leaf == 0x1f) result.edx = 0;
    return result;
}

}  // namespace

bool can_hide_processor() {
#if defined(__x86_64__)
    // Allowing cpuid changes nothing, but fails if the processor cannot forbid it.
    static const bool kCan = syscall(kArchPrctl, kSetCpuid, 1) == 0 &&
                             (fixed_cpuid(1, 0).ecx & ~real_cpuid(1, 0).ecx) == 0;
    return kCan;
#else
    return false;
#endif
}

std::string describe_visible_processor() {
    if (can_hide_processor()) return "fixed";
    const std::string info = os::read_whole_file("/proc/cpuinfo").value_or("");
    const auto field = [&](std::string_view name) {
        const std::size_t colon = info.find(": ", info.find(fmt::format("\n{}\t", name)));
        return colon == info.npos ? "" : info.substr(colon + 2, info.find('\n', colon) - colon - 2);
    };
    return fmt::format("{} with the features {:016x}", field("model name"),
                       sim::hash_with_seed(field("flags"), 0));
}

void trap_cpuid(Tracee& tracee) {
    if (can_hide_processor()) CallInjector(tracee).call(kArchPrctl, {kSetCpuid, 0});
}

Emulated emulate_instruction(const Tracee& tracee, Processor processor, sim::Duration clock) {
    if (tracee.signal() != SIGSEGV) return Emulated::kNothing;
    Registers registers = tracee.registers();
    const std::string code = tracee.read_bytes(registers.rip, 3);
    const bool is_rdtscp = code == "\x0f\x01\xf9", is_cpuid = code.starts_with("\x0f\xa2");
    if (is_cpuid) {
        const auto [eax, ebx, ecx, edx] =
            (processor == Processor::kFixed ? fixed_cpuid : cpuid_without_randomness)(
                static_cast<std::uint32_t>(registers.rax),
                static_cast<std::uint32_t>(registers.rcx));
        std::tie(registers.rax, registers.rbx, registers.rcx, registers.rdx) =
            std::tie(eax, ebx, ecx, edx);
    } else if (is_rdtscp || code.starts_with("\x0f\x31")) {
        registers.rax = clock.nanoseconds() & 0xffffffff;
        registers.rdx = clock.nanoseconds() >> 32;
        if (is_rdtscp) registers.rcx = 0;
    } else {
        return Emulated::kNothing;
    }
    registers.rip += is_rdtscp ? 3 : 2;
    tracee.set_registers(registers);
    return is_cpuid ? Emulated::kCpuid : Emulated::kTimeStampCounter;
}

void keep_handler_of_sigsegv(Tracee& tracee, const SignalAction& action) {
    constexpr std::int64_t kSigaction = 13;
    if (action[0] == 0) return;
    const std::string caught =
        status_field(os::read_whole_file(tracee.proc("status")).value_or(""), "SigCgt");
    if ((std::strtoull(caught.c_str(), nullptr, 16) >> (SIGSEGV - 1) & 1) != 0) return;
    CallInjector injector(tracee);
    injector.call(kSigaction, {SIGSEGV, injector.buffer_with(action), 0, 8});
}

}  // namespace assize::supervisor
