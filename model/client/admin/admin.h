#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "model/client/backoff.h"
#include "model/client/connections.h"
#include "model/client/coordinator.h"
#include "model/client/offsets.h"
#include "model/config/client_config.h"
#include "model/security/acl.h"
#include "model/types.h"
#include "model/wire/error_code.h"
#include "model/wire/messages/metadata.h"
#include "model/wire/record.h"
#include "sim/fiber.h"
#include "sim/network/address.h"
#include "sim/random.h"
#include "sim/result.h"
#include "sim/time.h"

namespace assize::model::client {

/// Error of an admin request. With REQUEST_TIMED_OUT, the request may have been executed.
struct AdminError {
    wire::ErrorCode code;
    std::string message;

    bool operator==(const AdminError&) const = default;
};
template <class T>
using AdminResult = sim::Result<T, AdminError>;

/// A topic to create. If `assignments` has the brokers of each partition, the preferred leader
/// first, the two numbers are -1.
struct NewTopic {
    std::string name;
    std::int32_t partitions = -1;  // -1: the brokers' num.partitions.
    std::int16_t replication_factor = -1;
    std::vector<std::vector<BrokerId>> assignments = {};
    std::map<std::string, std::string> configs = {};
};

/// The state of a partition, as a broker knows it.
struct DescribedPartition {
    std::optional<BrokerId> leader;
    std::optional<LeaderEpoch> leader_epoch;
    std::vector<BrokerId> replicas;
    std::vector<BrokerId> isr;
};

struct ListedOffset {
    Offset offset;
    std::optional<LeaderEpoch> leader_epoch;
};

/// The records of a partition below its high watermark, including the aborted ones.
struct WholeLog {
    Offset start;
    Offset last_stable;
    Offset high_watermark;
    std::vector<wire::Record> records = {};
};

/// The replicas that can become leader.
enum class RequestedElection : std::int8_t { kPreferred = 0, kUnclean = 1 };

enum class ConfigTarget : std::int8_t { kTopic = 2, kBroker = 4 };

struct DescribedMember {
    std::string member_id;
    std::optional<std::string> instance_id;
    std::string client_id;
    std::vector<TopicPartition> assignment;
    std::optional<std::int32_t> epoch;  // Only for groups of the protocol `consumer`.
};

/// The state of a group, from its coordinator.
struct DescribedGroup {
    std::string group;
    std::string type;      // `classic` or `consumer`.
    std::string state;     // Kafka's name: "Stable".
    std::string assignor;  // Empty if not selected yet.
    BrokerId coordinator;
    std::optional<std::int32_t> epoch;  // Only for groups of the protocol `consumer`.
    std::vector<DescribedMember> members;
};

/// A transactional id in a list. Its state is Kafka's name ("CompleteCommit").
struct ListedTransaction {
    std::string transactional_id;
    std::int64_t producer_id;
    std::string state;
};

/// Selects transactional ids: those that match each condition that is set.
struct TransactionFilter {
    std::vector<std::string> states = {};         // By Kafka's names. Empty: all.
    std::vector<std::int64_t> producer_ids = {};  // Empty: all.
    std::optional<sim::Duration> open_for_longer_than = std::nullopt;
    std::optional<std::string> pattern = std::nullopt;  // A regular expression for the whole id.
};

/// The state of a transactional id, from its coordinator.
struct DescribedTransaction {
    std::string transactional_id;
    BrokerId coordinator;
    std::string state;  // Like ListedTransaction.
    std::int64_t producer_id;
    std::int16_t producer_epoch;
    sim::Duration timeout;
    std::optional<std::int64_t> began_at_ms;  // Since 1970. None: no transaction is open.
    std::vector<TopicPartition> partitions;
};

/// The state of a producer in a partition, from the partition's leader.
struct DescribedProducer {
    std::int64_t producer_id;
    std::int32_t producer_epoch;
    std::int32_t last_sequence;                    // -1 if the last batch was a marker.
    std::int64_t last_timestamp_ms;                // Of its last batch, since 1970.
    std::int32_t coordinator_epoch;                // Of its last marker; -1 if none.
    std::optional<Offset> transaction_started_at;  // None: no transaction is open here.
};

/// An open transaction that is to be aborted in one partition, without its coordinator.
struct HangingTransaction {
    TopicPartition partition;
    std::int64_t producer_id;
    std::int16_t producer_epoch;
    std::int32_t coordinator_epoch;
};

/// The clients to which a quota applies: the types `user`, `client-id` or both, each with a name,
/// or with none for the default.
using ClientQuotaEntity = std::map<std::string, std::optional<std::string>>;

/// Admin client. Sends requests to any broker, which forwards those for the controller. Brokers
/// with ZooKeeper forward nothing: the client finds their controller by Metadata. Retries
/// until there is a response or default.api.timeout.ms has passed.
/// Each call can fail with: errors of Kafka's API; REQUEST_TIMED_OUT; SASL_AUTHENTICATION_FAILED.
/// Source: Kafka, KafkaAdminClient. Departs: one request at a time.
class Admin {
public:
    /// `bootstrap`: addresses of some brokers; not empty.
    Admin(sim::Fiber& owner, std::vector<sim::Address> bootstrap, config::AdminConfig config);

    /// Returns the topic's id.
    AdminResult<Uuid> create_topic(sim::Fiber& fiber, const NewTopic& topic);
    /// Sends one request for all topics. Returns the names of those that it has created.
    AdminResult<std::vector<std::string>> create_topics(sim::Fiber& fiber,
                                                        const std::vector<NewTopic>& topics);
    AdminResult<void> delete_topic(sim::Fiber& fiber, std::string_view topic);
    /// Increases the number of partitions to `count`.
    AdminResult<void> create_partitions(sim::Fiber& fiber, std::string_view topic,
                                        std::int32_t count);
    /// Returns the partitions of a topic, by index.
    AdminResult<std::vector<DescribedPartition>> describe_topic(sim::Fiber& fiber,
                                                                std::string_view topic);

    /// Deletes the records before `offset`, or before the high watermark. Returns the first
    /// remaining offset on all live replicas.
    AdminResult<Offset> delete_records(sim::Fiber& fiber, const TopicPartition& partition,
                                       std::optional<Offset> before);
    /// Returns the first offset, or the high watermark.
    AdminResult<Offset> first_offset(sim::Fiber& fiber, const TopicPartition& partition);
    AdminResult<Offset> end_offset(sim::Fiber& fiber, const TopicPartition& partition);
    /// Like end_offset(), with the epoch of the leader that answered: it may have been replaced.
    AdminResult<ListedOffset> end_with_epoch(sim::Fiber& fiber, const TopicPartition& partition);
    /// Returns the offsets of all partitions of the topics, with one request to each leader. The
    /// timestamp is that of ListOffsets. Does not retry: partitions with an error are missing.
    std::map<TopicPartition, Offset> list_offsets(sim::Fiber& fiber,
                                                  const std::set<std::string>& topics,
                                                  std::int64_t timestamp);
    /// Fetches a whole partition from its leader. Departs: Kafka's admin client cannot fetch.
    AdminResult<WholeLog> read_log(sim::Fiber& fiber, const TopicPartition& partition);

    /// Sets one key, or resets it to its default.
    AdminResult<void> alter_config(sim::Fiber& fiber, ConfigTarget resource, std::string_view name,
                                   std::string_view key, std::optional<std::string> value);

    AdminResult<void> elect_leader(sim::Fiber& fiber, const TopicPartition& partition,
                                   RequestedElection election);
    /// Reassigns a partition to these brokers, or cancels the reassignment. Returns when it has
    /// begun.
    AdminResult<void> reassign(sim::Fiber& fiber, const TopicPartition& partition,
                               std::optional<std::vector<BrokerId>> replicas);
    /// The new replicas of each partition. A partition without them has its reassignment cancelled.
    using Reassignments = std::map<TopicPartition, std::optional<std::vector<BrokerId>>>;
    /// Starts the reassignments with one request, after cancelling the current ones of these
    /// partitions. In Kafka 4.4.0, a reassignment that replaces another one may never end
    /// (conformance: admin/reassignment_changed_on_its_way).
    AdminResult<void> reassign_anew(sim::Fiber& fiber, const Reassignments& moves);

    /// Fails: UNSUPPORTED_VERSION with ZooKeeper.
    AdminResult<void> unregister_broker(sim::Fiber& fiber, BrokerId broker);

    /// Fails: GROUP_ID_NOT_FOUND.
    AdminResult<DescribedGroup> describe_group(sim::Fiber& fiber, std::string_view group);
    /// Returns the committed offsets of the group. Kafka's default is kNo.
    AdminResult<Offsets> group_offsets(sim::Fiber& fiber, std::string_view group,
                                       StableOffsets require_stable);
    /// Commits an offset for a group. Fails: UNKNOWN_MEMBER_ID if the group has members.
    AdminResult<void> alter_group_offset(sim::Fiber& fiber, std::string_view group,
                                         const TopicPartition& partition, Offset offset);

    /// Returns the matching transactional ids of all coordinators, ordered by name.
    /// Fails: UNSUPPORTED_VERSION for a pattern, if the brokers are of Kafka 3.9.
    AdminResult<std::vector<ListedTransaction>> list_transactions(
        sim::Fiber& fiber, const TransactionFilter& filter = {});
    /// Fails: TRANSACTIONAL_ID_NOT_FOUND.
    AdminResult<DescribedTransaction> describe_transaction(sim::Fiber& fiber,
                                                           std::string_view transactional_id);
    /// Like describe_transaction() for several ids, in their order.
    AdminResult<std::vector<DescribedTransaction>> describe_transactions(
        sim::Fiber& fiber, const std::vector<std::string>& transactional_ids);
    /// Returns the producers that the leader of a partition knows.
    AdminResult<std::vector<DescribedProducer>> describe_producers(sim::Fiber& fiber,
                                                                   const TopicPartition& partition);
    /// Writes an abort marker to the partition. Fails: INVALID_PRODUCER_EPOCH;
    /// TRANSACTION_COORDINATOR_FENCED.
    AdminResult<void> abort_transaction(sim::Fiber& fiber, const HangingTransaction& transaction);
    /// Ends the open transaction of the id, and fences its producers.
    AdminResult<void> fence_producers(sim::Fiber& fiber, std::string_view transactional_id);

    /// Returns when the ACL is committed; brokers apply it later. Fails: SECURITY_DISABLED.
    AdminResult<void> create_acl(sim::Fiber& fiber, const security::AclBinding& acl);
    /// Deletes exactly this ACL. Returns false if it did not exist. Fails: SECURITY_DISABLED.
    AdminResult<bool> delete_acl(sim::Fiber& fiber, const security::AclBinding& acl);
    /// Sets the password of a user for "SCRAM-SHA-256" or "SCRAM-SHA-512", with a new salt and
    /// 4096 iterations, or deletes the credential. Fails: RESOURCE_NOT_FOUND;
    /// UNSUPPORTED_SASL_MECHANISM.
    AdminResult<void> alter_scram_credential(sim::Fiber& fiber, std::string_view user,
                                             std::string_view mechanism,
                                             const std::optional<std::string>& password);
    /// Sets a quota such as `producer_byte_rate`, or removes it.
    AdminResult<void> alter_quota(sim::Fiber& fiber, const ClientQuotaEntity& entity,
                                  std::string_view key, std::optional<std::int64_t> value);

private:
    /// Returns the first error of a partition that is not `ignored`.
    AdminResult<void> alter_reassignments(sim::Fiber& fiber, const Reassignments& moves,
                                          wire::ErrorCode ignored);
    template <class Attempt>
    auto retry(sim::Fiber& fiber, Attempt attempt);
    template <class Request>
    AdminResult<typename Request::Response> ask_any(sim::Fiber& fiber, const Request& request,
                                                    std::int16_t version);
    template <class Request>
    AdminResult<typename Request::Response> ask_controller(sim::Fiber& fiber,
                                                           const Request& request,
                                                           std::int16_t version);
    AdminResult<std::shared_ptr<rpc::Client>> find_controller(sim::Fiber& fiber);
    template <class Request>
    AdminResult<typename Request::Response> ask_leader(sim::Fiber& fiber,
                                                       const TopicPartition& partition,
                                                       const Request& request,
                                                       std::int16_t version);
    template <class Attempt>
    auto ask_coordinator(sim::Fiber& fiber, CoordinatorType type, std::string_view key,
                         Attempt attempt);
    AdminResult<wire::MetadataResponse> metadata(sim::Fiber& fiber, std::string_view topic);
    AdminResult<ListedOffset> offset_at(sim::Fiber& fiber, const TopicPartition& partition,
                                        std::int64_t timestamp);
    std::int32_t timeout_ms() const;

    const config::AdminConfig config_;
    sim::Random random_;
    Connections connections_;
    Backoff backoff_;
    std::shared_ptr<rpc::Client> controller_;  // With ZooKeeper. Null if it is not known.
};

}  // namespace assize::model::client
