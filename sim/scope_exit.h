#pragma once

#include <utility>

#include "sim/non_copyable.h"

namespace assize::sim {

/// Calls a function at the end of its scope, also when a killed fiber unwinds.
template <class Function>
class ScopeExit : NonCopyable {
public:
    explicit ScopeExit(Function function) : function_(std::move(function)) {}
    ~ScopeExit() { function_(); }

private:
    Function function_;
};

}  // namespace assize::sim
