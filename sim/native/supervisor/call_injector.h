#pragma once

#include <cstdint>
#include <initializer_list>
#include <string_view>

#include "sim/native/supervisor/tracee.h"

namespace assize::supervisor {

/// Makes a stopped thread execute system calls for the supervisor. They bypass the handlers in
/// calls/, take no virtual time, and are not in the call log.
class CallInjector {
public:
    /// Requires: The program has the clock page, and the thread has stopped at a system call or
    /// for a signal, which is then not delivered.
    explicit CallInjector(Tracee& tracee);
    /// Lets the thread continue where it had stopped, without executing its own call.
    ~CallInjector();
    CallInjector(const CallInjector&) = delete;
    CallInjector& operator=(const CallInjector&) = delete;

    /// Returns the result, which is a negated errno on failure, and -ESRCH if the thread has ended.
    /// Requires: The call does not block.
    std::int64_t call(std::int64_t number, std::initializer_list<std::int64_t> arguments);
    /// Returns the id of the stopped thread that the last call of clone has created.
    pid_t child() const { return child_; }

    /// Returns the address of a buffer in the program, which is always the same. Unless `bytes` is
    /// empty, it is written to the buffer, followed by a zero byte.
    std::int64_t buffer(std::string_view bytes = {}) const;
    template <class Value>
    std::int64_t buffer_with(const Value& value) const {
        return buffer({reinterpret_cast<const char*>(&value), sizeof value});
    }

    /// The registers with which the thread continues.
    Registers registers;

private:
    Tracee& tracee_;
    pid_t child_ = 0;
    std::uint64_t postponed_signals_ = 0;
};

}  // namespace assize::supervisor
