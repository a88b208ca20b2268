#include "reports/words/property_words.h"

#include <algorithm>

namespace assize::reports {

namespace {

constexpr PropertyWords kProperties[] = {
    {"atomicity.transaction", "all writes of a transaction take effect, or none of them"},
    {"control.broker-lifecycle", "brokers are registered, fenced and unfenced by the rules"},
    {"control.metadata-durable", "committed metadata is never lost or changed"},
    {"control.one-leader-per-epoch",
     "a partition and the quorum have at most one leader in each epoch"},
    {"control.quorum-protocol", "nodes of the quorum vote, lead and follow by the rules"},
    {"delivery.at-least-once",
     "each acknowledged record is delivered to each consumer, and processed by each group"},
    {"delivery.at-most-once",
     "no record is in its partition twice, delivered twice, or processed twice by a group"},
    {"delivery.exactly-once",
     "each acknowledged record is delivered once, and each input of a pipeline takes effect once"},
    {"delivery.no-phantom", "consumers read only records that were sent"},
    {"durability.acked-survives", "acknowledged records are in the log at the end of the run"},
    {"group.commit-monotonic",
     "the committed offset of a group decreases only if a member commits a lower one"},
    {"group.offsets-survive", "a group reads the last offset that it committed successfully"},
    {"group.protocol", "coordinators admit, assign, fence and remove members by the rules"},
    {"group.single-owner", "a partition has at most one owner in a generation of a group"},
    {"isolation.read-committed",
     "consumers with read_committed read no records of open or aborted transactions"},
    {"liveness.cluster-recovers",
     "after healing each partition has a leader, and all replicas are in sync"},
    {"liveness.consumers-catch-up",
     "after healing each consumer reads up to the end of its partitions"},
    {"liveness.group-stabilises", "after healing each partition of a group has an owner"},
    {"liveness.sends-end", "each send ends within delivery.timeout.ms"},
    {"liveness.transactions-close", "each transaction is committed or aborted before its timeout"},
    {"log.integrity",
     "a log has all appended records without a gap or change, also after a restart"},
    {"order.key", "the records of one key are delivered in the order in which they were sent"},
    {"order.no-skip", "no consumer skips a record of the log"},
    {"order.offset-stable", "an offset always holds the same record"},
    {"order.partition", "each consumer reads a partition in the order of offsets"},
    {"order.producer",
     "the records of one producer are in the log in the order in which they were sent"},
    {"producer.sequence", "a log accepts each batch of an idempotent producer once, and in order"},
    {"replication.high-watermark",
     "the high watermark is never above the log end of an in-sync replica"},
    {"replication.in-sync-replicas",
     "a replica joins the ISR only when it has caught up with the leader"},
    {"replication.leader-completeness", "a new leader has all committed records"},
    {"replication.log-matching",
     "logs with the same epoch at an offset are equal up to that offset"},
    {"transaction.protocol",
     "coordinators and partitions begin, decide and end transactions by the rules"},
};

}  // namespace

std::span<const PropertyWords> all_properties() {
    return kProperties;
}

std::string_view meaning_of(std::string_view property) {
    const auto* found = std::ranges::find(kProperties, property, &PropertyWords::name);
    return found == std::end(kProperties) ? std::string_view() : found->meaning;
}

}  // namespace assize::reports
