#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>

#include "scenarios/batch/workers/ranks.h"
#include "scenarios/batch/workers/workers.h"
#include "scenarios/os/stopwatch.h"

namespace assize::scenarios {

/// The workers of all ranks, used by rank 0. The other ranks call serve_rank_zero().
///
/// A rank gets jobs after its first message. If it is silent for ten seconds, other workers get its
/// jobs. Each job has exactly one result, also if that rank answers later.
class RankPool final : public JobPool {
public:
    /// Returns the seed of a job, or none if only this rank has its plan.
    using SeedOf = std::function<std::optional<std::uint64_t>(std::uint64_t job)>;

    /// Requires: `ranks` and `local` outlive this; `local` polls every kRankPollMs.
    RankPool(Ranks& ranks, JobPool& local, SeedOf seed_of);
    /// Stops the other ranks.
    ~RankPool() override;
    RankPool(const RankPool&) = delete;
    RankPool& operator=(const RankPool&) = delete;

    bool has_room() const override { return waiting_.empty(); }
    void give(std::uint64_t job) override;
    std::optional<Done> take(const std::function<bool()>& interrupted) override;

private:
    struct Remote {
        std::uint64_t workers = 0;
        std::map<std::uint64_t, std::uint64_t> jobs = {};  // By seed.
        Stopwatch silent = {};
    };

    void exchange_messages();
    void on_message(const RankMessage& message);
    void drop_silent_ranks();
    void start_waiting_jobs();
    bool try_to_start(std::uint64_t job);

    Ranks& ranks_;
    JobPool& local_;
    const SeedOf seed_of_;
    std::map<int, Remote> remotes_;
    std::deque<std::uint64_t> waiting_;  // Jobs without a worker.
    std::deque<Done> done_;
    std::int64_t open_jobs_ = 0;  // Given and not taken.
    Stopwatch since_alive_;
};

/// Runs the seeds that a RankPool sends, as jobs of a pool with so many workers. Returns true when
/// rank 0 stops the hunt, and false if rank 0 is silent for a minute.
/// Requires: `local` polls every kRankPollMs.
bool serve_rank_zero(Ranks& ranks, JobPool& local, int workers);

}  // namespace assize::scenarios
