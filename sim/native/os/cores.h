#pragma once

namespace assize::os {

/// The maximum value of the option -j.
inline constexpr int kMaxWorkers = 1024;

/// Returns the number of cores that this process may use.
int number_of_cores();

}  // namespace assize::os
