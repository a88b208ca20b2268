#include "scenarios/batch/workers/rank_service.h"

#include <poll.h>

#include <deque>

#include "scenarios/batch/workers/outcome_record.h"
#include "scenarios/os/stopwatch.h"

namespace assize::scenarios {

namespace {

constexpr std::int64_t kRankZeroLostNs = 60 * kRankAliveNs;

class RankService {
public:
    RankService(Ranks& ranks, JobPool& local, int workers)
        : ranks_(ranks), local_(local), workers_(static_cast<std::uint64_t>(workers)) {}

    bool go() {
        send_alive();
        while (exchange_messages()) {
            if (const auto done = local_.take([this] { return !exchange_messages(); })) {
                ranks_.send({.peer = 0,
                             .kind = RankMessage::Kind::kOutcome,
                             .number = done->job,
                             .record = to_record(done->outcome)});
            } else {
                poll(nullptr, 0, kRankPollMs);
            }
        }
        return is_stopped_;
    }

private:
    /// Returns false if the hunt is over.
    bool exchange_messages() {
        while (const auto message = ranks_.receive()) {
            silent_ = Stopwatch();
            if (message->kind == RankMessage::Kind::kJob) seeds_.push_back(message->number);
            if (message->kind == RankMessage::Kind::kStop) is_stopped_ = true;
        }
        if (is_stopped_ || silent_.elapsed_ns() > kRankZeroLostNs) return false;
        for (; !seeds_.empty() && local_.has_room(); seeds_.pop_front())
            local_.give(seeds_.front());
        if (since_alive_.elapsed_ns() > kRankAliveNs) send_alive();
        return true;
    }

    void send_alive() {
        since_alive_ = Stopwatch();
        ranks_.send({.peer = 0, .kind = RankMessage::Kind::kAlive, .number = workers_});
    }

    Ranks& ranks_;
    JobPool& local_;
    const std::uint64_t workers_;
    std::deque<std::uint64_t> seeds_;  // Those without a worker.
    Stopwatch silent_;
    Stopwatch since_alive_;
    bool is_stopped_ = false;
};

}  // namespace

bool serve_rank_zero(Ranks& ranks, JobPool& local, int workers) {
    return RankService(ranks, local, workers).go();
}

}  // namespace assize::scenarios
