#include "model/zookeeper/channel.h"

#include <utility>

namespace assize::model::zookeeper {

Channel::Channel(sim::Fiber& owner, sim::Connection connection)
    : connection_(std::move(connection)), sender_(owner) {
    sender_.spawn([this](sim::Fiber& fiber) { send_all(fiber); });
}

void Channel::send(Frame frame) {
    if (is_closed_) return;
    unsent_.push_back(std::move(frame));
    changed_.notify_one();
}

void Channel::close() {
    is_closed_ = true;
    changed_.notify_one();
}

void Channel::flush_and_close(sim::Fiber& fiber, sim::Deadline deadline) {
    close();
    sender_.wait(fiber, deadline);
}

void Channel::send_all(sim::Fiber& fiber) {
    for (;;) {
        changed_.wait_until(fiber, sim::Deadline::never(),
                            [&] { return is_closed_ || !unsent_.empty(); });
        if (unsent_.empty()) return connection_.close();
        Frame frame = std::move(unsent_.front());
        unsent_.pop_front();
        // After a failure, receive() returns the frames that have arrived, and then fails too.
        if (!connection_.send(fiber, std::move(frame))) return;
    }
}

}  // namespace assize::model::zookeeper
