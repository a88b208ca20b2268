#include "model/replication/remote_replica.h"

#include <algorithm>

namespace assize::model::replication {

void RemoteReplica::on_fetch(const FollowerFetch& fetch) {
    // A fetch from the log end offset of the previous fetch shows that the follower had all records
    // at that time.
    std::optional<sim::WallInstant> caught_up;
    if (fetch.fetch_offset >= fetch.leader_end) {
        caught_up = fetch.at;
    } else if (leader_end_at_last_fetch_ && fetch.fetch_offset >= *leader_end_at_last_fetch_) {
        caught_up = last_fetch_;
    }
    if (caught_up) last_caught_up_ = std::max(last_caught_up_.value_or(*caught_up), *caught_up);
    end_offset_ = fetch.fetch_offset;
    log_start_ = fetch.log_start;
    leader_end_at_last_fetch_ =
        std::max(leader_end_at_last_fetch_.value_or(fetch.leader_end), fetch.leader_end);
    last_fetch_ = fetch.at;
    broker_epoch_ = fetch.broker_epoch;
}

void RemoteReplica::on_idle_fetch(sim::WallInstant at) {
    last_caught_up_ = std::max(last_caught_up_.value_or(at), at);
}

bool RemoteReplica::is_caught_up(Offset leader_end, sim::WallInstant now,
                                 sim::Duration max_lag) const {
    if (end_offset_ == leader_end) return true;
    return last_caught_up_ && now - *last_caught_up_ <= max_lag;
}

}  // namespace assize::model::replication
