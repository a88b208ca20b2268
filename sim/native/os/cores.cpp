#include "sim/native/os/cores.h"

#include <sched.h>

namespace assize::os {

int number_of_cores() {
    cpu_set_t usable;
    return sched_getaffinity(0, sizeof usable, &usable) == 0 ? CPU_COUNT(&usable) : 1;
}

}  // namespace assize::os
