#pragma once

#include <functional>
#include <utility>

namespace assize::scenarios {

/// Keeps a pool busy. All commands that run many plans use this loop.
///
/// `pool` has the functions has_room() and take() of a JobPool, with any type of result.
/// `start_next` starts one job in the pool, or returns false if it has none at the moment.
/// `on_end` receives each result, in the order in which the jobs end.
///
/// Returns when no job is running and none can be started, or as soon as `should_stop` returns
/// true. In the second case, the unfinished jobs remain in the pool.
template <class Pool, class OnEnd>
void run_jobs(Pool& pool, const std::function<bool()>& start_next, const OnEnd& on_end,
              const std::function<bool()>& should_stop) {
    // The pool also calls this function while it waits, because it can gain room as time passes.
    const auto stops_or_fills = [&] {
        while (!should_stop()) {
            if (!pool.has_room() || !start_next()) return false;
        }
        return true;
    };
    while (!stops_or_fills()) {
        auto ended = pool.take(stops_or_fills);
        if (!ended) return;
        on_end(std::move(*ended));
    }
}

}  // namespace assize::scenarios
