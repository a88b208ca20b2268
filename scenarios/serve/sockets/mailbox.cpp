#include "scenarios/serve/sockets/mailbox.h"

#include <sys/eventfd.h>

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <optional>
#include <utility>
#include <vector>

namespace assize::scenarios::serve {

/// The state that the threads share. The mutex is held while a job runs, so the thread that posted
/// a job never sees the job half done.
struct Mailbox::Shared {
    struct Posted {
        Job job;
        bool is_abandoned = false;
        /// True if the job has finished, and false if it was dropped. The value is std::nullopt
        /// while the job is still in `jobs`.
        std::optional<bool> is_done = std::nullopt;
        std::condition_variable ended = {};

        void end(bool done) {
            job = nullptr;
            is_done = done;
            ended.notify_one();
        }
    };

    std::mutex mutex;
    std::vector<Posted*> jobs;
    std::atomic<bool> has_jobs = false;
    bool is_woken = false;  // True while the wake-up descriptor is readable.
    bool is_closed = false;
};

Mailbox::Mailbox()
    : wake_(eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)), shared_(std::make_unique<Shared>()) {}

Mailbox::~Mailbox() = default;

bool Mailbox::run(Job job, const std::function<bool()>& is_abandoned) {
    Shared::Posted posted{std::move(job)};
    std::unique_lock lock(shared_->mutex);
    if (shared_->is_closed) return false;
    shared_->jobs.push_back(&posted);
    shared_->has_jobs = shared_->is_woken = true;
    eventfd_write(wake_.get(), 1);
    while (!posted.ended.wait_for(lock, std::chrono::milliseconds(200),
                                  [&] { return posted.is_done.has_value(); })) {
        posted.is_abandoned = is_abandoned();
    }
    return *posted.is_done;
}

bool Mailbox::is_closed() const {
    const std::lock_guard lock(shared_->mutex);
    return shared_->is_closed;
}

void Mailbox::run_jobs() {
    if (!shared_->has_jobs) return;
    const std::lock_guard lock(shared_->mutex);
    eventfd_t wakes = 0;
    if (std::exchange(shared_->is_woken, false)) eventfd_read(wake_.get(), &wakes);
    for (Shared::Posted* posted : shared_->jobs) {
        if (posted->is_abandoned || posted->job()) posted->end(!posted->is_abandoned);
    }
    std::erase_if(shared_->jobs, [](const auto* posted) { return posted->is_done.has_value(); });
    shared_->has_jobs = !shared_->jobs.empty();
}

void Mailbox::close() {
    const std::lock_guard lock(shared_->mutex);
    shared_->is_closed = true;
    for (Shared::Posted* posted : std::exchange(shared_->jobs, {})) posted->end(false);
}

}  // namespace assize::scenarios::serve
