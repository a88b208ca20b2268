#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "checkers/app/moment.h"
#include "checkers/core/event_of.h"
#include "checkers/state/clients/entries.h"
#include "checkers/verdict.h"
#include "model/events.h"
#include "sim/containers.h"

namespace assize::checkers::app {

/// A violation of client.protocol.
struct Breach {
    std::string summary;
    std::string_view expected;  // A noun phrase for what the protocol requires.
    Responsibility responsible;
    std::vector<WitnessStep> witness;
    std::vector<SubjectRange> subjects = {};
    /// The batch or the transaction whose records are affected, as an index in the ledger.
    std::uint32_t batch = state::kNoNumber;
    std::uint32_t transaction = state::kNoNumber;

    /// Returns the responsibility for another violation that this breach has caused.
    Responsibility as_cause() const;
};

/// Records the evidence for client.protocol that the ledger does not keep: some values in the
/// responses to real clients, and the owners of partitions.
class ProtocolHistory {
public:
    using Events = EventOf<model::MemberAssigned, model::GroupMemberRemoved, model::OffsetCommitted,
                           model::OffsetPending, model::ResponseInvented>;
    enum class Reported : std::uint8_t {
        kLeader,       // The leader in a Metadata response. Only changes are kept.
        kOffset,       // The offset in a ListOffsets response.
        kFetchFailed,  // The requested offset of a Fetch request that got a retriable error.
    };
    struct Value {
        std::int64_t value;
        Moment moment;
    };

    void on_event(const Events& event);
    /// Records a value that a client has received about a partition. Clients that have the same
    /// client id count as one client.
    void on_reported(Reported kind, std::string_view client, std::string partition, Value value);

    /// Returns the values in chronological order.
    std::vector<Value> reported(Reported kind, std::string_view client,
                                std::string partition) const;
    /// Returns true if, between the two events, a fault answered a batch that was written to
    /// `partition` with an error that means "not written".
    bool has_denied_write(const std::string& partition, sim::EventId after,
                          sim::EventId before) const;
    /// Notes that a copy of the application or a service has received records of a partition.
    void on_read(const std::string& program, const std::string& partition) {
        readers_[partition].insert(program);
    }
    const std::set<std::string>& readers_of(const std::string& partition) const {
        return sim::value_or_empty(readers_, partition);
    }
    bool commits_in_transactions(const std::string& group) const {
        return transactional_groups_.contains(group);
    }
    /// Returns the commits that replaced the commit of a partition's owner, each with its group.
    const std::vector<std::pair<std::string, Breach>>& foreign_commits() const { return foreign_; }

private:
    struct Owner {
        std::string member;
        sim::EventId assigned{0};
        /// The owner's last commit. The coordinator epoch is -1 if the owner has not committed.
        sim::EventId committed{0};
        std::int64_t offset = 0;
        std::int32_t coordinator_epoch = -1;
    };
    void assign(std::string_view group, std::string_view member, std::string_view partitions,
                sim::EventId event);
    template <class Commit>
    void on_commit(const Commit& commit, sim::EventId event);

    std::map<std::tuple<Reported, std::string, std::string>, std::vector<Value>> reported_;
    std::vector<std::pair<std::string, sim::EventId>> denied_writes_;
    std::set<std::string> transactional_groups_;
    std::map<std::string, std::set<std::string>> readers_;         // By partition.
    std::map<std::pair<std::string, std::string>, Owner> owners_;  // By group and partition.
    std::vector<std::pair<std::string, Breach>> foreign_;
};

}  // namespace assize::checkers::app
