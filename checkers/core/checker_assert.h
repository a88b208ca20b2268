#pragma once

namespace assize::checkers {

/// The exit code of a process in which an assertion of a checker has failed.
inline constexpr int kFailedAssertionExitCode = 70;

/// Prints `internal error: ...` with the seed of the run, and ends the process with
/// std::quick_exit(). It does not abort, because that means that the code under test has crashed.
[[noreturn, gnu::cold, gnu::noinline]] void fail_assertion(const char* condition, const char* why,
                                                           const char* file, int line);

}  // namespace assize::checkers

/// Checks a condition that only a bug in a checker can break, so it must hold for every trace. It
/// is enabled in every build. `why` states the rule.
#define CHECKER_ASSERT(condition, why)                 \
    (__builtin_expect(static_cast<bool>(condition), 1) \
         ? static_cast<void>(0)                        \
         : ::assize::checkers::fail_assertion(#condition, why, __FILE__, __LINE__))
