#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>

namespace assize::model {

/// A place at which the work of a Kafka node can be late, because it waits for a thread.
/// Source: docs/reference/fault-actions.md#delay-points.
enum class DelayPoint : std::uint8_t {
    kRequestQueue,
    kResponseQueue,
    kLogRead,
    kFetchSend,
    kProducePurgatory,
    kFetchPurgatory,
    kFetcherAppend,
    kAlterPartitionSend,
    kAlterPartitionCallback,
    kIsrShrink,
    kLogTask,
    kCleanerSwap,
    kMetadataQueue,
    kMetadataPublish,
    kCoordinatorLoad,
    kCoordinatorUnload,
    kGroupEvent,
    kVerificationCallback,
    kMarkerSend,
    kControllerEvent,
    kControllerSend,
    kCoordinatorReplay,
    kRebalanceCallback,
};

struct DelayPointInfo {
    std::string_view name;
    std::string_view work;    // The work that is late, as a noun.
    std::string_view thread;  // Kafka's thread or queue.
};

/// In the order of the enum.
inline constexpr auto kDelayPoints = std::to_array<DelayPointInfo>({
    {"request_queue", "the handling of a request", "RequestChannel, KafkaRequestHandler"},
    {"response_queue", "the sending of a response", "the response queue of a Processor"},
    {"log_read", "the read of a fetch, after its checks", "KafkaRequestHandler"},
    {"fetch_send", "the copy of fetched records to the socket", "Processor, FileRecords.writeTo"},
    {"produce_purgatory", "the completion of a replicated write", "DelayedProduce, ActionQueue"},
    {"fetch_purgatory", "the completion of a waiting fetch", "DelayedFetch, ActionQueue"},
    {"fetcher_append", "a follower's use of a fetch response", "ReplicaFetcherThread"},
    {"alter_partition_send", "the sending of an ISR change", "NodeToControllerRequestThread"},
    {"alter_partition_callback", "the use of the response to an ISR change",
     "NodeToControllerRequestThread"},
    {"isr_shrink", "the check for lagging followers", "KafkaScheduler: isr-expiration"},
    {"log_task", "a periodic checkpoint, flush or deletion",
     "KafkaScheduler: kafka-log-retention and others"},
    {"cleaner_swap", "the swap of cleaned segments", "CleanerThread"},
    {"metadata_queue", "the replay of committed metadata", "the event queue of MetadataLoader"},
    {"metadata_publish", "the change of replicas after that of the metadata cache",
     "BrokerMetadataPublisher"},
    {"coordinator_load", "the loading of groups or transactions",
     "CoordinatorLoaderImpl; KafkaScheduler: load-txns-for-partition"},
    {"coordinator_unload", "the resignation of a coordinator whose replica follows",
     "BrokerMetadataPublisher; the handler of LeaderAndIsr"},
    {"group_event", "an operation of the group coordinator", "MultiThreadedEventProcessor"},
    {"verification_callback", "the append after a transaction was verified",
     "the callback queue of RequestChannel"},
    {"marker_send", "the sending of transaction markers", "TxnMarkerSenderThread"},
    {"controller_event", "an event of the controller",
     "the event queue of QuorumController; ControllerEventThread"},
    {"controller_send", "a request of the controller to a broker", "RequestSendThread"},
    {"coordinator_replay", "the replay of records that a loading coordinator has read",
     "CoordinatorLoaderImpl; KafkaScheduler: load-txns-for-partition"},
    {"rebalance_callback", "a rebalance callback of a consumer",
     "the application's thread: ConsumerRebalanceListener"},
});
static_assert(kDelayPoints.size() == static_cast<std::size_t>(DelayPoint::kRebalanceCallback) + 1);

constexpr const DelayPointInfo& info_of(DelayPoint point) {
    return kDelayPoints[static_cast<std::size_t>(point)];
}
constexpr std::string_view to_string(DelayPoint point) {
    return info_of(point).name;
}

}  // namespace assize::model
