#include "sim/native/supervisor/clock_page.h"

#include <elf.h>
#include <sys/auxv.h>
#include <sys/mman.h>

#include <array>
#include <cerrno>
#include <span>
#include <string>

namespace assize::supervisor {

namespace {

// The addresses in the program. They are below those at which any program is loaded.
constexpr std::int64_t kClockPage = 0x100000;
constexpr std::int64_t kOwnVdso = kClockPage + 0x1000;

/// AT_MINSIGSTKSZ, and a value that suffices for the registers of every processor.
constexpr std::int64_t kAuxSignalStack = 51, kBytesOfSignalStack = 0x3000;

struct ClockPage {
    std::array<timespec, 8> readings;  // By the id of the clock.
    std::int32_t reads_left = 0;
    std::int32_t date_reads_left = 0;  // For gettimeofday().
    timeval date = {};
    char null_device[12] = "/dev/null";
    char mount_table[16] = "/srv/.mounts";
};
static_assert(kClockPage + std::int64_t{sizeof(ClockPage)} <= kSpareMemory &&
              kSpareMemory + kBytesOfSpareMemory == kOwnVdso);

// int clock_gettime(clockid_t id, timespec* result). It is machine code, because compiled code
// would depend on the compiler's options.
// clang-format off
constexpr unsigned char kClockGettime[] = {
    0x83, 0xff, 0x07,                          // cmp    $7, %edi
    0x77, 0x19,                                // ja     call
    0xff, 0x0c, 0x25, 0x80, 0x00, 0x10, 0x00,  // decl   reads_left
    0x78, 0x10,                                // js     call
    0xc1, 0xe7, 0x04,                          // shl    $4, %edi
    0x0f, 0x10, 0x87, 0x00, 0x00, 0x10, 0x00,  // movups readings(%rdi), %xmm0
    0x0f, 0x11, 0x06,                          // movups %xmm0, (%rsi)
    0x31, 0xc0, 0xc3,                          // xor    %eax, %eax; ret
    0xb8, 0xe4, 0x00, 0x00, 0x00,              // call: mov $228, %eax
    0x0f, 0x05, 0xc3};                         // syscall; ret
// int gettimeofday(timeval* result, void* ignored).
constexpr unsigned char kGettimeofday[] = {
    0x48, 0x85, 0xff,                          // test   %rdi, %rdi
    0x74, 0x17,                                // je     call
    0xff, 0x0c, 0x25, 0x84, 0x00, 0x10, 0x00,  // decl   date_reads_left
    0x78, 0x0e,                                // js     call
    0x0f, 0x10, 0x04, 0x25, 0x88, 0x00, 0x10, 0x00,  // movups date, %xmm0
    0x0f, 0x11, 0x07,                          // movups %xmm0, (%rdi)
    0x31, 0xc0, 0xc3,                          // xor    %eax, %eax; ret
    0xb8, 0x60, 0x00, 0x00, 0x00,              // call: mov $96, %eax
    0x0f, 0x05, 0xc3};                         // syscall; ret
// clang-format on
static_assert(offsetof(ClockPage, date_reads_left) == 0x84 && offsetof(ClockPage, date) == 0x88);

/// Returns a copy of this process's vDSO with only the two functions above. For the other
/// functions, programs fall back to system calls.
std::string make_vdso() {
    const auto* own = reinterpret_cast<const Elf64_Ehdr*>(getauxval(AT_SYSINFO_EHDR));
    if (!own) return "";
    const std::size_t size = own->e_shoff + own->e_shnum * sizeof(Elf64_Shdr);
    std::string image(reinterpret_cast<const char*>(own), size);
    image.append(reinterpret_cast<const char*>(kClockGettime), sizeof kClockGettime);
    image.append(reinterpret_cast<const char*>(kGettimeofday), sizeof kGettimeofday);
    const std::span sections(reinterpret_cast<Elf64_Shdr*>(&image[own->e_shoff]), own->e_shnum);
    for (const Elf64_Shdr& section : sections) {
        if (section.sh_type != SHT_DYNSYM) continue;
        for (Elf64_Sym& symbol : std::span(reinterpret_cast<Elf64_Sym*>(&image[section.sh_offset]),
                                           section.sh_size / sizeof(Elf64_Sym))) {
            const std::string_view name =
                &image[sections[section.sh_link].sh_offset + symbol.st_name];
            const bool gives_date = name.ends_with("gettimeofday");
            if (!gives_date && !name.ends_with("clock_gettime")) symbol.st_name = 0;
            symbol.st_value = gives_date ? size + sizeof kClockGettime : size;
        }
    }
    return image;
}

}  // namespace

std::int64_t address_of_null_device() {
    return kClockPage + std::int64_t{offsetof(ClockPage, null_device)};
}

std::int64_t address_of_mount_table() {
    return kClockPage + std::int64_t{offsetof(ClockPage, mount_table)};
}

timespec to_timespec(sim::Duration time) {
    return {time.nanoseconds() / 1'000'000'000, time.nanoseconds() % 1'000'000'000};
}

sim::Duration read_clock(const sim::Fiber& fiber, int clock, sim::Duration uptime) {
    if (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE || clock == CLOCK_TAI)
        return fiber.wall_time().since_origin();
    const sim::Duration since_boot = fiber.now().since_origin();
    if (clock < 0 || clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID)
        return since_boot / 128;
    return since_boot + uptime;
}

sim::Result<void, int> install_clock_page(Tracee& tracee, sim::Random& random) {
    static const std::string kVdso = make_vdso();
    if (tracee.step() != Stop::kStep) return sim::Failure(ESRCH);
    // Make the program call mmap, with a temporary `syscall` instruction at its entry point.
    const Registers at_entry = tracee.registers();
    Registers map = at_entry;
    map.rax = 9;
    map.rdi = kClockPage;
    map.rsi = kOwnVdso - kClockPage + std::ssize(kVdso);
    map.rdx = PROT_READ | PROT_WRITE | PROT_EXEC;
    map.r10 = MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED;
    map.r9 = 0;
    const std::int64_t code = tracee.exchange_code(at_entry.rip, 0x050f);
    if (const int error = tracee.take_error()) return sim::Failure(error);
    tracee.set_registers(map);
    int postponed = 0;  // A signal that was pending.
    for (int steps = 0; steps < 2;) {
        const Stop stop = tracee.step();
        if (stop == Stop::kExit) return sim::Failure(ESRCH);
        if (stop == Stop::kStep) ++steps;
        if (stop == Stop::kSignal) postponed = tracee.signal();
        // The instruction itself fails, and would fail again.
        if (postponed == SIGSEGV || postponed == SIGILL) return sim::Failure(EFAULT);
    }
    kill(tracee.id(), postponed);
    tracee.exchange_code(at_entry.rip, code);
    tracee.set_registers(at_entry);
    tracee.write_bytes(kOwnVdso, kVdso);

    // The stack has argc, the arguments, the environment and the auxiliary vector.
    std::int64_t at = at_entry.rsp + 8 * (tracee.read<std::int64_t>(at_entry.rsp) + 2);
    while (tracee.read<std::int64_t>(at) != 0) at += 8;
    for (at += 8; const auto key = tracee.read<std::int64_t>(at); at += 16) {
        if (key == AT_SYSINFO_EHDR) tracee.write(at + 8, kOwnVdso);
        if (key == kAuxSignalStack) tracee.write(at + 8, kBytesOfSignalStack);
        if (key == AT_RANDOM)
            tracee.write(tracee.read<std::int64_t>(at + 8),
                         std::array{random.next(), random.next()});
    }
    return {};
}

void update_clock_page(const Tracee& tracee, const sim::Fiber& fiber, sim::Duration uptime,
                       FreeReads reads) {
    ClockPage page{.readings = {}, .reads_left = reads.of_clocks, .date_reads_left = reads.of_date};
    int clock = 0;
    for (timespec& reading : page.readings)
        reading = to_timespec(read_clock(fiber, clock++, uptime));
    page.date = {page.readings[CLOCK_REALTIME].tv_sec,
                 page.readings[CLOCK_REALTIME].tv_nsec / 1000};
    tracee.write(kClockPage, page);
}

}  // namespace assize::supervisor
