#include "scenarios/search/batch/child_pool.h"

#include <poll.h>

#include <csignal>

namespace assize::scenarios {

bool ChildPool::has_room() const {
    return children_.empty() ||
           (std::ssize(children_) < size_ && since_start_.elapsed_ns() >= stagger_.nanoseconds());
}

sim::Result<void, std::string> ChildPool::start(std::uint64_t job,
                                                const std::vector<std::string>& command,
                                                const os::ChildOptions& options,
                                                std::int64_t limit_ns) {
    Child& child = children_.emplace_back();
    child.job = job;
    child.limit_ns = limit_ns;
    const auto started = child.process.start(command, options);
    if (!started) children_.pop_back();
    since_start_ = os::Stopwatch();
    return started;
}

std::optional<ChildPool::Ended> ChildPool::take(const std::function<bool()>& interrupted) {
    constexpr int kPollMs = 20;
    while (running() > 0 && !interrupted()) {
        for (auto each = children_.begin(); each != children_.end(); ++each) {
            const Ended ended{each->job, each->process.exit_status(), each->clock.elapsed_ns()};
            if (!ended.exit_status && ended.wall_ns < each->limit_ns) continue;
            children_.erase(each);
            return ended;
        }
        poll(nullptr, 0, kPollMs);
    }
    return std::nullopt;
}

void ChildPool::terminate(sim::Duration patience) {
    for (const Child& each : children_) each.process.signal(SIGTERM);
    const os::Stopwatch asked;
    while (take([&] { return asked.elapsed_ns() >= patience.nanoseconds(); })) continue;
    kill();
}

}  // namespace assize::scenarios
