#pragma once

#include <string>

namespace assize::sim {

/// Source of the context that a broken invariant prints: event, process, time, and the command to
/// reproduce it. Implemented by Simulation.
class InvariantContext {
public:
    virtual ~InvariantContext() = default;
    virtual std::string where() const = 0;
};

/// Sets the witness of this thread. Returns the previous one, which the caller has to restore.
const InvariantContext* exchange_invariant_context(const InvariantContext* witness);

/// Prints one line, `invariant violated: ...`, and ends the program: results after a broken
/// invariant are invalid.
[[noreturn, gnu::cold, gnu::noinline]] void fail_invariant(const char* condition, const char* why,
                                                           const char* file, int line);

}  // namespace assize::sim

/// Checks a condition that only a bug in this program can break. Enabled in every build; `why`
/// names the misuse.
#define INVARIANT(condition, why)                      \
    (__builtin_expect(static_cast<bool>(condition), 1) \
         ? static_cast<void>(0)                        \
         : ::assize::sim::fail_invariant(#condition, why, __FILE__, __LINE__))
