#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/core/clients_summary.h"
#include "scenarios/monitor/cluster_status.h"
#include "scenarios/tools/serve/recorder/offset_ranges.h"
#include "scenarios/tools/serve/recorder/progress_types.h"

namespace assize::scenarios::serve {

/// The offsets [from, to) that a Fetch response covers. Equal if it has no batch of the partition.
struct FetchedRange {
    std::string partition;  // "orders-0"
    std::int64_t from;
    std::int64_t to;
    bool reads_committed;
};

/// The offsets that real clients have fetched, and those that their groups have committed.
class ReadingAccount {
public:
    /// Requires: `progress` outlives this object.
    explicit ReadingAccount(ClientProgress& progress) : progress_(progress) {}

    void on_fetched(const RequestOrigin& origin, const FetchedRange& fetched, Moment now);
    /// Called for each request that names a group. `member` may be empty.
    void on_request(const RequestOrigin& origin, const std::string& group,
                    const std::string& member, sim::Instant now);
    void on_transactional_write(std::int32_t copy, const std::string& partition, sim::Instant now);
    void on_event(const sim::Event& event, const sim::Trace& trace);

    /// Notes the members and the lag of the groups, and returns the work of all readers.
    /// Requires: called outside of all fibers.
    std::vector<UnfinishedWork> observe(const World& world);

    /// Returns the groups that had a member or a commit.
    std::vector<checkers::RealGroup> groups() const;
    std::vector<checkers::ClientWarning> warnings() const;
    /// Returns the number of offsets between the starts of all groups and their commits.
    std::int64_t passed() const { return passed_; }

private:
    using Client = std::pair<std::int32_t, std::string>;  // Copy and name.
    /// One client at one partition.
    struct Reader {
        RequestOrigin origin;
        bool reads_committed = false;
        OffsetRanges fetched = {};
        std::int64_t position = 0;
        std::int64_t last_end = 0;  // Of the last response with records.
        std::int64_t highest = 0;
        std::int64_t reached = 0;                    // The highest since it went back to ...
        std::optional<std::int64_t> went_back = {};  // ... this offset.
        std::optional<Moment> repeated = {};         // The last time that it went there again.
        Moment advanced = {};
    };
    struct Partition {
        std::map<Client, Reader> readers;
        OffsetRanges no_records;  // Markers, and all that compaction or retention may have removed.
    };
    struct Group {
        checkers::RealGroup summary;
        RequestOrigin origin;  // Of its last request.
        Moment advanced;
        std::map<std::string, RequestOrigin, std::less<>> members = {};
        std::map<std::string, std::int64_t> highest = {};    // Commit, by partition.
        std::map<std::string, OffsetRanges> unfetched = {};  // The same.
        /// The offsets of open transactions, by producer id and partition.
        std::map<std::int64_t, std::map<std::string, std::int64_t>> pending = {};
        bool commits_in_transactions = false;
        std::int64_t commits_beside = 0;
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
    OffsetRanges not_fetched(const Group& group, const std::string& partition,
                             OffsetRanges offsets) const;
    std::optional<UnfinishedWork> work_of(const Group& group, const monitor::MemberStatus& member,
                                          const monitor::ClusterView& view) const;

    ClientProgress& progress_;
    std::map<std::string, Partition> partitions_;
    std::map<std::string, Group, std::less<>> groups_;
    std::map<Client, std::set<std::string>> groups_of_;
    std::map<std::int32_t, Writes> transactional_writes_;  // By copy.
    std::int64_t passed_ = 0;
};

}  // namespace assize::scenarios::serve
