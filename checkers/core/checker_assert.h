#pragma once

namespace assize::checkers {

/// The exit code of the process after an assertion in a checker has failed.
inline constexpr int kFailedAssertionExitCode = 70;

/// Prints an internal error with the seed of the run, and ends the process with std::quick_exit().
/// The function does not call abort(), because an abort would mean that the code under test has
/// crashed.
[[noreturn, gnu::cold, gnu::noinline]] void fail_assertion(const char* condition, const char* why,
                                                           const char* file, int line);

}  // namespace assize::checkers

/// Checks a condition that can be false only if a checker has a bug. The condition must hold for
/// every trace. The check is enabled in every build. `why` describes the condition in words.
#define CHECKER_ASSERT(condition, why)                 \
    (__builtin_expect(static_cast<bool>(condition), 1) \
         ? static_cast<void>(0)                        \
         : ::assize::checkers::fail_assertion(#condition, why, __FILE__, __LINE__))
