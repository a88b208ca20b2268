#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/app/client_progress.h"
#include "checkers/app/client_request.h"
#include "checkers/app/observed_cluster.h"
#include "checkers/app/shared_reads.h"
#include "checkers/core/clients_summary.h"
#include "sim/containers.h"
#include "sim/ranges.h"

namespace assize::checkers::app {

/// Tracks the offsets that real clients have fetched and the offsets that their groups have
/// committed.
class ReadingAccount {
public:
    using Wish = ClientRequest::Wish;

    /// Requires: `progress` outlives this object.
    explicit ReadingAccount(ClientProgress& progress) : progress_(progress) {}

    void on_fetched(const RequestOrigin& origin, const FetchedRange& fetched, Moment now);
    /// Called for each request that names a group. `member` may be empty.
    void on_request(const RequestOrigin& origin, const std::string& group,
                    const std::string& member, sim::Instant now);
    /// Called when a client asks to join or to leave a group.
    void on_membership(const RequestOrigin& origin, const std::string& group, Wish wish);
    void on_copy_ended(std::int32_t copy);
    void on_transactional_write(std::int32_t copy, const std::string& partition, sim::Instant now);
    void on_event(const sim::Event& event, const sim::Trace& trace);
    /// Takes the commits and the log start offsets from the status of real nodes, which emit no
    /// events. Must be called before observe().
    void on_polled(const ObservedCluster& cluster, sim::Instant now);

    /// Records the members and the lag of the groups, and returns the work that the consuming
    /// clients have not finished.
    std::vector<UnfinishedWork> observe(const ObservedCluster& cluster, sim::Instant now);

    /// Returns true if the coordinator makes the members of a real group wait: for the others to
    /// join, or for the session of a dead member to expire.
    bool is_held(const GroupStatus& status) const;

    std::set<std::string> groups_of(const RequestOrigin& origin) const {
        return sim::value_or(groups_of_, Client(origin.copy, origin.client),
                             std::set<std::string>());
    }
    /// Returns the groups that had a member or a commit.
    std::vector<RealGroup> groups() const;
    std::vector<ClientWarning> warnings() const;

private:
    /// The number of the application instance, and the client's name.
    using Client = std::pair<std::int32_t, std::string>;
    /// The state of one client that reads one partition.
    struct Reader {
        RequestOrigin origin;
        bool reads_committed = false;
        sim::Ranges fetched = {};
        std::int64_t position = 0;
        std::int64_t last_end = 0;  // The end offset of the last response that had records.
        std::int64_t highest = 0;
        std::int64_t after_last_record = 0;  // See FetchedRange::after_last_record.
        /// The highest offset that the reader has reached since it rewound to `went_back`.
        std::int64_t reached = 0;
        /// The offset to which the reader last rewound on its current connection.
        std::optional<std::int64_t> went_back = {};
        /// The last time at which the reader rewound to the same offset as in its previous rewind.
        /// Repeated rewinds indicate a loop.
        std::optional<Moment> repeated = {};
        Moment advanced = {};
        std::deque<sim::Instant> advances = {};  // The times of the latest advances.
        CountedFetches counted = {};
    };
    struct Partition {
        std::map<Client, Reader> readers;
        std::map<std::string, PassedOffsets> passed;  // By group.
        /// The offsets at which a consumer may find no record. They hold transaction markers, or
        /// compaction or retention may have removed their records.
        sim::Ranges no_records;
        bool has_unknown_markers = false;  // True if markers may be missing from `no_records`.
    };
    /// A client that has asked to join a group.
    struct Joiner {
        RequestOrigin origin = {};
        Wish wish = Wish::kJoin;
        /// The last time at which the client was a member, and the event that has removed it since.
        Moment seen = {};
    };
    struct Group {
        RealGroup summary;
        RequestOrigin origin;  // The origin of the group's last request.
        Moment advanced;
        std::map<std::string, RequestOrigin, std::less<>> members = {};
        std::set<std::int32_t> copies = {};  // RequestOrigin::copy of all its requests.
        /// The last time at which the committed offset of each partition changed.
        std::map<std::string, Moment> moved = {};
        /// The highest committed offset of each partition.
        std::map<std::string, std::int64_t> highest = {};
        /// The offsets of each partition that were committed but never fetched.
        std::map<std::string, sim::Ranges> unfetched = {};
        /// The offsets that open transactions will commit, keyed by producer id and partition.
        std::map<std::int64_t, std::map<std::string, std::int64_t>> pending = {};
        bool commits_in_transactions = false;
        std::int64_t commits_beside = 0;
        /// All consumers of one application instance count as one client here, because the instance
        /// may replace its consumer.
        std::map<Client, Joiner> joiners = {};
        std::set<std::string> owned = {};  // The partitions that have ever had an owner.
        /// Since when a member has had records that it has fetched but not committed.
        std::optional<sim::Instant> uncommitted_since = {};
        sim::Duration longest_commit_pause = sim::Duration::zero();
    };
    struct Writes {
        sim::Instant last = sim::Instant::origin();
        std::set<std::string> partitions = {};
    };
    enum class CommitBy : std::uint8_t { kConsumer, kTransaction, kOthers };

    Group* real_group(std::string_view name);
    void on_log_event(const sim::Event& event, const sim::Trace& trace);
    void on_commit(Group& group, const std::string& partition, std::int64_t offset, CommitBy by,
                   Moment now);
    std::vector<const Reader*> readers_of(const Group& group, const std::string& partition) const;
    sim::Ranges not_fetched(const Group& group, const std::string& partition,
                            sim::Ranges offsets) const;
    std::optional<UnfinishedWork> work_of(const Group& group, const MemberStatus& member,
                                          const ObservedCluster& cluster) const;
    std::optional<Moment> neglected_since(const Group& group, const MemberStatus& member,
                                          const std::string& partition) const;
    void add_skips_of_shared_ids(std::vector<ClientWarning>& warnings) const;
    bool has_records(const std::string& partition, std::int64_t from, std::int64_t end) const;
    std::vector<UnfinishedWork> absent_members(Group& group, const GroupStatus& status,
                                               sim::Instant now) const;
    void measure_commit_pause(Group& group, const GroupStatus& status, sim::Instant now) const;
    std::optional<UnfinishedWork> missing_owner(Group& group, const GroupStatus& status,
                                                const ObservedCluster& cluster) const;

    ClientProgress& progress_;
    std::map<std::string, Partition> partitions_;
    std::map<std::string, Group, std::less<>> groups_;
    std::map<Client, std::set<std::string>> groups_of_;
    std::map<std::int32_t, Writes> transactional_writes_;  // Keyed by application instance.
};

}  // namespace assize::checkers::app
