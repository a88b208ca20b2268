#include "sim/network/tcp/process_sockets.h"

namespace assize::sim::tcp {

void ProcessSockets::add(ProcessId process, End& end) {
    Held& held = of(process);
    end.before = held.last;
    end.behind = nullptr;
    (held.last ? held.last->behind : held.first) = &end;
    held.last = &end;
}

void ProcessSockets::remove(ProcessId process, End& end) {
    Held& held = of(process);
    (end.before ? end.before->behind : held.first) = end.behind;
    (end.behind ? end.behind->before : held.last) = end.before;
}

ProcessSockets::Held& ProcessSockets::of(ProcessId process) {
    if (process.value() >= held_.size()) held_.resize(process.value() + 1);
    return held_[process.value()];
}

}  // namespace assize::sim::tcp
